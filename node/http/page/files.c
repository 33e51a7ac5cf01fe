#include "node/http/page/files.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/model/listing.h"
#include "catalog/model/property.h"
#include "catalog/vocabulary/format.h"
#include "catalog/base/value_get.h"
#include "node/http/page/names.h"
#include "node/http/page/say.h"
#include "catalog/vocabulary/storage.h"

#define SHOWN       8    /* files that one sees at once */
#define MORE        1000 /* and behind a click; the API has all */
#define COLUMNS_MAX 60   /* of a file */
#define FORMAT_MAX  24   /* bytes of what fits on a button */
#define LONG_TITLE  120  /* bytes: a longer one is a sentence, and stands as text */

static bool is_web(const char *url)
{
	return strncasecmp(url, "https://", 8) == 0 || strncasecmp(url, "http://", 7) == 0 ||
	       strncasecmp(url, "ftp://", 6) == 0;
}

/* A file's format by the name that people use: "CSV". */
static void write_format(struct node_page *page, const struct catalog_value *one, const char *other)
{
	const char *text = catalog_value_get_text(one, "format");
	char name[FORMAT_MAX + 1];
	struct catalog_span format;

	if (text[0] == '\0')
		text = catalog_value_get_text(one, "mediaType");
	format = catalog_format_find(text, strlen(text));
	if (format.len == 0 || format.len > FORMAT_MAX) {
		node_say_words(page, other);
		return;
	}
	memcpy(name, format.bytes, format.len);
	name[format.len] = '\0';
	node_names_write(page, "format", name);
}

/* The button that leads to the data: "CSV 91 MB"; of which, for who goes from link to link by ear.
 */
static void write_button(struct node_page *page, const struct catalog_value *one, const char *url,
			 bool is_file)
{
	const struct catalog_value *title = catalog_value_get(one, "title");
	int64_t bytes = catalog_value_get_int(one, "byteSize", -1);

	node_html_raw(&page->html, is_file ? "<a class=\"button\"" : "<a class=\"button plain\"");
	node_html_raw(&page->html, " rel=\"nofollow noopener noreferrer\" href=\"");
	node_html_text(&page->html, url);
	node_html_raw(&page->html, "\">");
	write_format(page, one, is_file ? NODE_WORDS("Download") : NODE_WORDS("Open"));
	if (bytes > 0) {
		node_html_raw(&page->html, " <span>");
		NODE_SAY(page, "{size}", NODE_SAY_BYTES("size", bytes));
		node_html_raw(&page->html, "</span>");
	}
	if (catalog_value_count(title) > 0) {
		node_html_raw(&page->html, " <span class=\"unseen\">");
		node_page_text(page, title);
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html, "</a>");
}

/* A command, which script.js lets people copy by a click. */
static void write_command(struct node_page *page, const char *command)
{
	node_html_raw(&page->html, "<p class=\"command\"><code dir=\"ltr\">");
	node_html_text(&page->html, command);
	node_html_raw(&page->html, "</code>");
	node_page_copy(page);
	node_html_raw(&page->html, "</p>\n");
}

/* The server that a URL names, which says whom one asks. */
static void write_host(struct node_page *page, const char *url)
{
	const char *host = strstr(url, "://");

	if (host == NULL)
		return;
	node_html_raw(&page->html, " <span class=\"soft\" dir=\"ltr\">");
	node_html_text_n(&page->html, host + 3, strcspn(host + 3, "/?#"));
	node_html_raw(&page->html, "</span>");
}

/* --- columns ------------------------------------------------------------------------------ */

