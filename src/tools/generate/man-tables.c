/* Writes a manual page again with its tables filled in from the tables in C.
 *
 * The text between the lines  .\" begin NAME  and  .\" end NAME  is replaced.  NAME is one of
 * `tables` below, or "options of MODE".  `begin commands: put, get` and `end commands` enclose the
 * entries of those commands, and `begin pane CLIENT` and `end pane` a picture of that pane.
 * `make man` installs the result, and a test compares it with the page.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "etcd/api/version.h"
#include "shell/interpreter/help/help.h"
#include "shell/interpreter/help/version_table.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/syntax/parse.h"
#include "commands/simulator/show.h"
#include "shell/interpreter/table.h"
#include "shell/glossary/glossary.h"
#include "sim/cluster/config.h"
#include "base/text.h"
#include "shell/glossary/legend.h"
#include "tui/layout/layout.h"
#include "tui/screen/keys.h"
#include "tui/screen/picture.h"
#include "tui/canvas/style.h"
#include "tui/canvas/theme.h"
#include "modes/cli/cli.h"
#include "modes/commands.h"
#include "kube/strategy/boundary.h"
#include "tools/generate/pane-pictures.h"

/* One character, as the manual's macros want it; the number of bytes that it took. */
static size_t put_character(const char *s)
{
	static const struct {
		const char *from, *to;
	} special[] = {
	    {.from = "\\", .to = "\\e"},  {.from = "\"", .to = "\\(dq"},
	    {.from = "→", .to = "\\(->"}, {.from = "←", .to = "\\(<-"},
	    {.from = "↑", .to = "\\(ua"}, {.from = "↓", .to = "\\(da"},
	};

	for (size_t i = 0; i < sizeof special / sizeof *special; i++) {
		size_t n = strlen(special[i].from);

		if (strncmp(s, special[i].from, n) == 0) {
			fputs(special[i].to, stdout);
			return n;
		}
	}
	uint32_t code;
	int length = utf8_decode(s, strlen(s), &code);

	if (length > 1)
		printf("\\[u%04X]", (unsigned)code);
	else
		putchar(*s);
	return length > 1 ? (size_t)length : 1;
}

/* Text in a line of its own: a dot or quote at its beginning would be a request.  The hyphens
 * of a flag are escaped, because mandoc breaks lines at plain ones. */
static void put_text(const char *s)
{
	bool is_in_flag = false;
	char previous = ' ';

	if (*s == '.' || *s == '\'')
		fputs("\\&", stdout);
	while (*s) {
		is_in_flag = (is_in_flag && *s != ' ') || strncmp(s, "--", 2) == 0;
		if (is_in_flag && *s == '-' && isalpha((unsigned char)previous))
			putchar('\\');
		previous = *s;
		s += put_character(s);
	}
	putchar('\n');
}

/* Each sentence in a line of its own. */
static void put_sentences(const char *s)
{
	for (const char *stop; (stop = strstr(s, ". ")); s = stop + 2) {
		char *one = strndup(s, (size_t)(stop + 1 - s));

		put_text(one);
		free(one);
	}
	put_text(s);
}

/* Text as one argument of a macro. */
static void put_argument(const char *s)
{
	fputs("\"\\&", stdout);
	while (*s)
		s += put_character(s);
	putchar('"');
}

/* Only etcdctl's commands depend on the version, even where another command shares a flag. */
static void put_flag(const struct flag_row *f, bool has_versions)
{
	fputs(".It Fl ", stdout);
	if (f->shorthand)
		printf("%c , ", f->shorthand);
	printf("-%s%s%s\n", f->name, f->type == FLAG_BOOL ? "" : "=",
	       f->type == FLAG_BOOL ? "" : flag_value_label(f));
	put_sentences(f->help);
	if (has_versions && f->since > ETCD_OLDEST)
		printf("(since %s)\n", etcd_release(f->since)->name);
	if (has_versions && f->removed)
		printf("(only in etcdutl since %s)\n", etcd_release(f->removed)->name);
}

