#include "commands/kubectl/printers/cells.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

#include "kube/object/json.h"
#include "commands/kubectl/printers/pod_status.h"

enum { MINUTE = 60, HOUR = 60 * MINUTE, DAY = 24 * HOUR, YEAR = 365 * DAY };
enum { LISTED = 3 }; /* of addresses and ports */

static void put_span(struct buf *out, int64_t us)
{
	static const struct form {
		int64_t below, unit, minor;
		char letter, minor_letter;
	} forms[] = {
	    {2 * MINUTE, 1, 0, 's', 0},	   {10 * MINUTE, MINUTE, 1, 'm', 's'},
	    {3 * HOUR, MINUTE, 0, 'm', 0}, {8 * HOUR, HOUR, MINUTE, 'h', 'm'},
	    {2 * DAY, HOUR, 0, 'h', 0},	   {8 * DAY, DAY, HOUR, 'd', 'h'},
	    {2 * YEAR, DAY, 0, 'd', 0},	   {8 * YEAR, YEAR, DAY, 'y', 'd'},
	    {INT64_MAX, YEAR, 0, 'y', 0},
	};
	const struct form *f = forms;
	int64_t seconds = us / 1000000;

	if (seconds < 0) {
		buf_puts(out, seconds < -1 ? "<invalid>" : "0s");
		return;
	}
	while (seconds >= f->below)
		f++;
	buf_printf(out, "%" PRId64 "%c", seconds / f->unit, f->letter);
	if (f->minor && seconds % f->unit >= f->minor)
		buf_printf(out, "%" PRId64 "%c", seconds % f->unit / f->minor, f->minor_letter);
}

/* False: the object has no such time. */
static bool put_age(const struct cell *c, const char *path)
{
	int64_t then = tree_time(c->object, path);

	if (then)
		put_span(c->out, c->now_us - then);
	return then;
}

/* Begins the next item of a cell that is a list. */
static struct buf *item(const struct cell *c)
{
	if (c->out->n)
		buf_putc(c->out, ',');
	return c->out;
}

static void put_items(const struct cell *c, const cJSON *list, const char *path)
{
	tree_each (element, list, "")
		buf_puts(item(c), tree_text(element, path));
}

static void put_more(const struct cell *c, int all)
{
	if (all > LISTED)
		buf_printf(c->out, " + %d more...", all - LISTED);
}

static void put_lower(struct buf *out, const char *text)
{
	for (; *text; text++)
		buf_putc(out, (char)tolower((unsigned char)*text));
}

static bool holds(const cJSON *object, const char *condition)
{
	return tree_is(tree_find(object, "status.conditions", "type", condition), "status", "True");
}

void cell_text(const struct cell *c)
{
	buf_puts(c->out, tree_text(c->object, c->path));
}

void cell_value(const struct cell *c)
{
	if (tree_get(c->object, c->path))
		json_put_go_value(c->out, tree_get(c->object, c->path));
}

void cell_list(const struct cell *c)
{
	put_items(c, tree_get(c->object, c->path), "");
}

void cell_reference(const struct cell *c)
{
	const cJSON *to = tree_get(c->object, c->path);

	buf_printf(c->out, "%s/%s", tree_text(to, "kind"), tree_text(to, "name"));
}

void cell_number(const struct cell *c)
{
	buf_put_i64(c->out, tree_int(c->object, c->path));
}

void cell_count(const struct cell *c)
{
	buf_put_i64(c->out, tree_count(c->object, c->path));
}

void cell_truth(const struct cell *c)
{
	buf_puts(c->out, tree_bool(c->object, c->path) ? "True" : "False");
}

void cell_age(const struct cell *c)
{
	put_age(c, c->path);
}

void cell_labels(const struct cell *c)
{
	const cJSON **labels = tree_sorted(tree_get(c->object, c->path));

	for (const cJSON **label = labels; *label; label++)
		buf_printf(item(c), "%s=%s", (*label)->string, tree_text(*label, ""));
	free(labels);
}

