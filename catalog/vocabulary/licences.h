/* catalog/vocabulary/licences.h - the table of licences with their names and terms, compiled from
 * catalog/data/tables/licences.txt.
 *
 * Creative Commons licences are not in the table; their names are parsed. Look up any licence
 * through catalog/vocabulary/licence.h.
 */
#ifndef CATALOG_VOCABULARY_LICENCES_H
#define CATALOG_VOCABULARY_LICENCES_H

#include <stddef.h>

/* What a licence asks of whoever uses the data, and what it does not permit. */
enum catalog_licences_terms {
	CATALOG_LICENCES_SOURCE = 1,      /* name the source */
	CATALOG_LICENCES_ALIKE = 2,       /* what is made of it goes under the same licence */
	CATALOG_LICENCES_CHANGES = 4,     /* say what was changed */
	CATALOG_LICENCES_NO_COMMERCE = 8, /* no commercial use */
	CATALOG_LICENCES_NO_CHANGES = 16, /* nothing may be made of it */
	CATALOG_LICENCES_NO_SHARING = 32, /* it may not be passed on */
	CATALOG_LICENCES_ASK_COMMERCE =
		64,                     /* commercial use only with the publisher's permission */
	CATALOG_LICENCES_ASK = 128,     /* it does not say what is permitted */
	CATALOG_LICENCES_NOTHING = 256, /* no use at all without permission */
};

struct catalog_licences_row {
	const char *url;  /* where it can be read; NULL: nowhere, it stands for a kind of licence */
	const char *name; /* as people call it in short */
	const char *spdx, *ckan,
		*eu; /* its ids of SPDX, of CKAN and of the EU's table; NULL: none */
	unsigned terms;
	/* Other addresses and names, with "|" between: as people write them, since only letters and
	 * digits count, and small ones are as good as capitals. */
	const char *names;
};

extern const struct catalog_licences_row catalog_licences_table[];
extern const size_t catalog_licences_count;

#endif
