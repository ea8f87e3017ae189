/* The table of settings: one row each, read by `set`, `new`, completion, help and the manual. */
#include "sim/cluster/config.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/decimal.h"
#include "base/mistakes.h"
#include "sim/cluster/client/address.h"
#include "etcd/api/version.h"
#include "base/go/number.h"

enum { RETENTION_MAX = 999999999 };
/* The most whole hours that go_parse_duration accepts. */
enum { DURATION_MAX_HOURS = 2555555 };

enum type { ON_OFF, UNSIGNED, SIGNED, HEX, CHOICE, MEMBER, DURATION, RETENTION };

struct field {
	struct setting s;
	enum type type;
	size_t offset, size;
	int64_t least, most; /* 0: no limit */
	const char *unit;    /* follows the range in an error, as " bytes"; may be NULL */
	struct {
		const char *name;
		int64_t value;
	} choices[4];
};

#define AT(field)                                                                                  \
	.offset = offsetof(struct config, field), .size = sizeof(((struct config *)0)->field)

static const struct field fields[] = {
    {.s = {.name = "members", .fallback = "3", .meaning = "Number of members.", .values = "1..9"},
     .type = UNSIGNED,
     AT(members),
     .least = 1,
     .most = 9},
    {.s = {.name = "seed", .fallback = "1", .meaning = "Random seed.", .values = "a number"},
     .type = UNSIGNED,
     AT(seed)},
    {.s = {.name = "etcd",
	   .fallback = ETCD_DEFAULT_NAME,
	   .meaning = "etcd version to simulate. Free play at a terminal starts with the version "
		      "that you last chose with `set etcd` or on the start screen.",
	   .values = ETCD_VERSION_NAMES},
     .type = CHOICE,
     AT(etcd_version),
     .choices = {{"3.4", ETCD_3_4}, {"3.5", ETCD_3_5}, {"3.6", ETCD_3_6}, {"3.7", ETCD_3_7}}},
    {.s = {.name = "pre-vote",
	   .fallback = "on",
	   .meaning = "Whether a member runs a pre-vote before it starts an election.",
	   .values = "on|off"},
     .type = ON_OFF,
     AT(pre_vote)},
    {.s = {.name = "check-quorum",
	   .fallback = "on",
	   .meaning = "Whether a leader steps down when it loses contact with a quorum.",
	   .values = "on|off"},
     .type = ON_OFF,
     AT(check_quorum)},
    {.s = {.name = "heartbeat-interval",
	   .fallback = "100",
	   .meaning = "Heartbeat interval (one Raft tick), in milliseconds.",
	   .values = "10..60000 milliseconds"},
     .type = UNSIGNED,
     AT(heartbeat_ms),
     .unit = " milliseconds",
     .least = 10,
     .most = 60000},
    {.s = {.name = "election-timeout",
	   .fallback = "1000",
	   .meaning =
	       "Election timeout in milliseconds, which must be at least five heartbeat intervals. "
	       "Unlike etcd, the simulator also requires a multiple of the heartbeat interval.",
	   .values = "50..50000 milliseconds"},
     .type = UNSIGNED,
     AT(election_ms),
     .unit = " milliseconds",
     .least = 50,
     .most = 50000},
    {.s = {.name = "election",
	   .fallback = "fixed",
	   .meaning = "Order in which the members' election timeouts fire: fixed (S2, S3 and so "
		      "on, with S1 last) or random.",
	   .values = "fixed|random"},
     .type = CHOICE,
     AT(election_random),
     .choices = {{"fixed", 0}, {"random", 1}}},
    {.s = {.name = "leader-send",
	   .fallback = "auto",
	   .meaning =
	       "Whether the leader sends an entry to followers after its own fsync of the "
	       "entry, or in parallel with that fsync, as etcd does. auto is parallel if the "
	       "leader's disk has a delay, and after-fsync otherwise.",
	   .when = SETTING_ANY,
	   .values = "auto|after-fsync|parallel"},
     .type = CHOICE,
     AT(leader_send),
     .choices = {{"auto", SEND_AUTO},
		 {"after-fsync", SEND_AFTER_FSYNC},
		 {"parallel", SEND_PARALLEL}}},
    {.s = {.name = "quota-backend-bytes",
	   .fallback = "2147483648",
	   .meaning = "Database size above which writes are rejected.",
	   .when = SETTING_ANY,
	   .values = "a number of bytes"},
     .type = SIGNED,
     AT(quota_bytes),
     .unit = " bytes"},
    {.s = {.name = "max-request-bytes",
	   .fallback = "1572864",
	   .meaning = "Maximum request size, in bytes.",
	   .when = SETTING_ANY,
	   .values = "a number of bytes"},
     .type = SIGNED,
     AT(max_request_bytes),
     .unit = " bytes",
     .least = 1},
    {.s = {.name = "max-size-per-msg",
	   .fallback = "1048576",
	   .meaning = "Maximum total size of the entries in one MsgApp (maxSizePerMsg in etcd); a "
		      "larger entry is sent on its own.",
	   .values = "a number of bytes"},
     .type = UNSIGNED,
     AT(max_size_per_msg),
     .unit = " bytes",
     .least = 1},
    {.s = {.name = "max-txn-ops",
	   .fallback = "128",
	   .meaning = "Maximum number of operations in a transaction.",
	   .when = SETTING_ANY,
	   .values = "a number"},
     .type = UNSIGNED,
     AT(max_txn_ops),
     .least = 1,
     .most = 1000000},
    {.s = {.name = "lease-checkpoint",
	   .fallback = "off",
	   .meaning =
	       "Whether the leader checkpoints the remaining TTL of leases every five minutes.",
	   .when = SETTING_ANY,
	   .values = "on|off"},
     .type = ON_OFF,
     AT(lease_checkpoint)},
    {.s = {.name = "keep-alive-check-interval",
	   .fallback = "0",
	   .meaning = "Interval at which a client checks whether its lease has expired, or 0 for "
		      "exact timers (etcd's client uses 1s). It checks twice as often whether a "
		      "keep-alive is due.",
	   .when = SETTING_ANY,
	   .values = "a time such as 1s"},
     .type = DURATION,
     AT(keep_alive_check_ms)},
    {.s = {.name = "auto-compaction-mode",
	   .fallback = "periodic",
	   .meaning = "Whether auto-compaction-retention is measured in hours (periodic) or in "
		      "revisions (revision).",
	   .when = SETTING_ANY,
	   .values = "periodic|revision"},
     .type = CHOICE,
     AT(compact_by_revision),
     .choices = {{"periodic", 0}, {"revision", 1}}},
    {.s =
	 {.name = "auto-compaction-retention",
	  .fallback = "0",
	  .meaning =
	      "Amount of history that automatic compaction keeps; 0 disables automatic compaction.",
	  .when = SETTING_ANY,
	  .values = "a number or a time such as 30m"},
     .type = RETENTION,
     AT(compact_retention)},
    {.s = {.name = "etcd-compaction-interval",
	   .fallback = "0",
	   .meaning = "Interval at which kube-apiserver compacts etcd, or 0 for never. If this "
		      "setting is 0, `kube on` sets it to 5m.",
	   .when = SETTING_ANY,
	   .values = "a time such as 5m"},
     .type = DURATION,
     AT(kube_compact_ms)},
    {.s = {.name = "apiserver-watch-retry",
	   .fallback = "1s",
	   .meaning = "Delay before kube-apiserver retries a watch that etcd rejected. Each "
		      "attempt takes a watcher number.",
	   .when = SETTING_ANY,
	   .values = "a time such as 1s"},
     .type = DURATION,
     AT(kube_watch_retry_ms)},
    {.s = {.name = "kube-apiservers",
	   .fallback = "1",
	   .meaning = "Number of Kubernetes API servers that try to compact etcd.",
	   .when = SETTING_ANY,
	   .values = "1..3"},
     .type = UNSIGNED,
     AT(kube_apiservers),
     .least = 1,
     .most = 3},
    {.s = {.name = "watch-channel",
	   .fallback = "128",
	   .meaning = "Number of watch responses that a watcher's channel can buffer.",
	   .when = SETTING_ANY,
	   .values = "1..128"},
     .type = UNSIGNED,
     AT(watch_channel),
     .least = 1,
     .most = 128},
    {.s = {.name = "watch-batch",
	   .fallback = "1000",
	   .meaning = "Maximum number of revisions sent to an unsynced watcher in one batch "
		      "(watchBatchMaxRevs in etcd).",
	   .when = SETTING_ANY,
	   .values = "1..1000"},
     .type = UNSIGNED,
     AT(watch_batch),
     .least = 1,
     .most = 1000},
    {.s = {.name = "watch-progress-notify-interval",
	   .fallback = "10m",
	   .meaning = "Interval at which progress notifications are sent to idle watchers that "
		      "requested them, or 0 for never.",
	   .when = SETTING_ANY,
	   .values = "a time such as 10m"},
     .type = DURATION,
     AT(progress_notify_ms)},
    {.s = {.name = "snapshot-count",
	   .fallback = "10000",
	   .meaning = "Number of applied entries after which a member takes a snapshot and "
		      "compacts its log (before etcd 3.6, the default is 100000).",
	   .when = SETTING_ANY,
	   .values = "a number"},
     .type = UNSIGNED,
     AT(snapshot_count),
     .least = 1},
    {.s = {.name = "snapshot-catchup-entries",
	   .fallback = "5000",
	   .meaning = "Number of log entries kept for slow followers after a snapshot.",
	   .when = SETTING_ANY,
	   .values = "a number"},
     .type = UNSIGNED,
     AT(snapshot_catchup)},
    {.s = {.name = "backend-batch-interval",
	   .fallback = "0",
	   .meaning = "Interval at which applied writes are committed to the database file, or 0 "
		      "to commit each write immediately (real etcd uses 100ms).",
	   .when = SETTING_ANY,
	   .values = "a time such as 100ms"},
     .type = DURATION,
     AT(backend_batch_ms)},
    {.s = {.name = "corrupt-check-time",
	   .fallback = "0",
	   .meaning = "Interval at which the leader compares hashes of the members' stores, or 0 "
		      "for never; a mismatch raises the CORRUPT alarm.",
	   .when = SETTING_ANY,
	   .values = "a time such as 1m"},
     .type = DURATION,
     AT(corrupt_check_ms)},
    {.s = {.name = "watch-output",
	   .fallback = "line",
	   .meaning = "Output format of new watches: `line` prints one line per event, and "
		      "`etcdctl` prints events as etcdctl does, in the format chosen with -w.",
	   .when = SETTING_ANY,
	   .values = "line|etcdctl"},
     .type = CHOICE,
     AT(etcdctl_watch),
     .choices = {{"line", 0}, {"etcdctl", 1}}},
    {.s = {.name = "boot",
	   .fallback = "settled",
	   .meaning = "Whether the cluster starts with a leader already elected in term 1 "
		      "(settled) or goes through etcd's real bootstrap (etcd).",
	   .values = "settled|etcd"},
     .type = CHOICE,
     AT(boot_etcd),
     .choices = {{"settled", 0}, {"etcd", 1}}},
    {.s = {.name = "store",
	   .fallback = "etcd",
	   .meaning = "Storage backend: an etcd cluster, or a simulation of kine, which implements "
		      "part of etcd's API on an SQL database.",
	   .values = "etcd|kine"},
     .type = CHOICE,
     AT(kine),
     .choices = {{"etcd", 0}, {"kine", 1}}},
    {.s = {.name = "compact-min-retain",
	   .fallback = "1000",
	   .meaning = "Number of recent revisions that are kept when the kine backend compacts its "
		      "history.",
	   .when = SETTING_ANY,
	   .values = "a number"},
     .type = SIGNED,
     AT(compact_min_retain)},
    {.s = {.name = "endpoint",
	   .fallback = "leader",
	   .meaning = "Default endpoint, for requests without --endpoints.",
	   .when = SETTING_ANY,
	   .values = "S1..S9|leader"},
     .type = MEMBER,
     AT(endpoint)},
    {.s = {.name = "view",
	   .fallback = "leader",
	   .meaning = "Member whose store is shown. If Kubernetes stores its Events in a second "
		      "etcd, the value E1 selects that etcd.",
	   .when = SETTING_ANY,
	   .values = "S1..S9|leader"},
     .type = MEMBER,
     AT(view),
     .most = ADDRESS_E1},
    {.s = {.name = "lease-ids",
	   .fallback = "counter",
	   .meaning = "Whether lease IDs are 1, 2, 3 and so on (counter) or are derived from the "
		      "member's ID and clock, as in real etcd (member).",
	   .when = SETTING_ANY,
	   .values = "counter|member"},
     .type = CHOICE,
     AT(member_lease_ids),
     .choices = {{"counter", 0}, {"member", 1}}},
    {.s = {.name = "next-lease",
	   .fallback = "0",
	   .meaning = "ID to give the next lease, in hexadecimal, or 0 to continue the current "
		      "sequence of IDs.",
	   .when = SETTING_ANY,
	   .values = "a hexadecimal number"},
     .type = HEX,
     AT(next_lease)},
    {.s = {.name = "grpc-retry",
	   .fallback = "on",
	   .meaning = "Whether a `grpc` request that times out for lack of a leader is sent again, "
		      "as etcdctl does. `serve` turns this off, because its clients decide that.",
	   .when = SETTING_ANY,
	   .values = "on|off"},
     .type = ON_OFF,
     AT(grpc_retry)},
    {.s = {.name = "patience",
	   .fallback = "60",
	   .meaning = "Seconds of virtual time after which a command that is still waiting for a "
		      "result is interrupted.",
	   .when = SETTING_ANY,
	   .values = "a number of seconds"},
     .type = UNSIGNED,
     AT(patience_s),
     .unit = " seconds",
     .least = 1,
     .most = 1000000000},
    {.s = {.name = "stepping",
	   .fallback = "off",
	   .meaning = "Whether commands pause after each event.",
	   .when = SETTING_ANY,
	   .values = "on|off"},
     .type = ON_OFF,
     AT(stepping)},
    {.s = {.name = "history",
	   .fallback = "off",
	   .default_by_mode = true,
	   .meaning = "Whether the simulator keeps its earlier states, so that you can use `back`, "
		      "`goto` and `branch`.",
	   .when = SETTING_ANY,
	   .values = "on|off"},
     .type = ON_OFF,
     AT(history)},
    {.s = {.name = "check",
	   .fallback = "off",
	   .default_by_mode = true,
	   .meaning = "When the invariants are checked: never (off), or after each event (step).",
	   .values = "off|step"},
     .type = CHOICE,
     AT(check),
     .choices = {{"off", CHECK_OFF}, {"step", CHECK_STEP}, {"end", CHECK_STEP}}},
    /* The last NHIDDEN rows are not shown to users. */
    {.s = {.name = "fault-model", /* see session/script/served.h */
	   .fallback = "etcd",
	   .when = SETTING_ANY,
	   .values = "etcd|simple"},
     .type = CHOICE,
     AT(simple_faults),
     .choices = {{"etcd", 0}, {"simple", 1}}},
    {.s = {.name = "join-model", /* likewise */
	   .fallback = "etcd",
	   .when = SETTING_ANY,
	   .values = "etcd|simple"},
     .type = CHOICE,
     AT(simple_joins),
     .choices = {{"etcd", 0}, {"simple", 1}}},
    {.s = {.name = "watch-model", /* likewise */
	   .fallback = "etcd",
	   .when = SETTING_ANY,
	   .values = "etcd|simple"},
     .type = CHOICE,
     AT(simple_watches),
     .choices = {{"etcd", 0}, {"simple", 1}}},
};

