/* Commands and flags that the cluster's version of etcdctl lacks: its output, and a hint. */
#include "base/decimal.h"
#include "etcd/api/version.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/scratch.h"
#include "shell/interpreter/help/usage.h"

void command_hint_version(struct shell *s, const char *prefix, const char *name, unsigned since)
{
	const char *needed = etcd_release(since)->name;
	const char *running = etcd_release(s->w->cfg.etcd_version)->name;

	if (command_mode() == IN_CONNECT)
		command_note_now(s, "%s%s needs etcd %s, and this is %s", prefix, name, needed,
				 running);
	else
		command_note_now(s, "%s%s needs etcd %s, and this is %s: new --etcd=%s", prefix,
				 name, needed, running, needed);
}

void command_fail_flags(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes word = p->error.word;

	if (!p->error.flag && bytes_starts(word, BYTES("--"))) {
		const char *equals = memchr(word.p, '=', word.n);
		struct bytes name = {word.p + 2, (equals ? (size_t)(equals - word.p) : word.n) - 2};

		j->cause = (struct error_cause){.kind = CAUSE_UNKNOWN_FLAG,
						.flag = command_keep(s, name).p};
	} else if (p->error.flag && p->error.flag->type == FLAG_INT64 && p->error.value.p) {
		j->cause.kind = CAUSE_BAD_NUMBER;
	}
	command_fail_message(s, j, STATUS_ERROR);
}

static bool group_exists(struct bytes group, unsigned version)
{
	for (size_t i = 0; i < command_count(); i++)
		if (bytes_starts(bytes_of(command_at(i)->name), group) &&
		    command_at(i)->since <= version)
			return true;
	return false;
}

static void put_help_instead(struct shell *s, const struct command_row *row, struct bytes group,
			     bool was_removed)
{
	if (was_removed)
		command_note_now(s, "nothing was done: since %s this is `etcdutl %s`",
				 etcd_release(row->removed)->name, row->name);
	command_put_help(s, group);
}

/* For an unknown subcommand etcdctl prints the help of its group, and succeeds. */
static void run_missing(struct shell *s, struct job *j, const struct command_line *l,
			struct parsed *p)
{
	static const struct command_row without_flags = {.group = GROUP_ETCDCTL};
	const struct command_row *row = l->row;
	struct bytes group = {row->name, strcspn(row->name, " ")};

	if (!group_exists(group, p->etcd_version))
		command_fail(s, j, STATUS_ERROR, "unknown command \"%.*s\" for \"etcdctl\"",
			     (int)group.n, group.p);
	else if (!parse_flags(p, &without_flags, l->args, l->nargs, &s->scratch->message))
		command_fail_flags(s, j, p);
	else
		put_help_instead(s, row, group, row->since <= p->etcd_version);
	if (row->since > p->etcd_version)
		command_hint_version(s, "", row->name, row->since);
}

/* In `set NAME -1`, the parser has taken the value for a flag.  Appends the setting's own error and
 * returns true, unless the line is another one. */
static bool put_setting_error(struct buf *out, struct shell *s, const struct parsed *p)
{
	struct config unused = s->w->cfg;

	if (!p->row->sets || p->args.n != 1 || !decimal_is_quantity(p->error.word))
		return false;
	const char *name = command_keep(s, p->args.v[0]).p;

	return config_find(name) >= 0 &&
	       !config_set(&unused, name, command_keep(s, p->error.word).p, out);
}

static void reject_flag(struct shell *s, struct job *j, const struct parsed *p)
{
	scoped(buf) text = {0};

	if (!put_setting_error(&text, s, p))
		usage_put_flag_error(&text, p);
	command_fail_own(s, j, STATUS_ERROR, "%s", buf_str(&text));
}

bool command_parse(struct shell *s, struct job *j, const struct command_line *l, struct parsed *p)
{
	buf_clear(&s->scratch->message);
	p->block = l->block;
	p->etcd_version = s->w->cfg.etcd_version;
	if (!command_in_version(l->row->since, l->row->removed, p->etcd_version)) {
		run_missing(s, j, l, p);
		return false;
	}
	if (parse_flags(p, l->row, l->args, l->nargs, &s->scratch->message))
		return true;
	if (command_is_own(l->row))
		reject_flag(s, j, p);
	else
		command_fail_flags(s, j, p);
	if (p->other_version && p->other_version->since > p->etcd_version)
		command_hint_version(s, "--", p->other_version->name, p->other_version->since);
	return false;
}
