#include "tools/harvest/harvest.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "tools/harvest/ckan_filter.h"
#include "tools/harvest/detail.h"
#include "tools/harvest/entry_point.h"
#include "tools/harvest/find.h"
#include "tools/harvest/inspect.h"
#include "tools/harvest/lookup.h"
#include "tools/harvest/oai.h"
#include "tools/harvest/paging.h"
#include "tools/harvest/skipped.h"

#define LEADS_MAX 2            /* from the home page of an OGC API to its records */
#define CSW_NOTE  "csw-format" /* not empty once the server was harvested as ISO 19139 */

struct tools_harvest {
	const char *url; /* as the user gave it */
	bool keeps_little;
	struct tools_source source;
};

static int out_of_memory(struct node_error *error)
{
	return node_error_set(error, -ENOMEM, "out of memory");
}

/* --- protocols ------------------------------------------------------------------------------- */

static int fetch_csw(struct tools_source *source, const char *url, bool is_plain,
		     struct node_error *error)
{
	struct catalog_buffer first = {0};
	int r = tools_entry_point_csw(url, is_plain, &first);

	if (r == 0)
		r = tools_source_fetch(source, TOOLS_PAGE_CSW, (const char *)first.bytes, error);
	catalog_buffer_close(&first);
	return r;
}

/* Dublin Core is harvested only from a server that rejects ISO 19139 by name and has never served
 * it: anything else may be a temporary fault. */
static int harvest_csw(struct tools_source *source, const char *url, struct node_error *error)
{
	struct catalog_buffer note = {0};
	int r;

	if (tools_entry_point_is_first(TOOLS_PAGE_CSW, url))
		return tools_source_fetch(source, TOOLS_PAGE_CSW, url, error);
	r = tools_cache_read_note(source->ask.kept, CSW_NOTE, &note, error);
	if (r == 0)
		r = fetch_csw(source, url, false, error);
	if (r == 0)
		r = tools_cache_write_note(source->ask.kept, CSW_NOTE, "ISO 19139", error);
	else if (source->lists[0].error == TOOLS_PAGE_ERROR_SCHEMA && note.len == 1)
		r = fetch_csw(source, url, true, error);
	catalog_buffer_close(&note);
	return r;
}

static int harvest_search(struct tools_source *source, enum tools_page_kind kind, const char *url,
			  struct node_error *error)
{
	int r = tools_source_fetch(source, kind, url, error);

	if (r != 0 || source->lists[0].read == 0)
		return r;
	tools_pages_close(&source->pages);
	return tools_detail_add_all(source, &source->lists[0].pages, false, error);
}

static int harvest_ckan(struct tools_source *source, const char *url, bool is_api,
			struct node_error *error)
{
	struct catalog_buffer named = {0}, first = {0};
	int r = tools_entry_point_ckan(url, is_api, &named);

	if (r == 0)
		r = tools_ckan_filter_resolve(&source->ask, (const char *)named.bytes, &first,
					      error);
	if (r == 0)
		r = tools_source_fetch(source, TOOLS_PAGE_CKAN, (const char *)first.bytes, error);
	catalog_buffer_close(&named);
	catalog_buffer_close(&first);
	return r;
}

/* Fetch the catalogue at url, which is of that kind. */
static int enter(struct tools_source *source, enum tools_page_kind kind, const char *url,
		 struct node_error *error)
{
	static const char *const names[] = {
		[TOOLS_PAGE_FILE] = "a file",   [TOOLS_PAGE_CKAN] = "CKAN",
		[TOOLS_PAGE_CKAN_API] = "CKAN", [TOOLS_PAGE_DATAVERSE] = "Dataverse",
		[TOOLS_PAGE_NADA] = "NADA",     [TOOLS_PAGE_OAI] = "OAI-PMH",
		[TOOLS_PAGE_CSW] = "CSW",       [TOOLS_PAGE_INVENIO] = "InvenioRDM",
		[TOOLS_PAGE_HTML] = ""};

	assert(kind != TOOLS_PAGE_HTML);
	(void)snprintf(source->format, sizeof source->format, "%s", names[kind]);
	switch (kind) {
	case TOOLS_PAGE_OAI: return tools_oai_harvest(source, url, error);
	case TOOLS_PAGE_CSW: return harvest_csw(source, url, error);
	case TOOLS_PAGE_DATAVERSE:
	case TOOLS_PAGE_NADA: return harvest_search(source, kind, url, error);
	case TOOLS_PAGE_CKAN:
	case TOOLS_PAGE_CKAN_API:
		return harvest_ckan(source, url, kind == TOOLS_PAGE_CKAN_API, error);
	case TOOLS_PAGE_INVENIO:
	case TOOLS_PAGE_FILE:
	case TOOLS_PAGE_HTML: break;
	}
	return tools_source_fetch(source, kind, url, error);
}

