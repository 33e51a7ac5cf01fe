#include "tools/editor/signing/first_title.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"

/* The register is replaced atomically, so reading it needs no lock. */
const char *editor_first_title_read(struct editor_request *request,
				    char ret_title[EDITOR_FIRST_TITLE_BYTES])
{
	const struct editor *editor = request->editor;
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, editor->hosted);
	struct catalog_value *message, *state = NULL, *entries = NULL;
	const struct catalog_value *entry;
	struct catalog_buffer text = {0};

	ret_title[0] = '\0';
	if (member == NULL)
		return ret_title;
	message = tools_call_request("hosted-state");
	catalog_map_text(&message, "member", member->name);
	if (editor_request_ask(request, message, &state) == 0 &&
	    catalog_value_get_count(state, "size") == 0 &&
	    tools_tree_read(editor->host->dir, "register.json", &text) == 0)
		(void)catalog_json_read(catalog_buffer_span(&text), &entries,
					NULL); /* or no entry */
	entry = catalog_value_get(entries, member->name);
	if (catalog_value_get_bool(entry, "member") ||
	    strcmp(catalog_value_get_text(entry, "title"), member->title) == 0)
		snprintf(ret_title, EDITOR_FIRST_TITLE_BYTES, "%s",
			 catalog_value_get_text(entry, "other_title"));
	catalog_value_free(state);
	catalog_value_free(entries);
	catalog_buffer_close(&text);
	return ret_title;
}
