/* Decides which sentences of the narrative have room (sentences.h). */
#include "commands/why/story/sentences.h"

void narrator_accept(struct narrator *n)
{
	struct buf *draft = n->out;

	if (draft->n && n->told.subject == n->accepted.subject)
		n->told.subject = NULL;
	while (draft->n > 1 && draft->p[draft->n - 1] == ' ' && draft->p[draft->n - 2] == ' ')
		draft->n--;
	text_safe(&n->text, buf_bytes(draft), false); /* it may quote the user's text */
	buf_clear(draft);
	n->accepted = n->told;
}

bool narrator_has_room(const struct narrator *n)
{
	return !n->display->fits || n->display->fits(n->display->context, buf_str(&n->text));
}

bool narrator_offer(struct narrator *n)
{
	struct told before = n->accepted;
	size_t length = n->text.n;

	narrator_accept(n);
	if (!length || n->text.n == length || narrator_has_room(n))
		return true;
	n->text.n = length;
	n->text.p[length] = 0;
	n->accepted = before;
	n->told = before;
	return false;
}
