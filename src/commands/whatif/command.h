/* The `whatif` command.  A shell keeps no history and no branches, so the code that drives it
 * provides them through struct whatif_host. */
#ifndef COMMANDS_WHATIF_COMMAND_H
#define COMMANDS_WHATIF_COMMAND_H

#include "commands/whatif/whatif.h"

extern const struct command_row cmd_whatif;

/* Separates the two commands of a whatif line, outside quotes. */
#define WHATIF_SEPARATOR "; "
#define WHATIF_IN_EXERCISE "whatif is not allowed until the exercise is solved"

/* The callbacks and options of the shell's driver (shell_hooks.whatif).  Any member may be NULL. */
struct whatif_host {
	void *arg;
	/* Returns a copy of the shell as it was before the last command that whatif takes, and appends
	 * that command.  If there is none, returns NULL and may append the reason to err. */
	struct shell *(*rewind)(void *arg, struct buf *command, struct buf *err);
	/* Takes ownership of a new table.  If table->is_past, its runs began in the shell that
	 * `rewind` returned. */
	void (*keep)(void *arg, struct whatif *table);
	/* Returns the table that --open means without a command; NULL if there is none. */
	const struct whatif *(*shown)(void *arg);
	/* Opens a run of the table that was kept last.  Without it, --open prints the run's script. */
	void (*open)(void *arg, const struct whatif_run *run);
	struct whatif_waiter waiter;
	bool prints_list; /* print a line per cell, for a screen reader */
};

/* Appends a command as whatif takes it, without its filters and its `&`. */
void whatif_put_plain_command(struct buf *out, const struct command_line *l);
/* Whether a whatif line asks for JSON, which is a result and not explanatory text. */
bool whatif_prints_json(const struct command_line *l);
/* Whether a whatif line has --open. */
bool whatif_opens_run(const struct command_line *l);

#endif
