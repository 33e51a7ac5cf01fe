/* tools/reader/page_json.h - paging information in JSON responses; part of tools_page_look(). */
#ifndef TOOLS_READER_PAGE_JSON_H
#define TOOLS_READER_PAGE_JSON_H

#include "tools/reader/page.h"

/* Fill in *page from a search response of CKAN, Dataverse or NADA.  Returns 0, -ENOMEM. */
int tools_page_json_search(enum tools_page_kind kind, struct catalog_span text, const char *url,
			   uint64_t before, struct tools_page *page);

/* Fill in *page from any other JSON.  A link counts only beside an array of records, unless
 * page->has_rdf is set.  Invalid JSON is left for the reader to report.  Returns 0, -ENOMEM. */
int tools_page_json_any(struct catalog_span text, const char *url, struct tools_page *page);

/* Fill in *page from JSON that is read with options->mapping; options->base_url is its URL.  An
 * error of the mapping becomes page->problem.  Returns 0, -ENOMEM. */
int tools_page_json_mapped(struct catalog_span text, const struct catalog_reader_options *options,
			   struct tools_page *page);

#endif
