#include "shell/interpreter/results.h"

#include "shell/interpreter/command.h"
#include "shell/interpreter/pipes.h"
#include "shell/interpreter/scratch.h"

size_t results_take(struct shell *s, const struct command_result **results)
{
	size_t n = s->scratch->results.n;

	*results = s->scratch->results.v;
	s->scratch->results.n = 0;
	return n;
}

static bool prints_simple_format(const struct job *j)
{
	return j->print.format == FORMAT_SIMPLE && !j->print.hex && !j->print.value_only &&
	       !(j->npipes && pipe_decodes(j->pipes));
}

/* Every command prints in its own way, so a copy of the job is resumed in a copy of the shell. */
void results_before_resume(struct shell *s, struct job *j)
{
	if (!s->keeps_results || !j->spelling || prints_simple_format(j))
		return;
	struct shell *copy = shell_copy(s);
	struct job *simple = job_copy(j);

	copy->trace = copy->w->trace = NULL;
	copy->hooks = (struct shell_hooks){0};
	buf_clear(&copy->out);
	buf_put_bytes(&copy->out, j->simple_output);
	simple->print.format = FORMAT_SIMPLE;
	simple->print.hex = simple->print.value_only = false;
	pipes_free(simple->pipes, simple->npipes);
	simple->npipes = 0;
	simple->resume(copy, simple);
	j->simple_output = command_keep(s, buf_bytes(&copy->out));
	job_free(simple);
	shell_free(copy);
}

void results_add(struct shell *s, struct job *j, struct bytes printed)
{
	bool ended = j->wait == WAIT_NOTHING;

	if (!s->keeps_results || !j->spelling || (!ended && !printed.n))
		return;
	vec_push(&s->scratch->results,
		 ((struct command_result){
		     .spelling = j->spelling,
		     .output = j->simple_output.n ? j->simple_output : command_keep(s, printed),
		     .command = j->command,
		     .ended = ended,
		     .failed = j->failed,
		     .exit_status = s->exit_status,
		     .is_rejected = j->rejected && !j->acted,
		     .response = j->ncalls ? j->results[j->ncalls - 1] : NULL,
		     .watcher = j->watcher,
		 }));
	j->simple_output = (struct bytes){0};
}
