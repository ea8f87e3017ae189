#include "modes/connect/observe/split.h"

#include <inttypes.h>

#include "modes/connect/client/cluster.h"

enum { TURN_MS = 20, POLL_WAIT_MS = 2000 };

/* If there are several conflicts, the last kind in this list is reported. */
enum conflict_kind {
	CONFLICT_NONE,
	CONFLICT_NAMED_LEADERS,
	CONFLICT_TWO_LEADERS,
	CONFLICT_COUNTERS,
	CONFLICT_ATTRIBUTES
};

struct conflict {
	enum conflict_kind kind;
	const struct remote_member *a, *b;
	struct status_counters earlier; /* of a */
};

/* ---- finding a conflict ---- */

/* A learner never campaigns, so it keeps a leader that it no longer hears.  So does a stalled voter. */
static bool names_leader(const struct remote_member *m)
{
	return m->status && m->status->leader && !m->is_learner && !m->is_stalled;
}

static enum conflict_kind compare_leaders(const struct remote_member *a,
					  const struct remote_member *b)
{
	if (!names_leader(a) || !names_leader(b) || a->status->leader == b->status->leader)
		return CONFLICT_NONE;
	bool both_lead = a->status->leader == a->id && b->status->leader == b->id;

	return both_lead ? CONFLICT_TWO_LEADERS : CONFLICT_NAMED_LEADERS;
}

/* Returns the member's entry in its own list, or NULL.  Behind a load balancer, another member may
 * have sent the list. */
static const struct member_info *own_entry(const struct remote_member *m)
{
	const struct response *list = m->own_list;

	if (!list || list->error || list->header.member_id != m->id)
		return NULL;
	for (size_t i = 0; i < list->member_list.n; i++)
		if (list->member_list.members[i].id == m->id)
			return &list->member_list.members[i];
	return NULL;
}

static bool attributes_differ(const struct member_info *a, const struct member_info *b)
{
	return a && b &&
	       (strcmp(a->name, b->name) != 0 || strcmp(a->client_url, b->client_url) != 0);
}

/* Returns when the poll was sent to which m has last responded. */
static int64_t asked_ms(const struct remote_member *m)
{
	return m->heard_ms - m->latency_ms;
}

/* Concurrent requests are served in any order, so m must have been asked after the earlier response. */
static bool has_gone_back(const struct remote_member *m, const struct status_counters *earlier)
{
	if (!m->status || m->id != earlier->id || asked_ms(m) <= earlier->heard_ms)
		return false;
	return m->revision < earlier->revision || m->status->raft_index < earlier->commit_index;
}

static enum conflict_kind compare_endpoints(const struct conflict *pair)
{
	if (remote_share_id(pair->a, pair->b)) {
		if (attributes_differ(own_entry(pair->a), own_entry(pair->b)))
			return CONFLICT_ATTRIBUTES;
		if (has_gone_back(pair->b, &pair->earlier))
			return CONFLICT_COUNTERS;
	}
	return compare_leaders(pair->a, pair->b);
}

/* Removed members count too, because the member list comes from only one side of a split. */
static struct conflict find_conflict(const struct split_check *check, const struct remote *r)
{
	struct conflict found = {0};

	for (unsigned i = 0; i < r->nmembers; i++) {
		for (unsigned j = 0; j < r->nmembers; j++) {
			struct conflict pair = {.a = &r->members[i],
						.b = &r->members[j],
						.earlier = check->previous[i]};

			if (remote_is_responsive(r, pair.a) && remote_is_responsive(r, pair.b))
				pair.kind = compare_endpoints(&pair);
			if (pair.kind > found.kind)
				found = pair;
		}
	}
	return found;
}

static struct status_counters counters_of(const struct remote *r, const struct remote_member *m)
{
	if (!m->status || !remote_is_responsive(r, m))
		return (struct status_counters){0};
	return (struct status_counters){.id = m->id,
					.heard_ms = m->heard_ms,
					.revision = m->revision,
					.commit_index = m->status->raft_index};
}

/* ---- describing it ---- */

