#include "kubectl/flags.h"

#include "cmd/syntax/parse.h"

#define GLOBAL_FLAGS "namespace server request-timeout as block file"

static const struct flag_row table[] = {
    {"all", .help = "all objects of the type"},
    {"all-namespaces", 'A', .help = "in all namespaces"},
    {"cascade", .type = FLAG_STRING, .bare = "background",
     .help = "background, foreground or orphan"},
    {"chunk-size", .type = FLAG_INT64, .help = "objects in a page of a list; 0: all"},
    {"client", .help = "do not ask the server"},
    {"cluster-ip", .type = FLAG_STRING, .help = "an address, or None"},
    {"clusterip", .type = FLAG_STRING, .help = "an address, or None"},
    {"command", .help = "the words behind -- are the command"},
    {"current-replicas", .type = FLAG_INT64, .help = "only if it has so many now"},
    {"dry-run", .type = FLAG_STRING, .bare = "client", .help = "client or server: write nothing"},
    {"external-name", .type = FLAG_STRING, .help = "the name in DNS"},
    {"field-manager", .type = FLAG_STRING, .help = "the writer's name in managedFields"},
    {"field-selector", .type = FLAG_STRING, .help = "by fields: status.phase=Running"},
    {"filename", 'f', .type = FLAG_STRING,
     .help = "a file, a directory, or - for lines up to `end`"},
    {"for", .type = FLAG_STRING, .help = "condition=TYPE[=STATUS] or delete"},
    {"force", .help = "remove the key without waiting for the kubelet"},
    {"from-env-file", .type = FLAG_STRING, .help = "a file with lines KEY=VALUE"},
    {"from-file", .type = FLAG_STRING, .help = "[KEY=]FILE"},
    {"from-literal", .type = FLAG_STRING, .help = "KEY=VALUE"},
    {"grace-period", .type = FLAG_INT64, .help = "seconds that a pod gets to stop"},
    {"ignore-not-found", .help = "a missing object is no error"},
    {"image", .type = FLAG_STRING, .help = "the container's image"},
    {"label-columns", 'L', .type = FLAG_STRING, .help = "labels that get a column"},
    {"labels", 'l', .type = FLAG_STRING, .help = "KEY=VALUE,..."},
    {"name", .type = FLAG_STRING, .help = "the Service's name"},
    {"no-headers", .help = "leave the header out"},
    {"node-port", .type = FLAG_INT64, .help = "the port on every node"},
    {"now", .help = "--grace-period=1"},
    {"output", 'o', .type = FLAG_STRING,
     .help = "yaml, json, name, jsonpath=, wide, custom-columns="},
    {"output-watch-events", .help = "say ADDED, MODIFIED or DELETED"},
    {"overwrite", .help = "change a value that is there"},
    {"patch", 'p', .type = FLAG_STRING, .help = "the patch, as JSON or YAML"},
    {"port", .type = FLAG_INT64, .help = "the port's number"},
    {"protocol", .type = FLAG_STRING, .help = "TCP, UDP or SCTP"},
    {"raw", .type = FLAG_STRING, .help = "/api/v1/pods?watch=1&resourceVersion=5"},
    {"replicas", 'r', .type = FLAG_INT64, .help = "how many pods"},
    {"resource-version", .type = FLAG_STRING, .help = "only if the key has this mod revision"},
    {"restart", .type = FLAG_STRING, .help = "Always, OnFailure or Never"},
    {"save-config", .help = "keep the manifest for a later apply"},
    {"schedule", .type = FLAG_STRING, .help = "as in a crontab"},
    {"selector", 'l', .type = FLAG_STRING, .help = "by labels: app=web,tier!=db"},
    {"show-kind", .help = "put the kind before each name"},
    {"show-labels", .help = "add a column with all labels"},
    {"show-managed-fields", .help = "do not hide managedFields"},
    {"sort-by", .type = FLAG_STRING, .help = "a path: .metadata.name"},
    {"subresource", .type = FLAG_STRING, .help = "status"},
    {"target-port", .type = FLAG_STRING, .help = "the container's port"},
    {"tcp", .type = FLAG_STRING, .help = "PORT[:TARGET]"},
    {"timeout", .type = FLAG_DURATION, .help = "how long to wait"},
    {"to-revision", .type = FLAG_INT64, .help = "a revision of `rollout history`"},
    {"type", .type = FLAG_STRING, .help = "of a Service or Secret; a patch: strategic or merge"},
    {"validate", .type = FLAG_STRING, .bare = "strict",
     .help = "unknown fields: strict, warn or ignore"},
    {"wait", .help = "=false: do not wait until it is gone"},
    {"watch", 'w', .help = "go on with every change"},
    {"watch-only", .help = "only the changes"},
    {"namespace", 'n', .type = FLAG_STRING, .help = "the namespace, if not `default`"},
    {"server", 's', .type = FLAG_STRING, .help = "one API server: apiserver-2"},
    {"request-timeout", .type = FLAG_DURATION, .help = "give up, or end a watch, after so long"},
    {"as", .type = FLAG_STRING, .help = "another user, who has no rights"},
    {"block", .type = FLAG_STRING, .help = "the lines up to `end` are the file of this name"},
    {"file", .type = FLAG_STRING, .help = "NAME=BASE64: a file that the command brings along"},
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

void flags_read(struct invocation *line, const struct bytes *words, size_t n)
{
	struct flag_row rows[N_FLAGS];
	struct command_row row = {
	    .group = GROUP_ACTORS, .flags = rows, .nflags = flags_of(line->verb, rows)};
	struct parsed p = {.keeps_all = true};

	line->flags = cJSON_CreateObject();
	line->args = cJSON_CreateArray();
	parse_flags(&p, &row, words, n, &line->err);
	for (size_t i = 0; i < p.given.n; i++) {
		const struct flag_given *g = &p.given.v[i];

		check_range(g, &line->err);
		tree_append(line->flags, g->row->name,
			    g->row->type == FLAG_STRING ? tree_new_text(g->value.text)
							: tree_new_int(g->value.number));
	}
	for (size_t i = 0; i < p.args.n; i++)
		cJSON_AddItemToArray(line->args, tree_new_text(p.args.v[i]));
	line->dash = p.dash ? p.dash_at : p.args.n;
	line->help = p.help;
	parsed_free(&p);
}

bool flags_are_left_out(const char *error)
{
	struct bytes front = BYTES("unknown flag: --");

	return bytes_starts(bytes_of(error), front) &&
	       flags_list_has(
		   "append-hash context edit env force-conflicts from "
		   "interactive kubeconfig kustomize list local overrides patch-file prune record "
		   "recursive revision rm server-side stdin subresource template tty v",
		   bytes_of(error + front.n));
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
	if (kubectl_has(k, "server") && !kubectl_server(k))
		kubectl_fail(
		    k,
		    "--server names an API server of the simulation, as in --server=apiserver-2");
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
