#include "tui/screen/example.h"

#include "tui/diagrams/time_sheet.h"
#include "session/interactive/demos.h"
#include "tui/screen/animation.h"
#include "tui/screen/screen.h"

void example_free(struct example *e)
{
	if (e->p)
		player_free(e->p);
	buf_free(&e->path);
	*e = (struct example){0};
}

void example_run(struct example *e, const struct demo *d)
{
	struct buf text = {0}, err = {0};
	struct scope scope = {0};
	struct config cfg;

	if (bytes_is(buf_bytes(&e->path), d->path))
		return;
	example_free(e);
	buf_puts(&e->path, d->path);
	if (d->own) /* it may run for hours, or write files */
		return;
	config_init(&cfg);
	if (demos_read(d, &text, &err) && scope_parse(&scope, d->path, buf_bytes(&text), &err)) {
		e->p = player_new(&cfg);
		player_load(e->p, &scope, &err);
		player_seek(e->p, player_end(e->p));
	}
	scope_free(&scope);
	buf_free(&text);
	buf_free(&err);
}

bool example_run_write(struct example *e, struct animation_start *start)
{
	struct buf err = {0};
	struct config cfg;

	if (e->p && !e->path.n)
		return false;
	example_free(e);
	config_init(&cfg);
	e->p = player_new(&cfg);
	player_set_up(e->p, BYTES("watch /registry/pods/ --prefix"), &err);
	*start = animation_start_here(e->p);
	player_type(e->p, BYTES(EXAMPLE_WRITE), &err);
	buf_free(&err);
	return true;
}

/* The page with the most in it. */
static size_t fullest(const struct time_sheet *t)
{
	size_t best = 0, most = 0;

	for (size_t i = 0, start = 0; i < t->ends.n; start = t->ends.v[i++])
		if (t->ends.v[i] - start > most)
			best = i, most = t->ends.v[i] - start;
	return best;
}

int example_draw(const struct scene *s, struct canvas *c, struct rect r, bool clients)
{
	struct time_sheet t;
	struct scene own;

	if (!s->v->example || !s->v->example->p)
		return 0;
	scene_init(&own, s->v->example->p, s->v, NULL);
	time_sheet_cut(&t, &own, r.w, clients);
	t.shape.past = true;
	int h = time_sheet_rows(&t);
	if (h <= r.h && t.ends.n)
		time_sheet_draw(&t, &own, c, (struct rect){r.x, r.y, r.w, h}, fullest(&t));
	time_sheet_free(&t);
	return h <= r.h ? h : 0;
}
