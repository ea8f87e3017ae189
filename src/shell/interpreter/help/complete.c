/* Completion and hints, from the table and from what exists in the world. */
#include <inttypes.h>
#include <stdio.h>

#include "base/split.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/table.h"
#include "sim/cluster/world.h"
#include "kube/components/view.h"
#include "shell/interpreter/help/lookup.h"
#include "sim/cluster/client/endpoint.h"
#include "shell/interpreter/background.h"
#include "shell/glossary/glossary.h"

enum { WORDS_MAX = 64, CANDIDATES_MAX = 200 };

/* The line up to the cursor, cut at blanks; the last word, maybe empty, is under the cursor. */
struct typed {
	struct bytes words[WORDS_MAX];
	size_t n;
};

static void cut(struct typed *t, struct bytes s)
{
	size_t i = 0;

	t->n = 0;
	while (t->n < WORDS_MAX) {
		while (i < s.n && s.p[i] == ' ')
			i++;
		size_t from = i;
		while (i < s.n && s.p[i] != ' ')
			i++;
		t->words[t->n++] = (struct bytes){s.p + from, i - from};
		if (i >= s.n)
			return;
	}
}

struct asking {
	struct command_table table;
	const struct shell *shell; /* may be NULL */
	const struct world *w;
	struct bytes word; /* what the candidates must begin with */
	const char *lead;  /* stands before each candidate: "--write-out=" */
	size_t lead_n;
	struct buf *out;
	size_t n;
};

static void offer(struct asking *a, struct bytes candidate)
{
	if (a->n >= CANDIDATES_MAX || !bytes_starts(candidate, a->word))
		return;
	buf_add(a->out, a->lead, a->lead_n);
	buf_put_bytes(a->out, candidate);
	buf_putc(a->out, '\n');
	a->n++;
}

static void offer_text(struct asking *a, const char *s)
{
	offer(a, bytes_of(s));
}

static bool is_plain(struct bytes key)
{
	for (size_t i = 0; i < key.n; i++)
		if (key.p[i] <= 0x20 || key.p[i] > 0x7e || strchr("'\"@|&;<>$`\\", key.p[i]))
			return false;
	return key.n > 0;
}

/* Keys that exist, from the word on; those that a line can hold without quotes. */
static void offer_keys(struct asking *a)
{
	struct bytes zero = {"", 1};
	struct key_range r = {a->word.n ? a->word : zero, zero};
	struct row_list found = {0};
	unsigned view = world_view(a->w);

	if (view &&
	    mvcc_range(&world_member(a->w, view)->store, r, 0, CANDIDATES_MAX, &found) == ERR_NONE)
		for (size_t i = 0; i < found.rows.n; i++)
			if (is_plain(row_key(found.rows.v[i])))
				offer(a, row_key(found.rows.v[i]));
	vec_free(&found.rows);
}

static void offer_leases(struct asking *a)
{
	unsigned at = world_leader(a->w) ? world_leader(a->w) : 1;
	const struct lessor *l = &world_member(a->w, at)->lessor;

	for (size_t i = 0; i < l->leases.n; i++) {
		char hex[24];
		snprintf(hex, sizeof hex, "%" PRIx64, (uint64_t)l->leases.v[i]->id);
		offer_text(a, hex);
	}
}

/* The members of a simulated Raft cluster. */
static void offer_peers(struct asking *a)
{
	if (command_mode() == IN_CONNECT || a->w->sole_endpoint)
		return;
	for (unsigned m = 1; m <= a->w->nmembers; m++)
		offer_text(a, address_name(m));
	offer_text(a, "leader");
}

/* Those, and the endpoints that have no Raft. */
static void offer_members(struct asking *a)
{
	if (command_mode() == IN_CONNECT)
		return;
	offer_peers(a);
	if (!a->w->sole_endpoint)
		offer_text(a, "follower");
	for (unsigned m = 1; m < ADDRESS_END; m++)
		if (endpoint_at(a->w, m))
			offer_text(a, address_name(m));
}

/* Members, and with `kube on` its actors and nodes. */
static void offer_processes(struct asking *a)
{
	struct kube_actor_view actor;
	struct kube_node_view node;

	offer_members(a);
	for (size_t i = 0; kube_actor_at(a->w, i, &actor); i++)
		offer_text(a, actor.name);
	for (size_t i = 0; kube_node_at(a->w, i, &node); i++)
		offer_text(a, node.name);
}

