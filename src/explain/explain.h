/* What words and errors of etcd mean: tables of text, and the search in them.  Nothing here knows
 * a cluster.
 */
#ifndef EXPLAIN_EXPLAIN_H
#define EXPLAIN_EXPLAIN_H

#include "base/buf.h"

/* `etcdscope why WORD...`.  Returns the program's exit status: 0 an error was
 * explained, 1 none was found, 2 usage. */
int why_main(int n, char **words);

#endif
