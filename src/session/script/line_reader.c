#include "session/script/line_reader.h"

#include "base/blanks.h"
#include "base/split.h"
#include "commands/etcdctl/rows.h"
#include "commands/whatif/command.h"
#include "session/script/container.h"
#include "session/script/escape.h"
#include "session/script/extent.h"
#include "session/script/from.h"
#include "session/script/mistyped.h"
#include "session/script/open_line.h"
#include "session/script/open_watch.h"
#include "session/script/password_lines.h"
#include "session/script/password_words.h"
#include "session/script/release.h"
#include "session/script/rows.h"
#include "session/script/scope.h"
#include "shell/paste/stray.h"

void line_reader_free(struct line_reader *r)
{
	command_line_free(&r->command);
	pasted_free(&r->pasted);
	pasted_commands_free(&r->commands);
	buf_free(&r->relocated);
	buf_free(&r->closed);
	transcript_note_free(&r->note);
	echo_free(&r->echo);
}

void line_reader_set_release(struct line_reader *r, struct bytes version)
{
	r->ignores_hosts = release_is_lenient(version);
	r->pasted.allows_deviations = release_is_up_to_1_0_24(version);
}

void line_reader_trust(struct line_reader *r)
{
	r->ignores_hosts = r->pasted.allows_deviations = true;
}

void line_reader_at(struct line_reader *r, size_t line)
{
	if (line != r->line + 1) /* a blank line or a comment ends the output */
		r->echo.expects_value = r->echo.expects_key = r->echo.is_foreign = false;
	r->line = line;
}

/* --- pasted output: README.md has a table of these decisions */

static bool may_be_foreign(struct bytes line)
{
	return !pasted_prompt(line) && !pasted_is_shells(line) && !bytes_find(line, BYTES("\n$ "));
}

/* In a text whose prompt is `> `, the length of that prompt before what pasted_prompt does not take
 * for a command, as in `> ptu a 2`; else 0. */
static size_t unknown_after_prompt(const struct line_reader *r, struct bytes line)
{
	size_t mark =
	    r->has_prompts && !r->pasted.has_shell_lines ? pasted_quotation_mark(line) : 0;

	return mark && !pasted_prompt(line) ? mark : 0;
}

static bool is_one_word(struct bytes line)
{
	return words_raw_length(line) == line.n && !pasted_is_shells(line);
}

/* A word that may be a key casts doubt on itself, and on the word below it. */
static void note_doubt(struct line_reader *r, struct bytes line, bool is_expected, bool may_be_key)
{
	if (r->is_typed || !is_one_word(line))
		return;
	if (is_expected || (r->key_line && r->key_line + 1 == r->line))
		r->doubtful_line = r->line;
	if (may_be_key && pasted_is_prose(line))
		r->key_line = r->line;
}

static bool is_output(struct line_reader *r, struct bytes line, bool may_be_prose)
{
	bool is_value = r->echo.expects_value && may_be_foreign(line);
	bool is_answer = pasted_is_answer(&r->pasted, line);

	echo_follow_event(&r->echo, line, !r->is_typed && !is_value);
	bool is_key = !is_value && echo_is_key(&r->echo, line, is_answer) && may_be_foreign(line);

	note_doubt(r, line, is_key || is_value, !is_value && (!is_answer || r->echo.has_key));
	r->echo.expects_value = is_key && r->echo.has_values;
	r->follows_answer = is_answer;
	if (is_answer)
		return true;
	r->echo.is_foreign = r->echo.is_foreign || is_key || is_value;
	if (is_value && r->echo.has_key)
		return true;
	if ((is_key || is_value) && (r->echo.hides_commands || pasted_is_prose(line)))
		return true;
	return may_be_prose && !r->is_typed && pasted_is_foreign_answer(&r->pasted, line) &&
	       !line_is_mistyped(line) && !unknown_after_prompt(r, line);
}

