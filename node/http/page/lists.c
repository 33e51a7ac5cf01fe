#include "node/http/page/lists.h"

#include <errno.h>
#include <stdlib.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/csv.h"
#include "catalog/base/map.h"
#include "catalog/export/cite.h"
#include "catalog/base/value_get.h"
#include "node/html.h"
#include "node/http/export/item.h"
#include "node/http/api/search.h"

#define AT_ONCE 100 /* hits of one question */
#define COLUMNS 8
#define BOM     "\xef\xbb\xbf" /* U+FEFF */

/* "csv, json": a list as the text of one cell.  Names of formats may have blanks. */
static int join(const struct catalog_value *list, struct catalog_buffer *text)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(list) && r == 0; i++)
		r = catalog_buffer_print(text, "%s%s", i > 0 ? ", " : "",
					 catalog_value_text(catalog_value_at(list, i, NULL)));
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

static int put_header(const struct node_http_context *context, struct catalog_buffer *csv)
{
	static const char *const titles[COLUMNS] = {"title",   "publisher", "country", "licence",
						    "formats", "changed",   "url",     "use"};
	int r = 0;

	/* CKAN's dumps have the same parameter: programs want no mark, Excel does. */
	if (node_http_request_parameter(context->request, "bom") != NULL)
		r = catalog_buffer_append(csv, BOM, strlen(BOM));
	return r == 0 ? catalog_csv_row(titles, COLUMNS, CATALOG_CSV_QUOTE_TEXT, csv) : r;
}

static int put_hit(const struct node_http_context *context, const struct catalog_value *hit,
		   struct catalog_buffer *csv)
{
	const char *name = catalog_value_get_text(hit, "member");
	const struct catalog_member *member = catalog_charter_member_named(context->charter, name);
	const char *publisher = catalog_value_get_text(hit, "publisher");
	struct catalog_buffer url = {0}, countries = {0}, formats = {0};
	struct node_html html = {.buffer = &url};
	char day[sizeof "2024-05-01"]; /* one form in the column: spreadsheets and pandas know it */
	int r;

	(void)snprintf(day, sizeof day, "%s", catalog_value_get_text(hit, "modified"));
	if (publisher[0] == '\0' && member != NULL)
		publisher = member->title;
	node_html_raw(&html, context->base);
	node_html_raw(&html, "/listing/");
	node_html_segment(&html, name);
	node_html_raw(&html, "/");
	node_html_segment(&html, catalog_value_get_text(hit, "id"));
	r = html.failed != 0 ? html.failed : catalog_buffer_append(&url, "", 1);
	if (r == 0)
		r = join(catalog_value_get(hit, "countries"), &countries);
	if (r == 0)
		r = join(catalog_value_get(hit, "formats"), &formats);
	if (r == 0) {
		const char *cells[COLUMNS] = {
			catalog_value_get_text(hit, "title"),
			publisher,
			(const char *)countries.bytes,
			catalog_value_get_text(hit, "licence"),
			(const char *)formats.bytes,
			day,
			(const char *)url.bytes,
			catalog_value_get_text(catalog_value_get(hit, "use"), "answer")};

		r = catalog_csv_row(cells, COLUMNS, CATALOG_CSV_QUOTE_ALL, csv);
	}
	catalog_buffer_close(&countries);
	catalog_buffer_close(&formats);
	catalog_buffer_close(&url);
	return r;
}

/* Ask for the AT_ONCE hits after a cursor ("": the first).  The caller owns *ret_found. */
static int ask(const struct node_http_context *context, const struct node_http_search *search,
	       const char *cursor, struct catalog_value **ret_found, struct node_error *ret_error)
{
	struct catalog_value *request = catalog_value_new_map();
	int r = request == NULL
			? -ENOMEM
			: catalog_value_set(request, "op", catalog_value_new_string("search"));

	if (r == 0)
		r = node_http_search_fill(search, "search", request, ret_error);
	if (r == 0)
		r = catalog_value_set(request, "limit", catalog_value_new_int(AT_ONCE));
	/* Each by itself, also those of one title. */
	if (r == 0 && node_http_search_get(search, "like") == NULL)
		r = catalog_value_set(request, "like", catalog_value_new_string("all"));
	if (r == 0 && cursor[0] != '\0') {
		r = catalog_value_set(request, "cursor", catalog_value_new_string(cursor));
		catalog_value_free(catalog_value_take(request, "offset")); /* before the first */
	}
	if (r == -ENOMEM)
		(void)node_error_set(ret_error, r, "out of memory");
	if (r == 0)
		r = node_control_handle(context->session, request, ret_found, ret_error);
	catalog_value_free(request);
	return r;
}

