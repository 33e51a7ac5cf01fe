#include "tools/editor/review/links.h"

#include <string.h>

#include "catalog/format/input_counts.h"
#include "node/source/closed_links.h"
#include "tools/editor/draft/plan_file.h"

#define EXAMPLES_MAX 3

static unsigned count_held(int *error, const struct catalog_value *source,
			   const struct catalog_value *record, const struct editor_item *item)
{
	struct catalog_value *listing = NULL, *unlinked;
	unsigned count = 0;

	/* Without an answer, the links that are public already are in the new listing too. */
	*error = item->listing.len > 0 ? editor_item_decode(item->listing, &listing) : 0;
	unlinked = node_closed_links_withhold(error, source, record, listing);
	if (unlinked != NULL)
		count = catalog_input_counts_files(record) - catalog_input_counts_files(unlinked);
	catalog_value_free(unlinked);
	catalog_value_free(listing);
	return count;
}

/* The first link of an edit that needs an answer.  Sets *answer if the item has such a link. */
static const char *ask_edit(int *error, const struct editor_item *item,
			    const struct catalog_value *edited, const char **answer)
{
	struct catalog_value *old = NULL;
	const char *link;

	*error = editor_item_decode(
		item->outcome == EDITOR_OUTCOME_UNCHANGED ? item->listing : item->old, &old);
	link = node_closed_links_first_edited(error, item->id, edited, old);
	if (link != NULL)
		*answer = item->record.len > 0 ? "no" : "yes";
	catalog_value_free(old);
	return link;
}

int editor_review_links_add(const struct editor_review *review, uint64_t *ret_held_files)
{
	const struct catalog_value *source = review->plan != NULL ? review->summary->source : NULL;
	const char *answer = node_closed_links_answer(source);
	struct node_view *view = NULL, *examples = NULL;
	struct editor_item item;
	int64_t count = 0;
	int r = 0;

	*ret_held_files = 0;
	for (size_t cursor = 0; r == 0 && review->plan != NULL &&
				editor_plan_next(review->plan, &cursor, &item) == 0;) {
		struct catalog_span bytes = item.record.len > 0 ? item.record : item.listing;
		struct catalog_value *record = NULL;
		const char *link;

		if (item.outcome > EDITOR_OUTCOME_UNCHANGED || item.hidden != 0 || bytes.len == 0 ||
		    memmem(bytes.bytes, bytes.len, "://", strlen("://")) == NULL)
			continue;
		r = editor_item_decode(bytes, &record);
		link = r == 0 && editor_item_is_edit(&item)
			       ? ask_edit(&r, &item, record, &answer)
			       : node_closed_links_first(source, record);
		if (link != NULL && source != NULL)
			*ret_held_files += count_held(&r, source, record, &item);
		if (link != NULL && count == 0) {
			view = node_view_map(review->request->view, "closed_links");
			examples = node_view_list(view, "examples");
		}
		if (link != NULL && count++ < EXAMPLES_MAX) {
			struct node_view *example = node_view_map(examples, NULL);

			node_view_text(example, "title", item.title);
			editor_review_add_excerpt(example, "link", link);
		}
		catalog_value_free(record);
	}
	node_view_count(view, "total", count);
	node_view_flag(view, "has_more", count > EXAMPLES_MAX);
	node_view_flag(view, "is_edit", source == NULL);
	node_view_text(view, "answer", answer);
	return r;
}
