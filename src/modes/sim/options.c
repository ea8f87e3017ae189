#include "modes/sim/options.h"

#include <errno.h>
#include <stdlib.h>

static bool number(const char *s, uint64_t *v, const char **end)
{
	char *e;

	errno = 0;
	*v = strtoull(s, &e, 10);
	*end = e;
	return e != s && *s != '-' && errno == 0;
}

static bool whole_number(const char *s, uint64_t least, uint64_t most, uint64_t *v)
{
	const char *end;

	return number(s, v, &end) && *end == '\0' && *v >= least && *v <= most;
}

bool sim_parse_seeds(const char *s, struct sim_run *j)
{
	const char *end;

	if (!number(s, &j->first, &end))
		return false;
	j->last = j->first;
	return *end == '\0' || (strncmp(end, "..", 2) == 0 &&
				whole_number(end + 2, j->first, UINT64_MAX - 1, &j->last));
}

static int class_named(const char *s, size_t n)
{
	for (int c = 1; c < CLASSES; c++) {
		const char *name = fault_class_name((enum fault_class)c);
		if (strlen(name) == n && memcmp(name, s, n) == 0)
			return c;
	}
	return -1;
}

bool sim_parse_faults(const char *s, unsigned *classes)
{
	*classes = strcmp(s, "on") == 0 ? CLASSES_ALL : 0;
	if (*classes || strcmp(s, "off") == 0)
		return true;
	for (;;) {
		size_t n = strcspn(s, ",");
		int c = class_named(s, n);
		if (c < 0)
			return false;
		*classes |= 1u << c;
		if (!s[n])
			return true;
		s += n + 1;
	}
}

void sim_put_fault_classes(struct buf *out, const char *separator)
{
	for (int c = 1; c < CLASSES; c++)
		buf_printf(out, "%s%s", c > 1 ? separator : "",
			   fault_class_name((enum fault_class)c));
}
