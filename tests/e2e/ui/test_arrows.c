/* The head of a message in flight lies in the gap before its receiver, and no label covers it. */
#include "support.h"

#include "tui/diagrams/sequence.h"
#include "tui/diagrams/sequence_rank.h"

enum { ROWS = 60, HEAD_RIGHT = 0x25ba, HEAD_LEFT = 0x25c4 };

static bool has_head_before_receiver(const struct sequence *q, const struct canvas *c, int y,
				     const struct moment *m)
{
	bool goes_right = m->to > m->from;
	unsigned left_lane = goes_right ? m->to - 1U : m->to;

	for (int x = sequence_x(q, left_lane) + 1; x < sequence_x(q, left_lane + 1); x++)
		if (canvas_at(c, x, y)->code == (goes_right ? HEAD_RIGHT : HEAD_LEFT))
			return true;
	return false;
}

/* Draws the diagram alone, and returns the number of messages in flight. */
static unsigned check_heads(struct rig *r, int columns)
{
	struct sequence q;
	unsigned in_flight = 0;

	sequence_of_step(&q, &r->s, columns, ROWS);
	canvas_reset(&r->c, columns, ROWS);
	sequence_draw(&q, &r->s, &r->c, (struct rect){0, 0, columns, ROWS}, 0, true);
	for (size_t i = 0; i < q.items.n; i++) {
		const struct moment *m = &q.m.list.v[q.items.v[i].moment];

		if (!moment_is_in_flight(m))
			continue;
		in_flight++;
		if (!has_head_before_receiver(&q, &r->c, q.rows.v[q.items.v[i].row].y, m))
			fail_msg("%u members, %d columns: \"%s\" from S%u has no head before S%u",
				 q.members, columns, m->text, m->from, m->to);
	}
	sequence_free(&q);
	return in_flight;
}

static void check_all_widths(struct rig *r, unsigned messages)
{
	rig_draw(r, 80, 24);
	for (int columns = 80; columns <= 200; columns++)
		assert_int_equal(check_heads(r, columns), messages);
}

/* The leader's MsgApps are in flight, and then all acks. */
static void check_write(unsigned members, unsigned leader)
{
	struct buf commands = {0};
	struct rig r;

	rig_open_bare(&r, members);
	if (leader != 1)
		buf_printf(&commands, "move-leader S%u; ", leader);
	buf_printf(&commands, "stepping on; put a 1 --endpoints=S%u; step until send", leader);
	rig_type_each(&r, buf_str(&commands));
	check_all_widths(&r, members - 1);
	for (unsigned i = 1; i < members; i++)
		rig_type(&r, "step until send");
	check_all_widths(&r, members - 1);
	buf_free(&commands);
	rig_close(&r);
}

static void each_head_is_in_the_gap_before_its_receiver(void **)
{
	for (unsigned members = 3; members <= 9; members++) {
		check_write(members, 1);
		check_write(members, members / 2 + 1);
		check_write(members, members);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_head_is_in_the_gap_before_its_receiver),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
