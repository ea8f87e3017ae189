#include "etcd/api/version.h"

#include <string.h>

static const struct etcd_release releases[ETCD_NEWEST - ETCD_OLDEST + 1] = {
    {.name = "3.4", .server = "3.4.23", .cluster = "3.4.0", .snapshot_count = 100000},
    {.name = "3.5", .server = "3.5.16", .cluster = "3.5.0", .snapshot_count = 100000},
    {.name = "3.6", .server = "3.6.14", .cluster = "3.6.0", .snapshot_count = 10000},
    {.name = "3.7", .server = "3.7.5", .cluster = "3.7.0", .snapshot_count = 10000},
};

const struct etcd_release *etcd_release(unsigned version)
{
	return &releases[etcd_nearest_version(version) - ETCD_OLDEST];
}

unsigned etcd_version_named(const char *name)
{
	for (unsigned version = ETCD_OLDEST; version <= ETCD_NEWEST; version++)
		if (strcmp(etcd_release(version)->name, name) == 0)
			return version;
	return 0;
}
