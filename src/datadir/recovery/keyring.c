/* After the prefix k8s:enc:PROVIDER:v1:NAME: (k8s.io/apiserver, pkg/storage/value/encrypt/aes):
 *
 *     aescbc   16 bytes IV, ciphertext with PKCS #7 padding
 *     aesgcm   12 bytes nonce, ciphertext, 16 bytes tag; the etcd key is the authenticated data
 */
#include "datadir/recovery/keyring.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>

#include "base/os/library.h"
#include "kube/object/encryption.h"
#include "kube/object/object.h"

enum { AES_BLOCK = 16, GCM_NONCE = 12, GCM_TAG = 16, EVP_CTRL_GCM_SET_TAG = 0x11 };

struct libcrypto {
	const void *(*EVP_get_cipherbyname)(const char *name);
	void *(*EVP_CIPHER_CTX_new)(void);
	void (*EVP_CIPHER_CTX_free)(void *context);
	int (*EVP_CIPHER_CTX_ctrl)(void *context, int type, int size, const void *data);
	int (*EVP_DecryptInit_ex)(void *context, const void *cipher, void *engine, const void *key,
				  const void *iv);
	int (*EVP_DecryptUpdate)(void *context, void *out, int *written, const void *in, int size);
	int (*EVP_DecryptFinal_ex)(void *context, void *out, int *written);
};

struct keyring {
	struct libcrypto crypto;
	cJSON *config;
	encryption_keys keys;
	struct buf plain;
};

static bool load_libcrypto(struct libcrypto *c, struct buf *err)
{
	static const char *const files[] = {LIBRARY_OPENSSL_FILES("libcrypto", "3"),
					    LIBRARY_OPENSSL_FILES("libcrypto", "4"),
					    "libcrypto.so.1.1", NULL};
	const struct library_symbol symbols[] = {
	    LIBRARY_SYMBOL(c, EVP_get_cipherbyname), LIBRARY_SYMBOL(c, EVP_CIPHER_CTX_new),
	    LIBRARY_SYMBOL(c, EVP_CIPHER_CTX_free),  LIBRARY_SYMBOL(c, EVP_CIPHER_CTX_ctrl),
	    LIBRARY_SYMBOL(c, EVP_DecryptInit_ex),   LIBRARY_SYMBOL(c, EVP_DecryptUpdate),
	    LIBRARY_SYMBOL(c, EVP_DecryptFinal_ex),  {0}};

	if (library_load(files, symbols))
		return true;
	buf_puts(err, "decrypting needs OpenSSL (Debian: libssl3)");
	return false;
}

static cJSON *read_config(const char *path, struct buf *err)
{
	enum { TOO_LARGE = ENCRYPTION_FILE_MAX + 1 };
	char *text = xmalloc(TOO_LARGE);
	FILE *file = fopen(path, "r");
	size_t n = file ? fread(text, 1, TOO_LARGE, file) : 0;
	scoped(buf) why = {0};
	cJSON *config = NULL;

	if (!file || ferror(file))
		buf_puts(&why, strerror(errno));
	else
		config = encryption_read((struct bytes){text, n}, &why);
	if (!config)
		buf_printf(err, "%s: %s", path, buf_str(&why));
	if (file)
		fclose(file);
	free(text);
	return config;
}

struct keyring *keyring_open(const char *path, struct buf *err)
{
	struct keyring *k = xcalloc(1, sizeof *k);

	k->config = read_config(path, err);
	if (!k->config || !load_libcrypto(&k->crypto, err)) {
		keyring_free(k);
		return NULL;
	}
	k->keys = encryption_keys_for(k->config, NULL);
	return k;
}

void keyring_free(struct keyring *k)
{
	if (!k)
		return;
	cJSON_Delete(k->config);
	vec_free(&k->keys);
	buf_free(&k->plain);
	free(k);
}

/* Decrypts into k->plain.  CBC cannot tell a wrong key, so the result must also be an object. */
static bool try_key(struct keyring *k, const struct encryption_key *key, struct bytes etcd_key,
		    struct bytes data)
{
	const struct libcrypto *c = &k->crypto;
	bool gcm = strcmp(key->provider, "aesgcm") == 0;
	size_t iv = gcm ? GCM_NONCE : AES_BLOCK, tag = gcm ? GCM_TAG : 0;
	int body = 0, tail = 0;
	char cipher[32];

	if (data.n <= iv + tag || data.n > INT_MAX - AES_BLOCK)
		return false;
	snprintf(cipher, sizeof cipher, "aes-%zu-%s", key->secret_size * CHAR_BIT,
		 gcm ? "gcm" : "cbc");
	buf_clear(&k->plain);
	buf_reserve(&k->plain, data.n + AES_BLOCK);
	void *context = c->EVP_CIPHER_CTX_new();
	bool ok = context && c->EVP_DecryptInit_ex(context, c->EVP_get_cipherbyname(cipher), NULL,
						   key->secret, data.p);
	if (ok && gcm)
		ok = c->EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_SET_TAG, GCM_TAG,
					    data.p + data.n - tag) &&
		     c->EVP_DecryptUpdate(context, NULL, &body, etcd_key.p, (int)etcd_key.n);
	ok = ok &&
	     c->EVP_DecryptUpdate(context, k->plain.p, &body, data.p + iv,
				  (int)(data.n - iv - tag)) &&
	     c->EVP_DecryptFinal_ex(context, k->plain.p + body, &tail);
	c->EVP_CIPHER_CTX_free(context);
	k->plain.n = ok ? (size_t)body + (size_t)tail : 0;
	k->plain.p[k->plain.n] = 0;
	return object_head(buf_bytes(&k->plain)).form != OBJECT_NONE;
}

/* Returns the reason for a failure, or NULL. */
static const char *decrypt(struct keyring *k, struct key_value *kv, struct object_head head)
{
	const char *failure = "the configuration has no such key";

	if (!bytes_is(head.provider, "aescbc") && !bytes_is(head.provider, "aesgcm"))
		return "only the providers aescbc and aesgcm are supported";
	if (!k)
		return "give the key with --encryption-provider-config=FILE or `decrypt FILE`";
	for (size_t i = 0; head.key_name.n && i < k->keys.n; i++) {
		const struct encryption_key *key = &k->keys.v[i];
		size_t prefix = (size_t)(head.key_name.p - kv->value.p) + head.key_name.n + 1;
		if (!bytes_is(head.provider, key->provider) || !bytes_is(head.key_name, key->name))
			continue;
		if (try_key(k, key, kv->key, bytes_from(kv->value, prefix))) {
			kv->value = buf_bytes(&k->plain);
			return NULL;
		}
		failure = "the configuration has a different secret for that key name, or the "
			  "value is corrupt";
	}
	return failure;
}

void keyring_decrypt(struct keyring *k, struct key_value *kv, struct notes *notes)
{
	struct object_head head = object_head(kv->value);
	const char *failure = head.form == OBJECT_ENCRYPTED ? decrypt(k, kv, head) : NULL;

	if (failure)
		notes_add(notes, "cannot decrypt %.*s, key %.*s: %s", (int)head.provider.n,
			  head.provider.p, (int)head.key_name.n, head.key_name.p, failure);
}
