/* Glossary: Store, watches and leases. */
#include "shell/glossary/sections.h"

static const struct word words[] = {
    {.names = {"MVCC", "store"},
     .brief = "multi-version concurrency control: keeps old key versions",
     .meaning = "With multi-version concurrency control (MVCC), a write adds a new version of a "
		"key instead of overwriting it. Reads and watches can start at any revision that "
		"has not been compacted.",
     .demo = 2},
    {.names = {"revision", "rev"},
     .brief = "a counter of changes to the whole store",
     .meaning =
	 "The revision is the store's logical clock. Each request that changes keys increments the "
	 "revision by one. Older revisions remain readable until they are compacted.",
     .demo = 2},
    {.names = {"create_revision", "create revision", "createrevision", "create"},
     .brief = "the revision at which the key was created",
     .meaning =
	 "A key's create_revision is the revision at which it was created. In a transaction's "
	 "comparison, a create_revision of 0 means that the key does not exist. "
	 "`get KEY -w fields` prints the number as CreateRevision.",
     .demo = 2},
    {.names = {"mod_revision", "resourceVersion", "mod revision", "modrevision", "mod"},
     .brief = "the revision at which the key was last changed",
     .meaning =
	 "A key's mod_revision is the revision of its last change. Kubernetes exposes this "
	 "number as resourceVersion. To detect a concurrent change, a client uses a "
	 "transaction that compares the key's current mod_revision with the mod_revision "
	 "that the client read earlier. `get KEY -w fields` prints the number as ModRevision.",
     .demo = 5},
    {.names = {"version"},
     .brief = "the number of puts since the key was created",
     .meaning = "A key's version is the number of puts to the key since the key was created. After "
		"a delete, the next put starts again at version 1. `get KEY -w fields` prints the "
		"number as Version.",
     .demo = 2},
    {.names = {"bbolt", "row", "txid", "database file", "database", "backend", "db", "bucket",
	       "sub", "sub revision"},
     .brief = "the library that manages the database file",
     .meaning = "bbolt is the B+tree library that manages a member's database file. The bucket "
		"named \"key\" holds one record for each change of a key; etcdscope calls these "
		"records rows. Rows are ordered "
		"by revision. For example, row (6,1) is the second change (sub revision 1) made in "
		"revision 6. The transaction ID (txid) counts bbolt's write transactions.",
     .demo = 3},
    {.names = {"key index", "keyindex", "treeIndex", "generation"},
     .brief = "maps each key to its revisions, in memory",
     .meaning = "The in-memory key index maps each key to its revisions. The revisions from a "
		"key's creation to its deletion form a generation. For example, the generation {2 "
		"3 4t} means that "
		"the key was written at revisions 2 and 3 and deleted at revision 4.",
     .demo = 3},
    {.names = {"tombstone", "delete", "deletion"},
     .brief = "the database record of a deletion",
     .meaning = "Deleting a key adds a record called a tombstone to the database. The key is "
		"absent from that revision on, but remains readable at older revisions.",
     .demo = 2},
    {.names = {"compaction", "compacted", "compact_revision", "compact_rev", "compact"},
     .brief = "deletes old versions of keys",
     .meaning = "Compaction deletes old versions of keys. Revisions below the compaction revision "
		"can no longer be read or watched. The current value of each key is always kept. A "
		"real member reports its compaction revision in /metrics, as "
		"etcd_debugging_mvcc_compact_revision. If history has been removed, `etcdctl watch "
		"KEY --rev=1 -w json` also prints it, as CompactRevision.",
     .demo = 3},
    {.names = {"defragmentation", "fragmentation", "defragment", "page", "free page", "freelist"},
     .brief = "shrinks the database file",
     .meaning = "Defragmentation rewrites a member's database file without its free pages. "
		"Compaction alone does not shrink the file: it only frees pages for reuse, by "
		"adding them to bbolt's freelist. Compact with --physical first. A member serves "
		"no requests while it is defragmented.",
     .demo = 10},
    {.names = {"quota", "nospace", "alarm", "disarm"},
     .brief = "the database size at which etcd rejects puts",
     .meaning = "The quota limits the size of a member's database file. The default quota is 2 "
		"GiB. A member that exceeds the quota raises the NOSPACE alarm. The whole cluster "
		"then rejects puts and lease grants until the alarm is disarmed.",
     .demo = 10},
    {.names = {"transaction", "txn", "compare", "compare-and-swap", "CAS", "SUCCESS", "FAILURE",
	       "comparison", "atomic"},
     .brief = "an atomic if-then-else",
     .meaning =
	 "A transaction is an atomic if-then-else. If all its comparisons are true, it runs one "
	 "list of operations, and etcdctl prints SUCCESS. Otherwise it runs a second list, and "
	 "etcdctl prints FAILURE. All writes in a transaction have the same revision.",
     .demo = 5},
    {.names = {"prefix", "range", "key", "value"},
     .brief = "selects all keys that begin with a given string",
     .meaning = "Keys and values are byte strings, and keys are sorted in one flat key space. A "
		"range selects the keys from a start key up to, but not including, an end key. A "
		"prefix selects all keys that begin with it.",
     .demo = 2},
    {.names = {"header", "reply", "response", "header.revision"},
     .brief = "the part of a response with the member ID and revision",
     .meaning = "A response header holds the cluster ID, the member ID, the store's revision and "
		"the Raft term. To print the header, add -w json or -w fields to a command.",
     .demo = 2},
    {.names = {"watch", "watcher"},
     .brief = "a subscription to changes of keys",
     .meaning =
	 "A watch is a subscription to the changes of a key or a range of keys. The client "
	 "receives an event for every change, in revision order. A member serves a watch from its "
	 "own store, so the watch can lag behind a write that was already acknowledged.",
     .demo = 4},
    {.names = {"synced", "unsynced", "replay"},
     .brief = "whether a watcher has caught up",
     .meaning = "A synced watcher receives events as writes are applied. An unsynced watcher is "
		"behind the current revision. The member reads past events from the database and "
		"sends them until the watcher has caught up. In real etcd, writes can wait while "
		"the member reads a long history. Unsynced WAL data is data that has "
		"not been fsynced yet.",
     .demo = 4},
    {.names = {"victim", "stalled", "channel"},
     .brief = "a watcher whose channel is full",
     .meaning =
	 "The watchers of a stream share a channel, which fills up if the connection is "
	 "not read; the simulator gives each watcher its own. A watcher whose events do not "
	 "fit is a victim, and etcd sends them later, without blocking writes. The Go client "
	 "always reads, and buffers events without limit."},
    {.names = {"lease", "ttl", "expiry", "time to live"},
     .brief = "a time to live (TTL) to which keys can be attached",
     .meaning = "A lease has a time to live (TTL). Unless a client renews the lease within the "
		"TTL, the lease expires and etcd deletes all keys attached to it. Watchers get "
		"ordinary DELETE events, which do not say that a lease expired. The TTL cannot be "
		"changed: grant a new lease, and put the keys again with it.",
     .demo = 6},
    {.names = {"keep-alive", "keepalive", "renew", "renewal"},
     .brief = "a request that renews a lease",
     .meaning = "A keep-alive resets a lease's remaining time to its full TTL. The leader handles "
		"a keep-alive in memory, normally without writing a log entry.",
     .demo = 6},
    {.names = {"lessor", "checkpoint"},
     .brief = "the component that manages leases",
     .meaning = "The lessor is the part of a member that manages leases. Every member's lessor "
		"stores the leases, but only the leader's lessor tracks their expiry. A new leader "
		"resets each lease to its full TTL, unless the lease's remaining time was saved in "
		"the Raft log (a lease checkpoint).",
     .demo = 21},
};

const struct glossary_section glossary_store = {
    .title = "Store, watches and leases",
    .words = words,
    .count = sizeof words / sizeof *words,
};