enum { NFIELDS = sizeof fields / sizeof *fields, NHIDDEN = 3 };

size_t config_nsettings(void)
{
	return NFIELDS;
}

size_t config_nlisted(void)
{
	return NFIELDS - NHIDDEN;
}

const struct setting *config_setting(size_t i)
{
	return &fields[i].s;
}

int config_find(const char *name)
{
	for (size_t i = 0; i < NFIELDS; i++)
		if (strcmp(fields[i].s.name, name) == 0)
			return (int)i;
	return -1;
}

static void store(struct config *c, const struct field *f, int64_t v)
{
	char *p = (char *)c + f->offset;

	switch (f->size) {
	case 1:
		*(bool *)p = v != 0;
		break;
	case 4:
		*(uint32_t *)(void *)p = (uint32_t)v;
		break;
	default:
		*(int64_t *)(void *)p = v;
	}
}

static int64_t load(const struct config *c, const struct field *f)
{
	const char *p = (const char *)c + f->offset;

	switch (f->size) {
	case 1:
		return *(const bool *)p;
	case 4:
		return *(const uint32_t *)(const void *)p;
	default:
		return *(const int64_t *)(const void *)p;
	}
}

static bool read_number(const char *s, int base, int64_t *v)
{
	char *end;

	if (*s < '0' || (*s > '9' && base == 10))
		return false;
	errno = 0;
	*v = strtoll(s, &end, base);
	return errno == 0 && *end == 0;
}

