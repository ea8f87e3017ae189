#include "shell/interpreter/syntax/command_line.h"

#include "shell/interpreter/syntax/block.h"
#include "shell/interpreter/syntax/parse.h"
#include "etcd/api/version.h"

/* The text from the command's first word on, without the end of the line. */
static struct bytes command_text(struct bytes text, struct bytes word)
{
	if (word.p >= text.p && word.p < text.p + text.n)
		text = (struct bytes){word.p, (size_t)(text.p + text.n - word.p)};
	while (text.n && (text.p[text.n - 1] == '\n' || text.p[text.n - 1] == '\r' ||
			  text.p[text.n - 1] == ' '))
		text.n--;
	return text;
}

/* Reads `as NAME` in front of everything.  False: no command follows. */
static bool read_client(struct command_line *l, size_t *skip, struct buf *err)
{
	const struct words *line = &l->cut;

	if (line->words.n == 0 || !bytes_is(line->words.v[0], "as"))
		return true;
	if (line->words.n < 3) {
		buf_puts(
		    err,
		    "missing argument: expected `as <name> <command>`, as in `as node-a get /a`");
		return false;
	}
	l->client = line->words.v[1];
	*skip = 2;
	return true;
}

/* Words of flags that stand in front of the command's name. */
static size_t flags_in_front(const struct words *line, size_t skip)
{
	size_t at = skip, width;

	while ((width = flag_width(NULL, line->words.v + at, line->words.n - at)) > 0)
		at += width;
	return at - skip;
}

static bool is_help_flag(struct bytes word)
{
	return bytes_is(word, "--help") || bytes_is(word, "-h");
}

/* Turns `NAME --help` into `help NAME`, for commands that do not parse flags and for groups such as
 * lease. */
static bool find_help(struct command_line *l, const struct bytes *words, size_t n)
{
	struct buf ignored = {0};
	size_t used;

	if (n == 0 || n > 2 || !is_help_flag(words[n - 1]) ||
	    (l->row ? l->row->layer == LAYER_SHELL : n == 2 && !command_is_group(words[0])))
		return false;
	l->row = command_find(&BYTES("help"), 1, &used, &ignored);
	l->args = words;
	l->nargs = n - 1;
	buf_free(&ignored);
	return l->row;
}

/* The real command is `etcd grpc-proxy start`. */
static bool names_proxy_program(const struct words *line, size_t at)
{
	return at + 1 < line->words.n && bytes_is(line->words.v[at], "etcd") &&
	       bytes_is(line->words.v[at + 1], "grpc-proxy");
}

/* `endpoint --cluster health`: moves the first word behind the flags that follow it.  Returns their
 * number of words; 0 if they do not stand between a group and its subcommand. */
static size_t move_group_behind_flags(struct words *line, size_t at)
{
	if (at >= line->words.n || !command_is_group(line->words.v[at]))
		return 0;
	struct bytes *words = line->words.v + at, group = words[0];
	size_t flags = flags_in_front(line, at + 1);

	if (at + 1 + flags == line->words.n)
		return 0;
	memmove(words, words + 1, flags * sizeof *words);
	words[flags] = group;
	return flags;
}

bool word_names_member(struct bytes word)
{
	if (bytes_is(word, "leader") || bytes_is(word, "follower"))
		return true;
	return word.n > 1 && (word.p[0] == 'S' || word.p[0] == 's') && word.p[1] >= '1' &&
	       word.p[1] <= '9';
}

static bool names_two_members(const struct command_line *l)
{
	return l->nargs == 2 && !bytes_starts(l->args[1], BYTES("-")) &&
	       word_names_member(l->args[0]);
}

/* Finds the row that the line names, and moves flags from in front of the name behind it. */
static bool find_row(struct command_line *l, struct buf *err)
{
	size_t skip = 0, used = 0;
	struct buf unknown = {0};

	if (!read_client(l, &skip, err))
		return false;
	skip += names_proxy_program(&l->cut, skip);
	struct bytes *words = l->cut.words.v + skip;
	size_t flags = flags_in_front(&l->cut, skip), n = l->cut.words.n - skip;
	l->row = command_find(words + flags, n - flags, &used, &unknown);
	l->command = command_text(l->text, words[0]);
	size_t inner = l->row ? 0 : move_group_behind_flags(&l->cut, skip + flags);

	if (inner) {
		flags += inner;
		buf_clear(&unknown);
		l->row = command_find(words + flags, n - flags, &used, &unknown);
	}
	bool helps = find_help(l, words, n);
	if (!l->row)
		buf_put_bytes(err, buf_bytes(&unknown));
	buf_free(&unknown);
	if (helps || !l->row)
		return helps;
	memmove(words + used, words, flags * sizeof *words);
	l->args = words + used;
	l->nargs = n - used;
	if (l->nargs && l->row->with_arguments)
		l->row = l->row->with_arguments;
	if (l->row->with_two_members && names_two_members(l))
		l->row = l->row->with_two_members;
	return true;
}

