/* A non-blocking connection to a URL, with or without TLS, that explains its failures. */
#ifndef CONNECT_DIAL_H
#define CONNECT_DIAL_H

#include "modes/connect/client/url.h"
#include "modes/net/poller.h"
#include "modes/net/tls.h"

/* The owner zeroes it and sets the first four fields, with source.fd = -1. */
struct dialer {
	struct url url;
	struct poller *poller;
	SSL_CTX *context; /* for https; not owned */
	struct poll_source source;

	struct addrinfo *addresses, *next_address;
	SSL *tls;
	bool connected;
	struct buf
	    failure; /* the cause of a failure; empty if the peer just closed the connection */
};

/* Starts to connect; the first call blocks to resolve the host.  False: it has failed. */
bool dialer_start(struct dialer *d);
/* Call when the socket is ready and `connected` is not yet set.  False: no address is left. */
bool dialer_continue(struct dialer *d);
/* These return the bytes transferred, 0 if the socket is not ready, or -1 if the connection ended. */
ssize_t dialer_read(struct dialer *d, void *to, size_t room);
ssize_t dialer_write(struct dialer *d, struct bytes out);
/* Tells the poller which events to wait for. */
void dialer_await(struct dialer *d, bool has_output);
/* Initialises `to` with the open connection of `from`, which can then be started again.  The poller
 * passes `arg` to the callback of `to`, and does not watch it yet. */
void dialer_move_connection(struct dialer *to, struct dialer *from, void *arg);
/* Closes the connection; it can be started again. */
void dialer_close(struct dialer *d);
void dialer_free(struct dialer *d);

#endif