static void put_flags(const struct command_row *row)
{
	puts(".Bl -tag -width 16n -compact");
	for (size_t i = 0; i < row->nflags; i++)
		put_flag(&row->flags[i], row->group == GROUP_ETCDCTL);
	puts(".El");
}

/* For an own command without flags, one plain argument only repeats the synopsis: "demo 1". */
static bool example_adds_to_usage(const struct command_row *row)
{
	if (!bytes_starts(bytes_of(row->example), bytes_of(row->name)))
		return true;
	const char *arguments = row->example + strlen(row->name);

	return *arguments && (!command_is_own(row) || row->nflags || strpbrk(arguments + 1, " ="));
}

/* A long example continues after a backslash, so that it can be copied from a page of 80 columns. */
static void put_example(const char *example)
{
	enum { COLUMNS = 48 };
	const char *label = "Example: ";
	struct buf line = {0};

	for (const char *rest = example; *rest; label = "") {
		const char *flag = strlen(rest) > COLUMNS ? strstr(rest, " --") : NULL;
		size_t n = flag ? (size_t)(flag + 1 - rest) : strlen(rest);

		buf_clear(&line);
		buf_printf(&line, "%s%.*s%s", *label ? "" : "  ", (int)n, rest, flag ? "\\" : "");
		printf(".Dl %s", label);
		put_argument(buf_str(&line));
		putchar('\n');
		rest += n;
	}
	buf_free(&line);
}

static void put_command(const struct command_row *row)
{
	struct buf text = {0};

	fputs(".It Li ", stdout);
	put_argument(row->usage);
	putchar('\n');
	buf_printf(&text, "%s.", row->summary);
	if (row->alias)
		buf_printf(&text, " It is also named %s.", row->alias);
	if (row->description)
		buf_printf(&text, " %s", row->description);
	put_sentences(buf_str(&text));
	buf_free(&text);
	if (row->nflags)
		put_flags(row);
	if (example_adds_to_usage(row))
		put_example(row->example);
	if (row->versions) {
		puts(".Pp");
		put_sentences(row->versions);
	}
}

static bool is_command(const char *name)
{
	for (size_t i = 0; i < command_count(); i++)
		if (strcmp(command_at(i)->name, name) == 0)
			return true;
	return false;
}

/* A command that mainly exists for a key or a click. */
static bool is_action(const struct command_row *row)
{
	return row->layer == LAYER_SCREEN && !command_is_listed(row);
}

/* A name selects its command, or else the commands of its group, such as lease.  `others` selects
 * all except the actions. */
static bool is_selected(const struct command_row *row, const char *name)
{
	if (strcmp(name, "others") == 0)
		return !is_action(row);
	if (is_command(name))
		return strcmp(row->name, name) == 0;
	return bytes_starts(bytes_of(row->name), bytes_of(name)) && row->name[strlen(name)] == ' ';
}

/* Writes the entries for a list such as "put, lease grant, lease".  done has a flag for each command,
 * so that none is written twice. */
static void put_commands(char *list, bool *done)
{
	for (char *name = strtok(list, ",\n"); name; name = strtok(NULL, ",\n")) {
		for (size_t i = 0; i < command_count(); i++) {
			if (done[i] || !is_selected(command_at(i), name + strspn(name, " ")))
				continue;
			put_command(command_at(i));
			done[i] = true;
		}
	}
}

/* The page's own text describes --write-out, --endpoints and --command-timeout. */
static void put_global_flags(void)
{
	puts(".Bl -tag -width Ds -compact");
	for (size_t i = GLOBAL_HEX; i < global_flag_count(); i++)
		if (global_flags[i].help && i != GLOBAL_COMMAND_TIMEOUT)
			put_flag(&global_flags[i], true);
	puts(".El\n.Pp\nThese flags are accepted and ignored:");
	for (size_t i = 0; i < global_flag_count(); i++)
		if (!global_flags[i].help)
			printf(".Fl -%s\n", global_flags[i].name);
}

