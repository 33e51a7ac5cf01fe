#include "node/http/export/stamp.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/date.h"

int node_http_stamp_read(const char *text, int64_t *ret_time_s,
			 enum node_http_stamp_grain *ret_grain)
{
	size_t len = strlen(text);
	struct tm tm = {0};
	const char *end;

	/* strptime() takes one digit for two, and days that there are not. */
	if (catalog_date_check(text) != 0 || (len != 10 && (len != 20 || text[19] != 'Z')))
		return -EBADMSG;
	end = strptime(text, len == 10 ? "%Y-%m-%d" : "%Y-%m-%dT%H:%M:%SZ", &tm);
	if (end == NULL || *end != '\0')
		return -EBADMSG;
	*ret_time_s = timegm(&tm);
	*ret_grain = len == 10 ? NODE_HTTP_STAMP_DAY : NODE_HTTP_STAMP_SECOND;
	return 0;
}
