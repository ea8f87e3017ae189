#include "commands/whatif/conclusion.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/etcdctl/rows.h"
#include "commands/whatif/cell.h"
#include "etcd/grpc/words.h"

struct runs {
	const struct outcome *v;
	size_t n;
	const struct comparison *c;
};

typedef bool outcome_test(const struct outcome *o);

/* The first outcome that passes the test; NULL if none does. */
static const struct outcome *find(const struct runs *r, outcome_test *test)
{
	for (size_t i = 0; i < r->n; i++)
		if (test(&r->v[i]))
			return &r->v[i];
	return NULL;
}

static bool has_response(const struct runs *r, size_t index, enum whatif_response response)
{
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].of[index].response == response)
			return true;
	return false;
}

static bool is(const struct command_outcome *of, enum whatif_response response,
	       enum whatif_effect effect)
{
	return of->response == response && of->effect == effect;
}

static bool has_result(const struct runs *r, size_t index, enum whatif_response response,
		       enum whatif_effect effect)
{
	for (size_t i = 0; i < r->n; i++)
		if (is(&r->v[i].of[index], response, effect))
			return true;
	return false;
}

static bool writes(const struct runs *r, size_t index)
{
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].of[index].is_pending || r->v[i].of[index].effect == WHATIF_STORED)
			return true;
	return r->c->baseline->of[index].effect != WHATIF_NO_EFFECT;
}

/* --- a write */

static bool is_pending(const struct outcome *o)
{
	return o->of[WHATIF_FIRST].is_pending;
}

static void conclude_write(struct buf *out, const struct runs *r)
{
	bool is_stored = has_result(r, WHATIF_FIRST, WHATIF_ERROR, WHATIF_STORED);
	bool is_not_stored = has_result(r, WHATIF_FIRST, WHATIF_ERROR, WHATIF_LOST) ||
			     has_result(r, WHATIF_FIRST, WHATIF_ERROR, WHATIF_NO_EFFECT);

	if (!has_result(r, WHATIF_FIRST, WHATIF_OK, WHATIF_STORED))
		buf_puts(out, "the client is never told of a stored write");
	else if (has_result(r, WHATIF_FIRST, WHATIF_OK, WHATIF_NO_EFFECT))
		buf_puts(out, "no write was lost after an OK");
	else
		buf_puts(out, "every OK was stored");
	if (find(r, is_pending) || (is_stored && is_not_stored))
		buf_puts(out, ", and an error does not tell whether the write took effect");
	else if (is_stored)
		buf_puts(out, ", and the write took effect after every error");
}

/* --- two commands */

static bool is_second_stale(const struct outcome *o)
{
	return o->of[WHATIF_SECOND].is_stale;
}

static bool is_stale_after_success(const struct outcome *o)
{
	return is_second_stale(o) && is(&o->of[WHATIF_FIRST], WHATIF_OK, WHATIF_STORED);
}

/* The simulated client's choice of a member is only one of those that etcdctl makes. */
static void put_other_choice(struct buf *out, const struct runs *r)
{
	if (r->c->second_has_choice)
		buf_puts(out, ". That is only because it avoids the isolated member, which real "
			      "etcdctl can pick");
}

static bool is_second_serializable(const struct outcome *o)
{
	const struct request *req = o->of[WHATIF_SECOND].facts.request;

	return req && req->kind == REQ_RANGE && req->range.serializable;
}

static void conclude_second_get(struct buf *out, const struct runs *r)
{
	const struct outcome *stale = find(r, is_stale_after_success);

	if (stale) {
		buf_puts(out, "the get can return ");
		cell_put_read(out, stale, WHATIF_SECOND, r->c);
		buf_printf(out, " after the %s returned OK", r->c->row[WHATIF_FIRST]->name);
	} else if (find(r, is_second_stale)) {
		buf_puts(out, "the get can return a stale value");
	} else {
		buf_puts(out, has_response(r, WHATIF_SECOND, WHATIF_ERROR)
				  ? "the get can fail, but it"
				  : "the get");
		buf_puts(out, " never returns a stale value");
		if (is_second_serializable(r->c->baseline) &&
		    r->c->baseline->of[WHATIF_SECOND].reads_a_change)
			put_other_choice(out, r);
	}
}

static bool stores_both(const struct outcome *o)
{
	return o->of[WHATIF_FIRST].effect == WHATIF_STORED &&
	       o->of[WHATIF_SECOND].effect == WHATIF_STORED;
}

