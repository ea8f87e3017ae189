/* Actors: a small controller that counts what happens under /pods/ in a key of its own. */
#include "sim/cluster/actor.h"
#include "talk.h"

struct counter {
	uint64_t seen, answers;
	int64_t next_ms;
	uint32_t runs;
};

static struct counter *of(struct world *w)
{
	return actor_numbered(w, 1)->state;
}

static void write_count(struct world *w, struct actor *a)
{
	struct request *q = heap_alloc(w->heap, sizeof *q);

	*q = (struct request){.kind = REQ_PUT, .put = {.key = BYTES("/count")}};
	actor_call(w, a, q, &(struct call_options){.client = "counter", .timeout_ms = INT64_MAX});
}

static void event(struct world *w, struct actor *a, const struct watch_note *n)
{
	if (n->kind != NOTE_EVENT)
		return;
	((struct counter *)a->state)->seen++;
	write_count(w, a);
}

static void answered(struct world *, struct actor *a, const struct call *c)
{
	assert_int_equal(c->response->error, 0);
	((struct counter *)a->state)->answers++;
}

static int64_t next_ms(const struct world *, const void *state)
{
	const struct counter *c = state;

	return c->next_ms ? c->next_ms : INT64_MAX;
}

static void run(struct world *w, struct actor *a)
{
	struct counter *c = a->state;

	c->runs++;
	c->next_ms = w->now_ms + 1000;
}

static void tell(const void *state, void (*take)(void *arg, uint64_t number), void *arg)
{
	take(arg, ((const struct counter *)state)->seen);
}

static const struct actor_kind counter = {.name = "counter",
					  .size = sizeof(struct counter),
					  .next_ms = next_ms,
					  .run = run,
					  .answered = answered,
					  .event = event,
					  .tell = tell};

static void begin(struct talk *k)
{
	struct watch_options o = {.range = {.key = BYTES("/pods/"), .end = BYTES("/pods0")}};

	actor_add(k->w, &counter);
	actor_watch(k->w, actor_numbered(k->w, 1), &o);
	rest(k);
}

static void it_watches_writes_and_hears_the_answers(void **)
{
	struct talk k = TALK("members 3");

	begin(&k);
	put(&k, "/pods/a", "1", 0);
	rest(&k);
	put(&k, "/other", "1", 0);
	rest(&k);
	assert_int_equal(of(k.w)->seen, 1);
	assert_int_equal(of(k.w)->answers, 1);
	assert_int_equal(k.w->notes.n, 0); /* nobody else is told what it sees */
	talk_end(&k);
}

static void it_acts_when_its_time_has_come(void **)
{
	struct talk k = TALK("members 3");

	begin(&k);
	of(k.w)->next_ms = k.w->now_ms + 500;
	wait_ms(&k, 2600);
	assert_int_equal(of(k.w)->runs, 3);
	talk_end(&k);
}

static void its_state_goes_back_with_the_world(void **)
{
	struct talk k = TALK("members 3");

	begin(&k);
	struct world *past = world_copy(k.w);
	put(&k, "/pods/a", "1", 0);
	rest(&k);
	assert_int_equal(of(k.w)->seen, 1);
	assert_int_equal(of(past)->seen, 0);
	world_free(past);
	talk_end(&k);
}

static void one_that_is_killed_hears_no_more(void **)
{
	struct talk k = TALK("members 3");

	begin(&k);
	write_count(k.w, actor_numbered(k.w, 1));
	actor_kill(k.w, actor_numbered(k.w, 1));
	assert_null(actor_numbered(k.w, 1));
	assert_true(world_watch(k.w, 1)->gone);
	rest(&k);
	assert_int_equal(rev(&k, 1), 2); /* what it had sent is done */
	put(&k, "/pods/a", "1", 0);
	rest(&k);
	assert_int_equal(rev(&k, 1), 3);
	talk_end(&k);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(it_watches_writes_and_hears_the_answers),
	    cmocka_unit_test(it_acts_when_its_time_has_come),
	    cmocka_unit_test(its_state_goes_back_with_the_world),
	    cmocka_unit_test(one_that_is_killed_hears_no_more),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
