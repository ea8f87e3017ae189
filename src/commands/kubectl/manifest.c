#include "commands/kubectl/manifest.h"

#include <strings.h>

#include "base/blanks.h"
#include "base/split.h"
#include "shell/interpreter/syntax/parse.h"
#include "shell/interpreter/syntax/words.h"
#include "kube/components/api.h"
#include "commands/kubectl/filter.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/object/yaml.h"
#include "base/go/quote.h"
#include "kube/strategy/strategy.h"

static bool is_block(const struct kubectl *k, const char *name)
{
	return (k->typed->block.p || k->input.p) &&
	       strcmp(name, kubectl_has(k, "block") ? kubectl_flag(k, "block") : "-") == 0;
}

cJSON *manifest_files(struct kubectl *k, const char *path)
{
	cJSON *names = kubectl_own(k, cJSON_CreateArray());
	size_t n = strlen(path);

	if (is_block(k, path))
		cJSON_AddItemToArray(names, cJSON_CreateString(path));
	tree_each (file, k->flags, "file") {
		const char *given = file->valuestring;

		if (n && strncmp(given, path, n) == 0 &&
		    (given[n] == '=' || given[n] == '/' || path[n - 1] == '/'))
			cJSON_AddItemToArray(names, tree_new_text((struct bytes){
							given, n + strcspn(given + n, "=")}));
	}
	return names;
}

struct bytes manifest_text(struct kubectl *k, const char *name)
{
	struct buf *text = kubectl_buf(k);
	size_t n = strlen(name);

	if (is_block(k, name) && k->input.p)
		return k->input;
	if (is_block(k, name))
		words_expand(text, k->typed->block);
	tree_each (file, k->flags, "file")
		if (!text->n && strncmp(file->valuestring, name, n) == 0 &&
		    file->valuestring[n] == '=')
			go_read_base64(text, bytes_of(file->valuestring + n + 1), NULL);
	return buf_bytes(text);
}

static bool is_too_wide(const cJSON *node)
{
	tree_each (child, node, "")
		if (is_too_wide(child))
			return true;
	return tree_count(node, "") > MOST_ENTRIES;
}

cJSON *manifest_parse(struct kubectl *k, struct bytes text, struct buf *err)
{
	const cJSON *json = text.n && *text.p == '{' ? kubectl_own(k, json_read(text)) : NULL;

	if (json) { /* YAML reads all of JSON but some of its escapes */
		struct buf *plain = kubectl_buf(k);
		json_put_unsorted(plain, json);
		text = buf_bytes(plain);
	}
	cJSON *tree = kubectl_own(k, yaml_read(text, &k->has_unread_text, err));
	if (!is_too_wide(tree))
		return tree;
	buf_printf(err, "a list or map has more than %d entries, which is the simulation's limit",
		   MOST_ENTRIES);
	return NULL;
}

static bool validates(const struct kubectl *k)
{
	struct bytes mode = bytes_of(kubectl_flag(k, "validate"));

	return strstr(k->verb->flags, "validate") && !bytes_is(mode, "false") &&
	       !bytes_is(mode, "ignore");
}

/* What kubectl's own validation has against a document; NULL: nothing. */
static const char *objection(struct kubectl *k, const cJSON *document)
{
	bool version = *tree_text(document, "apiVersion"), kind = *tree_text(document, "kind");

	if (!cJSON_IsObject(document))
		return "invalid object to validate";
	if (!version || !kind)
		return version ? "kind not set"
		       : kind  ? "apiVersion not set"
			       : "[apiVersion not set, kind not set]";
	if (kube_is_on(k->w) && !kube_listens(k->w, kubectl_server(k)))
		return kubectl_format(
		    k, "failed to download openapi: %s",
		    kubectl_no_answer(k, "Get", "/openapi/v2?timeout=32s", KUBE_REFUSED));
	return NULL;
}

