#include "node/http/page/mailto.h"

#include <string.h>

#include "catalog/base/url.h"

int node_mailto_encode(struct catalog_buffer *url, const char *text)
{
	int r = catalog_buffer_reserve(url, 3 * strlen(text) + 1);

	if (r == 0)
		url->len += catalog_url_segment(text, (char *)url->bytes + url->len);
	return r;
}

int node_mailto_begin(struct catalog_buffer *url, const char *address)
{
	const char *at = strrchr(address, '@');
	int r = catalog_buffer_print(url, "mailto:");

	for (const char *c = address; *c != '\0' && r == 0; c++)
		r = c == at ? catalog_buffer_append(url, c, 1)
			    : node_mailto_encode(url, (const char[]){*c, '\0'});
	return r;
}

void node_mailto_add(struct node_view *parent, const char *address)
{
	struct catalog_buffer url = {0};

	node_page_take(parent, "mailto", &url, node_mailto_begin(&url, address));
}
