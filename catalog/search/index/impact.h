/* catalog/search/index/impact.h - how much a document is about a term, in one byte: the part of BM25F that
 * does not depend on what else there is, so that it is computed once and outlives every merge.
 *
 * A field's occurrences count by its weight, diluted by its length against a fixed reference
 * (impact.c has the table), and are summed; the byte is the logarithm of the sum.
 */
#ifndef CATALOG_SEARCH_INDEX_IMPACT_H
#define CATALOG_SEARCH_INDEX_IMPACT_H

#include <stdint.h>

/* Fields in the order of a posting's bits. */
enum catalog_index_field {
	CATALOG_INDEX_FIELD_TITLE,
	CATALOG_INDEX_FIELD_KEYWORD,
	CATALOG_INDEX_FIELD_DESCRIPTION,
	CATALOG_INDEX_FIELD_PUBLISHER,
	CATALOG_INDEX_FIELD_DISTRIBUTION,
	CATALOG_INDEX_FIELD_CREATOR,
	CATALOG_INDEX_FIELD_COLUMN,
	CATALOG_INDEX_FIELD_MEMBER, /* the member's title and short name */
	CATALOG_INDEX_FIELD_COUNT
};
_Static_assert(CATALOG_INDEX_FIELD_COUNT <= 8, "a posting has one byte for its fields");

/* The fields that name the organisation behind a listing, as bits. */
#define CATALOG_INDEX_FIELDS_NAMES                                                                 \
	(1u << CATALOG_INDEX_FIELD_PUBLISHER | 1u << CATALOG_INDEX_FIELD_MEMBER)

#define CATALOG_INDEX_IMPACT_K1 1.2f

/* The byte of counts occurrences in fields of so many words. */
uint8_t catalog_index_impact_of(const uint16_t counts[CATALOG_INDEX_FIELD_COUNT],
				const uint16_t words[CATALOG_INDEX_FIELD_COUNT]);

/* The larger of impact and the byte of a term in machine translations of some fields, given as bits.
 * It counts as half an occurrence in each, whatever the number of languages. */
uint8_t catalog_index_impact_translated(uint8_t impact, uint8_t translated,
					const uint16_t words[CATALOG_INDEX_FIELD_COUNT]);

/* The sums that all 256 bytes stand for, within 2 %; of 0: nothing.  They are there for good. */
const float *catalog_index_impact_sums(void);

/* "title", ...; the field of that name or CATALOG_INDEX_FIELD_COUNT. */
const char *catalog_index_impact_field(enum catalog_index_field field);

#endif
