#include "session/exercise/open.h"

#include "base/split.h"
#include "base/text.h"
#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "commands/simulator/show.h"
#include "etcd/api/version.h"
#include "session/exercise/catalog.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/help/usage.h"
#include "shell/interpreter/results.h"

/* Runs one command of the set-up.  False: err says why it was rejected or stopped. */
static bool run_command(struct stage *d, struct bytes text, uint64_t *events, struct buf *err)
{
	struct command_line l = {0};

	d->sh->keeps_results = true; /* for those that stay in the background */
	enum stage_result result =
	    command_line_read(&l, text, err) ? stage_try(d, &l, err) : STAGE_MALFORMED;
	command_line_free(&l);
	if (result == STAGE_REJECTED)
		buf_add(err, d->sh->out.p, strcspn(buf_str(&d->sh->out), "\n"));
	while (shell_busy(d->sh)) {
		++*events;
		if (*events > RUN_EVENTS_MAX)
			break;
		shell_step(d->sh);
	}
	if (*events > RUN_EVENTS_MAX)
		buf_printf(err, "the set-up is too long: expected at most %d events",
			   RUN_EVENTS_MAX);
	return !err->n;
}

/* Returns the command that has failed; NULL if all have run. */
static const struct exercise_command *run_set_up(struct stage *d, const struct exercise *e,
						 struct index_range commands, unsigned version,
						 struct buf *err)
{
	struct config base = d->base;
	const struct exercise_command *failed = NULL;
	uint64_t events = 0;

	config_init(&d->base);
	config_set_version(&d->base, version);
	d->base.history = base.history;
	d->numbering = false;
	stage_replace_world(d, &d->base);
	for (size_t i = commands.first; !failed && i < commands.first + commands.n; i++)
		if (!run_command(d, e->commands.v[i].text, &events, err))
			failed = &e->commands.v[i];
	d->base = base;
	return failed;
}

/* Whether the command's arguments are right or wrong whatever the student has done. */
static bool has_fixed_arguments(const struct world *w, const struct command_line *l)
{
	for (size_t i = 0; i < l->nargs; i++) {
		struct bytes value = l->args[i];

		if (memchr(value.p, '$', value.n) ||
		    (bytes_is(bytes_take(&value, '='), "--endpoints") && !command_member(w, value)))
			return false;
	}
	if (l->row == &cmd_show) /* it cannot draw a view here, and members come and go */
		return l->nargs == 1 && show_view_is_unknown(l->args[0]);
	return !l->block.p && (l->row == &cmd_put || l->row == &cmd_get || l->row == &cmd_del ||
			       l->row == &cmd_txn || l->row == &cmd_compact ||
			       l->row == &cmd_lease_grant || l->row == &cmd_lease_revoke ||
			       l->row == &cmd_lease_timetolive || l->row == &cmd_wait);
}

/* Returns the first command that rejects its arguments; NULL if there is none. */
static const struct exercise_command *try_commands(struct shell *sh, const struct exercise *e,
						   struct index_range commands, struct buf *err)
{
	const struct exercise_command *failed = NULL;
	scoped(command_line) l = {0};

	for (size_t i = commands.first; !failed && i < commands.first + commands.n; i++) {
		if (!command_line_peek(&l, e->commands.v[i].text) ||
		    !has_fixed_arguments(sh->w, &l))
			continue;
		struct shell *copy = shell_copy(sh);
		if (!shell_try(copy, &l)) {
			buf_add(err, copy->out.p, strcspn(buf_str(&copy->out), "\n"));
			failed = &e->commands.v[i];
		}
		shell_free(copy);
	}
	return failed;
}

/* Invalidates the exercise if a command of a set-up, a rival or a probe is rejected.  Returns e. */
static struct exercise *check_commands(struct exercise *e)
{
	scoped(buf) err = {0};
	struct config cfg;
	struct stage d;

