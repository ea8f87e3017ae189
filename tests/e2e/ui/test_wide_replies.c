/* Paging through the zoomed CLIENT pane shows everything that a pipe prints. */
#include "pty.h"
#include "support.h"

#include "base/split.h"
#include "base/text.h"
#include "tui/panes/boxed_table.h"

#define PAGE_DOWN "\033[6~"
#define STATUS_TABLE "endpoint status --cluster -w table"

struct session {
	const char *set_up, *line; /* semicolons separate the commands of set_up */
};

/* Appends what the session's line prints. */
static void put_output(struct buf *out, const struct session *session)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, session->set_up);
	rig_type(&r, session->line);
	buf_put_bytes(out, player_output(r.p));
	rig_close(&r);
}

/* Returns the program with the session's line in the zoomed pane. */
static struct seen *start_zoomed(const struct session *session, int columns, int rows)
{
	struct seen *s = start(columns, rows, (const char *[]){NULL});

	press(s, ":");
	type(s, session->set_up);
	press(s, "\r");
	type(s, session->line);
	press(s, "\r");
	press(s, "zoom client\r");
	assert_shows(s, "ZOOMED");
	return s;
}

static void put_pages(struct buf *out, struct seen *s)
{
	enum { PAGES_MAX = 30 };

	for (int page = 0; page < PAGES_MAX; page++) {
		buf_puts(out, screen_text(s));
		if (!shows(s, "more (↓)"))
			return;
		press(s, PAGE_DOWN);
	}
	fail_msg("the end is not reached:\n%s", screen_text(s));
}

/* A cell lies between two separators of a line. */
static void expect_cells(struct bytes output, char separator, const char *pages)
{
	size_t count = 0;

	for (struct bytes line; bytes_split(&output, '\n', &line);)
		for (struct bytes cell;
		     !bytes_starts(line, BYTES("+-")) && bytes_split(&line, separator, &cell);) {
			if (cell.n && !bytes_find(bytes_of(pages), cell))
				fail_msg("no \"%.*s\" in\n%s", (int)cell.n, cell.p, pages);
			count += cell.n > 0;
		}
	assert_true(count >= 10);
}

static void expect_readable(struct session session, char separator, int columns, int rows)
{
	struct seen *s = start_zoomed(&session, columns, rows);
	struct buf output = {0}, pages = {0};

	put_output(&output, &session);
	put_pages(&pages, s);
	expect_cells(buf_bytes(&output), separator, buf_str(&pages));
	stop(s);
	buf_free(&output);
	buf_free(&pages);
}

static void every_cell_of_a_boxed_table_is_shown(void **)
{
	expect_readable((struct session){"new --etcd=3.6", STATUS_TABLE}, '|', 80, 24);
	expect_readable((struct session){"new --etcd=3.6", STATUS_TABLE}, '|', 120, 36);
}

static void a_table_of_box_drawing_characters_is_divided_too(void **)
{
	struct seen *s = start_zoomed(&(struct session){"new --etcd=3.7", STATUS_TABLE}, 80, 24);
	scoped(buf) pages = {0};

	put_pages(&pages, s);
	assert_contains(buf_str(&pages), "│ http://127.0.0.1:32379 │ fd422379fda50e48 │   3.7.5 │");
	assert_contains(buf_str(&pages), "│ DOWNGRADE TARGET VERSION │ DOWNGRADE ENABLED │");
	assert_contains(buf_str(&pages), "┴───────────────────┘");
	stop(s);
}

static void every_reply_of_a_step_is_shown(void **)
{
	struct buf path = {0}, pages = {0}, output = {0};

	buf_printf(&path, "%s/tables.scope", state_dir);
	create_file(buf_str(&path),
		    "set etcd 3.6\n\n#? Which tables?\n" STATUS_TABLE "\nmember list -w table\n");
	struct seen *s = start(80, 24, (const char *[]){"demo", buf_str(&path), NULL});

	press(s, "\033[F");
	press(s, "1z");
	put_pages(&pages, s);
	put_output(&output, &(struct session){"new --etcd=3.6", STATUS_TABLE});
	put_output(&output, &(struct session){"new --etcd=3.6", "member list -w table"});
	expect_cells(buf_bytes(&output), '|', buf_str(&pages));
	stop(s);
	buf_free(&path);
	buf_free(&pages);
	buf_free(&output);
}

