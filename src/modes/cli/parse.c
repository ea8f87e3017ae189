/* Finds the mode in argv, and then reads that mode's options on both sides of its name. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/mistakes.h"
#include "modes/cli/cli.h"
#include "session/interactive/demos.h"
#include "session/interactive/files.h"

/* An option as it was typed. */
struct spelling {
	struct bytes name; /* without dashes and value */
	bool is_letter;
	const char *value; /* the one in the same word; NULL: none */
};

struct parser {
	struct arguments *a;
	char **next; /* the words that are not yet read */
	struct buf *err;
	const struct option_row *foreign; /* the first option that belongs to another mode */
	bool *given;			  /* for each row of option_table */
};

static bool looks_like_option(const char *word)
{
	return word[0] == '-' && word[1] && strcmp(word, "--") != 0;
}

static struct spelling letter_spelling(const char *letter)
{
	return (struct spelling){{letter, 1}, true, letter[1] ? letter + 1 : NULL};
}

static struct spelling spelling_of(const char *word)
{
	if (word[1] != '-')
		return letter_spelling(word + 1);
	const char *equals = strchr(word, '=');
	return (struct spelling){
	    {word + 2, strcspn(word + 2, "=")}, false, equals ? equals + 1 : NULL};
}

static const struct option_row *find_in(unsigned modes, struct spelling s)
{
	for (const struct option_row *row = option_table; row->name; row++) {
		if (!(row->modes & modes))
			continue;
		if (s.is_letter ? row->letter == s.name.p[0] : bytes_is(s.name, row->name))
			return row;
	}
	return NULL;
}

/* Prefers the mode's own options to those of other modes.  NULL: no mode has it. */
static const struct option_row *find(enum mode mode, struct spelling s)
{
	const struct option_row *row = find_in(MODE_BIT(mode), s);

	return row ? row : find_in(~0u, s);
}

static bool takes_next_word(const struct option_row *row, struct spelling s)
{
	return row && row->value && !row->is_optional && !s.value;
}

/* --- the mode */

/* Returns the place of the first operand under the rules of `mode`; it holds NULL if there is none. */
static char **first_operand(enum mode mode, char **word)
{
	for (; *word && looks_like_option(*word); word++) {
		struct spelling s = spelling_of(*word);
		if (takes_next_word(find(mode, s), s) && word[1])
			word++;
	}
	return *word && strcmp(*word, "--") == 0 ? word + 1 : word;
}

static bool has_endpoints(char **word)
{
	for (; *word && strcmp(*word, "--") != 0; word++)
		if (looks_like_option(*word) && bytes_is(spelling_of(*word).name, "endpoints"))
			return true;
	return false;
}

/* A file of that name is a script. */
static bool is_word(const char *operand, const char *word)
{
	return operand && strcmp(operand, word) == 0 && !files_is_file(word);
}

static bool asks_for_help(const char *operand)
{
	return is_word(operand, "help") || is_word(operand, "man");
}

/* Whether a word is an option's value depends on the mode, so each mode looks for its own name.
 * Returns the place of the name, or NULL if the mode is implied. */
static char **find_mode(char **words, enum mode *mode)
{
	char **name = NULL;

	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT; m++) {
		char **word = first_operand(m, words);
		if (*word && strcmp(*word, mode_table[m].name) == 0 && (!name || word < name)) {
			name = word;
			*mode = m;
		}
	}
	if (!name) {
		char **first = first_operand(MODE_SCREEN, words);
		bool replays = is_word(*first, "replay");

		name = replays ? first : NULL;
		*mode = replays					 ? MODE_DEMO
			: *first && source_is_recognized(*first) ? MODE_OPEN
								 : MODE_SCREEN;
	}
	if (*mode == MODE_RUN && has_endpoints(words))
		*mode = MODE_REAL_RUN;
	return name;
}

/* --- errors */

static void put_see_help(struct buf *err, enum mode mode)
{
	const struct mode_row *row = &mode_table[mode == MODE_REAL_RUN ? MODE_CONNECT : mode];

	buf_printf(err, "see `etcdscope %s%s--help`", row->introduction ? row->name : "",
		   row->introduction ? " " : "");
}