static void put_requirement(struct buf *out, const cJSON *r)
{
	cJSON *set = cJSON_CreateObject();

	buf_printf(out, "%s%s", tree_is(r, "operator", "DoesNotExist") ? "!" : "",
		   tree_text(r, "key"));
	tree_each (value, r, "values")
		cJSON_AddNullToObject(set, tree_text(value, ""));
	const cJSON **values = tree_sorted(set);
	if (*values)
		buf_puts(out, tree_is(r, "operator", "In") ? " in (" : " notin (");
	for (const cJSON **v = values; *v; v++)
		buf_printf(out, "%s%c", (*v)->string, v[1] ? ',' : ')');
	free(values);
	cJSON_Delete(set);
}

/* Labels and expressions stand in one order, that of their keys. */
void cell_selector(const struct cell *c)
{
	const cJSON *selector = tree_get(c->object, c->path);
	cJSON *all = cJSON_CreateObject();

	tree_each (label, selector, "matchLabels")
		cJSON_AddItemReferenceToObject(all, label->string, label);
	tree_each (r, selector, "matchExpressions")
		cJSON_AddItemReferenceToObject(all, tree_text(r, "key"), r);
	const cJSON **sorted = tree_sorted(all);
	for (const cJSON **r = sorted; *r; r++) {
		if (cJSON_IsString(*r))
			buf_printf(item(c), "%s=%s", (*r)->string, (*r)->valuestring);
		else
			put_requirement(item(c), *r);
	}
	free(sorted);
	cJSON_Delete(all);
}

void cell_data(const struct cell *c)
{
	buf_put_i64(c->out, tree_count(c->object, "data") + tree_count(c->object, "binaryData"));
}

/* ReadWriteOnce is RWO, ReadOnlyMany ROX. */
void cell_access_modes(const struct cell *c)
{
	tree_each (mode, c->object, c->path) {
		item(c);
		for (const char *letter = tree_text(mode, ""); *letter; letter++)
			if (isupper((unsigned char)*letter))
				buf_putc(c->out, *letter == 'M' ? 'X' : *letter);
	}
}

void cell_phase(const struct cell *c)
{
	buf_puts(c->out, tree_get(c->object, "metadata.deletionTimestamp")
			     ? "Terminating"
			     : tree_text(c->object, "status.phase"));
}

static void put_key(struct buf *out, const cJSON *reference)
{
	const char *ns = tree_text(reference, "namespace");

	buf_printf(out, "%s%s%s", ns, *ns ? "/" : "", tree_text(reference, "name"));
}

void cell_claim(const struct cell *c)
{
	put_key(c->out, tree_get(c->object, "spec.claimRef"));
}

void cell_quota(const struct cell *c)
{
	const cJSON **bounds = tree_sorted(tree_get(c->object, "status.hard"));

	for (const cJSON **b = bounds; *b; b++) {
		const cJSON *used = tree_entry(tree_get(c->object, "status.used"), (*b)->string);

		if (bytes_starts(bytes_of((*b)->string), BYTES("limits.")) == (c->path != NULL))
			buf_printf(c->out, "%s%s: %s/%s", c->out->n ? ", " : "", (*b)->string,
				   used ? tree_text(used, "") : "0", tree_text(*b, ""));
	}
	free(bounds);
}

void cell_subjects(const struct cell *c)
{
	tree_each (subject, c->object, "subjects") {
		if (tree_is(subject, "kind", c->path)) {
			buf_puts(c->out, c->out->n ? ", " : "");
			put_key(c->out, subject);
		}
	}
}

/* --- what makes pods */

/* Nothing measures in this cluster, as in one without a metrics server. */
void cell_metrics(const struct cell *c)
{
	tree_each (metric, c->object, "spec.metrics") {
		tree_each (source, metric, "") {
			const cJSON *target = tree_get(source, "target");
			const char *name = tree_text(source, "name");

			if (!target)
				continue;
			buf_printf(c->out, "%s%s%s<unknown>/%s%s", c->out->n ? ", " : "", name,
				   *name ? ": " : "", tree_text(target, "averageValue"),
				   tree_text(target, "value"));
			if (tree_get(target, "averageUtilization"))
				buf_printf(c->out, "%" PRId64 "%%",
					   tree_int(target, "averageUtilization"));
		}
	}
}

