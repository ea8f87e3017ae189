/* The names of requests in recordings, traces and log listings. */
#ifndef ETCD_API_REQUEST_NAME_H
#define ETCD_API_REQUEST_NAME_H

#include "etcd/api/request.h"

/* Returns etcdctl's command for the kind, such as "lease grant", or NULL for an internal request
 * without a name. */
const char *request_command_name(enum request_kind kind);

#endif
