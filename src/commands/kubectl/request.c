/* A request on its way to the API server.
 *
 * The simulated server takes trees that fit their kind.  What a real one refuses before it looks at its
 * store (no permission, too large, a wrong type, an unknown field, a selector that cannot be read) is
 * therefore answered here, in the server's words.
 */
#include "shell/interpreter/screen_setting.h"
#include "kube/components/api.h"
#include "kube/components/view.h"
#include "commands/kubectl/filter.h"
#include "commands/kubectl/flags.h"
#include "kube/object/json.h"
#include "kube/object/object.h"
#include "kube/strategy/names.h"
#include "kube/strategy/patch.h"
#include "kube/strategy/strategy.h"
#include "commands/kubectl/offline.h"
#include "shell/interpreter/command.h"

enum { LARGEST_BODY = 3 << 20 };

static bool refuse(struct kubectl *k, int code, const char *reason, const char *message)
{
	struct kube_reply reply = {
	    .code = code, .reason = reason, .message = kubectl_keep_text(k, message)};

	k->reply = kubectl_keep(k, &reply, sizeof reply);
	return false;
}

static bool fits_in_path(struct kubectl *k, const char *what, const char *name)
{
	struct buf *faults = kubectl_buf(k);

	return !name || !name_put_faults(faults, NAME_SEGMENT, name, " ") ||
	       refuse(k, 0, "",
		      kubectl_format(k, "invalid %s %s: [%s]", what, kubectl_quote(k, name),
				     faults->p));
}

static bool has_address(struct kubectl *k, const struct kube_request *r)
{
	if (!*r->resource->folder)
		return kubectl_fail(k, "%s is not simulated: etcd has no keys of that name",
				    kubectl_plural(k, r->resource));
	if (r->name && !*r->name)
		return refuse(k, 0, "", "resource name may not be empty");
	return fits_in_path(k, "namespace", r->ns) && fits_in_path(k, "resource name", r->name);
}

/* `folder` is a key prefix after /registry/, without its last slash.  '0' is the byte after a slash. */
static bool has_objects(struct kubectl *k, const char *folder)
{
	return kube_has_keys(k->w, kubectl_format(k, "/registry/%s/", folder),
			     kubectl_format(k, "/registry/%s0", folder));
}

/* Whether a real cluster might have a binding for the user. */
static bool may_be_bound(struct kubectl *k, const char *user, const char *ns)
{
	return k->offline || bytes_starts(bytes_of(user), BYTES("system:")) ||
	       has_objects(k, "clusterrolebindings") ||
	       (*ns && has_objects(k, kubectl_format(k, "rolebindings/%s", ns)));
}

/* Objects that every real API server creates when it starts, and the simulated one does not. */
static const struct default_objects {
	const char *kind, *what;
	const char *witness; /* the key of one of them, after the kind's folder */
	const char *names;   /* that cannot be created, separated by spaces */
	const char *prefix;  /* of other names, which add-ons may use too; NULL: none */
} default_objects[] = {
    {"ClusterRole", "roles and bindings", "cluster-admin", "cluster-admin admin edit view",
     "system:"},
    {"ClusterRoleBinding", "roles and bindings", "cluster-admin", "cluster-admin", "system:"},
    {"Role", "roles and bindings", "kube-system/extension-apiserver-authentication-reader",
     "extension-apiserver-authentication-reader", "system:"},
    {"RoleBinding", "roles and bindings", "kube-system/system:controller:token-cleaner", "",
     "system:"},
    {"PriorityClass", "priority classes", "system-node-critical",
     "system-node-critical system-cluster-critical", NULL},
    {"ServiceCIDR", "service CIDRs", "kubernetes", "kubernetes", NULL},
    {"FlowSchema", "flow schemas", "catch-all", "", ""},
    {"PriorityLevelConfiguration", "priority levels", "catch-all", "", ""},
    {"APIService", "API services", "v1.", "", ""},
};

