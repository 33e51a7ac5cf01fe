/* Decides whether one field keeps the listing's value, in two steps.  keeps_edit() applies the
 * table of merge.c, with three exceptions: stricter access or terms win a conflict, an edit goes if
 * its column is now omitted, and a value that may bring back erased text waits.  If the record's
 * value would apply, gate.c is then asked whether it lifts a restriction. */
#include "node/source/merge_state.h"

#include <errno.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "node/source/duties.h"
#include "node/source/erased.h"
#include "node/source/merge_title.h"

static bool is_policy(const struct node_field *field)
{
	return has_key(field, "policy") && !is_in_file(field);
}

static struct catalog_value *new_conflict(const struct node_field *field, const char *path,
					  const char *url, bool is_applied, enum node_reason reason)
{
	struct catalog_value *conflict = catalog_map_new();

	catalog_map_text(&conflict, "path", path);
	catalog_map_optional(&conflict, "file", url);
	node_reason_add(&conflict, "reason", reason);
	if (field->value[LISTING] != NULL)
		catalog_map_value(&conflict, "listing", catalog_value_clone(field->value[LISTING]));
	if (field->value[RECORD] != NULL)
		catalog_map_value(&conflict, "source", catalog_value_clone(field->value[RECORD]));
	if (is_applied)
		catalog_map_bool(&conflict, "applied", true);
	return conflict;
}

void node_merge_field_ask(struct node_merge *merge, struct node_field *field, const char *path,
			  const char *url, enum node_reason reason)
{
	struct node_field shown = *field;

	shown.value[RECORD] = node_merge_title_offered(field, merge->record);
	append(merge, &merge->result->conflicts, new_conflict(&shown, path, url, false, reason));
	if (merge->result->reason == NODE_REASON_NONE)
		merge->result->reason = reason;
	if (reason == NODE_REASON_RULES && merge->asks_rules)
		merge->fields.rules = NODE_BASE_EARLIER_RULES;
	field->next = field->hash[BASE];
	merge->result->is_open = true;
}

/* Returns true if a value that would apply is a grant that waits or is refused. */
static bool withholds_grant(struct node_merge *merge, struct node_field *field, const char *url)
{
	struct node_merge_grants_verdict verdict = node_merge_grants_judge(&merge->grants, field);
	struct catalog_value *conflict;

	if (verdict.path == NULL)
		return false;
	if (verdict.drops_old_link) {
		field->value[LISTING] = NULL;
		field->hash[LISTING] = field->hash[BASE] = 0;
		merge->has_taken = true;
	}
	if (verdict.is_refused)
		return merge->result->has_edits = true;
	conflict = new_conflict(field, verdict.path, url, false, NODE_REASON_LOOSENED);
	catalog_map_text(&conflict, "with", catalog_value_get_text(merge->grants.leader, "path"));
	append(merge, &merge->withheld, conflict);
	field->next = field->hash[BASE];
	return merge->result->is_open = true;
}

/* Whether an earlier release may have taken the listing's value from the row above. */
static bool was_filled_down(const struct node_merge *merge, const struct node_field *field)
{
	return merge->input->was_filled_down && !merge->input->is_held && field->key != NULL &&
	       field->value[LISTING] != NULL &&
	       catalog_one_of_words(field->key, "publisher theme") &&
	       catalog_value_get(merge->parts.raw, field->key) == NULL;
}

/* Whether a difference may come from the reading rules, and can wait.  A fee without an amount,
 * such as "Free", does not restrict a dataset that is already on request. */
static bool awaits_rules(struct node_merge *merge, const struct node_field *field, bool loosens)
{
	const char *text = catalog_value_text(field->value[RECORD]);
	bool is_fee = field->subkey != NULL && strcmp(field->subkey, CATALOG_TERMS_FEE) == 0;
	bool may_wait = merge->asks_rules || was_filled_down(merge, field);

	if (!may_wait || !differs(field) || node_gate_resets(merge->input->gate, field))
		return false;
	if (is_fee && text != NULL && strpbrk(text, "123456789") == NULL &&
	    catalog_access_is_limited(catalog_value_get_text(merge->listing, "accessRights")))
		return true;
	return loosens || !node_gate_is_stricter(&merge->error, field);
}