static void put_settings(void)
{
	puts(".Bl -tag -width Ds -compact");
	for (size_t i = 0; i < config_nlisted(); i++) {
		const struct setting *s = config_setting(i);

		printf(".It Ic %s Ar ", s->name);
		put_argument(s->values);
		printf(" No \"(default %s%s)\"\n", s->default_by_mode ? "by mode" : s->fallback,
		       s->when == SETTING_START ? ", startup only" : "");
		put_sentences(s->meaning);
	}
	puts(".El");
}

static void put_display_settings(void)
{
	puts(".Bl -tag -width Ds -compact");
	for (const struct screen_setting *s = screen_settings; s->name; s++) {
		struct buf text = {0};

		printf(".It Ic %s Ar %s\n", s->name,
		       s->offered ? "name" : screen_setting_values(s));
		help_describe_display_setting(&text, s);
		put_sentences(buf_str(&text));
		buf_free(&text);
	}
	puts(".El");
}

static void put_styles(void)
{
	puts("The items are\n.Bd -ragged -offset indent -compact");
	for (int i = 0; i < STYLE_COUNT; i++)
		if (style_name((enum style)i))
			printf(".Cm %s\n", style_name((enum style)i));
	puts(".Ed\n.Pp");
}

/* A row without a label goes on with the text of the row above. */
static void put_keys(void)
{
	bool open = false;
	struct buf label = {0}, help = {0};

	for (size_t i = 0; i < key_count(); i++) {
		const struct binding *b = &key_table[i];

		buf_clear(&label);
		buf_clear(&help);
		binding_put_label(&label, b);
		binding_put_help(&help, b);
		if (!help.n)
			continue;
		if (b->heading) {
			if (open)
				puts(".El");
			fputs(".Ss ", stdout);
			put_argument(b->heading);
			puts("\n.Bl -tag -width 22n -compact");
			open = true;
		}
		if (label.n) {
			fputs(".It Cm ", stdout);
			put_argument(buf_str(&label));
			putchar('\n');
		}
		put_text(buf_str(&help));
		if (b->command) {
			fputs(".Pq Ic ", stdout);
			put_argument(b->command);
			putchar('\n');
		}
	}
	buf_free(&label);
	buf_free(&help);
	if (open)
		puts(".El");
}

static void put_views(void)
{
	struct buf lines = {0};

	show_put_views(&lines);
	puts(".Bl -tag -width counters -compact");
	for (char *line = strtok(lines.p, "\n"); line; line = strtok(NULL, "\n")) {
		size_t name = strcspn(line, " ");

		printf(".It Cm %.*s\n", (int)name, line);
		put_text(line + name + strspn(line + name, " "));
	}
	puts(".El");
	buf_free(&lines);
}

static void put_glossary_section(const struct glossary_section *section, bool is_brief)
{
	printf(".Ss %s\n.Bl -tag -width %s -compact\n", section->title, is_brief ? "16n" : "Ds");
	for (size_t i = 0; i < section->count; i++) {
		fputs(".It Em ", stdout);
		put_argument(section->words[i].names[0]);
		putchar('\n');
		put_sentences(is_brief ? section->words[i].brief : section->words[i].meaning);
	}
	puts(".El");
}

/* The terms that Kubernetes' documentation or etcdscope(1) explains get one line each. */
static void put_words(void)
{
	for (size_t page = 0; page < WORD_PAGES; page++)
		put_glossary_section(glossary[page],
				     page == WORDS_OF_KUBERNETES || page == WORDS_OF_SIMULATOR);
}

static void put_boundary_kinds(enum boundary_class class)
{
	for (size_t i = 0; boundary_at(i); i++)
		if (boundary_at(i)->class == class && !boundary_at(i)->fields)
			put_text(boundary_at(i)->kinds);
}

