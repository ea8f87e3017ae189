#include "support.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "session/player/lessons.h"
#include "tui/screen/free_play_claims.h"
#include "tui/screen/screen.h"

static void begin(struct rig *r, unsigned members)
{
	struct config cfg;

	*r = (struct rig){0};
	config_init(&cfg);
	cfg.members = members;
	r->p = player_new(&cfg);
	canvas_init(&r->c, 80, 24, false);
	for (int i = 0; i < PANE_COUNT; i++)
		r->v.place[i].follow = true;
	r->v.live = true;
}

void rig_type(struct rig *r, const char *command)
{
	struct buf err = {0};

	if (player_type(r->p, bytes_of(command), &err) != SHELL_OK)
		fail_msg("%s: %s", command, buf_str(&err));
	buf_free(&err);
}

static void enter(struct rig *r, const char *command)
{
	struct command_line line = {0};
	struct buf out = {0};

	if (!command_line_read(&line, bytes_of(command), &out) ||
	    player_line(r->p, &line, &out, &out) != SHELL_OK)
		fail_msg("%s: %s", command, buf_str(&out));
	command_line_free(&line);
	buf_free(&out);
}

static void run_each(struct rig *rig, const char *commands, void (*run)(struct rig *, const char *))
{
	struct buf command = {0};

	for (const char *rest = commands; *rest; rest += strspn(rest, "; ")) {
		size_t n = strcspn(rest, ";");

		buf_clear(&command);
		buf_add(&command, rest, n);
		run(rig, buf_str(&command));
		rest += n;
	}
	buf_free(&command);
}

void rig_type_each(struct rig *rig, const char *commands)
{
	run_each(rig, commands, rig_type);
}

void rig_enter_each(struct rig *rig, const char *commands)
{
	run_each(rig, commands, enter);
}

void rig_open_bare(struct rig *r, unsigned members)
{
	begin(r, members);
}

void rig_open(struct rig *r, unsigned members)
{
	struct buf err = {0};

	begin(r, members);
	assert_int_equal(player_set_up(r->p, BYTES("informer /registry/pods/"), &err), SHELL_OK);
	buf_free(&err);
}

static void load_text(struct rig *r, const char *name)
{
	struct buf err = {0};

	if (!scope_parse(&r->scope, name, buf_bytes(&r->text), &err) ||
	    !player_load(r->p, &r->scope, &err))
		fail_msg("%s", buf_str(&err));
	buf_free(&err);
}

void rig_open_script(struct rig *r, const char *script)
{
	begin(r, 3);
	buf_puts(&r->text, script);
	load_text(r, "script");
}

void rig_open_demo(struct rig *r, int number)
{
	char pattern[64];
	glob_t found;

	begin(r, 3);
	snprintf(pattern, sizeof pattern, "demos/%s%02d-*.scope", number < 0 ? "incidents/" : "",
		 abs(number));
	assert_int_equal(glob(pattern, 0, NULL, &found), 0);
	assert_int_equal(buf_read_file(&r->text, found.gl_pathv[0]), 0);
	load_text(r, found.gl_pathv[0]);
	globfree(&found);
}

void rig_open_demo_at(struct rig *r, int number, size_t step)
{
	rig_open_demo(r, number);
	player_keep_lessons(r->p, true);
	player_reset_stepping(r->p, true);
	assert_true(player_goto(r->p, step, 0));
}

void rig_close(struct rig *r)
{
	player_free(r->p);
	scope_free(&r->scope);
	buf_free(&r->text);
	buf_free(&r->picture);
	buf_free(&r->v.notice);
	buf_free(&r->v.over_text);
	buf_free(&r->v.selected.key);
	canvas_free(&r->c);
}

const char *rig_draw(struct rig *r, int columns, int rows)
{
	canvas_reset(&r->c, columns, rows);
	scene_init(&r->s, r->p, &r->v, NULL);
	scene_draw(&r->s, &r->c);
	hold_rows(&r->v.held, &r->s);
	buf_clear(&r->picture);
	canvas_print(&r->c, &r->picture);
	return buf_str(&r->picture);
}

const char *rig_row(const struct rig *r, int y)
{
	static char row[4096];
	const char *p = buf_str(&r->picture);

	while (y-- > 0 && p)
		p = strchr(p, '\n') ? strchr(p, '\n') + 1 : NULL;
	snprintf(row, sizeof row, "%.*s", p ? (int)strcspn(p, "\n") : 0, p ? p : "");
	return row;
}

bool rig_shows(const struct rig *r, const char *text)
{
	return strstr(buf_str(&r->picture), text) != NULL;
}

bool rig_shows_styled(const struct rig *r, const char *text, enum style style)
{
	for (int y = 0; y < r->c.rows; y++) {
		const char *row = rig_row(r, y), *at = strstr(row, text);
		int x = at ? text_columns((struct bytes){row, (size_t)(at - row)}) : 0;

		if (at && canvas_at(&r->c, x, y)->style == style)
			return true;
	}
	return false;
}
