#include "commands/whatif/command.h"

#include "commands/whatif/numbering.h"
#include "commands/whatif/print.h"
#include "commands/whatif/script.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/keep.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/syntax/block.h"
#include "shell/interpreter/timed_fault.h"

enum { WHATIF_OPEN, WHATIF_WRITE_OUT, WHATIF_KEEP, WHATIF_FLAGS };

static const struct flag_row flags[WHATIF_FLAGS] = {
    [WHATIF_OPEN] =
	{.name = "open",
	 .type = FLAG_STRING,
	 .help = "open the run of the cell ROW,COLUMN as a branch; without a command, "
		 "use the table that was made at this step, or else that of the last request"},
    [WHATIF_WRITE_OUT] = {.name = "write-out",
			  .shorthand = 'w',
			  .type = FLAG_STRING,
			  .fallback = "simple",
			  .values = "simple|json",
			  .help =
			      "set the output format; json has an object for each run, with "
			      "the fields after, fault, response, effect, second, cell and script"},
    [WHATIF_KEEP] = KEEP_FLAG,
};

bool whatif_prints_json(const struct command_line *l)
{
	scoped(parsed) p = {0};
	scoped(buf) ignored = {0};

	return parse_flags(&p, l->row, l->args, l->nargs, &ignored) &&
	       bytes_is(flag_text(&p, WHATIF_WRITE_OUT), "json");
}

bool whatif_opens_run(const struct command_line *l)
{
	scoped(parsed) p = {0};
	scoped(buf) ignored = {0};

	return parse_flags(&p, l->row, l->args, l->nargs, &ignored) && p.own[WHATIF_OPEN].set;
}

/* The rest of the line from the command's name on; empty unless all of that belongs to the command. */
static struct bytes typed_command(const struct job *j, const struct parsed *p)
{
	uintptr_t at = (uintptr_t)p->args.v[0].p - (uintptr_t)j->text.p;

	if (at >= j->text.n || j->npipes || j->background)
		return BYTES("");
	for (size_t i = 0; i < WHATIF_FLAGS; i++)
		if (p->own[i].set && (uintptr_t)p->own[i].text.p - (uintptr_t)j->text.p >= at)
			return BYTES("");
	return bytes_from(j->text, at);
}

static void put_client(struct buf *out, const struct job *j)
{
	if (j->client)
		spelling_put_as(out, bytes_of(j->client));
}

/* The command that follows the word whatif, without whatif's own flags. */
static void put_command(struct buf *out, const struct job *j, const struct parsed *p)
{
	put_client(out, j);
	if (typed_command(j, p).n) {
		buf_put_bytes(out, typed_command(j, p));
		return;
	}
	for (size_t i = 0; i < p->args.n; i++) {
		buf_puts(out, i ? " " : "");
		buf_puts(out, p->dash && i && p->dash_at == i ? "-- " : "");
		spelling_put_word(out, p->args.v[i]);
	}
	if (!p->block.p)
		return;
	struct bytes rest = {p->block.p, (size_t)(j->text.p + j->text.n - p->block.p)};
	buf_putc(out, '\n');
	buf_put_bytes(out, rest);
}

/* The `;` that the line reader has put between two commands; NULL if the text has none. */
static const char *find_separator(struct bytes text)
{
	for (size_t i = 0; i + 1 < text.n && text.p[i] != '\n'; i++) {
		struct bytes rest = {text.p + i, text.n - i};

		if (bytes_starts(rest, BYTES(WHATIF_SEPARATOR)))
			return rest.p;
		if (rest.p[0] == '"' || rest.p[0] == '\'')
			i += words_quoted_length(rest) - 1;
		else if (bytes_starts(rest, BYTES("\\\n")))
			i++;
	}
	return NULL;
}

/* The commands of a search, as texts. */
struct command_texts {
	struct buf first, second;
	bool
	    is_past; /* the first is the last command of the host, which runs from the state before it */
};

