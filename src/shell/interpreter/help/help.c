/* help, from the table. */
#include "shell/interpreter/help/help.h"

#include <ctype.h>

#include "base/minmax.h"
#include "base/split.h"
#include "base/wrap.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/interpreter/table.h"
#include "shell/glossary/glossary.h"
#include "shell/glossary/legend.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/help/overview.h"
#include "shell/interpreter/help/pages.h"
#include "shell/interpreter/help/search.h"
#include "shell/interpreter/help/version_table.h"
#include "sim/cluster/config.h"
#include "shell/interpreter/help/real_cluster.h"
#include "etcd/api/version.h"
#include "shell/interpreter/screen_setting.h"

enum { FLAG_COLUMNS = 26, NAME_COLUMNS = 22 };

static const char group_title[] = "Usage: one of these commands; `help COMMAND` describes each\n";

/* A flag's name means the same in every command that has it. */
static const char *placeholder_of(const char *name)
{
	static const char *const placeholders[][2] = {
	    {"user|logged-in|name|namespace", "NAME"},
	    {"password|new-user-password", "PASSWORD"},
	    {"lease", "ID"},
	    {"peer-urls|endpoints|listen-addr|etcd-servers-overrides", "URLS"},
	    {"data-dir|wal-dir", "DIR"},
	    {"filename|encryption-provider-config|block|file", "FILE"},
	    {"kind|exclude", "KINDS"},
	    {"skew", "RATE"},
	    {"delay", "DURATION"},
	    {"date", "TIME"},
	    {"since", "REV"},
	    {"size", "WxH"},
	    {"open", "ROW,COLUMN"}};

	for (size_t i = 0; i < sizeof placeholders / sizeof *placeholders; i++)
		if (choice_index(placeholders[i][0], bytes_of(name)) >= 0)
			return placeholders[i][1];
	return "TEXT";
}

const char *flag_value_label(const struct flag_row *f)
{
	if (flag_has_keyword_values(f))
		return f->values;
	if (f->fallback && f->fallback[0] && strcmp(f->fallback, "0") != 0)
		return f->fallback;
	if (f->type == FLAG_DURATION)
		return "DURATION";
	return f->type == FLAG_INT64 ? "N" : placeholder_of(f->name);
}

/* The description starts on the next line if the name is too long for its column. */
static void put_flag(struct buf *out, const struct flag_row *f, unsigned version)
{
	size_t start = out->n;
	struct buf text = {0};

	buf_puts(out, "  ");
	if (f->shorthand)
		buf_printf(out, "-%c, ", f->shorthand);
	buf_printf(out, "--%s", f->name);
	if (f->type != FLAG_BOOL)
		buf_printf(out, "=%s", flag_value_label(f));
	if (out->n - start + 2 > FLAG_COLUMNS) {
		buf_putc(out, '\n');
		start = out->n;
	}
	buf_printf(out, "%*s", (int)(FLAG_COLUMNS - (out->n - start)), "");
	buf_puts(&text, f->help);
	if (f->since > version)
		buf_printf(&text, " (since %s)", etcd_release(f->since)->name);
	else if (!command_in_version(f->since, f->removed, version))
		buf_puts(&text, " (only in etcdutl)");
	say_wrapped(out, buf_str(&text), FLAG_COLUMNS);
	buf_free(&text);
}

/* Appends a label, and beside it the wrapped text; nothing if text is NULL. */
static void put_labelled(struct buf *out, const char *label, const char *text)
{
	if (!text)
		return;
	buf_puts(out, label);
	say_wrapped(out, text, strlen(label));
}

static bool takes_member(const struct command_row *r)
{
	const char *kinds = r->arguments ? r->arguments : "";

	return r->group == GROUP_FAULTS &&
	       (strstr(kinds, "@member") || strstr(kinds, "@process") || strstr(kinds, "@end"));
}

static void put_introduction(struct buf *out, const struct command_row *r, const char *program)
{
	struct buf text = {0};

	buf_printf(&text, "%s%s", program, r->usage);
	put_labelled(out, "Usage: ", buf_str(&text));
	buf_clear(&text);
	buf_printf(&text, "%s.", r->summary);
	if (r->description)
		buf_printf(&text, " %s", r->description);
	if (takes_member(r))
		buf_puts(&text, " A member is S1, S2, ..., `leader`, or `follower` for the first "
				"running follower.");
	if (r->alias)
		buf_printf(&text, " It is also named %s.", r->alias);
	say_wrapped(out, buf_str(&text), 0);
	buf_free(&text);
}