/* The effect of a row names its fields. */
static void put_boundary_fields(void)
{
	puts(".Bl -bullet -compact");
	for (size_t i = 0; boundary_at(i); i++) {
		const struct boundary_row *row = boundary_at(i);

		if (!row->fields || !row->effect)
			continue;
		puts(".It");
		if (row->kinds)
			printf("%s:\n", row->kinds);
		put_text(row->effect);
	}
	puts(".El");
}

static void put_boundary(void)
{
	static const char *const titles[] = {[BOUNDARY_SIMULATED] = "Simulated kinds",
					     [BOUNDARY_STORED] = "Kinds that are only stored",
					     [BOUNDARY_REJECTED] = "Rejected kinds"};

	for (enum boundary_class class = 0; class <= BOUNDARY_REJECTED; class ++) {
		printf(".Ss %s\n", titles[class]);
		put_boundary_kinds(class);
	}
	puts(".Ss Fields that are only stored");
	put_boundary_fields();
}

/* Prints a help text as sentences, with the first in upper case. */
static void put_help(struct buf *text)
{
	text->p[0] = (char)toupper(text->p[0]);
	buf_putc(text, '.');
	put_sentences(buf_str(text));
	buf_free(text);
}

static void put_mode_words(const struct mode_row *row)
{
	if (row->name)
		printf(" Cm %s", row->name);
	if (row->required)
		printf(" Fl %s", row->required + 1);
	if (row->operands) {
		fputs(" Ar ", stdout);
		put_argument(row->operands);
	}
	putchar('\n');
}

static void put_synopsis(void)
{
	for (enum mode m = MODE_SCREEN; m < MODE_COUNT; m++) {
		fputs(".Nm\n.Op Ar OPTIONS\n.", stdout);
		put_mode_words(&mode_table[m]);
	}
}

static size_t margin_length(struct bytes line)
{
	return bytes_starts(line, BYTES("─")) ? strlen("─") : bytes_starts(line, BYTES(" "));
}

/* Frees the text.  With has_margin, a line loses its first column if that is a space or a rule. */
static void put_literal(struct buf *text, bool has_margin)
{
	struct bytes rest = buf_bytes(text), line;
	struct buf copy = {0};

	puts(".Bd -literal");
	while (scope_next_line(&rest, &line)) {
		size_t margin = has_margin ? margin_length(line) : 0;

		buf_clear(&copy);
		buf_add(&copy, line.p + margin, line.n - margin);
		put_text(buf_str(&copy));
	}
	puts(".Ed");
	buf_free(&copy);
	buf_free(text);
}

/* The narrowest screen that spells everything out.  Without its margin it fits in a page of 80 columns. */
static void put_screen(void)
{
	static const char *const commands[] = {"watch a", "put a 1"};
	struct buf text = {0};
	struct config cfg;

	config_init(&cfg);
	struct player *p = player_new(&cfg);

	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		check_that(player_type(p, bytes_of(commands[i]), &text) == SHELL_OK);
	screen_picture(p, "screen", COLUMNS_STANDARD, 24, &text);
	put_literal(&text, true);
	player_free(p);
}

/* title ends with a newline. */
static void put_pane(const char *title)
{
	struct buf text = {0};

	pane_picture_put(&text, (struct bytes){title, strcspn(title, "\n")});
	put_literal(&text, true);
}

static void put_legend(void)
{
	struct buf text = {0};

	legend_put(&text);
	put_literal(&text, false);
}

static void put_versions(void)
{
	struct buf text = {0};

	version_table_put(&text);
	put_literal(&text, false);
}

static void put_modes(void)
{
	puts(".Bl -tag -width Ds -compact");
	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT; m++) {
		const struct mode_row *row = &mode_table[m];
		struct buf text = {0};

		fputs(".It", stdout);
		put_mode_words(row);
		buf_puts(&text, row->summary);
		put_help(&text);
		if (row->page)
			printf("See\n.Xr %s 1 .\n", row->page);
	}
	puts(".El");
}

