#include "tools/editor/signing/policy.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "tools/editor/http/assets.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/json.h"
#include "tools/editor/signing/state.h"

/* Copy *policy up to the end of a directive's sources, and advance it. */
static void copy_directive(struct node_html *html, const char **policy, const char *name)
{
	const char *end = strstr(*policy, name);

	assert(end != NULL);
	end += strcspn(end, ";");
	node_html_raw_n(html, *policy, (size_t)(end - *policy));
	*policy = end;
}

static int allow(struct editor_request *request, const struct catalog_value *peers)
{
	char standard[NODE_PAGE_POLICY_BYTES];
	struct catalog_buffer text = {0};
	struct node_html policy = {.buffer = &text};
	const char *rest = standard;
	int r;

	node_page_policy_for(&editor_assets_script, standard);
	copy_directive(&policy, &rest, "connect-src");
	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		node_html_raw(&policy, " ");
		node_html_raw(&policy,
			      catalog_value_get_text(catalog_value_at(peers, i, NULL), "url"));
		node_html_raw(&policy, "/log/");
		node_html_raw(&policy, request->editor->hosted);
		node_html_raw(&policy, "/checkpoint");
	}
	node_html_raw_n(&policy, rest, strlen(rest) + 1);
	r = policy.failed != 0 ? policy.failed
			       : editor_response_header(request, "Content-Security-Policy",
							(const char *)text.bytes);
	catalog_buffer_close(&text);
	return r;
}

int editor_signing_allow(struct editor_request *request)
{
	const struct node_error earlier = request->error;
	struct catalog_value *state = NULL;
	int r = editor_signing_state(request, -1, &state);

	if (r != 0) {
		node_view_text(request->view, "signing_obstacle", editor_signing_code(request, r));
		node_view_text(request->view, "signing_detail", request->error.text);
	}
	request->error = earlier;
	r = allow(request, catalog_value_get(state, "peers"));
	catalog_value_free(state);
	return r;
}
