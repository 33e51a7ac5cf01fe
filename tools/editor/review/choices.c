#include "tools/editor/review/choices.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "node/item/reason.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/review/rows.h"

#define TRIES_MAX 5
#define LICENCES  SIZE_MAX /* in place of a conflict: the licences that the source lacks */

struct chooser {
	struct editor_review *review;
	struct catalog_value *choices; /* for editor_builder_choose() */
	bool is_author;                /* false if the choices only confirm what stays */
	int error;
};

struct editor_choice editor_choices_read(const struct editor_request *request)
{
	struct editor_choice choice = {0};

	static_assert(sizeof choice.id == 201 && sizeof choice.list == 80, "the widths below");
	(void)sscanf(editor_request_field(request, "choice"), "%7s %79s %11s %11s %200[^\n]",
		     choice.verb, choice.list, choice.number, choice.part, choice.id);
	return choice;
}

/* Set one part of the choice for an id.  Takes value. */
static void set(struct chooser *chooser, const char *id, const char *key,
		struct catalog_value *value)
{
	const struct catalog_value *old = catalog_value_get(chooser->choices, id);
	struct catalog_value *choice =
		old != NULL ? catalog_value_clone(old) : catalog_value_new_map();

	catalog_map_value(&choice, key, value);
	catalog_map_put(&chooser->error, chooser->choices, id, choice);
}

static void choose_row(struct chooser *chooser, const struct editor_item *item, bool publishes)
{
	if (!editor_review_may_leave_out(chooser->review, item) ||
	    (publishes && !editor_item_is_left_out(item)))
		return;
	set(chooser, item->id, "publish", catalog_value_new_bool(publishes));
	chooser->is_author = true; /* the builder knows when leaving out makes no author */
}

/* Move the path of a conflict to the list "take" or "keep"; the other paths stay. */
static void choose_value(struct chooser *chooser, const struct editor_item *item, size_t part,
			 const char *side)
{
	static const char *const keys[] = {"take", "keep", "reset"};
	const struct catalog_value *paths =
		catalog_value_get(catalog_value_get(chooser->choices, item->id), "paths");
	struct catalog_value *conflicts = NULL, *saved = NULL, *result;
	const struct catalog_value *conflict, *path;

	if (part == LICENCES) {
		conflicts = catalog_map_of("path", catalog_value_new_string("/license"));
		conflicts = catalog_map_check(&chooser->error, conflicts);
	} else if (item->conflicts.len == 0 ||
		   catalog_value_decode(item->conflicts, &conflicts) != 0 ||
		   part >= catalog_value_count(conflicts)) {
		catalog_value_free(conflicts);
		return;
	}
	if (paths == NULL && item->paths.len > 0 && catalog_value_decode(item->paths, &saved) == 0)
		paths = saved;
	conflict = part == LICENCES ? conflicts : catalog_value_at(conflicts, part, NULL);
	path = catalog_value_get(conflict, "path");
	result = catalog_map_new();
	for (size_t k = 0; k < sizeof keys / sizeof *keys; k++) {
		const struct catalog_value *old = catalog_value_get(paths, keys[k]);
		struct catalog_value *list = catalog_value_new_list();

		for (size_t i = 0; i < catalog_value_count(old); i++)
			if (k == 2 || !catalog_value_equal(catalog_value_at(old, i, NULL), path))
				catalog_map_push(
					&chooser->error, list,
					catalog_value_clone(catalog_value_at(old, i, NULL)));
		if (strcmp(keys[k], side) == 0)
			catalog_map_push(&chooser->error, list, catalog_value_clone(path));
		if (catalog_value_count(list) > 0)
			catalog_map_value(&result, keys[k], list);
		else
			catalog_value_free(list);
	}
	if (result == NULL || (paths != NULL ? !catalog_value_equal(result, paths)
					     : catalog_value_count(result) > 0)) {
		/* Refusing is no change, unless it stops stricter terms or keeps a licence. */
		chooser->is_author |= strcmp(side, "keep") != 0 || part == LICENCES ||
				      catalog_value_get_bool(conflict, "applied");
		set(chooser, item->id, "paths", result);
	} else {
		catalog_value_free(result);
	}
	catalog_value_free(conflicts);
	catalog_value_free(saved);
}

