/* Mail between processes in the order of time, and the small things that every process needs. */
#include "kube/machinery/plane.h"

enum kube_condition plane_condition(const struct process *p)
{
	return p->condition == KUBE_RUNS ? p->plane->processes.v[p->parent].condition
					 : p->condition;
}

/* ---- mail ---- */

static bool is_before(const struct mail *a, const struct mail *b)
{
	return a->due_ms != b->due_ms ? a->due_ms < b->due_ms : a->order < b->order;
}

static void insert(struct plane *plane, struct mail m)
{
	size_t i = plane->mail.n;

	vec_push(&plane->mail, m);
	for (; i > 0 && is_before(&m, &plane->mail.v[(i - 1) / 2]); i = (i - 1) / 2)
		plane->mail.v[i] = plane->mail.v[(i - 1) / 2];
	plane->mail.v[i] = m;
}

void plane_post(struct process *to, int64_t delay_ms, struct mail m)
{
	m.to = to->index;
	m.life = to->life;
	m.due_ms = now_ms(to) + delay_ms;
	m.order = ++to->plane->serial;
	insert(to->plane, m);
}

void plane_release_held(struct process *p)
{
	for (size_t i = 0; i < p->held.n; i++)
		insert(p->plane, p->held.v[i]);
	p->held.n = 0;
}

static struct mail take_first(struct plane *plane)
{
	struct mail *v = plane->mail.v, first = v[0];
	size_t n = --plane->mail.n, i = 0;

	for (size_t child = 1; child < n; i = child, child = 2 * i + 1) {
		if (child + 1 < n && is_before(&v[child + 1], &v[child]))
			child++;
		if (!is_before(&v[child], &v[n]))
			break;
		v[i] = v[child];
	}
	v[i] = v[n];
	return first;
}

static bool is_void(const struct plane *plane, const struct mail *m)
{
	struct process *p = &plane->processes.v[m->to];

	return m->life != p->life || (m->kind->is_void && m->kind->is_void(p, m));
}

bool plane_has_work(const struct plane *plane)
{
	for (size_t i = 0; i < plane->mail.n; i++)
		if (!plane->mail.v[i].routine && !is_void(plane, &plane->mail.v[i]))
			return true;
	return false;
}

void plane_settle(struct plane *plane)
{
	while (plane->mail.n && is_void(plane, &plane->mail.v[0]))
		take_first(plane);
}

void plane_deliver(struct plane *plane)
{
	struct mail m = take_first(plane);
	struct process *p = &plane->processes.v[m.to];

	if (is_void(plane, &m))
		return;
	if (plane_condition(p) == KUBE_PAUSED)
		vec_push(&p->held, m);
	else
		m.kind->deliver(p, &m);
}

/* ---- texts ---- */

void *plane_keep(const struct process *p, const void *data, size_t size)
{
	return memcpy(heap_alloc(heap_of(p), size), data, size);
}

const char *plane_text(const struct process *p, const char *format, ...)
{
	scoped(buf) text = {0};
	va_list ap;

	va_start(ap, format);
	buf_vprintf(&text, format, ap);
	va_end(ap);
	return heap_dup(heap_of(p), text.p, text.n);
}

static char draw(struct process *p, const char *alphabet)
{
	return alphabet[prng_below(&p->plane->prng, strlen(alphabet))];
}

const char *plane_uid(struct process *p)
{
	char uid[] = "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx";

	for (char *c = uid; *c; c++)
		if (*c == 'x' || *c == 'y')
			*c = draw(p, *c == 'x' ? "0123456789abcdef" : "89ab");
	return plane_keep(p, uid, sizeof uid);
}

const char *plane_generate_name(struct process *p, const char *prefix)
{
	char suffix[6] = "";

	for (size_t i = 0; i + 1 < sizeof suffix; i++)
		suffix[i] = draw(p, "bcdfghjklmnpqrstvwxz2456789");
	return plane_text(p, "%.58s%s", prefix, suffix);
}

/* ---- notes ---- */

const void *note_get(const struct process *p, const char *topic, const char *key)
{
	return map_get(map_get(p->notes, topic), key);
}

void note_set(struct process *p, const char *topic, const char *key, const void *value)
{
	const struct map *notes = map_get(p->notes, topic);

	if (map_get(notes, key) != value)
		p->notes =
		    map_put(heap_of(p), p->notes, topic, map_put(heap_of(p), notes, key, value));
}

int64_t note_number(const struct process *p, const char *topic, const char *key)
{
	const int64_t *number = note_get(p, topic, key);

	return number ? *number : 0;
}

void note_set_number(struct process *p, const char *topic, const char *key, int64_t number)
{
	if (note_number(p, topic, key) != number)
		note_set(p, topic, key, number ? plane_keep(p, &number, sizeof number) : NULL);
}