/* Whether --selector demands a label that no default object has, or is invalid. */
static bool selects_own_label(struct kubectl *k, const struct resource *resource)
{
	struct filter filter;

	if (!filter_read(k, resource, &filter, kubectl_buf(k)))
		return true;
	tree_each (term, filter.labels, "matchExpressions") {
		const char *key = tree_text(term, "key");
		const char *domain = kubectl_format(k, "%.*s", (int)strcspn(key, "/"), key);

		if (!tree_is(term, "operator", "NotIn") &&
		    !tree_is(term, "operator", "DoesNotExist") &&
		    !flags_list_has(
			"kubernetes.io rbac.authorization.k8s.io kube-aggregator.kubernetes.io",
			bytes_of(domain)))
			return true;
	}
	return false;
}

/* Whether a real cluster's response would depend on these objects.  A restored etcd may have them. */
static bool concerns(struct kubectl *k, const struct kube_request *r,
		     const struct default_objects *d)
{
	const char *name = r->name ? r->name : tree_text(r->body, "metadata.name");
	bool creates = r->verb == KUBE_CREATE || strcmp(k->verb->name, "apply") == 0;
	const char *path = r->name || creates
			       ? kubectl_format(k, "%s%s%s", r->ns, *r->ns ? "/" : "", name)
			       : d->witness;

	if ((*r->ns && !flags_list_has("kube-system kube-public", bytes_of(r->ns))) ||
	    kube_has_keys(k->w, kubectl_format(k, "/registry/%s/%s", r->resource->folder, path),
			  ""))
		return false;
	/* `describe NAME` and `auth can-i` only search their lists. */
	if (!r->name && !creates)
		return !k->single && strcmp(k->verb->name, "auth can-i") != 0 &&
		       !selects_own_label(k, r->resource);
	return (*name && flags_list_has(d->names, bytes_of(name))) ||
	       (!creates && d->prefix && bytes_starts(bytes_of(name), bytes_of(d->prefix)));
}

static bool avoids_default_objects(struct kubectl *k, const struct kube_request *r)
{
	for (size_t i = 0; !k->offline && i < sizeof default_objects / sizeof *default_objects; i++)
		if (r->resource == resource_of_kind(default_objects[i].kind) &&
		    concerns(k, r, &default_objects[i]))
			return refuse(k, 0, "",
				      kubectl_format(k, "the default %s are not simulated",
						     default_objects[i].what));
	return true;
}

/* Without a binding, any other user than the administrator may do nothing. */
static bool is_allowed(struct kubectl *k, const struct kube_request *r)
{
	static const char *const verbs[] = {[KUBE_GET] = "get",	      [KUBE_LIST] = "list",
					    [KUBE_WATCH] = "watch",   [KUBE_CREATE] = "create",
					    [KUBE_UPDATE] = "update", [KUBE_PATCH] = "patch",
					    [KUBE_DELETE] = "delete", [KUBE_HEALTH] = "get"};
	struct bytes group = resource_group(r->resource);
	const char *user = kubectl_flag(k, "as");

	if (!*user)
		return true;
	if (may_be_bound(k, user, r->ns))
		return refuse(k, 0, "", ROLES_NOT_SIMULATED);
	const char *name = r->name ? kubectl_format(k, " \"%s\"", r->name) : "";
	const char *scope =
	    *r->ns ? kubectl_format(k, "in the namespace \"%s\"", r->ns) : "at the cluster scope";
	return refuse(
	    k, HTTP_FORBIDDEN, "Forbidden",
	    kubectl_format(
		k,
		"%s%s is forbidden: User \"%s\" cannot %s resource \"%s\" in API group \"%.*s\" %s",
		kubectl_plural(k, r->resource), name, user, verbs[r->verb], r->resource->plural,
		(int)group.n, group.p, scope));
}

