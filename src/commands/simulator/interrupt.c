/* Commands for background commands: jobs lists them; interrupt and terminate send Ctrl-C and
 * SIGTERM.  etcdctl then exits silently, and a request that it has already sent may still succeed. */
#include "commands/simulator/interrupt.h"

#include "commands/etcdctl/recipe.h"
#include "commands/etcdctl/rows.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/keep.h"

int64_t job_renewed_lease(const struct job *j)
{
	if (recipe(j))
		return recipe(j)->lease;
	return j->row == &cmd_lease_keep_alive ? j->id : 0;
}

bool job_sends_keep_alives(const struct job *j)
{
	return job_renewed_lease(j) && (!recipe(j) || recipe(j)->keeps_alive);
}

void signal_client(struct shell *s, struct job *j, const struct job *target)
{
	const struct paused_client *paused = world_paused_client(s->w, target->command);

	j->signaled = target->number;
	if (!paused) {
		shell_signal_job(s, target);
		return;
	}
	shell_edit_job(s, target)->has_signal = true;
	command_note(s, "%s is paused, and handles the signal only after `resume %s`", paused->name,
		     paused->name);
}

void note_ended_client(struct shell *s, const struct job *j, const struct job *ended)
{
	if (job_renewed_lease(ended))
		active_faults_add_client(
		    &s->account.faults,
		    (struct ended_client){.command = command_keep(s, j->text).p,
					  .name = ended->client ? ended->client : DEFAULT_CLIENT,
					  .lease = job_renewed_lease(ended),
					  .ms = s->w->now_ms,
					  .event = s->w->events,
					  .key = recipe(ended) ? recipe(ended)->key : BYTES("")});
}

static void interrupt_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!command_arguments(s, j, p, 1, 1))
		return;
	const struct job *target = background_named(s, p->args.v[0]).job;

	if (!target) {
		background_reject(s, j, p->args.v[0]);
		return;
	}
	note_ended_client(s, j, target);
	signal_client(s, j, target);
	command_end(j);
}

static void jobs_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (command_arguments(s, j, p, 0, 0))
		background_list(s, command_out(s));
	command_end(j);
}

const struct command_row cmd_jobs = {
    .name = "jobs",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage = "jobs [--keep]",
    .summary = "Lists the background commands and the watchers",
    .description = "A command that ends with & runs in the background. Every command that sends a "
		   "request, except a watch, takes the next of the names r1, r2 and so on, so the "
		   "first background command is not always r1.",
    .example = "jobs",
    .flags = keep_flags,
    .nflags = 1,
    .run = jobs_run,
};

const struct command_row cmd_interrupt = {
    .name = "interrupt",
    .modes = IN_ANY_MODE,
    .group = GROUP_TIME,
    .usage = "interrupt <rN | client>",
    .summary = "Sends Ctrl-C (SIGINT) to a background command",
    .description = "`jobs` lists the names r1, r2 and so on, and `as` names a client.",
    .example = "interrupt r1",
    .offers = {{OFFER_RENEWED_LEASE, "r#", "end its client with Ctrl-C"}},
    .arguments = "@job",
    .run = interrupt_run,
};

const struct command_row cmd_terminate = {
    .name = "terminate",
    .hidden = true,
    .group = GROUP_TIME,
    .usage = "terminate <rN | client>",
    .summary = "Sends SIGTERM to a background command",
    .example = "terminate r1",
    .arguments = "@job",
    .run = interrupt_run,
};
