/* node/http/ckan/time.h - parses Solr times in queries: "2026-12-19T23:00:01.123456Z",
 * "2026-12-19", "NOW-7DAYS". Pure functions.
 */
#ifndef NODE_HTTP_CKAN_TIME_H
#define NODE_HTTP_CKAN_TIME_H

#include <stdint.h>

/* Which second of what a text covers. */
enum node_ckan_time_end { NODE_CKAN_TIME_FIRST, NODE_CKAN_TIME_LAST };

/* Read a time as seconds since 1970; "*" is before or after all.  What is less than a second is
 * left out, so that who asks for all since then gets what came within it, too.  Returns 0,
 * -EINVAL. */
int node_ckan_time_read(const char *text, int64_t now_s, enum node_ckan_time_end end,
			int64_t *ret_time_s);

#endif
