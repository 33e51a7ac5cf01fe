/* catalog/format/build/build.h - one listing in the making: loose values from a source become the
 * typed properties of catalog/model/listing.h, and what had to change is kept beside them.
 *
 * Loose values  text, numbers, lists or single values, {language: text}, and what RDF becomes:
 *               {"@value", "@language"}, {"@id"} and nodes of such.
 * Errors        sticky: once memory has run out, every function does nothing.
 */
#ifndef CATALOG_FORMAT_BUILD_BUILD_H
#define CATALOG_FORMAT_BUILD_BUILD_H

#include <stdbool.h>

#include "catalog/base/date.h"
#include "catalog/model/id.h"
#include "catalog/model/property.h"
#include "catalog/format/build/hidden.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/base/value.h"

#define CATALOG_READER_RECORD_BYTES_MAX (8u << 20) /* one record in the source */

#define CATALOG_READER_BUILD_PATH_BYTES 200
#define CATALOG_READER_BUILD_ROWS_MAX   128

struct catalog_reader_build {
	struct catalog_value *listing;
	struct catalog_value *original;                     /* path -> value as it was */
	char language[CATALOG_READER_LANGUAGE_BYTES];       /* of text that does not say */
	enum catalog_date_order date_order; /* of dates with two meanings */
	unsigned repairs;
	bool is_exact; /* the listing is one of ours, to which nothing is added */
	bool is_foreign; /* not read from one of our exports, so its access flags apply */
	bool is_whole;   /* a cell is converted whole, or only kept as written */
	unsigned hidden_files; /* left out because of their flags */
	struct catalog_reader_hidden_flags hidden; /* nothing, unless the reader finds something */
	bool was_cut; /* a text was too long, and the property is not yet noted as repaired */
	char cut[CATALOG_READER_BUILD_PATH_BYTES]; /* path of the first text that was cut; "" */
	int error;                                 /* 0, -ENOMEM */
	/* Of a listing from a federation: whose it is there; "": nobody's.  The same id of another
	 * member's names another listing. */
	char member[CATALOG_ID_BYTES_MAX + 1];
	const char *row_key; /* the property of the row at hand, which needs no copy */
	/* Kept for their room, for whoever cleans a text and calls no other field meanwhile. */
	struct catalog_buffer room, line;
};

/* Where a property goes. */
struct catalog_reader_build_target {
	struct catalog_value *into; /* the listing, or a part of it */
	const char *path;           /* JSON pointer of into; "" for the listing */
	const char *key;            /* the property */
	const char *from;           /* its name in the source */
};

/* Turns a loose value into a property. */
typedef void (*catalog_reader_build_field)(struct catalog_reader_build *build,
					   const struct catalog_reader_build_target *target,
					   const struct catalog_value *value);

/* A row of a table that says what the names of a source mean. */
struct catalog_reader_build_row {
	const char *from;
	const char *to;
	catalog_reader_build_field field;
};

/* How a format reads one class: by the names of the property table, then by rows of its own. */
struct catalog_reader_build_schema {
	enum catalog_property_type class;
	enum catalog_property_format format;
	/* By type, CATALOG_PROPERTY_TYPES of them; NULL selects catalog_reader_types_field(). */
	const catalog_reader_build_field *fields;
	const struct catalog_reader_build_row *rows;
	size_t count;
};

/* Begin a listing.  language is the catalogue's, or what the caller assumes. */
void catalog_reader_build_init(struct catalog_reader_build *build, const char *language);
void catalog_reader_build_close(struct catalog_reader_build *build);

/* Fill target by rows, in their order; what no row names goes to target's "extra".  The rows,
 * at most CATALOG_READER_BUILD_ROWS_MAX, last as long as the program. */
void catalog_reader_build_object(struct catalog_reader_build *build,
				 const struct catalog_reader_build_row *rows, size_t count,
				 const struct catalog_value *source, struct catalog_value *into,
				 const char *path);

/* The same by a schema. */
void catalog_reader_build_class(struct catalog_reader_build *build,
				const struct catalog_reader_build_schema *schema,
				const struct catalog_value *source, struct catalog_value *into,
				const char *path);

/* Set target's property (takes child). */
void catalog_reader_build_set(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      struct catalog_value *child);
/* Append to target's property, a list that is made when needed (takes child). */
void catalog_reader_build_append(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 struct catalog_value *child);
/* Append text unless the list holds it already. */
void catalog_reader_build_append_text(struct catalog_reader_build *build,
				      const struct catalog_reader_build_target *target,
				      const char *text);
/* Note that target's property was repaired or dropped: was is what the source said. */
void catalog_reader_build_repaired(struct catalog_reader_build *build,
				   const struct catalog_reader_build_target *target,
				   const struct catalog_value *was);
/* Keep a value that the model has no place for, under its own name. */
void catalog_reader_build_keep(struct catalog_reader_build *build,
			       const struct catalog_reader_build_target *target,
			       const struct catalog_value *value);

/* How many single values a loose value holds, and one of them: a list has its elements, null none,
 * anything else itself. */
size_t catalog_reader_build_count(const struct catalog_value *value);
const struct catalog_value *catalog_reader_build_at(const struct catalog_value *value, size_t i);

/* The first of them, or its text as from catalog_reader_build_text().  NULL if there is none. */
const struct catalog_value *catalog_reader_build_first(const struct catalog_value *value);
const char *catalog_reader_build_first_text(const struct catalog_value *value, char room[32]);

/* Append copies of them all to a list.  Returns 0, -ENOMEM. */
int catalog_reader_build_gather(struct catalog_value *list, const struct catalog_value *value);

/* Put value (taken) under key of a map of loose values: beside what is there, as a list.
 * Returns 0, -ENOMEM. */
int catalog_reader_build_add(struct catalog_value *map, const char *key,
			     struct catalog_value *value);

/* A copy without null and "" in maps, at every level.  NULL when out of memory. */
struct catalog_value *
catalog_reader_build_without_nothing(const struct catalog_value *value);

/* The plain text of a single loose value: of text, a number, {"@value"}, {"@id"}, or the label of
 * a node.  Borrowed from value or written to room.  NULL if it has none. */
const char *catalog_reader_build_text(const struct catalog_value *value, char room[32]);
/* The same for what names a thing: the "@id" of a node before its label, no blank node. */
const char *catalog_reader_build_iri(const struct catalog_value *value, char room[32]);

/* The language of a loose value that names exactly one.  Returns 0, -ENOENT. */
int catalog_reader_build_language(const struct catalog_value *value,
				  char ret_tag[CATALOG_READER_LANGUAGE_BYTES]);

#endif
