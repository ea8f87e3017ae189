/* Lists the tables about etcd itself, its Go client and the system below. */
#include "explain/errors.h"

extern const struct error_table errors_requests, errors_auth, errors_membership, errors_upgrade,
    errors_storage, errors_system, errors_tls, errors_startup, errors_cluster, errors_harmless,
    errors_client, errors_v2, errors_network, errors_crashes, errors_etcdctl, errors_backup,
    errors_proxies, errors_peers, errors_flags, errors_go_module, errors_wal;

const struct error_table *const etcd_error_tables[] = {&errors_requests,   &errors_auth,
						       &errors_membership, &errors_upgrade,
						       &errors_storage,	   &errors_system,
						       &errors_tls,	   &errors_startup,
						       &errors_cluster,	   &errors_harmless,
						       &errors_client,	   &errors_v2,
						       &errors_network,	   &errors_crashes,
						       &errors_etcdctl,	   &errors_backup,
						       &errors_proxies,	   &errors_peers,
						       &errors_flags,	   &errors_go_module,
						       &errors_wal,	   NULL};
