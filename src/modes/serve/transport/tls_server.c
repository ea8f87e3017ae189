#include "modes/serve/transport/tls_server.h"

#include <sys/stat.h>

#include "base/die.h"

/* Go's gRPC refuses a server that does not choose h2, since its version 1.67. */
static int choose_protocol(SSL *tls, const unsigned char **chosen, unsigned char *length,
			   const unsigned char *offered, unsigned n, void *arg)
{
	static const unsigned char ours[] = "\x02h2\x08http/1.1";
	unsigned char *found;

	(void)tls, (void)arg;
	if (openssl.SSL_select_next_proto(&found, length, ours, sizeof ours - 1, offered, n) !=
	    OPENSSL_NPN_NEGOTIATED)
		return SSL_TLSEXT_ERR_NOACK;
	*chosen = found;
	return SSL_TLSEXT_ERR_OK;
}

static bool is_critical(const X509 *cert, int nid)
{
	int at = openssl.X509_get_ext_by_NID(cert, nid, -1);

	return at >= 0 && openssl.X509_EXTENSION_get_critical(openssl.X509_get_ext(cert, at));
}

/* Unlike OpenSSL, Go takes a client's purpose only from its extended key usage.  It requires CA:TRUE of
 * a root too, and knows neither the four extensions below nor every kind of alternative name. */
static int verify_client(int valid, X509_STORE_CTX *chain)
{
	X509 *cert = openssl.X509_STORE_CTX_get_current_cert(chain);
	bool leaf = openssl.X509_STORE_CTX_get_error_depth(chain) == 0;
	int error = valid ? X509_V_OK : openssl.X509_STORE_CTX_get_error(chain);

	if (leaf && error == X509_V_ERR_INVALID_PURPOSE &&
	    !is_critical(cert, NID_subject_alt_name) &&
	    openssl.X509_get_extended_key_usage(cert) & (XKU_SSL_CLIENT | XKU_ANYEKU))
		error = X509_V_OK;
	if (is_critical(cert, NID_netscape_cert_type) || is_critical(cert, NID_sbgp_ipAddrBlock) ||
	    is_critical(cert, NID_sbgp_autonomousSysNum) ||
	    is_critical(cert, NID_id_pkix_OCSP_noCheck))
		error = X509_V_ERR_UNHANDLED_CRITICAL_EXTENSION;
	if (!leaf && !(openssl.X509_get_extension_flags(cert) & (EXFLAG_CA | EXFLAG_V1)))
		error = X509_V_ERR_INVALID_CA;
	openssl.X509_STORE_CTX_set_error(chain, error);
	return error == X509_V_OK;
}

/* A pipe, as in --key=<(...), can be read only once, and that is OpenSSL's turn. */
static void append_if_regular(struct buf *out, const char *path)
{
	struct stat st;

	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		buf_read_file(out, path);
}

static bool files_have_changed(struct tls_server *t)
{
	struct buf pem = {0};

	append_if_regular(&pem, t->files.cert);
	append_if_regular(&pem, t->files.key);
	bool changed = !bytes_eq(buf_bytes(&pem), buf_bytes(&t->pem));
	buf_free(&t->pem);
	t->pem = pem;
	return changed;
}

bool tls_server_load(struct tls_server *t, struct buf *err)
{
	static char empty[] = "";

	if (!files_have_changed(t) && t->context)
		return true;
	SSL_CTX *context = tls_context(openssl.TLS_server_method(), &t->files, err);
	if (!context)
		return false;
	if (t->files.ca) /* a client with several certificates chooses by these names */
		openssl.SSL_CTX_set_client_CA_list(context,
						   openssl.SSL_load_client_CA_file(t->files.ca));
	if (t->files.ca)
		openssl.SSL_CTX_set_verify(
		    context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, verify_client);
	openssl.SSL_CTX_set_num_tickets(context, 0);
	openssl.SSL_CTX_set_alpn_select_cb(context, choose_protocol, NULL);
	openssl.SSL_CTX_free(t->context);
	t->context = context;
	t->files.pass_phrase = empty; /* a prompt at a reload would block all clients */
	return true;
}

void tls_server_free(struct tls_server *t)
{
	openssl.SSL_CTX_free(t->context);
	buf_free(&t->pem);
}

SSL *tls_server_accept(const struct tls_server *t, int fd)
{
	SSL *tls = openssl.SSL_new(t->context);

	check_that(tls && openssl.SSL_set_fd(tls, fd) == 1);
	openssl.SSL_set_accept_state(tls);
	return tls;
}
