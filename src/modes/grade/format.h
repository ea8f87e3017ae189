/* The formats of a grading report.  File names and messages are the students' text: no byte of them
 * acts on a terminal or a spreadsheet. */
#ifndef MODES_GRADE_FORMAT_H
#define MODES_GRADE_FORMAT_H

#include "session/exercise/grade.h"

enum report_format { REPORT_TEXT, REPORT_CSV, REPORT_JSON, REPORT_GRADEBOOK };

struct grade_report {
	enum report_format format;
	const char *csv_newline;
	bool has_bom;
	size_t counts[VERDICT_REJECTED + 1]; /* of the records so far, by verdict */
};

/* "pass", "fail", "rejected" */
extern const char *const verdict_names[];

/* The name must be one of the choices of --grade. */
enum report_format report_format_named(const char *name);
/* The number of records so far. */
size_t grade_report_count(const struct grade_report *r);
/* Appends a record and counts it.  The first has the header before it; a gradebook has no records. */
void grade_put_record(struct buf *out, struct grade_report *r, const char *path,
		      const struct grade *g);
void grade_put_footer(struct buf *out, const struct grade_report *r);
/* Appends a CSV field; nothing for an empty text. */
void grade_put_csv_text(struct buf *out, struct bytes text);

#endif
