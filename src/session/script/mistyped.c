#include "session/script/mistyped.h"

#include <ctype.h>

#include "base/mistakes.h"
#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "commands/whatif/command.h"
#include "shell/interpreter/shell.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/paste/paste.h"
#include "shell/paste/quotes.h"

/* --- arguments */

/* A word of a sentence, as opposed to a number, a path, a flag or a name such as S1. */
static bool is_prose_word(struct bytes word)
{
	if (word.n > 1 && strchr(".,:!?", word.p[word.n - 1]))
		word.n--;
	for (size_t i = 0; i < word.n; i++)
		if (!isalpha((unsigned char)word.p[i]) && word.p[i] != '\'' && word.p[i] != ' ')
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
	scoped(buf) names = {0};
	struct bytes rest, name;
	bool found = false;

	(void)arg, (void)columns, (void)rows, (void)out;
	show_put_view_names(&names);
	for (rest = buf_bytes(&names); !found && bytes_split(&rest, '\n', &name);)
		found = bytes_is(name, what);
	return found;
}

/* Only a command itself knows which arguments it takes, so it is begun on a cluster of its own. */
static bool new_cluster_accepts(const struct command_line *l)
{
	scoped(buf) warning = {0};
	struct config cfg;

	config_init(&cfg);
	struct shell *sh = shell_new(&cfg, NULL);

	sh->hooks.picture = is_view;
	command_line_warn(l, &warning);
	bool accepts = !warning.n && shell_try(sh, l);

	shell_free(sh);
	return accepts;
}

static bool is_number(struct bytes word)
{
	size_t digits = 0;

	while (digits < word.n && isdigit((unsigned char)word.p[digits]))
		digits++;
	return word.n && digits == word.n;
}

/* "Get the key", "Step 2", "Put a 1 first:", "Watch /a and wait" */
static bool is_sentence(const struct command_line *l)
{
	bool is_heading =
	    l->nargs == 1 && is_number(l->args[0]) && l->row->stopped_as != STOPPED_TIME;

	return is_heading || count_prose_words(l) == l->nargs || count_prose_words(l) > 1 ||
	       strchr(".:", l->text.p[l->text.n - 1]);
}

/* w1, r2 or S5, which a new cluster lacks. */
static bool names_object(struct bytes word)
{
	return word.n && strchr("wrS", word.p[0]) && is_number(bytes_from(word, 1));
}

static bool has_valid_arguments(const struct command_line *l)
{
	if (l->row == &cmd_help) /* it takes any word: "hello world" */
		return false;
	if (l->row == &cmd_whatif)
		return command_row_of(l->args[0]) != NULL;
	if (l->row->layer != LAYER_SHELL)
		return count_prose_words(l) == 0;
	return l->row->is_program || (names_object(l->args[0]) && !count_prose_words(l)) ||
	       new_cluster_accepts(l);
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
	scoped(buf) corrected = {0};
	enum mistyped result = MISTYPED_NO;
	struct bytes first = next_word(&rest);

	if (!is_close(first, next_word(&words)))
		return MISTYPED_NO;
	bool is_capitalised = isupper((unsigned char)first.p[0]);
	/* "Get", "but" and "yet" are other words; "upt" and "ut" are slips. */
	bool is_other_word = first.p[0] != name[0] && first.p[0] != name[1];
	struct bytes second = words.n ? next_word(&rest) : words;
	bool has_subcommand = words.n && bytes_eq(second, words) && !is_capitalised;

	if (words.n && !is_close(second, words))
		return MISTYPED_NO;
	buf_printf(&corrected, "%s ", name);
	buf_put_bytes(&corrected, rest);
	if (command_line_peek(&l, buf_bytes(&corrected))) {
		if (l.nargs && is_other_word && is_sentence(&l))
			result = MISTYPED_NO;
		else if (shell_opens_block(l.text) && (l.nargs || has_letters_of(command, name)))
			result = MISTYPED_BLOCK;
		else if (l.nargs ? has_valid_arguments(&l) : has_subcommand)
			result = MISTYPED_COMMAND;
	}
	command_line_free(&l);
	return result;
}