static bool read_duration(const char *s, int64_t *ms)
{
	struct buf ignored = {0};
	bool ok = go_parse_duration(bytes_of(s), ms, &ignored) && *ms >= 0;

	buf_free(&ignored);
	return ok;
}

/* Not go_put_duration: recordings have "10m", which Go writes as "10m0s". */
static void put_duration(struct buf *out, int64_t ms)
{
	if (ms >= 3600000)
		buf_printf(out, "%lldh", (long long)(ms / 3600000));
	if (ms / 60000 % 60)
		buf_printf(out, "%lldm", (long long)(ms / 60000 % 60));
	if (ms / 1000 % 60)
		buf_printf(out, "%llds", (long long)(ms / 1000 % 60));
	if (ms % 1000 || ms == 0)
		buf_printf(out, ms ? "%lldms" : "%lld", (long long)(ms % 1000));
}

static bool read_retention(const char *s, int64_t *v)
{
	if (read_number(s, 10, v))
		return *v >= 0 && *v <= RETENTION_MAX;
	if (!read_duration(s, v))
		return false;
	*v = -*v;
	return true;
}

/* Also accepts the values of etcd's own boolean flags, such as true and false. */
static bool read_on_off(const char *value, int64_t *v)
{
	bool is_on = strcmp(value, "on") == 0;

	if (!is_on && strcmp(value, "off") != 0 && !go_parse_bool(bytes_of(value), &is_on, NULL))
		return false;
	*v = is_on;
	return true;
}

