#include "modes/serve/transport/sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/resource.h>
#include <unistd.h>

#include "modes/net/socket.h"

enum {
	ACCEPTS = 64,		/* at a time */
	READ_SHARE = 256 * KIB, /* of one connection in one turn */
	WRITE_SHARE = 2 * MIB,
	OTHER_FILES = 128
};

/* ---- connections ---- */

/* Frees the connection and returns its descriptor. */
static int detach(struct sockets *n, struct connection *c)
{
	int fd = c->socket.fd;

	poller_watch(&n->poller, &c->socket, 0);
	openssl.SSL_free(c->tls);
	connection_free(c);
	return fd;
}

static void close_cleanly(struct sockets *n, struct connection *c)
{
	if (c->tls)
		tls_shutdown(c->tls);
	linger_close(&n->linger, detach(n, c), n->traffic.now_ms);
}

static void report_tls_error(const struct connection *c)
{
	scoped(buf) why = {0};

	tls_put_error(c->tls, &why);
	connection_report(c, c->protocol ? "TLS" : "TLS handshake", why.p);
}

/* Returns the number of bytes read. */
static size_t read_once(struct connection *c)
{
	char bytes[TLS_RECORD_MAX];
	ssize_t n = c->tls ? tls_read(c->tls, bytes, sizeof bytes)
			   : read(c->socket.fd, bytes, sizeof bytes);

	if (n <= 0) {
		c->hung_up = n == 0;
		c->broken |= n < 0 && socket_has_ended(n);
		if (n < 0 && c->tls && errno == EPROTO)
			report_tls_error(c);
		return 0;
	}
	if (c->tls && !c->protocol && !c->certified.n)
		tls_put_common_name(c->tls, &c->certified);
	connection_receive(c, (struct bytes){bytes, (size_t)n});
	return (size_t)n;
}

/* A short read has emptied a plaintext socket; with TLS it has only ended a record. */
static void read_connection(void *connection)
{
	struct connection *c = connection;

	connection_wake(c);
	for (size_t total = 0, n; total < READ_SHARE && !c->cut && !c->broken; total += n) {
		n = read_once(c);
		if (n == 0 || (!c->tls && n < TLS_RECORD_MAX))
			break;
	}
}

static void begin_tls(struct sockets *n, struct connection *c)
{
	scoped(buf) why = {0};

	if (!tls_server_load(&n->tls, &why))
		connection_report(c, "certificate reload", why.p);
	c->tls = tls_server_accept(&n->tls, c->socket.fd);
}

/* A cut connection is not read, so it remains after its client has given up and dialed again. */
static bool is_in_use(const struct connection *c)
{
	return c->name[0] && !c->cut;
}

/* Closes the oldest connection that is not in use, which may be the one just accepted. */
static void shed_connection(struct sockets *n)
{
	const struct list_link *k = n->traffic.connections.first;

	while (is_in_use(k->owner))
		k = k->next;
	connection_report(k->owner, "connection", "etcdscope: too many connections");
	close(detach(n, k->owner));
}

static void open_connection(struct sockets *n, unsigned member, int fd, const union address *peer)
{
	struct connection *c = connection_new(&n->traffic, member);

	c->socket = (struct poll_source){.fd = fd, .ready = read_connection, .arg = c};
	address_print(peer, c->peer, sizeof c->peer);
	if (n->tls.context)
		begin_tls(n, c);
	socket_tune_tcp(fd);
	poller_watch(&n->poller, &c->socket, POLLER_READ);
	if (n->traffic.connections.n > CONNECTIONS_MAX)
		shed_connection(n);
}

/* Left in the backlog, the client would wake us for ever. */
static void turn_away(struct sockets *n, int listener)
{
	close(n->spare);
	int fd = accept(listener, NULL, NULL);
	if (fd >= 0)
		close(fd);
	n->spare = open("/dev/null", O_RDONLY | O_CLOEXEC);
}

static void accept_some(void *port)
{
	struct port *p = port;

	for (int i = 0; i < ACCEPTS; i++) {
		union address peer = {0};
		int fd = socket_accept(p->socket.fd, &peer);
		if (fd < 0 && (errno == EMFILE || errno == ENFILE))
			turn_away(p->all, p->socket.fd);
		if (fd < 0)
			return;
		open_connection(p->all, (unsigned)(p - p->all->ports) + 1, fd, &peer);
	}
}

