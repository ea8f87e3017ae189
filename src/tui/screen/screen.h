/* Lays out and draws the whole screen: the panes, the header, the prompt, the key bar and
 * overlays. */
#ifndef SCREEN_SCREEN_H
#define SCREEN_SCREEN_H

#include "session/interactive/session.h"
#include "tui/layout/scene.h"

/* Fills s with what the panes need about the player's current position.  The scene owns nothing,
 * and is valid until the player moves.  `session` may be NULL; there is then no list of demos. */
void scene_init(struct scene *s, struct player *p, const struct view *v, struct session *session);
/* Computes the layout s->l for a screen of that size. */
void scene_arrange(struct scene *s, int columns, int rows);
/* Arranges the scene for the canvas's size, and draws the whole screen. */
void scene_draw(struct scene *s, struct canvas *c);
/* Does the first half of scene_draw: it arranges the scene, and draws the header and the panes.
 * These do not change while a line is typed. */
void scene_draw_stage(struct scene *s, struct canvas *c);
/* Does the second half: it draws the prompt, hint, notice, overlay, selection menu and key bar. */
void scene_draw_line(struct scene *s, struct canvas *c);
/* Returns the columns of c that belong to a pane, as a canvas that shares c's cells. */
struct canvas pane_window(const struct scene *s, const struct canvas *c, enum pane_number p);
/* Draws one pane with its title, where s->l has placed it. */
void scene_draw_pane(const struct scene *s, struct canvas *c, enum pane_number p);
/* Draws the frame around the panes, if the layout has one.  Call it after their titles are
 * drawn. */
void draw_pane_frame(const struct layout *l, struct canvas *c);

/* Draws the title bar in row y, unless y is negative. */
void draw_header(const struct scene *s, struct canvas *c, int y);
/* Draws the revision, log index, term and leader in row y, for a screen too small for panes. */
void draw_counters(const struct scene *s, struct canvas *c, int y);
/* Draws the strip from (x, y) on.  An ellipsis replaces the stations that do not fit. */
void draw_strip(const struct strip *strip, struct canvas *c, int x, int y);
/* Draws the key bar in row y, unless y is negative or the view is not interactive. */
void draw_keys(const struct scene *s, struct canvas *c, int y);
/* Draws the prompt in row y, unless y is negative.  While the user types, it also draws the line
 * and places the cursor. */
void draw_prompt(const struct scene *s, struct canvas *c, int y);
/* Draws the view's notice, if it has one: on the hint row, at the end of the prompt's row, or on as
 * many rows above that as it needs.  In a lesson, one that would cover a pane goes below the header. */
void draw_notice(const struct scene *s, struct canvas *c);
/* Returns the rows that the notice needs, which are at least one. */
int notice_rows(const struct scene *s, const struct canvas *c);
/* Draws the completions or the hint for the line being typed in row y, unless y is negative. */
void draw_hint(const struct scene *s, struct canvas *c, int y);
/* Draws the selection's menu (offers.h) in a box beside the selected item. */
void draw_selection_menu(const struct scene *s, struct canvas *c);
/* Draws the view's overlay, if it has one: the help, a menu, a text or a blank screen. */
void draw_overlay(const struct scene *s, struct canvas *c);

/* Returns the width of an overlay's text.  At 80 columns, help that is wrapped at 79 is not wrapped
 * again. */
int overlay_text_columns(const struct canvas *c);
/* Returns the number of rows by which an overlay's text is taller than the page, or 0. */
size_t overlay_hidden_rows(const struct scene *s, const struct canvas *c);
/* Returns true if the overlay is a text that fits without scrolling. */
bool overlay_is_whole(const struct scene *s, const struct canvas *c);

#endif
