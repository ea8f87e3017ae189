/* Validates peer URLs as etcdctl does before it sends a request. */
#ifndef ETCDCTL_MEMBER_PEER_URLS_H
#define ETCDCTL_MEMBER_PEER_URLS_H

#include "shell/interpreter/command.h"

/* Checks the comma-separated value of --peer-urls.  If a URL is invalid, fails the job with
 * etcdctl's message and returns false. */
bool peer_urls_are_good(struct shell *s, struct job *j, struct bytes urls);

#endif
