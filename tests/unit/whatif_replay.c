#include "whatif_replay.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "commands/whatif/script.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/results.h"
#include "shell_help.h"

static struct instant now(const struct replay *r)
{
	return (struct instant){r->sh->w->events, r->sh->w->now_ms};
}

/* --- the members */

const struct member *replay_newest(const struct world *w)
{
	const struct member *newest = w->members[0];

	for (unsigned i = 1; i < w->nmembers; i++)
		if (w->members[i]->applied > newest->applied)
			newest = w->members[i];
	return newest;
}

static bool has_call(const struct replay_client *c, uint64_t call)
{
	for (size_t i = 0; i < c->ncalls; i++)
		if (c->calls[i] == call)
			return true;
	return false;
}

bool replay_is_entry_of(const struct entry *e, const struct replay_client *c)
{
	return e && e->payload && has_call(c, e->payload->call);
}

const struct entry *replay_find_entry(const struct member *m, const struct replay_client *c)
{
	for (uint64_t i = server_last_index(m); i > 0; i--)
		if (replay_is_entry_of(server_entry(m, i), c))
			return server_entry(m, i);
	return NULL;
}

static struct replay_state state_of(const struct member *m)
{
	return (struct replay_state){.revision = m->store.current_rev,
				     .compact_revision = m->store.compact_rev,
				     .leases = m->lessor.leases.n,
				     .users = m->auth.nusers,
				     .roles = m->auth.nroles,
				     .voters = server_conf(m)->nvoters};
}

static void note_version(struct replay *r, const struct mvcc *store)
{
	const struct row *row = mvcc_get(store, BYTES("k"), 0);
	const struct replay_version *last = &r->versions[r->newest_version];

	if (row ? row->main == last->revision : !last->value[0])
		return;
	assert_true(++r->newest_version < REPLAY_IDS);
	struct replay_version *next = &r->versions[r->newest_version];

	next->revision = store->current_rev;
	if (row)
		snprintf(next->value, REPLAY_TEXT, "%.*s", (int)row_value(row).n, row_value(row).p);
}

static void note_leases(struct replay *r, const struct lessor *lessor)
{
	for (int64_t id = 1; id < REPLAY_IDS; id++)
		if (lessor_find(lessor, id))
			r->leases[id].is_granted = true;
		else if (r->leases[id].is_granted && !r->leases[id].end.event)
			r->leases[id].end = now(r);
}

/* The member is the first to have applied its newest entry. */
static void note_apply(struct replay *r, const struct member *m)
{
	const struct entry *e = server_entry(m, m->applied);
	struct replay_state state = state_of(m);
	bool has_changed = memcmp(&state, &r->state, sizeof state) != 0;

	assert_int_equal(m->applied, r->applied + 1);
	r->applied = m->applied;
	r->state = state;
	for (size_t i = 0; i < WHATIF_COMMANDS_MAX; i++) {
		struct replay_client *c = &r->clients[r->own[i]];

		if (replay_is_entry_of(e, c) && (has_changed || !c->write.index))
			c->write =
			    (struct replay_write){e->index, e->term, now(r).event, has_changed};
	}
	note_version(r, &m->store);
	note_leases(r, &m->lessor);
}

static void note_leader(struct replay *r, const struct member *m)
{
	assert_true(server_term(m) < REPLAY_IDS);
	struct replay_term *term = &r->terms[server_term(m)];

	if (!term->leader)
		*term =
		    (struct replay_term){m->number, now(r).event,
					 replay_find_entry(m, replay_own(r, WHATIF_FIRST)) != NULL};
}

/* --- the clients */

static void note_call(struct replay_client *c, const struct call *call)
{
	enum request_kind kind = call->req->kind;

	if (call->arrived && call->at) {
		c->first_member = c->first_member ? c->first_member : call->at;
		c->last_member = call->at;
	}
	if (c->row->holds && kind == REQ_TXN && !c->key[0]) {
		struct bytes key = request_written_key(call->req);

		snprintf(c->key, REPLAY_TEXT, "%.*s", (int)key.n, key.p);
	}
	if (kind == REQ_LEASE_KEEP_ALIVE || (c->row->holds && kind != REQ_PUT) ||
	    has_call(c, call->id))
		return;
	assert_true(c->ncalls < REPLAY_CALLS);
	c->calls[c->ncalls++] = call->id;
}

static void note_results(struct replay *r)
{
	const struct command_result *results;

	for (size_t i = 0, n = results_take(r->sh, &results); i < n; i++) {
		struct replay_client *c = &r->clients[results[i].command];

		buf_put_bytes(&c->output, results[i].output);
		if (results[i].ended) {
			c->end = now(r);
			c->exit_status = results[i].exit_status;
		}
	}
}

static void note_names(struct replay *r)
{
	for (size_t i = 0; i < r->sh->bg.n; i++) {
		const struct job *j = r->sh->bg.v[i];
		char *name = r->clients[j->command].name;

		if (j->client)
			snprintf(name, REPLAY_IDS, "%s", j->client);
		else if (j->number)
			snprintf(name, REPLAY_IDS, "r%u", (unsigned)j->number);
	}
}

/* --- typing */

static void note_event(struct replay *r)
{
	const struct world *w = r->sh->w;

	for (size_t i = 0; i < w->calls.n; i++)
		if (w->calls.v[i].state == CALL_OPEN && w->calls.v[i].command)
			note_call(&r->clients[w->calls.v[i].command], &w->calls.v[i]);
	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct member *m = w->members[i];

		if (m->applied > r->applied)
			note_apply(r, m);
		if (m->raft && raft_role(m->raft) == STATE_LEADER)
			note_leader(r, m);
	}
	note_results(r);
}

