#include "session/script/mistyped.h"

#include <ctype.h>

#include "base/mistakes.h"
#include "base/split.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "commands/whatif/command.h"
#include "shell/interpreter/shell.h"
#include "shell/paste/paste.h"

/* --- arguments */

/* A word of a sentence, as opposed to a number, a path, a flag or a name such as S1. */
static bool is_prose_word(struct bytes word)
{
	if (word.n > 1 && strchr(".,:!?", word.p[word.n - 1]))
		word.n--;
	for (size_t i = 0; i < word.n; i++)
		if (!isalpha((unsigned char)word.p[i]) && word.p[i] != '\'')
			return false;
	return true;
}

static size_t count_prose_words(const struct command_line *l)
{
	size_t n = 0;

	for (size_t i = 0; i < l->nargs; i++)
		n += is_prose_word(l->args[i]);
	return n;
}

static bool is_view(void *arg, const char *what, int columns, int rows, struct buf *out)
{
	struct buf names = {0};
	struct bytes rest, name;
	bool found = false;

	(void)arg, (void)columns, (void)rows, (void)out;
	show_put_view_names(&names);
	for (rest = buf_bytes(&names); !found && bytes_split(&rest, '\n', &name);)
		found = bytes_is(name, what);
	buf_free(&names);
	return found;
}

/* Only a command itself knows which arguments it takes, so it is begun on a cluster of its own. */
static bool new_cluster_accepts(const struct command_line *l)
{
	struct buf warning = {0};
	struct config cfg;

	config_init(&cfg);
	struct shell *sh = shell_new(&cfg, NULL);

	sh->hooks.picture = is_view;
	command_line_warn(l, &warning);
	bool accepts = !warning.n && shell_try(sh, l);

	shell_free(sh);
	buf_free(&warning);
	return accepts;
}

static bool is_number(struct bytes word)
{
	size_t digits = 0;

	while (digits < word.n && isdigit((unsigned char)word.p[digits]))
		digits++;
	return word.n && digits == word.n;
}

/* "Get the key", "Step 2", "Put a 1 first:" */
static bool is_sentence(const struct command_line *l)
{
	bool is_heading =
	    l->nargs == 1 && is_number(l->args[0]) && l->row->stopped_as != STOPPED_TIME;

	return is_heading || count_prose_words(l) == l->nargs ||
	       strchr(".:", l->text.p[l->text.n - 1]);
}

/* w1, r2 or S5, which a new cluster lacks. */
static bool names_object(struct bytes word)
{
	return word.n && strchr("wrS", word.p[0]) &&
	       is_number((struct bytes){word.p + 1, word.n - 1});
}

static bool has_valid_arguments(const struct command_line *l)
{
	if (l->row == &cmd_help) /* it takes any word: "hello world" */
		return false;
	if (l->row == &cmd_whatif)
		return command_row_of(l->args[0]) != NULL;
	if (l->row->layer != LAYER_SHELL)
		return count_prose_words(l) == 0;
	return l->row->is_program || names_object(l->args[0]) || new_cluster_accepts(l);
}

/* --- names */

static struct bytes next_word(struct bytes *rest)
{
	struct bytes word = BYTES("");

	while (!word.n && bytes_split(rest, ' ', &word))
		;
	return word;
}

static bool is_close(struct bytes typed, struct bytes name)
{
	char lower[32];

	if (!typed.n || typed.n > sizeof lower ||
	    strchr(":,", typed.p[typed.n - 1])) /* "version:" */
		return false;
	for (size_t i = 0; i < typed.n; i++)
		lower[i] = (char)tolower((unsigned char)typed.p[i]);
	return mistakes_are_few(typed, mistakes_between((struct bytes){lower, typed.n}, name));
}

/* "tnx" and "txnn" have all letters of txn.  "ten" does not, and may be a value. */
static bool has_letters_of(struct bytes typed, const char *name)
{
	while (*name && memchr(typed.p, *name, typed.n))
		name++;
	return !*name;
}

static enum mistyped judge_as(struct bytes command, const char *name)
{
	struct bytes rest = command, words = bytes_of(name);
	struct command_line l = {0};
	struct buf corrected = {0};
	enum mistyped result = MISTYPED_NO;
	bool is_capitalised = isupper((unsigned char)command.p[0]);

