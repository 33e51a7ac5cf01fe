/* Adjusts a base that is missing, lost or doubtful.  A base that agrees with neither side makes its
 * field a conflict, which then waits for an answer. */
#include "node/source/merge_state.h"

#include <errno.h>

#include "node/source/merge_title.h"

/* Without a base, only an attached file that an incomplete record lacks counts as an edit.  If the
 * base was lost, any other difference may be one too, so it gets a base that agrees with neither
 * side. */
static void assume_base(struct node_merge *merge)
{
	const struct node_gate *gate = merge->input->gate;
	struct node_fields *fields = &merge->fields;
	bool was_lost =
		merge->listing != NULL && gate != NULL && gate->history != NODE_HISTORY_TRUSTED;
	bool is_added = false;

	for (size_t i = 0; i < fields->count; i++) {
		struct node_field *field = &fields->items[i];

		if (field->key == NULL) /* a whole file, which precedes its fields */
			is_added = !merge->input->is_complete && field->value[RECORD] == NULL &&
				   node_derived_is_attached(field->value[LISTING]);
		field->hash[BASE] = is_added ? 0 : field->hash[LISTING];
		if (was_lost && !is_added && differs(field))
			field->hash[BASE] = lost_base(field);
	}
}

/* Count the characters of a value that seem to be UTF-8 which was read as Windows-1252: "Ã©". */
static size_t count_garbled(struct node_merge *merge, const struct catalog_value *value)
{
	struct catalog_buffer bytes = {0};
	size_t count = 0;

	if (value != NULL && catalog_value_encode(value, &bytes) == -ENOMEM)
		merge->error = -ENOMEM;
	for (const uint8_t *at = bytes.bytes; bytes.len > 3 && at < bytes.bytes + bytes.len - 3;
	     at++)
		count += at[0] == 0xc3 && at[1] >= 0x82 && at[1] <= 0xb0 && at[2] != 0 &&
			 strchr("\xc2\xc5\xc6\xcb\xe2", at[2]) != NULL;
	catalog_buffer_close(&bytes);
	return count;
}

/* Releases up to 0.10.0 repaired such text.  Their result counts as an edit that is in conflict
 * with the record, so it stays until a person answers. */
static void keep_repaired(struct node_merge *merge)
{
	for (size_t i = 0; i < merge->fields.count; i++) {
		struct node_field *field = &merge->fields.items[i];

		if (field->value[LISTING] != NULL && field->key != NULL && !is_edited(field) &&
		    differs(field) &&
		    count_garbled(merge, field->value[RECORD]) >
			    count_garbled(merge, field->value[LISTING]))
			field->hash[BASE] = lost_base(field);
	}
}

/* The link of an attached sample is an edit like its file, even without a base or after a cell has
 * repeated it. */
static void mark_attached_sample(struct node_merge *merge)
{
	for (size_t i = 0; i < merge->fields.count; i++) {
		struct node_field *field = &merge->fields.items[i];

		if (is_sample_link(field) && names_attached(merge, merge->listing) &&
		    (!is_edited(field) || field->value[RECORD] == NULL))
			field->hash[BASE] = 0;
	}
}

static bool would_apply(struct node_merge *merge, const struct node_field *field)
{
	return is_changed(field) &&
	       (!is_edited(field) || node_gate_resets(merge->input->gate, field) ||
		node_gate_is_stricter(&merge->error, field));
}

/* If the record of a removal was lost (forgotten.h), any new value may be the removed one.  Its
 * field gets a base that agrees with neither side, so it waits until a person answers.  The mark of
 * an earlier run goes when the record no longer has a new value, because it is not an edit. */
static void doubt_new_values(struct node_merge *merge)
{
	const struct node_merge_input *input = merge->input;
	bool doubts_all = input->gate != NULL && input->gate->history == NODE_HISTORY_LOST_REMOVAL;

	for (size_t i = 0; merge->listing != NULL && i < merge->fields.count; i++) {
		struct node_field *field = &merge->fields.items[i];
		bool is_marked = field->hash[BASE] == doubtful_base(field);
		bool is_doubted = is_marked || (doubts_all && would_apply(merge, field));

		if (is_doubted && node_gate_reveals_field(field) && !node_fields_is_tables(field) &&
		    !node_fields_is_column(&merge->fields, field) && !is_default(merge, field))
			field->hash[BASE] = doubtful_base(field);
		else if (is_marked)
			field->hash[BASE] = field->hash[LISTING];
	}
}

/* A file is identified by its link.  If a person has removed one and the source replaces it, the
 * new files inherit its base, so that they conflict with the removal. */
static void follow_removed_file(struct node_fields *fields)
{
	uint32_t removed = 0;

	for (size_t i = 0; i < fields->count; i = node_fields_end(fields, i)) {
		const struct node_field *file = &fields->items[i];

		if (is_in_file(file) && file->hash[RECORD] == 0 && file->hash[LISTING] == 0)
			removed = file->hash[BASE];
	}
	for (size_t i = 0; removed != 0 && i < fields->count; i = node_fields_end(fields, i)) {
		struct node_field *file = &fields->items[i];

		if (is_in_file(file) && file->hash[BASE] == 0 && file->hash[LISTING] == 0)
			file->hash[BASE] = removed;
	}
}

void node_merge_marks_set(struct node_merge *merge, const struct node_base *base)
{
	if (base->count == 0)
		assume_base(merge);
	if (is_outdated(base))
		keep_repaired(merge);
	if (!merge->input->is_complete)
		mark_attached_sample(merge);
	for (size_t i = 0; i < merge->fields.count; i++) {
		struct node_field *field = &merge->fields.items[i];

		field->was_replaced = field->hash[BASE] == replaced_base(field);
		if (field->was_replaced)
			field->hash[BASE] = field->hash[LISTING];
	}
	follow_removed_file(&merge->fields);
	node_fields_follow_languages(&merge->fields);
	if (!merge->input->is_held)
		node_merge_title_mark(&merge->fields);
	doubt_new_values(merge);
}
