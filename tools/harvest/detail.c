#include "tools/harvest/detail.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/iri.h"
#include "catalog/base/url.h"
#include "catalog/model/id.h"
#include "tools/harvest/inspect.h"
#include "tools/harvest/pages.h"
#include "tools/harvest/response.h"

/* --- linked datasets -------------------------------------------------------------------------- */

/* Finds the datasets that a Dataverse collection only links to.
 *
 * A search with "subtree" returns them like the collection's own.  The URL of such a dataset's page
 * gets the fragment LINKED_FRAGMENT, and catalog/reader/formats/dataverse.jq leaves it out.
 */

#define LINKED_FRAGMENT "#linked"

#define NAME_BYTES 64 /* Dataverse limits an alias to 60 characters */
#define DEPTH_MAX  32 /* of nested collections */

/* The collections above a dataset, as far as they are known. */
struct chain {
	const char *search;
	bool is_requested;     /* the search names one of them */
	char next[NAME_BYTES]; /* the alias or id of the next one to look up; "" at the root */
};

/* Whether the search at that URL includes all datasets of the collection with this alias, because
 * it names the collection or none.  Also true if alias is "". */
static bool includes_collection(const char *search, const char *alias)
{
	bool has_subtree = false;

	for (const char *at = search; (at = strstr(at, "subtree=")) != NULL;) {
		size_t len;

		at += strlen("subtree=");
		len = strcspn(at, "&#");
		has_subtree |= len > 0;
		if (len == strlen(alias) && strncasecmp(at, alias, len) == 0)
			return true;
	}
	return !has_subtree || alias[0] == '\0';
}

/* Add the collections that a response describes. */
static int extend(struct node_reader *reader, const struct tools_pages_item *page,
		  struct chain *chain, struct node_error *error)
{
	struct catalog_buffer owners = {0};
	struct tools_inspect_study owner;
	int r = tools_inspect_studies(reader, page, &owners, error);

	for (size_t at = 0; r == 0 && tools_inspect_next_study(&owners, &at, &owner);) {
		chain->is_requested |=
			owner.name[0] != '\0' && includes_collection(chain->search, owner.name);
		(void)snprintf(chain->next, sizeof chain->next, "%s", owner.owner);
	}
	catalog_buffer_close(&owners);
	return r;
}

/* Before version 6.2, only the description of a collection names its parent.  The cache answers
 * repeated requests. */
static int climb(struct tools_response *ask, struct chain *chain, struct node_error *error)
{
	char path[sizeof "dataverses/" + (size_t)3 * NAME_BYTES] = "dataverses/";
	const struct tools_cache_page *page = NULL;
	struct catalog_buffer url = {0};
	int r;

	(void)catalog_url_segment(chain->next, path + strlen(path)); /* it fits */
	chain->next[0] = '\0';
	r = catalog_iri_resolve(chain->search, path, &url);
	if (r == 0)
		r = tools_response_page(ask, (const char *)url.bytes, &page, error);
	if (r == 0)
		r = extend(ask->reader,
			   &(struct tools_pages_item){.path = page->path, .url = page->url}, chain,
			   error);
	catalog_buffer_close(&url);
	return r == -ENOENT || r == -EACCES || r == -EBADMSG ? 0 : r;
}

/* Find out whether a dataset of the collection `alias` is outside the collections of a search.
 * dataset is its description, requested with returnOwners.  An owner that the portal
 * does not disclose counts as outside.  Returns 0, -EAGAIN after a temporary error, or as
 * tools_response_page() and tools_inspect_studies(). */
static int check_linked(struct tools_response *ask, const char *search, const char *alias,
			const struct tools_pages_item *dataset, bool *ret_is_linked,
			struct node_error *ret_error)
{
	struct chain chain = {.search = search, .is_requested = includes_collection(search, alias)};
	int r = 0;

	(void)snprintf(chain.next, sizeof chain.next, "%s", alias); /* a longer one is not found */
	if (!chain.is_requested)
		r = extend(ask->reader, dataset, &chain, ret_error);
	for (int i = 0; r == 0 && !chain.is_requested && chain.next[0] != '\0' && i < DEPTH_MAX;
	     i++)
		r = climb(ask, &chain, ret_error);
	*ret_is_linked = !chain.is_requested;
	return r;
}

/* --- studies ---------------------------------------------------------------------------------- */

#define NOTE           "nada-studies" /* the studies that were ever described, one on each line */
#define HEAD_BYTES     1024
#define DATAVERSE_PATH "datasets/:persistentId/?persistentId="

