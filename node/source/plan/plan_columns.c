/* node/source/plan/plan_columns.c - follows columns that are new, renamed, empty or gone.
 *
 * If a missing column were read as empty, one renamed heading would strip a property from every
 * listing, or publish every private row.  So the reading stops, and the planner works out how much
 * of the file is still safe to use.
 *
 * Suppose "Rights" is missing and "Usage" is new.  suggest() proposes that one replaces the other,
 * because of the new heading's meaning or its place.  renamed.c tests that against the published
 * cells.  If they confirm it, or a person maps the column, replace() gives "Usage" the target, role
 * and meanings of "Rights", and the run is an ordinary one.  Otherwise a run without a review has
 * the following result (note_waiting()), and a review waits for the person:
 *
 *   the missing column             until its `column` question is answered
 *   has the ids or the titles      nothing is published
 *   gives access or terms          listings keep these values, and new rows wait
 *   decides                        its cells count as empty, so its rows wait
 *   gives another property, and    listings keep these values, and other changes apply
 *     some heading is new
 *
 * Any other missing column stops nothing, and its values leave the listings.
 *
 * A person may answer that the column has gone for good.  That still lifts no restriction.  The
 * terms that it gave become `lost`: listings keep them, and new rows wait until another column or a
 * default gives them (note_lost()).  The rows that it marked as private stay out until each is
 * released (NODE_LAYOUT_GONE).  Mapping a column to "omit" is different: that is a statement, and
 * removes its terms (gate.c).
 */
#include "node/source/plan/plan_state.h"

#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "catalog/vocabulary/access.h"

/* Add a text to a list in the settings, or remove it.  A list without items is dropped. */
static void set_listed(struct node_planner *p, const char *name, const char *text, bool is_listed)
{
	struct catalog_value *old = catalog_value_take(p->layout.settings, name);
	struct catalog_value *list = catalog_value_new_list();

	if (is_listed && !catalog_values_contain_text(old, text))
		catalog_map_push(&p->layout.error, list, catalog_value_new_string(text));
	for (size_t i = 0; i < catalog_value_count(old); i++) {
		const char *item = catalog_value_text(catalog_value_at(old, i, NULL));

		if (item != NULL && (is_listed || strcmp(item, text) != 0))
			catalog_map_push(&p->layout.error, list, catalog_value_new_string(item));
	}
	if (catalog_value_count(list) > 0)
		catalog_map_put(&p->layout.error, p->layout.settings, name, list);
	else
		catalog_value_free(list);
	catalog_value_free(old);
}

static const char *cut(struct node_planner *p, const char *text, const char *ends)
{
	return node_layout_copy(&p->layout, text, strcspn(text, ends));
}

static bool is_given(struct node_planner *p, const char *property)
{
	NODE_PLAN_EACH (p, column)
		if (strcmp(cut(p, column->target, "@"), property) == 0)
			return true;
	return false;
}

/* A column of terms that has gone leaves the layout, because omitting it would lift the
 * restrictions that it gave.  Its property is `lost` until another column gives it. */
static void note_lost(struct node_planner *p)
{
	const struct catalog_value *lost = catalog_value_get(p->in->stored, "lost");

	for (size_t i = 0; i < catalog_value_count(lost); i++) {
		const char *property = catalog_value_text(catalog_value_at(lost, i, NULL));

		if (property != NULL && is_given(p, property))
			set_listed(p, "lost", property, false);
	}
	NODE_PLAN_EACH (p, column) {
		const struct node_layout_column *old = node_layout_column(&p->stored, column->key);
		const char *dot = strchr(old->target, '.'), *property;

		if (!catalog_reader_target_gives_terms(old->target) ||
		    !node_plan_is_omitted(column) || column->answer == NULL ||
		    (strcmp(column->answer, "gone") != 0 &&
		     (!p->in->is_reviewed || p->in->description == NULL ||
		      node_layout_describes(p->in->description, column->key))))
			continue;
		column->target = "";
		property = cut(p, dot != NULL ? dot + 1 : old->target, "@");
		if (!old->is[NODE_LAYOUT_EMPTY] && !is_given(p, property) &&
		    catalog_one_of_words(property, "license rights accessRights"))
			set_listed(p, "lost", property, true);
	}
}

/* How a column restricts: its target if that gives terms, "rows", or "". */
static const char *power_of(const struct node_layout_column *column)
{
	if (catalog_reader_target_gives_terms(column->target))
		return column->target;
	return node_plan_decides(column) ? "rows" : "";
}

