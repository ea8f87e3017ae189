/* A command line cut into words (etcdscope-script(5), "Words"), and what a line pasted from a page
 * or a shell brings along.
 *
 *   ETCDCTL_API=3 etcdctl get "my key" | head -1        words: get, my key; filter: head -1
 *   put a @repeat(1000,x) &                             words: put, a, xxx...; background
 */
#ifndef CMD_SYNTAX_WORDS_H
#define CMD_SYNTAX_WORDS_H

#include "base/buf.h"
#include "base/vec.h"
#include "shell/interpreter/syntax/grep.h"

enum pipe_kind {
	PIPE_HEAD,
	PIPE_TAIL,
	PIPE_GREP,
	PIPE_HEXDUMP,
	PIPE_KUBECTL, /* run by the kubectl before it */
	PIPE_COUNT,
	PIPE_CAT,
	PIPE_BASE64,
	PIPE_YAML,
	PIPE_JSON
};

/* Where a command's standard error goes. */
enum error_route {
	ERRORS_SHOWN,
	ERRORS_PIPED,  /* 2>&1 */
	ERRORS_DROPPED /* 2>/dev/null */
};

struct pipe {
	enum pipe_kind kind;
	enum error_route errors; /* set in the first filter, which is cat if the line has none */
	uint64_t count;		 /* of head and tail */
	/* grep's pattern, or kubectl's arguments with a NUL after each; points like a word */
	struct bytes text;
	struct grep grep;
	bool sees_only_value; /* `auger decode`, as opposed to `get -o` */
	/* The state between two pieces of input (pipes.h). */
	uint64_t lines; /* that head has printed, or wc has counted */
	struct buf unread;
};

/* `auger decode` works on the answer itself, not on its text. */
static inline bool pipe_decodes(const struct pipe *p)
{
	return p->kind == PIPE_YAML || p->kind == PIPE_JSON;
}

/* Returns true if the filter prints nothing, or not everything, before its input has ended. */
static inline bool pipe_needs_end(const struct pipe *p)
{
	return p->kind == PIPE_GREP ? p->grep.count : p->kind != PIPE_HEAD && p->kind != PIPE_CAT;
}

/* Returns true if the filter exits before its input ends.  `head -0` stands for >/dev/null. */
static inline bool pipe_can_break(const struct pipe *p)
{
	return p->kind == PIPE_HEAD && p->count;
}

enum { PIPES_MAX = 4 };

struct words {
	VEC(struct bytes) words; /* of the command; point into the line or into text */
	struct pipe pipes[PIPES_MAX];
	size_t npipes;
	struct bytes filters; /* the line from its first | or 2> on, as it was typed */
	bool keeps_repeats;   /* set by the caller: @repeat is not expanded */
	bool background;      /* ended in & */
	struct bytes rest; /* what stood behind the first line of the text: the lines of a block */
	struct buf text;   /* words that had quotes, and joined lines */
	struct buf piped;  /* the text of a PIPE_KUBECTL */
	VEC(bool) owned;   /* word i: its p is an offset into text until the end */
};

void words_free(struct words *l);
/* Cuts a text; its first line (with those that it continues on after a last word \) is the command.
 * The text must outlive the line.  What was in l before is forgotten, its memory used again. False:
 * err gets one message. */
bool words_cut(struct words *l, struct bytes text, struct buf *err);
/* The length of the quoted part with which s begins, with both quotes; s.n if it is not closed. */
size_t words_quoted_length(struct bytes s);
/* Returns the length of the word, with its quotes, or of the one space with which s begins. */
size_t words_raw_length(struct bytes s);
/* Appends the text of one word, without its quotes.  Returns false if it is invalid, or starts a filter. */
bool words_unquote(struct buf *out, struct bytes word);
/* Appends the word in double quotes, so that a command line reads it back unchanged. */
void words_put_quoted(struct buf *out, struct bytes word);
/* Returns true if the text ends inside a quote. */
bool words_have_open_quote(struct bytes s);
/* Returns the length of the 2>&1, 2>/dev/null or `2> /dev/null` with which s begins, or 0. */
size_t words_error_route_length(struct bytes s);
/* Returns true for a program that people often pipe into, whether or not it is built in. */
bool words_is_usual_filter(struct bytes name);
/* Returns how much of the text after `why` is its argument: all of it, unless ; & or | follows
 * nothing or a name such as w1. */
size_t words_why_length(struct bytes text);
/* Does the line go on in the next one? (its last word is a single backslash) */
bool words_continue(struct bytes line);
/* Is there a @repeat(...) that cannot be carried out?  It would be stored as text.  block: the
 * lines below the command; p NULL: none.  False: err says what it takes. */
bool words_can_repeat(const struct words *l, struct bytes block, struct buf *err);
/* An upper bound, at most UINT32_MAX, on the bytes of a text with every @repeat expanded. */
size_t words_expanded_size(struct bytes s);
/* Appends s with every @repeat(N,TEXT) in it expanded: a line of a transaction block. */
void words_expand(struct buf *out, struct bytes s);

#endif
