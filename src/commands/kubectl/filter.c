/* `app=web,tier in (a,b),!old` and `status.phase!=Running` (Kubernetes: apimachinery/pkg/labels, fields). */
#include "commands/kubectl/filter.h"

#include "kube/object/selector.h"
#include "kube/strategy/names.h"

#define SIGNS "=!(),<>"

struct parser {
	struct kubectl *k;
	const char *token, *rest; /* the token is "" at the end */
	struct buf *err;
};

/* Returns the present token and goes on to the next. */
static const char *take(struct parser *p)
{
	const char *taken = p->token, *at = p->rest + strspn(p->rest, " \t");
	size_t n = strcspn(at, SIGNS " \t");

	if (!n && *at)
		n = (*at == '=' || *at == '!') && at[1] == '=' ? 2 : 1;
	p->token = kubectl_format(p->k, "%.*s", (int)n, at);
	p->rest = at + n;
	return taken;
}

static bool accept(struct parser *p, const char *token)
{
	return strcmp(p->token, token) == 0 && take(p);
}

static bool at_word(const struct parser *p)
{
	return !strchr(SIGNS, *p->token);
}

static bool at_end_of_requirement(const struct parser *p)
{
	return !*p->token || *p->token == ',';
}

static bool expected(struct parser *p, const char *what)
{
	buf_printf(p->err, "found '%s', expected: %s", p->token, what);
	return false;
}

static bool check_name(struct parser *p, const char *place, enum name_form form, const char *name)
{
	struct buf *faults = kubectl_buf(p->k);

	if (name_put_faults(faults, form, name, "; "))
		buf_printf(p->err, "%s: Invalid value: %s: %s", place, kubectl_quote(p->k, name),
			   faults->p);
	return !faults->n;
}

static bool read_value(struct parser *p, cJSON *r)
{
	const char *place =
	    kubectl_format(p->k, "values[%d][%s]", tree_count(r, "values"), tree_text(r, "key"));
	const char *value = at_word(p) ? take(p) : "";

	tree_append(r, "values", cJSON_CreateString(value));
	return check_name(p, place, NAME_LABEL_VALUE, value);
}

static bool read_set(struct parser *p, cJSON *r)
{
	if (!accept(p, "(")) {
		buf_printf(p->err, "found '%s' expected: '('", p->token);
		return false;
	}
	do {
		if (!read_value(p, r))
			return false;
	} while (accept(p, ","));
	return accept(p, ")") || expected(p, "',' or ')'");
}

static bool read_requirement(struct parser *p, cJSON *r)
{
	static const struct {
		const char *token, *name;
	} operators[] = {{"in", "In"},	  {"notin", "NotIn"}, {"=", "In"}, {"==", "In"},
			 {"!=", "NotIn"}, {">", "Gt"},	      {"<", "Lt"}};
	bool absent = accept(p, "!");

	if (!at_word(p))
		return expected(p, "identifier");
	if (!check_name(p, "<nil>", NAME_QUALIFIED, p->token))
		return false;
	tree_set_text(r, "key", take(p));
	tree_set_text(r, "operator", absent ? "DoesNotExist" : "Exists");
	if (absent || at_end_of_requirement(p))
		return true;
	bool set = at_word(p);
	for (size_t i = 0; i < sizeof operators / sizeof *operators; i++) {
		if (!accept(p, operators[i].token))
			continue;
		tree_set_text(r, "operator", operators[i].name);
		if (set)
			return read_set(p, r);
		return at_word(p) || at_end_of_requirement(p) ? read_value(p, r)
							      : expected(p, "identifier");
	}
	return expected(p, "in, notin, =, ==, !=, gt, lt");
}

static bool read_labels(struct kubectl *k, cJSON *selector, struct buf *err)
{
	struct parser p = {.k = k, .rest = kubectl_flag(k, "selector"), .err = err};

	take(&p);
	for (bool more = *p.token; more; more = accept(&p, ",")) {
		if (!at_word(&p) && strcmp(p.token, "!") != 0)
			return expected(&p, selector->child ? "identifier after ','"
							    : "!, identifier, or 'end of string'");
		buf_puts(err, "unable to parse requirement: ");
		if (!read_requirement(
			&p, tree_append(selector, "matchExpressions", cJSON_CreateObject())))
			return false;
		buf_clear(err);
	}
	return !*p.token || expected(&p, "',' or 'end of string'");
}

/* The fields by which a kind can be selected besides name and namespace; NULL: none. */
static const char *selectable(const char *kind)
{
	static const char *const kinds[][2] = {
	    {"Pod", "spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName "
		    "spec.hostNetwork status.phase status.podIP status.nominatedNodeName"},
	    {"Event", "involvedObject.kind involvedObject.namespace involvedObject.name "
		      "involvedObject.uid involvedObject.apiVersion involvedObject.resourceVersion "
		      "involvedObject.fieldPath reason reportingComponent source type"},
	    {"Service", "spec.clusterIP spec.type"},
	    {"Node", "spec.unschedulable"},
	    {"Namespace", "status.phase"},
	    {"Secret", "type"},
	};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (strcmp(kinds[i][0], kind) == 0)
			return kinds[i][1];
	return NULL;
}

static bool read_field(struct kubectl *k, const char *kind, const char *term, cJSON *field,
		       struct buf *err)
{
	const char *sign = strchr(term, '='), *more = selectable(kind);

	if (!sign) {
		buf_printf(err, "invalid selector: '%s'; can't understand '%s'",
			   kubectl_flag(k, "field-selector"), term);
		return false;
	}
	bool unequal = sign > term && sign[-1] == '!';
	const char *path = kubectl_format(k, "%.*s", (int)(sign - term) - unequal, term);
	const char *value = sign + 1 + (sign[1] == '=');
	bool is_truth =
	    strstr(path, "unschedulable") || strstr(path, "hostNetwork"); /* false is absent */
	tree_set_text(field, "path", path);
	tree_set_text(field, "value", is_truth && strcmp(value, "false") == 0 ? "" : value);
	tree_set_bool(field, "equal", !unequal);
	if (strcmp(path, "metadata.name") == 0 || strcmp(path, "metadata.namespace") == 0 ||
	    (more && tree_find(kubectl_split(k, more, ' '), "", "", path)))
		return true;
	if (more)
		buf_printf(err, "field label not supported: %s", path);
	else
		buf_printf(err,
			   "\"%s\" is not a known field selector: only \"metadata.name\", "
			   "\"metadata.namespace\"",
			   path);
	return false;
}

bool filter_read(struct kubectl *k, const struct resource *resource, struct filter *f,
		 struct buf *err)
{
	*f = (struct filter){kubectl_own(k, cJSON_CreateObject()),
			     kubectl_own(k, cJSON_CreateArray())};
	tree_each (term, kubectl_split(k, kubectl_flag(k, "field-selector"), ','), "")
		if (*term->valuestring &&
		    !read_field(k, resource->kind, term->valuestring,
				tree_append(f->fields, "", cJSON_CreateObject()), err))
			return false;
	return read_labels(k, f->labels, err);
}

bool filter_passes(const struct filter *f, const cJSON *object)
{
	tree_each (field, f->fields, "") {
		const char *path = tree_text(field, "path");

		if (strcmp(path, "source") == 0)
			path = tree_get(object, "source.component") ? "source.component"
								    : "reportingComponent";
		if (tree_is(field, "value",
			    tree_bool(object, path) ? "true" : tree_text(object, path)) !=
		    tree_bool(field, "equal"))
			return false;
	}
	return selector_matches(f->labels, tree_get(object, "metadata.labels"));
}
