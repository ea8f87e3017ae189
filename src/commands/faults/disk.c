/* disk: a member's disk becomes slow, full, forgetful, damaged or empty. */
#include "shell/interpreter/command.h"
#include "commands/faults/arguments.h"
#include "commands/faults/faults.h"
#include "commands/simulator/name_list.h"
#include "sim/cluster/files.h"
#include "sim/endpoints/events/events.h"

enum {
	DISK_DELAY,
	DISK_FULL,
	DISK_LOSE,
	DISK_FLIP,
	DISK_ZERO_TAIL,
	DISK_CUT_TAIL,
	DISK_WIPE,
	DISK_RESET,
	DISK_FLAGS
};

static const char tail_range[] = "a positive number of bytes, less than 2 GiB";

static const struct flag_row flags[DISK_FLAGS] = {
    [DISK_DELAY] = {.name = "delay",
		    .type = FLAG_STRING,
		    .fallback = "0",
		    .normalize = normal_delay,
		    .help = "set the fsync latency to a fixed value such as 20ms, or to a random "
			    "value in a range such as 5-30ms"},
    [DISK_FULL] = {.name = "full",
		   .type = FLAG_BOOL,
		   .fallback = "false", /* so that the command's spelling keeps --full=false */
		   .help =
		       "simulate a full disk, so that files cannot grow; --full=false undoes this"},
    [DISK_LOSE] = {.name = "lose-unsynced",
		   .type = FLAG_STRING,
		   .fallback = "all",
		   .values = "all|none|part",
		   .help = "set how much unsynced WAL data a crash loses; "
			   "`part` means a random amount"},
    [DISK_FLIP] = {.name = "flip",
		   .type = FLAG_STRING,
		   .bare = "wal",
		   .values = "wal|db",
		   .help = "corrupt data: `wal` corrupts the newest WAL entry, and `db` corrupts "
			   "the newest value in the database or snapshot file"},
    [DISK_ZERO_TAIL] = {.name = "zero-tail",
			.type = FLAG_INT64,
			.range = tail_range,
			.help = "overwrite this many bytes at the end of the WAL with zeros"},
    [DISK_CUT_TAIL] =
	{.name = "cut-tail",
	 .type = FLAG_INT64,
	 .range = tail_range,
	 .help = "remove this many bytes from the end of the WAL, leaving an incomplete record"},
    [DISK_WIPE] = {.name = "wipe",
		   .type = FLAG_BOOL,
		   .help = "empty the data directory of a member that is down"},
    [DISK_RESET] = {.name = "reset",
		    .type = FLAG_BOOL,
		    .help =
			"undo --delay, --full and --lose-unsynced; corrupted data is not repaired"},
};

static bool is_given(const struct parsed *p, size_t flag)
{
	return p->own[flag].set;
}

static bool read_delay(struct shell *s, struct job *j, const struct parsed *p,
		       struct disk_change *c)
{
	int32_t least, most;

	c->set_delay = is_given(p, DISK_DELAY);
	if (!c->set_delay)
		return true;
	if (!command_delay(s, j, flag_text(p, DISK_DELAY), &least, &most))
		return false;
	c->delay_ms = (uint32_t)least;
	c->delay_most_ms = (uint32_t)most;
	return true;
}

static bool read_lose(struct shell *s, struct job *j, const struct parsed *p, struct disk_change *c)
{
	struct bytes w = flag_text(p, DISK_LOSE);

	c->set_lose = is_given(p, DISK_LOSE);
	for (size_t i = 0; i <= LOSE_PART; i++)
		if (bytes_is(w, lose_names[i]))
			return c->lose = (enum lose_unsynced)i, true;
	return command_refuse(s, j, "invalid --lose-unsynced \"%.*s\": expected all, none or part",
			      (int)w.n, w.p);
}

static bool read_tail(struct shell *s, struct job *j, const struct parsed *p, size_t flag,
		      uint32_t *out)
{
	int64_t n = flag_int(p, flag);

	*out = (uint32_t)n;
	if (!is_given(p, flag) || (n >= 1 && n <= INT32_MAX))
		return true;
	command_fail(s, j, STATUS_BAD_ARGS, "invalid --%s \"%lld\": expected %s", flags[flag].name,
		     (long long)n, tail_range);
	return false;
}

static bool read_damage(struct shell *s, struct job *j, const struct parsed *p,
			struct disk_change *c)
{
	struct bytes flip = flag_text(p, DISK_FLIP);

	c->flip_wal = bytes_is(flip, "wal");
	c->flip_db = bytes_is(flip, "db");
	c->wipe = flag_bool(p, DISK_WIPE);
	if (is_given(p, DISK_FLIP) && !c->flip_wal && !c->flip_db)
		return command_refuse(s, j, "invalid --flip \"%.*s\": expected wal or db",
				      (int)flip.n, flip.p);
	if (!read_tail(s, j, p, DISK_ZERO_TAIL, &c->zero_tail) ||
	    !read_tail(s, j, p, DISK_CUT_TAIL, &c->cut_tail))
		return false;
	if (c->flip_wal + c->flip_db + c->wipe + !!c->zero_tail + !!c->cut_tail <= 1)
		return true;
	command_fail(s, j, STATUS_BAD_ARGS,
		     "--flip, --zero-tail, --cut-tail and --wipe are mutually exclusive");
	return false;
}

static bool read_change(struct shell *s, struct job *j, const struct parsed *p,
			struct disk_change *c)
{
	bool any = false;