static int run(struct tools_source *source, const char *url, unsigned leads,
	       struct node_error *error);

/* Go from a page of an OGC API towards its records.  The query stays, since it may be a filter. */
static int follow(struct tools_source *source, const char *url,
		  const struct tools_inspect_class *class, unsigned leads, struct node_error *error)
{
	struct catalog_buffer below = {0};
	size_t end = strcspn(url, "?#"), len = end - (url[end - 1] == '/');
	int r;

	if (class->lead[0] == '\0' || leads == LEADS_MAX)
		return node_error_set(
			error, -ENOENT,
			"%.150s does not lead to one collection of records; give the URL of a "
			"collection's items%s%.150s",
			source->ask.url,
			class->has_datasets ? ", or publish each collection as a dataset with "
					    : ", which are listed at ",
			url);
	if (catalog_buffer_print(&below, "%.*s/%s%s%c", (int)len, url, class->lead, url + end,
				 '\0') != 0)
		return out_of_memory(error);
	r = run(source, (const char *)below.bytes, leads + 1, error);
	catalog_buffer_close(&below);
	return r;
}

/* The given URL has failed with r.  If it is a page of a list, one record may be the cause. */
static int enter_failed(struct tools_source *source, const char *url, int r,
			struct node_error *error)
{
	const char *known = tools_cache_entrance(source->ask.kept);
	struct tools_paging_window window;

	if (r == -ENOENT && tools_ckan_filter_is_known(&source->ask, known)) /* it was renamed */
		return enter(source, TOOLS_PAGE_CKAN, known, error);
	if (source->ask.status != 500)
		return r;
	if (strstr(url, "/action/package_search") != NULL)
		return enter(source, TOOLS_PAGE_CKAN, url, error);
	for (enum tools_page_kind kind = TOOLS_PAGE_OAI; kind <= TOOLS_PAGE_CSW; kind++)
		if (tools_entry_point_is_first(kind, url))
			return enter(source, kind, url, error);
	return tools_paging_window(TOOLS_PAGE_FILE, url, 0, 0, &window)
		       ? enter(source, TOOLS_PAGE_FILE, url, error)
		       : r;
}

/* Harvest the web page at url, or its JSON form if that is the same list in a known format. */
static int enter_page(struct tools_source *source, const char *url, const char *link,
		      struct node_error *error)
{
	const struct tools_cache_page *kept = NULL;
	struct catalog_buffer json = {0};
	struct tools_page page = {0};
	const char *filter;
	int r = link[0] == '\0' || catalog_iri_resolve(url, link, &json) != 0 ||
				tools_paging_dropped(url, (const char *)json.bytes, &filter) > 0
			? -ENOENT
			: tools_response_page(&source->ask, (const char *)json.bytes, &kept, error);

	if (r == 0)
		r = tools_inspect_page(&source->ask, kept, TOOLS_PAGE_FILE, 0, &page, error);
	if (r == 0 && page.format[0] != '\0' && strcmp(page.format, "objects") != 0)
		url = (const char *)json.bytes;
	/* After a temporary error, the page would replace complete listings with excerpts. */
	if (r == 0 || r == -ENOENT || r == -EACCES || r == -EBADMSG)
		r = enter(source, TOOLS_PAGE_FILE, url, error);
	tools_page_close(&page);
	catalog_buffer_close(&json);
	return r;
}

/* Harvest url, which was reached through this number of leads. */
static int run(struct tools_source *source, const char *url, unsigned leads,
	       struct node_error *error)
{
	struct catalog_buffer found = {0};
	const struct tools_cache_page *page = NULL;
	enum tools_page_kind kind;
	struct tools_inspect_class class;
	struct tools_scope scope;
	char *from;
	int r = tools_response_page(&source->ask, url, &page, error);

