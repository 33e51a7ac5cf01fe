#include "tools/editor/attachment/row.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "tools/editor/http/response.h"

#define SHORT_DIGITS 12 /* of the checksum that stands for an unknown name */

void editor_attachment_row_name(const struct catalog_value *listing, const char *sha256,
				const char *fallback, struct node_view *view)
{
	const struct catalog_value *named =
		catalog_value_get(catalog_value_get(listing, "named"), sha256);

	node_view_text(view, "name",
		       named != NULL ? catalog_value_get_text(named, "name") : fallback);
	node_view_text(view, "dataset", catalog_value_get_text(listing, "title"));
	node_view_text(view, "sha256", sha256);
	editor_response_add_time(view, "published", NODE_VIEW_MOMENT,
				 catalog_value_get_int(named, "time", 0));
}

enum editor_attachment_row editor_attachment_row_add(const struct editor_request *request,
						     const struct editor_file_uses *uses,
						     const struct editor_attachment *file,
						     struct node_view *view)
{
	const struct catalog_value *listing = catalog_value_get(uses->listings, file->key);
	char digits[SHORT_DIGITS + 1] = "";
	struct editor_consent proposal = file->proposal;
	bool is_unused = !uses->is_recovering && !editor_deletion_is_used(uses, file);

	editor_attachment_row_name(listing, file->sha256,
				   memcpy(digits, file->sha256, SHORT_DIGITS), view);
	node_view_text(view, "id", file->id);
	node_view_text(view, "key", file->key);
	node_view_bytes(view, "bytes", (int64_t)file->bytes);
	node_view_flag(view, "is_unused", is_unused);
	if (!is_unused)
		return EDITOR_ATTACHMENT_ROW_KEPT;
	if (editor_consent_show(request, proposal, view))
		return EDITOR_ATTACHMENT_ROW_PROPOSED;
	return editor_consent_check(request->editor->dir, EDITOR_CONSENT_S, &proposal) &&
			       request->editor->settings.needs_two_people
		       ? EDITOR_ATTACHMENT_ROW_KEPT
		       : EDITOR_ATTACHMENT_ROW_UNUSED;
}
