/* What to type instead of an unknown command. */
#include <ctype.h>

#include "base/mistakes.h"
#include "shell/interpreter/help/lookup.h"
#include "shell/interpreter/screen_setting.h"

/* Words that people know from other programs.  The advice is given if `command` is available. */
static const struct {
	const char *words, *command, *advice;
} familiar[] = {
    {"crash|fail|shutdown|down", "kill",
     "`kill S1` stops a member, `interrupt r1` a background command, and `record off` a recording"},
    {"isolate|split", "partition", "`partition S3` isolates a member"},
    {"unpartition|uncut|repair|recover|revive|fix", "heal",
     "`heal` repairs the network, and `restart S1` starts a killed member"},
    {"unpause|unfreeze", "resume", "`resume S1` resumes a paused member"},
    {"freeze", "pause-member", "`pause S1` freezes a member, and `pause r1` a client"},
    {"delay|latency|slow|loss", "net",
     "try `net S1 --delay=50ms`, `disk S1 --delay=20ms` or `stall w1`"},
    {"unlock|release|resign", "lock",
     "`interrupt r1` releases the lock of the background command r1; see `jobs`"},
    {"status|state|info|members", "show",
     "`show members` shows each member's state, and which one is the leader"},
    {"log|logs", "trace",
     "`show logs` prints the members' logs, and `show S1` a member's Raft log"},
    {"election|campaign|vote", "timeout", "`timeout S2` makes S2 start an election"},
    {"load|open|run", "source", "`demo FILE` steps through a script, and `source FILE` runs it"},
    {"ps|fg|bg|watches|watchers", "jobs", "`jobs` lists the background commands and the watchers"},
    {"tick|advance", "wait", "`wait 3` lets three seconds pass"},
    {"redo", "goto", "`goto end` runs the undone commands again"},
    {"forward", "continue", "`next` goes forward one step"},
    {"disconnect", "drop", "`drop w1` disconnects a watcher, and `partition S3` a member"},
    {"reconnect", "resume", "`resume w1` reconnects a watcher, and `heal` repairs the network"},
    {"delete|rm|remove", "del", "`del KEY` deletes a key"},
    {"write|create|insert|mk", "put", "`put KEY VALUE` writes a key"},
    {"read|cat", "get", "`get KEY` reads a key"},
    {"ls|list|dir|range", "get", "`get \"\" --prefix --keys-only` lists all keys"},
    {"ttl|renew|keepalive", "lease keep-alive", "see `help lease`"},
    {"commands|apropos", "help", "`help` lists the common commands, and `help all` the others"},
    {"clear|cls", "new", "Ctrl-L clears the terminal, and `new` starts a new cluster"},
    {"reset|init|etcd|goreman", "new", "a cluster is already running; `new` starts a new one"},
    {"systemctl|service|crictl", "start", "use `kill S1` and `start S1 [--data-dir=DIR]`"},
    {"vi|vim|nano", "start",
     "for etcd.yaml use `kill S1` and `start S1 --data-dir=DIR`, for kube-apiserver.yaml `kube "
     "encryption -f FILE`"},
    {"apiVersion:|kind:", "kubectl",
     "put YAML after `kubectl apply -f -` or `kube encryption -f -`, and finish with `end`"},
};

bool command_table_offers(struct command_table table, const char *name)
{
	for (size_t i = 0; i < table.n; i++)
		if (strcmp(table.rows[i]->name, name) == 0)
			return command_is_available(table.rows[i]);
	return false;
}

void command_put_familiar_words(struct buf *out, const char *command)
{
	for (size_t i = 0; i < sizeof familiar / sizeof *familiar; i++)
		if (strcmp(familiar[i].command, command) == 0)
			buf_printf(out, "%s|", familiar[i].words);
}

/* Returns what to type instead of a word that is known from other programs, or NULL. */
static const char *command_advice(struct command_table table, struct bytes word)
{
	for (size_t i = 0; i < sizeof familiar / sizeof *familiar; i++)
		if (choice_index(familiar[i].words, word) >= 0 &&
		    command_table_offers(table, familiar[i].command))
			return familiar[i].advice;
	return NULL;
}

/* The listed name that is most similar to the word, which may also be a name's second word: `grant`
 * finds `lease grant`.  Empty if none is close. */
static struct bytes similar_name(struct command_table table, struct bytes word)
{
	struct bytes best = BYTES("etcdctl"); /* a prefix of commands, which has no row */
	size_t fewest = mistakes_between(word, best);

	if (!fewest || !mistakes_are_few(word, fewest)) {
		best = (struct bytes){0};
		fewest = SIZE_MAX;
	}
	for (size_t i = 0; i < table.n; i++) {
		const char *name = table.rows[i]->name;
		struct bytes first = {name, strcspn(name, " ")};
		size_t mistakes = mistakes_between(word, first);

		if (table.rows[i]->alias &&
		    mistakes_between(word, bytes_of(table.rows[i]->alias)) < mistakes) {
			mistakes = mistakes_between(word, bytes_of(table.rows[i]->alias));
			first = bytes_of(table.rows[i]->alias);
		} else if (name[first.n] && bytes_is(word, name + first.n + 1)) {
			mistakes = 0;
			first = bytes_of(name);
		}
		if (command_is_listed(table.rows[i]) && mistakes < fewest &&
		    mistakes_are_few(word, mistakes)) {
			fewest = mistakes;
			best = first;
		}
	}
	return best;
}

bool command_resembles_etcdctl(struct command_table table, struct bytes word)
{
	struct bytes similar = similar_name(table, word);

	for (size_t i = 0; i < table.n; i++) {
		struct bytes name = bytes_of(table.rows[i]->name);

		if (table.rows[i]->group == GROUP_ETCDCTL &&
		    (bytes_starts(name, word) || (similar.n && bytes_starts(name, similar))))
			return true;
	}
	return bytes_is(similar, "etcdctl");
}

/* Are both a letter and a digit, with the same letter, such as "S1" and "s3"? */
static bool is_same_kind(const char *example, struct bytes word)
{
	return word.n == 2 &&
	       toupper((unsigned char)word.p[0]) == toupper((unsigned char)example[0]) &&
	       isdigit((unsigned char)word.p[1]) && isdigit((unsigned char)example[1]);
}

/* If the user has named a member or a watcher, it replaces those of the examples. */
static void put_advice(struct buf *out, const char *advice, struct bytes argument)
{
	for (const char *p = advice; *p; p++)
		buf_putc(out, p > advice && strchr("Sw", p[-1]) && is_same_kind(p - 1, argument)
				  ? argument.p[1]
				  : *p);
}

void command_suggest(struct command_table table, struct bytes word, struct bytes argument,
		     struct buf *err)
{
	scoped(buf) lower = {0};

	for (size_t i = 0; i < word.n; i++)
		buf_putc(&lower, (char)tolower((unsigned char)word.p[i]));
	const char *advice = command_advice(table, word);
	struct bytes similar = similar_name(table, buf_bytes(&lower));

	buf_printf(err, "unknown command \"%.*s\": ", (int)word.n, word.p);
	if (advice)
		put_advice(err, advice, argument);
	else if (similar.n)
		buf_printf(err, "did you mean %.*s?", (int)similar.n, similar.p);
	else
		buf_puts(err, "`help` lists the commands");
}
