/* How database, WAL and Raft snapshots must fit together (etcd: etcdserver/bootstrap.go, wal/wal.go). */
#include "datadir/recovery/verify.h"

#include <inttypes.h>
#include <stdio.h>

#include "datadir/recovery/membership.h"
#include "datadir/recovery/wal_discarded.h"
#include "etcd/api/version.h"

/* A segment is named SEQUENCE-FIRSTINDEX.wal.  etcd reads from the last one that begins at or before
 * the snapshot. */
static void check_segment_names(struct source *s, uint64_t snapshot)
{
	uint64_t expected = 0, sequence, index;

	for (size_t i = 0; i < s->log.segments.n; i++) {
		const char *name = s->log.segments.v[i].name;
		if (sscanf(name, "%16" SCNx64 "-%16" SCNx64, &sequence, &index) != 2)
			continue;
		if (index > snapshot && !i)
			notes_damage(
			    &s->notes,
			    "%s: no valid .snap file covers the entries before this segment (wal: "
			    "file not found)",
			    name);
		else if (index > snapshot && sequence != expected)
			notes_damage(&s->notes, "%s: the segment before it is missing", name);
		expected = sequence + 1;
	}
}

static void check_log(struct source *s, uint64_t snapshot)
{
	const struct disk_log *l = &s->log;
	uint64_t reached = disk_log_continues_to(l, snapshot);

	check_segment_names(s, snapshot);
	if (!l->member || !l->state.term)
		notes_damage(&s->notes, "the WAL has no %s record",
			     l->member ? "hard state" : "metadata");
	if (reached < l->state.commit || (l->kept.n && reached < l->kept.v[l->kept.n - 1].index))
		notes_damage(&s->notes,
			     "entry %" PRIu64
			     " is neither in the WAL nor covered by a valid .snap file",
			     reached + 1);
	if (source_applied(s) > disk_log_last(l) && !s->backend.moves)
		notes_damage(&s->notes, "the WAL has lost entries that the database has applied: "
					"the member would skip new writes");
}

/* etcd moves the .snap.db file of its Raft snapshot over an older database, without a check. */
static void check_received(struct source *s, struct source *received, uint64_t snapshot)
{
	verify_source(received);
	if (received->notes.damage)
		notes_obstacle(&s->notes,
			       "%s is corrupt, and a start replaces the database with it: %.*s",
			       received->path, (int)strcspn(received->notes.text.p, "\n"),
			       received->notes.text.p);
	else if (source_applied(received) < snapshot)
		notes_obstacle(&s->notes,
			       "%s ends at entry %" PRIu64
			       ", before the Raft snapshot at entry %" PRIu64
			       " (database file does not match with snapshot)",
			       received->path, source_applied(received), snapshot);
}

static void check_database_age(struct source *s, uint64_t snapshot)
{
	if (source_applied(s) >= snapshot || s->backend.moves)
		return;
	for (size_t i = 0; i < s->received.n; i++)
		if (strtoull(s->received.v[i]->path, NULL, 16) == snapshot) {
			check_received(s, s->received.v[i], snapshot);
			return;
		}
	notes_obstacle(&s->notes,
		       "the database ends at entry %" PRIu64
		       ", before the Raft snapshot at entry %" PRIu64
		       " (failed to recover v3 backend from snapshot)",
		       source_applied(s), snapshot);
}

/* A restore by etcd 3.4 leaves the old lists of members in the database. */
void verify_not_removed(struct source *s, struct source *witness)
{
	uint64_t id = s->log.member;

	if (!id || s->is_removed || witness->log.cluster != s->log.cluster)
		return;
	struct membership recovered = membership_recover(witness);
	s->is_removed = !membership_find(&recovered, id) &&
			(membership_is_removed(&recovered, id) ||
			 membership_is_removed(&witness->backend.image.membership, id));
	if (s->is_removed)
		notes_add(&s->notes,
			  "member %" PRIx64 " has been permanently removed from the cluster, "
			  "according to %s",
			  id, witness == s ? "its own files" : witness->path);
}