static bool has_head(struct kubectl *k, const char *file, const cJSON *object)
{
	struct buf *err = kubectl_buf(k);

	if (!*tree_text(object, "kind")) {
		buf_puts(err, "Object 'Kind' is missing in '");
		object_put_compact_json(err, object);
		buf_putc(err, '\'');
	} else {
		strategy_decode(kubectl_own(k, tree_copy(object, "")), shape_of_any_kind(), false,
				kubectl_own(k, cJSON_CreateArray()), err);
	}
	return !err->n ||
	       kubectl_error(k, "unable to decode %s: %s", kubectl_quote(k, file), err->p);
}

static bool place_in_namespace(struct kubectl *k, cJSON *object, const struct resource *r)
{
	const char *own = tree_text(object, "metadata.namespace"),
		   *asked = kubectl_flag(k, "namespace");

	if (!r->namespaced)
		tree_remove(object, "metadata.namespace");
	else if (kubectl_on(k, "local"))
		return true;
	else if (!*own)
		tree_set_text(object, "metadata.namespace", kubectl_namespace(k));
	else if (*asked && strcmp(own, asked) != 0)
		return kubectl_error(
		    k,
		    "the namespace from the provided object \"%s\" does not match the namespace "
		    "\"%s\". You must pass '--namespace=%s' to perform this operation.",
		    own, asked, own);
	return true;
}

