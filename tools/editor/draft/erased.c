#include "tools/editor/draft/erased.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/item/reason.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/draft/partial.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/retention.h"

#define KIND_ERASED "erased" /* of the rejection that replaces an erased row */

struct cleaning {
	struct editor_drafts *drafts;
	const struct node_erasures *set;
	struct editor_draft *draft;
	char id[EDITOR_DRAFT_ID_BYTES];
	size_t discarded;
	bool keeps_partial;             /* the audit log may lack what such drafts have signed */
	struct node_mentions *mentions; /* if not NULL, only this text counts as erased */
	bool is_in_file;
};

/* How far erased text extends in a draft. */
enum extent { EXTENT_NONE, EXTENT_PLAN, EXTENT_FILES };

static bool is_held_erased(const struct editor_item *item)
{
	return editor_item_is_kept_back(item, NODE_REASON_ERASED) ||
	       (editor_item_is_left_out(item) && node_reason_named(item->hold)->is_erasure);
}

/* The id of a listing stays in the log, so only that of an unpublished item counts. */
static bool is_in_item(struct node_mentions *mentions, const struct editor_item *item)
{
	const char *const texts[] = {item->entry < 0 ? item->id : "", item->title, item->path,
				     item->found, item->reason};
	const struct catalog_span values[] = {item->listing, item->old, item->record, item->repairs,
					      item->conflicts};
	bool is_in = false;

	for (size_t i = 0; !is_in && i < COUNT(texts); i++)
		is_in = node_mentions_in_text(mentions, texts[i]);
	for (size_t i = 0; !is_in && i < COUNT(values); i++) {
		struct catalog_value *value = NULL;

		if (values[i].len > 0 && catalog_value_decode(values[i], &value) == 0)
			is_in = node_mentions_in(mentions, value, false);
		catalog_value_free(value);
	}
	return is_in;
}

static bool is_in_summary(struct node_mentions *mentions, const struct editor_plan_summary *summary)
{
	return node_mentions_in(mentions, summary->source, true) ||
	       node_mentions_in(mentions, summary->old_source, true) ||
	       node_mentions_in(mentions, summary->notes, false) ||
	       node_mentions_in(mentions, summary->findings, false) ||
	       node_mentions_in(mentions, summary->input_counts, false);
}

/* Times are whole seconds, so a draft of the same second counts as the earlier one, unless it was
 * created after the editor had signed the erasure. */
static bool precedes(const struct editor_draft *draft, const struct node_erasure *erasure)
{
	if (draft->created_s != erasure->time_s)
		return draft->created_s < erasure->time_s;
	return catalog_value_get_int(draft->meta, EDITOR_STORAGE_ERASED_END, 0) <= erasure->entry;
}

static bool is_erased(const struct cleaning *cleaning, const struct editor_item *item)
{
	const struct node_erasure *erasure = node_erasures_find(cleaning->set, item->id);
	const struct node_erasure *former = node_erasures_find(cleaning->set, item->former_id);
	const struct node_erasure *like =
		node_reason_named(item->hold)->waits_whole
			? node_erasures_find(cleaning->set, item->expected)
			: NULL;

	if (cleaning->mentions != NULL)
		return is_in_item(cleaning->mentions, item);
	if (like != NULL && node_reason_parse(item->hold) != NODE_REASON_LIKE_ERASED &&
	    precedes(cleaning->draft, like))
		return true;
	if (former != NULL && precedes(cleaning->draft, former))
		return true;
	if (cleaning->draft->state == EDITOR_DRAFT_PUBLISHED && is_held_erased(item))
		return true;
	if (erasure == NULL || strcmp(item->kind, KIND_ERASED) == 0)
		return false;
	if (item->action == EDITOR_ACTION_FIXED ||
	    (item->outcome == EDITOR_OUTCOME_LEFT_OUT && !editor_item_is_optional(item)))
		return precedes(cleaning->draft, erasure); /* it records no entry */
	return item->entry < erasure->entry || (item->outcome == EDITOR_OUTCOME_CONFLICT &&
						item->seen >= 0 && item->seen < erasure->entry);
}

/* plan may be NULL. */
static enum extent find_extent(const struct cleaning *cleaning, const struct editor_plan *plan)
{
	enum extent extent = EXTENT_NONE;
	struct editor_item item;
	size_t cursor = 0;

	if (plan != NULL && cleaning->mentions != NULL &&
	    is_in_summary(cleaning->mentions, editor_plan_summary(plan)))
		extent = EXTENT_PLAN;
	while (plan != NULL && extent != EXTENT_FILES &&
	       editor_plan_next(plan, &cursor, &item) == 0)
		if (is_erased(cleaning, &item))
			extent = item.action == EDITOR_ACTION_MISSING ? EXTENT_PLAN : EXTENT_FILES;
	return extent;
}