static void choose_values(struct chooser *chooser, const struct editor_item *item, size_t part,
			  const char *side)
{
	struct catalog_value *conflicts = NULL;

	if (item->conflicts.len > 0 && chooser->error == 0)
		chooser->error = catalog_value_decode(item->conflicts, &conflicts);
	for (size_t i = 0; i < catalog_value_count(conflicts); i++)
		if (editor_review_asks_together(conflicts, part, i))
			choose_value(chooser, item, i, side);
	catalog_value_free(conflicts);
}

/* former is a missing listing that no other row continues, or NULL for a separate dataset. */
static void choose_former(struct chooser *chooser, const struct editor_item *item,
			  const char *former)
{
	bool is_renamed = (item->flags & EDITOR_ITEM_RENAMED) != 0;
	bool waits = editor_item_may_be_renamed(item);
	struct editor_item missing;

	if (former != NULL && is_renamed && strcmp(former, item->former_id) == 0)
		return;
	if (former != NULL &&
	    ((item->outcome != EDITOR_OUTCOME_NEW && !waits) ||
	     chooser->review->summary->source == NULL ||
	     editor_plan_find(chooser->review->plan, former, &missing) != 0 ||
	     !editor_item_is_missing(&missing) ||
	     catalog_value_get(catalog_value_get(chooser->choices, former), "continued") != NULL)) {
		chooser->error = -ESTALE;
		return;
	}
	if (former != NULL) {
		set(chooser, item->id, "former", catalog_value_new_string(former));
		set(chooser, former, "continued", catalog_value_new_bool(true));
	}
	set(chooser, item->id, "renamed", catalog_value_new_bool(former != NULL));
	chooser->is_author |= former != NULL || is_renamed || waits;
}

static void choose(struct chooser *chooser, const struct editor_choice *choice,
		   const struct editor_item *item, size_t part)
{
	bool takes = strcmp(choice->verb, "take") == 0;

	if (catalog_one_of_words(choice->verb, "in out")) {
		choose_row(chooser, item, strcmp(choice->verb, "in") == 0);
	} else if (strcmp(choice->verb, "rename") == 0) {
		choose_former(chooser, item,
			      editor_request_field(chooser->review->request, "former"));
	} else if (!takes && strcmp(choice->verb, "keep") != 0) {
		chooser->error = -EINVAL;
	} else if (!takes && strcmp(choice->list, "removed-license") == 0) {
		choose_value(chooser, item, LICENCES, "keep");
	} else if (strcmp(choice->list, "renamed") == 0) {
		choose_former(chooser, item, takes ? item->former_id : NULL);
	} else if (editor_item_is_missing(item)) {
		set(chooser, item->id, "withdraw", catalog_value_new_bool(takes));
		chooser->is_author |= takes;
	} else if (part != LICENCES) {
		choose_values(chooser, item, part, choice->verb);
	}
}

/* Whether a choice for a whole list may make erased text public again. */
static bool restores_erased(const struct editor_choice *choice, const struct editor_item *item)
{
	return strcmp(choice->verb, "take") == 0
		       ? strcmp(choice->list, "erased") == 0
		       : strcmp(choice->verb, "in") == 0 &&
				 node_reason_named(item->hold)->is_erasure;
}

/* A choice for a list applies to its open rows, or to all if none is open. */
static void read_button(struct chooser *chooser, const struct editor_choice *choice)
{
	struct editor_review *review = chooser->review;
	struct catalog_buffer index = {0};
	struct editor_index_list list = {0};
	struct editor_item item;

	if (choice->id[0] != '\0' && editor_plan_find(review->plan, choice->id, &item) == 0)
		choose(chooser, choice, &item, strtoul(choice->part, NULL, 10));
	else if (choice->id[0] != '\0' ||
		 ((chooser->error = editor_index_open(review, &index)) == 0 &&
		  !editor_index_find(&index, choice->list, &list)))
		chooser->error = -ESTALE;
	for (size_t i = 0; chooser->error == 0 && i < list.count; i++)
		if ((list.rows[i].is_open || list.open_count == 0) &&
		    (chooser->error = editor_index_item(review, &list.rows[i], &item)) == 0 &&
		    !restores_erased(choice, &item))
			choose(chooser, choice, &item, list.rows[i].part);
	catalog_buffer_close(&index);
}

