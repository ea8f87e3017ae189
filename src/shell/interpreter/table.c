/* How the first words of a line find their row in the table of commands (src/modes/commands.c).
 *
 * Names may be shortened while unique.  What etcdctl would accept or find ambiguous is decided by
 * etcdctl's names alone, those that this program does not have included: so `w` is watch, although
 * wait and why exist here, and `m` is ambiguous, as it is there.
 */
#include "shell/interpreter/table.h"

#include <string.h>

#include "etcd/api/version.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/interpreter/help/lookup.h"

const struct flag_row global_flags[] = {
    [GLOBAL_WRITE_OUT] = {.name = "write-out",
			  .chooses_format = true,
			  .shorthand = 'w',
			  .type = FLAG_STRING,
			  .fallback = "simple",
			  .values = "simple|json|fields|table",
			  .help = "set the output format"},
    [GLOBAL_ENDPOINTS] = {.name = "endpoints",
			  .type = FLAG_STRING,
			  .fallback = "127.0.0.1:2379",
			  .values = "@member",
			  .help =
			      "send to these members: comma-separated names, IDs or client URLs"},
    [GLOBAL_HEX] = {.name = "hex",
		    .chooses_format = true,
		    .type = FLAG_BOOL,
		    .help = "print keys and values in hexadecimal"},
    [GLOBAL_COMMAND_TIMEOUT] = {.name = "command-timeout",
				.type = FLAG_DURATION,
				.fallback = "5s",
				.help = "give up after this time"},
    [GLOBAL_DIAL_TIMEOUT] =
	{.name = "dial-timeout",
	 .type = FLAG_DURATION,
	 .fallback = "2s",
	 .help = "set the connection timeout; simulated connections open instantly"},
    [GLOBAL_KEEPALIVE_TIME] = {.name = "keepalive-time", .type = FLAG_DURATION, .fallback = "2s"},
    [GLOBAL_KEEPALIVE_TIMEOUT] = {.name = "keepalive-timeout",
				  .type = FLAG_DURATION,
				  .fallback = "6s"},
    [GLOBAL_DEBUG] = {.name = "debug", .type = FLAG_BOOL},
    [GLOBAL_USER] = {.name = "user", .type = FLAG_STRING, .help = "log in as name[:password]"},
    [GLOBAL_PASSWORD] = {.name = "password",
			 .type = FLAG_STRING,
			 .help = "give the password separately from --user"},
    [GLOBAL_DISCOVERY_SRV] = {.name = "discovery-srv", .shorthand = 'd', .type = FLAG_STRING},
    [GLOBAL_DISCOVERY_SRV_NAME] = {.name = "discovery-srv-name", .type = FLAG_STRING},
    [GLOBAL_INSECURE_DISCOVERY] = {.name = "insecure-discovery",
				   .type = FLAG_BOOL,
				   .fallback = "true"},
    [GLOBAL_MAX_REQUEST_BYTES] =
	{.name = "max-request-bytes",
	 .type = FLAG_INT64,
	 .since = ETCD_3_6,
	 .help = "reject requests larger than this many bytes (default: 2 MiB)"},
    [GLOBAL_MAX_RECV_BYTES] = {.name = "max-recv-bytes",
			       .type = FLAG_INT64,
			       .since = ETCD_3_6,
			       .help = "reject responses larger than this many bytes"},
    [GLOBAL_CACERT] = {.name = "cacert", .type = FLAG_STRING, .values = "@file"},
    [GLOBAL_CERT] = {.name = "cert", .type = FLAG_STRING, .values = "@file"},
    [GLOBAL_KEY] = {.name = "key", .type = FLAG_STRING, .values = "@file"},
    [GLOBAL_INSECURE_SKIP] = {.name = "insecure-skip-tls-verify", .type = FLAG_BOOL},
    [GLOBAL_INSECURE_TRANSPORT] = {.name = "insecure-transport",
				   .type = FLAG_BOOL,
				   .fallback = "true"},
};

/* Written at start-up, constant afterwards. */
static struct {
	const struct command_row *const *rows;
	size_t n;
	const struct word_list *lists;
} registered;

void command_register(const struct command_row *const *rows, size_t n,
		      const struct word_list *lists)
{
	registered.rows = rows;
	registered.n = n;
	registered.lists = lists;
}

bool command_is_group(struct bytes word)
{
	for (size_t i = 0; i < registered.n; i++) {
		const char *name = registered.rows[i]->name;

		if (bytes_starts(bytes_of(name), word) && name[word.n] == ' ')
			return true;
	}
	return false;
}

