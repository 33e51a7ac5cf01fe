/* catalog/reader/header/property.h - maps a heading to a property. */
#ifndef CATALOG_READER_HEADER_PROPERTY_H
#define CATALOG_READER_HEADER_PROPERTY_H

#include "catalog/format/build/build.h"
#include "catalog/model/target.h"

/* A parsed column heading. */
struct catalog_reader_header {
	const struct catalog_reader_property *property; /* NULL if unrecognised */
	char language[CATALOG_READER_LANGUAGE_BYTES];   /* "" if not given */
	unsigned number; /* of "Link 1", "Link 2"; 0 if it has none */
	bool is_phrase;  /* "Name of the dataset"; ordinary text can match too */
	bool is_likely;  /* inferred from its words: catalog/reader/table/words.h */
};

/* Return the property of this name; NULL if there is none. */
const struct catalog_reader_property *catalog_reader_property_named(const char *name);

/* Parse a heading: a name in one or two ("Title/Titre") of twelve languages, optionally with hints
 * in brackets, a number, or the language of the column's text: "title@fr", "title (fr)",
 * "title_fr". */
void catalog_reader_property_read(const char *text, struct catalog_reader_header *ret_header);

/* A part of a heading in brackets, such as "(GBP)" or "（万元）". */
struct catalog_reader_hint {
	const char *text; /* without the brackets */
	size_t len;
	const char *rest; /* the text after the closing bracket */
};

/* Whether text starts with a hint.  If its bracket is not closed, it ends with the text. */
bool catalog_reader_property_hint(const char *text, struct catalog_reader_hint *ret_hint);

/* Read the target of a mapping: the name of a property or, for text, also "title@fr".  The property
 * is NULL for anything else. */
void catalog_reader_property_read_mapped(const char *text,
					 struct catalog_reader_header *ret_header);

/* Return the file-level equivalent of a dataset property, or NULL. */
const struct catalog_reader_property *
catalog_reader_property_of_file(const struct catalog_reader_property *property);

/* Apply a group heading that spans several columns: "Name" below "Contact" is the contact's
 * name. */
void catalog_reader_property_read_below(const char *above, struct catalog_reader_header *header);

/* Test whether property (may be NULL) is the dataset's issue or modification date. */
bool catalog_reader_property_is_day(const struct catalog_reader_property *property);

#endif
