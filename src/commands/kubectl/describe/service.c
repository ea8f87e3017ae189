/* A Service, and the two kinds that hold the addresses of its Pods. */
#include "commands/kubectl/describe/parts.h"

enum { LISTED = 3 };

static void put_ready(const struct sheet *s, const cJSON *slice, const cJSON *port, int *all)
{
	tree_each (endpoint, slice, "endpoints") {
		if (cJSON_IsFalse(tree_get(endpoint, "conditions.ready")))
			continue;
		++*all;
		if (*all > LISTED)
			continue;
		sheet_fill(s, endpoint, *all > 1 ? ",{addresses.0}" : "{addresses.0}");
		sheet_fill(s, port, ":{?port}");
	}
}

static void put_backends(const struct sheet *s, const char *port_name)
{
	int slices = 0, all = 0;

	buf_puts(s->out, "Endpoints:\t");
	tree_each (slice, s->others, "EndpointSlice") {
		const cJSON *port = tree_find(slice, "ports", "name", port_name);

		if (!sheet_is_near(s, slice) ||
		    !tree_is(slice, "metadata.labels[kubernetes.io/service-name]",
			     tree_text(s->object, "metadata.name")))
			continue;
		slices++;
		if (port || !tree_first(slice, "ports"))
			put_ready(s, slice, port, &all);
	}
	if (all > LISTED)
		buf_printf(s->out, " + %d more...", all - LISTED);
	buf_puts(s->out, slices ? "\n" : "<none>\n");
}

void describe_service(const struct sheet *s)
{
	const cJSON *spec = tree_get(s->object, "spec");

	sheet_put(s, SHEET_NAME SHEET_LABELS);
	sheet_fill(s, spec,
		   "Selector:\t{selector:labels|<none>}\n"
		   "Type:\t{type}\n"
		   "IP Family Policy:\t{?ipFamilyPolicy}\n"
		   "IP Families:\t{ipFamilies:list|<none>}\n"
		   "IP:\t{clusterIP}\n"
		   "IPs:\t{clusterIPs:list|<none>}\n"
		   "External IPs:\t{?externalIPs:list}\n"
		   "Desired LoadBalancer IP:\t{?loadBalancerIP}\n"
		   "External Name:\t{?externalName}\n");
	tree_each (port, spec, "ports") {
		sheet_fill(s, port,
			   "Port:\t{name|<unset>}\t{port}/{protocol}\n"
			   "TargetPort:\t{targetPort}/{protocol}\n"
			   "NodePort:\t{name|<unset>}\t{?nodePort}/{protocol}\n");
		put_backends(s, tree_text(port, "name"));
	}
	sheet_fill(s, spec,
		   "Session Affinity:\t{sessionAffinity}\n"
		   "External Traffic Policy:\t{?externalTrafficPolicy}\n"
		   "Internal Traffic Policy:\t{?internalTrafficPolicy}\n");
}

static void put_addresses(const struct sheet *s, const cJSON *addresses, const char *title)
{
	buf_printf(s->out, "  %s:\t%s", title, tree_first(addresses, "") ? "" : "<none>\n");
	tree_each (address, addresses, "")
		sheet_fill(s, address, address->next ? "{ip}," : "{ip}\n");
}

void describe_endpoints(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_LABELS "Subsets:\n");
	tree_each (subset, s->object, "subsets") {
		put_addresses(s, tree_get(subset, "addresses"), "Addresses");
		put_addresses(s, tree_get(subset, "notReadyAddresses"), "NotReadyAddresses");
		sheet_list(s, tree_get(subset, "ports"),
			   "  Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------\n",
			   "    {name|<unset>}\t{port}\t{protocol}\n", "");
		buf_putc(s->out, '\n');
	}
}

void describe_slice(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_LABELS "AddressType:\t{addressType}\n");
	sheet_list(s, tree_get(s->object, "ports"),
		   "Ports:\n  Name\tPort\tProtocol\n  ----\t----\t--------\n",
		   "  {name|<unset>}\t{port|<unset>}\t{protocol}\n", "Ports: <unset>\n");
	sheet_list(s, tree_get(s->object, "endpoints"), "Endpoints:\n",
		   "  - Addresses:\t{addresses:list|<none>}\n"
		   "    Conditions:\n"
		   "      Ready:\t{conditions.ready|<unset>}\n"
		   "    Hostname:\t{hostname|<unset>}\n"
		   "    TargetRef:\t{?targetRef.kind}/{targetRef.name}\n"
		   "    NodeName:\t{nodeName|<unset>}\n"
		   "    Zone:\t{zone|<unset>}\n",
		   "Endpoints: <none>\n");
}