static bool read_value(const struct field *f, const char *value, int64_t *v)
{
	switch (f->type) {
	case ON_OFF:
		return read_on_off(value, v);
	case CHOICE:
		for (int i = 0; i < 4 && f->choices[i].name; i++)
			if (strcmp(value, f->choices[i].name) == 0)
				return *v = f->choices[i].value, true;
		return false;
	case MEMBER:
		if (strcmp(value, "leader") == 0)
			return *v = 0, true;
		if (f->most && address_of_endpoint(bytes_of(value)) == f->most)
			return *v = f->most, true;
		if ((value[0] == 'S' || value[0] == 's') && value[1] >= '1' && value[1] <= '9' &&
		    !value[2])
			return *v = value[1] - '0', true;
		return false;
	case HEX:
		return read_number(value, 16, v) && *v >= f->least;
	case DURATION:
		return read_duration(value, v);
	case RETENTION:
		return read_retention(value, v);
	case UNSIGNED:
	case SIGNED:
		return read_number(value, 10, v) && *v >= f->least && (!f->most || *v <= f->most);
	}
	return false;
}

/* The setting that was meant: it begins so, or few letters are wrong; NULL: none. */
static const char *nearest(const char *name)
{
	struct bytes word = bytes_of(name);
	const char *best = NULL;
	size_t closest = SIZE_MAX;

	for (size_t i = 0; i < config_nlisted(); i++) {
		struct bytes other = bytes_of(fields[i].s.name);
		size_t d =
		    word.n > 1 && bytes_starts(other, word) ? 0 : mistakes_between(word, other);
		if (d < closest && mistakes_are_few(word, d))
			closest = d, best = fields[i].s.name;
	}
	return best;
}

