#include "tui/screen/worksheet.h"

#include <string.h>

#include "shell/output/html.h"
#include "commands/simulator/rows.h"
#include "session/player/lessons.h"
#include "session/script/heading.h"
#include "tui/screen/export_canvas.h"
#include "tui/screen/free_play_claims.h"
#include "tui/screen/legend.h"
#include "tui/screen/screen.h"

/* With three members, two questions fit on a sheet of A4 or Letter. */
enum { COLUMNS = 96, ROWS_WITHOUT_MEMBERS = 24 };

static const char head[] =
    "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
    "<meta http-equiv=\"Content-Security-Policy\" "
    "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
    "<style>\n"
    "@page { margin: 14mm; }\n"
    "body { font: 11pt/1.35 system-ui, sans-serif; max-width: 175mm; margin: auto; }\n"
    "@media screen { body { padding: 1em; } }\n"
    "h1 { font-size: 16pt; }\n"
    "h2 { font-size: 11pt; margin: 0 0 .4em; }\n"
    "section { break-inside: avoid; margin-top: 1.4em; overflow-wrap: anywhere; }\n"
    "svg { display: block; box-sizing: border-box; width: 100%; height: auto; }\n"
    "section svg { border: 1px solid #999; }\n"
    "p, pre { margin: .4em 0; white-space: pre-wrap; }\n"
    "pre { font-size: 9pt; }\n"
    "hr { border: 0; border-top: 1px solid #999; margin: 8mm 0 0; }\n"
    "</style>\n";

struct worksheet {
	struct player *p; /* owned: a copy that runs through the script */
	bool is_key;
	unsigned questions; /* written so far */
	struct theme theme;
	struct buf *out;
};

static void put_element(struct buf *out, const char *tag, const char *label, struct bytes text)
{
	if (!text.n)
		return;
	buf_printf(out, "<%s>%s", tag, label);
	html_put_text(out, text);
	buf_printf(out, "</%s>\n", tag);
}

/* The screen above STORY, which would give answers away. */
static void put_panes(const struct worksheet *w)
{
	struct view v = {0};
	struct scene s;
	scoped(canvas) c = {0};

	for (int i = 0; i < PANE_COUNT; i++)
		v.place[i].follow = true;
	scene_init(&s, w->p, &v, NULL);
	v.extra_client_rows = s.is_free_play ? earlier_commands_of_step(w->p) : 0;
	int rows = ROWS_WITHOUT_MEMBERS + (int)s.w->nmembers + v.extra_client_rows;

	canvas_init(&c, COLUMNS, rows, false);
	scene_draw_stage(&s, &c);
	c.rows = s.l.title[PANE_STORY];
	export_canvas(&c, &w->theme, "svg", w->out);
}

static void put_legend(const struct worksheet *w)
{
	int rows = (legend_count + 1) / 2;
	scoped(canvas) c = {0};

	canvas_init(&c, 2 * (LEGEND_COLUMNS + 1), rows, false);
	legend_draw(&c, 0, (struct rect){1, 0, LEGEND_COLUMNS, rows});
	legend_draw(&c, rows, (struct rect){LEGEND_COLUMNS + 2, 0, LEGEND_COLUMNS, rows});
	buf_puts(w->out, "<section>\n<h2>Legend</h2>\n");
	export_canvas(&c, &w->theme, "svg", w->out);
	buf_puts(w->out, "</section>\n");
}

static void put_introduction(const struct worksheet *w)
{
	const char *kind = w->is_key ? "Answer key: " : "Worksheet: ";
	struct bytes story = bytes_of(player_narration(w->p)), heading;

	if (heading_names_lesson(heading_parse(story)))
		scope_next_line(&story, &heading);
	buf_puts(w->out, head);
	put_element(w->out, "title", kind, bytes_of(player_title(w->p)));
	put_element(w->out, "h1", kind, bytes_of(player_title(w->p)));
	if (w->is_key) {
		buf_puts(w->out, "<p>Each picture shows the cluster after the step.</p>\n");
		return;
	}
	buf_puts(w->out, "<p>Name: ________________________________</p>\n");
	put_element(w->out, "p", "", story);
	buf_puts(w->out, "<p>Each picture shows a simulated etcd cluster before the step. "
			 "Answer, with a reason, before you look at the next picture.</p>\n");
	put_legend(w);
}

/* The commands of the step that has just run, without those that only pace it. */
static void put_commands(const struct worksheet *w, const char *label)
{
	for (size_t i = player_step_input(w->p); i < player_inputs_begun(w->p); i++) {
		struct player_input in = player_input_at(w->p, i);
		if (in.text && in.row != &cmd_step && in.row != &cmd_stepping)
			put_element(w->out, "pre", label, scope_shown(bytes_of(in.text)));
	}
}

static void put_question(struct worksheet *w)
{
	buf_printf(w->out, "<h2>%u. ", ++w->questions);
	html_put_text(w->out, bytes_of(player_next_question(w->p)));
	buf_puts(w->out, "</h2>\n");
}

/* Runs the next step and writes its section. */
static void put_step(struct worksheet *w)
{
	bool asks = player_next_question(w->p)[0], is_task = asks && !w->is_key;

	buf_puts(w->out, "<section>\n");
	if (asks)
		put_question(w);
	if (is_task)
		put_panes(w);
	player_goto(w->p, player_step_number(w->p) + 1, 0);
	put_commands(w, is_task ? "Next: " : "&gt; ");
	if (w->is_key)
		put_element(w->out, "p", "<b>Answer:</b> ", bytes_of(player_answer(w->p)));
	if (is_task)
		buf_puts(w->out, "<hr><hr>\n");
	else
		put_element(w->out, "p", "", bytes_of(player_narration(w->p)));
	if (w->is_key)
		put_panes(w);
	buf_puts(w->out, "</section>\n");
}

static bool is_key(const char *form)
{
	return strcmp(form, "answer key") == 0;
}

bool worksheet_is_form(const char *form)
{
	return strcmp(form, "worksheet") == 0 || is_key(form);
}

bool worksheet_write(const struct player *p, const char *form, struct buf *out)
{
	struct worksheet w = {.p = player_copy_script(p), .is_key = is_key(form), .out = out};

	if (!w.p)
		return false;
	theme_builtin(&w.theme, "light");
	put_introduction(&w);
	for (size_t i = 0; i < player_steps(w.p) && !player_interrupts(w.p); i++)
		put_step(&w);
	buf_puts(out, "</html>\n");
	bool complete = !player_interrupts(w.p);
	player_free(w.p);
	return complete;
}
