/* Pages on which one chooses: a demo (menu.c), a branch (branches.c). */
#ifndef SCREEN_MENU_H
#define SCREEN_MENU_H

#include "tui/layout/scene.h"

void draw_menu(const struct scene *s, struct canvas *c);

enum shelf { SHELF_COURSE, SHELF_DEMOS, SHELF_INCIDENTS, SHELF_EXERCISES, SHELVES };
enum shelf menu_shelf(const struct demo *d);
/* The entry's number on its shelf; 0: it has none. */
int menu_number(const struct demo *d);

typedef VEC(size_t) menu_order;
/* Appends the indexes of the demos in the order of the menu.  Returns the position of `selected`
 * among them.  The caller frees the list. */
size_t menu_list(menu_order *order, const struct demo *demos, size_t n, size_t selected);
struct session;
/* The exercise that the menu lists after `open`, which may be NULL; NULL if there is none. */
const struct exercise *menu_next_exercise(struct session *session, const struct exercise *open);

void draw_branches(const struct scene *s, struct canvas *c);

#endif
