/* tools/harvest/page.h - the facts about a portal's response.  tools/reader/page.h extracts them,
 * and tools/harvest/pager.h draws the conclusions. */
#ifndef TOOLS_HARVEST_PAGE_H
#define TOOLS_HARVEST_PAGE_H

#include <stdint.h>

#include "catalog/base/buffer.h"

#define TOOLS_PAGE_TEXT_BYTES   300
#define TOOLS_PAGE_FORMAT_BYTES 32

enum tools_page_kind {
	TOOLS_PAGE_FILE, /* any other response; it may link to a next page */
	TOOLS_PAGE_CKAN, /* package_search */
	TOOLS_PAGE_CKAN_API,
	TOOLS_PAGE_DATAVERSE,
	TOOLS_PAGE_NADA,    /* the search of a survey archive */
	TOOLS_PAGE_INVENIO, /* the search of InvenioRDM or Zenodo */
	TOOLS_PAGE_OAI,
	TOOLS_PAGE_CSW,
	TOOLS_PAGE_HTML, /* a web page, not a page of a catalogue */
};

/* Protocol errors that the caller can react to. */
enum tools_page_error {
	TOOLS_PAGE_ERROR_OTHER,
	TOOLS_PAGE_ERROR_HTML,     /* a web page, such as a login form */
	TOOLS_PAGE_ERROR_EXPIRED,  /* OAI-PMH: the resumption token is no longer valid */
	TOOLS_PAGE_ERROR_ARGUMENT, /* OAI-PMH: badArgument */
	TOOLS_PAGE_ERROR_SCHEMA,   /* the requested record format is not supported */
};

struct tools_page {
	struct catalog_buffer next; /* URL of the next page, NUL-terminated; empty if none */
	struct catalog_buffer ids;  /* one NUL-terminated key for each record that has one */
	uint64_t records;           /* on this page; 0 unless is_counted */
	uint64_t total;             /* on all pages; 0 if the page does not say */
	bool is_counted;
	bool is_list;    /* a JSON array or rows of text, which may be paged without a link */
	bool is_last;    /* it states that no page follows */
	bool has_more;   /* it states that a page follows, but gives no usable link */
	bool has_rdf;    /* RDF records, whose ids are not those of the protocol */
	char offset[16]; /* the API's offset parameter, if the response shows which; else "" */
	char format[TOOLS_PAGE_FORMAT_BYTES]; /* of a JSON list's records, as in --format; or "" */
	enum tools_page_error error;
	char problem[TOOLS_PAGE_TEXT_BYTES]; /* why this is not a valid page; "" if it is */
};

void tools_page_close(struct tools_page *page);

/* The result of looking up one record at a portal. */
enum tools_lookup_result {
	TOOLS_LOOKUP_UNKNOWN, /* the protocol has no lookup, or the response does not say */
	TOOLS_LOOKUP_GONE,    /* deleted, or no longer public */
	TOOLS_LOOKUP_PRESENT,
};

#endif