	if (e->error)
		return e;
	config_init(&cfg);
	stage_init(&d, &cfg, NULL, false);
	const struct exercise_command *failed = NULL;
	for (size_t i = 0; !failed && i < e->set_ups.n; i++)
		failed = run_set_up(&d, e, e->set_ups.v[i].commands, ETCD_DEFAULT, &err);
	for (size_t i = 0; !failed && i < e->rivals.n; i++)
		failed = try_commands(d.sh, e, e->rivals.v[i], &err);
	for (size_t i = 0; !failed && i < e->conditions.n; i++)
		failed = try_commands(d.sh, e, e->conditions.v[i].commands, &err);
	if (failed)
		exercise_fail(e, failed->line, "%s", buf_str(&err));
	stage_free(&d);
	return e;
}

struct exercise *exercise_load(const char *path, struct bytes text)
{
	return check_commands(exercise_parse(path, text, false));
}

struct exercise *exercise_load_stored(const char *path, struct bytes text)
{
	return exercise_parse(path, text, true);
}

void exercise_open(struct stage *d, const struct exercise *e, unsigned version)
{
	exercise_open_set_up(d, e, 0, version);
}

void exercise_open_set_up(struct stage *d, const struct exercise *e, size_t set_up,
			  unsigned version)
{
	const struct command_result *of_set_up;
	scoped(buf) ignored = {0};

	run_set_up(d, e, e->set_ups.v[set_up].commands, version, &ignored);
	results_take(d->sh, &of_set_up);
	shell_clear_output(d->sh);
	d->sh->exit_status = 0;
	d->sh->keeps_results = true;
	d->fresh = false;
	stage_question(d);
	d->attempt = attempt_new(e, set_up, d->sh);
	d->attempt.etcd_version = version;
}

/* Returns the V of `exercise NAME --etcd=V`; 0 for any other line. */
static unsigned version_in(const struct command_line *l)
{
	struct bytes flag = BYTES("--etcd=");
	scoped(buf) name = {0};

	if (l->nargs == 2 && bytes_starts(l->args[1], flag))
		buf_put_bytes(&name, bytes_from(l->args[1], flag.n));
	return etcd_version_named(buf_str(&name));
}

unsigned exercise_version(const struct stage *d, const struct command_line *l)
{
	if (version_in(l))
		return version_in(l);
	return d->base.pinned_version ? ETCD_DEFAULT : d->base.etcd_version;
}

void exercise_put_command(struct buf *out, const struct exercise *e, unsigned version)
{
	buf_printf(out, "exercise %s --etcd=%s\n", e->name, etcd_release(version)->name);
}

bool exercise_check_arguments(const struct command_line *l, struct buf *err)
{
	if (l->nargs == 1 || version_in(l))
		return true;
	if (l->nargs != 2 || !bytes_starts(l->args[1], BYTES("--etcd")))
		return usage_reject(err, l->row, l->nargs);
	buf_puts(err, "invalid argument ");
	text_quote(err, l->args[1]);
	buf_puts(err, " for exercise: expected --etcd=" ETCD_VERSION_NAMES);
	return false;
}

const struct exercise *exercise_named_by(struct catalog *c, const struct command_line *l,
					 struct buf *err)
{
	if (!exercise_check_arguments(l, err))
		return NULL;
	const struct exercise *e = c ? catalog_named(c, l->args[0]) : NULL;
	if (e && !e->error)
		return e;
	if (e)
		buf_puts(err, e->error);
	else
		buf_printf(err,
			   "unknown exercise \"%.*s\": expected a name such as stale-read, or "
			   "one from --exercises=DIR",
			   (int)l->args[0].n, l->args[0].p);
	return NULL;
}

static bool open_named(struct stage *d, const struct command_line *l, struct buf *err)
{
	const struct exercise *e = exercise_named_by(d->catalog, l, err);

	if (e)
		exercise_open(d, e, exercise_version(d, l));
	return e != NULL;
}

const struct command_row cmd_open_exercise = {
    .name = "exercise",
    .group = GROUP_SESSION,
    .layer = LAYER_STAGE,
    .usage = "exercise <name>",
    .summary = "Opens an exercise",
    .example = "exercise stale-read",
    .starts_cluster = true,
    .on_stage = open_named,
};
