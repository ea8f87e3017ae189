/* Only the API server talks to etcd: in the captions, the path strip, the timeline and the lease gauge. */
#include "support.h"

#include <regex.h>
#include <string.h>

#include "tui/model/caption/caption.h"
#include "tui/screen/stops.h"

static const int demos[] = {13, 14, 15, 16, 23, 24, 25, 26, 27, 28, 29, 33, 34, 35};

enum { DEMO_COUNT = sizeof demos / sizeof *demos };

/* --- captions */

#define API_SERVER_NAME "kube-apiserver(-[23])?( itself)?"
#define OUTCOME " (gets|has no response|cancels|loses) "

/* Checks the captions of requests and responses, and counts them by their kind. */
struct caption_check {
	regex_t for_component, of_api_server;
	unsigned nfor_component, nof_api_server, ntyped;
};

static void caption_check_init(struct caption_check *check)
{
	*check = (struct caption_check){0};
	assert_int_equal(regcomp(&check->for_component,
				 "^[SEK][1-9] receives the [a-z ]+ for .+ from the API server[.,]|"
				 "^For .+, the API server" OUTCOME,
				 REG_EXTENDED | REG_NOSUB),
			 0);
	assert_int_equal(regcomp(&check->of_api_server,
				 "^[SEK][1-9] receives the [a-z ]+ from " API_SERVER_NAME "[.,]|"
				 "^" API_SERVER_NAME OUTCOME,
				 REG_EXTENDED | REG_NOSUB),
			 0);
}

static void caption_check_free(struct caption_check *check)
{
	regfree(&check->for_component);
	regfree(&check->of_api_server);
}

static void check_caption(struct caption_check *check, const char *caption, bool is_typed)
{
	if (is_typed) {
		assert_lacks(caption, "API server");
		check->ntyped++;
	} else if (strstr(caption, "kube-apiserver")) {
		if (regexec(&check->of_api_server, caption, 0, NULL, 0) != 0)
			fail_msg("expected the API server once, as the client: %s", caption);
		check->nof_api_server++;
	} else {
		if (regexec(&check->for_component, caption, 0, NULL, 0) != 0)
			fail_msg("expected the API server between etcd and the author: %s",
				 caption);
		check->nfor_component++;
	}
}

static void check_captions_of_step(struct caption_check *check, struct player *p)
{
	const struct trace *t = player_trace(p);
	uint64_t step_start = player_mark(p).ntrace;
	struct buf caption = {0};

	for (uint64_t i = step_start > t->first ? step_start : t->first; i < t->end; i++) {
		const struct trace_record *r = trace_get(t, i);

		if (r->kind != TRACE_REQUEST && r->kind != TRACE_REPLY)
			continue;
		uint32_t command = r->kind == TRACE_REQUEST ? r->request.command : r->reply.command;

		buf_clear(&caption);
		caption_write(&caption, t, i);
		check_caption(check, buf_str(&caption), command != 0);
	}
	buf_free(&caption);
}

static void no_caption_of_a_lesson_makes_a_component_etcds_peer(void **)
{
	struct caption_check check;

	caption_check_init(&check);
	for (size_t i = 0; i < DEMO_COUNT; i++) {
		struct rig r;

		check.nfor_component = check.nof_api_server = 0;
		rig_open_demo(&r, demos[i]);
		do
			check_captions_of_step(&check, r.p);
		while (player_step(r.p));
		assert_true(check.nfor_component + check.nof_api_server > 0);
		rig_close(&r);
	}
	assert_true(check.ntyped > 0);
	caption_check_free(&check);
}

/* The API server's own requests have two names, and each replica has a number. */
static void other_topologies_and_faults_name_the_api_server_once(void **)
{
	static const char *const set_ups[] = {
	    "set etcd 3.6; kube on --nodes=1",
	    "set etcd 3.6; kube on --nodes=1 --apiservers=3",
	    "set etcd 3.6; kube on --nodes=1 --etcd-servers-overrides=/events#E1",
	    "new --store=kine; kube on --nodes=1",
	    "set etcd 3.6; kube on --nodes=1; pause S2 S3",
	    "set etcd 3.6; kube on --nodes=1; net client S1 --delay=6s",
	};
	static const char *const commands[] = {
	    "as alice kubectl run web --image=web:1.4",
	    "kubectl create service clusterip web --tcp=80",
	    "kubectl delete service web",
	    "as bob put k v",
	    "wait 40",
	};

	for (size_t i = 0; i < sizeof set_ups / sizeof *set_ups; i++) {
		struct caption_check check;
		struct rig r;

		caption_check_init(&check);
		rig_open_bare(&r, 3);
		rig_type_each(&r, set_ups[i]);
		for (size_t k = 0; k < sizeof commands / sizeof *commands; k++) {
			rig_type(&r, commands[k]);
			check_captions_of_step(&check, r.p);
		}
		assert_true(check.nfor_component && check.nof_api_server && check.ntyped);
		rig_close(&r);
		caption_check_free(&check);
	}
}