void whatif_put_plain_command(struct buf *out, const struct command_line *l)
{
	if (l->cut.background || l->cut.npipes)
		injected_put_line(out, l, 0);
	else
		buf_put_bytes(out, l->text);
	while (out->n && out->p[out->n - 1] == '\n')
		out->p[--out->n] = 0;
}

/* The filters after the second command are whatif's. */
static bool read_two_commands(struct command_texts *t, const struct job *j, const struct parsed *p,
			      struct buf *err)
{
	const char *separator = find_separator(j->text);
	const char *second = separator + strlen(WHATIF_SEPARATOR), *end = j->text.p + j->text.n;
	uintptr_t at = (uintptr_t)p->args.v[0].p - (uintptr_t)j->text.p;
	struct command_line l = {0};

	if (at >= (size_t)(separator - j->text.p)) {
		buf_puts(
		    err,
		    "expected the name of a command before `;`, as in `whatif put k v; get k`");
		return false;
	}
	put_client(&t->first, j);
	buf_add(&t->first, j->text.p + at, (size_t)(separator - j->text.p) - at);
	bool ok = command_line_read(&l, bytes_between(second, end), err);
	if (ok)
		whatif_put_plain_command(&t->second, &l);
	command_line_free(&l);
	return ok;
}

/* A table that a numbered row is asked of must have every moment, so a sampled one is made again. */
static bool read_commands(struct command_texts *t, const struct job *j, const struct parsed *p,
			  const struct whatif *shown, struct buf *err)
{
	if (p->args.n && find_separator(j->text))
		return read_two_commands(t, j, p, err);
	t->is_past = !p->args.n && (!shown || shown->is_past);
	if (p->args.n) {
		put_command(&t->first, j, p);
	} else if (!t->is_past) {
		buf_put_bytes(&t->first, buf_bytes(&shown->commands[WHATIF_FIRST].text));
		buf_put_bytes(&t->second, buf_bytes(&shown->commands[WHATIF_SECOND].text));
	}
	return true;
}

static bool is_json(const struct parsed *p)
{
	return bytes_is(flag_text(p, WHATIF_WRITE_OUT), "json");
}

static bool needs_every_moment(const struct parsed *p)
{
	return p->own[WHATIF_OPEN].set ? !numbering_names_time(flag_text(p, WHATIF_OPEN))
				       : is_json(p);
}

static struct whatif *explore(struct shell *s, struct command_texts *t, const struct parsed *p,
			      const struct whatif_host *host, struct buf *err)
{
	struct whatif *w = NULL;
	struct shell *past =
	    t->is_past && host->rewind ? host->rewind(host->arg, &t->first, err) : NULL;
	struct whatif_query query = {buf_bytes(&t->first), buf_bytes(&t->second),
				     needs_every_moment(p)};

	if (!err->n && (timed_fault_next(s) || (past && timed_fault_next(past))))
		buf_puts(
		    err,
		    "whatif tries one fault at a time, so no fault with --after may be pending: "
		    "`wait` for it or `interrupt` it, and name a command, as in `whatif put k v`");
	else if (!t->is_past || past)
		w = whatif_new(past ? past : s, query, &host->waiter, err);
	else if (!err->n)
		buf_puts(err, "no command has sent a request or advanced the clock yet: name one, "
			      "as in `whatif put k v`");
	if (w)
		w->is_past = t->is_past;
	shell_free(past);
	return w;
}

static void open_cell(struct shell *s, const struct whatif *w, const struct parsed *p,
		      const struct whatif_host *host, struct buf *err)
{
	const struct whatif_run *run = numbering_find_cell(w, flag_text(p, WHATIF_OPEN), err);

	if (run && host->open)
		host->open(host->arg, run);
	else if (run)
		whatif_put_steps(command_out(s), w, run);
}