void cell_ready_replicas(const struct cell *c)
{
	buf_printf(c->out, "%" PRId64 "/%" PRId64, tree_int(c->object, "status.readyReplicas"),
		   tree_int(c->object, "spec.replicas"));
}

void cell_job_status(const struct cell *c)
{
	static const char *const states[] = {"Complete", "Failed", "Suspended"};

	for (size_t i = 0; i < sizeof states / sizeof *states && !c->out->n; i++)
		if (holds(c->object, states[i]))
			buf_puts(c->out, states[i]);
}

void cell_completions(const struct cell *c)
{
	const cJSON *wanted = tree_get(c->object, "spec.completions");

	buf_printf(c->out, "%" PRId64 "/%" PRId64, tree_int(c->object, "status.succeeded"),
		   wanted ? tree_int(wanted, "") : 1);
}

void cell_duration(const struct cell *c)
{
	int64_t end = tree_time(c->object, "status.completionTime");

	put_age(&(struct cell){.out = c->out, .object = c->object, .now_us = end ? end : c->now_us},
		"status.startTime");
}

void cell_containers(const struct cell *c)
{
	put_items(c, tree_get(tree_get(c->object, c->path), "spec.containers"), "name");
}

void cell_images(const struct cell *c)
{
	put_items(c, tree_get(tree_get(c->object, c->path), "spec.containers"), "image");
}

/* --- pods and nodes */

void cell_pod_ready(const struct cell *c)
{
	struct pod_status s = pod_status_of(c->object);

	buf_printf(c->out, "%d/%d", s.ready, s.containers);
}

void cell_pod_status(const struct cell *c)
{
	struct pod_status s = pod_status_of(c->object);

	buf_puts(c->out, s.text);
}

void cell_restarts(const struct cell *c)
{
	struct pod_restarts r = pod_status_of(c->object).restarts;

	buf_put_i64(c->out, r.count);
	if (!r.count || !r.last_us)
		return;
	buf_puts(c->out, " (");
	put_span(c->out, c->now_us - r.last_us);
	buf_puts(c->out, " ago)");
}

void cell_readiness_gates(const struct cell *c)
{
	int open = 0;

	tree_each (gate, c->object, c->path)
		open += holds(c->object, tree_text(gate, "conditionType"));
	if (tree_first(c->object, c->path))
		buf_printf(c->out, "%d/%d", open, tree_count(c->object, c->path));
}

void cell_node_status(const struct cell *c)
{
	if (tree_find(c->object, "status.conditions", "type", "Ready"))
		buf_puts(c->out, holds(c->object, "Ready") ? "Ready" : "NotReady");
	else
		buf_puts(c->out, "Unknown");
	if (tree_bool(c->object, "spec.unschedulable"))
		buf_puts(item(c), "SchedulingDisabled");
}

void cell_roles(const struct cell *c)
{
	struct bytes prefix = BYTES("node-role.kubernetes.io/");

	tree_each (label, c->object, "metadata.labels") {
		if (bytes_starts(bytes_of(label->string), prefix))
			buf_puts(item(c), label->string + prefix.n);
		else if (strcmp(label->string, "kubernetes.io/role") == 0)
			buf_puts(item(c), tree_text(label, ""));
	}
}

void cell_node_address(const struct cell *c)
{
	buf_puts(c->out,
		 tree_text(tree_find(c->object, "status.addresses", "type", c->path), "address"));
}

/* --- services */

void cell_external_ip(const struct cell *c)
{
	buf_puts(c->out, tree_text(c->object, "spec.externalName"));
	tree_each (ingress, c->object, "status.loadBalancer.ingress")
		buf_puts(item(c), tree_text(ingress, tree_get(ingress, "ip") ? "ip" : "hostname"));
	put_items(c, tree_get(c->object, "spec.externalIPs"), "");
	if (!c->out->n && tree_is(c->object, "spec.type", "LoadBalancer"))
		buf_puts(c->out, "<pending>");
}

