#include "modes/serve/control/control.h"

#include <errno.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include "modes/net/socket.h"

enum { CALLERS_MAX = 64 }; /* more wait in the backlog */

struct control {
	struct serving *sv;
	const char *path;
	struct stat file;
	struct poll_source listener;
	struct list callers;
};

struct caller {
	struct control *control;
	struct list_link link;
	struct poll_source socket;
	struct buf request;
	struct fifo response;
	bool quits;
};

/* ---- callers ---- */

static void watch(struct control *c, struct poll_source *source, int events)
{
	poller_watch(&c->sv->net.poller, source, events);
}

static void free_caller(struct caller *k)
{
	watch(k->control, &k->socket, 0);
	watch(k->control, &k->control->listener, POLLER_READ);
	list_remove(&k->control->callers, &k->link);
	close(k->socket.fd);
	buf_free(&k->request);
	buf_free(&k->response.buf);
	free(k);
}

/* The caller of `quit` stays connected, so that it returns only when the recording is complete. */
static void write_response(void *caller)
{
	struct caller *k = caller;
	struct bytes left = fifo_bytes(&k->response);
	ssize_t n = write(k->socket.fd, left.p, left.n);

	if (!socket_has_ended(n) && n != (ssize_t)left.n) {
		fifo_take(&k->response, n > 0 ? (size_t)n : 0);
	} else if (k->quits) {
		watch(k->control, &k->socket, 0);
		raise(SIGTERM);
	} else {
		free_caller(k);
	}
}

static void read_request(void *caller)
{
	struct caller *k = caller;
	char bytes[64 * KIB];
	ssize_t n = read(k->socket.fd, bytes, sizeof bytes);

	if (n > 0 && k->request.n <= CONTROL_REQUEST_MAX) {
		buf_add(&k->request, bytes, (size_t)n);
	} else if (n == 0) {
		k->quits = control_execute(k->control->sv, k->socket.fd, buf_bytes(&k->request),
					   &k->response.buf);
		k->socket.ready = write_response;
		watch(k->control, &k->socket, POLLER_WRITE);
	} else if (socket_has_ended(n)) {
		free_caller(k);
	}
}

static void accept_caller(void *control)
{
	struct control *c = control;
	int fd = socket_accept(c->listener.fd, NULL);

	if (fd < 0)
		return;
	struct caller *k = xmalloc(sizeof *k);
	*k = (struct caller){.control = c, .socket = {.fd = fd, .ready = read_request, .arg = k}};
	list_add(&c->callers, &k->link, k);
	watch(c, &k->socket, POLLER_READ);
	if (c->callers.n == CALLERS_MAX)
		watch(c, &c->listener, 0);
}

/* ---- the socket file ---- */

static bool set_address(struct sockaddr_un *a, const char *path)
{
	size_t n = strlen(path);

	*a = (struct sockaddr_un){.sun_family = AF_UNIX};
	if (n >= sizeof a->sun_path) {
		errno = ENAMETOOLONG;
		return false;
	}
	memcpy(a->sun_path, path, n + 1);
	return true;
}

static int close_failed(int fd)
{
	int why = errno;

	close(fd);
	errno = why;
	return -1;
}

int control_connect(const char *path)
{
	struct sockaddr_un a;
	int fd = set_address(&a, path) ? socket(AF_UNIX, SOCK_STREAM, 0) : -1;

	return fd < 0 || connect(fd, (struct sockaddr *)&a, sizeof a) == 0 ? fd : close_failed(fd);
}

/* A killed server leaves its socket behind.  Any other file stays. */
static void remove_stale_socket(const char *path)
{
	struct stat st;

	if (lstat(path, &st) != 0 || !S_ISSOCK(st.st_mode) || st.st_uid != geteuid())
		return;
	int fd = control_connect(path);
	if (fd >= 0)
		close(fd);
	else if (errno == ECONNREFUSED)
		unlink(path);
}

static int listen_at(const char *path)
{
	struct sockaddr_un a;
	int fd = set_address(&a, path) ? socket_open(AF_UNIX) : -1;

	if (fd < 0)
		return -1;
	remove_stale_socket(path);
	mode_t mask = umask(S_IXUSR | S_IRWXG | S_IRWXO);
	bool bound = bind(fd, (struct sockaddr *)&a, sizeof a) == 0;
	umask(mask);
	return bound && listen(fd, SOMAXCONN) == 0 ? fd : close_failed(fd);
}

struct control *control_open(struct serving *sv, const char *path, struct buf *err)
{
	int fd = listen_at(path);

	if (fd < 0) {
		buf_printf(err,
			   "--control=%s cannot be used (%s): expected an unused path of at most "
			   "100 bytes",
			   path, strerror(errno));
		return NULL;
	}
	struct control *c = xmalloc(sizeof *c);
	*c = (struct control){
	    .sv = sv, .path = path, .listener = {.fd = fd, .ready = accept_caller, .arg = c}};
	lstat(path, &c->file);
	watch(c, &c->listener, POLLER_READ);
	return c;
}

void control_close(struct control *c)
{
	struct stat now;

	if (!c)
		return;
	if (lstat(c->path, &now) == 0 && now.st_dev == c->file.st_dev &&
	    now.st_ino == c->file.st_ino)
		unlink(c->path);
	for (struct list_link *k = c->callers.first, *next; k; k = next) {
		next = k->next;
		free_caller(k->owner);
	}
	watch(c, &c->listener, 0);
	close(c->listener.fd);
	free(c);
}
