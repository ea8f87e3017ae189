/* Reads a whole script ahead of time, for a mode that steps through its commands.
 *
 * The result has one item for each command that `etcdscope run` would run.  Which those are may
 * depend on earlier commands: after && or ||, where a line may be pasted output, and where it has a
 * container (container.h).  The simulation is deterministic, so a rehearsal of the script up to there
 * tells.  Most scripts need none.
 */
#ifndef SESSION_SCRIPT_RESOLVER_H
#define SESSION_SCRIPT_RESOLVER_H

#include "session/script/line_reader.h"
#include "session/script/scope.h"

struct stage;

struct resolver_mode {
	void *arg;
	/* Runs a command or a question on a simulation of its own, and appends the output.  A blank
	 * item runs nothing.  Returns that simulation; NULL: it cannot continue, and err
	 * says why. */
	const struct stage *(*rehearse)(void *arg, const struct scope_item *it, struct buf *out,
					struct buf *err);
	/* Returns true if the mode allows a command.  If not, `err` says why.  May be NULL. */
	bool (*allows)(void *arg, const struct command_line *l, struct buf *err);
	/* The command after which lines may be those of a program.  NULL: the mode has none. */
	const struct command_row *opens_exercise;
	/* An old script (migrate.h) needs no added `set etcd`, which would move a journal's positions. */
	bool starts_on_old_default;
};

struct resolver {
	struct scope script; /* the result; it points into the resolver and the source's text */

	const struct scope *source;
	struct resolver_mode mode;
	struct line_reader reader;
	VEC(char *) texts;
	size_t read, rehearsed;	   /* items of the source, and of the result */
	size_t latest;		   /* the first item of the latest line with commands */
	bool awaits_output;	   /* the reader has not been told what that line printed */
	bool ignores_status;	   /* `|| true` follows the latest command */
	bool needs_old_default;	   /* `set etcd` has yet to be added for an old script */
	bool opens_exercise;	   /* some command so far does */
	const struct stage *stage; /* of the rehearsal; NULL: there has been none */
	bool has_stopped;	   /* the rehearsal cannot continue */
	struct buf printed;
};

/* Initialises the resolver.  `source` must stay valid until it is done. */
void resolver_init(struct resolver *r, const struct scope *source, struct resolver_mode mode);
void resolver_free(struct resolver *r);
/* Reads up to `items` further items.  On an error returns false, with "NAME:LINE: reason" in
 * `err`. */
bool resolver_read(struct resolver *r, size_t items, struct buf *err);
bool resolver_is_done(const struct resolver *r);
/* Appends the transcript's note (transcript_note.h) for the items read so far. */
void resolver_put_note(struct buf *out, const struct resolver *r);

#endif