/* An archive that refuses so many studies, and has never described one, lacks that API. */
#define REFUSALS_MAX 20

struct archive {
	struct tools_source *source;
	bool is_supplement, is_dataverse;
	struct catalog_buffer note;   /* without a NUL */
	struct tools_idset described; /* the names in it */
	size_t refusals;
	/* The studies without description on the current search page, as the start of a JSON array.
	 */
	struct catalog_buffer rows;
};

static int read_note(struct archive *archive, struct node_error *error)
{
	int r = tools_cache_read_note(archive->source->ask.kept, NOTE, &archive->note, error);
	char *line = (char *)archive->note.bytes, *end;

	if (r != 0)
		return r;
	archive->note.len--;
	for (; r == 0 && (end = strchr(line, '\n')) != NULL; line = end + 1) {
		*end = '\0';
		r = tools_idset_add(&archive->described, line);
		*end = '\n';
	}
	return r;
}

static int remember(struct archive *archive, const char *name)
{
	if (tools_idset_has(&archive->described, name))
		return 0;
	return tools_idset_add(&archive->described, name) == 0
		       ? catalog_buffer_print(&archive->note, "%s\n", name)
		       : -ENOMEM;
}

/* Returns 0, -EBADMSG if the response is not a study, or as tools_inspect_lookup(). */
static int check_study(const struct archive *archive, const struct tools_cache_page *page,
		       struct node_error *error)
{
	enum tools_lookup_result result = TOOLS_LOOKUP_UNKNOWN;
	struct catalog_span text;
	int r = tools_response_map(page->path, &text, error);

	if (r != 0)
		return r;
	if (archive->is_dataverse)
		r = tools_inspect_lookup(archive->source->ask.reader, TOOLS_PAGE_DATAVERSE, text,
					 &result);
	else if (memmem(text.bytes, text.len < HEAD_BYTES ? text.len : HEAD_BYTES, "\"dataset\"",
			9) != NULL)
		result = TOOLS_LOOKUP_PRESENT;
	tools_response_unmap(text);
	if (result == TOOLS_LOOKUP_PRESENT)
		return 0;
	return node_error_set(error, r != 0 ? r : -EBADMSG,
			      "%s: cannot read the response as a dataset", page->from);
}

/* Append text to a NUL-terminated URL. */
static int extend_url(struct catalog_buffer *url, const char *text)
{
	url->len--;
	return catalog_buffer_append(url, text, strlen(text) + 1);
}

/* Add the description in the file at path, and mark its URL if the dataset is only linked. */
static int add_description(struct archive *archive, const char *search, const char *owner,
			   const char *path, struct catalog_buffer *url, struct node_error *error)
{
	/* The next request invalidates path. */
	struct tools_pages_item page = {.path = strdup(path), .url = (char *)url->bytes};
	bool is_linked = false;
	int r = page.path == NULL ? -ENOMEM
				  : check_linked(&archive->source->ask, search, owner, &page,
						 &is_linked, error);

	if (r == 0 && is_linked)
		r = extend_url(url, LINKED_FRAGMENT);
	if (r == 0)
		r = tools_pages_add(&archive->source->pages, page.path, (const char *)url->bytes,
				    "", archive->is_supplement);
	free(page.path);
	return r;
}

/* Returns as check_study() and tools_response_page(). */
static int fetch_study(struct archive *archive, const char *search,
		       const struct tools_inspect_study *study, struct node_error *error)
{
	struct tools_source *source = archive->source;
	const struct tools_cache_page *page = NULL;
	struct catalog_buffer url = {0};
	char path[sizeof DATAVERSE_PATH + (size_t)3 * CATALOG_ID_BYTES_MAX] = DATAVERSE_PATH;
	size_t len = archive->is_dataverse ? strlen(path) : 0;
	int r;

	(void)catalog_url_segment(study->name, path + len); /* it fits */
	r = catalog_iri_resolve(search, path, &url);
	if (r == 0 && !includes_collection(search, study->owner))
		r = extend_url(&url, "&returnOwners=true");
	if (r == 0)
		r = tools_response_stamped(&source->ask, (const char *)url.bytes, study->stamp,
					   &page, error);
	if (r == 0 && (r = check_study(archive, page, error)) != 0)
		tools_cache_forget(source->ask.kept, page->url);
	if (r == 0)
		r = add_description(archive, search, study->owner, page->path, &url, error);
	catalog_buffer_close(&url);
	return r;
}

