/* Shared by the files terminal*.c. */
#ifndef REPL_TERMINAL_PRIVATE_H
#define REPL_TERMINAL_PRIVATE_H

#include "base/os/charset.h"
#include "base/vec.h"
#include "modes/repl/terminal.h"

struct terminal {
	struct line *line;
	struct line_calls owner; /* who completes, and who reads what is pasted */
	struct termios found, raw_modes;
	bool raw; /* the modes now */
	struct charset charset;
	const char *prompt;
	bool secret;	  /* stars are drawn */
	char pending[16]; /* bytes read and not yet used */
	size_t npending;
	VEC(wchar_t) pasted;
	struct buf row, safe;
};

/* The line, in one row. */
void terminal_draw(struct terminal *t);
/* Replaces that row by the prompt and an entered line, in as many rows as it needs. */
void terminal_draw_whole(struct terminal *t, struct bytes line);
/* Completions are listed above the line, once. */
void terminal_list_candidates(struct terminal *t);
/* A beep and a word about it, above the line. */
void terminal_refuse(struct terminal *t, const char *why);
/* Writes and empties t->row. */
void terminal_put(struct terminal *t);

/* The next key of the editor; false: the input is at its end, or a signal ends the program. */
bool terminal_key(struct terminal *t, wchar_t *c);
void terminal_set_modes(struct terminal *t, bool raw);

#endif
