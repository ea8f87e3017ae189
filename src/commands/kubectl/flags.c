#include "commands/kubectl/flags.h"

#include "base/text.h"
#include "shell/interpreter/syntax/parse.h"
#include "base/go/number.h"
#include "shell/interpreter/command.h"

#define GLOBAL_FLAGS "namespace server request-timeout as context block file"

static const struct flag_row table[] = {
    {"all", .help = "select all objects of the type"},
    {"all-namespaces", 'A', .help = "select objects in all namespaces"},
    {"annotation", .type = FLAG_STRING, .help = "add the annotation KEY=VALUE"},
    {"api-group", .type = FLAG_STRING, .help = "list only this API group"},
    {"append-hash", .help = "end the name with a checksum of the content"},
    {"cascade", .type = FLAG_STRING, .bare = "background",
     .help = "handle dependents: background, foreground or orphan"},
    {"chunk-size", .type = FLAG_INT64,
     .help = "list this many objects per page; 0 disables paging"},
    {"class", .type = FLAG_STRING, .help = "set the Ingress class"},
    {"client", .help = "print only the client version"},
    {"cluster-ip", .type = FLAG_STRING,
     .help = "set the cluster IP; None makes a headless Service"},
    {"clusterip", .type = FLAG_STRING, .help = "set the cluster IP; None makes a headless Service"},
    {"clusterrole", .type = FLAG_STRING, .help = "bind this ClusterRole"},
    {"command", .help = "use the arguments after -- as the command"},
    {"cpu", .type = FLAG_STRING, .help = "set the CPU target, such as 80% or 500m"},
    {"cpu-percent", .type = FLAG_INT64, .help = "set the CPU target in percent (deprecated)"},
    {"current", .help = "act on the context in use"},
    {"current-replicas", .type = FLAG_INT64,
     .help = "fail unless there are this many replicas now"},
    {"delete-emptydir-data", .help = "also evict Pods that have an emptyDir volume"},
    {"description", .type = FLAG_STRING, .help = "set the description"},
    {"disable-eviction", .help = "delete the Pods instead of evicting them"},
    {"docker-email", .type = FLAG_STRING, .help = "set the email address for the registry"},
    {"docker-password", .type = FLAG_STRING, .help = "set the password for the registry"},
    {"docker-server", .type = FLAG_STRING, .help = "set the registry's address"},
    {"docker-username", .type = FLAG_STRING, .help = "set the user name for the registry"},
    {"dry-run", .type = FLAG_STRING, .bare = "client",
     .help = "preview without writing: client or server"},
    {"external-name", .type = FLAG_STRING, .help = "set the external DNS name"},
    {"field-manager", .type = FLAG_STRING, .help = "record this writer name in managedFields"},
    {"field-selector", .type = FLAG_STRING, .help = "select by field, as in status.phase=Running"},
    {"filename", 'f', .type = FLAG_STRING,
     .help = "read a file, a directory or - (lines up to `end`)"},
    {"for", .type = FLAG_STRING, .help = "wait: condition=TYPE or delete; events: TYPE/NAME"},
    {"force", .help = "delete at once; drain: also evict unmanaged Pods"},
    {"from", .type = FLAG_STRING, .help = "copy the Job template of cronjob/NAME"},
    {"from-env-file", .type = FLAG_STRING, .help = "add the KEY=VALUE lines of a file"},
    {"from-file", .type = FLAG_STRING, .help = "add a file, given as [KEY=]FILE"},
    {"from-literal", .type = FLAG_STRING, .help = "add KEY=VALUE"},
    {"global-default", .help = "mark this class as the default"},
    {"grace-period", .type = FLAG_INT64, .help = "give each Pod this many seconds to stop"},
    {"group", .type = FLAG_STRING, .help = "bind the role to this group"},
    {"hard", .type = FLAG_STRING, .help = "set the limits, as in cpu=1,pods=2"},
    {"ignore-daemonsets", .help = "skip Pods that a DaemonSet manages"},
    {"ignore-not-found", .help = "succeed if the object does not exist"},
    {"image", .type = FLAG_STRING, .help = "set the container image"},
    {"label-columns", 'L', .type = FLAG_STRING, .help = "add a column for each of these labels"},
    {"labels", 'l', .type = FLAG_STRING, .help = "set the labels, as KEY=VALUE,..."},
    {"local", .help = "change the manifest without contacting the server"},
    {"max", .type = FLAG_INT64, .help = "set the maximum replica count"},
    {"max-unavailable", .type = FLAG_STRING,
     .help = "let this number or percentage of Pods be down"},
    {"min", .type = FLAG_INT64, .help = "set the minimum replica count"},
    {"min-available", .type = FLAG_STRING, .help = "require this number or percentage of Pods"},
    {"name", .type = FLAG_STRING, .help = "name the new object"},
    {"namespaced", .help = "list namespaced types; =false lists the others"},
    {"no-headers", .help = "omit the column headers"},
    {"node-port", .type = FLAG_INT64, .help = "expose the Service on this port of every node"},
    {"now", .help = "short for --grace-period=1"},
    {"output", 'o', .type = FLAG_STRING,
     .help = "use yaml|json|name|wide|jsonpath=|custom-columns="},
    {"output-watch-events", .help = "print the event type: ADDED, MODIFIED or DELETED"},
    {"overwrite", .help = "replace existing values"},
    {"patch", 'p', .type = FLAG_STRING, .help = "apply this JSON or YAML patch"},
    {"port", .type = FLAG_INT64, .help = "set the port number"},
    {"protocol", .type = FLAG_STRING, .help = "set the protocol: TCP, UDP or SCTP"},
    {"raw", .type = FLAG_STRING, .help = "request a URI, such as /api/v1/pods?watch=1"},
    {"record", .help = "record the command in an annotation"},
    {"recursive", 'R', .help = "also read subdirectories"},
    {"replicas", 'r', .type = FLAG_INT64, .help = "set the replica count"},
    {"resource", .type = FLAG_STRING, .help = "allow these resources, as in pods,deployments"},
    {"resource-name", .type = FLAG_STRING, .help = "restrict the rule to objects of this name"},
    {"resource-version", .type = FLAG_STRING,
     .help = "write only if the object has this resourceVersion"},
    {"restart", .type = FLAG_STRING, .help = "set the restart policy: Always, OnFailure or Never"},
    {"revision", .type = FLAG_INT64, .help = "show the Pod template of this revision"},
    {"role", .type = FLAG_STRING, .help = "bind this Role"},
    {"rule", .type = FLAG_STRING, .help = "route HOST/PATH[*]=SERVICE:PORT[,tls[=SECRET]]"},
    {"save-config", .help = "store the manifest for a later apply"},
    {"schedule", .type = FLAG_STRING, .help = "set the schedule, in cron format"},
    {"selector", 'l', .type = FLAG_STRING, .help = "select by label, as in app=web,tier!=db"},
    {"serviceaccount", .type = FLAG_STRING, .help = "bind the role to the account NAMESPACE:NAME"},
    {"show-events", .help = "include Events (default true)"},
    {"show-kind", .help = "prefix each name with its kind"},
    {"show-labels", .help = "add a column with all labels"},
    {"show-managed-fields", .help = "include managedFields"},
    {"sort-by", .type = FLAG_STRING, .help = "sort by a JSONPath, such as .metadata.name"},
    {"subresource", .type = FLAG_STRING, .help = "use a subresource: status"},
    {"target-port", .type = FLAG_STRING, .help = "forward to this container port"},
    {"tcp", .type = FLAG_STRING, .help = "add a port, given as PORT[:TARGET]"},
    {"template", .type = FLAG_STRING, .help = "use this template for -o go-template or jsonpath"},
    {"timeout", .type = FLAG_DURATION, .help = "wait at most this long"},
    {"to-revision", .type = FLAG_INT64, .help = "roll back to this revision of `rollout history`"},
    {"type", .type = FLAG_STRING, .help = "set the object or patch type (strategic or merge)"},
    {"types", .type = FLAG_STRING, .help = "show only these types: Normal, Warning"},
    {"user", .type = FLAG_STRING, .help = "bind the role to this user"},
    {"validate", .type = FLAG_STRING, .bare = "strict",
     .help = "check for unknown fields: strict, warn or ignore"},
    {"value", .type = FLAG_INT64, .help = "set the priority"},
    {"verb", .type = FLAG_STRING, .help = "allow these verbs, as in get,list,watch"},
    {"wait", .help = "wait for deletions to finish"},
    {"watch", 'w', .help = "watch for changes"},
    {"watch-only", .help = "watch for changes without listing first"},
    {"namespace", 'n', .type = FLAG_STRING, .help = "use this namespace"},
    {"server", 's', .type = FLAG_STRING, .help = "use this API server, such as apiserver-2"},
    {"request-timeout", .type = FLAG_STRING, .help = "end a request or watch after this time"},
    {"as", .type = FLAG_STRING, .help = "impersonate a user, who has no permissions here"},
    {"context", .type = FLAG_STRING,
     .help = "select the context; the only one is " KUBECTL_CONTEXT},
    {"block", .type = FLAG_STRING, .help = "read this file's content from lines up to `end`"},
    {"file", .type = FLAG_STRING, .help = "embed a file as NAME=BASE64 (in recordings)"},
};

