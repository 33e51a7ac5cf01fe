/* catalog/reader/xml/schema.h - recognises XML formats by the names of their elements. */
#ifndef CATALOG_READER_XML_SCHEMA_H
#define CATALOG_READER_XML_SCHEMA_H

#include "catalog/format/build/build.h"
#include "catalog/reader/xml/elements.h"

/* A kind of metadata record, and its reader. */
struct catalog_reader_schema {
	const char *name;  /* of the element */
	const char *space; /* how its namespace begins; "": the name is enough */
	void (*build)(const char *language, struct catalog_value *record,
		      struct catalog_reader_build *build);
	const char *const *without;
	const struct catalog_reader_elements_mixed *mixed;
};

/* The schema whose records are such elements, or NULL. */
const struct catalog_reader_schema *
catalog_reader_schema_find(const struct catalog_reader_element *element);

/* The format of a file with this root element: a workbook, RDF/XML or other XML.  An unknown
 * element is RDF if the file mentions RDF (has_rdf). */
enum catalog_reader_format
catalog_reader_schema_of_root(const struct catalog_reader_element *element, bool has_rdf);

#endif
