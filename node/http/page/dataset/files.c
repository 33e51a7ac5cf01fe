#include "node/http/page/dataset/files.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/format/contact.h"
#include "catalog/format/written.h"
#include "catalog/model/columns.h"
#include "catalog/model/file.h"
#include "catalog/model/listing.h"
#include "catalog/model/property.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/format.h"
#include "catalog/base/value_get.h"
#include "node/budget.h"
#include "node/http/page/dataset/columns.h"
#include "node/http/page/language.h"
#include "node/http/page/names.h"
#include "catalog/vocabulary/sign_in.h"
#include "catalog/vocabulary/storage.h"
#include "catalog/vocabulary/terms.h"

#define SHOWN      8    /* files that one sees at once */
#define MORE       1000 /* and behind a click; the API has all */
#define FORMAT_MAX 24   /* bytes of what fits on a button */
#define LONG_TITLE 120  /* bytes: a longer one is a sentence, and stands as text */
#define NAME_BYTES 512  /* limit for the name of an untitled file */

#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
#define SPDX  "checksumAlgorithm_" /* precedes the name in an algorithm's IRI */

/* The ways to reach a distribution, from the least suitable for the main action to the most. */
enum reach { REACH_NONE, REACH_ADDRESS, REACH_LINK, REACH_FILE, REACH_DATA };

struct files {
	struct node_page *page;
	const struct catalog_value *listing;
	const char *lang; /* of the listing */
	const struct node_files_access *access;
	size_t table_count;                   /* files that have rows, or may have */
	int64_t rows;                         /* of the last of them; 0 if unknown */
	const struct catalog_value *featured; /* the distribution in the section "Data" */
	size_t main;                          /* the first distribution with the best reach */
	enum reach reach;
	struct node_view *bare_formats; /* see is_bare() */
	struct node_view *bare_sizes;
	size_t sized_count;
	size_t bare_count; /* with a withheld sample, which has no row either */
	bool has_sample, has_replaced;
	bool is_checkable; /* a file has a digest that check.js can compute */
};

/* A file's format by the name that people use: "CSV". */
static void add_format(struct node_page *page, struct node_view *view,
		       const struct catalog_value *one)
{
	const char *text = catalog_value_get_text(one, "format");
	char name[FORMAT_MAX + 1] = "";
	struct catalog_span format;

	if (text[0] == '\0')
		text = catalog_value_get_text(one, "mediaType");
	format = catalog_format_find(text, strlen(text));
	if (format.len > 0 && format.len <= FORMAT_MAX)
		memcpy(name, format.bytes, format.len);
	node_names_add(page, view, "format", "format", name);
}

/* For file.html and action.html. */
static struct node_view *add_button(struct node_view *parent, const char *url)
{
	struct node_view *view = node_view_map(parent, "button");
	const char *host = strstr(url, "://") + 3;

	node_view_text(view, "url", url);
	node_view_text_n(view, "host", host, strcspn(host, "/?#"));
	return view;
}

/* --- files -------------------------------------------------------------------------------- */

/* Add the description of a file, or false. */
static void add_description(const struct files *files, struct node_view *view, const char *key,
			    const char *text, const char *tag)
{
	if (text == NULL || text[0] == '\0') {
		node_view_flag(view, key, false);
		return;
	}
	view = node_view_map(view, key);
	node_view_text(view, "text", text);
	node_language_mark(files->page, view, node_language_of_text(text, tag, files->lang));
}

