#include "tools/harvest/recover.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "tools/harvest/paging.h"
#include "tools/harvest/skipped.h"
#include "tools/web/address.h"

#define PLACE_BYTES 300

static bool has_failed(const struct tools_page *page)
{
	return page->problem[0] != '\0';
}

/* Request url with these parameters changed.  Replaces *page. */
static int get(struct tools_recover *recover, const char *url,
	       const struct tools_address_parameter *parameters, size_t count, bool counts,
	       struct tools_page *page, struct node_error *error)
{
	struct catalog_buffer changed = {0};
	int r = count > 0 ? tools_address_with(url, parameters, count, &changed) : 0;

	tools_page_close(page);
	*page = (struct tools_page){0};
	if (r == 0 && ++recover->requests > TOOLS_RECOVER_REQUESTS_MAX)
		r = node_error_set(error, -EAGAIN,
				   "%.300s: too many records fail (limit 1,000 extra requests)",
				   url);
	if (r == 0)
		r = recover->get(recover->arg, count > 0 ? (const char *)changed.bytes : url,
				 counts, page, error);
	if (r == 0 && counts && !has_failed(page))
		recover->adjacent = 0;
	catalog_buffer_close(&changed);
	return r == -EINVAL ? -ENOTSUP : r;
}

static int skip(struct tools_recover *recover, const char *url, const char *place, const char *name,
		const struct tools_page *page, struct node_error *error)
{
	char why[TOOLS_PAGE_TEXT_BYTES + 16];

	/* An error about the format shows that the server works. */
	if (page->error != TOOLS_PAGE_ERROR_SCHEMA &&
	    ++recover->adjacent > TOOLS_RECOVER_ADJACENT_MAX)
		return node_error_set(error, -EAGAIN, "%.300s: %.200s, also for single records",
				      url, page->problem);
	(void)snprintf(why, sizeof why, "no record (%s)",
		       has_failed(page) ? page->problem : "the response is empty"); /* it fits */
	return tools_skipped_add(&recover->pager->skipped, url, place, name, why);
}

/* --- lists with positions -------------------------------------------------------------------- */

struct range {
	struct tools_recover *recover;
	const char *url;
	struct tools_paging_window window;
	struct tools_page page; /* the last response */
	struct node_error *error;
};

/* Request size records from a position on.  only_ids: without building CKAN's records. */
static int get_part(struct range *range, uint64_t position, uint64_t size, bool counts,
		    bool only_ids)
{
	struct catalog_buffer url = {0};
	int r = tools_paging_narrow(range->url, &range->window, position, size, &url);

	if (r == 0)
		r = get(range->recover, (const char *)url.bytes,
			&(struct tools_address_parameter){"fl", "id"}, only_ids, counts,
			&range->page, range->error);
	catalog_buffer_close(&url);
	return r;
}

/* Check that the server can return a single record.  The first ones may be the bad ones. */
static int check_server(struct range *range)
{
	const uint64_t positions[] = {0, 1, range->window.size};

	for (size_t i = 0; i < COUNT(positions); i++) {
		int r = get_part(range, positions[i], 1, false, false);

		if (r != 0 || (!has_failed(&range->page) && range->page.records > 0))
			return r == 0 && range->page.records > 1 ? -ENOTSUP : r;
	}
	return -ENOTSUP;
}

/* A CKAN id is no `name`: the listing's id may come from another field. */
static int skip_position(struct range *range, uint64_t position)
{
	struct tools_page failure = range->page;
	char place[PLACE_BYTES];
	int r = 0, len = snprintf(place, sizeof place, "record %" PRIu64 " of the list",
				  position + 1); /* it fits */

	failure.next = failure.ids = (struct catalog_buffer){0};
	if (range->recover->pager->kind == TOOLS_PAGE_CKAN)
		r = get_part(range, position, 1, false, true);
	if (r == 0 && !has_failed(&range->page) && range->page.ids.len > 0)
		(void)snprintf(place + len, sizeof place - (size_t)len, " (%.200s)",
			       (const char *)range->page.ids.bytes); /* it fits */
	return r != 0 ? r : skip(range->recover, range->url, place, NULL, &failure, range->error);
}

static int bisect(struct range *range, struct catalog_buffer *ret_next)
{
	const struct tools_pager *pager = range->recover->pager;
	const struct tools_page *page = &range->page;
	uint64_t at = range->window.position, end = at + range->window.size;
	uint64_t suspect = end; /* a record before this position fails */
	int r = check_server(range);

	while (r == 0 && at < end && (pager->total == 0 || at < pager->total)) {
		uint64_t size = suspect > at ? (suspect - at + 1) / 2 : end - at;

		if (range->window.is_numbered || range->recover->adjacent > 1)
			size = 1;
		r = get_part(range, at, size, true, false);
		if (r != 0)
			break;
		if (!has_failed(page) && page->records == 0 && pager->total == 0)
			return 0;
		if (!has_failed(page))
			at += page->records > 0 ? page->records : size;
		else if (size > 1)
			suspect = at + size;
		else
			r = skip_position(range, (suspect = at++));
	}
	range->recover->passed = at - range->window.position;
	if (r != 0 || (pager->total > 0 && at >= pager->total))
		return r;
	return tools_paging_narrow(range->url, &range->window, at, range->window.size, ret_next);
}

