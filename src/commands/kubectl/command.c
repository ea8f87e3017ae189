/* The command `kubectl`: its verb is found, its flags are read, and the verb's first step runs. */
#include "shell/interpreter/command.h"
#include "commands/kubectl/flags.h"
#include "commands/kubectl/output.h"
#include "commands/kubectl/rows.h"
#include "commands/kubectl/verbs.h"

static const struct verb root = {.name = "", .flags = ""};

static const struct verb *const verbs[] = {
    &verb_get,
    &verb_describe,
    &verb_events,
    &verb_apply,
    &verb_view_last_applied,
    &verb_create,
    &verb_create_namespace,
    &verb_create_deployment,
    &verb_create_config_map,
    &(const struct verb){.name = "create secret", .flags = ""},
    &verb_create_secret,
    &verb_create_registry_secret,
    &(const struct verb){.name = "create service", .flags = ""},
    &verb_create_cluster_ip,
    &verb_create_node_port,
    &verb_create_load_balancer,
    &verb_create_external_name,
    &verb_create_account,
    &verb_create_job,
    &verb_create_cron_job,
    &verb_create_ingress,
    &verb_create_role,
    &verb_create_cluster_role,
    &verb_create_binding,
    &verb_create_cluster_binding,
    &verb_create_quota,
    &verb_create_priority_class,
    &verb_create_budget,
    &verb_autoscale,
    &verb_run,
    &verb_expose,
    &verb_delete,
    &verb_scale,
    &(const struct verb){.name = "set", .flags = ""},
    &verb_set_image,
    &verb_replace,
    &verb_patch,
    &verb_label,
    &verb_annotate,
    &verb_cordon,
    &verb_uncordon,
    &verb_drain,
    &verb_taint,
    &(const struct verb){.name = "rollout", .flags = ""},
    &verb_rollout_status,
    &verb_rollout_history,
    &verb_rollout_undo,
    &verb_rollout_restart,
    &verb_rollout_pause,
    &verb_rollout_resume,
    &verb_wait,
    &verb_api_resources,
    &verb_api_versions,
    &verb_version,
    &verb_cluster_info,
    &verb_top,
    &(const struct verb){.name = "auth", .flags = ""},
    &verb_can_i,
    &(const struct verb){.name = "config", .flags = ""},
    &verb_current_context,
    &verb_get_contexts,
    &verb_set_context,
    &verb_use_context,
    NULL,
};

/* All words that the real kubectl takes behind a verb, in the order of its suggestions. */
static const char *real_words(const struct verb *verb)
{
	if (verb == &root)
		return "create expose run set explain get edit delete rollout scale autoscale "
		       "certificate cluster-info top cordon uncordon drain taint describe logs "
		       "attach exec port-forward proxy cp auth debug events diff apply patch "
		       "replace wait kustomize label annotate completion config plugin version "
		       "api-versions api-resources options";
	if (verb == &verb_create)
		return "token";
	if (verb == &verb_apply)
		return "edit-last-applied set-last-applied";
	if (verb == &verb_cluster_info)
		return "dump";
	return verb->begin ? ""
			   : "tls env resources selector serviceaccount subject whoami reconcile "
			     "view set unset get-clusters get-users set-cluster set-credentials "
			     "delete-context rename-context";
}

/* What a verb's name has behind that of a group; NULL: it is not of the group. */
static const char *below(const struct verb *group, const struct verb *verb)
{
	size_t n = strlen(group->name);

	if (!n)
		return verb->name;
	return strncmp(verb->name, group->name, n) == 0 && verb->name[n] == ' ' ? verb->name + n + 1
										: NULL;
}

static const struct verb *find_below(const struct verb *group, struct bytes word)
{
	for (const struct verb *const *v = verbs; *v; v++) {
		const char *name = below(group, *v);
		const struct resource *r =
		    name && group == &verb_create ? resource_named(bytes_of(name)) : NULL;

		if (name && word.n &&
		    (bytes_is(word, name) || (r && bytes_is(word, r->short_name)) ||
		     (*v == &verb_create_quota && bytes_is(word, "resourcequota"))))
			return *v;
	}
	return NULL;
}