static bool skip_output(struct line_reader *r, struct bytes line, bool may_be_prose)
{
	bool skips = (r->pasted.fronted && is_output(r, line, may_be_prose)) ||
		     (r->pasted.has_shell_lines && !r->is_typed && pasted_has_bare_prompt(line));

	if (skips && !r->follows_answer)
		transcript_note_skip(&r->note, r->line, line);
	return skips;
}

bool line_reader_skip_output(struct line_reader *r, struct bytes line)
{
	return skip_output(r, line, true);
}

bool line_reader_skip_expected(struct line_reader *r, struct bytes line)
{
	return skip_output(r, line, false);
}

bool line_reader_skip_answer(struct line_reader *r, struct bytes line)
{
	r->follows_answer = r->follows_answer && pasted_is_answer(&r->pasted, line);
	if (r->follows_answer)
		r->echo.expects_value = false;
	return r->follows_answer;
}

void line_reader_look_ahead(struct line_reader *r, struct bytes following)
{
	struct bytes line;

	while (!r->has_looked_ahead && bytes_split(&following, '\n', &line)) {
		if (scope_line_kind(line) != LINE_COMMAND)
			continue;
		bool has_prompt = pasted_prompt(line);

		r->has_prompts = r->has_prompts || has_prompt;
		r->has_shell_ahead = r->has_shell_ahead || pasted_is_shells(line);
		if (has_prompt && !pasted_has_bare_prompt(line)) {
			r->pasted.has_shell_lines = true;
			break;
		}
	}
	r->has_looked_ahead = true;
}

static bool has_prompts(struct line_reader *r, struct bytes following)
{
	if (!r->has_prompts)
		line_reader_look_ahead(r, following);
	return r->has_prompts;
}

static bool is_prose(struct bytes line)
{
	return pasted_is_prose(line) ||
	       (pasted_is_open(line) && open_line_judge(line) == OPEN_LINE_PROSE);
}

static bool is_doubtful_change(const struct line_reader *r, struct bytes line)
{
	const struct command_row *row =
	    r->line && r->doubtful_line == r->line ? command_row_of(line) : NULL;

	return row && !row->looks && row->group != GROUP_LOOKING && row->group != GROUP_KEYS &&
	       row->layer != LAYER_SCREEN && !shell_opens_block(line);
}

bool line_reader_check_doubt(const struct line_reader *r, struct bytes line, struct buf *err)
{
	if (!is_doubtful_change(r, line))
		return true;
	buf_printf(err,
		   "`%.*s` may be a key or value of the output above: remove it, or put "
		   "an empty line and a prompt before it if it is a command",
		   (int)line.n, line.p);
	return false;
}

static bool may_excuse(struct line_reader *r, struct bytes line, struct bytes following)
{
	if (r->is_typed || command_mode() == IN_CONNECT || is_doubtful_change(r, line))
		return false;
	if (line_is_other_program(line) || pasted_is_host_watch(line) ||
	    (!r->count && line_may_be_for_host(line)))
		return pasted_prompt(line) || has_prompts(r, following) || r->has_fronted ||
		       r->has_shell_ahead;
	if (r->commands.deviates || !may_be_foreign(line) || unknown_after_prompt(r, line))
		return false;
	return (has_prompts(r, following) || (r->has_fronted && is_prose(line))) &&
	       !line_is_mistyped(line) && !line_is_unfinished_command(line);
}

bool line_reader_excuse(struct line_reader *r, struct bytes line, struct bytes following,
			struct buf *err)
{
	transcript_note_reject(&r->note, r->line);
	if (!may_excuse(r, line, following))
		return false;
	transcript_note_skip(&r->note, r->line, line);
	buf_clear(err);
	pasted_answered(&r->pasted, BYTES(""));
	r->pasted.fronted = r->was_fronted;
	r->pasted.prompted = r->was_prompted;
	r->has_prompts = r->has_prompts || pasted_prompt(line);
	r->count = r->next = 0;
	r->is_output = true;
	r->is_plain = r->is_misread = false;
	return true;
}

