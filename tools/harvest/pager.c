/* One loop serves every protocol: fetch a page, let the reader program extract its facts, go to
 * the next.  The loop knows nothing of earlier runs.  A cached, fresh response replaces a request,
 * so an interrupted run is replayed without requests up to the page where it stopped.
 */
#include "tools/harvest/pager.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/digest.h"
#include "catalog/base/iri.h"
#include "tools/command/output.h"
#include "tools/web/address.h"
#include "tools/harvest/inspect.h"
#include "tools/harvest/paging.h"
#include "tools/harvest/recover.h"
#include "tools/harvest/scope.h"

#define DONE 1 /* no page follows; not an error */

/* Elasticsearch stops counting here by default, so the true total may be larger. */
#define SEARCH_WINDOW 10000

#define NOTE "unlinked-pages" /* not empty once a guessed URL has had further records */

/* The state of one pass over the list. */
struct walk {
	struct tools_pager *pager;
	struct catalog_buffer url;  /* to fetch next */
	struct tools_idset visited; /* URLs, and hashes of responses */
	size_t count;               /* pages accepted, including those omitted as known */
	uint64_t records;           /* on them, including duplicates */
	uint64_t page_size;         /* records on the first page */
	bool has_links;             /* a page has named its successor */
	bool is_guess;              /* url is a guess: no page named it */
	bool has_more;              /* the last page stated that another follows */
	bool is_limited;            /* something shows that the server limits pages */
	bool has_validator;         /* the first page was served like a static file */
	bool was_paged;             /* see NOTE */
	bool is_page_one;           /* url is page_one */
	struct catalog_buffer by_offset, page_one; /* see tools_paging_alternatives() */
	bool repeats_arguments; /* OAI-PMH: tokens are sent with the first request's arguments */
	const char *open_end;   /* why more records may follow the last page; NULL: none do */
	bool is_list;           /* as in struct tools_page, of the first page */
	struct tools_recover recover;
};

static bool has_all(const struct tools_pager *pager)
{
	return pager->total > 0 &&
	       pager->read + catalog_value_count(pager->skipped) >= pager->total;
}

static int set_url(struct walk *walk, const char *url)
{
	walk->url.len = 0;
	return catalog_buffer_append(&walk->url, url, strlen(url) + 1);
}

/* End the walk at walk->url, which is not a usable page. */
static int break_off(struct walk *walk, const char *why)
{
	(void)node_error_set(&walk->pager->broken, -EBADMSG, "%s: %s",
			     (const char *)walk->url.bytes, why);
	return DONE;
}

/* --- one page -------------------------------------------------------------------------------- */

/* How many of a page's records are in set. */
static uint64_t count_in(const struct tools_page *page, const struct tools_idset *set)
{
	const char *ids = (const char *)page->ids.bytes;
	uint64_t count = 0;

	for (size_t at = 0; at < page->ids.len; at += strlen(ids + at) + 1)
		count += tools_idset_has(set, ids + at);
	return count;
}

/* Add a page to the list.  A record that an earlier page had counts once: it has moved, and may
 * have displaced another.  Equal ids within one page are separate records of the source. */