/* `client` may be NULL. */
static void offer_client(struct asking *a, const char *client)
{
	if (a->shell && client && is_plain(bytes_of(client)) &&
	    !background_number(bytes_of(client), 'r', &(uint64_t){0}) &&
	    background_named(a->shell, bytes_of(client)).count == 1)
		offer_text(a, client);
}

static void offer_watchers(struct asking *a)
{
	for (size_t i = 0; i < a->w->watches.n; i++) {
		char name[16];
		snprintf(name, sizeof name, "w%" PRIu32, a->w->watches.v[i].number);
		if (a->w->watches.v[i].gone)
			continue;
		offer_text(a, name);
		if (a->w->watches.v[i].name)
			offer_text(a, a->w->watches.v[i].name);
		offer_client(a, a->w->watches.v[i].client);
	}
}

static void offer_jobs(struct asking *a)
{
	size_t position = 0;

	for (const struct job *j; a->shell && (j = background_next(a->shell, &position));) {
		char name[24];

		snprintf(name, sizeof name, "r%" PRIu64, j->number);
		offer_text(a, name);
	}
	for (size_t i = 0; a->shell && i < a->shell->bg.n; i++)
		if (a->shell->bg.v[i]->text.n)
			offer_client(a, a->shell->bg.v[i]->client);
	if (a->shell && a->shell->fg)
		offer_client(a, a->shell->fg->client);
}

/* The flags of `new`. */
static void offer_setting_flags(struct asking *a)
{
	for (size_t i = 0; i < config_nlisted(); i++) {
		char flag[48];

		snprintf(flag, sizeof flag, "--%s=", config_setting(i)->name);
		offer_text(a, flag);
	}
	offer_text(a, "--from=");
}

static void offer_files(struct asking *a)
{
	for (size_t i = 0; i < a->w->files.n; i++)
		offer_text(a, a->w->files.v[i].name);
}

static void offer_dirs(struct asking *a)
{
	for (size_t i = 0; i < a->w->dirs.n; i++)
		offer_text(a, a->w->dirs.v[i].name);
}

static void offer_settings(struct asking *a)
{
	for (size_t i = 0; i < config_nlisted(); i++)
		offer_text(a, config_setting(i)->name);
	for (const struct screen_setting *s = screen_settings; s->name; s++)
		offer_text(a, s->name);
}

static void offer_bugs(struct asking *a)
{
	for (int b = 0; b < BUG_COUNT; b++)
		offer_text(a, bug_row((enum bug)b)->name);
}

static void offer_list(struct asking *a, struct bytes name)
{
	char list[32];
	struct buf words = {0};

	snprintf(list, sizeof list, "%.*s", (int)name.n, name.p);
	word_list_put_matching(list, a->word, &words);
	for (const char *p = buf_str(&words); *p; p += strcspn(p, "\n") + 1)
		offer(a, (struct bytes){p, strcspn(p, " \n")});
	buf_free(&words);
}

static bool is_offered(const struct asking *a, struct bytes word)
{
	for (const char *p = buf_str(a->out); *p; p += strcspn(p, "\n") + 1)
		if (bytes_eq(word, (struct bytes){p, strcspn(p, "\n")}))
			return true;
	return false;
}

static void offer_once(struct asking *a, const char *word)
{
	if (a->n < CANDIDATES_MAX && !is_offered(a, bytes_of(word)))
		offer_text(a, word);
}

/* Clients of `serve` that have a watcher or a recent request. */
static void offer_real_clients(struct asking *a)
{
	for (size_t i = 0; i < a->w->calls.n; i++)
		if (a->w->calls.v[i].outside && !a->w->calls.v[i].actor)
			offer_once(a, a->w->calls.v[i].client);
	for (size_t i = 0; i < a->w->watches.n; i++)
		if (a->w->watches.v[i].outside && !a->w->watches.v[i].gone)
			offer_once(a, a->w->watches.v[i].client);
}

/* First words, or the second words of a group. */
static void offer_commands(struct asking *a, const struct bytes *before)
{
	for (size_t i = 0; i < a->table.n; i++) {
		const char *name = a->table.rows[i]->name, *blank = strchr(name, ' ');
		struct bytes first = {name, blank ? (size_t)(blank - name) : strlen(name)};

		if (!command_is_listed(a->table.rows[i]) ||
		    (before && (!blank || !bytes_eq(first, *before))))
			continue;
		if (!before && is_offered(a, first))
			continue;
		offer(a, before ? bytes_of(blank + 1) : first);
	}
}

