/* why: the last error in plain words, with the numbers behind it and what to do. */
#include <inttypes.h>

#include "etcd/api/bug.h"
#include "shell/interpreter/keep.h"
#include "sim/invariants/check.h"
#include "shell/account/watch_phase.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "base/blanks.h"
#include "base/go/number.h"
#include "base/text.h"
#include "shell/interpreter/labels.h"
#include "shell/interpreter/screen_setting.h"
#include "explain/error_log.h"
#include "shell/paste/paste.h"
#include "commands/etcdctl/recipe.h"
#include "commands/simulator/own_faults.h"
#include "commands/why/election.h"
#include "commands/why/join.h"
#include "commands/why/last_error.h"
#include "commands/why/paused.h"
#include "commands/why/story/narrative.h"
#include "commands/why/vacancy.h"
#include "commands/why/why.h"
#include "kube/components/view.h"
#include "shell/interpreter/help/real_cluster.h"
#include "sim/cluster/client/endpoint.h"
#include "sim/cluster/client/obstacle.h"

/* What etcd promises was broken: by what, and how one goes on. */
static void put_broken_rule(struct buf *out, const struct world *w, const struct violation *v)
{
	buf_printf(out, "%s is broken: %s\n", v->rule, v->text);
	for (int b = 0; b < BUG_COUNT; b++)
		if (bug_on(w->cfg.bugs, (enum bug)b))
			buf_printf(out, "The bug %s is enabled: %s\n", bug_row((enum bug)b)->name,
				   bug_row((enum bug)b)->what);
	buf_puts(out, "From here on the cluster does not behave like a correct etcd. Use `back` to "
		      "undo this, or `new` to start again.\n");
}

/* A dash or a quote of a word processor changes what is asked, and no error tells. */
static void explain_signs(const struct shell *s, struct buf *out)
{
	const struct call *c = s->w->calls.n ? &s->w->calls.v[s->w->calls.n - 1] : NULL;
	size_t before = out->n;

	if (c && label_of(s, c))
		pasted_lookalikes(bytes_of(label_of(s, c)->text), out);
	if (out->n > before)
		buf_putc(out, '\n');
}

static void put_line(struct buf *out, const char *label, struct buf *text)
{
	if (!text->n)
		return;
	buf_puts(out, label);
	buf_put_bytes(out, buf_bytes(text));
	why_end_line(out);
	buf_clear(text);
}

static bool is_of_last_command(const struct shell *s)
{
	return s->explanation.command >= s->account.command.start.number;
}

/* What has become of the request and what to type; directly after the failure, also the rule on
 * retries and where to learn more. */
static void put_advice(const struct shell *s, struct buf *out, bool is_older)
{
	const struct explanation *e = &s->explanation;
	const struct call *c = e->cluster == s->w->cluster ? why_find_call(s, e->call) : NULL;
	struct buf text = {0};

	if (c && (!c->response || (e->is_error && !c->response->error && c->req->kind != REQ_TXN)))
		c = NULL;
	struct question q = c ? why_question(s, c) : (struct question){0};

	if (c)
		why_put_write_outcome(&text, &q);
	put_line(out, is_older ? "Now: " : "", &text);
	if (c && is_of_last_command(s))
		why_put_retry_rule(&text, &q);
	if (c && !c->endpoint && q.error == ERR_LEARNER_RPC && c->req->kind == REQ_AUTHENTICATE)
		buf_puts(&text, "The learner rejected the login of --user, so the command's "
				"request was never sent.");
	put_line(out, "", &text);
	if (e->is_outage)
		why_put_outage_advice(&text, s, s->last_error_cause.watcher, c);
	if (e->is_error && s->last_error_cause.session_lease)
		buf_puts(&text, "A lost session does not resume: run the command again. ");
	if (c && !c->endpoint)
		why_put_check(&text, &q, s->last_error_row);
	put_line(out, "Next: ", &text);
	if (c && is_of_last_command(s))
		why_put_demo(&text, &q);
	put_line(out, "See: ", &text);
	buf_free(&text);
}

/* The steps out of NOSPACE depend on what has been done since the failure.  Returns false for other errors. */
static bool put_present_space(const struct shell *s, struct buf *out)
{
	const struct explanation *e = &s->explanation;
	const struct call *c = e->cluster == s->w->cluster ? why_find_call(s, e->call) : NULL;

	if (!c || c->endpoint || !c->response || c->response->error != ERR_NO_SPACE)
		return false;
	struct question q = why_question(s, c);

	q.m =
	    most_applied_member(s->w); /* the asked one may be down or cut off, with an old alarm */
	buf_puts(out, "Now: ");
	if (alarms_have(&q.m->alarms, ALARM_NO_SPACE))
		why_refused(out, &q);
	else
		buf_puts(out, "Alarm NOSPACE is not set.");
	why_end_line(out);
	return true;
}

