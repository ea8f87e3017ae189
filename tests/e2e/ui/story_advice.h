/* Checks the advice and the promises of STORY and `why` by typing them on a copy of the session. */
#ifndef TESTS_UI_STORY_ADVICE_H
#define TESTS_UI_STORY_ADVICE_H

#include "shell/interpreter/shell.h"

/* Returns NULL if the sentence promises nothing or keeps its promise, else what went wrong.
 * `failed` is the command that it is about, or "".  *followed counts the sentences that were tried. */
const char *story_advice_error(struct shell *sh, const char *sentence, const char *failed,
			       unsigned *followed);
/* Returns whether the text tells the write `call` as lost, although it is committed once the faults are
 * undone.  *tried counts the texts that tell it so. */
bool story_lost_write_returns(struct shell *sh, struct bytes text, uint64_t call, unsigned *tried);
/* Appends what `why` prints. */
void story_put_why(struct buf *out, struct shell *sh);

#endif
