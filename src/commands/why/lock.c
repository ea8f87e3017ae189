/* Why a `lock` or `elect` waits or has failed.  etcd's rule: the key with the lowest create revision
 * under the prefix holds the lock, whoever put it. */
#include <inttypes.h>

#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "commands/why/paused.h"
#include "commands/why/why.h"
#include "etcd/server/locks/locks.h"
#include "sim/cluster/client/obstacle.h"

/* "the key "m/1" of r1 is older than its own. "  prefix ends with a slash. */
static void put_older_key(struct buf *out, const struct shell *s, struct bytes prefix,
			  struct bytes key)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	const struct row *row = mvcc_get(&m->store, key, 0);
	struct contender older =
	    row ? lock_contender(m, (struct bytes){prefix.p, prefix.n - 1}, row)
		: (struct contender){0};

	buf_puts(out, "the key ");
	why_put_key(out, key);
	if (older.owner && !older.foreign) {
		buf_puts(out, " of ");
		text_safe(out, bytes_of(older.owner), false);
	}
	buf_puts(out, " is older than its own. ");
	if (row && !row_lease(row))
		buf_puts(out,
			 "That key has no lease, so the wait never ends unless `del` removes it. ");
	if (row && row_lease(row))
		why_renewer_is_paused(out, s->w, row_lease(row));
	for (size_t i = 0; i < ENDED_CLIENTS; i++)
		if (row && s->account.faults.clients[i].lease == row_lease(row) &&
		    why_put_ended_client(out, s, &s->account.faults.clients[i]))
			break;
	if (!older.foreign)
		return;
	buf_puts(out, "Every key under ");
	why_put_key(out, prefix);
	buf_puts(out, " counts, whoever put it. ");
}

/* Its lease was revoked or its key deleted, and the client has not noticed. */
static bool has_lost_key(const struct shell *s, const struct job *j)
{
	const struct member *m = world_member(s->w, world_counters_member(s->w));
	const struct recipe *own = recipe(j);

	if (!own->rev || (j->nshown && address_is_endpoint(j->endpoints[0])))
		return false;
	return m->store.current_rev >= own->rev && !mvcc_get(&m->store, own->key, 0);
}

static bool put_lost_key(struct buf *out, const struct shell *s, const struct job *j)
{
	if (!has_lost_key(s, j))
		return false;
	why_put_job_name(out, j);
	if (world_paused_client(s->w, j->command))
		buf_puts(out, " is paused, and does not know that its key ");
	else
		buf_puts(out, j->wait == WAIT_SIGNAL || j->after
				  ? " acts as the holder, but its key "
				  : " is still waiting, but its key ");
	why_put_key(out, recipe(j)->key);
	buf_puts(out, " is gone. ");
	return true;
}

bool why_misses_release(const struct shell *s, const struct job *j)
{
	return j->wait == WAIT_STORE && j->relay && recipe(j) && recipe(j)->before.n &&
	       !mvcc_get(&most_applied_member(s->w)->store, recipe(j)->before, 0);
}

static bool put_wait(struct buf *out, const struct shell *s, const struct job *j)
{
	const struct recipe *own = recipe(j);

	if (put_lost_key(out, s, j))
		return true;
	if (j->wait != WAIT_STORE || !own->before.n)
		return false;
	why_put_job_name(out, j);
	buf_puts(out, own->value.n ? " is waiting to lead " : " is waiting for the lock ");
	why_put_key(out, (struct bytes){own->prefix.p, own->prefix.n - 1});
	buf_puts(out, ": ");
	if (!why_misses_release(s, j)) {
		put_older_key(out, s, own->prefix, own->before);
		return true;
	}
	buf_puts(out, "the older key ");
	why_put_key(out, own->before);
	buf_puts(out, " is gone, but its watch has not reported that yet. ");
	if (world_watch(s->w, j->relay)->state != WATCH_IS_CUT)
		why_put_reconnection(out, s, world_watch(s->w, j->relay));
	return true;
}

bool why_lock_waits(struct buf *out, const struct shell *s, const struct job *j)
{
	if (!recipe(j) || recipe(j)->keeps_alive)
		return false;
	if (world_paused_client(s->w, j->command))
		return put_lost_key(out, s, j) || why_job_is_paused(out, s, j);
	const struct watch_client *k = j->relay ? world_watch(s->w, j->relay) : NULL;
	bool told = put_wait(out, s, j);

	if (k && (k->stalled || k->state == WATCH_IS_CUT || (!told && k->told_created)))
		told |= why_watcher_is_silent(out, s, k);
	return told;
}

bool why_session_ended(struct buf *out, const struct shell *s, int64_t lease)
{
	buf_puts(out, "Its session has ended. ");
	if (!why_put_lease_end(out, &s->account, lease, 0))
		why_put_unrenewed_lease(out, s, lease, 0);
	else if (lease_history_end(&s->account.leases, lease, 0).expiry)
		why_put_faults(out, &s->account, (struct obstacle){0});
	else
		return false;
	return true;
}

bool why_interrupted_lock(struct buf *out, const struct shell *s, const struct command_error *e)
{
	const struct call *check = account_lock_check(&s->account);

	if (e->row != &cmd_lock && e->row != &cmd_elect)
		return false;
	if (!check || s->account.command.start.number != e->command) {
		buf_printf(out, "`%s` runs until it is interrupted. Add `&` to keep it running.",
			   e->row->name);
		return true;
	}
	struct bytes prefix = check->req->range.range.key;

	if (check->response->range.n) {
		buf_puts(out, "It was still waiting when it was interrupted: ");
		put_older_key(out, s, prefix, row_key(check->response->range.kvs[0]));
		return true;
	}
	buf_puts(out, e->row == &cmd_lock ? "It got the lock " : "It won the election ");
	why_put_key(out, (struct bytes){prefix.p, prefix.n - 1});
	buf_printf(out,
		   ", and gave it up when it was interrupted. With `&`, `%s` keeps it and the "
		   "prompt stays free.",
		   e->row->name);
	return true;
}
