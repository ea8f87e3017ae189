/* The shell variables that a tab keeps across a reload (work.js).
 *
 * They are in base64, since a value may have any byte but NUL.  Each is a mark, NAME=VALUE and a NUL.
 * An inherited variable follows the value that it hides.
 */
#include "base/go/quote.h"
#include "base/split.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "session/interactive/session_state.h"

/* The marks of a variable that is not exported and of one that is, and then the same for an inherited one. */
static const char of_prompt[] = "pPiI", of_script[] = "sSsS";
enum { MARK_EXPORTED = 1, MARK_INHERITED = 2 };

static void put_variable(struct buf *out, const struct variables *all,
			 const struct shell_variable *v, const char *marks)
{
	struct bytes name = names_at(&all->names, v->name);
	char mark = marks[v->exported * MARK_EXPORTED + v->is_inherited * MARK_INHERITED];

	if (v->value)
		buf_printf(out, "%c%.*s=%s%c", mark, (int)name.n, name.p, v->value, 0);
}

static void put_variables(struct buf *out, const struct variables *all, const char *marks)
{
	for (size_t i = 0; i < all->by_name.n; i++) {
		if (all->by_name.v[i].is_inherited)
			put_variable(out, all, &all->hidden.v[i], marks);
		put_variable(out, all, &all->by_name.v[i], marks);
	}
}

static void take_variables(struct variables *all, struct bytes text, const char *marks)
{
	for (struct bytes v; bytes_split(&text, 0, &v);) {
		const char *mark = bytes_find(v, BYTES("=")) ? strchr(marks, v.p[0]) : NULL;

		if (!mark)
			continue;
		struct bytes value = {v.p + 1, v.n - 1}, name = bytes_take(&value, '=');
		bool is_exported = (mark - marks) & MARK_EXPORTED;

		if ((mark - marks) & MARK_INHERITED)
			variables_inherit(all, name, value, is_exported);
		else
			variables_set(all, name, value, is_exported);
	}
	variables_commit(all);
}

const char *web_variables(void)
{
	const struct session *s = page.app.session;
	scoped(buf) text = {0};

	put_variables(&text, &s->reader.pasted.variables, of_prompt);
	put_variables(&text, &s->script_variables, of_script);
	buf_clear(&page.answer);
	go_put_base64(&page.answer, buf_bytes(&text));
	return buf_str(&page.answer);
}

void web_restore_variables(void)
{
	struct session *s = page.app.session;
	scoped(buf) text = {0};

	if (go_read_base64(&text, buf_bytes(&page.room), NULL)) {
		take_variables(&s->reader.pasted.variables, buf_bytes(&text), of_prompt);
		take_variables(&s->script_variables, buf_bytes(&text), of_script);
		session_journal_variables(s); /* or the next line would count as an assignment */
	}
}
