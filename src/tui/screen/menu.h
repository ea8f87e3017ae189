/* Pages on which one chooses: a demo (menu.c), a branch (branches.c). */
#ifndef SCREEN_MENU_H
#define SCREEN_MENU_H

#include "tui/layout/scene.h"

void draw_menu(const struct scene *s, struct canvas *c);
/* Where the second shelf, the incidents, begins in a list of demos; n: it is empty. */
size_t menu_second_shelf(const struct demo *demos, size_t n);

typedef VEC(size_t) menu_order;
/* Appends the indexes of the demos in the order of the menu.  Returns the position of `selected`
 * among them.  The caller frees the list. */
size_t menu_list(menu_order *order, const struct demo *demos, size_t n, size_t selected);

void draw_branches(const struct scene *s, struct canvas *c);

#endif
