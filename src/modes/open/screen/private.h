/* What the files of this folder share. */
#ifndef BROWSE_PRIVATE_H
#define BROWSE_PRIVATE_H

#include <inttypes.h>

#include "base/text.h"
#include "modes/open/screen/browse.h"

enum { NOTICE_LINES = 3 }; /* at the foot of the screen */

static inline struct index *shown_index(const struct browser *b)
{
	return &inspector_source(b->in)->index;
}

/* ---- list.c: the list of the tab.  It has a place for each key, or for each row; the revision and
 * the filter decide which places show something. ---- */

#define NO_PLACE SIZE_MAX

/* Makes the tree again if another index is shown. */
void list_follow_index(struct browser *b);
/* The line of the tree at a place, counted at the chosen revision; NULL: the list is flat. */
const struct key_node *list_node(const struct browser *b, size_t place);
/* The same if that line is a prefix. */
const struct key_node *list_prefix(const struct browser *b, size_t place);
/* NULL: the place shows a prefix, or nothing. */
const struct index_row *list_row(const struct browser *b, size_t place);
/* The first place that shows something, from this one on, upward (-1) or downward (1). */
size_t list_find(const struct browser *b, size_t place, int direction);
/* So many lines further, as far as there are any. */
size_t list_walk(const struct browser *b, size_t place, int64_t lines);
/* The chosen place, or the nearest that shows something. */
size_t list_chosen(const struct browser *b);
/* In a list of rows the revision goes with the choice, and the choice with the revision. */
void list_choose(struct browser *b, size_t place);
void list_follow_revision(struct browser *b);

/* ---- page.c ---- */

/* Makes title and text safe. */
void page_set(struct page *p, struct bytes title, struct bytes text);
void page_free(struct page *p);
void page_fold(struct page *p, const struct canvas *c, int width);
void page_draw(struct page *p, struct canvas *c, struct rect r);
/* As much of a text as fits. */
void page_draw_text(struct canvas *c, struct rect r, struct bytes text);
/* A rule across the screen, with a safe title whose end is kept and a remark at the right. */
void page_draw_rule(struct canvas *c, int y, struct bytes title, const char *remark);

/* ---- browse.c ---- */

/* Append a row of the shown store in a format of commands/history/change.h, or a patch between two. */
typedef void change_printer(struct buf *out, const struct store *s, const struct change *c);
void browser_put_row(struct buf *out, const struct browser *b, change_printer *put,
		     const struct index_row *row);
void browser_put_patch(struct buf *out, const struct browser *b, const struct index_row *old,
		       const struct index_row *new);

/* Runs a command that reads the files, or / and a filter. */
void browser_query(struct browser *b, struct bytes line);
bool browser_sees_damage(const struct browser *b);
bool browser_has_tab(const struct browser *b, enum tab tab);
void browser_show_tab(struct browser *b, enum tab tab);
/* The page that is seen; NULL: a list or the lanes are. */
struct page *browser_page(struct browser *b);

/* ---- bindings.c ---- */

/* The command of a key; NULL: it has none. */
const char *browser_binding(uint32_t key);
void browser_put_key_help(struct buf *out);

/* ---- draw_store.c, draw_lanes.c ---- */

void browser_draw_store(struct browser *b, struct canvas *c, struct rect r);
void browser_draw_lanes(struct browser *b, struct canvas *c, struct rect r);

#endif
