/* Commands are saved as typed, so a file that is made for sharing may contain a password. */
#ifndef SESSION_INTERACTIVE_WRITE_PASSWORDS_H
#define SESSION_INTERACTIVE_WRITE_PASSWORDS_H

#include "session/interactive/session.h"
#include "session/script/password_words.h"

/* Returns true if an input of the current branch, from index `first` on, sets or uses a
 * password. */
bool branch_has_password(const struct player *p, size_t first);
/* Adds the warning "WHAT VERB a password in plain text", unless the session has a host. */
void session_warn_of_password(struct session *s, const char *what, const char *verb);

#endif
