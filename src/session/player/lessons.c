#include "session/player/lessons.h"

#include "session/player/exercises.h"
#include "session/player/insert.h"
#include "session/script/rows.h"

void player_reset_stepping(struct player *p, enum stepping_reset when)
{
	p->stepping_reset = when;
}

bool player_replay_in_branch(struct player *p, const struct command_line *l, bool first,
			     struct buf *err)
{
	struct buf out = {0};
	enum shell_result result;

	if (!stage_runs(l) || (first && l->row == &cmd_new && p->b->script)) {
		result = player_line(p, l, &out, err);
	} else {
		if (first)
			player_fork(p, p->at);
		p->left_inside = true;
		result = player_insert(p, l, FROM_PERSON, &out, err);
	}
	buf_free(&out);
	return result != SHELL_MALFORMED;
}

struct player *player_copy_script(const struct player *p)
{
	struct player *copy = player_new(&p->stage.base);
	struct shell_hooks hooks = {.picture = p->stage.hooks.picture, .arg = copy};
	struct buf text = {0}, err = {0};
	struct scope scope;

	player_set_hooks(copy, hooks, p->stage.format);
	player_set_catalog(copy, p->stage.catalog);
	player_interrupt_on(copy, p->interrupt);
	player_write_from(p, 0, &text);
	if (scope_parse(&scope, player_title(p), buf_bytes(&text), &err) &&
	    player_load(copy, &scope, &err)) {
		player_set_title(copy, player_title(p));
	} else {
		player_free(copy);
		copy = NULL;
	}
	scope_free(&scope);
	buf_free(&text);
	buf_free(&err);
	return copy;
}
