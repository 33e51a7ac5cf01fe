/* catalog/vocabulary/price.h - reads the heading of a price, by catalog/data/prices.txt.
 *
 * "Net price (EUR/year)" consists of a note, a word for price, a currency and a period, so it names
 * a selling price.  "Purchase price" has an unknown word, so the amount may be internal.
 */
#ifndef CATALOG_VOCABULARY_PRICE_H
#define CATALOG_VOCABULARY_PRICE_H

#include <stddef.h>

/* The kinds of words in a heading.  With has_other, only has_currency is known besides. */
struct catalog_price {
	bool has_price, has_cost, has_currency, has_period, has_unit, has_note, has_filler;
	bool has_number, has_other;
};

/* Read the first len bytes of a heading. */
struct catalog_price catalog_price_read(const char *heading, size_t len);

/* Whether a heading clearly names a selling price. */
bool catalog_price_is_clear(const char *heading);

/* Whether it may name a price of any kind. */
bool catalog_price_is_mentioned(const char *heading);

#endif
