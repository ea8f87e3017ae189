/* Copies and frees a shell with all that it owns. */
#include "shell/interpreter/job.h"
#include "shell/interpreter/pipes.h"
#include "shell/interpreter/scratch.h"
#include "sim/invariants/check.h"

static void copy_buf(struct buf *dst, const struct buf *src)
{
	*dst = (struct buf){0};
	if (src->n)
		buf_add(dst, src->p, src->n);
}

struct shell *shell_copy(struct shell *s)
{
	struct shell *c = xmalloc(sizeof *c);

	*c = *s;
	c->w = world_copy(s->w);
	c->checker = s->checker ? check_copy(s->checker) : NULL;
	copy_buf(&c->out, &s->out);
	copy_buf(&c->late, &s->late);
	vec_copy(&c->parts, &s->parts);
	vec_copy(&c->late_parts, &s->late_parts);
	copy_buf(&c->last_error, &s->last_error);
	c->explanation = (struct explanation){0};
	explanation_assign(&c->explanation, &s->explanation);
	c->fg = s->fg ? job_copy(s->fg) : NULL;
	queue_copy(&c->bg, &s->bg);
	for (size_t i = 0; i < s->bg.n; i++)
		s->bg.v[i]->shared++;
	sleepers_copy(&c->sleepers, &s->sleepers);
	vec_copy(&c->on_event, &s->on_event);
	vec_copy(&c->watch_formats, &s->watch_formats);
	for (size_t i = 0; i < s->watch_formats.n; i++) {
		struct watch_format *f = &c->watch_formats.v[i];

		f->pipes = f->npipes ? xcalloc(f->npipes, sizeof *f->pipes) : NULL;
		pipes_copy(f->pipes, s->watch_formats.v[i].pipes, f->npipes);
	}
	vec_copy(&c->labels, &s->labels);
	c->scratch = xcalloc(1, sizeof *c->scratch);
	return c;
}

struct shell *shell_copy_for_forecast(struct shell *original)
{
	struct shell *sh = shell_copy(original);

	sh->trace = sh->w->trace = trace_new(TRACE_STORY);
	sh->trace->heap = sh->w->heap;
	sh->trace->now_ms = sh->w->now_ms;
	sh->account.next_record = 0;
	sh->hooks = (struct shell_hooks){0};
	sh->keeps_results = false;
	check_free(sh->checker);
	sh->checker = NULL;
	sh->w->cfg.stepping = false;
	return sh;
}

void shell_free(struct shell *s)
{
	if (!s)
		return;
	check_free(s->checker);
	world_free(s->w);
	buf_free(&s->out);
	buf_free(&s->late);
	vec_free(&s->parts);
	vec_free(&s->late_parts);
	buf_free(&s->last_error);
	explanation_free(&s->explanation);
	for (size_t i = 0; i < s->bg.n; i++)
		job_free(s->bg.v[i]);
	queue_free(&s->bg);
	sleepers_free(&s->sleepers);
	vec_free(&s->on_event);
	for (size_t i = 0; i < s->watch_formats.n; i++) {
		pipes_free(s->watch_formats.v[i].pipes, s->watch_formats.v[i].npipes);
		free(s->watch_formats.v[i].pipes);
	}
	vec_free(&s->watch_formats);
	vec_free(&s->labels);
	job_free(s->fg);
	command_line_free(&s->scratch->line);
	parsed_free(&s->scratch->parsed);
	buf_free(&s->scratch->reply);
	buf_free(&s->scratch->message);
	vec_free(&s->scratch->reply_parts);
	vec_free(&s->scratch->order);
	vec_free(&s->scratch->results);
	free(s->scratch->spare);
	free(s->scratch);
	free(s);
}