void command_line_warn(const struct command_line *l, struct buf *out)
{
	if (!l->row || !l->row->warn || l->nargs <= 2)
		return;
	struct parsed p = {.etcd_version = ETCD_NEWEST};
	struct buf ignored = {0};

	if (parse_flags(&p, l->row, l->args, l->nargs, &ignored))
		l->row->warn(&p, out);
	parsed_free(&p);
	buf_free(&ignored);
}

static bool check_mode(const struct command_row *row, struct buf *err)
{
	if (command_is_available(row))
		return true;
	buf_printf(err, "%s is not available on a real cluster: `help` lists the commands that are",
		   row->name);
	return false;
}

static bool is_blank_text(struct bytes s)
{
	for (size_t i = 0; i < s.n; i++)
		if (s.p[i] != '\n' && s.p[i] != ' ' && s.p[i] != '\t' && s.p[i] != '\r')
			return false;
	return true;
}

/* The block that belongs to a transaction, to watch -i or to a password, and none to others. */
static bool check_block(struct command_line *l, struct buf *err)
{
	enum shell_block kind = block_opens(l->row, l->args, l->nargs);

	if (kind)
		return block_take(&l->block, l->cut.rest, kind, err);
	if (is_blank_text(l->cut.rest))
		return true;
	buf_printf(err, "unexpected lines after \"%s\": this command takes no block", l->row->name);
	return false;
}

/* A watch and a keep-alive print until they are stopped. */
static bool prints_without_end(const struct command_line *l)
{
	const struct command_row *row = l->row;

	for (size_t i = 0; i < l->nargs; i++)
		if (is_help_flag(l->args[i]) || bytes_starts(l->args[i], BYTES("--once")))
			return false;
	return row->stream && !row->holds &&
	       (row->subject == SUBJECT_WATCH || row->subject == SUBJECT_LEASE);
}

bool command_line_is_ended_by_head(const struct command_line *l)
{
	for (size_t i = 0; i < l->cut.npipes; i++)
		if (pipe_can_break(&l->cut.pipes[i]))
			return prints_without_end(l);
	return false;
}

bool command_line_check_filters(const struct command_line *l, struct buf *err)
{
	for (size_t i = 0; i < l->cut.npipes; i++) {
		if (l->cut.pipes[i].kind == PIPE_KUBECTL && (i || !l->row->is_program)) {
			buf_puts(err, "cannot pipe into kubectl, except directly from one other "
				      "kubectl: use -f FILE, or -f - and the lines up to `end`");
			return false;
		}
		if (pipe_decodes(&l->cut.pipes[i]) && (i || !l->row->decodes)) {
			buf_puts(err,
				 "auger decode must directly follow get: get KEY | auger decode");
			return false;
		}
		if (pipe_needs_end(&l->cut.pipes[i]) && prints_without_end(l)) {
			buf_printf(err,
				   "%s prints until it is stopped, but this filter waits for the "
				   "end of its input: expected head, or grep without -c",
				   l->row->name);
			return false;
		}
	}
	return true;
}

/* Forgets the previous line, but keeps the memory of its words. */
static void begin_line(struct command_line *l, struct bytes text)
{
	memset(l, 0, offsetof(struct command_line, cut));
	l->text = text;
}

bool command_line_read(struct command_line *l, struct bytes text, struct buf *err)
{
	begin_line(l, text);
	bool ok = words_cut(&l->cut, text, err);

	if (!ok || l->cut.words.n == 0)
		return ok;
	ok = words_can_repeat(&l->cut, l->cut.rest, err) && find_row(l, err) &&
	     check_mode(l->row, err) && command_line_check_filters(l, err) &&
	     (l->row->layer != LAYER_SHELL || check_block(l, err));
	if (!ok)
		l->row = NULL;
	return ok;
}

bool command_line_peek(struct command_line *l, struct bytes text)
{
	struct buf ignored = {0};

	begin_line(l, text);
	l->cut.keeps_repeats = true;
	bool found = words_cut(&l->cut, text, &ignored) && l->cut.words.n && find_row(l, &ignored);
	l->cut.keeps_repeats = false;
	buf_free(&ignored);
	return found;
}

const struct command_row *command_row_of(struct bytes text)
{
	struct command_line l = {0};

	command_line_peek(&l, text);
	command_line_free(&l);
	return l.row;
}

bool command_line_has_argument(const struct command_line *l, const char *prefix)
{
	for (size_t i = 0; i < l->nargs; i++)
		if (bytes_starts(l->args[i], bytes_of(prefix)))
			return true;
	return false;
}

void command_line_free(struct command_line *l)
{
	words_free(&l->cut);
}

enum shell_block shell_opens_block(struct bytes text)
{
	struct command_line l = {0};
	enum shell_block opens = BLOCK_NONE;

	if (block_may_open(text) && command_line_peek(&l, text))
		opens = block_opens(l.row, l.args, l.nargs);
	command_line_free(&l);
	return opens;
}

bool shell_continues(struct bytes line)
{
	return words_continue(line);
}