/* "1..9" becomes "1 to 9", and "a|b|c" becomes "a, b or c". */
static void put_expected(struct buf *out, const char *values)
{
	for (const char *p = values; *p; p++) {
		if (*p == '|') {
			buf_puts(out, strchr(p + 1, '|') ? ", " : " or ");
		} else if (p[0] == '.' && p[1] == '.') {
			buf_puts(out, p[2] ? " to " : " or more");
			p++;
		} else {
			buf_putc(out, *p);
		}
	}
}

/* Appends what the setting accepts.  If `value` is a number, that includes the range. */
static void describe_valid(struct buf *out, const struct field *f, const char *value)
{
	bool takes_integer = f->type == UNSIGNED || f->type == SIGNED;

	if (takes_integer && decimal_is_integer(bytes_of(value)))
		buf_printf(out, "%" PRId64 " to %" PRId64 "%s", f->least,
			   f->most ? f->most : INT64_MAX, f->unit ? f->unit : "");
	else if (f->type == RETENTION && decimal_is_quantity(bytes_of(value)))
		buf_printf(out, "0 to %d, or a time from 0s to %dh", RETENTION_MAX,
			   DURATION_MAX_HOURS);
	else if (f->type == DURATION)
		buf_printf(out, "%s, from 0s to %dh", f->s.values, DURATION_MAX_HOURS);
	else if (f->type == HEX)
		buf_printf(out, "%s from 0 to %" PRIx64, f->s.values, (uint64_t)INT64_MAX);
	else
		put_expected(out, f->s.values);
}

