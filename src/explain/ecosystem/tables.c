/* Lists the tables about programs that use or deploy etcd. */
#include "explain/errors.h"

extern const struct error_table errors_of_clients, errors_of_any_program, errors_of_installers,
    errors_of_kubernetes;

const struct error_table *const ecosystem_error_tables[] = {
    &errors_of_clients, &errors_of_any_program, &errors_of_installers, &errors_of_kubernetes, NULL};
