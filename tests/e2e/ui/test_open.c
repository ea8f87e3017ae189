/* The screen of `etcdscope open`: as cells, and once on a terminal. */
#include "../../suite/seed.h"
#include "base/prng.h"
#include "modes/open/screen/browse.h"
#include "tui/screen/keys.h"
#include "libarchive.h"
#include "pty.h"

#define FIXTURES "tests/fixtures/"

static void begin(struct browser *b, const char *const *paths)
{
	struct inspector *in = inspector_new(NULL);
	struct buf why = {0};

	while (*paths)
		assert_true(inspector_open(in, *paths++, &why));
	browser_init(b, in);
	while (!b->ready)
		browser_work(b);
}

static void end(struct browser *b)
{
	inspector_free(b->in);
	browser_free(b);
}

static void assert_drawn(struct browser *b, int columns, int rows, const char *words)
{
	struct buf text = {0};
	struct canvas c;

	canvas_init(&c, columns, rows, true);
	browser_draw(b, &c);
	canvas_print(&c, &text);
	if (!strstr(buf_str(&text), words) || strstr(buf_str(&text), "\\u"))
		fail_msg("not on the screen, or not in ASCII: %s\n%s", words, buf_str(&text));
	canvas_free(&c);
	buf_free(&text);
}

static void key_shows(struct browser *b, uint32_t key, const char *words)
{
	assert_true(browser_key(b, key));
	assert_drawn(b, 80, 24, words);
}

static void test_keys_walk_through_revisions(void **)
{
	struct browser b;

	begin(&b, (const char *[]){FIXTURES "history.db", NULL});
	key_shows(&b, K_DOWN, "create 7  version 2");
	key_shows(&b, K_LEFT, "del e1  and 2 more");
	key_shows(&b, K_LEFT, "REVISION 14   KEYS 7");
	key_shows(&b, '[', "REVISION 13");
	key_shows(&b, 'D', "-2\n +3");
	key_shows(&b, K_LEFT, "create 7  version 1");
	key_shows(&b, '3', "last value, of revision 9");
	key_shows(&b, 'U', "put -- \"c\" \"1\"");
	browser_click(&b, b.bar.x, b.bar.y);
	key_shows(&b, K_LEFT, "Older revisions are compacted.");
	browser_run(&b, BYTES("/t2"));
	key_shows(&b, '1', "- t2 -");
	end(&b);
}

static void test_keys_are_a_tree(void **)
{
	struct browser b;

	begin(&b, (const char *[]){FIXTURES "kubernetes.db", NULL});
	assert_drawn(&b, 80, 24, "+ pods/");
	struct key_node *root = &b.tree.v[0];
	const struct index *x = b.tree_index;
	for (int64_t rev = x->revision; rev >= index_oldest(x); rev--) {
		int64_t live = 0;
		for (size_t place = root->keys.first; place < root->keys.end; place++)
			live += index_get(x, x->order[place], rev) != NULL;
		key_node_count(root, x, rev);
		assert_int_equal(root->live, live);
	}
	key_shows(&b, K_ENTER, "+ /registry/");
	key_shows(&b, 'H', "put /registry/");
	key_shows(&b, '\033', "+ /registry/");
	key_shows(&b, 'U', "`undelete --prefix -o yaml /registry/`");
	end(&b);
}

static void test_lanes_show_what_was_lost(void **)
{
	struct browser b;

	begin(&b, (const char *[]){FIXTURES "conflict-and-tail.wal", NULL});
	key_shows(&b, '[', "[ 4 ][ 5 ]( 5 )( 5 )");
	key_shows(&b, '[', "entry 12 of term 3: put k ghost1");
	key_shows(&b, K_RIGHT, "X3   X3");
	key_shows(&b, '1', "put k v5");
	end(&b);
}

