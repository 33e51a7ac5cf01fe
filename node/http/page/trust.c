#include "node/http/page/trust.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/answer/trust.h"

void node_trust_add_warnings(struct node_view *view, const struct catalog_value *status)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	const struct catalog_value *numbers =
		catalog_value_get(catalog_value_get(status, "federation"), "conflicts");
	struct node_view *conflicts = node_view_list(view, "conflicts");
	struct node_view *forks = node_view_list(view, "forks");

	for (size_t i = 0; i < catalog_value_count(numbers); i++) {
		int64_t number = catalog_value_int(catalog_value_at(numbers, i, NULL));
		struct node_view *conflict = node_view_map(conflicts, NULL);

		node_view_number(conflict, "number", number);
		node_view_print(conflict, "id", "%" PRId64, number);
	}
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		struct node_view *fork;

		if (catalog_value_type(catalog_value_get(member, "fork")) != CATALOG_VALUE_MAP)
			continue;
		fork = node_view_map(forks, NULL);
		node_view_copy(fork, member, "name");
		node_view_text(fork, "member", catalog_value_get_text(member, "title"));
	}
	node_view_flag(view, "hiding", catalog_value_get_bool(status, "hiding"));
	/* Without fedcatd there is nobody who could be linked, and no page either. */
	node_view_flag(view, "cut_off",
		       catalog_value_type(catalog_value_get(status, "work")) == CATALOG_VALUE_MAP &&
			       node_trust_count_with_node(status) > 1 &&
			       catalog_value_count(catalog_value_get(status, "peers")) == 0);
}

static const char *state_of(const struct catalog_value *member)
{
	static const char *const states[] = {"forked", "broken", "empty", "partial"};
	const char *standing = catalog_value_get_text(member, "standing");

	if (strcmp(standing, "suspended") == 0 || strcmp(standing, "expelled") == 0)
		return standing;
	for (size_t i = 0; i < sizeof states / sizeof states[0]; i++)
		if (strcmp(catalog_value_get_text(member, "state"), states[i]) == 0)
			return states[i];
	if (!catalog_value_get_bool(member, "old"))
		return "current";
	return node_trust_is_hosted(member) ? "overdue" : "silent";
}

void node_trust_add_state(struct node_view *view, const struct catalog_value *member)
{
	node_view_text(view, "state", state_of(member));
	node_view_number(view, "held", catalog_value_get_int(member, "entries", 0));
	node_view_number(view, "all", catalog_value_get_int(member, "target", 0));
	node_view_time(view, "date", NODE_VIEW_DATE, catalog_value_get_text(member, "current"));
}