/* A sentence before the first command of a transcript with prompts. */
static bool skip_introduction(struct line_reader *r, struct bytes line, struct bytes following)
{
	const struct pasted after_command = {.fronted = true};

	if (r->has_commands || !pasted_is_foreign_answer(&after_command, line) ||
	    !has_prompts(r, following) || line_is_mistyped(line) || unknown_after_prompt(r, line))
		return false;
	transcript_note_skip(&r->note, r->line, line);
	return true;
}

void line_reader_printed(struct line_reader *r, struct bytes output)
{
	if (r->is_output || !r->has_fronted)
		return;
	pasted_answered(&r->pasted, output);
	transcript_note_output(&r->note, output);
}

bool line_reader_needs_output(const struct line_reader *r, struct bytes line)
{
	size_t prompt = r->pasted.fronted ? pasted_prompt(line) : 0;

	return r->pasted.fronted && !pasted_is_shells(bytes_from(line, prompt));
}

/* --- reading */

static bool parse(struct line_reader *r, struct bytes text, struct buf *err)
{
	if (r->has_own_commands) {
		command_line_peek(&r->command, text);
		return true;
	}
	if (!command_line_read(&r->command, text, err) ||
	    (r->is_typed && command_mode() != IN_CONNECT && !escape_check(text, err)))
		return false;
	if (!script_status_is_invalid_exit(&r->command))
		return true;
	r->is_misread = true;
	buf_puts(err, "invalid exit status: expected a number from 0 to 255, or $?");
	return false;
}

static bool count_expansion(struct line_reader *r, struct bytes command, struct buf *err)
{
	size_t limit = r->commands.expansion_limit;

	r->repeated += words_expanded_size(command) - command.n;
	if (limit ? r->repeated <= limit
		  : r->repeated + r->commands.expanded <= SCRIPT_EXPANSION_MAX)
		return true;
	r->is_misread = true;
	buf_printf(err, "the words are too large: expected at most %zu MiB after expansion",
		   (limit ? limit : SCRIPT_EXPANSION_MAX) >> 20);
	return false;
}

/* In `edit 2 get /a; get /b`, the second get would go to the end of the program. */
static bool may_follow_edit(const struct command_row *row, struct buf *err)
{
	if (row && (row->layer != LAYER_SHELL || row == &cmd_submit))
		return true;
	buf_puts(err, "edit and insert take one command: add the next one with `insert`");
	return false;
}

bool line_splits_txn(const struct pasted_commands *c, size_t i)
{
	if (i + 1 >= c->v.n || c->v.v[i + 1].when != PASTED_ALWAYS || c->v.v[i].precedes_or_true)
		return false;
	struct bytes txn = pasted_command(c, i);
	const struct command_row *next = command_row_of(pasted_command(c, i + 1));

	return (next == &cmd_put || next == &cmd_del) && command_row_of(txn) == &cmd_txn &&
	       txn.p[txn.n - 1] != '&' && !shell_opens_block(txn);
}

static bool check_words(const struct line_reader *r, size_t i, struct buf *err)
{
	struct bytes command = pasted_command(&r->commands, i);
	struct strays strays = stray_find(command, r->pasted.is_program, STRAY_CURRENT);
	bool has_stray = strays.n > 0;

	if (has_stray)
		stray_put_error(err, strays.v[0], command_has_password(command));
	vec_free(&strays);
	if (has_stray)
		return false;
	if (!line_splits_txn(&r->commands, i))
		return true;
	buf_puts(err,
		 "`;` would end the txn, and the next write would ignore its condition: remove "
		 "the `;`, or put that write on a line of its own");
	return false;
}

/* In `whatif A; B`, B is whatif's too, so the two become one command.  r->command is command i, the
 * whatif, and becomes the joined one. */
