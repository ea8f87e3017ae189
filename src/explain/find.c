#include "explain/find.h"

#include "explain/coverage.h"
#include "explain/log_line.h"

struct finder {
	struct pattern_index *index;
	enum finder_input input;
	struct buf text, lower; /* the current line */
	bool has_time, saw_etcd;
	match_list matches;
	VEC(struct found_error) found;
};

static const char words_of_etcd[] =
    "etcd|:2379|:2380|:4001|port=2379|port "
    "2379|/v2/keys|/v3/kv|/v3beta|/v3alpha|patroni|rafthttp|raft: |mvcc|embed:|embed/|rejected "
    "connection|authentication handshake failed|clientv3|member/snap|member/wal|listener "
    "failed|error #0: |-client-urls|-peer-urls|-initial-cluster|bbolt|\", servername \"|transport: "
    "remote error|addrconn.createtransport";

/* General errors so typical of etcd that a single message with one counts as explained.  The exit
 * status of `why` depends on this list. */
static const char typical_of_etcd[] =
    "vs. 4194304)|keepalive ping failed|all subconns are|"
    "error: context deadline exceeded|unknown desc = context deadline exceeded|bind: cannot "
    "assign|bind: address already|error reading from server: eof|desc = transport is "
    "closing|before server preface|last connection error: connection closed|didn't provide a "
    "certificate|first record does not look|trying to send message larger|flag: --ca-file|flag: "
    "--cert-file|flag: --key-file|flag: --peers|flag: --data-dir|not defined: -cacert|not defined: "
    "-endpoints";

/* Errors of an orderly close, which a harmless line may carry. */
static const char orderly_close[] = "cancel|closed|closing|stopped|disconnected|eof";

struct finder *finder_new(struct pattern_index *index, enum finder_input input)
{
	struct finder *f = xcalloc(1, sizeof *f);

	f->index = index;
	f->input = input;
	return f;
}

void finder_free(struct finder *f)
{
	buf_free(&f->text);
	buf_free(&f->lower);
	vec_free(&f->matches);
	vec_free(&f->found);
	free(f);
}

/* words: separated by "|". */
static bool has_any(struct bytes text, const char *words)
{
	for (size_t n; (n = strcspn(words, "|")); words += n + (words[n] == '|'))
		if (bytes_find(text, (struct bytes){words, n}))
			return true;
	return false;
}

static bool is_specific(const struct known_error *e)
{
	return !e->is_generic && !e->is_universal;
}

/* The name of a failed step is not an error: by itself it tells neither the program nor the cause. */
static bool is_only_error(const struct finder *f, const struct match *m)
{
	return f->input == FINDER_MESSAGE && m->literal_bytes == f->text.n &&
	       m->error->rank != RANK_STEP;
}

/* Whether the line has a specific error or a word of etcd's, or is a message of only an error. */
static bool names_etcd(const struct finder *f)
{
	for (size_t i = 0; i < f->matches.n; i++)
		if (is_specific(f->matches.v[i].error) || is_only_error(f, &f->matches.v[i]))
			return true;
	return has_any(buf_bytes(&f->lower), words_of_etcd);
}

static void drop_ruled_out(struct finder *f)
{
	for (size_t i = f->matches.n; i-- > 0;) {
		const char *unless = f->matches.v[i].error->unless;
		if (unless && has_any(buf_bytes(&f->lower), unless))
			vec_remove(&f->matches, i);
	}
}

static void drop_unrelated(struct finder *f)
{
	bool of_etcd = names_etcd(f);
	/* A line without a time is a program's own output, not a part of a system log. */
	bool is_message = f->input == FINDER_MESSAGE || !f->has_time;

	for (size_t i = f->matches.n; i-- > 0;) {
		const struct known_error *e = f->matches.v[i].error;
		bool in_scope = of_etcd || (e->is_universal && is_message);
		if (!in_scope)
			vec_remove(&f->matches, i);
	}
}

static bool explains_better(const struct match *a, const struct match *b)
{
	if (a->error->rank != b->error->rank)
		return a->error->rank > b->error->rank;
	if (a->error->rank <= RANK_WRAPPER && is_specific(a->error) != is_specific(b->error))
		return is_specific(a->error);
	return a->literal_bytes > b->literal_bytes;
}

/* A stable sort, so that ties fall the same way with every C library. */
static void sort_matches(match_list *matches)
{
	for (size_t i = 1; i < matches->n; i++) {
		struct match m = matches->v[i];
		size_t k = i;
		for (; k > 0 && explains_better(&m, &matches->v[k - 1]); k--)
			matches->v[k] = matches->v[k - 1];
		matches->v[k] = m;
	}
}

static struct bytes text_of(const struct finder *f, const struct match *m)
{
	return (struct bytes){f->text.p + m->start, m->end - m->start};
}

static bool overlap(struct bytes a, struct bytes b)
{
	return a.p < b.p + b.n && b.p < a.p + a.n;
}