enum { N_FLAGS = sizeof table / sizeof *table };

bool flags_list_has(const char *list, struct bytes word)
{
	for (size_t n; *list; list += n + strspn(list + n, " !")) {
		n = strcspn(list, " !");
		if (n && bytes_eq((struct bytes){list, n}, word))
			return true;
	}
	return false;
}

static size_t flags_of(const struct verb *verb, struct flag_row rows[N_FLAGS])
{
	size_t n = 0;

	for (const struct flag_row *f = table; f < table + N_FLAGS; f++) {
		if (!flags_list_has(verb->flags, bytes_of(f->name)) &&
		    !flags_list_has(GLOBAL_FLAGS, bytes_of(f->name)))
			continue;
		rows[n] = *f;
		if (f->shorthand == 'r' && !verb->typed) /* scale has --replicas without -r */
			rows[n].shorthand = 0;
		n++;
	}
	return n;
}

/* kubectl's numbers have 32 bits. */
static void check_range(const struct flag_given *g, struct buf *err)
{
	long long n = g->value.number;

	if (err->n || g->row->type != FLAG_INT64 || n == (int32_t)n)
		return;
	buf_printf(err, "invalid argument \"%lld\" for \"", n);
	if (g->row->shorthand)
		buf_printf(err, "-%c, ", g->row->shorthand);
	buf_printf(err, "--%s\" flag: strconv.ParseInt: parsing \"%lld\": value out of range",
		   g->row->name, n);
}

