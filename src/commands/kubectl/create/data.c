/* kubectl create configmap and create secret: keys and values from flags and files. */
#include <sha2.h>

#include "base/path.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "base/text.h"
#include "commands/kubectl/manifest.h"
#include "commands/kubectl/verbs.h"
#include "base/go/quote.h"
#include "kube/strategy/names.h"

static void add_entry(struct kubectl *k, cJSON *object, const char *key, struct bytes value)
{
	bool secret = tree_is(object, "kind", "Secret"), text = !secret && utf8_valid(value);
	cJSON *data = tree_map(object, secret || text ? "data" : "binaryData");
	struct buf *faults = kubectl_buf(k), *base64 = kubectl_buf(k);

	if (name_put_faults(faults, NAME_DATA_KEY, key, secret ? ";" : ","))
		kubectl_fail(k, "%s is not %s %s", kubectl_quote(k, key),
			     secret ? "valid key name for a Secret"
				    : "a valid key name for a ConfigMap:",
			     faults->p);
	else if (tree_entry(data, key) && secret)
		kubectl_fail(k, "cannot add key %s, another key by that name already exists", key);
	else if (tree_entry(data, key))
		kubectl_fail(k,
			     "cannot add key \"%s\", another key by that name already exists in "
			     "Data for ConfigMap \"%s\"",
			     key, tree_text(object, "metadata.name"));
	if (tree_count(data, "") >= MOST_ENTRIES)
		kubectl_fail(k, "more than %d keys, which is the simulation's limit", MOST_ENTRIES);
	if (!text)
		go_put_base64(base64, value);
	tree_set_entry(data, key, tree_new_text(text ? value : buf_bytes(base64)));
}

static void add_literal(struct kubectl *k, cJSON *object, const char *pair)
{
	const char *sign = strchr(pair, '=');
	struct buf *value = kubectl_buf(k);

	if (!sign || sign == pair) {
		kubectl_fail(k, "invalid literal source %s, expected key=value", pair);
		return;
	}
	tree_put_bytes(value, sign + 1);
	add_entry(k, object, kubectl_format(k, "%.*s", (int)(sign - pair), pair), buf_bytes(value));
}

static const cJSON *existing_files(struct kubectl *k, const char *path)
{
	const cJSON *names = manifest_files(k, path);

	if (!names->child)
		kubectl_fail(k, "error reading %s: no such file or directory", path);
	return names;
}

/* [KEY=]PATH */
static void add_files(struct kubectl *k, cJSON *object, const char *source)
{
	const char *sign = strchr(source, '=');

	if (sign == source)
		kubectl_fail(k, "key name for file path %s missing", sign + 1);
	if (sign && !sign[1])
		kubectl_fail(k, "file path for key name %.*s missing", (int)(sign - source),
			     source);
	tree_each (file, existing_files(k, sign ? sign + 1 : source), "") {
		const char *name = file->valuestring;

		add_entry(k, object,
			  sign ? kubectl_format(k, "%.*s", (int)(sign - source), source)
			       : base_name(name),
			  manifest_text(k, name));
	}
}

static void add_env_file(struct kubectl *k, cJSON *object, const char *path)
{
	struct bytes text = manifest_text(k, path);

	existing_files(k, path);
	if (!utf8_valid(text) || strlen(text.p) < text.n)
		kubectl_fail(k, "env file %s contains invalid utf8 bytes", path);
	tree_each (line, kubectl_split(k, text.p, '\n'), "") {
		char *pair = line->valuestring + strspn(line->valuestring, " \t");

		if (*pair && pair[strlen(pair) - 1] == '\r')
			pair[strlen(pair) - 1] = 0;
		if (*pair && *pair != '#' && !k->stopped)
			add_literal(k, object, pair);
	}
}