static void every_word_of_a_long_or_wide_reply_is_shown(void **)
{
	expect_readable(
	    (struct session){"new --etcd=3.6; kube on", "get /registry --prefix --keys-only"}, ' ',
	    80, 24);
	expect_readable((struct session){"new --etcd=3.6; kube on", "kubectl get nodes -o wide"},
			' ', 80, 24);
}

static void a_search_and_a_new_command_set_the_first_row(void **)
{
	struct seen *s = start_zoomed(&(struct session){"new --etcd=3.6", STATUS_TABLE}, 80, 24);

	assert_false(shows(s, "DOWNGRADE ENABLED"));
	press(s, "/DOWNGRADE ENABLED\r");
	assert_shows(s, "| DOWNGRADE ENABLED |");
	assert_false(shows(s, "ENDPOINT"));
	press(s, ":" STATUS_TABLE "\r");
	assert_shows(s, "ENDPOINT");
	stop(s);
}

static void the_title_names_the_zoom_only_while_a_line_is_cut(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "member list -w table");
	assert_contains(rig_draw(&r, 80, 24), "… wider (1 z)");
	assert_lacks(rig_draw(&r, 120, 36), "wider");
	rig_type(&r,
		 "put a 'Two spaces in a row,  as here, make this value look like a table, which "
		 "is cut and not wrapped at its end'");
	assert_lacks(rig_draw(&r, 80, 24), "wider");
	rig_type(&r, "get a");
	assert_contains(rig_draw(&r, 80, 24), "… wider (1 z)");
	r.v.focus = PANE_CLIENT;
	r.v.zoom = true;
	assert_contains(rig_draw(&r, 80, 24), "at its end");
	assert_lacks(buf_str(&r.picture), "wider");
	rig_close(&r);
}

static void the_zoom_marks_the_cut_lines_of_an_earlier_table(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type_each(&r, "new --etcd=3.6; " STATUS_TABLE "; put a 1");
	r.v.focus = PANE_CLIENT;
	r.v.zoom = true;
	assert_contains(rig_draw(&r, 80, 24), "-…\n");
	assert_lacks(buf_str(&r.picture), "-+\n");
	assert_lacks(buf_str(&r.picture), "wider");
	rig_close(&r);
}

static void a_long_command_alone_does_not_name_the_zoom(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r,
		 "put a-key-that-is-longer-than-the-pane-is-wide and-a-value-that-is-just-as-long");
	assert_contains(rig_draw(&r, 40, 24), "…\n   OK");
	assert_lacks(buf_str(&r.picture), "wider");
	rig_close(&r);
}

static void tabs_are_measured_as_they_are_drawn(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(
	    &r,
	    "put row "
	    "\"alice\\tengineering\\tberlin\\t2024-01-15\\tactive\\talice@example.com\\tid=4711\"");
	rig_type(&r, "get row");
	r.v.focus = PANE_CLIENT;
	r.v.zoom = true;
	assert_contains(rig_draw(&r, 80, 24), "alice\\x09engineering");
	assert_contains(buf_str(&r.picture), "09id=4711\n");
	rig_close(&r);
}

static void the_tabs_of_a_reply_itself_are_spaces(void **)
{
	static const char *const cases[][2] = {
	    {"role add r; role grant-permission r read /app/ --prefix; role get r",
	     "\n           [/app/, /app0) (prefix /app/)\n"},
	    {"role add r; role grant-permission r write k; role get r; put a 1",
	     "\n           k\n"},
	    {"kube on; kubectl create deployment web --image=w; kubectl rollout history deploy/web "
	     "--revision=1",
	     "\n     Labels:       app=web\n"},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct rig r;

		rig_open_bare(&r, 3);
		rig_type(&r, "set etcd 3.6");
		rig_type_each(&r, cases[i][0]);
		r.v.focus = PANE_CLIENT;
		r.v.zoom = true;
		assert_contains(rig_draw(&r, 80, 24), cases[i][1]);
		assert_lacks(buf_str(&r.picture), "\\x09");
		rig_close(&r);
	}
}