void node_plan_columns_follow_answers(struct node_planner *p)
{
	catalog_value_free(catalog_value_take(p->layout.settings, "waiting"));
	note_lost(p);
	NODE_PLAN_EACH (p, column) {
		const char *power = power_of(node_layout_column(&p->stored, column->key));
		bool is_retired = power[0] != '\0' && power_of(column)[0] == '\0';

		column->is[NODE_LAYOUT_MISSING] &= p->in->read == NULL && column->answer == NULL;
		if (!is_retired || p->in->is_reviewed || p->is_first)
			continue;
		NODE_PLAN_EACH (p, other)
			is_retired &=
				strcmp(power_of(other), power) != 0 ||
				power_of(node_layout_column(&p->stored, other->key))[0] != '\0';
		column->is[NODE_LAYOUT_RETIRED] |= is_retired;
	}
}

/* A column that is given the target of a missing one takes over its role and meanings. */
static void replace(struct node_planner *p, struct node_layout_column *column)
{
	const char *before = node_layout_column(&p->stored, column->key)->target;

	if (strcmp(before, column->target) == 0 || node_plan_is_omitted(column) ||
	    node_plan_is_unlisted(column) ||
	    (before[0] != '\0' && strcmp(column->target, "extra") == 0))
		return;
	/* Its waiting values get no proposals, also in a later plan that lacks the old column. */
	for (const struct node_layout_column *old = p->stored.columns; old != NULL; old = old->next)
		if (old->role != NODE_LAYOUT_PLAIN && strcmp(old->target, column->target) == 0 &&
		    !node_layout_describes(p->in->description, old->key))
			node_layout_column(&p->stored, column->key)->role = old->role;
	NODE_PLAN_EACH (p, old) {
		struct node_layout_value *values = old->values;
		enum node_layout_role role = old->role;

		if (old->described != NULL || old->answer != NULL ||
		    strcmp(old->target, column->target) != 0)
			continue;
		/* Its heading may be personal data.  It stays only for the rows that it withheld.
		 */
		if (!node_plan_decides(old) && !old->is[NODE_LAYOUT_ADDED]) {
			old->heading = "";
			old->position = -1;
			memset(old->is, 0, sizeof old->is);
		}
		column->asks = old->asks;
		node_layout_set_role(&p->layout, old, NODE_LAYOUT_PLAIN);
		node_layout_set_target(&p->layout, old, "");
		if (!node_plan_decides(column) && (role != NODE_LAYOUT_PLAIN || values != NULL)) {
			node_layout_set_role(&p->layout, column, role);
			column->values = values;
		}
		return;
	}
}

/* The meaning that a described value had in the column `old`, if it can pass to this one.  "Yes"
 * below "Confidential" does not mean what it meant below "Publish". */
static struct node_layout_value former_meaning(struct node_planner *p,
					       const struct node_layout_column *column,
					       const struct node_layout_column *old,
					       const struct catalog_value *described)
{
	const char *text = catalog_value_get_text(described, "value");
	struct node_layout_value value = *node_layout_value(&p->stored, old, text);
	size_t own = strlen(column->key), other = strlen(old->key);

	value.text = text;
	value.is_hash = false;
	if (catalog_access_is_yes_or_no(text) &&
	    strncmp(column->key, old->key, own < other ? own : other) != 0 &&
	    !node_plan_is(described, "verdict",
			  node_layout_restricts(&value) ? "private" : "public"))
		value.meaning = NODE_LAYOUT_UNANSWERED;
	return value;
}

/* Copy the meanings of old, if it has those of most rows. */
static void copy_meanings(struct node_planner *p, struct node_layout_column *column,
			  const struct node_layout_column *old)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	uint64_t rows[2] = {0, 0}; /* without and with a meaning */
	bool has_words = false;

	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *described = catalog_value_at(values, i, NULL);
		struct node_layout_value value = former_meaning(p, column, old, described);

		if (value.text[0] != '\0')
			rows[value.meaning != NODE_LAYOUT_UNANSWERED] +=
				catalog_value_get_count(described, "rows");
		has_words |= !catalog_access_is_yes_or_no(value.text);
	}
	if (rows[1] <= rows[0])
		return;
	if (column->role == NODE_LAYOUT_PLAIN)
		node_layout_set_role(&p->layout, column, NODE_LAYOUT_HOLDS);
	for (const struct node_layout_value *v = old->values; has_words && v != NULL; v = v->next)
		if (!v->is_hash && (v->text[0] == '\0' || !catalog_access_is_yes_or_no(v->text)))
			node_layout_set_value(&p->layout, column,
					      *v); /* a later file may have it */
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		struct node_layout_value value =
			former_meaning(p, column, old, catalog_value_at(values, i, NULL));

		if (value.meaning != NODE_LAYOUT_UNANSWERED)
			node_layout_set_value(&p->layout, column, value);
	}
}

