/* catalog/format/input_counts.h - counts the parts of an input by what became of them.
 *
 * Totals are counted where the parts are found, independently of the outcomes.  A part without an
 * outcome was not read, so a reader cannot skip one unnoticed.
 */
#ifndef CATALOG_FORMAT_INPUT_COUNTS_H
#define CATALOG_FORMAT_INPUT_COUNTS_H

#include <stdint.h>

#include "catalog/base/value.h"

enum catalog_input_unit {
	CATALOG_INPUT_SHEETS,  /* of workbooks, unless empty; tables of datasets in a web page */
	CATALOG_INPUT_ROWS,    /* of the sheets that are read, except empty rows and headings */
	CATALOG_INPUT_RECORDS, /* each describes one dataset */
	CATALOG_INPUT_FILES,   /* distributions that have a link */
	CATALOG_INPUT_UNITS
};

enum catalog_input_outcome {
	CATALOG_INPUT_PUBLISHED, /* new, changed or unchanged */
	CATALOG_INPUT_MERGED,    /* into another of its kind, or a repetition of one */
	CATALOG_INPUT_HELD,      /* not public, or waiting for a decision */
	CATALOG_INPUT_REJECTED,
	CATALOG_INPUT_OUTCOMES
};

/* {0} is empty. */
struct catalog_input_counts {
	uint64_t totals[CATALOG_INPUT_UNITS];
	uint64_t outcomes[CATALOG_INPUT_UNITS][CATALOG_INPUT_OUTCOMES];
};

/* Add parts to both the total and an outcome. */
void catalog_input_counts_add(struct catalog_input_counts *counts, enum catalog_input_unit unit,
			      enum catalog_input_outcome outcome, uint64_t count);

/* Change the outcome of a record, with its row and files, that was counted as published. */
void catalog_input_counts_move(struct catalog_input_counts *counts,
			       enum catalog_input_outcome outcome, uint64_t files);

/* Count files as held that were counted as published, although their records stay so. */
void catalog_input_counts_hold_files(struct catalog_input_counts *counts, uint64_t files);

/* Count the distributions of a listing that have a link. */
unsigned catalog_input_counts_files(const struct catalog_value *listing);

/* Set the keys UNIT_OUTCOME of a map (catalog/base/map.h), and the reverse.  The units are sheets,
 * rows, records and files; the outcomes total, published, merged, held, rejected and not_read. */
void catalog_input_counts_write(const struct catalog_input_counts *counts,
				struct catalog_value **map);
struct catalog_input_counts catalog_input_counts_read(const struct catalog_value *map);

/* One count of such a map, and the name of a unit. */
uint64_t catalog_input_counts_get(const struct catalog_value *map, enum catalog_input_unit unit,
				  const char *outcome);
const char *catalog_input_counts_unit_name(enum catalog_input_unit unit);

#endif