static int accept_page(struct walk *walk, const char *url, const struct tools_cache_page *kept,
		       const struct tools_page *page, const char *digest)
{
	struct tools_pager *pager = walk->pager;
	const char *ids = (const char *)page->ids.bytes;
	bool is_known = pager->known != NULL && page->is_counted &&
			count_in(page, pager->known) == page->records;
	bool is_empty = page->is_counted && page->records == 0 && walk->count > 0;
	int r = is_known || is_empty
			? 0
			: tools_pages_add(&pager->pages, kept->path, url, kept->type, false);

	pager->read += page->records - count_in(page, &pager->ids);
	for (size_t at = 0; r == 0 && at < page->ids.len; at += strlen(ids + at) + 1) {
		if (pager->wants_unknown && !tools_idset_has(pager->known, ids + at) &&
		    !tools_idset_has(&pager->ids, ids + at))
			r = catalog_buffer_append(&pager->unknown, ids + at, strlen(ids + at) + 1);
		if (r == 0)
			r = tools_idset_add(&pager->ids, ids + at);
	}
	if (r == 0 && pager->sample.len == 0 && page->ids.len > 0)
		r = catalog_buffer_append(&pager->sample, ids, strlen(ids) + 1);
	if (pager->format[0] == '\0')
		memcpy(pager->format, page->format, sizeof pager->format);
	if (r == 0)
		r = tools_idset_add(&walk->visited, url);
	if (r == 0 && !is_empty)
		r = tools_idset_add(&walk->visited, digest);
	if (walk->count++ == 0) {
		walk->page_size = page->records;
		walk->is_list = page->is_list && !page->has_rdf;
		walk->has_validator = kept->etag[0] != '\0' || kept->modified[0] != '\0';
	}
	walk->records += page->records;
	if (page->total > pager->total)
		pager->total = page->total;
	pager->has_rdf |= page->has_rdf;
	if (page->has_rdf && !page->is_counted && walk->count > 1)
		walk->open_end = "a page could not be read";
	tools_response_report(pager->ask, walk->count, pager->read, pager->total);
	return r;
}

/* Put the URL of the page that follows into ret_next; nothing if the list ends here. */
static int find_next(struct walk *walk, const struct tools_cache_page *kept,
		     const struct tools_page *page, struct catalog_buffer *ret_next)
{
	struct tools_pager *pager = walk->pager;
	const char *next = (const char *)page->next.bytes;
	int r = 0;

	walk->is_guess = false;
	if (page->next.len > 0)
		r = walk->repeats_arguments ? tools_address_merge(next, pager->first, ret_next)
					    : catalog_buffer_append(ret_next, next, page->next.len);
	else if (pager->kind == TOOLS_PAGE_FILE && kept->next[0] != '\0')
		r = catalog_iri_resolve(kept->from, kept->next, ret_next);
	walk->has_links |= ret_next->len > 0;
	if (r != 0 || ret_next->len > 0)
		return r;
	if (pager->kind == TOOLS_PAGE_FILE && !walk->has_links) {
		const struct tools_paging_state state = {.url = kept->from,
							 .is_first = walk->count == 1,
							 .has_validator = walk->has_validator &&
									  !walk->was_paged,
							 .records = walk->records,
							 .page_size = walk->page_size};

		r = tools_paging_guess(&state, page, ret_next);
		walk->is_guess = ret_next->len > 0;
		if (tools_paging_may_be_cut(&state, page))
			walk->open_end = "the URL has a record limit, and this format cannot be "
					 "paged; request CSV or JSON";
		if (r == 0 && walk->is_guess && state.is_first)
			r = tools_paging_alternatives(kept->from, page, &walk->by_offset,
						      &walk->page_one);
	}
	if (page->has_more && !walk->is_guess)
		walk->open_end = "a link to the next page or to a JSON form cannot be followed";
	walk->has_more = page->has_more;
	walk->is_limited = walk->was_paged || page->has_more ||
			   tools_paging_is_limit(pager->first, page->records);
	return r;
}

/* A guessed URL gave no further records.  That shows the list to be complete if it is a plain file
 * of a round length, or if the server does page and has no such page. */
static int end_guess(struct walk *walk, bool is_absent)
{
	if (!walk->is_page_one &&
	    (walk->count == 1 ? walk->is_limited : !is_absent || walk->has_more))
		walk->open_end = "the server limits the page size, and the next page was not found";
	return DONE;
}

static int inspect(const struct walk *walk, const char *url, const struct tools_cache_page *kept,
		   struct tools_page *ret_page, char ret_digest[CATALOG_HASH_HEX_BYTES],
		   struct node_error *error)
{
	const struct tools_pager *pager = walk->pager;
	struct catalog_span text;
	uint64_t total = 0;
	int r = tools_response_map(kept->path, &text, error);