/* Terms of one word: a longer one would need quotes. */
static void offer_topics(struct asking *a)
{
	static const char *const pages[] = {"all", "flags", "script", "serve", "versions", "words"};

	offer_commands(a, NULL);
	for (size_t i = 0; i < sizeof pages / sizeof *pages; i++)
		offer_once(a, pages[i]);
	for (size_t page = 0; a->word.n && page < WORD_PAGES; page++)
		for (size_t i = 0; i < glossary[page]->count; i++)
			if (!strchr(glossary[page]->words[i].names[0], ' '))
				offer_once(a, glossary[page]->words[i].names[0]);
	for (size_t i = 0; a->word.n && i < config_nlisted(); i++)
		offer_once(a, config_setting(i)->name);
}

/* Makes the first n bytes of the word a part of every candidate. */
static void keep_start(struct asking *a, size_t n)
{
	a->lead = a->word.p - a->lead_n;
	a->lead_n += n;
	a->word = (struct bytes){a->word.p + n, a->word.n - n};
}

/* In a list of members such as S1,S2, only the last one is completed. */
static void skip_listed_members(struct asking *a, struct bytes what)
{
	bool is_list = bytes_find(what, BYTES("@member")) || bytes_find(what, BYTES("@process")) ||
		       bytes_is(what, "@disk");

	for (size_t n = a->word.n; is_list && n > 0; n--)
		if (a->word.p[n - 1] == ',') {
			keep_start(a, n);
			return;
		}
}

/* `view` is the first argument of `show`, or NULL. */
static void offer_members_of_view(struct asking *a, const struct bytes *view)
{
	if (view && choice_index("metrics|members|wal", *view) >= 0)
		offer_members(a);
}

/* "simple|json|fields", "@key", "@member" ... */
static void offer_values(struct asking *a, struct bytes what, const struct bytes *setting)
{
	skip_listed_members(a, what);
	if (bytes_is(what, "@key"))
		offer_keys(a);
	else if (bytes_is(what, "@lease"))
		offer_leases(a);
	else if (bytes_is(what, "@member"))
		offer_members(a);
	else if (bytes_is(what, "@shown"))
		offer_members_of_view(a, setting);
	else if (bytes_is(what, "@peer"))
		offer_peers(a);
	else if (bytes_is(what, "@client"))
		offer_real_clients(a);
	else if (bytes_is(what, "@process"))
		offer_processes(a);
	else if (bytes_is(what, "@end")) {
		offer_members(a);
		offer_text(a, "client");
	} else if (bytes_is(what, "@disk")) {
		offer_members(a);
		offer_files(a);
	} else if (bytes_is(what, "@snapshot"))
		offer_files(a);
	else if (bytes_is(what, "@dir"))
		offer_dirs(a);
	else if (bytes_is(what, "@watcher"))
		offer_watchers(a);
	else if (bytes_is(what, "@layout"))
		offer_values(a, BYTES(LISTED_LAYOUTS), NULL);
	else if (bytes_is(what, "@job"))
		offer_jobs(a);
	else if (bytes_is(what, "@topic"))
		offer_topics(a);
	else if (bytes_is(what, "@setting"))
		offer_settings(a);
	else if (bytes_is(what, "@bug"))
		offer_bugs(a);
	else if (bytes_is(what, "@command"))
		offer_commands(a, NULL);
	else if (bytes_is(what, "@value") && setting) {
		for (const struct screen_setting *s = screen_settings; s->name; s++)
			if (bytes_is(*setting, s->name) && (s->offered || s->values))
				offer_values(a, bytes_of(s->offered ? s->offered : s->values),
					     NULL);
		for (size_t i = 0; i < config_nlisted(); i++)
			if (bytes_is(*setting, config_setting(i)->name) &&
			    config_setting(i)->values)
				offer_values(a, bytes_of(config_setting(i)->values), NULL);
	} else if (what.n && memchr(what.p, '|', what.n)) {
		while (what.n) {
			const char *bar = memchr(what.p, '|', what.n);
			size_t n = bar ? (size_t)(bar - what.p) : what.n;
			struct bytes one = {what.p, n};
			if (what.p[0] == '@')
				offer_values(a, one, NULL);
			else if (!bytes_find(one, BYTES("..")))
				offer(a, one);
			what = bar ? (struct bytes){bar + 1, what.n - n - 1} : (struct bytes){0};
		}
	} else {
		offer_list(a, what);
	}
}

