#include "modes/repl/plain_undone.h"

#include "base/split.h"
#include "commands/simulator/rows.h"
#include "session/interactive/write/passwords.h"

enum { NAMED_MAX = 10 };

static void tell_input(struct plain *t, size_t i)
{
	struct player_input input = player_input_at(t->p, i);
	struct bytes rest = bytes_of(input.text), first_line = {0};
	struct buf name = {0};

	bytes_split(&rest, '\n', &first_line);
	if (input.row == &cmd_grpc || command_has_password(bytes_of(input.text)))
		buf_puts(&name, input.row ? input.row->name : "a command");
	else
		buf_put_bytes(&name, first_line);
	plain_prose(
	    t, i < player_inputs_begun(t->p) ? "Undone in part: " : "Undone: ", buf_str(&name));
	buf_free(&name);
}

void plain_tell_undone(struct plain *t, size_t inputs_begun)
{
	size_t count = 0;

	for (size_t i = inputs_begun; i > player_at(t->p).input; i--)
		if (player_input_at(t->p, i - 1).text && ++count <= NAMED_MAX)
			tell_input(t, i - 1);
	if (count > NAMED_MAX)
		buf_printf(&t->out, "Undone: %zu more.\n", count - NAMED_MAX);
}