/* Add the choice between automatic runs and drafts, if it was offered and has changed. */
static int read_portal(const struct editor_review *review, struct catalog_value *choices)
{
	const struct catalog_value *old = catalog_value_get(review->summary->source, "portal");
	bool wants_drafts = editor_request_field(review->request, "review_runs")[0] != '\0';
	struct catalog_value *portal;
	int r = 0;

	if (editor_request_field(review->request, "runs")[0] == '\0' ||
	    catalog_value_count(old) == 0 || wants_drafts == catalog_value_get_bool(old, "review"))
		return 0;
	portal = catalog_value_clone(old);
	if (wants_drafts)
		catalog_map_bool(&portal, "review", true);
	else if (portal != NULL)
		catalog_value_free(catalog_value_take(portal, "review"));
	catalog_map_put(&r, choices, EDITOR_CHOICE_PORTAL, portal);
	return r;
}

static int save(struct chooser *chooser, const char *digest)
{
	struct editor_review *review = chooser->review;
	struct editor_request *request = review->request;
	const struct catalog_value *portal =
		catalog_value_get(chooser->choices, EDITOR_CHOICE_PORTAL);
	/* Asking for drafts publishes nothing, so an approver who does so can still approve. */
	bool is_author =
		chooser->is_author || (portal != NULL && !catalog_value_get_bool(portal, "review"));
	struct catalog_value *options;
	int r = -ESTALE;

	for (int i = 0; r == -ESTALE && i < (digest == NULL ? TRIES_MAX : 1); i++)
		r = editor_builder_choose(request->editor->drafts, review->draft.id,
					  is_author ? request->user.name : NULL, digest,
					  chooser->choices, &request->error);
	if (r != 0 || portal == NULL)
		return r;
	options = catalog_map_of("portal", catalog_value_clone(portal)); /* for the next reading */
	r = options == NULL ? -ENOMEM
			    : editor_drafts_update(request->editor->drafts, review->draft.id, NULL,
						   NULL, options, &request->error);
	catalog_value_free(options);
	return r;
}

int editor_choices_save(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const struct editor_choice choice = editor_choices_read(request);
	const char *digest = editor_request_field(request, "digest");
	const char *links = editor_request_field(request, "links");
	struct chooser chooser = {.review = review};
	struct editor_item item;

	if (strcmp(choice.verb, "out") == 0 && choice.id[0] != '\0')
		digest = NULL;
	if (review->plan == NULL ||
	    (digest != NULL && strcmp(digest, review->summary->digest) != 0))
		return -ESTALE;
	chooser.choices = catalog_value_new_map();
	/* The proposal to withdraw all missing listings would expire with this plan. */
	if ((choice.verb[0] != '\0' || links[0] != '\0') &&
	    editor_proposal_get(&review->draft).withdraws_missing &&
	    (strcmp(choice.verb, "out") != 0 ||
	     !editor_draft_may_approve(&review->draft, request->user.name)))
		for (uint64_t i = 0;
		     editor_plan_at(review->plan, EDITOR_OUTCOME_MISSING, i, &item) == 0; i++)
			set(&chooser, item.id, "withdraw", catalog_value_new_bool(true));
	if (choice.verb[0] != '\0' && chooser.error == 0)
		read_button(&chooser, &choice);
	if (links[0] != '\0') {
		bool shows = strcmp(links, "yes") == 0;

		catalog_map_put(&chooser.error, chooser.choices, EDITOR_CHOICE_LINKS,
				catalog_value_new_bool(shows));
		chooser.is_author |= shows;
	}
	if (chooser.error == 0)
		chooser.error = read_portal(review, chooser.choices);
	if (chooser.error == 0)
		chooser.error = catalog_value_count(chooser.choices) == 0 ? -EALREADY
									  : save(&chooser, digest);
	catalog_value_free(chooser.choices);
	return chooser.error;
}