/* Append a hit as BibTeX.  One that was withdrawn or hidden meanwhile is left out. */
static int put_reference(struct node_http_context *context, const struct catalog_value *hit,
			 struct catalog_buffer *bibtex)
{
	struct catalog_value *show = NULL;
	struct node_http_item item;
	struct catalog_value *fields;
	int r;

	fields = catalog_map_new();
	catalog_map_text(&fields, "op", "show");
	catalog_map_text(&fields, "member", catalog_value_get_text(hit, "member"));
	catalog_map_text(&fields, "id", catalog_value_get_text(hit, "id"));
	if (fields == NULL)
		return -ENOMEM;
	r = node_control_handle(context->session, fields, &show, NULL);
	catalog_map_drop(&fields);
	if (r == 0)
		r = node_http_item_of(context, show, &item);
	if (r == 0) {
		r = catalog_export_cite_write(CATALOG_EXPORT_CITE_BIBTEX, &item.item, bibtex);
		node_http_item_close(&item);
	}
	catalog_value_free(show);
	return r == -ENOENT || r == -ENODATA || r == CATALOG_HIDDEN_ERROR ? 0 : r;
}

/* How many are wanted: all that there may be, unless limit says fewer.  Returns 0, -EINVAL. */
static int read_limit(const struct node_http_search *search, size_t count_max, size_t *ret_wanted,
		      struct node_error *ret_error)
{
	const char *limit = node_http_search_get(search, "limit");
	size_t len = limit != NULL ? strspn(limit, "0123456789") : 0;

	*ret_wanted = len > 0 && len < 10 && limit[len] == '\0' ? strtoul(limit, NULL, 10) : 0;
	if (limit == NULL)
		*ret_wanted = count_max;
	return *ret_wanted > 0 && *ret_wanted <= count_max
		       ? 0
		       : node_error_set(ret_error, -EINVAL,
					"limit: expected a number from 1 to %zu", count_max);
}

int node_lists_answer(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	struct catalog_value *found = NULL;
	struct node_http_search search;
	bool is_table = context->form == NODE_HTTP_REQUEST_CSV;
	size_t count = 0, wanted = 0;
	int r = node_http_search_read(context->request, &search, ret_error);

	if (r == 0)
		r = read_limit(&search, is_table ? NODE_LISTS_ROWS_MAX : NODE_LISTS_REFERENCES_MAX,
			       &wanted, ret_error);
	if (r == 0 && is_table && put_header(context, &reply->body) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	for (bool more = true; r == 0 && more && count < wanted;) {
		struct catalog_value *before = found;
		const struct catalog_value *hits;

		found = NULL;
		r = ask(context, &search, catalog_value_get_text(before, "cursor"), &found,
			ret_error);
		catalog_value_free(before);
		/* A file does not say that something is missing in it. */
		if (r == 0 && catalog_value_get_bool(found, "partial"))
			r = node_error_set(ret_error, -EAGAIN,
					   "the search results are incomplete; try again later or "
					   "add filters");
		hits = catalog_value_get(found, "hits");
		for (size_t i = 0; r == 0 && count < wanted && i < catalog_value_count(hits);
		     i++, count++)
			if ((is_table ? put_hit(context, catalog_value_at(hits, i, NULL),
						&reply->body)
				      : put_reference(context, catalog_value_at(hits, i, NULL),
						      &reply->body)) != 0)
				r = node_error_set(ret_error, -ENOMEM, "out of memory");
		more = r == 0 && catalog_value_count(hits) > 0 &&
		       catalog_value_get_text(found, "cursor")[0] != '\0';
	}
	catalog_value_free(found);
	node_http_reply_name(reply, "search", "results", is_table ? "csv" : "bib");
	return r;
}
