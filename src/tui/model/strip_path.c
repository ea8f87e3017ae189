/* The strip of a path (strip.h, stations.h). */
#include <stdio.h>

#include "etcd/raft/conf_set.h"
#include "tui/model/stations.h"

/* In the argument and the result, bit i stands for S(i). */
static unsigned voters_among(const struct world *w, unsigned members)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (!conf_is_voter(world_conf(w), world_member(w, i)->id))
			members &= ~(1U << i);
	return members;
}

/* Only the current station has a count.  The acks are counted once one has arrived. */
static void election_strip(struct strip *s, const struct world *w, const struct path *path)
{
	bool leads = path_has_passed(path, PATH_LEADER);

	strip_begin(s, STRIP_RAFT, 0, "");
	snprintf(s->title, sizeof s->title, "ELECTION S%u", path->member);
	strip_add_kind(s, AT_TIMEOUT, true);
	strip_add_kind(s, AT_PRE_VOTE, path_has_passed(path, PATH_PRE_VOTE));
	strip_add_kind(s, AT_VOTE, path_has_passed(path, PATH_VOTE));
	strip_add_kind(s, AT_LEADER, leads);
	strip_add_kind(s, AT_EMPTY_ENTRY, path_has_passed(path, PATH_APPEND));
	strip_add(s, "ack", path_has_passed(path, PATH_ACK));
	strip_add(s, "commit", path_has_passed(path, PATH_COMMIT));
	unsigned counted = voters_among(w, path->counted);
	bool counts_acks = path_has_passed(path, PATH_ACK) && !path_has_passed(path, PATH_COMMIT) &&
			   __builtin_popcount(counted) > 1;

	if (leads ? counts_acks : s->current > 0)
		station_set_count(&s->stations[s->current], w, counted);
	strip_finish(s, false);
}

static void repair_strip(struct strip *s, const struct path *path)
{
	strip_begin(s, STRIP_RAFT, 0, path->kind == PATH_SNAPSHOT ? "SNAPSHOT" : "REPAIR");
	strip_add(s, "heartbeat", true);
	if (path->kind == PATH_SNAPSHOT) {
		strip_add_kind(s, AT_MSG_SNAP, true);
		strip_add(s, "WAL fsync", path_has_passed(path, PATH_FSYNC));
		strip_add(s, "restore", path_has_passed(path, PATH_RESTORE));
	} else {
		strip_add(s, "MsgApp", true);
		strip_add_kind(s, AT_CONFLICT, path_has_passed(path, PATH_TRUNCATE));
		strip_add_kind(s, AT_TRUNCATE, path_has_passed(path, PATH_TRUNCATE));
		strip_add(s, "append", path_has_passed(path, PATH_APPEND));
	}
	strip_add(s, "ack", path_has_passed(path, PATH_ACK));
	strip_finish(s, false);
}

void strip_of_path(struct strip *s, const struct world *w, const struct path *path)
{
	const struct call *call = world_recall(w, path->call);

	if (call)
		strip_of_call(s, w, call);
	else if (path->kind == PATH_EXPIRY)
		strip_of_expiry(s, w);
	else if (path->kind == PATH_ELECTION)
		election_strip(s, w, path);
	else if (path->kind == PATH_REPAIR || path->kind == PATH_SNAPSHOT)
		repair_strip(s, path);
	else
		strip_begin(s, STRIP_NONE, 0, "");
}

uint64_t last_event_of_path(const struct world *w, const struct path *path)
{
	const struct call *call = world_recall(w, path->call);

	if (call)
		return last_event_of_progress(&call->progress, call->done_event);
	return path->kind == PATH_EXPIRY ? last_event_of_progress(&w->expiry, 0) : path->event;
}
