/* endpoint health (etcd: ep_command.go): a linearizable read of the key "health" on every endpoint
 * at once; 3.5 then looks for alarms too. */
#include "commands/etcdctl/endpoints.h"
#include "shell/interpreter/accounting.h"
#include "shell/interpreter/login.h"
#include "etcd/api/version.h"

enum { HEALTH_CLUSTER, HEALTH_FLAGS };

static const struct flag_row flags[HEALTH_FLAGS] = {
    [HEALTH_CLUSTER] = {.name = "cluster", .type = FLAG_BOOL, .help = "check every member"},
};

/* A permission that is denied has gone through the cluster too. */
static bool is_good(const struct response *r)
{
	return r->error == ERR_NONE || r->error == ERR_PERMISSION_DENIED;
}

/* Since 3.5 a member with an alarm is not healthy. */
static const char *what_is_wrong(struct shell *s, const struct response *r)
{
	struct buf text = {0};

	if (is_good(r) && r->kind == REQ_RANGE)
		return "";
	if (r->error && r->kind == REQ_ALARM_LIST)
		return "Unable to fetch the alarm list";
	if (r->error || r->kind != REQ_ALARM_LIST || r->alarms.n == 0)
		return response_error_text(r);
	buf_puts(&text, "Active Alarm(s): ");
	for (size_t i = 0; i < r->alarms.n; i++)
		buf_printf(&text, "%s ", alarm_names[r->alarms.v[i].kind]);
	const char *kept = heap_dup(s->w->heap, buf_str(&text), text.n + 1);
	buf_free(&text);
	return kept;
}

static void print_simple_line(struct shell *s, const struct job *j, size_t i, const char *error)
{
	struct endpoint_answers one = {.n = 1, .names = j->shown + i, .took_ms = j->took_ms + i};
	size_t from = command_out(s)->n;

	print_endpoint_health(command_out(s), &one, &error, FORMAT_SIMPLE);
	if (*error || !etcd_has(s->w->cfg.etcd_version, ETCDCTL_HEALTHY_ON_STDOUT))
		command_mark(s, from, OUTPUT_DIAGNOSTIC);
}

static void print_all(struct shell *s, struct job *j)
{
	const char *errors[MEMBERS_MAX];
	struct endpoint_answers a = {.n = j->nshown,
				     .names = j->shown,
				     .r = j->results,
				     .took_ms = j->took_ms,
				     .version = s->w->cfg.etcd_version};
	uint64_t failed = 0;

	if (j->print.format == FORMAT_PROTOBUF) {
		command_no_form(s, j);
		return;
	}
	for (size_t i = 0; i < a.n; i++) {
		errors[i] = what_is_wrong(s, j->results[i]);
		if (j->print.format == FORMAT_SIMPLE)
			print_simple_line(s, j, i, errors[i]);
		if (!*errors[i] || failed)
			continue;
		failed = j->calls[i];
		j->cause.kind = j->results[i]->error ? CAUSE_NONE : CAUSE_ACTIVE_ALARM;
	}
	if (j->print.format != FORMAT_SIMPLE)
		print_endpoint_health(command_out(s), &a, errors, j->print.format);
	command_end(j);
	if (failed) { /* command_fail blames the last call, which may have succeeded */
		command_fail(s, j, STATUS_ERROR, "unhealthy cluster");
		accounting_note_error(s, j, BYTES("unhealthy cluster"), failed);
	}
}

/* Each endpoint's `took`, which is the time of its read and excludes the list of alarms. */
static const struct job_state_kind read_times_kind = {sizeof(int64_t[MEMBERS_MAX])};

/* What a job keeps of each call, to be put in another order. */
struct answer {
	uint64_t call;
	const struct response *r;
	int64_t took_ms;
};

static struct answer answer_at(const struct job *j, size_t i)
{
	return (struct answer){j->calls[i], j->results[i], j->took_ms[i]};
}

static void put_answer(struct job *j, size_t i, const struct answer *a)
{
	j->calls[i] = a->call;
	j->results[i] = a->r;
	j->took_ms[i] = a->took_ms;
}