	if (r != 0)
		return r;
	catalog_digest(text.bytes, text.len, ret_digest);
	tools_response_unmap(text);
	if (pager->kind != TOOLS_PAGE_FILE && tools_scope_has_filter(url, kept->from))
		return node_error_set(error, -EBADMSG,
				      "%.200s: the redirect to %.200s drops the filter; give the "
				      "new URL with the filter",
				      url, kept->from);
	if (pager->kind == TOOLS_PAGE_FILE && strcmp(pager->first, pager->ask->url) == 0)
		r = tools_response_total(pager->ask, &total, error);
	if (r == 0)
		r = tools_inspect_page(pager->ask, kept, pager->kind, walk->records, ret_page,
				       error);
	/* If the records cannot be counted, links are the only evidence of completeness. */
	if (r == 0 && total > ret_page->total &&
	    (ret_page->is_counted || (!walk->has_links && kept->next[0] == '\0')))
		ret_page->total = total;
	if (r == 0 && walk->is_list && !ret_page->is_list && !walk->is_guess && !has_all(pager) &&
	    ret_page->problem[0] == '\0')
		(void)snprintf(ret_page->problem, sizeof ret_page->problem,
			       "the response is not a list like the first page");
	return r;
}

/* Whether a link has led to a wider list than the first URL asked for.  The token of OAI-PMH, like
 * any cursor, contains the filter; other protocols' URLs are made here. */
static bool has_lost_filter(const struct walk *walk, const struct tools_cache_page *kept,
			    const struct tools_page *page)
{
	struct tools_pager *pager = walk->pager;
	uint64_t total = page->total > pager->ask->total ? page->total : pager->ask->total;
	char before[TOOLS_OUTPUT_TEXT_BYTES], after[TOOLS_OUTPUT_TEXT_BYTES];
	const char *name = "";
	size_t len = tools_paging_dropped(pager->first, kept->from, &name);

	if (pager->kind != TOOLS_PAGE_FILE || len == 0 || pager->total == 0 ||
	    total <= pager->total)
		return false;
	tools_output_count(pager->total, before);
	tools_output_count(total, after);
	(void)node_error_set(
		&pager->doubt, -EBADMSG,
		"the link to %.200s drops the filter \"%.*s\" and the total grows from "
		"%s to %s, so that page was not published",
		kept->from, (int)len, name, before, after);
	return true;
}

/* --- bad records ----------------------------------------------------------------------------- */

/* Describe a failed request in *page, if one record can have caused it. */
static bool is_fault(const struct walk *walk, struct tools_page *page)
{
	int status = walk->pager->ask->status;

	if (status != 500 && status != 502)
		return false;
	(void)snprintf(page->problem, sizeof page->problem, "the server returned HTTP %d", status);
	return true;
}

static bool ignores_offset(const struct tools_pager *pager, const struct tools_page *page)
{
	return pager->kind == TOOLS_PAGE_FILE && page->records > 0 &&
	       count_in(page, &pager->ids) == page->records;
}

/* The `get` of struct tools_recover.  A response that does not count must be a new one. */
static int get_part(void *arg, const char *url, bool counts, struct tools_page *ret_page,
		    struct node_error *error)
{
	struct walk *walk = arg;
	struct tools_response *ask = walk->pager->ask;
	const struct tools_cache_page *kept = NULL;
	char digest[CATALOG_HASH_HEX_BYTES];
	bool was_recheck = ask->is_recheck;
	int r;

	ask->is_recheck |= !counts;
	ask->rechecks += !counts;
	ask->is_once = true;
	r = tools_response_page(ask, url, &kept, error);
	ask->is_once = false;
	if (r == -EAGAIN && ask->status == 429)
		r = tools_response_page(ask, url, &kept, error);
	ask->is_recheck = was_recheck;
	if (r != 0)
		return is_fault(walk, ret_page) ? 0 : r;
	r = inspect(walk, url, kept, ret_page, digest, error);
	if (r == 0 && ret_page->problem[0] != '\0')
		tools_cache_forget(ask->kept, kept->url);
	else if (r == 0 && (has_lost_filter(walk, kept, ret_page) ||
			    (counts && ignores_offset(walk->pager, ret_page))))
		r = -ENOTSUP;
	else if (r == 0 && counts)
		r = accept_page(walk, url, kept, ret_page, digest);
	return r;
}

