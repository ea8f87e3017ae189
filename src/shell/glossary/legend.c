#include "shell/glossary/legend.h"

#include "base/text.h"

const struct legend_entry legend[] = {
    {"leader", MARK_LEADER "S1 LEADER", "leader; its line is ║"},
    {"follower", MARK_FOLLOWER "S2 follower", "follower; a learner has " MARK_LEARNER},
    {"candidate", MARK_CANDIDATE "S3 candidate", "candidate; " MARK_PRE_CANDIDATE " in pre-vote"},
    {"accent-text", "━━── 0.4 s", "time until it starts an election"},
    {"term1", "[3 put][4 k=a]", "committed log entry; colour = term"},
    {"uncommitted", "(3 put)", "entry not known to be committed"},
    {"unsynced", "(3" MARK_UNSYNCED "put)", "entry not yet fsynced to the WAL"},
    {NULL, "──► ╌╌► ──" MARK_LOST, "message arrived, in flight, lost"},
    {"error-text", MARK_PARTITION " S1→S2", "partition; link cut in one direction"},
    {"error-text", MARK_LOST " · · ·  ┊", "down, cut, deleted, rejected; paused"},
    {NULL, "ack" MARK_DONE " ►COMMIT◄", "stage of a request: passed, current"},
    {NULL, "kubectl" MARK_DONE " API" MARK_DONE, "a write through the API server"},
    {NULL, "w1 a" MARK_PREFIX " seen 4", "watches prefix a, has revision 4"},
    {NULL, "◄═[PUT] (PUT)", "watch event: received, not received"},
    {"gauge", "█████░░░", "a lease's remaining TTL"},
    {NULL, "{2 3 4" MARK_TOMBSTONE "} {5}", "a key's revisions; " MARK_TOMBSTONE " = tombstone"},
    {NULL, "v1 ── v2 ━►", "a key's old and current value"},
    {NULL, "(6,1)", "bbolt row: revision 6, sub-revision 1"},
    {NULL, "░░░┃  ┊", "compacted revisions; revision read"},
    {"accent", " v2 ", "changed or used in this step"},
    {"selected", MARK_CURSOR, "the selection"},
    {"hint", "║" MARK_OMITTED "  " MARK_OMITTED " 3 more", "omitted cause; more (5 z = 5, then z)"},
};

const int legend_count = sizeof legend / sizeof *legend;

void legend_put(struct buf *out)
{
	for (const struct legend_entry *e = legend; e < legend + legend_count; e++)
		buf_printf(out, "%s%*s%s\n", e->sample,
			   LEGEND_SAMPLE_COLUMNS - text_columns(bytes_of(e->sample)), "", e->text);
}
