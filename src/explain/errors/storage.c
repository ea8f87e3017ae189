/* Errors of the database, the WAL and backups. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "the database file is corrupt",
     .patterns = PATTERNS(
	 "freepages: failed to get all reachable pages",
	 "Page expected to be: <page>, but self identifies as", "invalid freelist page",
	 "panic: invalid page type", "unreachable unfreed", "{<^>|\"|(}invalid page type: <~>: ",
	 "panic: pgid (<page>) above high water mark", "cannot free page 0 or 1",
	 "page <~>: {multiple references|out of bounds: |reachable freed|already freed}",
	 "page <~>: invalid type: {unknown|meta|freelist}", "pgid (<~>) above high water mark",
	 "invalid meta pages", "misplaced bucket header", "unexpected bucket header flag",
	 "inline bucket non-zero page", "{put|read|write}: zero-length {old|new|inode} key",
	 "invalid page allocation", "has unexpected type/flags", "page <~> already freed",
	 "panic: circular dependency occurred{<$>| [recovered]}"),
     .cause = "A bbolt database has inconsistent pages: after a power loss or storage fault, "
	      "because it was copied while in use, or through a bug. Other programs, such as "
	      "containerd, use bbolt too; the stack trace shows whose file it is.",
     .commands = {CHECK_DATA_DIR, "dmesg  # disk errors"},
     .fix =
	 "If the file is etcd's and `verify` confirms the damage, check the disk, and " KEEP_FILES
	 " For a backup, `verify` says how to rescue its data.",
     .avoid = "Deleting single files of the data directory.",
     .topic = TOPIC_REPLACE,
     .rank = RANK_ROOT_CAUSE,
     .severity = SEVERITY_FATAL,
     .demos = {12, 22}},
    {.title = "the file is not a valid database",
     .patterns = PATTERNS(
	 "open database<path>invalid database{\"|)|<$>}",
	 "open database<path>checksum error{\"|)|<$>}", "open database<path>file size too small",
	 "open database<path>version mismatch{\"|)|<$>}", "Error: invalid database<$>",
	 "Error: {file size too small|checksum error}<$>"),
     .unless = "database name|database type|database url|database driver|sql",
     .cause = "The file is truncated, has corrupt meta pages, or is not a bbolt database.",
     .commands = {CHECK_DATA_DIR},
     .fix = "If it is a backup, check that it is complete and not compressed. If it is a member's "
	    "database, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {22}},
    {.patterns = PATTERNS("failed to open database", "cannot open database at"),
     .unless = "sql|leveldb|rocksdb|postgres",
     .cause = "A database file could not be opened. In etcd, that file is member/snap/db or a "
	      "snapshot. This alone does not mean that the file is corrupt.",
     .commands = {"ls -l DATA_DIR/member/snap", CHECK_DATA_DIR},
     .fix = "Fix the reason in this line or the one before. Leave the data directory as it is.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL},
    {.title = "NOSPACE alarm",
     .patterns = PATTERNS("alarm NOSPACE raised by peer", "exceeded backend quota",
			  "\"alarm\":\"NOSPACE\"", "Active Alarm(s): NOSPACE", "alarm:NOSPACE",
			  "ALARM NOSPACE", "alarm activated: NOSPACE"),
     .unless = "disarmed",
     .cause = "A member's database reached its quota. The whole cluster rejects puts and lease "
	      "grants until the alarm is disarmed.",
     .commands = {"etcdctl alarm list", CHECK_STATUS "  # DB SIZE"},
     .fix =
	 "Reclaim space. Then find the client that writes so much, or raise --quota-backend-bytes. "
	 "The alarm stays until it is disarmed, even with a higher quota.",
     .avoid = "Only disarming the alarm: it returns at the next write.",
     .topic = TOPIC_RECLAIM,
     .demos = {10, 28}},
    {.title = "an alert reports a large or growing database",
     .patterns = PATTERNS("etcdDatabaseQuotaLowSpace", "etcdBackendQuotaLowSpace",
			  "etcdExcessiveDatabaseGrowth"),
     .cause = "The database is near its quota, or will reach it soon at its recent rate of growth. "
	      "At the quota, etcd rejects writes.",
     .commands = {CHECK_STATUS "  # DB SIZE", "etcdscope open DATA_DIR show numbers"},
     .fix = "Find what fills it, and check that compaction runs.",
     .topic = TOPIC_RECLAIM,
     .severity = SEVERITY_WARNING,
     .demos = {10}},
    {.patterns = PATTERNS("etcdDatabaseHighFragmentationRatio",
			  "database size in use <on instance>of the actual allocated disk space"),
     .cause = "More than half of the database file is free pages. etcd reuses them, but they count "
	      "towards the quota.",
     .fix = "If the file is large, run `etcdctl defrag` on one member at a time. Each member "
	    "blocks during its defragmentation, and needs disk space for a copy of the database.",
     .severity = SEVERITY_WARNING,
     .demos = {10}},
    {.patterns = PATTERNS(
	 "failed to recover v3 backend from snapshot", "failed to find database snapshot file",
	 "failed to find [SNAPSHOT-INDEX].snap.db", "recovering backend from snapshot error",
	 "snap: snapshot file doesn't exist",
	 "database file <path>{of the backend is missing|does not match with snapshot}"),
     .cause = "The database is missing or older than the newest Raft snapshot. Possible causes are "
	      "a power loss, a partial copy of the data directory, an upgrade without v3 data, or "
	      "a bug in early 3.5 releases.",
     .commands = {CHECK_DATA_DIR},
     .fix = "If it began with an upgrade from v2 data, copy the data directory, start the old "
	    "version and write one v3 key first. Otherwise " KEEP_FILES,
     .avoid = "Deleting the .snap files: that loses writes.",
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL,
     .demos = {11, 22}},
    {.patterns =
	 PATTERNS("etcdserver: corrupt cluster", "found data inconsistency with peers",
		  "{\"|<^>}found hash mismatch{\"|<$>}", "corrupt.go<line>found hash mismatch",
		  "same compact revision then hashes must match", "alarm:CORRUPT",
		  "\"alarm\":\"CORRUPT\"", "alarm{| activated:} CORRUPT",
		  "Active Alarm(s): CORRUPT", "mismatched hashes <~> for revision",
		  "'s hash <~> != <~>'s hash <~>(revision", "from member <~>, expected hash",
		  "failed compaction hash check", "found different hash values from remote peer"),
     .unless = "disarmed",
     .cause =
	 "A hash check found that members differ, or its CORRUPT alarm is still active and rejects "
	 "requests. Causes are storage faults, members that restarted empty or were restored "
	 "alone, and bugs, as in 3.5.0 to "
	 "3.5.2. The member that the alarm names may be the one with the correct data.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint hashkv --rev=REVISION", CHECK_COMPARE},
     .fix = "Compare the hashes at one revision. If they differ, save every member to a new file "
	    "before you change any. Once they are equal, run `etcdctl alarm disarm`.",
     .avoid = "Disarming the alarm while the hashes differ.",
     .topic = TOPIC_RECONCILE},
    {.title = "the MVCC store is inconsistent",
     .patterns = PATTERNS("range failed to find revision pair", "range cannot find rev",
			  "'put' with an unexpected smaller revision",
			  "put with unexpected smaller revision", "unmarshal mvccpb.KeyValue",
			  "mvcc: cannot unmarshal event", "got an unexpected empty keyIndex",
			  "store.keyindex: unexpected", "tombstone an existing key"),
     .cause = "The MVCC store is inconsistent: the key index and the rows of the database "
	      "disagree, or a row is corrupt.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Restart the member once, which rebuilds the index. If the error returns, " KEEP_FILES,
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL},
    {.title = "a WAL file is locked",
     .patterns = PATTERNS("fileutil: file already locked"),
     .unless = "purge.go|failed to lock file",
     .cause = "Another process, usually a running etcd, holds the lock on a WAL file. On NFS, the "
	      "lock of a process that has ended can remain after an outage.",
     .commands = {"fuser DATA_DIR/member/wal/*.wal"},
     .fix = "Do not stop a member that serves clients. Stop the second etcd or the tool. If no "
	    "process on any machine has the files open, clear the lock at the NFS server, and move "
	    "the data directory to a local disk.",
     .avoid = "Deleting the file."},
    {.title = "the data directory is locked, or slow to open",
     .patterns =
	 PATTERNS("another etcd process is using",
		  "db file is flocked by another process{|, or taking too long}",
		  "waiting for etcd to close and release its lock",
		  "waiting for it to exit before starting", "another process has locked a portion",
		  "timed out waiting to acquire lock on", "cannot open database at <path>(timeout)",
		  "failed to open database<path>\"error\":\"timeout\""),
     .unless = "purge.go|failed to lock file",
     .cause = "Another process has the data directory open, or opening a large database on a slow "
	      "disk takes over 10 s.",
     .commands = {"fuser DATA_DIR/member/snap/db"},
     .fix = "Do not stop a member that serves clients. If a tool printed this, end the tool. Its "
	    "--data-dir needs a stopped member; for a running member, use `etcdctl defrag`. If a "
	    "second etcd did, stop that one. If no other process has the directory open, wait, and "
	    "give a start-up probe more time. Do not keep the data directory on NFS.",
     .avoid = "Deleting the file."},
    {.title = "the member cannot write its database",
     .patterns =
	 PATTERNS("failed to commit tx", "cannot commit tx", "failed to begin tx",
		  "cannot begin tx", "failed to write to a bucket", "failed to rename tmp database",
		  "{mmap allocate|file resize|file sync} error:", "cannot put key into bucket",
		  "cannot rename database ("),
     .cause = "A bbolt transaction or file operation failed, usually for lack of disk space or "
	      "memory. Committed entries are still in the WAL.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Fix the reason in the line, and verify the data directory before the next start.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_generic = true},
    {.title = "old files cannot be purged",
     .patterns = PATTERNS("failed to purge <kind> file"),
     .cause = "etcd could not list, lock or delete its old WAL or snapshot files.",
     .fix = "Check that the data directory is still mounted and writable, and that no other "
	    "program cleans it.",
     .rank = RANK_WRAPPER},
    {.title = "automatic compaction failed",
     .patterns = PATTERNS("failed auto <mode> compaction", "Failed auto-compaction",
			  "etcd: endpoint (<urls>) compact failed"),
     .cause = "A scheduled compaction failed: etcd was unreachable, slow or without a leader. It "
	      "is retried.",
     .commands = {CHECK_STATUS},
     .fix = "If it repeats, check the connection and the quorum, and watch the database size.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_WARNING},
    {.title = "a snapshot transfer is slow",
     .patterns =
	 PATTERNS("snapshotting taking too long to transfer", "snapshotting is taking more than"),
     .cause = "Sending the database to a follower or backup client takes over 30 s.",
     .fix = "Check the database size, the bandwidth and the receiver's disk.",
     .severity = SEVERITY_WARNING},
    {.title = "the corruption check skipped a member",
     .patterns = PATTERNS("cannot fetch hash from", "failed hash kv request",
			  "found different compact revision values",
			  "skipped revision in compaction hash check", "hash-kv error",
			  "cannot check {the |}hash of peer",
			  "failed to {check hash KV|get hashKV}", "failed to hash kv store",
			  "failed to create client to peer <url> for hash checking"),
     .cause = "A member was unreachable or at another revision, so hashes could not be compared. "
	      "This neither shows nor rules out corruption.",
     .commands = {CHECK_STATUS},
     .fix = "If it repeats, check that all members run and reach the same revision (`endpoint "
	    "status -w json`).",
     .severity = SEVERITY_WARNING},
    {.title = "the database lacks a bucket",
     .patterns = PATTERNS("failed to find a bucket", "backend: bucket <~> does not exist",
			  "cannot {defrag|get hash of} bucket"),
     .cause = "The file lacks one of etcd's buckets. It is empty, corrupt or not etcd's.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Keep the file and verify it. For a restore, check that the backup is complete.",
     .severity = SEVERITY_FATAL},
    {.title = "the database has no consistent index",
     .patterns = PATTERNS("consistent index {was |}never saved"),
     .cause = "There is a Raft snapshot, but the database records no applied entry. That is "
	      "expected only after an upgrade from etcd 2.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Unless you upgraded from etcd 2, check whether member/snap/db was replaced, and "
	    "compare the members' revisions.",
     .severity = SEVERITY_WARNING},
    {.title = "a key refers to a missing lease",
     .patterns = PATTERNS("failed to {attach a lease|detach old lease from a key}",
			  "unexpected Attach error", "unexpected error from lease {Attach|detach}"),
     .cause = "A key was to be attached to, or detached from, a lease that this member does not "
	      "know. That is a bug, or the members' data differs.",
     .commands = {"etcdctl --endpoints=A,B,C endpoint hashkv --rev=REVISION"},
     .fix = "If it is logged only at start-up, the key's lease is gone and the key may never "
	    "expire. Compare the members' hashes, and upgrade to the newest patch release.",
     .rank = RANK_ROOT_CAUSE},
};

const struct error_table errors_storage = {rows, sizeof rows / sizeof *rows, CHECK_DATA_DIR};
