/* The kinds that only hold something: ConfigMap, Secret, ServiceAccount, claim and Namespace. */
#include <stdlib.h>

#include "commands/kubectl/describe/parts.h"

/* The values are in base64. */
static void put_sizes(const struct sheet *s, const char *path, char gap)
{
	const cJSON **entries = tree_sorted(tree_get(s->object, path));

	for (const cJSON **e = entries; *e; e++)
		buf_printf(s->out, "%s:%c%zu bytes\n", (*e)->string, gap,
			   strcspn(tree_text(*e, ""), "=") * 3 / 4);
	free(entries);
}

void describe_config_map(const struct sheet *s)
{
	const cJSON **entries = tree_sorted(tree_get(s->object, "data"));

	sheet_put(s, SHEET_NAME SHEET_LABELS "\nData\n====\n");
	for (const cJSON **e = entries; *e; e++) {
		buf_puts(s->out, (*e)->string);
		sheet_fill(s, *e, ":\n----\n{}\n\n");
	}
	buf_puts(s->out, "\nBinaryData\n====\n");
	put_sizes(s, "binaryData", ' ');
	buf_putc(s->out, '\n');
	free(entries);
}

void describe_secret(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_LABELS "\nType:\t{type}\n\nData\n====\n");
	put_sizes(s, "data", '\t');
}

/* Lists the neighbours of a kind that refer to the sheet's object. */
static void put_users(const struct sheet *s, const char *kind,
		      bool (*uses)(const cJSON *other, const char *name))
{
	size_t before = s->out->n;

	tree_each (other, s->others, kind)
		if (sheet_is_near(s, other) && uses(other, tree_text(s->object, "metadata.name")))
			sheet_fill(s, other, "\t{metadata.name}\n");
	if (s->out->n == before)
		buf_puts(s->out, "\t<none>\n");
}

static bool is_token_of(const cJSON *secret, const char *account)
{
	return tree_is(secret, "metadata.annotations[kubernetes.io/service-account.name]", account);
}

void describe_account(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_LABELS "Image pull secrets:");
	sheet_list(s, tree_get(s->object, "imagePullSecrets"), "", "\t{name}\n", "\t<none>\n");
	buf_puts(s->out, "Mountable secrets:");
	sheet_list(s, tree_get(s->object, "secrets"), "", "\t{name}\n", "\t<none>\n");
	buf_puts(s->out, "Tokens:");
	put_users(s, "Secret", is_token_of);
}

static bool mounts(const cJSON *pod, const char *claim)
{
	return tree_find(pod, "spec.volumes", "persistentVolumeClaim.claimName", claim);
}

void describe_claim(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME "StorageClass:\t{spec.storageClassName}\n"
				"Status:\t{status.phase}\n"
				"Volume:\t{spec.volumeName}\n" SHEET_LABELS
				"Finalizers:\t{metadata.finalizers|[]}\n"
				"Capacity:\t{status.capacity.storage}\n"
				"Access Modes:\t{status.accessModes:modes}\n"
				"VolumeMode:\t{spec.volumeMode}\n"
				"Used By:");
	put_users(s, "Pod", mounts);
}

/* kubectl has tables of what is used.  Nothing counts that here, so their specs stand in their place. */
static void put_bounds(const struct sheet *s, const char *kind, const char *heading,
		       const char *none)
{
	int n = 0;

	tree_each (bound, s->others, kind) {
		if (tree_is(bound, "metadata.namespace", tree_text(s->object, "metadata.name"))) {
			buf_puts(s->out, n ? "" : heading);
			n++;
			sheet_fill(s, bound, "  Name:\t{metadata.name}\n");
			describe_fields(s, tree_get(bound, "spec"), 1);
		}
	}
	buf_puts(s->out, n ? "" : none);
}

void describe_namespace(const struct sheet *s)
{
	sheet_put(s, SHEET_NAME SHEET_LABELS "Status:\t{status.phase}\n");
	sheet_list(s, tree_get(s->object, "status.conditions"),
		   "Conditions:\n"
		   "  Type\tStatus\tLastTransitionTime\tReason\tMessage\n"
		   "  ----\t------\t------------------\t------\t-------\n",
		   "  {type}\t{status}\t{lastTransitionTime:date}\t{reason}\t{message}\n", "");
	put_bounds(s, "ResourceQuota", "\nResource Quotas\n", "\nNo resource quota.\n");
	put_bounds(s, "LimitRange", "\nResource Limits\n", "\nNo LimitRange resource.\n");
}