void node_plan_columns_keep_meanings(struct node_planner *p, struct node_layout_column *column)
{
	const struct node_layout_column *own = node_layout_column(&p->stored, column->key);
	bool is_chosen = column->role != NODE_LAYOUT_PLAIN && !column->is_proposed;

	if (own->values != NULL || column->is_ignored ||
	    (!is_chosen &&
	     (!p->in->is_reviewed || !node_plan_is_unlisted(own) || node_plan_is_unlisted(column))))
		return;
	for (const struct node_layout_column *old = p->stored.columns; old != NULL; old = old->next)
		if (node_plan_is_omitted(old) &&
		    !node_layout_describes(p->in->description, old->key))
			copy_meanings(p, column, old);
}

/* Whether column i of the file is where old was: at its index if no column has moved, or else
 * between its neighbours. */
static bool has_place_of(struct node_planner *p, size_t i, const struct node_layout_column *old)
{
	int64_t at = old->position, last = -1;
	bool has_moved = false;

	for (size_t k = 0; k < p->file_count; k++)
		has_moved |= p->file[k]->position >= 0 && p->file[k]->position != (int64_t)k;
	NODE_PLAN_EACH (p, column)
		last = column->position > last ? column->position : last;
	if (at == (int64_t)i && !has_moved)
		return true;
	return at >= 0 && (i == 0 ? at == 0 : at > 0 && p->file[i - 1]->position == at - 1) &&
	       (i + 1 < p->file_count ? p->file[i + 1]->position == at + 1 : at == last);
}

/* Whether column i may be old under a new heading.  Its own heading does not rule out its place,
 * because a person may have overruled that before, unless it would lose its restrictions. */
static bool may_replace(struct node_planner *p, size_t i, const struct node_layout_column *old,
			bool by_place)
{
	const struct catalog_value *described = p->file[i]->described;
	const char *guess = catalog_value_get_text(described, "recognised");

	/* Of two similar headings, the private one may have taken the other's place. */
	if (!node_plan_is_unlisted(p->file[i]) || catalog_value_get_bool(described, "internal") ||
	    strchr(p->file[i]->key, '#') != NULL)
		return false;
	if (by_place)
		return has_place_of(p, i, old) && (!catalog_reader_target_gives_terms(guess) ||
						   catalog_reader_target_gives_terms(old->target));
	return old->role == NODE_LAYOUT_VISIBILITY ? catalog_value_get_bool(described, "withholds")
						   : strcmp(guess, cut(p, old->target, "@")) == 0;
}

/* Suggest a replacement for each missing column, first by meaning and then by place, and a target
 * for a new column of terms that no other column gives. */
static void suggest(struct node_planner *p)
{
	struct catalog_value *targets = catalog_value_new_map(), *olds = catalog_value_new_map();

	for (int by_place = 0; p->in->is_stopped && by_place < 2; by_place++)
		NODE_PLAN_EACH (p, old) {
			const char *role = node_layout_changes_missing(p, old);

			for (size_t i = 0;
			     role != NULL && strcmp(role, "hold") != 0 &&
			     !catalog_values_contain_text(olds, old->key) && i < p->file_count;
			     i++) {
				const char *key = p->file[i]->key;

				if (catalog_value_get(olds, key) != NULL ||
				    !may_replace(p, i, old, by_place))
					continue;
				catalog_map_named(&olds, key, catalog_value_new_string(old->key));
				catalog_map_named(
					&targets, key,
					catalog_value_new_string(old->role == NODE_LAYOUT_VISIBILITY
									 ? role
									 : old->target));
			}
		}
	for (size_t i = 0; !p->is_first && i < p->file_count; i++) {
		const struct node_layout_column *column = p->file[i];
		const char *guess = catalog_value_get_text(column->described, "recognised");

		if ((node_plan_is_unlisted(column) ||
		     (node_plan_is_omitted(column) && column->is[NODE_LAYOUT_EMPTY])) &&
		    node_plan_brings_terms(column) && !is_given(p, guess) &&
		    catalog_value_get(targets, column->key) == NULL)
			catalog_map_named(&targets, column->key, catalog_value_new_string(guess));
	}
	catalog_map_value(&p->plan, "replacements", targets);
	catalog_map_value(&p->plan, "replaced", olds);
}