static const struct flag_row *flag_of(const struct command_row *row, struct bytes w, size_t *name_n)
{
	const char *equals = memchr(w.p, '=', w.n);
	struct bytes name;

	*name_n = equals ? (size_t)(equals - w.p) : w.n;
	if (w.n < 2 || w.p[0] != '-')
		return NULL;
	for (int table = 0; table < 2; table++) {
		const struct flag_row *f = table ? global_flags : row->flags;
		size_t n = table ? global_flag_count() : row->nflags;
		for (size_t i = 0; i < n; i++) {
			name = (struct bytes){w.p + 2, *name_n - 2};
			if (w.p[1] == '-' ? bytes_is(name, f[i].name)
					  : w.n == 2 && w.p[1] == f[i].shorthand)
				return &f[i];
		}
	}
	return NULL;
}

static void offer_flags(struct asking *a, const struct command_row *row)
{
	for (int table = 0; table < 2; table++) {
		const struct flag_row *f = table ? global_flags : row->flags;
		size_t n = table ? (row->group == GROUP_ETCDCTL ? 4 : 0) : row->nflags;
		for (size_t i = 0; i < n; i++) {
			char text[48];
			snprintf(text, sizeof text, "--%s%s", f[i].name,
				 f[i].type == FLAG_BOOL ? "" : "=");
			offer_text(a, text);
		}
	}
}

/* The i-th word of a row's arguments; "..." repeats the one before. */
static struct bytes argument(const struct command_row *row, size_t i)
{
	struct bytes rest = bytes_of(row->arguments ? row->arguments : ""), last = {0};

	for (size_t k = 0; rest.n; k++) {
		struct bytes one = bytes_take(&rest, ' ');
		if (bytes_is(one, "..."))
			return last;
		if (k == i)
			return one;
		last = one;
	}
	return (struct bytes){0};
}

/* Positional words between a command's name and the word under the cursor. */
static size_t positionals(const struct command_row *row, const struct bytes *w, size_t n,
			  const struct bytes **last)
{
	size_t count = 0;

	*last = NULL;
	for (size_t i = 0; i < n;) {
		size_t width = flag_width(row, w + i, n - i);
		if (width == 0) {
			*last = w + i;
			count++;
		}
		i += width ? width : 1;
	}
	return count;
}

/* --SETTING=VALUE */
static void complete_setting_flag(struct asking *a)
{
	const char *equals = memchr(a->word.p, '=', a->word.n);

	if (!equals || !bytes_starts(a->word, BYTES("--"))) {
		offer_setting_flags(a);
		return;
	}
	struct bytes name = {a->word.p + 2, (size_t)(equals - a->word.p) - 2};

	keep_start(a, name.n + 3);
	offer_values(a, bytes_is(name, "from") ? BYTES("@file") : BYTES("@value"), &name);
}

static void complete_argument(struct asking *a, const struct command_row *row,
			      const struct typed *t, size_t used)
{
	size_t n = t->n - 1, name_n;
	const struct bytes *last;
	const struct flag_row *f = flag_of(row, a->word, &name_n);

	if (bytes_is(argument(row, 0), "--@setting")) {
		complete_setting_flag(a);
		return;
	}
	if (a->word.n && a->word.p[0] == '-') {
		if (f && name_n < a->word.n && f->values) {
			keep_start(a, name_n + 1);
			offer_values(a, bytes_of(f->values), NULL);
		} else {
			offer_flags(a, row);
		}
		return;
	}
	f = n > used ? flag_of(row, t->words[n - 1], &name_n) : NULL;
	if (f && f->type != FLAG_BOOL && name_n == t->words[n - 1].n) {
		offer_values(a, bytes_of(f->values ? f->values : ""), NULL);
		return;
	}
	size_t i = positionals(row, t->words + used, n - used, &last);
	offer_values(a, argument(row, i), last);
}

static bool is_etcdctl(struct bytes word)
{
	return bytes_ends(word, BYTES("etcdctl"));
}

