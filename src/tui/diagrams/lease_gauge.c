#include "tui/diagrams/lease_gauge.h"

#include <inttypes.h>

#include "tui/diagrams/motion.h"
#include "tui/diagrams/sheet.h"

enum { GLYPH_BLOCK = 0x2588, GLYPH_LOWER_BLOCK = 0x2587, EIGHTHS = 8 };

/* The columns of a gauge's row.  All leases in a pane share them. */
struct gauge_columns {
	int name;  /* "lease 1" */
	int gauge; /* and its greatest width */
	int width;
	int keys;
};

static struct gauge_columns columns_for(int columns, size_t key)
{
	enum {
		STATUS = sizeof " 10 of 10 s ─►",
		NAME = sizeof "lease 1 ",
		KEY_MIN = 9,
		KEY_MAX = 40
	};
	int gauge = columns >= 96 ? 38 : columns >= COLUMNS_STANDARD ? 32 : NAME + 1;
	int keys =
	    columns - 1 -
	    clamp_int(key < KEY_MAX ? (int)key : KEY_MAX, KEY_MIN, max_int(columns / 5, KEY_MIN));

	return (struct gauge_columns){gauge - NAME, gauge, clamp_int(keys - gauge - STATUS, 4, 60),
				      keys};
}

static bool is_new(const struct scene *s, const struct lease_change *change)
{
	return change && scene_is_new(s, change->event);
}

/* --- the owner */

/* A revoked lease has left the lessor, but its grant may still be in the log.  NULL: unknown. */
static const char *owner_of(const struct lease_life *life)
{
	if (life->lease)
		return life->lease->owner;

	const struct entry *e = life->grant ? entry_at(life->w, life->grant->entry) : NULL;
	const struct request *request = entry_request(e);

	return request && request->kind == REQ_LEASE_GRANT && request->grant.id == life->id
		   ? e->payload->client
		   : NULL;
}

/* The seconds for which the lease has gone without a keep-alive, once that is half its TTL; else 0. */
static int64_t seconds_unrenewed(const struct lease_life *life)
{
	const struct lease_change *end = life->end;
	const struct lease_change *last = lease_life_find(life, LEASE_CHANGE_KEEP_ALIVE);

	last = last ? last : lease_life_find(life, LEASE_CHANGE_GRANT);
	if (!last || (end && end->client))
		return 0;
	int64_t ms = (end ? end->ms : life->w->now_ms) - last->ms;

	return 2 * ms > life->ttl * 1000 ? ms / 1000 : 0;
}

/* Whether a command has ended the owner's client, and nobody has renewed or revoked the lease since. */
static bool has_owner_stopped(const struct scene *s, const struct lease_life *life,
			      const char *owner)
{
	const struct ended_client *ended =
	    account_last_renewer(&player_shell(s->p)->account, life->id);

	if (!ended || lease_stream_of(s->w, life->id) || (life->end && life->end->client))
		return false;
	return owner && strcmp(owner, ended->name) == 0;
}

static bool has_just_moved(const struct scene *s, const struct lease_stream *stream)
{
	return stream && stream->connection.moved.from &&
	       scene_is_new(s, stream->connection.moved.event);
}

/* The member that a keep-alive stream is on: "S1", "S1→S2" if it has just moved, "×S1" while it is closed. */
static void put_stream(struct buf *out, const struct scene *s, const struct lease_stream *stream)
{
	if (!stream || !stream->address)
		return;
	if (has_just_moved(s, stream))
		buf_printf(out, "%s→", address_name(stream->connection.moved.from));
	buf_printf(out, "%s%s", stream->connection.open ? "" : MARK_LOST,
		   address_name(stream->address));
}

/* In place of the wire, while no keep-alive arrives. */
static void draw_silence(struct canvas *c, struct rect r, int64_t seconds, const char *member)
{
	scoped(buf) text = {0};

	if (!(member[0] ? title_add(&text, r.w, "no renewal via %s", member) ||
			      title_add(&text, r.w, "%s silent", member)
			: title_add(&text, r.w, "no renewal for %" PRId64 " s", seconds)))
		title_add(&text, r.w, "no renewal");
	canvas_puts(c, r.x, r.y, member[0] ? STYLE_ERROR_TEXT : STYLE_HINT, buf_str(&text));
}

