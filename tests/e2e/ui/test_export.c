/* Pictures for files (key E): each form says what the screen says. */
#include "support.h"

#include <stdio.h>
#include <string.h>

#include "tui/screen/export.h"

/* The text without its escape sequences, and without blanks at the ends of lines. */
static void strip(struct buf *out, const char *p)
{
	for (; *p; p++) {
		if (p[0] == '\033' && p[1] == '[') {
			for (p += 2; *p >= '0' && *p <= ';'; p++)
				;
			continue;
		}
		while (*p == '\n' && out->n && out->p[out->n - 1] == ' ')
			out->n--;
		buf_putc(out, *p);
	}
}

static void text_with_colours_is_the_text(void **)
{
	struct rig r;
	struct theme t;
	struct buf ans = {0}, plain = {0}, txt = {0};

	assert_true(theme_builtin(&t, "dark"));
	rig_open_demo(&r, 8);
	player_goto(r.p, 6, 0);
	rig_draw(&r, 80, 24);
	assert_true(export_canvas(&r.c, &t, "txt", &txt));
	assert_string_equal(buf_str(&txt), buf_str(&r.picture));
	assert_true(export_canvas(&r.c, &t, "ans", &ans));
	strip(&plain, buf_str(&ans));
	assert_string_equal(buf_str(&plain), buf_str(&txt));
	assert_non_null(strstr(buf_str(&ans), "\033[0;1;38;5;231;48;5;29m")); /* LEADER */
	assert_non_null(strstr(buf_str(&ans), "48;5;24m[1 empty]"));	      /* term 1 */
	assert_false(export_canvas(&r.c, &t, "gif", &txt));
	buf_free(&ans);
	buf_free(&plain);
	buf_free(&txt);
	rig_close(&r);
}

static size_t count(const char *text, const char *what)
{
	size_t n = 0;

	while ((text = strstr(text, what)) != NULL)
		text += strlen(what), n++;
	return n;
}

static void svg_has_every_word(void **)
{
	struct rig r;
	struct theme t;
	struct buf svg = {0};

	theme_builtin(&t, "dark");
	rig_open_bare(&r, 3);
	rig_type(&r, "put /a <&>");
	rig_draw(&r, 80, 24);
	assert_true(export_canvas(&r.c, &t, "svg", &svg));
	const char *text = buf_str(&svg);
	assert_non_null(strstr(text, ">&lt;&amp;&gt;</text>"));
	assert_null(strstr(text, "<&"));
	assert_non_null(strstr(text, ">S1&gt;</text>"));
	assert_non_null(strstr(text, "width=\"720\" height=\"432\""));
	assert_non_null(strstr(text, "fill=\"#00875f\"/>")); /* the leader's badge */
	assert_int_equal(count(text, "<text "), count(text, "</text>\n"));
	assert_int_equal(count(text, "<svg "), 1);
	assert_int_equal(count(text, "</svg>\n"), 1);
	buf_free(&svg);
	rig_close(&r);
}

static const struct export_request as_cast = {.form = "cast"};

/* The start and each step up to here; the player stands where it stood. */
static void casts_go_from_the_start_to_here(void **)
{
	struct rig r;
	struct buf before = {0}, cast = {0};

	rig_open_demo(&r, 6);
	player_goto(r.p, 4, 0);
	buf_puts(&before, rig_draw(&r, 80, 24));
	assert_true(screen_export(r.p, &as_cast, &cast));
	assert_string_equal(rig_draw(&r, 80, 24), buf_str(&before));
	assert_int_equal(strncmp(buf_str(&cast), "{\"version\": 2, \"width\": 80, ", 28), 0);
	const char *at = buf_str(&cast);
	for (int step = 0; step <= 4; step++) {
		char text[64];
		snprintf(text, sizeof text, "step %d of 10", step);
		at = strstr(at, text);
		assert_non_null(at);
	}
	assert_null(strstr(at, "step 5 of 10"));
	assert_true(count(buf_str(&cast), "\n") > 30); /* five stills, with frames between */
	assert_null(strstr(buf_str(&cast), "SPACE"));
	buf_clear(&cast);
	player_goto(r.p, 0, UINT64_MAX);
	screen_export(r.p, &as_cast, &cast);
	assert_int_equal(count(buf_str(&cast), "\n"), 3); /* the header, one frame, the end */
	buf_free(&before);
	buf_free(&cast);
	rig_close(&r);
}

/* In free play each command is a step. */
static void casts_of_free_play(void **)
{
	struct rig r;
	struct buf cast = {0};

	rig_open_bare(&r, 3);
	rig_type(&r, "put a 1");
	rig_type(&r, "put b 2");
	rig_type(&r, "wait 1");
	struct player_position here = player_at(r.p);
	assert_true(screen_export(r.p, &as_cast, &cast));
	assert_non_null(
	    strstr(strstr(strstr(buf_str(&cast), "> put a 1"), "> put b 2"), "> wait 1"));
	assert_int_equal(player_at(r.p).input, here.input);
	assert_int_equal(player_at(r.p).event, here.event);
	buf_free(&cast);
	rig_close(&r);
}

/* A cast is JSON, which is UTF-8; the title of a script may be anything. */
static void titles_of_casts_are_utf_8(void **)
{
	struct rig r;
	struct buf cast = {0};

	rig_open_demo(&r, 1);
	player_set_title(r.p, "Demo 77: caf\351");
	assert_true(screen_export(r.p, &as_cast, &cast));
	assert_non_null(strstr(buf_str(&cast), "\"title\": \"Demo 77: caf\\\\xe9\""));
	assert_null(strchr(buf_str(&cast), '\351'));
	buf_free(&cast);
	rig_close(&r);
}

static void an_svg_moves_at_the_size_asked_for(void **)
{
	struct export_request request = {
	    .form = "svg", .animated = true, .columns = 132, .rows = 40};
	struct buf svg = {0};
	struct rig r;

	rig_open(&r, 3);
	rig_type(&r, "put '<a>' 1");
	assert_true(screen_export(r.p, &request, &svg));
	assert_non_null(strstr(buf_str(&svg), "width=\"1188\"")); /* nine pixels a column */
	assert_true(count(buf_str(&svg), "<animate ") > 30);
	assert_int_equal(count(buf_str(&svg), "<g"), count(buf_str(&svg), "</g>"));
	assert_null(strstr(buf_str(&svg), "<a>"));
	assert_null(strstr(buf_str(&svg), ">quit<"));
	buf_free(&svg);
	rig_close(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(text_with_colours_is_the_text),
	    cmocka_unit_test(svg_has_every_word),
	    cmocka_unit_test(casts_go_from_the_start_to_here),
	    cmocka_unit_test(casts_of_free_play),
	    cmocka_unit_test(an_svg_moves_at_the_size_asked_for),
	    cmocka_unit_test(titles_of_casts_are_utf_8),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