/* A form has no plan until it is reviewed.  Its first revision has the oldest text; if that
 * was deleted (form/state.h), "oldest" is a copy of the first that remains. */
static bool edits_erased(const struct cleaning *cleaning)
{
	const struct node_erasure *erasure = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_value *state = NULL;
	int64_t entry;

	if ((editor_drafts_read_file(cleaning->drafts, cleaning->id, "form-1", &bytes, NULL) == 0 ||
	     editor_drafts_read_file(cleaning->drafts, cleaning->id, "oldest", &bytes, NULL) ==
		     0) &&
	    catalog_value_decode(catalog_buffer_span(&bytes), &state) == 0)
		erasure = node_erasures_find(cleaning->set, catalog_value_get_text(state, "id"));
	entry = catalog_value_get_int(state, "entry", EDITOR_ENTRY_NONE);
	catalog_value_free(state);
	catalog_buffer_close(&bytes);
	return erasure != NULL && entry >= 0 && entry < erasure->entry;
}

static int remove_file(const struct cleaning *cleaning, const char *name)
{
	char path[EDITOR_STORAGE_PATH_BYTES];

	editor_storage_path(cleaning->drafts, cleaning->id, name, path);
	return unlink(path) == 0 || errno == ENOENT ? 0 : -errno;
}

/* The title of a draft for one listing is that listing's, and the other texts may quote it. */
static int remove_texts(const struct cleaning *cleaning)
{
	struct editor_draft *draft = cleaning->draft;
	bool has_title = !editor_draft_is_file(draft) && draft->title[0] != '\0';
	/* The fingerprints of a removal stay, for the search on its page. */
	bool has_options = draft->state == EDITOR_DRAFT_PUBLISHED &&
			   draft->kind != EDITOR_DRAFT_PERSONAL_DATA &&
			   catalog_value_count(draft->options) > 0;

	editor_retention_remove_attached(cleaning->drafts, cleaning->id);
	if (!has_title && !has_options && draft->comment[0] == '\0')
		return 0;
	if (has_title)
		editor_storage_set_text(draft, "title", "");
	if (has_options)
		catalog_map_value(&draft->meta, "options", catalog_value_new_map());
	editor_storage_set_text(draft, "comment", "");
	return editor_storage_save(cleaning->drafts, cleaning->id, draft, NULL);
}

static int clean_published(const struct cleaning *cleaning, bool is_in_plan)
{
	struct editor_plan *result = NULL;
	int r = editor_drafts_result(cleaning->drafts, cleaning->id, &result, NULL);
	/* A backup that ran during an earlier cleaning may have the texts without the result. */
	bool is_in_result = r == -ENOENT || find_extent(cleaning, result) != EXTENT_NONE;

	editor_plan_close(result);
	if (!is_in_plan && !is_in_result)
		return r == -EBADMSG ? 0 : r;
	r = remove_texts(cleaning);
	if (r == 0)
		r = remove_file(cleaning, EDITOR_STORAGE_PLAN);
	return r == 0 && is_in_result ? remove_file(cleaning, EDITOR_STORAGE_RESULT) : r;
}

static int write_without_erased(const struct cleaning *cleaning, const struct editor_plan *plan,
				enum extent extent, int file)
{
	struct editor_plan_summary summary = *editor_plan_summary(plan);
	struct node_mentions *mentions = cleaning->mentions;
	struct catalog_value *source = NULL, *old_source = NULL;
	struct editor_plan_writer *writer = NULL;
	struct editor_item item;
	size_t cursor = 0;
	int r = editor_plan_writer_new(file, &writer);

	while (r == 0 && (r = editor_plan_next(plan, &cursor, &item)) == 0) {
		bool loses_id = mentions != NULL && item.entry < 0 &&
				node_mentions_in_text(mentions, item.id);
		const struct editor_item rejected = {.outcome = EDITOR_OUTCOME_REJECTED,
						     .id = loses_id ? "" : item.id,
						     .given_id = loses_id ? "" : item.id,
						     .place = item.place,
						     .kind = KIND_ERASED,
						     .found = "an erased listing",
						     .expected =
							     "a new upload, to publish it again",
						     .entry = EDITOR_ENTRY_NONE,
						     .seen = EDITOR_ENTRY_ANY};

		if (!is_erased(cleaning, &item))
			r = editor_plan_writer_add(writer, &item);
		else if (item.action != EDITOR_ACTION_MISSING)
			r = editor_plan_writer_add(writer, &rejected);
	}
	if (mentions != NULL && summary.source != NULL)
		summary.source = source = node_mentions_remove_settings(mentions, summary.source);
	if (mentions != NULL && summary.old_source != NULL)
		summary.old_source = old_source =
			node_mentions_remove_settings(mentions, summary.old_source);
	if (mentions != NULL && node_mentions_in(mentions, summary.notes, false))
		summary.notes = NULL;
	if (mentions != NULL && mentions->error != 0)
		r = mentions->error;
	if (extent == EXTENT_FILES || mentions != NULL) /* they quote values */
		summary.findings = NULL;
	summary.input_counts = NULL; /* it counts and quotes the erased records */
	summary.stamp = NULL;
	if (r == -ENOENT)
		r = editor_plan_writer_finish(writer, &summary);
	editor_plan_writer_free(writer);
	catalog_value_free(source);
	catalog_value_free(old_source);
	return r;
}

