/* Finds etcd passwords among the words of a command. */
#ifndef SESSION_SCRIPT_PASSWORD_WORDS_H
#define SESSION_SCRIPT_PASSWORD_WORDS_H

#include <stddef.h>

#include "shell/interpreter/syntax/command_line.h"

enum { NO_PASSWORD = -1 };

/* Returns the offset of the password in NAME:PASSWORD, or NO_PASSWORD. */
ptrdiff_t password_after_name(struct bytes word);
/* Returns the offset in argument i of a password in the value of --user, --password or
 * --new-user-password, or NO_PASSWORD. */
ptrdiff_t password_in_flag(const struct command_line *l, size_t i);
/* Returns true if its arguments may be another command, as those of `lock` and `watch`. */
bool runs_another_command(const struct command_line *l);
/* Returns true if that command may have a password that password_in_flag does not find. */
bool inner_command_may_have_password(const struct command_line *l);
/* Returns true if the command sets or uses a password. */
bool command_has_password(struct bytes command);

#endif