static bool stores_both_after_error(const struct outcome *o)
{
	return stores_both(o) && o->of[WHATIF_FIRST].response == WHATIF_ERROR;
}

static bool compares_false_after_error(const struct outcome *o)
{
	const struct response *second = o->of[WHATIF_SECOND].facts.response;

	return is(&o->of[WHATIF_FIRST], WHATIF_ERROR, WHATIF_STORED) && second && !second->error &&
	       second->kind == REQ_TXN && !second->txn.succeeded;
}

/* Whether the second command sends the same write as the first, perhaps to another member. */
static bool is_retry(const struct outcome *o)
{
	const struct request *first = o->of[WHATIF_FIRST].facts.write;
	const struct request *second = o->of[WHATIF_SECOND].facts.write;
	scoped(buf) first_text = {0}, second_text = {0};

	if (!first || !second)
		return false;
	rpc_put_request(&first_text, first);
	rpc_put_request(&second_text, second);
	return bytes_eq(buf_bytes(&first_text), buf_bytes(&second_text));
}

static void conclude_retry(struct buf *out, const struct runs *r)
{
	if (find(r, stores_both_after_error)) {
		buf_puts(out, "both writes can be stored although the first returned an error, so "
			      "a retry can write twice");
		return;
	}
	buf_puts(out, find(r, stores_both)
			  ? "both writes are stored only after the first returned OK"
			  : "at most one of the two writes is stored");
	if (find(r, compares_false_after_error))
		buf_puts(out, ", but after an error, FAILURE can mean that the first one was");
}

static void conclude_failure(struct buf *out, const struct runs *r, size_t index)
{
	const char *command = index == WHATIF_SECOND ? "the second command" : "the command";

	if (!has_response(r, index, WHATIF_OK) && r->c->kind[index] != COMMAND_STREAM) {
		buf_printf(out, "%s never succeeds%s", command,
			   r->c->baseline->of[index].response == WHATIF_OK
			       ? ""
			       : ", even without a fault");
	} else if (r->c->baseline->of[index].response == WHATIF_ERROR) {
		buf_printf(out, "%s fails without a fault", command);
		if (has_response(r, index, WHATIF_OK))
			buf_puts(out, ", but can succeed with one");
	} else if (has_response(r, index, WHATIF_ERROR)) {
		buf_printf(out, "a fault can make %s fail", command);
	} else {
		buf_printf(out, "no fault makes %s fail", command);
		if (index == WHATIF_SECOND && r->c->baseline->of[index].facts.write)
			put_other_choice(out, r);
	}
}

/* Whether the second command meets a lease, or its key, that has expired only because whatif waits. */
static bool depends_on_delay(const struct comparison *c)
{
	const struct request *second = c->baseline->of[WHATIF_SECOND].facts.request;

	if (!c->expired_lease)
		return false;
	return c->baseline->of[WHATIF_FIRST].ended_lease == c->expired_lease ||
	       (second && request_lease(second) == c->expired_lease);
}

static void put_expired_lease(struct buf *out, const struct whatif *w, const struct runs *r)
{
	buf_printf(out, " Even without a fault, lease %" PRIx64 " expires in the ",
		   (uint64_t)r->c->expired_lease);
	time_put_clock(out, w->second_ms);
	buf_puts(out, " that whatif waits before the second command.");
}

static void conclude_both(struct buf *out, const struct runs *r)
{
	const struct comparison *c = r->c;

	if (depends_on_delay(c))
		buf_puts(out, "the second command comes too late to show what a fault changes");
	else if (c->row[WHATIF_SECOND] == &cmd_get && has_response(r, WHATIF_SECOND, WHATIF_OK))
		conclude_second_get(out, r);
	else if (is_retry(c->baseline) && writes(r, WHATIF_FIRST))
		conclude_retry(out, r);
	else
		conclude_failure(out, r, WHATIF_SECOND);
}

/* --- locks */

static bool has_loser(const struct outcome *o)
{
	return o->holders.loser.command != 0;
}

static bool has_winner(const struct outcome *o)
{
	return o->holders.winner.command != 0;
}

static bool is_lost_lock(const struct outcome *o, struct bytes lock)
{
	return has_loser(o) && lock.p && bytes_eq(lock, o->holders.loser.lock);
}

static bool goes_to_winner(const struct outcome *o)
{
	return is_lost_lock(o, o->holders.winner.lock);
}

static bool changes_hands(const struct outcome *o)
{
	return goes_to_winner(o) || is_lost_lock(o, o->of[WHATIF_FIRST].held) ||
	       is_lost_lock(o, o->of[WHATIF_SECOND].held);
}

