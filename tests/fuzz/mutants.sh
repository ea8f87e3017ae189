#!/bin/sh
# Shows that the rules of src/sim/invariants can fail: each line below breaks one line of the engine, in a copy, and names
# the rules of which one must say so.  A mistake is linked in front of the archive, so nothing else is compiled.
#
# usage: tests/fuzz/mutants.sh [-b BUILD] [-s SEEDS] [NAME]
set -u
cd "$(dirname "$0")/../.." || exit 1
build=$(dirname "${ETCDSCOPE:-build/etcdscope}") seeds=10000
while getopts b:s: flag; do
	case $flag in
	b) build=$OPTARG ;;
	s) seeds=$OPTARG ;;
	*) exit 2 ;;
	esac
done
shift $((OPTIND - 1))
only=${1-}
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
passed=0 failed=0 cc=${CC:-cc}

cat >"$work/main.c" <<'END'
#include <stdlib.h>
#include "modes/sim/explore.h"
int main(int argc, char **argv)
{
	struct seed_options seed = {.events = 1000, .classes = CLASSES_ALL, .check = true};
	return explore_seeds((struct sim_run){.first = 1, .last = atoi(argv[1]), .out = argv[2], .seed = seed});
}
END
compile() { $cc -std=c23 -D_GNU_SOURCE -Isrc -O2 -w "$@"; }
compile -c -o "$work/main.o" "$work/main.c" || exit 1

# name | file | sed script that breaks it | rules that may say so, separated by commas | within so many seeds
mutant()
{
	name=$1 file=$2 script=$3 rules=$4
	case $name in *"$only"*) ;; *) return ;; esac
	sed "$script" "$file" >"$work/broken.c"
	if cmp -s "$file" "$work/broken.c"; then
		echo "FAIL $name: the line in $file is no longer there"
		failed=$((failed + 1))
		return
	fi
	if ! compile -iquote "$(dirname "$file")" -c -o "$work/broken.o" "$work/broken.c" ||
		! compile -o "$work/sim" "$work/main.o" "$work/broken.o" "$build/libetcdscope.a" -s -Wl,-z,muldefs -lcjson -lyaml -lmd -lm; then
		echo "FAIL $name: does not compile"
		failed=$((failed + 1))
		return
	fi
	(ulimit -t 120 && exec "$work/sim" "${5-$seeds}" "$work/found.scope") >"$work/log" 2>/dev/null
	rule=$(sed -n '1s/^seed [0-9]*: \([^:]*\).*/\1/p' "$work/log")
	case ",$rules," in
	*",${rule:-nothing},"*)
		echo "ok   $name: $(sed -n 1p "$work/log")"
		passed=$((passed + 1))
		;;
	*)
		echo "FAIL $name: should break $rules: $(sed -n 1p "$work/log")"
		failed=$((failed + 1))
		;;
	esac
}

mutant commit-counts-half src/etcd/raft/quorum.c 's/return n \/ 2 + 1;/return (n + 1) \/ 2 - (n > 2);/' \
	'Election Safety,Committed Is Durable'
mutant vote-not-synced src/etcd/server/ready.c 's/c->must_sync = rd->must_sync/c->must_sync = rd->nentries > 0/' \
	'Promised After Written,One Vote A Term'
mutant acknowledged-before-written src/etcd/server/ready.c \
	's/return is_parallel \&\& raft_role(m->raft) == STATE_LEADER;/return is_parallel;/' \
	'Promised After Written'
mutant synced-tail-lost src/etcd/wal/wal.c \
	'/^void wal_crash/,/^}/s/w->synced);/w->synced - (w->synced > w->records.first + 3)); w->synced = w->records.end;/' \
	'Durable Stays Durable'
mutant append-without-looking src/etcd/raft/log.c '/^bool log_maybe_append/,/^}/s/!log_match_term(l, m->index, m->log_term)/m->index > log_last_index(l)/' \
	'Log Matching,State Machine Safety'
