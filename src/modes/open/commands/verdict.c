#include "modes/open/commands/verdict.h"

#include "base/split.h"
#include "shell/output/report.h"

/* etcd cuts a torn last record off by itself. */
static bool needs_rescue(const struct source *s)
{
	return s->notes.damage > s->log.torn;
}

static bool lacks_only_wal(const struct source *s)
{
	return s->verified && s->is_data_directory && !source_has_log(s) && !s->lacks_access &&
	       s->notes.damage == 1;
}

/* The findings may only reflect files that we could not see. */
static bool is_incomplete(const struct source *s)
{
	return s->lacks_access || lacks_only_wal(s);
}

bool verdict_is_damaged(const struct source *s)
{
	return s->notes.damage && !lacks_only_wal(s);
}

const char *verdict_summary(const struct source *s)
{
	if (!s->notes.damage)
		return "no damage found";
	return is_incomplete(s) ? "INCOMPLETE" : "DAMAGED";
}

static const char *result_name(const struct source *s)
{
	if (!s->notes.damage)
		return "ok";
	return is_incomplete(s) ? "incomplete" : "damaged";
}

static void put_checks(struct buf *out, const struct source *s)
{
	if (s->has_database_file)
		buf_puts(out, "meta pages, page tree, key order, freelist (if stored)\nbuckets, "
			      "revisions, members, leases, users, versions\n");
	if (s->backend.digest)
		buf_puts(out, "SHA-256\n");
	if (source_has_log(s))
		buf_puts(out, "WAL records and checksums, commit index\n");
	if (source_has_log(s) && s->is_data_directory)
		buf_puts(out, "WAL file names, missing entries, .snap files, applied index\n");
}

static const char *will_start(const struct source *s)
{
	if (lacks_only_wal(s))
		return "not safely, unless its WAL is elsewhere";
	if (is_incomplete(s))
		return "unknown: files are missing or unreadable";
	if (needs_rescue(s))
		return "not safely: etcd may reject it, or serve wrong data";
	if (!source_has_log(s))
		return "after a restore";
	if (!s->is_data_directory)
		return "unknown: open the whole data directory";
	return "yes; flags, file permissions and peers were not checked";
}

static const char *will_restore(const struct source *s)
{
	if (is_incomplete(s))
		return "unknown: files are missing or unreadable";
	if (source_has_log(s))
		return "from the file that `snapshot save NEW.db` writes";
	if (s->backend.digest == DIGEST_WRONG)
		return "no: etcdutl rejects its SHA-256";
	if (needs_rescue(s))
		return "not safely: etcdutl may reject it, or copy the corruption";
	if (s->backend.digest)
		return s->is_packed ? "yes, after unpacking" : "yes";
	return s->is_packed
		   ? "only unpacked and with --skip-hash-check, or after `snapshot save NEW.db`"
		   : "only with --skip-hash-check, or after `snapshot save NEW.db`";
}

static const char restart_warning[] =
    "   kubelet or systemd restarts a member that is only killed. With\n"
    "   kubeadm, move etcd.yaml out of /etc/kubernetes/manifests. With\n"
    "   systemd, stop the unit.\n";

/* With its old --initial-cluster-state the member would take its removed ID again, and exit. */
void verdict_put_replacement(struct buf *out)
{
	buf_puts(out, "1. Stop the faulty member, and keep a copy of its data directory.\n");
	buf_puts(out, restart_warning);
	buf_puts(out, "2. If the other members are a healthy majority, remove the faulty\n"
		      "   member and add it again. A is the URL of a healthy member:\n"
		      "     `etcdctl --endpoints=A member list` shows the ID\n"
		      "     `etcdctl --endpoints=A member remove ID`\n"
		      "     `etcdctl --endpoints=A member add NAME --peer-urls=PEER_URL`\n"
		      "   If a command fails with \"unhealthy cluster\", retry after 5 s.\n"
		      "   Start the member with the values that `member add` prints in\n"
		      "   place of the old ones, and with a new, empty data directory.\n"
		      "   If it has a --wal-dir, that directory must be empty too.\n");
}

static void put_next_steps(struct buf *out, const struct source *s)
{
	bool is_member = source_has_log(s) || s->is_data_directory;

	if (!needs_rescue(s))
		return;
	if (is_incomplete(s))
		buf_puts(out, "Check file permissions, mounts and --wal-dir, then verify again.\n"
			      "Only if files are really lost, follow these steps:\n");
	if (is_member)
		verdict_put_replacement(out);
	else
		buf_puts(out,
			 "1. Keep this file.\n"
			 "2. Prefer a healthy member's snapshot, or a backup that verifies.\n");
	buf_puts(out, "3. Otherwise `snapshot save NEW.db` rescues what can be read. Give\n"
		      "   NEW.db to `etcdutl snapshot restore` (3.4: etcdctl) with a new\n"
		      "   --data-dir and the member's --name,\n"
		      "   --initial-cluster=NAME=PEER_URL and\n"
		      "   --initial-advertise-peer-urls. For Kubernetes add\n"
		      "   --bump-revision=1000000000 --mark-compacted (since 3.4.28 and\n"
		      "   3.5.10). Make etcd's user the owner of the new directory.\n"
		      "   The restore creates a new cluster. Before you start it, stop all\n"
		      "   old members");
	buf_puts(out, is_member ? " as in step 1.\n" : ".\n");
	buf_puts(out, is_member ? "" : restart_warning);
}

static void put_section(struct buf *out, const char *name, const char *text, bool json)
{
	struct bytes rest = bytes_of(text), line;

	if (json)
		report_text(out, name, text);
	for (; !json && bytes_split(&rest, '\n', &line); name = "")
		buf_printf(out, "%-11s%.*s\n", name, (int)line.n, line.p);
}

void verdict_put(struct buf *out, const struct source *s, bool json)
{
	struct buf checks = {0}, steps = {0};

	if (json)
		report_text(out, "result", result_name(s));
	put_checks(&checks, s);
	put_next_steps(&steps, s);
	put_section(out, "checked", buf_str(&checks), json);
	put_section(out, "starts", will_start(s), json);
	put_section(out, "restores", will_restore(s), json);
	put_section(out, "next", buf_str(&steps), json);
	buf_free(&checks);
	buf_free(&steps);
}
