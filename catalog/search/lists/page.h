/* catalog/search/lists/page.h - a page of a segment's term dictionary: sorted terms, each with its
 * posting list or a reference to it. Terms are prefix-compressed, with restart points at which a
 * lookup can begin. docs/formats.md has the format.
 */
#ifndef CATALOG_SEARCH_LISTS_PAGE_H
#define CATALOG_SEARCH_LISTS_PAGE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/lists/terms.h"

/* The number of entries between restart points, which share no prefix.  The entries are followed by
 * the offsets of the restart points (u16) and their count (u8). */
#define CATALOG_INDEX_PAGE_TOGETHER 32

/* Get the entries of a page, starting from a restart point that is not after target.
 * Returns false if the page is malformed. */
bool catalog_index_page_enter(struct catalog_span page, struct catalog_span target,
			      struct catalog_span *ret_entries);

/* The following functions operate on those entries, or the remainder of them. */

/* Read and consume the first entry.  term[0..*len) holds the previous term and receives the new
 * one.  Returns false if there is no valid entry. */
bool catalog_index_page_next(struct catalog_span *page, uint8_t *term, size_t *len,
			     struct catalog_index_list *list);

/* Consume the entries that sort before target, and the first one that has target as a prefix;
 * ret_rest is the remainder of its term.  common is the length of the prefix that target shares
 * with the term preceding the first entry, or 0 for a whole page. */
enum catalog_index_page_found {
	CATALOG_INDEX_PAGE_FOUND,
	CATALOG_INDEX_PAGE_BEYOND, /* no term has this prefix */
	CATALOG_INDEX_PAGE_BAD
};
enum catalog_index_page_found catalog_index_page_find(struct catalog_span *page,
						      struct catalog_span target, size_t common,
						      struct catalog_span *ret_rest,
						      struct catalog_index_list *ret_list);

/* Skip the entries that start with begun, a prefix of the previous term.
 * Returns false if an entry is malformed. */
bool catalog_index_page_skip_alike(struct catalog_span *page, struct catalog_span begun);

/* Advance to the first entry whose term is not before target; the previous term shares *ret_shared
 * bytes with both.  Returns false if an entry is malformed. */
bool catalog_index_page_skip_to(struct catalog_span *page, struct catalog_span target,
				size_t *ret_shared);

#endif
