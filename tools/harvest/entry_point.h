/* tools/harvest/entry_point.h - derives the first URL of a portal's catalogue from the type of
 * portal.
 *
 * It works on URLs and bytes and makes no requests.
 */
#ifndef TOOLS_HARVEST_ENTRY_POINT_H
#define TOOLS_HARVEST_ENTRY_POINT_H

#include "catalog/base/buffer.h"
#include "tools/web/address.h"
#include "tools/harvest/page.h"

/* The usual catalogue location for one type of portal. */
struct tools_entry_point_guess {
	const char *path;          /* relative to the portal's URL */
	enum tools_page_kind kind; /* expected response type */
	const char *word;          /* expected in the response */
};

/* Return the ith guess, in the order in which to try them; NULL past the last. */
const struct tools_entry_point_guess *tools_entry_point_guess_at(size_t i);

/* Append the URL of the first page of CKAN's package_search, given the URL of that action or of the
 * API.  Results here and below are NUL-terminated.  Returns 0, -EINVAL, -ENOMEM. */
int tools_entry_point_ckan(const char *url, bool is_api, struct catalog_buffer *ret_first);

/* Build a request to the OAI-PMH server at url: its arguments are replaced by these, and other
 * parameters, such as pycsw's mode=oaipmh, stay. */
int tools_entry_point_oai_request(const char *url, const struct tools_address_parameter *arguments,
				  size_t count, struct catalog_buffer *ret_url);

/* Build the URL of the first page of records in a format, keeping "set", "from" and "until". */
int tools_entry_point_oai(const char *url, const char *prefix, struct catalog_buffer *ret_first);

/* Do the same for CSW: ISO 19139 records, or plain ones for servers that have no others. */
int tools_entry_point_csw(const char *url, bool is_plain, struct catalog_buffer *ret_first);

/* Return whether url requests a page of the list that the guess for InvenioRDM begins. */
bool tools_entry_point_is_invenio(const char *url);

/* Return whether url already requests pages of records. */
bool tools_entry_point_is_first(enum tools_page_kind kind, const char *url);

#endif
