/* Moving in time: keys and commands that step, go back, play, and start a demo. */
#include <string.h>

#include "base/os/monotonic.h"
#include "commands/simulator/rows.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"
#include "tui/screen/stops.h"
#include "session/interactive/course.h"
#include "session/interactive/demos.h"
#include "session/player/exercises.h"
#include "session/player/forecast.h"
#include "session/player/whatif.h"
#include "tui/panes/story/commentary.h"
#include "shell/interpreter/timed_fault.h"

static void move(struct app *a, bool (*how)(struct player *), const char *at_end)
{
	a->v.playing = false;
	app_moved(a);
	if (!how(a->p))
		app_notice(a, at_end);
}

/* The first half of a step of a quiz.  False: the step itself is next. */
static bool ask_first(struct app *a)
{
	if (!a->v.quiz || a->v.asks || player_is_inside_step(a->p) ||
	    !player_next_question(a->p)[0])
		return false;
	app_moved(a);
	return a->v.asks = true;
}

static bool step_forward(struct player *p)
{
	return player_is_held(p) ? stop_next(p) : player_step(p);
}

bool app_play_step(struct app *a)
{
	player_skip_trailing_text(a->p);
	if (ask_first(a))
		return true;
	struct animation_start start = animation_start_here(a->p);

	app_moved(a);
	bool stepped = step_forward(a->p);
	app_begin_motion(a, &start);
	return stepped;
}

static void offer_next_demo(struct app *a)
{
	const struct demo *next = session_next_demo(a->session);
	const struct exercise *exercise = session_demo_exercise(a->session);
	const char *key = a->v.page ? "Next lesson" : a->v.typing ? "ESC D" : "D";
	struct buf text = {0};

	buf_puts(&text, player_exercise(a->p) ? "This is the end. `edit` returns to your program."
					      : buf_str(&a->v.notice));
	if (next && !player_exercise(a->p))
		buf_printf(&text, " %s starts the next %s: %s.", key,
			   next->exercise ? "exercise" : "demo", next->title);
	if (exercise)
		buf_printf(&text, " To practise this one, type `exercise %s`.", exercise->name);
	app_notice(a, buf_str(&text));
	buf_free(&text);
}

/* A prediction or a program continues only with what the student types. */
static bool asks_for_line(struct app *a)
{
	const struct attempt *attempt = player_attempt(a->p);
	bool can_redo = player_at(a->p).input < player_end(a->p).input &&
			(attempt->is_running || !attempt_awaits_answer(attempt));

	if (attempt_lets_time_pass(attempt) || can_redo)
		return false;
	if (player_has_solved(a->p))
		app_notice(a, a->v.page	    ? "Solved. Press Next lesson."
			      : a->v.typing ? "ESC D opens the next lesson."
					    : "D opens the next lesson.");
	else if (a->v.page && a->v.typing && line_look(a->loop.line).length)
		app_notice(a, "Press Submit or Enter to send what you have typed.");
	else
		app_run_binding(a, attempt_takes_program(attempt) ? "type" : "type submit");
	return true;
}

/* No command can solve a prediction that has a wrong answer, or an attempt that has failed. */
static void put_standstill(const struct app *a, struct buf *out)
{
	const struct attempt *attempt = player_attempt(a->p);

	if (!attempt->exercise || attempt->state == ATTEMPT_OPEN ||
	    attempt->state == ATTEMPT_SOLVED)
		commentary_put_standstill(a->p, out);
	else if (attempt->exercise->kind == EXERCISE_PREDICT && a->v.page)
		buf_puts(out, "Not solved. Press Start again or Next lesson.");
	else if (attempt->exercise->kind == EXERCISE_PREDICT)
		buf_printf(out, "Not solved. %sr starts again; %sD opens the next lesson.",
			   view_key_prefix(&a->v), view_key_prefix(&a->v));
	else
		buf_puts(out, "This attempt has failed. ← steps back; `rewind` starts again.");
}

/* At the end of free play, runs to the next thing that happens as one `wait`.  False: nothing would
 * happen, and the screen says what is needed. */
static bool wait_for_happening(struct app *a)
{
	struct forecast next = player_forecast(a->p);
	struct buf advice = {0};

	app_moved(a);
	if (next.what) {
		stop_wait(a->p, next.in_ms);
		return true;
	}
	put_standstill(a, &advice);
	app_notice(a, buf_str(&advice));
	buf_free(&advice);
	return false;
}

