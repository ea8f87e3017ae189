#include "claim.h"

#include <stdio.h>
#include <string.h>

static void compile_anchored(struct compiled_pattern *compiled, const char *pattern)
{
	struct buf anchored = {0};

	buf_printf(&anchored, "^%s", pattern);
	if (regcomp(&compiled->regex, anchored.p, REG_EXTENDED) != 0)
		abort();
	compiled->is_ready = true;
	buf_free(&anchored);
}

/* Compares the literal start of the pattern, which is much faster than regexec. */
static bool may_match(const char *pattern, const char *text)
{
	for (; *pattern == *text && *text; pattern++)
		text++;
	return strchr("([.?$", *pattern) || pattern[1] == '?';
}

bool claim_match(struct claim *c, const char *pattern, struct compiled_pattern *compiled,
		 const char *text)
{
	regmatch_t found[CAPTURES];

	if (!may_match(pattern, text))
		return false;
	if (!compiled->is_ready)
		compile_anchored(compiled, pattern);
	if (regexec(&compiled->regex, text, CAPTURES, found, 0) != 0)
		return false;
	for (size_t i = 0; i < CAPTURES; i++) {
		int length = found[i].rm_so < 0 ? 0 : (int)(found[i].rm_eo - found[i].rm_so);

		snprintf(c->text[i], CAPTURE_BYTES, "%.*s", length,
			 length ? text + found[i].rm_so : "");
		c->n[i] = strtoll(c->text[i], NULL, 10);
	}
	return true;
}

const struct claim_row *claim_find_row(struct claim *c, const struct claim_row *rows,
				       struct compiled_pattern *compiled, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (claim_match(c, rows[i].pattern, &compiled[i], c->sentence))
			return &rows[i];
	return NULL;
}

const struct trace_record *claim_find_record(const struct claim *c, enum trace_span span,
					     enum trace_kind kind, record_test *test)
{
	const struct trace *trace = c->w->trace;
	uint64_t first = span == IN_COMMAND ? c->f->before->ntrace : 0;

	for (uint64_t i = trace->end; i > first && i > trace->first; i--) {
		const struct trace_record *r = trace_get(trace, i - 1);

		if (r->kind == kind && test(c, r))
			return r;
	}
	return NULL;
}

static bool reports_revision(const struct claim *c, const struct trace_record *r)
{
	const struct response *response = r->reply.response;

	return !response->error && response->header.revision == c->n[0] &&
	       (response_changed_store(response) || r->reply.req->kind == REQ_LEASE_REVOKE);
}

bool claim_revision_is_new(const struct claim *c, int64_t revision)
{
	struct claim write = *c;

	write.n[0] = revision;
	return revision > newest(c->f->before)->store.current_rev ||
	       claim_find_record(&write, IN_COMMAND, TRACE_REPLY, reports_revision);
}

bool claim_each_lease(const struct claim *c, int capture,
		      bool (*holds)(const struct claim *c, int64_t lease))
{
	for (const char *p = c->text[capture]; *p;) {
		char *end;

		if (!holds(c, strtoll(p, &end, 16)))
			return false;
		p = end + (*end == ',' ? strlen(", ") : *end ? strlen(" and ") : 0);
	}
	return true;
}

const struct call *oldest_ended_request(const struct step_facts *f)
{
	for (size_t i = 0; i < f->before->calls.n; i++) {
		const struct call *call = &f->before->calls.v[i];
		const struct call *now = world_call(f->after, call->id);

		if (call->state == CALL_OPEN && (!now || now->state != CALL_OPEN))
			return call;
	}
	return NULL;
}

const struct entry *applied_entry(const struct world *w, uint64_t index)
{
	if (index > newest(w)->applied)
		return NULL;
	const struct entry *e = server_entry(newest(w), index);

	for (uint64_t i = w->trace ? w->trace->end : 0; !e && i && i > w->trace->first; i--) {
		const struct trace_record *r = trace_get(w->trace, i - 1);

		if (r->kind == TRACE_APPLY && r->apply.index == index)
			e = r->apply.entry;
	}
	return e;
}

bool call_is_committed(const struct world *w, uint64_t call)
{
	for (uint64_t index = 2; index <= newest(w)->applied; index++) {
		const struct entry *e = applied_entry(w, index);

		if (e && e->payload && e->payload->call == call)
			return true;
	}
	return false;
}

bool is_voter_for(const struct member *m, const struct member *peer)
{
	const struct member_info *info = membership_find(&m->membership, peer->id);

	return info && !info->is_learner;
}

unsigned reached_in(const struct world *w, const struct member *view, unsigned from)
{
	unsigned n = 0;

	for (unsigned i = 1; i <= w->nmembers; i++)
		n += is_voter_for(view, world_member(w, i)) &&
		     world_member(w, i)->condition == MEMBER_UP && !w->cut[from][i] &&
		     !w->cut[i][from];
	return n;
}

unsigned reachable_voters(const struct world *w, unsigned from)
{
	return reached_in(w, newest(w), from);
}