/* A partly published draft remains so, and can be completed. */
static void set_plan(struct editor_draft *draft, const struct editor_plan_summary *summary)
{
	bool withdrew_missing = catalog_value_get_bool(draft->meta, EDITOR_STORAGE_MISSING);

	editor_storage_set_plan(draft, summary);
	if (!draft->is_partial)
		return;
	catalog_map_bool(&draft->meta, "partial", true);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_MISSING, withdrew_missing);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_OLDER,
			 draft->erases_older && summary->older > 0);
}

/* The new plan has another digest, so an approval of the old one is refused. */
static int replace_plan(const struct cleaning *cleaning, const struct editor_plan *plan,
			enum extent extent)
{
	struct editor_temporary temporary = {0};
	struct editor_plan *written = NULL;
	int r = editor_storage_begin(cleaning->drafts, &temporary);

	if (r == 0)
		r = write_without_erased(cleaning, plan, extent, temporary.file);
	if (r == 0)
		r = editor_plan_open(temporary.path, &written);
	if (r == 0)
		r = editor_storage_install(cleaning->drafts, &temporary, cleaning->id,
					   EDITOR_STORAGE_PLAN);
	if (r == 0 && cleaning->draft->state != EDITOR_DRAFT_PREPARING) {
		set_plan(cleaning->draft, editor_plan_summary(written));
		r = editor_storage_save(cleaning->drafts, cleaning->id, cleaning->draft, NULL);
	}
	editor_plan_close(written);
	editor_storage_end(&temporary);
	return r;
}

/* Without its file, an upload cannot ask its questions, and its plan has only guesses for them.
 * Accepting a proposal leaves no record, so a removal trusts only a submission. */
static bool may_be_unanswered(const struct cleaning *cleaning)
{
	const struct editor_draft *draft = cleaning->draft;
	const struct catalog_value *choices = catalog_value_get(draft->options, "choices");
	struct catalog_value *description;
	bool asks;

	if (draft->kind != EDITOR_DRAFT_UPLOAD || draft->is_partial ||
	    draft->state == EDITOR_DRAFT_SUBMITTED)
		return false;
	if (cleaning->mentions != NULL)
		return true;
	description = editor_description_load(cleaning->drafts, cleaning->id);
	asks = catalog_value_get(description, "rows") != NULL ||
	       editor_description_asks(description, "value");
	catalog_value_free(description);
	return asks && catalog_value_count(catalog_value_get(choices, "shown")) == 0;
}

static int clean_open(struct cleaning *cleaning, const struct editor_plan *plan, enum extent extent)
{
	const struct editor_draft *draft = cleaning->draft;
	bool has_rest = draft->is_partial && plan != NULL &&
			editor_plan_changes(editor_plan_summary(plan), true) > 1;
	int r;

	/* The plan is needed to finish publishing and to complete the audit log. */
	if (draft->state == EDITOR_DRAFT_PUBLISHING ||
	    (draft->is_partial && cleaning->keeps_partial))
		return -EBUSY;
	if ((!editor_draft_is_file(draft) && !has_rest) || plan == NULL ||
	    editor_plan_verify(plan) != 0 ||
	    (extent == EXTENT_FILES &&
	     (draft->state == EDITOR_DRAFT_PREPARING || may_be_unanswered(cleaning)))) {
		cleaning->discarded++;
		/* The erasure must not wait for the audit log. */
		if (cleaning->drafts->audit != NULL)
			(void)cleaning->drafts->audit(
				cleaning->drafts->audit_arg,
				&(struct editor_publish_event){.what = "erased", .draft = draft});
		return editor_retention_remove(cleaning->drafts, cleaning->id);
	}
	r = extent == EXTENT_FILES
		    ? remove_texts(cleaning)
		    : editor_drafts_detach(cleaning->drafts, cleaning->id, "review-", NULL, NULL);
	return r == 0 ? replace_plan(cleaning, plan, extent) : r;
}

