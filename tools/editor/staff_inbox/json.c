#include "tools/editor/staff_inbox/json.h"

#include <stdio.h>

#include "catalog/base/map.h"
#include "tools/editor/inbox/application.h"

static struct catalog_value *describe_messages(const struct editor_inbox_request *request,
					       editor_staff_inbox_namer *name_state)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < request->message_count; i++) {
		const struct editor_inbox_message *message = &request->messages[i];
		struct catalog_value *map = catalog_map_new();

		catalog_map_text(&map, "state", name_state(message->state));
		catalog_map_time(&map, "time", message->time_s);
		catalog_map_text(&map, "user", message->user);
		catalog_map_text(&map, "text", message->text);
		catalog_map_push(&r, list, map);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

struct catalog_value *editor_staff_inbox_json(const struct editor *editor,
					      const struct editor_inbox_request *request,
					      editor_staff_inbox_namer *name_state)
{
	char url[NODE_CONFIG_URL_BYTES + sizeof "//" EDITOR_APPLICATION_PATH +
		 EDITOR_INBOX_ID_BYTES];
	struct catalog_value *map = catalog_map_new();

	(void)snprintf(url, sizeof url, "%s/%s/%s", editor->url,
		       request->kind == EDITOR_INBOX_APPLICATION ? EDITOR_APPLICATION_PATH
		       : request->kind == EDITOR_INBOX_COMPLAINT ? EDITOR_INBOX_COMPLAINTS_PATH
								 : "inbox",
		       request->id); /* it fits */
	catalog_map_text(&map, "id", request->id);
	catalog_map_text(&map, "kind", editor_inbox_kind_name(request->kind));
	catalog_map_time(&map, "created", request->created_s);
	catalog_map_text(&map, "editor_url", url);
	catalog_map_text(&map, "listing", request->listing);
	catalog_map_text(&map, "title", request->title);
	catalog_map_text(&map, "language", request->language);
	catalog_map_text(&map, "name", request->name);
	catalog_map_text(&map, "email", request->email);
	catalog_map_text(&map, "institution", request->institution);
	catalog_map_text(&map, "country", request->country);
	catalog_map_text(&map, "period", request->period);
	catalog_map_text(&map, "purpose", request->purpose);
	if (request->kind == EDITOR_INBOX_ACCESS) {
		catalog_map_text(&map, "category", request->terms.category);
		catalog_map_text(&map, "country_code", request->terms.country);
		catalog_map_count(&map, "accepted_entry", request->terms.entry);
		catalog_map_bool(&map, "breaks_terms", request->terms.broken != 0);
	}
	if (request->kind == EDITOR_INBOX_APPLICATION) {
		catalog_map_text(&map, "sector", request->application.sector);
		catalog_map_bool(&map, "needs_host", request->application.needs_host);
	}
	catalog_map_value(&map, "messages", describe_messages(request, name_state));
	return map;
}
