#include "tools/editor/home/draft_lists.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/date.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"

#define DRAFTS_PER_PAGE 25

enum group { WAITING, MINE, OTHERS, PUBLISHED, GROUPS };

static const struct {
	const char *name, *heading;
} groups[GROUPS] = {
	[WAITING] = {"waiting", NODE_WORDS("Waiting for approval")},
	[MINE] = {"mine", NODE_WORDS("Your drafts")},
	[OTHERS] = {"others", NODE_WORDS("Colleagues' drafts")},
	[PUBLISHED] = {"published", NODE_WORDS("Recently published")},
};

struct drafts {
	struct editor_draft *items;
	size_t count;
};

static enum group group_of(const struct editor_draft *draft, const char *user)
{
	switch (draft->state) {
	case EDITOR_DRAFT_PUBLISHED: return PUBLISHED;
	case EDITOR_DRAFT_SUBMITTED:
	case EDITOR_DRAFT_PUBLISHING:
	case EDITOR_DRAFT_FAILED: return WAITING;
	default:
		if (draft->kind == EDITOR_DRAFT_TRANSLATION) /* it has no author to submit it */
			return WAITING;
		return editor_draft_is_author(draft, user) || strcmp(draft->submitter, user) == 0
			       ? MINE
			       : OTHERS;
	}
}

static size_t count_group(const struct editor_request *request, const struct drafts *drafts,
			  enum group group)
{
	size_t count = 0;

	for (size_t i = 0; i < drafts->count; i++)
		count += group_of(&drafts->items[i], request->user.name) == group;
	return count;
}

static void add_draft(struct node_view *view, const struct editor_draft *draft)
{
	bool is_published = draft->state == EDITOR_DRAFT_PUBLISHED;
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(is_published ? draft->published_s : draft->changed_s, date);
	node_view_text(view, "id", draft->id);
	node_view_text(view, "title", draft->title);
	node_view_text(view, "kind", editor_draft_kind_name(draft->kind));
	node_view_text(view, "state", editor_draft_state_name(draft->state));
	node_view_text(view, "person",
		       is_published                  ? draft->approver
		       : draft->submitter[0] != '\0' ? draft->submitter
						     : draft->creator);
	node_view_time(view, "ago", NODE_VIEW_AGO, date);
	if (draft->state == EDITOR_DRAFT_RETURNED) {
		node_view_text(view, "commenter", draft->commenter);
		node_view_text(view, "comment", draft->comment);
	}
}

static void add_group(struct editor_request *request, const char *key, const struct drafts *drafts,
		      enum group group, struct editor_paging shown)
{
	struct node_view *view = node_view_map(request->view, key);
	struct node_view *list = node_view_list(view, "drafts");
	size_t number = 0;

	for (size_t i = 0; i < drafts->count; i++) {
		if (group_of(&drafts->items[i], request->user.name) != group)
			continue;
		if (number >= shown.first && number < shown.end)
			add_draft(node_view_map(list, NULL), &drafts->items[i]);
		number++;
	}
	node_view_text(view, "show", groups[group].name);
	node_view_text(view, "heading", editor_request_words(request, groups[group].heading));
	node_view_number(view, "count", (int64_t)number);
	node_view_flag(view, "more", number > shown.end);
}

static int list_drafts(struct editor_request *request, struct drafts *ret_drafts)
{
	if (request->editor->hosted[0] != '\0')
		editor_browser_expire(request->editor->drafts);
	return editor_drafts_list(request->editor->drafts, EDITOR_DRAFTS_ALL, &ret_drafts->items,
				  &ret_drafts->count, &request->error);
}

int editor_draft_lists_add(struct editor_request *request, size_t count_max)
{
	struct drafts drafts = {0};
	int r = list_drafts(request, &drafts);

	for (enum group group = WAITING; r == 0 && group < PUBLISHED; group++)
		if (count_group(request, &drafts, group) > 0)
			add_group(request, groups[group].name, &drafts, group,
				  (struct editor_paging){0, count_max});
	editor_drafts_list_free(drafts.items, drafts.count);
	return r;
}

int editor_draft_lists_show(struct editor_request *request)
{
	const char *name = editor_request_query(request, "show");
	struct drafts drafts = {0};
	enum group group = WAITING;
	int r;

	while (name[0] != '\0' && group < GROUPS && strcmp(groups[group].name, name) != 0)
		group++;
	r = group < GROUPS ? list_drafts(request, &drafts) : -ENOENT;
	if (r != 0)
		return r;
	add_group(
		request, "group", &drafts, group,
		editor_paging_add(request, count_group(request, &drafts, group), DRAFTS_PER_PAGE));
	editor_drafts_list_free(drafts.items, drafts.count);
	return editor_response_page(request, "draft-list", groups[group].heading);
}