/* True: all is sent. */
static bool write_connection(struct connection *c)
{
	for (size_t sent = 0; sent < WRITE_SHARE;) {
		struct bytes out = connection_output(c);
		if (out.n == 0 || c->broken)
			return true;
		ssize_t n = c->tls ? tls_write(c->tls, out) : write(c->socket.fd, out.p, out.n);
		c->broken = socket_has_ended(n);
		if (n <= 0)
			break;
		fifo_take(&c->out, (size_t)n);
		sent += (size_t)n;
	}
	return false;
}

void sockets_write(struct sockets *n)
{
	for (struct connection *c; (c = list_take(&n->traffic.outbox));) {
		bool frozen = c->cut || n->ports[c->member - 1].state == PORT_FROZEN;
		bool all = !frozen && write_connection(c) &&
			   !(c->tls && openssl.SSL_want(c->tls) == SSL_WRITING);
		if (c->broken || (c->hung_up && !frozen) || (c->closing && all))
			close_cleanly(n, c);
		else if (frozen)
			poller_watch(&n->poller, &c->socket, 0);
		else
			poller_watch(&n->poller, &c->socket,
				     POLLER_READ | (all ? 0 : POLLER_WRITE));
	}
}

/* ---- ports ---- */

static void unbind(struct port *p)
{
	poller_watch(&p->all->poller, &p->socket, 0);
	if (p->socket.fd >= 0)
		close(p->socket.fd);
	p->socket.fd = -1;
	p->state = PORT_CLOSED;
}

/* Port 0 becomes the one that the kernel chose, for good. */
static bool bind_port(const struct sockets *n, struct port *p)
{
	socklen_t size = address_size(&p->address);
	char text[PEER_SIZE];

	p->socket.fd = socket_open(p->address.any.sa_family);
	if (p->socket.fd >= 0)
		socket_set_option(p->socket.fd, SOL_SOCKET, SO_REUSEADDR, 1);
	bool bound = p->socket.fd >= 0 && bind(p->socket.fd, &p->address.any, size) == 0 &&
		     getsockname(p->socket.fd, &p->address.any, &size) == 0;
	int why = errno;
	address_print(&p->address, text, sizeof text);
	snprintf(p->url, sizeof p->url, "%s://%s", n->tls.context ? "https" : "http", text);
	if (!bound)
		unbind(p);
	errno = why;
	return bound;
}

/* A connection that thaws may have something to send; the outbox also has it polled again. */
static void tell_connections(struct sockets *n, unsigned member, enum port_state state)
{
	for (struct list_link *k = n->traffic.connections.first, *next; k; k = next) {
		struct connection *c = k->owner;
		next = k->next;
		if (c->member != member)
			continue;
		if (state == PORT_CLOSED)
			close(detach(n, c));
		else if (state == PORT_FROZEN)
			poller_watch(&n->poller, &c->socket, 0);
		else
			connection_wake(c);
	}
}

bool sockets_set_port(struct sockets *n, unsigned member, enum port_state state)
{
	struct port *p = &n->ports[member - 1];

	if (state != p->state) {
		tell_connections(n, member, state);
		if (state == PORT_CLOSED)
			unbind(p);
	}
	if (p->socket.fd < 0 && !bind_port(n, p))
		return false;
	if (p->state == PORT_CLOSED && state != PORT_CLOSED && listen(p->socket.fd, SOMAXCONN) != 0)
		return false;
	p->state = state;
	poller_watch(&n->poller, &p->socket, state == PORT_OPEN ? POLLER_READ : 0);
	return true;
}

void sockets_init(struct sockets *n)
{
	rlim_t wanted = CONNECTIONS_MAX + LINGERING_MAX + OTHER_FILES;
	struct rlimit files;

	if (getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < wanted) {
		files.rlim_cur = files.rlim_max < wanted ? files.rlim_max : wanted;
		setrlimit(RLIMIT_NOFILE, &files);
	}
	*n = (struct sockets){.linger.poller = &n->poller,
			      .spare = open("/dev/null", O_RDONLY | O_CLOEXEC)};
	poller_init(&n->poller);
	for (struct port *p = n->ports; p < n->ports + MEMBERS_MAX; p++)
		*p = (struct port){.all = n, .socket = {.fd = -1, .ready = accept_some, .arg = p}};
}

void sockets_free(struct sockets *n)
{
	while (n->traffic.connections.first)
		close(detach(n, n->traffic.connections.first->owner));
	for (unsigned i = 0; i < MEMBERS_MAX; i++)
		unbind(&n->ports[i]);
	linger_expire(&n->linger, INT64_MAX);
	tls_server_free(&n->tls);
	poller_free(&n->poller);
	close(n->spare);
}
