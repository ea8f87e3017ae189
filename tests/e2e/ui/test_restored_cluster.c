/* What the backup's bar, STORY and the title of MEMBERS say around a restore, on etcd 3.6. */
#include "support.h"

#include "tui/panes/story/commentary.h"

#define RESTORE(n)                                                                                 \
	"kill S" #n "; etcdutl snapshot restore b.db --name=S" #n " --data-dir=d" #n               \
	" --initial-advertise-peer-urls=http://127.0.0.1:" #n "2380 --initial-cluster="            \
	"S1=http://127.0.0.1:12380,S2=http://127.0.0.1:22380,S3=http://127.0.0.1:32380; start "    \
	"S" #n "; wait 8; "
#define RESTORE_S1_ALONE                                                                           \
	"kill S1; etcdutl snapshot restore b.db --data-dir=d; start S1 --data-dir=d; wait 8; "
#define ADD_S2 "member add S2 --peer-urls=http://127.0.0.1:22380; "

struct expectation {
	const char *commands, *shown, *absent; /* `absent` may be NULL */
};

static void expect_each(const struct expectation *cases, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type_each(&r, "new --etcd=3.6; put a 1; snapshot save b.db");
		rig_type_each(&r, cases[i].commands);
		rig_draw(&r, 200, 55);
		commentary_put(&r.s, &r.picture); /* STORY once more, without line breaks */
		const char *screen = buf_str(&r.picture);

		assert_contains(screen, cases[i].shown);
		if (cases[i].absent)
			assert_lacks(screen, cases[i].absent);
		rig_close(&r);
	}
}

static void the_bar_is_true_of_the_shown_store(void **)
{
	static const struct expectation cases[] = {
	    {"del a", "not in it: deletion of a", NULL},
	    {"put a 2; put b 2", "not in it: update of a, b", NULL},
	    {"del a; " RESTORE_S1_ALONE, "LOST: deletion of a", NULL},
	    {"del a; put a 2; " RESTORE_S1_ALONE, "LOST: update of a", NULL},
	    {"put b 2; " RESTORE(1) RESTORE(2), "LOST: b", NULL},
	    {"put b 2; " RESTORE(3), "not in it: b", "LOST"},
	    /* The old cluster accepts a write between the two restores. */
	    {RESTORE(1) "put b 2; " RESTORE(2), "LOST: b", NULL},
	    /* The backup's revision is above that of its last row. */
	    {"put b 2; del b; put c 3; del c; compact 6; snapshot save b.db; " RESTORE_S1_ALONE,
	     "up to revision 6", "LOST"},
	    /* A backup of the old cluster is none of the restored one. */
	    {"put b 2; " RESTORE_S1_ALONE "snapshot save c.db --endpoints=S2; get a", "LOST: b",
	     NULL},
	};

	expect_each(cases, sizeof cases / sizeof *cases);
}

static void story_tells_of_separate_clusters(void **)
{
	static const struct expectation cases[] = {
	    {RESTORE(1) RESTORE(2) "kill S2",
	     "With 1 of 3 voters running, there is no quorum to commit writes. S3 and S1 run in "
	     "separate clusters.",
	     NULL},
	    {RESTORE(3) "put b 2", "S1 and S3 run in separate clusters.", NULL},
	    {RESTORE(3) "put b 2 --endpoints=S3", "S1 and S3 run in separate clusters.", NULL},
	    {RESTORE(1) RESTORE(2) "kill S3", "S3 went down", "separate clusters"},
	    {"kill S1; restart S1 --force-new-cluster", "S1 belongs to a new cluster",
	     "separate clusters"},
	    {RESTORE_S1_ALONE ADD_S2, "added S2", "S4"},
	    {RESTORE_S1_ALONE ADD_S2, "With 1 of 2 voters running", NULL},
	    {RESTORE(1) RESTORE(2) "get a --endpoints=S3", "separate clusters. `whatif`", NULL},
	    {"informer a &; kill S2; etcdutl snapshot restore b.db --data-dir=d; start S2 "
	     "--data-dir=d; wait 8; member add S1 --peer-urls=http://127.0.0.1:12380; kill S1 "
	     "--term; wait 8",
	     "w1 has no connection", "moved w1"},
	};

	expect_each(cases, sizeof cases / sizeof *cases);
}

static void the_title_says_when_there_is_no_quorum(void **)
{
	static const struct expectation cases[] = {
	    {"kill S3; partition S1", "up 2: NO QUORUM", NULL},
	    {"kill S3; partition S1; heal", "up 2", "NO QUORUM"},
	    {"partition S1 S2 S3", "quorum 2 of 3: NO QUORUM", NULL},
	    {"partition S1", "quorum 2 of 3", "NO QUORUM"},
	    {"kill S2 S3", "up 1: NO QUORUM", NULL},
	    {RESTORE_S1_ALONE ADD_S2, "quorum 2 of 2, up 1: NO QUORUM", NULL},
	};

	expect_each(cases, sizeof cases / sizeof *cases);
}

static void kubernetes_shows_what_a_restore_has_left(void **)
{
	static const struct expectation cases[] = {
	    {"kube on --nodes=1; " RESTORE_S1_ALONE, "not a member", "S1 ▲S2"},
	    /* etcd's revision has overtaken the cache's. */
	    {"kube on --nodes=1; snapshot save b.db; wait 20; kill S2 S3; " RESTORE_S1_ALONE
	     "wait 60",
	     "caches pods from before a restore", "restored etcd is at"},
	};

	expect_each(cases, sizeof cases / sizeof *cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_bar_is_true_of_the_shown_store),
	    cmocka_unit_test(story_tells_of_separate_clusters),
	    cmocka_unit_test(the_title_says_when_there_is_no_quorum),
	    cmocka_unit_test(kubernetes_shows_what_a_restore_has_left),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