static void put_explanation(const struct shell *s, struct buf *out, bool is_older)
{
	const struct explanation *e = &s->explanation;

	buf_puts(out, is_older ? "Earlier, at " : "At ");
	time_put_clock(out, e->ms);
	buf_printf(out, ", %s\n", buf_str(&e->subject));
	if (e->cause.n && (is_of_last_command(s) || !put_present_space(s, out)))
		buf_printf(out, "%s%s\n", is_older ? "At that time: " : "", buf_str(&e->cause));
	put_advice(s, out, is_older);
}

/* The watcher that may have met a bug of etcd during the last command; NULL: none. */
static const struct watch_client *affected_watcher(const struct shell *s)
{
	const struct trace_record *resume = account_effect(&s->account, EFFECT_WATCH_RESUME);
	const struct watch_client *k = world_watch(s->w, s->account.command.deliveries.watchers[0]);

	if (k && k->seen < k->asked_rev)
		return k;
	k = world_watch(s->w, resume ? resume->watch.watcher : s->account.command.start.watcher);
	return k && !watch_is_relay(k) ? k : NULL;
}

/* The explanation of an outage has advice of its own. */
static void put_joins(const struct shell *s, struct buf *out, bool has_advice)
{
	struct buf text = {};

	if (!why_put_joins(&text, s->w))
		return;
	why_put_learner_hint(&text, s->w);
	put_line(out, "", &text);
	if (!has_advice) {
		why_put_undo(&text, s);
		why_put_join_wait(&text, s);
	}
	put_line(out, "Next: ", &text);
	buf_free(&text);
}

/* The newest cause comes first: the last command's, what is held up now, an earlier error's. */
static void explain_last(const struct shell *s, struct buf *out)
{
	const struct explanation *e = &s->explanation;
	bool is_of_last = e->subject.n && is_of_last_command(s);
	/* A write may have been committed later in the same instant. */
	bool is_stepped_read = !e->is_error && account_is_continued(&s->account);
	size_t start = out->n;
	struct buf text = {0};

	if (is_of_last)
		put_explanation(s, out, e->ms < s->w->now_ms || is_stepped_read);
	explain_signs(s, out);
	own_faults_explain(out, s->w);
	if (affected_watcher(s))
		own_faults_explain_watcher(out, affected_watcher(s));
	why_put_mistaken_watcher(&text, s);
	put_line(out, "", &text);
	bool is_held = why_pending(out, s);

	if (!is_of_last || e->command == s->account.command.start.number)
		is_held |= narrative_put_rest(&text, s);
	put_line(out, out->n > start ? "Also: " : "", &text);
	if (is_held && !e->is_outage) {
		why_put_faults(&text, &s->account, (struct obstacle){0});
		why_put_undo(&text, s);
	}
	if (!is_of_last && !is_held)
		why_put_vacancy(&text, s->w);
	put_line(out, "", &text);
	put_joins(s, out, is_of_last && e->is_outage);
	if (e->is_error && !is_of_last)
		put_explanation(s, out, true);
	buf_free(&text);
}

static void put_leaderless_advice(struct buf *out, const struct shell *s,
				  const struct watch_client *k)
{
	why_put_watch_advice(out, s, k, true);
	buf_puts(out, "By default a Go client does not ask for a leader, and waits in silence. ");
}

static bool lacks_event(const struct world *w, const struct watch_client *k)
{
	return !k->gone && watch_backlog(endpoint_backend(w, k->endpoint), k).events;
}

/* Whether the watch of an API server, a proxy or a command such as `lock` lacks an event. */
static bool has_lagging_actor(const struct world *w)
{
	for (size_t i = 0; i < w->watches.n; i++)
		if (w->watches.v[i].actor && lacks_event(w, &w->watches.v[i]))
			return true;
	for (size_t i = 0; i < w->relays.n; i++)
		if (lacks_event(w, &w->relays.v[i]))
			return true;
	return false;
}

