#include "session/player/typed_steps.h"

#include "commands/simulator/rows.h"
#include "commands/whatif/command.h"
#include "session/player/branches.h"
#include "session/player/exercises.h"
#include "session/player/live.h"

/* --- looks */

/* A script does not repeat the rejected line, so it would print something else. */
static bool is_about_rejected_line(const struct player *p, const struct command_line *l)
{
	if (l->row == &cmd_why)
		return !l->nargs && p->line_error.text.n;
	return player_shows_rejected_status(p, l);
}

/* After a step back, an input would begin a branch. */
bool player_look_becomes_step(const struct player *p, const struct command_line *l)
{
	return !p->requires_keep && player_is_at_end(p) &&
	       annotations_have_question(player_annotations_here(p)) && line_is_plain_look(l) &&
	       !player_first_exercise(p) && !is_about_rejected_line(p, l);
}

void player_require_keep(struct player *p, bool on)
{
	p->requires_keep = on;
}

/* --- questions */

struct questions {
	VEC(struct bytes) lines;
};

static void questions_free(struct questions *q)
{
	vec_free(&q->lines);
}

static void add_questions(struct questions *q, const struct buf *annotations)
{
	struct bytes rest = annotations ? buf_bytes(annotations) : BYTES("");

	for (struct bytes line; scope_next_line(&rest, &line);)
		if (scope_line_kind(line) == LINE_QUESTION)
			vec_push(&q->lines, line);
}

static void read_questions(struct questions *q, const struct player *p, const struct branch *b)
{
	add_questions(q, &p->opening);
	for (size_t i = 0; i < b->inputs.n; i++)
		add_questions(q, b->inputs.v[i]->annotations);
}

static size_t count_questions(const struct player *p, const struct branch *b)
{
	scoped(questions) q = {0};

	read_questions(&q, p, b);
	return q.lines.n;
}

size_t player_typed_questions(const struct player *p)
{
	return count_questions(p, p->b);
}

bool player_has_typed_question(const struct player *p)
{
	return player_typed_questions(p) && !player_first_exercise(p);
}

struct bytes player_first_annotation(const struct player *p)
{
	struct bytes rest = buf_bytes(&p->opening), line = BYTES("");

	scope_next_line(&rest, &line);
	return line;
}

static bool includes(const struct questions *q, struct bytes line)
{
	for (size_t i = 0; i < q->lines.n; i++)
		if (bytes_eq(q->lines.v[i], line))
			return true;
	return false;
}

/* The ancestor's last question whose text the current branch lacks.  If texts repeat, there may be
 * none, and the result is its very last. */
static struct bytes missing_question(const struct player *p, const struct branch *ancestor)
{
	scoped(questions) own = {0}, theirs = {0};

	read_questions(&own, p, p->b);
	read_questions(&theirs, p, ancestor);
	for (size_t i = theirs.lines.n; i-- > 0;)
		if (!includes(&own, theirs.lines.v[i]))
			return theirs.lines.v[i];
	return theirs.lines.v[theirs.lines.n - 1];
}

/* `new` in a loaded script begins such a branch. */
static bool starts_afresh(const struct branch *b)
{
	return !b->from_input && b->inputs.n && b->inputs.v[0]->setup && b->inputs.v[0]->free_play;
}

/* Questions are counted, not compared, because a teacher who goes back may reword them. */
struct lost_question player_lost_question(const struct player *p)
{
	const struct branch *b = p->b, *fullest = NULL;
	size_t most = count_questions(p, b);

	while (!starts_afresh(b) && (b = player_parent_of(p, b))) {
		size_t n = count_questions(p, b);

		if (n > most) {
			most = n;
			fullest = b;
		}
	}
	if (!fullest || player_first_exercise(p))
		return (struct lost_question){0};
	return (struct lost_question){fullest->name, missing_question(p, fullest)};
}
