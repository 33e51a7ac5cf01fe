#include "tools/harvest/pages.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"

int tools_pages_add(struct tools_pages *pages, const char *path, const char *url, const char *type,
		    bool is_supplement)
{
	struct tools_pages_item item;

	if (CATALOG_ARRAY_RESERVE(&pages->items, &pages->room, pages->count + 1) != 0)
		return -ENOMEM;
	item = (struct tools_pages_item){strdup(path), strdup(url), strdup(type), is_supplement};
	if (item.path == NULL || item.url == NULL || item.type == NULL) {
		free(item.type);
		free(item.path);
		free(item.url);
		return -ENOMEM;
	}
	pages->items[pages->count++] = item;
	return 0;
}

int tools_pages_add_all(struct tools_pages *pages, const struct tools_pages *more,
			bool is_supplement)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < more->count; i++)
		r = tools_pages_add(pages, more->items[i].path, more->items[i].url,
				    more->items[i].type, is_supplement);
	return r;
}

void tools_pages_close(struct tools_pages *pages)
{
	for (size_t i = 0; i < pages->count; i++) {
		free(pages->items[i].path);
		free(pages->items[i].url);
		free(pages->items[i].type);
	}
	free(pages->items);
	*pages = (struct tools_pages){0};
}
