/* Driving a shell through a script: new worlds, settings of the start, numbering. */
#include "session/script/stage.h"

#include <ctype.h>

#include "commands/whatif/command.h"
#include "session/script/from.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/syntax/no_raft.h"
#include "shell/interpreter/pipes.h"

static struct shell *new_shell(struct stage *d, const struct config *cfg)
{
	struct shell *sh = shell_new(cfg, d->trace);

	sh->format = d->format;
	sh->hooks = d->hooks;
	sh->w->numbering = d->numbering;
	return sh;
}

void stage_init(struct stage *d, const struct config *cfg, struct trace *trace, bool numbering)
{
	*d = (struct stage){.trace = trace,
			    .base = *cfg,
			    .format = "simple",
			    .fresh = true,
			    .numbering = numbering};
	d->sh = new_shell(d, cfg);
}

void stage_free(struct stage *d)
{
	shell_free(d->sh);
	d->sh = NULL;
}

void stage_question(struct stage *d)
{
	d->numbering = true;
	d->sh->w->numbering = true;
}

/* --- new worlds */

void stage_reset_trace(struct trace *t, uint64_t n)
{
	if (!t)
		return;
	t->first = t->end = n;
}

void stage_replace_world(struct stage *d, const struct config *cfg)
{
	struct shell *old = d->sh;
	struct config defaults;

	config_init(&defaults);
	stage_reset_trace(d->trace, 0);
	d->sh = new_shell(d, cfg);
	d->fresh = true;
	d->worlds++;
	d->attempt = (struct attempt){0};
	/* Not an error: a recording repeats the --members that its session was started with. */
	if (cfg->kine && cfg->members > 1 && cfg->members != defaults.members)
		command_note_now(d->sh, "kine is one process, so members has no effect");
	shell_free(old);
}

static bool set_word(struct config *cfg, struct bytes name, struct bytes value, struct buf *err)
{
	struct buf n = {0}, v = {0};

	buf_put_bytes(&n, name);
	buf_put_bytes(&v, value);
	bool ok = config_set(cfg, buf_str(&n), buf_str(&v), err);
	buf_free(&n);
	buf_free(&v);
	return ok;
}

/* Settings of `new --NAME=VALUE --NAME VALUE ...`.  A number by itself is --members. */
static bool set_flags(struct config *cfg, struct from *from, const struct bytes *words, size_t n,
		      struct buf *err)
{
	for (size_t i = 0; i < n; i++) {
		struct bytes w = words[i];
		const char *eq = memchr(w.p, '=', w.n);
		size_t len = eq ? (size_t)(eq - w.p) : w.n;
		if (w.n && isdigit((unsigned char)w.p[0])) {
			if (!set_word(cfg, BYTES("members"), w, err))
				return false;
			continue;
		}
		if (len <= 2 || w.p[0] != '-' || w.p[1] != '-' || (!eq && i + 1 == n)) {
			buf_printf(err,
				   "invalid argument \"%.*s\" for new: expected --NAME=VALUE, as "
				   "in new --members=5",
				   (int)w.n, w.p);
			return false;
		}
		struct bytes value = eq ? (struct bytes){eq + 1, w.n - len - 1} : words[++i];
		struct bytes name = {w.p + 2, len - 2};
		if (!from_set(from, name, value) && !set_word(cfg, name, value, err))
			return false;
	}
	return true;
}

/* A file that is begun with has been found, not made here: nobody can watch how it came about. */
static bool read_new(struct config *cfg, struct from *from, const struct command_line *l,
		     struct buf *err)
{
	bool ok = set_flags(cfg, from, l->args, l->nargs, err) && config_check(cfg, err) &&
		  settings_fit_store(cfg, err) && from_check(from, err);

	if (ok && from->path.n && cfg->boot_etcd) {
		buf_puts(err, "--from and --boot=etcd are mutually exclusive");
		return false;
	}
	if (from->path.n)
		cfg->check = CHECK_OFF;
	return ok;
}

bool stage_check_new(const struct stage *d, const struct command_line *l, struct buf *err)
{
	struct config cfg = d->base;
	struct from from = {0};

	return read_new(&cfg, &from, l, err);
}

static bool begin_new(struct stage *d, const struct command_line *l, struct buf *err)
{
	struct config cfg = d->base;
	struct from from = {0};
	bool ok = read_new(&cfg, &from, l, err);

	if (!ok || !from_is_meant(&from, err))
		return false;
	stage_replace_world(d, &cfg);
	if (from.path.n && !from_fill(d->sh, from.path, &d->sh->out, err))
		return false;
	d->fresh = !from.path.n; /* a setting of the start would begin without the file */
	return true;
}

