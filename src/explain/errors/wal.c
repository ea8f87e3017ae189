/* Errors of the WAL, the Raft log and Raft snapshots. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "an old WAL file is still in use",
     .patterns = PATTERNS("failed to lock file<path>.wal", "purge.go<line>failed to lock file"),
     .cause = "etcd could not lock an old WAL file to delete it. Usually it holds the lock itself, "
	      "because it needs the file until the next Raft snapshot.",
     .fix = "No action is needed unless WAL files pile up. If they do, lower --snapshot-count.",
     .avoid = "Deleting WAL files.",
     .severity = SEVERITY_WARNING},
    {.title = "the WAL is corrupt",
     .patterns = PATTERNS("walpb: crc mismatch", "wal: crc mismatch",
			  "wal: slice bounds out of range", "wal: conflicting metadata found",
			  "{<^>|etcdmain<text>|etcdserver<text>|WAL<text>}proto: Record:",
			  "{read wal error|failed to read WAL}<text>proto: ",
			  "{wal error|WAL\"|read WAL}<text>unexpected block type",
			  "{ WAL|\"WAL|/wal}<text>proto: <text>illegal tag"),
     .unless = "prometheus|tsdb|in segment",
     .cause = "A WAL record is corrupt or out of sequence, usually after a power loss or storage "
	      "fault. etcd repairs only a torn last record. etcd 3.3.21 and 3.4.8 also report a "
	      "CRC mismatch wrongly after purging WAL files.",
     .commands = {CHECK_DATA_DIR, "etcd --version"},
     .fix = "On those two versions, upgrade. Otherwise check the disk, and " KEEP_FILES,
     .avoid = "Deleting WAL files: that loses acknowledged writes.",
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {30, 22}},
    {.title = "max entry size limit exceeded",
     .patterns = PATTERNS("{wal: |[wal] |<^>}max entry size limit exceeded",
			  "{wal: |[wal] |<^>}max entry size limit exceeded<file>, recBytes: <~>, "
			  "fileSize(<~>) - offset(<~>) - padBytes(<~>) = entryLimit("),
     .unless = "repaired wal",
     .cause = "A WAL record is longer than etcd accepts. Before 3.5.5, etcd rejects any record of "
	      "10 MiB or more, even a valid one. From 3.5.5 on, it rejects a record that passes "
	      "the end of its file, as when a full disk has truncated the file.",
     .commands = {CHECK_DATA_DIR, "df -h DATA_DIR"},
     .fix = "Copy the data directory. If the file is truncated, free disk space and start the "
	    "newest patch release, which repairs the last record. If etcd does not start or writes "
	    "time out, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {30, 22}},
    {.title = WAL_NOT_FOUND,
     .patterns =
	 PATTERNS("wal: file not found", "wal: snapshot not found", "wal: snapshot mismatch",
		  "sequence numbers <text>do not increase continuously"),
     .cause = "The WAL files do not fit the newest readable Raft snapshot. A .wal or .snap file is "
	      "missing or damaged, or they come from different times.",
     .commands = {CHECK_DATA_DIR, "ls -l DATA_DIR/member/wal DATA_DIR/member/snap"},
     .fix = "Check --wal-dir and the mounts, and put back files that were moved. If they are "
	    "lost, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {30}},
    {.title = "the WAL cannot be opened",
     .patterns = PATTERNS(
	 "failed to read WAL, cannot be repaired",
	 "failed to {open|create|repair} WAL{\"|:|,| |<$>}", "open wal error", "create wal error",
	 "read wal error", "WAL error (<reason>) cannot be repaired", "wal: could not repair",
	 "unexpected error while reading WAL", "failed to create a temporary WAL directory"),
     .cause =
	 "etcd could not use its WAL directory. This alone does not mean that the WAL is corrupt.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Fix the reason at the end of the line. Leave the data directory as it is.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL},
    {.title = "tocommit(<index>) is out of range",
     .patterns = PATTERNS("tocommit(<index>) is out of range{| [lastIndex}",
			  "state.commit <index> is out of range",
			  "Was the raft log corrupted, truncated, or lost"),
     .unless = OTHER_RAFT_USERS,
     .cause = "The member's log is shorter than the commit index that it was given. Usually its "
	      "data directory was emptied (lastIndex is then near 0) or replaced by an older copy; "
	      "or its disk lost acknowledged writes in a crash.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Check that the right volume is mounted. If the data is lost, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {12}},
    {.title = "a Raft snapshot file is unreadable",
     .patterns = PATTERNS("snap: crc mismatch", "snap: empty snapshot", "corrupted snapshot file",
			  "failed to read a snap file", "snap file is corrupt",
			  "renamed to a broken snap file", "failed to read empty snapshot",
			  "unexpected empty snapshot",
			  "failed to unmarshal {snappb|raftpb}.Snapshot", "snap: cannot read file"),
     .cause = "A Raft snapshot file cannot be read. etcd tries the previous one.",
     .commands = {CHECK_DATA_DIR},
     .fix = "If the member starts, check the disk. If it does not, the next error in the log says "
	    "why.",
     .severity = SEVERITY_WARNING},
    {.title = "the member cannot write its WAL or a Raft snapshot",
     .patterns = PATTERNS(
	 "failed to save <raft>hard state and entries", "failed to save Raft snapshot",
	 "failed to sync Raft snapshot", "raft save state and entries error",
	 "failed to save state and entries", "failed to write a snap file",
	 "failed to preallocate <space>WAL", "failed to rename the temporary WAL",
	 "failed to <verb> an initial WAL file", "create snapshot directory error",
	 "failed to allocate space when creating new wal",
	 "failed to fsync the parent data directory", "failed to release {Raft |}wal",
	 "etcdserver: {raft |}save snapshot error", "failed to raft save state and entries"),
     .cause = "A write to the data directory failed. A member stops rather than acknowledge what "
	      "it has not stored.",
     .fix = "Check the volume's free space, permissions and kernel messages, then start the member "
	    "again.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL},
    {.title = "the last WAL record was torn",
     .patterns = PATTERNS("wal: repairing", "repaired WAL error (",
			  "{\"|<^>|etcdserver/<file>}repaired WAL",
			  "wal/repair.go<line>\"repair{ing|ed}\""),
     .cause = "The member stopped in the middle of a WAL write. etcd cuts off the incomplete "
	      "record and keeps a .broken copy. That is safe, unless the file also lost entries "
	      "that the database has applied: then the member starts, but skips new writes.",
     .commands = {CHECK_DATA_DIR},
     .fix = "If writes succeed and `verify` finds no damage, you only need to find out why the "
	    "member stopped. Otherwise " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_WARNING},
    {.title = "the Raft log has a gap",
     .patterns = PATTERNS(
	 "unexpected committed entry index", "first index of committed entry[",
	 "unexpected leader snapshot from outdated index", "missing log entry [last:",
	 "applied(<~>) is out of range", "conflict with committed entry", "need non-empty snapshot",
	 "snapshot index [<~>] should > appliedi", "is out of range [committed(",
	 "is out of bound lastindex", "slice[<~>) out of bound [",
	 "entries[<~>) is unavailable from storage", "requested entry at index is unavailable",
	 "exceeds the last WAL entry index", "commit index is ahead of the last WAL entry",
	 "backend.ConsistentIndex (<~>) must be"),
     .unless = OTHER_RAFT_USERS,
     .cause = "The log, snapshot and applied index do not fit together. Files from different times "
	      "were mixed, writes were lost, or it is a bug. Other programs that use etcd's Raft "
	      "library print this too.",
     .commands = {CHECK_DATA_DIR},
     .fix = "For etcd, copy the data directory and restart once. If the panic returns, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL},
    {.title = "the Raft log was compacted past this index",
     .patterns = PATTERNS(
	 "requested index is {unavailable due to compaction|older than the existing snapshot}"),
     .cause = "The entry or snapshot is older than the newest Raft snapshot. This is not MVCC "
	      "compaction.",
     .fix = "A lagging follower gets a snapshot by itself. If the process panicked, keep its data "
	    "and report the stack trace.",
     .demos = {11}},
    {.title = "a Raft snapshot could not be applied",
     .patterns =
	 PATTERNS("\"failed to {recover from snapshot|open snapshot backend|restore mvcc "
		  "store|restore v2 store}\"",
		  "recovered store from snapshot error", "restore KV error",
		  "failed to rename database snapshot file", "failed to recover store from backend",
		  "database snapshot file path error", "rename snapshot file error",
		  "failed to recover v2store from snapshot"),
     .cause = "The member could not load a snapshot or the database that belongs to it.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Keep the data directory, verify it, and start the member again.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL},
    {.title = "the log has two pending membership changes",
     .patterns = PATTERNS("unexpected multiple uncommitted config entry"),
     .cause =
	 "Up to 3.3, a new leader panics if its log holds several uncommitted membership changes.",
     .fix = "Keep the data directory, and start the other members first.",
     .topic = TOPIC_RESCUE,
     .severity = SEVERITY_FATAL},
};

const struct error_table errors_wal = {rows, sizeof rows / sizeof *rows, CHECK_DATA_DIR};
