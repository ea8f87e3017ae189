/* `etcdscope serve`: real clients on the simulated cluster.  ../README.md has the design. */
#ifndef SERVE_SERVE_H
#define SERVE_SERVE_H

#include "session/interactive/session.h"

struct serve_options {
	const char *listen, *cert, *key, *ca, *record, *script; /* NULL: not given */
	const char *allow_host, *control;
	const char
	    *lease_ids; /* the value of that setting; NULL: the script's choice, or else member */
	char *const *command; /* the words after `--`, up to a NULL; NULL: there is no `--` */
	bool insecure, has_manual_clock;
	unsigned kube_nodes; /* simulated nodes for a real control plane */
	int64_t token_ttl_ms;
	size_t max_memory; /* bytes */
};

struct serving;

/* Runs the script, listens, and becomes the host of the session, which is new and has no journal.
 * hooks: those of its player.  From here on the files that the process makes have mode 0600.
 * NULL: err says why. */
struct serving *serve_open(struct session *s, struct shell_hooks hooks,
			   const struct serve_options *o, struct buf *err);
/* Serves without the screen until `quit` or a signal; lines of standard input are commands.
 * narrate: it prints a line for each request. */
void serve_console(struct serving *sv, bool narrate);
/* False: the recording is not whole, and a message has said so. */
bool serve_close(struct serving *sv);
/* Runs options.command, serves until it ends, and calls serve_close.  Returns the exit status, and may
 * leave a message in err; if SIGINT killed the command, it kills this process too.
 * narrate: it prints a line for each request, on standard error. */
[[nodiscard]] int serve_command(struct serving *sv, bool narrate, struct buf *err);

struct ctl_options {
	const char *path, *format;
	int64_t wait_ms;
};

/* Sends the words to the control socket as one command.  Returns the exit status. */
int ctl_send(const struct ctl_options *o, char **words, int n);

#endif
