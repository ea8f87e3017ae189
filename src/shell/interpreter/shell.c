/* A shell, and how a command begins: its line is read, its row found, its flags parsed, and its run
 * function called, which says what the command waits for.  settle.c goes on from there.
 */
#include "shell/interpreter/shell.h"

#include <stdlib.h>

#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/settle.h"
#include "shell/interpreter/results.h"
#include "shell/interpreter/rules.h"
#include "shell/interpreter/scratch.h"
#include "kube/components/kube.h"
#include "shell/interpreter/syntax/no_raft.h"
#include "sim/cluster/client/endpoint.h"

struct shell *shell_new(const struct config *cfg, struct trace *trace)
{
	struct shell *s = xcalloc(1, sizeof *s);

	s->w = world_new(cfg, trace, actor_kinds);
	s->trace = trace;
	rules_begin(s);
	account_init(&s->account, s->w);
	s->format = "simple";
	s->scratch = xcalloc(1, sizeof *s->scratch);
	return s;
}

static struct job *new_job(struct shell *s, const struct command_line *l)
{
	struct scratch *x = s->scratch;
	struct job *j = x->spare ? x->spare : xmalloc(sizeof *j);

	x->spare = NULL;
	memset(j, 0, sizeof *j);
	j->row = l->row;
	j->command = ++s->commands;
	j->text = l->command;
	j->is_named = l->client.n > 0;
	if (j->is_named)
		j->client = command_keep(s, l->client).p;
	if (s->keeps_results)
		j->spelling = spelling_of(s, l);
	j->start_ms = s->w->now_ms;
	j->until_ms = INT64_MAX;
	j->timeout_ms = 5000;
	j->background = l->cut.background;
	j->npipes = l->cut.npipes;
	for (size_t i = 0; i < j->npipes; i++) {
		j->pipes[i] = l->cut.pipes[i];
		if (j->pipes[i].text.n)
			j->pipes[i].text = command_keep(s, j->pipes[i].text);
	}
	return j;
}

static bool only_looks(const struct command_row *row)
{
	return row->group == GROUP_LOOKING || row->group == GROUP_SESSION;
}

/* What is to become of a job after its run function: done, in the background, or the command under
 * way. */
static void place_job(struct shell *s, struct job *j, bool was_stepping)
{
	/* `show` and `why` only look: they must not run the events of a request that is still
	 * open. */
	bool looks = only_looks(j->row);

	if (s->in_step) {
		results_add(s, j, buf_bytes(&s->out));
		shell_filter(s, j, &s->out, &s->parts);
		shell_recycle(s, j);
		return;
	}
	bool over = shell_job_over(s, j);
	if (!over && !j->background) {
		shell_release_held(s);
		s->fg = j;
		return;
	}
	results_add(s, j, buf_bytes(&s->out));
	shell_filter(s, j, &s->out, &s->parts);
	if (over) {
		shell_recycle(s, j);
		if (!looks) /* a kill ends what was pending at the member, without any event */
			shell_poll_background(s);
	} else {
		shell_add_background(s, j);
	}
	shell_settle_or_flush(s, !was_stepping && !s->w->cfg.stepping && !looks);
}

static void run_job(struct shell *s, struct job *j, const struct command_line *l)
{
	struct parsed *p = &s->scratch->parsed;

	if (!command_parse(s, j, l, p))
		j->rejected = true;
	else if (p->help)
		command_put_help(s, bytes_of(j->row->name));
	else if (s->w->sole_endpoint && !endpoint_real(s->w) &&
		 command_needs_raft(j->row, p, &s->scratch->message))
		command_fail_message(s, j, STATUS_BAD_ARGS);
	else
		j->row->run(s, j, p);
}

/* Only the command's own advice is printed: the first `pending` late bytes are not its own. */
static void end_rejected(struct shell *s, struct job *j, size_t pending)
{
	shell_filter(s, j, &s->out, &s->parts);
	shell_recycle(s, j);
	s->commands--;
	if (s->late.n == pending)
		return;
	output_append(&s->out, &s->parts,
		      output_slice(output_of(&s->late, &s->late_parts), pending, SIZE_MAX));
	output_cut(&s->late_parts, pending);
	s->late.n = pending;
	s->late.p[pending] = 0;
}

/* The typed line is freed when the command has begun, and the job may make its first call later. */
static void keep_job_text(struct shell *s, struct job *j, const struct command_line *l)
{
	if (j->wait != WAIT_NOTHING && j->text.p == l->command.p)
		j->text = j->label ? bytes_of(j->label) : command_keep(s, j->text);
}

static bool begin(struct shell *s, const struct command_line *l, bool may_reject)
{
	bool was_stepping = s->w->cfg.stepping;
	size_t pending = s->late.n;

	check_that(!shell_busy(s));
	check_that(!l->row || l->row->layer == LAYER_SHELL);
	shell_clear_output(s);
	if (!l->row)
		return true;
	if (!s->looked)
		s->status_before = s->exit_status;
	s->looked = only_looks(l->row);
	s->exit_status = STATUS_OK;
	s->is_usage_error = false;
	s->started_watch = 0;
	shell_count_anew(s);
	struct job *j = new_job(s, l);
	struct account_mark before = account_mark(s->w);
	const char *fault = accounting_keep_fault(s, l);
	run_job(s, j, l);
	bool is_rejected = j->rejected && !j->acted;
	s->rejections += is_rejected;
	s->looked = s->looked && !is_rejected;
	if (may_reject && is_rejected) {
		accounting_explain(s);
		end_rejected(s, j, pending);
		return false;
	}
	keep_job_text(s, j, l);
	if (j->row->group != GROUP_LOOKING)
		accounting_begin(s, j, before, fault);
	place_job(s, j, was_stepping);
	accounting_update(s);
	if (l->row->group == GROUP_FAULTS)
		rules_fault(s);
	return true;
}

void shell_run(struct shell *s, const struct command_line *l)
{
	begin(s, l, false);
}

bool shell_try(struct shell *s, const struct command_line *l)
{
	return begin(s, l, true);
}

enum shell_result shell_begin(struct shell *s, struct bytes text, struct buf *err)
{
	struct command_line *l = &s->scratch->line;

	if (!command_line_read(l, text, err))
		return SHELL_MALFORMED;
	if (l->row && l->row->layer != LAYER_SHELL) {
		buf_printf(err, "%s does not act on a cluster", l->row->name);
		return SHELL_MALFORMED;
	}
	shell_run(s, l);
	return SHELL_OK;
}
