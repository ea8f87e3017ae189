#include "kube/object/encryption.h"

#include "base/go/quote.h"
#include "kube/object/yaml.h"

#define API_VERSION "apiserver.config.k8s.io/v1"

static bool is_named(const cJSON *provider, const char *name)
{
	return strcmp(provider->string, name) == 0;
}

static bool has_local_keys(const cJSON *provider)
{
	return is_named(provider, "aescbc") || is_named(provider, "aesgcm") ||
	       is_named(provider, "secretbox");
}

/* An invalid secret leaves secret_size at 0. */
static struct encryption_key read_key(const cJSON *provider, const cJSON *entry)
{
	struct encryption_key key = {.provider = provider->string,
				     .name = tree_text(entry, "name")};
	scoped(buf) secret = {0};

	if (go_read_base64(&secret, bytes_of(tree_text(entry, "secret")), NULL) &&
	    (secret.n == 32 ||
	     (!is_named(provider, "secretbox") && (secret.n == 16 || secret.n == 24)))) {
		memcpy(key.secret, secret.p, secret.n);
		key.secret_size = secret.n;
	}
	return key;
}

static bool has_list(const cJSON *tree, const char *path)
{
	return cJSON_IsArray(tree_get(tree, path)) && tree_first(tree, path);
}

/* Returns what an invalid element of `providers` lacks, or NULL. */
static const char *check_provider(const cJSON *element)
{
	const cJSON *provider = cJSON_IsObject(element) ? element->child : NULL;

	if (!provider || provider->next ||
	    !(has_local_keys(provider) || is_named(provider, "identity") ||
	      is_named(provider, "kms")))
		return "exactly one of identity, aescbc, aesgcm, secretbox and kms";
	if (!has_local_keys(provider))
		return NULL;
	if (!has_list(provider, "keys"))
		return "a list of keys";
	tree_each (entry, provider, "keys") {
		struct encryption_key key = read_key(provider, entry);
		if (!*key.name)
			return "a name for each key";
		if (!key.secret_size)
			return is_named(provider, "secretbox")
				   ? "each secret to be 32 bytes in base64"
				   : "each secret to be 16, 24 or 32 bytes in base64";
	}
	return NULL;
}

static bool check_rule(const cJSON *rule, int index, struct buf *err)
{
	int position = 0;

	if (!has_list(rule, "resources") || !has_list(rule, "providers")) {
		buf_printf(err, "resources[%d]: expected the lists resources and providers", index);
		return false;
	}
	tree_each (element, rule, "providers") {
		const char *expected = check_provider(element);
		if (expected) {
			buf_printf(err, "resources[%d].providers[%d]: expected %s", index, position,
				   expected);
			return false;
		}
		position++;
	}
	return true;
}

static bool check_config(const cJSON *config, struct buf *err)
{
	bool legacy =
	    tree_is(config, "kind", "EncryptionConfig") && tree_is(config, "apiVersion", "v1");
	bool is_excerpt = !tree_get(config, "kind") && !tree_get(config, "apiVersion") &&
			  tree_get(config, "resources");
	int index = 0;

	if (!legacy && !is_excerpt &&
	    !(tree_is(config, "kind", "EncryptionConfiguration") &&
	      tree_is(config, "apiVersion", API_VERSION))) {
		buf_puts(err, "expected kind EncryptionConfiguration and apiVersion " API_VERSION);
		return false;
	}
	if (!has_list(config, "resources")) {
		buf_puts(err, "resources: expected a list with at least one element");
		return false;
	}
	tree_each (rule, config, "resources")
		if (!check_rule(rule, index++, err))
			return false;
	return true;
}

cJSON *encryption_read(struct bytes text, struct buf *err)
{
	if (text.n > ENCRYPTION_FILE_MAX) {
		buf_printf(err, "too large: expected at most %d bytes", ENCRYPTION_FILE_MAX);
		return NULL;
	}
	cJSON *config = yaml_read(text, NULL, err);

	if (config && check_config(config, err))
		return config;
	cJSON_Delete(config);
	return NULL;
}

/* How a rule names a resource.  Only the rules with the most specific match apply. */
enum match { MATCH_NAME, MATCH_GROUP, MATCH_ALL, MATCH_NONE };

/* The patterns are "secrets", "deployments.apps", "*.apps", "*." and "*.*". */
static enum match match_pattern(const char *pattern, const struct resource *resource)
{
	struct bytes plural = {pattern, strcspn(pattern, ".")};
	const char *group = pattern + plural.n + (pattern[plural.n] == '.');

	if (!resource || strcmp(pattern, "*.*") == 0)
		return MATCH_ALL;
	if (!bytes_is(resource_group(resource), group))
		return MATCH_NONE;
	if (bytes_is(plural, "*"))
		return MATCH_GROUP;
	return bytes_is(plural, resource->plural) ? MATCH_NAME : MATCH_NONE;
}

static bool rule_matches(const cJSON *rule, const struct resource *resource, enum match match)
{
	tree_each (pattern, rule, "resources")
		if (match_pattern(tree_text(pattern, ""), resource) == match)
			return true;
	return false;
}

static void add_keys(encryption_keys *keys, const cJSON *rule)
{
	tree_each (element, rule, "providers") {
		const cJSON *provider = element->child;
		if (!has_local_keys(provider)) {
			struct encryption_key key = {.provider = provider->string,
						     .name = tree_text(provider, "name")};
			vec_push(keys, key);
			continue;
		}
		tree_each (entry, provider, "keys")
			vec_push(keys, read_key(provider, entry));
	}
}

encryption_keys encryption_keys_for(const cJSON *config, const struct resource *resource)
{
	encryption_keys keys = {0};

	for (enum match match = MATCH_NAME; match < MATCH_NONE && !keys.n; match++)
		tree_each (rule, config, "resources")
			if (rule_matches(rule, resource, match))
				add_keys(&keys, rule);
	return keys;
}
