/* The whole screen: panes in their places, the rows above and below them, pages over them. */
#ifndef SCREEN_SCREEN_H
#define SCREEN_SCREEN_H

#include "session/interactive/session.h"
#include "tui/layout/scene.h"

/* session may be NULL: then there is no list of demos. */
void scene_init(struct scene *s, struct player *p, const struct view *v, struct session *session);
/* Where everything will stand on a screen of that size (s->l). */
void scene_arrange(struct scene *s, int columns, int rows);
/* Draws everything on a canvas of its size. */
void scene_draw(struct scene *s, struct canvas *c);
/* The same in two parts: the panes, which are the same while a line is typed, and what belongs to
 * that line or lies over the panes. */
void scene_draw_stage(struct scene *s, struct canvas *c);
void scene_draw_line(struct scene *s, struct canvas *c);
/* The columns of c that belong to a pane; it shares c's cells. */
struct canvas pane_window(const struct scene *s, const struct canvas *c, enum pane_number p);
/* One pane with its title, where s->l has placed it. */
void scene_draw_pane(const struct scene *s, struct canvas *c, enum pane_number p);
/* The frame around the panes, once their titles are drawn. */
void draw_pane_frame(const struct layout *l, struct canvas *c);

/* What is on the screen beside the panes (pane.h). */
void draw_header(const struct scene *s, struct canvas *c, int y);
/* Term, leader, log and revision, for a screen too small for panes. */
void draw_counters(const struct scene *s, struct canvas *c, int y);
void draw_strip(const struct strip *strip, struct canvas *c, int x, int y);
/* The width of a strip whose stations are one column apart. */
int strip_columns(const struct strip *strip, const struct canvas *c);
void draw_keys(const struct scene *s, struct canvas *c, int y);
void draw_prompt(const struct scene *s, struct canvas *c, int y);
/* The message of the view: on the hint row, at the end of the prompt's row, or on as many rows
 * above it as it needs. */
void draw_notice(const struct scene *s, struct canvas *c);
void draw_hint(const struct scene *s, struct canvas *c, int y);
/* The commands that the selection offers, in a box beside its row. */
void draw_selection_menu(const struct scene *s, struct canvas *c);
void draw_overlay(const struct scene *s, struct canvas *c);

/* The width of a page of text: at 80 columns, help that is wrapped at 79 is not wrapped again. */
int overlay_text_columns(const struct canvas *c);
/* Does a page of text show all that it has? */
bool overlay_is_whole(const struct scene *s, const struct canvas *c);

#endif
