/* The explanation of the latest error or surprising read.  It is written once, when the command
 * fails, because the state that caused the failure may be gone when the user asks. */
#ifndef SHELL_ACCOUNT_EXPLANATION_H
#define SHELL_ACCOUNT_EXPLANATION_H

#include <stdint.h>

#include "base/buf.h"

/* Zeroed, it explains nothing. */
struct explanation {
	/* What is explained, such as "`put a 1` failed: context deadline exceeded"; empty if
	 * nothing is. */
	struct buf subject;
	struct buf cause;
	bool is_error;	/* false for a surprising read */
	bool is_outage; /* the faults in force may have caused it */
	bool is_typed;	/* the error is that of the command itself, not of one in the background */
	int64_t ms;	/* the virtual time of the failure */
	uint64_t event; /* for an error, the last simulation event before its cause was written */
	uint64_t call;	/* the request that it is about; 0: none */
	int64_t lease;	/* for a read, the lease whose end the cause tells; 0: none */
	const char *client; /* that ran the failed command, in the world's heap; or NULL */
	uint32_t command;   /* the shell's command that was running */
	uint32_t cluster;   /* see struct member */
};

/* Copies *from and its texts to *to, which must be valid or zeroed. */
void explanation_assign(struct explanation *to, const struct explanation *from);
void explanation_free(struct explanation *e);

#endif
