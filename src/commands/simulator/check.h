/* The command `check`. */
#ifndef COMMANDS_SIMULATOR_CHECK_H
#define COMMANDS_SIMULATOR_CHECK_H

#include "base/bytes.h"

/* Returns true if a line of its output reports no violation.  The wording depends on --check. */
bool check_is_all_clear(struct bytes line);

#endif