void config_set_version(struct config *c, uint32_t version)
{
	c->etcd_version = c->pinned_version ? c->pinned_version : version;
	if (!c->snapshot_count_given)
		c->snapshot_count = etcd_release(c->etcd_version)->snapshot_count;
}

void config_pin_version(struct config *c, uint32_t version)
{
	c->pinned_version = version;
	config_set_version(c, version);
}

bool config_set(struct config *c, const char *name, const char *value, struct buf *err)
{
	int i = config_find(name);
	int64_t v;

	if (i < 0) {
		const char *near = nearest(name);
		buf_printf(err, "unknown setting \"%s\": ", name);
		if (near)
			buf_printf(err, "did you mean %s? ", near);
		buf_puts(err, "`set` lists the settings");
		return false;
	}
	if (!read_value(&fields[i], value, &v)) {
		buf_printf(err, "invalid value \"%s\" for %s: expected ", value, name);
		describe_valid(err, &fields[i], value);
		return false;
	}
	if (fields[i].offset == offsetof(struct config, etcd_version))
		config_set_version(c, (uint32_t)v);
	else if (fields[i].offset != offsetof(struct config, seed) || !c->is_seed_pinned)
		store(c, &fields[i], v);
	c->snapshot_count_given |= fields[i].offset == offsetof(struct config, snapshot_count);
	return true;
}

bool config_check(const struct config *c, struct buf *err)
{
	if (c->election_ms >= 5 * c->heartbeat_ms && c->election_ms % c->heartbeat_ms == 0)
		return true;
	buf_printf(err,
		   "invalid election-timeout %u: expected a multiple of heartbeat-interval (%u) "
		   "that is at least %u",
		   c->election_ms, c->heartbeat_ms, 5 * c->heartbeat_ms);
	return false;
}

/* Returns the first of the value's names. */
static const char *choice_name(const struct field *f, int64_t value)
{
	for (int i = 0; i < 4 && f->choices[i].name; i++)
		if (f->choices[i].value == value)
			return f->choices[i].name;
	return "";
}

void config_get(const struct config *c, const char *name, struct buf *out)
{
	const struct field *f = &fields[config_find(name)];
	int64_t v = load(c, f);

	switch (f->type) {
	case ON_OFF:
		buf_puts(out, v ? "on" : "off");
		break;
	case CHOICE:
		buf_puts(out, choice_name(f, v));
		break;
	case MEMBER:
		if (v)
			buf_puts(out, address_name((unsigned)v));
		else
			buf_puts(out, "leader");
		break;
	case HEX:
		buf_printf(out, "%llx", (unsigned long long)v);
		break;
	case DURATION:
		put_duration(out, v);
		break;
	case RETENTION:
		if (v < 0) {
			put_duration(out, -v);
			break;
		}
		[[fallthrough]];
	case UNSIGNED:
	case SIGNED:
		buf_put_i64(out, v);
	}
}

void config_get_default(const struct config *c, const char *name, struct buf *out)
{
	const struct field *f = &fields[config_find(name)];

	if (f->offset == offsetof(struct config, snapshot_count))
		buf_put_i64(out, etcd_release(c->etcd_version)->snapshot_count);
	else
		buf_puts(out, f->s.fallback);
}

bool config_is_default(const struct config *c, const char *name)
{
	scoped(buf) value = {0}, usual = {0};

	config_get(c, name, &value);
	config_get_default(c, name, &usual);
	return bytes_eq(buf_bytes(&value), buf_bytes(&usual));
}

int64_t config_retention_ms(const struct config *c)
{
	return c->compact_retention < 0 ? -c->compact_retention : c->compact_retention * 3600000;
}

void config_init(struct config *c)
{
	struct buf err = {0};

	memset(c, 0, sizeof *c);
	for (size_t i = 0; i < NFIELDS; i++)
		config_set(c, fields[i].s.name, fields[i].s.fallback, &err);
	c->snapshot_count_given = false;
	buf_free(&err);
}
