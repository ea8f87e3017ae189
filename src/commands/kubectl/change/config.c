/* kubectl config.  There is one context, and its namespace is all that can be changed.  That belongs
 * to the world, so a step back undoes it; no file of the host is read or written. */
#include "kube/components/api.h"
#include "commands/kubectl/verbs.h"

static void print_name(struct kubectl *k)
{
	buf_puts(k->out, KUBECTL_CONTEXT "\n");
}

static void print_table(struct kubectl *k)
{
	const char *rows =
	    kubectl_format(k,
			   "CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n*\t" KUBECTL_CONTEXT
			   "\t" KUBECTL_CONTEXT "\tadmin\t%s\n",
			   kube_context_namespace(k->w));

	table_put(k->out, bytes_of(rows), &(struct table_widths){0});
}

static bool names_the_context(const struct kubectl *k)
{
	return k->nargs ? strcmp(k->args[0], KUBECTL_CONTEXT) == 0 : kubectl_on(k, "current");
}

static void set(struct kubectl *k)
{
	if (!k->nargs && !kubectl_on(k, "current"))
		kubectl_fail(k, "you must specify a non-empty context name or --current");
	if (!names_the_context(k))
		kubectl_lacks(k, "a second context");
	if (k->stopped || !kubectl_has_cluster(k))
		return;
	if (kubectl_has(k, "namespace"))
		kube_set_context_namespace(k->w, kubectl_flag(k, "namespace"));
	buf_puts(k->out, "Context \"" KUBECTL_CONTEXT "\" modified.\n");
}

static void use(struct kubectl *k)
{
	if (names_the_context(k))
		buf_puts(k->out, "Switched to context \"" KUBECTL_CONTEXT "\".\n");
	else
		kubectl_fail(k, "no context exists with the name: %s",
			     kubectl_quote(k, k->nargs ? k->args[0] : ""));
}

const struct verb verb_current_context = {
    .name = "config current-context",
    .usage = "",
    .summary = "Prints the current context",
    .flags = "",
    .begin = print_name,
};

const struct verb verb_get_contexts = {
    .name = "config get-contexts",
    .usage = "",
    .summary = "Lists the single context and its namespace",
    .flags = "",
    .begin = print_table,
};

const struct verb verb_set_context = {
    .name = "config set-context",
    .usage = "--current --namespace=NAME",
    .summary = "Sets the default namespace",
    .flags = "current",
    .begin = set,
};

const struct verb verb_use_context = {
    .name = "config use-context",
    .usage = "NAME",
    .summary = "Selects a context; there is only one",
    .flags = "",
    .begin = use,
};