/* The digest, and the usual name of its algorithm: "SHA-256". */
static void add_checksum(struct files *files, struct node_view *view,
			 const struct catalog_value *one)
{
	const struct catalog_value *checksum = catalog_value_get(one, "checksum");
	const char *algorithm = catalog_value_get_text(checksum, "algorithm");
	static const char *const names[] = {[CATALOG_SCANNED_MD5] = "md5",
					    [CATALOG_SCANNED_SHA1] = "sha1",
					    [CATALOG_SCANNED_SHA256] = "sha256",
					    [CATALOG_SCANNED_SHA512] = "sha512"};
	struct catalog_scanned_digest digest;
	char name[FORMAT_MAX + 1] = "";

	if (catalog_value_get_text(checksum, "value")[0] == '\0')
		return;
	view = node_view_map(view, "checksum");
	node_view_copy(view, checksum, "value");
	if (catalog_scanned_source_digest(one, &digest)) {
		algorithm = names[digest.algorithm];
		node_view_text(view, "digest", digest.hex);
		files->is_checkable = true;
	} else if (strstr(algorithm, SPDX) != NULL) {
		algorithm = strstr(algorithm, SPDX) + strlen(SPDX);
	}
	for (size_t i = 0; strlen(algorithm) <= FORMAT_MAX && algorithm[i] != '\0'; i++)
		name[i] = (char)toupper((unsigned char)algorithm[i]);
	if (strncmp(name, "SHA", 3) == 0 && isdigit((unsigned char)name[3]) &&
	    strpbrk(name, "-_") == NULL)
		node_view_print(view, "algorithm", "SHA-%s", name + 3);
	else
		node_view_text(view, "algorithm", name[0] != '\0' ? name : algorithm);
}

/* The results of `fedcat scan`.  Its digest is added only if the checksum is another one. */
static void add_scan(struct files *files, struct node_view *view, const struct catalog_value *one)
{
	const char *shown = catalog_value_get_text(catalog_value_get(one, "checksum"), "value");
	struct catalog_scanned scan;

	if (!catalog_scanned_read(one, &scan))
		return;
	view = node_view_map(view, "scan");
	node_view_text(view, "digest", scan.sha256);
	files->is_checkable |= scan.sha256[0] != '\0';
	node_view_time(view, "date", NODE_VIEW_DATE, scan.date);
	/* The size is shown already, unless the source states none or another. */
	if (scan.size == 0 || scan.size != catalog_value_get_int(one, "byteSize", 0))
		node_view_bytes(node_view_map(view, "measured"), "bytes", scan.size);
	node_view_text(view, "sha256", strcasecmp(shown, scan.sha256) != 0 ? scan.sha256 : "");
}

/* Whether the last segment of a URL names a file, rather than a page, a script or an identifier. */
static bool is_file_name(const char *name, size_t len)
{
	size_t size = catalog_file_extension_len(name, len);
	const char *extension = name + len - size;

	/* U+202E, RIGHT-TO-LEFT OVERRIDE, would disguise the extension. */
	return size > 0 && len <= NAME_BYTES && catalog_utf8_is_text(name, len, false) &&
	       strstr(name, (const char[]){'\xe2', '\x80', '\xae', '\0'}) == NULL &&
	       !catalog_file_is_script(extension, size) &&
	       (catalog_file_format_classes(extension) & CATALOG_FILE_PAGE) == 0;
}

/* Name an untitled file or service after the file in its URL, or else after the dataset. */
static void add_default_title(const struct node_page *page, struct node_view *view,
			      const struct catalog_value *listing, const char *url)
{
	const struct catalog_value *title = catalog_value_get(listing, "title");
	const char *text = catalog_listing_text(title, page->texts, NULL);
	char name[CATALOG_URL_BYTES_MAX + 1];
	size_t len = url != NULL ? catalog_file_segment(url, name) : 0;

	name[len] = '\0';
	if (len > 0 && is_file_name(name, len) && strcasestr(url, "doi.org/") == NULL) {
		view = node_view_map(view, "title");
		node_view_text(view, "text", name);
		node_page_lang(view, NULL);
		node_view_flag(view, "long", false);
	} else {
		node_page_text(page, view, "title",
			       text != NULL && strlen(text) <= NAME_BYTES ? title : NULL, SIZE_MAX);
		/* The end of the URL tells such files apart. */
		if (len > 0 && len <= LONG_TITLE && strspn(name, PLAIN) == len &&
		    catalog_url_is_http_or_ftp(url) &&
		    catalog_value_count(catalog_value_get(listing, "distribution")) > 1)
			node_view_text(view, "address", name);
	}
}

