/* Which commands the mode of this process offers (table.h). */
#include "shell/interpreter/table.h"

/* Written at start-up, constant afterwards. */
static enum command_mode process_mode = IN_SIMULATOR;

void command_set_mode(enum command_mode mode)
{
	process_mode = mode;
}

enum command_mode command_mode(void)
{
	return process_mode;
}

bool command_is_available(const struct command_row *row)
{
	if (row->modes)
		return (row->modes & process_mode) != 0;
	return process_mode == IN_SIMULATOR || row->layer == LAYER_SCREEN;
}

bool command_is_listed(const struct command_row *row)
{
	return command_is_available(row) && !row->hidden &&
	       (row->group != GROUP_KEYS || row->without_screen);
}