static bool join_to_whatif(struct line_reader *r, size_t i, struct buf *err)
{
	struct pasted_commands *c = &r->commands;
	const struct words *cut = &r->command.cut;
	struct buf joined = {0};

	if (i + 2 < c->v.n || c->v.v[i + 1].when != PASTED_ALWAYS || !r->command.nargs ||
	    cut->background || cut->npipes) {
		buf_puts(err, "whatif takes one command, or two with `;` between them, as in "
			      "`whatif put k v; get k`: put anything else on a line of its own");
		return false;
	}
	if (!check_words(r, i + 1, err) ||
	    !command_line_read(&r->command, pasted_command(c, i + 1), err))
		return false;
	buf_add(&joined, c->text.p, c->v.v[i].at + c->v.v[i].n);
	while (joined.p[joined.n - 1] == ' ')
		joined.n--;
	buf_puts(&joined, WHATIF_SEPARATOR);
	buf_put_bytes(&joined, pasted_command(c, i + 1));
	c->v.v[i].n = joined.n - c->v.v[i].at;
	c->v.n--;
	buf_free(&c->text);
	c->text = joined;
	return command_line_read(&r->command, pasted_command(c, i), err);
}

/* `head -0` and cat also stand for >/dev/null and 2>/dev/null, which keep the command's status. */
static bool has_filter(const struct words *cut)
{
	const struct pipe *last = &cut->pipes[cut->npipes ? cut->npipes - 1 : 0];

	return cut->npipes && last->kind != PIPE_CAT && (last->kind != PIPE_HEAD || last->count);
}

static bool reject_filtered_exit(struct line_reader *r, struct buf *err)
{
	r->has_filtered_exit = true;
	r->is_filtered = false; /* the next $? is that of this rejection */
	buf_puts(err, "a filter such as grep sets no exit status: remove the filter, or record its "
		      "output and use --verify");
	return false;
}

static bool parse_all(struct line_reader *r, struct buf *err)
{
	const struct pasted_commands *c = &r->commands;

	if (!count_expansion(r, c->v.n ? buf_bytes(&c->text) : BYTES(""), err))
		return false;
	bool follows_edit = false, follows_filter = r->is_filtered, has_filtered_exit = false;
	for (size_t i = 0; i < c->v.n; i++) {
		if (!check_words(r, i, err) || !parse(r, pasted_command(c, i), err) ||
		    (follows_edit && !may_follow_edit(r->command.row, err)))
			return false;
		if (r->command.row == &cmd_whatif && i + 1 < c->v.n && !join_to_whatif(r, i, err))
			return false;
		follows_edit = r->command.row && r->command.row->takes_line && r->command.nargs > 1;
		has_filtered_exit |= follows_filter && script_status_takes_last(&r->command, i > 0);
		follows_filter = has_filter(&r->command.cut);
	}
	return !has_filtered_exit || reject_filtered_exit(r, err);
}

static void note_doubtful_password(struct line_reader *r, struct bytes line)
{
	struct password_doubts doubts = password_doubts_of(line);

	r->note.lost_commands += doubts.commands;
	if (doubts.commands)
		line_list_add(&r->note.command_as_password, r->line);
	if (doubts.are_prompts)
		line_list_add(&r->note.prompts_as_password, r->line);
}

static bool read_shell_syntax(struct line_reader *r, struct bytes line, bool is_program,
			      struct buf *err)
{
	if (pasted_is_host_watch(line)) {
		buf_puts(err, "cannot run the host program watch: type the etcdctl command alone");
		return false;
	}
	r->pasted.is_program = is_program;
	bool is_split = pasted_read(&r->pasted, line, &r->commands, err);

	r->has_fronted = r->has_fronted || r->pasted.fronted;
	r->has_prompts = r->has_prompts || r->pasted.prompted;
	if (r->pasted.fronted)
		note_doubtful_password(r, line);
	if (is_split && parse_all(r, err))
		return true;
	r->is_misread = r->is_misread || !is_split || r->commands.v.n > 1 || r->pasted.fronted;
	return false;
}