/* The lists of alarms stand in front, in the order of their endpoints, and what went wrong before
 * behind: each goes to its endpoint's place.  Bit i of id: endpoint i was asked for its alarms. */
static void sort_answers(struct shell *s, struct job *j)
{
	struct answer all[MEMBERS_MAX];
	size_t alarms = 0, errors = j->ncalls;

	for (size_t i = 0; i < j->nshown; i++)
		all[i] = answer_at(j, i);
	for (size_t i = 0; i < j->nshown; i++)
		put_answer(j, i, &all[j->id >> i & 1 ? alarms++ : errors++]);
	memcpy(j->took_ms, job_state(j, &read_times_kind), sizeof j->took_ms);
	print_all(s, j);
}

/* Since 3.5 each endpoint that could read the key is asked for its alarms too. */
static void ask_for_alarms(struct shell *s, struct job *j)
{
	const struct request *req = command_request(s, REQ_ALARM_LIST);
	struct answer bad[MEMBERS_MAX];
	size_t nbad = 0;

	memcpy(job_add_state(j, &read_times_kind), j->took_ms, sizeof j->took_ms);
	j->ncalls = 0;
	for (size_t i = 0; i < j->nshown; i++) {
		struct answer a = answer_at(j, i);
		if (!is_good(a.r))
			bad[nbad++] = a;
		else
			j->id |= (int64_t)1 << i;
	}
	for (size_t i = 0; i < j->nshown; i++)
		if (j->id >> i & 1)
			command_call_endpoint(s, j, req, i, sort_answers);
	for (size_t i = 0; i < nbad; i++)
		put_answer(j, j->ncalls + i, &bad[i]);
	if (j->ncalls == 0)
		print_all(s, j);
}

static void endpoint_health_answer(struct shell *s, struct job *j)
{
	if (etcd_has(s->w->cfg.etcd_version, ETCDCTL_HEALTH_CHECKS_ALARMS))
		ask_for_alarms(s, j);
	else
		print_all(s, j);
}

/* Each endpoint is asked by a client of its own, which logs in; the command has waited for the
 * first login, which says what the others will. */
static void log_in_each(struct shell *s, struct job *j)
{
	for (size_t i = 1; i < j->nshown && j->user.n; i++)
		command_call_login(s, j, j->auth, i, endpoint_health_answer);
	j->ncalls = 0;
}

/* None has been asked more than the login that has failed. */
static void print_refused(struct shell *s, struct job *j)
{
	for (size_t i = 0; i < j->nshown; i++)
		put_answer(j, i, &(struct answer){j->calls[0], j->results[0], -1});
	print_all(s, j);
}

static void read_each(struct shell *s, struct job *j)
{
	struct request *req = command_request(s, REQ_RANGE);

	log_in_each(s, j);
	req->range.range.key = BYTES("health");
	for (size_t i = 0; i < j->nshown; i++)
		command_call_endpoint(s, j, req, i, endpoint_health_answer);
}

static void endpoint_health_run(struct shell *s, struct job *j, const struct parsed *p)
{
	if (!flag_bool(p, HEALTH_CLUSTER))
		endpoints_prefer_first(s, j);
	if (!command_client(s, j, p))
		return;
	if (j->login == LOGIN_REFUSED) {
		command_each_endpoint(s, j, flag_bool(p, HEALTH_CLUSTER));
		print_refused(s, j);
		return;
	}
	endpoints_resolve(s, j, flag_bool(p, HEALTH_CLUSTER), read_each);
}

const struct command_row cmd_endpoint_health = {
    .name = "endpoint health",
    .modes = IN_ANY_MODE,
    .group = GROUP_ETCDCTL,
    .usage = "endpoint health",
    .summary = "Checks the health of each endpoint",
    .example = "endpoint health --endpoints=S1,S2,S3",
    .cost = "Adds no log entry in etcd 3.4. In 3.5 and later, the check also requests the list of "
	    "alarms, and that request adds one entry per endpoint.",
    .versions = "From 3.5, an active alarm makes the endpoint unhealthy.",
    .goes_on_refused = true,
    .flags = flags,
    .nflags = HEALTH_FLAGS,
    .run = endpoint_health_run,
};