mutant read-without-read-index src/etcd/server/propose.c \
	's/^\tw->phase = AWAITS_READ_NEXT;/\tw->phase = AWAITS_APPLIED, m->reads_wait = true, server_serve_reads(m, env);/' 'Linearizable Read'
mutant read-rides-on-an-older-question src/etcd/server/propose.c \
	's/w->phase = AWAITS_READ_NEXT;/w->phase = m->read_until_ms == INT64_MAX ? AWAITS_READ_NEXT : AWAITS_READ;/' \
	'Linearizable Read'
mutant read-index-without-a-round src/etcd/raft/read_index.c 's/r->cfg.read_only == READ_ONLY_LEASE_BASED/r->cfg.id/' \
	'Linearizable Read'
mutant lease-runs-out-in-an-election src/etcd/lease/lessor.c 's/now_ms + ttl \* 1000 + extend_ms/now_ms/' \
	'Leases Last Their Time'
mutant lease-renewed-while-revoked src/etcd/server/lease.c 's/lease_left_ms(l, now_ms) == 0/false/' \
	'Leases Last Their Time'
mutant key-keeps-its-old-lease src/etcd/lease/lessor.c '/^enum error lessor_attach/,/^}/s/^\tlessor_detach(l, key);//' \
	'Equal Stores,A Key Has One Lease,Revisions Count Transactions'
mutant watch-resumes-at-last-seen src/sim/cluster/client/watch_connection.c 's/c->seen + 1 : c->asked_rev/c->seen : c->asked_rev/' \
	'Watches Are Ordered'
mutant watch-resumes-too-late src/sim/cluster/client/watch_connection.c 's/c->seen + 1 : c->asked_rev/c->seen + 2 : c->asked_rev/' \
	'Watches Are Resumable'
mutant watch-misses-a-change src/etcd/watch/watchable.c '/^static size_t notify_one/,/^}/s/^\t\tif (wants)/\t\tif (wants \&\& !events.n)/' \
	'Watches Are Atomic,Watches Are Reliable'
mutant watch-shows-the-wrong-previous src/etcd/watch/watchable.c 's/x->prev_kv ? row_previous(m, r) : NULL/x->prev_kv ? r : NULL/' \
	'Watches Show The Previous Value'
mutant synced-too-early src/etcd/watch/watchable.c 's/x->start_rev > 0 ? x->start_rev/& + 1/' \
	'Watches Are Reliable,Watches Show What Happened'
mutant watch-ignores-its-filter src/etcd/watch/watchable.c 's/row_is_tombstone(r) ? x->no_delete : x->no_put/false/' \
	'Watches Are Filtered'
mutant watch-has-no-previous src/etcd/watch/watchable.c 's/x->prev_kv ? row_previous(m, r) : NULL/NULL/' \
	'Watches Show The Previous Value'
mutant watch-shows-an-older-row src/etcd/watch/watchable.c 's/struct event e = {r, /struct event e = {row_previous(m, r) ? row_previous(m, r) : r, /' \
	'Watches Show What Happened,Watches Are Ordered,Watches Are Bookmarkable'
mutant victim-loses-what-waits src/etcd/watch/victims.c '/^void watchable_retry_victims/,/^}/s/^\t\twatch_queue(w, x, v.response);//' \
	'Watches Are Reliable,Watches Are Bookmarkable'
mutant victim-is-synced-at-once src/etcd/watch/victims.c 's/x->min_rev <= m->current_rev ? WATCHER_UNSYNCED : WATCHER_SYNCED/WATCHER_SYNCED/' \
	'Watches Are Reliable,Watches Are Bookmarkable'
mutant progress-overtakes-events src/sim/cluster/client/watch_stream.c '/receive_from_endpoint(struct/,/^}/!s/^\tif (c->stalled)$/\tif (c->stalled \&\& !r.progress)/' \
	'Watches Are Bookmarkable'
