/* The moments of a trace that the sequence diagram shows: what members do, and the messages between
 * them, each with what became of it.
 *
 * A trace says everything; a picture leaves out what tells nobody anything new: an acknowledgement
 * of what was acknowledged before, a commit index that its receiver has heard, an answer to a
 * heartbeat that is not shown.  Moments are a pure function of the records and the network, so the
 * same picture comes out forward and backward.
 */
#ifndef PICTURES_MOMENTS_H
#define PICTURES_MOMENTS_H

#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "sim/cluster/trace/trace.h"

enum moment_kind {
	MOMENT_WORD,	/* something that a member does: "fsync 2" */
	MOMENT_MESSAGE, /* a message leaves */
	MOMENT_ARRIVAL, /* one that left earlier arrives */
	MOMENT_WALL	/* links between neighbours are cut, or mended */
};

/* What a member's line looks like from a moment on. */
enum lifeline : uint8_t {
	LIFELINE_SAME,
	LIFELINE_LEADS,
	LIFELINE_FOLLOWS,
	LIFELINE_PAUSED,
	LIFELINE_DOWN
};

static inline bool lifeline_is_stopped(enum lifeline line)
{
	return line == LIFELINE_PAUSED || line == LIFELINE_DOWN;
}

/* What a word changes about its member: its role, or whether its process runs. */
enum member_change : uint8_t { CHANGE_NONE, CHANGE_ROLE, CHANGE_PROCESS };

enum moment_look {
	LOOK_PLAIN,
	LOOK_ENTRY, /* entries travel in it */
	LOOK_LEADER,
	LOOK_CANDIDATE,
	LOOK_DOWN,
	LOOK_GONE /* entries are thrown away */
};

enum { LANES_MAX = 10, MOMENT_TEXT = 36, MOMENTS_LOOK_BACK = 4096 /* records */ };
#define NO_MOMENT SIZE_MAX

struct moment {
	int64_t ms;
	uint64_t record;		  /* its number in the trace */
	uint64_t first_entry, last_entry; /* that travel in it; 0: none */
	size_t step;
	size_t other; /* message: its arrival or loss; arrival: its message; NO_MOMENT: none yet */
	uint8_t kind, look;
	enum lifeline line;
	enum member_change change;
	uint16_t walls; /* MOMENT_WALL: between which lanes; bit i: i and i + 1 */
	bool routine;	/* a heartbeat or a pre-vote: it gives way to a change of a role or a log */
	bool stores;	/* an append, fsync, commit or apply */
	bool rejects;	/* a negative response, or an error */
	bool elects;	/* a granted vote */
	bool request;	/* a client's request */
	bool reply;	/* the response to one */
	bool commits;	/* the leader's commit */
	bool is_ack;	/* a response to a MsgApp or a heartbeat */
	bool precedes_append; /* a follower's commit of an entry that it appends next */
	uint8_t from, to;     /* lanes: 0 the clients, 1..9 members; a word has one lane */
	bool lost;	      /* a message that never arrives */
	bool hits_wall;	      /* it is lost because its link is cut */
	bool leaves_cut_off;  /* its link is cut when it leaves; TCP may deliver it later */
	bool covered;	      /* the next thing that its member does implies it */
	bool minor;	      /* the first to go where rows are short */
	bool is_highlighted;  /* the step tells it (highlight.h) */
	/* These are set if a client has a line of its own (sequence_clients.h). */
	uint8_t client_line;		 /* its number; 0: the shared line */
	enum lifeline client_look;	 /* that line from here on */
	bool has_left_earlier;		 /* a request that arrives after its client has stopped */
	uint8_t name_start, name_length; /* the client's name in the text, with its space */
	char text[MOMENT_TEXT];		 /* "MsgApp 2", "ack 2", "fsync 2"; safe for a terminal */
};

static inline bool moment_is_raft_message(const struct moment *m)
{
	return m->kind == MOMENT_MESSAGE && m->from && m->to;
}

/* Where the steps begin: the numbers of their first records, ascending. */
struct step_start {
	size_t step;
	uint64_t record;
};

struct moments {
	VEC(struct moment) list;
	/* Under Kubernetes: of all the routine, only who writes what matters; the clock in seconds. */
	bool folded;
	bool hides_renewals;	 /* keep-alives that succeed are left out */
	struct bytes followed;	 /* so are all but the requests of this client or key prefix */
	bool cut;		 /* its first step began before the records that were read */
	uint8_t line[LANES_MAX]; /* the members' lines before the first of them */
	uint16_t walls;		 /* likewise; the caller's, where none of them is another */
};

struct world;
/* Reads the records from `first` to the newest; `line` and the filters are the caller's.  starts: the
 * steps among them, at least the one that `first` lies in. */
void moments_read(struct moments *m, const struct world *w, const struct trace *t, uint64_t first,
		  const struct step_start *starts, size_t nstarts);
struct scene;

struct record_span {
	uint64_t first, end;
};
/* The trace records of the steps that the timeline is about: the current one, or those that made the
 * newest entry of the user's selection.  `end` is 0 if the trace does not reach back to that. */
struct record_span timeline_span(const struct scene *s);
/* Reads at most so many of the scene's newest records, and omits heartbeats whose fate is
 * unknown.  Free the result with moments_free. */
void moments_of_scene(struct moments *m, const struct scene *s, uint64_t most, bool hides_renewals);
/* Drops the moments from that record on. */
void moments_end_at(struct moments *m, uint64_t record);
void moments_free(struct moments *m);

#endif