static void conclude_holders(struct buf *out, const struct runs *r)
{
	const struct outcome *o = find(r, changes_hands);

	if (!o)
		o = find(r, has_loser);
	if (o) {
		cell_put_contender(out, o->holders.loser);
		buf_printf(out, " can %s %s", o->holders.loser.is_new ? "end up without" : "lose",
			   o->holders.loser.kind);
		if (goes_to_winner(o)) {
			buf_puts(out, ", and ");
			cell_put_contender(out, o->holders.winner);
			buf_puts(out, " can get it");
		} else if (changes_hands(o)) {
			buf_puts(out, ", and the client can get it");
		}
	} else if (find(r, has_winner)) {
		buf_printf(out, "the fault decides who holds %s",
			   find(r, has_winner)->holders.winner.kind);
	} else {
		cell_put_holders(out, &r->c->baseline->holders, r->c);
		buf_puts(out, " in the end, whatever the fault");
	}
}

static bool loses_lock(const struct outcome *o)
{
	return o->of[WHATIF_FIRST].facts.has_held && !o->of[WHATIF_FIRST].held.p;
}

/* --- leases */

static void conclude_lease(struct buf *out, const struct runs *r, size_t lease)
{
	int64_t expected_ms = outcome_lease_end_ms(r->c->baseline, lease);
	int64_t earliest_ms = INT64_MAX, latest_ms = 0; /* INT64_MAX: it lives */

	for (size_t i = 0; i < r->n; i++) {
		int64_t end_ms = outcome_lease_end_ms(&r->v[i], lease);

		end_ms = end_ms < 0 ? INT64_MAX : end_ms;
		earliest_ms = end_ms < earliest_ms ? end_ms : earliest_ms;
		latest_ms = end_ms > latest_ms ? end_ms : latest_ms;
	}
	buf_puts(out, expected_ms < 0 && earliest_ms != INT64_MAX ? "a fault can end " : "");
	buf_printf(out, "lease %" PRIx64, (uint64_t)r->c->start->shared->leases[lease].id);
	if (earliest_ms == INT64_MAX) {
		buf_puts(out, " stays alive");
		return;
	}
	if (expected_ms < 0)
		buf_puts(out, ", but never before ");
	else if (earliest_ms < expected_ms)
		buf_puts(out, " can end earlier than without a fault, but never before ");
	else if (latest_ms > expected_ms)
		buf_puts(out, " can end late, but never before ");
	else
		buf_puts(out, " always ends after ");
	time_put_clock(out, earliest_ms);
}

/* The index of the first lease that cells show; FOLLOWED_LEASES if they show none. */
static size_t first_shown_lease(const struct observation *shared)
{
	for (size_t i = 0; i < shared->nleases; i++)
		if (shared->leases[i].is_shown)
			return i;
	return FOLLOWED_LEASES;
}

/* --- other commands */

static void conclude_wait(struct buf *out, const struct runs *r)
{
	bool has_other_leader = false;

	for (size_t i = 0; i < r->n; i++)
		has_other_leader |= r->v[i].leader != r->c->baseline->leader;
	buf_puts(out, has_other_leader ? "a fault can change the leader"
				       : "no fault changes the leader");
}

static void conclude_read(struct buf *out, const struct runs *r)
{
	scoped(buf) expected = {0}, read = {0};
	bool has_other_read = false;

	cell_put_read(&expected, r->c->baseline, WHATIF_FIRST, r->c);
	for (size_t i = 0; i < r->n; i++) {
		buf_clear(&read);
		cell_put_read(&read, &r->v[i], WHATIF_FIRST, r->c);
		has_other_read |= r->v[i].of[WHATIF_FIRST].response == WHATIF_OK &&
				  !bytes_eq(buf_bytes(&read), buf_bytes(&expected));
	}
	if (has_other_read)
		buf_puts(out, "what the command returns depends on the fault");
	else if (expected.n)
		buf_printf(out, "every response that is not an error says %s", buf_str(&expected));
	else
		conclude_failure(out, r, WHATIF_FIRST);
}

/* --- the sentences */