struct command_table command_table_registered(void)
{
	return (struct command_table){registered.rows, registered.n};
}

size_t command_count(void)
{
	return registered.n;
}

const struct command_row *command_at(size_t i)
{
	return registered.rows[i];
}

void word_list_put_matching(const char *name, struct bytes prefix, struct buf *out)
{
	for (const struct word_list *l = registered.lists; l->name; l++) {
		if (strcmp(l->name, name) != 0)
			continue;
		if (l->put)
			l->put(out);
		else
			l->put_matching(prefix, out);
	}
}

size_t global_flag_count(void)
{
	return sizeof global_flags / sizeof *global_flags;
}

/* etcdctl's commands that are not here (yet); they count when a name is shortened. */
/* A name a line: a test reads them. */
/* clang-format off */
static const char *const elsewhere[] = {
    "completion",
    "make-mirror",
    "migrate",
    "options",
};
/* clang-format on */

/* All names of the table and of etcdctl, as one list: the i-th, and whether etcdctl has it. */
struct name {
	const char *text;
	const struct command_row *row; /* NULL: elsewhere */
	bool etcdctl;
};

enum { ELSEWHERE = sizeof elsewhere / sizeof *elsewhere };

bool command_is_not_simulated(struct bytes word)
{
	for (size_t i = 0; i < ELSEWHERE; i++)
		if (bytes_is(word, elsewhere[i]))
			return true;
	return false;
}

static bool name_at(struct command_table table, size_t i, struct name *n)
{
	size_t rows = table.n;

	if (i < rows) {
		const struct command_row *r = table.rows[i];
		*n = (struct name){r->name, r, r->group == GROUP_ETCDCTL};
		return true;
	}
	if (i - rows < ELSEWHERE) {
		*n = (struct name){elsewhere[i - rows], NULL, true};
		return true;
	}
	return false;
}

static struct bytes first_word(const char *name)
{
	const char *blank = strchr(name, ' ');

	return (struct bytes){name, blank ? (size_t)(blank - name) : strlen(name)};
}

/* Matches of a shortened word: how many different ones, and the first. */
struct matches {
	size_t n;
	struct bytes found;
	struct buf all; /* "make-mirror, member, ..." */
};

static void add_match(struct matches *m, struct bytes w)
{
	if (m->n && bytes_eq(m->found, w))
		return;
	if (m->n && bytes_find(buf_bytes(&m->all), w))
		return;
	if (m->n++ == 0)
		m->found = w;
	else
		buf_puts(&m->all, ", ");
	buf_put_bytes(&m->all, w);
}

/* First words that begin with w; etcdctl's only, or only the others. */
static void match_first(struct command_table table, struct bytes w, bool etcdctl, struct matches *m)
{
	struct name n;

	for (size_t i = 0; name_at(table, i, &n); i++)
		if (n.etcdctl == etcdctl && bytes_starts(first_word(n.text), w) &&
		    (!n.row || w.n >= n.row->shortest))
			add_match(m, first_word(n.text));
}

static bool is_first_word(struct command_table table, struct bytes w)
{
	struct name n;

	for (size_t i = 0; name_at(table, i, &n); i++)
		if (bytes_eq(first_word(n.text), w))
			return true;
	return false;
}

/* The full first word that w stands for; n == 0: none, and err says why. */
static struct bytes expand_first(struct command_table table, struct bytes w, struct bytes next,
				 struct buf *err)
{
	struct matches m = {0};

	if (is_first_word(table, w))
		return w;
	match_first(table, w, true, &m);
	if (m.n == 0)
		match_first(table, w, false, &m);
	if (m.n == 0)
		command_suggest(table, w, next, err);
	else if (m.n > 1)
		buf_printf(err, "ambiguous command \"%.*s\": it could mean %s", (int)w.n, w.p,
			   buf_str(&m.all));
	buf_free(&m.all);
	return m.n == 1 ? m.found : (struct bytes){0};
}

static const struct command_row *not_here(const char *name, struct buf *err)
{
	buf_printf(err,
		   "etcdctl's command %s is not simulated: `help all` lists the commands that are",
		   name);
	return NULL;
}

static void reject_subcommand(struct command_table table, struct bytes group, struct bytes word,
			      struct buf *err)
{
	const char *separator = ": expected ";

	buf_printf(err, "unknown command \"%.*s %.*s\"", (int)group.n, group.p, (int)word.n,
		   word.p);
	if (command_mode() != IN_CONNECT && bytes_is(group, "kube") && bytes_is(word, "off")) {
		buf_puts(err, ": `new` starts a cluster without Kubernetes");
		return;
	}
	for (size_t i = 0; i < table.n; i++) {
		const char *name = table.rows[i]->name;

		if (!bytes_eq(first_word(name), group))
			continue;
		buf_printf(err, "%s%s", separator, name + group.n + 1);
		separator = ", ";
	}
}