bool node_merge_field_is_stopped(struct node_merge *merge, struct node_field *field,
				 const char *url)
{
	const struct node_gate *gate = merge->input->gate;
	struct node_gate_verdict verdict;
	bool is_term = field->key != NULL && catalog_one_of_words(field->key, NODE_GATE_TERMS);
	const char *path;

	if (gate == NULL)
		return false;
	verdict = node_gate_judge(&merge->error, gate, &merge->parts, field);
	if (verdict.reason == NODE_REASON_NONE && awaits_rules(merge, field, verdict.loosens)) {
		verdict.reason = NODE_REASON_RULES;
		merge->has_rules_change = true;
	}
	if (verdict.reason == NODE_REASON_NONE && !verdict.loosens) {
		bool is_barred_default = merge->keeps_terms && is_term &&
					 field->value[RECORD] != NULL &&
					 catalog_value_get(merge->parts.raw, field->key) == NULL;

		if (is_barred_default && !merge->refuses_terms)
			field->next = field->hash[BASE];
		return is_barred_default || withholds_grant(merge, field, url);
	}
	path = node_fields_path(&merge->fields, field);
	if (path == NULL) {
		merge->error = -ENOMEM;
		return false;
	}
	if (node_fields_selects(merge->input->keep, path)) {
		merge->keeps_terms |= is_term;
		merge->refuses_terms |= is_term;
		return merge->result->has_edits = true;
	}
	if (verdict.reason == NODE_REASON_NONE || node_fields_selects(gate->take, path)) {
		if (withholds_grant(merge, field, url))
			return true;
		if (verdict.loosens)
			add_path(merge, &merge->result->loosened, path);
		return false;
	}
	node_merge_field_ask(merge, field, path, url, verdict.reason);
	merge->keeps_terms |= is_term;
	return true;
}

/* Hashes recognise only whole texts, so any text of a property with an erasure may repeat one. */
static bool may_be_erased(struct node_merge *merge, const struct node_field *field)
{
	const struct node_erased *erased = merge->input->gate->erased;

	return (node_erased_was_in(erased, is_in_file(field) ? "distribution" : field->key) &&
		node_erased_has_text(&merge->error, field->key, field->value[RECORD])) ||
	       node_erased_is_in(&merge->error, erased, field->key, field->value[RECORD]);
}

/* Why the source's new value for an edited field must be confirmed, or NULL. */
static enum node_reason find_risk(struct node_merge *merge, const struct node_field *field,
				  const char *path)
{
	const struct node_gate *gate = merge->input->gate;

	if (gate == NULL || field->value[RECORD] == NULL || merge->drops_edits ||
	    node_fields_selects(gate->take, path) || node_fields_selects(merge->input->keep, path))
		return NODE_REASON_NONE;
	if (!node_gate_resets(gate, field) && may_be_erased(merge, field))
		return NODE_REASON_ERASED;
	return field->hash[BASE] == doubtful_base(field) ? NODE_REASON_UNCHECKED : NODE_REASON_NONE;
}

uint32_t node_merge_field_hash_in(struct node_merge *merge, const struct catalog_value *listing,
				  const struct node_field *field, uint32_t fallback)
{
	struct node_fields fields = {.source = merge->input->source};
	uint32_t hash = fallback;

	if (merge->error == 0)
		merge->error = node_fields_align(&fields, listing, NULL, &(struct node_base){0});
	for (size_t i = 0; i < fields.count; i++)
		if (fields.items[i].path == field->path)
			hash = fields.items[i].hash[RECORD];
	node_fields_close(&fields);
	return hash;
}

/* Whether the record's policy has changed only because it gained or lost a fee.  That does not
 * contradict the bans that an edit has added. */
static bool only_follows_fee(struct node_merge *merge, const struct node_field *field)
{
	const struct catalog_value *extra = catalog_value_get(merge->record, "extra");
	const char *fee = catalog_value_get(extra, CATALOG_TERMS_FEE) != NULL ? "" : "any";
	struct catalog_value *before;
	uint32_t hash;

	if (!is_policy(field))
		return false;
	before = catalog_map_check(&merge->error, catalog_value_clone(merge->record));
	if (merge->error == 0)
		merge->error = node_duties_set_fee(before, fee);
	hash = node_merge_field_hash_in(merge, before, field, 0);
	catalog_value_free(before);
	return hash == field->hash[BASE];
}

/* Tell a review that an edit stays in place of a value which the record states. */
static void note_difference(struct node_merge *merge, struct node_field *field, const char *path,
			    const char *url)
{
	const struct node_gate *gate = merge->input->gate;

	if (gate != NULL && gate->care == NODE_ASKS_IF_LOOSER && field->value[RECORD] != NULL &&
	    !is_default(merge, field) && find_risk(merge, field, path) == NODE_REASON_NONE)
		append(merge, &merge->result->differences,
		       new_conflict(field, path, url, false, NODE_REASON_DIFFERS));
}

