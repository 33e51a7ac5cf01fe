/* tools/editor/source/view.h - the data of the Sources pages. */
#ifndef TOOLS_EDITOR_SOURCE_VIEW_H
#define TOOLS_EDITOR_SOURCE_VIEW_H

#include "tools/editor/http/request.h"

/* Describe an entry of source-list, with its last result, open drafts and tasks (waiting.h), in
 * each item of the list "sources".  counts, unless NULL, has the number of listings by name.
 * Returns as in drafts.h, or as editor_request_ask(). */
int editor_source_view_list(struct editor_request *request, const struct catalog_value *sources,
			    const struct catalog_value *counts, size_t rows_max);

/* Add the columns and held rows of one source.  Returns as editor_request_ask(). */
int editor_source_view_details(struct editor_request *request, const struct catalog_value *source);

/* Add "portal", the data of the partial "source-portal". */
void editor_source_view_portal(struct editor_request *request, const char *url, uint64_t every_s);

#endif
