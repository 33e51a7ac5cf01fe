/* catalog/search/lists/page.h - a page of a segment's term dictionary: sorted terms, each with its
 * posting list or a reference to it. Terms are prefix-compressed, with restart points at which a
 * lookup can begin. docs/formats.md has the format.
 */
#ifndef CATALOG_SEARCH_LISTS_PAGE_H
#define CATALOG_SEARCH_LISTS_PAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/lists/terms.h"

/* After so many entries one shares nothing.  Where each such is, in the entries, comes behind all
 * (u16), then how many they are (u8). */
#define CATALOG_INDEX_PAGE_TOGETHER 32

/* The entries of a page from one on that is not beyond target, whose term shares nothing.  False if
 * the bytes are no page. */
bool catalog_index_page_enter(struct catalog_span page, struct catalog_span target,
			      struct catalog_span *ret_entries);

/* What follows is of entries, or what is left of them. */

/* Read the entry at the front of a page, and go past it.  term[0..*len) is the term before, and
 * becomes this one.  False if the bytes are none. */
bool catalog_index_page_next(struct catalog_span *page, uint8_t *term, size_t *len,
			     struct catalog_index_list *list);

/* Go past the entries of a page whose terms are before target, and past the first that begins with
 * it: ret_rest is what follows target in its term.  common is how many bytes target shares with the
 * term before the page's first entry; 0 of a whole page. */
enum catalog_index_page_found {
	CATALOG_INDEX_PAGE_FOUND,
	CATALOG_INDEX_PAGE_BEYOND, /* no term begins with it */
	CATALOG_INDEX_PAGE_BAD
};
enum catalog_index_page_found catalog_index_page_find(struct catalog_span *page,
						      struct catalog_span target, size_t common,
						      struct catalog_span *ret_rest,
						      struct catalog_index_list *ret_list);

/* Go past the entries whose terms begin with what the term before begins with.  False if some are
 * bad. */
bool catalog_index_page_skip_alike(struct catalog_span *page, struct catalog_span begun);

/* Go to the first entry whose term is not before target; the term before it shares *ret_shared
 * bytes with both.  Likewise. */
bool catalog_index_page_skip_to(struct catalog_span *page, struct catalog_span target,
				size_t *ret_shared);

#endif
