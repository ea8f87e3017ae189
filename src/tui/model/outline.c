#include "tui/model/outline.h"

#include "commands/etcdctl/rows.h"
#include "commands/simulator/rows.h"
#include "session/player/view.h"
#include "session/script/rows.h"

enum { INPUTS_READ = 256, NAMES_MAX = 16 };

/* Distinct texts, up to NAMES_MAX. */
struct distinct_texts {
	const char *v[NAMES_MAX];
	int n;
};

struct outline_reader {
	struct outline outline;
	struct distinct_texts keys, clients;
	bool has_quota, has_backup;
};

static void add_name(struct distinct_texts *names, const char *name)
{
	for (int i = 0; i < names->n; i++)
		if (strcmp(names->v[i], name) == 0)
			return;
	if (name[0] && names->n < NAMES_MAX)
		names->v[names->n++] = name;
}

/* A fixed layout is about leases once its script uses one, even in the set-up; a bare grant is just
 * a write.  In free play a plain get does not yet make the store the subject. */
static enum subject implied_subject(const struct command_facts *f, bool has_fixed_layout,
				    bool is_set_up)
{
	if (f->uses_lease)
		return SUBJECT_LEASE;
	if (has_fixed_layout ? f->row == &cmd_lease_grant : f->row == &cmd_get && !f->reads_past)
		return SUBJECT_AUTO;
	return is_set_up ? SUBJECT_AUTO : subject_of_row(f->row);
}

static void count_command(struct outline *o, const struct command_facts *f, bool is_set_up)
{
	enum subject own = implied_subject(f, o->has_fixed_layout, is_set_up);

	o->subject = own > o->subject ? own : o->subject;
	o->has_faults |= subject_of_row(f->row) == SUBJECT_RAFT && f->row != &cmd_stepping;
	o->names_member |= f->names_member;
	o->has_kube |= f->row == &cmd_kube_on;
	o->has_events_store |= f->starts_events_store;
	o->writes += f->writes;
	o->watchers += f->row == &cmd_watch || f->row == &cmd_watcher;
	o->leases += f->row == &cmd_lease_grant || f->row == &cmd_lock || f->row == &cmd_elect;
}

/* f must outlive the reader. */
static void read_names(struct outline_reader *r, const struct command_facts *f)
{
	if (f->writes)
		add_name(&r->keys, f->argument);
	if (f->row == &cmd_txn || f->row == &cmd_get)
		add_name(&r->clients, f->client);
	r->has_quota |= f->row == &cmd_defrag || strcmp(f->setting, "quota-backend-bytes") == 0;
	r->has_backup |= f->row == &cmd_snapshot_save;
}

/* `layout NAME` or `set layout NAME`. */
static bool names_layout(const struct command_facts *f)
{
	return f && strcmp(f->setting, "layout") == 0;
}

static enum subject named_subject(const struct command_facts *f)
{
	return names_layout(f) ? subject_named(bytes_of(f->argument)) : SUBJECT_AUTO;
}

static bool needs_fixed_layout(const struct player *p)
{
	size_t end = player_end(p).input;

	if (!player_steps(p))
		return false;
	if (player_heading(p).is_numbered || player_submission(p).is_counterexample)
		return true;
	for (size_t i = 0; i < end && i < INPUTS_READ; i++)
		if (names_layout(player_input_facts(p, i)))
			return true;
	return false;
}

bool outline_writes_below(const struct player *p, struct bytes prefix)
{
	size_t end = player_end(p).input;

	for (size_t i = 0; i < end && i < INPUTS_READ; i++) {
		const struct command_facts *f = player_input_facts(p, i);

		if (f && f->writes && bytes_starts(bytes_of(f->argument), prefix))
			return true;
	}
	return false;
}

/* Free play is read from its last `new` on. */
static size_t first_input_of_free_play(const struct player *p)
{
	size_t end = player_inputs_begun(p), i = end;

	while (i > 0 && end - i < INPUTS_READ && player_input_at(p, i - 1).row != &cmd_new)
		i--;
	return i;
}

/* Returns the subject of the last `layout` line, unless a `new` has been typed since. */
static enum subject last_named_subject(const struct player *p)
{
	size_t end = player_inputs_begun(p);

	for (size_t i = end; i > 0 && end - i < INPUTS_READ; i--) {
		const struct command_facts *f = player_input_facts(p, i - 1);

		if (names_layout(f))
			return named_subject(f);
		if (f && f->row == &cmd_new && player_input_is_typed(p, i - 1))
			break;
	}
	return SUBJECT_AUTO;
}

/* No command implies DISK or LATENCY, so a detour inherits these from its lesson. */
static enum subject inherited_subject(const struct player *p)
{
	enum subject named = player_left_lesson(p) ? last_named_subject(p) : SUBJECT_AUTO;

	return named == SUBJECT_DISK || named == SUBJECT_LATENCY ? named : SUBJECT_AUTO;
}

static struct outline outline_of_inputs(const struct player *p)
{
	struct outline_reader r = {.outline.has_fixed_layout = needs_fixed_layout(p)};
	struct outline *o = &r.outline;
	size_t begun = player_inputs_begun(p), set_up_end = player_first_step_input(p);
	size_t first = o->has_fixed_layout ? 0 : first_input_of_free_play(p);
	size_t end = o->has_fixed_layout ? player_end(p).input : begun;
	enum subject named = inherited_subject(p);

	o->inherits_subject = named != SUBJECT_AUTO;
	for (size_t i = first; i < end && i - first < INPUTS_READ; i++) {
		const struct command_facts *f = player_input_facts(p, i);

		if (!f || !f->row)
			continue;
		count_command(o, f, i < set_up_end);
		read_names(&r, f);
		if (f->row == &cmd_informer)
			o->informers +=
			    !o->has_fixed_layout || outline_writes_below(p, bytes_of(f->argument));
		if (o->has_fixed_layout && i < begun && named_subject(f))
			named = named_subject(f);
	}
	o->watchers += o->informers;
	o->keys = r.keys.n;
	o->clients = r.clients.n;
	o->gauges = r.has_quota + r.has_backup;
	if (named || (o->has_faults && !o->has_fixed_layout))
		o->subject = named ? named : SUBJECT_RAFT;
	return *o;
}

/* What it sets up, runs and allows decides, so the layout stays while the student types. */
static struct outline outline_of_exercise(const struct exercise *e)
{
	struct outline o = {.subject = SUBJECT_STORE};

	for (size_t i = 0; i < e->commands.n + e->allowed.n; i++) {
		struct bytes text =
		    i < e->commands.n ? e->commands.v[i].text : e->allowed.v[i - e->commands.n];
		struct command_facts f = command_facts_of(text);

		count_command(&o, &f, false);
		o.watchers += f.row == &cmd_informer;
		o.has_faults |= bytes_is(text, "faults");
	}
	if (o.has_faults && o.subject < SUBJECT_RAFT)
		o.subject = SUBJECT_RAFT;
	return o;
}

struct outline outline_of(const struct player *p)
{
	struct outline o = player_exercise(p) && !player_is_lesson(p)
			       ? outline_of_exercise(player_exercise(p))
			       : outline_of_inputs(p);

	o.subject = o.subject ? o.subject : SUBJECT_RAFT;
	return o;
}
