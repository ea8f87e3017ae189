/* Opens and writes the lessons that the page's script stores (work.js) and links to (links.js). */
#include "base/os/monotonic.h"
#include "base/os/signals.h"
#include "base/text_form.h"
#include "modes/web/outbox.h"
#include "modes/web/parts.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "session/interactive/course.h"
#include "session/interactive/exercises.h"
#include "session/interactive/hand_in.h"
#include "session/interactive/lesson.h"
#include "session/interactive/session_state.h"
#include "session/interactive/write/typed_lesson.h"
#include "session/player/excerpt.h"
#include "session/player/exercises.h"
#include "session/player/lessons.h"
#include "session/script/password_words.h"

static bool has_work(const struct session *s)
{
	return player_has_typed(s->player) || s->has_annotations;
}

/* See OUTBOX_LEFT. */
static const char *state_of_lesson(const struct session *s)
{
	if (player_has_left_exercise(s->player))
		return "closed";
	return has_work(s) ? "typed" : "untouched";
}

/* Replaces journal/keep.c. */
bool session_keep_typed(struct session *s, struct buf *, struct buf *)
{
	scoped(buf) lesson = {0};

	lesson_write(s->player, LESSON_ALL_BRANCHES, &lesson);
	outbox_add(OUTBOX_LEFT, state_of_lesson(s), buf_bytes(&lesson));
	return true;
}

/* Also of journal/keep.c.  A page does not exit; work.js stores its work. */
void session_tell_kept(struct session *)
{
}

/* A lesson is opened within one call, so the player must not rest. */
static void prepare(struct app *a)
{
	app_end_motion(a);
	app_stop_clock(a);
	player_rest_when(a->p, NULL, NULL);
	buf_clear(&page.error);
	buf_clear(&a->report);
	a->v.playing = false;
	a->panes = PANES_CHANGED;
}

static void show_lesson(struct app *a)
{
	session_cancel_block(a->session);
	a->v.overlay = OVERLAY_NONE;
	a->v.welcome = a->has_left_prompt = false;
	app_moved(a);
	app_settle(a);
}

static void interrupt_if_late(void *deadline_ms, bool)
{
	if (monotonic_ms() > *(int64_t *)deadline_ms)
		*signals_interrupt() = 1;
}

int web_open_lesson(int limit_s)
{
	struct app *a = &page.app;
	int64_t deadline_ms = monotonic_ms() + (int64_t)limit_s * 1000;
	uint64_t interrupts = player_interrupts(a->p);
	unsigned loads = session_loads(a->session);

	prepare(a);
	player_on_the_way(a->p, limit_s ? interrupt_if_late : NULL, &deadline_ms);
	bool ok = lesson_open(a->session, buf_bytes(&page.room), &page.error);
	player_on_the_way(a->p, NULL, NULL);
	*signals_interrupt() = 0;
	if (session_loads(a->session) != loads)
		show_lesson(a);
	if (player_interrupts(a->p) == interrupts)
		return ok;
	buf_clear(&page.error);
	buf_printf(&page.error, "its commands take more than %d seconds", limit_s);
	return false;
}

static bool open_named(bool (*load)(struct session *, const char *, struct buf *))
{
	struct app *a = &page.app;

	prepare(a);
	if (!load(a->session, buf_str(&page.room), &page.error))
		return false;
	show_lesson(a);
	session_sync(a->session, &page.error);
	app_notice(a, buf_str(&page.error));
	return true;
}

int web_open_demo(void)
{
	return open_named(session_load_demo);
}

static void put_restored(struct buf *out, const struct restored *r)
{
	buf_printf(out, "Restored %zu solution%s.", r->kept, r->kept == 1 ? "" : "s");
	if (r->unneeded)
		buf_printf(out, " Already solved here: %zu.", r->unneeded);
	if (r->failing.n)
		buf_printf(out, " Not passing, and left out: %s.", r->failing.p);
	if (r->unknown.n)
		buf_printf(out,
			   " Keep the file, and open it again after these unknown exercises, "
			   "which are left out: %s.",
			   r->unknown.p);
}

