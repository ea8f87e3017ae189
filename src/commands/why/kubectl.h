/* The part of `why` for kubectl. */
#ifndef PLAY_WHY_KUBECTL_H
#define PLAY_WHY_KUBECTL_H

#include "shell/interpreter/shell.h"

/* Appends the cause of an error as kubectl has printed it, and what to do. */
void why_kubectl(struct buf *out, const struct shell *s, struct bytes error);

#endif
