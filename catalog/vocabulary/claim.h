/* catalog/vocabulary/claim.h - decides whether a cell is clear enough to become a signed claim.
 *
 * Below "Personal data", "No PII" is a no, "Unknown" says nothing, and "Partly masked" is unclear.
 * The row of an unclear cell waits until a person says what the cell means.  The reader holds the
 * row and the planner asks, so both use these functions.  A target is a column's property, such as
 * "purpose.commercial".  A text may be NULL.
 */
#ifndef CATALOG_VOCABULARY_CLAIM_H
#define CATALOG_VOCABULARY_CLAIM_H

enum catalog_claim {
	CATALOG_CLAIM_NOTHING,
	CATALOG_CLAIM_NO,
	CATALOG_CLAIM_YES,
	CATALOG_CLAIM_UNCLEAR,
};

/* Read a cell of "personal_data", or of a purpose such as "commercial". */
enum catalog_claim catalog_claim_read(const char *key, const char *text);

/* Whether a cell needs an answer.  Under "accessRights", this is a marking such as "Confidential",
 * which may be said of the whole row, or a sentence that only a word inside it would close or
 * embargo: "Free after a 30-day embargo". */
bool catalog_claim_is_unclear(const char *target, const char *text);

#endif
