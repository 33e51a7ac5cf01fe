/* tools/editor/http/assets.h - the editor's style sheets and scripts (node/http/page/asset.h). */
#ifndef TOOLS_EDITOR_HTTP_ASSETS_H
#define TOOLS_EDITOR_HTTP_ASSETS_H

#include "node/http/page/asset.h"
#include "tools/editor/http/request.h"

extern struct node_asset editor_assets_style, editor_assets_script;
extern struct node_asset editor_assets_form_style, editor_assets_form_script;

/* The asset at a path without a query; NULL if there is none. */
const struct node_asset *editor_assets_find(const char *path);

/* Respond with an asset.  Returns 0, -ENOMEM. */
int editor_assets_send(struct editor_request *request, const struct node_asset *asset);

#endif