static int clean_draft(struct cleaning *cleaning)
{
	struct editor_plan *plan = NULL;
	int r = editor_drafts_plan(cleaning->drafts, cleaning->id, &plan, NULL);
	enum extent extent;

	if (r != 0 && r != -ENOENT && r != -EBADMSG)
		return r;
	extent = cleaning->is_in_file || edits_erased(cleaning) ? EXTENT_FILES
								: find_extent(cleaning, plan);
	if (cleaning->draft->state == EDITOR_DRAFT_PUBLISHED)
		r = clean_published(cleaning, extent != EXTENT_NONE);
	else
		r = extent != EXTENT_NONE ? clean_open(cleaning, plan, extent) : 0;
	editor_plan_close(plan);
	return r;
}

static int clean_all(struct cleaning *cleaning, unsigned states)
{
	struct editor_draft *list = NULL;
	size_t count = 0;
	int r = editor_drafts_list(cleaning->drafts, states, &list, &count, NULL);

	for (size_t i = 0; i < count; i++) {
		int cleaned;

		cleaning->draft = &list[i];
		memcpy(cleaning->id, list[i].id, sizeof cleaning->id);
		cleaned = clean_draft(cleaning);
		if (cleaned != 0 && (r == 0 || r == -EBUSY))
			r = cleaned;
	}
	editor_drafts_list_free(list, count);
	return r == -ENOENT ? 0 : r;
}

/* Returns whether the audit log has everything that the open drafts have signed. */
static bool record_partial(struct editor_drafts *drafts)
{
	struct editor_draft *list = NULL;
	struct node_error error;
	size_t count = 0;
	int r = editor_drafts_list(drafts, EDITOR_DRAFTS_ALL, &list, &count, NULL);

	for (size_t i = 0; r == 0 && i < count; i++)
		if (list[i].state == EDITOR_DRAFT_PUBLISHING)
			r = -EBUSY;
		else if (list[i].is_partial)
			r = editor_partial_record(drafts, list[i].id, &error);
	editor_drafts_list_free(list, count);
	return r == 0;
}

int editor_erased_clean(struct editor_drafts *drafts, const struct node_erasures *set,
			size_t *discarded)
{
	struct cleaning cleaning = {.drafts = drafts, .set = set};
	int r;

	cleaning.keeps_partial = !record_partial(drafts);
	editor_storage_lock(drafts);
	r = clean_all(&cleaning, EDITOR_DRAFTS_ALL);
	editor_storage_unlock(drafts);
	*discarded += cleaning.discarded;
	return r;
}

int editor_erased_clean_copy(const char *dir, const struct node_erasures *set)
{
	struct editor_drafts drafts = {0};
	int r;

	if ((size_t)snprintf(drafts.dir, sizeof drafts.dir, "%s/drafts", dir) >= sizeof drafts.dir)
		return -ENAMETOOLONG;
	r = editor_retention_recover(&drafts, NULL);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	return clean_all(&(struct cleaning){.drafts = &drafts, .set = set}, EDITOR_DRAFTS_ALL);
}

void editor_erased_clean_held(struct editor_drafts *drafts, struct editor_draft *draft,
			      const struct editor_plan *plan)
{
	struct cleaning cleaning = {
		.drafts = drafts, .set = &(struct node_erasures){0}, .draft = draft};

	memcpy(cleaning.id, draft->id, sizeof cleaning.id);
	if (find_extent(&cleaning, plan) != EXTENT_NONE)
		(void)clean_published(&cleaning, true); /* the next cleaning repeats this */
}

void editor_erased_apply_result(struct editor_drafts *drafts, const struct editor_plan *result)
{
	struct node_erasures set = {0};
	struct editor_item item;
	size_t cursor = 0;
	int r = 0;

	while (r == 0 && editor_plan_next(result, &cursor, &item) == 0) {
		if (item.outcome != EDITOR_OUTCOME_ERASE && !editor_item_has_older(&item))
			continue;
		r = node_erasures_add(&set, item.id, item.entry, 0);
		drafts->erased_end = (uint64_t)(item.entry + 1);
	}
	if (set.tree != NULL) /* after a failure, tools/editor/erasure/follower.h repeats this */
		(void)clean_all(&(struct cleaning){.drafts = drafts, .set = &set},
				1U << EDITOR_DRAFT_PUBLISHED);
	node_erasures_close(&set);
}

bool editor_erased_mentions(struct node_mentions *mentions, const struct editor_plan *plan)
{
	const struct cleaning cleaning = {.set = &(struct node_erasures){0}, .mentions = mentions};

	return find_extent(&cleaning, plan) != EXTENT_NONE;
}

int editor_erased_clean_text(struct editor_drafts *drafts, struct editor_draft *draft,
			     struct node_mentions *mentions, bool is_in_file)
{
	struct cleaning cleaning = {.drafts = drafts,
				    .set = &(struct node_erasures){0},
				    .draft = draft,
				    .keeps_partial = true,
				    .mentions = mentions,
				    .is_in_file = is_in_file};

	memcpy(cleaning.id, draft->id, sizeof cleaning.id);
	return clean_draft(&cleaning);
}
