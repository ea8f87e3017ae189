#include "shell/interpreter/labels.h"

static const char *keep_text(struct world *w, struct bytes text)
{
	size_t n = LABEL_MAX;

	if (text.n <= n + sizeof "......")
		return heap_dup(w->heap, text.p, text.n);
	while (n < LABEL_MAX + 3 && (text.p[n] & 0xc0) == 0x80) /* the rest of a character */
		n++;
	char *kept = heap_dup(w->heap, text.p, n + 3);
	memset(kept + n, '.', 3);
	return kept;
}

/* Drops the labels of calls that the world has forgotten, once they are the majority. */
static void trim(struct shell *s)
{
	size_t kept = 0, c = 0;

	if (s->labels.n <= 2 * s->w->calls.n)
		return;
	for (size_t i = 0; i < s->labels.n; i++) {
		while (s->w->calls.v[c].id < s->labels.v[i].call)
			c++;
		if (s->w->calls.v[c].id == s->labels.v[i].call)
			s->labels.v[kept++] = s->labels.v[i];
	}
	s->labels.n = kept;
}

void label_add(struct shell *s, struct job *j, uint64_t call)
{
	if (!j->text.n)
		return;
	if (!j->label)
		j->label = keep_text(s->w, j->text);
	trim(s);
	vec_push(
	    &s->labels,
	    ((struct label){.call = call, .command = j->command, .row = j->row, .text = j->label}));
}

const struct label *label_of(const struct shell *s, const struct call *c)
{
	size_t i = ids_place(s->labels.v, s->labels.n, sizeof *s->labels.v, c->id);

	return i < s->labels.n && s->labels.v[i].call == c->id ? &s->labels.v[i] : NULL;
}
