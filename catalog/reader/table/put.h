/* catalog/reader/table/put.h - private to dataset.c: stores the values of a cell in the dataset
 * being built, splitting lists and assigning values to files.
 *
 * A failure is recorded in the dataset's error, and later calls do nothing.
 */
#ifndef CATALOG_READER_TABLE_PUT_H
#define CATALOG_READER_TABLE_PUT_H

#include "catalog/reader/table/columns.h"

/* How the values of a cell are assigned to files; see pairing.h. */
enum catalog_reader_pairing {
	CATALOG_READER_PAIRING_PLACE, /* by their position */
	CATALOG_READER_PAIRING_BARS,  /* likewise, but only "|" divides them */
	CATALOG_READER_PAIRING_LOOSE, /* they wait in parts[CATALOG_READER_PROPERTY_DISTRIBUTION] */
};

struct catalog_reader_dataset {
	const struct catalog_reader_columns *columns;
	struct catalog_value *first; /* the cells of its first row */
	struct catalog_value *record;
	struct catalog_value *parts[CATALOG_READER_PROPERTY_PARTS]; /* maps, created on demand */
	struct catalog_value *files[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	size_t file_count, row_files; /* in total; before the current row */
	size_t first_files;           /* of the first row, once there is another */
	size_t row_excess;            /* files of the current row that are past the limit */
	size_t excess, repeats;       /* such files of earlier rows; files that were given twice */
	/* Extra links, beyond the first, in the current row's "Link 1", "Link 2", ... */
	uint16_t more_links[CATALOG_LISTING_DISTRIBUTIONS_MAX];
	struct catalog_value *unknown;       /* values of unmapped columns */
	const char *access;                  /* "Open data: yes"; NULL if not given */
	enum catalog_reader_pairing pairing; /* of the current cell */
	int error;
};

void catalog_reader_put_check(struct catalog_reader_dataset *dataset, int r);

/* Add a value under key in map; several values become a list. */
void catalog_reader_put_add(struct catalog_reader_dataset *dataset, struct catalog_value *map,
			    const char *key, struct catalog_value *value);

/* Return the destination map for value i of a cell. */
struct catalog_value *catalog_reader_put_map(struct catalog_reader_dataset *dataset,
					     const struct catalog_reader_header *header, size_t i);

bool catalog_reader_put_is_of_file(const struct catalog_reader_column *column);

void catalog_reader_put_unknown(struct catalog_reader_dataset *dataset,
				const struct catalog_reader_column *column, const char *text);

/* Store the text and hyperlink of a cell in an unmapped column. */
void catalog_reader_put_linked(struct catalog_reader_dataset *dataset,
			       const struct catalog_reader_column *column, const char *text,
			       const char *link);

/* Store a cell under its column's property. */
void catalog_reader_put_text(struct catalog_reader_dataset *dataset,
			     const struct catalog_reader_column *column, const char *text);

#endif
