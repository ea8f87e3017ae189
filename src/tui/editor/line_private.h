/* Shared by the files of this folder. */
#ifndef LINE_LINE_PRIVATE_H
#define LINE_LINE_PRIVATE_H

#include <histedit.h>
#include <stdio.h>

#include "tui/editor/paste.h"

enum { LINE_BUFFER = LINE_LIMIT + 64, FIFO = 16 };

struct line_span {
	const wchar_t *p;
	size_t n, cursor;
};

struct line {
	struct line_calls calls;
	EditLine *el;
	History *history;
	struct buf history_path; /* where typed lines are added; empty: nowhere */
	FILE *sink;		 /* the null device: the caller draws */
	int master, slave;	 /* the private pseudo-terminal */
	bool vi;
	bool cancelled;
	size_t lost; /* characters of this line that did not fit */
	struct paste paste;
	struct buf candidates;
	wchar_t text[LINE_BUFFER]; /* what line_look hands out */
	wchar_t prompt[256];
	struct line_span counted; /* the line when digits were last counted */
	int digits;		  /* of a repeat count under way */

	bool searching, failed; /* search.c */
	wchar_t pattern[128], found[LINE_BUFFER];
	size_t found_at;
};

/* libedit's commands get no argument of ours: it is kept as EL_CLIENTDATA. */
struct line *line_of(EditLine *el);
/* The present text, clamped (libedit can leave the cursor before the buffer). */
struct line_span line_span(const struct line *l);
/* Replaces the whole line with a copy of text, and puts the cursor at its end. */
void line_replace(struct line *l, const wchar_t *text);

void line_history_open(struct line *l);

/* NULL if it cannot be read or is no regular file. */
FILE *line_open_regular(const char *path);
/* The user's ~/.editrc or $EDITRC; el_source() crashes on a line with an open quote. */
void line_source(EditLine *el);

unsigned char line_search(EditLine *el, int ch);   /* Ctrl-R, Ctrl-S */
unsigned char line_complete(EditLine *el, int ch); /* TAB */

#endif
