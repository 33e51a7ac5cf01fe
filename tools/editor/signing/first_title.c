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

/* The application that a tenant was offered to (inbox/store.h), or NULL.  The register only gets
 * its second name a moment after the admission.  The caller owns the result. */
static struct catalog_value *read_application(const struct editor *tenant)
{
	struct catalog_buffer id = {0}, text = {0};
	struct catalog_value *application = NULL;
	char path[64];

	if (tools_tree_read(tenant->dir, "application", &id) == 0 && id.len > 0 &&
	    snprintf(path, sizeof path, "inbox/%.*s.json", (int)id.len, (const char *)id.bytes) <
		    (int)sizeof path &&
	    tools_tree_read(tenant->host->dir, path, &text) == 0)
		(void)catalog_json_read(catalog_buffer_span(&text), &application,
					NULL); /* or NULL */
	catalog_buffer_close(&id);
	catalog_buffer_close(&text);
	return application;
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
	    catalog_value_get_count(state, "size") == 0) {
		entry = editor_first_title_entry(request, member);
		if (catalog_value_get(entry, "other_title") == NULL) {
			catalog_value_free(entry);
			entry = read_application(request->editor);
		}
	}
	snprintf(ret_title, EDITOR_FIRST_TITLE_BYTES, "%s",
		 catalog_value_get_text(entry, "other_title"));
	catalog_value_free(state);
	catalog_value_free(entry);
	return ret_title;
}
