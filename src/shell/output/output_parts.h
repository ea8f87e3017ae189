/* Classifies the ranges ("parts") of a command's output.  A part is recorded when it is written,
 * because stored data can look like any message.  Text outside the parts is the command's own
 * response. */
#ifndef SHELL_OUTPUT_OUTPUT_PARTS_H
#define SHELL_OUTPUT_OUTPUT_PARTS_H

#include "base/buf.h"
#include "base/vec.h"

enum output_kind {
	OUTPUT_RESPONSE,
	OUTPUT_PROMPT,	    /* etcdctl's, for a part of `txn -i` */
	OUTPUT_ERROR,	    /* in the words of etcd, etcdctl or kubectl */
	OUTPUT_DIAGNOSTIC,  /* any other text on their standard error */
	OUTPUT_USAGE_ERROR, /* in etcdscope's own words, like all the kinds below */
	OUTPUT_NOTICE,	    /* "interrupted: ...", "stopped: ...", "Warning: ..." */
	OUTPUT_NOTE,	    /* "note: ..." */
	OUTPUT_HELP,
	OUTPUT_VIOLATION, /* of an invariant */
	OUTPUT_EVENT,	  /* "w1: ...": what a watcher has received */
	OUTPUT_ECHO	  /* "> ...": a command that a prediction runs */
};

/* What a range is within its line.  The screen shortens only keys, and leaves out only details. */
enum output_field : uint8_t {
	OUTPUT_PLAIN,
	OUTPUT_KEY,
	OUTPUT_VALUE,
	OUTPUT_DETAIL,	    /* the numbers of an event */
	OUTPUT_QUOTE,	    /* in a command, around a clause or an operand */
	OUTPUT_DELETION,    /* the word DELETE of an event */
	OUTPUT_CANCELLATION /* of a watcher */
};

struct output_part {
	size_t begin, end; /* byte offsets in the text */
	uint64_t request;  /* N if request rN printed it late, else 0 */
	uint32_t command; /* the number of the command whose job or watcher printed it late; or 0 */
	uint32_t label_length; /* of the "rN: " or "NAME: " that begins its lines, in bytes; or 0 */
	enum output_kind kind;
	enum output_field field;
	bool is_late; /* it follows the command's own output, and bypasses its filters */
};

/* Returns output_part.command for the lines of request rN.  A command that a watch runs has no number,
 * and gets one that no other command has. */
static inline uint32_t output_command(uint32_t command, uint64_t request)
{
	return command ? command : -(uint32_t)request;
}

/* The parts of a text that is kept beside them, in order.  Starts zeroed; free it with vec_free. */
struct output_parts {
	struct output_part *v;
	size_t n, cap;
};

/* A range of a text with its parts.  It owns neither. */
struct output {
	struct bytes text;
	size_t offset; /* the range's byte offset in the whole text */
	const struct output_part *parts;
	size_t nparts;
};

/* Marks the fields of a text while it is written.  `next` has the offset up to which it is marked, and
 * what all the parts have in common. */
struct output_marker {
	struct output_parts *parts;
	struct output_part next;
};

/* Marks the text from the previous mark up to `end`.  Does nothing if marker is NULL.  Fields are told
 * apart only in the first pages of a text, so that a long one does not need millions of parts. */
void output_mark_field(struct output_marker *marker, size_t end, enum output_field field);
/* Appends the text for a person to read: the quoted keys and values of watch events have printable
 * UTF-8 in place of its escapes.  All else is copied, so the result may still need text_safe.  The range
 * must not begin within a word, or point into `out`. */
void output_put_readable(struct buf *out, struct output text);
/* Appends a line to the marker's text, with its fields and a newline.  If `escapes` is set, it
 * passes through output_put_readable and text_safe.  A tab then becomes spaces in an OUTPUT_PLAIN field,
 * and an escape in others. */
void output_put_line(struct buf *text, struct output_marker *marker, struct output line,
		     bool escapes);

/* Adds a part at the end of the text. */
void output_mark(struct output_parts *parts, struct output_part part);
/* Forgets the parts from an offset on.  Call it when the text is cut there. */
void output_cut(struct output_parts *parts, size_t offset);
/* Appends to a text and its parts.  `more` must not point into them. */
void output_append(struct buf *text, struct output_parts *parts, struct output more);

struct output output_of(const struct buf *text, const struct output_parts *parts);
/* Returns up to n bytes of the range, starting at byte `from`. */
struct output output_slice(struct output o, size_t from, size_t n);
/* Removes the first line from *rest, and stores it without its newline.  Returns false if *rest was
 * empty. */
bool output_next_line(struct output *rest, struct output *line);
/* Returns the range before the first late part, or all of it if there is none. */
struct output output_before_late(struct output o);

/* Returns the part that contains byte i of the range, or a zeroed one (OUTPUT_RESPONSE) if none
 * does. */
struct output_part output_part_at(struct output o, size_t i);
static inline enum output_kind output_first_kind(struct output o)
{
	return output_part_at(o, 0).kind;
}
static inline bool output_is_error(enum output_kind kind)
{
	return kind == OUTPUT_ERROR || kind == OUTPUT_USAGE_ERROR;
}
/* Returns true if a shell's command would write such text to standard error. */
static inline bool output_is_message(enum output_kind kind)
{
	return output_is_error(kind) || kind == OUTPUT_DIAGNOSTIC || kind == OUTPUT_NOTICE ||
	       kind == OUTPUT_NOTE;
}
/* Moves the first range of a single kind and field from *rest to *field.  Returns false if *rest
 * was empty. */
bool output_next_field(struct output *rest, struct output *field);
/* Returns the first error in the range, and sets *from to its offset there.  The result is empty if
 * there is none. */
struct output output_find_error(struct output o, size_t *from);
/* Returns the length of the "rN: " or "NAME: " with which a line begins, or 0 if it has none. */
size_t output_label_length(struct output line);

#endif
