#include "commands/faults/pause_client.h"

#include "base/text.h"
#include "commands/etcdctl/recipe.h"
#include "commands/simulator/interrupt.h"
#include "commands/simulator/rows.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/timed_fault.h"

bool names_client(const struct shell *s, struct bytes word)
{
	uint64_t number;

	return background_number(word, 'r', &number) || background_number(word, 'w', &number) ||
	       command_find_watcher(s, word) || background_named(s, word).count;
}

/* Returns the name as it can be typed, in the world's heap. */
static const char *keep_name(struct shell *s, struct bytes name)
{
	scoped(buf) word = {0}, text = {0};

	spelling_put_word(&word, name);
	text_safe(&text, buf_bytes(&word), false);
	return command_keep(s, buf_bytes(&text)).p;
}

/* ---- pause ---- */

static void pause_watcher(struct shell *s, struct job *j, struct bytes name)
{
	uint32_t watcher = command_watcher(s, j, name);

	if (!watcher)
		return;
	if (world_watch(s->w, watcher)->stalled) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "w%u is already stalled: `resume w%u` lets it read", watcher, watcher);
		return;
	}
	j->row = &cmd_stall;
	sim_stall(s->w, watcher, true);
}

static bool can_pause(struct shell *s, struct job *j, const struct job *target, const char *name)
{
	const struct paused_client *paused = world_paused_client(s->w, target->command);

	if (paused)
		return command_refuse(s, j, "%s is already paused: `resume %s` continues it", name,
				      paused->name);
	if (job_is_timed_fault(target))
		return command_refuse(
		    s, j, "%s is a timed fault, not a client: `interrupt %s` cancels it", name,
		    name);
	if (row_asks_api_server(target->row))
		return command_refuse(
		    s, j, "%s runs kubectl, which cannot be paused: expected a command of etcdctl",
		    name);
	if (target->row == &cmd_grpc)
		return command_refuse(s, j,
				      "%s is a request of a real client, which cannot be paused "
				      "here: send SIGSTOP to its process",
				      name);
	return true;
}

static void pause_command(struct shell *s, struct job *j, const struct job *target,
			  struct bytes word)
{
	const char *name = keep_name(s, word);

	if (!can_pause(s, j, target, name))
		return;
	sim_pause_client(s->w, (struct paused_client){.command = target->command, .name = name});
	if (target != s->fg)
		return;
	shell_add_background(s, s->fg); /* `step` no longer drives it */
	s->fg = NULL;
	s->held = false;
}

void pause_client(struct shell *s, struct job *j, struct bytes name)
{
	const struct job *target = background_named(s, name).job;
	uint64_t number;

	command_end(j);
	if (command_find_watcher(s, name) || background_number(name, 'w', &number))
		pause_watcher(s, j, name);
	else if (target)
		pause_command(s, j, target, name);
	else
		background_reject(s, j, name);
}

/* ---- resume ---- */

/* The shell has skipped these jobs, whatever they waited for. */
static void wake_jobs(struct shell *s, uint32_t command)
{
	for (size_t i = 0; i < s->bg.n; i++) {
		if (s->bg.v[i]->command != command)
			continue;
		shell_edit_job(s, s->bg.v[i])->was_paused = true;
		sleepers_wake(&s->sleepers, s->bg.v[i]->turn);
	}
}

void end_pause_of_killed(struct shell *s, uint32_t command)
{
	if (!world_paused_client(s->w, command))
		return;
	sim_end_client_pause(s->w, command);
	wake_jobs(s, command);
}

/* Returns the job that was paused under this name, which a later client may have too; or else the only
 * job that has the name; or NULL. */
static const struct job *find_job(struct shell *s, struct bytes word)
{
	const char *name = keep_name(s, word);

	for (size_t i = 0; i < s->bg.n; i++) {
		const struct job *j = s->bg.v[i];
		const struct paused_client *paused = world_paused_client(s->w, j->command);

		if (paused && j->text.n && strcmp(paused->name, name) == 0)
			return j;
	}
	return background_named(s, word).job;
}

/* A client that has missed its lease's deadline gives the lease up, even if that has yet to expire. */
static void note_missed_deadline(struct shell *s, const struct job *client)
{
	const struct paused_client *paused = world_paused_client(s->w, client->command);

	for (size_t i = 0; i < s->bg.n; i++) {
		const struct job *j = s->bg.v[i];

		if (j->command != paused->command || !job_sends_keep_alives(j) ||
		    j->deadline_ms > s->w->now_ms)
			continue;
		scoped(buf) text = {0};

		buf_printf(&text, "pause %s", paused->name);
		active_faults_add_client(
		    &s->account.faults,
		    (struct ended_client){.command = command_keep(s, buf_bytes(&text)).p,
					  .name = j->client ? j->client : DEFAULT_CLIENT,
					  .lease = job_renewed_lease(j),
					  .ms = paused->since_ms,
					  .event = s->w->events,
					  .key = recipe(j) ? recipe(client)->key : BYTES("")});
	}
}

/* Whether `resume` would change nothing for the watcher of a waiting `lock` or `elect`. */
static bool is_reading(const struct watch_client *c)
{
	return !c->stalled && (c->state == WATCH_LIVE || c->state == WATCH_REPLAYING);
}

static void resume_command(struct shell *s, struct job *j, const struct job *paused)
{
	struct job *target = shell_edit_job(s, paused);
	const struct watch_client *relay = world_watch(s->w, target->relay);

	note_missed_deadline(s, target);
	sim_resume_client(s->w, target->command);
	wake_jobs(s, target->command);
	if (relay && (relay->stalled || relay->state == WATCH_IS_CUT))
		sim_resume(s->w, target->relay);
	if (target->has_signal) {
		target->has_signal = false;
		signal_client(s, j, target);
	}
}

static void resume_watcher(struct shell *s, struct job *j, struct bytes name)
{
	uint32_t watcher = command_watcher_or_waiter(s, j, name);

	if (watcher)
		sim_resume(s->w, watcher);
}

static void reject_unknown_client(struct shell *s, struct job *j, struct bytes name)
{
	if (s->w->paused_clients.n)
		command_fail(s, j, STATUS_BAD_ARGS,
			     "unknown client \"%.*s\": expected a paused one, such as %s",
			     (int)name.n, name.p, s->w->paused_clients.v[0].name);
	else
		command_fail(s, j, STATUS_BAD_ARGS,
			     "unknown client \"%.*s\": no command is paused; `jobs` lists the "
			     "commands and watchers",
			     (int)name.n, name.p);
}

bool resume_client(struct shell *s, struct job *j, struct bytes name)
{
	const struct job *target = find_job(s, name);
	const char *typed = keep_name(s, name);
	bool is_paused = target && world_paused_client(s->w, target->command);
	uint64_t number;

	command_end(j);
	if (is_paused)
		resume_command(s, j, target);
	else if (command_find_watcher(s, name))
		resume_watcher(s, j, name);
	else if (target && (!target->relay || is_reading(world_watch(s->w, target->relay))))
		command_fail(s, j, STATUS_BAD_ARGS, "%s is not paused: `pause %s` pauses it", typed,
			     typed);
	else if (background_named(s, name).count || background_number(name, 'w', &number))
		resume_watcher(s, j, name);
	else
		reject_unknown_client(s, j, name);
	return is_paused;
}
