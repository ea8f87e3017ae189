/* The script format (.scope): one grammar for hand-written scripts, demos, recordings and cases
 * (etcdscope-script(5)).
 *
 *   # narration      #? a question: begins a step      #= its answer
 *   command          a txn block runs to its line `end`; a trailing \ continues a line
 *   | output         recorded for the command above
 *   |"..."           the same, a line with bytes that text cannot hold
 *   ~ 1.000 S2 ...   a trace line recorded for the command above
 *
 * The first characters of a line say what it is, so a script can be read a line at a time
 * (reader.h) as well as in one piece (scope_parse).
 */
#ifndef SCRIPT_SCOPE_H
#define SCRIPT_SCOPE_H

#include "base/buf.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "session/script/line_kind.h"
#include "shell/interpreter/table.h"

/* What is said of a LINE_CR. */
extern const char scope_cr[];
/* Cuts the next line, without its newline, off the front of a text; false at its end. */
bool scope_next_line(struct bytes *rest, struct bytes *line);
/* A command as it may be shown: without the lines of a password. */
struct bytes scope_shown(struct bytes text);
/* "NAME:LINE: text" */
void scope_error(struct buf *err, const char *name, size_t line, const char *text);

enum item_kind { ITEM_COMMAND, ITEM_NARRATION, ITEM_QUESTION, ITEM_ANSWER, ITEM_BLANK };

struct scope_item {
	enum item_kind kind;
	size_t line; /* in the file, from 1 */
	/* without its mark; a block with its lines and `end`, separated by newlines */
	struct bytes text;
	/* From the first recorded line to the last, as they stand in the file, marks included; n ==
	 * 0: none.  Lines of another kind may stand in between. */
	struct bytes output;
	struct bytes trace;
	const struct command_row *row; /* set by a resolver (resolver.h) */
	bool is_excused;	       /* likewise: see script_status_excuses */
};

/* Returns true if the item is a `say` command. */
bool scope_item_is_say(const struct scope_item *it);

struct scope {
	const char *name;  /* for messages */
	struct bytes text; /* the file; items point into it */
	VEC(struct scope_item) items;
	bool has_output, has_trace; /* anything recorded at all */
	size_t steps;		    /* number of #? lines, else of commands */
	bool has_questions;
	size_t settings; /* leading `set` commands of a recording, which are set-up and no steps */
	struct bytes release; /* the version that recorded it; empty: not named */
	bool of_this_release;
	/* After a parse error: its line, and the offset in `err` of the text after "NAME:LINE: ". */
	size_t error_line, error_reason_at;
};

/* Cuts a text (which must outlive the scope) into items.  False: *err gets "NAME:LINE: what is
 * wrong: what would be right"; what stood before the broken line is in the scope all the same, and
 * s->text ends there. */
bool scope_parse(struct scope *s, const char *name, struct bytes text, struct buf *err);
void scope_free(struct scope *s);
/* The part of the file that follows an item's text. */
struct bytes scope_following(const struct scope *s, struct bytes text);

/* Whether a file name ends in .scope, in upper or lower case. */
bool scope_has_extension(const char *name);
/* The text of the first command; empty if there is none. */
struct bytes scope_first_command(const struct scope *s);

/* Whether a script can hold the text without escapes. */
bool scope_is_plain(struct bytes text);
/* A line of output as a recording has it, with its newline: "| text", "|" or |"...". */
void scope_put_output(struct buf *out, struct bytes line);
/* The same for every line of a text. */
void scope_put_outputs(struct buf *out, struct bytes text);

#endif