/* A title that is a sentence or has a link is shown as a paragraph. */
void node_files_add_title(const struct node_page *page, struct node_view *view,
			  const struct catalog_value *listing, const struct catalog_value *one)
{
	const struct catalog_value *title = catalog_value_get(one, "title");
	const char *text = catalog_listing_text(title, page->texts, NULL);

	if (text == NULL)
		add_default_title(page, view, listing, catalog_scanned_url(one));
	else
		node_page_text(page, view, "title", title,
			       strstr(text, "](http") != NULL ? 0 : LONG_TITLE);
}

/* A PDF beside other files is usually their documentation.  ArcGIS Hub declares the page of its
 * REST service as JSON. */
static bool is_data(const struct catalog_value *one, const char *url)
{
	char extension[CATALOG_FILE_EXTENSION_MAX + 2];

	catalog_file_format_extension(one, extension);
	return (catalog_file_classes(one) & CATALOG_FILE_DATA) != 0 &&
	       strcasecmp(extension, ".pdf") != 0 && strcasestr(url, ".pdf") == NULL &&
	       (strstr(url, "/rest/services/") == NULL || strchr(url, '?') != NULL);
}

void node_files_access_init(struct node_files_access *access, const struct catalog_value *show)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");

	*access = (struct node_files_access){.id = catalog_value_get_text(show, "id")};
	if (catalog_value_count(catalog_value_get(listing, "distribution")) == 0)
		return;
	access->replaced = catalog_value_get(catalog_value_get(show, "current"), "replaced");
	access->terms = catalog_terms_read(listing);
	access->served = catalog_attached_served(access->id, listing, access->terms);
	access->all_need_sign_in = catalog_sign_in_is_for_all(listing);
}

void node_files_access_close(struct node_files_access *access)
{
	catalog_value_free(access->terms);
	catalog_value_free(access->served);
}

bool node_files_is_replaced(const struct node_files_access *access, const struct catalog_value *one)
{
	const char *url = catalog_scanned_url(one);

	for (size_t i = 0; url != NULL && i < catalog_value_count(access->replaced); i++)
		if (strcmp(catalog_value_text(catalog_value_at(access->replaced, i, NULL)), url) ==
		    0)
			return true;
	return false;
}

bool node_files_is_withheld(const struct node_files_access *access, const struct catalog_value *one)
{
	struct catalog_attached file;

	return catalog_attached_read(access->id, one, &file) &&
	       catalog_value_get_int(access->served, file.name, -1) < 0;
}

/* The number of rows that a scan or an upload counted in the whole file; 0 if unknown. */
static int64_t count_rows(const struct catalog_value *one)
{
	struct catalog_scanned scan;

	return catalog_scanned_read(one, &scan) && scan.rows > 0 &&
			       catalog_value_get_int(scan.table, "sheets", 1) <= 1
		       ? scan.rows
		       : 0;
}

void node_files_add_rows(struct node_view *view, const struct catalog_value *one)
{
	struct catalog_scanned scan;
	int64_t sheets;

	if (!catalog_scanned_read(one, &scan) || scan.rows < 0) {
		node_view_flag(view, "row_count", false);
		return;
	}
	sheets = catalog_value_get_int(scan.table, "sheets", 1);
	view = node_view_map(view, "row_count");
	node_view_number(view, "count", scan.rows);
	node_view_flag(view, "sheets", sheets > 1);
	node_view_number(view, "total", sheets);
	node_view_text(view, "name", catalog_value_get_text(scan.table, "sheet"));
}

/* NULL after the last distribution. */
static const struct catalog_value *file_at(const struct files *files, size_t index)
{
	return catalog_values_at(catalog_value_get(files->listing, "distribution"), index);
}

/* Add the size of a distribution, or the source's text for it, to a view that may be NULL.  Returns
 * whether it has either. */
static bool add_size(const struct files *files, struct node_view *view, size_t index)
{
	int64_t bytes = catalog_value_get_int(file_at(files, index), "byteSize", 0);
	char text[CATALOG_WRITTEN_BYTES];

	if (catalog_written_member(files->listing, "distribution", index, "byteSize", text)[0] !=
	    '\0')
		node_view_text(view, "size", text);
	else
		node_view_bytes(view, "size", bytes > 0 ? bytes : 0);
	return bytes > 0 || text[0] != '\0';
}

