/* catalog/export/authority.h - maps text in a listing to codes of the European Union's authority
 * tables: "monthly" becomes .../frequency/MONTHLY.
 *
 * Pure functions. Only unambiguous text gets a code.
 */
#ifndef CATALOG_EXPORT_AUTHORITY_H
#define CATALOG_EXPORT_AUTHORITY_H

#include <stddef.h>

#define CATALOG_EXPORT_AUTHORITY_IRI_BYTES 128

enum catalog_export_authority {
	CATALOG_EXPORT_AUTHORITY_NONE, /* no table: nothing has a code */
	CATALOG_EXPORT_AUTHORITY_ACCESS_RIGHT,
	CATALOG_EXPORT_AUTHORITY_DATA_THEME,
	CATALOG_EXPORT_AUTHORITY_FILE_TYPE,
	CATALOG_EXPORT_AUTHORITY_FREQUENCY,
	CATALOG_EXPORT_AUTHORITY_LANGUAGE, /* of a BCP 47 tag */
	CATALOG_EXPORT_AUTHORITY_LICENCE,  /* its own address where the table has none */
};

/* Write the IRI of what text means.  Returns 0, -ENOENT if it is none of the table's. */
int catalog_export_authority_find(enum catalog_export_authority table, const char *text,
				  char ret_iri[CATALOG_EXPORT_AUTHORITY_IRI_BYTES]);

/* How often, as DCAT-US writes it: "R/P1M" for "monthly", "irregular"; NULL if text has no such
 * meaning.  A constant, or text itself. */
const char *catalog_export_authority_interval(const char *text);

/* The ISO 639-3 code of a BCP 47 tag: "eng" for "en-GB".  A constant; NULL if there is none. */
const char *catalog_export_authority_language(const char *tag);

#endif
