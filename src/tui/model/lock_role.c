#include "tui/model/lock_role.h"

#include <inttypes.h>

#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "shell/account/watch_phase.h"
#include "shell/output/locks.h"

static bool contends_with(const struct job *j, struct bytes key)
{
	return j && j->row->holds && recipe(j) && bytes_eq(recipe(j)->key, key);
}

/* The `lock` or `elect` that has put the key; NULL if it has ended. */
static const struct job *job_of(const struct shell *sh, struct bytes key)
{
	for (size_t i = 0; i < sh->bg.n; i++)
		if (contends_with(sh->bg.v[i], key))
			return sh->bg.v[i];
	return contends_with(sh->fg, key) ? sh->fg : NULL;
}

int64_t lock_stale_holder(const struct lock *lock, const struct shell *sh)
{
	const struct contender *former = lock->change ? &lock->change->from : NULL;
	const struct job *j = former && former->key.n ? job_of(sh, former->key) : NULL;

	return j && j->wait == WAIT_SIGNAL ? former->lease : 0;
}

static bool has_lost_session(const struct shell *sh, int64_t lease)
{
	const struct lost_session *lost = sh->account.lost_sessions;

	while (lost && lost->lease != lease)
		lost = lost->previous;
	return lost != NULL;
}

static struct lock_role role_in_queue(const struct lock *lock, size_t i, const struct shell *sh)
{
	const struct contender *own = &lock->queue[i];
	const struct job *j = job_of(sh, own->key);

	if (!j && has_lost_session(sh, own->lease))
		return (struct lock_role){.lock = lock, .own = own, .has_given_up = true};
	return (struct lock_role){.lock = lock,
				  .own = own,
				  .before = i ? &lock->queue[i - 1] : NULL,
				  .watch =
				      i && j && j->relay ? world_watch(sh->w, j->relay) : NULL};
}

struct lock_role lock_role_of(const struct lock_list *locks, const struct shell *sh, int64_t lease)
{
	for (const struct lock *lock = locks->locks.v; lock != locks->locks.v + locks->locks.n;
	     lock++) {
		for (size_t i = 0; i < lock->n; i++)
			if (lock->queue[i].lease == lease)
				return role_in_queue(lock, i, sh);
		if (lock->change && lock->change->from.lease == lease &&
		    lock_stale_holder(lock, sh))
			return (struct lock_role){
			    .lock = lock, .own = &lock->change->from, .is_former = true};
	}
	return (struct lock_role){0};
}

/* Its owner, unless that name would not tell it from the waiter. */
static void put_awaited(struct buf *out, struct lock_role role)
{
	const char *owner = role.before->owner;

	if (role.before->foreign)
		text_safe(out, role.before->key, false);
	else if (owner && (!role.own->owner || strcmp(owner, role.own->owner) != 0))
		text_safe(out, bytes_of(owner), false);
	else
		buf_printf(out, "lease %" PRIx64, (uint64_t)role.before->lease);
}

enum { WORDINGS = 3 };

/* From the longest to the shortest.  A final space is followed by a name. */
static const char *const *wordings_of(const struct world *w, struct lock_role role)
{
	static const char *const former[WORDINGS] = {"still acts as holder", "acts as holder",
						     "unaware"};
	static const char *const watching[WORDINGS] = {"waits, watches ", "watches ", "waits"};
	static const char *const blind[WORDINGS] = {"waits, watch is down", "watch is down",
						    "no watch"};
	static const char *const ended[WORDINGS] = {"lost its session", "session lost", "gave up"};
	static const char *const waiting[WORDINGS] = {"waits for ", "waits"};
	static const char *const leading[WORDINGS] = {"leads ", "leads"};
	static const char *const holding[WORDINGS] = {"holds ", "holds"};

	if (role.has_given_up)
		return ended;
	if (role.is_former)
		return former;
	if (role.watch)
		return watch_phase_of(w, role.watch) < PHASE_CUT && watch_address(role.watch)
			   ? watching
			   : blind;
	if (role.before)
		return waiting;
	return role.own->election ? leading : holding;
}

void lock_role_put(struct buf *out, const struct world *w, struct lock_role role, int columns)
{
	const char *const *wordings = wordings_of(w, role);
	scoped(buf) name = {0};

	if (role.before)
		put_awaited(&name, role);
	else
		text_safe(&name, role.own->name, false);
	for (int i = 0; i < WORDINGS && wordings[i]; i++) {
		int length = (int)strlen(wordings[i]);
		const char *after = wordings[i][length - 1] == ' ' ? buf_str(&name) : "";

		if (length + text_columns(bytes_of(after)) <= columns) {
			buf_printf(out, "%s%s", wordings[i], after);
			break;
		}
	}
}

void lock_role_put_details(struct buf *out, const struct world *w, struct lock_role role)
{
	const struct lock_change *change = role.lock->change;

	if (role.watch) {
		buf_puts(out, "watches ");
		text_safe(out, role.watch->range.key, false);
		if (watch_address(role.watch))
			buf_printf(out, " on %s", address_name(watch_address(role.watch)));
		buf_printf(out, " for its DELETE: %s",
			   watch_phase_name(watch_phase_of(w, role.watch)));
	} else if (role.before) {
		buf_puts(out, "waits for the deletion of ");
		text_safe(out, role.before->key, false);
	} else if (role.has_given_up) {
		buf_puts(out,
			 "its command has failed, and its key stays until the lease is revoked");
	} else if (role.is_former && world_paused_renewer(w, role.own->lease)) {
		buf_puts(out, "its command is paused, and does not know that it has lost the lock");
	} else if (role.is_former) {
		buf_puts(out, "its command has not noticed, and still acts as the holder");
	} else if (change && change->from.key.n) {
		buf_printf(out, "holder since revision %" PRId64 ": ", change->revision);
		print_lock_cause(out, change);
	}
}
