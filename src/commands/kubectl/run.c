/* A run of kubectl as a job of the shell: it takes steps until one has sent a request, and goes on
 * from a copy of itself when the reply is there. */
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/command.h"
#include "kube/components/api.h"
#include "commands/kubectl/kubectl.h"
#include "kube/strategy/strategy.h"
#include "sim/cluster/client/endpoint.h"

/* A real kubectl needs about so long before its first request.  In that time the controllers have
 * begun to act on the command before it. */
enum { START_MS = 100 };

static const struct kubectl *waiting(const struct job *j)
{
	return (const void *)j->kept.p;
}

static bool is_answered(const struct shell *s, const struct job *j)
{
	return kube_reply_to(s->w, waiting(j)->ticket);
}

static void hang_up(struct shell *s, struct job *j)
{
	kube_hang_up(s->w, waiting(j)->ticket);
}

/* A real server sends its warnings in the headers of the reply. */
static void put_warnings(struct shell *s, struct kubectl *k)
{
	struct buf *out = command_out(s);
	size_t from = out->n;
	const struct kube_request *r = &k->request;

	if (k->reply->code > 0 && !k->warned && strcmp(r->resource->kind, "Endpoints") == 0) {
		buf_puts(out, "Warning: v1 Endpoints is deprecated in v1.33+; use "
			      "discovery.k8s.io/v1 EndpointSlice\n");
		k->warned = true;
	}
	if (kube_ok(k->reply) && !resource_is_custom(r->resource) &&
	    (r->verb == KUBE_CREATE || tree_get(r->body, "spec.template")))
		strategy_put_warnings(out, k->reply->object, r->verb == KUBE_CREATE);
	command_mark(s, from, OUTPUT_DIAGNOSTIC);
}

static void take_reply(struct shell *s, struct job *j)
{
	struct kubectl k = *waiting(j);

	k.reply = kube_reply_to(s->w, k.ticket);
	k.ticket = 0;
	hang_up(s, j);
	put_warnings(s, &k);
	kubectl_find_gaps(&k);
	kubectl_run(s, j, k);
}

/* NULL: the run is over. */
static kubectl_step *next_step(struct kubectl *k)
{
	kubectl_step *step = k->next;

	k->next = NULL;
	if (step)
		return step;
	size_t visited = k->target ? (size_t)(k->target - k->targets) + 1 : 0;
	if (k->visit && visited < k->ntargets) {
		k->target = &k->targets[visited];
		return k->visit;
	}
	step = k->then;
	k->visit = k->then = NULL;
	return step;
}

static void wake(struct shell *s, struct job *j)
{
	kubectl_run(s, j, *waiting(j));
}

static void suspend(struct shell *s, struct job *j, struct kubectl *k)
{
	if (!j->number)
		j->number = sim_take_number(s->w);
	j->kept = (struct bytes){kubectl_keep(k, k, sizeof *k), sizeof *k};
	j->cause.awaits_controller = k->cause.awaits_controller;
	j->cause.awaits_scheduler = k->cause.awaits_scheduler;
	if (!k->ticket) {
		j->interrupted = NULL;
		command_wait(j, s->w->now_ms + k->pause_ms, wake);
		return;
	}
	/* The default patience would end a list of Events just before the server's own timeout. */
	if (k->request.verb == KUBE_LIST && endpoint_at(s->w, ADDRESS_E1) &&
	    !endpoint_is_up(s->w, ADDRESS_E1))
		j->start_ms = s->w->now_ms + START_MS;
	j->wait = WAIT_STORE;
	j->changed = is_answered;
	j->resume = take_reply;
	j->interrupted = hang_up;
}

static void finish(struct shell *s, struct job *j, struct kubectl *k)
{
	size_t late = s->late.n, printed = command_out(s)->n;

	j->interrupted = NULL;
	command_end(j);
	if (j->pipes->errors != ERRORS_DROPPED)
		kubectl_put_advice(k, &s->late);
	command_mark_late(s, late, OUTPUT_NOTE);
	if (!k->failures)
		return;
	buf_clear(&s->last_error);
	kubectl_put_errors(k, &s->last_error);
	buf_printf(command_out(s), "%s\n", buf_str(&s->last_error));
	command_mark(s, printed, OUTPUT_ERROR);
	j->cause = k->cause;
	accounting_note_error(s, j, buf_bytes(&s->last_error), 0);
	s->exit_status = STATUS_ERROR;
	j->failed = true;
	j->rejected = !j->number; /* it takes its number when it first waits */
}

static void free_scratch(struct kubectl_scratch *scratch)
{
	for (size_t i = 0; i < scratch->trees.n; i++)
		cJSON_Delete(scratch->trees.v[i]);
	for (size_t i = 0; i < scratch->texts.n; i++) {
		buf_free(scratch->texts.v[i]);
		free(scratch->texts.v[i]);
	}
	vec_free(&scratch->trees);
	vec_free(&scratch->texts);
}

/* ---- kubectl ... | kubectl ... ---- */

struct piped {
	struct bytes text;
	const struct piped *earlier;
	size_t total; /* bytes, with the earlier ones */
};

static bool feeds_kubectl(const struct job *j)
{
	return j->npipes && j->pipes[0].kind == PIPE_KUBECTL;
}

static void keep_output(struct kubectl *k)
{
	struct piped piece = {.text = {kubectl_keep(k, k->out->p, k->out->n), k->out->n},
			      .earlier = k->piped,
			      .total = k->out->n + (k->piped ? k->piped->total : 0)};

	k->piped = kubectl_keep(k, &piece, sizeof piece);
}

static void run_next_kubectl(struct shell *s, struct job *j, const struct kubectl *k)
{
	const struct piped *output = k->piped;
	struct bytes words = j->pipes[0].text;
	char *input = xcalloc(output->total + 1, 1);
	scoped(parsed) line = {.row = j->row};

	for (const struct piped *piece = output; piece; piece = piece->earlier)
		memcpy(input + piece->total - piece->text.n, piece->text.p, piece->text.n);
	for (size_t at = 0; at < words.n; at += strlen(words.p + at) + 1)
		vec_push(&line.args, bytes_of(words.p + at));
	j->pipes[0].kind = PIPE_CAT;
	kubectl_run(
	    s, j,
	    (struct kubectl){.typed = &line, .input = {input, output->total}, .next = k->first});
	free(input);
}

void kubectl_run(struct shell *s, struct job *j, struct kubectl k)
{
	struct kubectl_scratch scratch = {0};

	k.shell = s;
	k.w = s->w;
	k.writer = j->client;
	k.scratch = &scratch;
	k.out = feeds_kubectl(j) ? kubectl_buf(&k) : command_out(s);
	k.pause_ms = k.typed && kube_is_on(s->w) ? START_MS : 0;
	while (!k.ticket && !k.stopped) {
		kubectl_step *step = next_step(&k);
		if (!step)
			break;
		step(&k);
		if (k.pause_ms)
			break;
	}
	if (feeds_kubectl(j))
		keep_output(&k);
	if (k.ticket || (k.pause_ms && !k.stopped && (k.next || k.visit)))
		suspend(s, j, &k);
	else if (feeds_kubectl(j) && !k.failures)
		run_next_kubectl(s, j, &k);
	else
		finish(s, j, &k);
	free_scratch(&scratch);
}