/* Read the failed page at walk->url in parts, and move on.  Returns 0, DONE, -ENOTSUP if that is
 * impossible, or as tools_recover_page(). */
static int recover(struct walk *walk, const struct tools_page *page, struct node_error *error)
{
	struct tools_pager *pager = walk->pager;
	struct catalog_buffer next = {0};
	uint64_t before = walk->records;
	struct node_error why = {0};
	int r;

	if (pager->wants_unknown || page->error == TOOLS_PAGE_ERROR_HTML ||
	    (pager->kind == TOOLS_PAGE_OAI && page->error != TOOLS_PAGE_ERROR_OTHER &&
	     walk->count == 0))
		return -ENOTSUP;
	walk->is_guess = false;
	r = tools_recover_page(&walk->recover, (const char *)walk->url.bytes, page, before,
			       walk->page_size, &next, &why);
	walk->records = before + walk->recover.passed;
	if (r == 0 && before == 0)
		walk->page_size = walk->records;
	if (r == 0 && (next.len == 0 || (pager->stops_at_total && pager->total > 0)))
		r = DONE;
	if (r == 0) {
		walk->url.len = 0;
		r = walk->repeats_arguments ? tools_address_merge((const char *)next.bytes,
								  pager->first, &walk->url)
					    : set_url(walk, (const char *)next.bytes);
	}
	catalog_buffer_close(&next);
	/* If the server refuses the first attempt, the page's own error says more. */
	if (r < 0 && r != -EINTR && r != -ENOMEM && walk->recover.passed == 0)
		return -ENOTSUP;
	if (r < 0 && r != -ENOTSUP)
		*error = why;
	return r;
}

/* --- the next step --------------------------------------------------------------------------- */

/* Handle a response that is not a valid page.  Returns 0 to fetch walk->url, DONE, or as
 * recover(). */
static int handle_problem(struct walk *walk, const struct tools_page *page,
			  struct node_error *error)
{
	struct tools_pager *pager = walk->pager;
	struct catalog_buffer merged = {0};
	int r;

	/* Some servers put a token on their last page, and then reject it. */
	if (page->error == TOOLS_PAGE_ERROR_EXPIRED && has_all(pager))
		return DONE;
	/* pycsw requires metadataPrefix beside a token, although the protocol forbids it. */
	if (page->error == TOOLS_PAGE_ERROR_ARGUMENT && walk->count > 0 &&
	    !walk->repeats_arguments) {
		walk->repeats_arguments = true;
		r = tools_address_merge((const char *)walk->url.bytes, pager->first, &merged);
		catalog_buffer_close(&walk->url);
		walk->url = merged;
		return r;
	}
	r = page->error == TOOLS_PAGE_ERROR_EXPIRED ? -ENOTSUP : recover(walk, page, error);
	if (r != -ENOTSUP)
		return r;
	pager->error = page->error;
	return break_off(walk, page->problem);
}

/* Handle a request for walk->url that failed with r. */
static int handle_failure(struct walk *walk, int r)
{
	if (!walk->is_guess || (r != -ENOENT && r != -EACCES && r != -EBADMSG))
		return r;
	/* 400: an API that pages in some other way.  403: a rate limit, or else a signed URL of a
	 * static file, which allows no other parameter. */
	walk->is_limited |= r == -EBADMSG || (r == -EACCES && !walk->has_validator);
	return end_guess(walk, r == -ENOENT);
}