/* --validate says whether unknown fields are an error, a warning, or nothing. */
static void report_unknown(struct kubectl *k, const cJSON *unknown, struct buf *err)
{
	struct bytes mode =
	    bytes_of(strstr(k->verb->flags, "validate") ? kubectl_flag(k, "validate") : "warn");

	tree_each (path, unknown, "") {
		const char *field = kubectl_quote(k, path->valuestring);

		if (bytes_is(mode, "warn"))
			command_warn(k->shell, "Warning: unknown field %s\n", field);
		else if (!bytes_is(mode, "false") && !bytes_is(mode, "ignore"))
			buf_printf(err, "%s unknown field %s",
				   err->n ? "," : "strict decoding error:", field);
	}
}

static const char *version_of(const struct resource *r)
{
	const char *slash = strchr(r->api_version, '/');

	return slash ? slash + 1 : r->api_version;
}

/* kubectl finds the resource of `kind: pod`, and the server does not. */
static bool refuse_spelling(struct kubectl *k, const char *kind, const struct resource *r)
{
	return refuse(
	    k, HTTP_BAD_REQUEST, "BadRequest",
	    kubectl_format(
		k,
		"%s in version \"%s\" cannot be handled as a %s: no kind \"%s\" is registered for "
		"version \"%s\" in scheme \"pkg/api/legacyscheme/scheme.go:30\"",
		kind, version_of(r), r->kind, kind, r->api_version));
}

/* Without a shape, as for a custom resource, only the metadata is checked. */
static bool decode_fields(cJSON *body, const struct shape *shape, bool is_patch, cJSON *unknown,
			  struct buf *err)
{
	if (shape)
		return strategy_decode(body, shape, is_patch, unknown, err);
	cJSON *head = cJSON_CreateObject();

	tree_set(head, "metadata", tree_copy(body, "metadata"));
	bool valid = strategy_decode(head, shape_of_any_kind(), is_patch, unknown, err);

	tree_set(body, "metadata", tree_copy(head, "metadata"));
	cJSON_Delete(head);
	return valid;
}

static bool decode_body(struct kubectl *k, struct kube_request *r)
{
	const char *kind = r->resource->kind, *version = version_of(r->resource);
	const struct shape *shape =
	    shape_of_kind(bytes_of(r->resource->api_version), bytes_of(kind));
	cJSON *body = kubectl_own(k, tree_copy(r->body, "")),
	      *unknown = kubectl_own(k, cJSON_CreateArray());
	struct buf *text = kubectl_buf(k), *err = kubectl_buf(k);

	if (boundary_of(r->resource)->class == BOUNDARY_REJECTED) {
		k->gaps_written |= boundary_find_gaps(r->resource, NULL);
		return refuse(
		    k, 0, "",
		    kubectl_format(
			k,
			"the kind %s is not simulated: etcdscope-kubectl(7) lists those that are",
			kind));
	}
	if (r->verb != KUBE_PATCH && !tree_is(body, "kind", kind))
		return refuse_spelling(k, tree_text(body, "kind"), r->resource);
	object_put_compact_json(text, body);
	if (text->n > LARGEST_BODY)
		return refuse(
		    k, HTTP_TOO_LARGE, "RequestEntityTooLarge",
		    kubectl_format(k, "Request entity too large: limit is %d", LARGEST_BODY));
	if (decode_fields(body, shape, r->verb == KUBE_PATCH, unknown, err))
		report_unknown(k, unknown, err);
	if (!err->n) {
		r->body = body;
		return true;
	}
	if (r->verb != KUBE_PATCH)
		return refuse(k, HTTP_BAD_REQUEST, "BadRequest",
			      kubectl_format(k,
					     "%s in version \"%s\" cannot be handled as a %s: %s",
					     kind, version, kind, err->p));
	buf_clear(text);
	json_put_go_value(text, r->body);
	return refuse(
	    k, HTTP_INVALID, "Invalid",
	    kubectl_format(k, "patch: Invalid value: %s: %s", kubectl_quote(k, text->p), err->p));
}

