/* Encryption at rest: the choice of a key for each stored value (k8s.io/apiserver: pkg/storage/value). */
#include "kube/apiserver/private.h"

#include "kube/apiserver/aescbc.h"
#include "kube/object/object.h"

void transform_to_storage(struct process *p, const struct resource *r, struct buf *value)
{
	encryption_keys keys = encryption_keys_for(server_of(p)->flags.encryption, r);

	if (keys.n && same(keys.v[0].provider, "aescbc")) {
		scoped(buf) clear = *value;
		uint8_t iv[AES_BLOCK];

		for (size_t i = 0; i < sizeof iv; i++)
			iv[i] = (uint8_t)prng_next(&p->plane->prng);
		*value = (struct buf){0};
		aescbc_encrypt(value, &keys.v[0], buf_bytes(&clear), iv);
	}
	vec_free(&keys);
}

static bool is_encrypted(struct bytes value)
{
	return bytes_starts(value, BYTES("k8s:enc:"));
}

static struct plaintext try_keys(const encryption_keys *keys, struct bytes value, struct buf *room)
{
	enum kube_storage_error error = KUBE_STORAGE_OK;

	for (size_t i = 0; i < keys->n; i++) {
		const struct encryption_key *key = &keys->v[i];

		if (same(key->provider, "identity") && !is_encrypted(value))
			return (struct plaintext){.value = value, .stale = i > 0};
		if (!same(key->provider, "aescbc"))
			continue;
		buf_clear(room);
		if (aescbc_decrypt(room, key, value))
			return (struct plaintext){.value = buf_bytes(room), .stale = i > 0};
		if (aescbc_names_key(key, value))
			error = KUBE_STORAGE_WRONG_SECRET;
		else if (!error && bytes_is(object_head(value).provider, key->provider))
			error = KUBE_STORAGE_NO_KEY;
	}
	return (struct plaintext){.error = error ? error : KUBE_STORAGE_NO_PROVIDER};
}

struct plaintext transform_from_storage(const struct process *p, const struct resource *r,
					struct bytes value, struct buf *room)
{
	encryption_keys keys = encryption_keys_for(server_of(p)->flags.encryption, r);
	struct plaintext result = {.value = value};

	if (keys.n)
		result = try_keys(&keys, value, room);
	else if (is_encrypted(value))
		result.error = KUBE_STORAGE_NO_ENCRYPTION;
	vec_free(&keys);
	return result;
}

const char *transform_error_text(enum kube_storage_error error)
{
	static const char *const texts[KUBE_STORAGE_ERRORS] = {
	    [KUBE_STORAGE_NO_ENCRYPTION] = "identity transformer tried to read encrypted data",
	    [KUBE_STORAGE_NO_PROVIDER] = "no matching prefix found",
	    [KUBE_STORAGE_NO_KEY] = "no matching key was found for the provided AES transformer",
	    [KUBE_STORAGE_WRONG_SECRET] = "invalid PKCS7 data (empty or not padded)",
	};

	return texts[error];
}
