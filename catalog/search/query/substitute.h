/* catalog/search/query/substitute.h - substitutes posting lists when a segment has none for a term
 * of the plan. A stem uses the lists of its words (catalog/search/text/stemmed.h). A verbatim term
 * (catalog/search/index/verbatim.h) uses its plain list with an impact.
 */
#ifndef CATALOG_SEARCH_QUERY_SUBSTITUTE_H
#define CATALOG_SEARCH_QUERY_SUBSTITUTE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/plan.h"
#include "catalog/search/lists/terms.h"
#include "catalog/store/store.h"

struct catalog_index_substitute {
	struct catalog_index_list list;
	size_t term, form;  /* the plan's term and form that it replaces */
	uint32_t languages; /* in which the word has the stem; UINT32_MAX: all */
	uint8_t *made;      /* the list's bytes, unless the store owns them */
};

/* Initialise with {0}; release with _close. */
struct catalog_index_substitutes {
	struct catalog_index_substitute *lists; /* in the order of the terms */
	size_t count, room;
};
void catalog_index_substitute_close(struct catalog_index_substitutes *substitutes);

/* Find the substitutes for all terms, replacing the previous ones.  lists holds the segment's
 * posting lists, CATALOG_INDEX_TERMS_FORMS per term.  Returns 0, -EIO, -ENOMEM. */
int catalog_index_substitute_find(struct catalog_index_substitutes *substitutes,
				  struct catalog_cursor *cursor, uint32_t segment,
				  const struct catalog_index_plan *plan,
				  const struct catalog_index_list *lists);

#endif