static void stay_at_present(struct app *a)
{
	app_notice(a, "There is no later step. SPACE lets time pass until something happens.");
}

static void run_next_step(struct app *a)
{
	struct animation_start start = animation_start_here(a->p);
	const char *end = player_end_text(a->p);
	bool at_end = end[0] && !player_is_held(a->p);
	const char *advice =
	    a->v.page ? "This is the end. Press Type for a command, or Demos for another demo."
		      : "This is the end. : types a command, d chooses another demo.";

	move(a, step_forward, at_end ? end : advice);
	if (at_end)
		offer_next_demo(a);
	else
		app_begin_motion(a, &start);
}

static void next_step(struct app *a, bool may_wait)
{
	player_skip_trailing_text(a->p);
	struct animation_start start = animation_start_here(a->p);

	if (a->v.playing) /* SPACE pauses */
		a->v.playing = false;
	else if (a->v.welcome && app_is_unused(a))
		app_start_demo(a, "course");
	else if ((may_wait && app_continue_course(a)) || asks_for_line(a) || ask_first(a))
		return;
	else if (!player_can_wait(a->p))
		run_next_step(a);
	else if (!may_wait)
		stay_at_present(a);
	else if (wait_for_happening(a))
		app_begin_motion(a, &start);
}

/* At the end of free play it first records the `wait` of SPACE, and goes back to its start. */
static void next_event(struct app *a)
{
	struct player_position here = player_at(a->p);

	if (player_can_wait(a->p)) {
		a->v.playing = false;
		if (!wait_for_happening(a) || player_is_held(a->p))
			return;
		player_seek(a->p, here);
	}
	struct animation_start start = animation_start_here(a->p);

	move(a, stop_next, "This is the end.");
	app_begin_motion(a, &start);
}

static void do_next(struct app *a, const char *unit)
{
	if (unit[0]) /* SPACE never runs an undone command again */
		player_prepare_forward(a->p);
	if (strcmp(unit, "event") == 0)
		next_event(a);
	else if (strcmp(unit, "command") != 0)
		next_step(a, strcmp(unit, "step") != 0);
	else if (player_can_wait(a->p))
		stay_at_present(a);
	else
		move(a, player_step_command, "There is no later command.");
}

static void do_previous(struct app *a, const char *unit)
{
	if (strcmp(unit, "event") == 0)
		move(a, stop_previous, "This is the start.");
	else if (strcmp(unit, "command") == 0)
		move(a, player_back_command, "There is no earlier command.");
	else if (a->v.asks) /* the step has not run */
		app_moved(a);
	else if (player_is_after_addition(a->p))
		move(a, player_back_command, "This is the start.");
	else
		move(a, player_back, "This is the start.");
}

/* Play mode and animations run at 2^speed times their usual pace. */
static const struct {
	const char *name;
	int speed;
} speeds[] = {{"0.25", -2}, {"0.5", -1}, {"1", 0}, {"2", 1}, {"4", 2}, {"8", 3}, {"16", 4}};

static bool set_speed(struct app *a, const char *name)
{
	for (size_t i = 0; i < sizeof speeds / sizeof *speeds; i++)
		if (strcmp(speeds[i].name, name) == 0) {
			a->v.speed = speeds[i].speed;
			return true;
		}
	return false;
}

static void do_play(struct app *a, const char *arg)
{
	enum { FIRST_STEP_MS = 500 }; /* the present step has been read */

	a->v.playing = set_speed(a, arg) || !a->v.playing;
	a->v.overlay = OVERLAY_NONE;
	a->due_ms = monotonic_ms() + (player_next_text(a->p)[0] ? FIRST_STEP_MS : 0);
	if (a->v.playing && a->v.welcome && app_is_unused(a))
		app_start_demo(a, "course");
}

static void do_pause(struct app *a, const char *arg)
{
	(void)arg;
	a->v.playing = false;
}

static void do_faster(struct app *a, const char *arg)
{
	(void)arg;
	a->v.speed += a->v.speed < 4;
}

static void do_slower(struct app *a, const char *arg)
{
	(void)arg;
	a->v.speed -= a->v.speed > -2;
}

/* Returns to the program or script that the branch has left; false if there is none.  After a run of
 * whatif, a zoomed or focused pane would hide the table. */
