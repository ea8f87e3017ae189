/* What etcd sees of a request to the API server, reads and failed compares included.  The expected
 * requests and texts are those of kube-apiserver 1.34.3. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "kube/apiserver/aescbc.h"
#include "kube/components/control.h"
#include "kube/components/programs.h"
#include "kube/machinery/meta.h"
#include "kube/object/object.h"
#include "shell_help.h"
#include "kube/strategy/boundary.h"
#include "kube/components/view.h"

struct rig {
	struct shell *s;
	struct buf
	    seen; /* kubectl's calls of etcd: "range put! put"; with ! the compare has failed */
};

static int begin(void **state)
{
	struct rig *r = xcalloc(1, sizeof *r);

	r->s = shell_with(3);
	say(r->s, "kube on --nodes=1 --apiservers=2");
	say(r->s, "kubectl create configmap conf --from-literal=a=1");
	*state = r;
	return 0;
}

static int end(void **state)
{
	struct rig *r = *state;

	shell_free(r->s);
	buf_free(&r->seen);
	free(r);
	return 0;
}

static uint64_t send(struct rig *r, struct kube_request request, const char *json)
{
	cJSON *body = json ? cJSON_Parse(json) : NULL;

	request.resource = kind_resource(CONFIG_MAPS);
	request.ns = "default";
	request.name = "conf";
	request.body = body;
	uint64_t ticket = kube_ask(r->s->w, &request);

	cJSON_Delete(body);
	return ticket;
}

static void note_call(struct rig *r, const struct call *c)
{
	bool txn = c->req->kind == REQ_TXN;

	buf_printf(&r->seen, "%s%s%s", r->seen.n ? " " : "",
		   !txn					  ? "range"
		   : c->req->txn.success->kind == REQ_PUT ? "put"
							  : "delete",
		   txn && !c->response->txn.succeeded ? "!" : "");
}

static const struct kube_reply *await(struct rig *r, uint64_t ticket)
{
	struct world *w = r->s->w;

	buf_clear(&r->seen);
	for (uint64_t next = w->next_call; !kube_reply_to(w, ticket);) {
		if (!sim_step(w))
			sim_advance(w, sim_next_ms(w));
		for (const struct call *c; (c = world_call(w, next)) && c->state == CALL_DONE;
		     next++)
			if (same(c->client, "kubectl"))
				note_call(r, c);
	}
	return kube_reply_to(w, ticket);
}

static const struct kube_reply *expect(struct rig *r, struct kube_request request, const char *json,
				       int code, const char *calls)
{
	const struct kube_reply *reply = await(r, send(r, request, json));

	assert_int_equal(reply->code, code);
	assert_string_equal(buf_str(&r->seen), calls);
	return reply;
}

#define ASK(...) ((struct kube_request){.verb = __VA_ARGS__})

static void each_verb_makes_its_requests(void **state)
{
	expect(*state, ASK(KUBE_GET), NULL, 200, "range");
	expect(*state, ASK(KUBE_GET, .from_cache = true), NULL, 200, "");
	expect(*state, ASK(KUBE_LIST), NULL, 200, "range");
	expect(*state, ASK(KUBE_LIST, .from_cache = true), NULL, 200, "");
	expect(*state, ASK(KUBE_CREATE), "{\"metadata\":{\"name\":\"conf\"}}", 409, "put! range");
	expect(*state, ASK(KUBE_PATCH), "{\"data\":{\"a\":\"2\"}}", 200, "put");
	expect(*state, ASK(KUBE_PATCH), "{\"data\":{\"a\":\"2\"}}", 200, "range");
	expect(*state, ASK(KUBE_DELETE), NULL, 200, "range delete");
	expect(*state, ASK(KUBE_PATCH), "{}", 404, "range");
}

