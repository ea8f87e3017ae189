/* A put in libraft's deterministic test cluster, for ratio.sh: three members in one thread, with a
 * simulated network and disk.  Like etcdscope, the fixture checks Raft's safety after every event.
 *
 * That check copies the leader's log, so snapshots keep the log at 16 entries, libraft's best case.
 * Prints the median CPU time of a put, until all members have applied it.
 */
#include <raft.h>
#include <raft/fixture.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { MEMBERS = 3, VALUE_LENGTH = 64, SNAPSHOT_EVERY = 8, PUTS = 2000, RUNS = 3 };

/* --- a state machine that counts its entries */

static int apply(struct raft_fsm *fsm, const struct raft_buffer *, void **result)
{
	++*(size_t *)fsm->data;
	*result = NULL;
	return 0;
}

static int snapshot(struct raft_fsm *fsm, struct raft_buffer *parts[], unsigned *n)
{
	*n = 1;
	*parts = raft_malloc(sizeof **parts);
	**parts = (struct raft_buffer){.base = raft_malloc(sizeof(size_t)), .len = sizeof(size_t)};
	memcpy((*parts)->base, fsm->data, sizeof(size_t));
	return 0;
}

static int restore(struct raft_fsm *fsm, struct raft_buffer *part)
{
	memcpy(fsm->data, part->base, sizeof(size_t));
	raft_free(part->base);
	return 0;
}

/* --- the cluster */

struct cluster {
	struct raft_fixture fixture;
	struct raft_fsm machines[MEMBERS];
	size_t applied[MEMBERS];
};

static void require(int error)
{
	if (error) {
		fprintf(stderr, "libraft: %s\n", raft_strerror(error));
		exit(1);
	}
}

static void start(struct cluster *c)
{
	struct raft_configuration configuration;

	memset(c, 0, sizeof *c);
	require(raft_fixture_initialize(&c->fixture));
	for (unsigned i = 0; i < MEMBERS; i++) {
		c->machines[i] = (struct raft_fsm){.version = 1,
						   .data = &c->applied[i],
						   .apply = apply,
						   .snapshot = snapshot,
						   .restore = restore};
		require(raft_fixture_grow(&c->fixture, &c->machines[i]));
	}
	require(raft_fixture_configuration(&c->fixture, MEMBERS, &configuration));
	require(raft_fixture_bootstrap(&c->fixture, &configuration));
	raft_configuration_close(&configuration);
	require(raft_fixture_start(&c->fixture));
	for (unsigned i = 0; i < MEMBERS; i++) {
		raft_set_snapshot_threshold(raft_fixture_get(&c->fixture, i), SNAPSHOT_EVERY);
		raft_set_snapshot_trailing(raft_fixture_get(&c->fixture, i), SNAPSHOT_EVERY);
	}
	raft_fixture_elect(&c->fixture, 0);
}

static void applied_by_leader(struct raft_apply *request, int error, void *)
{
	require(error);
	free(request);
}

static void put(struct cluster *c)
{
	struct raft_buffer value = {.base = raft_malloc(VALUE_LENGTH), .len = VALUE_LENGTH};
	size_t count = c->applied[0] + 1;

	memset(value.base, 'v', value.len);
	require(raft_apply(raft_fixture_get(&c->fixture, 0), malloc(sizeof(struct raft_apply)),
			   &value, 1, applied_by_leader));
	for (unsigned i = 0; i < MEMBERS; i++)
		while (c->applied[i] < count)
			raft_fixture_step(&c->fixture);
}

/* --- the measurement */

static double cpu_us(void)
{
	struct timespec t;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
	return (double)t.tv_sec * 1e6 + (double)t.tv_nsec / 1e3;
}

static int by_value(const void *a, const void *b)
{
	const double x = *(const double *)a, y = *(const double *)b;

	return (x > y) - (x < y);
}

int main(void)
{
	double us[RUNS];
	struct cluster c;

	for (size_t run = 0; run < RUNS; run++) {
		start(&c);
		double before = cpu_us();
		for (size_t i = 0; i < PUTS; i++)
			put(&c);
		us[run] = (cpu_us() - before) / PUTS;
		raft_fixture_close(&c.fixture);
	}
	qsort(us, RUNS, sizeof *us, by_value);
	printf("libraft.put.all3 %.6g us\n", us[RUNS / 2]);
	return 0;
}
