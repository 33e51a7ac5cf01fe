#include "tools/editor/form/revert.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/review/files.h"

#define NAMES_MAX 100 /* that a draft records */

static int record_name(struct editor_revert *revert, const char *name)
{
	struct editor_request *request = revert->request;
	struct catalog_value *names, *options;
	struct editor_draft draft;
	int r;

	if (revert->deleted_count++ > NAMES_MAX)
		return 0;
	r = editor_drafts_get(request->editor->drafts, revert->draft, &draft, &request->error);
	names = revert->deleted_count > 1 && r == 0 ? catalog_value_clone(catalog_value_get(
							      draft.options, EDITOR_FILES_DELETED))
						    : catalog_value_new_list();
	catalog_map_push(&r, names,
			 catalog_value_new_string(revert->deleted_count > NAMES_MAX ? "…" : name));
	options = catalog_map_check(&r, catalog_map_of(EDITOR_FILES_DELETED, names));
	if (r == 0)
		r = editor_drafts_update(request->editor->drafts, revert->draft, NULL, NULL,
					 options, &request->error);
	catalog_value_free(options);
	editor_draft_close(&draft);
	return r;
}

/* A file that is missing, but which the current version has too, may still be uploaded again.
 * Returns 1 if the file is deleted, 0, or as in listings.h. */
static int is_deleted(struct editor_request *request, const char *id,
		      const struct catalog_value *version, const struct catalog_value *distribution,
		      struct catalog_attached *ret_file)
{
	struct editor_listings *listings = NULL;
	struct catalog_value *current = NULL;
	bool is_needed = false;
	int r;

	if (!catalog_attached_read(id, distribution, ret_file) ||
	    editor_attachment_has(request->editor->dir, ret_file->key, ret_file->sha256))
		return 0;
	r = editor_listings_open(request->editor->drafts, &listings, &request->error);
	if (r == 0)
		r = editor_listings_version(listings, id, EDITOR_ENTRY_ANY, &current, NULL,
					    &request->error);
	if (r == 0 || r == -ENOENT) {
		request->error = (struct node_error){0}; /* it may be withdrawn */
		(void)editor_files_effect(id, current, version, distribution, ret_file, &is_needed);
		r = is_needed;
	}
	catalog_value_free(current);
	editor_listings_close(listings);
	return r;
}

/* Remove the sample link if it leads to a file that is left out. */
static void remove_sample(struct catalog_value *listing, const struct catalog_attached *file)
{
	struct catalog_value *extra = editor_form_tree_own(catalog_value_get(listing, "extra"));
	struct catalog_attached sample;

	if (!catalog_attached_parse(catalog_value_get_text(extra, CATALOG_TERMS_SAMPLE), &sample) ||
	    strcmp(sample.key, file->key) != 0 || strcmp(sample.name, file->name) != 0)
		return;
	catalog_value_free(catalog_value_take(extra, CATALOG_TERMS_SAMPLE));
	if (catalog_value_count(extra) == 0)
		catalog_value_free(catalog_value_take(listing, "extra"));
}

int editor_revert_add(struct editor_revert *revert, const char *id,
		      const struct catalog_value *version, int64_t seen, bool has_derived)
{
	const struct catalog_value *files = catalog_value_get(version, "distribution");
	struct catalog_value *copy, *kept;
	int r = 0;

	if (catalog_value_count(files) == 0)
		return editor_builder_restore(revert->builder, id, version, seen, has_derived);
	copy = catalog_map_check(&r, catalog_value_clone(version));
	kept = catalog_value_new_list();
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *distribution = catalog_value_at(files, i, NULL);
		struct catalog_attached file;

		r = is_deleted(revert->request, id, version, distribution, &file);
		if (r == 0) {
			catalog_map_push(&r, kept, catalog_value_clone(distribution));
		} else if (r == 1) {
			remove_sample(copy, &file);
			r = record_name(revert, file.name);
		}
	}
	if (r == 0)
		catalog_value_free(catalog_value_take(copy, "distribution"));
	if (r == 0 && catalog_value_count(kept) > 0)
		catalog_map_put(&r, copy, "distribution", kept);
	else
		catalog_value_free(kept);
	if (r == 0)
		r = editor_builder_restore(revert->builder, id, copy, seen, has_derived);
	catalog_value_free(copy);
	return r;
}
