/* TLS on a non-blocking socket, for either side.  Call openssl_load first. */
#ifndef NET_TLS_H
#define NET_TLS_H

#include <sys/types.h>

#include "modes/net/openssl.h"

/* A read of this size leaves no decrypted bytes inside OpenSSL, where no poller would see them. */
enum { TLS_RECORD_MAX = 16384 };

/* Paths of PEM files; NULL: not given.  `cert` and `key` go together. */
struct tls_files {
	const char *cert, *key;
	const char *ca; /* a root or intermediate that must have signed the peer's certificate */
	const char *ca_option; /* for messages: "ca" */
	char *pass_phrase;     /* of an encrypted file; NULL: OpenSSL prompts for it */
};

/* Returns a context to free with SSL_CTX_free, or NULL and the invalid file in err. */
SSL_CTX *tls_context(const SSL_METHOD *method, const struct tls_files *files, struct buf *err);
/* Like read and write: -1 with EAGAIN until the socket is ready, 0 at the end.  They also do the
 * handshake.  After -1 with EPROTO, tls_put_error gives the reason. */
ssize_t tls_read(SSL *tls, void *to, size_t room);
ssize_t tls_write(SSL *tls, struct bytes out);
void tls_put_error(const SSL *tls, struct buf *out);
/* Sends close_notify if the session is intact and the socket has room. */
void tls_shutdown(SSL *tls);
/* Appends the last common name of the peer's certificate, if there is one. */
void tls_put_common_name(const SSL *tls, struct buf *out);

#endif
