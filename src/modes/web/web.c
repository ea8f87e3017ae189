/* The start of a page's session, and what it shows and says (web.h). */
#include "modes/web/web.h"

#include <locale.h>
#include <string.h>

#include "base/memory/collector.h"
#include "modes/commands.h"
#include "modes/web/css.h"
#include "modes/web/parts.h"
#include "modes/web/state.h"
#include "session/exercise/notes.h"
#include "session/run/rerun.h"
#include "tui/panes/story/selection_story.h"
#include "tui/screen/legend.h"
#include "tui/screen/offers.h"
#include "tui/screen/picture.h"

void web_begin(void)
{
	struct session_options o = ui_session_options(false);
	struct app *a = &page.app;
	scoped(buf) said = {0};

	setlocale(LC_CTYPE, "C.UTF-8"); /* for grep */
	collector_add_root(&page, sizeof page);
	commands_register();
	config_init(&o.cfg);
	o.remembers_version = true;
	a->session = session_new(&o, &said);
	a->p = session_player(a->session);
	a->v.page = true;
	app_open(a, &(struct ui_options){.said = buf_str(&said), .motion = "off"});
	plain_begin(&page.listener, a->session);
}

const void *web_draw(int columns, int rows)
{
	page_collect_garbage();
	tty_page_resize(page.app.loop.tty, columns, rows);
	app_draw(&page.app);
	return page.app.canvas.cells;
}

const char *web_styles(int dark)
{
	struct app *a = &page.app;
	const char *chosen = session_setting(a->session, "theme");
	const char *of_system = dark ? "dark" : "light";

	if ((!chosen || strcmp(chosen, "auto") == 0) && strcmp(a->theme.name, of_system) != 0) {
		theme_builtin(&a->theme, of_system);
		app_show_theme(a);
		a->panes = PANES_CHANGED;
	}
	buf_clear(&page.answer);
	css_put_theme(&page.answer, &a->theme);
	return buf_str(&page.answer);
}

const char *web_legend(void)
{
	buf_clear(&page.answer);
	for (int i = 0; i < legend_count; i++)
		buf_printf(&page.answer, "%d\t%s\t%s\n", legend_style(&legend[i]), legend[i].sample,
			   legend[i].text);
	return buf_str(&page.answer);
}

static void put_selection(struct buf *out, const struct scene *s)
{
	struct offers menu;

	if (!s->v->menu_line) {
		selection_put_story(out, s);
		return;
	}
	offers_read(&menu, s);
	if (s->v->menu_line <= menu.n)
		buf_printf(out, "%s: %s", buf_str(&menu.v[s->v->menu_line - 1].line),
			   menu.v[s->v->menu_line - 1].hint);
	offers_free(&menu);
}

/* What the user has asked STORY or GOALS for. */
static void put_requested(struct buf *out, const struct app *a)
{
	const struct exercise *e = player_exercise(a->p);
	size_t hint = e ? player_hint(a->p).shown : 0;

	if (a->v.selected.kind) {
		struct scene s = app_scene(a);

		if (s.selection.kind)
			put_selection(out, &s);
	} else if (hint) {
		notes_put_hint(out, e, player_attempt(a->p), hint);
	} else if (a->v.reveal && app_shows_next_question(a)) {
		buf_puts(out, player_next_answer(a->p));
	} else {
		buf_puts(out, a->v.said);
	}
}

const char *web_words(void)
{
	buf_clear(&page.answer);
	buf_clear(&page.listener.out);
	if (!web_is_busy() && !web_is_moving())
		plain_news(&page.listener);
	buf_put_bytes(&page.answer, buf_bytes(&page.listener.out));
	if (page.app.v.notice.n)
		buf_printf(&page.answer, "%s\n", buf_str(&page.app.v.notice));
	if (!web_is_busy() && !web_is_moving())
		put_requested(&page.answer, &page.app);
	return buf_str(&page.answer);
}

void web_notice(void)
{
	app_notice(&page.app, buf_str(&page.room));
	page.app.panes = PANES_CHANGED;
}

int web_is_moving(void)
{
	/* Saving ends a stretch of the running clock, so it waits for the next command. */
	bool is_saved =
	    player_clock(page.app.p) && player_at(page.app.p).input == page.saved_inputs;

	return page.app.animation.p || page.app.opening_plays || is_saved;
}

void web_motion(int on)
{
	page.app.motion_option = on ? NULL : "off";
}

const char *web_run(int all)
{
	struct run_options o = {
	    .format = "simple", .mode = RUN_VERIFY, .verify_all = all, .picture = screen_picture};
	scoped(buf) err = {0};

	setlocale(LC_CTYPE, "C.UTF-8");
	commands_register();
	config_init(&o.cfg);
	o.cfg.check = CHECK_STEP; /* as in `etcdscope run` */
	buf_clear(&page.answer);
	rerun(&o, "script", buf_bytes(&page.room), &page.answer, NULL, &(int){0}, &err);
	buf_put_bytes(&page.answer, buf_bytes(&err));
	return buf_str(&page.answer);
}
