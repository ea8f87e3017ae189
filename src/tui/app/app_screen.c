/* The screen as a whole: layout, theme, mouse, blank, redraw, suspend, quit. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "etcd/api/version.h"
#include "session/interactive/files.h"
#include "session/player/exercises.h"
#include "shell/interpreter/screen_setting.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"

static void do_blank(struct app *a, const char *arg)
{
	(void)arg;
	a->v.overlay = OVERLAY_BLANK;
}

static void do_reveal(struct app *a, const char *arg)
{
	(void)arg;
	if (attempt_awaits_answer(player_attempt(a->p)) && !player_exercise(a->p)->hints.n)
		app_notice(a, "This prediction has no hints.");
	else if (player_exercise(a->p))
		player_next_hint(a->p);
	else
		a->v.reveal = !a->v.reveal;
}

static void do_say(struct app *a, const char *arg)
{
	app_say(a, arg);
}

static void do_ask(struct app *a, const char *arg)
{
	app_ask(a, arg);
}

/* Kept for the next start. */
static void keep(struct app *a, const char *setting, const char *value, struct buf *said)
{
	struct buf err = {0};

	if (!session_set_setting(a->session, setting, value, &err) &&
	    !session_add_to_report(a->session, REPORT_LISTED_ERROR, buf_str(&err)))
		buf_printf(said, " It was not saved: %s", buf_str(&err));
	buf_free(&err);
}

/* A named layout is saved.  One reached with L is not: it would override every later demo's own. */
static void do_layout(struct app *a, const char *arg)
{
	bool cycles = strcmp(arg, "next") == 0 || !arg[0];
	const char *name = cycles ? subject_name((a->v.subject + 1) % SUBJECT_COUNT) : arg;
	struct buf said = {0};

	if (!app_choose_layout(a, name)) {
		app_fail(
		    a,
		    "Unknown layout: expected auto, raft, store, watch, lease, disk or latency.");
		return;
	}
	buf_printf(&said, "Layout %s.", name);
	if (!cycles || a->v.subject == SUBJECT_AUTO)
		keep(a, "layout", name, &said);
	app_notice(a, buf_str(&said));
	buf_free(&said);
}

/* A file is found again from another folder. */
static void keep_theme(struct app *a, const char *name, struct buf *said)
{
	struct buf whole = {0};

	if (strchr(name, '/'))
		files_absolute(&whole, name);
	else
		buf_puts(&whole, name);
	keep(a, "theme", buf_str(&whole), said);
	buf_free(&whole);
}

static void do_theme(struct app *a, const char *arg)
{
	struct buf err = {0};
	int i = 0;

	if (strcmp(arg, "next") == 0) {
		while (theme_names[i] && strcmp(theme_names[i], a->theme.name) != 0)
			i++;
		arg = theme_names[i] && theme_names[i + 1] ? theme_names[i + 1] : theme_names[0];
	}
	if (!arg[0])
		arg = "auto";
	if (theme_load(&a->theme, arg, &err)) {
		app_show_theme(a);
		buf_printf(&err, "Theme %s.", a->theme.name);
		keep_theme(a, arg, &err);
		app_notice(a, buf_str(&err));
	} else {
		app_fail(a, buf_str(&err));
	}
	buf_free(&err);
}

/* "on", "off", or the other one. */
static bool switched(bool now, const char *arg)
{
	return strcmp(arg, "on") == 0 || (strcmp(arg, "off") != 0 && !now);
}

static void do_quiz(struct app *a, const char *arg)
{
	a->v.quiz = switched(a->v.quiz, arg);
	a->v.asks = a->v.reveal = false;
	app_notice(a, a->v.quiz ? "Quiz: SPACE asks first, and then shows the step and the answer."
				: "Quiz off.");
}

static void do_notes(struct app *a, const char *arg)
{
	a->v.notes = switched(a->v.notes, arg);
	app_notice(a, a->v.notes ? "Notes: the story has the answer and the next command."
				 : "Notes off.");
}

static void do_etcd_version(struct app *a, const char *arg)
{
	unsigned now = player_world(a->p)->cfg.etcd_version;
	unsigned next = now == ETCD_NEWEST ? ETCD_OLDEST : now + 1;
	struct buf err = {0};

	if (!session_choose_version(a->session, arg[0] ? etcd_version_named(arg) : next, &err))
		buf_printf(&err, "This cluster runs etcd %s. To start another: new --etcd=%s",
			   etcd_release(now)->name, arg[0] ? arg : etcd_release(next)->name);
	if (err.n)
		app_fail(a, err.p);
	else
		app_notice(a, session_notice(a->session));
	buf_free(&err);
}

