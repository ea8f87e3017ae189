/* What a replay shows about a command, a lock or a watcher. */
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "commands/etcdctl/rows.h"
#include "whatif_claims.h"

static const char *output_of_client(const struct replay_client *c)
{
	return c->output.n ? c->output.p : "";
}

bool finding_printed(const struct replay_client *c, const char *text)
{
	return strstr(output_of_client(c), text) != NULL;
}

/* --- reads */

/* The version of "k" that a get has printed first.  If it printed none, the newest in which the key does not exist. */
static size_t printed_version(const struct replay *r, const struct replay_client *c)
{
	const char *output = output_of_client(c);
	const char *value = bytes_starts(bytes_of(output), BYTES("k\n")) ? output + 2 : "";
	size_t i = r->newest_version;

	while (!bytes_is((struct bytes){value, strcspn(value, "\n")}, r->versions[i].value))
		assert_true(i-- > 0);
	return i;
}

static void put_keys(struct buf *out, const struct replay *r, const struct replay_client *c)
{
	enum { LONG_VALUE = 12 };
	const struct replay_version *v = &r->versions[printed_version(r, c)];
	size_t lines = 0;

	for (size_t i = 0; i < c->output.n; i++)
		lines += c->output.p[i] == '\n';
	if (!lines)
		buf_puts(out, "no key");
	else if (lines > 2)
		buf_printf(out, "%zu keys", lines / 2);
	else if (strlen(v->value) > LONG_VALUE)
		buf_printf(out, "%.6s... of rev %" PRId64, v->value, v->revision);
	else
		buf_puts(out, v->value);
}

void finding_put_read(struct buf *out, const struct replay *r, const struct replay_client *c)
{
	const char *ttl = strstr(output_of_client(c), "remaining(");

	if (c->row == &cmd_get)
		put_keys(out, r, c);
	else if (ttl)
		buf_printf(out, "%ld s left", strtol(ttl + strlen("remaining("), NULL, 10));
	else if (finding_printed(c, "already expired"))
		buf_puts(out, "no lease");
	else if (finding_printed(c, "FAILURE"))
		buf_puts(out, "FAILURE");
}

/* --- locks */

/* A winner prints its key, or runs a command that prints something. */
struct bytes finding_lock(const struct replay_client *c)
{
	bool has_won = c->output.n && !bytes_starts(buf_bytes(&c->output), BYTES("Error: "));

	return (struct bytes){c->key, has_won ? strcspn(c->key, "/") : 0};
}

bool finding_holds(const struct replay *r, const struct replay_client *c)
{
	const struct mvcc *store = &replay_newest(r->sh->w)->store;
	struct bytes prefix = {finding_lock(c).p, finding_lock(c).n + 1};

	for (uint64_t i = 0; prefix.n > 1 && !c->end.event && i < mvcc_row_count(store); i++) {
		struct bytes key = row_key(mvcc_row(store, i));

		if (bytes_starts(key, prefix) && mvcc_get(store, key, 0))
			return bytes_is(key, c->key);
	}
	return false;
}

size_t finding_other_holders(const struct replay *r)
{
	size_t n = 0;

	for (size_t i = 0; i <= r->set_up_commands; i++)
		n += finding_holds(r, &r->clients[i]);
	return n;
}

const struct replay_client *finding_client(const struct replay *r, const char *name)
{
	size_t i = 0;

	while (strcmp(r->clients[i].name, name) != 0)
		assert_true(++i < REPLAY_COMMANDS);
	return &r->clients[i];
}

/* --- commands */

/* `lease keep-alive` exits with status 0 when its lease is gone. */
static uint32_t response_findings(const struct replay *r, const struct replay_client *c)
{
	if (!c->end.event)
		return RUNNING;
	if (c->exit_status || finding_printed(c, "Error: ") ||
	    finding_printed(c, "expired or revoked"))
		return FAILED;
	bool is_stale = c->row == &cmd_get && printed_version(r, c) < c->begin_version;

	return SUCCEEDED | (is_stale ? STALE : 0) |
	       (finding_printed(c, "FAILURE") ? COMPARED_FALSE : 0);
}

static bool is_stored(const struct replay *r, const struct replay_client *c)
{
	const struct member *m = replay_newest(r->sh->w);
	const struct entry *e = server_entry(m, c->write.index);

	return c->write.has_changed && m->applied >= c->write.index &&
	       (!e || e->term == c->write.term);
}

/* Terms never decrease along a log, so no entry is committed after one of a later term. */
static bool can_be_committed(const struct world *w, const struct replay_client *c)
{
	const struct member *newest = replay_newest(w);

	for (unsigned i = 0; i < w->nmembers; i++) {
		const struct entry *e = replay_find_entry(w->members[i], c);

		if (e && e->index > newest->applied && e->term >= newest->applied_term)
			return true;
	}
	return false;
}

static uint32_t command_findings(const struct replay *r, const struct replay *baseline,
				 size_t index)
{
	const struct replay_client *c = replay_own(r, index);
	uint32_t found = response_findings(r, c) | (is_stored(r, c) ? STORED : UNSTORED);
	bool had_nothing_to_do = found & SUCCEEDED && c->write.index && !c->write.has_changed;
	bool was_due = c->write.has_changed || is_stored(baseline, replay_own(baseline, index));

	if (found & UNSTORED && was_due && !had_nothing_to_do)
		found |= LOST;
	if (c->write.index)
		found |= COMMITTED;
	else if (can_be_committed(r->sh->w, c))
		found |= PENDING;
	if (finding_holds(r, c))
		found |= HOLDS;
	else if (c->key[0] && finding_printed(c, c->key))
		found |= LOST_LOCK;
	return found;
}

uint32_t findings_of(const struct replay *r, const struct replay *baseline)
{
	return command_findings(r, baseline, WHATIF_FIRST) |
	       (r->own[WHATIF_SECOND] ? SECOND(command_findings(r, baseline, WHATIF_SECOND)) : 0);
}

/* --- watchers */

enum watcher_finding finding_of_watcher(const struct replay *r, uint64_t watcher)
{
	size_t next = r->start_version + 1;
	bool has_gap = false;
	char prefix[REPLAY_IDS];

	while (next <= r->newest_version &&
	       r->versions[next].revision < world_watch(r->sh->w, (uint32_t)watcher)->asked_rev)
		next++;
	snprintf(prefix, sizeof prefix, "w%u: ", (unsigned)watcher);
	for (const char *at = r->output.p; at && (at = strstr(at, prefix)); at++) {
		char line[REPLAY_TEXT];

		snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
		if (strstr(line, "canceled"))
			return GOT_CANCELED;
		const char *mod = strstr(line, "mod ");
		int64_t revision = mod ? strtol(mod + strlen("mod "), NULL, 10) : 0;

		if (mod && revision <= r->start_seen[watcher])
			return GOT_MORE;
		if (revision <= r->versions[r->start_version].revision)
			continue;
		for (; next <= r->newest_version && r->versions[next].revision < revision; next++)
			has_gap = true;
		if (next > r->newest_version || r->versions[next++].revision != revision)
			return GOT_MORE;
	}
	if (has_gap)
		return GOT_GAP;
	return next > r->newest_version ? GOT_ALL : GOT_FIRST_ONES;
}
