/* A serializable read that races a write is called stale only if it lacks a change that some member had
 * applied when the read was served.  The order of the trace and the read's response decide that here. */
#include "support.h"

#include <stdio.h>

#include "sim/cluster/sim.h"
#include "story_advice.h"
#include "tui/panes/story/commentary.h"

/* `write` makes the last revision, which changes k.  It runs with stepping on. */
struct race {
	const char *set_up, *write;
};

struct outcomes {
	unsigned stale, before_write, after_write;
};

struct read_order {
	bool follows_apply; /* a member had applied the write when the read arrived */
	bool has_write;	    /* the response includes it */
};

static struct read_order order_in(const struct trace *trace, int64_t revision)
{
	struct read_order order = {0};
	bool is_applied = false, has_reply = false;

	for (uint64_t i = trace->first; i < trace->end; i++) {
		const struct trace_record *r = trace_get(trace, i);

		is_applied |= r->kind == TRACE_APPLY && r->apply.revision_after == revision;
		if (r->kind == TRACE_REQUEST && r->request.req->kind == REQ_RANGE)
			order.follows_apply = is_applied;
		if (r->kind == TRACE_REPLY && r->reply.req->kind == REQ_RANGE) {
			order.has_write = r->reply.response->header.revision == revision;
			has_reply = true;
		}
	}
	assert_true(is_applied && has_reply);
	return order;
}

static void assert_mark(struct rig *r, bool is_stale)
{
	struct buf story = {0}, why = {0};

	rig_draw(r, 120, 36);
	commentary_put(&r->s, &story);
	story_put_why(&why, player_mutable_shell(r->p));
	if (rig_shows(r, "stale: the cluster") != is_stale ||
	    (strstr(buf_str(&story), "a stale read") != NULL) != is_stale ||
	    (strstr(buf_str(&why), "a stale read") != NULL) != is_stale) {
		fprintf(stderr, "%s%s\n%s", r->picture.p, buf_str(&story), buf_str(&why));
		fail_msg("the read is %s", is_stale ? "stale" : "not stale");
	}
	buf_free(&story);
	buf_free(&why);
}

/* Returns whether the write had further events. */
static bool check_read(struct race race, unsigned events, unsigned member, struct outcomes *seen)
{
	char read[64];
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "set etcd 3.6");
	rig_type_each(&r, race.set_up);
	int64_t revision = world_member(player_world(r.p), 1)->store.current_rev + 1;

	rig_type(&r, "stepping on");
	rig_type_each(&r, race.write);
	for (unsigned i = 0; i < events; i++)
		rig_type(&r, "step");
	bool has_more = sim_pending(player_world(r.p));

	snprintf(read, sizeof read, "stepping off; get k --consistency=s --endpoints=S%u", member);
	rig_type_each(&r, read);
	struct read_order order = order_in(player_trace(r.p), revision);
	bool is_stale = order.follows_apply && !order.has_write;

	assert_mark(&r, is_stale);
	seen->stale += is_stale;
	seen->before_write += !order.follows_apply;
	seen->after_write += order.has_write;
	rig_close(&r);
	return has_more;
}

static void check_race(struct race race)
{
	struct outcomes seen = {0};

	for (unsigned member = 1; member <= 3; member++)
		for (unsigned events = 0; check_read(race, events, member, &seen); events++)
			;
	print_message("%s: %u stale, %u before the write, %u after it\n", race.write, seen.stale,
		      seen.before_write, seen.after_write);
	assert_true(seen.stale && seen.before_write && seen.after_write);
}

static void a_read_races_a_put(void **)
{
	check_race((struct race){"", "put k new"});
	check_race((struct race){"put k old", "put k new --endpoints=S2"});
}

static void a_read_races_a_del(void **)
{
	check_race((struct race){"put k old", "del k"});
}

static void a_read_races_an_expiry(void **)
{
	check_race(
	    (struct race){"lease grant 2; put k old --lease=1; wait 1.9", "step until lease"});
}

static void a_lag_outside_the_range_is_not_stale(void **)
{
	check_race((struct race){"put k old; partition S3; put other 1", "put k new"});
}

static void a_member_that_is_down_counts(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r,
		      "partition S3; put k a; kill S1 S2; get k --consistency=s --endpoints=S3");
	assert_mark(&r, true);
	rig_close(&r);
}

static void a_revision_that_the_store_has_reached_is_not_in_the_future(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "stepping on; put k a; stepping off; get k --consistency=s --rev=2");
	assert_contains(rig_draw(&r, 120, 36), "revision 2 was in the future");
	rig_type(&r, "get k --rev=3");
	assert_contains(rig_draw(&r, 120, 36), "revision 3 is in the future");
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_read_races_a_put),
	    cmocka_unit_test(a_read_races_a_del),
	    cmocka_unit_test(a_read_races_an_expiry),
	    cmocka_unit_test(a_lag_outside_the_range_is_not_stale),
	    cmocka_unit_test(a_member_that_is_down_counts),
	    cmocka_unit_test(a_revision_that_the_store_has_reached_is_not_in_the_future),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