/* `set NAME VALUE` of a setting that shapes a world from its start? */
static bool is_start_setting(const struct command_line *l)
{
	struct buf name = {0};

	if (!l->row || !l->row->sets || l->nargs != 2)
		return false;
	buf_put_bytes(&name, l->args[0]);
	int i = config_find(buf_str(&name));
	buf_free(&name);
	return i >= 0 && config_setting((size_t)i)->when == SETTING_START;
}

static enum stage_result begin_setting(struct stage *d, const struct command_line *l,
				       struct buf *err)
{
	struct config cfg = d->sh->w->cfg;

	if (!set_word(&cfg, l->args[0], l->args[1], err) || !config_check(&cfg, err) ||
	    !settings_fit_store(&cfg, err))
		return STAGE_MALFORMED;
	stage_replace_world(d, &cfg);
	return STAGE_DONE;
}

/* --- one command */

bool stage_runs(const struct command_line *l)
{
	return !l->row || l->row->layer == LAYER_SHELL || l->row->layer == LAYER_STAGE;
}

bool stage_check(const struct stage *d, const struct command_line *l, struct buf *err)
{
	if (l->row == &cmd_new)
		return stage_check_new(d, l, err);
	if (!l->row || (l->row->layer != LAYER_SESSION && l->row->group != GROUP_KEYS))
		return true;
	buf_printf(err, "%s is an interactive command: remove it from the script", l->row->name);
	return false;
}

static enum stage_result begin_in_exercise(struct stage *d, const struct command_line *l,
					   bool may_reject, struct buf *err)
{
	if (l->row == &cmd_whatif && d->attempt.state != ATTEMPT_SOLVED) {
		buf_puts(err, WHATIF_IN_EXERCISE);
		return STAGE_MALFORMED;
	}
	if (!attempt_accepts(&d->attempt, d->sh, l, err))
		return STAGE_MALFORMED;
	return attempt_begin(&d->attempt, d->sh, l, may_reject) ? STAGE_BEGUN : STAGE_REJECTED;
}

static enum stage_result filter_output(struct stage *d, const struct command_line *l,
				       enum stage_result result)
{
	if (result == STAGE_DONE)
		pipes_filter_all(&d->sh->out, &d->sh->parts, 0, &l->cut);
	return result;
}

static enum stage_result begin(struct stage *d, const struct command_line *l, bool may_reject,
			       struct buf *err)
{
	if (d->fresh && is_start_setting(l))
		return filter_output(d, l, begin_setting(d, l, err));
	if (l->row && l->row->layer == LAYER_STAGE)
		return filter_output(d, l,
				     l->row->on_stage(d, l, err) ? STAGE_DONE : STAGE_MALFORMED);
	if (!d->attempt.exercise && misplaced_command_error(l->row)) {
		buf_puts(err, misplaced_command_error(l->row));
		return STAGE_MALFORMED;
	}
	if (d->attempt.exercise)
		return begin_in_exercise(d, l, may_reject, err);
	if (!may_reject)
		shell_run(d->sh, l);
	else if (!shell_try(d->sh, l))
		return STAGE_REJECTED;
	d->fresh = d->fresh && l->row && l->row->sets;
	return STAGE_BEGUN;
}

enum stage_result stage_begin(struct stage *d, const struct command_line *l, struct buf *err)
{
	return begin(d, l, false, err);
}

enum stage_result stage_try(struct stage *d, const struct command_line *l, struct buf *err)
{
	return begin(d, l, true, err);
}

const struct command_row cmd_new = {
    .name = "new",
    .group = GROUP_SESSION,
    .layer = LAYER_STAGE,
    .usage = "new [--members=N] [--seed=N] [--from=FILE] "
	     "[--<setting>=VALUE ...]",
    .summary = "Starts a new cluster",
    .description = "It inherits nothing from the previous cluster, so repeat flags such as --etcd.",
    .example = "new --members=5 --seed=7",
    .arguments = "--@setting",
    .starts_cluster = true,
    .on_stage = begin_new,
};

const struct command_row cmd_quit = {
    .name = "quit",
    .alias = "exit",
    .group = GROUP_SESSION,
    .layer = LAYER_QUIT,
    .unnoted = true,
    .usage = "quit [status]",
    .summary = "Exits the program",
    .example = "quit",
    .modes = IN_ANY_MODE,
};
