#include "shell/interpreter/job.h"

#include <stdlib.h>

#include "shell/interpreter/pipes.h"

struct job_state {
	struct job_state *next;
	const struct job_state_kind *kind;
	max_align_t content[];
};

struct job *job_new_helper(const struct shell *s, const struct job *j)
{
	struct job *helper = xcalloc(1, sizeof *helper);

	helper->row = j->row;
	helper->client = j->client;
	helper->command = j->command;
	helper->background = true;
	helper->phase = 1;
	helper->start_ms = s->w->now_ms;
	helper->nshown = j->nshown;
	memcpy(helper->endpoints, j->endpoints, sizeof helper->endpoints);
	return helper;
}

struct job *job_copy(const struct job *j)
{
	struct job *copy = xmalloc(sizeof *copy);

	*copy = *j;
	copy->shared = 0;
	copy->states = NULL;
	pipes_copy(copy->pipes, j->pipes, j->npipes);
	for (const struct job_state *x = j->states; x; x = x->next)
		memcpy(job_add_state(copy, x->kind), x->content, x->kind->size);
	return copy;
}

void job_clear(struct job *j)
{
	pipes_free(j->pipes, j->npipes);
	while (j->states) {
		struct job_state *x = j->states;
		j->states = x->next;
		free(x);
	}
}

void job_free(struct job *j)
{
	if (j && j->shared) {
		j->shared--;
		return;
	}
	if (j)
		job_clear(j);
	free(j);
}

void *job_add_state(struct job *j, const struct job_state_kind *kind)
{
	struct job_state *x = xcalloc(1, sizeof *x + kind->size);

	check_that(!job_state(j, kind));
	x->next = j->states;
	x->kind = kind;
	j->states = x;
	return x->content;
}

void *job_state(const struct job *j, const struct job_state_kind *kind)
{
	for (struct job_state *x = j->states; x; x = x->next)
		if (x->kind == kind)
			return x->content;
	return NULL;
}