static int add_study(struct archive *archive, const char *search,
		     const struct tools_inspect_study *study, struct node_error *error)
{
	bool has_api = archive->note.len > 0 || archive->refusals < REFUSALS_MAX;
	const char *name = study->name;
	const char *start = archive->is_dataverse ? "{\"data\":{\"items\":[" : "[";
	int r = -ENOENT;

	if (has_api && name[0] != '\0' && strlen(name) <= CATALOG_ID_BYTES_MAX &&
	    strchr(name, '\n') == NULL)
		r = fetch_study(archive, search, study, error);
	switch (r) {
	case 0: return remember(archive, name);
	case -ENOENT:
	case -EACCES:
	case -EBADMSG: /* NADA answers 400 for a hidden study, and for its own faults */
		archive->refusals += name[0] != '\0';
		if (study->row[0] == '\0' || tools_idset_has(&archive->described, name) ||
		    !includes_collection(search, study->owner))
			return catalog_value_append(archive->source->retained,
						    catalog_value_new_string(name));
		return catalog_buffer_print(&archive->rows, "%s%s",
					    archive->rows.len == 0 ? start : ",", study->row);
	case -EAGAIN:
	case -EIO: archive->source->doubt = *error; return 0;
	default: return r;
	}
}

/* Store archive->rows as a page of their own. */
static int add_rows(struct archive *archive, const char *search, struct node_error *error)
{
	struct tools_source *source = archive->source;
	struct catalog_buffer key = {0}, *json = &archive->rows;
	struct tools_cache_page page = {.etag = (char[]){""}, .modified = (char[]){""}};
	FILE *file = NULL;
	int r = catalog_buffer_print(&key, "%s#%s%c", search,
				     archive->is_supplement ? "more-rows" : "rows", '\0');

	if (r == 0)
		r = catalog_buffer_print(json, "]%s", archive->is_dataverse ? "}}" : "");
	if (r == 0)
		r = tools_cache_begin(source->ask.kept, &file, error);
	if (r == 0) {
		bool is_written = fwrite(json->bytes, 1, json->len, file) == json->len;

		if (fclose(file) != 0 || !is_written)
			r = node_error_set(error, -EIO, "%s: cannot store the response: %s", search,
					   strerror(errno));
	}
	page.url = page.from = (char *)key.bytes;
	if (r == 0)
		r = tools_cache_put(source->ask.kept, &page, error);
	if (r == 0)
		r = tools_pages_add(&source->pages,
				    tools_cache_find(source->ask.kept, page.url)->path, search, "",
				    archive->is_supplement);
	catalog_buffer_close(&key);
	return r;
}

static int add_page(struct archive *archive, const struct tools_pages_item *page,
		    struct node_error *error)
{
	struct tools_source *source = archive->source;
	struct catalog_buffer studies = {0};
	struct tools_inspect_study study;
	int r = tools_inspect_studies(source->ask.reader, page, &studies, error);

	for (size_t at = 0; r == 0 && tools_inspect_next_study(&studies, &at, &study);) {
		r = add_study(archive, page->url, &study, error);
		tools_response_report(&source->ask, source->pages.count, source->pages.count,
				      source->lists[0].total);
	}
	if (r == 0 && archive->rows.len > 0)
		r = add_rows(archive, page->url, error);
	catalog_buffer_close(&archive->rows);
	catalog_buffer_close(&studies);
	return r;
}

int tools_detail_add_all(struct tools_source *source, const struct tools_pages *search,
			 bool is_supplement, struct node_error *ret_error)
{
	struct archive archive = {.source = source,
				  .is_supplement = is_supplement,
				  .is_dataverse = source->lists[0].kind == TOOLS_PAGE_DATAVERSE};
	int noted = read_note(&archive, ret_error), r = noted;

	for (size_t i = 0; i < search->count && r == 0; i++)
		r = add_page(&archive, &search->items[i], ret_error);
	if (r == 0 && archive.is_dataverse && source->pages.count == 0 &&
	    tools_source_is_complete(source))
		(void)node_error_set(
			&source->doubt, -EIO,
			"the portal lists datasets, but its api/datasets returned none of them");
	if (r != 0 && r != -EINTR && r != -ENOMEM && source->pages.count > 0) {
		source->broken = *ret_error;
		r = 0;
	}
	if (r == 0 && noted == 0)
		r = catalog_buffer_append(&archive.note, "", 1);
	if (r == 0 && noted == 0)
		r = tools_cache_write_note(source->ask.kept, NOTE, (const char *)archive.note.bytes,
					   ret_error);
	catalog_buffer_close(&archive.note);
	tools_idset_close(&archive.described);
	return r == -ENOMEM ? node_error_set(ret_error, r, "out of memory") : r;
}
