#include "tools/reader/portal.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/digest.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/json/repair.h"
#include "tools/harvest/inspect.h"
#include "tools/reader/channel.h"
#include "tools/reader/home.h"
#include "tools/reader/lookup.h"
#include "tools/reader/oai.h"
#include "tools/reader/page.h"
#include "tools/reader/tag.h"

#define FORMATS_BYTES ((size_t)64 * 1024)

static struct catalog_span head_of(struct catalog_span text, uint64_t len)
{
	return (struct catalog_span){text.bytes, len < text.len ? (size_t)len : text.len};
}

static enum tools_page_kind take_kind(struct tools_request *request)
{
	return (enum tools_page_kind)node_reader_wire_number(&request->in, TOOLS_PAGE_HTML);
}

int tools_portal_kind(struct tools_request *request)
{
	const char *url = node_reader_wire_text(&request->in, SIZE_MAX);
	uint64_t head_bytes = node_reader_wire_number(&request->in, UINT64_MAX);
	bool is_whole = head_bytes == TOOLS_INSPECT_WHOLE;
	struct catalog_span text = is_whole ? request->text : head_of(request->text, head_bytes);
	struct tools_inspect_class class = {.kind = tools_page_kind_of(text, url)};
	struct node_reader_out *out;
	char root[32];

	class.is_protocol = tools_tag_root(text, root, sizeof root) &&
			    (strcmp(root, "OAI-PMH") == 0 || strcmp(root, "ExceptionReport") == 0);
	if (is_whole && class.kind == TOOLS_PAGE_HTML) {
		class.has_datasets = tools_page_lists(text);
		class.is_directory = tools_page_is_index(text);
		(void)tools_page_is_partial(text, class.lead, sizeof class.lead);
	}
	if (is_whole && class.kind == TOOLS_PAGE_FILE &&
	    tools_home_classify(text, url, &class) != 0)
		return -ENOMEM;
	out = tools_channel_begin(NODE_READER_RESULT);
	node_reader_wire_put_number(out, class.kind);
	node_reader_wire_put_number(out, class.has_datasets);
	node_reader_wire_put_number(out, class.is_protocol);
	node_reader_wire_put_number(out, class.is_directory);
	node_reader_wire_put_text(out, class.lead);
	return tools_channel_end();
}

static int send_page(const struct tools_page *page)
{
	const char *ids = (const char *)page->ids.bytes;
	struct node_reader_out *out;

	for (size_t at = 0; at < page->ids.len; at += strlen(ids + at) + 1) {
		int r;

		node_reader_wire_put_text(tools_channel_begin(NODE_READER_ITEM), ids + at);
		r = tools_channel_end();
		if (r != 0)
			return r;
	}
	out = tools_channel_begin(NODE_READER_RESULT);
	node_reader_wire_put_text(out, page->next.len > 0 ? (const char *)page->next.bytes : "");
	node_reader_wire_put_number(out, page->records);
	node_reader_wire_put_number(out, page->total);
	node_reader_wire_put_number(out, page->is_counted);
	node_reader_wire_put_number(out, page->is_list);
	node_reader_wire_put_number(out, page->is_last);
	node_reader_wire_put_number(out, page->has_more);
	node_reader_wire_put_number(out, page->has_rdf);
	node_reader_wire_put_number(out, page->error);
	node_reader_wire_put_text(out, page->offset);
	node_reader_wire_put_text(out, page->format);
	node_reader_wire_put_text(out, page->problem);
	return tools_channel_end();
}

int tools_portal_page(struct tools_request *request)
{
	enum tools_page_kind kind = take_kind(request);
	const char *url = node_reader_wire_text(&request->in, SIZE_MAX);
	uint64_t before = node_reader_wire_number(&request->in, UINT64_MAX);
	struct catalog_reader_options options = {.base_url = url};
	struct tools_page page;
	int r;

	options.mapping = node_reader_wire_text(&request->in, SIZE_MAX);
	options.mapping_name = node_reader_wire_text(&request->in, SIZE_MAX);
	if (tools_page_kind_of(request->text, url) == TOOLS_PAGE_HTML &&
	    (kind != TOOLS_PAGE_FILE || !tools_page_lists(request->text)))
		kind = TOOLS_PAGE_HTML; /* an error or a login page with status 200 */
	r = kind == TOOLS_PAGE_FILE && options.mapping[0] != '\0'
		    ? tools_page_look_mapped(request->text, &options, &page)
		    : tools_page_look(kind, request->text, url, before, &page);
	if (r != 0)
		return r;
	r = send_page(&page);
	tools_page_close(&page);
	return r;
}

int tools_portal_lookup(struct tools_request *request)
{
	uint64_t result = tools_lookup_judge(take_kind(request), request->text);

	return tools_channel_numbers(&result, 1);
}

int tools_portal_formats(struct tools_request *request)
{
	struct tools_oai_formats formats;
	struct node_reader_out *out;

	tools_oai_read_formats(head_of(request->text, FORMATS_BYTES), &formats);
	out = tools_channel_begin(NODE_READER_RESULT);
	node_reader_wire_put_text(out, formats.names);
	node_reader_wire_put_number(out, formats.count);
	for (size_t i = 0; i < formats.count; i++) {
		node_reader_wire_put_text(out, formats.list[i].prefix);
		node_reader_wire_put_number(out, formats.list[i].rank);
	}
	return tools_channel_end();
}