/* --- OAI-PMH --------------------------------------------------------------------------------- */

static int get_record(struct tools_recover *recover, const char *id, struct node_error *error)
{
	const struct tools_address_parameter parameters[] = {
		{"verb", "GetRecord"}, {"identifier", id}, {"set", NULL},
		{"from", NULL},        {"until", NULL},    {"resumptionToken", NULL}};
	struct tools_pager *pager = recover->pager;
	struct tools_page page = {0};
	int r = get(recover, pager->first, parameters, COUNT(parameters), true, &page, error);

	if (r == 0 && (has_failed(&page) || page.records == 0)) {
		r = skip(recover, pager->first, id, id, &page, error);
		if (r == 0)
			r = tools_idset_add(&pager->ids, id);
	}
	tools_page_close(&page);
	return r;
}

/* A malformed page still has its headers and its token.  Otherwise ListIdentifiers gives them,
 * provided that the server's tokens do not depend on the verb. */
static int get_each(struct tools_recover *recover, const char *url, const struct tools_page *failed,
		    struct catalog_buffer *ret_next, struct node_error *error)
{
	const struct tools_address_parameter verb = {"verb", "ListIdentifiers"};
	struct tools_page headers = {0};
	const struct tools_page *page = failed->records > 0 ? failed : &headers;
	int r = page == failed ? 0 : get(recover, url, &verb, 1, false, &headers, error);
	const char *ids = (const char *)page->ids.bytes;

	if (r == 0 && (has_failed(&headers) || page->records == 0))
		r = -ENOTSUP;
	recover->passed = r == 0 ? page->records : 0;
	if (r == 0 && page->total > recover->pager->total)
		recover->pager->total = page->total;
	for (size_t at = 0; r == 0 && at < page->ids.len; at += strlen(ids + at) + 1) {
		/* pycsw 2.6 repeats one identifier in all headers of ListIdentifiers. */
		r = at > 0 && strcmp(ids, ids + at) == 0 ? -ENOTSUP
							 : get_record(recover, ids + at, error);
	}
	if (r == 0)
		r = catalog_buffer_append(ret_next, page->next.bytes, page->next.len);
	tools_page_close(&headers);
	return r;
}

int tools_recover_page(struct tools_recover *recover, const char *url,
		       const struct tools_page *failed, uint64_t before, uint64_t page_size,
		       struct catalog_buffer *ret_next, struct node_error *ret_error)
{
	struct tools_pager *pager = recover->pager;
	struct range range = {.recover = recover, .url = url, .error = ret_error};
	int r = -ENOTSUP;

	recover->passed = 0;
	if (pager->kind == TOOLS_PAGE_OAI)
		r = get_each(recover, url, failed, ret_next, ret_error);
	else if (tools_paging_window(pager->kind, url, before, page_size, &range.window))
		r = bisect(&range, ret_next);
	tools_page_close(&range.page);
	return r;
}

/* --- CSW ------------------------------------------------------------------------------------- */

int tools_recover_name_csw(struct tools_pager *pager)
{
	static const struct tools_address_parameter brief[] = {
		{"elementSetName", "brief"},
		{"outputSchema", "http://www.opengis.net/cat/csw/2.0.2"}};
	struct tools_pager names = {.ask = pager->ask,
				    .kind = TOOLS_PAGE_CSW,
				    .known = &pager->ids,
				    .wants_unknown = true};
	struct catalog_value *skipped = NULL;
	struct catalog_buffer url = {0};
	struct node_error ignored;
	int r = tools_address_with(pager->first, brief, COUNT(brief), &url);

	if (r == 0)
		r = tools_pager_run(&names, (const char *)url.bytes, &ignored);
	for (size_t at = 0; r == 0 && at < names.unknown.len;) {
		const char *id = (const char *)names.unknown.bytes + at;

		r = catalog_value_count(skipped) == TOOLS_SKIPPED_MAX
			    ? -E2BIG
			    : tools_skipped_add(&skipped, pager->first, id, id,
						"no record (the server cannot return it in the "
						"requested format)");
		at += strlen(id) + 1;
	}
	if (r == 0 && tools_pager_is_complete(&names) &&
	    pager->read + catalog_value_count(skipped) == pager->total) {
		catalog_value_free(pager->skipped);
		pager->skipped = skipped;
		skipped = NULL;
	}
	catalog_value_free(skipped);
	catalog_buffer_close(&url);
	tools_pager_close(&names);
	return r == -EINTR || r == -ENOMEM ? r : 0;
}
