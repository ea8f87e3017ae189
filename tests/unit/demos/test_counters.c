/* After every step of every demo the counters are those that its story needs (counters.tsv). */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "demo.h"
#include "kube/components/view.h"
#include "kube/object/object.h"
#include "sim/endpoints/kine/kine.h"

enum {
	T,
	TERM,
	LEADER,
	LOG,
	COMMITTED,
	REVISION,
	EVENTS,
	SEEN,
	EVENTS2,
	REVISION3,
	PODS,
	BOUND,
	RUNNING,
	LEADING,
	KUBE_EVENTS,
	WATCHES,
	COMPACTED,
	COLUMNS
};

/* The first ones are words of `show counters`, the others are looked up in the world. */
static const char *const column_names[COLUMNS] = {
    "t",	  "term",
    "leader",	  "log",
    "committed",  "revision",
    "events",	  "seen",
    "w2 events",  "S3 revision",
    "Pods",	  "Pods with a node",
    "containers", "leading programs",
    "Events",	  "watches of etcd",
    "compacted",
};

struct line {
	int demo, step;
	char cell[COLUMNS][16];
};

static struct line lines[512];
static size_t nlines;

static int read_table(void **)
{
	char text[256];
	FILE *f = fopen("tests/unit/demos/counters.tsv", "r");

	if (!f)
		return -1;
	while (fgets(text, sizeof text, f)) {
		struct line *l = &lines[nlines];
		char *save = NULL;

		if (*text == '#')
			continue;
		l->demo = atoi(strtok_r(text, "\t\n", &save));
		l->step = atoi(strtok_r(NULL, "\t\n", &save));
		for (int c = 0; c < COLUMNS; c++) {
			const char *word = strtok_r(NULL, "\t\n", &save);

			if (!word && c < PODS)
				return -1;
			snprintf(l->cell[c], sizeof l->cell[c], "%s", word ? word : "-");
		}
		nlines++;
	}
	fclose(f);
	return nlines > 0 ? 0 : -1;
}

/* What `show counters` prints, asked of a copy, so that the demo does not notice. */
static void show_counters(const struct demo_rig *d, struct buf *out)
{
	struct shell *s = shell_copy(player_mutable_shell(d->player));
	const char *command = "show counters";
	struct buf err = {0};
	const struct bytes text = {.p = command, .n = strlen(command)};

	buf_clear(&s->out);
	s->w->cfg.stepping = false;
	assert_int_equal(shell_begin(s, text, &err), SHELL_OK);
	while (shell_busy(s))
		shell_step(s);
	/* below lines of a request that was left open, if any */
	const char *from = strstr(buf_str(&s->out), "t ");
	buf_clear(out);
	buf_puts(out, from ? from : "");
	shell_free(s);
	buf_free(&err);
}

/* The word behind NAME in a line like "t 0.000 term 1 leader S1". */
static void word_after(const char *text, const char *name, char word[16])
{
	char copy[256], *save = NULL;

	snprintf(copy, sizeof copy, "%s", text);
	*word = '\0';
	for (char *w = strtok_r(copy, " \n", &save); w; w = strtok_r(NULL, " \n", &save)) {
		char *value = strtok_r(NULL, " \n", &save);

		if (strcmp(w, name) == 0 && value)
			snprintf(word, 16, "%s", value);
	}
}

/* The objects of a range that have a field. */
static int count_objects(const struct world *w, const char *from, const char *to, const char *field)
{
	struct row_list found = {0};
	int n = 0;

	mvcc_range(&world_member(w, 1)->store, (struct key_range){bytes_of(from), bytes_of(to)}, 0,
		   0, &found);
	for (size_t i = 0; i < found.rows.n; i++) {
		cJSON *object = object_decode(row_value(found.rows.v[i]), 0, NULL);
		n += *tree_text(object, field) != 0;
		cJSON_Delete(object);
	}
	vec_free(&found.rows);
	return n;
}