	if (r != 0)
		return enter_failed(source, url, r, error);
	r = tools_inspect_classify(source->ask.reader, page->path, url, TOOLS_INSPECT_WHOLE, &class,
				   error);
	if (r != 0)
		return r;
	kind = class.kind;
	/* A CSW server answers with an exception if its URL has no request, or a record is bad. */
	if (kind == TOOLS_PAGE_FILE && class.is_protocol &&
	    (!tools_address_has(url, "request") || tools_entry_point_is_first(TOOLS_PAGE_CSW, url)))
		kind = TOOLS_PAGE_CSW;
	if (kind == TOOLS_PAGE_FILE && class.is_directory && (leads > 0 || !class.has_datasets))
		return follow(source, url, &class, leads, error);
	tools_scope_of(url, page->from, &scope);
	class.has_datasets &= !scope.is_diverted;
	if (kind != TOOLS_PAGE_HTML && !(scope.is_diverted && scope.collection != NULL &&
					 tools_scope_is_above(url, page->from)))
		return enter(source, kind, url, error);
	from = strdup(page->from); /* the next request invalidates page */
	if (from == NULL)
		return out_of_memory(error);
	r = tools_find_catalogue(&source->ask, &scope, class.has_datasets, &found, &kind, error);
	if (r == 0)
		r = enter(source, kind, (const char *)found.bytes, error);
	else if (r == -ENOENT && class.has_datasets) /* the web page is the only catalogue */
		r = enter_page(source, from, class.lead, error);
	else if (r == -ENOENT && class.is_directory)
		(void)node_error_set(error, r,
				     "%.300s is the index of a folder, not a catalogue; give the "
				     "URLs of its metadata files, or list the datasets in a table",
				     url);
	free(from);
	catalog_buffer_close(&found);
	return r;
}

int tools_harvest_new(const char *url, const struct tools_harvest_options *options,
		      struct tools_harvest **ret_harvest, struct node_error *ret_error)
{
	struct tools_harvest *harvest = calloc(1, sizeof *harvest);
	struct node_error error = {.text = "out of memory"};
	struct tools_response *ask;
	int r;

	if (harvest == NULL)
		return out_of_memory(ret_error);
	harvest->url = url;
	harvest->keeps_little = options->keeps_little;
	ask = &harvest->source.ask;
	*ask = (struct tools_response){.url = url,
				       .reader = options->reader,
				       .mapping = options->mapping,
				       .mapping_name = options->mapping_name,
				       .bytes_max = options->limits.bytes_max,
				       .progress = options->progress,
				       .progress_arg = options->progress_arg};
	harvest->source.retained = catalog_value_new_list();
	r = harvest->source.retained == NULL ? -ENOMEM : tools_web_new(&options->limits, &ask->web);
	if (r == 0)
		r = tools_cache_open(options->dir, url, &ask->kept, &error);
	if (r == 0)
		r = ask->mapping != NULL ? enter(&harvest->source, TOOLS_PAGE_FILE, url, &error)
					 : run(&harvest->source, url, 0, &error);
	ask->progress = NULL;
	if (r != 0 && r != -EINTR && ask->kept != NULL && !harvest->source.is_resumable)
		tools_cache_forget_run(ask->kept);
	if (r != 0) {
		tools_harvest_free(harvest, false);
		return node_error_copy(ret_error, r, &error);
	}
	*ret_harvest = harvest;
	return 0;
}

void tools_harvest_free(struct tools_harvest *harvest, bool is_done)
{
	struct tools_source *source;

	if (harvest == NULL)
		return;
	source = &harvest->source;
	is_done = is_done && source->broken.text[0] == '\0';
	if (harvest->keeps_little && source->ask.kept != NULL &&
	    source->lists[0].kind != TOOLS_PAGE_DATAVERSE) {
		tools_cache_doubt(source->ask.kept); /* so that closing removes every response */
		is_done = true;
	}
	tools_cache_close(source->ask.kept, is_done);
	tools_web_free(source->ask.web);
	for (size_t i = 0; i < TOOLS_SOURCE_LISTS_MAX; i++)
		tools_pager_close(&source->lists[i]);
	tools_pages_close(&source->pages);
	catalog_value_free(source->retained);
	catalog_value_free(source->skipped);
	free(harvest);
}

void tools_harvest_share_protocol(const struct tools_harvest *harvest, const char *dir)
{
	const char *entrance = tools_cache_entrance(harvest->source.ask.kept);
	struct tools_cache *other = NULL;

	if (entrance[0] != '\0' && tools_cache_open(dir, harvest->url, &other, NULL) == 0 &&
	    tools_cache_entrance(other)[0] == '\0')
		(void)tools_cache_note_entrance(other, entrance, NULL); /* see the header */
	tools_cache_close(other, false);
}

/* --- confirming that listings are gone ------------------------------------------------------- */

static bool has_gaps(const struct tools_source *source)
{
	return tools_pager_has_gaps(&source->lists[source->list_count - 1]);
}

/* Look up each missing listing, and retain those that exist.  If the list has gaps, also retain
 * those of which the source does not say.  Returns 0, -ENOTSUP if another way is needed, -EINTR,
 * -ENOMEM. */
