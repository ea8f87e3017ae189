#include "modes/connect/verdict.h"

#include "base/text.h"
#include "base/wrap.h"
#include "explain/say.h"
#include "tui/model/health.h"

static const struct known_error divergence = {
    .cause =
	"Members have applied the same entries and have different revisions, so a read depends "
	"on which member answers it. Causes are members that restarted empty or belong to "
	"different clusters, storage faults, copied database files, and "
	"bugs, as in 3.5.0 to 3.5.2.",
    .commands = {"etcdctl --endpoints=A,B,C endpoint hashkv", CHECK_COMPARE},
    .fix = "Stop the clients, and save every member to a new file before you change any.",
    .topic = TOPIC_RECONCILE};

static const struct known_error split_brain = {
    .cause =
	"The endpoints may be separate clusters with one cluster ID, each with its own writes. "
	"That happens after --force-new-cluster, or if members were restored without the full "
	"--initial-cluster. In one cluster, a member that is cut off can also name "
	"the old leader for a while.",
    .commands = {"etcdctl --endpoints=A member list  # and B and C, each alone", CHECK_COMPARE},
    .topic = TOPIC_RECONCILE};

static const struct known_error stalled_member = {
    .cause = "A member reports its status and names a leader, but a linearizable read from it has "
	     "timed out. One possible cause is a disk that hangs or is very slow. The member may "
	     "also be overloaded, far behind, cut off from a quorum, or unable to write its log "
	     "output. `etcdscope why LOG` explains its log.",
    .commands = {"etcdctl --endpoints=A,B,C endpoint health", CHECK_DISK}};

static const struct known_error silent_endpoint = {
    .cause = "The verdict counts only the members in the member list. A silent endpoint may be a "
	     "wrong address, a member's second address, or that of a removed member. After "
	     "--force-new-cluster or separate restores, its data directory may have writes that "
	     "this cluster lacks.",
    .commands = {"etcdctl member list", CHECK_COMPARE}};

static const struct known_error no_raft = {
    .cause = "The server's Status has no member ID, which every etcd member has. kine responds "
	     "like that, because it uses an SQL database and no Raft. The Status does not tell "
	     "whether writes succeed."};

static const struct known_error unknown_cause = {
    .cause = "`show story` says what was seen, and `etcdscope why LOG` explains a member's log. If "
	     "a running member does not serve or may have diverged, members may have restarted "
	     "empty, or belong to different clusters.",
    .commands = {CHECK_COMPARE}};

static bool has_stalled_member(const struct observation *o)
{
	for (unsigned i = 0; i < o->nmembers; i++)
		if (o->members[i].is_stalled)
			return true;
	return false;
}

static const struct known_error *error_of(const struct observation *o, enum health health)
{
	for (unsigned i = 0; i < o->nmembers; i++)
		if (o->members[i].role == OBSERVED_NO_RAFT)
			return &no_raft;
	switch (health) {
	case HEALTH_GOOD:
		return &silent_endpoint;
	case HEALTH_NO_SPACE:
		return error_with_title("etcdserver: mvcc: database space exceeded");
	case HEALTH_CORRUPT:
		return error_with_title("etcdserver: corrupt cluster");
	case HEALTH_NO_QUORUM:
		return error_with_title(NO_LEADER);
	case HEALTH_DIVERGED:
		return &divergence;
	case HEALTH_DEGRADED:
		return has_stalled_member(o) ? &stalled_member : &unknown_cause;
	default:
		return o->conflict ? &split_brain : &unknown_cause;
	}
}

static void put_paragraph(struct buf *out, struct bytes text)
{
	scoped(buf) safe = {0};

	text_safe(&safe, text, false);
	buf_puts(out, "  ");
	say_wrapped(out, safe.p, 2);
}

/* The verdict names the groups, unless an alarm or a lost quorum takes precedence. */
static void put_divergence(struct buf *out, const struct observation *o, enum health health)
{
	struct divergence d = health_divergence(o);
	scoped(buf) text = {0};

	if (!d.n)
		return;
	if (health != HEALTH_DIVERGED) {
		buf_puts(&text, "The members have diverged: ");
		divergence_put_groups(&text, &d);
		buf_puts(&text, ". ");
	}
	divergence_put_risk(&text, &d);
	put_paragraph(out, buf_bytes(&text));
}

static void put_silent_endpoints(struct buf *out, const struct observation *o)
{
	for (unsigned i = 0; i < o->nsilent_endpoints; i++) {
		buf_puts(out, "  ");
		text_safe(out, bytes_of(o->silent_endpoints[i]), false);
		buf_puts(out, " does not respond, and is not counted as a member.\n");
	}
}

bool verdict_explain(const struct observation *o, struct buf *out)
{
	scoped(buf) verdict = {0};
	enum health health = health_put_verdict(&verdict, o);
	bool needs_explanation = health != HEALTH_GOOD || o->nsilent_endpoints;

	if (needs_explanation) {
		text_safe(out, buf_bytes(&verdict), false);
		buf_putc(out, '\n');
		put_silent_endpoints(out, o);
		put_divergence(out, o, health);
		if (o->conflict)
			put_paragraph(out, bytes_of(o->conflict_facts));
		say_advice(out, error_of(o, health), "etcdscope ");
	}
	return needs_explanation;
}
