#include "tui/model/subject.h"

#include "session/script/player/view.h"
#include "shell/interpreter/table.h"

enum { INPUTS_SEARCHED = 256 };

static const char *const names[SUBJECT_COUNT] = {"auto",  "store", "raft",   "watch",
						 "lease", "disk",  "latency"};

static const struct {
	const char *word;
	enum subject subject;
} commands[] = {
    {"get", SUBJECT_STORE},	    {"txn", SUBJECT_STORE},	 {"compact", SUBJECT_STORE},
    {"compaction", SUBJECT_STORE},  {"defrag", SUBJECT_STORE},	 {"watch", SUBJECT_WATCH},
    {"informer", SUBJECT_WATCH},    {"watcher", SUBJECT_WATCH},	 {"drop", SUBJECT_WATCH},
    {"resume", SUBJECT_WATCH},	    {"stall", SUBJECT_WATCH},	 {"lease", SUBJECT_LEASE},
    {"lock", SUBJECT_LEASE},	    {"elect", SUBJECT_LEASE},	 {"stepping", SUBJECT_RAFT},
    {"kill", SUBJECT_RAFT},	    {"partition", SUBJECT_RAFT}, {"cut", SUBJECT_RAFT},
    {"disk", SUBJECT_RAFT},	    {"member", SUBJECT_RAFT},	 {"move-leader", SUBJECT_RAFT},
    {"pause-member", SUBJECT_RAFT},
};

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

static struct bytes take_word(const char **text)
{
	struct bytes word = {*text, strcspn(*text, " \n")};

	*text += word.n;
	while (**text == ' ')
		++*text;
	return word;
}

static enum subject subject_of_command(const char *text)
{
	struct bytes word = take_word(&text);

	if (bytes_is(word, "as")) {
		take_word(&text);
		word = take_word(&text);
	}
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
		if (word.p[0] == commands[i].word[0] && bytes_is(word, commands[i].word))
			return commands[i].subject;
	return SUBJECT_AUTO;
}

/* The NAME of "layout NAME" or "set layout NAME". */
static enum subject subject_of_layout_line(const char *text)
{
	struct bytes word = take_word(&text);

	if (bytes_is(word, "set"))
		word = take_word(&text);
	return bytes_is(word, "layout") ? subject_named(take_word(&text)) : SUBJECT_AUTO;
}

/* A lesson is about leases once it uses one, even in its set-up; a bare grant is just a write. */
static enum subject subject_in_lesson(const char *text, bool set_up)
{
	if (strstr(text, " --lease"))
		return SUBJECT_LEASE;
	return set_up || strstr(text, "lease grant") ? SUBJECT_AUTO : subject_of_command(text);
}

static enum subject subject_of_lesson(const struct player *p)
{
	enum subject implied = SUBJECT_AUTO, named = SUBJECT_AUTO;
	size_t begun = player_inputs_begun(p), end = player_end(p).input;
	size_t first = player_first_step_input(p);

	for (size_t i = 0; i < end && i < INPUTS_SEARCHED; i++) {
		const char *text = player_input_at(p, i).text;
		if (!text)
			continue;
		enum subject own = subject_in_lesson(text, i < first);
		implied = own > implied ? own : implied;
		if (i < begun && subject_of_layout_line(text))
			named = subject_of_layout_line(text);
	}
	return named ? named : implied;
}

bool lesson_has_faults(const struct player *p)
{
	size_t end = player_end(p).input;

	for (size_t i = 0; i < end && i < INPUTS_SEARCHED; i++) {
		const char *text = player_input_at(p, i).text;

		if (text && subject_of_command(text) == SUBJECT_RAFT &&
		    !bytes_is(take_word(&text), "stepping"))
			return true;
	}
	return false;
}

static enum subject subject_of_newest_command(const struct player *p)
{
	size_t end = player_inputs_begun(p), first = player_first_step_input(p);

	for (size_t i = end; i > first && end - i < INPUTS_SEARCHED; i--) {
		struct player_input in = player_input_at(p, i - 1);
		if (!in.row)
			continue;
		enum subject own = subject_of_command(in.row->name);
		if (own)
			return own;
		if (in.row->group == GROUP_FAULTS)
			return SUBJECT_RAFT;
	}
	return SUBJECT_AUTO;
}

/* What it sets up, runs and allows decides, so the layout stays while the student types. */
static enum subject subject_of_exercise(const struct exercise *e)
{
	enum subject found = SUBJECT_STORE;

	for (size_t i = 0; i < e->commands.n + e->allowed.n; i++) {
		const char *text =
		    i < e->commands.n ? e->commands.v[i].text.p : e->allowed.v[i - e->commands.n].p;
		enum subject own =
		    strcmp(text, "faults") == 0 ? SUBJECT_RAFT : subject_in_lesson(text, false);

		found = own > found ? own : found;
	}
	return found;
}

enum subject subject_of(const struct player *p)
{
	enum subject found = player_is_lesson(p)  ? subject_of_lesson(p)
			     : player_exercise(p) ? subject_of_exercise(player_exercise(p))
						  : subject_of_newest_command(p);

	return found ? found : SUBJECT_RAFT;
}

/* Searches the inputs first .. end - 1 from the last. */
static bool find_keys(const struct player *p, size_t first, size_t end, struct bytes *keys)
{
	for (size_t i = end; i > first; i--) {
		const char *text = player_input_at(p, i - 1).text;

		if (text && bytes_is(take_word(&text), "set") &&
		    bytes_is(take_word(&text), "keys") && *text) {
			*keys = take_word(&text);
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
	if (keys.n > 1 && (*keys.p == '"' || *keys.p == '\''))
		keys = (struct bytes){keys.p + 1, keys.n - 2};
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
