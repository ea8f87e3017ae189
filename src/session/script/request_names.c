#include "session/script/request_names.h"

#include "session/script/rows.h"
#include "shell/interpreter/background.h"

void request_names_ask(struct request_names *n, const struct world *w)
{
	if (!n->has_question)
		n->shift = w->next_number - 1;
	n->has_question = true;
	n->is_in_set_up = false;
}

/* Returns the command's operand of the form rN, and sets *number to N; NULL if it names no request. */
static const struct bytes *request_of(const struct command_line *l, uint64_t *number)
{
	bool takes_request = l->row && (row_takes(l->row, "@job") || row_takes(l->row, "@watcher"));

	for (size_t i = 0; takes_request && i < l->nargs; i++)
		if (background_number(l->args[i], 'r', number))
			return &l->args[i];
	return NULL;
}

bool request_names_check(struct request_names *n, const struct command_line *l, struct buf *err)
{
	uint64_t number;
	const struct bytes *name = request_of(l, &number);

	if (l->row == &cmd_new)
		n->shift = 0;
	if (!name)
		return true;
	n->are_used = true;
	if (n->is_in_set_up)
		buf_puts(err, REQUEST_NAMES_IN_SET_UP);
	else if (n->shift)
		buf_printf(err,
			   "%.*s means another request here, because those before the first `#?` "
			   "have taken numbers: start the client with `as NAME` and use that name, "
			   "or use `etcdscope run FILE` or `demo FILE`",
			   (int)name->n, name->p);
	return !n->is_in_set_up && !n->shift;
}

bool request_names_check_piped(struct request_names *n, const struct command_line *l,
			       const struct world *w, struct buf *err)
{
	uint64_t number;

	return (request_of(l, &number) && number + n->shift >= w->next_number) ||
	       request_names_check(n, l, err);
}
