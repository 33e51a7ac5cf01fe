/* catalog/search/query/close_set.h - the listings that a results page, its exports and its feed
 * show.
 *
 * The set is decided by the search by relevance without filters (closeness.h has the rule).  The
 * search that was asked for is then limited to it, so its filters and order cannot change the set.
 *
 *	"rainfall"		ten rows of full matches	FULL: the full matches, unlisted
 *	"weekly dengue cases"	no full match			LISTED: 7 of 449 partial matches
 *	"smog"			no match at all			LISTED: 3 neighbours
 *
 * For "water Kenya", a partial match or neighbour that meets no place of the query and has another
 * country is then omitted.  If none meets a place, all stay, and the set is doubtful.
 *
 * The deciding pass notes the full matches and the best partial ones.  If they fill ten rows, it
 * needs to look no further.  An unfiltered first page by relevance is its own deciding pass, and
 * is followed by a pass over the members alone if they are listed.
 *
 * Invariants:
 * - Members are sorted and distinct, and valid only in the transaction that found them.
 * - A member need not match a word, but it has met every other condition of the query's text.
 * - A cursor carries only the basis.  A later page decides a listed set again, among the listings
 *   that the first page saw.
 */
#ifndef CATALOG_SEARCH_QUERY_CLOSE_SET_H
#define CATALOG_SEARCH_QUERY_CLOSE_SET_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/query/best.h"
#include "catalog/search/query/closeness.h"
#include "catalog/search/query/cursor.h"

struct catalog_index_search;

struct catalog_close_set {
	enum {
		CATALOG_CLOSE_SET_UNDECIDED,
		CATALOG_CLOSE_SET_FULL,   /* the full matches */
		CATALOG_CLOSE_SET_LISTED, /* the members */
		CATALOG_CLOSE_SET_WIDE,   /* all matches, and the members */
	} kind;
	enum catalog_index_cursor_basis basis;
	struct catalog_buffer members; /* uint64_t each: segment << 32 | slot */
	/* Those of the first hits by meaning that are in the set, if the deciding pass ran to its
	 * end. */
	struct catalog_index_chosen chosen;
	bool has_chosen;
	bool is_doubtful; /* as in struct catalog_found */
	uint64_t matches; /* likewise, without filters */
	bool has_matches;
	uint8_t uncovered; /* a bit for each place of the query that no member meets */

	/* Of the deciding pass. */
	uint32_t rows[CATALOG_CLOSENESS_ROWS]; /* the groups of full matches; 0: a single listing */
	size_t row_count;
	double weakest_full;
	struct catalog_index_best candidates;
};

void catalog_close_set_close(struct catalog_close_set *set); /* leaves it undecided, as {0} is */

/* Start a deciding pass.  Returns 0, -ENOMEM. */
int catalog_close_set_begin(struct catalog_close_set *set);

/* Whether the deciding pass has yet to see ten rows of full matches. */
static inline bool catalog_close_set_is_open(const struct catalog_close_set *set)
{
	return set->row_count < CATALOG_CLOSENESS_ROWS;
}

/* Return the score that a partial match needs to be noted. */
double catalog_close_set_floor(const struct catalog_close_set *set, double best_partial);

/* Note a match while the set is open.  A full one must have its title.  Returns 0, -ENOMEM. */
int catalog_close_set_note(const struct catalog_index_search *search,
			   const struct catalog_index_hit *hit, bool is_full);

/* Decide search->set after the deciding pass, whose first hits must be in search->found.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_close_set_decide(struct catalog_index_search *search);

/* Decide for the full matches, or for all matches, without any other member. */
void catalog_close_set_take_matches(struct catalog_close_set *set, bool is_wide);

/* Return the first window of a segment, from `from` on, that has a member; UINT32_MAX if none has.
 */
uint32_t catalog_close_set_next(const struct catalog_close_set *set, uint32_t segment,
				uint32_t from);

/* Mark the members in a window. */
void catalog_close_set_window(const struct catalog_close_set *set, uint32_t segment,
			      uint32_t window, uint64_t ret_bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

#endif
