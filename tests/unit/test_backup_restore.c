/* Restores from a backup, with their usual mistakes, on etcd 3.6 and under the invariant checker. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "../suite/assert_text.h"
#include "../suite/seed.h"
#include "commands/why/story/narrative.h"
#include "shell_help.h"
#include "sim/invariants/check.h"

#define PEER_URL "http://127.0.0.1:%u2380"
#define ALL_THREE "S1=http://127.0.0.1:12380,S2=http://127.0.0.1:22380,S3=http://127.0.0.1:32380"

/* As `say`, for a formatted command. */
static const char *run(struct shell *s, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static const char *run(struct shell *s, const char *format, ...)
{
	struct buf line = {0};
	va_list ap;

	va_start(ap, format);
	buf_vprintf(&line, format, ap);
	va_end(ap);
	const char *output = say(s, buf_str(&line));

	buf_free(&line);
	return output;
}

/* A cluster with the key `a`, and its backup b.db. */
static struct shell *backed_up(uint32_t members)
{
	struct shell *s = shell_with(members);

	say(s, "set etcd 3.6");
	say(s, "set check step");
	say(s, "put a 1");
	assert_contains(say(s, "snapshot save b.db"), "Server version 3.6");
	return s;
}

/* source: a file, and perhaps flags. */
static void restore_alone(struct shell *s, unsigned member, const char *source)
{
	size_t dir = s->w->dirs.n;

	run(s, "kill S%u", member);
	run(s, "etcdutl snapshot restore %s --data-dir=d%zu", source, dir);
	run(s, "start S%u --data-dir=d%zu", member, dir);
	assert_int_not_equal(s->w->dirs.v[dir].cluster, 0);
}

/* Restores a directory from which `start` then starts the member. */
static void prepare_one_of_three(struct shell *s, unsigned member, const char *source)
{
	run(s,
	    "etcdutl snapshot restore %s --data-dir=d%zu --name=S%u "
	    "--initial-advertise-peer-urls=" PEER_URL " --initial-cluster=" ALL_THREE,
	    source, s->w->dirs.n, member, member);
}

static void restore_as_one_of_three(struct shell *s, unsigned member, const char *source)
{
	size_t dir = s->w->dirs.n;

	run(s, "kill S%u", member);
	prepare_one_of_three(s, member, source);
	run(s, "start S%u", member);
	assert_int_not_equal(s->w->dirs.v[dir].cluster, 0);
}

static void restore_all(struct shell *s, const char *first, const char *second, const char *third)
{
	restore_as_one_of_three(s, 1, first);
	restore_as_one_of_three(s, 2, second);
	restore_as_one_of_three(s, 3, third);
	say(s, "wait 8");
}

static const char *add_member(struct shell *s, unsigned member, const char *flags)
{
	return run(s, "member add S%u --peer-urls=" PEER_URL " %s", member, member, flags);
}

static void finish(struct shell *s)
{
	assert_non_null(s->checker);
	assert_null(check_violation(s->checker));
	shell_free(s);
}

/* ---- growing ---- */

enum order { ADD_LAST, ADD_BEFORE_WIPE, ADD_FIRST, ADD_BEFORE_SIGTERM, ADD_AFTER_BOOT, ORDERS };

static void grow(struct shell *s, unsigned member, enum order order, bool as_learner)
{
	const char *flags = as_learner ? "--learner" : "";

	if (order == ADD_FIRST || order == ADD_BEFORE_SIGTERM)
		assert_contains(add_member(s, member, flags), " to cluster ");
	run(s, "kill S%u %s", member, order == ADD_BEFORE_SIGTERM ? "--term" : "");
	say(s, "wait 8");
	if (order == ADD_BEFORE_WIPE)
		assert_contains(add_member(s, member, flags), " to cluster ");
	run(s, "disk S%u --wipe", member);
	if (order == ADD_AFTER_BOOT) {
		run(s, "restart S%u", member);
		run(s, "kill S%u", member);
		run(s, "disk S%u --wipe", member);
	}
	if (order == ADD_LAST || order == ADD_AFTER_BOOT)
		assert_contains(add_member(s, member, flags), " to cluster ");
	assert_string_equal(run(s, "start S%u", member), "");
	say(s, "wait 14");
	if (as_learner)
		assert_contains(run(s, "member promote S%u", member), "promoted");
}

static void restore_and_grow(struct shell *s, unsigned first, enum order order, bool as_learner)
{
	say(s, "del a");
	restore_alone(s, first, "b.db");
	say(s, "wait 8");
	for (unsigned member = 1; member <= 3; member++)
		if (member != first)
			grow(s, member, order, as_learner);
	assert_int_equal(s->w->nmembers, 3);
	assert_int_equal(world_conf(s->w)->nvoters, 3);
	for (unsigned member = 1; member <= 3; member++)
		assert_string_equal(run(s, "get a --endpoints=S%u", member), "a\n1\n");
}

static void a_restored_member_grows_to_three(void **)
{
	for (enum order order = 0; order < ORDERS; order++)
		for (int as_learner = 0; as_learner < 2; as_learner++) {
			struct shell *s = backed_up(3);

			restore_and_grow(s, 1, order, as_learner);
			restore_and_grow(s, 2 + order % 2, order,
					 as_learner); /* a second disaster */
			finish(s);
		}
}

static void an_added_member_needs_a_wiped_disk(void **)
{
	struct shell *s = backed_up(3);

	restore_alone(s, 1, "b.db");
	say(s, "wait 8");
	assert_contains(add_member(s, 2, "--learner"), "Member 91bc3c398fb3c146 added");
	assert_contains(say(s, "member list"), "91bc3c398fb3c146, unstarted");
	say(s, "kill S2");
	assert_contains(say(s, "start S2"), "S2 still has the old cluster's data");
	finish(s);
}

static void a_member_that_was_added_and_removed_takes_no_place(void **)
{
	struct shell *s = backed_up(3);

	restore_alone(s, 1, "b.db");
	say(s, "wait 8");
	add_member(s, 2, "--learner");
	assert_contains(say(s, "member remove S2"), "removed from cluster");
	say(s, "kill S2");
	say(s, "restart S2");
	say(s, "wait 8");
	assert_string_equal(say(s, "put b 2 --endpoints=S2"), "OK\n");
	finish(s);
}

static void a_member_that_never_started_frees_its_number(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S2 S3");
	restore_alone(s, 1, "b.db");
	say(s, "wait 8");
	add_member(s, 2, "--learner");
	say(s, "member remove S2");
	assert_contains(add_member(s, 2, "--learner"), " to cluster ");
	assert_int_equal(s->w->nmembers, 3);
	assert_contains(say(s, "start S2"), "S2 still has the old cluster's data");
	say(s, "disk S2 --wipe");
	say(s, "start S2");
	say(s, "wait 3");
	assert_contains(say(s, "member promote S2"), "promoted");
	finish(s);
}

/* S1 leads the old cluster, and S3 follows it. */
static void a_process_that_ends_late_gives_up_its_place(void **)
{
	static const struct {
		unsigned member;
		const char *commands[3];
	} cases[] = {
	    {1, {"kill S1 --term"}},
	    {1, {"kill S1 --at=apply", "put z 1 --endpoints=S1"}},
	    {3, {"pause S3", "kill S3 --term", "resume S3"}},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct shell *s = backed_up(3);

		restore_alone(s, 2, "b.db");
		say(s, "wait 8");
		add_member(s, cases[i].member, "");
		for (size_t k = 0; k < 3 && cases[i].commands[k]; k++)
			say(s, cases[i].commands[k]);
		assert_int_equal(world_member(s->w, cases[i].member)->condition, MEMBER_UNSTARTED);
		say(s, "put x 1 --endpoints=S2");
		assert_lacks(say(s, "why"), "`restart S");
		finish(s);
	}
}

static void a_voter_of_the_restore_takes_no_place(void **)
{
	struct shell *s = backed_up(3);

	restore_as_one_of_three(s, 1, "b.db");
	say(s, "kill S2");
	say(s, "restart S2");
	say(s, "wait 8");
	assert_string_equal(say(s, "put b 2 --endpoints=S2"), "OK\n");
	finish(s);
}

static void wipe_and_restart(struct shell *s, unsigned member)
{
	run(s, "disk S%u --wipe", member);
	assert_string_equal(run(s, "restart S%u", member), "");
	say(s, "wait 1");
}

static void a_wiped_member_that_restarts_adds_no_member(void **)
{
	for (int was_wiped_before = 0; was_wiped_before < 2; was_wiped_before++) {
		struct shell *s = backed_up(3);

		say(s, "put late 1");
		say(s, "kill S1 S2 S3");
		if (was_wiped_before) {
			wipe_and_restart(s, 2);
			say(s, "kill S2");
		}
		restore_alone(s, 1, "b.db");
		wipe_and_restart(s, 2);
		assert_int_equal(s->w->nmembers, 3);
		assert_lacks(say(s, "show members"), "not started");
		assert_string_equal(say(s, "restart S3 --force-new-cluster"), "");
		say(s, "wait 3");
		assert_string_equal(say(s, "get late --endpoints=S3"), "late\n1\n");
		finish(s);
	}
}

static void a_removed_member_is_added_again_without_a_restore(void **)
{
	struct shell *s = backed_up(3);
	uint64_t old_id = world_member(s->w, 2)->id;

	say(s, "member remove S2");
	say(s, "wait 6");
	assert_contains(add_member(s, 2, ""), " to cluster ");
	assert_int_equal(world_member(s->w, 2)->condition, MEMBER_UNSTARTED);
	assert_int_not_equal(world_member(s->w, 2)->id, old_id);
	finish(s);
}

/* The new S4 applies the entry that added the removed S4. */
static void a_replayed_entry_adds_no_member(void **)
{
	struct shell *s = backed_up(3);

	add_member(s, 4, "");
	say(s, "start S4");
	say(s, "wait 6");
	say(s, "member remove S4");
	say(s, "wait 6");
	add_member(s, 4, "");
	say(s, "disk S4 --wipe");
	say(s, "start S4");
	say(s, "wait 3");
	assert_string_equal(say(s, "get a --endpoints=S4"), "a\n1\n");
	assert_int_equal(s->w->nmembers, 4);
	finish(s);
}

/* ---- two clusters ---- */

static void restores_with_the_same_flags_give_two_clusters(void **)
{
	struct shell *s = backed_up(3);

	say(s, "lease grant 10");
	say(s, "put /l x --lease=1");
	say(s, "snapshot save b.db");
	say(s, "kill S3");
	restore_alone(s, 1, "b.db");
	restore_alone(s, 2, "b.db");
	say(s, "wait 3");
	say(s, "lease keep-alive 1 --endpoints=S2 &");
	say(s, "wait 20");
	assert_string_equal(say(s, "get /l --endpoints=S2"), "/l\nx\n");
	assert_string_equal(say(s, "get /l --endpoints=S1"), "");
	assert_contains(say(s, "why"), "\nS1 and S2 run in separate clusters.\n");
	say(s, "kill S1");
	assert_lacks(say(s, "why"), "separate");
	finish(s);
}

/* Real members with equal IDs talk to each other, and the restored one panics. */
static void a_member_does_not_start_beside_old_peers_with_its_ids(void **)
{
	const char *source = "b.db --initial-cluster-token=etcd-cluster-1";
	struct shell *s = backed_up(3);

	say(s, "put a 2");
	say(s, "kill S1");
	prepare_one_of_three(s, 1, source);
	assert_contains(say(s, "start S1"), "S2 still runs in the old cluster");
	say(s, "kill S2");
	say(s, "pause S3");
	assert_contains(say(s, "start S1"), "S3 still runs in the old cluster");
	assert_int_equal(s->w->nclusters, 0);
	assert_int_equal(s->rejections, 0); /* a stored journal counts the failed start as a step */
	say(s, "kill S3");
	assert_string_equal(say(s, "start S1"), "");
	restore_as_one_of_three(s, 2, source);
	say(s, "wait 8");
	assert_string_equal(say(s, "get a --endpoints=S2"), "a\n1\n");
	finish(s);
}

/* The power failure leaves the old leader replicating to S3's ID, which a second restore gives S3 again. */
static void a_death_is_not_reported_across_a_restore(void **)
{
	struct shell *s = backed_up(3);

	restore_all(s, "b.db", "b.db", "b.db");
	const struct raft *leader = world_member(s->w, 2)->raft;
	uint64_t old_id = world_member(s->w, 3)->id;

	say(s, "kill S3 --power");
	restore_alone(s, 3,
		      "b.db --name=S3 --initial-advertise-peer-urls=http://127.0.0.1:32380 "
		      "--initial-cluster=S3=http://127.0.0.1:32380");
	assert_int_equal(world_member(s->w, 3)->id, old_id);
	say(s, "kill S3");
	assert_int_equal(raft_nprogress(leader), 3);
	for (size_t i = 0; i < 3; i++)
		assert_int_equal(raft_progress(leader, i).state, PROGRESS_REPLICATE);
	finish(s);
}

static void an_entry_is_judged_by_its_own_log(void **)
{
	struct shell *s = backed_up(3);

	restore_alone(s, 3, "b.db");
	say(s, "wait 8");
	say(s, "kill S3 S2");
	say(s, "put c 1 --endpoints=S1");
	const char *answer = say(s, "why");

	assert_contains(answer, "(1 of 3 members, quorum 2) and may still be committed");
	assert_contains(answer, "`restart S2");
	say(s, "restart S2");
	say(s, "wait 3");
	assert_string_equal(say(s, "get c --endpoints=S1"), "c\n1\n");
	finish(s);
}

/* ---- different databases ---- */

static void assert_known_damage(struct shell *s)
{
	assert_lacks(say(s, "why"), "backup");
	assert_contains(say(s, "check"), "known damage: ");
	finish(s);
}

static struct shell *with_another_backup_on_s2(void)
{
	struct shell *s = backed_up(3);

	say(s, "put b 2");
	say(s, "snapshot save c.db");
	restore_all(s, "b.db", "c.db", "b.db");
	return s;
}

static void another_database_is_known_damage(void **)
{
	struct shell *s = with_another_backup_on_s2();

	assert_contains(say(s, "check"), "S2 is at revision 3");
	say(s, "member remove S2");
	assert_known_damage(s);

	s = backed_up(3);
	restore_all(s, "b.db --bump-revision=1000 --mark-compacted", "b.db", "b.db");
	assert_known_damage(s);

	s = backed_up(3);
	say(s, "lease grant 100");
	say(s, "user add u:p");
	say(s, "snapshot save c.db");
	restore_all(s, "b.db", "c.db", "b.db");
	say(s, "put x 1 --lease=1");
	assert_known_damage(s);
}

static void a_snapshot_spreads_the_damage(void **)
{
	struct shell *s = with_another_backup_on_s2();

	assert_int_equal(world_leader(s->w), 2);
	add_member(s, 4, "");
	say(s, "start S4");
	say(s, "wait 3");
	assert_string_equal(say(s, "get b --endpoints=S4"), "b\n2\n");
	assert_known_damage(s);
}

static void one_database_is_no_damage(void **)
{
	struct shell *s = backed_up(3);
	const char *source = "b.db --bump-revision=1000 --mark-compacted";

	restore_all(s, source, source, source);
	assert_contains(say(s, "check"), "all rules hold");
	for (unsigned member = 1; member <= 3; member++)
		assert_false(server_has_bad_store(world_member(s->w, member)));
	finish(s);
}

static void the_other_members_are_still_checked(void **)
{
	struct shell *s = with_another_backup_on_s2();

	say(s, "bug apply-twice");
	say(s, "put x 1");
	say(s, "put y 1");
	say(s, "kill S3");
	say(s, "restart S3");
	const struct violation *v = check_violation(s->checker);

	assert_non_null(v);
	assert_string_equal(v->rule, "Applied Never Goes Back");
	assert_contains(v->text, "S3");
	shell_free(s);
}

/* ---- advice ---- */

static void a_wiped_member_that_panics_is_not_to_be_restarted(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S3");
	say(s, "disk S3 --wipe");
	say(s, "restart S3 --initial-cluster-state=existing");
	say(s, "wait 3");
	assert_contains(say(s, "why"), "S3 exited by itself");
	say(s, "kill S2");
	say(s, "put x 1");
	assert_contains(say(s, "why"), "`restart S2`");
	finish(s);
}

static void a_replaced_cluster_is_not_to_be_restarted(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S2 S3");
	restore_alone(s, 1, "b.db");
	say(s, "wait 8");
	say(s, "kill S1");
	say(s, "put x 1");
	assert_contains(say(s, "why"), "`restart S1`");
	finish(s);
}

static void a_member_that_is_added_too_early_needs_only_a_wait(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S1 S2 S3");
	restore_alone(s, 1, "b.db");
	say(s, "wait 5");
	add_member(s, 2, "");
	say(s, "disk S2 --wipe");
	say(s, "start S2");
	assert_contains(add_member(s, 3, ""), "not enough started members");
	assert_contains(say(s, "why"), "After `wait 14`, repeat the command.");
	say(s, "wait 10");
	assert_contains(add_member(s, 3, ""), "unhealthy cluster");
	const char *answer = say(s, "why");

	assert_contains(answer, "After `wait 6`, repeat the command.");
	assert_lacks(answer, "In force");
	assert_lacks(answer, "member remove");
	say(s, "wait 6");
	assert_contains(add_member(s, 3, ""), " to cluster ");
	assert_lacks(say(s, "why"), "member remove");
	finish(s);
}

static void a_wait_is_not_advised_under_a_fault(void **)
{
	struct shell *s = backed_up(1);

	add_member(s, 2, "");
	say(s, "start S2");
	say(s, "wait 8");
	say(s, "pause S2");
	assert_contains(add_member(s, 3, ""), "unhealthy cluster");
	assert_contains(say(s, "why"), "Next: Undo the faults with `resume S2`.");
	finish(s);
}

static void an_old_process_at_an_added_url_is_no_remedy(void **)
{
	struct shell *s = backed_up(3);

	restore_alone(s, 1, "b.db");
	say(s, "wait 8");
	add_member(s, 2, "");
	assert_contains(add_member(s, 3, ""), "not enough started members");
	assert_lacks(say(s, "why"), "`wait 6`");
	say(s, "pause S2");
	say(s, "put x 1 --endpoints=S1");
	assert_lacks(say(s, "why"), "resume S2");
	finish(s);
}

static void a_restored_directory_is_to_be_started(void **)
{
	struct shell *s = backed_up(3);

	say(s, "put b 2");
	say(s, "kill S1 S2 S3");
	for (int attempt = 0; attempt < 2; attempt++) /* the first is never used */
		for (unsigned member = 1; member <= 3; member++)
			prepare_one_of_three(s, member, "b.db");
	say(s, "start S1");
	say(s, "put q 1");
	assert_contains(say(s, "why"), "with `start S2`, `start S3`.");
	say(s, "restart S2");
	say(s, "wait 8");
	say(s, "put q 1");
	assert_contains(say(s, "why"), "with `start S3`.");
	say(s, "start S3");
	say(s, "wait 8");
	assert_string_equal(say(s, "put q 1"), "OK\n");
	assert_string_equal(say(s, "get b"), "");
	say(s, "kill S3");
	say(s, "put q 2 --endpoints=S1");
	assert_contains(say(s, "why"), "`restart S3`");
	finish(s);
}

/* Starting such a directory would split the cluster, or discard what was written after the backup. */
static void a_restore_that_has_not_begun_is_not_advised(void **)
{
	static const char *const killed[] = {"S2 S3", "S1 S2 S3"};

	for (size_t i = 0; i < sizeof killed / sizeof *killed; i++) {
		struct shell *s = backed_up(3);

		prepare_one_of_three(s, 2, "b.db");
		run(s, "kill %s", killed[i]);
		say(s, "put q 1");
		const char *answer = say(s, "why");

		assert_contains(answer, "S2 S3` and `wait 3`");
		assert_lacks(answer, "`start");
		finish(s);
	}
}

static void a_restore_and_start_both_name_the_data_dir(void **)
{
	static const char *const names[] = {"",
					    "--name=m1 --initial-cluster=m1=http://localhost:2380"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		struct shell *s = backed_up(3);
		struct buf story = {0};

		say(s, "del a");
		say(s, "kill S1 S2 S3");
		run(s, "etcdutl snapshot restore b.db --data-dir /var/lib/new %s", names[i]);
		narrative_put(&story, s, &(struct narrative_display){0});
		assert_contains(buf_str(&story), "`start` a stopped member with --data-dir");
		buf_free(&story);
		assert_contains(say(s, "start S1"),
				"`start S1 --data-dir=DIR` uses a restored snapshot");
		assert_string_equal(say(s, "start S1 --data-dir=/var/lib/new"), "");
		assert_string_equal(say(s, "get a"), "a\n1\n");
		finish(s);
	}
}

/* Starting from it would lose `new`. */
static void a_spare_directory_is_not_advised(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S1 S2 S3");
	say(s, "etcdutl snapshot restore b.db --data-dir=spare");
	restore_alone(s, 1, "b.db");
	say(s, "wait 3");
	say(s, "put new 1");
	say(s, "kill S1");
	const char *error = say(s, "start S1");

	assert_contains(error, "`restart S1` uses its own data");
	assert_lacks(error, "spare");
	assert_lacks(say(s, "timeout S1"), "--data-dir");
	say(s, "restart S1");
	assert_string_equal(say(s, "get new"), "new\n1\n");
	finish(s);
}

static void a_member_that_was_not_restored_is_to_be_added(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kill S1 S2 S3");
	restore_alone(s, 1, "b.db");
	assert_contains(say(s, "start S2"),
			"`member add`; `restart S2` starts it in the old cluster");
	say(s, "disk S2 --wipe");
	assert_contains(say(s, "start S2"), "`member add`; `restart S2` starts it without data");
	wipe_and_restart(s, 2);
	say(s, "kill S2");
	assert_contains(say(s, "start S2"), "`member add`");
	say(s, "wait 8");
	assert_contains(add_member(s, 2, ""), " to cluster ");
	assert_contains(say(s, "start S2"), "`disk S2 --wipe`");
	say(s, "disk S2 --wipe");
	say(s, "start S2");
	say(s, "wait 8");
	assert_string_equal(say(s, "get a --endpoints=S2"), "a\n1\n");
	assert_int_equal(s->w->nmembers, 3);
	finish(s);
}

static void restart_is_still_advised_beside_a_test_restore(void **)
{
	struct shell *s = backed_up(3);

	say(s, "put late 1");
	run(s,
	    "etcdutl snapshot restore b.db --name=S4 --initial-cluster=S4=" PEER_URL
	    " --initial-advertise-peer-urls=" PEER_URL,
	    4u, 4u);
	assert_string_equal(say(s, "start S4"), "");
	say(s, "kill S2");
	assert_contains(say(s, "start S2"), "`restart S2` starts it in the old cluster");
	say(s, "restart S2");
	assert_string_equal(say(s, "get late --endpoints=S2"), "late\n1\n");
	finish(s);
}

/* ---- Kubernetes ---- */

static const char stale_note[] = "from before a restore";

static void restart_components(struct shell *s, const char *names)
{
	assert_string_equal(run(s, "kill %s", names), "");
	assert_string_equal(run(s, "restart %s", names), "");
	say(s, "wait 20");
}

/* Types the commands of the note until `why` has none.  Returns the number of restarts. */
static unsigned follow_stale_notes(struct shell *s)
{
	enum { MOST = 10 };
	unsigned count = 0;

	for (const char *note; (note = strstr(say(s, "why"), "note: type ")); count++) {
		char kill[64], restart[64];

		assert_true(count < MOST);
		assert_int_equal(sscanf(note, "note: type `%63[^`]` and `%63[^`]`", kill, restart),
				 2);
		assert_string_equal(say(s, kill), "");
		assert_string_equal(say(s, restart), "");
	}
	return count;
}

static void a_cache_is_stale_until_it_lists_again(void **)
{
	struct shell *s = backed_up(1);

	say(s, "kube on --nodes=1");
	say(s, "kubectl create deployment blue --image=nginx");
	say(s, "wait 5");
	say(s, "snapshot save b.db");
	say(s, "kubectl delete deployment blue");
	say(s, "wait 10");
	restore_alone(s, 1, "b.db");
	say(s, "wait 60");
	assert_lacks(say(s, "kubectl get deployments"), "blue");
	assert_contains(say(s, "why"), "apiserver-1 caches pods from before a restore");
	assert_true(follow_stale_notes(s) > 1);
	say(s, "wait 20");
	assert_contains(say(s, "kubectl get deployments"), "blue");
	assert_lacks(say(s, "why"), stale_note);
	say(s, "kill S1");
	say(s, "restart S1 --force-new-cluster");
	say(s, "wait 10");
	assert_lacks(say(s, "why"), " caches ");
	finish(s);
}

static void the_first_wrong_list_has_a_warning(void **)
{
	for (int bumps = 0; bumps < 2; bumps++) {
		struct shell *s = backed_up(3);

		say(s, "kube on");
		say(s, "kubectl create deployment web --image=w");
		say(s, "wait 5");
		say(s, "snapshot save b.db");
		say(s, "kubectl delete deployment web");
		say(s, "wait 30");
		say(s, "kill S1 S2 S3");
		restore_alone(s, 1, bumps ? "b.db --bump-revision=1000 --mark-compacted" : "b.db");
		bool is_listed = strstr(say(s, "kubectl get deploy"), "web");

		assert_true(bumps || !is_listed);
		assert_int_equal(follow_stale_notes(s) == 0, bumps);
		say(s, "wait 20");
		assert_contains(say(s, "kubectl get deploy"), "web");
		finish(s);
	}
}

/* The crash takes the store back by its open batch, but the WAL has those writes. */
static void a_restore_that_loses_no_write_leaves_no_stale_cache(void **)
{
	struct shell *s = backed_up(1);

	say(s, "set backend-batch-interval 100ms");
	say(s, "kube on --nodes=1");
	say(s, "snapshot save b.db");
	restore_alone(s, 1, "b.db");
	say(s, "kubectl get pods");
	assert_lacks(say(s, "why"), stale_note);
	say(s, "wait 5");
	say(s, "kubectl create configmap x");
	int64_t revision = world_member(s->w, 1)->store.current_rev;

	say(s, "kill S1");
	assert_true(world_member(s->w, 1)->store.current_rev < revision);
	assert_lacks(say(s, "why"), stale_note);
	finish(s);
}

static void why_names_a_component_that_an_outage_has_ended(void **)
{
	struct shell *s = backed_up(3);

	say(s, "kube on");
	say(s, "kill S1 S2");
	say(s, "wait 60");
	say(s, "restart S1 S2");
	say(s, "kubectl create deployment web --image=w");
	say(s, "wait 30");
	assert_contains(say(s, "kubectl get deploy"), "0/1");
	assert_contains(say(s, "why"), "type `restart controller-manager`.");
	say(s, "restart controller-manager");
	say(s, "wait 30");
	assert_contains(say(s, "kubectl get deploy"), "1/1");
	assert_contains(say(s, "why"), "nothing is held up");
	say(s, "kill scheduler-2");
	assert_contains(say(s, "why"), "No scheduler leads");
	finish(s);
}

static void a_cache_is_stale_when_a_new_cluster_has_lost_data(void **)
{
	for (int wipes = 0; wipes < 2; wipes++) {
		struct shell *s = backed_up(3);

		say(s, "kube on --nodes=1");
		say(s, "partition S3");
		say(s, "kubectl create deployment blue --image=nginx");
		say(s, "wait 30");
		say(s, "kill S1 S2 S3");
		say(s, "heal");
		for (unsigned member = 1; wipes && member <= 3; member++)
			run(s, "disk S%u --wipe", member);
		say(s, wipes ? "restart S1 S2 S3" : "restart S3 --force-new-cluster");
		say(s, "wait 12");
		assert_contains(say(s, "why"),
				"apiserver-1 caches pods from before etcd lost data");
		follow_stale_notes(s);
		say(s, "wait 20");
		assert_lacks(say(s, "why"), " caches ");
		finish(s);
	}
}

static void an_informer_stays_stale_when_only_its_server_restarts(void **)
{
	struct shell *s = backed_up(1);

	say(s, "kube on --nodes=1");
	say(s, "snapshot save b.db");
	say(s, "wait 60");
	say(s, "kubectl run late --image=x");
	say(s, "wait 5");
	restore_alone(s, 1, "b.db");
	say(s, "wait 5");
	restart_components(s, "apiserver");
	const char *answer = say(s, "why");

	assert_contains(answer, stale_note);
	assert_lacks(answer, "apiserver-1 caches");
	finish(s);
}

static void a_cache_is_stale_only_if_its_server_uses_the_restored_cluster(void **)
{
	for (int stays = 0; stays < 2; stays++) {
		struct shell *s = backed_up(3);

		if (stays)
			say(s, "set endpoint S1");
		say(s, "kube on --nodes=1");
		say(s, "snapshot save b.db");
		say(s, "wait 20");
		restore_alone(s, 3, "b.db");
		say(s, "wait 60");
		assert_int_equal(strstr(say(s, "why"), stale_note) == NULL, stays);
		finish(s);
	}
}

/* ---- random sessions ---- */

static void make_random_move(struct shell *s, struct prng *prng)
{
	unsigned member = 1 + (unsigned)prng_below(prng, 3);
	const char *file = prng_below(prng, 4) ? "b.db" : "c.db";

	switch (prng_below(prng, 9)) {
	case 0:
		restore_alone(s, member, file);
		break;
	case 1:
	case 2:
	case 3:
		run(s, "kill S%u", member);
		prepare_one_of_three(s, member, file);
		run(s, "start S%u", member); /* rejected if an old peer with its IDs runs */
		break;
	case 4:
		run(s, "%s S%u", prng_below(prng, 2) ? "kill" : "restart", member);
		break;
	case 5:
		add_member(s, member, "");
		run(s, "kill S%u", member);
		run(s, "disk S%u --wipe", member);
		run(s, "start S%u", member);
		break;
	case 6:
		run(s, "lease keep-alive 1 --endpoints=S%u &", member);
		break;
	default:
		run(s, "put k v --endpoints=S%u", member);
		say(s, "why");
	}
	run(s, "wait %u", 1 + (unsigned)prng_below(prng, 6));
}

static void random_partial_restores_raise_no_alarm(void **)
{
	enum { SEEDS = 40, MOVES = 10 };

	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct shell *s = backed_up(3);
		struct prng prng = {test_seed(seed)};

		say(s, "lease grant 10");
		say(s, "snapshot save b.db");
		say(s, "put b 2 --lease=1");
		say(s, "snapshot save c.db");
		say(s, "watch a z &");
		for (int i = 0; i < MOVES; i++)
			make_random_move(s, &prng);
		if (check_violation(s->checker))
			fail_msg("seed %u: %s", (unsigned)seed, check_violation(s->checker)->text);
		finish(s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_restored_member_grows_to_three),
	    cmocka_unit_test(an_added_member_needs_a_wiped_disk),
	    cmocka_unit_test(a_member_that_was_added_and_removed_takes_no_place),
	    cmocka_unit_test(a_member_that_never_started_frees_its_number),
	    cmocka_unit_test(a_process_that_ends_late_gives_up_its_place),
	    cmocka_unit_test(a_voter_of_the_restore_takes_no_place),
	    cmocka_unit_test(a_wiped_member_that_restarts_adds_no_member),
	    cmocka_unit_test(a_removed_member_is_added_again_without_a_restore),
	    cmocka_unit_test(a_replayed_entry_adds_no_member),
	    cmocka_unit_test(restores_with_the_same_flags_give_two_clusters),
	    cmocka_unit_test(a_member_does_not_start_beside_old_peers_with_its_ids),
	    cmocka_unit_test(a_death_is_not_reported_across_a_restore),
	    cmocka_unit_test(an_entry_is_judged_by_its_own_log),
	    cmocka_unit_test(another_database_is_known_damage),
	    cmocka_unit_test(a_snapshot_spreads_the_damage),
	    cmocka_unit_test(one_database_is_no_damage),
	    cmocka_unit_test(the_other_members_are_still_checked),
	    cmocka_unit_test(a_wiped_member_that_panics_is_not_to_be_restarted),
	    cmocka_unit_test(a_replaced_cluster_is_not_to_be_restarted),
	    cmocka_unit_test(a_member_that_is_added_too_early_needs_only_a_wait),
	    cmocka_unit_test(a_wait_is_not_advised_under_a_fault),
	    cmocka_unit_test(an_old_process_at_an_added_url_is_no_remedy),
	    cmocka_unit_test(a_restored_directory_is_to_be_started),
	    cmocka_unit_test(a_restore_that_has_not_begun_is_not_advised),
	    cmocka_unit_test(a_restore_and_start_both_name_the_data_dir),
	    cmocka_unit_test(a_spare_directory_is_not_advised),
	    cmocka_unit_test(a_member_that_was_not_restored_is_to_be_added),
	    cmocka_unit_test(restart_is_still_advised_beside_a_test_restore),
	    cmocka_unit_test(a_cache_is_stale_until_it_lists_again),
	    cmocka_unit_test(the_first_wrong_list_has_a_warning),
	    cmocka_unit_test(a_restore_that_loses_no_write_leaves_no_stale_cache),
	    cmocka_unit_test(why_names_a_component_that_an_outage_has_ended),
	    cmocka_unit_test(a_cache_is_stale_when_a_new_cluster_has_lost_data),
	    cmocka_unit_test(an_informer_stays_stale_when_only_its_server_restarts),
	    cmocka_unit_test(a_cache_is_stale_only_if_its_server_uses_the_restored_cluster),
	    cmocka_unit_test(random_partial_restores_raise_no_alarm),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