static bool can_be_merged(struct kubectl *k, const struct kube_request *r)
{
	enum { INTERNAL_ERROR = 500 };
	const char *name = tree_text(r->body, "metadata.name");
	struct buf *err = kubectl_buf(k);

	if (!r->is_json_merge &&
	    !patch_check(k->target->object, r->body, shape_of_object(k->target->object), err))
		return refuse(k, INTERNAL_ERROR, "", err->p);
	return !*name || !r->name || strcmp(name, r->name) == 0 ||
	       refuse(k, HTTP_BAD_REQUEST, "BadRequest",
		      kubectl_format(
			  k, "the name of the object (%s) does not match the name on the URL (%s)",
			  name, r->name));
}

static bool is_readable(struct kubectl *k, struct kube_request *r)
{
	struct buf *err = kubectl_buf(k);
	struct filter filter;

	if (r->verb == KUBE_LIST && !filter_read(k, r->resource, &filter, err))
		return refuse(k, HTTP_BAD_REQUEST, "BadRequest", err->p);
	if (r->verb == KUBE_PATCH && !can_be_merged(k, r))
		return false;
	return !r->body || decode_body(k, r);
}

/* --dry-run=client: the answer to a write is the object as kubectl itself has it. */
static void pretend(struct kubectl *k, const struct kube_request *r)
{
	cJSON *object =
	    kubectl_own(k, tree_copy(r->verb == KUBE_PATCH ? k->target->object : r->body, ""));

	if (r->verb == KUBE_PATCH)
		(r->is_json_merge ? strategy_merge : strategy_patch)(object, r->body);
	struct kube_reply reply = {.code = 200, .object = kubectl_keep_tree(k, object)};
	k->reply = kubectl_keep(k, &reply, sizeof reply);
}

bool kubectl_has_cluster(struct kubectl *k)
{
	return k->offline || kube_is_on(k->w) ||
	       kubectl_fail(k, "there is no Kubernetes on this cluster yet: `kube on` starts one");
}

static void send_request(struct kubectl *k, const struct kube_request *r)
{
	if (k->offline)
		offline_respond(k);
	else
		k->ticket = kube_ask(k->w, r);
}

void kubectl_ask(struct kubectl *k, struct kube_request r, kubectl_step *next)
{
	bool writes = r.body || r.verb == KUBE_DELETE;

	if (r.verb != KUBE_CREATE && !r.resource)
		r.name = k->target->name;
	r.resource = r.resource ? r.resource : k->target->resource;
	r.ns = r.ns ? r.ns : k->target->ns;
	r.body = kubectl_keep_tree(k, r.body);
	r.manager =
	    kubectl_has(k, "field-manager") ? kubectl_flag(k, "field-manager") : k->verb->manager;
	r.dry_run = writes && kubectl_dry_run(k) == DRY_RUN_SERVER;
	r.server = kubectl_server(k);
	r.writer = k->writer;
	if (r.verb != KUBE_WATCH)
		r.timeout_ms = kubectl_number(k, "request-timeout", 0);
	k->request = r;
	k->next = next;
	if (writes && (kubectl_dry_run(k) == DRY_RUN_CLIENT || kubectl_on(k, "local")))
		pretend(k, &r);
	else if (kubectl_has_cluster(k) && has_address(k, &r) && is_allowed(k, &r) &&
		 avoids_default_objects(k, &r) && is_readable(k, &r))
		send_request(k, &r);
}

void kubectl_patch(struct kubectl *k, const cJSON *patch, kubectl_step *next)
{
	kubectl_ask(k, (struct kube_request){.verb = KUBE_PATCH, .body = patch}, next);
}

void kubectl_watch(struct kubectl *k, kubectl_step *next)
{
	int64_t left_ms = k->deadline_ms > k->w->now_ms ? k->deadline_ms - k->w->now_ms : 1;

	kubectl_ask(k,
		    (struct kube_request){.verb = KUBE_WATCH,
					  .revision = k->reply->revision,
					  .bookmark_ms = k->request.bookmark_ms,
					  .timeout_ms = k->deadline_ms ? left_ms : 0},
		    next);
}