/* The second word of a command whose first word is a group: lease, member, endpoint ... */
static const struct command_row *find_second(struct command_table table, struct bytes group,
					     const struct bytes *words, size_t n, struct buf *err)
{
	struct matches m = {0};
	struct name name, found = {0};

	for (size_t i = 0; name_at(table, i, &name); i++) {
		struct bytes second = {name.text + group.n + 1, strlen(name.text) - group.n - 1};
		if (!bytes_eq(first_word(name.text), group) ||
		    (n > 1 && !bytes_starts(second, words[1])))
			continue;
		if (m.n == 0 || (n > 1 && bytes_eq(second, words[1])))
			found = name;
		add_match(&m, second);
		if (n > 1 && bytes_eq(second, words[1])) {
			m.n = 1;
			break;
		}
	}
	if (n == 1)
		buf_printf(err, "%.*s needs a subcommand: expected %s", (int)group.n, group.p,
			   buf_str(&m.all));
	else if (m.n > 1)
		buf_printf(err, "ambiguous command \"%.*s %.*s\": it could mean %s", (int)group.n,
			   group.p, (int)words[1].n, words[1].p, buf_str(&m.all));
	else if (m.n == 0)
		reject_subcommand(table, group, words[1], err);
	buf_free(&m.all);
	if (m.n != 1 || n == 1)
		return NULL;
	return found.row ? found.row : not_here(found.text, err);
}

/* The command that other programs call so; the word itself if there is none. */
static struct bytes usual_name(struct bytes word)
{
	static const char *const names[][2] = {
	    {"undo", "back"}, {"man", "help"}, {"?", "help"}, {"replay", "demo"}};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (bytes_is(word, names[i][0]))
			return bytes_of(names[i][1]);
	return word;
}

static const struct command_row *find_exact(struct command_table table, struct bytes w)
{
	for (size_t i = 0; i < table.n; i++) {
		const struct command_row *r = table.rows[i];
		if (r->name[0] == w.p[0] && bytes_is(w, r->name))
			return r;
		if (r->alias && bytes_is(w, r->alias))
			return r;
	}
	return NULL;
}

const struct command_row *command_named(struct bytes word)
{
	const struct command_row *row =
	    word.n ? find_exact(command_table_registered(), word) : NULL;

	return row && bytes_is(word, row->name) ? row : NULL;
}

/* The command whose name is that of row and a second word. */
static const struct command_row *find_longer(struct command_table table,
					     const struct command_row *row, struct bytes second)
{
	size_t n = strlen(row->name);

	if (!second.n || second.p[0] < 'a') /* names are lower case: `grpc S1` needs no search */
		return NULL;
	for (size_t i = 0; i < table.n; i++) {
		const char *name = table.rows[i]->name;
		if (name[0] == row->name[0] && strncmp(name, row->name, n) == 0 && name[n] == ' ' &&
		    bytes_starts(bytes_of(name + n + 1), second))
			return table.rows[i];
	}
	return NULL;
}

const struct command_row *command_find_in(struct command_table table, const struct bytes *words,
					  size_t n, size_t *used, struct buf *err)
{
	const struct command_row *row, *name_row;
	struct name name;

	*used = 1;
	if (n == 0 || words[0].n == 0) {
		buf_puts(err, "missing command: `help` lists the commands");
		return NULL;
	}
	row = find_exact(table, words[0]);
	/* A command of ours may begin one of etcdctl's too: check, and check perf. */
	if (row && row->group != GROUP_ETCDCTL && n > 1 &&
	    (name_row = find_longer(table, row, words[1])))
		return *used = 2, name_row;
	if (row || (row = find_exact(table, usual_name(words[0]))))
		return row;
	struct bytes first = expand_first(table, words[0], n > 1 ? words[1] : BYTES(""), err);
	if (first.n == 0)
		return NULL;
	row = find_exact(table, first);
	if (row)
		return row;
	for (size_t i = 0; name_at(table, i, &name); i++)
		if (bytes_is(first, name.text))
			return not_here(name.text, err);
	*used = n > 1 ? 2 : 1;
	return find_second(table, first, words, n, err);
}

const struct command_row *command_find(const struct bytes *words, size_t n, size_t *used,
				       struct buf *err)
{
	return command_find_in(command_table_registered(), words, n, used, err);
}
