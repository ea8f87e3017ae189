/* All faults, and how one of them is drawn, done and written.
 *
 * A schedule has only some classes of faults, drawn anew for each seed: with all of them at once
 * nothing would ever get far (Groce et al., Swarm Testing, 2012).
 */
#include "commands/faults/faults.h"

static const struct fault *const faults[ACT_KINDS] = {
#define FAULT(NAME, name) [ACT_##NAME] = &fault_##name,
#include "commands/faults/faults.def"
};

const char *fault_name(enum action_kind kind)
{
	static const struct command_row *const commands[ACT_KINDS] = {
#define FAULT(NAME, name) [ACT_##NAME] = &cmd_##name,
#include "commands/faults/faults.def"
	};

	return commands[kind] ? commands[kind]->name : NULL;
}

/* ---- drawing ---- */

const char *fault_class_name(enum fault_class c)
{
	static const char *const names[CLASSES] = {
#define CLASS(NAME, word) [CLASS_##NAME] = (word),
#include "commands/faults/faults.def"
	};

	return names[c];
}

enum fault_class fault_class_of(const struct action *a)
{
	/* Requests that count as faults; the others have their class in their rows. */
	static const uint8_t classes[ACT_KINDS] = {
	    [ACT_MOVE_LEADER] = CLASS_TIMEOUT,
	    [ACT_MEMBER_ADD] = CLASS_MEMBERS,
	    [ACT_MEMBER_REMOVE] = CLASS_MEMBERS,
	    [ACT_MEMBER_PROMOTE] = CLASS_MEMBERS,
	};

	if (a->kind == ACT_KILL)
		return a->how == KILL_POWER ? CLASS_POWER : CLASS_KILL;
	if (faults[a->kind] && !faults[a->kind]->ends)
		return faults[a->kind]->often[0].class;
	return (enum fault_class)classes[a->kind];
}

/* What ends faults is as frequent as what makes them. */
enum action_kind fault_draw_kind(struct drawing *d)
{
	struct weight all[2 * ACT_KINDS];
	size_t n = 0;

	for (int k = 0; k < ACT_KINDS; k++)
		for (int i = 0; faults[k] && i < 2; i++)
			if (faults[k]->often[i].weight)
				all[n++] = faults[k]->often[i];
	return draw_weighted(d, all, n);
}

void fault_draw(struct drawing *d, struct action *a)
{
	const struct fault *f = faults[a->kind];
	bool same = d->sequel && d->struck && f->ends;

	a->member = same ? d->struck : f->ends || draw_below(d, 3) ? draw_member(d) : 0;
	a->peer = draw_member(d);
	if (a->peer == a->member)
		a->peer = (uint8_t)(a->peer % d->members + 1);
	a->flag = draw_below(d, 2);
	if (f->draw)
		f->draw(d, a);
}

/* ---- doing ---- */

static unsigned victim(const struct world *w, const struct action *a)
{
	unsigned m = a->member ? a->member : world_leader(w);

	return m >= 1 && m <= w->nmembers ? m : 0;
}

void fault_strike(struct world *w, struct action *a)
{
	const struct fault *f = faults[a->kind];

	if (!f->of_all)
		a->member = (uint8_t)victim(w, a);
	if ((!f->of_all && !a->member) || !f->strike(w, a))
		a->kind = ACT_NOTHING;
}

bool fault_end(const struct world *w, struct fault_place *at, struct action *a)
{
	for (; at->kind < ACT_KINDS; at->kind++, at->member = 0) {
		const struct fault *f = faults[at->kind];
		while (f && f->end && at->member <= w->nmembers) {
			unsigned member = at->member++;
			*a = (struct action){.member = (uint8_t)member};
			if (f->end(w, member, a))
				return true;
		}
	}
	return false;
}

/* ---- writing ---- */

void fault_print(struct buf *out, const struct action *a)
{
	const struct fault *f = faults[a->kind];

	if (f->print)
		f->print(out, a);
	else
		buf_printf(out, "%s S%u\n", fault_name(a->kind), a->member);
}
