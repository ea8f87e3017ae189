#include "commands/whatif/cell.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/etcdctl/rows.h"
#include "commands/why/why.h"

enum { VALUE_BYTES_SHOWN = 12 };

static void put_separator(struct buf *text)
{
	buf_puts(text, text->n ? ", " : "");
}

/* Returns whether it has left out the end of a long word. */
static bool put_beginning(struct buf *out, struct bytes word)
{
	bool is_long = word.n > VALUE_BYTES_SHOWN;

	text_word(out, (struct bytes){word.p, is_long ? VALUE_BYTES_SHOWN / 2 : word.n});
	buf_puts(out, is_long ? "..." : "");
	return is_long;
}

/* --- a command */

/* The revision tells apart values that begin alike. */
static void put_value(struct buf *out, const struct row *row)
{
	if (put_beginning(out, row_value(row)))
		buf_printf(out, " of rev %" PRId64, row->main);
}

static void put_range(struct buf *out, const struct response *r, const struct request *req,
		      const struct response *expected)
{
	if (r->range.n == 1 && req && !req->range.keys_only)
		put_value(out, r->range.kvs[0]);
	else if (r->range.count)
		buf_printf(out, "%" PRId64 " key%s", r->range.count,
			   r->range.count == 1 ? "" : "s");
	else
		buf_puts(out, "no key");
	if (r->range.n > 1 && expected && expected->header.revision != r->header.revision)
		buf_printf(out, " at rev %" PRId64, r->header.revision);
}

void cell_put_read(struct buf *out, const struct outcome *o, size_t index,
		   const struct comparison *c)
{
	const struct command_outcome *of = &o->of[index];
	const struct response *r = of->facts.response;

	if (of->response != WHATIF_OK || !r || r->error)
		return;
	if (r->kind == REQ_RANGE && c->row[index] == &cmd_get) {
		put_range(out, r, of->facts.request, c->baseline->of[index].facts.response);
		buf_puts(out, of->is_stale ? " (stale)" : "");
	} else if (c->row[index] == &cmd_txn && r->kind == REQ_TXN && !r->txn.succeeded) {
		buf_puts(out, "FAILURE");
	} else if (r->kind == REQ_LEASE_TIME_TO_LIVE && !r->time_to_live.granted_ttl) {
		buf_puts(out, "no lease");
	} else if (r->kind == REQ_LEASE_TIME_TO_LIVE) {
		buf_printf(out, "%" PRId64 " s left", r->time_to_live.ttl);
	}
}

/* Beside another command, what was read implies OK. */
static void put_response(struct buf *text, const struct outcome *o, size_t index,
			 const struct comparison *c)
{
	static const char *const words[][3] = {[COMMAND_REQUEST] = {"OK", "error", "waiting"},
					       [COMMAND_STREAM] = {"OK", "gives up", "running"},
					       [COMMAND_WAIT] = {"", "", ""}};
	const struct command_outcome *of = &o->of[index];
	const char *lock = c->row[index]->holds;
	scoped(buf) read = {0};

	cell_put_read(&read, o, index, c);
	if (of->held.p)
		buf_printf(text, "holds %s", lock);
	else if (of->facts.has_held)
		buf_printf(text, "loses %s", lock);
	else if (lock && of->response == WHATIF_WAITING)
		buf_puts(text, "waiting");
	else if (outcome_lease_is_gone(&of->facts))
		buf_puts(text, "lease not found");
	else if (!read.n || (c->ncommands == 1 && of->facts.response->kind != REQ_TXN))
		buf_puts(text, words[c->kind[index]][of->response]);
	if (read.n) {
		put_separator(text);
		buf_put_bytes(text, buf_bytes(&read));
	}
}

/* Beside another command, OK implies "stored", and a get shows the effect itself.
 * Returns the length of the word that it has appended, or 0. */
static size_t put_effect(struct buf *text, const struct command_outcome *of,
			 const struct comparison *c)
{
	bool is_implied =
	    c->ncommands > 1 && (of->response == WHATIF_OK ? of->effect == WHATIF_STORED
							   : c->row[WHATIF_SECOND] == &cmd_get);

	if (is_implied || !(of->is_pending || of->is_dropped || of->effect))
		return 0;
	const char *word = of->effect == WHATIF_STORED ? "stored" : "lost";

	if (of->is_pending)
		word = "pending";
	put_separator(text);
	buf_puts(text, word);
	return strlen(word);
}