/* Hash a Dataverse search result, if it has a date or version.  The score depends on other
 * datasets, and the image's URL may be signed for each request. */
static int stamp_of(const struct catalog_value *row, char ret_stamp[CATALOG_HASH_HEX_BYTES])
{
	struct catalog_buffer bytes = {0};
	bool is_dated = false;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(row); i++) {
		const char *key = "";
		const struct catalog_value *value = catalog_value_at(row, i, &key);

		is_dated |= catalog_one_of_words(key, "updatedAt published_at versionId");
		if (!catalog_one_of_words(key, "score image_url"))
			r = catalog_value_encode(value, &bytes);
	}
	if (r == 0 && is_dated) {
		catalog_digest(bytes.bytes, bytes.len, ret_stamp);
	}
	catalog_buffer_close(&bytes);
	return r;
}

static int send_item(const char *name, const char *stamp, const char *owner,
		     struct catalog_span row)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_ITEM);

	node_reader_wire_put_text(out, name);
	node_reader_wire_put_text(out, stamp);
	node_reader_wire_put_text(out, owner);
	node_reader_wire_put_bytes(out, row);
	return tools_channel_end();
}

static int send_study(const struct catalog_value *row)
{
	const char *id = catalog_value_text(catalog_value_get(row, "global_id"));
	char stamp[CATALOG_HASH_HEX_BYTES] = "";
	struct catalog_buffer json = {0};
	int r = catalog_json_write(row, CATALOG_JSON_COMPACT, &json);

	if (r == 0 && id != NULL)
		r = stamp_of(row, stamp);
	if (id != NULL && catalog_value_get_count(row, "fileCount") > 0)
		json.len = 0;
	if (r == 0)
		r = send_item(id != NULL ? id : catalog_value_get_text(row, "idno"), stamp,
			      catalog_value_get_text(row, "identifier_of_dataverse"),
			      catalog_buffer_span(&json));
	catalog_buffer_close(&json);
	return r;
}

/* Send a Dataverse collection, or the collections above a dataset. */
static int send_collections(const struct catalog_value *data)
{
	const struct catalog_span none = {(const uint8_t *)"", 0};
	char room[32];
	const char *parent = catalog_reader_build_text(catalog_value_get(data, "ownerId"), room);
	int r = 0;

	if (catalog_value_get(data, "alias") != NULL)
		return send_item(catalog_value_get_text(data, "alias"), "",
				 parent != NULL ? parent : "", none);
	while (r == 0 && (data = catalog_value_get(data, "isPartOf")) != NULL)
		r = send_item(catalog_value_get_text(data, "identifier"), "", "", none);
	return r;
}

int tools_portal_studies(struct tools_request *request)
{
	struct catalog_value *response = NULL;
	const struct catalog_value *rows;
	int r = catalog_reader_repair_read(request->text, &response, NULL);

	if (r != 0) {
		(void)snprintf(request->error.text, sizeof request->error.text,
			       "the response is not valid JSON");
		return r;
	}
	rows = catalog_value_get(response, "result");
	rows = catalog_value_get(rows != NULL ? rows : response, "rows");
	if (rows == NULL) {
		rows = catalog_value_get(response, "data");
		rows = catalog_value_get(rows != NULL ? rows : response, "items");
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++)
		r = send_study(catalog_value_at(rows, i, NULL));
	if (rows == NULL)
		r = send_collections(catalog_value_get(response, "data"));
	catalog_value_free(response);
	return r == 0 ? tools_channel_numbers(NULL, 0) : r;
}

/* The first line that lacks mark; empty if there is none. */
static struct catalog_span first_line_without(struct catalog_span text, const char *mark)
{
	while (text.len > 0) {
		const uint8_t *end = memchr(text.bytes, '\n', text.len);
		size_t len = end != NULL ? (size_t)(end - text.bytes) + 1 : text.len;

		if (memmem(text.bytes, len, mark, strlen(mark)) == NULL)
			return head_of(text, len);
		text = (struct catalog_span){text.bytes + len, text.len - len};
	}
	return text;
}

/* Append a member of line, or "" if it does not fit into room. */
static void put_member(struct node_reader_out *out, const struct catalog_value *line,
		       const char *key, size_t room)
{
	const char *text = catalog_value_get_text(line, key);

	node_reader_wire_put_text(out, strlen(text) < room ? text : "");
}

int tools_portal_foreign(struct tools_request *request)
{
	const struct tools_inspect_line *sizes = NULL;
	struct catalog_value *line = NULL;
	struct node_reader_out *out;
	char mark[100];

	(void)snprintf(mark, sizeof mark, "\"member\":\"%s\"",
		       node_reader_wire_text(&request->in, CATALOG_MEMBER_NAME_BYTES_MAX));
	if (catalog_json_read(first_line_without(request->text, mark), &line, NULL) == -ENOMEM)
		return -ENOMEM;
	out = tools_channel_begin(NODE_READER_RESULT);
	put_member(out, line, "member", sizeof sizes->member);
	put_member(out, line, "id", sizeof sizes->id);
	put_member(out, line, "time", sizeof sizes->time);
	node_reader_wire_put_number(out, catalog_value_get_count(line, "entry"));
	catalog_value_free(line);
	return tools_channel_end();
}