static bool is_just_renewed(const struct scene *s, const struct lease_life *life)
{
	const struct beat *beat = scene_beat(s, BEAT_KEEP_ALIVE);

	return (beat && beat->lease == life->id) ||
	       is_new(s, lease_life_find(life, LEASE_CHANGE_KEEP_ALIVE));
}

/* Appends the text with a space at each end, or else without, or nothing if even that does not fit. */
static void put_wire_label(struct buf *out, int columns, const char *text)
{
	if (!title_add(out, columns - 2, " %s ", text))
		title_add(out, columns - 1, "%s", text);
}

/* The wire in r carries the keep-alives, and names the member of their stream. */
static void draw_wire(const struct scene *s, struct canvas *c, struct rect r,
		      const struct lease_life *life)
{
	const struct beat *beat = scene_beat(s, BEAT_KEEP_ALIVE);
	bool is_moving = beat && beat->lease == life->id;
	bool is_renewed = is_just_renewed(s, life);
	bool is_news =
	    (is_renewed && s->renews && !s->selection.kind) || has_just_moved(s, life->stream);
	enum style st = is_news ? STYLE_ACCENT_TEXT : STYLE_HINT;
	scoped(buf) member = {0}, label = {0};

	put_stream(&member, s, life->stream);
	const char *name = buf_str(&member);

	bool member_is_news =
	    member.n && (!life->stream->connection.open || has_just_moved(s, life->stream));
	bool names_request = member.n ? is_moving || !member_is_news : is_renewed;

	if (member.n)
		title_add(&label, r.w - 2, " keep-alive %s ", name);
	if (!label.n && names_request)
		put_wire_label(&label, r.w, "keep-alive");
	if (!label.n && member.n)
		put_wire_label(&label, r.w, name);
	int spare = r.w - 1 - canvas_width(c, buf_bytes(&label));

	if (!is_moving && seconds_unrenewed(life)) {
		draw_silence(c, r, seconds_unrenewed(life), name);
	} else if (is_moving) {
		canvas_fill(c, r, STYLE_RULE, GLYPH_RULE);
		canvas_printf(c, r.x + spare * beat->percent / 100, r.y, STYLE_ACCENT, "%s►",
			      buf_str(&label));
	} else {
		canvas_fill(c, r, is_news ? st : STYLE_RULE, GLYPH_RULE);
		canvas_puts(c, r.x + spare / 2, r.y, st, buf_str(&label));
		canvas_puts(c, r.x + r.w - 1, r.y, st, is_renewed || member.n ? "►" : "");
	}
}

