/* catalog/export/make.h - the state of one export, and JSON-LD helpers on top of
 * catalog/base/map.h. */
#ifndef CATALOG_EXPORT_MAKE_H
#define CATALOG_EXPORT_MAKE_H

#include <stdbool.h>

#include "catalog/export/item.h"
#include "catalog/base/value.h"
#include "catalog/model/property.h"

struct catalog_export_make {
	const struct catalog_export_item *item; /* may be NULL where nothing asks for it */
	const char *tag; /* the language of text, where a format has one of each; may be NULL */
	struct catalog_export_label *label; /* for shapes only; see catalog/export/label.h */
	int error;       /* 0, -ENOMEM; then every function does nothing */
	bool omits_permissions; /* see catalog/export/extra.h */
	bool is_in_rule;        /* for shapes only: of a policy, where no value may be dropped */
};

/* Makes the JSON-LD of a property, or NULL if it has none. */
typedef struct catalog_value *(*catalog_export_make_function)(struct catalog_export_make *maker,
							      const struct catalog_value *value);

/* {a: a_text, b: b_text}; b may be NULL. */
struct catalog_value *catalog_export_make_pair(struct catalog_export_make *maker, const char *a,
					       const char *a_text, const char *b,
					       const char *b_text);

/* Whether text (may be NULL) can stand under "@id": an absolute IRI that no prefix changes. */
bool catalog_export_make_is_iri(const char *text);

/* Where the name of a property begins that RDF/XML can write, after its namespace; 0 if there is
 * none in iri. */
size_t catalog_export_make_split(const char *iri);

/* Whether RDF/XML can write a property or a type with this IRI as an element. */
bool catalog_export_make_is_element(const char *iri);

/* value itself, and a list of what make makes of each of list's. */
struct catalog_value *catalog_export_make_literal(struct catalog_export_make *maker,
						  const struct catalog_value *value);
struct catalog_value *catalog_export_make_each(struct catalog_export_make *maker,
					       const struct catalog_value *list,
					       catalog_export_make_function make);

/* A stored property that a format does not export in the usual way for its type.  make gets the
 * whole value, even if it is a list. */
struct catalog_export_make_exception {
	enum catalog_property_type class;
	const char *property;
	catalog_export_make_function make;
};

/* How a format exports the properties that the property table names for it. */
struct catalog_export_make_profile {
	enum catalog_property_format format;
	/* By type, applied to each element of a list; NULL copies the value. */
	catalog_export_make_function types[CATALOG_PROPERTY_TYPES];
	const struct catalog_export_make_exception *exceptions; /* ends with a NULL property */
};

/* Set the properties of part, which is of the given class and may be NULL, in node. */
void catalog_export_make_properties(struct catalog_export_make *maker,
				    const struct catalog_export_make_profile *profile,
				    enum catalog_property_type class,
				    const struct catalog_value *part, struct catalog_value *node);

#endif