static void an_old_version_is_refused_without_a_transaction(void **state)
{
	assert_string_equal(
	    expect(*state, ASK(KUBE_UPDATE), "{\"metadata\":{\"resourceVersion\":\"3\"}}", 409,
		   "range")
		->message,
	    "Operation cannot be fulfilled on configmaps \"conf\": the object has been modified; "
	    "please apply your changes to the latest version and try again");
}

static void the_last_finalizer_takes_the_key_along(void **state)
{
	expect(*state, ASK(KUBE_PATCH), "{\"metadata\":{\"finalizers\":[\"example.org/hold\"]}}",
	       200, "put");
	assert_false(expect(*state, ASK(KUBE_DELETE), NULL, 200, "range put")->gone);
	assert_true(expect(*state, ASK(KUBE_PATCH), "{\"metadata\":{\"finalizers\":null}}", 200,
			   "range delete")
			->gone);
}

static void ten_patches_at_two_servers_all_succeed(void **state)
{
	struct rig *r = *state;
	uint64_t tickets[10];

	for (unsigned i = 0; i < 10; i++) {
		char patch[64];
		snprintf(patch, sizeof patch, "{\"data\":{\"k%u\":\"v\"}}", i);
		tickets[i] = send(r, ASK(KUBE_PATCH, .server = 1 + i % 2), patch);
	}
	await(r, tickets[9]);
	assert_non_null(strstr(buf_str(&r->seen), "put!"));
	assert_null(strstr(buf_str(&r->seen), "range"));
	for (size_t i = 0; i < 10; i++)
		assert_int_equal(await(r, tickets[i])->code, 200);
	assert_int_equal(tree_count(expect(r, ASK(KUBE_GET), NULL, 200, "range")->object, "data"),
			 11);
}

static void compaction_ends_old_lists_but_not_old_watches(void **state)
{
	struct rig *r = *state;

	say(r->s, "compact 40");
	expect(r, ASK(KUBE_LIST, .revision = 30), NULL, 200, "");
	say(r->s, "put compact_rev_key 40"); /* as an API server announces it */
	assert_string_equal(expect(r, ASK(KUBE_LIST, .revision = 30), NULL, 410, "range")->message,
			    "The resourceVersion for the provided list is too old.");
	assert_int_equal(expect(r, ASK(KUBE_WATCH, .revision = 30), NULL, 200, "")->nitems, 1);
}

static void a_page_from_the_cache_keeps_to_its_namespace(void **state)
{
	struct rig *r = *state;
	struct kube_request list =
	    ASK(KUBE_LIST, .resource = kind_resource(CONFIG_MAPS), .ns = "default", .limit = 1);
	const struct kube_reply *first = await(r, kube_ask(r->s->w, &list));

	assert_int_equal(first->remaining, 1);
	list.continue_token = first->continue_token;
	const struct kube_reply *last = await(r, kube_ask(r->s->w, &list));

	assert_string_equal(buf_str(&r->seen), "");
	assert_int_equal(last->nitems, 1);
	assert_true(tree_is(last->items->object, "metadata.name", "kube-root-ca.crt"));
	assert_null(last->continue_token);
}

static void a_token_is_checked_and_an_expired_one_replaced(void **state)
{
	static const char *const bad[] = {"!", "a", "e30", "bnVsbA"};
	struct rig *r = *state;

	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		expect(r, ASK(KUBE_LIST, .continue_token = bad[i]), NULL, 400, "");
	say(r->s, "wait 180");
	say(r->s, "compact 249");
	assert_string_equal(
	    expect(r,
		   ASK(KUBE_LIST,
		       .continue_token =
			   "eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6MjQ0LCJzdGFydCI6InAyXHUwMDAwIn0"),
		   NULL, 410, "range")
		->continue_token,
	    "eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6LTEsInN0YXJ0IjoicDJcdTAwMDAifQ");
}

