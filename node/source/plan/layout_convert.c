/* node/source/plan/layout_convert.c - converts the layouts that earlier releases saved.
 *
 * Those releases kept a source's reading rules in its layout: a `version` up to 3, and the switches
 * states_language, states_open and states_fees.  The current rules read more from the same layout,
 * so the conversion takes back each choice that would now publish more than its author saw.
 *
 * For example, {"columns": {"price": "fee", "cost": "fee"}} without states_fees gave only the first
 * fee of a row.  It would now give "Price: 9; Cost: 4", so "cost" becomes an omitted column.
 *
 * Up to version 4, an empty cell to the left of the title could take the publisher or theme above
 * it. A layout with such a column gets `filled_down`, so that its listings lose nothing unasked.
 *
 * Stores, backups and drafts have such layouts, so settings are converted whenever they are loaded
 * or received.  Converting twice changes nothing.
 */
#include "node/source/plan/plan_state.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "node/source/plan/on_request.h"
#include "node/source/plan/sale.h"

#define WHOLE_CELLS_VERSION 3 /* its listings were read as they are today */
#define SWITCHLESS_VERSION  4

static bool take_switch(struct node_layout *layout, const char *name)
{
	bool was_set = catalog_value_get_bool(layout->settings, name);

	catalog_value_free(catalog_value_take(layout->settings, name));
	return was_set;
}

/* A column without a position was mapped after the others. */
static void omit_further_fees(struct node_planner *p)
{
	const struct node_layout_column *first = NULL;

	NODE_PLAN_EACH (p, column)
		if (strcmp(column->target, "fee") == 0 &&
		    (first == NULL || (uint64_t)column->position < (uint64_t)first->position))
			first = column;
	NODE_PLAN_EACH (p, column)
		if (strcmp(column->target, "fee") == 0 && column != first)
			column->target = "omit";
}

/* The default "on request" used to override the meaning "open". */
static void forget_open_meanings(struct node_layout_column *column)
{
	for (struct node_layout_value **link = &column->values; *link != NULL;)
		if (node_plan_is((*link)->terms, "access", "open"))
			*link = (*link)->next;
		else
			link = &(*link)->next;
}

/* A column without a position may be anywhere. */
static bool may_fill_down(const struct node_planner *p)
{
	int64_t title = INT64_MAX;

	NODE_PLAN_EACH (p, column)
		if (strncmp(column->target, "title", strlen("title")) == 0 &&
		    column->position >= 0 && column->position < title)
			title = column->position;
	NODE_PLAN_EACH (p, column)
		if (column->position < title &&
		    (strncmp(column->target, "theme", strlen("theme")) == 0 ||
		     strncmp(column->target, "publisher.name", strlen("publisher.name")) == 0))
			return true;
	return false;
}

static void convert_switches(struct node_planner *p, bool is_on_request)
{
	struct node_layout *layout = &p->layout;
	bool is_old = catalog_value_get_count(layout->settings, "version") < WHOLE_CELLS_VERSION;
	bool overrode_open = !take_switch(layout, "states_open") && is_on_request;

	(void)take_switch(layout, "states_language"); /* the current rules imply it */
	if (!take_switch(layout, "states_fees"))
		omit_further_fees(p);
	NODE_PLAN_EACH (p, column) {
		if (overrode_open)
			forget_open_meanings(column);
		if (is_old)
			node_sale_ask_again(p, column);
	}
	if (is_old)
		catalog_map_put(&layout->error, layout->settings, "old_rules",
				catalog_value_new_bool(true));
}

static void convert(struct node_planner *p, bool is_on_request)
{
	struct node_layout *layout = &p->layout;

	if (catalog_value_get_count(layout->settings, "version") < SWITCHLESS_VERSION)
		convert_switches(p, is_on_request);
	if (may_fill_down(p))
		catalog_map_put(&layout->error, layout->settings, "filled_down",
				catalog_value_new_bool(true));
	catalog_map_put(&layout->error, layout->settings, "version",
			catalog_value_new_int(NODE_LAYOUT_VERSION));
}

int node_layout_convert(struct catalog_value *settings)
{
	const struct node_plan_input input = {.stored = catalog_value_get(settings, "layout")};
	struct node_planner p = {.in = &input};
	struct catalog_value *converted;

	if (!node_layout_is_closed(input.stored) || node_plan_is(settings, "kind", "prefix") ||
	    catalog_value_get_count(input.stored, "version") >= NODE_LAYOUT_VERSION)
		return 0;
	node_layout_codec_decode(input.stored, &p.layout);
	if (p.layout.error == 0)
		convert(&p, node_on_request_is_default(settings));
	converted = node_layout_codec_encode(&p.layout);
	node_layout_close(&p.layout);
	return converted == NULL || catalog_value_set(settings, "layout", converted) != 0
		       ? -ENOMEM
		       : node_on_request_mark_layout(settings);
}