const char *node_plan_columns_property(const char *target, char room[NODE_LAYOUT_KEY_BYTES])
{
	(void)snprintf(room, NODE_LAYOUT_KEY_BYTES, "%.*s", (int)strcspn(target, ".@"), target);
	if (catalog_one_of_words(room, "column fee personal_data sample"))
		return "extra";
	return strcmp(room, "purpose") == 0 ? "policy" : room;
}

/* Let the rest of a file be read without a missing column, unless it has the ids or titles. */
static void note_waiting(struct node_planner *p, struct node_layout_column *column)
{
	const char *role = p->in->is_stopped ? node_layout_changes_missing(p, column) : NULL;
	bool is_missing = role != NULL && !catalog_one_of_words(role, "identifier title");
	char room[NODE_LAYOUT_KEY_BYTES];

	column->is[NODE_LAYOUT_MISSING] = is_missing;
	if (is_missing && !node_plan_is_omitted(column))
		set_listed(p, "waiting", node_plan_columns_property(column->target, room), true);
	if (is_missing && strcmp(column->target, "fee") == 0) /* a fee is also a duty */
		set_listed(p, "waiting", "policy", true);
	if (is_missing ? catalog_reader_target_gives_terms(column->target)
		       : node_plan_is_unlisted(column) && node_plan_brings_terms(column))
		set_listed(p, "waiting", "terms", true);
}

/* Record a column to ask about when it gets a value.  An omitted one stays until it is answered.  A
 * published column that has gone is reported once, and then counts as empty. */
static void note_empty(struct node_planner *p, struct node_layout_column *column,
		       struct catalog_value *gone)
{
	const struct node_layout_column *old = node_layout_column(&p->stored, column->key);
	bool is_omitted = node_plan_is_omitted(column), is_empty = old->is[NODE_LAYOUT_EMPTY];

	if (column->answer != NULL || node_plan_is_unlisted(column))
		return;
	if (column->has_values) {
		is_empty &= is_omitted;
	} else if (column->described != NULL) {
		is_empty |= is_omitted || node_plan_is_unlisted(old);
	} else if (!is_empty && !is_omitted && !p->in->is_stopped &&
		   !catalog_reader_target_gives_terms(column->target) &&
		   !node_layout_describes(p->in->description, column->key)) {
		catalog_map_push(&p->layout.error, gone, catalog_value_new_string(column->key));
		is_empty = true;
	}
	column->is[NODE_LAYOUT_EMPTY] = is_empty;
}

void node_plan_columns_follow_file(struct node_planner *p)
{
	struct catalog_value *gone = catalog_value_new_list();
	bool lacks_column = false;

	catalog_value_free(catalog_value_take(p->layout.settings, "waiting"));
	for (size_t i = 0; !p->is_first && i < p->file_count; i++) {
		replace(p, p->file[i]);
		/* A later contract that lacks the classification must not publish it again. */
		if (node_plan_is_classified(p->file[i]) && !node_plan_is_unlisted(p->file[i]))
			p->file[i]->target = "omit";
	}
	note_lost(p);
	suggest(p);
	NODE_PLAN_EACH (p, column) {
		lacks_column |= p->in->is_stopped && node_layout_changes_missing(p, column) != NULL;
		column->is[NODE_LAYOUT_RETIRED] &= p->in->is_stopped;
		column->is[NODE_LAYOUT_GONE] =
			(column->is[NODE_LAYOUT_GONE] || column->heading[0] != '\0') &&
			!node_layout_describes(p->in->description, column->key);
		if (!p->in->is_reviewed && !p->is_first)
			note_waiting(p, column);
	}
	NODE_PLAN_EACH (p, column) {
		/* A reviewer sees a new column only once. */
		if (p->in->is_reviewed && !lacks_column && column->described != NULL &&
		    node_plan_is_unlisted(column))
			column->target = "omit";
		if (p->in->notes_empty)
			note_empty(p, column, gone);
	}
	catalog_map_value(&p->plan, "gone", gone);
}
