#include "tui/model/subject.h"

#include "session/player/view.h"

enum { INPUTS_SEARCHED = 256 };

static const char *const names[SUBJECT_COUNT] = {"auto",  "store", "raft",   "watch",
						 "lease", "disk",  "latency"};

const char *subject_name(enum subject subject)
{
	return names[subject];
}

enum subject subject_named(struct bytes name)
{
	for (enum subject s = SUBJECT_STORE; s < SUBJECT_COUNT; s++)
		if (bytes_is(name, names[s]))
			return s;
	return SUBJECT_AUTO;
}

enum subject subject_of_row(const struct command_row *row)
{
	if (!row)
		return SUBJECT_AUTO;
	return !row->subject && row->group == GROUP_FAULTS ? SUBJECT_RAFT : row->subject;
}

enum subject subject_of_newest_command(const struct player *p)
{
	size_t end = player_inputs_begun(p), first = player_first_step_input(p);

	for (size_t i = end; i > first && end - i < INPUTS_SEARCHED; i--) {
		enum subject own = subject_of_row(player_input_at(p, i - 1).row);

		if (own)
			return own;
	}
	return SUBJECT_RAFT;
}

/* Searches the inputs first .. end - 1 from the last. */
static bool find_keys(const struct player *p, size_t first, size_t end, struct bytes *keys)
{
	for (size_t i = end; i > first; i--) {
		const struct command_facts *f = player_input_facts(p, i - 1);

		if (f && strcmp(f->setting, "keys") == 0) {
			*keys = bytes_of(f->argument);
			return true;
		}
	}
	return false;
}

struct bytes subject_keys(const struct player *p)
{
	size_t end = player_inputs_begun(p);
	size_t recent = end > INPUTS_SEARCHED ? end - INPUTS_SEARCHED : 0;
	struct bytes keys = BYTES("");

	if (!find_keys(p, recent, end, &keys))
		find_keys(p, 0, recent < INPUTS_SEARCHED ? recent : INPUTS_SEARCHED, &keys);
	return bytes_is(keys, "all") ? BYTES("") : keys;
}

int subject_names_key(struct bytes keys, struct bytes key)
{
	int position = 0;

	for (size_t start = 0, i = 0; keys.n && i <= keys.n; i++) {
		if (i < keys.n && keys.p[i] != ',')
			continue;
		position++;
		if (i > start && bytes_find(key, (struct bytes){keys.p + start, i - start}))
			return position;
		start = i + 1;
	}
	return 0;
}