mutant progress-while-behind src/etcd/server/watch.c '/^void server_progress/,/^}/s/x->group != WATCHER_SYNCED/(x->group = WATCHER_SYNCED, false)/;s/const struct watcher \*x = watchable_find(&m->watchable, watchers/struct watcher *x = (struct watcher *)watchable_find(\&m->watchable, watchers/' \
	'Watches Are Bookmarkable,Watches Are Reliable'
mutant progress-of-the-next-revision src/etcd/watch/victims.c 's/.revision = m->current_rev,/.revision = m->current_rev + 1,/' \
	'Watches Are Bookmarkable'
mutant progress-before-the-start src/etcd/watch/victims.c 's/m->current_rev + 1 < x->start_rev/false/' \
	'Watches Are Ordered'
mutant progress-resumes-too-late src/sim/cluster/client/watch_receive.c 's/c->seen = rev;/c->seen = rev + 1;/' \
	'Watches Are Resumable'
mutant compaction-keeps-tombstones src/etcd/mvcc/compact.c 's/if (row_is_tombstone(r) \&\& /if (false \&\& /' \
	'Equal Stores'
mutant revision-without-a-change src/etcd/mvcc/txn.c 's/return t->begin_rev + (t->changes.n > 0);/return t->begin_rev + 1;/' \
	'Revisions Count Transactions,Strict Serializability'
mutant compare-greater-or-equal src/etcd/api/request.c 's/return order > 0;/return order >= 0;/' \
	'Revisions Count Transactions,Equal Stores,Strict Serializability'
mutant previous-of-the-wrong-time src/etcd/server/apply.c 's/r->put.prev = p->prev_kv ? old : NULL;/r->put.prev = p->prev_kv ? row : NULL;/' \
	'Strict Serializability'
mutant applied-twice-after-a-restart src/etcd/server/apply.c 's/m->applied = e->index;/m->applied = e->index - (e->index % 7 == 0);/' \
	'State Machine Safety,Applied Never Goes Back,Revisions Count Transactions,Equal Stores,Members Come To Agree'
mutant acknowledged-before-overwritten src/etcd/server/ready.c \
	's/return is_parallel &&/return (m->cycle.entries.n \&\& m->cycle.entries.v[m->cycle.entries.n - 1]->index <= storage_last_index(\&m->storage) \&\& raft_term(m->raft) == m->storage.hard_state.term) || is_parallel \&\&/' \
	'Promised After Written' 200
mutant order-is-not-followed src/etcd/server/range.c 's/order == SORT_DESCEND ? -1 : 1/1/' 'Linearizable Read,Serializable Read'
mutant previous-of-the-same-revision src/etcd/watch/watchable.c 's/row_create(r) == r->main ? NULL/false ? NULL/' \
	'Watches Show The Previous Value'
mutant batch-skips-a-revision src/etcd/watch/unsynced.c 's/b->more_rev ? b->more_rev :/b->more_rev ? b->more_rev + 1 :/' \
	'Watches Are Reliable,Watches Are Bookmarkable'
mutant report-while-behind src/etcd/watch/victims.c '/^void watchable_progress/,/^}/s/x->group != WATCHER_SYNCED/false/' \
	'Watches Are Bookmarkable'
mutant checkpoint-too-short src/etcd/lease/lessor.c 's/+ 999) \/ 1000/+ 999) \/ 9000/' 'Leases Last Their Time'
mutant new-leader-adds-no-timeout src/etcd/lease/lessor.c 's/ttl \* 1000 + extend_ms/ttl * 1000/' 'Leases Last Their Time'
mutant stuck-leader-revokes src/etcd/server/lease.c 's/if (server_doubts_leadership(m, env))/if (false)/' 'Leases Last Their Time'

printf '%d passed, %d failed\n' "$passed" "$failed"
[ "$failed" = 0 ]
