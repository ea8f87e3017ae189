#include "session/attempt/allow.h"

#include "base/blanks.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "session/attempt/pattern.h"
#include "shell/interpreter/nested.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/spelling.h"
#include "shell/interpreter/watch_start.h"

enum { QUOTED_MAX = 200 }; /* bytes of a command in a message */

bool allow_only_looks(const struct command_line *l)
{
	const struct command_row *row = l->row;

	if (row->sets)
		return l->nargs < 2 || bytes_is(l->args[0], "view") || screen_setting(l->args[0]);
	return row->group == GROUP_LOOKING || row->looks;
}

static bool moves_time(const struct command_row *row)
{
	return row == &cmd_wait || row == &cmd_step || row == &cmd_stepping;
}

static bool names_host_file(const struct command_line *l)
{
	scoped(buf) paths = {0};

	if (l->row->files)
		l->row->files(l->args, l->nargs, &paths);
	return paths.n || command_line_has_argument(l, "--to-host");
}

/* The lines of `watch -i` could start commands that nobody has checked. */
static bool block_runs_command(const struct command_line *l)
{
	struct bytes rest = l->row == &cmd_watch ? l->block : BYTES("");

	for (struct bytes word; (word = pattern_next_word(&rest)).n;)
		if (!pattern_matches(BYTES("--[a-z]*"), word, word) &&
		    bytes_find(word, BYTES("--")))
			return true;
	return false;
}

static bool is_never_allowed(const struct command_line *l)
{
	const struct command_row *row = l->row;

	return row->layer != LAYER_SHELL || row->sets || row == &cmd_bug || row == &cmd_grpc ||
	       row == &cmd_drop_message || names_host_file(l) || block_runs_command(l);
}

/* `pause S1` and `resume S1` are faults too: their resolved spellings are those of `for_member`. */
static bool is_basic_fault(const struct spelling *s, struct bytes command)
{
	return s->row->is_basic_fault ||
	       (s->row->for_member && bytes_is(pattern_next_word(&command), s->row->for_member));
}

/* The start of a spelling: `as NAME` if it has that, and the command's name. */
static struct bytes head_of(const struct spelling *s, struct bytes command)
{
	struct bytes rest = {command.p + s->name_at, command.n - s->name_at};

	pattern_next_word(&rest);
	if (strchr(s->row->name, ' '))
		pattern_next_word(&rest);
	return (struct bytes){command.p, command.n - rest.n};
}

/* A pattern that is only a command's name, after `as NAME` if it has that, allows any arguments. */
static bool allows_by_name(struct bytes pattern, const struct spelling *s, struct bytes command)
{
	if (bytes_is(pattern, "faults"))
		return is_basic_fault(s, command) && !s->name_at &&
		       !pattern_matches(BYTES("* --force-new-cluster *"), command, command);
	return pattern_matches(pattern, head_of(s, command), command);
}

static bool matches_pattern(const struct exercise *e, const struct shell *sh,
			    const struct command_line *l)
{
	const struct spelling *s = spelling_of(sh, l);

	for (size_t i = 0; i < e->allowed.n; i++) {
		for (size_t k = 0; k < s->nforms; k++)
			if (allows_by_name(e->allowed.v[i], s, s->forms[k]))
				return true;
		if (pattern_matches_command(e->allowed.v[i], s, BYTES("")))
			return true;
	}
	return false;
}

/* Appends the command that `lock` or `watch` would run; nothing if there is none. */
static void put_nested(struct buf *out, const struct world *w, const struct command_line *l)
{
	scoped(parsed) p = {.etcd_version = w->cfg.etcd_version};
	scoped(buf) ignored = {0};
	bool is_lock = l->row == &cmd_lock;

	if ((!is_lock && l->row != &cmd_watch) ||
	    !parse_flags(&p, l->row, l->args, l->nargs, &ignored))
		return;
	if (is_lock && p.args.n && nested_is_sleep(p.args.v + 1, p.args.n - 1))
		p.args.v[1] = BYTES("wait");
	for (size_t i = is_lock ? 1 : watch_arguments(&p); i < p.args.n; i++) {
		buf_puts(out, out->n ? " " : "");
		spelling_put_word(out, p.args.v[i]);
	}
}

static bool allows_nested(const struct exercise *e, const struct shell *sh,
			  const struct command_line *l)
{
	scoped(buf) text = {0}, ignored = {0};
	scoped(command_line) nested = {0};

	put_nested(&text, sh->w, l);
	return !text.n || (command_line_read(&nested, buf_bytes(&text), &ignored) && nested.row &&
			   !is_never_allowed(&nested) && matches_pattern(e, sh, &nested));
}

static bool allows_etcdutl(const struct exercise *e)
{
	for (size_t i = 0; i < e->allowed.n; i++)
		if (bytes_is(e->allowed.v[i], "etcdutl"))
			return true;
	return false;
}

static void put_denial(struct buf *err, const struct exercise *e, const struct command_line *l)
{
	const char *newline = memchr(l->text.p, '\n', l->text.n);
	size_t length = newline ? (size_t)(newline - l->text.p) : l->text.n;

	buf_putc(err, '`');
	buf_add(err, l->text.p, length < QUOTED_MAX ? length : QUOTED_MAX);
	buf_printf(err, "%s` is not allowed in this exercise: expected ",
		   length > QUOTED_MAX ? "..." : "");
	if (l->row == &cmd_snapshot_restore && allows_etcdutl(e))
		buf_puts(err, "`etcdutl snapshot restore`, which replaces it since etcd 3.6");
	else
		allow_put_list(err, e);
}

enum permission_to_run allow_check(const struct exercise *e, const struct shell *sh,
				   const struct command_line *l, struct buf *err)
{
	bool is_typed_freely = e->kind == EXERCISE_MAKE || e->kind == EXERCISE_REPAIR;

	if (allow_only_looks(l) || (is_typed_freely && moves_time(l->row)))
		return RUN_FREE;
	if (!is_never_allowed(l) && matches_pattern(e, sh, l) && allows_nested(e, sh, l))
		return RUN_COUNTED;
	put_denial(err, e, l);
	return RUN_DENIED;
}

static void put_faults(struct buf *out)
{
	for (size_t i = 0; i < command_count(); i++)
		if (command_at(i)->is_basic_fault)
			buf_printf(out, "%s, ", command_at(i)->name);
}

/* Shows `*` as an ellipsis. */
static void put_allowed(struct buf *out, struct bytes pattern)
{
	for (struct bytes word; (word = pattern_next_word(&pattern)).n;) {
		buf_put_bytes(out, bytes_is(word, "*") ? BYTES("...") : word);
		buf_puts(out, pattern.n ? " " : ", ");
	}
}

void allow_put_list(struct buf *out, const struct exercise *e)
{
	static const char *const always[] = {[EXERCISE_PREDICT] = "submit WORD",
					     [EXERCISE_MAKE] = "wait, step",
					     [EXERCISE_REPAIR] = "wait, step",
					     [EXERCISE_SAFE] = "retry if, stop if, submit"};

	for (size_t i = 0; i < e->allowed.n; i++) {
		struct bytes pattern = e->allowed.v[i];

		while (pattern.n > 1 && pattern.p[pattern.n - 1] == '*')
			pattern =
			    without_outer_whitespace((struct bytes){pattern.p, pattern.n - 1});
		if (bytes_is(pattern, "faults"))
			put_faults(out);
		else
			put_allowed(out, pattern);
	}
	buf_puts(out, always[e->kind]);
}
