/* tools/harvest/nada.h - fetches the studies that the search of a NADA survey archive lists.
 *
 * A search result has little more than a title.  The full description is a request of its own.
 */
#ifndef TOOLS_HARVEST_NADA_H
#define TOOLS_HARVEST_NADA_H

#include "tools/harvest/source.h"

/* Add to source->pages the description of each study on the pages of a search, or its search
 * result if the archive does not describe it.  A study that was described before and is not now
 * goes to source->retained instead.  Other failures are reported in source->broken and
 * source->doubt.  Returns 0, -EINTR, -ENOMEM, or why no study at all could be fetched. */
int tools_nada_add_studies(struct tools_source *source, const struct tools_pages *search,
			   bool is_supplement, struct node_error *ret_error);

#endif