void help_put_command(struct buf *out, const struct command_row *r, const char *program,
		      unsigned version)
{
	put_introduction(out, r, program);
	if (r->example)
		buf_printf(out, "Example: %s\n", r->example);
	if (r->nflags || r->table || r->cost || r->versions)
		buf_putc(out, '\n');
	for (size_t i = 0; i < r->nflags; i++)
		put_flag(out, &r->flags[i], command_is_own(r) ? ETCD_NEWEST : version);
	if (r->table)
		r->table(out);
	if ((r->nflags || r->table) && (r->cost || r->versions))
		buf_putc(out, '\n');
	put_labelled(out, "Cost: ", r->cost);
	put_labelled(out, "Versions: ", r->versions);
	if (r->group == GROUP_ETCDCTL && r->cost && !r->is_program)
		buf_puts(out, "`help flags` lists the global flags, such as --endpoints and -w.\n");
}

static void put_global_flags(struct buf *out, unsigned version)
{
	struct buf ignored = {0};

	buf_puts(out, "Every etcdctl command accepts these flags:\n");
	for (size_t i = 0; i < global_flag_count(); i++) {
		if (global_flags[i].help)
			put_flag(out, &global_flags[i], version);
		else
			buf_printf(&ignored, " --%s", global_flags[i].name);
	}
	put_labelled(out, "Ignored: ", buf_str(&ignored) + 1);
	buf_free(&ignored);
}

static void put_row_in_mode(struct buf *out, const struct command_row *r, unsigned version)
{
	struct command_row shown = help_row_in_mode(r);

	if (command_mode() == IN_SIMULATOR || command_is_available(r))
		help_put_command(out, &shown, "", version);
	else
		buf_printf(out, "%s is not available on a real cluster.\n", r->name);
}

/* Lists the commands of a group such as lease, below the title.  False: there is none. */
static bool put_group(struct command_table table, struct buf *out, struct bytes word,
		      const char *title)
{
	bool any = false;

	for (size_t i = 0; i < table.n; i++) {
		const struct command_row *r = table.rows[i];
		if (!bytes_starts(bytes_of(r->name), word) || r->name[word.n] != ' ')
			continue;
		buf_printf(out, "%s  %-*s", any ? "" : title, FLAG_COLUMNS - 2, r->name);
		bool is_usable = command_mode() == IN_SIMULATOR || command_is_available(r);
		say_wrapped(out, is_usable ? r->summary : "Not available on a real cluster",
			    FLAG_COLUMNS);
		any = true;
	}
	return any;
}

static bool is_command(struct command_table table, struct bytes word)
{
	for (size_t i = 0; i < table.n; i++)
		if (bytes_is(word, table.rows[i]->name) ||
		    (table.rows[i]->alias && bytes_is(word, table.rows[i]->alias)))
			return true;
	return false;
}

/* The name of a command, all of it, or the first word of several. */
static bool names_command(struct command_table table, struct bytes name)
{
	for (size_t i = 0; i < table.n; i++) {
		const struct command_row *r = table.rows[i];
		if (r->group == GROUP_KEYS) /* `help entry` explains the term first */
			continue;
		if (bytes_is(name, r->name) || (r->alias && bytes_is(name, r->alias)) ||
		    (bytes_starts(bytes_of(r->name), name) && r->name[name.n] == ' '))
			return true;
	}
	return false;
}

/* The first words of a topic, which may name a command. */
struct topic_words {
	struct bytes first[2];
	size_t count; /* of all words */
	bool has_flag;
};

static struct topic_words split_topic(struct bytes topic)
{
	struct topic_words words = {0};

	for (struct bytes word; bytes_split(&topic, ' ', &word);) {
		if (!word.n)
			continue;
		if (words.count < 2)
			words.first[words.count] = word;
		words.count++;
		words.has_flag |= word.p[0] == '-';
	}
	return words;
}

