/* The internals of the parser for pasted shell lines (paste.h). */
#ifndef PASTE_PRIVATE_H
#define PASTE_PRIVATE_H

#include "shell/interpreter/syntax/words.h"
#include "shell/paste/paste.h"

/* A shell word, after quote removal and variable expansion. */
struct shell_word {
	size_t at, n;	     /* its offset and length in reading.words_text */
	bool quoted;	     /* some part of it was quoted */
	bool has_false_dash; /* it begins with one, outside quotes (stray.h) */
	bool in_prefix;	     /* it and all words before it are NAME=VALUE */
};

/* Valid shell syntax whose commands would not run here as they do in a shell. */
enum deviation : uint8_t {
	DEVIATION_NONE,
	DEVIATION_BACKGROUND, /* `A && B &`, `sh -c 'A; B' &`: A would run in the foreground */
	DEVIATION_ASSIGNMENT, /* `X=1 &`: X would be set */
	DEVIATION_EXEC,	      /* `exec A`: the script would continue */
	DEVIATION_OPTION,     /* `env -u X A`, `command -v A`: the option would be ignored */
	DEVIATION_ERREXIT,    /* `sh -ec 'A; B'`: B would run after an error */
	DEVIATION_EXIT	      /* `sh -c 'A || exit'`: the whole script would end */
};

struct reading {
	struct pasted *p; /* NULL: a trial parse, in which every variable counts as set */
	struct bytes s;	  /* the text that is still unread */
	struct buf *err;
	VEC(struct shell_word) words;
	struct buf words_text;
	const char *here; /* where the next here-document begins; NULL: there was none so far */
	struct buf input; /* the command's standard input */
	bool has_input, silent;	  /* silent: its output goes to /dev/null */
	enum error_route errors;  /* ERRORS_PIPED: to where its output went before any >/dev/null */
	bool filtered;		  /* a pipe follows the command */
	bool has_host;		  /* see struct pasted_span */
	enum pasted_doubt doubt;  /* likewise */
	struct bytes source;	  /* likewise */
	enum deviation deviation; /* the last one found in the text */
	bool has_exec;		  /* `exec` has preceded a command of the text */
	bool stops_on_error;	  /* the command is `sh -ec TEXT` */
	size_t expanded;	  /* bytes that variables have added; see pasted_value */
	bool is_copy; /* s is not the caller's text, but a rewritten copy or the text of sh -c */
	int depth;    /* the nesting of sh -c */
};

static inline bool pasted_in_program(const struct reading *r)
{
	return r->p && r->p->is_program;
}

