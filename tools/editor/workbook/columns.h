/* tools/editor/workbook/columns.h - the columns of a workbook.
 *
 * A heading is a label for people and a key in square brackets: "Titre (fr) [title@fr]".  Only the
 * key is read, so columns can be moved, deleted, added and relabelled.  Pure functions.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_COLUMNS_H
#define TOOLS_EDITOR_WORKBOOK_COLUMNS_H

#include "catalog/model/property.h"
#include "catalog/vocabulary/reader_language.h"

#define EDITOR_WORKBOOK_COLUMNS_MAX   500
#define EDITOR_WORKBOOK_LANGUAGES_MAX 50 /* that get columns; the most frequent ones are taken */
#define EDITOR_WORKBOOK_KEY_BYTES     80

enum editor_workbook_shape {
	EDITOR_WORKBOOK_ID,
	EDITOR_WORKBOOK_VERSION,   /* the listing's entry */
	EDITOR_WORKBOOK_NOTE,      /* for the reader of the workbook; ignored in uploads */
	EDITOR_WORKBOOK_VALUE,     /* a property of the listing, or of the first of its parts */
	EDITOR_WORKBOOK_COUNTRIES, /* one item for each country among the places */
	EDITOR_WORKBOOK_FILES,     /* one line for each distribution that has a URL */
	EDITOR_WORKBOOK_FEE,       /* a text in "extra", which also implies a policy */
};

struct editor_workbook_field {
	const char *key;
	const char *label, *hint; /* NODE_WORDS(); hint may be NULL */
	const char *part;         /* the listing's property that holds the part; NULL: none */
	const char *name;         /* the property, of the listing or the part */
	enum editor_workbook_shape shape;
	unsigned width; /* in characters */
};

struct editor_workbook_column {
	const struct editor_workbook_field *field;    /* NULL: the column is not ours */
	const struct catalog_property *property;      /* NULL for the id, version and note */
	char language[CATALOG_READER_LANGUAGE_BYTES]; /* "" unless the property is multilingual */
};

struct editor_workbook_columns {
	struct editor_workbook_column list[EDITOR_WORKBOOK_COLUMNS_MAX];
	size_t count;
};

/* Count the languages of a listing in usage, a map that starts empty.  Returns 0, -ENOMEM. */
int editor_workbook_columns_count(struct catalog_value *usage, const struct catalog_value *listing);

/* The columns for listings with that usage.  Fields that no listing has get `language`.  A
 * template, whose usage is NULL, has no fee, version and note, and always has an English title. */
void editor_workbook_columns_make(const struct catalog_value *usage, const char *language,
				  struct editor_workbook_columns *ret_columns);

/* The key of a column, without brackets. */
void editor_workbook_columns_key(const struct editor_workbook_column *column,
				 char ret_key[EDITOR_WORKBOOK_KEY_BYTES]);

/* Read a heading.  Returns 0; -ENOENT if it has no key of ours; -EINVAL if its language is invalid.
 * On failure ret_column->field is NULL. */
int editor_workbook_columns_parse(const char *heading, struct editor_workbook_column *ret_column);

/* The position of the first column with a shape, or columns->count. */
size_t editor_workbook_columns_find(const struct editor_workbook_columns *columns,
				    enum editor_workbook_shape shape);

#endif