static bool is_abbreviated(const struct command_row *r, const struct bytes *words, size_t n)
{
	struct bytes name = bytes_of(r->name);

	if (r->alias && bytes_is(words[0], r->alias))
		return false;
	for (size_t i = 0; i < n; i++) {
		struct bytes full = bytes_take(&name, ' ');

		if (words[i].n < full.n && bytes_starts(full, words[i]))
			return true;
	}
	return false;
}

static bool has_own_flag(const struct command_row *r, struct bytes name)
{
	for (size_t i = 0; i < r->nflags; i++)
		if (bytes_is(name, r->flags[i].name))
			return true;
	return false;
}

/* Lists the commands that have the flag which the topic names.  Returns false if there is none. */
static bool put_commands_with_flag(const struct help_request *request, struct buf *out)
{
	const char *program = request->is_from_shell ? "etcdscope " : "";
	bool any = false;

	for (size_t i = 0; i < request->table.n; i++) {
		const struct command_row *r = request->table.rows[i];

		if (!command_is_available(r) || !has_own_flag(r, request->topic))
			continue;
		if (!any)
			buf_printf(out, "These describe --%.*s:\n", (int)request->topic.n,
				   request->topic.p);
		size_t start = out->n;

		buf_printf(out, "  %shelp %-*s  ", program, NAME_COLUMNS, r->name);
		say_wrapped(out, help_row_in_mode(r).summary, out->n - start);
		any = true;
	}
	return any;
}

static void put_search(const struct help_request *request, struct bytes first_word, struct buf *out)
{
	size_t start = out->n;
	bool has_results = help_search(request, NULL, out);

	put_group(request->table, out, first_word,
		  has_results ? "\nRelated commands:\n" : group_title);
	if (out->n == start)
		buf_puts(out, "unknown topic: `help all` lists the commands, and `help words` the "
			      "terms\n");
}

/* For a topic that is no page, term or setting.  An abbreviation counts only if it is the whole topic, so
 * that `help go back` is a search. */
static void help_command(const struct help_request *request, bool is_flag, struct buf *out)
{
	struct command_table table = request->table;
	struct topic_words words = split_topic(request->topic);
	scoped(buf) err = {0};
	size_t used;

	if (words.count == 0) {
		help_overview(table, out);
		return;
	}
	/* A word that is a command may begin others too: check, check perf. */
	if (words.count == 1 && !is_command(table, words.first[0]) &&
	    put_group(table, out, words.first[0], group_title))
		return;
	const struct command_row *r =
	    command_find_in(table, words.first, min_size(words.count, 2), &used, &err);

	if (r && (used == words.count || !is_abbreviated(r, words.first, used))) {
		put_row_in_mode(out, r, request->version);
		if (words.count == 1)
			put_group(table, out, words.first[0], "\nRelated commands:\n");
		else if (used < words.count && !words.has_flag)
			help_search(request, r, out);
	} else if (words.count == 1 && command_is_not_simulated(words.first[0])) {
		buf_printf(out, "%s\n", buf_str(&err));
	} else if (!is_flag || !put_commands_with_flag(request, out)) {
		put_search(request, words.first[0], out);
	}
}

/* What `help words NAME` asks for: a word that is a command too has its help under its own name. */
static struct bytes asked_word(struct bytes name)
{
	struct bytes before = BYTES("words ");

	if (!bytes_starts(name, before))
		return (struct bytes){0};
	return (struct bytes){name.p + before.n, name.n - before.n};
}

/* For NAME, unless that also selects a command, and for `set NAME`.  NULL: there is none. */
static const struct setting *find_setting(struct command_table table, struct bytes name)
{
	size_t skip = bytes_starts(name, BYTES("set ")) ? strlen("set ") : 0;

	for (size_t i = 0; i < config_nlisted(); i++)
		if (bytes_is((struct bytes){name.p + skip, name.n - skip},
			     config_setting(i)->name) &&
		    (skip || !names_command(table, name)))
			return config_setting(i);
	return NULL;
}

static void put_setting(struct buf *out, const struct setting *s)
{
	buf_printf(out, s->when == SETTING_START ? "new --%s=<%s>\n  " : "set %s <%s>\n  ", s->name,
		   s->values);
	say_wrapped(out, s->meaning, 2);
	buf_printf(out, "  Default: %s\n",
		   s->default_by_mode ? "depends on the mode" : s->fallback);
}

