#include "commands/whatif/numbering.h"

#include <inttypes.h>

#include "base/go/number.h"
#include "base/split.h"
#include "base/text.h"

bool numbering_has_keys(const struct whatif *w)
{
	return !w->is_sampled && !whatif_has_second(w);
}

static bool has_row_zero(const struct whatif *w)
{
	return w->moments.n && whatif_is_before_request(&w->moments.v[0]);
}

/* Only `wait` has no row 0. */
static bool is_keyed_fault(const struct whatif *w, size_t fault)
{
	return has_row_zero(w) || !injected_hits_client(w->faults.v[fault]);
}

bool numbering_has_key(const struct whatif *w, size_t moment, size_t fault)
{
	return numbering_has_keys(w) && !whatif_is_before_request(&w->moments.v[moment]) &&
	       is_keyed_fault(w, fault);
}

size_t numbering_count_runs(const struct whatif *w)
{
	size_t faults = 0;

	if (!numbering_has_keys(w))
		return w->moments.n * w->faults.n;
	for (size_t i = 0; i < w->faults.n; i++)
		faults += is_keyed_fault(w, i);
	return (w->moments.n - has_row_zero(w)) * faults;
}

void numbering_name_row(struct whatif *w, struct whatif_row *row)
{
	const struct whatif_moment *m = &w->moments.v[row->moment];
	const whatif_index_list *numbered = &w->numbered_moments;
	size_t number = 0, after = 0;

	if (w->is_sampled) {
		buf_printf(&row->name, "%" PRId64 "s", m->ms / 1000);
		return;
	}
	if (!numbering_has_keys(w) && !whatif_is_before_request(m))
		vec_push(&w->numbered_moments, row->moment);
	while (number < numbered->n && numbered->v[number] <= row->moment)
		number++;
	buf_printf(&row->name, "%zu", number);
	if (!number || numbered->v[number - 1] == row->moment)
		return;
	for (size_t i = 0; i < w->rows.n; i++)
		after += w->rows.v[i].moment > numbered->v[number - 1];
	buf_printf(&row->name, ".%zu", after + 1);
}

size_t numbering_of_column(struct whatif *w, size_t fault)
{
	for (size_t i = 0; i < w->numbered_faults.n; i++)
		if (w->numbered_faults.v[i] == fault)
			return i + 1;
	vec_push(&w->numbered_faults, fault);
	return w->numbered_faults.n;
}

/* --- ROW,COLUMN */

bool numbering_names_time(struct bytes cell)
{
	struct bytes row;

	return bytes_split(&cell, ',', &row) && row.n && row.p[row.n - 1] == 's';
}

/* SIZE_MAX if the text is no number of the list. */
static size_t find_numbered(const whatif_index_list *numbered, struct bytes text)
{
	uint64_t number;

	return go_parse_uint(text, 10, &number, NULL) && number - 1 < numbered->n
		   ? numbered->v[number - 1]
		   : SIZE_MAX;
}

/* The moment of a shown row, or of a number whose row is not shown; else SIZE_MAX. */
static size_t find_row(const struct whatif *w, struct bytes name)
{
	for (size_t i = 0; i < w->rows.n; i++)
		if (bytes_eq(buf_bytes(&w->rows.v[i].name), name))
			return w->rows.v[i].moment;
	return find_numbered(&w->numbered_moments, name);
}

static void put_invalid_cell(struct buf *err, const struct whatif *w, struct bytes cell)
{
	buf_puts(err, "invalid --open \"");
	text_safe(err, cell, false);
	buf_printf(err, "\": expected ROW,COLUMN from %s,1 to %s,%zu", buf_str(&w->rows.v[0].name),
		   buf_str(&w->rows.v[w->rows.n - 1].name), w->numbered_faults.n);
}

const struct whatif_run *numbering_find_cell(const struct whatif *w, struct bytes cell,
					     struct buf *err)
{
	struct bytes row = BYTES(""), column = cell;

	bytes_split(&column, ',', &row);
	size_t moment = find_row(w, row), fault = find_numbered(&w->numbered_faults, column);

	if (moment != SIZE_MAX && fault != SIZE_MAX)
		return whatif_run_at(w, moment, fault);
	put_invalid_cell(err, w, cell);
	return NULL;
}