static const char *address_of(const struct remote_member *m)
{
	return url_authority(&m->channel->dialer.url);
}

static const char *label_of(const struct remote_member *m)
{
	return m->name && *m->name ? m->name : address_of(m);
}

static void put_summary(struct buf *out, const struct conflict *c)
{
	if (c->kind == CONFLICT_ATTRIBUTES || c->kind == CONFLICT_COUNTERS)
		buf_puts(out, "several processes have one member ID");
	else
		buf_printf(out, "%s and %s %s", label_of(c->a), label_of(c->b),
			   c->kind == CONFLICT_TWO_LEADERS ? "both claim to lead"
							   : "name different leaders");
}

static void put_response(struct buf *out, enum conflict_kind kind, const struct remote_member *m,
			 struct status_counters counters)
{
	const struct member_info *entry = kind == CONFLICT_ATTRIBUTES ? own_entry(m) : NULL;

	buf_printf(out, "%s responded as member %" PRIx64 ", with ", address_of(m), m->id);
	if (entry)
		buf_printf(out, "the name %s and the client URL %s.", entry->name,
			   entry->client_url);
	else if (kind == CONFLICT_COUNTERS)
		buf_printf(out, "revision %" PRId64 " and commit index %" PRIu64 ".",
			   counters.revision, counters.commit_index);
	else
		buf_printf(out, "the leader %" PRIx64 " in term %" PRIu64 ".", m->status->leader,
			   m->term);
}

static void report(struct story *story, const struct remote *r, const struct conflict *c)
{
	scoped(buf) summary = {0}, facts = {0};

	put_summary(&summary, c);
	put_response(&facts, c->kind, c->a, c->earlier);
	buf_puts(&facts, c->kind == CONFLICT_COUNTERS ? " Later, " : " ");
	put_response(&facts, c->kind, c->b, counters_of(r, c->b));
	if (!story->now.conflict)
		story_add(story, "%s Type `why`.", facts.p);
	story->now.conflict = heap_dup_bytes(story->heap, summary.p, summary.n);
	story->now.conflict_facts = heap_dup_bytes(story->heap, facts.p, facts.n);
}

void split_check_turn(struct split_check *check, const struct remote *r, struct story *story)
{
	struct conflict c = find_conflict(check, r);

	if (c.kind != CONFLICT_NONE) {
		check->score += check->score < SPLIT_POLLS;
		if (check->score == SPLIT_POLLS)
			report(story, r, &c);
	} else if (check->score && --check->score == 0) {
		story->now.conflict = story->now.conflict_facts = NULL;
	}
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		check->previous[i] = counters_of(r, &r->members[i]);
}

/* ---- the start of a session ---- */

/* One process can cause this under writes, so only the next poll can show a conflict. */
static bool one_id_has_different_counters(const struct remote *r)
{
	for (unsigned i = 0; i < r->nmembers; i++) {
		for (unsigned j = 0; j < i; j++) {
			struct status_counters a = counters_of(r, &r->members[i]),
					       b = counters_of(r, &r->members[j]);

			if (a.id == b.id &&
			    (a.revision != b.revision || a.commit_index != b.commit_index))
				return true;
		}
	}
	return false;
}

static bool all_polled_after(const struct remote *r, int64_t ms)
{
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++)
		if (remote_is_responsive(r, m) && asked_ms(m) <= ms)
			return false;
	return true;
}

static void count_and_poll_again(struct split_check *check, struct remote *r, struct story *story)
{
	int64_t start_ms = r->now_ms;

	split_check_turn(check, r, story);
	while (!r->fatal.n && !all_polled_after(r, start_ms) && r->now_ms - start_ms < POLL_WAIT_MS)
		remote_turn(r, TURN_MS);
}

void split_check_begin(struct split_check *check, struct remote *r, struct story *story)
{
	if (one_id_has_different_counters(r))
		count_and_poll_again(check, r, story);
	while (check->score < SPLIT_POLLS - 1 && find_conflict(check, r).kind != CONFLICT_NONE)
		count_and_poll_again(check, r, story);
}
