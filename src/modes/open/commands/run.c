/* From a line to its command; help and completion, which read the same rows. */
#include "modes/open/commands/query.h"
#include "base/decimal.h"
#include "base/split.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/help/usage.h"
#include "etcd/api/version.h"
#include "shell/interpreter/keep.h"
#include "shell/interpreter/spelling.h"

static void run_help(struct query *q);

static const struct reader help_readers[] = {
    {.own = {.name = "help",
	     .usage = "help [command]",
	     .summary = "Lists the commands, or explains one",
	     .example = "help undelete",
	     .arguments = "@command"},
     .most = 2,
     .run = run_help},
    {0},
};

static const struct section {
	const char *title; /* NULL: it goes on under the one before */
	const struct reader *readers;
} sections[] = {
    {"KEYS AND HISTORY", key_readers},
    {NULL, kubectl_readers},
    {NULL, past_readers},
    {NULL, undelete_readers},
    {"THE DATABASE", number_readers},
    {NULL, file_readers},
    {NULL, save_readers},
    {NULL, bucket_readers},
    {"LOGS AND MEMBERS", log_readers},
    {NULL, compare_readers},
    {"MOVING", place_readers},
    {NULL, help_readers},
};
enum { SECTIONS = sizeof sections / sizeof *sections };

static const struct command_row *row_of(const struct reader *r)
{
	return r->etcdctl ? r->etcdctl : &r->own;
}

static bool is_of_etcdctl(const struct reader *r)
{
	return r->etcdctl && r->etcdctl->group != GROUP_LOOKING;
}

enum { READERS_MAX = 64 };

/* The readers as a table for the interpreter's lookup, help and completion. */
struct reader_table {
	const struct reader *readers[READERS_MAX];
	struct command_row rows[READERS_MAX];
	const struct command_row *pointers[READERS_MAX];
};

/* The row of a reader, with what differs from the simulator's command. */
static struct command_row described(const struct reader *r)
{
	struct command_row row = *row_of(r);

	if (!r->etcdctl)
		row.group = GROUP_LOOKING;
	if (row_takes_keep(&row)) /* `open` saves no session */
		row.nflags--;
	if (r->own.usage)
		row.usage = r->own.usage;
	if (r->own.summary)
		row.summary = r->own.summary;
	if (r->own.example)
		row.example = r->own.example;
	if (row.usage && strcmp(row.usage, row.name) == 0)
		row.example = row.name;
	row.cost = row.description = NULL;
	return row;
}

/* The result points into t. */
static struct command_table fill_table(struct reader_table *t)
{
	size_t n = 0;

	for (size_t i = 0; i < SECTIONS; i++)
		for (const struct reader *r = sections[i].readers; r->run; r++, n++) {
			check_that(n < READERS_MAX);
			t->readers[n] = r;
			t->rows[n] = described(r);
			t->pointers[n] = &t->rows[n];
		}
	return (struct command_table){t->pointers, n};
}

static bool is_unabbreviated(const struct command_row *row, struct bytes word)
{
	return bytes_eq(word, (struct bytes){row->name, strcspn(row->name, " ")}) ||
	       (row->alias && bytes_is(word, row->alias));
}

/* NULL: err says why.  A full name of the simulator abbreviates nothing: `del` is not `deleted`. */
static const struct reader *find_reader(const struct bytes *words, size_t n, size_t *used,
					struct buf *err)
{
	struct reader_table t;
	struct buf ignored = {0};
	const struct command_row *simulated = command_find(words, n, used, &ignored);
	const struct command_row *row = command_find_in(fill_table(&t), words, n, used, err);

	buf_free(&ignored);
	if (simulated && simulated->layer != LAYER_SCREEN &&
	    is_unabbreviated(simulated, words[0]) && !(row && is_unabbreviated(row, words[0]))) {
		buf_clear(err);
		buf_printf(err,
			   "%s is not available: open files are read-only. In the simulator, `new "
			   "--from=FILE` starts a cluster from a copy of a file",
			   simulated->name);
		return NULL;
	}
	return row ? t.readers[row - t.rows] : NULL;
}

bool inspector_has_command(const char *word)
{
	for (size_t i = 0; i < SECTIONS; i++)
		for (const struct reader *r = sections[i].readers; r->run; r++)
			if (is_unabbreviated(row_of(r), bytes_of(word)))
				return true;
	return false;
}

/* ---- help ---- */

static void list_commands(struct buf *out)
{
	for (size_t i = 0; i < SECTIONS; i++) {
		if (sections[i].title)
			buf_printf(out, "%s%s\n", i ? "\n" : "", sections[i].title);
		for (const struct reader *r = sections[i].readers; r->run; r++)
			buf_printf(out, "  %-17s%s\n", row_of(r)->name,
				   r->own.summary ? r->own.summary : row_of(r)->summary);
	}
	buf_puts(out, "\nAll commands take -w json, and filters such as | grep and | head.\n"
		      "Command names can be abbreviated to a unique prefix.\n");
}