	for (size_t i = 0; i < DISK_FLAGS; i++)
		any |= is_given(p, i);
	*c = (struct disk_change){.reset = flag_bool(p, DISK_RESET),
				  .set_full = is_given(p, DISK_FULL),
				  .full = flag_bool(p, DISK_FULL)};
	if (any)
		return read_delay(s, j, p, c) && read_lose(s, j, p, c) && read_damage(s, j, p, c);
	command_fail(s, j, STATUS_BAD_ARGS,
		     "disk needs a flag, as in `disk S1 --delay=20ms`; `help disk` lists them");
	return false;
}

/* A file of the world's own disk: a snapshot. */
static bool is_file(const struct shell *s, struct bytes name)
{
	return world_file(s->w, name) && !command_member(s->w, name);
}

static void damage_file(struct shell *s, struct job *j, const struct parsed *p)
{
	struct bytes name = p->args.v[0];
	bool other = p->args.n > 1;

	for (size_t i = 0; i < DISK_FLAGS; i++)
		other |= i != DISK_FLIP && is_given(p, i);
	if (other || !bytes_is(flag_text(p, DISK_FLIP), "db")) {
		command_fail(s, j, STATUS_BAD_ARGS,
			     "%.*s is a snapshot file, which supports only `disk %.*s --flip=db`",
			     (int)name.n, name.p, (int)name.n, name.p);
	} else if (!sim_damage_file(s->w, name)) {
		command_fail(s, j, STATUS_BAD_ARGS, "%.*s contains no value to corrupt",
			     (int)name.n, name.p);
	}
}

static void change_events_disk(struct shell *s, struct job *j, const struct parsed *p)
{
	struct disk_change c;
	const char *why = read_change(s, j, p, &c) ? events_etcd_disk(s->w, &c) : NULL;

	if (why)
		command_fail(s, j, STATUS_BAD_ARGS, "cannot change the disk of E1: %s", why);
}

static void disk_run(struct shell *s, struct job *j, const struct parsed *p)
{
	bool members[MEMBERS_MAX] = {0};
	struct disk_change c;
	const char *why;

	command_end(j);
	if (!command_arguments(s, j, p, 1, MEMBERS_MAX))
		return;
	if (p->args.n == 1 && endpoint_named(s->w, p->args.v[0]) == ADDRESS_E1) {
		change_events_disk(s, j, p);
		return;
	}
	if (is_file(s, p->args.v[0])) {
		damage_file(s, j, p);
		return;
	}
	for (size_t i = 0; i < p->args.n; i++)
		if (!command_members(s, j, p->args.v[i], members))
			return;
	if (!follower_is_distinct(s, j, p->args.v, p->args.n) || !read_change(s, j, p, &c))
		return;
	/* All of them or none. */
	for (unsigned m = 1; m <= s->w->nmembers; m++) {
		why = members[m - 1] ? sim_disk_why_not(s->w, m, &c) : NULL;
		if (why) {
			command_fail(s, j, STATUS_BAD_ARGS, "cannot change the disk of S%u: %s", m,
				     why);
			return;
		}
	}
	j->acted = true;
	for (unsigned m = 1; m <= s->w->nmembers; m++)
		if (members[m - 1] && !sim_disk(s->w, m, &c, &why)) {
			command_fail(s, j, STATUS_BAD_ARGS, "cannot change the disk of S%u: %s", m,
				     why);
			return;
		}
}

const struct command_row cmd_disk = {
    .name = "disk",
    .group = GROUP_FAULTS,
    .usage = "disk <member or file>... <flags>",
    .summary = "Injects a disk fault, such as a slow disk, a full disk or corruption",
    .example = "disk S1 --delay=20ms",
    .arguments = "@disk ...",
    .flags = flags,
    .nflags = DISK_FLAGS,
    .run = disk_run,
};

/* ---- in random schedules ---- */

/* Damage is left out: what is lost then nobody has promised to keep. */
static void draw_disk(struct drawing *d, struct action *a)
{
	struct disk_change c = {0};
	unsigned what = draw_below(d, 8);

	if (what < 3) {
		c.set_delay = true;
		draw_delay(d, &c.delay_ms, &c.delay_most_ms);
	} else if (what < 4) {
		c.set_full = true;
		c.full = draw_below(d, 2);
	} else if (what < 6) {
		c.set_lose = true;
		c.lose = (enum lose_unsynced)draw_below(d, LOSE_PART + 1);
	} else {
		c.reset = true;
	}
	a->disk = c;
}

static bool change_disk(struct world *w, struct action *a)
{
	const char *why;

	return sim_disk(w, a->member, &a->disk, &why);
}

static void print_disk(struct buf *out, const struct action *a)
{
	const struct disk_change *c = &a->disk;

	buf_printf(out, "disk S%u%s", a->member, c->reset ? " --reset" : "");
	if (c->set_delay)
		buf_printf(out, " --delay=%u-%ums", c->delay_ms, c->delay_most_ms);
	if (c->set_full)
		buf_puts(out, c->full ? " --full" : " --full=false");
	if (c->set_lose)
		buf_printf(out, " --lose-unsynced=%s", lose_names[c->lose]);
	buf_putc(out, '\n');
}

static bool end_disk(const struct world *w, unsigned member, struct action *a)
{
	const struct disk *d = member ? &world_member(w, member)->disk : NULL;

	a->kind = ACT_DISK;
	a->disk.reset = true;
	return d && (d->delay_ms || d->delay_most_ms || d->full);
}

const struct fault fault_disk = {
    .often = {{ACT_DISK, 5, CLASS_DISK}},
    .draw = draw_disk,
    .strike = change_disk,
    .print = print_disk,
    .end = end_disk,
};
