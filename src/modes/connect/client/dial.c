#include "modes/connect/client/dial.h"

#include <ctype.h>
#include <errno.h>
#include <netdb.h>
#include <stdio.h>
#include <sys/un.h>
#include <unistd.h>

#include "modes/net/socket.h"

void dialer_close(struct dialer *d)
{
	if (d->source.fd < 0)
		return;
	if (d->tls)
		openssl.SSL_free(d->tls);
	poller_watch(d->poller, &d->source, 0);
	close(d->source.fd);
	d->source.fd = -1;
	d->tls = NULL;
	d->connected = false;
}

void dialer_move_connection(struct dialer *to, struct dialer *from, void *arg)
{
	poller_watch(from->poller, &from->source, 0);
	*to = (struct dialer){
	    .url = from->url,
	    .poller = from->poller,
	    .source = {.fd = from->source.fd, .ready = from->source.ready, .arg = arg},
	    .tls = from->tls,
	    .connected = true};
	from->source.fd = -1;
	from->tls = NULL;
	from->connected = false;
}

void dialer_free(struct dialer *d)
{
	dialer_close(d);
	if (d->addresses)
		freeaddrinfo(d->addresses);
	buf_free(&d->failure);
}

/* False: errno says why it has failed. */
static bool try_address(struct dialer *d, const struct sockaddr *address, socklen_t size)
{
	dialer_close(d);
	d->source.fd = socket_open(address->sa_family);
	if (d->source.fd < 0 || (connect(d->source.fd, address, size) != 0 && errno != EINPROGRESS))
		return false;
	poller_watch(d->poller, &d->source, POLLER_WRITE);
	return true;
}

/* `error` is the errno of the previous attempt. */
static bool try_next_address(struct dialer *d, int error)
{
	while (d->next_address) {
		const struct addrinfo *a = d->next_address;
		d->next_address = a->ai_next;
		if (try_address(d, a->ai_addr, a->ai_addrlen))
			return true;
		error = errno;
	}
	buf_puts(&d->failure, strerror(error));
	return false;
}

static bool try_path(struct dialer *d)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	const char *path = url_authority(&d->url);

	memcpy(address.sun_path, path, strlen(path));
	buf_clear(&d->failure);
	return try_address(d, (const struct sockaddr *)&address, sizeof address) ||
	       try_next_address(d, errno);
}

bool dialer_start(struct dialer *d)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};

	if (url_is_unix(&d->url))
		return try_path(d);
	if (!d->addresses && d->failure.n) /* another lookup would block the screen */
		return false;
	int error = d->addresses ? 0 : getaddrinfo(d->url.host, d->url.port, &hints, &d->addresses);
	buf_clear(&d->failure);
	if (error) {
		buf_printf(&d->failure, "cannot resolve the host name: %s", gai_strerror(error));
		return false;
	}
	d->next_address = d->addresses;
	return try_next_address(d, 0);
}

/* As in Go: each label has letters, digits, _ and -, and does not begin with -. */
static bool is_host_name(const char *name)
{
	for (const char *p = name;; p++) {
		bool begins_label = p == name || p[-1] == '.';
		if (!isalnum((unsigned char)*p) && *p != '_' && (begins_label || !strchr(".-", *p)))
			return false;
		if (!*p)
			return true;
	}
}

/* Go matches only the alternative names.  A valid host name also matches without its final dot, and with
 * * as the first of several labels.  OpenSSL's wildcard accepts no underscore and needs two more labels. */
static void set_host_name(SSL *tls, const char *host)
{
	char name[URL_MAX], wildcard[URL_MAX + 1];
	size_t n = strlen(host);

	snprintf(name, sizeof name, "%.*s", (int)(n - (n > 1 && host[n - 1] == '.')), host);
	snprintf(wildcard, sizeof wildcard, "*%s", name + strcspn(name, "."));
	openssl.SSL_set_hostflags(tls, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT |
					   X509_CHECK_FLAG_NO_WILDCARDS);
	/* To OpenSSL, an empty name means any host, and a leading dot any subdomain. */
	check_that(openssl.SSL_set1_host(tls, n && *host != '.' ? host : "."));
	if (is_host_name(name))
		check_that(openssl.SSL_add1_host(tls, name) &&
			   (!strchr(name, '.') || openssl.SSL_add1_host(tls, wildcard)));
	openssl.SSL_set_tlsext_host_name(tls, name);
}

static void start_tls(struct dialer *d)
{
	static const unsigned char protocols[] = {2, 'h', '2'};

	d->tls = openssl.SSL_new(d->context);
	check_that(d->tls);
	openssl.SSL_set_fd(d->tls, d->source.fd);
	openssl.SSL_set_connect_state(d->tls);
	openssl.SSL_set_alpn_protos(d->tls, protocols, sizeof protocols);
	if (!openssl.X509_VERIFY_PARAM_set1_ip_asc(openssl.SSL_get0_param(d->tls), d->url.host))
		set_host_name(d->tls, d->url.host);
}

bool dialer_continue(struct dialer *d)
{
	int error = 0;
	socklen_t size = sizeof error;

	getsockopt(d->source.fd, SOL_SOCKET, SO_ERROR, &error, &size);
	if (error)
		return try_next_address(d, error);
	d->connected = true;
	if (!url_is_unix(&d->url))
		socket_tune_tcp(d->source.fd);
	if (d->url.tls)
		start_tls(d);
	return true;
}

static void explain_tls_error(struct dialer *d)
{
	long verdict = openssl.SSL_get_verify_result(d->tls);
	bool alert = openssl.SSL_get_shutdown(d->tls) & SSL_RECEIVED_SHUTDOWN;
	struct buf *out = &d->failure;

	tls_put_error(d->tls, out);
	if (alert && !strstr(out->p, "certificate") && !strstr(out->p, "unknown ca"))
		return;
	if (alert)
		buf_puts(out, "; the member requires a client certificate that it trusts: check "
			      "--cert and --key");
	else if (verdict == X509_V_ERR_HOSTNAME_MISMATCH ||
		 verdict == X509_V_ERR_IP_ADDRESS_MISMATCH)
		buf_printf(out, "; the member's certificate is not valid for the host name %s",
			   d->url.host);
	else if (verdict == X509_V_OK)
		buf_puts(out, "; if the member does not use TLS, the scheme is http://");
	else if (verdict == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
		 verdict == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT ||
		 verdict == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN ||
		 verdict == X509_V_ERR_CERT_SIGNATURE_FAILURE)
		buf_puts(out, "; --cacert must name the CA that signed the member's certificate");
}

static ssize_t transferred(struct dialer *d, ssize_t n)
{
	if (!socket_has_ended(n))
		return n < 0 ? 0 : n;
	if (n < 0 && errno == EPROTO && d->tls && !d->failure.n)
		explain_tls_error(d);
	return -1;
}

ssize_t dialer_read(struct dialer *d, void *to, size_t room)
{
	return transferred(d, d->tls ? tls_read(d->tls, to, room) : read(d->source.fd, to, room));
}

ssize_t dialer_write(struct dialer *d, struct bytes out)
{
	return transferred(d, d->tls ? tls_write(d->tls, out) : write(d->source.fd, out.p, out.n));
}

void dialer_await(struct dialer *d, bool has_output)
{
	bool writes = d->tls ? openssl.SSL_want(d->tls) == SSL_WRITING : has_output;

	poller_watch(d->poller, &d->source, POLLER_READ | (writes ? POLLER_WRITE : 0));
}