/* NULL: there is none.  kubectl also takes a kind in small letters. */
static const struct resource *resource_of(const struct kubectl *k, const cJSON *object)
{
	const char *kind = tree_text(object, "kind");
	bool small = !strpbrk(kind, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
	const struct resource *r;

	for (size_t i = 0; (r = kubectl_resource_at(k, i)); i++)
		if ((small ? strcasecmp : strcmp)(kind, r->kind) == 0 &&
		    tree_is(object, "apiVersion", r->api_version))
			break;
	return r;
}

static void collect_object(struct kubectl *k, const char *file, cJSON *object)
{
	const struct resource *r = resource_of(k, object);
	struct buf *err = kubectl_buf(k);
	struct filter filter;

	if (!has_head(k, file, object))
		return;
	if (cJSON_IsArray(tree_get(object, "items"))) {
		tree_each (item, object, "items")
			collect_object(k, file, item);
	} else if (tree_is(object, "apiVersion",
			   "autoscaling/v1")) { /* a real server converts it */
		kubectl_error(k, "autoscaling/v1 is not simulated: use autoscaling/v2");
	} else if (!r) {
		kubectl_error(
		    k,
		    "resource mapping not found for name: \"%s\" namespace: \"%s\" from \"%s\": no "
		    "matches for kind \"%s\" in version \"%s\"\nensure CRDs are installed first",
		    tree_text(object, "metadata.name"), tree_text(object, "metadata.namespace"),
		    file, tree_text(object, "kind"), tree_text(object, "apiVersion"));
	} else if (!filter_read(k, r, &filter, err)) {
		kubectl_fail(k, "the provided selector \"%s\" is not valid: %s",
			     kubectl_flag(k, "selector"), err->p);
	} else if (filter_passes(&filter, object) && place_in_namespace(k, object, r)) {
		kubectl_record(k, object);
		const cJSON *kept = kubectl_keep_tree(k, object);
		kubectl_collect(k, (struct target){.resource = r,
						   .ns = tree_text(kept, "metadata.namespace"),
						   .name = tree_text(kept, "metadata.name"),
						   .file = file,
						   .manifest = kept});
	}
}

/* Takes a document and the `---` line after it off a text.  A first such line is part of the document,
 * whose lines count from there.  Stops at one that has more than a comment, and sets *invalid to that. */
static struct bytes next_document(struct bytes *text, struct bytes *invalid)
{
	const char *start = text->p;

	for (struct bytes line; bytes_split(text, '\n', &line);) {
		if (!bytes_starts(line, BYTES("---")))
			continue;
		struct bytes rest = without_outer_whitespace(bytes_from(line, 3));

		*invalid = rest.n && *rest.p != '#' ? rest : BYTES("");
		if (invalid->n || line.p > start)
			return bytes_between(start, line.p);
	}
	return bytes_between(start, text->p);
}

/* False: the rest of the file is left unread. */
static bool collect_document(struct kubectl *k, const char *file, struct bytes text)
{
	/* Such documents are one to kubectl, which takes the first and loses the others without a word. */
	if (bytes_find(text, BYTES("\r---")))
		return kubectl_error(k,
				     "error parsing %s: its lines end with CR alone, which does "
				     "not part documents: save it with LF or CR LF",
				     file);
	struct buf *err = kubectl_buf(k);
	cJSON *document = manifest_parse(k, text, err);

	if (!document)
		return kubectl_error(k, "error parsing %s: error converting YAML to JSON: %s", file,
				     err->p);
	if (cJSON_IsNull(document))
		return true;
	const char *wrong = validates(k) ? objection(k, document) : NULL;
	if (wrong)
		return kubectl_error(
		    k,
		    "error validating \"%s\": error validating data: %s; if you choose to ignore "
		    "these errors, turn validation off with --validate=false",
		    file, wrong);
	collect_object(k, file, document);
	return true;
}

/* Collects and removes the text's leading JSON objects, unless a `---` line follows the first.
 * As in kubectl, YAML may follow one object, but not several.  Returns false after an error. */
static bool collect_json(struct kubectl *k, const char *file, struct bytes *text)
{
	size_t count = 0, space = strspn(text->p, " \t\r\n");
	struct bytes s = {text->p + space, text->n - space};
	const char *end;

	while (cJSON_IsObject(kubectl_own(k, cJSON_ParseWithLengthOpts(s.p, s.n, &end, false)))) {
		struct bytes object = {s.p, (size_t)(end - s.p)};

		space = strspn(end, " \t\r\n");
		s = (struct bytes){end + space, s.n - object.n - space};
		if (!count++ && strncmp(s.p - 1, "\n---", 4) == 0)
			return true;
		if (!collect_document(k, file, object))
			return false;
		*text = s;
	}
	return count < 2 || !s.n ||
	       kubectl_error(k, "error parsing %s: invalid JSON after object %zu", file, count);
}

static void collect_file(struct kubectl *k, const char *name)
{
	const char *file = strcmp(name, "-") == 0 ? "STDIN" : kubectl_keep_text(k, name);
	struct bytes text = manifest_text(k, name);

	for (bool ok = collect_json(k, file, &text); ok && text.n;) {
		struct bytes invalid = BYTES(""), document = next_document(&text, &invalid);

		ok = invalid.n
			 ? kubectl_error(k,
					 "error parsing %s: invalid Yaml document separator: %.*s",
					 file, (int)invalid.n, invalid.p)
			 : collect_document(k, file, document);
	}
}

void manifest_collect(struct kubectl *k)
{
	const cJSON *paths = kubectl_list(k, "filename");

	tree_each (path, paths, "") {
		if (strstr(path->valuestring, "://"))
			kubectl_lacks(k, "reading a URL");
		else if (strchr(path->valuestring, '*'))
			kubectl_error(
			    k, "no shell expands %s here: -f takes a directory, or several files",
			    path->valuestring);
		else if (!manifest_files(k, path->valuestring)->child)
			kubectl_error(k, "the path %s does not exist",
				      kubectl_quote(k, path->valuestring));
	}
	k->stopped = k->failures;
	for (const cJSON *path = paths->child; path && !k->stopped; path = path->next)
		tree_each (name, manifest_files(k, path->valuestring), "")
			collect_file(k, name->valuestring);
}

cJSON *manifest_annotated(struct kubectl *k, const cJSON *manifest)
{
	cJSON *object = kubectl_own(k, tree_copy(manifest, ""));
	struct buf *text = kubectl_buf(k);

	if (k->verb->typed) {
		shape_arrange(object);
		json_put_unsorted(text, object);
	} else {
		tree_set_entry(tree_map(object, "metadata.annotations"), LAST_APPLIED, NULL);
		object_put_compact_json(text, object);
	}
	tree_set_textf(object, LAST_APPLIED_PATH, "%s\n", text->p);
	return object;
}