/* Flags may stand before and between the words of the verb.  There a flag without = takes the next word. */
static struct invocation read_line(const struct bytes *words, size_t n)
{
	struct invocation line = {.verb = &root};
	VEC(struct bytes) rest = {0};
	bool seeking = true, is_value = false, help = n && bytes_is(words[0], "help");

	for (size_t i = help; i < n; i++) {
		struct bytes w = words[i];
		bool is_flag = !is_value && w.n > 1 && w.p[0] == '-';

		if (seeking && !is_flag && !is_value) {
			const struct verb *deeper = find_below(line.verb, w);
			seeking = deeper;
			if (deeper) {
				line.verb = deeper;
				continue;
			}
			line.unknown = w;
		}
		is_value = is_flag && !memchr(w.p, '=', w.n) && (w.n == 2 || w.p[1] == '-');
		vec_push(&rest, w);
	}
	flags_read(&line, rest.v, rest.n);
	line.help |= help;
	vec_free(&rest);
	return line;
}

static void free_line(struct invocation *line)
{
	cJSON_Delete(line->flags);
	cJSON_Delete(line->args);
	buf_free(&line->err);
}

bool kubectl_prints_help(const struct bytes *args, size_t n)
{
	struct invocation line = read_line(args, n);
	bool help = !line.err.n && (line.verb->begin ? line.help : !line.unknown.n);

	free_line(&line);
	return help;
}

static void put_verbs(struct buf *out, const struct verb *group)
{
	for (const struct verb *const *v = verbs; *v; v++)
		if ((*v)->summary && below(group, *v))
			buf_printf(out, "  %-29s %s\n", (*v)->name, (*v)->summary);
}

static void put_help(struct buf *out, const struct verb *verb)
{
	if (verb->summary) {
		buf_printf(out, "kubectl %s %s\n%s.\n\n", verb->name, verb->usage, verb->summary);
		flags_put_help(out, verb);
	} else {
		buf_puts(out, "These kubectl verbs are simulated; `kubectl VERB --help` lists a "
			      "verb's flags.\n");
	}
	buf_puts(out, verb == &verb_create || !verb->summary ? "\n" : "");
	put_verbs(out, verb);
}

/* Do so many letters added, dropped or changed turn one word into the other? */
static bool is_within(const char *a, const char *b, int edits)
{
	for (; *a && *a == *b; b++)
		a++;
	if (!*a || !*b)
		return strlen(a) + strlen(b) <= (size_t)edits;
	return edits && (is_within(a + 1, b, edits - 1) || is_within(a, b + 1, edits - 1) ||
			 is_within(a + 1, b + 1, edits - 1));
}

static void refuse_verb(struct kubectl *k, const char *word)
{
	struct buf *text = kubectl_buf(k);

	if (k->verb != &root) {
		for (size_t i = 1; i < k->nargs; i++)
			buf_printf(text, " %s", k->args[i]);
		kubectl_usage(k, kubectl_format(k, "unknown command \"%s%s\"", word, text->p));
		return;
	}
	tree_each (real, kubectl_split(k, real_words(&root), ' '), "")
		if (is_within(word, real->valuestring, 2) ||
		    bytes_starts(bytes_of(real->valuestring), bytes_of(word)))
			buf_printf(text, "%s\n\t%s", text->n ? "" : "\n\nDid you mean this?",
				   real->valuestring);
	kubectl_fail(k, "unknown command %s for \"kubectl\"%s", kubectl_quote(k, word), text->p);
}

static void keep_line(struct kubectl *k, const struct invocation *line)
{
	const char **args =
	    heap_alloc(k->w->heap, (size_t)tree_count(line->args, "") * sizeof *args);

	tree_each (arg, line->args, "")
		args[k->nargs++] = kubectl_keep_text(k, arg->valuestring);
	k->args = args;
	k->dash = line->dash;
	k->verb = line->verb;
	k->flags = kubectl_keep_tree(k, line->flags);
}