static bool leave_branch(struct app *a)
{
	if (player_replays_whatif_run(a->p)) {
		a->v.zoom = false;
		a->v.focus = PANE_STAGE;
	}
	return player_leave_counterexample(a->p) || player_back_to_script(a->p);
}

/* Out of a branch of one's own it leads to the lesson, where it was left. */
static void do_rewind(struct app *a, const char *arg)
{
	bool is_confirmed = a->v.typing || a->asked_to_discard;

	(void)arg;
	a->asked_to_discard = false;
	if (leave_branch(a)) {
		app_moved(a);
	} else if (!player_attempt(a->p)->nlines) {
		app_moved(a);
		player_goto(a->p, 0, UINT64_MAX);
	} else if (is_confirmed) { /* an input, so that a step back restores the program */
		app_run_binding(a, "remove all");
	} else {
		a->asked_to_discard = true;
		app_notice(a, "r again removes your whole program; `remove N` removes one line.");
	}
}

static void do_lesson(struct app *a, const char *arg)
{
	(void)arg;
	if (leave_branch(a) ||
	    (player_missing_steps(a->p) && player_switch(a->p, player_branch_at(a->p, 0)))) {
		app_moved(a);
		app_leave_line(a);
	} else {
		app_notice(a, "This is not a branch of a demo. `rewind` restarts a demo.");
	}
}

const struct command_row cmd_play = {
    .name = "play",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .layer = LAYER_SCREEN,
    .usage = "play [0.25 | 0.5 | 1 | 2 | 4 | 8 | 16 | toggle]",
    .summary = "Steps through the script automatically; at the end of free play, runs the clock",
    .description = "The argument is the speed. At speed 1, a step stays for as long as its "
		   "narration takes to read, and the clock runs in real time.",
    .example = "play 2",
    .arguments = "0.25|0.5|1|2|4|8|16|toggle",
    .on_screen = do_play,
};

const struct command_row cmd_pause = {
    .name = "pause",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .layer = LAYER_SCREEN,
    .with_arguments = &cmd_pause_process,
    .usage = "pause [<client> | <wN> | <member>...]",
    .summary = "Freezes a client or a member with SIGSTOP; alone, pauses the playback of `play`",
    .description =
	"A client is a background command, such as r1, or A after `as A`. Until `resume`, it sends "
	"nothing, renews no lease and reads no response, but its timeouts run on. `interrupt` "
	"takes "
	"effect only after `resume`, and `kill` at once. The command that runs under a `lock` is "
	"frozen with it. `pause w1` is `stall w1`, and `pause S1` is `pause-member S1`.",
    .example = "pause",
    .arguments = "@process|@job|@watcher ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .on_screen = do_pause,
};

const struct command_row cmd_next = {
    .name = "next",
    .without_screen = "continue",
    KEY_COMMAND,
    .usage = "next [step | event | command]",
    .summary = "Goes forward one step, event or command",
    .description =
	"At the end of free play on the screen, `next` waits for the next election, catch-up, "
	"expiry or reply within a simulated minute, and `next step` does not move the clock. "
	"Without a unit, it never runs an undone command again.",
    .example = "next event",
    .arguments = "step|event|command",
    .on_screen = do_next,
};

const struct command_row cmd_previous = {
    .name = "previous",
    KEY_COMMAND,
    .usage = "previous [event | command]",
    .summary = "Goes back one step, event or command",
    .example = "previous event",
    .arguments = "event|command",
    .on_screen = do_previous,
};

const struct command_row cmd_faster = {
    .name = "faster",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .looks = true,
    .usage = "faster",
    .summary = "Doubles the playback speed",
    .example = "faster",
    .on_screen = do_faster,
};

const struct command_row cmd_slower = {
    .name = "slower",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .looks = true,
    .usage = "slower",
    .summary = "Halves the playback speed",
    .example = "slower",
    .on_screen = do_slower,
};

const struct command_row cmd_rewind = {
    .name = "rewind",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "rewind",
    .summary = "Goes back to the start, or returns to the demo if you have branched off from one",
    .example = "rewind",
    .on_screen = do_rewind,
};

const struct command_row cmd_lesson = {
    .name = "lesson",
    .modes = IN_SIMULATOR,
    KEY_COMMAND,
    .usage = "lesson",
    .summary = "Returns to the demo after you have branched off by typing your own commands",
    .example = "lesson",
    .on_screen = do_lesson,
};
