#include "node/http/page/federation/federation.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/http/page/amendment.h"
#include "node/http/page/search/front.h"
#include "node/http/page/federation/growth.h"
#include "node/http/page/join.h"
#include "node/http/page/order.h"
#include "node/motion/description.h"

#define UNFOLDED_MAX 3 /* changes of a motion */

/* --- the charter -------------------------------------------------------------------------- */

static void add_council(struct node_page *page)
{
	const struct catalog_council *council = catalog_charter_council(page->reader.charter);
	struct node_view *view = node_view_map(page->view, "council");
	struct node_view *seats = node_view_list(view, "seats");

	node_view_number(view, "needed", council->threshold);
	node_view_number(view, "count", (int64_t)council->count);
	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(page->reader.charter, &council->keys[i]);

		node_page_member(page, node_view_map(seats, NULL), "member",
				 member != NULL ? member->name : "");
	}
	node_order_by_name(page, seats, "member.title");
}

/* --- motions ------------------------------------------------------------------------------ */

static void add_motion(struct node_page *page, struct node_view *view,
		       const struct catalog_value *motion)
{
	const struct catalog_charter *charter = page->reader.charter;
	const struct catalog_value *voters = catalog_value_get(motion, "voters");
	struct node_view *list = node_view_list(view, "voters");
	int64_t changes = (int64_t)catalog_value_count(catalog_value_get(motion, "changes")) +
			  catalog_value_get_int(motion, "more", 0);

	node_view_count(view, "folded",
			changes > UNFOLDED_MAX && changes <= NODE_DESCRIPTION_BRIEF ? changes : 0);
	node_view_print(view, "id", "%.16s", catalog_value_get_text(motion, "id"));
	node_view_text(view, "member", catalog_value_get_text(motion, "title"));
	node_view_time(view, "date", NODE_VIEW_DATE, catalog_value_get_text(motion, "expires"));
	node_view_copy(view, motion, "signed needed");
	node_amendment_add(page, view, motion, NODE_AMENDMENT_PUBLIC);
	for (size_t i = 0; i < catalog_value_count(voters); i++) {
		const char *name = catalog_value_text(catalog_value_at(voters, i, NULL));

		if (catalog_charter_member_named(charter, name) != NULL)
			node_page_member(page, node_view_map(list, NULL), "voter", name);
		else
			node_view_text(node_view_map(list, NULL), "stranger", name);
	}
	node_order_by_name(page, list, "voter.title");
}

static void add_motions(struct node_page *page, const struct catalog_value *motions)
{
	struct node_view *list = node_view_list(page->view, "motions");

	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL);

		if (strcmp(catalog_value_get_text(motion, "state"), "open") == 0)
			add_motion(page, node_view_map(list, NULL), motion);
	}
}

void node_federation_write(struct node_page *page, const struct catalog_value *status,
			   const struct catalog_value *motions, const struct catalog_value *growth)
{
	struct catalog_value *profile = catalog_map_new();

	node_front_add_figures(page, status);
	node_join_add_forms(page);
	add_council(page);
	node_description_add_profile(&profile, catalog_charter_profile(page->reader.charter));
	node_amendment_add_rules(node_view_map(page->view, "rules"), profile);
	node_growth_add(page, growth);
	add_motions(page, catalog_value_get(motions, "motions"));
	node_amendment_add_history(page);
	if (profile == NULL)
		node_view_fail(page->view);
	catalog_value_free(profile);
	node_page_render(page, "federation",
			 node_words_text(page->words, NODE_WORDS("About the federation")));
}
