/* kubectl create configmap and create secret generic: keys and values from flags and files. */
#include "base/text.h"
#include "kubectl/manifest.h"
#include "kubectl/verbs.h"
#include "print/go_quote.h"
#include "strategy/names.h"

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

	tree_each (file, existing_files(k, sign ? sign + 1 : source), "") {
		const char *name = file->valuestring, *slash = strrchr(name, '/');

		add_entry(k, object,
			  sign	  ? kubectl_format(k, "%.*s", (int)(sign - source), source)
			  : slash ? slash + 1
				  : name,
			  manifest_text(k, name));
	}
}

static void add_env_file(struct kubectl *k, cJSON *object, const char *path)
{
	existing_files(k, path);
	tree_each (line, kubectl_split(k, manifest_text(k, path).p, '\n'), "") {
		char *pair = line->valuestring + strspn(line->valuestring, " \t");

		pair[strcspn(pair, "\r")] = 0;
		if (*pair && *pair != '#' && !k->stopped)
			add_literal(k, object, pair);
	}
}

static void send_with_data(struct kubectl *k, cJSON *object)
{
	tree_each (source, kubectl_list(k, "from-file"), "")
		add_files(k, object, source->valuestring);
	tree_each (pair, k->flags, "from-literal")
		add_literal(k, object, pair->valuestring);
	tree_each (path, kubectl_list(k, "from-env-file"), "")
		add_env_file(k, object, path->valuestring);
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

const struct verb verb_create_config_map = {
    .name = "create configmap",
    .usage = "NAME [--from-literal=KEY=VALUE]...",
    .summary = "Creates a ConfigMap",
    .flags = "from-literal from-file from-env-file" CREATE_FLAGS,
    .begin = begin_config_map,
    GENERATOR,
};

const struct verb verb_create_secret = {
    .name = "create secret generic",
    .usage = "NAME [--from-literal=KEY=VALUE]...",
    .summary = "Creates a Secret",
    .flags = "from-literal from-file from-env-file type" CREATE_FLAGS,
    .begin = begin_secret,
    GENERATOR,
};
