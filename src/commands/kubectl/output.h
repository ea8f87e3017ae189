/* The output formats of -o that all verbs share.  The tables of `get` are in get_table.c. */
#ifndef KUBECTL_OUTPUT_H
#define KUBECTL_OUTPUT_H

#include "commands/kubectl/kubectl.h"

/* Returns true if -o selects this format, whatever follows its "=". "" is the default format. */
bool output_is(const struct kubectl *k, const char *form);
/* Returns what follows the "=" of -o, or else the value of --template. */
const char *output_template(const struct kubectl *k);
/* Stops the run and returns false if the format or its template is invalid.  `tables` also allows
 * wide and custom-columns. */
bool output_check(struct kubectl *k, bool tables);

/* Prints an object in the selected format; the default is `deployment.apps/web DONE`. */
void output_object(struct kubectl *k, const cJSON *object, const char *done);
/* Prints the objects of k->targets as one List. */
void output_list(struct kubectl *k);
/* A step: prints the reply with the verb's own word, or notes its error. */
kubectl_step output_reply;
/* Returns "", " (dry run)" or " (server dry run)", according to --dry-run. */
const char *output_dry_run(const struct kubectl *k);

#endif