/* Many differ by one letter from a command or its alias. */
static bool is_common_program(struct bytes word)
{
	static const char *const programs[] = {
	    "apk",   "apt",    "apt-get", "awk",     "brew", "cat",  "cd",   "chmod", "chown",
	    "cp",    "curl",   "date",	  "dd",	     "df",   "diff", "dig",  "dnf",   "dpkg",
	    "du",    "etcd",   "gem",	  "gh",	     "git",  "go",   "grep", "gzip",  "head",
	    "helm",  "host",   "jq",	  "killall", "kind", "less", "ln",   "ls",    "make",
	    "man",   "mkdir",  "mv",	  "nc",	     "node", "npm",  "perl", "ping",  "pip",
	    "pkill", "ps",     "rm",	  "rpm",     "scp",  "sed",  "seq",  "snap",  "sort",
	    "stat",  "strace", "tail",	  "tar",     "tee",  "test", "top",  "touch", "tree",
	    "unzip", "vi",     "vim",	  "wc",	     "wget", "who",  "yum",  "zip"};

	for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
		if (bytes_is(word, programs[i]))
			return true;
	return false;
}

static enum mistyped judge_name(struct bytes command)
{
	struct bytes rest = command, first = next_word(&rest);
	enum mistyped result = MISTYPED_NO;

	if (!command.n || command_row_of(command) || is_common_program(first))
		return MISTYPED_NO;
	if (bytes_is(first, "as") && next_word(&rest).n)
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

/* --- lines */

/* Appends the line without apostrophes, and closes its last argument.  Returns true if a quote or a
 * here-document was open for any other reason than an apostrophe. */
static bool mend(struct bytes line, struct buf *mended)
{
	char quote = pasted_drop_apostrophes(line, mended).open;
	const char *here_document = bytes_find(buf_bytes(mended), BYTES(" <<"));

	if (quote) {
		buf_putc(mended, quote);
	} else if (here_document) {
		mended->n = (size_t)(here_document - mended->p);
		buf_puts(mended, " value");
	}
	return quote || here_document;
}

typedef enum mistyped judge_command(struct bytes command);

/* Returns the first verdict other than MISTYPED_NO on the line's first `limit` commands. */
static enum mistyped judge_commands(struct bytes line, size_t limit, judge_command *judge)
{
	scoped(pasted_commands) commands = {0};
	scoped(buf) ignored = {0};
	enum mistyped result = MISTYPED_NO;

	if (pasted_read(NULL, line, &commands, &ignored))
		for (size_t i = 0; i < commands.v.n && i < limit && !result; i++)
			result = judge(pasted_command(&commands, i));
	return result;
}

/* If only an apostrophe is open, the first command decides, and `of_apostrophe` judges it.  A word with
 * an apostrophe, such as "what's", names none. */
static enum mistyped judge_open_line(struct bytes line, judge_command *of_quote,
				     judge_command *of_apostrophe)
{
	struct bytes rest = line, first = next_word(&rest);
	scoped(buf) mended = {0};
	enum mistyped result = MISTYPED_NO;

	if (first.n && !memchr(first.p, '\'', first.n))
		result = mend(line, &mended)
			     ? judge_commands(buf_bytes(&mended), SIZE_MAX, of_quote)
			     : judge_commands(buf_bytes(&mended), 1, of_apostrophe);
	return result;
}

/* "Kill S1 (the leader)" and "Kill S1; the others vote", which a shell would split into commands. */
static bool is_punctuated_sentence(struct bytes line)
{
	if (!line.n || !isupper((unsigned char)line.p[0]))
		return false;
	return bytes_find(line, BYTES(" (")) || bytes_find(line, BYTES("; ")) ||
	       bytes_find(line, BYTES(" & "));
}

enum mistyped line_is_mistyped(struct bytes line)
{
	if (is_punctuated_sentence(line))
		return MISTYPED_NO;
	enum mistyped result = judge_commands(line, SIZE_MAX, judge_name);

