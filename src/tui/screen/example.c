#include "tui/screen/example.h"

#include "tui/diagrams/sequence.h"
#include "session/interactive/demos.h"
#include "tui/screen/screen.h"

void example_free(struct example *e)
{
	if (e->p)
		player_free(e->p);
	buf_free(&e->path);
	*e = (struct example){0};
}

static void load(struct example *e, const char *path, struct bytes text)
{
	scoped(scope) scope = {0};
	scoped(buf) err = {0};
	struct config cfg;

	config_init(&cfg);
	if (scope_parse(&scope, path, text, &err)) {
		e->p = player_new(&cfg);
		player_load(e->p, &scope, &err);
	}
}

void example_run(struct example *e, const struct demo *d)
{
	scoped(buf) text = {0}, err = {0};

	if (bytes_is(buf_bytes(&e->path), d->path))
		return;
	example_free(e);
	buf_puts(&e->path, d->path);
	/* One's own may run for hours, or write files. */
	if (!d->own && demos_read(d, &text, &err))
		load(e, d->path, buf_bytes(&text));
	if (e->p)
		player_seek(e->p, player_end(e->p));
}

bool example_load_opening(struct example *e)
{
	static const char script[] =
#include "tui/screen/opening_script.def"
	    ;

	if (e->p && !e->path.n)
		return false;
	example_free(e);
	load(e, "opening", BYTES(script));
	return true;
}

void example_draw(const struct scene *s, struct canvas *c, struct rect r)
{
	struct sequence q;
	struct scene own;

	if (!s->v->example || !s->v->example->p)
		return;
	scene_init(&own, s->v->example->p, s->v, NULL);
	if (!sequence_fits(own.w->nmembers, r.w))
		return;
	own.mark.ntrace = 0; /* the whole demo counts as one step */
	sequence_of_step(&q, &own, r.w, r.h - 1);
	draw_sequence_names(&own, c, r.y, &q);
	sequence_draw(&q, &own, c, (struct rect){r.x, r.y + 1, r.w, r.h - 1}, 0, false);
	sequence_free(&q);
}