static void the_first_stop_of_demo_13_names_kubectl_and_the_api_server(void **)
{
	struct rig r;

	rig_open_demo(&r, 13);
	assert_true(stop_next(r.p));
	assert_contains(rig_draw(&r, 100, 30),
			"S1 receives the get for kubectl from the API server.");
	for (int i = 0; i < 5; i++)
		assert_true(stop_next(r.p));
	assert_contains(rig_draw(&r, 100, 30),
			"For kubectl, the API server gets an empty response");
	rig_close(&r);
}

/* --- the path strip */

/* Returns false if the step has no strip of an object's write.  An etcdctl command takes its place. */
static bool check_strip(struct rig *r)
{
	const char *picture = rig_draw(r, 80, 24), *writer = r->s.strip.stations[0].detail;
	struct buf expected = {0};

	if (r->s.strip.kind != STRIP_KUBE || !writer[0] || r->s.call)
		return false;
	bool is_api_server = bytes_starts(bytes_of(writer), BYTES("apiserver"));

	buf_printf(&expected, " %s√ %s", writer, is_api_server ? "" : "API√ ");
	assert_contains(picture, buf_str(&expected));
	if (is_api_server)
		assert_lacks(picture, "API√");
	buf_free(&expected);
	return true;
}

static void every_strip_of_a_lesson_has_its_writer_and_the_api_server(void **)
{
	unsigned nstrips = 0;

	for (size_t i = 0; i < DEMO_COUNT; i++) {
		struct rig r;

		rig_open_demo(&r, demos[i]);
		while (player_step(r.p))
			nstrips += check_strip(&r);
		rig_close(&r);
	}
	assert_true(nstrips > DEMO_COUNT);
}

static void only_a_components_write_passes_the_api_server(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "set etcd 3.6; kube on --nodes=1; kubectl create configmap c");
	assert_contains(rig_draw(&r, 80, 24), "WRITE kubectl√ API√ append√");
	rig_type(&r, "put k v");
	assert_contains(rig_draw(&r, 100, 30), "WRITE client√ append√");
	rig_close(&r);
}

static void a_strip_keeps_its_title_if_the_writer_cannot_fit(void **)
{
	struct rig r;

	rig_open_demo_at(&r, 13, 2);
	assert_contains(rig_draw(&r, 60, 16), " WRITE … ");
	rig_close(&r);
}

/* --- the timeline */

static void the_timeline_names_the_api_server_and_each_author(void **)
{
	static const char *const authors[] = {"kubelet node-1", "kubelet node-2", "kubelet node-3"};
	struct rig r;

	rig_open_demo_at(&r, 13, 5);
	r.v.trace = TRACE_PANE_LADDER;
	r.v.focus = PANE_TRACE;
	r.v.zoom = true;
	assert_contains(rig_draw(&r, 80, 24), " API server, etcdctl  S1 ");
	for (size_t i = 0; i < sizeof authors / sizeof *authors; i++)
		assert_contains(buf_str(&r.picture), authors[i]);
	assert_contains(rig_draw(&r, 60, 16), "API, etcdctl ");
	r.v.unfolded = true;
	assert_contains(rig_draw(&r, 80, 24), " API server, etcdctl  S1 ");
	r.v.clients = ""; /* as in `serve`, whose clients need not be etcdctl */
	assert_contains(rig_draw(&r, 80, 24), " API server, clients  S1 ");
	rig_close(&r);
}

static void the_lanes_name_fits_beside_the_first_member(void **)
{
	static const struct {
		unsigned members;
		const char *commands, *name;
	} cases[] = {
	    {1, "kube on --nodes=1", " API server, etcdctl "},
	    {3, "kube on --nodes=1", " API, etcdctl "},
	    {9, "kube on --nodes=1", " API… "},
	    {3, "put k v", " clients "},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, cases[i].members);
		rig_type_each(&r, cases[i].commands);
		r.v.focus = PANE_MEMBERS;
		r.v.zoom = true;
		assert_contains(rig_draw(&r, 80, 24), cases[i].name);
		rig_close(&r);
	}
}

/* --- the lease gauge */

static void the_api_server_owns_every_lease(void **)
{
	struct rig r;

	rig_open_demo(&r, 26);
	for (int step = 1; step <= 2; step++) {
		unsigned ngauges = 0;

		assert_true(player_step(r.p));
		rig_draw(&r, 100, 30);
		struct rect pane = r.s.l.body[PANE_WATCH];

		for (int y = pane.y; y < pane.y + pane.h; y++)
			if (strstr(rig_row(&r, y), " of 42 s ")) {
				assert_contains(rig_row(&r, y), "│ kube-apiserver ");
				ngauges++;
			}
		assert_true(ngauges > 0);
	}
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(no_caption_of_a_lesson_makes_a_component_etcds_peer),
	    cmocka_unit_test(other_topologies_and_faults_name_the_api_server_once),
	    cmocka_unit_test(the_first_stop_of_demo_13_names_kubectl_and_the_api_server),
	    cmocka_unit_test(every_strip_of_a_lesson_has_its_writer_and_the_api_server),
	    cmocka_unit_test(only_a_components_write_passes_the_api_server),
	    cmocka_unit_test(a_strip_keeps_its_title_if_the_writer_cannot_fit),
	    cmocka_unit_test(the_timeline_names_the_api_server_and_each_author),
	    cmocka_unit_test(the_lanes_name_fits_beside_the_first_member),
	    cmocka_unit_test(the_api_server_owns_every_lease),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