static void do_fold(struct app *a, const char *arg)
{
	a->v.unfolded = !switched(!a->v.unfolded, arg);
	app_notice(a, a->v.unfolded
			  ? "All Kubernetes writes are shown."
			  : "Heartbeats, leader elections and Events of Kubernetes are folded.");
}

static void do_pgdn(struct app *a, const char *arg)
{
	a->v.pgdn_steps = strcmp(arg, "step") == 0;
	app_notice(a, a->v.pgdn_steps ? "PgDn and PgUp step, whatever has the focus."
				      : "PgDn and PgUp move in the pane that has the focus.");
}

static void do_mouse(struct app *a, const char *arg)
{
	a->mouse = switched(a->mouse, arg);
	struct buf said = {0};

	tty_mouse(a->loop.tty, a->mouse);
	buf_puts(&said, a->mouse ? "Mouse on. M turns it off." : "Mouse off.");
	keep(a, "mouse", a->mouse ? "on" : "off", &said);
	app_notice(a, buf_str(&said));
	buf_free(&said);
}

static void do_motion(struct app *a, const char *arg)
{
	struct buf said = {0};

	a->motion_option = NULL;
	buf_printf(&said, "Motion %s.", arg);
	keep(a, "motion", arg, &said);
	app_notice(a, buf_str(&said));
	buf_free(&said);
}

/* t opens the timeline, then the list, and then returns to the main view. */
static void do_trace_pane(struct app *a, const char *arg)
{
	bool is_open = a->v.focus == PANE_TRACE;
	int form = choice_index(cmd_trace_pane.arguments, bytes_of(arg));

	if (form < 0 && is_open)
		form = a->v.trace == TRACE_PANE_LADDER ? TRACE_PANE_LIST : TRACE_PANE_OFF;
	else if (form < 0)
		form = TRACE_PANE_LADDER;
	a->v.place[PANE_TRACE] = (struct place){.follow = true};
	if (form != TRACE_PANE_OFF) {
		a->v.trace = (enum trace_mode)form;
		a->v.focus = PANE_TRACE;
	} else if (is_open) {
		a->v.focus = PANE_STAGE;
		a->v.zoom = false;
	}
}

static void do_cancel(struct app *a, const char *arg)
{
	(void)arg;
	if (a->v.playing) {
		a->v.playing = false;
		app_notice(a, "Stopped.");
		return;
	}
	if (a->v.page)
		app_notice(a, "Nothing to interrupt.");
	else if (a->v.typing)
		app_notice(a, "Nothing to interrupt. Ctrl-D quits, ESC leaves the prompt.");
	else
		app_notice(a, "Nothing to interrupt. q quits.");
}

static void do_redraw(struct app *a, const char *arg)
{
	(void)arg;
	tty_redraw(a->loop.tty);
}

static void do_suspend(struct app *a, const char *arg)
{
	(void)arg;
	a->v.playing = false;
	tty_suspend(a->loop.tty);
}

void app_quit(struct app *a)
{
	if (app_host_holds_quit(a))
		return;
	if (session_unsaved(a->session) && !a->v.quit_asked) {
		a->v.quit_asked = true;
		app_notice(
		    a,
		    "The recording is not saved. q again quits without it; :save FILE saves it.");
		return;
	}
	a->loop.quit = true;
}

/* q: what lies on top closes; where nothing does, the program ends. */
static void do_close(struct app *a, const char *arg)
{
	(void)arg;
	if (a->v.overlay != OVERLAY_NONE)
		a->v.overlay = OVERLAY_NONE;
	else if (a->v.zoom)
		a->v.zoom = false;
	else
		app_quit(a);
}

const struct command_row cmd_layout = {
    .name = "layout",
    .hidden = true,
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .looks = true,
    .usage = "layout [name]",
    .summary = "Chooses a layout: auto, raft, store, watch, lease, disk, latency, tiny, "
	       "standard, large or wall",
    .example = "layout store",
    .arguments = "@layout",
    .setting = "layout",
    .on_screen = do_layout,
};

const struct command_row cmd_theme = {
    .name = "theme",
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .looks = true,
    .usage = "theme [name]",
    .summary = "Chooses the colour theme",
    .description = "The built-in themes are auto, dark, light, contrast, mono and page.",
    .example = "theme dark",
    .arguments = "@theme",
    .on_screen = do_theme,
};

const struct command_row cmd_blank = {
    .name = "blank",
    .hidden = true,
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .usage = "blank",
    .summary = "Blanks the screen until a key is pressed",
    .example = "blank",
    .on_screen = do_blank,
};

