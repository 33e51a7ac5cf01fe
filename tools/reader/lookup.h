/* tools/reader/lookup.h - interprets the response to a request of tools/harvest/lookup.h. */
#ifndef TOOLS_READER_LOOKUP_H
#define TOOLS_READER_LOOKUP_H

#include "tools/harvest/page.h"

/* Only the protocol's own words count: a bare 404 may come from a proxy. */
enum tools_lookup_result tools_lookup_judge(enum tools_page_kind kind, struct catalog_span text);

#endif