static void type_line(struct replay *r, struct bytes line)
{
	struct buf err = {0};

	assert_true(r->sh->commands + 1 < REPLAY_COMMANDS);
	r->clients[r->sh->commands + 1] = (struct replay_client){
	    .row = command_row_of(line), .begin = now(r), .begin_version = r->newest_version};
	assert_int_equal(shell_begin(r->sh, line, &err), SHELL_OK);
	for (note_event(r); shell_busy(r->sh); note_event(r))
		shell_step(r->sh);
	buf_put_bytes(&r->output, buf_bytes(&r->sh->out));
	note_names(r);
}

static bool is_command(struct bytes line, const struct whatif_command *c)
{
	return bytes_eq(line, buf_bytes(&c->text)) || bytes_eq(line, buf_bytes(&c->background));
}

/* Empties the script.  `next` is the command of whatif that may be among its lines, and *number becomes its number. */
static void type_lines(struct replay *r, struct buf *script, const struct whatif_command *next,
		       uint32_t *number)
{
	for (const char *at = buf_str(script), *end; (end = strchr(at, '\n')); at = end + 1) {
		struct bytes line = {at, (size_t)(end - at)};

		if (next && !*number && is_command(line, next))
			*number = r->sh->commands + 1;
		type_line(r, line);
	}
	buf_clear(script);
}

struct replay *replay_set_up(uint32_t members, const char *lines)
{
	struct replay *r = xcalloc(1, sizeof *r);
	struct buf script = {0};

	r->sh = shell_with(members);
	r->sh->keeps_results = true;
	r->applied = replay_newest(r->sh->w)->applied;
	r->state = state_of(replay_newest(r->sh->w));
	buf_puts(&script, lines);
	type_lines(r, &script, NULL, NULL);
	buf_free(&script);
	r->start = now(r);
	r->start_version = r->newest_version;
	for (size_t i = 0; i < r->sh->w->watches.n; i++)
		r->start_seen[i + 1] = r->sh->w->watches.v[i].seen;
	r->set_up_commands = r->sh->commands;
	return r;
}

static struct replay *replay_copy(const struct replay *from)
{
	struct replay *r = xcalloc(1, sizeof *r);

	*r = *from;
	r->sh = shell_copy(from->sh);
	r->before_fault = r->after_fault = NULL;
	r->output = (struct buf){0};
	for (size_t i = 0; i < REPLAY_COMMANDS; i++) {
		r->clients[i].output = (struct buf){0};
		if (from->clients[i].output.n) /* type_line overwrites an unused client */
			buf_put_bytes(&r->clients[i].output, buf_bytes(&from->clients[i].output));
	}
	return r;
}

/* Types the first line of the fault, which causes it, and leaves the others in the script. */
static void inject(struct replay *r, struct buf *script, const struct whatif *w,
		   const struct whatif_run *run)
{
	struct buf lines = {0};

	whatif_put_fault(&lines, w, run);
	size_t n = strcspn(lines.p, "\n");

	r->fault = now(r);
	r->before_fault = shell_copy(r->sh);
	type_line(r, (struct bytes){lines.p, n});
	r->after_fault = shell_copy(r->sh);
	buf_puts(script, lines.p + n + 1);
	buf_free(&lines);
}

static void put_faultless_run(struct buf *script, const struct whatif *w)
{
	int64_t window_ms = w->moments.v[w->moments.n - 1].ms;

	buf_puts(script, "stepping off\n");
	if (whatif_has_second(w)) {
		whatif_put_wait(script, w->second_ms);
		buf_printf(script, "%s\n", w->commands[WHATIF_SECOND].background.p);
	}
	whatif_put_wait(script, window_ms + w->fault_ms - w->second_ms + w->runs.v[0].settle_ms);
}

struct replay *replay_run(const struct replay *from, const struct whatif *w,
			  const struct whatif_run *run)
{
	struct replay *r = replay_copy(from);
	struct buf script = {0};

	buf_put_bytes(&script, buf_bytes(&w->moments.v[run ? run->moment : 0].script));
	type_lines(r, &script, &w->commands[WHATIF_FIRST], &r->own[WHATIF_FIRST]);
	if (run)
		inject(r, &script, w, run);
	else
		put_faultless_run(&script, w);
	type_lines(r, &script, &w->commands[WHATIF_SECOND], &r->own[WHATIF_SECOND]);
	r->repair = now(r);
	if (run)
		whatif_put_repair(&script, w, run);
	type_lines(r, &script, NULL, NULL);
	buf_free(&script);
	return r;
}

void replay_free(struct replay *r)
{
	shell_free(r->sh);
	if (r->before_fault) {
		shell_free(r->before_fault);
		shell_free(r->after_fault);
	}
	for (size_t i = 0; i < REPLAY_COMMANDS; i++)
		buf_free(&r->clients[i].output);
	buf_free(&r->output);
	free(r);
}

int64_t replay_lease_end_ms(const struct replay *r, uint64_t id)
{
	enum { AWAITED_TTL_S = 60 };
	const struct lease *l = lessor_find(&replay_newest(r->sh->w)->lessor, (int64_t)id);

	assert_true(id < REPLAY_IDS && r->leases[id].is_granted);
	struct instant end = r->leases[id].end;

	if (l && l->ttl > AWAITED_TTL_S) {
		struct replay *later = replay_copy(r);
		char wait[REPLAY_TEXT];

		snprintf(wait, sizeof wait, "wait %" PRId64, 2 * l->ttl);
		type_line(later, bytes_of(wait));
		end = later->leases[id].end;
		replay_free(later);
	}
	return end.event ? end.ms - r->start.ms : -1;
}