/* Whether a request waits at a member that has missed the leader's election.  It may be a proxy's request. */
static bool has_request_in_old_term(const struct world *w)
{
	uint64_t term = world_leader(w) ? server_term(world_member(w, world_leader(w))) : 0;

	for (size_t i = 0; i < w->calls.n; i++) {
		const struct call *c = &w->calls.v[i];

		if (c->state == CALL_OPEN && c->at && server_term(world_member(w, c->at)) < term)
			return true;
	}
	return false;
}

/* Whether work may be held up even with a quorum. */
static bool is_impaired(const struct world *w)
{
	return alarms_have(&most_applied_member(w)->alarms, ALARM_CORRUPT) ||
	       why_endpoint_is_down(w, ADDRESS_K1) || why_endpoint_is_down(w, ADDRESS_E1) ||
	       why_kube_is_impaired(w) || has_lagging_actor(w) || has_request_in_old_term(w);
}

/* Whether an open call has an obstacle, or its response will meet a cut link. */
static bool is_blocked(const struct shell *s, const struct call *c)
{
	enum obstacle_kind kind = call_obstacle(s->w, c).kind;

	if (kind == OBSTACLE_ENDPOINT) /* a healthy endpoint also has each request for a while */
		return s->fg && why_open_call(s, s->fg) == c;
	if (c->parked && c->again_ms) /* its client has yet to dial a member that is back */
		return true;
	/* In any write, a member is behind between the commit and its apply. */
	return (kind && kind != OBSTACLE_BEHIND) || (c->at && s->w->cut[c->at][LINK_CLIENT]);
}

/* A proxy renews the lease of a lock's session with calls of its own. */
static bool is_call_of(const struct call *c, const struct job *j)
{
	bool is_proxy_renewal = c->actor && c->req->kind == REQ_LEASE_KEEP_ALIVE;

	return c->command == j->command ||
	       (is_proxy_renewal && recipe(j) && recipe(j)->lease == c->req->keep_alive.id);
}

/* Returns the end of a sentence about j, or about all clients if j is NULL: a warning if the store has Raft and
 * no running leader reaches a quorum, "" if something else may hold work up, or else the all-clear. */
static const char *quorum_clause(const struct shell *s, const struct job *j)
{
	const struct world *w = s->w;
	unsigned leader = world_leader(w);
	bool has_quorum = leader && world_member(w, leader)->condition == MEMBER_UP &&
			  !quorum_obstacle(w, leader).kind;

	if (!has_quorum && !w->sole_endpoint)
		return ", but no leader has a quorum";
	if (is_impaired(w))
		return "";
	for (size_t i = 0; i < w->calls.n; i++) {
		const struct call *c = &w->calls.v[i];

		if (c->state == CALL_OPEN && (!j || is_call_of(c, j)) && is_blocked(s, c))
			return "";
	}
	return j ? ", and nothing holds it up" : ", and nothing is held up";
}

static void explain_watcher(const struct shell *s, const struct watch_client *k, struct buf *out)
{
	why_watcher(out, s, k);
	why_put_unsent_keys(out, s->w, k);
	if (!k->gone && k->state == WATCH_IS_CANCELED && k->cancel_reason == ERR_NO_LEADER)
		put_leaderless_advice(out, s, k);
	why_end_line(out);
	own_faults_explain_watcher(out, k);
}

/* `why w1`, `why r2` and `why CLIENT`.  Returns false if the text is no such name. */
static bool explain_named(const struct shell *s, struct bytes name, struct buf *out)
{
	uint64_t n = 0;
	bool is_numbered = (background_number(name, 'w', &n) || background_number(name, 'r', &n)) &&
			   n && n <= UINT32_MAX;
	const struct watch_client *k = world_watch(
	    s->w, is_numbered && name.p[0] == 'w' ? (uint32_t)n : command_find_watcher(s, name));
	const struct job *j = background_named(s, name).job;

	if (!is_numbered && !k && !j)
		return false;
	if (k) {
		explain_watcher(s, k, out);
		return true;
	}
	if (!j) {
		buf_printf(out, "%.*s is not running.", (int)name.n, name.p);
	} else if (!why_job_waits(out, s, j) && !why_kubectl_waits(out, s->w, j)) {
		why_put_job_name(out, j);
		buf_printf(out, " is running%s. ", quorum_clause(s, j));
		if (row_asks_api_server(j->row))
			why_put_held_api_server(out, s);
	}
	if (j)
		why_put_resume(out, world_paused_client(s->w, j->command));
	why_end_line(out);
	return true;
}

/* Returns NULL if the client has sent none, or if that is forgotten. */
static const struct call *last_request(const struct world *w, struct bytes client)
{
	for (size_t i = w->calls.n; i-- > 0;) {
		const struct call *c = &w->calls.v[i];

		if (c->command && !c->actor && bytes_is(client, c->client))
			return c;
	}
	return NULL;
}