/* The columns that the source told of: a table schema of Frictionless Data. */
static void write_columns(struct node_page *page, const struct catalog_value *one)
{
	const struct catalog_value *fields = catalog_value_get(
		catalog_value_get(catalog_value_get(one, "extra"), "schema"), "fields");
	size_t count = catalog_value_count(fields);

	if (catalog_value_type(fields) != CATALOG_VALUE_LIST || count == 0)
		return;
	node_html_raw(&page->html, "<details class=\"fields\"><summary>");
	node_say_count(page, "{count} column", "{count} columns", (int64_t)count);
	node_html_raw(&page->html, "</summary>\n<dl>");
	for (size_t i = 0; i < count && i < COLUMNS_MAX; i++) {
		const struct catalog_value *field = catalog_value_at(fields, i, NULL);
		const char *about = catalog_value_get_text(field, "description");

		node_html_raw(&page->html, "<dt><code>");
		node_html_text(&page->html, catalog_value_get_text(field, "name"));
		node_html_raw(&page->html, "</code> <span class=\"soft\">");
		node_html_text(&page->html, catalog_value_get_text(field, "type"));
		node_html_raw(&page->html, "</span></dt><dd dir=\"auto\">");
		node_html_text(&page->html,
			       about[0] != '\0' ? about : catalog_value_get_text(field, "title"));
		node_html_raw(&page->html, "</dd>\n");
	}
	node_html_raw(&page->html, "</dl></details>\n");
}

/* --- files -------------------------------------------------------------------------------- */

/* The link to the data, in the form that its address allows. */
static void write_way(struct node_page *page, const struct catalog_value *one)
{
	const char *download = catalog_value_get_text(one, "downloadURL"),
		   *access = catalog_value_get_text(one, "accessURL");
	const char *url = download[0] != '\0' ? download : access;
	struct catalog_storage storage;

	if (is_web(url)) {
		write_button(page, one, url, download[0] != '\0');
		write_host(page, url);
	} else if (catalog_storage_read(url, &storage) == 0) {
		write_button(page, one, storage.url, false);
		write_command(page, storage.command);
	} else if (url[0] != '\0') {
		node_html_raw(&page->html, "<code dir=\"ltr\">");
		node_html_text(&page->html, url);
		node_html_raw(&page->html, "</code>");
	}
}

/* The extra properties of a distribution, as "label: value". */
static void write_properties(struct node_page *page, const struct catalog_value *one)
{
	for (const struct catalog_property *property =
		     catalog_property_table[CATALOG_PROPERTY_DISTRIBUTION].properties;
	     property->name != NULL; property++) {
		struct catalog_property_value found;

		if (property->extra_keys == NULL ||
		    catalog_property_get(property, one, &found) != 0 || found.value == NULL)
			continue;
		node_html_raw(&page->html, "<p class=\"soft\">");
		node_say_words(page, property->label);
		for (size_t i = 0; i < (property->is_list ? catalog_value_count(found.value) : 1);
		     i++) {
			const struct catalog_value *value =
				property->is_list ? catalog_value_at(found.value, i, NULL)
						  : found.value;

			node_html_raw(&page->html, i == 0 ? ": <bdi>" : ", <bdi>");
			node_html_text(&page->html, catalog_value_text(value));
			node_html_raw(&page->html, "</bdi>");
		}
		node_html_raw(&page->html, "</p>\n");
		catalog_value_free(found.owned);
	}
}

static void write_file(struct node_page *page, const struct catalog_value *one,
		       const char *licence_of_all)
{
	const struct catalog_value *title = catalog_value_get(one, "title");
	const struct catalog_value *description = catalog_value_get(one, "description");
	const char *licence = catalog_value_get_text(one, "license"),
		   *name = catalog_listing_text(title, page->texts, NULL);

	node_html_raw(&page->html, "<li>\n");
	if (name != NULL) {
		node_html_raw(&page->html,
			      strlen(name) > LONG_TITLE ? "<h3 class=\"long\">" : "<h3>");
		node_page_text(page, title);
		node_html_raw(&page->html, "</h3>\n");
	}
	write_way(page, one);
	if (catalog_value_count(description) > 0) {
		node_html_raw(&page->html, "<p>");
		node_page_text(page, description);
		node_html_raw(&page->html, "</p>\n");
	}
	if (licence[0] != '\0' && strcmp(licence, licence_of_all) != 0) {
		node_html_raw(&page->html, "<p class=\"soft\">");
		node_names_write(page, "licence", licence);
		node_html_raw(&page->html, "</p>\n");
	}
	write_properties(page, one);
	write_columns(page, one);
	node_html_raw(&page->html, "</li>\n");
}

