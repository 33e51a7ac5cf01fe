/* catalog/vocabulary/sale.h - the words of catalog/data/release.txt for the state of a product.
 *
 * Texts are normalised as headings (catalog/base/heading.h), and must match as a whole.
 */
#ifndef CATALOG_VOCABULARY_SALE_H
#define CATALOG_VOCABULARY_SALE_H

#include <stddef.h>

enum catalog_sale_state {
	CATALOG_SALE_UNKNOWN,
	CATALOG_SALE_SELLING,
	CATALOG_SALE_ACTIVE, /* the set "ask_sale" */
	CATALOG_SALE_CURRENT,
	CATALOG_SALE_DORMANT,
	CATALOG_SALE_UNSOLD,
	CATALOG_SALE_STATES
};

/* Look up a text, with and without affixes such as "Currently". */
enum catalog_sale_state catalog_sale_find(const char *text, size_t len);

/* Whether a text denies a sale, as "Not for sale" does.  "Planned" is also said of other things. */
bool catalog_sale_is_denied(const char *text, size_t len);

/* What a heading says about its cells.  The functions below take texts as they are written. */
struct catalog_sale_heading {
	enum catalog_sale_state yes; /* the meaning of "Yes" */
	bool has_states;             /* "Update status" */
	bool is_bare;                /* "Status" */
	bool is_of_product;          /* "Sales status", "Lifecycle" */
};
struct catalog_sale_heading catalog_sale_read_heading(const char *name);

/* The state in a cell, without its remark: "Planned (Q3)". */
enum catalog_sale_state catalog_sale_read_cell(const struct catalog_sale_heading *heading,
					       const char *cell);

/* Whether a cell has such a remark: "Active - do not sell". */
bool catalog_sale_has_reservation(const char *cell);

#endif