	if (!result && (pasted_is_open(line) || bytes_find(line, BYTES(" <<"))))
		result = judge_open_line(line, judge_name, judge_name);
	return result;
}

/* Common words such as "the" and "in" abbreviate commands, but not those of etcdctl.  put takes any
 * text, so its words say nothing. */
static enum mistyped judge_as_typed(struct bytes command, bool may_be_sentence)
{
	scoped(command_line) l = {0};
	bool is_command = command_line_peek(&l, command) && l.row->group != GROUP_KEYS;

	if (is_command && l.row != &cmd_put) {
		struct bytes typed = l.command, name = bytes_of(l.row->name);

		is_command = (l.row->group == GROUP_ETCDCTL ||
			      bytes_eq(next_word(&typed), next_word(&name))) &&
			     l.nargs && !(may_be_sentence && l.nargs > 1 && is_sentence(&l)) &&
			     has_valid_arguments(&l);
	}
	return is_command ? MISTYPED_COMMAND : MISTYPED_NO;
}

static enum mistyped judge_with_quote(struct bytes command)
{
	return judge_as_typed(command, false);
}

static enum mistyped judge_with_apostrophe(struct bytes command)
{
	return judge_as_typed(command, true);
}

bool line_is_command(struct bytes line)
{
	return judge_commands(line, 1, judge_with_apostrophe);
}

bool line_is_unfinished_command(struct bytes line)
{
	return pasted_is_open(line) &&
	       judge_open_line(line, judge_with_quote, judge_with_apostrophe);
}

static bool runs_common_program(struct bytes command)
{
	struct bytes rest = command, first = next_word(&rest);

	if (bytes_is(first, "sudo")) {
		command = rest;
		first = next_word(&rest);
	}
	return is_common_program(first) && !command_row_of(command);
}

/* Cuts a command, and the && or || after it, off the front of a line. */
static struct bytes next_in_list(struct bytes *rest)
{
	struct bytes command = {rest->p, 0};

	while (rest->n && !bytes_starts(*rest, BYTES("&&")) && !bytes_starts(*rest, BYTES("||"))) {
		*rest = bytes_from(*rest, 1);
		command.n++;
	}
	if (rest->n)
		*rest = bytes_from(*rest, 2);
	return command;
}

bool line_is_other_program(struct bytes line)
{
	size_t prompt = pasted_prompt(line);
	struct bytes rest = {line.p + prompt, line.n - prompt};

	do {
		if (!runs_common_program(next_in_list(&rest)))
			return false;
	} while (rest.n);
	return !bytes_find(line, BYTES("etcdctl "));
}

bool line_may_be_for_host(struct bytes line)
{
	size_t prompt = pasted_prompt(line);
	struct bytes rest = {line.p + prompt, line.n - prompt}, name = next_word(&rest);

	if (!prompt || memchr(line.p, '>', prompt) || bytes_find(line, BYTES("etcdctl ")) ||
	    bytes_find(line, BYTES(";")) ||
	    next_in_list(&(struct bytes){rest.p, rest.n}).n < rest.n)
		return false;
	if (bytes_is(name, "sudo"))
		name = next_word(&rest);
	return choice_index("kill|diff|history|jobs|wait|watch", name) >= 0;
}

/* No command needs more plain words than `role grant-permission admin read key`. */
static enum mistyped judge_arguments(struct bytes command)
{
	scoped(command_line) l = {0};
	bool is_valid = command_line_peek(&l, command) && l.row->group == GROUP_ETCDCTL &&
			count_prose_words(&l) <= 3;

	return is_valid ? MISTYPED_COMMAND : MISTYPED_NO;
}

bool line_is_etcdctl_command(struct bytes line)
{
	return pasted_is_shells(line) && judge_commands(line, 1, judge_arguments);
}