static void print_answer(struct shell *s, const struct whatif *w, const struct parsed *p,
			 const struct whatif_host *host)
{
	if (is_json(p))
		whatif_put_json(command_out(s), w);
	else if (host->prints_list)
		whatif_put_list(command_out(s), w);
	else
		whatif_put_table(command_out(s), w);
}

static void answer(struct shell *s, const struct job *j, const struct parsed *p,
		   const struct whatif_host *host, struct buf *err)
{
	bool opens = p->own[WHATIF_OPEN].set;
	const struct whatif *shown =
	    opens && !p->args.n && host->shown ? host->shown(host->arg) : NULL;
	struct command_texts t = {0};

	if (shown && !(shown->is_sampled && needs_every_moment(p))) {
		open_cell(s, shown, p, host, err);
		return;
	}
	struct whatif *w =
	    read_commands(&t, j, p, shown, err) ? explore(s, &t, p, host, err) : NULL;
	bool is_kept = w && host->keep && (opens || !is_json(p));

	if (is_kept)
		host->keep(host->arg, w);
	if (w && opens)
		open_cell(s, w, p, host, err);
	else if (w)
		print_answer(s, w, p, host);
	if (!is_kept)
		whatif_free(w);
	buf_free(&t.first);
	buf_free(&t.second);
}

static void whatif_run(struct shell *s, struct job *j, const struct parsed *p)
{
	static const struct whatif_host none;
	struct bytes format = flag_text(p, WHATIF_WRITE_OUT);
	scoped(buf) err = {0};

	command_end(j);
	if (bytes_is(format, "json") || bytes_is(format, "simple"))
		answer(s, j, p, s->hooks.whatif ? s->hooks.whatif : &none, &err);
	else
		buf_printf(&err, "invalid --write-out \"%.*s\": expected simple or json",
			   (int)format.n, format.p);
	if (err.n)
		command_fail_own(s, j, STATUS_BAD_ARGS, "%s", buf_str(&err));
}

/* Flags after the command's name are the command's. */
static bool passes_flags(const struct parsed *p)
{
	return p->args.n > 0;
}

static enum shell_block opens_block(const struct command_row *row, const struct bytes *words,
				    size_t n)
{
	scoped(buf) ignored = {0};
	size_t at = 0, used = 0;

	while (at < n) {
		size_t width = flag_width(row, words + at, n - at);

		if (!width)
			break;
		at += width;
	}
	for (size_t i = at; i + 1 < n; i++) /* only the second of two commands can have a block */
		if (words[i].n && words[i].p[words[i].n - 1] == WHATIF_SEPARATOR[0] &&
		    whatif_takes(command_find(words + i + 1, n - i - 1, &used, &ignored)))
			at = i + 1;
	at += at + 2 < n && bytes_is(words[at], "as") ? 2 : 0;
	const struct command_row *inner =
	    at < n ? command_find(words + at, n - at, &used, &ignored) : NULL;
	return whatif_takes(inner) ? block_opens(inner, words + at + used, n - at - used)
				   : BLOCK_NONE;
}

const struct command_row cmd_whatif = {
    .name = "whatif",
    .shortest = 3,
    .group = GROUP_LOOKING,
    .usage = "whatif [--open=ROW,COLUMN | --keep] [<command> [; <command>]]",
    .summary = "Shows every outcome of a command under a single fault",
    .description =
	"Before and after each event of the command, each member is killed, powered off or "
	"partitioned, or the client is cut off. The fault outlasts the client's timeout, and TTLs "
	"of up to 60 s. A second command runs before the repair. Without a command, whatif takes "
	"the last one that sent a request or advanced the clock. A long `wait` has about ten rows, "
	"named by their times. whatif changes nothing, makes at most 5,000 runs, and is no proof: "
	"it tries one timing.",
    .example = "whatif put k v",
    .arguments = "@command",
    .flags = flags,
    .nflags = WHATIF_FLAGS,
    .block = opens_block,
    .passes_flags = passes_flags,
    .runs_alone = true,
    .run = whatif_run,
};