static int count_in_kubernetes(const struct world *w, int column)
{
	struct kube_actor_view actor;
	struct kube_node_view node;
	int n = 0;

	if (column == PODS || column == BOUND)
		return count_objects(w, "/registry/pods/", "/registry/pods0",
				     column == PODS ? "kind" : "spec.nodeName");
	if (column == COMPACTED)
		return (int)world_member(w, 1)->store.compact_rev;
	for (size_t i = 0; column == WATCHES && i < w->watches.n; i++)
		n += !w->watches.v[i].gone;
	if (column == KUBE_EVENTS)
		return count_objects(w, "/registry/events/", "/registry/events0", "kind");
	for (size_t i = 0; column == LEADING && kube_actor_at(w, i, &actor); i++)
		n += actor.leads;
	for (size_t i = 0; column == RUNNING && kube_node_at(w, i, &node); i++)
		for (size_t k = 0; k < node.nsandboxes; k++)
			n += node.sandboxes[k].state == KUBE_RUNNING;
	return n;
}

static void look_up(const struct world *w, int column, char word[16])
{
	long long n = -1;

	if (column >= PODS)
		n = count_in_kubernetes(w, column);
	else if (column == REVISION3)
		n = world_member(w, 3)->store.current_rev;
	else if (column == SEEN && world_watch(w, 1))
		n = world_watch(w, 1)->seen;
	else if (column == EVENTS2 && world_watch(w, 2))
		n = (long long)world_watch(w, 2)->nevents;
	snprintf(word, 16, "%lld", n);
}

static size_t compare(const struct demo_rig *d, const struct line *l)
{
	struct buf text = {0};
	size_t wrong = 0;

	show_counters(d, &text);
	for (int c = 0; c < COLUMNS; c++) {
		char word[16];

		if (strcmp(l->cell[c], "-") == 0)
			continue;
		if (c == REVISION && player_world(d->player)->sole_endpoint)
			snprintf(word, sizeof word, "%lld",
				 (long long)kine_last_id(player_world(d->player)));
		else if (c < SEEN)
			word_after(buf_str(&text), column_names[c], word);
		else
			look_up(player_world(d->player), c, word);
		if (strcmp(word, l->cell[c]) == 0)
			continue;
		print_error("demo %d step %d: %s is %s, its story needs %s\n", l->demo, l->step,
			    column_names[c], word, l->cell[c]);
		wrong++;
	}
	buf_free(&text);
	return wrong;
}

static void check_demo(int number)
{
	struct demo_rig d;
	size_t steps = 0, wrong = 0;

	demo_open(&d, number);
	for (size_t i = 0; i < nlines; i++) {
		if (lines[i].demo != number)
			continue;
		if (!player_step(d.player))
			fail_msg("demo %d ends before step %d", number, lines[i].step);
		assert_int_equal(player_step_number(d.player), lines[i].step);
		wrong += compare(&d, &lines[i]);
		steps++;
	}
	assert_int_equal(player_steps(d.player), steps);
	assert_int_equal(wrong, 0);
	demo_close(&d);
}

#define DEMO(n, name)                                                                              \
	static void name(void **state)                                                             \
	{                                                                                          \
		(void)state;                                                                       \
		check_demo(n);                                                                     \
	}

