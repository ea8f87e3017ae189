#include "modes/net/tls.h"

#include <errno.h>

#include "base/die.h"

static const char *take_error(void)
{
	unsigned long e = openssl.ERR_get_error();
	const char *why = ERR_GET_LIB(e) == ERR_LIB_SYS ? strerror(ERR_GET_REASON(e))
							: openssl.ERR_reason_error_string(e);

	openssl.ERR_clear_error();
	return why ? why : "unknown error";
}

static bool invalid_file(const char *option, const char *path, const char *expected,
			 struct buf *err)
{
	buf_printf(err, "--%s=%s cannot be used (%s): expected %s in PEM format", option, path,
		   take_error(), expected);
	return false;
}

static bool load_files(SSL_CTX *context, const struct tls_files *f, struct buf *err)
{
	if (f->cert && openssl.SSL_CTX_use_certificate_chain_file(context, f->cert) != 1)
		return invalid_file("cert", f->cert, "a certificate", err);
	if (f->key &&
	    (openssl.SSL_CTX_use_PrivateKey_file(context, f->key, SSL_FILETYPE_PEM) != 1 ||
	     openssl.SSL_CTX_check_private_key(context) != 1))
		return invalid_file("key", f->key, "the private key of --cert", err);
	if (f->ca && openssl.SSL_CTX_load_verify_locations(context, f->ca, NULL) != 1)
		return invalid_file(f->ca_option, f->ca, "a CA certificate", err);
	return true;
}

SSL_CTX *tls_context(const SSL_METHOD *method, const struct tls_files *files, struct buf *err)
{
	SSL_CTX *context = openssl.SSL_CTX_new(method);

	check_that(context);
	openssl.SSL_CTX_set_default_passwd_cb_userdata(context, files->pass_phrase);
	if (!load_files(context, files, err)) {
		openssl.SSL_CTX_free(context);
		return NULL;
	}
	/* Go trusts every certificate in the file, self-signed or not. */
	openssl.X509_VERIFY_PARAM_set_flags(openssl.SSL_CTX_get0_param(context),
					    X509_V_FLAG_PARTIAL_CHAIN);
	openssl.SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
	/* HTTP frames its own messages, so a missing close_notify hides no truncation. */
	openssl.SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET |
						 SSL_OP_IGNORE_UNEXPECTED_EOF);
	openssl.SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
	openssl.SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE |
					      SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
					      SSL_MODE_RELEASE_BUFFERS);
	return context;
}

static ssize_t result_of(SSL *tls, int n)
{
	if (n > 0)
		return n;
	int e = openssl.SSL_get_error(tls, n);
	if (e == SSL_ERROR_ZERO_RETURN)
		return 0;
	if (e == SSL_ERROR_WANT_READ || e == SSL_ERROR_WANT_WRITE) {
		errno = EAGAIN;
		return -1;
	}
	openssl.SSL_set_quiet_shutdown(tls, 1); /* nothing may follow a fatal error */
	errno = e == SSL_ERROR_SSL ? EPROTO : ECONNRESET;
	return -1;
}

ssize_t tls_read(SSL *tls, void *to, size_t room)
{
	openssl.ERR_clear_error();
	return result_of(tls, openssl.SSL_read(tls, to, (int)room));
}

ssize_t tls_write(SSL *tls, struct bytes out)
{
	openssl.ERR_clear_error();
	return result_of(tls, openssl.SSL_write(tls, out.p, (int)out.n));
}

void tls_put_error(const SSL *tls, struct buf *out)
{
	long verdict = openssl.SSL_get_verify_result(tls);

	buf_puts(out, take_error());
	if (verdict != X509_V_OK && openssl.SSL_get_verify_mode(tls) != SSL_VERIFY_NONE)
		buf_printf(out, ": %s", openssl.X509_verify_cert_error_string(verdict));
}

void tls_shutdown(SSL *tls)
{
	openssl.SSL_shutdown(tls);
	openssl.ERR_clear_error();
}

void tls_put_common_name(const SSL *tls, struct buf *out)
{
	const X509 *cert = openssl.SSL_get0_peer_certificate(tls);
	const X509_NAME *subject = cert ? openssl.X509_get_subject_name(cert) : NULL;
	int at = -1, next;
	unsigned char *text = NULL;

	while (subject &&
	       (next = openssl.X509_NAME_get_index_by_NID(subject, NID_commonName, at)) >= 0)
		at = next;
	if (at < 0)
		return;
	int n = openssl.ASN1_STRING_to_UTF8(
	    &text, openssl.X509_NAME_ENTRY_get_data(openssl.X509_NAME_get_entry(subject, at)));
	if (n > 0)
		buf_add(out, text, (size_t)n);
	openssl.OPENSSL_free(text);
}