/* Fetch walk->url and move it on.  Returns 0, DONE, or as tools_response_page(). */
static int step(struct walk *walk, struct node_error *error)
{
	struct tools_pager *pager = walk->pager;
	const char *url = (const char *)walk->url.bytes;
	const struct tools_cache_page *kept = NULL;
	char digest[CATALOG_HASH_HEX_BYTES];
	struct catalog_buffer next = {0};
	struct tools_page page = {0};
	int r = tools_response_page(pager->ask, url, &kept, error);

	if (r != 0) {
		int recovered = is_fault(walk, &page) ? recover(walk, &page, error) : -ENOTSUP;

		return recovered == -ENOTSUP ? handle_failure(walk, r) : recovered;
	}
	r = inspect(walk, url, kept, &page, digest, error);
	if (r != 0)
		return r;
	if (page.problem[0] != '\0') {
		tools_cache_forget(pager->ask->kept, kept->url);
		r = handle_problem(walk, &page, error);
	} else if (has_lost_filter(walk, kept, &page)) {
		r = DONE;
	} else if (walk->is_guess && page.records > 0 &&
		   (tools_idset_has(&walk->visited, digest) ||
		    count_in(&page, &pager->ids) == page.records)) {
		r = end_guess(walk, false);
	} else if (walk->is_guess && !page.is_list) {
		r = handle_failure(walk, -EBADMSG);
	} else if (tools_idset_has(&walk->visited, digest)) {
		tools_cache_forget(pager->ask->kept, kept->url);
		r = break_off(walk, "the server returned an earlier page again");
	} else {
		r = accept_page(walk, url, kept, &page, digest);
		if (r == 0 && walk->is_guess && page.records > 0 && !walk->was_paged) {
			walk->was_paged = true;
			r = tools_cache_write_note(pager->ask->kept, NOTE, "yes", error);
		}
		if (r == 0 && !walk->is_page_one)
			r = find_next(walk, kept, &page, &next);
		if (r == 0 && (next.len == 0 || (pager->stops_at_total && pager->total > 0)))
			r = DONE;
		if (r == 0)
			r = set_url(walk, (const char *)next.bytes);
	}
	catalog_buffer_close(&next);
	tools_page_close(&page);
	return r;
}

/* --- the list -------------------------------------------------------------------------------- */

/* Decide whether the pages are the complete list. */
static void judge(struct tools_pager *pager, const struct walk *walk)
{
	char read[TOOLS_OUTPUT_TEXT_BYTES], total[TOOLS_OUTPUT_TEXT_BYTES];
	const char *why = walk->open_end;

	pager->is_paged = pager->kind != TOOLS_PAGE_FILE || walk->count > 1 || walk->has_links ||
			  pager->total > 0 || walk->was_paged;
	tools_output_count(pager->read, read);
	tools_output_count(pager->total, total);
	if (pager->doubt.text[0] != '\0')
		return;
	if (pager->total > 0 && !has_all(pager)) {
		pager->is_short = pager->broken.text[0] == '\0' && why == NULL &&
				  !tools_paging_is_midway(pager->first);
		(void)node_error_set(&pager->doubt, -EBADMSG, "read %s of %s records", read, total);
		return;
	}
	if (pager->kind == TOOLS_PAGE_FILE && pager->total == SEARCH_WINDOW)
		why = "search engines often stop counting at that number";
	else if (has_all(pager))
		why = NULL;
	else if (tools_paging_is_midway(pager->first))
		why = "the URL does not start at the first page";
	if (why != NULL)
		(void)node_error_set(&pager->doubt, -EBADMSG,
				     "read %s record%s, but the source may have more: %s", read,
				     pager->read == 1 ? "" : "s", why);
}

/* When guessing has come to an end, move walk->url to an alternative that is still untried. Returns
 * 0, DONE if there is none, -ENOMEM. */
