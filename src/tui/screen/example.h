/* Previews: a script that runs in a player of its own, for the start page and the menu of demos. */
#ifndef SCREEN_EXAMPLE_H
#define SCREEN_EXAMPLE_H

#include "tui/layout/scene.h"

struct example {
	struct buf path;  /* the demo's path; empty for the start page's script, or none */
	struct player *p; /* the preview's player, owned; NULL if there is no preview */
};

/* Loads a demo into e and runs it to its end, unless e already has it.  The user's own demos are
 * not run, and leave e->p NULL. */
void example_run(struct example *e, const struct demo *d);
/* The step on which the start page comes to rest: a write reaches a watcher while a lease runs. */
enum { OPENING_RESTING_STEP = 1 };
/* Loads the start page's script and runs its set-up.  Returns false if it is loaded already. */
bool example_load_opening(struct example *e);
void example_free(struct example *e);

/* Draws the timeline of the view's preview in r; nothing if there is none, or r is too narrow. */
void example_draw(const struct scene *s, struct canvas *c, struct rect r);

/* Returns true if the screen shows the start page instead of the session's panes.  s->l must be
 * set. */
bool shows_start(const struct scene *s);
/* Sets s->l for the start page. */
void start_arrange(struct scene *s, int columns, int rows);
/* Initializes `example` as the scene of the start page's script, with the layout of s. */
void start_scene_init(struct scene *example, const struct scene *s);
/* Draws the start page: the script's narration and panes, and the user's first choices. */
void draw_start(const struct scene *s, struct canvas *c);

#endif
