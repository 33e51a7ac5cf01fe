/* tools/reader/page.h - classifies a portal's response and extracts its paging information. */
#ifndef TOOLS_READER_PAGE_H
#define TOOLS_READER_PAGE_H

#include "catalog/reader/core/types.h"
#include "tools/harvest/page.h"

/* A larger response is a whole file rather than a page: its records are counted, not parsed. */
#define TOOLS_PAGE_KEYED_BYTES_MAX ((size_t)32 * 1024 * 1024)

/* Classify a response from url by its first bytes. */
enum tools_page_kind tools_page_kind_of(struct catalog_span head, const char *url);

/* Detect the format of text as the reader would; CATALOG_READER_AUTO if it has none. */
enum catalog_reader_format tools_page_detect(struct catalog_span text);

/* Whether a response is a server's list of the files in a folder. */
bool tools_page_is_index(struct catalog_span text);

/* Whether a web page describes datasets itself, as catalog/reader/html.c reads them. */
bool tools_page_lists(struct catalog_span text);

/* Whether a web page links to a next page or to its JSON form.  The link to the JSON form is
 * written to ret_json, which is "" if there is none. */
bool tools_page_is_partial(struct catalog_span text, char *ret_json, size_t room);

/* Inspect a page from url that follows `before` records on earlier pages.  The caller ends
 * *ret_page with tools_page_close().  Returns 0, -ENOMEM. */
int tools_page_look(enum tools_page_kind kind, struct catalog_span text, const char *url,
		    uint64_t before, struct tools_page *ret_page);

/* The same for a page that is read with options->mapping; options->base_url is its URL. */
int tools_page_look_mapped(struct catalog_span text, const struct catalog_reader_options *options,
			   struct tools_page *ret_page);

/* Count a record of a page; id is copied and may be NULL.  Returns 0, -ENOMEM. */
int tools_page_count(struct tools_page *page, const char *id);

/* The same for a record without an id, under the hash of its text. */
int tools_page_count_text(struct tools_page *page, struct catalog_span text);

#endif
