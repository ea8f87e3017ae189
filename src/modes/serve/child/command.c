/* `serve -- COMMAND`: serves a private cluster for as long as one child process runs. */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/split.h"
#include "modes/serve/control/control.h"
#include "session/run/run.h"
#include "shell/interpreter/rules.h"
#include "sim/invariants/check.h"
#include "shell/interpreter/timed_fault.h"

#define DIRECTORY_NAME "/etcdscope-XXXXXX"
#define SOCKET_NAME "/control"

enum { STATUS_CANNOT_RUN = 126, STATUS_NOT_FOUND = 127 }; /* as in a shell */

extern char **environ; // NOLINT(readability-redundant-declaration): macOS declares it nowhere

/* ---- the control socket ---- */

/* Both are empty if the user has given --control. */
struct private_socket {
	struct buf directory, path;
};

static bool fits_socket(size_t path_length)
{
	return path_length < sizeof((struct sockaddr_un){}).sun_path;
}

/* The path must stay valid when COMMAND changes its directory. */
static const char *socket_parent(void)
{
	const char *set = getenv("TMPDIR");

	if (set && *set == '/' && fits_socket(strlen(set) + strlen(DIRECTORY_NAME SOCKET_NAME)))
		return set;
	return "/tmp";
}

static bool open_socket(struct serving *sv, struct private_socket *s, struct buf *err)
{
	if (sv->control)
		return true;
	buf_printf(&s->directory, "%s" DIRECTORY_NAME, socket_parent());
	if (!mkdtemp(s->directory.p)) {
		buf_printf(err,
			   "cannot create the control socket in %s (%s): set TMPDIR to a writable "
			   "directory, or give --control=PATH",
			   socket_parent(), strerror(errno));
		buf_free(&s->directory);
		return false;
	}
	buf_printf(&s->path, "%s" SOCKET_NAME, s->directory.p);
	sv->control = control_open(sv, s->path.p, err);
	return sv->control != NULL;
}

static void close_socket(struct serving *sv, struct private_socket *s)
{
	control_close(sv->control);
	sv->control = NULL;
	if (s->directory.n)
		rmdir(s->directory.p);
	buf_free(&s->directory);
	buf_free(&s->path);
}

/* ---- the environment ---- */

/* They may name a real cluster, or hold its password. */
static void remove_etcdctl_variables(void)
{
	char **kept = environ;

	for (char **variable = environ; variable && *variable; variable++)
		if (!bytes_starts(bytes_of(*variable), BYTES("ETCDCTL_")))
			*kept++ = *variable;
	if (kept)
		*kept = NULL;
}

static bool set_environment(const struct serving *sv, const char *socket)
{
	scoped(buf) endpoints = {0};
	char *absolute = *socket == '/' ? NULL : realpath(socket, NULL);

	if (absolute && fits_socket(strlen(absolute)))
		socket = absolute;
	status_put_endpoints(sv, true, &endpoints);
	remove_etcdctl_variables();
	bool ok = setenv("ETCDCTL_ENDPOINTS", endpoints.p, true) == 0 &&
		  setenv("ETCDSCOPE_CONTROL", socket, true) == 0;

	free(absolute);
	return ok;
}

/* ---- the run ---- */

static void print_messages(struct serving *sv)
{
	struct bytes rest = buf_bytes(&sv->told), line;

	while (bytes_split(&rest, '\n', &line))
		message_printf("%.*s", (int)line.n, line.p);
	buf_clear(&sv->told);
}

/* Some invariants are checked only at the end. */
static void check_at_end(struct serving *sv)
{
	struct player *p = sv->feed.player;
	struct violation v;

	if (!player_is_at_end(p))
		player_seek(p, player_end(p));
	loop_settle(sv);
	timed_faults_put_unstruck(&sv->told, player_shell(p));
	if (sv->violated || shell_check_end(player_mutable_shell(p), &v))
		return;
	rules_put(&sv->told, &v);
	sv->was_violated = true;
}

static int run_child(struct serving *sv, const char *socket, struct buf *err)
{
	char *const *argv = sv->options.command;

	loop_settle(sv); /* the script may have violated an invariant */
	print_messages(sv);
	int end = set_environment(sv, socket) ? child_start(argv, &sv->inheritance) : -1;

	if (end < 0) {
		int error = errno;

		buf_printf(err,
			   "cannot run %s (%s): expected a program after --, as in `-- sh test.sh`",
			   argv[0], strerror(error));
		return error == ENOENT ? STATUS_NOT_FOUND : STATUS_CANNOT_RUN;
	}
	for (; !child_has_ended(); print_messages(sv))
		loop_serve(sv, end, -1);
	check_at_end(sv);
	print_messages(sv);
	return child_status() == PROGRAM_FINE && sv->was_violated ? PROGRAM_FAILED : child_status();
}

int serve_command(struct serving *sv, bool narrate, struct buf *err)
{
	struct private_socket s = {0};
	int status = PROGRAM_USAGE;

	sv->activity.printed = narrate ? &sv->told : NULL;
	child_hold_signals();
	if (open_socket(sv, &s, err))
		status = run_child(sv, s.path.n ? s.path.p : sv->options.control, err);
	if (!child_has_ended())
		save_remove_new_recording(
		    sv); /* COMMAND never ran, and the file would block a retry */
	close_socket(sv, &s);
	bool is_recorded = serve_close(sv);

	child_repeat_interrupt();
	return status == PROGRAM_FINE && !is_recorded ? PROGRAM_FAILED : status;
}