static bool contradicts_response(const struct command_outcome *of)
{
	return !of->is_pending &&
	       of->effect == (of->response == WHATIF_OK ? WHATIF_LOST : WHATIF_STORED);
}

static void put_commands(struct whatif_run *run, const struct outcome *o,
			 const struct comparison *c)
{
	struct buf *text = &run->text;
	scoped(buf) part = {0};

	for (size_t i = 0; i < c->ncommands; i++) {
		buf_clear(&part);
		put_response(&part, o, i, c);
		size_t effect_length = put_effect(&part, &o->of[i], c);

		buf_puts(text, text->n ? "; " : "");
		buf_put_bytes(text, buf_bytes(&part));
		if (i == WHATIF_FIRST && contradicts_response(&o->of[i])) {
			run->surprise_begin = text->n - effect_length;
			run->surprise_end = text->n;
		}
	}
}

/* --- the cluster */

void cell_put_contender(struct buf *out, struct contender who)
{
	if (who.client)
		text_safe(out, bytes_of(who.client), false);
	else if (who.number)
		buf_printf(out, "r%" PRIu64, who.number);
	else
		buf_puts(out, "a client");
}

void cell_put_holders(struct buf *out, const struct holders *h, const struct comparison *c)
{
	if (!h->n)
		buf_printf(out, "nobody holds %s", c->lock);
	for (size_t i = 0; i < h->n && i < HOLDERS_NAMED; i++) {
		buf_puts(out, i ? " and " : "");
		cell_put_contender(out, h->named[i]);
		buf_printf(out, " holds %s ", h->named[i].kind);
		why_put_key(out, h->named[i].lock);
	}
	if (h->n > HOLDERS_NAMED)
		buf_printf(out, " (%d of %zu holders)", HOLDERS_NAMED, h->n);
}

/* "r1 and r2 hold", or "r1, r2 and 3 more hold". */
static void put_several_holders(struct buf *text, const struct holders *h)
{
	for (size_t i = 0; i < HOLDERS_NAMED; i++) {
		if (i)
			buf_puts(text, h->n > HOLDERS_NAMED ? ", " : " and ");
		cell_put_contender(text, h->named[i]);
	}
	if (h->n > HOLDERS_NAMED)
		buf_printf(text, " and %zu more", h->n - HOLDERS_NAMED);
	buf_puts(text, " hold");
}

static void put_holders_briefly(struct buf *text, const struct holders *h)
{
	if (!h->n) {
		buf_puts(text, "nobody holds it");
	} else if (h->n > 1) {
		put_several_holders(text, h);
	} else {
		cell_put_contender(text, h->named[0]);
		buf_puts(text, " holds ");
		put_beginning(text, h->named[0].lock);
	}
}

static void put_lease(struct buf *text, int64_t end_ms, bool is_alone)
{
	put_separator(text);
	if (end_ms < 0) {
		buf_puts(text, is_alone ? "lease lives" : "lives");
		return;
	}
	buf_puts(text, is_alone ? "ends after " : "");
	time_put_clock(text, end_ms);
}

static void put_leases(struct buf *text, const struct outcome *o, const struct observation *shared)
{
	size_t shown = 0;

	for (size_t i = 0; i < shared->nleases; i++)
		shown += shared->leases[i].is_shown;
	for (size_t i = 0; i < shared->nleases; i++)
		if (shared->leases[i].is_shown)
			put_lease(text, outcome_lease_end_ms(o, i), shown == 1);
}

static void put_leader(struct buf *text, unsigned leader)
{
	put_separator(text);
	if (leader)
		buf_printf(text, "S%u leads", leader);
	else
		buf_puts(text, "no leader");
}

static void put_troubles(struct buf *text, const struct outcome *o)
{
	static const char *const troubles[] = {[WATCHER_IS_BEHIND] = "is behind",
					       [WATCHER_MISSES] = "misses events",
					       [WATCHER_GETS_MORE] = "gets extra events",
					       [WATCHER_CANCELED] = "canceled"};

	if (o->trouble)
		buf_printf(text, ", w%" PRIu32 " %s", o->watcher, troubles[o->trouble]);
	buf_puts(text, o->violated ? " (!)" : "");
}

/* --- the cell */

