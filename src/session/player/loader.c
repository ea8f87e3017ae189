#include "session/player/loader.h"

#include "session/player/exercises.h"
#include "session/player/live.h"
#include "session/player/state.h"
#include "session/script/migrate.h"

static struct player *new_rehearsal(const struct player_loader *l)
{
	const struct player *p = l->player;
	struct player *copy = player_new(&p->cfg);

	player_set_hooks(copy, (struct shell_hooks){.picture = p->stage.hooks.picture, .arg = copy},
			 p->stage.format);
	player_set_catalog(copy, p->stage.catalog);
	player_interrupt_on(copy, p->interrupt);
	if (l->resolver.script.has_questions)
		player_expect_questions(copy);
	return copy;
}

/* A command that cannot run says so when the script reaches it. */
static void run_command(struct player *p, struct bytes text, struct buf *out)
{
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};
	bool has_failed = false;

	if (command_line_read(&l, text, &ignored) && l.row && l.row->layer == LAYER_PLAYER)
		has_failed = !l.row->on_player(p, &l, out, &ignored);
	else if (player_run(p, &l, &ignored) == SHELL_OK)
		buf_put_bytes(out, buf_bytes(&p->stage.sh->out));
	if (!stage_runs(&l)) /* for && and || */
		p->stage.sh->exit_status = has_failed;
}

static const struct stage *rehearse(void *loader, const struct scope_item *it, struct buf *out,
				    struct buf *err)
{
	struct player_loader *l = loader;

	if (!l->rehearsal)
		l->rehearsal = new_rehearsal(l);
	if (it->kind == ITEM_QUESTION)
		player_ask(l->rehearsal, it->text);
	else if (it->kind == ITEM_COMMAND)
		run_command(l->rehearsal, it->text, out);
	if (!player_interrupts(l->rehearsal))
		return player_stage(l->rehearsal);
	buf_puts(err, "interrupted: the script was not opened");
	return NULL;
}

static bool allows(void *loader, const struct command_line *command, struct buf *err)
{
	const struct player_loader *l = loader;

	return stage_check(&l->player->stage, command, err);
}

void player_loader_init(struct player_loader *l, const struct player *p, const struct scope *s)
{
	*l = (struct player_loader){.player = p};
	resolver_init(&l->resolver, s,
		      (struct resolver_mode){.arg = l,
					     .rehearse = rehearse,
					     .allows = allows,
					     .opens_exercise = &cmd_open_exercise,
					     .starts_on_old_default =
						 p->cfg.etcd_version == ETCD_OLD_DEFAULT});
}

bool player_loader_read(struct player_loader *l, size_t items, struct buf *err)
{
	if (!resolver_read(&l->resolver, items, err))
		return false;
	if (l->resolver.script.items.n || !resolver_is_done(&l->resolver))
		return true;
	buf_printf(err, "%s is empty: expected one command on each line", l->resolver.script.name);
	return false;
}

void player_loader_free(struct player_loader *l)
{
	resolver_free(&l->resolver);
	player_free(l->rehearsal);
}

bool player_load(struct player *p, const struct scope *s, struct buf *err)
{
	scoped(player_loader) l = {0};

	player_loader_init(&l, p, s);
	bool ok = player_loader_read(&l, SIZE_MAX, err);
	if (ok)
		player_load_checked(p, &l.resolver.script);
	return ok;
}
