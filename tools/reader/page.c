#include "tools/reader/page.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/digest.h"
#include "catalog/base/iri.h"
#include "catalog/base/one_of.h"
#include "catalog/base/span.h"
#include "catalog/base/url.h"
#include "catalog/reader/core/files.h"
#include "catalog/reader/detect.h"
#include "catalog/reader/foreign.h"
#include "catalog/reader/reader.h"
#include "tools/harvest/entry_point.h"
#include "tools/harvest/paging.h"
#include "tools/reader/page_invenio.h"
#include "tools/reader/page_json.h"
#include "tools/reader/page_xml.h"
#include "tools/reader/tag.h"

static struct catalog_span trim(struct catalog_span text)
{
	static const uint8_t mark[] = {0xef, 0xbb, 0xbf};

	if (text.len >= sizeof mark && memcmp(text.bytes, mark, sizeof mark) == 0)
		text = (struct catalog_span){text.bytes + sizeof mark, text.len - sizeof mark};
	while (text.len > 0 && strchr(" \t\r\n", text.bytes[0]) != NULL && text.bytes[0] != '\0')
		text.bytes++, text.len--;
	return text;
}

/* --- the kind -------------------------------------------------------------------------------- */

static enum tools_page_kind kind_of_xml(struct catalog_span text)
{
	char root[32];

	if (!tools_tag_root(text, root, sizeof root))
		return TOOLS_PAGE_FILE;
	if (strcasecmp(root, "html") == 0)
		return TOOLS_PAGE_HTML;
	if (strcmp(root, "OAI-PMH") == 0)
		return TOOLS_PAGE_OAI;
	if (strcmp(root, "GetRecordsResponse") == 0 ||
	    (strcmp(root, "Capabilities") == 0 && catalog_span_has(text, "/cat/csw/")))
		return TOOLS_PAGE_CSW;
	return TOOLS_PAGE_FILE;
}

enum tools_page_kind tools_page_kind_of(struct catalog_span head, const char *url)
{
	struct catalog_span text = trim(head);

	if (text.len == 0)
		return TOOLS_PAGE_FILE;
	if (text.bytes[0] == '<')
		return kind_of_xml(text);
	if (text.bytes[0] != '{')
		return TOOLS_PAGE_FILE;
	if (strstr(url, "/action/package_search") != NULL)
		return TOOLS_PAGE_CKAN;
	if (strstr(url, "/api/catalog/search") != NULL)
		return TOOLS_PAGE_NADA;
	if (strstr(url, "/api/search?") != NULL && catalog_span_has(text, "\"total_count\""))
		return TOOLS_PAGE_DATAVERSE;
	/* Other applications of the Invenio framework have the same API, but records of their own.
	 */
	if (tools_entry_point_is_invenio(url) &&
	    (catalog_span_has(text, "\"person_or_org\"") ||
	     catalog_span_has(text, "\"conceptrecid\"") || catalog_span_has(text, "\"hits\":[]") ||
	     catalog_span_has(text, "\"hits\": []")))
		return TOOLS_PAGE_INVENIO;
	return strstr(url, "/api") != NULL && text.len < 100 &&
			       catalog_span_has(text, "\"version\"")
		       ? TOOLS_PAGE_CKAN_API
		       : TOOLS_PAGE_FILE;
}

/* A catalog_reader_each: one listing is enough. */
static int found_one(void *arg, const struct catalog_reader_record *record)
{
	(void)arg;
	return record->listing != NULL;
}

bool tools_page_is_index(struct catalog_span text)
{
	char head[CATALOG_READER_SOURCE_BLOCK_BYTES];

	text = trim(text);
	if (text.len == 0)
		return false;
	(void)snprintf(head, sizeof head, "%.*s",
		       (int)(text.len < sizeof head ? text.len : sizeof head),
		       (const char *)text.bytes); /* the start is enough */
	return catalog_reader_foreign_is_index(head);
}

bool tools_page_lists(struct catalog_span text)
{
	const struct catalog_reader_options options = {.format = CATALOG_READER_HTML};
	struct catalog_reader_error error;

	return !tools_page_is_index(text) &&
	       catalog_reader_read_bytes(text, &options, found_one, NULL, &error) == 1;
}

bool tools_page_is_partial(struct catalog_span text, char *ret_json, size_t room)
{
	static const char *const names[] = {"link", "a"};
	bool has_next = false;
	char rel[40], type[40];

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		for (struct tools_tag tag = {.after = text};
		     tools_tag_find(tag.after, names[i], &tag);) {
			if (!tools_tag_attribute(&tag, "href", ret_json, room))
				continue;
			has_next |= tools_tag_text(&tag, rel, sizeof rel) &&
				    strcasecmp(rel, "next") == 0;
			if (!tools_tag_attribute(&tag, "rel", rel, sizeof rel))
				continue;
			has_next |= catalog_one_of_words("next", rel);
			/* WordPress offers every page as JSON, with the same HTML inside. */
			if (catalog_one_of_words("alternate", rel) &&
			    tools_tag_attribute(&tag, "type", type, sizeof type) &&
			    catalog_one_of_words(type, "application/json application/geo+json") &&
			    strstr(ret_json, "/wp/v2/") == NULL)
				return true;
		}
	ret_json[0] = '\0';
	return has_next;
}

