#include "modes/connect/commands/confirm.h"

#include <inttypes.h>
#include <unistd.h>

#include "base/go/number.h"
#include "base/plural.h"
#include "base/text.h"

enum { COUNT_TIMEOUT_MS = 5000 };

bool confirm_is_needed(const struct dry_run *d)
{
	return (d->deletes.n || d->last.kind == REQ_LEASE_REVOKE || d->needed == ACCESS_ADMIN) &&
	       isatty(STDIN_FILENO);
}

bool confirm_is_outdated(int64_t announced, int64_t keys)
{
	return keys > announced || (keys < 0 && announced >= 0);
}

/* ---- keys ---- */

static int64_t describe_deletes(struct buf *out, struct remote *r, const struct dry_run *d,
				bool (*wait)(void *arg), void *arg)
{
	int64_t total = 0;

	for (size_t i = 0; i < d->deletes.n; i++) {
		struct request request = {.kind = REQ_RANGE,
					  .range = {.range = d->deletes.v[i], .count_only = true}};
		const struct response *response =
		    remote_request(r, &request, COUNT_TIMEOUT_MS, wait, arg);
		if (response->error || response->range.count < 0 ||
		    response->range.count > INT64_MAX - total) {
			buf_puts(out, "This deletes a range whose keys could not be counted.");
			return -1;
		}
		total += response->range.count;
	}
	buf_printf(out, "This deletes a range of %" PRId64 " key%s.", total, plural(total));
	return total;
}

static int64_t describe_revoke(struct buf *out, struct remote *r, int64_t lease,
			       bool (*wait)(void *arg), void *arg)
{
	struct request request = {.kind = REQ_LEASE_TIME_TO_LIVE,
				  .time_to_live = {.id = lease, .keys = true}};
	const struct response *response = remote_request(r, &request, COUNT_TIMEOUT_MS, wait, arg);
	int64_t keys = response->error ? -1 : (int64_t)response->time_to_live.nkeys;

	buf_printf(out, "This ends lease %016" PRIx64 " and deletes ", (uint64_t)lease);
	if (keys < 0)
		buf_puts(out, "its keys, which could not be counted.");
	else
		buf_printf(out, "its %" PRId64 " key%s.", keys, plural(keys));
	return keys;
}

/* ---- the cluster ---- */

static void describe_compaction(struct buf *out, const struct remote *r, int64_t revision)
{
	buf_printf(out, "This discards the history before revision %" PRId64, revision);
	if (remote_revision(r))
		buf_printf(out, " (the current one is %" PRId64 ")", remote_revision(r));
	buf_puts(out, ", and cancels watchers that are behind it.");
}

static void put_member(struct buf *out, const struct remote_member *m)
{
	if (m->name && *m->name)
		text_safe(out, bytes_of(m->name), false);
	else if (m->channel)
		buf_puts(out, url_authority(&m->channel->dialer.url));
	else
		buf_puts(out, "an unstarted member");
}

static void describe_defrag(struct buf *out, const struct remote *r, member_set members)
{
	const char *separator = " ";

	buf_puts(out, "This blocks reads and writes while the file is rewritten, on");
	for (unsigned i = 0; i < r->nmembers; i++) {
		if (!(members >> i & 1))
			continue;
		buf_puts(out, separator);
		put_member(out, &r->members[i]);
		if (r->members[i].status) {
			buf_puts(out, " (");
			print_size(out, r->members[i].status->db_size);
			buf_putc(out, ')');
		}
		separator = ", then ";
	}
	buf_putc(out, '.');
}

static void describe_removal(struct buf *out, const struct remote *r, uint64_t id)
{
	unsigned voters = 0, responding = 0, not_dialed = 0;

	buf_printf(out, "This removes member %" PRIx64, id);
	for (const struct remote_member *m = r->members; m < r->members + r->nmembers; m++) {
		if (m->listed && m->id == id) {
			buf_puts(out, " (");
			put_member(out, m);
			buf_putc(out, ')');
		} else if (m->listed && !m->is_learner) {
			voters++;
			responding += remote_is_responsive(r, m);
			not_dialed += !m->channel;
		}
	}
	buf_printf(out, " permanently. The quorum is then %u of %u; responding: %u", voters / 2 + 1,
		   voters, responding);
	if (not_dialed)
		buf_printf(out, ", not dialed: %u", not_dialed);
	buf_putc(out, '.');
}

static const char *consequence_of(enum request_kind kind)
{
	switch (kind) {
	case REQ_MEMBER_PROMOTE:
		return "This makes the learner a voter, which may raise the quorum.";
	case REQ_MOVE_LEADER:
		return "This changes the leader; writes in flight may fail.";
	case REQ_ALARM_DEACTIVATE:
		return "This clears all alarms, whether or not their cause remains.";
	case REQ_AUTH_ENABLE:
		return "This locks out every client that does not log in.";
	case REQ_AUTH_DISABLE:
		return "This lets every client read and change everything.";
	case REQ_USER_DELETE:
		return "This deletes the user and locks out its clients.";
	case REQ_USER_PASSWD:
		return "This locks out the clients that have the old password.";
	case REQ_USER_REVOKE_ROLE:
		return "This takes the role's permissions from the user.";
	case REQ_ROLE_DELETE:
	case REQ_ROLE_REVOKE_PERMISSION:
		return "This takes permissions from every user who has the role.";
	default:
		return "This changes the real cluster.";
	}
}

int64_t confirm_describe(struct buf *out, struct remote *r, const struct command_line *l,
			 bool (*wait)(void *arg), void *arg)
{
	struct dry_run d = {.heap = r->heap, .remote = r};
	scoped(buf) ignored = {0};
	int64_t keys = 0;

	dry_run_check(&d, l, ACCESS_ADMIN, &ignored);
	if (d.deletes.n)
		keys = describe_deletes(out, r, &d, wait, arg);
	else if (d.last.kind == REQ_LEASE_REVOKE)
		keys = describe_revoke(out, r, d.last.revoke.id, wait, arg);
	else if (d.last.kind == REQ_COMPACTION)
		describe_compaction(out, r, d.last.compaction.revision);
	else if (d.last.kind == REQ_DEFRAGMENT)
		describe_defrag(out, r, d.members);
	else if (d.last.kind == REQ_MEMBER_REMOVE)
		describe_removal(out, r, d.last.member.id);
	else
		buf_puts(out, consequence_of(d.last.kind));
	vec_free(&d.deletes);
	return keys;
}
