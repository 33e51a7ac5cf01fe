#include "tools/editor/draft/mentions.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/base/value_get.h"
#include "tools/editor/draft/erased.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/retention.h"
#include "tools/editor/draft/storage.h"

#define ATTACHED EDITOR_STORAGE_ATTACHED

static const char *const texts[] = {"title", "comment", "problem_text"};

struct visit {
	struct editor_drafts *drafts;
	struct node_mentions *mentions;
	struct editor_draft *draft;
	char id[EDITOR_DRAFT_ID_BYTES];
	bool removes, is_open_form;
	bool is_in_form;
	enum node_mentions_file uploads; /* the worst result */
};

static int replace_file(const struct visit *visit, const char *name,
			const struct catalog_value *value)
{
	struct editor_temporary temporary = {0};
	struct catalog_buffer bytes = {0};
	int r = value != NULL ? catalog_value_encode(value, &bytes) : -ENOMEM;

	if (r == 0)
		r = editor_storage_begin(visit->drafts, &temporary);
	if (r == 0)
		r = editor_plan_file_write(temporary.file, catalog_buffer_span(&bytes));
	if (r == 0)
		r = editor_storage_install(visit->drafts, &temporary, visit->id, name);
	editor_storage_end(&temporary);
	catalog_buffer_close(&bytes);
	return r;
}

/* A revision is as in form/state.c.  A new dataset gives up an id that has the text. */
static void visit_revision(struct visit *visit, const char *name)
{
	struct catalog_value *state = NULL, *id = NULL, *rest;
	struct catalog_buffer bytes = {0};
	bool is_in_id;

	if (editor_drafts_read_file(visit->drafts, visit->id, name + strlen(ATTACHED), &bytes,
				    NULL) == 0 &&
	    catalog_value_decode(catalog_buffer_span(&bytes), &state) == 0)
		id = catalog_value_take(state, "id");
	is_in_id = catalog_value_get_bool(state, "new") &&
		   node_mentions_in(visit->mentions, id, false);
	if (id != NULL && (is_in_id || node_mentions_in(visit->mentions, state, false))) {
		visit->is_in_form = true;
		if (visit->removes) {
			rest = node_mentions_remove(visit->mentions, state);
			catalog_map_text(&rest, "id", is_in_id ? "" : catalog_value_text(id));
			node_mentions_fail(visit->mentions, replace_file(visit, name, rest));
			catalog_value_free(rest);
		}
	}
	catalog_value_free(id);
	catalog_value_free(state);
	catalog_buffer_close(&bytes);
}

/* The files that a review derives from the plan go with it, and are not searched. */
static void visit_files(struct visit *visit)
{
	char path[EDITOR_STORAGE_PATH_BYTES];
	const struct dirent *entry;
	DIR *dir;

	editor_storage_path(visit->drafts, visit->id, "", path);
	if ((dir = opendir(path)) == NULL)
		return;
	while ((entry = readdir(dir)) != NULL) {
		const char *name = entry->d_name;
		enum node_mentions_file found;

		if (catalog_starts_with(name, ATTACHED "form-") ||
		    strcmp(name, ATTACHED "oldest") == 0) {
			visit_revision(visit, name);
		} else if (catalog_starts_with(name, ATTACHED) &&
			   !catalog_starts_with(name, ATTACHED "review-")) {
			found = node_mentions_in_file(
				visit->mentions, openat(dirfd(dir), name, O_RDONLY | O_CLOEXEC));
			/* Findings are not text, but their names of columns can be searched. */
			if (found > visit->uploads &&
			    (found == NODE_MENTIONS_PRESENT || strchr(name, '.') == NULL))
				visit->uploads = found;
		}
	}
	(void)closedir(dir); /* only read */
}

static bool is_in_plans(const struct visit *visit)
{
	struct editor_plan *plan = NULL, *result = NULL;
	bool is_in;

	(void)editor_drafts_plan(visit->drafts, visit->id, &plan, NULL); /* or there is none */
	(void)editor_drafts_result(visit->drafts, visit->id, &result, NULL);
	is_in = editor_erased_mentions(visit->mentions, plan) ||
		editor_erased_mentions(visit->mentions, result);
	editor_plan_close(plan);
	editor_plan_close(result);
	return is_in;
}

/* The options of a removal are only fingerprints. */
static bool is_in_meta(const struct visit *visit)
{
	bool is_in = visit->draft->kind != EDITOR_DRAFT_PERSONAL_DATA &&
		     node_mentions_in(visit->mentions, visit->draft->options, true);

	for (size_t i = 0; i < COUNT(texts); i++)
		is_in |= node_mentions_in(visit->mentions,
					  catalog_value_get(visit->draft->meta, texts[i]), false);
	return is_in;
}

