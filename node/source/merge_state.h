/* node/source/merge_state.h - the state and the tests that the parts of merge.c share.  A function
 * without an error code keeps its failure in `error`. */
#ifndef NODE_SOURCE_MERGE_STATE_H
#define NODE_SOURCE_MERGE_STATE_H

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/derived.h"
#include "node/source/merge_grants.h"

#define RECORD  NODE_FIELDS_RECORD
#define LISTING NODE_FIELDS_LISTING
#define BASE    NODE_FIELDS_BASE

struct node_merge {
	const struct node_merge_input *input;
	struct node_merge_result *result;
	const struct catalog_value *record, *listing; /* with defaults; without derived values */
	struct node_fields fields;
	struct catalog_value **files; /* of the result, once an edit concerns them; NULL: removed */
	size_t file_count;
	struct node_gate_parts parts;    /* that are being merged */
	struct catalog_value *inherited; /* paths of the terms that new files took from old ones */
	struct catalog_value *duties[2]; /* of the record and the listing, if they differ */
	struct node_field *policy;       /* of the dataset, if the gate has kept it */
	struct node_field *access;       /* if the record's is stricter, but has erased wording */
	struct node_merge_grants grants;
	struct catalog_value *withheld;    /* the conflicts of the grants that wait */
	bool asks_rules, has_rules_change; /* the latter waits or is refused */
	bool may_lose_terms;
	bool keeps_terms;   /* the record lacks them, so default terms do not apply */
	bool refuses_terms; /* and a person has refused that, so their absence is an edit too */
	bool drops_edits;   /* they do not fit together with stricter terms */
	bool has_kept, has_taken, has_same_originals;
	int error;
};

/* Adjust the base of the aligned fields before the first build. */
void node_merge_marks_set(struct node_merge *merge, const struct node_base *base);

/* Returns true if the listing's value must replace the record's. */
bool node_merge_field_keeps(struct node_merge *merge, struct node_field *field, const char *url);

/* Ask the gate about a value that would be replaced. Returns true if it stays.  While the question
 * is open, the base stays too.  A refusal lets the base advance, which makes the value an edit. */
bool node_merge_field_is_stopped(struct node_merge *merge, struct node_field *field,
				 const char *url);

/* Report a value that waits for an answer. */
void node_merge_field_ask(struct node_merge *merge, struct node_field *field, const char *path,
			  const char *url, enum node_reason reason);

/* The hash that a field has in another listing, or the fallback if that lacks it. */
uint32_t node_merge_field_hash_in(struct node_merge *merge, const struct catalog_value *listing,
				  const struct node_field *field, uint32_t fallback);

/* Merge a file by field if both sides have it, and otherwise as a whole.  The second function
 * gives the result its files, if `files` is set. */
void node_merge_files_add(struct node_merge *merge, struct node_field *file, size_t count);
void node_merge_files_close(struct node_merge *merge);

/* Merge the tables by column (merge_columns.h).  Returns false if they are neither edited nor
 * doubtful, or must be treated as a whole.  An answer covers only the offered columns. */
bool node_merge_tables(struct node_merge *merge, struct node_field *field);

/* Note how the sides differ in "original", and build it once the other fields are merged. */
void node_merge_original_note(struct node_merge *merge, const struct node_field *all);
void node_merge_original_build(struct node_merge *merge);

/* Correct the next base after the last build.  Both return 0, -ENOMEM. */
int node_merge_original_follow_rules(struct node_merge *merge);
int node_merge_original_follow_chosen(struct node_merge *merge);

static inline bool is_changed(const struct node_field *field)
{
	return field->hash[RECORD] != field->hash[BASE];
}

static inline bool is_edited(const struct node_field *field)
{
	return field->hash[LISTING] != field->hash[BASE];
}

static inline bool differs(const struct node_field *field)
{
	return field->hash[RECORD] != field->hash[LISTING];
}

static inline bool is_in_file(const struct node_field *field)
{
	return (field->path & NODE_FIELDS_IN_FILE) != 0;
}

static inline bool has_key(const struct node_field *field, const char *key)
{
	return field->key != NULL && strcmp(field->key, key) == 0;
}

static inline bool is_outdated(const struct node_base *base)
{
	return base->count == 0 || base->rules != NODE_BASE_CURRENT_RULES;
}

/* Give the result a list or map, which is taken.  An empty one removes the property. */
static inline void replace(struct node_merge *merge, const char *key, struct catalog_value *value)
{
	catalog_value_free(catalog_value_take(merge->result->listing, key));
	if (catalog_value_count(value) > 0)
		catalog_map_put(&merge->error, merge->result->listing, key, value);
	else
		catalog_value_free(value);
}

static inline void append(struct node_merge *merge, struct catalog_value **list,
			  struct catalog_value *item)
{
	if (*list == NULL)
		*list = catalog_value_new_list();
	catalog_map_push(&merge->error, *list, item);
}

static inline void add_path(struct node_merge *merge, struct catalog_value **paths,
			    const char *path)
{
	append(merge, paths, catalog_value_new_string(path));
}

/* The base that marks a field whose new value may be private; see merge_marks.c. */
static inline uint32_t doubtful_base(const struct node_field *field)
{
	return field->hash[LISTING] ^ UINT32_C(0x55555555);
}

/* The base that marks a link whose replacement is withheld; see merge_grants.h. */
static inline uint32_t replaced_base(const struct node_field *field)
{
	return field->hash[LISTING] ^ UINT32_C(0x66666666);
}

/* The base that assume_base() gives a field whose own was lost. */
static inline uint32_t lost_base(const struct node_field *field)
{
	return ~field->hash[LISTING];
}

static inline bool is_default(const struct node_merge *merge, const struct node_field *field)
{
	return !is_in_file(field) && field->value[RECORD] != NULL &&
	       catalog_value_get(merge->input->record, field->key) == NULL;
}

static inline bool is_sample_link(const struct node_field *field)
{
	return !is_in_file(field) && field->subkey != NULL &&
	       strcmp(field->subkey, CATALOG_TERMS_SAMPLE) == 0;
}

/* Whether the sample of one side is a file that was attached to the listing in the editor.  Only a
 * record with its checksum, such as an export, gives that file itself. */
static inline bool names_attached(const struct node_merge *merge, const struct catalog_value *side)
{
	return node_derived_is_attached(catalog_attached_sample_in(side, merge->listing)) &&
	       catalog_value_get(catalog_attached_sample_in(side, merge->record), "checksum") ==
		       NULL;
}

#endif
