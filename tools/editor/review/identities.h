/* tools/editor/review/identities.h - counts Chinese identity numbers and IBANs in a column's cells.
 *
 * Both are recognised by their check digits, whatever the heading says.  Other codes can have the
 * same shape, and then pass by chance: one in 11 for identity numbers, and one in 97 for IBANs.  So
 * a column is reported only if at least a third of its codes of that shape pass.
 *
 * Limits  linear time.
 */
#ifndef TOOLS_EDITOR_REVIEW_IDENTITIES_H
#define TOOLS_EDITOR_REVIEW_IDENTITIES_H

#include <stdint.h>

enum editor_identities_kind {
	EDITOR_IDENTITIES_CHINESE, /* GB 11643, with 18 characters */
	EDITOR_IDENTITIES_IBAN,    /* ISO 13616, unbroken or in groups of four */
	EDITOR_IDENTITIES_KINDS
};

/* All zero at the start of a column. */
struct editor_identities {
	uint32_t shaped[EDITOR_IDENTITIES_KINDS], valid[EDITOR_IDENTITIES_KINDS];
};

/* Search a cell, which may also have other text. */
void editor_identities_search(struct editor_identities *column, const char *text);

/* The number of valid codes, or 0 if they are probably valid by chance. */
uint32_t editor_identities_count(const struct editor_identities *column,
				 enum editor_identities_kind kind);

#endif