static void conclude_main(struct buf *out, const struct runs *r)
{
	const struct comparison *c = r->c;
	size_t lease = first_shown_lease(c->start->shared);
	bool is_wait = c->kind[WHATIF_FIRST] == COMMAND_WAIT;

	if (has_result(r, WHATIF_FIRST, WHATIF_OK, WHATIF_LOST) ||
	    has_result(r, WHATIF_SECOND, WHATIF_OK, WHATIF_LOST))
		buf_puts(out, "a write can be lost although the client was told OK");
	else if (find(r, loses_lock))
		buf_printf(out, "the client can get %s and then lose it",
			   c->row[WHATIF_FIRST]->holds);
	else if (c->ncommands > 1)
		conclude_both(out, r);
	else if (writes(r, WHATIF_FIRST))
		conclude_write(out, r);
	else if (c->lock && (is_wait || find(r, has_loser)))
		conclude_holders(out, r);
	else if (lease < FOLLOWED_LEASES)
		conclude_lease(out, r, lease);
	else if (is_wait)
		conclude_wait(out, r);
	else
		conclude_read(out, r);
}

static bool is_violated(const struct outcome *o)
{
	return o->violated != NULL;
}

static bool has_watched(const struct outcome *o)
{
	return o->has_watched;
}

static bool has_trouble(const struct outcome *o)
{
	return o->trouble != WATCHERS_COMPLETE;
}

static void conclude_checks(struct buf *out, const struct runs *r)
{
	static const char *const troubles[] = {[WATCHER_IS_BEHIND] = "lacks events",
					       [WATCHER_MISSES] = "lacks events",
					       [WATCHER_GETS_MORE] = "gets extra events",
					       [WATCHER_CANCELED] = "is canceled"};

	if (find(r, is_violated))
		buf_printf(out, "; (!) marks a violated invariant, first %s",
			   find(r, is_violated)->violated);
	else if (r->c->troubled.n)
		buf_printf(out, "; w%" PRIu64 " %s even without a fault",
			   (uint64_t)r->c->troubled.v[0], troubles[r->c->first_trouble]);
	else if (find(r, has_watched) && !find(r, has_trouble))
		buf_puts(out, "; watchers get each change once");
}

/* What a reader would wrongly conclude from a table of locks. */
static void put_limit_of_table(struct buf *out, const struct runs *r)
{
	if (!r->c->shows_holders || !find(r, has_loser))
		return;
	if (r->c->shared_member)
		buf_printf(
		    out,
		    " All contenders use S%u and share its faults; --endpoints separates them.",
		    r->c->shared_member);
	else if (find(r, changes_hands))
		buf_puts(out, " Cells show only the end: Demo 17 has two holders at once.");
}

static void begin_subject(struct buf *out, const char *words)
{
	buf_printf(out, "%s%s", out->n ? ", and " : "", words);
}

static void put_lease_subject(struct buf *out, const struct observation *shared)
{
	scoped(buf) ids = {0};
	size_t n = 0;

	for (size_t i = 0; i < shared->nleases; i++)
		if (shared->leases[i].is_shown) {
			buf_printf(&ids, "%s%" PRIx64, n ? ", " : "",
				   (uint64_t)shared->leases[i].id);
			n++;
		}
	if (n) {
		begin_subject(out, n > 1 ? "when the leases " : "when lease ");
		buf_printf(out, "%s %s, counted from the command's start", buf_str(&ids),
			   n > 1 ? "end" : "ends");
	}
}

static void put_subject(struct buf *out, const struct runs *r)
{
	const struct comparison *c = r->c;
	bool is_wait = c->kind[WHATIF_FIRST] == COMMAND_WAIT;

	if (c->ncommands > 1)
		buf_puts(out,
			 is_wait ? "the second command's result" : "the result of each command");
	else if (!is_wait)
		buf_puts(out, "what the client is told");
	if (c->ncommands == 1 && writes(r, WHATIF_FIRST))
		begin_subject(out, "whether the write took effect");
	if (c->shows_holders) {
		begin_subject(out, "who holds ");
		buf_printf(out, "%s in the end", c->lock);
	}
	put_lease_subject(out, c->start->shared);
	if (!out->n || c->row[WHATIF_FIRST] == &cmd_move_leader)
		begin_subject(out, "which member leads in the end");
}

void whatif_conclude(struct whatif *w, const struct outcome *outcomes, const struct comparison *c)
{
	const struct runs r = {outcomes, w->runs.n, c};

	put_subject(&w->subject, &r);
	buf_puts(&w->conclusion, "In these runs, ");
	conclude_main(&w->conclusion, &r);
	conclude_checks(&w->conclusion, &r);
	buf_putc(&w->conclusion, '.');
	if (c->expired_lease)
		put_expired_lease(&w->conclusion, w, &r);
	put_limit_of_table(&w->conclusion, &r);
}