	if (!is_close(next_word(&rest), next_word(&words)))
		return MISTYPED_NO;
	struct bytes second = words.n ? next_word(&rest) : words;
	bool has_subcommand = words.n && bytes_eq(second, words) && !is_capitalised;

	if (words.n && !is_close(second, words))
		return MISTYPED_NO;
	buf_printf(&corrected, "%s ", name);
	buf_put_bytes(&corrected, rest);
	if (command_line_peek(&l, buf_bytes(&corrected))) {
		if (shell_opens_block(l.text) && (l.nargs || has_letters_of(command, name)))
			result = MISTYPED_BLOCK;
		else if (l.nargs ? !(is_capitalised && is_sentence(&l)) && has_valid_arguments(&l)
				 : has_subcommand)
			result = MISTYPED_COMMAND;
	}
	command_line_free(&l);
	buf_free(&corrected);
	return result;
}

static enum mistyped judge(struct bytes command)
{
	struct bytes rest = command;
	enum mistyped result = MISTYPED_NO;

	if (!command.n || command_row_of(command))
		return MISTYPED_NO;
	if (bytes_is(next_word(&rest), "as") && next_word(&rest).n)
		command = rest;
	rest = command;
	if (is_close(next_word(&rest), BYTES("etcdctl")) && shell_opens_block(rest))
		return MISTYPED_BLOCK;
	for (size_t i = 0; i < command_count() && !result; i++) {
		const struct command_row *row = command_at(i);

		if (!command_is_listed(row) || row->group == GROUP_KEYS)
			continue;
		result = judge_as(command, row->name);
		if (!result && row->alias)
			result = judge_as(command, row->alias);
	}
	return result;
}

static enum mistyped judge_line(struct bytes line)
{
	struct pasted_commands commands = {0};
	struct buf ignored = {0};
	enum mistyped result = MISTYPED_NO;

	if (pasted_read(NULL, line, &commands, &ignored))
		for (size_t i = 0; i < commands.v.n && !result; i++)
			result = judge(pasted_command(&commands, i));
	pasted_commands_free(&commands);
	buf_free(&ignored);
	return result;
}

/* --- open quotes */

static bool is_closed_by(struct bytes line, char quote, struct buf *closed)
{
	bool is_open;

	buf_clear(closed);
	buf_put_bytes(closed, line);
	buf_putc(closed, quote);
	pasted_line(buf_bytes(closed), &is_open);
	return !is_open;
}

/* Sets `mended` to the line without an open quote: an apostrophe is removed, and any other quote is
 * closed.  Returns true for an apostrophe. */
static bool mend_quote(struct bytes line, struct buf *mended)
{
	const char *last = bytes_last(line, '\'');
	bool is_open;

	pasted_line(line, &is_open);
	if (is_open && is_closed_by(line, '"', mended))
		return false;
	bool is_single = is_open && last && is_closed_by(line, '\'', mended);
	bool is_apostrophe = is_single && last > line.p && isalnum((unsigned char)last[-1]);

	if (is_single && !is_apostrophe)
		return false;
	buf_clear(mended);
	for (size_t i = 0; i < line.n; i++)
		if (!is_apostrophe || line.p + i != last)
			buf_putc(mended, line.p[i]);
	return is_apostrophe;
}

enum mistyped line_is_mistyped(struct bytes line)
{
	struct buf mended = {0};

	mend_quote(line, &mended);
	enum mistyped result = judge_line(buf_bytes(&mended));
	const char *here_document = bytes_find(buf_bytes(&mended), BYTES(" <<"));

	if (!result && here_document) { /* it may be the last argument */
		mended.n = (size_t)(here_document - mended.p);
		buf_puts(&mended, " value");
		result = judge_line(buf_bytes(&mended));
	}
	buf_free(&mended);
	return result;
}

bool line_is_sentence_with_apostrophe(struct bytes line)
{
	struct buf mended = {0};
	bool is_sentence = !memchr(line.p, ';', line.n) && pasted_is_prose(line) &&
			   mend_quote(line, &mended) && !judge_line(buf_bytes(&mended));

	buf_free(&mended);
	return is_sentence;
}
