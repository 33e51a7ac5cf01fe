#include "tools/editor/signing/first_title.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"

/* The register (secretariat/register.h) is replaced atomically, so reading needs no lock. */
struct catalog_value *editor_first_title_entry(const struct editor_request *request,
					       const char *member)
{
	const struct catalog_member *named = catalog_charter_member_named(request->charter, member);
	struct catalog_value *entries = NULL, *entry = NULL;
	struct catalog_buffer text = {0};

	if (tools_tree_read(request->editor->host->dir, "register.json", &text) == 0 &&
	    catalog_json_read(catalog_buffer_span(&text), &entries, NULL) == 0 &&
	    (named == NULL ||
	     catalog_value_get_bool(catalog_value_get(entries, member), "member") ||
	     strcmp(catalog_value_get_text(catalog_value_get(entries, member), "title"),
		    named->title) == 0))
		entry = catalog_value_take(entries, member);
	catalog_value_free(entries);
	catalog_buffer_close(&text);
	return entry;
}

const char *editor_first_title_read(struct editor_request *request,
				    char ret_title[EDITOR_FIRST_TITLE_BYTES])
{
	const char *member = request->editor->hosted;
	struct catalog_value *message, *state = NULL, *entry = NULL;

	ret_title[0] = '\0';
	if (catalog_charter_member_named(request->charter, member) == NULL)
		return ret_title;
	message = tools_call_request("hosted-state");
	catalog_map_text(&message, "member", member);
	if (editor_request_ask(request, message, &state) == 0 &&
	    catalog_value_get_count(state, "size") == 0)
		entry = editor_first_title_entry(request, member);
	snprintf(ret_title, EDITOR_FIRST_TITLE_BYTES, "%s",
		 catalog_value_get_text(entry, "other_title"));
	catalog_value_free(state);
	catalog_value_free(entry);
	return ret_title;
}