/* Ten digits of a SHA-256, with letters in place of those that could spell a word. */
static void append_hash(struct kubectl *k, cJSON *object)
{
	cJSON *hashed = kubectl_own(k, tree_copy(object, ""));
	struct buf *json = kubectl_buf(k), *name = kubectl_buf(k);
	uint8_t sum[SHA256_DIGEST_LENGTH];
	SHA2_CTX sha;

	tree_remove(hashed, "apiVersion");
	tree_remove(hashed, "metadata");
	tree_map(hashed, "data");
	tree_set(hashed, "name", tree_copy(object, "metadata.name"));
	object_put_compact_json(json, hashed);
	SHA256Init(&sha);
	SHA256Update(&sha, (const uint8_t *)json->p, json->n);
	SHA256Final(sum, &sha);
	buf_printf(name, "%s-", tree_text(hashed, "name"));
	for (int i = 0; i < 10; i++)
		buf_putc(name, "gh2k456789mbcdtf"[sum[i / 2] >> (i % 2 ? 0 : 4) & 15]);
	tree_set_text(object, "metadata.name", name->p);
}

static void send_with_data(struct kubectl *k, cJSON *object)
{
	if (kubectl_has(k, "from-env-file") &&
	    (kubectl_has(k, "from-file") || kubectl_has(k, "from-literal")))
		kubectl_fail(k, "from-env-file cannot be combined with from-file or from-literal");
	tree_each (source, kubectl_list(k, "from-file"), "")
		add_files(k, object, source->valuestring);
	tree_each (pair, k->flags, "from-literal")
		add_literal(k, object, pair->valuestring);
	tree_each (path, kubectl_list(k, "from-env-file"), "")
		add_env_file(k, object, path->valuestring);
	if (kubectl_on(k, "append-hash"))
		append_hash(k, object);
	create_send(k, object);
}

static void begin_config_map(struct kubectl *k)
{
	send_with_data(k, create_begin(k, "ConfigMap"));
}

static void begin_secret(struct kubectl *k)
{
	cJSON *secret = create_begin(k, "Secret");

	tree_set_text(secret, "type", kubectl_flag(k, "type"));
	send_with_data(k, secret);
}

static void begin_registry_secret(struct kubectl *k)
{
	const char *user = kubectl_flag(k, "docker-username"),
		   *password = kubectl_flag(k, "docker-password"),
		   *server = kubectl_flag(k, "docker-server");
	cJSON *secret = create_begin(k, "Secret"), *config = kubectl_own(k, cJSON_CreateObject());
	cJSON *login =
	    tree_set_entry(tree_map(config, "auths"),
			   *server ? server : "https://index.docker.io/v1/", cJSON_CreateObject());
	struct buf *both = kubectl_buf(k), *json = kubectl_buf(k);

	tree_set_text(login, "username", user);
	tree_set_text(login, "password", password);
	tree_set(login, "email", tree_copy(k->flags, "docker-email.0"));
	go_put_base64(both, bytes_of(kubectl_format(k, "%s:%s", user, password)));
	tree_set_text(login, "auth", both->p);
	json_put_unsorted(json, config);
	if (*user && *password)
		add_entry(k, secret, ".dockerconfigjson", buf_bytes(json));
	else if (!kubectl_has(k, "from-file"))
		kubectl_fail(k, "either --from-file or the combination of --docker-username, "
				"--docker-password and --docker-server is required");
	tree_set_text(secret, "type", "kubernetes.io/dockerconfigjson");
	send_with_data(k, secret);
}

const struct verb verb_create_config_map = {
    .name = "create configmap",
    .usage = "NAME [--from-literal=KEY=VALUE]...",
    .summary = "Creates a ConfigMap",
    .flags = "from-literal from-file from-env-file append-hash" CREATE_FLAGS,
    .begin = begin_config_map,
    GENERATOR,
};

const struct verb verb_create_secret = {
    .name = "create secret generic",
    .usage = "NAME [--from-literal=KEY=VALUE]...",
    .summary = "Creates a Secret",
    .flags = "from-literal from-file from-env-file type append-hash" CREATE_FLAGS,
    .begin = begin_secret,
    GENERATOR,
};

const struct verb verb_create_registry_secret = {
    .name = "create secret docker-registry",
    .usage = "NAME --docker-username=USER --docker-password=PASSWORD",
    .summary = "Creates a Secret for pulling images",
    .flags = "docker-server docker-username docker-password docker-email from-file "
	     "append-hash" CREATE_FLAGS,
    .begin = begin_registry_secret,
    GENERATOR,
};