void cell_service_ports(const struct cell *c)
{
	tree_each (port, c->object, "spec.ports") {
		buf_put_i64(item(c), tree_int(port, "port"));
		if (tree_int(port, "nodePort"))
			buf_printf(c->out, ":%" PRId64, tree_int(port, "nodePort"));
		buf_printf(c->out, "/%s", tree_text(port, "protocol"));
	}
}

static void put_addresses(const struct cell *c, const cJSON *subset, const cJSON *port, int *all)
{
	tree_each (address, subset, "addresses") {
		if (++*all > LISTED)
			continue;
		buf_puts(item(c), tree_text(address, "ip"));
		if (port)
			buf_printf(c->out, ":%" PRId64, tree_int(port, "port"));
	}
}

void cell_endpoints(const struct cell *c)
{
	int all = 0;

	if (!tree_first(c->object, "subsets"))
		buf_puts(c->out, "<none>");
	tree_each (subset, c->object, "subsets") {
		if (!tree_first(subset, "ports"))
			put_addresses(c, subset, NULL, &all);
		tree_each (port, subset, "ports")
			put_addresses(c, subset, port, &all);
	}
	put_more(c, all);
}

void cell_slice_ports(const struct cell *c)
{
	int all = 0;

	tree_each (port, c->object, "ports")
		if (++all <= LISTED)
			buf_put_i64(item(c), tree_int(port, "port"));
	put_more(c, all);
}

void cell_slice_endpoints(const struct cell *c)
{
	int all = 0;

	tree_each (endpoint, c->object, "endpoints")
		tree_each (address, endpoint, "addresses")
			if (++all <= LISTED)
				buf_puts(item(c), tree_text(address, ""));
	put_more(c, all);
}

void cell_hosts(const struct cell *c)
{
	int all = 0;

	tree_each (rule, c->object, "spec.rules") {
		if (!tree_get(rule, "host"))
			continue;
		all++;
		if (all <= LISTED)
			buf_puts(item(c), tree_text(rule, "host"));
	}
	put_more(c, all);
}

void cell_ingress_ports(const struct cell *c)
{
	buf_puts(c->out, tree_first(c->object, "spec.tls") ? "80, 443" : "80");
}

void cell_parent(const struct cell *c)
{
	const cJSON *parent = tree_get(c->object, c->path);

	buf_printf(c->out, "%s/%s/%s", tree_text(parent, "resource"),
		   tree_text(parent, "namespace"), tree_text(parent, "name"));
}

/* --- events, which have an old and a new set of fields */

void cell_first_seen(const struct cell *c)
{
	if (!put_age(c, "firstTimestamp"))
		put_age(c, "eventTime");
}

void cell_last_seen(const struct cell *c)
{
	if (!put_age(c, "series.lastObservedTime") && !put_age(c, "lastTimestamp"))
		cell_first_seen(c);
}

void cell_involved(const struct cell *c)
{
	put_lower(c->out, tree_text(c->object, "involvedObject.kind"));
	if (tree_get(c->object, "involvedObject.name"))
		buf_printf(c->out, "/%s", tree_text(c->object, "involvedObject.name"));
}

void cell_source(const struct cell *c)
{
	const cJSON *e = c->object;
	const char *host =
	    tree_text(e, tree_get(e, "source.host") ? "source.host" : "reportingInstance");

	buf_puts(c->out, tree_text(e, tree_get(e, "source.component") ? "source.component"
								      : "reportingComponent"));
	if (*host)
		buf_printf(c->out, ", %s", host);
}

void cell_times_seen(const struct cell *c)
{
	int64_t count =
	    tree_int(c->object, tree_get(c->object, "series") ? "series.count" : "count");

	buf_put_i64(c->out, count ? count : 1);
}

void cell_seen(const struct cell *c)
{
	if (!tree_get(c->object, "series") && tree_int(c->object, "count") < 2) {
		cell_first_seen(c);
		return;
	}
	cell_last_seen(c);
	buf_puts(c->out, " (x");
	cell_times_seen(c);
	buf_puts(c->out, " over ");
	cell_first_seen(c);
	buf_putc(c->out, ')');
}
