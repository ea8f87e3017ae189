/* Reads the files of a kubectl command, and the objects in them.
 *
 * kubectl reads no file of the host.  The text of a file is a part of the command: its block (`-f -`, or
 * --block=NAME), or --file=NAME=BASE64.  shell/paste/attach.c puts it there when a line names a file.
 */
#ifndef KUBECTL_MANIFEST_H
#define KUBECTL_MANIFEST_H

#include "commands/kubectl/kubectl.h"

/* The most entries in a list or map.  Keys and merge keys are looked up one by one, so the time
 * grows with the square of this. */
enum { MOST_ENTRIES = 5000 };

/* Returns a scratch array of the attached files that `path` names: itself, or those in that
 * directory.  It is empty if there are none. */
cJSON *manifest_files(struct kubectl *k, const char *path);
/* Returns the content of one of those files, followed by a NUL. */
struct bytes manifest_text(struct kubectl *k, const char *name);
/* Parses JSON or one YAML document into a scratch tree.  On failure returns NULL, with the reason
 * in `err`.  Any text after the document is ignored, with a note when the command ends. */
cJSON *manifest_parse(struct kubectl *k, struct bytes text, struct buf *err);
/* Collects a target for each valid object in the files of -f, and records errors for the others. */
void manifest_collect(struct kubectl *k);
/* Returns a scratch copy of a manifest, with its own JSON in the annotation LAST_APPLIED. */
cJSON *manifest_annotated(struct kubectl *k, const cJSON *manifest);

#define LAST_APPLIED "kubectl.kubernetes.io/last-applied-configuration"
#define LAST_APPLIED_PATH "metadata.annotations[" LAST_APPLIED "]"

#endif
