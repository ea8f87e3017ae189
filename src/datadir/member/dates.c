#include "datadir/member/dates.h"

#include <stdio.h>
#include <string.h>

#include "kube/object/date.h"

enum { SECOND = 1000000 };

void dates_add(struct dates *d, struct renewal r)
{
	if (r.us > 0 && r.us / SECOND <= DATE_LAST)
		vec_push(&d->renewals, r);
}

/* The longest subsequence that never falls, by patience sorting: last[k] ends the best one of k + 1
 * renewals. */
void dates_settle(struct dates *d)
{
	struct renewal *v = d->renewals.v;
	uint32_t *last = xcalloc(2 * d->renewals.n + 1, sizeof *last);
	uint32_t *before = last + d->renewals.n;
	size_t longest = 0;

	for (uint32_t i = 0; i < d->renewals.n; i++) {
		size_t lo = longest && v[last[longest - 1]].us <= v[i].us ? longest : 0;
		for (size_t hi = longest; lo < hi;) {
			size_t mid = (lo + hi) / 2;
			if (v[last[mid]].us <= v[i].us)
				lo = mid + 1;
			else
				hi = mid;
		}
		before[i] = lo ? last[lo - 1] : 0;
		last[lo] = i;
		longest += lo == longest;
	}
	for (size_t k = longest; k > 1; k--)
		last[k - 2] = before[last[k - 1]];
	for (size_t k = 0; k < longest; k++)
		v[k] = v[last[k]];
	d->renewals.n = longest;
	free(last);
}

struct date dates_of(const struct dates *d, int64_t revision)
{
	const struct renewal *v = d->renewals.v;
	size_t n = d->renewals.n, next = 0;

	for (size_t hi = n; next < hi;) {
		size_t mid = (next + hi) / 2;
		if (v[mid].revision < revision)
			next = mid + 1;
		else
			hi = mid;
	}
	if (next == n)
		return n ? (struct date){DATE_AFTER, v[n - 1].us} : (struct date){DATE_NONE, 0};
	if (v[next].revision == revision)
		return (struct date){DATE_EXACT, v[next].us};
	if (next == 0)
		return (struct date){DATE_BEFORE, v[0].us};
	struct renewal a = v[next - 1], b = v[next];
	double part = (double)(revision - a.revision) / (double)(b.revision - a.revision);
	return (struct date){DATE_ESTIMATED, a.us + (int64_t)(part * (double)(b.us - a.us))};
}

int64_t dates_revision_at(const struct dates *d, int64_t us)
{
	int64_t lo = 0, hi = d->renewals.n ? d->renewals.v[d->renewals.n - 1].revision : 0;

	while (lo < hi) {
		int64_t mid = (lo + hi + 1) / 2;
		if (dates_of(d, mid).us <= us)
			lo = mid;
		else
			hi = mid - 1;
	}
	return lo;
}

void date_put_time(struct buf *out, int64_t us)
{
	char text[DATE_SIZE];

	buf_puts(out, date_format(text, us, false));
}

void date_put(struct buf *out, struct date date)
{
	static const char *const signs[] = {
	    [DATE_EXACT] = "", [DATE_ESTIMATED] = "~", [DATE_BEFORE] = "<", [DATE_AFTER] = ">"};

	if (date.kind == DATE_NONE)
		return;
	buf_puts(out, signs[date.kind]);
	date_put_time(out, date.us);
}

bool date_read(const char *text, int64_t *us)
{
	enum { MINUTES_END = sizeof "2026-01-31T14:05" - 1 };
	char with_seconds[64] = "";

	if (strlen(text) > MINUTES_END)
		snprintf(with_seconds, sizeof with_seconds, "%.*s:00%.40s", MINUTES_END, text,
			 text + MINUTES_END);
	if (!date_parse(text, us) && !date_parse(with_seconds, us))
		return false;
	*us += SECOND - 1 - *us % SECOND;
	return true;
}