/* A general cause leaves a specific error visible, unless that error's advice discards data. */
static bool hides(const struct known_error *better, const struct known_error *e)
{
	bool adds_detail = !is_specific(better) && is_specific(e) && e->rank == RANK_ORDINARY &&
			   e->severity >= SEVERITY_ERROR && e->topic == TOPIC_NONE;

	return error_is_same(better, e) || (better->rank > e->rank && !adds_detail);
}

static bool is_redundant(const struct finder *f, const struct match *m)
{
	for (size_t i = 0; i < f->found.n; i++) {
		const struct found_error *better = &f->found.v[i];
		if (hides(better->error, m->error) || overlap(better->text, text_of(f, m)))
			return true;
	}
	return false;
}

/* Whether the line reports an error that a harmless match does not account for. */
static bool has_other_error(const struct finder *f, const struct match *harmless)
{
	struct bytes field = log_line_error(buf_bytes(&f->text));
	struct bytes lower_field = {f->lower.p + (field.p - f->text.p), field.n};

	if (field.n && !overlap(field, text_of(f, harmless)) &&
	    !has_any(lower_field, orderly_close))
		return true;
	for (size_t i = 0; i < f->matches.n; i++) {
		const struct match *m = &f->matches.v[i];
		if (m->error->severity >= SEVERITY_ERROR && m->error->rank > RANK_WRAPPER &&
		    !overlap(text_of(f, m), text_of(f, harmless)))
			return true;
	}
	return log_line_level(buf_bytes(&f->text)) == LOG_LEVEL_FATAL;
}

static void drop_false_reassurance(struct finder *f)
{
	for (size_t i = f->matches.n; i-- > 0;)
		if (f->matches.v[i].error->severity == SEVERITY_HARMLESS &&
		    has_other_error(f, &f->matches.v[i]))
			vec_remove(&f->matches, i);
}

static void choose_errors(struct finder *f)
{
	drop_ruled_out(f);
	drop_unrelated(f);
	drop_false_reassurance(f);
	sort_matches(&f->matches);
	for (size_t i = 0; i < f->matches.n; i++) {
		const struct match *m = &f->matches.v[i];
		if (!is_redundant(f, m))
			vec_push(&f->found,
				 (struct found_error){.error = m->error, .text = text_of(f, m)});
	}
	if (f->found.n)
		f->found.v[0].may_be_unrelated = !names_etcd(f);
}

static bool points_to_etcd(const struct finder *f)
{
	struct bytes line = buf_bytes(&f->lower);

	return (f->found.n && !f->found.v[0].may_be_unrelated) || bytes_find(line, BYTES("etcd")) ||
	       bytes_find(line, BYTES("v3_snapshot.go")) ||
	       (f->input == FINDER_MESSAGE && has_any(line, typical_of_etcd));
}

const struct found_error *finder_look(struct finder *f, struct bytes line, size_t *n)
{
	buf_clear(&f->text);
	plain_line(&f->text, line);
	buf_clear(&f->lower);
	buf_put_bytes(&f->lower, buf_bytes(&f->text));
	ascii_lower(f->lower.p, f->lower.n);
	f->matches.n = f->found.n = 0;
	pattern_index_match(f->index, buf_bytes(&f->lower), &f->matches);
	if (f->matches.n) {
		f->has_time = log_line_time(line).n > 0;
		choose_errors(f);
	}
	f->saw_etcd = f->saw_etcd || points_to_etcd(f);
	*n = f->found.n;
	return f->found.v;
}

bool finder_quote(const struct finder *f, const struct known_error *e, struct buf *matched,
		  struct buf *rest)
{
	struct bytes line = buf_bytes(&f->text);
	match_list explained = {0};
	struct match best = {0};

	for (size_t i = 0; e && i < f->matches.n; i++) {
		struct match m = f->matches.v[i];
		if (!error_is_same(m.error, e) && !m.error->is_neutral)
			continue;
		if (error_is_same(m.error, e) && !best.error)
			best = m;
		vec_push(&explained, m);
	}
	bool follows = coverage_put_rest(rest, line, &explained,
					 best.skipped_end ? best.skipped_end : best.start);
	vec_free(&explained);
	/* Some patterns end before a value, and the quotation must match again by itself. */
	if (best.end && line.p[best.end - 1] == ' ')
		best.end += strcspn(line.p + best.end, " \"");
	if (rest->n && best.skipped_end > best.skipped_start) {
		buf_add(matched, line.p + best.start, best.skipped_start - best.start);
		buf_puts(matched, " ... ");
		best.start = best.skipped_end;
	}
	buf_put_bytes(matched, text_of(f, &best));
	return follows;
}

struct bytes finder_line(const struct finder *f)
{
	return buf_bytes(&f->text);
}

bool finder_saw_etcd(const struct finder *f)
{
	return f->saw_etcd;
}
