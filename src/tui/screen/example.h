/* A demo that has run aside, to show what it looks like: on the start screen, and for the choice of
 * demos. */
#ifndef SCREEN_EXAMPLE_H
#define SCREEN_EXAMPLE_H

#include "tui/layout/scene.h"

struct animation_start;

struct example {
	struct buf path;  /* of the demo; empty: the start page's write, or none */
	struct player *p; /* at its end; NULL: it could not be read */
};

/* Runs a demo to its end, unless it is the one that has run last. */
void example_run(struct example *e, const struct demo *d);
#define EXAMPLE_WRITE "put /registry/pods/web-1 v1"
/* Runs the start page's write, unless it has run last.  Returns true, and where the player stood
 * before the write, if it has run now. */
bool example_run_write(struct example *e, struct animation_start *start);
void example_free(struct example *e);

/* Its most telling page of the picture of time, in rows of r from its top; returns the rows used, 0
 * if there are too few. */
int example_draw(const struct scene *s, struct canvas *c, struct rect r, bool clients);
/* What is to be seen before anything has been done: a write, and what one can do. */
void draw_start(const struct scene *s, struct canvas *c);
/* The scene of the write on the start page s, which has been arranged. */
void start_scene_init(struct scene *example, const struct scene *s);
bool shows_start(const struct scene *s);

#endif
