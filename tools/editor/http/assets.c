#include "tools/editor/http/assets.h"

#include <string.h>

#include "tools/editor/http/embedded.h"
#include "tools/editor/http/response.h"

struct node_asset editor_assets_style = {.name = "editor.css", .text = editor_style};
struct node_asset editor_assets_script = {.name = "editor.js", .text = editor_script};
struct node_asset editor_assets_form_style = {.name = "form.css", .text = editor_form_style};
struct node_asset editor_assets_form_script = {.name = "form.js", .text = editor_form_script};

const struct node_asset *editor_assets_find(const char *path)
{
	static struct node_asset *const all[] = {&editor_assets_style, &editor_assets_script,
						 &editor_assets_form_style,
						 &editor_assets_form_script, NULL};
	size_t len = strlen(NODE_ASSET_PATH);

	return strncmp(path, NODE_ASSET_PATH, len) == 0 ? node_asset_find(all, path + len) : NULL;
}

int editor_assets_send(struct editor_request *request, const struct node_asset *asset)
{
	const struct catalog_span text = {(const uint8_t *)asset->text, strlen(asset->text)};
	int r = editor_response_bytes(request, asset->type, NULL, text);

	if (r == 0 && strcmp(editor_request_query(request, "v"), asset->version) == 0)
		r = editor_response_header(request, "Cache-Control", NODE_ASSET_CACHING);
	return r;
}
