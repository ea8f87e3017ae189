/* The scene that panes draw: a player's world, read only, and the view.  Also helpers that several
 * panes use. */
#ifndef SCENE_SCENE_H
#define SCENE_SCENE_H

#include "base/minmax.h"
#include "base/text.h"
#include "session/player/view.h"
#include "shell/glossary/legend.h"
#include "tui/canvas/canvas.h"
#include "tui/layout/layout.h"
#include "tui/layout/spots.h"
#include "tui/layout/view.h"
#include "tui/model/outline.h"
#include "tui/model/strip.h"
#include "tui/layout/labels.h"

struct demo; /* session/interactive/session.h */

struct scene {
	struct player *p; /* panes only look */
	const struct world *w;
	struct player_mark mark;
	const struct view *v;
	const struct demo *demos;
	size_t ndemos;
	const struct exercise *offered; /* at the end of the demo that teaches it; else NULL */
	const char *unit;		/* of the course, if it is followed; else NULL */
	size_t lesson, lessons;		/* the position in that course, from 1, and its length */
	bool is_at_lesson_end;		/* see session_is_at_lesson_end */
	bool has_next_lesson;		/* the demo is at its end, and D opens another */
	bool lacks_solution;		/* see session_lacks_solution */
	bool lacks_journal;		/* a crash would lose the session */
	bool kube;			/* a control plane of Kubernetes runs in the world */
	struct bytes unfinished_lines;	/* of the command that is being typed */
	/* The terminal's canvas, by which a pane's `lines` and `text` measure; set by app_scene. */
	const struct canvas *measure;
	struct layout l;
	struct spots *spots;	 /* somebody asks what can be pressed; NULL: nobody */
	const struct call *call; /* the request that the client pane is about; NULL: none */
	struct outline outline;
	enum subject subject;	 /* of the demo or the newest command; never SUBJECT_AUTO */
	struct bytes keys;	 /* subject_keys, with Kubernetes; else empty */
	unsigned store_endpoint; /* the address whose store is shown instead of a member's, or 0 */
	bool is_free_play;	 /* or is drawn so: no fixed layout, Kubernetes or real client */
	bool renews;		 /* the step has a `lease keep-alive`; other renewals are routine */
	bool is_quiet; /* the step has no request, and at most keep-alives have happened in it */
	struct selection
	    selection; /* the user's; SELECT_NONE: the panes show what the step changed */
	size_t inputs[SELECTION_INPUTS_MAX], ninputs; /* its selection_inputs */
	struct touch touch;			      /* of that selection, or else of the step */
	struct strip strip;
};

/* Did it happen in this step?  event: its number in the world. */
static inline bool scene_is_new(const struct scene *s, uint64_t event)
{
	return event > s->mark.events;
}

/* Whether the user moves by events: inside a command, or under `stepping on` until one has finished. */
static inline bool scene_is_stepping(const struct scene *s)
{
	return (s->w->cfg.stepping && !player_has_finished_stepping(s->p)) ||
	       (player_inputs_begun(s->p) != player_at(s->p).input && !player_clock(s->p));
}

/* A narrow web page has no keys for hints to name: a tap opens a pane in full. */
static inline bool scene_is_phone(const struct scene *s)
{
	return s->v->page && s->l.columns < COLUMNS_STANDARD;
}

struct short_text {
	char text[48];
};
/* " (t)", " (ESC t)" at the prompt, " (tap)" on a phone, and "" if nobody can press a key. */
struct short_text key_hint(const struct scene *s, const char *keys);
/* Returns the key_hint for zooming a pane, such as " (4 z)". */
struct short_text zoom_hint(const struct scene *s, enum pane_number pane);
/* "… 3 more (1 z)": what a pane leaves out, and the keys that show it.  count 0: it is not known. */
struct short_text omission(const struct scene *s, enum pane_number pane, size_t count);

/* A title in a rule: "─ MEMBERS  quorum 2 of 3 ───── right ──".  Returns the column after
 * its left text.  `right` is left out if it does not fit. */
int draw_title(const struct scene *s, struct canvas *c, const struct pane *p, int x, int w,
	       const char *text, const char *right);
/* The columns that a full-width title with this text has for its right end. */
int title_room(const struct canvas *c, const struct pane *p, const char *text);
/* Appends a part to a title's right end.  Returns false, and leaves it, if it would exceed room. */
bool title_add(struct buf *right, int room, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Bytes of the world, made safe and shortened to at most w columns. */
void put_fitting(const struct canvas *c, struct buf *out, struct bytes text, int w, bool keep_end);
/* A value likewise; an object of Kubernetes as its kind and size. */
int draw_value(struct canvas *c, int x, int y, int w, enum style st, const struct row *row);
/* A key in at most w columns: a long one loses whole folders from its beginning. */
int draw_key_name(struct canvas *c, int x, int y, int w, enum style st, struct bytes key);
/* The text of put_fitting at (x, y); returns the column after. */
int draw_bytes(struct canvas *c, int x, int y, int w, enum style st, struct bytes text,
	       bool keep_end);
/* Bytes of text that go on a line of w columns, broken at a blank where there is one; *next: where
 * the next line begins. */
size_t line_break(const struct canvas *c, const char *text, int w, size_t *next);
/* Rows that a text takes in lines of w columns. */
int text_rows(const struct canvas *measure, const char *text, int w);
/* Places that a text of so many rows can be scrolled to in a window of h rows. */
size_t lines_to_scroll(int rows, int h);
/* The same text on at most r.h rows; if it needs more, `more` stands at the end of the last one
 * ("": nothing does).  Returns the rows used. */
int draw_block(struct canvas *c, struct rect r, enum style st, unsigned attr, const char *text,
	       const char *more);
/* The rule that was broken, until somebody has dismissed it; NULL: none. */
const struct violation *scene_violation(const struct scene *s);
/* The member whose store is shown. */
unsigned scene_member(const struct scene *s);
/* The same, or E1's member; and its static name, which may also be K1. */
const struct member *scene_store_member(const struct scene *s);
const char *scene_store_name(const struct scene *s);
/* Each number becomes `?` while a quiz asks for it. */
void hide_numbers(const struct scene *s, char *text);
/* The commands of the next step in one line, "; " between them. */
void put_next_commands(struct buf *out, const struct scene *s);

enum role {
	ROLE_LEADER,
	ROLE_FOLLOWER,
	ROLE_PRE_CANDIDATE,
	ROLE_CANDIDATE,
	ROLE_LEARNER,
	ROLE_DOWN
};
enum role member_role(const struct member *m);
const char *role_word(enum role r);
const char *role_glyph(enum role r);
enum style role_style(enum role r);
enum style term_style(uint64_t term);

/* The newest and the oldest entry that any member has. */
uint64_t members_newest_index(const struct world *w);
uint64_t members_oldest_index(const struct world *w);
unsigned members_quorum(const struct world *w, unsigned *voters, unsigned *up);

/* Clears the screen for a page and draws its header; returns the space down to the key bar. */
struct rect draw_page_frame(const struct scene *s, struct canvas *c, const char *title,
			    const char *right);

/* A program's name without "kube-", "-controller" and a remark in brackets. */
struct bytes short_client_name(const char *name);

#endif