/* The missing lines count as empty ones, as at the end of etcdctl's input. */
static bool read_without_password(struct line_reader *r, struct bytes line, bool is_program,
				  struct buf *err)
{
	if (command_mode() == IN_CONNECT) {
		r->is_misread = true;
		buf_puts(err, "the password is missing: expected it before the next command, "
			      "so neither was sent");
		return false;
	}
	line_list_add(&r->note.without_password, r->line);
	buf_clear(&r->closed);
	buf_put_bytes(&r->closed, line);
	password_pad(&r->closed);
	return read_shell_syntax(r, buf_bytes(&r->closed), is_program, err);
}

struct bytes line_separator_after_why(struct bytes line)
{
	struct bytes rest = bytes_starts(line, BYTES("why ")) ? line : BYTES("");

	for (; rest.n > 1; rest = bytes_from(rest, 1)) {
		bool is_list = bytes_starts(rest, BYTES("&& ")) || bytes_starts(rest, BYTES("|| "));
		size_t n = is_list ? 2 : rest.p[0] == ';';

		if (n && line_is_command(without_leading_blanks(bytes_from(rest, n))))
			return (struct bytes){rest.p, n};
	}
	return BYTES("");
}

/* The text after `why` is someone else's, so nothing in it may run. */
static bool check_why(struct bytes line, struct buf *err)
{
	struct bytes separator = line_separator_after_why(line);

	if (separator.n)
		buf_printf(err,
			   "why takes the rest of its line as text: put the command after "
			   "`%.*s` on a line of its own, or remove it",
			   (int)separator.n, separator.p);
	return !separator.n;
}

static bool read_commands(struct line_reader *r, struct bytes line, bool is_program,
			  struct buf *err)
{
	r->is_misread = false;
	r->is_plain = pasted_is_plain(line) && !r->pasted.variables.n;
	if (!r->is_plain && password_is_missing(line))
		return read_without_password(r, line, is_program, err);
	if (!r->is_plain)
		return read_shell_syntax(r, line, is_program, err);
	pasted_ran_plain(&r->pasted);
	return count_expansion(r, line, err) && check_why(line, err) && parse(r, line, err);
}

/* The command gets its `end`, so that it can be saved. */
static bool read_open_watch(struct line_reader *r, struct bytes line, bool is_program,
			    struct buf *err)
{
	if (!is_open_watch(line))
		return false;
	buf_clear(err);
	buf_clear(&r->closed);
	open_watch_put_closed(&r->closed, line);
	return read_commands(r, buf_bytes(&r->closed), is_program, err);
}

static void explain_rejection(struct bytes line, struct buf *err)
{
	if (bytes_is(line, "sleep")) { /* only with a duration does it become `wait` */
		buf_clear(err);
		buf_puts(err, "missing argument: expected a duration, as in `sleep 3`");
	}
	if (!scope_has_indented_mark(line)) {
		pasted_lookalikes(line, err);
		return;
	}
	buf_clear(err);
	buf_puts(err, "unexpected indentation: remove it. Only a whole file of up to 256 KiB may "
		      "be indented, and a pipe may not");
}

