#include "node/source/plan/sale.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/vocabulary/sale.h"

#define UNKNOWN CATALOG_SALE_UNKNOWN
#define SELLING CATALOG_SALE_SELLING
#define ACTIVE  CATALOG_SALE_ACTIVE
#define CURRENT CATALOG_SALE_CURRENT
#define DORMANT CATALOG_SALE_DORMANT
#define UNSOLD  CATALOG_SALE_UNSOLD
#define STATES  CATALOG_SALE_STATES

static struct catalog_sale_heading read_heading(const struct node_layout_column *column)
{
	return catalog_sale_read_heading(catalog_value_get_text(column->described, "name"));
}

static bool has_prices(const struct node_planner *p)
{
	for (size_t i = 0; i < p->file_count; i++)
		if (strcmp(p->file[i]->target, "fee") == 0 ||
		    catalog_value_get_bool(p->file[i]->described, "may_be_price"))
			return true;
	return !p->is_first && node_layout_gives(p->in->stored, "fee");
}

static bool decides(const struct node_planner *p, const struct node_layout_column *column)
{
	const struct catalog_value *values = catalog_value_get(column->described, "values");
	const struct catalog_sale_heading heading = read_heading(column);
	size_t counts[STATES] = {0}, good, bad;

	if (node_plan_is(p->layout.settings, "rows", "column") ||
	    catalog_one_of_words(column->target, "title identifier description fee"))
		return false;
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		enum catalog_sale_state state =
			catalog_sale_read_cell(&heading, catalog_value_get_text(value, "value"));

		if (state == UNKNOWN && node_plan_is(value, "verdict", "private"))
			state = DORMANT;
		counts[state] += !node_plan_is(value, "value", "");
	}
	good = counts[SELLING] + counts[ACTIVE] + counts[CURRENT];
	bad = counts[UNSOLD] + (heading.is_of_product || has_prices(p) ? counts[DORMANT] : 0);
	if (catalog_reader_target_gives_terms(column->target))
		return counts[UNSOLD] > 0 && (heading.has_states || heading.yes != UNKNOWN);
	/* Under any other heading, such as "Sales" with amounts, most values must be known. */
	if (!heading.has_states && counts[UNKNOWN] > good + bad + (heading.is_of_product ? 1 : 0))
		return false;
	/* Such a column decides even if all is on sale today, so that a later state waits. */
	if (heading.is_of_product || heading.yes == UNSOLD ||
	    ((heading.is_bare || heading.yes == ACTIVE) && has_prices(p)))
		return good + bad > 0;
	if (heading.has_states || heading.yes != UNKNOWN)
		return counts[SELLING] + bad > 0;
	return good > 0 && counts[UNSOLD] > 0 && node_plan_is_omitted(column) &&
	       (counts[SELLING] > 0 || has_prices(p));
}

bool node_sale_decides(const struct node_planner *p, const struct node_layout_column *column)
{
	return node_plan_checks_rows(p) && decides(p, column);
}

void node_sale_ask_again(struct node_planner *p, struct node_layout_column *column)
{
	struct catalog_value *values = catalog_value_new_list(), *described = catalog_map_new();
	struct node_layout_column seen = *column;
	struct node_layout_value **link = &column->values;
	struct catalog_sale_heading heading;
	bool is_of_sale;

	/* There may be no file, so the stored values stand for its description. */
	for (const struct node_layout_value *one = column->values; one != NULL; one = one->next)
		if (!one->is_hash)
			catalog_map_push(
				&p->layout.error, values,
				catalog_map_of("value", catalog_value_new_string(one->text)));
	catalog_map_text(&described, "name", node_layout_heading(p->in->stored, column->key));
	catalog_map_value(&described, "values", values);
	if (described == NULL)
		p->layout.error = -ENOMEM;
	seen.described = described;
	heading = read_heading(&seen);
	is_of_sale = column->role != NODE_LAYOUT_PLAIN && decides(p, &seen);
	while (is_of_sale && *link != NULL) {
		enum catalog_sale_state state =
			(*link)->meaning == NODE_LAYOUT_ACCEPTED
				? catalog_sale_read_cell(&heading, (*link)->text)
				: UNKNOWN;

		if (state == UNSOLD ||
		    (!catalog_reader_target_gives_terms(column->target) && state != UNKNOWN &&
		     (state == DORMANT || catalog_sale_has_reservation((*link)->text))))
			*link = (*link)->next;
		else
			link = &(*link)->next;
	}
	catalog_value_free(described);
}

enum node_layout_meaning node_sale_meaning(const struct node_layout_column *column,
					   const struct catalog_value *value,
					   enum node_layout_meaning usual)
{
	const struct catalog_sale_heading heading = read_heading(column);
	enum catalog_sale_state state =
		catalog_sale_read_cell(&heading, catalog_value_get_text(value, "value"));

	if (usual == NODE_LAYOUT_PRIVATE || state == UNSOLD)
		return NODE_LAYOUT_PRIVATE;
	if (catalog_reader_target_gives_terms(column->target) ||
	    node_plan_is(value, "verdict", "public"))
		return usual;
	if (node_plan_is(value, "value", "")) /* beside "Yes", an empty cell may mean no */
		return heading.yes == SELLING || heading.yes == ACTIVE ? NODE_LAYOUT_UNANSWERED
								       : usual;
	return state == UNKNOWN || state == DORMANT ||
			       catalog_sale_has_reservation(catalog_value_get_text(value, "value"))
		       ? NODE_LAYOUT_UNANSWERED
		       : NODE_LAYOUT_ACCEPTED;
}