/* The link to the data, in the form that its address allows.  A bucket that refuses anonymous
 * requests gets neither a link nor a command. */
static enum reach add_access(const struct files *files, struct node_view *view, size_t index)
{
	const struct catalog_value *one = file_at(files, index);
	const char *download = catalog_value_get_text(one, "downloadURL");
	const char *url = download[0] != '\0' ? download : catalog_value_get_text(one, "accessURL");
	struct catalog_attached attached;
	struct catalog_storage storage;

	add_format(files->page, view, one);
	add_size(files, view, index);
	node_files_add_rows(view, one);
	if (catalog_attached_read(files->access->id, one, &attached))
		node_view_text(view, "attached_name", attached.label);
	if (node_files_is_withheld(files->access, one)) {
		node_view_flag(view, "withheld", true);
		return REACH_NONE;
	}
	if (node_files_is_replaced(files->access, one)) {
		node_view_flag(view, "is_replaced", true);
		return REACH_NONE;
	}
	if (catalog_url_is_http_or_ftp(url)) {
		bool is_file = catalog_url_is_http(url) ? catalog_file_is(files->listing, one)
							: download[0] != '\0';

		node_view_flag(add_button(view, url), "download", is_file);
		if (!is_file)
			return REACH_LINK;
		return is_data(one, url) ? REACH_DATA : REACH_FILE;
	}
	if (url[0] == '\0')
		return REACH_NONE;
	if (catalog_storage_read(url, &storage) != 0) {
		node_view_text(view, "address", url);
	} else if (files->access->all_need_sign_in || catalog_sign_in_is_for_file(one)) {
		node_view_text(view, "command", storage.address);
		node_view_flag(view, "sign_in", true);
	} else {
		add_button(view, storage.url);
		node_view_text(view, "command", storage.command);
		return REACH_LINK;
	}
	return REACH_ADDRESS;
}

/* The extra properties of a distribution. */
static void add_properties(const struct node_page *page, struct node_view *list,
			   const struct catalog_value *one)
{
	for (const struct catalog_property *property =
		     catalog_property_table[CATALOG_PROPERTY_DISTRIBUTION].properties;
	     property->name != NULL; property++) {
		struct catalog_property_value found;
		struct node_view *view, *values;

		if (property->extra_keys == NULL ||
		    catalog_property_get(property, one, &found) != 0 || found.value == NULL)
			continue;
		view = node_view_map(list, NULL);
		node_page_label(page, view, "label", property->label);
		values = node_view_list(view, "values");
		if (!property->is_list)
			node_view_text(values, NULL, catalog_value_text(found.value));
		for (size_t i = 0; property->is_list && i < catalog_value_count(found.value); i++)
			node_view_text(values, NULL,
				       catalog_value_text(catalog_value_at(found.value, i, NULL)));
		catalog_value_free(found.owned);
	}
}

/* Whether a distribution only names a format, as the rows of a closed register do, or a size.  With
 * both, it is a file of its own if others have sizes too. */
static bool is_bare(const struct files *files, size_t index)
{
	const struct catalog_value *one = file_at(files, index);
	size_t named = (catalog_value_get(one, "format") != NULL) +
		       (catalog_value_get(one, "mediaType") != NULL);

	return named + (catalog_value_get(one, "byteSize") != NULL) == catalog_value_count(one) &&
	       (named == 0 || files->sized_count < 2 || !add_size(files, NULL, index));
}

