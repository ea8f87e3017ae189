/* Any text is an endpoint's URL or is rejected, and an accepted one is safe in a header. */
#include <ctype.h>
#include <stdint.h>

#include "base/die.h"
#include "modes/connect/client/url.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct url url;

	if (!url_parse(&url, (struct bytes){(const char *)data, size}, false))
		return 0;
	if (url_is_unix(&url)) /* its path is not sent */
		return 0;
	check_that(url_matches(&url, bytes_of(url_authority(&url))));
	for (const char *p = url_authority(&url); *p; p++)
		check_that(isgraph((unsigned char)*p) && *p != '/' && *p != '@');
	return 0;
}