static void explain(struct query *q, struct bytes name)
{
	struct reader_table t;
	struct command_table table = fill_table(&t);

	/* etcdctl's own help would be wrong for a command that differs here. */
	for (size_t i = 0; i < table.n; i++) {
		if (t.readers[i]->own.usage || t.readers[i]->own.summary)
			t.rows[i].group = GROUP_LOOKING;
		if (t.readers[i]->etcdctl && t.rows[i].writes_to_host)
			t.rows[i].nflags = 0; /* --to-host is the simulator's */
	}
	command_help_in((struct help_request){table, name, q->p.etcd_version, false}, q->out);
	if (bytes_is(name, "get"))
		buf_puts(
		    q->out,
		    "  -n, --kind, --exclude and --contains select keys: see `help deleted`\n");
}

static void run_help(struct query *q)
{
	scoped(buf) name = {0};

	for (size_t i = 0; i < q->p.args.n; i++) {
		buf_puts(&name, i ? " " : "");
		buf_put_bytes(&name, q->p.args.v[i]);
	}
	if (name.n && !bytes_is(buf_bytes(&name), "all"))
		explain(q, buf_bytes(&name));
	else
		list_commands(q->out);
}

/* ---- running ---- */

/* Endpoints, certificates and users of a pasted line mean nothing to a file. */
static bool read_format(struct query *q, const struct reader *r)
{
	const struct flag_value own = query_flag(q, "write-out");
	const struct flag_value *g = q->p.global, *w = own.set ? &own : &g[GLOBAL_WRITE_OUT];

	q->job.print.format = print_format_of(w->set ? w->text : bytes_of(q->shell->format));
	q->job.print.hex = g[GLOBAL_HEX].set && g[GLOBAL_HEX].number;
	q->json = q->job.print.format == FORMAT_JSON;
	if (is_of_etcdctl(r) ? q->job.print.format != FORMAT_UNKNOWN
			     : !w->set || q->job.print.format <= FORMAT_JSON)
		return true;
	return query_refuse(q, "unsupported output format: %s supports only -w simple and -w json",
			    row_of(r)->name);
}

static bool check_filters(struct query *q)
{
	for (size_t i = 0; i < q->job.npipes; i++) {
		if (q->job.pipes[i].kind == PIPE_KUBECTL)
			return query_refuse(q, "no cluster is connected: save the output with `> "
					       "FILE`, and give the file to kubectl");
		if (pipe_decodes(&q->job.pipes[i]) && (i || !q->job.row->decodes))
			return query_refuse(q, "auger decode must directly follow a get");
	}
	return true;
}

/* Removes SELECTION_FLAGS from the words, and returns how many are left. */
static size_t take_narrowing(struct query *q, struct bytes *words, size_t n)
{
	static const struct flag_row flags[] = {SELECTION_FLAGS};
	static const struct command_row row = {.group = GROUP_LOOKING, FLAGS(flags)};
	VEC(struct bytes) taken = {0};
	scoped(buf) ignored = {0};
	scoped(parsed) p = {0};

	for (size_t i = 0; i < n && !bytes_is(words[i], "--");) {
		size_t width = flag_width(&row, words + i, n - i);
		if (!width || width > n - i || !parse_flags(&p, &row, words + i, width, &ignored) ||
		    p.help) {
			i++;
			continue;
		}
		for (size_t k = 0; k < width; k++)
			vec_push(&taken, words[i + k]);
		n -= width;
		memmove(words + i, words + i + width, (n - i) * sizeof *words);
	}
	parse_flags(&p, &row, taken.v, taken.n, &ignored);
	q->narrowing = selection_read(q->shell, &p, 0);
	vec_free(&taken);
	return n;
}

/* Completes the message of parse_flags, or replaces it if the flag is a negative number. */
static void reject_flag(struct query *q, const struct command_row *row)
{
	if (!decimal_is_quantity(q->p.error.word)) {
		query_refuse(q, "; `help %s` lists the flags", row->name);
		return;
	}
	buf_clear(q->message);
	usage_put_negative(q->message, row, q->p.error.word);
	q->result = INSPECT_REFUSED;
}

/* A wrong SHA-256 does not tell which value has changed. */
static bool check_digest(struct query *q, const struct reader *r)
{
	return !r->prints_values || !q->source->has_wrong_digest ||
	       query_refuse(q,
			    "any value of this snapshot may be wrong: `history KEY` shows the "
			    "unverified values, and `snapshot save FILE` writes a readable copy");
}

static void run_reader(struct query *q, const struct reader *r, struct bytes *args, size_t n)
{
	const struct command_row *row = q->job.row = row_of(r);

	q->p.etcd_version = ETCD_NEWEST; /* a file is read with the flags of any etcdctl */
	q->row = *row;
	q->row.group = GROUP_ETCDCTL; /* every command accepts the global flags */
	if (r->narrows)
		n = take_narrowing(q, args, n);
	if (!parse_flags(&q->p, &q->row, args, n, q->message))
		reject_flag(q, row);
	else if (q->p.help)
		explain(q, bytes_of(row->name));
	else if (q->p.args.n < r->least || q->p.args.n > r->most)
		query_refuse(q, "usage: %s; for example: %s", row->usage, described(r).example);
	else if (check_filters(q) && read_format(q, r) && query_prepare(q, r->needs) &&
		 check_digest(q, r))
		r->run(q);
	for (size_t i = 0; r->needs != NEEDS_NOTHING && !r->accepts_corruption && i < q->in->n; i++)
		q->in->failed |= source_has_lost_data(q->in->sources[i]);
}

