#include "tools/editor/signing/page.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/hosting/limits.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/policy.h"
#include "tools/editor/signing/state.h"

int editor_signing_page(struct editor_request *request, const char *template)
{
	char federation[CATALOG_HASH_HEX_BYTES];
	int r = editor_signing_allow(request);

	catalog_hash_to_hex(catalog_charter_federation(request->charter), federation);
	node_view_text(request->view, "federation_id", federation);
	node_view_text(request->view, "member_name", request->editor->hosted);
	return r != 0 ? r : editor_response_page(request, template, NODE_WORDS("Publishing"));
}

bool editor_signing_is_at_limit(const struct catalog_value *state)
{
	return catalog_value_get_count(state, "batches_today") >= NODE_HOSTING_BATCHES_MAX;
}

/* A number of one digit in the query, or -1. */
static int read_count(const struct editor_request *request, const char *name)
{
	const char *text = editor_request_query(request, name);

	return strlen(text) == 1 && text[0] >= '0' && text[0] <= '9' ? text[0] - '0' : -1;
}

/* Whether there is no other node that a browser could ask. */
static bool is_only_node(struct editor_request *request)
{
	const struct node_error earlier = request->error;
	struct catalog_value *state = NULL;
	bool is_only = editor_signing_state(request, -1, &state) == 0 &&
		       catalog_value_count(catalog_value_get(state, "peers")) == 0;

	request->error = earlier;
	catalog_value_free(state);
	return is_only;
}

void editor_signing_add_nodes(struct editor_request *request)
{
	int asked = read_count(request, "asked"), received = read_count(request, "received");
	struct node_view *view;

	if (request->editor->hosted[0] == '\0' || received < 0)
		return;
	view = node_view_map(request->view, "nodes");
	node_view_flag(view, "has_others", asked > 0 || received > 0 || !is_only_node(request));
	node_view_flag(view, "alone", asked == 0);
	node_view_count(view, "asked", asked > 0 ? asked : 0);
	node_view_count(view, "received", received);
}