static void put_option(const struct option_row *row)
{
	struct buf text = {0};

	fputs(".It", stdout);
	if (row->letter)
		printf(" Fl %c ,", row->letter);
	printf(" Fl -%s", row->name);
	if (row->value && row->kind != OPTION_SWITCH)
		printf(" Ns %s= Ns Ar %s", row->is_optional ? "Op " : "", row->value);
	putchar('\n');
	option_put_help(&text, row);
	put_help(&text);
	if (row->details)
		put_sentences(row->details);
}

static void put_options(enum mode mode)
{
	puts(".Bl -tag -width Ds");
	for (const struct option_row *row = option_table; row->name; row++)
		if (option_is_described_in(row, mode) && !row->is_only_in_manual)
			put_option(row);
	puts(".El");
}

/* The mode of a line `.\" begin options of MODE`; MODE_COUNT for other lines. */
static enum mode mode_of(const char *line, const char *edge)
{
	struct buf mark = {0};
	enum mode mode = 0;

	for (; mode < MODE_COUNT; mode++) {
		buf_clear(&mark);
		buf_printf(&mark, ".\\\" %s options of ", edge);
		mode_put_name(&mark, mode);
		buf_putc(&mark, '\n');
		if (strcmp(line, buf_str(&mark)) == 0)
			break;
	}
	buf_free(&mark);
	return mode;
}

static const struct {
	const char *name;
	void (*put)(void);
} tables[] = {
    {.name = "keys", .put = put_keys},		{.name = "settings", .put = put_settings},
    {.name = "styles", .put = put_styles},	{.name = "words", .put = put_words},
    {.name = "flags", .put = put_global_flags}, {.name = "boundary", .put = put_boundary},
    {.name = "modes", .put = put_modes},	{.name = "views", .put = put_views},
    {.name = "synopsis", .put = put_synopsis},	{.name = "screen", .put = put_screen},
    {.name = "legend", .put = put_legend},	{.name = "display", .put = put_display_settings},
    {.name = "versions", .put = put_versions},
};

/* The table that a line begins or ends; NULL: none. */
static void (*table_of(const char *line, const char *edge))(void)
{
	char mark[64];

	for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
		snprintf(mark, sizeof mark, ".\\\" %s %s\n", edge, tables[i].name);
		if (strcmp(line, mark) == 0)
			return tables[i].put;
	}
	return NULL;
}

int main(int argc, char **argv)
{
	static const char commands_mark[] = ".\\\" begin commands:";
	static const char pane_mark[] = ".\\\" begin pane ";
	FILE *page = argc == 2 ? fopen(argv[1], "r") : NULL;
	bool inside = false;
	char *line = NULL;
	size_t size = 0;

	commands_register();
	if (!page) {
		fprintf(stderr, "usage: man-tables PAGE\n");
		return 2;
	}
	bool *done = xcalloc(command_count(), sizeof *done);

	while (getline(&line, &size, page) != -1) {
		void (*put)(void) = table_of(line, "begin");
		enum mode mode = mode_of(line, "begin");

		if (strcmp(line, ".\\\" end commands\n") == 0 || strcmp(line, ".\\\" end pane\n") == 0 || table_of(line, "end") ||
		    mode_of(line, "end") != MODE_COUNT)
			inside = false;
		if (!inside)
			fputs(line, stdout);
		if (put)
			put();
		if (mode != MODE_COUNT)
			put_options(mode);
		if (strncmp(line, commands_mark, strlen(commands_mark)) == 0) {
			put_commands(line + strlen(commands_mark), done);
			inside = true;
		}
		if (strncmp(line, pane_mark, strlen(pane_mark)) == 0) {
			put_pane(line + strlen(pane_mark));
			inside = true;
		}
		inside |= put || mode != MODE_COUNT;
	}
	free(done);
	free(line);
	fclose(page);
	return 0;
}