/* Returns the mode's option that was probably meant, or NULL. */
static const char *nearest(enum mode mode, struct bytes name)
{
	const char *best = NULL;
	size_t closest = SIZE_MAX;

	if (bytes_is(name, "nodes") || bytes_is(name, "replicas") || bytes_is(name, "size"))
		name = BYTES("members");
	for (const struct option_row *row = option_table; row->name; row++) {
		struct bytes full = bytes_of(row->name);
		size_t mistakes =
		    name.n > 1 && bytes_starts(full, name) ? 0 : mistakes_between(name, full);
		if (option_is_in(row, mode) && mistakes < closest &&
		    mistakes_are_few(name, mistakes)) {
			closest = mistakes;
			best = row->name;
		}
	}
	return best;
}

static void put_spelling(struct buf *err, struct spelling s)
{
	buf_puts(err, s.is_letter ? "-" : "--");
	buf_put_bytes(err, s.name);
}

static bool reject_unknown(struct parser *p, struct spelling s)
{
	const char *guess = s.is_letter ? NULL : nearest(p->a->mode, s.name);

	buf_puts(p->err, "unknown option ");
	put_spelling(p->err, s);
	buf_puts(p->err, ": ");
	if (guess)
		buf_printf(p->err, "did you mean --%s? ", guess);
	put_see_help(p->err, p->a->mode);
	return false;
}

static bool reject_foreign(struct parser *p)
{
	struct spelling s = {.name = bytes_of(p->foreign->name)};
	const char *guess = nearest(p->a->mode, s.name), *separator = "";

	buf_printf(p->err, "--%s is not an option of ", p->foreign->name);
	mode_put_name(p->err, p->a->mode);
	buf_puts(p->err, p->a->mode == MODE_SCREEN ? " without a mode: " : ": ");
	buf_puts(p->err, "it applies to ");
	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT; m++) {
		if (!find_in(MODE_BIT(m), s))
			continue;
		buf_puts(p->err, separator);
		mode_put_name(p->err, m);
		separator = ", ";
	}
	if (bytes_is(s.name, "record"))
		buf_puts(p->err, "; " HOW_TO_RECORD);
	else if (guess && bytes_starts(bytes_of(guess), s.name))
		buf_printf(p->err, "; did you mean --%s?", guess);
	return false;
}

static bool reject_value(struct parser *p, struct spelling s, const struct option_row *row)
{
	put_spelling(p->err, s);
	if (row->value)
		buf_printf(p->err, " requires a value: --%s=%s", row->name, row->value);
	else
		buf_puts(p->err, " takes no value");
	return false;
}

/* --- options */

static bool is_option_of(enum mode mode, const char *word)
{
	return looks_like_option(word) && !strchr(word, ' ') &&
	       (word[1] == '-' || word[2] == '\0') && find_in(MODE_BIT(mode), spelling_of(word));
}

/* In `--record --plain` and `--record --`, the value is missing. */
static const char *take_next_word(struct parser *p)
{
	const char *word = *p->next;

	if (!word || strcmp(word, "--") == 0 ||
	    (strncmp(word, "--", 2) == 0 && is_option_of(p->a->mode, word)))
		return "";
	p->next++;
	return word;
}

static bool store(struct parser *p, const struct option_row *row, const char *value)
{
	if (!option_is_in(row, p->a->mode)) {
		p->foreign = p->foreign ? p->foreign : row;
		return true;
	}
	p->given[row - option_table] = true;
	return option_store(row, value, p->a, p->err);
}

static bool read_option(struct parser *p, struct spelling s)
{
	const struct option_row *row = find(p->a->mode, s);

	for (; row && s.is_letter && !row->value && s.value; row = find(p->a->mode, s)) {
		if (!store(p, row, NULL)) /* -hV */
			return false;
		s = letter_spelling(s.value);
	}
	if (!row)
		return reject_unknown(p, s);
	if (takes_next_word(row, s))
		s.value = take_next_word(p);
	bool is_missing = row->value && !row->is_optional && !*s.value;
	if (option_is_in(row, p->a->mode) && (is_missing || (!row->value && s.value)))
		return reject_value(p, s, row);
	return store(p, row, s.value);
}

static bool is_option_in_command(enum mode mode, const char *word)
{
	return is_option_of(mode, word) && find(mode, spelling_of(word))->in_command;
}

/* Reads the words before the mode's name.  Sets *ended at `--`. */
static bool read_leading(struct parser *p, char **name, bool *ended)
{
	while (p->next < name) {
		const char *word = *p->next++;
		*ended = !looks_like_option(word);
		if (!*ended && !read_option(p, spelling_of(word)))
			return false;
	}
	p->next = name + 1;
	return true;
}

