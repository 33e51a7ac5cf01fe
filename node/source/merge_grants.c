#include "node/source/merge_grants.h"

#include <assert.h>
#include <errno.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/merge_links.h"
#include "node/source/merge_state.h"

struct node_merge_grants node_merge_grants_open(int *error, const struct node_merge_input *input,
						struct node_fields *fields)
{
	struct node_merge_grants grants = {.error = error, .input = input, .fields = fields};

	if (input->lacks_terms && !input->is_held)
		grants.restraint = NODE_MERGE_GRANTS_EDITED;
	return grants;
}

void node_merge_grants_close(struct node_merge_grants *grants)
{
	catalog_map_drop(&grants->leader);
	catalog_map_drop(&grants->links);
}

void node_merge_grants_note(struct node_merge_grants *grants, const struct node_gate_parts *parts,
			    const struct node_field *field, const struct catalog_value *conflicts)
{
	const struct node_gate *gate = grants->input->gate;
	size_t count = catalog_value_count(conflicts);
	const struct catalog_value *last =
		count > 0 ? catalog_value_at(conflicts, count - 1, NULL) : NULL;
	enum node_merge_grants_restraint restraint = NODE_MERGE_GRANTS_EDITED;
	const char *path;

	if (gate == NULL || grants->links != NULL ||
	    !node_gate_loosens(grants->error, gate, parts, field))
		return;
	path = node_fields_path(grants->fields, field);
	if (path == NULL)
		*grants->error = -ENOMEM;
	else if (strcmp(catalog_value_get_text(last, "path"), path) == 0)
		restraint = NODE_MERGE_GRANTS_ASKED;
	else if (node_fields_selects(grants->input->keep, path))
		restraint = NODE_MERGE_GRANTS_REFUSED;
	if (restraint > grants->restraint)
		grants->restraint = restraint;
	/* A stated loosening explains a grant better than an empty cell does. */
	if (restraint == NODE_MERGE_GRANTS_ASKED &&
	    (grants->leader == NULL || node_reason_in(last, "reason") == NODE_REASON_LOOSENED)) {
		catalog_value_free(grants->leader);
		grants->leader = catalog_map_check(grants->error, catalog_value_clone(last));
	}
}

bool node_merge_grants_start(struct node_merge_grants *grants)
{
	assert(grants->links == NULL);
	if (grants->restraint != NODE_MERGE_GRANTS_UNRESTRAINED)
		grants->links = node_merge_links_published(grants->error, grants->fields);
	return grants->links != NULL;
}

bool node_merge_grants_licenses_file(int *error, const struct catalog_value *old,
				     const struct catalog_value *now)
{
	struct node_field licence = {.key = "license"};

	licence.value[RECORD] = catalog_value_get(now, licence.key);
	licence.value[LISTING] = catalog_value_get(old, licence.key);
	licence.hash[RECORD] = !catalog_values_match(licence.value[RECORD], licence.value[LISTING]);
	return licence.hash[RECORD] != 0 && node_gate_grants(error, &licence);
}

static bool is_grant(struct node_merge_grants *grants, const struct node_field *field)
{
	return node_merge_links_has_new(field, RECORD, grants->links) ||
	       (field->key == NULL
			? node_merge_grants_licenses_file(grants->error, NULL, field->value[RECORD])
			: differs(field) && node_gate_grants(grants->error, field));
}

/* A link that is being erased, or whose column is omitted, cannot wait for its replacement.  Nor
 * can the sample that a complete version removes. */
static bool must_go(const struct node_merge_grants *grants, const struct node_field *field)
{
	bool is_sample = field->subkey != NULL && strcmp(field->subkey, CATALOG_TERMS_SAMPLE) == 0;

	return grants->input->erases || (is_sample && grants->input->is_complete) ||
	       node_gate_resets(grants->input->gate, field);
}

struct node_merge_grants_verdict node_merge_grants_judge(struct node_merge_grants *grants,
							 const struct node_field *field)
{
	const struct node_merge_input *input = grants->input;
	struct node_merge_grants_verdict verdict = {0};
	const char *path;

	if (grants->links == NULL || !is_grant(grants, field))
		return verdict;
	path = node_fields_path(grants->fields, field);
	if (path == NULL)
		*grants->error = -ENOMEM;
	if (path == NULL || (grants->restraint == NODE_MERGE_GRANTS_EDITED &&
			     node_fields_selects(input->gate->take, path)))
		return verdict;
	verdict.path = path;
	verdict.drops_old_link =
		must_go(grants, field) && node_merge_links_has_new(field, LISTING, NULL);
	verdict.is_refused = !input->is_unseen && (grants->restraint == NODE_MERGE_GRANTS_REFUSED ||
						   node_fields_selects(input->keep, path));
	return verdict;
}

/* The removed field that a withheld one most probably replaces, or NULL.  A link that was refused
 * in an earlier run replaces only what it replaced then. */
static struct node_field *next_replaced(struct node_merge_grants *grants,
					const struct node_field *added)
{
	bool is_new = grants->restraint != NODE_MERGE_GRANTS_UNRESTRAINED && is_changed(added);
	struct node_field *best = NULL;
	unsigned best_score = 0;

	for (size_t i = 0; i < grants->fields->count; i++) {
		struct node_field *old = &grants->fields->items[i];
		unsigned score = !old->is_kept && !old->is_replaced && (is_new || old->was_replaced)
					 ? node_merge_links_likeness(old, added)
					 : 0;

		if (score > best_score && !must_go(grants, old)) {
			best_score = score;
			best = old;
		}
	}
	/* The old file would outlast its terms. */
	if (best != NULL && best->key == NULL && added->key == NULL &&
	    node_gate_compare(best->value[LISTING], added->value[RECORD]) == NODE_GATE_STRICTER)
		return NULL;
	return best;
}

bool node_merge_grants_find_replaced(struct node_merge_grants *grants)
{
	bool is_found = false;

	for (size_t i = 0; i < grants->fields->count; i++) {
		const struct node_field *added = &grants->fields->items[i];
		bool is_open = added->is_kept && added->value[LISTING] == NULL &&
			       node_merge_links_has_new(added, RECORD, NULL);
		struct node_field *old;

		while (is_open && (old = next_replaced(grants, added)) != NULL) {
			is_found = old->is_replaced = true;
			is_open = !node_merge_links_has_new(old, LISTING, NULL);
		}
	}
	return is_found;
}