static void without_a_majority_the_cache_answers_for_34_s(void **state)
{
	struct rig *r = *state;

	say(r->s, "kill S2 S3");
	say(r->s, "wait 30");
	expect(r, ASK(KUBE_LIST, .from_cache = true), NULL, 200, "");
	say(r->s, "wait 7");
	assert_string_equal(expect(r, ASK(KUBE_LIST, .from_cache = true), NULL, 429, "")->message,
			    "storage is (re)initializing");
	say(r->s, "restart S2 S3");
	say(r->s, "wait 10");
	expect(r, ASK(KUBE_LIST, .from_cache = true), NULL, 200, "");
}

static void a_write_that_failed_at_a_paused_etcd_is_there_afterwards(void **state)
{
	struct rig *r = *state;

	say(r->s, "pause-member S1 S2 S3");
	assert_string_equal(say(r->s, "kubectl create configmap late"),
			    "error: failed to create configmap: rpc error: code = Unavailable desc "
			    "= keepalive ping failed to receive ACK within timeout\n");
	say(r->s, "resume-member S1 S2 S3");
	assert_string_equal(say(r->s, "kubectl get configmap late -o name"), "configmap/late\n");
}

static void a_real_encrypted_secret_is_read_and_written_again(void **)
{
	struct buf real = {0}, clear = {0}, again = {0};
	struct encryption_key key = {.name = "key1", .secret_size = ENCRYPTION_SECRET_MAX};

	assert_int_equal(buf_read_file(&real, "tests/conformance/kube/secret-aescbc.bin"), 0);
	for (size_t i = 0; i < ENCRYPTION_SECRET_MAX; i++)
		key.secret[i] = (uint8_t)i;
	assert_true(aescbc_decrypt(&clear, &key, buf_bytes(&real)));
	assert_true(bytes_is(object_head(buf_bytes(&clear)).kind, "Secret"));
	aescbc_encrypt(&again, &key, buf_bytes(&clear),
		       (const uint8_t *)real.p + strlen("k8s:enc:aescbc:v1:key1:"));
	assert_true(bytes_eq(buf_bytes(&again), buf_bytes(&real)));
	assert_false(aescbc_decrypt(&clear, &key, (struct bytes){real.p, real.n - 1}));
	buf_free(&real);
	buf_free(&clear);
	buf_free(&again);
}

/* FIPS 197, appendix C.  With a zero IV, the first block of CBC is plain AES. */
static void all_key_sizes_match_the_standard(void **)
{
	static const char *const expected[] = {
	    "\x69\xc4\xe0\xd8\x6a\x7b\x04\x30\xd8\xcd\xb7\x80\x70\xb4\xc5\x5a",
	    "\xdd\xa9\x7c\xa4\x86\x4c\xdf\xe0\x6e\xaf\x70\xa0\xec\x0d\x71\x91",
	    "\x8e\xa2\xb7\xca\x51\x67\x45\xbf\xea\xfc\x49\x90\x4b\x49\x60\x89"};
	struct encryption_key key = {.name = "k"};

	for (size_t i = 0; i < ENCRYPTION_SECRET_MAX; i++)
		key.secret[i] = (uint8_t)i;
	for (size_t i = 0; i < sizeof expected / sizeof *expected; i++) {
		struct buf out = {0};
		key.secret_size = 16 + 8 * i;
		aescbc_encrypt(
		    &out, &key,
		    BYTES("\x00\x11\x22\x33\x44\x55\x66\x77\x88\x99\xaa\xbb\xcc\xdd\xee\xff"),
		    (const uint8_t[AES_BLOCK]){0});
		assert_memory_equal(out.p + out.n - 2 * AES_BLOCK, expected[i], AES_BLOCK);
		buf_free(&out);
	}
}

static void every_kind_has_a_class(void **)
{
	const struct resource *r;

	for (size_t i = 0; (r = resource_served(i)); i++) {
		assert_non_null(boundary_of(r));
		if (kind_of(r) != OTHER_KIND)
			assert_int_equal(boundary_of(r)->class, BOUNDARY_SIMULATED);
	}
}