static bool read_rest(struct parser *p, bool ended)
{
	enum mode mode = p->a->mode;
	enum options_end end = mode_table[mode].options_end;
	struct options *o = &p->a->common;
	bool in_command = false;

	while (*p->next) {
		char *word = *p->next++;
		if (end == OPTIONS_END_AT_PROGRAM && strcmp(word, "--") == 0) {
			p->a->serve.command = p->next;
			break;
		}
		ended |= end == OPTIONS_END_AT_TEXT && !is_option_of(mode, word);
		if (!ended && strcmp(word, "--") == 0) {
			ended = true;
			if (!in_command)
				continue;
		}
		if (!ended &&
		    (in_command ? is_option_in_command(mode, word) : looks_like_option(word))) {
			if (!read_option(p, spelling_of(word)))
				return false;
			continue;
		}
		ended |= end == OPTIONS_END_AT_OPERAND;
		ended |= mode == MODE_SCREEN && !o->nwords && asks_for_help(word);
		in_command |=
		    end == OPTIONS_END_AT_COMMAND && o->nwords && open_starts_command(word);
		o->words[o->nwords++] = word;
	}
	return true;
}

static bool store_defaults(struct parser *p)
{
	enum mode mode = p->a->mode;

	for (const struct option_row *row = option_table; row->name; row++) {
		if (!option_is_in(row, mode) || p->given[row - option_table])
			continue;
		const char *value =
		    row->variable && mode != MODE_REAL_RUN ? getenv(row->variable) : NULL;
		if (!value || !*value)
			value = row->initial;
		if (value && !option_store(row, value, p->a, p->err)) {
			if (value != row->initial)
				buf_printf(p->err, " (the value is from $%s)", row->variable);
			return false;
		}
	}
	return true;
}

static size_t option_count(void)
{
	size_t n = 0;

	while (option_table[n].name)
		n++;
	return n;
}

static void join_topic(struct arguments *a, size_t first)
{
	for (size_t i = first, n = 0; i < a->common.nwords && n < sizeof a->topic; i++)
		n += (size_t)snprintf(a->topic + n, sizeof a->topic - n, "%s%s", n ? " " : "",
				      a->common.words[i]);
}

/* `help MODE` is `MODE --help` if the mode has a help of its own or no command has its name. */
static void read_help(struct arguments *a)
{
	a->help = true;
	join_topic(a, 1);
	for (enum mode m = MODE_SCREEN + 1; m < MODE_COUNT && a->topic[0]; m++)
		if (strcmp(a->topic, mode_table[m].name) == 0 && m != MODE_DEMO &&
		    m != MODE_THEME) {
			a->mode = m;
			a->topic[0] = 0;
		}
}

/* `demo leader crash` names one demo, and `demo 8 3` a step of one. */
static void read_topic(struct arguments *a)
{
	struct options *o = &a->common;

	if (a->mode == MODE_SCREEN && o->nwords && asks_for_help(o->words[0])) {
		read_help(a);
	} else if (a->mode == MODE_DEMO && o->nwords == 2 &&
		   demos_names_step(o->words[0], o->words[1])) {
		a->step = o->words[1];
		o->nwords = 1;
	} else if (a->mode == MODE_DEMO && o->nwords > 1 && !o->restore &&
		   isalpha((unsigned char)o->words[0][0]) && !files_is_file(o->words[0])) {
		join_topic(a, 0);
		o->words[0] = a->topic;
		o->nwords = 1;
	}
}

bool arguments_parse(struct arguments *a, int argc, char **argv, struct buf *err)
{
	char **words = argv + (argc > 0);
	struct parser p = {a, words, err, .given = xcalloc(option_count(), sizeof(bool))};
	bool ended = false;

	memset(a, 0, sizeof *a);
	char **name = find_mode(words, &a->mode);
	a->common.words = words;
	a->common.run.format = "simple";
	config_init(&a->common.run.cfg);
	a->common.run.cfg.check = CHECK_STEP;
	bool ok = (!name || read_leading(&p, name, &ended)) && read_rest(&p, ended);
	if (ok && !a->help)
		read_topic(a);
	if (ok && !a->help && !a->version)
		ok = p.foreign ? reject_foreign(&p) : store_defaults(&p);
	free(p.given);
	return ok;
}
