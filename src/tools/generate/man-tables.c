/* Writes a manual page again with its tables filled in from the tables in C.
 *
 * What stands in the page between the lines  .\" begin NAME  and  .\" end NAME  is replaced; NAME
 * is one of `tables` below, or "options of MODE".
 *  `make man` puts the result in place, a test compares it
 * with what is there.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "etcd/api/version.h"
#include "shell/interpreter/syntax/command_line.h"
#include "shell/interpreter/help/overview.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/syntax/parse.h"
#include "commands/simulator/show.h"
#include "shell/interpreter/table.h"
#include "shell/explain/glossary.h"
#include "sim/cluster/config.h"
#include "tui/screen/keys.h"
#include "tui/canvas/style.h"
#include "tui/canvas/theme.h"
#include "modes/cli/cli.h"
#include "modes/commands.h"
#include "session/interactive/demos.h"
#include "kube/strategy/boundary.h"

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
	putchar(*s);
	return 1;
}

/* Text in a line of its own: a dot or quote at its beginning would be a request. */
static void put_text(const char *s)
{
	if (*s == '.' || *s == '\'')
		fputs("\\&", stdout);
	while (*s)
		s += put_character(s);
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

static void put_flag(const struct flag_row *f)
{
	printf(".It Fl -%s", f->name);
	if (flag_has_keyword_values(f))
		printf(" Ns = Ns Cm %s", f->values);
	else if (f->type != FLAG_BOOL)
		printf(" Ns = Ns Ar %s", f->type == FLAG_INT64	    ? "n"
					 : f->type == FLAG_DURATION ? "duration"
								    : "text");
	if (f->shorthand)
		printf(" , Fl %c", f->shorthand);
	putchar('\n');
	put_sentences(f->help ? f->help : "ignored by the simulator");
}

static void put_flag_versions(const struct flag_row *f)
{
	if (f->since > ETCD_OLDEST)
		printf("(since %s)\n", etcd_release(f->since)->name);
	if (f->removed)
		printf("(only in etcdutl since %s)\n", etcd_release(f->removed)->name);
}

/* Only etcdctl's commands depend on the version, even where another command shares a flag. */
static void put_flags(const struct flag_row *flags, size_t n, enum command_group group)
{
	if (n == 0)
		return;
	puts(".Bl -tag -width Ds -compact");
	for (size_t i = 0; i < n; i++) {
		put_flag(&flags[i]);
		if (group == GROUP_ETCDCTL)
			put_flag_versions(&flags[i]);
	}
	puts(".El");
}

static void put_command(const struct command_row *row)
{
	fputs(".It Li ", stdout);
	put_argument(row->usage);
	putchar('\n');
	put_sentences(row->summary);
	if (row->alias) {
		fputs(".Pq also Ic ", stdout);
		put_argument(row->alias);
		putchar('\n');
	}
	if (row->description) {
		puts(".Pp");
		put_sentences(row->description);
	}
	put_flags(row->flags, row->nflags, row->group);
}

/* All commands except etcdctl's, which put_reference lists. */
static void put_own_commands(void)
{
	for (enum command_group group = GROUP_ETCDCTL + 1; group <= GROUP_KEYS; group++) {
		printf(".Ss %s\n.Bl -tag -width Ds\n", help_group_title(group));
		for (size_t i = 0; i < command_count(); i++)
			if (command_at(i)->group == group)
				put_command(command_at(i));
		puts(".El");
	}
}

/* The page's own text describes the flags before --dial-timeout. */
static void put_global_flags(void)
{
	put_flags(global_flags + GLOBAL_DIAL_TIMEOUT, global_flag_count() - GLOBAL_DIAL_TIMEOUT,
		  GROUP_ETCDCTL);
}

/* The text of an example's output as literal lines. */
static void put_literal(const struct buf *text)
{
	const char *s = buf_str(text);
	size_t n = strlen(s);

	while (n > 0) {
		const char *end = memchr(s, '\n', n);
		size_t len = end ? (size_t)(end - s) : n;
		char *line = strndup(s, len);

		put_text(line);
		free(line);
		s += len + (end != NULL);
		n -= len + (end != NULL);
	}
}

/* Runs a line to its end; what it prints is in sh->out. */
static void run_line(struct shell *sh, const char *line)
{
	struct buf err = {0};

	if (shell_begin(sh, bytes_of(line), &err) != SHELL_OK)
		buf_puts(&sh->out, buf_str(&err));
	while (shell_busy(sh))
		shell_step(sh);
	buf_free(&err);
}

/* Makes the users, roles, members and files that an example names, unless it adds them itself. */
static void prepare(struct shell *sh, const struct command_row *row)
{
	static const struct {
		const char *commands, *line;
	} needs[] = {
	    {"member promote", "member add S4 --learner --peer-urls=http://127.0.0.1:42380"},
	    {"member promote", "start S4"},
	    {"member promote", "wait 1"},
	    {"snapshot", "snapshot save s.db"},
	    {"etcdutl", "snapshot save s.db"},
	    {"auth", "user add root:pw"},
	    {"auth", "role add root"},
	    {"auth", "user grant-role root root"},
	    {"user", "user add bob:bobpw"},
	    {"user", "role add r1"},
	    {"user", "user grant-role bob r1"},
	    {"role", "role add r1"},
	    {"role", "role grant-permission r1 readwrite /a --prefix"},
	};

	for (size_t i = 0; i < sizeof needs / sizeof *needs && !strstr(row->name, " add"); i++)
		if (bytes_starts(bytes_of(row->name), bytes_of(needs[i].commands)))
			run_line(sh, needs[i].line);
}

/* The example of a command, run on a cluster that has a few things to look at. */
static void put_example(const struct command_row *row)
{
	static const char *const before[] = {
	    "put /registry/pods/default/web-1 nginx:1.24",
	    "put /registry/pods/default/web-2 nginx:1.24",
	    "put /registry/pods/default/web-2 nginx:1.25",
	    "lease grant 60",
	};
	struct config cfg;

	config_init(&cfg);
	if (row->since || row->is_program) /* etcdutl */
		cfg.etcd_version = ETCD_NEWEST;
	struct shell *sh = shell_new(&cfg, NULL);
	for (size_t i = 0; i < sizeof before / sizeof *before; i++)
		run_line(sh, before[i]);
	puts(".Bd -literal -offset indent");
	put_text(row->example);
	prepare(sh, row);
	struct buf typed = {0};
	bool asks = shell_opens_block(bytes_of(row->example)) == BLOCK_PASSWORD_TWICE;
	buf_printf(&typed, "%s%s", row->example, asks ? "\nsecret\nsecret" : "");
	run_line(sh, buf_str(&typed));
	buf_free(&typed);
	put_literal(&sh->out);
	puts(".Ed");
	shell_free(sh);
}

static void put_bugs(void)
{
	puts(".Bl -tag -width Ds");
	for (int b = 0; b < BUG_COUNT; b++) {
		const struct bug_row *row = bug_row((enum bug)b);

		printf(".It Ic bug Cm %s\n", row->name);
		put_sentences(row->what);
		printf("This bug violates the invariant\n.Em %s .\n", row->rule);
		if (row->issue)
			printf("It is etcd issue %u, and affects releases %s.\n", row->issue,
			       row->releases);
	}
	puts(".El");
}

static void put_reference(void)
{
	for (size_t i = 0; i < command_count(); i++) {
		const struct command_row *row = command_at(i);

		if (row->group != GROUP_ETCDCTL)
			continue;
		printf(".Ss %s\n.Li ", row->name);
		put_argument(row->usage);
		puts("\n.Pp");
		put_text(row->summary);
		if (row->alias) {
			fputs(".Pq also Ic ", stdout);
			put_argument(row->alias);
			putchar('\n');
		}
		put_flags(row->flags, row->nflags, row->group);
		if (row->cost) {
			puts(".Pp\n.Em Cost :");
			put_sentences(row->cost);
		}
		if (row->versions) {
			puts(".Pp\n.Em Versions :");
			put_sentences(row->versions);
		}
		put_example(row);
	}
}

static void put_default(const struct setting *s)
{
	if (s->default_by_mode) {
		puts("See\n.Sx Defaults by mode .");
		return;
	}
	fputs("Default:\n.Cm ", stdout);
	put_argument(s->fallback);
	puts(" .");
}

static void put_settings(void)
{
	puts(".Bl -tag -width Ds -compact");
	for (size_t i = 0; i < config_nsettings(); i++) {
		const struct setting *s = config_setting(i);

		printf(".It Ic %s Ar ", s->name);
		put_argument(s->values);
		putchar('\n');
		if (s->when == SETTING_START)
			puts(".Em Startup only.");
		put_sentences(s->meaning);
		put_default(s);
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

static void put_demo_list(bool incidents)
{
	struct demo_list list = {0};

	demos_find(&list);
	puts(".Bl -tag -width 3n -compact");
	for (size_t i = 0; i < list.v.n; i++) {
		const struct demo *d = &list.v.v[i];
		int number = incidents ? d->incident : d->number;
		if (d->own || !number)
			continue;
		printf(".It Cm %s%d\n.Em ", incidents ? "i" : "", number);
		put_argument(d->title);
		puts(" :");
		put_text(d->summary);
	}
	puts(".El");
	vec_free(&list.v);
}

static void put_demos(void)
{
	put_demo_list(false);
}

static void put_incidents(void)
{
	put_demo_list(true);
}

static void put_glossary_section(const struct glossary_section *section)
{
	printf(".Ss %s\n.Bl -tag -width Ds -compact\n", section->title);
	for (size_t i = 0; i < section->count; i++) {
		fputs(".It Em ", stdout);
		put_argument(section->words[i].names[0]);
		putchar('\n');
		put_sentences(section->words[i].meaning);
	}
	puts(".El");
}

static void put_words(void)
{
	for (size_t page = 0; page < WORD_PAGES; page++)
		put_glossary_section(glossary[page]);
}

static void put_boundary_row(const struct boundary_row *row)
{
	puts(".It");
	printf("%s%s\n", row->kinds ? row->kinds : "Pod spec", row->fields ? ":" : "");
	if (row->fields)
		put_text(row->fields);
	if (row->except)
		printf("(except %s)\n", row->except);
	if (row->effect)
		printf(".br\n\\(-> %s\n", row->effect);
}

static void put_boundary(void)
{
	static const char *const titles[] = {[BOUNDARY_SIMULATED] = "Simulated",
					     [BOUNDARY_STORED] = "Stored but not simulated",
					     [BOUNDARY_REJECTED] = "Rejected"};

	for (enum boundary_class class = 0; class <= BOUNDARY_REJECTED; class ++) {
		printf(".Ss %s\n.Bl -bullet -compact\n", titles[class]);
		for (size_t i = 0; boundary_at(i); i++)
			if (boundary_at(i)->class == class)
				put_boundary_row(boundary_at(i));
		puts(".El");
	}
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
		if (option_is_described_in(row, mode))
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
    {.name = "keys", .put = put_keys},		 {.name = "bugs", .put = put_bugs},
    {.name = "reference", .put = put_reference}, {.name = "settings", .put = put_settings},
    {.name = "styles", .put = put_styles},	 {.name = "words", .put = put_words},
    {.name = "own", .put = put_own_commands},	 {.name = "flags", .put = put_global_flags},
    {.name = "boundary", .put = put_boundary},	 {.name = "demos", .put = put_demos},
    {.name = "incidents", .put = put_incidents}, {.name = "modes", .put = put_modes},
    {.name = "views", .put = put_views},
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
	FILE *page = argc == 2 ? fopen(argv[1], "r") : NULL;
	bool inside = false;
	char *line = NULL;
	size_t size = 0;

	commands_register();
	if (!page) {
		fprintf(stderr, "usage: man-tables PAGE\n");
		return 2;
	}
	while (getline(&line, &size, page) != -1) {
		void (*put)(void) = table_of(line, "begin");
		enum mode mode = mode_of(line, "begin");

		if (table_of(line, "end") || mode_of(line, "end") != MODE_COUNT)
			inside = false;
		if (!inside)
			fputs(line, stdout);
		if (put)
			put();
		if (mode != MODE_COUNT)
			put_options(mode);
		inside |= put || mode != MODE_COUNT;
	}
	free(line);
	fclose(page);
	return 0;
}