/* Writes the message to r->err, unless that has one already.  Returns false. */
bool pasted_refuse(struct reading *r, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
struct bytes pasted_word(const struct reading *r, size_t i);

/* Appends the lines of a txn that have headings (see pasted_heading) as a script's block. */
void pasted_txn_put(struct buf *out, struct bytes rest);

/* --- pieces of a line (word.c) */

void pasted_skip(struct reading *r, size_t n);
/* Skips spaces, tabs and line continuations. */
void pasted_skip_blanks(struct reading *r);
/* Returns the word with which `s` begins, with its quotes.  It ends at unquoted white space or an
 * operator. */
struct bytes pasted_raw_word(struct bytes s);
/* Skips spaces and tabs, then removes such a word from *s and returns it. */
struct bytes pasted_next_word(struct bytes *s);
/* Returns the first line of `s`, cut to a fixed length, so that a search in it takes constant
 * time. */
struct bytes pasted_line_start(struct bytes s);
/* Returns the length of the line continuation (backslash to newline) with which `s` begins, or
 * 0. */
size_t pasted_continuation(struct bytes s);
/* Skips a | and the white space before the next command. */
void pasted_skip_bar(struct reading *r);
/* Appends the value of the backslash escape with which `s` begins, as in printf and $'...', or in
 * echo -e.  Returns its length, or 0 after an error. */
size_t pasted_escape(struct reading *r, struct bytes s, bool echo, struct buf *out);
/* Reports that command substitution with backquotes is unsupported.  Returns false. */
bool pasted_refuse_program(struct reading *r);
/* Returns true if `w` is in the NULL-terminated list. */
bool pasted_is_one_of(struct bytes w, const char *const *names);
bool pasted_has_any(struct bytes s, const char *signs);
bool pasted_is_assignment(struct bytes w);
/* Returns true if the word begins like a flag whose dash a word processor has replaced. */
bool pasted_has_false_dash(struct bytes word);
/* Returns true for etcdctl, etcdutl and etcdctl.exe, with or without a path. */
bool pasted_is_etcdctl(struct bytes w);

/* --- the beginning of a command */

enum beginning { OWN, FRONTED, SOURCE, VARIABLES, COMPOUND, STARTER };
/* Classifies a command by its first word after any assignments: etcdctl or a $VARIABLE (FRONTED), a
 * producer of input such as echo (SOURCE), export or only assignments (VARIABLES), a loop or the
 * like (COMPOUND), a launcher such as sudo (STARTER), or anything else (OWN). */
enum beginning pasted_beginning(struct bytes s);
/* Returns true if the word names or abbreviates a command, other than a key's action. */
bool pasted_names_command(struct bytes w);
/* Returns true if the word is etcdctl, or the unabbreviated first word of a command's name. */
bool pasted_is_full_name(struct bytes w);
/* Returns true if the word is a program that starts another one, such as sudo or sh. */
bool pasted_is_starter(struct bytes w);
/* Sets *at to the index of the word etcdctl, or appends to `script` the text that another shell
 * would run.  Assignments before it are set in `p`.  Returns false after an error. */
bool pasted_find_etcdctl(struct reading *r, struct pasted *p, size_t *at, struct buf *script);
/* Returns the length of the shell's continuation prompt "> " at the start of a line, or 0. */
size_t pasted_second_prompt(struct bytes line);
/* Returns a command without its prompts, or nothing for a Markdown fence.  The result may point
 * into `room`. */
struct bytes pasted_without_page(struct bytes text, struct buf *room);

/* --- parsing by the rules of a shell (shell.c).  A result of false means an error in r->err. */

/* Reads the next command's words into r->words, and handles its redirections. */
bool pasted_cut_words(struct reading *r);
/* Sets in `p` the assignments that begin at word i.  Returns the index of the first other word. */
size_t pasted_take_variables(struct reading *r, struct pasted *p, size_t i, bool exported);
/* Executes r->words as `export NAME=VALUE NAME`, `unset NAME` or `NAME=VALUE`. */
bool pasted_set_variables(struct reading *r, bool exported);
/* Appends the exported ETCDCTL_ variables as flags.  It is an error if `words` has the same
 * flag. */
bool pasted_put_environment(struct reading *r, const struct pasted *p, const struct bytes *words,
			    size_t n, struct buf *out);
/* Makes the output of the echo, printf or cat <<EOF in r->words the input of the command after the
 * pipe. */
bool pasted_take_source(struct reading *r);
/* Appends the words from `first` on as a command, with its filters and what it reads. */
bool pasted_put_command(struct reading *r, const struct pasted *p, size_t first, struct buf *out);
/* Returns the number of words that global flags and their values take before a command's name. */
size_t pasted_leading_flags(const struct bytes *words, size_t n);
/* Appends the filters that follow, if any do. */
bool pasted_put_filters(struct reading *r, struct buf *out);

/* Returns the text of a command such as `say S1's log & more`, up to the next command, if it needs quotes
 * and does not begin with one.  For any other command the result is empty. */
struct bytes pasted_prose(struct bytes command);
/* Reads a command by the rules of scripts, and appends it to out->text, where it begins at offset
 * `from` (own.c). */
bool pasted_read_own(struct reading *r, struct pasted_commands *out, size_t from);

/* Reads the next word into r->words; an unquoted variable may yield several, or none. r->s must not
 * begin with a space or an operator. */
bool pasted_cut_word(struct reading *r);
enum { EXPANDED_MAX = 64 << 20 };
/* Returns a variable's value, or NULL if it is unset.  Once the values in a line exceed
 * EXPANDED_MAX bytes it returns "", and the line is rejected. */
const char *pasted_value(struct reading *r, struct bytes name);
/* Appends the value of the $ expression with which `s` begins, and sets *used to the expression's
 * length. */
bool pasted_expand(struct reading *r, struct bytes s, size_t *used, struct buf *out);
/* Appends a word, quoted for the program's own language if necessary. */
void pasted_put_word(struct buf *out, struct bytes word);
/* Returns the length of the word's beginning that needs no quotes in the program's own language. */
size_t pasted_plain_length(struct bytes word);

/* Embeds the content of the host files that the commands name (attach.c).  On failure returns
 * false, with the reason in `err`. */
bool pasted_attach_files(struct pasted_commands *c, struct buf *err);

#endif