/* --- paging ---------------------------------------------------------------------------------- */

int tools_page_count(struct tools_page *page, const char *id)
{
	page->records++;
	return id == NULL ? 0 : catalog_buffer_append(&page->ids, id, strlen(id) + 1);
}

int tools_page_count_text(struct tools_page *page, struct catalog_span text)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_digest(text.bytes, text.len, hex);
	return tools_page_count(page, hex);
}

/* A catalog_reader_each. */
static int count_record(void *arg, const struct catalog_reader_record *record)
{
	return tools_page_count(arg, record->id);
}

/* Count the records, and find Hydra's paging statements, with the reader.  It knows every RDF
 * syntax, resolves JSON-LD aliases, and refuses XML that refers to external entities.  A page that
 * it cannot read stays as it is, but has a problem if it `must_be_valid`. */
static int read_records(struct catalog_span text, const char *url, bool must_be_valid,
			struct tools_page *page)
{
	struct catalog_reader_options options = {.base_url = url};
	struct catalog_reader_error error = {0};
	struct tools_page read = {0};
	const char *next = "";
	uint64_t total = 0;
	int r = catalog_reader_files_new(&options.files);

	if (r == 0)
		r = catalog_reader_read_bytes(text, &options, count_record, &read, &error);
	if (r == 0) {
		struct catalog_buffer ids = page->ids;

		catalog_reader_files_paging(options.files, &read.records, &total, &next);
		page->ids = read.ids;
		read.ids = ids;
		page->records = read.records;
		page->is_counted = true;
		if (total > page->total)
			page->total = total;
	}
	if (r == 0 && next[0] != '\0' && page->next.len == 0)
		r = catalog_iri_resolve(url, next, &page->next);
	if (r == -EBADMSG && must_be_valid)
		(void)snprintf(page->problem, sizeof page->problem, "%s", error.text); /* it fits */
	tools_page_close(&read);
	catalog_reader_files_free(options.files);
	return r == -ENOMEM ? r : 0;
}

/* Give a page a problem if the reader cannot read it to its end. */
static int check_records(struct catalog_span text, const char *url, struct tools_page *page)
{
	struct tools_page read = {0};
	int r = read_records(text, url, true, &read);

	memcpy(page->problem, read.problem, sizeof page->problem);
	tools_page_close(&read);
	return r;
}

enum catalog_reader_format tools_page_detect(struct catalog_span text)
{
	enum catalog_reader_format format = CATALOG_READER_AUTO;
	struct catalog_reader_source source;
	struct catalog_reader_error error;

	if (catalog_reader_source_of_bytes(text, &source) != 0)
		return format;
	if (catalog_reader_detect_format(&source, &(struct catalog_reader_options){0}, &format,
					 &error) != 0)
		format = CATALOG_READER_AUTO;
	catalog_reader_source_close(&source);
	return format;
}

static void name_format(enum catalog_reader_format format, struct tools_page *page)
{
	if (format != CATALOG_READER_AUTO)
		(void)snprintf(page->format, sizeof page->format, "%s",
			       catalog_reader_format_name(format)); /* it fits */
}

static bool is_json(struct catalog_span trimmed)
{
	return trimmed.len > 0 && (trimmed.bytes[0] == '{' || trimmed.bytes[0] == '[');
}

static bool is_one_of(uint8_t byte, const char *bytes)
{
	return byte != '\0' && strchr(bytes, byte) != NULL;
}

/* The most frequent delimiter in the header of CSV or TSV; 0 for JSON, XML, Turtle or a workbook.
 */
static uint8_t delimiter_of(struct catalog_span text)
{
	size_t counts[UINT8_MAX + 1] = {0};
	bool is_quoted = false;
	uint8_t best = 0;

	if (text.len == 0 || is_one_of(text.bytes[0], "{[<@#") ||
	    memchr(text.bytes, '\0', text.len) != NULL)
		return 0;
	for (size_t i = 0; i < text.len && (is_quoted || !is_one_of(text.bytes[i], "\r\n")); i++) {
		uint8_t byte = text.bytes[i];

		if (byte == '"' && (is_quoted || i == 0 || is_one_of(text.bytes[i - 1], "\",;\t|")))
			is_quoted = !is_quoted;
		if (!is_quoted && is_one_of(byte, ",;\t|") && ++counts[byte] > counts[best])
			best = byte;
	}
	return best;
}

/* Count the rows below the header, as the server does.  The reader's count would not serve as an
 * offset: it merges and skips rows, and may need --map to read any. */
