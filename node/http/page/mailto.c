#include "node/http/page/mailto.h"

#include <string.h>

#include "catalog/base/url.h"

int node_mailto_begin(struct catalog_buffer *url, const char *address)
{
	const char *at = strrchr(address, '@');
	int r = catalog_buffer_print(url, "mailto:");

	for (const char *c = address; *c != '\0' && r == 0; c++)
		r = catalog_url_append(url, c, 1, c == at ? "@" : "");
	return r;
}

void node_mailto_add(struct node_view *parent, const char *address)
{
	struct catalog_buffer url = {0};

	node_page_take(parent, "mailto", &url, node_mailto_begin(&url, address));
}