/* The owner and its role in a lock come before the wire.  The unnamed client has them only while it acts. */
static void draw_owner(const struct scene *s, struct canvas *c, struct rect r,
		       const struct lease_life *life, struct lock_role role)
{
	enum { WIRE = sizeof "no renewal", SHORT_WIRE = sizeof "S1>" - 1, ROLE = sizeof "holds" };
	const char *owner = role.lock && role.own->owner ? role.own->owner : owner_of(life);
	bool is_paused = world_paused_renewer(s->w, life->id);
	bool has_no_wire = (role.is_former && !is_paused) || role.has_given_up;
	bool has_stopped = is_paused || has_owner_stopped(s, life, owner);
	bool is_silent = (has_stopped || seconds_unrenewed(life)) && !has_no_wire;
	int end = r.x + r.w, wire = s->v->clients || (role.lock && !is_silent) ? SHORT_WIRE : WIRE;
	wire += has_just_moved(s, life->stream) && wire == SHORT_WIRE ? SHORT_WIRE : 0;
	int room = r.w - 1 - wire - (role.lock && !is_silent ? ROLE : 0);
	scoped(buf) text = {0};

	bool is_named = role.lock || life->stream || (owner && strcmp(owner, DEFAULT_CLIENT) != 0);
	int x = r.x;

	if (room <= 0 || (!is_named && !is_silent && !is_just_renewed(s, life)))
		return;
	if (is_named)
		x = draw_bytes(c, x, r.y, room, STYLE_NORMAL, bytes_of(owner ? owner : "client"),
			       false) +
		    1;

	if (role.lock && !(role.is_former && is_paused))
		lock_role_put(&text, s->w, role, end - x - (has_no_wire ? 0 : 1 + wire));
	buf_puts(&text, text.n && is_silent ? "," : "");
	if (text.n)
		x = canvas_puts(c, x, r.y, has_no_wire ? STYLE_ERROR_TEXT : STYLE_CHANGED, text.p) +
		    1;
	if (is_silent && has_stopped)
		draw_bytes(c, x, r.y, end - x, STYLE_ERROR_TEXT,
			   is_paused ? BYTES("paused") : BYTES(MARK_LOST " stopped"), false);
	else if (!has_no_wire)
		draw_wire(s, c, (struct rect){x, r.y, end - x, 1}, life);
}

/* --- the gauge */

/* Returns the column after it.  A new leader's extra second does not show.  Without a leader the
 * gauge is full and dim, because nobody counts and the next leader starts again. */
static int draw_level(struct canvas *c, struct rect r, const struct lease_life *life, bool touching)
{
	bool is_stopped = !life->end && life->left_ms < 0;
	enum style st = is_stopped ? STYLE_HINT : STYLE_GAUGE;
	double part = is_stopped ? 1
		      : life->left_ms > 0 && life->ttl
			  ? (double)life->left_ms / 1000 / (double)life->ttl
			  : 0;
	int eighths = part >= 1 ? r.w * EIGHTHS : (int)(part * (r.w * EIGHTHS) + 0.999);

	canvas_fill(c, r, STYLE_HINT, GLYPH_SHADE);
	canvas_fill(c, (struct rect){r.x, r.y, eighths / EIGHTHS, 1}, st,
		    touching ? GLYPH_LOWER_BLOCK : GLYPH_BLOCK);
	if (eighths % EIGHTHS && touching)
		canvas_fill(c, (struct rect){r.x + eighths / EIGHTHS, r.y, 1, 1}, st,
			    GLYPH_LOWER_BLOCK + 1 - EIGHTHS + (uint32_t)(eighths % EIGHTHS));
	else if (eighths % EIGHTHS) /* the glyphs after the full block are 7/8 to 1/8 wide */
		canvas_fill(c, (struct rect){r.x + eighths / EIGHTHS, r.y, 1, 1}, st,
			    GLYPH_BLOCK + EIGHTHS - (uint32_t)(eighths % EIGHTHS));
	return r.x + r.w;
}

static const char reset_text[] = ", new leader";

static bool is_just_reset(const struct scene *s, const struct lease_life *life)
{
	return life->left_ms > 0 && life->nchanges &&
	       life->changes[0]->kind == LEASE_CHANGE_NEW_LEADER && is_new(s, life->changes[0]);
}

/* Returns the column after it. */
static int draw_status(const struct scene *s, struct canvas *c, int x, int y,
		       const struct lease_life *life, bool says_reset)
{
	bool is_subject = marks_lease(s, life->id) ||
			  (s->strip.kind == STRIP_LEASE && (int64_t)s->strip.id == life->id);
	int64_t seconds = lease_life_seconds_at(life, life->w->now_ms);
	scoped(buf) text = {0};

	if (life->end) {
		buf_puts(&text, "× ");
		lease_life_put_status(&text, life);
	} else if (life->left_ms < 0) {
		buf_puts(&text, "stopped");
	} else {
		buf_printf(&text,
			   seconds > life->ttl ? "%" PRId64 " s, TTL %" PRId64
					       : "%" PRId64 " of %" PRId64 " s",
			   seconds, life->ttl);
	}
	buf_puts(&text, says_reset ? reset_text : "");
	x = canvas_puts(c, x, y,
			life->end    ? STYLE_ERROR_TEXT
			: is_subject ? STYLE_ACCENT_TEXT
				     : STYLE_NORMAL,
			buf_str(&text));
	return x;
}

