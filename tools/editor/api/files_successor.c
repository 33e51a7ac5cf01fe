/* tools/editor/api/files_successor.c - decides whether a person must see a file's new version.
 *
 * A person has approved the published file, with its columns and its warnings.  A version that adds
 * to neither needs no second look.  For example, if "notes" had email addresses last week, it may
 * have them again, but a first telephone number in it waits.
 *
 * Both files are compared as they are served, so a column that is left out causes no warning.  If
 * they cannot be compared, the new one waits.
 */
#include "tools/editor/api/files_successor.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/attached.h"
#include "tools/editor/api/files_shape.h"
#include "tools/editor/attachment/outline.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/profile.h"

/* The form leaves a new column out, so its position shows it. */
static bool has_new_column(const struct catalog_value *old, const struct catalog_value *file)
{
	return (editor_form_grid_of(old) == nullptr && editor_form_grid_of(file) != nullptr) ||
	       !catalog_values_match(catalog_value_get(catalog_value_get(old, "extra"),
						       CATALOG_COLUMNS_REMOVED_KEY),
				     catalog_value_get(catalog_value_get(file, "extra"),
						       CATALOG_COLUMNS_REMOVED_KEY));
}

static bool is_text_table(const struct catalog_value *file)
{
	struct catalog_scanned scan = {};

	return editor_form_grid_of(file) != nullptr && catalog_scanned_read(file, &scan) &&
	       scan.dialect.delimiter[0] != '\0';
}

static bool has_lost_its_rows(const struct catalog_value *old, const struct catalog_value *file)
{
	struct catalog_scanned before = {}, now = {};

	return catalog_scanned_read(old, &before) && catalog_scanned_read(file, &now) &&
	       before.rows > 0 && now.rows == 0;
}

static int compare_parts(int old, int file, const char **ret_reason)
{
	struct catalog_value *before = nullptr, *now = nullptr;
	int r = editor_outline_read(file, &now);

	if (r == 0 && now != nullptr)
		r = editor_outline_read(old, &before);
	*ret_reason = before == nullptr                     ? "unread"
		      : !editor_outline_covers(before, now) ? "part"
							    : nullptr;
	catalog_value_free(before);
	catalog_value_free(now);
	return r;
}

/* Whether findings have a kind of warning for the sheet and column of a finding. */
static bool has_warning(const struct catalog_value *findings, const struct catalog_value *finding,
			const char *kind)
{
	for (size_t i = 0; i < catalog_value_count(findings); i++) {
		const struct catalog_value *one = catalog_value_at(findings, i, nullptr);

		if (catalog_value_get_count(one, kind) > 0 &&
		    catalog_value_has(one, "sheet", catalog_value_get_text(finding, "sheet")) &&
		    catalog_value_has(one, "name", catalog_value_get_text(finding, "name")))
			return true;
	}
	return false;
}

static const char *find_new_warning(const struct catalog_value *old,
				    const struct catalog_value *findings)
{
	static const char *const kinds[] = {"emails", "phones", "identities", "ibans"};

	for (size_t i = 0; i < catalog_value_count(findings); i++) {
		const struct catalog_value *one = catalog_value_at(findings, i, nullptr);

		if (catalog_value_get_bool(one, "unread"))
			return "unread";
		for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++)
			if (catalog_value_get_count(one, kinds[k]) > 0 &&
			    !has_warning(old, one, kinds[k]))
				return "personal";
	}
	return nullptr;
}

/* The findings of a published file are not kept, so it is searched again if that matters. */
static int compare_warnings(int stored, const char *name, const struct catalog_value *old,
			    const struct catalog_value *findings, const char **ret_reason)
{
	struct editor_form_profile profile = {.is_chosen = true};
	int r;

	if (find_new_warning(nullptr, findings) == nullptr)
		return 0;
	editor_form_profile_follow(&profile, old);
	r = editor_form_profile_read(stored, name, &profile, &(struct node_error){});
	*ret_reason = find_new_warning(profile.findings, findings);
	editor_form_profile_close(&profile);
	return r;
}

int editor_api_files_compare(const struct editor *editor, const char *draft, const char *id,
			     const struct catalog_value *old, const struct catalog_value *file,
			     const char **ret_reason)
{
	struct catalog_value *findings = nullptr;
	struct catalog_attached before, now;
	int stored = -1, pending = -1, r = 0;

	*ret_reason = has_new_column(old, file) ? "column" : nullptr;
	if (*ret_reason != nullptr)
		return 0;
	if (!catalog_attached_read(id, old, &before) || !catalog_attached_read(id, file, &now))
		r = -ENOENT;
	if (r == 0)
		r = editor_attachment_open(editor->dir, before.key, before.sha256, &stored);
	if (r == 0)
		r = editor_pending_open(editor->drafts, draft, now.sha256, &pending, nullptr);
	if (r == 0 && has_lost_its_rows(old, file))
		*ret_reason = "incomplete";
	else if (r == 0 && !(is_text_table(old) && is_text_table(file)))
		r = compare_parts(stored, pending, ret_reason);
	else if (r == 0 && strcmp(before.sha256, now.sha256) != 0)
		r = editor_api_files_compare_shapes(stored, old, pending, file, ret_reason);
	if (r == 0 && *ret_reason == nullptr) {
		findings = editor_pending_findings(editor->drafts, draft, now.sha256);
		r = findings == nullptr && editor_form_grid_of(file) != nullptr
			    ? -ENOENT
			    : compare_warnings(stored, before.name, old, findings, ret_reason);
	}
	if (r == -ENOENT)
		*ret_reason = "unread";
	catalog_value_free(findings);
	if (stored >= 0)
		(void)close(stored); /* only read */
	if (pending >= 0)
		(void)close(pending); /* likewise */
	return r == -ENOENT ? 0 : r;
}