/* Returns the display setting that `set NAME` names, or NULL. */
static const struct screen_setting *find_screen_setting(struct bytes topic)
{
	struct bytes set = BYTES("set ");

	if (!bytes_starts(topic, set))
		return NULL;
	return screen_setting((struct bytes){topic.p + set.n, topic.n - set.n});
}

void help_describe_display_setting(struct buf *out, const struct screen_setting *row)
{
	const char *text = row->meaning;

	for (size_t i = 0; row->command && i < command_count(); i++)
		if (strcmp(command_at(i)->name, row->command) == 0)
			text = command_at(i)->summary;
	buf_printf(out, "%c%s.", toupper((unsigned char)text[0]), text + 1);
}

static void explain_screen_setting(struct buf *out, const struct screen_setting *s)
{
	struct buf text = {0};

	buf_printf(out, "set %s <%s>\n  ", s->name, screen_setting_values(s));
	help_describe_display_setting(&text, s);
	say_wrapped(out, buf_str(&text), 2);
	buf_free(&text);
}

static void put_term(struct buf *out, const struct word *w)
{
	word_explain(out, w);
	if (w->demo && command_mode() == IN_CONNECT)
		buf_printf(out, "  See `etcdscope demo %d`.\n", w->demo);
	else if (w->demo)
		buf_printf(out, "  See demo %d.\n", w->demo);
}

static void put_versions(struct buf *out)
{
	say_wrapped(
	    out,
	    "The simulated versions of etcd differ as follows, and in the wording and format "
	    "of some output. `new --etcd=3.5` chooses one for all members, so a rolling "
	    "upgrade cannot be simulated. For the version of a key, see `help version`.",
	    0);
	buf_putc(out, '\n');
	version_table_put(out);
}

/* Returns NAME for --NAME or --NAME=VALUE, and any other topic unchanged. */
static struct bytes without_flag_syntax(struct bytes topic)
{
	if (topic.n <= strlen("--") || !bytes_starts(topic, BYTES("--")))
		return topic;
	const char *name = topic.p + strlen("--");
	const char *equals = memchr(topic.p, '=', topic.n);

	return (struct bytes){name, (size_t)((equals ? equals : topic.p + topic.n) - name)};
}

static bool is_global_flag(struct bytes name)
{
	for (size_t i = 0; i < global_flag_count(); i++)
		if (bytes_is(name, global_flags[i].name))
			return true;
	return false;
}

void command_help_in(struct help_request request, struct buf *out)
{
	struct command_table table = request.table;
	struct bytes name = without_flag_syntax(request.topic);
	bool is_flag = name.n != request.topic.n;
	struct bytes asked = asked_word(name);
	const struct word *w = name.n ? word_find(asked.n ? asked : name) : NULL;
	const struct setting *setting = find_setting(table, name);
	const struct screen_setting *display = find_screen_setting(name);

	request.topic = name;
	if (help_put_page(out, name))
		return;
	if (bytes_is(name, "all")) {
		help_all(table, out);
	} else if (bytes_is(name, "words") || bytes_is(name, "glossary")) {
		words_list(out);
		buf_puts(out, "\n`help TERM` defines a term.\n");
	} else if (bytes_is(name, "legend") || bytes_is(name, "marks")) {
		legend_put(out);
	} else if (bytes_is(name, "flags") || (is_flag && is_global_flag(name))) {
		put_global_flags(out, request.version);
	} else if (choice_index("versions|upgrade|upgrades|" ETCD_VERSION_NAMES, name) >= 0) {
		put_versions(out);
	} else if (w && (asked.n || !names_command(table, name))) {
		put_term(out, w);
		if (!asked.n && is_command(table, name)) {
			buf_putc(out, '\n');
			help_command(&request, is_flag, out);
		}
		if (setting) {
			buf_putc(out, '\n');
			put_setting(out, setting);
		}
	} else if (setting) {
		put_setting(out, setting);
	} else if (display) {
		explain_screen_setting(out, display);
	} else if (asked.n) {
		buf_printf(out, "unknown term: `help words` lists them\n");
	} else {
		help_command(&request, is_flag, out);
		if (w) { /* a term too, such as lease */
			buf_putc(out, '\n');
			put_term(out, w);
		}
	}
}

void command_help(struct bytes name, struct buf *out, unsigned version)
{
	command_help_in((struct help_request){command_table_registered(), name, version, false},
			out);
}
