/* pause-member and resume-member: SIGSTOP and SIGCONT for the process of a member.  `pause` and
 * `resume` also take a client (pause_client.h). */
#include "commands/faults/pause_client.h"
#include "shell/interpreter/processes.h"
#include "shell/interpreter/command.h"
#include "commands/faults/faults.h"
#include "commands/simulator/kube.h"
#include "commands/faults/arguments.h"
#include "commands/simulator/rows.h"
#include "shell/interpreter/timed_fault.h"

/* Whether the member can be paused, or resumed.  If not, the job has failed. */
static bool is_possible(struct shell *s, struct job *j, unsigned m, bool pause)
{
	enum member_condition condition = world_member(s->w, m)->condition;

	if (condition == (pause ? MEMBER_UP : MEMBER_PAUSED))
		return true;
	if (condition == MEMBER_UP)
		return command_refuse(s, j, "S%u is not paused: `pause S%u` pauses it", m, m);
	return command_reject_member_state(s, j, m);
}

static void pause_run(struct shell *s, struct job *j, const struct parsed *p, bool pause)
{
	bool members[MEMBERS_MAX] = {0};

	if (timed_fault_schedule(s, j, p) || !command_arguments(s, j, p, 1, MEMBERS_MAX))
		return;
	if (!kube_read_targets(s, j, p, pause ? KUBE_PAUSE : KUBE_RESUME, members))
		return;
	for (unsigned m = 1; m <= s->w->nmembers; m++)
		if (members[m - 1] && !is_possible(s, j, m, pause))
			return;
	for (unsigned m = 1; m <= s->w->nmembers; m++) {
		if (members[m - 1] && pause)
			sim_pause_member(s->w, m);
		else if (members[m - 1])
			sim_resume_member(s->w, m);
	}
	kube_strike_targets(s, p, pause ? KUBE_PAUSE : KUBE_RESUME);
	command_end(j);
}

static void run_pause(struct shell *s, struct job *j, const struct parsed *p)
{
	pause_run(s, j, p, true);
}

static void run_resume(struct shell *s, struct job *j, const struct parsed *p)
{
	pause_run(s, j, p, false);
}

const struct command_row cmd_pause_member = {
    .name = "pause-member",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "pause-member <member>...",
    .summary = "Freezes a member's process with SIGSTOP",
    .description =
	"The member's connections stay open, and messages for it queue until it is resumed.",
    .example = "pause-member S1",
    .arguments = "@process ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = run_pause,
};

const struct command_row cmd_resume_member = {
    .name = "resume-member",
    .is_basic_fault = true,
    .group = GROUP_FAULTS,
    .usage = "resume-member <member>...",
    .summary = "Resumes a paused member with SIGCONT",
    .description = "The member first finishes the work that was interrupted, and then handles the "
		   "queued messages.",
    .example = "resume-member S1",
    .offers = {{OFFER_PAUSED_MEMBER, "@", "let it run again"}},
    .arguments = "@process ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = run_resume,
};

static void pause_client_or_member(struct shell *s, struct job *j, const struct parsed *p)
{
	if (timed_fault_schedule(s, j, p))
		return;
	if (p->args.n == 1 && !names_process(s->w, p->args.v[0]) && names_client(s, p->args.v[0]))
		pause_client(s, j, p->args.v[0]);
	else
		run_pause(s, j, p);
}

/* `pause` with arguments.  Without any, it belongs to the screen, whose row has the help. */
const struct command_row cmd_pause_process = {
    .name = "pause",
    .for_member = "pause-member",
    .group = GROUP_FAULTS,
    .usage = "pause <client> | <wN> | <member>...",
    .example = "pause S1",
    .arguments = "@process|@job|@watcher ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = pause_client_or_member,
};

static void resume_client_or_member(struct shell *s, struct job *j, const struct parsed *p)
{
	if (timed_fault_schedule(s, j, p))
		return;
	if (p->args.n && !command_find_watcher(s, p->args.v[0]) &&
	    names_process(s->w, p->args.v[0])) {
		j->row = &cmd_resume_member;
		run_resume(s, j, p);
	} else if (command_arguments(s, j, p, 1, 1) && resume_client(s, j, p->args.v[0])) {
		j->row = &cmd_pause_process; /* the account treats that as a fault's end */
	}
}

const struct command_row cmd_resume = {
    .name = "resume",
    .for_member = "resume-member",
    .group = GROUP_WATCHERS,
    .subject = SUBJECT_WATCH,
    .usage = "resume <client> | <wN> | <member>...",
    .summary = "Continues a paused client or member, or reconnects a watcher",
    .description = "A stalled watcher reads its queued events. A reconnected watch continues after "
		   "the last revision that the watcher received, so the member first replays the "
		   "missed events. If those revisions have been compacted, the watch is canceled.",
    .example = "resume w1",
    .offers = {{OFFER_CUT_WATCHER, "@", "reconnect it"}},
    .arguments = "@watcher|@job|@process ...",
    .flags = timed_fault_flags,
    .nflags = 1,
    .run = resume_client_or_member,
};

/* ---- in random schedules ---- */

static void draw_pause(struct drawing *d, struct action *a)
{
	d->struck = a->member;
}

static bool is(const struct world *w, const struct action *a, enum member_condition c)
{
	return world_member(w, a->member)->condition == c;
}

static bool pause_member(struct world *w, struct action *a)
{
	bool up = is(w, a, MEMBER_UP);

	if (up)
		sim_pause_member(w, a->member);
	return up;
}

const struct fault fault_pause_member = {
    .often = {{ACT_PAUSE_MEMBER, 3, CLASS_PAUSE}},
    .draw = draw_pause,
    .strike = pause_member,
};

static bool go_on(struct world *w, struct action *a)
{
	bool paused = is(w, a, MEMBER_PAUSED);

	if (paused)
		sim_resume_member(w, a->member);
	return paused;
}

static bool end_pause(const struct world *w, unsigned member, struct action *a)
{
	a->kind = ACT_RESUME_MEMBER;
	return member && is(w, a, MEMBER_PAUSED);
}

const struct fault fault_resume_member = {
    .often = {{ACT_RESUME_MEMBER, 4, CLASS_PAUSE}},
    .ends = true,
    .strike = go_on,
    .end = end_pause,
};