static int clean_meta(const struct visit *visit, bool drops_plan)
{
	struct editor_draft *draft = visit->draft;
	struct catalog_value *rest = node_mentions_remove(visit->mentions, draft->options);

	if (draft->state == EDITOR_DRAFT_PUBLISHED && node_mentions_in(visit->mentions, rest, true))
		catalog_map_drop(&rest);
	if (draft->kind != EDITOR_DRAFT_PERSONAL_DATA)
		catalog_map_value(&draft->meta, "options", rest != NULL ? rest : catalog_map_new());
	else
		catalog_value_free(rest);
	for (size_t i = 0; i < COUNT(texts); i++) {
		rest = node_mentions_remove_text(visit->mentions,
						 catalog_value_get_text(draft->meta, texts[i]));
		editor_storage_set_text(draft, texts[i],
					rest != NULL ? catalog_value_text(rest) : "");
		catalog_value_free(rest);
	}
	if (drops_plan) {
		editor_storage_set_plan(draft, NULL);
		editor_storage_set_state(draft, EDITOR_DRAFT_PREPARING);
	}
	return visit->mentions->error != 0
		       ? visit->mentions->error
		       : editor_storage_save(visit->drafts, visit->id, draft, NULL);
}

static int clean(struct visit *visit, bool is_in_plan)
{
	bool drops_plan = visit->is_open_form && (is_in_plan || visit->is_in_form);
	bool is_published = visit->draft->state == EDITOR_DRAFT_PUBLISHED;
	char path[EDITOR_STORAGE_PATH_BYTES];
	int r = clean_meta(visit, drops_plan);

	editor_storage_path(visit->drafts, visit->id, EDITOR_STORAGE_PLAN, path);
	if (r == 0 && drops_plan && unlink(path) != 0 && errno != ENOENT)
		r = -errno;
	if (r == 0 && drops_plan)
		r = editor_drafts_detach(visit->drafts, visit->id, "review-", NULL, NULL);
	if (r != 0 || visit->is_open_form)
		return r;
	/* Nothing needs the files of a published draft, so one that cannot be searched goes too. */
	return editor_erased_clean_text(
		visit->drafts, visit->draft, visit->mentions,
		visit->uploads >= (is_published ? NODE_MENTIONS_UNREAD : NODE_MENTIONS_PRESENT));
}

static void visit_draft(struct visit *visit)
{
	const struct editor_draft *draft = visit->draft;
	bool is_published = draft->state == EDITOR_DRAFT_PUBLISHED, is_in_plan, is_in;

	visit->is_open_form = draft->kind == EDITOR_DRAFT_FORM && !is_published;
	visit->removes &= draft->state != EDITOR_DRAFT_PUBLISHING &&
			  !(visit->is_open_form && draft->is_partial);
	visit_files(visit);
	is_in_plan = is_in_plans(visit);
	is_in = is_in_plan || visit->is_in_form || is_in_meta(visit) ||
		(visit->uploads == NODE_MENTIONS_PRESENT && !visit->is_open_form);
	if (is_in)
		node_mentions_note(visit->mentions, "drafts", visit->id, draft->title);
	if (visit->uploads == NODE_MENTIONS_PRESENT && visit->is_open_form)
		node_mentions_note(visit->mentions, "draft-files", visit->id, draft->title);
	if (visit->uploads == NODE_MENTIONS_UNREAD && !is_published)
		node_mentions_note(visit->mentions, "unread-drafts", visit->id, draft->title);
	if (visit->removes && (is_in || (is_published && visit->uploads == NODE_MENTIONS_UNREAD))) {
		int r = clean(visit, is_in_plan);

		node_mentions_fail(visit->mentions, r == -EBUSY ? 0 : r);
	}
}

int editor_mentions_clean_published(struct editor_drafts *drafts, struct editor_draft *draft,
				    const char *phrase)
{
	struct node_mentions mentions;
	struct visit visit = {drafts, &mentions, draft, .removes = true};

	if (phrase[0] == '\0' || draft->kind == EDITOR_DRAFT_PERSONAL_DATA)
		return 0;
	memcpy(visit.id, draft->id, sizeof visit.id);
	node_mentions_init(&mentions, phrase);
	visit_files(&visit);
	if (visit.uploads == NODE_MENTIONS_PRESENT || visit.is_in_form || is_in_plans(&visit) ||
	    is_in_meta(&visit))
		node_mentions_fail(&mentions, clean(&visit, true));
	else if (visit.uploads == NODE_MENTIONS_UNREAD) /* such as a compressed workbook */
		editor_retention_remove_attached(drafts, visit.id);
	return node_mentions_close(&mentions);
}

void editor_mentions_visit(struct editor_drafts *drafts, struct node_mentions *mentions,
			   const char *skipped, bool removes)
{
	struct editor_draft *list = NULL;
	size_t count = 0;

	if (removes)
		editor_storage_lock(drafts);
	node_mentions_fail(mentions,
			   editor_drafts_list(drafts, EDITOR_DRAFTS_ALL, &list, &count, NULL));
	for (size_t i = 0; i < count; i++) {
		struct visit visit = {drafts, mentions, &list[i], .removes = removes};

		memcpy(visit.id, list[i].id, sizeof visit.id);
		if (strcmp(visit.id, skipped) != 0)
			visit_draft(&visit);
	}
	if (removes)
		editor_storage_unlock(drafts);
	editor_drafts_list_free(list, count);
}