/* Add the size and the formats of a bare distribution, which may name several: "CSV and XLS". */
static void add_bare(struct files *files, size_t index)
{
	const struct catalog_value *one = file_at(files, index);
	const char *text = catalog_value_get_text(one, "format");
	struct catalog_span formats[CATALOG_FORMAT_NAMES_MAX];
	size_t count = catalog_format_find_all(text, strlen(text), formats);
	char name[FORMAT_MAX + 1];

	if (add_size(files, NULL, index))
		(void)add_size(files, node_view_map(files->bare_sizes, NULL),
			       index); /* it has one */
	/* A name such as "Excel" or "Text" stays as it is, unlike an extension or a media type. */
	if (count == 1 && (formats[0].len > FORMAT_MAX ||
			   (strchr(text, '/') == NULL && isupper((unsigned char)text[0]))))
		node_view_text(node_view_map(files->bare_formats, NULL), "format", text);
	else if (count > 0 || catalog_value_get(one, "mediaType") != NULL)
		add_format(files->page, node_view_map(files->bare_formats, NULL), one);
	for (size_t i = 1; i < count; i++) {
		(void)snprintf(name, sizeof name, "%.*s", (int)formats[i].len,
			       (const char *)formats[i].bytes); /* known names fit */
		node_names_add(files->page, node_view_map(files->bare_formats, NULL), "format",
			       "format", name);
	}
}

/* Name the first replaced file beside the main action.  A sample has a button of its own. */
static void add_replaced(struct files *files, const struct catalog_value *one, bool is_sample)
{
	struct node_page *page = files->page;

	if (is_sample)
		node_view_flag(page->view, "is_sample_replaced", true);
	if (!files->has_replaced)
		node_files_add_title(page, node_view_map(page->view, "replaced_file"),
				     files->listing, one);
	files->has_replaced = true;
}

/* Add "files": the distributions from one index up to another. */
static void add_files(struct files *files, struct node_view *parent, size_t from, size_t to)
{
	const struct catalog_value *listing = files->listing;
	const struct catalog_value *all = catalog_value_get(listing, "distribution");
	struct node_view *list = node_view_list(parent, "files");
	struct node_page *page = files->page;

	for (size_t i = from; i < to && i < catalog_value_count(all) && !node_budget_is_spent();
	     i++) {
		const struct catalog_value *one = catalog_value_at(all, i, NULL);
		const char *licence = catalog_value_get_text(one, "license");
		const char *format = catalog_value_get_text(one, "format");
		bool is_sample = catalog_attached_is_sample(listing, one);
		struct node_view *view;
		struct catalog_columns_table table;
		const char *about, *tag = NULL;
		enum reach reach;

		if (is_sample && node_files_is_withheld(files->access, one)) {
			files->bare_count++;
			continue;
		}
		if (is_bare(files, i)) {
			add_bare(files, i);
			files->bare_count++;
			continue;
		}
		/* A sentence about the format fits on no button. */
		if (catalog_format_find(format, strlen(format)).len > FORMAT_MAX &&
		    strchr(format, '/') == NULL && files->bare_formats != NULL &&
		    files->bare_formats->first == NULL)
			node_view_text(node_view_map(files->bare_formats, NULL), "format", format);
		view = node_view_map(list, NULL);
		node_view_flag(view, "is_sample", is_sample);
		files->has_sample |= is_sample;
		node_files_add_title(page, view, listing, one);
		about = catalog_listing_text(catalog_value_get(one, "description"), page->texts,
					     &tag);
		add_description(files, view, "description", about, tag);
		reach = add_access(files, view, i);
		if (node_files_is_replaced(files->access, one))
			add_replaced(files, one, is_sample);
		if (!is_sample && (reach == REACH_DATA || count_rows(one) > 0)) {
			files->table_count++;
			files->rows = count_rows(one);
		}
		if (!is_sample && reach > files->reach) {
			files->reach = reach;
			files->main = i;
		}
		node_view_flag(view, "data", reach == REACH_DATA);
		add_checksum(files, view, one);
		add_scan(files, view, one);
		if (strcmp(licence, catalog_value_get_text(listing, "license")) != 0)
			node_names_add(page, view, "licence", "licence", licence);
		add_properties(page, node_view_list(view, "properties"), one);
		if (one != files->featured && catalog_columns_of_file(one, &table))
			node_columns_add(page, node_view_map(view, "table"), listing, &table, one,
					 NULL, SIZE_MAX);
	}
}