/* The controller expects its Pod's event, which the restored etcd never sends. */
static void a_restore_does_not_double_a_pod(void **)
{
	static const char *const lines[] = {"kube on --nodes=1",
					    "snapshot save s.db",
					    "wait 60",
					    "kubectl run late --image=x",
					    "wait 3",
					    "kill S1",
					    "etcdutl snapshot restore s.db --data-dir=d",
					    "start S1 --data-dir=d",
					    "wait 8",
					    "kubectl create deployment one --image=x",
					    "wait 5"};
	struct shell *s = shell_with(1);

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		say(s, lines[i]);
	assert_string_equal(say(s, "get /registry/pods/ --prefix --keys-only | grep -c one"),
			    "1\n");
	shell_free(s);
}

static void a_write_has_the_desired_and_the_observed_count(void **state)
{
	struct rig *r = *state;
	int found = 0;

	say(r->s, "kubectl create deployment web --image=x --replicas=2");
	say(r->s, "kubectl scale deployment web --replicas=3");
	say(r->s, "wait 1");
	for (int64_t revision = 1; revision <= world_member(r->s->w, 1)->store.current_rev;
	     revision++) {
		const char *reason = kube_reason(r->s->w, revision);
		found += reason && same(reason, "wants 3, sees 2: create");
	}
	assert_int_equal(found, 1);
}

static int64_t lease_of_new_event(struct rig *r, int number)
{
	const struct mvcc *store = &world_member(r->s->w, 1)->store;
	char text[160];

	snprintf(text, sizeof text,
		 "{\"metadata\":{\"name\":\"e%d\"},\"involvedObject\":{\"namespace\":\"default\"}}",
		 number);
	cJSON *body = cJSON_Parse(text);
	struct kube_request request =
	    ASK(KUBE_CREATE, .resource = kind_resource(EVENTS), .ns = "default", .body = body);

	assert_int_equal(await(r, kube_ask(r->s->w, &request))->code, 201);
	cJSON_Delete(body);
	snprintf(text, sizeof text, "/registry/events/default/e%d", number);
	return row_lease(mvcc_get(store, bytes_of(text), store->current_rev));
}

/* defaultLeaseMaxObjectCount in the API server's storage/etcd3/lease_manager.go. */
static void a_lease_serves_a_thousand_events(void **state)
{
	struct rig *r = *state;

	say(r->s, "wait 61"); /* the lease of earlier Events is no longer reused */
	int64_t first = lease_of_new_event(r, 1);

	for (int i = 2; i <= 1000; i++)
		assert_int_equal(lease_of_new_event(r, i), first);
	assert_int_not_equal(lease_of_new_event(r, 1001), first);
}

#define WITH_CLUSTER(test) cmocka_unit_test_setup_teardown(test, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    WITH_CLUSTER(each_verb_makes_its_requests),
	    WITH_CLUSTER(an_old_version_is_refused_without_a_transaction),
	    WITH_CLUSTER(the_last_finalizer_takes_the_key_along),
	    WITH_CLUSTER(ten_patches_at_two_servers_all_succeed),
	    WITH_CLUSTER(compaction_ends_old_lists_but_not_old_watches),
	    WITH_CLUSTER(a_page_from_the_cache_keeps_to_its_namespace),
	    WITH_CLUSTER(a_token_is_checked_and_an_expired_one_replaced),
	    WITH_CLUSTER(without_a_majority_the_cache_answers_for_34_s),
	    WITH_CLUSTER(a_write_that_failed_at_a_paused_etcd_is_there_afterwards),
	    WITH_CLUSTER(a_write_has_the_desired_and_the_observed_count),
	    cmocka_unit_test(all_key_sizes_match_the_standard),
	    cmocka_unit_test(every_kind_has_a_class),
	    cmocka_unit_test(a_restore_does_not_double_a_pod),
	    cmocka_unit_test(a_real_encrypted_secret_is_read_and_written_again),
	    WITH_CLUSTER(a_lease_serves_a_thousand_events),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