/* --- the keys */

size_t gauge_keys_length(const struct lease_life *life)
{
	size_t length = 0;

	if (life->nkeys > LEASE_KEYS_NAMED)
		return life->keys[0].n + strlen(" +9");
	for (size_t i = 0; i < life->nkeys; i++)
		length += (i > 0) + life->keys[i].n;
	return length;
}

/* All of them if they fit, else the first and the number of the others. */
static void draw_key_names(const struct scene *s, struct canvas *c, int x, int y,
			   const struct lease_life *life)
{
	bool all_fit = life->nkeys <= LEASE_KEYS_NAMED && x < c->columns &&
		       gauge_keys_length(life) <= (size_t)(c->columns - x);
	size_t named = all_fit ? life->nkeys : 1;
	int others = life->nkeys > named ? decimal_digits(life->nkeys - named) + 2 : 0;

	for (size_t i = 0; i < named; i++) {
		int end = draw_key_name(c, x, y, c->columns - x - others,
					life->lease ? STYLE_NORMAL : STYLE_REMOVED, life->keys[i]);

		select_on_click(s, (struct rect){x, y, end - x, 1},
				(struct selection){.kind = SELECT_KEY, .key = life->keys[i]});
		x = end + 1;
	}
	if (others)
		canvas_printf(c, x, y, STYLE_NORMAL, "+%zu", life->nkeys - named);
}

/* The tie from column x to the first key, which breaks when the lease is revoked. */
static void draw_keys(const struct scene *s, struct canvas *c, struct rect tie,
		      const struct lease_life *life)
{
	int key_x = tie.x + max_int(tie.w, 2);

	if (!life->nkeys) {
		canvas_puts(c, key_x, tie.y, STYLE_HINT,
			    life->deleted_at ? "compacted" : "no keys");
		return;
	}
	canvas_fill(c, (struct rect){tie.x, tie.y, key_x - tie.x - 1, 1},
		    life->lease ? STYLE_RULE : STYLE_ERROR_TEXT, life->lease ? GLYPH_RULE : 0x254c);
	canvas_puts(c, key_x - 2, tie.y, life->lease ? STYLE_RULE : STYLE_ERROR_TEXT,
		    life->lease ? "►" : MARK_LOST);
	draw_key_names(s, c, key_x, tie.y, life);
}

/* --- the last change */

/* With the seconds that the former leader had left. */
static void put_reset(struct buf *out, const struct lease_life *life, const char *at)
{
	bool after_outage =
	    life->nchanges > 1 && life->changes[1]->kind == LEASE_CHANGE_LEADER_LOST;
	int64_t before = lease_life_seconds_before(life, life->changes[after_outage]);

	buf_puts(out, "reset");
	if (before >= 0)
		buf_printf(out, " from %" PRId64 " s", before);
	buf_printf(out, " by new leader S%u at %s", life->changes[0]->member, at);
}

static void put_change(struct buf *out, const struct lease_life *life)
{
	const struct lease_change *change = life->changes[0];
	scoped(buf) at = {0};

	time_put_clock(&at, change->ms);
	if (change->kind == LEASE_CHANGE_GRANT)
		buf_printf(out, "granted at %s by entry %" PRIu64, at.p, change->entry);
	else if (change->kind == LEASE_CHANGE_KEEP_ALIVE)
		buf_printf(out, "renewed at %s, no log entry", at.p);
	else if (change->kind == LEASE_CHANGE_CHECKPOINT)
		buf_printf(out, "checkpoint at %s by entry %" PRIu64, at.p, change->entry);
	else if (change->kind == LEASE_CHANGE_LEADER_LOST)
		buf_printf(out, "leader lost at %s", at.p);
	else if (change->kind == LEASE_CHANGE_NEW_LEADER)
		put_reset(out, life, at.p);
	else if (change->kind == LEASE_CHANGE_EXPIRY)
		buf_printf(out, "S%u proposes the revoke", change->member);
	else
		buf_printf(out, "%s by entry %" PRIu64, change->client ? "revoked" : "removed",
			   change->entry);
}

