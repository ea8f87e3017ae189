/* Random transactions with open-ended ranges and every flag of put.  Each must end with a response
 * that the invariant checker's model agrees with. */
#include "../suite/seed.h"
#include "base/prng.h"
#include "etcd/api/version.h"
#include "sim/invariants/check.h"
#include "talk.h"

enum { TRANSACTIONS = 300, OPS_MAX = 3, DEPTH_MAX = 2, LEASE = 1 };

struct generator {
	struct prng prng;
	struct heap *heap;
};

static bool one_in(struct generator *g, uint64_t n)
{
	return prng_below(&g->prng, n) == 0;
}

static struct bytes random_key(struct generator *g)
{
	return (struct bytes){&"abcd"[prng_below(&g->prng, 4)], 1};
}

/* One key, [key, end), the keys from a key on, or all keys. */
static struct key_range random_range(struct generator *g)
{
	const struct bytes zero = {"", 1};
	struct bytes key = random_key(g);

	switch (prng_below(&g->prng, 4)) {
	case 0:
		return (struct key_range){.key = key};
	case 1:
		return (struct key_range){key, random_key(g)};
	case 2:
		return (struct key_range){key, zero};
	default:
		return (struct key_range){zero, zero};
	}
}

static struct put_request random_put(struct generator *g)
{
	struct put_request p = {.key = random_key(g)};

	p.prev_kv = one_in(g, 2);
	p.ignore_value = one_in(g, 4);
	p.ignore_lease = one_in(g, 4);
	p.value = p.ignore_value ? BYTES("") : random_key(g);
	p.lease = !p.ignore_lease && one_in(g, 3) ? LEASE : 0;
	return p;
}

static struct request random_txn(struct generator *g, int depth);

static struct request random_op(struct generator *g, int depth)
{
	if (depth < DEPTH_MAX && one_in(g, 5))
		return random_txn(g, depth + 1);
	if (one_in(g, 2))
		return (struct request){.kind = REQ_PUT, .put = random_put(g)};
	if (one_in(g, 4))
		return (struct request){.kind = REQ_RANGE, .range.range = random_range(g)};
	struct request del = {.kind = REQ_DELETE_RANGE, .del.range = random_range(g)};

	del.del.prev_kv = one_in(g, 2);
	return del;
}

static const struct request *random_branch(struct generator *g, int depth, size_t *count)
{
	struct request *ops = heap_alloc(g->heap, OPS_MAX * sizeof *ops);

	*count = 1 + prng_below(&g->prng, OPS_MAX);
	for (size_t i = 0; i < *count; i++)
		ops[i] = random_op(g, depth);
	return ops;
}

static struct request random_txn(struct generator *g, int depth)
{
	struct compare *exists = heap_alloc(g->heap, sizeof *exists);
	struct txn_request t = {.compares = exists, .ncompares = one_in(g, 2)};

	*exists = (struct compare){.result = COMPARE_GREATER, .range = random_range(g)};
	t.success = random_branch(g, depth, &t.nsuccess);
	if (t.ncompares)
		t.failure = random_branch(g, depth, &t.nfailure);
	return (struct request){.kind = REQ_TXN, .txn = t};
}

static enum error run_checked(struct talk *k, struct checker *checker, struct request request)
{
	uint64_t call = ask(k, request, 0);

	while (sim_step(k->w))
		if (!check_step(checker, k->w))
			fail_msg("%s", check_violation(checker)->text);
	return answer(k, call)->error;
}

/* Most puts with a flag need their key. */
static void put_all_keys(struct talk *k, struct checker *checker)
{
	for (const char *key = "abcd"; *key; key++) {
		struct request request = {.kind = REQ_PUT, .put.key = {key, 1}};

		assert_int_equal(run_checked(k, checker, request), ERR_NONE);
	}
}

static void run_transactions(const char *setting, uint64_t seed)
{
	struct talk k = TALK("members 1", setting);
	struct checker *checker = check_new(k.w);
	struct generator g = {{seed}, k.w->heap};
	struct request grant = {.kind = REQ_LEASE_GRANT, .grant = {.id = LEASE, .ttl = 60}};
	size_t applied = 0;

	assert_int_equal(run_checked(&k, checker, grant), ERR_NONE);
	for (int i = 0; i < TRANSACTIONS; i++) {
		if (one_in(&g, 2))
			put_all_keys(&k, checker);
		enum error error = run_checked(&k, checker, random_txn(&g, 0));

		assert_true(!error || error == ERR_DUPLICATE_KEY || error == ERR_KEY_NOT_FOUND);
		applied += !error;
	}
	assert_true(check_end(checker, k.w));
	assert_true(!test_seed_is_default() || applied > TRANSACTIONS / 3);
	check_free(checker);
	talk_end(&k);
}

static void random_transactions_keep_the_invariants(void **)
{
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++) {
		scoped(buf) setting = {0};

		buf_printf(&setting, "etcd %s", etcd_release(version)->name);
		run_transactions(buf_str(&setting), test_seed(version));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(random_transactions_keep_the_invariants),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