/* Removes `as NAME`, `etcdctl` and flags before the command's name, but never the last word. */
static void drop_words_in_front(struct typed *t)
{
	size_t skip = t->n > 2 && bytes_is(t->words[0], "as") ? 2 : 0, width;

	skip += skip + 1 < t->n && is_etcdctl(t->words[skip]);
	while ((width = flag_width(NULL, t->words + skip, t->n - skip)) > 0 && skip + width < t->n)
		skip += width;
	t->n -= skip;
	memmove(t->words, t->words + skip, t->n * sizeof *t->words);
}

static void complete(struct asking a, struct bytes line, size_t cursor, size_t *start)
{
	static const struct command_row before_name = {.group = GROUP_ETCDCTL};
	struct typed t;
	struct buf err = {0};
	size_t used = 0;

	cut(&t, (struct bytes){line.p, cursor < line.n ? cursor : line.n});
	a.word = t.words[t.n - 1];
	a.lead = "";
	*start = (size_t)(a.word.p - line.p);
	drop_words_in_front(&t);
	if (bytes_starts(t.words[0], BYTES("-"))) {
		complete_argument(&a, &before_name, &t, 0);
		return;
	}
	if (t.n == 1) {
		offer_commands(&a, NULL);
		return;
	}
	const struct command_row *row = command_find_in(a.table, t.words, t.n - 1, &used, &err);
	if (row)
		complete_argument(&a, row, &t, used);
	if (t.n == 2 || (t.n == 3 && bytes_is(t.words[0], "help")))
		offer_commands(&a, &t.words[t.n - 2]);
	buf_free(&err);
}

void command_complete_in(struct command_table table, const struct world *w, struct bytes line,
			 size_t cursor, size_t *start, struct buf *out)
{
	complete((struct asking){.table = table, .w = w, .out = out}, line, cursor, start);
}

void command_complete(const struct shell *s, struct bytes line, size_t cursor, size_t *start,
		      struct buf *out)
{
	complete(
	    (struct asking){.table = command_table_registered(), .shell = s, .w = s->w, .out = out},
	    line, cursor, start);
}

/* Bytes of one part of a usage: a word, or what stands in brackets. */
static size_t usage_part(const char *p)
{
	size_t n = 0;

	for (int depth = 0; p[n] && (depth > 0 || p[n] != ' '); n++)
		depth += (p[n] == '[') - (p[n] == ']');
	return n;
}

/* The rest of a usage behind so many positional words.  Its options are not: they can stand
 * anywhere, and are told before the first word. */
static const char *usage_behind(const char *rest, size_t typed)
{
	while (typed > 0) {
		rest += strspn(rest, " ");
		size_t n = usage_part(rest);
		bool repeats = n > 3 && strncmp(rest + n - 3, "...", 3) == 0;
		if (n == 0 || *rest == '|')
			return "";
		if (repeats && rest[0] != '[')
			return rest;
		typed -= strncmp(rest, "[-", 2) != 0 && strncmp(rest, "[options]", 9) != 0;
		rest += n;
	}
	return rest;
}

/* The usage behind the command's name, without the words that have been typed. */
void command_hint(struct bytes line, struct buf *out)
{
	struct typed t;
	struct buf err = {0};
	size_t used = 0;
	const struct bytes *last;

	cut(&t, line);
	if (line.n == 0 || t.words[0].n == 0)
		return;
	bool open = t.words[t.n - 1].n > 0; /* the cursor stands at a word's end */
	const struct command_row *row = command_find(t.words, t.n - !open, &used, &err);
	buf_free(&err);
	if (!row || (open && t.n <= used && !bytes_is(t.words[0], row->name)) ||
	    row->layer != LAYER_SHELL)
		return;
	const char *rest = row->usage + strlen(row->name);
	size_t typed = positionals(row, t.words + used, t.n - !open - used, &last);
	if (!strncmp(rest, " [options]", 10) && (typed > 0 || t.n - !open > used))
		rest += 10;
	rest = usage_behind(rest, typed);
	while (*rest == ' ')
		rest++;
	if (*rest && open)
		buf_putc(out, ' ');
	const char *other = typed > 0 ? strstr(rest, " | ") : NULL; /* another way to use it */
	buf_add(out, rest, other ? (size_t)(other - rest) : strlen(rest));
}