static bool has_failed(const struct call *c)
{
	return c && c->response && c->response->error && c->ending != ENDED_BY_INTERRUPT;
}

static void put_failure(const struct call *c, struct buf *out)
{
	buf_puts(out, "At ");
	time_put_clock(out, c->end_ms);
	buf_printf(out, ", a request of this client failed: %s\n", error_text(c->response->error));
}

/* Returns the client's last watcher that was canceled, or NULL. */
static const struct watch_client *canceled_watcher(const struct world *w, struct bytes client)
{
	for (size_t i = w->watches.n; i-- > 0;) {
		const struct watch_client *k = &w->watches.v[i];

		if (k->command && k->state == WATCH_IS_CANCELED && bytes_is(client, k->client))
			return k;
	}
	return NULL;
}

static bool has_new_result(const struct account *a, struct bytes client)
{
	for (const struct client_result *r = a->command.results; r; r = r->previous)
		if (r->client && bytes_is(client, r->client))
			return true;
	return false;
}

/* Tells of the newest command that has ended or paused a lease's holder of that name, if one is recorded. */
static void put_ended_client(const struct account *a, struct bytes name, struct buf *out)
{
	for (size_t i = 0; i < ENDED_CLIENTS; i++) {
		const struct ended_client *c = &a->faults.clients[i];

		if (!c->lease || !bytes_is(name, c->name))
			continue;
		buf_puts(out, "At ");
		time_put_clock(out, c->ms);
		buf_puts(out, ", `");
		text_safe(out, bytes_of(c->command), false);
		buf_printf(out,
			   "` stopped this client's keep-alives; `why lease %" PRIx64
			   "` tells what became of its lease.\n",
			   (uint64_t)c->lease);
		return;
	}
}

/* `why CLIENT` after the client's command has ended.  Returns false if the text is no such name. */
static bool explain_former_client(const struct shell *s, struct bytes name, struct buf *out)
{
	const struct explanation *e = &s->explanation;
	bool has_last_error = e->client && bytes_is(name, e->client);
	const struct watch_client *k = canceled_watcher(s->w, name);
	const struct call *c = last_request(s->w, name);

	if (bytes_is(name, DEFAULT_CLIENT) || (!has_last_error && !k && !c))
		return false;
	text_safe(out, name, false);
	buf_puts(out, " is not running a command.\n");
	if (has_last_error)
		put_explanation(s, out, !is_of_last_command(s) || e->ms < s->w->now_ms);
	else if (has_failed(c))
		put_failure(c, out);
	else if (!k && has_new_result(&s->account, name))
		buf_puts(out, "`why` tells how its last one ended.\n");
	if (k && !has_last_error)
		explain_watcher(s, k, out);
	put_ended_client(&s->account, name, out);
	return true;
}

/* `why lease 1`, and `why 1` if that lease exists or has existed.  Returns false for any other text. */
static bool explain_lease(const struct shell *s, struct bytes text, struct buf *out)
{
	size_t start = bytes_starts(text, BYTES("lease ")) ? strlen("lease ") : 0;
	uint64_t number;

	while (start < text.n && text.p[start] == ' ')
		start++;
	if (!go_parse_uint((struct bytes){text.p + start, text.n - start}, 16, &number, NULL))
		return false;
	int64_t id = (int64_t)number;

	if (!start && !lessor_find(&most_applied_member(s->w)->lessor, id) &&
	    !lease_history_end(&s->account.leases, id, 0).revoke)
		return false;
	why_put_lease_state(out, s, id);
	why_end_line(out);
	return true;
}

/* `why leader` and `why S3`.  Returns false for any other text, and if the store has no Raft. */
static bool explain_member(const struct shell *s, struct bytes name, struct buf *out)
{
	if (s->w->sole_endpoint)
		return false;
	if (bytes_is(name, "leader"))
		why_put_leader(out, s);
	else if (command_member(s->w, name))
		why_put_member_state(out, s, command_member(s->w, name));
	else
		return false;
	return true;
}

static struct bytes without_quotes(struct bytes text)
{
	bool is_quoted = text.n >= 2 && (text.p[0] == '"' || text.p[0] == '\'') &&
			 text.p[text.n - 1] == text.p[0];

	return is_quoted ? (struct bytes){text.p + 1, text.n - 2} : text;
}

