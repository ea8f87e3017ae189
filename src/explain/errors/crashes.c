/* Panics of the Go runtime and of etcd's assertions. */
#include "explain/errors.h"

static const struct known_error rows[] = {
    {.title = "a closed database or transaction was used",
     .patterns = PATTERNS("assertion failed: tx closed",
			  "watchable_store.go<line>failed to unmarshal mvccpb.KeyValue",
			  "{panic: |desc = |\"error\":\"|(}tx closed",
			  "{cannot begin tx (|\"error\":\"}database not open"),
     .cause = "Usually a bbolt transaction or database was used after it was closed, as in known "
	      "bugs of etcd around shutdown, snapshots and defragmentation. This alone does not "
	      "mean that the file is corrupt.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Verify the data directory, restart the member, and upgrade to the newest patch "
	    "release. If the panic recurs at every start, a stored record is probably corrupt.",
     .severity = SEVERITY_FATAL},
    {.title = "etcd panicked in a transaction",
     .patterns = PATTERNS("unexpected error during txn"),
     .cause = "An operation inside a transaction failed; the \"error\" field says why. With "
	      "\"context canceled\", it is a bug of early 3.5 releases in read-only transactions.",
     .commands = {CHECK_DATA_DIR},
     .fix =
	 "Verify the data directory, restart the member, and upgrade to the newest patch release.",
     .severity = SEVERITY_FATAL},
    {.title = "a memory access failed",
     .patterns = PATTERNS("signal SIGBUS", "SIGBUS: bus error", "unexpected fault address",
			  "fatal error: fault"),
     .cause = "The process touched memory that it cannot read. If the stack trace shows bolt, the "
	      "database file is probably truncated or corrupt, or its storage failed. Otherwise "
	      "suspect a bug, a damaged binary or faulty memory.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Check kernel messages. For etcd, copy the data directory or snapshot and verify the "
	    "copy. The result names the next step.",
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a Go program used an invalid index",
     .patterns =
	 PATTERNS("runtime error: {index out of range|slice bounds out of range|makeslice}"),
     .cause =
	 "The stack trace below the line shows where the invalid index was used. Frames in bolt or "
	 "wal point to a corrupt file or a tool of the wrong version. Other frames point to a bug.",
     .fix = "For frames in bolt or wal, run `etcdscope open PATH verify`. Otherwise upgrade the "
	    "program, or report the trace.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a Go program used a nil value",
     .patterns = PATTERNS("nil pointer dereference", "assignment to entry in nil map",
			  "SIGSEGV: segmentation violation"),
     .cause = "The program used an invalid pointer; the stack trace below the line says where. It "
	      "is usually a bug, often set off by an earlier error. Frames in bolt can mean a "
	      "corrupt database, and frames in sync/atomic can mean a 32-bit system.",
     .fix = "Fix any error logged before it. If etcd crashes at every start, run `etcdscope open "
	    "DATA_DIR verify`. Otherwise upgrade the program, or report the trace.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a Go program has a bug",
     .patterns = PATTERNS("{send on|close of} {closed|nil} channel", "fatal error: concurrent map",
			  "sync: {negative WaitGroup|WaitGroup is reused|WaitGroup misuse|unlock "
			  "of unlocked|RUnlock of unlocked}",
			  "all goroutines are asleep", "WARNING: DATA RACE",
			  "schedule to stopped scheduler", "panic: interface conversion:"),
     .cause = "The program misused a channel, map, lock or type. The stack trace below the line "
	      "says where.",
     .fix = "Restart the program. Upgrade it, or report the trace.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "etcd could not decode a record",
     .patterns = PATTERNS("unmarshal <~>should never fail",
			  "failed to unmarshal {lease proto item|'authpb|user struct|role struct}"),
     .cause = "A log entry, peer message or stored record is not valid. It was corrupted on disk, "
	      "in memory or in transit, or another version wrote it.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Keep the data directory and verify it. Compare the members' versions, and check the "
	    "hardware.",
     .severity = SEVERITY_FATAL},
    {.title = "etcd could not decode a log entry or record",
     .patterns = PATTERNS("unmarshal should never fail (proto:<~>invalid wire-format data"),
     .cause = "etcd 3.7 cannot replay some entries that 3.5 has written since the last Raft "
	      "snapshot, even if 3.6 ran in between. Otherwise the data was corrupted on disk, in "
	      "memory or in transit.",
     .commands = {"etcd --version", CHECK_DATA_DIR},
     .fix = "Keep a copy of the data directory. After an upgrade to 3.7, run 3.6 with "
	    "--snapshot-count=1 until the member is healthy, and upgrade without that flag once no "
	    "member runs 3.5. Otherwise verify the directory, and check the hardware.",
     .severity = SEVERITY_FATAL},
    {.title = "the bytes are not the expected protobuf message",
     .patterns =
	 PATTERNS("proto: <text>{wrong wireType|illegal wireType|illegal tag|wiretype end group}",
		  "cannot parse invalid wire-format data", "proto: bad wiretype"),
     .cause = "The data is corrupt, or is of another type or version than the reader expects.",
     .fix = "Compare the versions of writer and reader. For etcd's files, run `etcdscope open PATH "
	    "verify`.",
     .rank = RANK_WRAPPER,
     .is_universal = true},
    {.title = "an assertion about watchers failed",
     .patterns = PATTERNS("watcher minimum revision <~> should not exceed",
			  "watcher not victim but not in watch groups",
			  "unexpected multiple revisions in", "is less than the w.startRev("),
     .cause = "This is a bug in etcd's in-memory watch state.",
     .fix = "Restart the member, and upgrade to the newest patch release.",
     .severity = SEVERITY_FATAL},
    {.title = "the build does not work on a 32-bit system",
     .patterns = PATTERNS("unaligned 64-bit atomic operation"),
     .cause = "A 64-bit counter is not aligned as 32-bit processors require.",
     .fix = "Use a 64-bit system, or a newer release.",
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "the member has no ID",
     .patterns = PATTERNS("cannot use none as id", "config.ID must not be zero"),
     .cause = "Raft was started with ID 0. In etcd, the WAL lacks its metadata record, as after a "
	      "crash or a full disk while it was created.",
     .commands = {CHECK_DATA_DIR},
     .fix = "Verify the data directory. If the WAL is damaged, " KEEP_FILES
	    " A program that uses the Raft library must set Config.ID.",
     .topic = TOPIC_REPLACE,
     .severity = SEVERITY_FATAL},
    {.title = "the Go runtime found its memory damaged",
     .patterns =
	 PATTERNS("fatal error: {unexpected signal during runtime|found bad pointer|bad pointer "
		  "in|sweep increased|checkptr|invalid pointer found|runtime: s.allocCount}"),
     .cause = "The runtime met an invalid pointer. Causes are a data race, unsafe code that does "
	      "not fit this Go version, or faulty memory.",
     .fix = "Use an official, current build. If only one machine is affected, test its memory.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a Go program overflowed its stack",
     .patterns = PATTERNS("goroutine stack exceeds", "fatal error: stack overflow"),
     .cause = "A function recursed without end. If the stack trace shows bolt, the database's "
	      "pages form a cycle.",
     .fix = "For bolt frames, run `etcdscope open PATH verify`. Otherwise report the trace.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
    {.title = "a Go program chose from an empty list",
     .patterns = PATTERNS("invalid argument to Intn"),
     .cause = "It asked for a random element of an empty list. In an etcd client, that is usually "
	      "the list of endpoints.",
     .fix = "Check the configured endpoints, and the members' advertised client URLs.",
     .rank = RANK_WRAPPER,
     .severity = SEVERITY_FATAL,
     .is_universal = true},
};

const struct error_table errors_crashes = {rows, sizeof rows / sizeof *rows, CHECK_DATA_DIR};
