/* set: lists, shows and changes settings (sim/cluster/config.h has the table). */
#include "base/wrap.h"
#include "etcd/api/version.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/screen_setting.h"
#include "shell/interpreter/rules.h"

/* NULL unless the setting is a common one. */
static const char *brief_of(const struct setting *row)
{
	static const char *const common[][2] = {
	    {"members", "cluster size, as in `new --members=5`"},
	    {"etcd", "version, as in `new --etcd=3.5`"},
	    {"quota-backend-bytes", "database size at which writes fail"},
	    {"auto-compaction-retention", "history that automatic compaction keeps"},
	    {"endpoint", "member for requests without --endpoints"},
	    {"stepping", "whether commands pause after each event"}};

	for (size_t i = 0; i < sizeof common / sizeof *common; i++)
		if (strcmp(row->name, common[i][0]) == 0)
			return common[i][1];
	return NULL;
}

/* Lists the common settings, and those that differ from their defaults. */
static void list(struct shell *s)
{
	struct buf *out = command_out(s);

	for (size_t i = 0; i < config_nlisted(); i++) {
		const struct setting *row = config_setting(i);
		scoped(buf) value = {0}, usual = {0};

		config_get(&s->w->cfg, row->name, &value);
		config_get_default(&s->w->cfg, row->name, &usual);
		if (brief_of(row))
			buf_printf(out, "%-25s %-10s %s\n", row->name, buf_str(&value),
				   brief_of(row));
		else if (!row->default_by_mode && !config_is_default(&s->w->cfg, row->name))
			buf_printf(out, "%-25s %-10s changed from %s\n", row->name, buf_str(&value),
				   buf_str(&usual));
	}
	buf_puts(out, "`help set` names the other settings.\n");
}

static void put_names(struct buf *out)
{
	struct buf names = {0};

	for (size_t i = 0; i < config_nlisted(); i++)
		buf_printf(&names, "%s%s", i ? ", " : "", config_setting(i)->name);
	buf_puts(out, "Settings; `help set NAME` explains each:\n  ");
	say_wrapped(out, buf_str(&names), 2);
	buf_clear(&names);
	for (const struct screen_setting *s = screen_settings; s->name; s++)
		buf_printf(&names, "%s%s", names.n ? ", " : "", s->name);
	buf_puts(out, "Display settings:\n  ");
	say_wrapped(out, buf_str(&names), 2);
	buf_free(&names);
}

static const struct setting *find(struct shell *s, struct job *j, const char *name)
{
	int i = config_find(name);
	struct config unused = s->w->cfg;
	struct buf err = {0};

	if (i >= 0)
		return config_setting((size_t)i);
	config_set(&unused, name, "", &err); /* fails, and suggests a similar name */
	command_fail(s, j, STATUS_BAD_ARGS, "%s, and `put` writes a key", buf_str(&err));
	buf_free(&err);
	return NULL;
}

/* Whether new members would lack a fault, or the database of `new --from`. */
static bool has_changed_members(struct shell *s)
{
	struct active_faults *faults = &s->account.faults;

	active_faults_update(faults, s->w, NULL);
	return s->w->files.n || (faults->n && faults->v[0].kind < ACTIVE_CUT);
}

/* Saved scripts begin with such a line, and may be sourced in a running cluster. */
static bool repeats_version(const struct shell *s, const struct setting *row, struct bytes value)
{
	return row == config_setting((size_t)config_find("etcd")) &&
	       bytes_is(value, etcd_release(s->w->cfg.etcd_version)->name);
}

static void change(struct shell *s, struct job *j, const struct setting *row, const char *value)
{
	struct config cfg = s->w->cfg;
	struct buf err = {0};
	unsigned follower =
	    strcmp(value, "follower") == 0 && row == config_setting((size_t)config_find("endpoint"))
		? command_member(s->w, bytes_of(value))
		: 0;
	const char member[] = {'S', (char)('0' + follower), '\0'};

	if (!config_set(&cfg, row->name, follower ? member : value, &err)) {
		command_fail(s, j, STATUS_BAD_ARGS, "%s", buf_str(&err));
	} else if (row->when == SETTING_START && !rules_may_begin(s)) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "%s cannot change in a running cluster: type `new --%s=%s`", row->name,
			     row->name, value);
	} else if (!sim_starts_alike(&s->w->cfg, &cfg) && has_changed_members(s) &&
		   !cfg.simple_faults) {
		j->acted = true; /* it stays in the history, since stored positions count it */
		command_fail(s, j, STATUS_BAD_ARGS,
			     "%s must be set before any fault or database: type `new --%s=%s`",
			     row->name, row->name, value);
	} else {
		if (!cfg.stepping)
			shell_release_held(s);
		sim_configure(s->w, &cfg);
		if (row->when == SETTING_START)
			rules_begin(s);
	}
	buf_free(&err);
}

/* Here is no screen that could show it; the value is looked at all the same. */
static void look_at_screen(struct shell *s, struct job *j, const struct screen_setting *row,
			   const struct parsed *p)
{
	struct buf err = {0};

	if (p->args.n < 2)
		buf_printf(command_out(s), "%s: %s\n", row->name, row->meaning);
	else if (!screen_setting_takes(row, p->args.v[1], &err))
		command_fail(s, j, STATUS_BAD_ARGS, "%s", buf_str(&err));
	buf_free(&err);
}

static void set_run(struct shell *s, struct job *j, const struct parsed *p)
{
	command_end(j);
	if (p->args.n == 0) {
		list(s);
		return;
	}
	if (!command_arguments(s, j, p, 0, 2))
		return;
	const struct screen_setting *screen = screen_setting(p->args.v[0]);
	if (screen) {
		look_at_screen(s, j, screen, p);
		return;
	}
	const struct setting *row = find(s, j, command_keep(s, p->args.v[0]).p);
	if (!row)
		return;
	if (p->args.n == 2) {
		if (!repeats_version(s, row, p->args.v[1]))
			change(s, j, row, command_keep(s, p->args.v[1]).p);
		return;
	}
	config_get(&s->w->cfg, row->name, command_out(s));
	buf_putc(command_out(s), '\n');
}

const struct command_row cmd_set = {
    .name = "set",
    .group = GROUP_SESSION,
    .usage = "set [name [value]]",
    .summary = "Lists the common and the changed settings, or shows or changes one",
    .table = put_names,
    .example = "set stepping on",
    .looks = true,
    .changes_from = 2,
    .sets = true,
    .arguments = "@setting @value",
    .run = set_run,
};
