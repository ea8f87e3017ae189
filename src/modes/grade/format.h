/* The formats of a grading report.  File names and messages are the students' text: no byte of them
 * acts on a terminal or a spreadsheet. */
#ifndef MODES_GRADE_FORMAT_H
#define MODES_GRADE_FORMAT_H

#include "session/script/exercise/grade.h"

enum report_format { REPORT_TEXT, REPORT_CSV, REPORT_JSON };

struct grade_report {
	enum report_format format;
	const char *csv_newline;
	size_t counts[VERDICT_REJECTED + 1]; /* of the records so far, by verdict */
};

void grade_put_header(struct buf *out, const struct grade_report *r);
void grade_put_record(struct buf *out, const struct grade_report *r, const char *path,
		      const struct grade *g);
void grade_put_footer(struct buf *out, const struct grade_report *r);

#endif
