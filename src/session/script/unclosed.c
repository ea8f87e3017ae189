#include "session/script/unclosed.h"

#include <limits.h>

#include "base/minmax.h"
#include "base/split.h"
#include "base/sum/hash.h"

enum { PHASE_BITS = 2, CODE_BITS = 16 };
enum { SEARCH_ALLOWANCE = 2 << 20, PASSES_MAX = 16 };

static void forget(struct failed_searches *f)
{
	idmap_free(&f->dead_ends);
	idmap_free(&f->delimiters);
}

void unclosed_free(struct unclosed_lines *u)
{
	vec_free(&u->trail);
	forget(&u->failed[false]);
	forget(&u->failed[true]);
}

static struct pasted_state state_of(const struct extent *e)
{
	if (e->stage == EXTENT_SHELL)
		return pasted_scan_state(&e->scan);
	bool counts_lines = e->block >= BLOCK_PASSWORD;
	return (struct pasted_state){.phase = PASTED_ENDED,
				     .code = counts_lines ? 0 : e->block << 1 | e->in_last_part};
}

static uint64_t key_of(size_t line, const struct pasted_state *state)
{
	return ((uint64_t)line << PHASE_BITS | state->phase) << CODE_BITS | state->code;
}

/* Maps depths, which may be negative, to unsigned numbers in the same order. */
static uint64_t rank_of(int64_t depth)
{
	return depth < INT_MIN ? 0 : (uint64_t)(depth - INT_MIN);
}

static bool never_closes(const struct failed_searches *f, size_t line,
			 const struct pasted_state *state)
{
	if (line >= f->last_line)
		return false;
	if (state->phase != PASTED_HERE_DOCUMENT)
		return rank_of(state->depth) >= idmap_get(&f->dead_ends, key_of(line, state));
	uint64_t last = idmap_get(&f->delimiters, state->delimiter_hash);
	return state->delimiter_hash && (last == IDMAP_NONE || last <= line);
}

bool unclosed_is_dead_end(struct unclosed_lines *u, size_t first_line, const struct extent *e)
{
	bool is_first = u->first_line != first_line;

	if (is_first) {
		u->first_line = first_line;
		u->may_be_prose = e->first_line != OPEN_LINE_COMMAND;
		u->trail.n = 0;
	}
	if (is_first ? e->stage != EXTENT_SHELL : !u->trail.n)
		return false;
	struct pasted_state state = state_of(e);
	vec_push(&u->trail, state);
	return never_closes(&u->failed[u->may_be_prose], first_line + u->trail.n - 1, &state);
}

static void index_delimiters(struct unclosed_lines *u, struct bytes text)
{
	struct failed_searches *f = &u->failed[u->may_be_prose];
	struct bytes line;

	for (size_t number = u->first_line; bytes_split(&text, '\n', &line); number++) {
		idmap_set(&f->delimiters, bytes_hash(pasted_delimiter(line, false)), number);
		idmap_set(&f->delimiters, bytes_hash(pasted_delimiter(line, true)), number);
	}
}

/* Goes back through the phase in which the search failed.  `spare` is the number of loops that could
 * be missing from the depth without letting the command end on any later line. */
static void add_dead_ends(struct unclosed_lines *u)
{
	struct failed_searches *f = &u->failed[u->may_be_prose];
	const struct pasted_state *last = &u->trail.v[u->trail.n - 1];
	uint64_t known = idmap_get(&f->dead_ends, key_of(u->first_line + u->trail.n - 1, last));
	int64_t spare =
	    known <= rank_of(last->depth) ? (int64_t)(rank_of(last->depth) - known) : INT_MAX;

	for (size_t i = u->trail.n; i-- > 0;) {
		const struct pasted_state *state = &u->trail.v[i];
		if (state->phase != last->phase)
			break;
		if (state->depends_on_depth)
			spare = min_i64(spare, state->depth - 1);
		if (state->code)
			idmap_set(&f->dead_ends, key_of(u->first_line + i, state),
				  rank_of(state->depth - spare));
	}
}

static bool is_over_limit(const struct unclosed_lines *u)
{
	return u->bytes_searched > SEARCH_ALLOWANCE + PASSES_MAX * u->bytes_covered;
}

bool unclosed_add(struct unclosed_lines *u, struct bytes text)
{
	if (!u->trail.n)
		return false;
	struct failed_searches *f = &u->failed[u->may_be_prose];
	size_t last_line = u->first_line + u->trail.n - 1;
	if (last_line > f->last_line) {
		f->last_line = last_line;
		u->bytes_covered += text.n;
		forget(f);
		index_delimiters(u, text);
	}
	add_dead_ends(u);
	u->bytes_searched += text.n;
	return !is_over_limit(u);
}

const char *unclosed_error(const struct unclosed_lines *u, const struct extent *e)
{
	return is_over_limit(u) ? "too many unfinished commands: expected the end of a block or "
				  "here-document that begins after this line"
				: extent_error(e);
}
