/* Errors of saving and restoring snapshots. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.patterns = PATTERNS("snapshot missing hash but --skip-hash-check=false"),
     .cause = "The file has no trailing checksum. It was copied from member/snap/db, or it is "
	      "truncated or compressed.",
     .commands = {"etcdscope open FILE verify"},
     .fix = "Unpack a compressed file, or use one from a finished `snapshot save`. For an intact "
	    "copy of a stopped member's database, add --skip-hash-check. Retry with a new "
	    "--data-dir: the failed restore has created this one.",
     .avoid = "Skipping the check for a file that may be truncated.",
     .demos = {22}},
    {.title = "the snapshot file is corrupt",
     .patterns = PATTERNS("expected sha256 [<bytes>], got [<bytes>]",
			  "snapshot file integrity check failed"),
     .cause = "The snapshot fails its checksum or page check. It was corrupted in storage or "
	      "transfer, came from a corrupt member, or was changed by a tool. Some old versions "
	      "of `snapshot status` open the file for writing.",
     .commands = {"etcdscope open FILE verify"},
     .fix = "Use another backup, or keep this file and write its readable data to a new file with "
	    "`etcdscope open FILE snapshot save rescued.db`.",
     .demos = {22}},
    {.patterns = PATTERNS("seek <file>: invalid argument"),
     .cause = "If this comes from `snapshot restore`, the file is shorter than a snapshot's "
	      "checksum. It is probably empty, or a directory.",
     .fix = "Check the path, the file's size, and the job that made the backup.",
     .is_universal = true,
     .demos = {22}},
    {.patterns = PATTERNS("sha256 checksum not found [bytes:"),
     .cause = "The snapshot download ended early.",
     .fix = "Save the snapshot again, directly from a member. Check that member's log.",
     .demos = {22}},
    {.patterns = PATTERNS("data-dir \"<directory>\" exists",
			  "data-dir \"<directory>\" not empty or could not be read",
			  "wal-dir \"<directory>\" exists"),
     .cause = "`snapshot restore` needs a new data directory. A failed restore may already have "
	      "created it.",
     .fix = "Give --data-dir a path that does not exist yet. On a mounted volume, use a "
	    "subdirectory. Then start etcd with that path.",
     .avoid = "Deleting the old directory before the restored member works.",
     .demos = {22}},
    {.patterns = PATTERNS("snapshot must be requested to one selected node, not multiple"),
     .cause = "A snapshot is a copy of one member, and several endpoints were given.",
     .fix = "Give --endpoints one up-to-date member.",
     .demos = {22}},
    {.title = "the tool cannot load keys with leases",
     .patterns = PATTERNS("no lessor to {attach|detach} lease"),
     .cause = "`snapshot restore` of etcdctl 3.0, and `etcdutl hashkv` of some recent releases, "
	      "panic on a key that has a lease. The file is not at fault.",
     .fix = "Restore with a newer etcdctl. For a hash, run `etcdctl endpoint hashkv` on a running "
	    "member.",
     .severity = SEVERITY_FATAL},
    {.title = "the snapshot download failed",
     .patterns =
	 PATTERNS("failed to receive from snapshot stream", "could not {open|rename} <file>.part"),
     .cause = "The member rejected or broke off the stream, or the temporary .part file could not "
	      "be written or renamed. The backup is not finished.",
     .fix = "Check the target directory and the member, then save the snapshot again.",
     .rank = RANK_WRAPPER},
    {.title = "a revision bump needs both flags",
     .patterns = PATTERNS("--mark-compacted required if"),
     .cause = "--bump-revision and --mark-compacted (since 3.5.10) work only together.",
     .fix = "Give both."},
    {.title = "the file to inspect may be empty",
     .patterns = PATTERNS("Error: write <file>: bad file descriptor"),
     .cause = "`snapshot status` reports this for an empty file, which bbolt tries to initialise.",
     .fix = "Check the file's size, and the job that made the backup."},
    {.title = "`etcdctl backup` leaves out v3 data",
     .patterns = PATTERNS("ignoring v3 raft entry", "ignoring EntryConfChange raft entry"),
     .cause = "The v2 backup command drops membership changes and, by default, the v3 keys.",
     .fix = "Back up v3 data with `ETCDCTL_API=3 etcdctl snapshot save NEW_FILE`.",
     .severity = SEVERITY_WARNING},
};

const struct error_table errors_backup = {rows, sizeof rows / sizeof *rows,
					  "etcdscope open FILE verify"};