DEMO(1, one_put_moves_the_log_before_the_commit_before_the_revision)
DEMO(2, every_change_is_a_revision_and_reads_are_none)
DEMO(3, a_compaction_takes_an_entry_and_no_revision)
DEMO(4, a_resumed_watch_misses_nothing_until_it_is_compacted)
DEMO(5, a_failed_compare_takes_an_entry_and_no_revision)
DEMO(6, a_lease_that_ends_deletes_its_keys_in_one_revision)
DEMO(7, reads_move_nothing)
DEMO(8, an_election_moves_the_term_and_the_log_but_not_the_revision)
DEMO(9, a_write_that_failed_is_there_when_a_majority_is_back)
DEMO(10, no_space_needs_three_steps)
DEMO(11, a_snapshot_brings_a_follower_from_2_to_12)
DEMO(12, a_learner_counts_for_nothing_until_it_is_promoted)
DEMO(13, pods_are_created_then_bound_then_run)
DEMO(14, a_409_takes_no_entry_and_a_silent_retry_takes_two)
DEMO(15, two_schedulers_lead_for_a_while)
DEMO(16, containers_run_on_without_a_majority)
DEMO(17, a_token_refuses_the_old_holder)
DEMO(18, a_follower_answers_after_it_has_applied)
DEMO(19, a_write_on_a_majority_survives_its_leader)
DEMO(20, of_two_leaders_one_commits)
DEMO(21, a_checkpoint_shortens_what_a_new_leader_gives)
DEMO(22, a_restore_goes_back_to_the_backup)
DEMO(23, restarted_programs_finish_what_was_begun)
DEMO(24, a_silent_node_runs_a_fourth_container)
DEMO(25, the_api_server_compacts_between_30_and_75)
DEMO(26, events_expire_and_their_pod_stays)
DEMO(27, encryption_needs_a_new_revision)
DEMO(28, a_pod_stays_until_the_alarm_ends)
DEMO(29, a_hundred_informers_need_15_watches_of_etcd)
DEMO(30, the_wal_restores_what_the_database_lost)
DEMO(31, a_commit_waits_for_the_faster_follower)
DEMO(32, reads_through_a_proxy_move_nothing)
DEMO(33, pods_run_without_the_etcd_for_events)
DEMO(34, a_pod_runs_on_kine)
DEMO(35, a_lost_pod_runs_until_the_revision_is_bumped)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(one_put_moves_the_log_before_the_commit_before_the_revision),
	    cmocka_unit_test(every_change_is_a_revision_and_reads_are_none),
	    cmocka_unit_test(a_compaction_takes_an_entry_and_no_revision),
	    cmocka_unit_test(a_resumed_watch_misses_nothing_until_it_is_compacted),
	    cmocka_unit_test(a_failed_compare_takes_an_entry_and_no_revision),
	    cmocka_unit_test(a_lease_that_ends_deletes_its_keys_in_one_revision),
	    cmocka_unit_test(reads_move_nothing),
	    cmocka_unit_test(an_election_moves_the_term_and_the_log_but_not_the_revision),
	    cmocka_unit_test(a_write_that_failed_is_there_when_a_majority_is_back),
	    cmocka_unit_test(no_space_needs_three_steps),
	    cmocka_unit_test(a_snapshot_brings_a_follower_from_2_to_12),
	    cmocka_unit_test(a_learner_counts_for_nothing_until_it_is_promoted),
	    cmocka_unit_test(pods_are_created_then_bound_then_run),
	    cmocka_unit_test(a_409_takes_no_entry_and_a_silent_retry_takes_two),
	    cmocka_unit_test(two_schedulers_lead_for_a_while),
	    cmocka_unit_test(containers_run_on_without_a_majority),
	    cmocka_unit_test(a_token_refuses_the_old_holder),
	    cmocka_unit_test(a_follower_answers_after_it_has_applied),
	    cmocka_unit_test(a_write_on_a_majority_survives_its_leader),
	    cmocka_unit_test(of_two_leaders_one_commits),
	    cmocka_unit_test(a_checkpoint_shortens_what_a_new_leader_gives),
	    cmocka_unit_test(a_restore_goes_back_to_the_backup),
	    cmocka_unit_test(restarted_programs_finish_what_was_begun),
	    cmocka_unit_test(a_silent_node_runs_a_fourth_container),
	    cmocka_unit_test(the_api_server_compacts_between_30_and_75),
	    cmocka_unit_test(events_expire_and_their_pod_stays),
	    cmocka_unit_test(encryption_needs_a_new_revision),
	    cmocka_unit_test(a_pod_stays_until_the_alarm_ends),
	    cmocka_unit_test(a_hundred_informers_need_15_watches_of_etcd),
	    cmocka_unit_test(the_wal_restores_what_the_database_lost),
	    cmocka_unit_test(a_commit_waits_for_the_faster_follower),
	    cmocka_unit_test(reads_through_a_proxy_move_nothing),
	    cmocka_unit_test(pods_run_without_the_etcd_for_events),
	    cmocka_unit_test(a_pod_runs_on_kine),
	    cmocka_unit_test(a_lost_pod_runs_until_the_revision_is_bumped),
	};
	return cmocka_run_group_tests(tests, read_table, NULL);
}
