/* Explanations as text for a terminal of 80 columns. */
#ifndef EXPLAIN_SAY_H
#define EXPLAIN_SAY_H

#include "base/buf.h"
#include "explain/errors.h"

/* What a text had to say about an error. */
struct evidence {
	struct buf matched, rest; /* the user's words; with a rest, the error is only a fragment */
	bool is_inferred;	  /* from several lines, none of which states the error */
	bool is_abbreviated;	  /* the text is only a part of the error */
	bool is_unambiguous;	  /* the rest does not change its cause */
	bool names_data_directory;
};

static inline bool evidence_is_whole(const struct evidence *e)
{
	return (!e->rest.n || e->is_unambiguous) && !e->is_inferred && !e->is_abbreviated;
}

/* Appends the quoted evidence, the cause and the checks, and for a whole match the fix.
 * program: what stands before "demo 10" where it is typed, "" at a prompt. */
void say_error(struct buf *out, const struct known_error *e, const struct evidence *evidence,
	       const char *program);
/* Appends only the cause, the checks and the fix. */
void say_advice(struct buf *out, const struct known_error *e, const char *program);
/* Appends a recovery topic, with the rules that hold for all topics. */
void say_topic(struct buf *out, enum topic topic);
/* Appends a labelled quotation of the user's text, shortened to two rows and safe for a terminal. */
void say_quoted(struct buf *out, const char *label, struct bytes text);

#endif
