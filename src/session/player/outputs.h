/* What the commands of the player's current branch print. */
#ifndef SESSION_PLAYER_OUTPUTS_H
#define SESSION_PLAYER_OUTPUTS_H

#include <stdint.h>

#include "base/table_size.h"
#include "session/player/view.h"

/* Returns what input i, which must have begun, has printed so far.  It is valid until the player
 * changes. */
struct output player_input_output(const struct player *p, size_t i);
/* Returns the parts of the buffer to which player_line appends.  Cut them to that buffer's length
 * before each line. */
struct output_parts *player_line_parts(struct player *p);
/* Returns the recent finished command that started request rN in the background; its text is NULL
 * if there is none.  Valid until the player changes. */
struct player_input player_background_command(const struct player *p, uint64_t number);
/* Returns the size of the output that a lesson has recorded for input i, with 0 columns unless it
 * is a table.  It is known before the input runs.  The web page and some lessons have no recorded
 * output, so a table that the newest command has printed counts too. */
struct text_size player_recorded_size(const struct player *p, size_t i);

/* Returns the size of a script's recorded output (its "| " lines), with 0 columns unless it is a
 * table. */
struct text_size recorded_output_size(struct bytes lines);

#endif
