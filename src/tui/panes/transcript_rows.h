/* Fits a transcript into the rows of the CLIENT pane. */
#ifndef TUI_PANES_TRANSCRIPT_ROWS_H
#define TUI_PANES_TRANSCRIPT_ROWS_H

#include "tui/panes/transcript.h"

enum row_kind { ROW_OF_COMMAND, ROW_OF_COMMAND_CONTINUED, ROW_OF_REPLY, ROW_OF_WIDE_TABLE };

struct transcript_row {
	enum row_kind kind;
	bool earlier;	   /* the row belongs to an earlier step */
	bool cuts_reply;   /* it is too wide to show a reply's end, or omits its further lines */
	size_t at, length; /* its bytes within transcript_rows.text */
};

struct transcript_rows {
	/* The canvas that measures text; nothing is drawn on it. */
	const struct canvas *measure;
	bool shortens_keys;  /* keys lose their common prefix in a command that needs wrapping */
	bool joins_commands; /* rows_pack_step may place several commands in one row */
	bool is_zoomed;	     /* no line of the step's replies is cut or condensed */
	bool scrolls;	     /* rows_add_exchanges keeps the blank lines of replies */
	int columns;	     /* the width available for a row's text */
	VEC(struct transcript_row) list;
	struct buf text;
	struct output_parts parts; /* the kinds and fields of `text` */
};

/* Appends the rows of a reply.  Lines are wrapped, but those of a table stay whole and may be too
 * wide.  If is_zoomed is set they are wrapped too, and a boxed table continues below itself.
 * If `tight` is set, blank lines are left out. */
void rows_add_reply(struct transcript_rows *rows, struct output reply, bool tight);
/* Appends the rows of the exchanges first ..  first + n - 1, oldest first.  The replies of earlier
 * steps are cut to a few rows. */
void rows_add_exchanges(struct transcript_rows *rows, const struct transcript *t, size_t first,
			size_t n);
/* Replaces the rows with the step's commands, several on a row and each followed by its reply, in at
 * most h rows.  The oldest commands are left out if necessary.  Returns true if the newest reply is
 * not included; at least one row then remains for it, unless h is 1. */
bool rows_pack_step(struct transcript_rows *rows, const struct transcript *t, int h);
/* Replaces the rows by the step's command, wrapped.  Returns true if it is the only command, its
 * reply must be joined into one row anyway, and both fit in h rows. */
bool rows_wrap_command(struct transcript_rows *rows, const struct transcript *t, int h);
void rows_free(struct transcript_rows *rows);

#endif