static int try_alternative(struct walk *walk)
{
	bool is_static = walk->has_validator && !walk->is_limited;
	struct catalog_buffer *url = walk->count == 1 ? &walk->by_offset : &walk->page_one;
	int r;

	if (url->len == 0 || (walk->count == 1 && is_static) || has_all(walk->pager) ||
	    !tools_pager_is_complete(walk->pager))
		return DONE;
	if (walk->count == 1)
		walk->open_end = NULL; /* this attempt decides */
	walk->is_guess = true;
	walk->is_page_one = walk->count > 1;
	r = set_url(walk, (const char *)url->bytes);
	walk->by_offset.len = walk->page_one.len = 0;
	return r;
}

static int walk_list(struct tools_pager *pager, struct node_error *error)
{
	struct walk walk = {.pager = pager,
			    .recover = {.pager = pager, .get = get_part, .arg = &walk}};
	struct catalog_buffer note = {0};
	int r = tools_cache_read_note(pager->ask->kept, NOTE, &note, error);

	walk.was_paged = note.len > 1;
	catalog_buffer_close(&note);
	if (r == 0)
		r = set_url(&walk, pager->first);
	while (r == 0) {
		if (tools_idset_has(&walk.visited, (const char *)walk.url.bytes))
			r = has_all(pager) ? DONE
					   : break_off(&walk, "the next-page links form a loop");
		else if (walk.count == TOOLS_PAGER_PAGES_MAX)
			r = break_off(&walk, "too many pages (limit 100,000)");
		else
			r = step(&walk, error);
		if (r == DONE)
			r = try_alternative(&walk);
	}
	if (r == DONE && walk.count == 0)
		r = node_error_set(error, -EBADMSG, "%s", pager->broken.text);
	if (r < 0 && r != -EINTR && r != -ENOMEM && walk.count > 0) {
		pager->broken = *error;
		r = DONE;
	}
	if (r == DONE && pager->kind == TOOLS_PAGE_CSW && pager->read < pager->total &&
	    pager->broken.text[0] == '\0' && !pager->wants_unknown && !pager->has_rdf) {
		int named = tools_recover_name_csw(pager);

		r = named == 0 ? DONE : node_error_set(error, named, "interrupted");
	}
	if (r == DONE)
		judge(pager, &walk);
	catalog_buffer_close(&walk.url);
	catalog_buffer_close(&walk.by_offset);
	catalog_buffer_close(&walk.page_one);
	tools_idset_close(&walk.visited);
	return r == DONE ? 0 : r;
}

static int start(struct tools_pager *pager, const char *url, struct node_error *error)
{
	int r;

	tools_pager_close(pager);
	pager->first = strdup(url);
	r = pager->first == NULL ? -ENOMEM : walk_list(pager, error);
	return r == -ENOMEM ? node_error_set(error, r, "out of memory") : r;
}

int tools_pager_run(struct tools_pager *pager, const char *url, struct node_error *ret_error)
{
	int r = start(pager, url, ret_error);

	if (r != 0 || pager->error != TOOLS_PAGE_ERROR_EXPIRED || !pager->ask->is_resumed)
		return r;
	/* The token came from the cache of an interrupted run. */
	pager->ask->is_resumed = false;
	tools_cache_doubt(pager->ask->kept);
	return start(pager, url, ret_error);
}

bool tools_pager_is_complete(const struct tools_pager *pager)
{
	return pager->broken.text[0] == '\0' && pager->doubt.text[0] == '\0';
}

bool tools_pager_has_gaps(const struct tools_pager *pager)
{
	return pager->is_short || pager->skipped != NULL;
}

void tools_pager_close(struct tools_pager *pager)
{
	free(pager->first);
	tools_pages_close(&pager->pages);
	tools_idset_close(&pager->ids);
	catalog_buffer_close(&pager->sample);
	catalog_buffer_close(&pager->unknown);
	catalog_value_free(pager->skipped);
	*pager = (struct tools_pager){.ask = pager->ask,
				      .kind = pager->kind,
				      .known = pager->known,
				      .stops_at_total = pager->stops_at_total,
				      .wants_unknown = pager->wants_unknown};
}
