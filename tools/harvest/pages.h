/* tools/harvest/pages.h - a list of fetched responses, each in a file. */
#ifndef TOOLS_HARVEST_PAGES_H
#define TOOLS_HARVEST_PAGES_H

#include <stddef.h>

struct tools_pages_item {
	char *path, *url;
	char *type;         /* Content-Type; "" if it has none */
	bool is_supplement; /* only its records that no earlier page has are to be published */
};

/* {0} is the empty list. */
struct tools_pages {
	struct tools_pages_item *items;
	size_t count, room;
};

/* Append a page; the strings are copied.  Returns 0, -ENOMEM. */
int tools_pages_add(struct tools_pages *pages, const char *path, const char *url, const char *type,
		    bool is_supplement);

/* Append a copy of each page of more.  Returns 0, -ENOMEM. */
int tools_pages_add_all(struct tools_pages *pages, const struct tools_pages *more,
			bool is_supplement);

/* Free the list and leave it empty.  The files stay. */
void tools_pages_close(struct tools_pages *pages);

#endif