/* Decide about an edited field. Returns true if the edit stays. */
static bool keeps_edit(struct node_merge *merge, struct node_field *field, const char *url)
{
	const struct node_merge_input *input = merge->input;
	const char *path = node_fields_path(&merge->fields, field);
	enum node_reason risk;
	bool is_conflict =
		is_changed(field) && !is_default(merge, field) && !only_follows_fee(merge, field);
	bool is_accepted, is_refused, was_cleaned, may_yield;

	if (path == NULL) {
		merge->error = -ENOMEM;
		return false;
	}
	if (is_conflict && (risk = find_risk(merge, field, path)) != NODE_REASON_NONE) {
		node_merge_field_ask(merge, field, path, url, risk);
		return true;
	}
	/* The empty path selects only conflicts; any other edit must be named. */
	is_accepted = node_fields_selects(input->take, path) &&
		      (is_conflict || !node_fields_selects(input->take, ""));
	is_refused = node_fields_selects(input->keep, path);
	was_cleaned =
		is_conflict && input->gate != NULL &&
		node_erased_is_cleaned(input->gate->erased, field->path, field->hash[LISTING]);
	if (is_accepted || (was_cleaned && !is_refused))
		return false;
	if (node_gate_resets(input->gate, field)) {
		add_path(merge, &merge->result->reset, path);
		return false;
	}
	may_yield = is_conflict && (!is_refused || input->is_unseen);
	if (merge->drops_edits || (may_yield && node_gate_is_stricter(&merge->error, field))) {
		append(merge, &merge->result->conflicts,
		       new_conflict(field, path, url, true, NODE_REASON_NONE));
		return false;
	}
	if (!is_conflict)
		note_difference(merge, field, path, url);
	else if (!is_refused)
		node_merge_field_ask(merge, field, path, url, NODE_REASON_NONE);
	return true;
}

/* A held record may restrict its listing, but nothing else of it becomes public.  So a value that
 * an omitted column has contributed to is removed, and not replaced. */
static bool keeps_while_held(struct node_merge *merge, struct node_field *field)
{
	const struct node_gate *gate = merge->input->gate;
	struct node_gate_verdict verdict =
		node_gate_judge(&merge->error, gate, &merge->parts, field);
	bool is_allowed = verdict.reason == NODE_REASON_NONE && !verdict.loosens;
	bool is_omitted = is_allowed && node_gate_resets(gate, field);
	bool may_restrict =
		is_allowed && is_changed(field) && field->hash[BASE] != doubtful_base(field);
	bool is_taken = field->value[RECORD] == NULL
				? is_omitted
				: may_restrict && node_gate_is_stricter(&merge->error, field);
	bool is_optional = !is_in_file(field) && field->key != NULL && !has_key(field, "title");

	if (!is_taken && is_omitted && is_optional) {
		field->value[LISTING] = NULL;
		merge->has_taken = true;
	}
	merge->has_kept |= !is_taken;
	merge->has_taken |= is_taken;
	return !is_taken;
}

/* Whether the policies differ only in their duties.  They are no decision of their own. */
static bool differs_in_duties(struct node_merge *merge, const struct node_field *field)
{
	struct catalog_value *ours, *theirs;
	bool is_same;

	if (!is_policy(field) || catalog_values_match(merge->duties[0], merge->duties[1]))
		return false;
	ours = node_duties_omit(&merge->error, field->value[LISTING], merge->duties);
	theirs = node_duties_omit(&merge->error, field->value[RECORD], merge->duties);
	is_same = catalog_values_match(ours, theirs);
	catalog_value_free(ours);
	catalog_value_free(theirs);
	return is_same;
}

/* Whether the record limits access in erased words, such as "Restricted; ask Mary Otieno". */
static bool is_erased_limit(struct node_merge *merge, const struct node_field *field)
{
	return merge->input->gate != NULL && has_key(field, "accessRights") &&
	       node_erased_was_in(merge->input->gate->erased, field->key) &&
	       catalog_access_is_limited(catalog_value_text(field->value[RECORD])) &&
	       node_gate_is_stricter(&merge->error, field);
}

bool node_merge_field_keeps(struct node_merge *merge, struct node_field *field, const char *url)
{
	bool drops_licence = field->value[RECORD] == NULL && has_key(field, "license"), is_kept;

	if (!differs(field) || differs_in_duties(merge, field))
		return false;
	if (field->is_replaced) {
		field->next = replaced_base(field);
		return merge->has_kept = true;
	}
	if (merge->input->is_held) {
		if (is_policy(field) && is_changed(field))
			merge->policy = field;
		is_kept = keeps_while_held(merge, field);
		if (is_kept && is_changed(field) && is_erased_limit(merge, field))
			merge->access = field;
		return is_kept;
	}
	/* A cell with the link of an attached file must not make that whole file public. */
	if (is_sample_link(field) && names_attached(merge, merge->record)) {
		field->next = field->hash[BASE];
		return merge->has_kept = true;
	}
	is_kept = is_edited(field) && keeps_edit(merge, field, url);
	merge->result->has_edits |= is_kept;
	if (!is_kept && node_merge_field_is_stopped(merge, field, url)) {
		merge->policy = is_policy(field) ? field : merge->policy;
		is_kept = true;
	} else if (!is_kept && drops_licence && !merge->drops_edits &&
		   catalog_values_contain_text(merge->input->keep, "/license")) {
		is_kept = merge->result->has_edits = true; /* also a file's; it becomes an edit */
	}
	if (is_kept)
		node_merge_grants_note(&merge->grants, &merge->parts, field,
				       merge->result->conflicts);
	if (is_kept && field->next != field->hash[RECORD] && is_erased_limit(merge, field))
		merge->access = field;
	merge->has_kept |= is_kept;
	merge->has_taken |= !is_kept;
	return field->is_kept = is_kept;
}
