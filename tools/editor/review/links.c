#include "tools/editor/review/links.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/format/input_counts.h"
#include "catalog/vocabulary/licence.h"
#include "node/source/closed_links.h"
#include "tools/editor/draft/plan_file.h"

#define EXAMPLES_MAX 3

/* Repeat the node's verdict on an item, to show it.  Returns the link that the question is about,
 * or NULL. */
static const char *find_link(int *error, const struct node_closed_links *input,
			     const struct editor_item *item, const struct catalog_value *record,
			     uint64_t *held_files)
{
	bool has_source = input->settings != NULL;
	struct node_closed_links_item asked = {.id = item->id,
					       .record = record,
					       .answer = node_closed_links_answer(input->settings),
					       .only_asks = true};
	struct node_closed_links_verdict verdict = node_closed_links_judge(error, input, &asked);
	struct catalog_value *listing = NULL;

	if (verdict.first == NULL)
		return NULL;
	/* Without an answer, the links that are public already are in a source's new listing too.
	 */
	*error = editor_item_decode(
		has_source || item->outcome == EDITOR_OUTCOME_UNCHANGED ? item->listing : item->old,
		&listing);
	asked.listing = listing;
	asked.only_asks = false;
	verdict = node_closed_links_judge(error, input, &asked);
	if (has_source && verdict.unlinked != NULL)
		*held_files += catalog_input_counts_files(record) -
			       catalog_input_counts_files(verdict.unlinked);
	catalog_value_free(verdict.unlinked);
	catalog_value_free(listing);
	return has_source ? verdict.first : verdict.first_unanswered;
}

/* The same for any item.  The link is borrowed from *ret_record, which the caller frees. */
static const char *examine(int *error, const struct node_closed_links *input,
			   const struct editor_item *item, struct catalog_value **ret_record,
			   uint64_t *held_files)
{
	struct catalog_span bytes = item->record.len > 0 ? item->record : item->listing;

	if (item->outcome > EDITOR_OUTCOME_UNCHANGED || item->hidden != 0 || bytes.len == 0 ||
	    (input->settings == NULL && !editor_item_is_edit(item)) ||
	    memmem(bytes.bytes, bytes.len, "://", strlen("://")) == NULL)
		return NULL;
	*error = editor_item_decode(bytes, ret_record);
	return *error == 0 ? find_link(error, input, item, *ret_record, held_files) : NULL;
}

int editor_review_links_count(const struct editor_plan *plan, uint64_t *ret_count,
			      char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	const struct catalog_value *source = editor_plan_summary(plan)->source;
	struct catalog_licence_memory *memory = calloc(1, sizeof *memory); /* it is only a cache */
	const struct node_closed_links input =
		node_closed_links_open(source, node_closed_links_has_portal(source), memory);
	bool is_open = node_closed_links_answer(source)[0] == '\0';
	struct editor_item item;
	int r = 0;

	*ret_count = 0;
	for (size_t cursor = 0; r == 0 && is_open && editor_plan_next(plan, &cursor, &item) == 0;) {
		struct catalog_value *record = NULL;

		if (examine(&r, &input, &item, &record, &(uint64_t){0}) != NULL &&
		    ++*ret_count == 1)
			(void)snprintf(ret_id, CATALOG_ID_BYTES_MAX + 1, "%s",
				       item.id); /* it fits */
		catalog_value_free(record);
	}
	free(memory);
	return r;
}

int editor_review_links_add(const struct editor_review *review, uint64_t *ret_held_files,
			    bool *ret_asks)
{
	const struct catalog_value *source = review->plan != NULL ? review->summary->source : NULL;
	const char *answer = node_closed_links_answer(source);
	struct catalog_licence_memory *memory = calloc(1, sizeof *memory); /* it is only a cache */
	const struct node_closed_links input =
		node_closed_links_open(source, node_closed_links_has_portal(source), memory);
	struct node_view *view = NULL, *examples = NULL;
	struct editor_item item;
	int64_t count = 0;
	int r = 0;

	*ret_held_files = 0;
	for (size_t cursor = 0; r == 0 && review->plan != NULL &&
				editor_plan_next(review->plan, &cursor, &item) == 0;) {
		struct catalog_value *record = NULL;
		bool waits = (item.flags & EDITOR_ITEM_UNDECIDED) != 0 &&
			     item.outcome == EDITOR_OUTCOME_LEFT_OUT;
		const char *link;

		if (waits) { /* ask about its links now, so that one round of answers is enough */
			item.outcome = EDITOR_OUTCOME_NEW;
			item.hidden = 0;
		}
		link = examine(&r, &input, &item, &record, waits ? &(uint64_t){0} : ret_held_files);
		if (link != NULL && source == NULL)
			answer = (item.flags & EDITOR_ITEM_SHOWS_LINKS) != 0 ? "yes" : "no";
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
	free(memory);
	node_view_count(view, "total", count);
	node_view_flag(view, "has_more", count > EXAMPLES_MAX);
	node_view_flag(view, "is_edit", source == NULL);
	node_view_text(view, "answer", answer);
	*ret_asks = source != NULL && count > 0 && answer[0] == '\0';
	return r;
}
