/* kubectl api-resources and kubectl version: what the simulation has, and what it follows. */
#include "kube/api.h"
#include "kubectl/verbs.h"
#include "object/shape.h"

static void list_resources(struct kubectl *k)
{
	struct buf *rows = kubectl_buf(k);
	const struct resource *r;

	buf_puts(rows, "NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND\n");
	for (size_t i = 0; (r = resource_at(i)); i++)
		if (shape_of_kind(bytes_of(r->api_version), bytes_of(r->kind)))
			buf_printf(rows, "%s\t%s\t%s\t%s\t%s\n", r->plural, r->short_name,
				   r->api_version, r->namespaced ? "true" : "false", r->kind);
	table_put(k->out, buf_bytes(rows), &(struct table_widths){0});
}

static void print_version(struct kubectl *k)
{
	buf_puts(k->out, "Client Version: v1.34.3\nKustomize Version: v5.7.1\n");
	if (kubectl_on(k, "client"))
		return;
	if (kube_is_on(k->w) && kube_listens(k->w, kubectl_server(k)))
		buf_puts(k->out, "Server Version: v1.34.3\n");
	else
		kubectl_no_server(k);
}

const struct verb verb_api_resources = {
    .name = "api-resources",
    .usage = "",
    .summary = "Lists the kinds that can be stored here",
    .flags = "",
    .begin = list_resources,
};

const struct verb verb_version = {
    .name = "version",
    .usage = "",
    .summary = "Names the release that the simulation follows",
    .flags = "client",
    .begin = print_version,
};