/* --request-timeout takes plain seconds, too.  One that cannot be read stays a text. */
static cJSON *value_of(const struct flag_given *g)
{
	int64_t n = g->value.number;

	if (g->row->type != FLAG_STRING)
		return g->row->type == FLAG_BOOL ? cJSON_CreateBool(n != 0) : tree_new_int(n);
	if (strcmp(g->row->name, "request-timeout") != 0)
		return tree_new_text(g->value.text);
	if (go_parse_int(g->value.text, 10, &n, NULL) && n == (int32_t)n)
		return tree_new_int(1000 * n);
	return go_parse_duration(g->value.text, &n, NULL) ? tree_new_int(n)
							  : tree_new_text(g->value.text);
}

/* Returns true if parsing has stopped at a flag that real kubectl has, but that is not simulated. */
static bool is_unsimulated(const struct parsed *p)
{
	struct bytes name = p->error.unknown;

	if (p->error.is_shorthand)
		return name.p[0] == 'k' || name.p[0] == 'v' || bytes_starts(name, BYTES("it"));
	return flags_list_has("allow-missing-template-keys as-group cluster default-backend edit "
			      "env force-conflicts insecure-skip-tls-verify interactive kubeconfig "
			      "kustomize list local memory non-resource-url overrides patch-file "
			      "pod-selector preemption-policy prune record revision rm scopes "
			      "server-print server-side stdin subresource token tty user v verbs",
			      name);
}

