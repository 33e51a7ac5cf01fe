#include "node/item/outcome.h"

#include <stdio.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

static const char *const verdicts[] = {"",       "new",      "changed", "unchanged", "withdraws",
				       "erases", "left-out", "held",    "rejected",  "taken"};
static const char *const states[] = {"absent", "listed", "withdrawn", "erased"};

void node_outcome_add_problem(const struct catalog_problem *problem, struct catalog_value **map)
{
	catalog_map_text(map, "path", problem->path);
	catalog_map_text(map, "found", problem->found);
	catalog_map_text(map, "expected", problem->expected);
}

static void add_flag(struct catalog_value **form, const char *key, bool is_set)
{
	if (is_set)
		catalog_map_bool(form, key, true);
}

static void add_entry(struct catalog_value **form, const char *key, int64_t entry)
{
	if (entry != NODE_ENTRY_NONE)
		catalog_map_count(form, key, (uint64_t)entry);
}

static void add_copy(struct catalog_value **form, const char *key,
		     const struct catalog_value *value)
{
	if (value != NULL)
		catalog_map_value(form, key, catalog_value_clone(value));
}

void node_outcome_encode(const struct node_outcome *outcome, struct catalog_value **form)
{
	catalog_map_text(form, "outcome", verdicts[outcome->verdict]);
	add_flag(form, "stale", outcome->is_stale);
	catalog_map_text(form, "id", outcome->id);
	catalog_map_text(form, "state", states[outcome->state]);
	add_entry(form, "entry", outcome->entry);
	add_entry(form, "prev", outcome->prev);
	add_flag(form, "lost", outcome->is_lost);
	add_copy(form, "listing", outcome->listing);
	add_copy(form, "restricted", outcome->restricted);
	add_flag(form, "unlinked", outcome->is_unlinked);
	if (node_outcome_has_problem(outcome)) {
		struct catalog_value *problem = catalog_map_new();

		node_outcome_add_problem(&outcome->problem, &problem);
		catalog_map_value(form, "problem", problem);
	}
	add_copy(form, "hold", outcome->hold);
	add_copy(form, "conflicts", outcome->conflicts);
	add_copy(form, "differences", outcome->differences);
	add_copy(form, "reset", outcome->reset);
	catalog_map_optional(form, "base", outcome->base);
	catalog_map_optional(form, "source", outcome->source[0] != '\0' ? outcome->source : NULL);
	add_flag(form, "had_source", outcome->had_source);
	node_reason_add(form, "waiting", outcome->waited);
	add_entry(form, "before_erasure", outcome->before_erasure);
	add_flag(form, "older", outcome->has_older);
	add_copy(form, "old", outcome->old);
}

/* The position of a map's text in a list of names; 0 if it is not there. */
static uint8_t find(const struct catalog_value *map, const char *key, const char *const *names,
		    uint8_t count)
{
	const char *name = catalog_value_get_text(map, key);

	while (--count > 0 && strcmp(names[count], name) != 0)
		continue;
	return count;
}

void node_outcome_decode(const struct catalog_value *form, struct node_outcome *ret_outcome)
{
	const struct catalog_value *given = catalog_value_get(form, "problem");
	struct catalog_problem *problem = &ret_outcome->problem;

	*ret_outcome = (struct node_outcome){
		.verdict = find(form, "outcome", verdicts, COUNT(verdicts)),
		.is_stale = catalog_value_get_bool(form, "stale"),
		.id = catalog_value_get_text(form, "id"),
		.state = find(form, "state", states, COUNT(states)),
		.entry = catalog_value_get_int(form, "entry", NODE_ENTRY_NONE),
		.prev = catalog_value_get_int(form, "prev", NODE_ENTRY_NONE),
		.is_lost = catalog_value_get_bool(form, "lost"),
		.listing = catalog_value_get(form, "listing"),
		.restricted = catalog_value_get(form, "restricted"),
		.is_unlinked = catalog_value_get_bool(form, "unlinked"),
		.hold = catalog_value_get(form, "hold"),
		.conflicts = catalog_value_get(form, "conflicts"),
		.differences = catalog_value_get(form, "differences"),
		.reset = catalog_value_get(form, "reset"),
		.base = catalog_value_find_text(form, "base"),
		.source = catalog_value_get_text(form, "source"),
		.had_source = catalog_value_get_bool(form, "had_source"),
		.waited = node_reason_in(form, "waiting"),
		.before_erasure = catalog_value_get_int(form, "before_erasure", NODE_ENTRY_NONE),
		.has_older = catalog_value_get_bool(form, "older"),
		.old = catalog_value_get(form, "old")};
	if (given == NULL)
		return;
	/* The node had the same room for them. */
	(void)snprintf(problem->path, sizeof problem->path, "%s",
		       catalog_value_get_text(given, "path"));
	(void)snprintf(problem->found, sizeof problem->found, "%s",
		       catalog_value_get_text(given, "found"));
	(void)snprintf(problem->expected, sizeof problem->expected, "%s",
		       catalog_value_get_text(given, "expected"));
}
