/* tools/harvest/lookup.h - asks a portal whether it still has one record: CKAN's package_show,
 * OAI-PMH's GetRecord, CSW's GetRecordById. */
#ifndef TOOLS_HARVEST_LOOKUP_H
#define TOOLS_HARVEST_LOOKUP_H

#include "tools/harvest/pager.h"

enum tools_lookup_result {
	TOOLS_LOOKUP_UNKNOWN, /* the protocol has no lookup, or the response does not say */
	TOOLS_LOOKUP_GONE,    /* deleted, or no longer public */
	TOOLS_LOOKUP_PRESENT,
};

/* Append the URL that looks up id in the source of list, NUL-terminated.  Appends nothing if a
 * lookup would not tell whether the record belongs to the list, as for a list with a filter.
 * Returns 0, -EINVAL, -ENOMEM. */
int tools_lookup_url(const struct tools_pager *list, const char *id,
		     struct catalog_buffer *ret_url);

/* Interpret the response to such a request.  Only the protocol's own words count: a bare 404 may
 * come from a proxy. */
enum tools_lookup_result tools_lookup_judge(enum tools_page_kind kind, struct catalog_span text);

/* Look up id.  Returns 0, -EINTR, -ENOMEM; other failures give TOOLS_LOOKUP_UNKNOWN. */
int tools_lookup_run(const struct tools_pager *list, const char *id,
		     enum tools_lookup_result *ret_result);

#endif
