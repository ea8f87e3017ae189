#include "modes/open/commands/verdict.h"

#include <inttypes.h>

#include "base/split.h"
#include "explain/topic.h"
#include "shell/output/report.h"

/* etcd cuts a torn last record off by itself. */
static bool needs_rescue(const struct source *s)
{
	return s->notes.damage > s->log.torn;
}

static bool lacks_only_wal(const struct source *s)
{
	return s->verified && (s->is_data_directory || source_is_new(s)) && !source_has_log(s) &&
	       !s->lacks_access && s->notes.damage == 1;
}

/* The findings may only reflect files that we could not see. */
static bool is_incomplete(const struct source *s)
{
	return s->lacks_access || lacks_only_wal(s);
}

static bool is_only_removed(const struct source *s)
{
	return s->is_removed && !needs_rescue(s);
}

bool verdict_is_ok(const struct source *s)
{
	return !s->notes.damage && !s->is_removed && !s->exceeds_record_limit;
}

bool verdict_is_damaged(const struct source *s)
{
	return !verdict_is_ok(s) && !lacks_only_wal(s);
}

const char *verdict_summary(const struct source *s)
{
	if (verdict_is_ok(s))
		return "no damage found";
	if (is_only_removed(s))
		return "REMOVED from its cluster, but its data is whole";
	return is_incomplete(s) ? "INCOMPLETE" : "DAMAGED";
}

static const char *result_name(const struct source *s)
{
	if (verdict_is_ok(s))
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
		buf_puts(out, "WAL file names, missing entries, .snap files, applied index\n"
			      "the member's removal, the database's cluster\n");
	if (s->has_database_file && source_has_log(s) && s->unchecked_keys < s->index.live_keys)
		buf_puts(out, "keys and values against the WAL\n");
}

/* Scripts compare the JSON values of `starts` and `restores`, so those keep their first words. */
static const char *will_start(const struct source *s, bool json)
{
	if (source_is_new(s))
		return "only as a new member";
	if (lacks_only_wal(s))
		return "not safely, unless its WAL is elsewhere";
	if (is_incomplete(s))
		return "unknown: files are missing or unreadable";
	if (needs_rescue(s))
		return "not safely: etcd may reject it, or serve wrong data";
	if (s->exceeds_record_limit)
		return "not safely: etcd before 3.5.5 cannot read its WAL";
	if (s->is_removed)
		return "not safely: etcd stops if its log or a peer tells it of the removal";
	if (!source_has_log(s))
		return "after a restore";
	if (!s->is_data_directory)
		return "unknown: open the whole data directory";
	if (source_is_too_new(s))
		return "unknown: the files are from a later etcd than 3.7";
	if (json)
		return "yes; flags, file permissions and peers were not checked";
	return "no obstacle in these files; not checked: flags, permissions,\n"
	       "etcd's version, and what the other members have recorded";
}

static const char *will_restore(const struct source *s, bool json)
{
	if (source_is_new(s))
		return "no: there is no data";
	if (is_incomplete(s))
		return "unknown: files are missing or unreadable";
	if (source_has_log(s) && needs_rescue(s) && !json)
		return "perhaps in part, from the file that `snapshot save NEW.db` writes";
	if (source_has_log(s))
		return "from the file that `snapshot save NEW.db` writes";
	if (s->backend.digest == DIGEST_WRONG)
		return "no: etcdutl rejects its SHA-256";
	if (needs_rescue(s))
		return "not safely: etcdutl may reject it, or copy the corruption";
	if (source_is_too_new(s))
		return "unknown: the file is from a later etcd than 3.7";
	if (s->backend.digest)
		return s->is_packed ? "yes, after unpacking" : "yes";
	return s->is_packed
		   ? "only unpacked and with --skip-hash-check, or after `snapshot save NEW.db`"
		   : "only with --skip-hash-check, or after `snapshot save NEW.db`";
}

static void put_next_steps(struct buf *out, const struct source *s)
{
	if (!needs_rescue(s) && !s->is_removed && !s->exceeds_record_limit)
		return;
	if (is_only_removed(s))
		buf_puts(out, "--force-new-cluster removes all other members, even newer ones.\n");
	if (source_is_new(s)) {
		buf_puts(out, "If you expected data, check --data-dir and its mount.\n"
			      "To see why etcd exited: `etcdscope why LOG`\n");
		return;
	}
	if (s->backend.is_mangled) {
		buf_puts(out, "Undo the conversion, and verify the result:\n"
			      "  `(set -C; perl -pe 's/\\r$//' FILE >NEW.db)`\n");
		return;
	}
	if (is_incomplete(s))
		buf_puts(out, "Check file permissions, mounts and --wal-dir, then verify again.\n"
			      "Only if files are really lost, continue as follows.\n");
	if (s->is_data_directory || (source_has_log(s) && !s->has_store))
		buf_printf(out,
			   "Keep the files: they may have writes that no other copy has.\n"
			   "`compare` checks them against other members and backups.\n"
			   "If one member is lost, read `etcdscope why %s`\n"
			   "If a majority is lost, read `etcdscope why %s`\n",
			   topic_name(TOPIC_REPLACE), topic_name(TOPIC_RESCUE));
	else
		buf_printf(out,
			   "Keep this file. `snapshot save NEW.db` rescues what can be read,\n"
			   "and `compare` checks it against members and other backups.\n"
			   "Before a restore, read `etcdscope why %s`\n",
			   topic_name(TOPIC_RESTORE));
}

static void put_contents(struct buf *out, const struct source *s, bool json)
{
	if (json) {
		report_int(out, "keys", s->index.live_keys);
		report_int(out, "revision", s->index.revision);
	} else {
		buf_printf(out, "database   %" PRId64 " key%s, revision %" PRId64 "\n",
			   s->index.live_keys, s->index.live_keys == 1 ? "" : "s",
			   s->index.revision);
	}
}

static void put_unchecked(struct buf *out, const struct source *s, bool json)
{
	if (json)
		report_int(out, "unchecked_keys", s->unchecked_keys);
	else if (s->unchecked_keys)
		buf_printf(out,
			   "unchecked  names and values of %" PRId64
			   " key%s: the database has no checksums\n",
			   s->unchecked_keys, s->unchecked_keys == 1 ? "" : "s");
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
	scoped(buf) checks = {0}, steps = {0};

	if (json)
		report_text(out, "result", result_name(s));
	if (s->has_store)
		put_contents(out, s, json);
	put_checks(&checks, s);
	put_next_steps(&steps, s);
	put_section(out, "checked", buf_str(&checks), json);
	put_unchecked(out, s, json);
	put_section(out, "starts", will_start(s, json), json);
	put_section(out, "restores", will_restore(s, json), json);
	put_section(out, "next", buf_str(&steps), json);
}