static void put_ending(struct buf *out, const struct lease_life *life)
{
	if (life->deleted_at) {
		buf_printf(out, "%s deleted at revision %" PRId64, life->nkeys > 1 ? "keys" : "key",
			   life->deleted_at);
	} else if (life->left_ms > 0) {
		buf_puts(out, "ends at ");
		time_put_clock(out, lease_life_expiry_ms(life));
		buf_printf(out, ", as S%u counts", world_leader(life->w));
	}
}

static void draw_details(const struct scene *s, struct canvas *c, int x, int y,
			 const struct lease_life *life, struct lock_role role)
{
	scoped(buf) text = {0}, ending = {0};

	if (role.lock)
		lock_role_put_details(&text, s->w, role);
	if (!text.n && life->nchanges)
		put_change(&text, life);
	if (!role.lock)
		put_ending(&ending, life);
	buf_printf(&text, "%s%s", text.n && ending.n ? "; " : "", buf_str(&ending));
	x = max_int(min_int(x, c->columns - 1 - (int)text.n), 1);
	draw_bytes(c, x, y, c->columns - x,
		   life->nchanges && is_new(s, life->changes[0]) ? STYLE_NORMAL : STYLE_HINT,
		   buf_bytes(&text), false);
}

/* With the tie to the keys.  0: the status has its usual length, for which there is always room. */
static int long_status_columns(const struct lease_life *life, bool says_reset)
{
	if (life->end)
		return sizeof " x EXPIRED at 10 s --x";
	if (life->left_ms < 0)
		return sizeof " stopped ->";
	return says_reset ? sizeof " 11 s, TTL 10 -" + sizeof reset_text : 0;
}

void draw_lease_gauge(const struct scene *s, struct canvas *c, int y, int rows,
		      const struct lease_life *life, const struct gauge_scale *scale)
{
	struct lock_role role = lock_role_of(scale->locks, player_shell(s->p), life->id);
	struct gauge_columns at = columns_for(c->columns, scale->key);
	double share = scale->ttl > 0 ? (double)life->ttl / (double)scale->ttl : 1;
	int width = max_int((int)(at.width * share), max_int(at.width / 2, min_int(at.width, 10)));
	struct selection lease = {.kind = SELECT_LEASE, .id = life->id};
	scoped(buf) name = {0};

	/* A fixed key that the user typed is drawn as what it is: a key with a lease. */
	if (role.lock && role.own->fixed && !s->v->clients)
		role.lock = NULL;
	draw_selectable(s, c, (struct rect){0, y, c->columns, rows}, lease);
	put_lease_id(&name, life->id);
	at.name = max_int(at.name + 1 - canvas_width(c, buf_bytes(&name)), 1);
	draw_owner(s, c, (struct rect){1, y, at.name - 2, 1}, life, role);
	int x = canvas_printf(c, at.name, y, name_style(s, lease, STYLE_CHANGED), "lease %s",
			      buf_str(&name)) +
		2;

	bool says_reset = rows == 1 && is_just_reset(s, life);

	width = clamp_int(at.keys - x - long_status_columns(life, says_reset), 1, width);
	x = draw_level(c, (struct rect){x, y, width, 1}, life, scale->touching);
	x = draw_status(s, c, canvas_puts(c, x, y, STYLE_NORMAL, " "), y, life, says_reset);
	canvas_puts(c, x, y, STYLE_NORMAL, " ");
	draw_keys(s, c, (struct rect){x + 1, y, at.keys - x - 1, 1}, life);
	if (rows > 1)
		draw_details(s, c, at.gauge, y + 1, life, role);
}
