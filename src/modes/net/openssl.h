/* OpenSSL, loaded on first use.  Linked in the usual way it would cost every start of the
 * program, also of `run` and the screen, five million instructions in the dynamic linker. */
#ifndef NET_OPENSSL_H
#define NET_OPENSSL_H

#include <openssl/err.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include "base/buf.h"

#define OPENSSL_USED(X)                                                                            \
	X(ASN1_STRING_to_UTF8)                                                                     \
	X(CRYPTO_free)                                                                             \
	X(CRYPTO_memcmp)                                                                           \
	X(ERR_clear_error)                                                                         \
	X(ERR_get_error)                                                                           \
	X(ERR_reason_error_string)                                                                 \
	X(EVP_sha256)                                                                              \
	X(PKCS5_PBKDF2_HMAC)                                                                       \
	X(RAND_bytes)                                                                              \
	X(SSL_CTX_check_private_key)                                                               \
	X(SSL_CTX_ctrl)                                                                            \
	X(SSL_CTX_free)                                                                            \
	X(SSL_CTX_get0_param)                                                                      \
	X(SSL_CTX_load_verify_locations)                                                           \
	X(SSL_CTX_new)                                                                             \
	X(SSL_CTX_set_alpn_select_cb)                                                              \
	X(SSL_CTX_set_client_CA_list)                                                              \
	X(SSL_CTX_set_default_passwd_cb_userdata)                                                  \
	X(SSL_CTX_set_default_verify_paths)                                                        \
	X(SSL_CTX_set_num_tickets)                                                                 \
	X(SSL_CTX_set_options)                                                                     \
	X(SSL_CTX_set_verify)                                                                      \
	X(SSL_CTX_use_PrivateKey_file)                                                             \
	X(SSL_CTX_use_certificate_chain_file)                                                      \
	X(SSL_add1_host)                                                                           \
	X(SSL_ctrl)                                                                                \
	X(SSL_free)                                                                                \
	X(SSL_get0_param)                                                                          \
	X(SSL_get0_peer_certificate)                                                               \
	X(SSL_get_error)                                                                           \
	X(SSL_get_shutdown)                                                                        \
	X(SSL_get_verify_mode)                                                                     \
	X(SSL_get_verify_result)                                                                   \
	X(SSL_load_client_CA_file)                                                                 \
	X(SSL_new)                                                                                 \
	X(SSL_read)                                                                                \
	X(SSL_select_next_proto)                                                                   \
	X(SSL_set_hostflags)                                                                       \
	X(SSL_set1_host)                                                                           \
	X(SSL_set_accept_state)                                                                    \
	X(SSL_set_alpn_protos)                                                                     \
	X(SSL_set_connect_state)                                                                   \
	X(SSL_set_fd)                                                                              \
	X(SSL_set_quiet_shutdown)                                                                  \
	X(SSL_shutdown)                                                                            \
	X(SSL_want)                                                                                \
	X(SSL_write)                                                                               \
	X(TLS_client_method)                                                                       \
	X(TLS_server_method)                                                                       \
	X(X509_EXTENSION_get_critical)                                                             \
	X(X509_NAME_ENTRY_get_data)                                                                \
	X(X509_NAME_get_entry)                                                                     \
	X(X509_NAME_get_index_by_NID)                                                              \
	X(X509_STORE_CTX_get_current_cert)                                                         \
	X(X509_STORE_CTX_get_error)                                                                \
	X(X509_STORE_CTX_get_error_depth)                                                          \
	X(X509_STORE_CTX_set_error)                                                                \
	X(X509_VERIFY_PARAM_set1_ip_asc)                                                           \
	X(X509_VERIFY_PARAM_set_flags)                                                             \
	X(X509_get_ext)                                                                            \
	X(X509_get_ext_by_NID)                                                                     \
	X(X509_get_extended_key_usage)                                                             \
	X(X509_get_extension_flags)                                                                \
	X(X509_get_subject_name)                                                                   \
	X(X509_verify_cert_error_string)

#define X(name) typeof(name) *name;
struct openssl {
	OPENSSL_USED(X)
};
#undef X

/* A call is openssl.SSL_read(...).  Only openssl_load writes to it. */
extern struct openssl openssl;

/* False: err says what is missing. */
bool openssl_load(struct buf *err);

#endif