static bool has_only_strangers(struct source *s)
{
	const struct membership *stored = &s->backend.image.membership;
	struct membership recovered = membership_recover(s);

	for (size_t i = 0; i < stored->n; i++)
		if (membership_find(&recovered, stored->members[i].id) ||
		    membership_is_removed(&recovered, stored->members[i].id))
			return false;
	return stored->n && recovered.n && source_applied(s) > recovered.n;
}

static void check_same_history(struct source *s, uint64_t snapshot)
{
	if (!source_has_other_term(s) && !has_only_strangers(s) &&
	    !(source_applied(s) < snapshot && source_log_lacks_last_put(s)))
		return;
	s->log.corrupt = true;
	notes_damage(&s->notes,
		     "the database and the WAL do not belong together: their members, or "
		     "the entries that the database has applied, differ");
}

static void check_directory(struct source *s)
{
	uint64_t snapshot = source_start_index(s);

	if (!source_has_log(s) && s->lacks_access)
		return; /* a note names what could not be read */
	if (!source_has_log(s)) {
		notes_damage(&s->notes,
			     "%s has no WAL. Do not start it: etcd would start as a new member, "
			     "serve the old "
			     "keys, and time out on writes. If the member uses "
			     "--wal-dir, pass the same --wal-dir=DIRECTORY to `etcdscope open`",
			     s->wal_directory ? s->wal_directory : "the directory");
		return;
	}
	check_log(s, snapshot);
	if (!s->has_database_file && !s->notes.damage && !snapshot)
		notes_add(&s->notes, "member/snap/db is missing: etcd rebuilds it from the WAL");
	check_database_age(s, snapshot);
	verify_not_removed(s, s);
	if (s->has_store)
		check_same_history(s, snapshot);
}

/* The files do not record the patch release, so data of 3.5 gets only the note. */
static void check_record_sizes(struct source *s)
{
	uint32_t version = source_cluster_version(s);

	if (!s->log.large_segment)
		return;
	s->exceeds_record_limit = version && version < ETCD_3_5;
	notes_add(&s->notes,
		  "%s has a record of 10 MiB or more: etcd before 3.5.5 does not start on it "
		  "(wal: max entry size limit exceeded)",
		  s->log.large_segment);
}

void verify_source(struct source *s)
{
	if (s->verified)
		return;
	s->verified = true;
	source_finish(s);
	if (s->has_store)
		verify_database(&s->backend);
	if (source_is_new(s))
		notes_obstacle(&s->notes, "the database is new and holds no data: etcd created it, "
					  "and exited before it had joined a cluster");
	else if (s->is_data_directory)
		check_directory(s);
	check_record_sizes(s);
	wal_discarded_settle(s);
	s->unchecked_keys = s->index.live_keys;
	if (s->has_store && source_has_log(s) && !source_has_lost_data(s) &&
	    source_applied(s) <= disk_log_last(&s->log))
		verify_keys(s);
}

static bool has_administrator(const struct auth *auth)
{
	for (size_t i = 0; i < auth->nusers; i++)
		if (auth_has_role(auth_user_at(auth, i), BYTES("root")))
			return true;
	return false;
}

void verify_usable(const struct store_image *image, struct buf *warnings)
{
	if (image->auth.enabled && !has_administrator(&image->auth))
		buf_puts(warnings,
			 "WARNING: authentication is on, but no user has the root role: after a "
			 "restore you are locked out. Instead, copy the plain keys to a new "
			 "cluster with "
			 "`etcdscope open SNAPSHOT undelete '' --prefix --rev=end`\n");
	if (image->alarms.n)
		buf_printf(
		    warnings,
		    "WARNING: alarm %s is raised: etcd rejects writes, also after a restore, "
		    "until `etcdctl alarm disarm`\n",
		    alarm_names[image->alarms.v[0].kind]);
}