void kubectl_begin(struct kubectl *k)
{
	struct invocation line = read_line(k->typed->args.v, k->typed->args.n);
	const char *word =
	    kubectl_format(k, "%.*s", (int)line.unknown.n, line.unknown.n ? line.unknown.p : "");
	const struct verb *verb = line.verb;

	keep_line(k, &line);
	kubectl_discover(k);
	if (k->offline && ((verb != &verb_get && verb != &verb_describe) || kubectl_has(k, "raw") ||
			   kubectl_has(k, "filename")))
		kubectl_fail(
		    k, "a file supports `kubectl get` and `kubectl describe`, by type and name");
	else if (flags_list_has(real_words(verb), line.unknown))
		kubectl_lacks(k, kubectl_quote(k, word));
	else if (*word && !verb->begin && (verb == &root || !line.err.n))
		refuse_verb(k, word);
	else if (line.has_unsimulated_flag)
		kubectl_lacks(k, strchr(line.err.p, '-'));
	else if (line.err.n)
		kubectl_fail(k, "%s\nSee 'kubectl %s%s--help' for usage.", line.err.p, verb->name,
			     verb == &root ? "" : " ");
	else if (line.help || !verb->begin)
		put_help(k->out, verb);
	else if (flags_check(k) && (verb == &verb_delete || output_check(k, verb == &verb_get)))
		verb->begin(k);
	k->typed = NULL;
	free_line(&line);
}

static void run(struct shell *s, struct job *j, const struct parsed *p)
{
	kubectl_run(s, j,
		    (struct kubectl){.typed = p, .first = kubectl_begin, .next = kubectl_begin});
}

/* Every start of the program asks this of each line of its demos, so it only glances at the words.
 * Any flag may stand before the dash: a mistyped one must not turn a manifest into commands. */
static enum shell_block opens_block(const struct command_row *, const struct bytes *words, size_t n)
{
	for (const struct bytes *w = words; w < words + n && !bytes_is(*w, "--"); w++) {
		if (!bytes_starts(*w, BYTES("-")))
			continue;
		if ((w + 1 < words + n && bytes_is(w[1], "-")) ||
		    bytes_starts(*w, BYTES("--block")) || bytes_is(*w, "-f-") ||
		    bytes_is(*w, "-f=-") || bytes_is(*w, "--filename=-"))
			return BLOCK_MANIFEST;
	}
	return BLOCK_NONE;
}

static void put_paths(struct buf *out, const cJSON *values, bool with_keys, bool deep)
{
	tree_each (value, values, "") {
		for (const char *path = value->valuestring; *path; path += *path == ',') {
			if (with_keys && path[strcspn(path, "=,")] == '=')
				path = strchr(path, '=') + 1;
			buf_printf(out, "%.*s%s\n", (int)strcspn(path, ","), path,
				   deep ? "\t" : "");
			path += strcspn(path, ",");
		}
	}
}

static bool put_files(const struct bytes *words, size_t n, struct buf *out)
{
	struct invocation line = read_line(words, n);
	bool manifests = tree_get(line.flags, "filename");

	if (!line.err.n && !tree_get(line.flags, "block") && !tree_get(line.flags, "file")) {
		put_paths(out, tree_get(line.flags, "filename"), false,
			  tree_bool(line.flags, "recursive.0"));
		put_paths(out, tree_get(line.flags, "from-file"), true, false);
		put_paths(out, tree_get(line.flags, "from-env-file"), false, false);
	}
	free_line(&line);
	return manifests;
}

static void put_all_verbs(struct buf *out)
{
	put_verbs(out, &root);
}

const struct command_row cmd_kubectl = {
    .name = "kubectl",
    .shortest = 7,
    .group = GROUP_ACTORS,
    .usage = "kubectl <verb> [arguments]",
    .summary = "Runs a kubectl command against the simulated API server that `kube on` starts",
    .example = "kubectl create deployment web --image=web:1.4 --dry-run=client -o yaml",
    .arguments =
	"get|describe|apply|create|delete|scale|set|rollout|expose|run|replace|patch|label|"
	"annotate|cordon|uncordon|drain|taint|events|wait "
	"pods|deployment|replicasets|service|endpoints|endpointslices|nodes|namespace|"
	"configmap|secret|leases|events|all|image|status",
    .table = put_all_verbs,
    .block = opens_block,
    .files = put_files,
    .is_program = true,
    .run = run,
};