bool line_reader_read(struct line_reader *r, struct bytes line, struct bytes following,
		      bool is_program, struct buf *err)
{
	r->count = r->next = r->commands.v.n = r->status.in_line = 0;
	r->is_plain = r->is_misread = r->has_quit = r->commands.with_files = false;
	r->has_filtered_exit = r->commands.deviates = false;
	if (r->is_typed)
		r->repeated = r->commands.expanded = 0;
	if (!r->has_fronted && pasted_quotation_mark(line))
		line_reader_look_ahead(r, following);
	r->is_output = line_reader_skip_output(r, line) || skip_introduction(r, line, following);
	if (r->is_output)
		return true;
	r->was_fronted = r->pasted.fronted;
	r->was_prompted = r->pasted.prompted;
	r->echo.has_key = r->echo.expects_key = r->follows_answer = false;
	bool ends_in_cr = line.n && line.p[line.n - 1] == '\r';

	if (ends_in_cr)
		buf_puts(err, scope_cr);
	r->is_misread = ends_in_cr || !line_reader_check_doubt(r, line, err);
	if (r->is_misread)
		return false;
	bool is_quoted = pasted_has_bare_prompt(line);

	if (is_quoted && command_mode() == IN_CONNECT) {
		buf_puts(err, "`> ` may mark a quotation, so the line was not sent: remove it to "
			      "run the command");
		return false;
	}
	size_t prompt = unknown_after_prompt(r, line);

	line = bytes_from(line, prompt);
	if (!read_commands(r, line, is_program, err) &&
	    !read_open_watch(r, line, is_program, err)) {
		r->is_misread = r->is_misread || line_is_mistyped(line) == MISTYPED_BLOCK;
		explain_rejection(line, err);
		if (!r->is_plain && pasted_is_list(line))
			buf_puts(err, " (no command of the line was run)");
		return false;
	}
	r->count = r->is_plain ? 1 : r->commands.v.n;
	r->has_commands = r->has_commands || r->count;
	if (!r->is_plain && !r->is_typed)
		transcript_note_lookalikes(&r->note, r->line, line);
	if (r->count)
		transcript_note_run(&r->note, r->line,
				    is_quoted		 ? PROMPT_BARE
				    : r->pasted.prompted ? PROMPT_SHELL
							 : PROMPT_NONE);
	return true;
}

/* --- the commands of a line */

static void parse_again(struct line_reader *r, struct bytes text)
{
	scoped(buf) err = {0};

	check_that(parse(r, text, &err));
}

/* In a transcript, `exit` may only have left a container.  No shell has `quit`. */
static void note_exit(struct line_reader *r)
{
	bool is_exit = bytes_is(r->command.cut.words.v[0], "exit");

	r->note.exit_line = r->has_fronted && is_exit ? r->line : 0;
}

static bool has_host(const struct line_reader *r)
{
	return !r->is_plain && r->commands.v.v[r->next - 1].has_host;
}

bool line_reader_needs_host_check(const struct line_reader *r)
{
	return !r->ignores_hosts && has_host(r) && container_chooses_member(&r->command);
}

bool line_reader_check_host(const struct line_reader *r, const struct shell *sh, struct buf *err)
{
	return !line_reader_needs_host_check(r) || container_check(&r->command, sh, err);
}

bool line_reader_needs_status(const struct line_reader *r)
{
	return r->next && r->next < r->count && r->commands.v.v[r->next].when != PASTED_ALWAYS;
}

const struct command_line *line_reader_next(struct line_reader *r, bool succeeded)
{
	struct bytes text;

	if (r->next == r->count || r->has_quit)
		return NULL;
	if (r->count == 1)
		r->next++;
	else if (pasted_next(&r->commands, &r->next, succeeded, &text))
		parse_again(r, text);
	else
		return NULL;
	const struct command_row *row = r->command.row;
	if (r->pasted.fronted && !r->is_typed)
		echo_expect(&r->echo, &r->command, r->pasted.prompted);
	r->has_quit = row && row->layer == LAYER_QUIT;
	if (!r->is_typed && !r->note.ignored_hosts.lines && has_host(r) &&
	    container_chooses_member(&r->command))
		line_list_add(&r->note.ignored_hosts, r->line);
	r->is_filtered = has_filter(&r->command.cut);
	if (r->has_quit)
		note_exit(r);
	if (!r->path || !row || row->layer != LAYER_STAGE)
		return &r->command;
	buf_clear(&r->relocated);
	if (from_beside_script(&r->relocated, &r->command, r->path))
		parse_again(r, buf_bytes(&r->relocated));
	return &r->command;
}

const struct command_line *line_reader_next_any(struct line_reader *r)
{
	return line_reader_next(r, !line_reader_needs_status(r) ||
				       r->commands.v.v[r->next].when == PASTED_IF_OK);
}