static void run_words(struct query *q, struct words *line)
{
	struct bytes *words = line->words.v;
	size_t n = line->words.n, flags = 0, width, used;

	if (n > 1 && bytes_is(words[0], "etcdutl")) {
		words++;
		n--;
	}
	while ((width = flag_width(NULL, words + flags, n - flags)) > 0)
		flags += width;
	const struct reader *r = find_reader(words + flags, n - flags, &used, q->message);
	if (!r) {
		q->result = INSPECT_REFUSED;
		return;
	}
	memmove(words + used, words, flags * sizeof *words);
	for (size_t i = 0; i < line->npipes; i++)
		if (line->pipes[i].kind != PIPE_CAT || line->pipes[i].errors)
			q->job.pipes[q->job.npipes++] = line->pipes[i];
	run_reader(q, r, words + used, n - used);
}

static enum inspect_result run_command(struct inspector *in, struct bytes text,
				       struct inspector_output output, struct buf *messages)
{
	scoped(words) line = {0};
	scoped(buf) message = {0};
	struct query q = {.in = in,
			  .source = inspector_source(in),
			  .index = &inspector_source(in)->index,
			  .shell = in->shell,
			  .heap = heap_new(),
			  .out = &in->shell->out,
			  .message = &message,
			  .output = output};

	mapping_guard();
	in->shell->exit_status = STATUS_OK;
	if (!words_cut(&line, text, &message))
		q.result = INSPECT_REFUSED;
	else if (line.words.n)
		run_words(&q, &line);
	in->failed |= in->shell->exit_status != STATUS_OK;
	query_warn_of_undecodable(&q, &message);
	query_flush(&q);
	for (struct bytes rest = buf_bytes(&message), one; bytes_split(&rest, '\n', &one);) {
		buf_put_bytes(messages, one);
		buf_putc(messages, '\n');
	}
	parsed_free(&q.p);
	heap_free(q.heap);
	return q.result;
}

/* Passes output on, and keeps its first page, which a pasted transcript may repeat. */
struct tee {
	struct inspector_output output;
	struct buf start;
};

static bool put_tee(void *arg, struct bytes text)
{
	enum { BYTES_KEPT = 16 << 10 };
	struct tee *tee = arg;
	size_t room = BYTES_KEPT - tee->start.n;

	buf_add(&tee->start, text.p, text.n < room ? text.n : room);
	return tee->output.put(tee->output.arg, text);
}

enum inspect_result query_run_line(struct inspector *in, struct bytes line,
				   struct inspector_output output, struct buf *message)
{
	struct line_reader *reader = &in->reader;
	struct tee tee = {.output = output};
	enum inspect_result result = INSPECT_OK;

	in->shell->exit_status = STATUS_OK;
	if (bytes_starts(line, BYTES("#")) && line.p[line.n - 1] != '\r')
		return INSPECT_OK;
	if (!line_reader_read(reader, line, BYTES(""), false, message))
		result = INSPECT_REFUSED;
	while (result == INSPECT_OK && line_reader_next(reader, !in->shell->exit_status))
		result = run_command(in, reader->command.text,
				     (struct inspector_output){put_tee, &tee}, message);
	line_reader_printed(reader, buf_bytes(&tee.start));
	buf_free(&tee.start);
	return result;
}

/* ---- completion ---- */

/* Keys are offered up to their next slash, as folders are. */
static void complete_key(struct inspector *in, struct bytes typed, struct buf *out)
{
	enum { MOST = 200 };
	const struct index *x = &inspector_source(in)->index;
	struct span keys = index_range(x, command_prefix(in->shell, typed));

	for (size_t n = 0; keys.first < keys.end && n < MOST; n++) {
		size_t place = n + 1 < MOST ? keys.first++ : keys.end - 1;
		struct bytes key = names_at(&x->keys, x->order[place]);
		const char *slash = memchr(key.p + typed.n, '/', key.n - typed.n);
		if (slash) {
			key.n = (size_t)(slash - key.p) + 1;
			keys.first = index_range(x, command_prefix(in->shell, key)).end;
		}
		spelling_put_word(out, key);
		buf_putc(out, '\n');
	}
}

void inspector_complete(struct inspector *in, struct bytes line, size_t cursor, size_t *start,
			struct buf *out)
{
	const struct source *s = inspector_source(in);
	struct reader_table t;

	command_complete_in(fill_table(&t), in->shell->w, line, cursor, start, out);
	if (!out->n && *start && s->has_store && !s->index.build)
		complete_key(in, (struct bytes){line.p + *start, cursor - *start}, out);
}