void flags_read(struct invocation *line, const struct bytes *words, size_t n)
{
	struct flag_row rows[N_FLAGS];
	struct command_row row = {
	    .group = GROUP_ACTORS, .flags = rows, .nflags = flags_of(line->verb, rows)};
	scoped(parsed) p = {.keeps_all = true};

	line->flags = cJSON_CreateObject();
	line->args = cJSON_CreateArray();
	parse_flags(&p, &row, words, n, &line->err);
	for (size_t i = 0; i < p.given.n; i++) {
		const struct flag_given *g = &p.given.v[i];

		check_range(g, &line->err);
		if (!line->err.n && g->row->type == FLAG_STRING && !utf8_valid(g->value.text))
			buf_printf(&line->err,
				   "a value of --%s that is not UTF-8 is not simulated: "
				   "--from-file takes any bytes",
				   g->row->name);
		tree_append(line->flags, g->row->name, value_of(g));
	}
	for (size_t i = 0; i < p.args.n; i++)
		cJSON_AddItemToArray(line->args, tree_new_text(p.args.v[i]));
	line->dash = p.dash ? p.dash_at : p.args.n;
	line->help = p.help;
	line->has_unsimulated_flag = is_unsimulated(&p);
}

static void check_connection(struct kubectl *k)
{
	const char *context = kubectl_flag(k, "context");

	if (*context && strcmp(context, KUBECTL_CONTEXT) != 0)
		kubectl_fail_plainly(
		    k,
		    kubectl_format(
			k,
			"Error in configuration: context was not found for specified context: %s",
			context));
	if (*kubectl_flag(k, "request-timeout"))
		kubectl_fail(
		    k, "Invalid timeout value. Timeout must be a single integer in seconds, or an "
		       "integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)");
	if (kubectl_has(k, "server") && !kubectl_server(k))
		kubectl_fail(
		    k,
		    "--server names an API server of the simulation, as in --server=apiserver-2");
}

bool flags_check(struct kubectl *k)
{
	const char *validate = kubectl_flag(k, "validate");
	struct buf *missing = kubectl_buf(k);

	for (const struct flag_row *f = table; f < table + N_FLAGS; f++) {
		if (!kubectl_has(k, f->name) &&
		    strstr(k->verb->flags, kubectl_format(k, "%s!", f->name)) &&
		    flags_list_has(k->verb->flags, bytes_of(f->name)))
			buf_printf(missing, "%s\"%s\"", missing->n ? ", " : "", f->name);
	}
	if (kubectl_has(k, "record"))
		command_warn(
		    k->shell,
		    "Flag --record has been deprecated, --record will be removed in the future\n");
	if (missing->n)
		kubectl_fail(k, "required flag(s) %s not set", missing->p);
	if (kubectl_dry_run(k) == DRY_RUN_WRONG)
		kubectl_fail(
		    k, "Invalid dry-run value (%s). Must be \"none\", \"server\", or \"client\".",
		    kubectl_flag(k, "dry-run"));
	if (*validate && !flags_list_has("strict true warn ignore false", bytes_of(validate)))
		kubectl_fail(k,
			     "invalid - validate option \"%s\"; must be one of: strict (or true), "
			     "warn, ignore (or false)",
			     validate);
	check_connection(k);
	return !k->stopped;
}

void flags_put_help(struct buf *out, const struct verb *verb)
{
	struct flag_row rows[N_FLAGS];
	size_t n = flags_of(verb, rows);

	for (const struct flag_row *f = rows; f < rows + n; f++)
		buf_printf(out, "  %3s --%-20s %s\n",
			   f->shorthand ? (char[]){'-', f->shorthand, ',', 0} : "", f->name,
			   f->help);
}
