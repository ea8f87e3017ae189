/* The full-screen menus of demos (menu.c) and of branches (branches.c). */
#ifndef SCREEN_MENU_H
#define SCREEN_MENU_H

#include "tui/layout/scene.h"

/* Draws the menu of demos: the selected entry's tab, and a preview of that entry. */
void draw_menu(const struct scene *s, struct canvas *c);

/* The tabs of the menu of demos. */
enum shelf { SHELF_COURSE, SHELF_DEMOS, SHELF_INCIDENTS, SHELF_EXERCISES, SHELVES };
/* Returns the tab that lists the entry. */
enum shelf menu_shelf(const struct demo *d);
/* Returns the entry's number as an exercise, incident or demo, or 0 if it has none. */
int menu_number(const struct demo *d);

typedef VEC(size_t) menu_order;
/* Appends the indexes of the demos in the order of the menu.  Returns the position of `selected`
 * among them.  The caller frees the list. */
size_t menu_list(menu_order *order, const struct demo *demos, size_t n, size_t selected);
struct session;
/* Returns the exercise that follows `open` on the tab of exercises.  Returns NULL if `open` is NULL
 * or the last one. */
const struct exercise *menu_next_exercise(struct session *session, const struct exercise *open);

/* Draws the menu of the session's branches, with a graph of their steps. */
void draw_branches(const struct scene *s, struct canvas *c);

#endif