static int count_rows(struct catalog_span text, struct tools_page *page)
{
	bool is_quoted = false, may_quote = true;
	uint8_t delimiter = delimiter_of(text);
	int r = 0;

	page->is_counted = page->is_list = true;
	for (size_t i = 0, start = 0; r == 0 && i <= text.len; i++) {
		if (i == text.len || (!is_quoted && is_one_of(text.bytes[i], "\r\n"))) {
			if (start > 0 && i > start)
				r = text.len > TOOLS_PAGE_KEYED_BYTES_MAX
					    ? tools_page_count(page, NULL)
					    : tools_page_count_text(
						      page, (struct catalog_span){
								    text.bytes + start, i - start});
			start = i + 1;
			may_quote = true;
		} else if (text.bytes[i] == '"' && may_quote) {
			is_quoted = !is_quoted;
		} else if (!is_quoted) {
			may_quote = text.bytes[i] == delimiter;
		}
	}
	return r;
}

/* Count the records of any other format, for comparison with the URL's limit. */
static int count_limited(struct catalog_span text, const char *url, struct tools_page *page)
{
	struct tools_tag tag = {.after = text};
	uint64_t rows = 0;
	int r;

	if (text.len == 0 || memchr(text.bytes, '\0', text.len) != NULL)
		return 0; /* the number of a workbook's rows remains unknown */
	r = read_records(text, url, false, page);
	while (tools_tag_find(tag.after, "row", &tag)) /* several rows may be one dataset */
		rows++;
	if (page->is_counted && rows > page->records)
		page->records = rows;
	return r;
}

static int look_at_file(struct catalog_span whole, const char *url, struct tools_page *page)
{
	struct catalog_span text = trim(whole);
	char json[CATALOG_URL_BYTES_MAX];
	int r = 0;

	if (tools_page_kind_of(text, url) == TOOLS_PAGE_HTML &&
	    tools_page_is_partial(text, json, sizeof json)) {
		page->has_more = true;
		return read_records(whole, url, false, page);
	}
	page->has_rdf = catalog_span_has(text, "/hydra/") ||
			catalog_span_has(text, "\\/hydra\\/") || catalog_span_has(text, "\"hydra:");
	if (!page->has_rdf && delimiter_of(text) != 0)
		return count_rows(text, page);
	if (is_json(text))
		r = tools_page_json_any(text, url, page);
	if (r == 0 && page->is_list && page->records > 0)
		name_format(tools_page_detect(text), page);
	if (r == 0 && page->has_rdf)
		return read_records(whole, url, false, page);
	if (r == 0 && !page->is_counted && tools_paging_is_limit(url, UINT64_MAX))
		return count_limited(whole, url, page);
	return r;
}

int tools_page_look(enum tools_page_kind kind, struct catalog_span text, const char *url,
		    uint64_t before, struct tools_page *ret_page)
{
	struct tools_page page = {0};
	int r = 0;

	switch (kind) {
	case TOOLS_PAGE_FILE: r = look_at_file(text, url, &page); break;
	case TOOLS_PAGE_CKAN:
	case TOOLS_PAGE_DATAVERSE:
	case TOOLS_PAGE_NADA:
		r = tools_page_json_search(kind, text, url, before, &page);
		name_format(kind == TOOLS_PAGE_CKAN ? CATALOG_READER_CKAN : CATALOG_READER_AUTO,
			    &page);
		break;
	case TOOLS_PAGE_INVENIO: r = tools_page_invenio(text, url, before, &page); break;
	case TOOLS_PAGE_OAI:
		r = tools_page_xml_oai(text, url, before, &page);
		if (r == 0 && page.records > 0 && strstr(url, "verb=ListIdentifiers") == NULL)
			r = check_records(text, url, &page);
		break;
	case TOOLS_PAGE_CSW:
		r = tools_page_xml_csw(text, url, before, &page);
		if (r == 0 && page.records > 0)
			r = read_records(text, url, true, &page);
		break;
	case TOOLS_PAGE_CKAN_API: /* it has no pages */
	case TOOLS_PAGE_HTML:
		page.error = TOOLS_PAGE_ERROR_HTML;
		(void)snprintf(page.problem, sizeof page.problem,
			       "the response is a web page, not a catalogue");
		break;
	}
	if (r != 0) {
		tools_page_close(&page);
		return r;
	}
	*ret_page = page;
	return 0;
}

int tools_page_look_mapped(struct catalog_span text, const struct catalog_reader_options *options,
			   struct tools_page *ret_page)
{
	struct tools_page page = {0};
	/* Anything else is YAML, or an error that the reader reports. */
	int r = is_json(trim(text)) ? tools_page_json_mapped(text, options, &page) : 0;

	if (r != 0) {
		tools_page_close(&page);
		return r;
	}
	*ret_page = page;
	return 0;
}