static void put_cell(struct whatif_run *run, const struct outcome *o, const struct comparison *c)
{
	struct buf *text = &run->text;

	put_commands(run, o, c);
	if (c->shows_holders && (o->holders.n || !outcome_has_own_holder(o))) {
		put_separator(text);
		put_holders_briefly(text, &o->holders);
	}
	put_leases(text, o, c->start->shared);
	if (!text->n || c->row[WHATIF_FIRST] == &cmd_move_leader)
		put_leader(text, o->leader);
	put_troubles(text, o);
}

/* The effect by the rule of numbering.h.  `base` has the facts without a fault. */
static enum whatif_effect effect_in_key(const struct command_outcome *of, const struct facts *base)
{
	const struct request *write = base->write;

	if (!write_is_applied(base) ||
	    (request_changes_store(write) && write->kind != REQ_COMPACTION))
		return of->effect;
	if (base->failed && base->reply.reply.ending == ENDED_BY_RESPONSE &&
	    base->reply.ms == base->progress.applied_ms)
		return WHATIF_NO_EFFECT;
	if (of->facts.progress.has_effect)
		return of->effect;
	return write_is_applied(&of->facts) ? WHATIF_STORED : WHATIF_LOST;
}

void cell_put_key(struct buf *out, struct outcome o, const struct comparison *c)
{
	struct command_outcome *of = &o.of[WHATIF_FIRST];

	if (!of->facts.has_held) /* a command runs under the lock */
		of->held.p = NULL;
	of->facts.has_held = false;
	of->is_pending = of->is_in_log;
	of->effect = effect_in_key(of, &c->baseline->of[WHATIF_FIRST].facts);
	if (o.trouble == WATCHER_IS_BEHIND)
		o.trouble = WATCHER_MISSES;
	put_response(out, &o, WHATIF_FIRST, c);
	if (!c->row[WHATIF_FIRST]->holds) {
		put_effect(out, of, c);
		buf_puts(out, of->effect ? " effect" : ""); /* "lost" has two meanings */
	}
	for (size_t i = 0; i < c->start->shared->nleases; i++)
		put_lease(out, o.cluster.lease_end_ms[i], false);
	if (!out->n)
		put_leader(out, o.leader);
	put_troubles(out, &o);
}

static bool is_surprising(const struct outcome *o, const struct comparison *c)
{
	for (size_t i = 0; i < c->ncommands; i++) {
		const struct command_outcome *of = &o->of[i];
		bool has_effect = (of->effect == WHATIF_STORED || of->is_pending) &&
				  c->row[WHATIF_SECOND] != &cmd_get;

		if (of->is_stale || (of->response != WHATIF_OK && has_effect) ||
		    (of->facts.has_held && !of->held.p))
			return true;
	}
	for (size_t i = 0; i < FOLLOWED_LEASES; i++)
		if (outcome_lease_end_ms(o, i) != outcome_lease_end_ms(c->baseline, i))
			return true;
	return o->trouble || outcome_has_other_holders(o);
}

static enum whatif_tone tone_of(const struct outcome *o, const struct comparison *c,
				bool is_unchanged)
{
	bool has_error = false, are_all_ok = true;

	for (size_t i = 0; i < c->ncommands; i++) {
		if (o->violated ||
		    (o->of[i].response == WHATIF_OK && o->of[i].effect == WHATIF_LOST))
			return TONE_VIOLATION;
		has_error |= o->of[i].response == WHATIF_ERROR;
		are_all_ok &= o->of[i].response == WHATIF_OK;
	}
	if (is_unchanged && !has_error && !o->trouble)
		return TONE_EXPECTED;
	return are_all_ok || is_surprising(o, c) ? TONE_SURPRISE : TONE_FAILED;
}

void cell_describe(struct whatif_run *run, const struct outcome *o, const struct comparison *c)
{
	struct whatif_run expected = {0};

	put_cell(run, o, c);
	put_cell(&expected, c->baseline, c);
	for (size_t i = 0; i < c->ncommands; i++) {
		run->response[i] = o->of[i].response;
		run->effect[i] = o->of[i].effect;
	}
	run->is_unchanged = bytes_eq(buf_bytes(&run->text), buf_bytes(&expected.text));
	run->tone = tone_of(o, c, run->is_unchanged);
	buf_free(&expected.text);
}