/* `why KEY`.  Returns false if the newest store has no row of the key. */
static bool explain_key(const struct shell *s, struct bytes text, struct buf *out)
{
	const struct world *w = endpoint_backend(s->w, world_default_address(s->w));
	unsigned shown = world_view(w);
	struct question q = {.account = &s->account,
			     .w = w,
			     .m = world_newest_peer(w, world_member(w, shown ? shown : 1))};

	if (!why_put_last_change(out, &q, without_quotes(text)))
		return false;
	why_end_line(out);
	return true;
}

static void put_valid_arguments(struct buf *out, const struct world *w)
{
	buf_puts(out, "`why` takes ");
	if (!w->sole_endpoint)
		buf_printf(out, "`leader`, a member (%s), ", command_member_range(w));
	buf_puts(out, "a watcher (w1), a background command (r2), a client's name, a lease "
		      "(lease 1), a key or the text of an error.\n");
}

static void explain_argument(struct shell *s, struct job *j, struct bytes text, struct buf *out)
{
	if (explain_lease(s, text, out) || explain_member(s, text, out) ||
	    explain_named(s, text, out))
		return;
	if (background_named(s, text).count)
		background_reject(s, j, text);
	else if (!explain_former_client(s, text, out) && !explain_key(s, text, out) &&
		 !error_text_explain(text, out, ""))
		put_valid_arguments(out, s->w);
}

/* The members' state is not known, so the cluster's own errors are looked up by their text. */
static void explain_on_real_cluster(const struct shell *s, struct buf *out)
{
	struct command_error e = shell_last_error(s);

	if (!e.text.n)
		buf_puts(out, "No command has failed so far.\n");
	else if (e.cause.kind == CAUSE_COMPARE_FAILED)
		buf_puts(out, "A comparison of the txn was false, so its failure branch ran.\n");
	else if (e.cause.kind == CAUSE_INTERRUPTED)
		buf_puts(
		    out,
		    "The command was interrupted. A write that was sent may still take effect.\n");
	else if (e.call || e.cause.watcher)
		error_text_explain(e.text, out, "etcdscope ");
	else if (e.row)
		buf_printf(out, "%s\nUsage: %s\n", e.text.p, help_row_in_mode(e.row).usage);
	else
		buf_printf(out,
			   "%s\nThis error is from etcdscope, not from the cluster: see "
			   "etcdscope-connect(1).\n",
			   e.text.p);
}

static void why_run(struct shell *s, struct job *j, const struct parsed *p)
{
	struct buf *out = command_out(s);
	const struct violation *v = shell_violation(s);
	size_t start = out->n;

	command_end(j);
	if (endpoint_real(s->w)) {
		if (p->args.n)
			error_text_explain(p->args.v[0], out, "etcdscope ");
		else
			explain_on_real_cluster(s, out);
		return;
	}
	if (p->args.n) {
		/* Completion leaves a space after a name. */
		explain_argument(s, j, without_trailing_blanks(p->args.v[0]), out);
		return;
	}
	if (v)
		put_broken_rule(out, s->w, v);
	explain_last(s, out);
	if (out->n == start) {
		buf_printf(out, "There is no error from the cluster to explain%s.\n",
			   quorum_clause(s, NULL));
		why_put_fault_line(out, &s->account);
	}
	if (kube_last_advice(s->w) &&
	    (!s->last_error.n || s->status_before == STATUS_OK ||
	     (s->last_error_row && row_asks_api_server(s->last_error_row))))
		buf_puts(out, kube_last_advice(s->w));
	kube_put_stale_cache_note(out, s->w);
	if (narrative_put_separate_clusters(out, s->w))
		why_end_line(out);
}

const struct command_row cmd_why = {
    .name = "why",
    .modes = IN_ANY_MODE,
    .group = GROUP_LOOKING,
    .usage =
	"why [leader | <member> | <watcher> | <request> | <client> | lease <ID> | <key> | <text>]",
    .summary = "Explains the last error, and what is waiting or silent now",
    .description =
	"`why leader` says who leads, since when and why, or why nobody does. `why S3` says what "
	"state "
	"that member is in, and what holds it. "
	"`why w1` explains one watcher, `why r2` one background command, and `why lease 1` one "
	"lease. `why /a` tells that key's last change, such as its deletion by a lease. With any "
	"other text, it looks up an error message of a real cluster.",
    .example = "why etcdserver: mvcc: database space exceeded",
    .arguments = "@peer|@watcher|@job",
    .flags = keep_flags,
    .nflags = 1,
    .takes_text = true,
    .run = why_run,
};
