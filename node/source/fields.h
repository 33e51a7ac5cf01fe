/* node/source/fields.h - aligns the fields of a record, a listing and a base by path.
 *
 * The upper half of a path's hash identifies a property or a file. The lower half identifies a
 * field in it, or is 0 for the whole, so a file sorts directly before its fields.
 */
#ifndef NODE_SOURCE_FIELDS_H
#define NODE_SOURCE_FIELDS_H

#include "node/source/base.h"

#define NODE_FIELDS_IN_FILE ((uint64_t)1 << 63) /* a bit of a path */

enum node_fields_side { NODE_FIELDS_RECORD, NODE_FIELDS_LISTING, NODE_FIELDS_BASE };

/* The arrays are indexed by side. Pointers are borrowed. */
struct node_field {
	uint64_t path;
	uint32_t hash[3]; /* 0 if absent */
	uint32_t next;    /* for the caller: the hash in the next base */
	const struct catalog_value *value[2];
	const char *key;    /* NULL for a whole file, or if only the base has the field */
	const char *subkey; /* a language, a key of "extra", or NULL */
	size_t position;    /* of a whole file in the record */
	/* For the caller: the listing's value stays; and it does so, or did in the last run, only
	 * because the link that replaces it is not published. */
	bool is_kept, is_replaced, was_replaced;
};

struct node_fields {
	const struct node_base_source *source;
	enum node_base_rules rules; /* of the base that was aligned, and of the next one */
	struct node_field *items;
	size_t count, room;
	struct catalog_buffer scratch;
};

/* Fill fields, of which only `source` is set. record and listing may be NULL, and have no derived
 * values. Equivalent values get equal hashes. Returns 0, -ENOMEM. */
int node_fields_align(struct node_fields *fields, const struct catalog_value *record,
		      const struct catalog_value *listing, const struct node_base *base);
void node_fields_close(struct node_fields *fields);

/* The least key among the files of a listing or base; 0 without files.  When rows are combined or
 * divided, exactly one of them has the key of the whole.  Returns 0, -ENOMEM. */
int node_fields_first_file(const struct node_base_source *source,
			   const struct catalog_value *listing, uint32_t *ret_key);
uint32_t node_fields_first_file_of_base(const struct node_base *base);

/* Where the record gives an edited text another language, move the edit and its base there.
 * Otherwise the replaced text would be published again as a translation. */
void node_fields_follow_languages(struct node_fields *fields);

/* Each column of the dataset's tables also has a field, which only merge_columns.c
 * uses. The first function finds that of a column of the aligned record or listing.  A NULL column
 * stands for the description of a table that has one. */
struct node_field *node_fields_column(struct node_fields *fields, const struct catalog_value *table,
				      const struct catalog_value *column);
/* The hash that a column has in its field.  Returns 0, -ENOMEM. */
int node_fields_column_hash(struct node_fields *fields, const struct catalog_value *column,
			    uint32_t *ret_hash);
bool node_fields_is_column(const struct node_fields *fields, const struct node_field *field);

/* So does each text that is shown as written (catalog/format/written.h).  The second function tells
 * whether an edit has removed this member of the record's "original". */
bool node_fields_is_written(const struct node_fields *fields, const struct node_field *field);
bool node_fields_is_removed(int *error, struct node_fields *fields, const char *path,
			    const struct catalog_value *text);

/* Whether a field is the list of the dataset's tables, and has only such lists as values. */
bool node_fields_is_tables(const struct node_field *field);

/* The position after the last field of the property or file that begins at first. */
size_t node_fields_end(const struct node_fields *fields, size_t first);

/* The path of a field as text, valid until the next call; NULL when out of memory. If only the base
 * has the field, this is the nearest path above it that is known. */
const char *node_fields_path(struct node_fields *fields, const struct node_field *field);

/* Whether a list has this path, or one above it. */
bool node_fields_selects(const struct catalog_value *paths, const char *path);

/* Append a base with the `next` hashes.  Returns 0, -ENOMEM. */
int node_fields_write_base(const struct node_fields *fields, uint64_t stamp,
			   const struct node_base_keys *keys, struct catalog_buffer *out);

/* Set a field of a listing or file to its value on one side, or remove it. */
void node_fields_put(int *error, struct catalog_value *part, const struct node_field *field,
		     enum node_fields_side side);

#endif