static int look_up(struct tools_source *source, const struct tools_harvest_missing *missing,
		   size_t count)
{
	const struct tools_pager *list = &source->lists[source->list_count - 1];
	int r = count == 0 ? -ENOTSUP : 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		const struct catalog_value *extra = catalog_value_get(missing[i].listing, "extra");
		const char *name = missing[i].name, *id = NULL;
		enum tools_lookup_result result;

		if (name == NULL)
			return -ENOTSUP;
		if (list->kind == TOOLS_PAGE_CKAN) /* the listing may be named by its guid */
			id = catalog_value_text(catalog_value_get(extra, "id"));
		if (id == NULL)
			id = name;
		if (tools_idset_has(&list->ids, id))
			continue; /* it was read, and is no longer that dataset */
		r = tools_lookup_run(list, id, &result);
		if (r == 0 && result == TOOLS_LOOKUP_UNKNOWN && !has_gaps(source))
			r = -ENOTSUP;
		if (r == 0 && result != TOOLS_LOOKUP_GONE)
			r = catalog_value_append(source->retained, catalog_value_new_string(name));
	}
	return r;
}

/* List the source again, and add the pages that have records which it lacked the first time. */
static int list_again(struct tools_source *source, const struct tools_pager *list)
{
	struct tools_pages pages = {0};
	struct node_error error;
	int r = tools_source_fetch_again(source, list, &pages, &error);

	if (r == 0 && (list->kind == TOOLS_PAGE_NADA || list->kind == TOOLS_PAGE_DATAVERSE))
		r = tools_detail_add_all(source, &pages, true, &error);
	else if (r == 0)
		r = tools_pages_add_all(&source->pages, &pages, true);
	tools_pages_close(&pages);
	if (r == 0 || r == -EINTR || r == -ENOMEM)
		return r;
	(void)node_error_set(&source->doubt, r,
			     "cannot list the source again to confirm the removals: %.500s",
			     error.text);
	return 0;
}

int tools_harvest_confirm(struct tools_harvest *harvest,
			  const struct tools_harvest_missing *missing, size_t count)
{
	struct tools_source *source = &harvest->source;
	size_t retained = catalog_value_count(source->retained);
	int r;

	assert(count <= TOOLS_HARVEST_LOOKUPS_MAX && tools_harvest_can_confirm(harvest));
	r = look_up(source, missing, count);
	source->is_confirmed = r == 0 && catalog_value_count(source->retained) - retained < count;
	if (!tools_harvest_allows_withdrawals(
		    harvest)) { /* all stay, and are reported as missing */
		catalog_value_free(source->retained);
		source->retained = NULL;
	}
	if (r != -ENOTSUP)
		return r;
	if (tools_source_is_complete(source) && !tools_skipped_are_named(source->skipped))
		(void)node_error_set(&source->doubt, r,
				     "records were skipped, and the missing listings cannot be "
				     "looked up");
	r = 0;
	for (size_t i = 0; r == 0 && i < source->list_count && tools_source_is_complete(source);
	     i++)
		r = list_again(source, &source->lists[i]);
	return r;
}

bool tools_harvest_can_confirm(const struct tools_harvest *harvest)
{
	const struct tools_source *source = &harvest->source;
	const struct tools_pager *list = &source->lists[source->list_count - 1];

	return tools_source_is_complete(source) ||
	       (source->broken.text[0] == '\0' && list->is_short &&
		strcmp(source->doubt.text, list->doubt.text) == 0);
}

bool tools_harvest_allows_withdrawals(const struct tools_harvest *harvest)
{
	return tools_source_is_complete(&harvest->source) || harvest->source.is_confirmed;
}

/* --- results --------------------------------------------------------------------------------- */

const struct tools_pages *tools_harvest_pages(const struct tools_harvest *harvest)
{
	return &harvest->source.pages;
}

const struct catalog_value *tools_harvest_retained(const struct tools_harvest *harvest)
{
	return harvest->source.retained;
}

const struct catalog_value *tools_harvest_skipped(const struct tools_harvest *harvest)
{
	return harvest->source.skipped;
}

const char *tools_harvest_page_format(const struct tools_harvest *harvest)
{
	const struct tools_pager *list = &harvest->source.lists[0];

	return list->is_paged && list->format[0] != '\0' ? list->format : NULL;
}

const char *tools_harvest_url(const struct tools_harvest *harvest)
{
	return harvest->url;
}

const char *tools_harvest_format(const struct tools_harvest *harvest)
{
	return harvest->source.format;
}

bool tools_harvest_is_paged(const struct tools_harvest *harvest)
{
	return harvest->source.lists[0].is_paged;
}

struct node_error *tools_harvest_broken(struct tools_harvest *harvest)
{
	return &harvest->source.broken;
}

const char *tools_harvest_doubt(const struct tools_harvest *harvest)
{
	return harvest->source.doubt.text;
}
