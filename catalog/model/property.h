/* catalog/model/property.h - the property table, compiled from catalog/data/properties.txt.
 *
 * A property is either stored under its own name, or is an "extra property": one that was added
 * after the stored keys were fixed, and is read from the part's "extra" map.
 *
 * Threads  the table is constant and the functions are pure.
 */
#ifndef CATALOG_MODEL_PROPERTY_H
#define CATALOG_MODEL_PROPERTY_H

#include <stddef.h>

#include "catalog/base/value.h"

/* tools/generate/properties.awk reads these names: one on each line. */
enum catalog_property_type {
	/* Classes: maps with properties of their own. */
	CATALOG_PROPERTY_DATASET,
	CATALOG_PROPERTY_DISTRIBUTION,
	CATALOG_PROPERTY_SERVICE,
	CATALOG_PROPERTY_AGENT,
	CATALOG_PROPERTY_CONTACT,
	CATALOG_PROPERTY_PLACE,
	CATALOG_PROPERTY_PERIOD,
	CATALOG_PROPERTY_CHECKSUM,
	/* Text of one line. */
	CATALOG_PROPERTY_LINE,   /* taken literally, such as an identifier */
	CATALOG_PROPERTY_TERM,   /* an IRI or a name; RDF exports an IRI as a resource */
	CATALOG_PROPERTY_PHRASE, /* free text; import removes markup */
	CATALOG_PROPERTY_EMAIL,
	CATALOG_PROPERTY_MEDIA_TYPE,
	CATALOG_PROPERTY_THEME,
	CATALOG_PROPERTY_FREQUENCY,
	CATALOG_PROPERTY_LICENCE,
	CATALOG_PROPERTY_ACCESS,
	/* Maps from language tag to text. */
	CATALOG_PROPERTY_TITLE, /* one short line */
	CATALOG_PROPERTY_DESCRIPTION,
	CATALOG_PROPERTY_TEXT,
	CATALOG_PROPERTY_RIGHTS,
	CATALOG_PROPERTY_KEYWORDS, /* to a list of lines */
	/* Other values. */
	CATALOG_PROPERTY_URL,      /* RFC 3986 */
	CATALOG_PROPERTY_DATE,     /* ISO 8601: a year, a month, a day, or a day and a time */
	CATALOG_PROPERTY_DECIMAL,  /* text: an xsd:decimal without a sign */
	CATALOG_PROPERTY_DURATION, /* text: an xsd:duration without a sign */
	CATALOG_PROPERTY_LANGUAGE, /* BCP 47 */
	CATALOG_PROPERTY_COUNTRY,  /* ISO 3166-1 alpha-2 */
	CATALOG_PROPERTY_BYTES,    /* an integer from 0 */
	CATALOG_PROPERTY_BOX,      /* west, south, east, north */
	CATALOG_PROPERTY_GEOMETRY, /* WKT or GeoJSON, as text */
	CATALOG_PROPERTY_POLICY,   /* ODRL, as JSON-LD */
	CATALOG_PROPERTY_MAP,      /* any map */
};
#define CATALOG_PROPERTY_CLASSES (CATALOG_PROPERTY_CHECKSUM + 1)
#define CATALOG_PROPERTY_TYPES   (CATALOG_PROPERTY_MAP + 1)

enum catalog_property_format {
	CATALOG_PROPERTY_DCAT,
	CATALOG_PROPERTY_DCAT_US,
	CATALOG_PROPERTY_DCAT_US_3,
	CATALOG_PROPERTY_CKAN,
};
#define CATALOG_PROPERTY_FORMATS (CATALOG_PROPERTY_CKAN + 1)

struct catalog_property {
	const char *name;
	const char *label; /* English, and the key of its translations; may be NULL */
	/* Of an extra property, its names in all formats, ending with NULL.  NULL if it is stored.
	 */
	const char *const *extra_keys;
	enum catalog_property_type type;
	bool is_list;
};

/* The name of a property in a format. */
struct catalog_property_mapping {
	const char *name;
	const struct catalog_property *property;
};

/* Each array ends with a NULL name. */
struct catalog_property_class {
	const struct catalog_property *properties; /* in display order */
	/* Stored properties only: an extra property is imported by being left in "extra". */
	const struct catalog_property_mapping *imports[CATALOG_PROPERTY_FORMATS];
	const struct catalog_property_mapping *exports[CATALOG_PROPERTY_FORMATS];
};

/* Indexed by the type of the class. */
extern const struct catalog_property_class catalog_property_table[CATALOG_PROPERTY_CLASSES];

/* The property of a class with the given name, or NULL. */
const struct catalog_property *catalog_property_find(enum catalog_property_type class,
						     const char *name);

struct catalog_property_value {
	const struct catalog_value *value; /* NULL if the part has no valid value */
	struct catalog_value *owned;       /* the caller frees it when done with value */
	const char *extra_key; /* the member of "extra" that value fully represents, or NULL */
};

/* Get a property of part, which is a listing or a part of one and may be NULL.  The value of a
 * stored property is borrowed.  That of an extra property is converted to its type, so both look
 * the same to the caller; values that are not valid for the type are skipped.
 * Returns 0, -ENOMEM. */
int catalog_property_get(const struct catalog_property *property, const struct catalog_value *part,
			 struct catalog_property_value *ret_value);

/* Whether text is valid for the types DECIMAL and DURATION. */
bool catalog_property_is_decimal(const char *text);
bool catalog_property_is_duration(const char *text);

#endif