static void test_any_keys_at_any_size(void **)
{
	static const uint32_t special[] = {K_UP,   K_DOWN, K_LEFT,     K_RIGHT,
					   K_HOME, K_END,  K_PAGE_DOWN};
	static const char plain[] = "1234567<>[]=MDHU? \n\t\033";
	struct prng chance = {test_seed(1)};
	struct browser b;

	begin(&b, (const char *[]){FIXTURES "kubernetes.db", FIXTURES "membership-snap.wal",
				   FIXTURES "single-member.wal", NULL});
	for (int i = 0; i < 1500; i++) {
		int columns = 30 + (int)prng_below(&chance, 100),
		    rows = 8 + (int)prng_below(&chance, 30);
		if (i % 100 == 0)
			browser_run(&b, BYTES("reload"));
		browser_key(&b, i % 2
				    ? special[prng_below(&chance, sizeof special / sizeof *special)]
				    : (uint32_t)plain[prng_below(&chance, sizeof plain - 1)]);
		assert_drawn(&b, columns, rows, " q ");
		browser_click(&b, columns - 30, rows - 8);
		browser_work(&b);
	}
	end(&b);
}

static void test_on_a_terminal(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"open", FIXTURES "plain.db", NULL});

	type(s, "hist\tkey02\r");
	sync_screen(s);
	assert_shows(s, "put key02 value-4");
	type(s, "qq");
	assert_int_equal(ended(s), 0);
	assert_restored(s);
	stop(s);
}

static void line_shows(struct browser *b, const char *line, const char *words)
{
	browser_run(b, bytes_of(line));
	assert_drawn(b, 120, 40, words);
}

static void test_commands_are_found_as_in_the_simulator(void **)
{
	struct browser b;

	begin(&b, (const char *[]){FIXTURES "history.db", NULL});
	line_shows(&b, "mem l", "started");
	line_shows(&b, "w a --rev=16", "PUT");
	line_shows(&b, "gte a", "did you mean get?");
	line_shows(&b, "del a", "are read-only");
	line_shows(&b, "member x", "expected list");
	line_shows(&b, "help undel", "--since");
	line_shows(&b, "close", "REVISION 16");
	line_shows(&b, "backward end", "REVISION 9");
	line_shows(&b, "backward", "Older revisions are compacted.");
	line_shows(&b, "tab 9", "tab takes next|");
	end(&b);
}

static void test_all_pasted_lines_run(void **)
{
	struct seen *s = start(80, 24, (const char *[]){"open", FIXTURES "plain.db", NULL});

	press(s, "\033[200~history key02\rgte\rmember list\r\033[201~");
	assert_shows(s, "put key02 value-4");
	assert_shows(s, "did you mean get?");
	assert_shows(s, "started");
	stop(s);
}

static void test_all_warnings_of_a_rescue_are_shown(void **)
{
	const char *archive = FIXTURES "recovery/lost-lease.tar.gz";
	struct buf line = {0};
	struct browser b;

	skip_without_libarchive(archive);
	begin(&b, (const char *[]){archive, NULL});
	buf_printf(&line, "snapshot save %s/rescued.db", state_dir);
	browser_run(&b, buf_bytes(&line));
	assert_drawn(&b, 80, 24, "/service/pg/leader");
	assert_drawn(&b, 80, 24, "the authentication settings are lost");
	assert_drawn(&b, 80, 30, "Snapshot saved");
	browser_run(&b, buf_bytes(&line));
	assert_drawn(&b, 80, 24, "rescued.db exists");
	assert_drawn(&b, 80, 24, "/service/pg/leader");
	buf_free(&line);
	end(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_keys_walk_through_revisions),
	    cmocka_unit_test(test_lanes_show_what_was_lost),
	    cmocka_unit_test(test_any_keys_at_any_size),
	    cmocka_unit_test(test_keys_are_a_tree),
	    cmocka_unit_test(test_on_a_terminal),
	    cmocka_unit_test(test_commands_are_found_as_in_the_simulator),
	    cmocka_unit_test(test_all_pasted_lines_run),
	    cmocka_unit_test(test_all_warnings_of_a_rescue_are_shown),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