/* Returns the URL of the first service, or NULL. */
static const char *add_services(struct node_page *page, const struct catalog_value *listing)
{
	const struct catalog_value *services = catalog_value_get(listing, "service");
	struct node_view *list = node_view_list(page->view, "services");
	const char *first = NULL;

	node_view_flag(page->view, "omits_services", catalog_value_count(services) > MORE);
	for (size_t i = 0; i < catalog_value_count(services) && i < MORE && !node_budget_is_spent();
	     i++) {
		const struct catalog_value *one = catalog_value_at(services, i, NULL);
		const struct catalog_value *urls = catalog_value_get(one, "endpointURL");
		const char *url = catalog_value_text(catalog_value_first(urls));
		struct node_view *view;

		if (url == NULL || !catalog_url_is_http_or_ftp(url))
			continue;
		view = node_view_map(list, NULL);
		if (catalog_value_get(one, "title") == NULL)
			add_default_title(page, view, listing, NULL);
		else
			node_page_text(page, view, "title", catalog_value_get(one, "title"),
				       SIZE_MAX);
		node_view_flag(view, "description", false);
		add_format(page, view, one);
		add_button(view, url);
		first = first != NULL ? first : url;
	}
	return first;
}

/* Add "action", the most direct way to the data, and return its kind. */
static const char *add_action(const struct files *files, const char *service)
{
	const char *landing = catalog_value_get_text(files->listing, "landingPage");
	struct node_view *view = node_view_map(files->page->view, "action");

	if (catalog_contact_needs_request(files->listing)) {
		if (catalog_url_is_http_or_ftp(landing))
			node_view_text(view, "source_url", landing);
		return "request";
	}
	node_view_flag(view, "sign_in", files->access->all_need_sign_in);
	if (files->reach >= REACH_LINK) {
		add_access(files, view, files->main);
		if (files->reach > REACH_LINK)
			return "download";
		return strcmp(catalog_value_get_text(file_at(files, files->main), "accessURL"),
			      landing) == 0 &&
				       catalog_url_is_http_or_ftp(landing)
			       ? "source"
			       : "link";
	}
	if (service != NULL || catalog_url_is_http_or_ftp(landing)) {
		add_button(view, service != NULL ? service : landing);
		return service != NULL ? "service" : "source";
	}
	return files->reach == REACH_ADDRESS ? "address" : "contact";
}

bool node_files_add(struct node_page *page, const struct catalog_value *show,
		    const struct node_files_access *access, const struct catalog_value *featured)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	size_t count = catalog_value_count(catalog_value_get(listing, "distribution"));
	struct files files = {
		.page = page,
		.listing = listing,
		.lang = node_language_of_listing(listing),
		.access = access,
		.featured = featured,
		.bare_formats = node_view_list(page->view, "bare_formats"),
		.bare_sizes = node_view_list(page->view, "bare_sizes"),
	};
	const char *service = add_services(page, listing), *kind;
	bool is_lone;

	for (size_t i = 0; i < count && files.sized_count < 2; i++)
		files.sized_count += add_size(&files, NULL, i);
	add_bare(&files, count); /* a size that was not converted, and has no distribution */
	add_files(&files, page->view, 0, SHOWN);
	if (count > SHOWN) {
		struct node_view *view = node_view_map(page->view, "folded");
		size_t shown = SHOWN - files.bare_count;

		node_view_flag(view, "truncated", count > MORE);
		add_files(&files, view, SHOWN, MORE);
		node_view_number(view, "count", (int64_t)(count - files.bare_count - shown));
	}
	count -= files.bare_count;
	node_view_flag(page->view, "checkable", files.is_checkable);
	kind = add_action(&files, service);
	node_view_text(page->view, "action_kind", kind);
	node_view_count(page->view, "several_files", count > 1 ? (int64_t)count : 0);
	/* The main action or the section "Data" has the link of a single file. */
	is_lone = count == 1 && service == NULL &&
		  (files.has_sample || strcmp(kind, "download") == 0);
	node_view_flag(page->view, "lone_file", is_lone);
	node_view_flag(page->view, "has_files", !is_lone && (count > 0 || service != NULL));
	node_view_count(page->view, "dataset_rows", files.table_count == 1 ? files.rows : 0);
	return strcmp(kind, "contact") == 0;
}