static void write_list(struct node_page *page, const struct catalog_value *files, size_t from,
		       size_t to, const char *licence)
{
	node_html_raw(&page->html, "<ul class=\"files\">\n");
	for (size_t i = from; i < to; i++)
		write_file(page, catalog_value_at(files, i, NULL), licence);
	node_html_raw(&page->html, "</ul>\n");
}

static void write_services(struct node_page *page, const struct catalog_value *services)
{
	if (catalog_value_count(services) == 0)
		return;
	node_html_raw(&page->html, "<ul class=\"files\">\n");
	for (size_t i = 0; i < catalog_value_count(services) && i < SHOWN; i++) {
		const struct catalog_value *one = catalog_value_at(services, i, NULL);
		const struct catalog_value *urls = catalog_value_get(one, "endpointURL");
		const char *url = catalog_value_text(catalog_value_first(urls));

		if (url == NULL || !is_web(url))
			continue;
		node_html_raw(&page->html, "<li><h3>");
		node_page_text(page, catalog_value_get(one, "title"));
		node_html_raw(&page->html, "</h3>\n");
		write_button(page, one, url, false);
		write_host(page, url);
		node_html_raw(&page->html, "</li>\n");
	}
	node_html_raw(&page->html, "</ul>\n");
}

/* Where the publisher shows it, or whom to ask, if it names no file. */
static void write_landing(struct node_page *page, const struct catalog_value *listing,
			  const struct catalog_value *member)
{
	const char *url = catalog_value_get_text(listing, "landingPage");
	char path[sizeof "/members/" + CATALOG_MEMBER_NAME_BYTES_MAX];

	node_html_raw(&page->html, "<p>");
	if (is_web(url)) {
		node_html_raw(&page->html, "<a class=\"button\" rel=\"nofollow noopener "
					   "noreferrer\" href=\"");
		node_html_text(&page->html, url);
		node_html_raw(&page->html, "\">");
		node_say_words(page, "Go to the publisher's page");
		node_html_raw(&page->html, "</a>");
		write_host(page, url);
	} else if (catalog_value_count(catalog_value_get(listing, "contact")) > 0) {
		node_say_words(page, "The publisher names no file. Ask the contact named here.");
	} else {
		(void)snprintf(path, sizeof path, "/members/%s",
			       catalog_value_get_text(member, "name")); /* it fits */
		NODE_SAY(page, "The publisher names no file. Ask <link>{member}</link>.",
			 NODE_SAY_LINK("link", path),
			 NODE_SAY_TEXT("member", catalog_value_get_text(member, "title")));
	}
	node_html_raw(&page->html, "</p>\n");
}

void node_files_write(struct node_page *page, const struct catalog_value *listing,
		      const struct catalog_value *member)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const struct catalog_value *services = catalog_value_get(listing, "service");
	const char *licence = catalog_value_get_text(listing, "license");
	size_t count = catalog_value_count(files), shown = count > SHOWN ? SHOWN : count;

	node_html_raw(&page->html, "<section class=\"data\"><h2 class=\"unseen\">");
	node_say_words(page, "Data");
	node_html_raw(&page->html, "</h2>\n");
	if (count > 0)
		write_list(page, files, 0, shown, licence);
	if (count > shown) {
		node_html_raw(&page->html, "<details><summary>");
		node_say_count(page, "{count} more file", "{count} more files",
			       (int64_t)(count - shown));
		node_html_raw(&page->html, "</summary>\n");
		write_list(page, files, shown, count < MORE ? count : MORE, licence);
		if (count > MORE) {
			node_html_raw(&page->html, "<p>");
			node_say_words(page, "The rest is in the JSON of this dataset, below.");
			node_html_raw(&page->html, "</p>\n");
		}
		node_html_raw(&page->html, "</details>\n");
	}
	write_services(page, services);
	if (count == 0 && catalog_value_count(services) == 0)
		write_landing(page, listing, member);
	node_html_raw(&page->html, "</section>\n");
}