/* A hand-in file is no lesson, so the open one stays.  A saved attempt is opened, and may be a solution. */
int web_open_file(void)
{
	struct app *a = &page.app;
	scoped(buf) text = {0}, said = {0}, err = {0};
	struct restored restored = {0};

	bool is_text = text_read_file(&text, buf_str(&page.room)) == 0;
	bool is_hand_in = is_text && hand_in_has_heading(buf_bytes(&text));
	bool ok = is_hand_in || open_named(session_load_file);
	if (ok && (is_hand_in || player_first_exercise(a->p)))
		session_restore_solutions(a->session, page.room.p, buf_bytes(&text), &restored,
					  &err);
	if (is_hand_in || restored.kept) {
		put_restored(&said, &restored);
		if (err.n)
			buf_printf(&said, " %s", err.p);
		session_sync(a->session, &said);
		app_notice(a, said.p);
		a->panes = PANES_CHANGED;
	}
	buf_free(&restored.failing);
	buf_free(&restored.unknown);
	return ok;
}

int web_go_to_step(int step)
{
	struct app *a = &page.app;
	scoped(buf) command = {0}, ignored = {0};

	prepare(a);
	if (player_branches(a->p) > 1)
		player_switch(a->p, player_branch_at(a->p, 0));
	buf_printf(&command, "goto %d", step);
	bool ok =
	    session_exec_binding(a->session, command.p, &ignored, &page.error) != SESSION_ERROR;
	return ok;
}

void web_return_to_exercise(void)
{
	struct app *a = &page.app;

	if (!player_has_left_exercise(a->p))
		return;
	prepare(a);
	player_return_to_exercise(a->p);
	show_lesson(a);
}

void web_keep_solution(int replaces_failing)
{
	scoped(buf) result = {0};

	session_keep_opened_solution(page.app.session, replaces_failing);
	session_sync(page.app.session, &result);
	app_add_notice(&page.app, buf_str(&result));
}

const char *web_error(void)
{
	return buf_str(&page.error);
}

static void write_all_branches(struct player *p)
{
	page.saved_inputs = player_end(p).input;
	lesson_write(p, LESSON_ALL_BRANCHES, &page.answer);
}

static void write_link(struct player *p)
{
	struct player *lesson = typed_lesson_exists(p) ? typed_lesson_open(p, "lesson") : nullptr;

	lesson_write(lesson ? lesson : p, LESSON_CURRENT, &page.answer);
	player_free(lesson);
}

const char *web_lesson(int all_branches)
{
	app_end_motion(&page.app);
	app_stop_clock(&page.app);
	buf_clear(&page.answer);
	if (all_branches)
		player_without_resting(page.app.p, write_all_branches);
	else
		write_link(page.app.p);
	return buf_str(&page.answer);
}

const char *web_lesson_identity(void)
{
	const struct exercise *e = player_first_exercise(page.app.p);

	buf_clear(&page.answer);
	if (e && e->number)
		buf_printf(&page.answer, "exercise %s", e->name);
	else if (e)
		buf_put_bytes(&page.answer, e->source);
	else
		player_write_own(page.app.p, 0, &page.answer);
	return buf_str(&page.answer);
}

int web_lesson_is_untouched(void)
{
	const struct player *p = page.app.p;

	return !line_page_is_pasting(page.app.loop.line) && !has_work(page.app.session) &&
	       (!player_first_exercise(p) || player_commands(p) <= 1);
}

int web_has_typed(void)
{
	return has_work(page.app.session);
}

int web_has_attempt(void)
{
	struct player *excerpt = player_excerpt(page.app.p);
	bool has_attempt = player_has_attempt(excerpt, true);

	player_free_excerpt(excerpt);
	return has_attempt;
}

const char *web_link_loss(void)
{
	buf_clear(&page.answer);
	if (typed_lesson_follows_exercise(page.app.p))
		buf_puts(&page.answer,
			 "It lacks your questions, because it begins with an exercise");
	else
		typed_lesson_put_loss(&page.answer, page.app.p, "It");
	return buf_str(&page.answer);
}

int web_has_password(void)
{
	return player_excerpt_has(page.app.p, command_has_password);
}

int web_has_unsaved_recording(void)
{
	return session_unsaved(page.app.session);
}

int web_follows_course(void)
{
	return session_course_lesson(page.app.session) != NULL;
}

void web_follow_course(int on)
{
	session_follow_course(page.app.session, on);
}
