/* The entry points for a real cluster.  Both return the exit status, and may leave a message in err. */
#ifndef CONNECT_CONNECT_H
#define CONNECT_CONNECT_H

#include "modes/connect/options.h"
#include "modes/options.h"

int connect_run_script(const struct options *common, const struct connect_options *o,
		       struct buf *err);
int connect_run_session(const struct options *common, const struct connect_options *o,
			struct buf *err);

#endif
