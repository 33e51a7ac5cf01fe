/* Asks whether the doubtful changes of merge_columns.c may be published. */
#include "node/source/merge_state.h"

#include "catalog/model/columns.h"
#include "node/source/erased.h"
#include "node/source/merge_columns.h"

/* Why any new text in the source's tables must be confirmed, or NULL. */
static enum node_reason find_risk_of_tables(struct node_merge *merge,
					    const struct node_field *field)
{
	const struct node_gate *gate = merge->input->gate;
	uint32_t base = field->hash[BASE];
	bool is_doubted = base == NODE_MERGE_TABLES_DOUBTED ||
			  base == NODE_MERGE_TABLES_DOUBTED_UNEDITED || base == lost_base(field) ||
			  (gate != NULL && gate->history == NODE_HISTORY_LOST_REMOVAL &&
			   node_gate_reveals_field(field));

	if (gate != NULL && (is_doubted || is_edited(field)) &&
	    (node_erased_was_in(gate->erased, "extra") ||
	     node_erased_is_in(&merge->error, gate->erased, "extra", field->value[RECORD])))
		return NODE_REASON_ERASED;
	return is_doubted ? NODE_REASON_UNCHECKED : NODE_REASON_NONE;
}

static void ask_about_tables(struct node_merge *merge, struct node_field choice, const char *path,
			     enum node_reason reason)
{
	struct catalog_value *old = node_merge_columns_abridge(&merge->error, choice.value[LISTING],
							       choice.value[RECORD]);
	struct catalog_value *now = node_merge_columns_abridge(&merge->error, choice.value[RECORD],
							       choice.value[LISTING]);

	choice.value[LISTING] = old;
	choice.value[RECORD] = now;
	node_merge_field_ask(merge, &choice, path, NULL, reason);
	catalog_value_free(old);
	catalog_value_free(now);
}

bool node_merge_tables(struct node_merge *merge, struct node_field *field)
{
	static const char path[] = "/extra/" CATALOG_COLUMNS_KEY;
	const struct node_merge_input *input = merge->input;
	uint32_t base = field->hash[BASE];
	bool is_unedited = !is_edited(field) || base == NODE_MERGE_TABLES_DOUBTED_UNEDITED;
	bool is_lost = base == lost_base(field), lacks_edits = is_unedited || is_lost;
	bool refuses = node_fields_selects(input->keep, path);
	bool accepts = node_fields_selects(input->gate ? input->gate->take : input->take, path);
	struct node_field choice = *field;
	struct node_merge_columns merged = {0};
	enum node_reason risk;
	bool asks;

	if (input->is_held || merge->drops_edits || !is_changed(field) || !differs(field) ||
	    (is_lost && field->value[RECORD] == NULL))
		return false;
	risk = find_risk_of_tables(merge, field);
	if (merge->error != 0 || (is_unedited && risk == NODE_REASON_NONE))
		return false;
	merge->error = node_merge_columns(
		&merge->fields, field,
		(struct node_merge_columns_options){risk != NODE_REASON_NONE, accepts || refuses},
		&merged);
	choice.value[LISTING] = merged.safe;
	choice.value[RECORD] = lacks_edits ? field->value[RECORD] : merged.offered;
	asks = node_gate_reveals(merged.safe, choice.value[RECORD]) ||
	       node_gate_reveals(choice.value[RECORD], merged.safe);
	if (asks && !accepts && !refuses) {
		ask_about_tables(merge, choice, path,
				 risk != NODE_REASON_NONE ? risk : NODE_REASON_UNCHECKED);
		field->next = lacks_edits ? NODE_MERGE_TABLES_DOUBTED_UNEDITED
					  : NODE_MERGE_TABLES_DOUBTED;
	} else if (asks ? !accepts : base == NODE_MERGE_TABLES_DOUBTED) {
		field->next = NODE_MERGE_TABLES_DOUBTED;
	}
	node_fields_put(&merge->error, merge->result->listing, &choice,
			asks && !accepts ? LISTING : RECORD);
	catalog_value_free(merged.safe);
	catalog_value_free(merged.offered);
	merge->has_kept = merge->has_taken = true;
	merge->result->has_edits |= !lacks_edits || (asks && !accepts);
	return true;
}
