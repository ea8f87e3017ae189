/* The control plane as one actor of the world: the world's events deliver its mail, and etcd's answers
 * go to its API servers.  Also kubectl's way in.
 */
#include "kube/apiserver/apiserver.h"
#include "kube/components/kube.h"
#include "kube/components/programs.h"
#include "kube/components/view.h"
#include "kube/machinery/audit.h"
#include "kube/machinery/http.h"

static struct plane *find(const struct world *w)
{
	for (size_t i = 0; i < w->actors.n; i++)
		if (w->actors.v[i].kind == &kube_control_plane)
			return w->actors.v[i].state;
	return NULL;
}

const struct plane *kube_plane(const struct world *w)
{
	return find(w);
}

struct plane *kube_enter(struct world *w)
{
	struct plane *plane = find(w);

	plane->w = w;
	return plane;
}

/* ---- kubectl ---- */

bool kube_is_on(const struct world *w)
{
	return find(w) != NULL;
}

int64_t kube_now_us(const struct world *w)
{
	return date_at(find(w), w->now_ms);
}

static const char *keep_text(struct world *w, const char *text, const char *absent)
{
	return text ? heap_dup(w->heap, text, strlen(text)) : absent;
}

const char *kube_context_namespace(const struct world *w)
{
	const char *ns = kube_is_on(w) ? note_get(&find(w)->processes.v[0], "context", "") : NULL;

	return ns ? ns : "";
}

void kube_set_context_namespace(struct world *w, const char *ns)
{
	note_set(&kube_enter(w)->processes.v[0], "context", "", keep_text(w, ns, ""));
}

const struct resource *const *kube_custom_resources(struct world *w)
{
	return apiserver_custom_resources(kube_enter(w));
}

const char *kube_last_advice(const struct world *w)
{
	return kube_is_on(w) ? note_get(&find(w)->processes.v[0], "advice", "") : NULL;
}

void kube_set_last_advice(struct world *w, const char *text)
{
	note_set(&kube_enter(w)->processes.v[0], "advice", "", keep_text(w, text, NULL));
}

bool kube_listens(struct world *w, unsigned server)
{
	return http_connects(&kube_enter(w)->processes.v[0], server);
}

uint64_t kube_ask(struct world *w, const struct kube_request *request)
{
	struct process *kubectl = &kube_enter(w)->processes.v[0];
	struct kube_request *r = plane_keep(kubectl, request, sizeof *r);

	r->ns = keep_text(w, r->ns, "");
	r->name = keep_text(w, r->name, "");
	r->continue_token = keep_text(w, r->continue_token, NULL);
	r->writer = keep_text(w, r->writer, NULL);
	r->manager = keep_text(w, r->manager, r->writer);
	r->body = kube_keep(w->heap, r->body, NULL);
	return http_send(kubectl, (struct exchange){.request = r});
}

const struct kube_reply *kube_reply_to(const struct world *w, uint64_t ticket)
{
	const struct exchange *x = http_find(find(w), ticket);

	return x && x->answer ? &x->answer->reply : NULL;
}

void kube_hang_up(struct world *w, uint64_t ticket)
{
	struct plane *plane = kube_enter(w);

	http_close(plane, ticket);
	plane_settle(plane);
}

/* ---- the world ---- */

static int64_t next_ms(const struct world *, const void *state)
{
	const struct plane *plane = state;

	return plane->mail.n ? plane->mail.v[0].due_ms : INT64_MAX;
}

static void run(struct world *w, struct actor *)
{
	struct plane *plane = kube_enter(w);

	plane_deliver(plane);
	plane_settle(plane);
}

static void answered(struct world *w, struct actor *, const struct call *c)
{
	struct plane *plane = kube_enter(w);

	for (uint32_t i = 1; i <= plane->nservers; i++)
		apiserver_answered(&plane->processes.v[i], c);
	plane_settle(plane);
}

static void notified(struct world *w, struct actor *, const struct watch_note *n)
{
	struct plane *plane = kube_enter(w);

	for (uint32_t i = 1; i <= plane->nservers; i++)
		apiserver_notified(&plane->processes.v[i], n);
}

/* An idle cluster writes little else, so this keeps its audit small. */
static void drop_details_of_noise(struct plane *plane, int64_t revision)
{
	const struct audit_write *write = revision > 0 ? audit_at(plane, revision) : NULL;

	if (!write || write->nrows != 1 || write->by_etcd)
		return;
	enum kube_noise noise = kube_noise_of_key(row_key(write->rows[0]));
	if (noise == KUBE_HEARTBEAT || noise == KUBE_ELECTION)
		audit_drop_details(plane, revision);
}

static void applied(struct world *w, struct actor *, const struct member *m, const struct entry *e)
{
	struct plane *plane = kube_enter(w);

	audit_applied(plane, m, e);
	drop_details_of_noise(plane, m->store.current_rev - AUDIT_DETAILED);
}

static bool busy(const void *state)
{
	const struct plane *plane = state;

	for (uint32_t i = 1; i <= plane->nservers; i++)
		if (((const struct apiserver *)plane->processes.v[i].state)->calls.n)
			return true;
	return plane_has_work(plane);
}

static void describe(const void *state, struct buf *out)
{
	const struct plane *plane = state;
	const struct mail *m = &plane->mail.v[0];

	buf_printf(out, "%s %s", m->kind->what, plane->processes.v[m->to].name);
}

static void copy(void *state)
{
	struct plane *plane = state, original = *plane;

	plane->w = NULL;
	vec_copy(&plane->processes, &original.processes);
	vec_copy(&plane->mail, &original.mail);
	vec_copy(&plane->exchanges, &original.exchanges);
	for (size_t i = 0; i < plane->processes.n; i++) {
		struct process *p = &plane->processes.v[i];
		p->plane = plane;
		vec_copy(&p->tasks, &original.processes.v[i].tasks);
		vec_copy(&p->held, &original.processes.v[i].held);
		if (p->state) {
			p->state = memcpy(xmalloc(p->program->size), p->state, p->program->size);
			p->program->copy(p->state);
		}
	}
}

static void release(void *state)
{
	struct plane *plane = state;

	for (size_t i = 0; i < plane->processes.n; i++) {
		struct process *p = &plane->processes.v[i];
		if (p->state)
			p->program->release(p->state);
		free(p->state);
		vec_free(&p->tasks);
		vec_free(&p->held);
	}
	vec_free(&plane->processes);
	vec_free(&plane->mail);
	vec_free(&plane->exchanges);
}

static void tell(const void *state, void (*take)(void *arg, uint64_t number), void *arg)
{
	const struct plane *plane = state;

	take(arg, plane->serial);
	take(arg, plane->prng.state);
	for (size_t i = 0; i < plane->mail.n; i++) {
		take(arg, plane->mail.v[i].order);
		take(arg, (uint64_t)plane->mail.v[i].due_ms);
	}
	for (size_t i = 0; i < plane->processes.n; i++) {
		const struct process *p = &plane->processes.v[i];
		take(arg, p->condition);
		take(arg, p->tasks.n);
		take(arg, p->held.n);
		for (enum kind k = 0; k < CACHED_KINDS; k++)
			take(arg, (uint64_t)p->informers[k].revision);
	}
}

const struct actor_kind kube_control_plane = {
    .name = "control plane",
    .size = sizeof(struct plane),
    .next_ms = next_ms,
    .run = run,
    .answered = answered,
    .event = notified,
    .applied = applied,
    .busy = busy,
    .describe = describe,
    .copy = copy,
    .release = release,
    .tell = tell,
};
