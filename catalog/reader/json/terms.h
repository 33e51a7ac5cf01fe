/* catalog/reader/json/terms.h - records of a portal's own format in the terms of data.json, by a
 * table of paths; data.json's table then does for them what it does there: types, repairs, limits.
 *
 * Each format is a table in the file of its name (catalog/reader/json/socrata.c), so that a
 * property is a row.  What no row names goes to "extra".
 */
#ifndef CATALOG_READER_JSON_TERMS_H
#define CATALOG_READER_JSON_TERMS_H

#include "catalog/reader/core/format.h"
#include "catalog/base/value.h"

/* A reading: what the functions of a format may ask. */
struct catalog_reader_terms {
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	const struct catalog_reader_terms_format *format;
	uint64_t links_without_host; /* that --base would complete */
};

/* Makes of a single value what data.json has for it; the caller owns the result.  NULL when out of
 * memory; a null says nothing. */
typedef struct catalog_value *(*catalog_reader_terms_make)(struct catalog_reader_terms *terms,
							   const struct catalog_value *value);

struct catalog_reader_terms_row {
	/* Where it is: names with points between them, "study_desc.study_info.abstract".  Where a
	 * list is on the way, in each element.  "": the value itself, where it is no map. */
	const char *from;
	/* Its name in data.json, or in a part of the record: "publisher.name".  What data.json has
	 * several of is added to; of what it has one, the first row stays and the others go to
	 * "extra".  NULL: it is left out, since it says nothing of the dataset. */
	const char *to;
	catalog_reader_terms_make make; /* NULL: as it is */
};

struct catalog_reader_terms_format {
	const struct catalog_reader_terms_row *rows;
	size_t row_count;
	/* Puts a record into order before the rows are read; may be NULL.  It may free *record and
	 * put another in its place.  Returns 0, 1 if it describes no dataset, -ENOMEM. */
	int (*prepare)(struct catalog_reader_terms *terms, struct catalog_value **record);
};

/* Read source from its beginning.  Returns as the functions of catalog/reader/core/format.h. */
int catalog_reader_terms_read(struct catalog_reader_source *source,
			      const struct catalog_reader_options *options,
			      const struct catalog_reader_terms_format *format,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error);

/* What stands at a path as in a row, borrowed; in lists, in the first element.  NULL if there is
 * nothing. */
const struct catalog_value *catalog_reader_terms_get(const struct catalog_value *record,
						     const char *path);
/* The text there; "" if there is none. */
const char *catalog_reader_terms_text(const struct catalog_value *record, const char *path);

/* Replace *record by what stands under the name, if that is a map; what else *record says is added
 * to it where it says nothing.  Returns 0, -ENOMEM. */
int catalog_reader_terms_unwrap(struct catalog_value **record, const char *name);

/* The address of something below the portal's, from --base: path as printf() makes it.  The caller
 * owns the result; a null if nobody says where the portal is. */
struct catalog_value *catalog_reader_terms_below(struct catalog_reader_terms *terms,
						 const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* --- functions for the third column --- */

/* A node by rows of its own, for a part that has members. */
struct catalog_value *catalog_reader_terms_node(struct catalog_reader_terms *terms,
						const struct catalog_reader_terms_row *rows,
						size_t count, const struct catalog_value *value);
/* Defines such a function for a table. */
#define CATALOG_READER_TERMS_NODE(name, rows)                                                      \
	static struct catalog_value *name(struct catalog_reader_terms *terms,                      \
					  const struct catalog_value *value)                       \
	{                                                                                          \
		return catalog_reader_terms_node(terms, rows, sizeof(rows) / sizeof *(rows),       \
						 value);                                           \
	}

struct catalog_value *catalog_reader_terms_markdown(struct catalog_reader_terms *terms,
						    const struct catalog_value *value);
struct catalog_value *
catalog_reader_terms_seconds(struct catalog_reader_terms *terms,
			     const struct catalog_value *value); /* since 1970 */
/* A link, whole if --base says below what it lies. */
struct catalog_value *catalog_reader_terms_link(struct catalog_reader_terms *terms,
						const struct catalog_value *value);
/* A map with members for west, south, east and north, however their names go on, as the box that
 * data.json has. */
struct catalog_value *catalog_reader_terms_box(struct catalog_reader_terms *terms,
					       const struct catalog_value *value);
/* A URL if it is an DOI: "doi:10.5072/x", "10.5072/x". */
struct catalog_value *catalog_reader_terms_doi(struct catalog_reader_terms *terms,
					       const struct catalog_value *value);

/* A node of "sha256:9f86d0...", or of the digits of an MD5. */
struct catalog_value *catalog_reader_terms_checksum(struct catalog_reader_terms *terms,
						    const struct catalog_value *value);

#endif
