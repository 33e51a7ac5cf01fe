/* Merges "original", which has the cells as they were written. */
#include "node/source/merge_state.h"

#include <stdio.h>

#include "catalog/ledger/publish/equivalent.h"
#include "catalog/model/exact.h"
#include "node/source/erased.h"

/* Whether two listings agree in the property or file that a path of "original" belongs to. */
static bool agree_at(const struct catalog_value *a, const struct catalog_value *b, const char *path)
{
	static const char files[] = "/distribution/";
	size_t start = strncmp(path, files, strlen(files)) == 0 ? strlen(files) : *path != '\0';
	char owner[64];

	(void)snprintf(owner, sizeof owner, "%.*s", (int)(start + strcspn(path + start, "/")),
		       path);
	a = catalog_exact_find(a, owner);
	b = catalog_exact_find(b, owner);
	return a == NULL || b == NULL ? a == b : catalog_value_equal(a, b);
}

static bool is_erased_original(struct node_merge *merge, const struct catalog_value *value)
{
	return merge->input->gate != NULL &&
	       node_erased_is_in(&merge->error, merge->input->gate->erased, "original", value);
}

/* Another notation changes the base, but signs nothing.  A run that erases must still apply it. */
static bool renews(const struct node_merge *merge)
{
	return merge->input->gate != NULL && merge->input->gate->statement == NODE_STATES_ALL;
}

void node_merge_original_note(struct node_merge *merge, const struct node_field *all)
{
	merge->has_same_originals = !is_changed(all);
	merge->has_taken |= renews(merge) && differs(all);
	merge->has_kept |= is_edited(all) || is_erased_original(merge, all->value[RECORD]);
}

/* The original of a repaired value follows that value, so it cannot restore text that an edit has
 * removed.  One without a value stays removed until its own cell changes. */
void node_merge_original_build(struct node_merge *merge)
{
	const struct catalog_value *theirs = catalog_value_get(merge->record, "original");
	const struct catalog_value *ours = catalog_value_get(merge->listing, "original");
	struct catalog_value *merged = merge->result->listing, *originals = catalog_value_new_map();
	const char *path;

	for (size_t i = 0; i < catalog_value_count(theirs); i++) {
		const struct catalog_value *value = catalog_value_at(theirs, i, &path);
		bool is_new = !merge->has_same_originals ||
			      (renews(merge) &&
			       catalog_equivalent_is_notation(merge->record, path, value));

		if (is_new && agree_at(merged, merge->record, path) &&
		    !is_erased_original(merge, value) &&
		    !node_fields_is_removed(&merge->error, &merge->fields, path, value))
			catalog_map_put(&merge->error, originals, path, catalog_value_clone(value));
	}
	for (size_t i = 0;
	     catalog_value_type(ours) == CATALOG_VALUE_MAP && i < catalog_value_count(ours); i++) {
		const struct catalog_value *value = catalog_value_at(ours, i, &path);
		bool is_current = merge->has_same_originals &&
				  catalog_value_get(theirs, path) != NULL &&
				  !(renews(merge) &&
				    catalog_equivalent_is_notation(merge->listing, path, value));

		if (agree_at(merged, merge->record, path) ? is_current
							  : agree_at(merged, merge->listing, path))
			catalog_map_put(&merge->error, originals, path, catalog_value_clone(value));
	}
	replace(merge, "original", originals);
}

static int is_equivalent(const struct node_merge *merge, bool *ret_is_same)
{
	struct catalog_buffer a = {0}, b = {0};
	int r = catalog_value_encode(merge->listing, &a);

	if (r == 0)
		r = catalog_value_encode(merge->result->listing, &b);
	if (r == 0)
		r = catalog_equivalent_listing(catalog_buffer_span(&a), catalog_buffer_span(&b),
					       ret_is_same);
	catalog_buffer_close(&a);
	catalog_buffer_close(&b);
	return r;
}

/* The cells as written, in "original", follow the values that change.  If the rules change none,
 * these cells stay too, and have a question of their own unless the row has another. */
static int hold_originals(struct node_merge *merge, struct node_field *all)
{
	static const char path[] = "/original";
	bool is_same = true;
	int r;

	if (!differs(all) || node_fields_selects(merge->input->take, path))
		return 0;
	r = is_equivalent(merge, &is_same);
	if (r != 0 || is_same)
		return r;
	if (!merge->has_rules_change && !node_fields_selects(merge->input->keep, path))
		node_merge_field_ask(merge, all, path, NULL, NODE_REASON_RULES);
	node_fields_put(&merge->error, merge->result->listing, all, LISTING);
	return merge->error;
}

/* While the rules wait, so does the base of "original", or an acceptance would not apply it. */
int node_merge_original_follow_rules(struct node_merge *merge)
{
	struct node_fields *fields = &merge->fields;
	int r = 0;

	for (struct node_field *field = fields->items;
	     r == 0 && field < fields->items + fields->count; field++) {
		bool is_all = has_key(field, "original");

		if (is_all && !merge->has_taken)
			r = hold_originals(merge, field);
		if (fields->rules == NODE_BASE_EARLIER_RULES &&
		    (is_all || node_fields_is_written(fields, field)))
			field->next = field->hash[BASE];
	}
	return r;
}

/* Where a source gives several values for a single one, the reader takes the first. Another order
 * signs nothing, so the base must have the published value, which would otherwise look edited. */
int node_merge_original_follow_chosen(struct node_merge *merge)
{
	const struct catalog_value *originals = catalog_value_get(merge->record, "original");
	bool has_choice = false, is_same = false;
	int r;

	for (size_t i = 0; i < catalog_value_count(originals); i++)
		has_choice |= catalog_value_type(catalog_value_at(originals, i, NULL)) ==
			      CATALOG_VALUE_LIST;
	if (!has_choice || !merge->has_taken)
		return 0;
	r = is_equivalent(merge, &is_same);
	for (size_t i = 0; is_same && i < merge->fields.count; i++) {
		struct node_field *field = &merge->fields.items[i];

		if (!is_edited(field))
			field->next = field->hash[BASE];
	}
	return r;
}