static void assert_client_title(struct rig *r, int columns, int rows, const char *part)
{
	rig_draw(r, columns, rows);
	assert_contains(rig_row(r, r->s.l.title[PANE_CLIENT]), part);
}

static void the_path_strip_covers_nothing_in_the_title(void **)
{
	struct rig r;

	rig_open_demo(&r, 26);
	assert_true(player_step(r.p));
	assert_client_title(&r, 80, 24, "WRITE kubectl√ API√ append√");
	assert_client_title(&r, 80, 24, "… wider (1 z)");
	assert_client_title(&r, 60, 24, "… wider (1 z)");
	assert_client_title(&r, 60, 24, "►WATCH◄");
	r.v.focus = PANE_CLIENT;
	r.v.zoom = true;
	assert_client_title(&r, 80, 22, "ZOOMED");
	rig_close(&r);
}

static void a_narrow_title_keeps_the_member_and_the_zoom_keys(void **)
{
	struct rig r;

	rig_open_bare(&r, 3);
	rig_type(&r, "member list -w table");
	assert_client_title(&r, 40, 24, "asks S1");
	assert_client_title(&r, 40, 24, "… wider (1 z)");
	rig_type(&r, "as a-client-with-a-long-name member list -w table");
	assert_client_title(&r, 50, 24, "… wider (1 z)");
	rig_close(&r);
	rig_open_demo(&r, -12);
	for (int step = 1; step <= 3; step++)
		assert_true(player_step(r.p));
	assert_client_title(&r, 132, 30, "CLIENT asks S1 ─");
	assert_client_title(&r, 132, 30, "… wider (1 z)");
	rig_close(&r);
}

static void expect_parts(const char *table_text, const char *first, const char *second)
{
	struct boxed_table table = boxed_table_at((struct output){.text = bytes_of(table_text)});
	struct output rest = table.lines, line;
	size_t border = boxed_table_right_border(&table, 0, 10);

	assert_int_equal(border, 7);
	assert_true(output_next_line(&rest, &line) && output_next_line(&rest, &line));
	assert_true(bytes_is(boxed_table_part(&table, line, 0, border).text, first));
	assert_true(bytes_is(boxed_table_part(&table, line, border, 12).text, second));
}

static void a_table_is_divided_between_characters(void **)
{
	expect_parts("+------+----+\n| 日本 | éa |", "| 日本 |", "| éa |");
	expect_parts("+------+----+\n| 日本語x | éa |", "| 日本語", "語x | éa |");
	expect_parts("┌──────┬────┐\n│ 日本 │ éa │", "│ 日本 │", "│ éa │");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(every_cell_of_a_boxed_table_is_shown),
	    cmocka_unit_test(a_table_of_box_drawing_characters_is_divided_too),
	    cmocka_unit_test(every_reply_of_a_step_is_shown),
	    cmocka_unit_test(every_word_of_a_long_or_wide_reply_is_shown),
	    cmocka_unit_test(a_search_and_a_new_command_set_the_first_row),
	    cmocka_unit_test(the_title_names_the_zoom_only_while_a_line_is_cut),
	    cmocka_unit_test(the_zoom_marks_the_cut_lines_of_an_earlier_table),
	    cmocka_unit_test(a_long_command_alone_does_not_name_the_zoom),
	    cmocka_unit_test(tabs_are_measured_as_they_are_drawn),
	    cmocka_unit_test(the_tabs_of_a_reply_itself_are_spaces),
	    cmocka_unit_test(the_path_strip_covers_nothing_in_the_title),
	    cmocka_unit_test(a_narrow_title_keeps_the_member_and_the_zoom_keys),
	    cmocka_unit_test(a_table_is_divided_between_characters),
	};

	return cmocka_run_group_tests(tests, make_state_dir, remove_state_dir);
}