const struct command_row cmd_say = {
    .name = "say",
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .usage = "say <text>",
    .summary = "Displays your text in the story pane",
    .description =
	"Put the text in double quotes if it has a semicolon. A typed line that begins with `#` "
	"needs no quotes, and is saved as narration too.",
    .example = "say \"Watch S1's revision.\"",
    .arguments = "TEXT",
    .takes_text = true,
    .annotates = "#",
    .on_screen = do_say,
};

const struct command_row cmd_ask = {
    .name = "ask",
    .group = GROUP_LOOKING,
    .layer = LAYER_SCREEN,
    .usage = "ask <text>",
    .summary = "Displays your question in the story pane",
    .description =
	"Put the text in double quotes if it has a semicolon. A typed line that begins with "
	"`#?` needs no quotes, and is saved as a question too.",
    .example = "ask \"What is S1's revision?\"",
    .arguments = "TEXT",
    .takes_text = true,
    .annotates = "#?",
    .on_screen = do_ask,
};

const struct command_row cmd_reveal = {
    .name = "reveal",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "reveal",
    .summary = "Shows or hides the answer to the question on the screen",
    .example = "reveal",
    .on_screen = do_reveal,
};

const struct command_row cmd_quiz = {
    .name = "quiz",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "quiz [on | off]",
    .summary = "Controls quiz mode, in which each step shows its question first",
    .example = "quiz on",
    .arguments = "on|off",
    .on_screen = do_quiz,
};

const struct command_row cmd_notes = {
    .name = "notes",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "notes [on | off]",
    .summary =
	"Controls the teacher's notes, which show the quiz answer and the next command in advance",
    .example = "notes on",
    .arguments = "on|off",
    .on_screen = do_notes,
};

const struct command_row cmd_etcd_version = {
    .name = "etcd-version",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "etcd-version [version]",
    .summary = "Chooses the default etcd version; works only on the start screen",
    .example = "etcd-version 3.6",
    .arguments = ETCD_VERSION_NAMES,
    .on_screen = do_etcd_version,
};

const struct command_row cmd_fold = {
    .name = "fold",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "fold [on | off]",
    .summary = "Hides or shows Kubernetes' heartbeats, leader elections and Events",
    .example = "fold on",
    .arguments = "on|off",
    .on_screen = do_fold,
};

const struct command_row cmd_pgdn = {
    .name = "pgdn",
    KEY_COMMAND,
    .usage = "pgdn <pane | step>",
    .summary = "Sets whether PgDn and PgUp scroll the focused pane or change the step",
    .example = "pgdn pane",
    .arguments = "pane|step",
    .on_screen = do_pgdn,
};

const struct command_row cmd_mouse = {
    .name = "mouse",
    KEY_COMMAND,
    .usage = "mouse [on | off]",
    .summary = "Turns mouse support on or off",
    .example = "mouse on",
    .arguments = "on|off",
    .on_screen = do_mouse,
};

const struct command_row cmd_motion = {
    .name = "motion",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "motion <auto | on | off>",
    .summary = "Sets whether steps and typed commands are animated",
    .example = "motion auto",
    .arguments = "auto|on|off",
    .on_screen = do_motion,
};

const struct command_row cmd_trace_pane = {
    .name = "trace-pane",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .looks = true,
    .usage = "trace-pane [list | ladder | off]",
    .summary = "Shows the trace as a timeline (`ladder`) or as a list",
    .description =
	"Without an argument, it goes from the timeline to the list, and then closes the trace.",
    .example = "trace-pane list",
    .arguments = "list|ladder|off", /* in the order of enum trace_mode */
    .on_screen = do_trace_pane,
};

const struct command_row cmd_cancel = {
    .name = "cancel",
    KEY_COMMAND,
    .usage = "cancel",
    .summary = "Stops the playback that `play` started, as Ctrl-C does",
    .example = "cancel",
    .on_screen = do_cancel,
};

const struct command_row cmd_redraw = {
    .name = "redraw",
    KEY_COMMAND,
    .looks = true,
    .usage = "redraw",
    .summary = "Redraws the screen",
    .example = "redraw",
    .on_screen = do_redraw,
};

const struct command_row cmd_suspend = {
    .name = "suspend",
    KEY_COMMAND,
    .usage = "suspend",
    .summary = "Suspends the program; type fg in the shell to resume it",
    .example = "suspend",
    .on_screen = do_suspend,
};

const struct command_row cmd_close = {
    .name = "close",
    KEY_COMMAND,
    .usage = "close",
    .summary = "Closes an overlay or a zoomed pane, or quits if neither is open",
    .example = "close",
    .on_screen = do_close,
};
