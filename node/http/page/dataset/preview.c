#include "node/http/page/dataset/preview.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/model/file.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/sign_in.h"
#include "node/branding/branding.h"
#include "node/budget.h"
#include "node/http/page/assets/embedded.h"
#include "node/http/page/dataset/columns.h"

#define TABLE_UNFOLDED_MAX 30  /* columns */
#define FILE_UNFOLDED_MAX  100 /* of a file that the browser can read */
#define LABEL_BYTES_MAX    120 /* a longer title of a file is a sentence */

struct node_asset node_preview_script = {.name = "preview.js", .text = node_embedded_preview};

static bool read_origin(const char *url, struct node_url *ret_origin)
{
	size_t len = (size_t)(catalog_url_split(url).path - url);
	char text[NODE_URL_BYTES];

	(void)snprintf(text, sizeof text, "%.*s", (int)len, url); /* a cut is refused below */
	return len < sizeof text && node_url_parse(text, ret_origin, NULL) == 0;
}

bool node_preview_is_loopback(const char *url)
{
	struct node_url origin;
	const char *host = origin.place.host;

	return read_origin(url, &origin) &&
	       (strcmp(host, "localhost") == 0 || strcmp(host, "::1") == 0 ||
		(strncmp(host, "127.", 4) == 0 && host[strspn(host, "0123456789.")] == '\0'));
}

bool node_preview_origin(const char *url, bool is_local, struct node_url *ret_origin)
{
	const char *host = ret_origin->place.host, *dot;

	/* A policy can name neither an IPv6 address nor a host with an underscore. */
	if (!read_origin(url, ret_origin) || strpbrk(host, ":_") != NULL)
		return false;
	if (node_url_is_private_host(host))
		return is_local && node_preview_is_loopback(url);
	/* Browsers read a host that ends in a number as an address. */
	dot = strrchr(host, '.');
	return ret_origin->is_tls && dot != NULL && isalpha((unsigned char)dot[1]);
}

static bool is_xlsx(const struct catalog_scanned *scan)
{
	return strcmp(catalog_value_get_text(scan->table, "format"), "xlsx") == 0;
}

/* The signed sheet of an .xlsx file; "" for any other format. */
static const char *sheet_of(const struct catalog_scanned *scan)
{
	return is_xlsx(scan) ? catalog_value_get_text(scan->table, "sheet") : "";
}

/* Whether any reader may download a distribution. */
static bool is_open(const struct node_files_access *access, const struct catalog_value *file)
{
	if (catalog_attached_read(access->id, file, NULL))
		return !node_files_is_withheld(access, file);
	return catalog_attached_is_open(access->terms, file) &&
	       !catalog_sign_in_is_for_file(file) && !access->all_need_sign_in;
}

/* Why a browser cannot read a scanned file, as a reason of data.html; "" if there is nothing to
 * explain, and NULL if it can.  origin is NULL if the page may not request the file. */
static const char *find_obstacle(const struct catalog_value *file,
				 const struct catalog_scanned *scan, const struct node_url *origin,
				 const char *base)
{
	const char *blocked = catalog_value_get_text(scan->table, "blocked");
	unsigned classes = catalog_file_classes(file);
	struct node_url own;

	if (scan->rows == 0 ||
	    (scan->rows < 0 && scan->table == NULL && (classes & CATALOG_FILE_TABULAR) == 0))
		return "";
	if ((classes & CATALOG_FILE_GZIP) != 0 || strncmp(scan->dialect.encoding, "utf-32", 6) == 0)
		return "format";
	/* Without a header, a column that the steward left out could not be recognised. */
	if (scan->rows < 0 && (scan->table == NULL || catalog_columns_count_left_out(file) > 0))
		return "header";
	if ((scan->rows > 0 && scan->dialect.header_row == 0) ||
	    (scan->dialect.delimiter[0] == '\0' && !is_xlsx(scan)))
		return scan->table != NULL ? "format" : ""; /* else the scan is too old */
	if (origin == NULL)
		return "address";
	if (strcmp(blocked, "redirect") == 0)
		return blocked;
	/* A page needs no permission to read from its own origin. */
	if (strcmp(blocked, "cors") == 0 &&
	    (base == NULL || !read_origin(base, &own) || strcmp(own.text, origin->text) != 0))
		return blocked;
	return NULL;
}

/* Whether an origin is that of this node's inbox, whose operator already knows the reader. */
static bool is_own(const struct node_page *page, const struct node_url *origin)
{
	struct node_url inbox;

	return page->reader.branding != NULL && read_origin(page->reader.branding->inbox, &inbox) &&
	       strcmp(inbox.text, origin->text) == 0;
}

/* Add the data of data-file.html.  Returns the columns of the table that it includes whole. */
static const struct catalog_value *add_file(const struct node_page *page, struct node_view *view,
					    const struct catalog_value *show,
					    const struct catalog_value *file,
					    const struct catalog_scanned *scan)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	struct catalog_columns_table table = node_columns_find(listing, file, scan);

	node_files_add_title(page, view, listing, file);
	node_view_text(view, "url", catalog_scanned_url(file));
	node_view_flag(view, "is_sample", catalog_attached_is_sample(listing, file));
	node_view_flag(view, "is_attached",
		       catalog_attached_read(catalog_value_get_text(show, "id"), file, NULL));
	node_view_text(view, "sha256", scan->sha256);
	node_view_time(view, "date", NODE_VIEW_DATE, scan->date);
	node_view_bytes(view, "size", scan->size > 0 ? scan->size : 0);
	node_view_print(view, "bytes", "%lld", (long long)scan->size);
	node_view_print(view, "rows", "%lld", (long long)scan->rows);
	node_files_add_rows(view, file);
	node_view_text(view, "sheet", sheet_of(scan));
	node_view_print(view, "delimiter", "%d", scan->dialect.delimiter[0]);
	node_view_text(view, "encoding", scan->dialect.encoding);
	node_view_flag(view, "has_header", scan->rows > 0);
	node_view_print(view, "header_row", "%u",
			scan->rows > 0 ? (unsigned)scan->dialect.header_row : 0);
	node_view_text(view, "decimal", scan->dialect.decimal);
	node_view_text(view, "label", table.file == NULL ? table.name : "");
	return node_columns_add(page, view, listing, &table, file, scan, FILE_UNFOLDED_MAX)
		       ? table.columns
		       : NULL;
}

/* Add "tables": those of the dataset but the one whose columns are `shown`.  Without any table or
 * *featured, add that of the first file that has one, which becomes *featured. */
static bool add_tables(const struct node_page *page, const struct catalog_value *listing,
		       const struct catalog_value *shown, const struct catalog_value **featured)
{
	bool has_several = catalog_value_count(catalog_value_get(listing, "distribution")) > 1;
	struct node_view *list = node_view_list(page->view, "tables");
	struct catalog_columns_table table = {0};
	bool has_any = *featured != NULL;

	while (catalog_columns_next(listing, &table) && (!has_any || table.file == NULL)) {
		const char *title = catalog_listing_text(catalog_value_get(table.file, "title"),
							 page->texts, NULL);
		bool is_closed = has_any && table.name[0] != '\0';
		struct node_view *view;

		if (table.columns == shown)
			continue;
		view = node_view_map(list, NULL);
		if (table.file != NULL) {
			*featured = table.file;
			if (!has_several || title == NULL || strlen(title) > LABEL_BYTES_MAX)
				title = "";
		}
		node_view_text(view, "label", title != NULL ? title : table.name);
		node_view_flag(view, "closed", is_closed);
		node_columns_add(page, view, listing, &table, table.file, NULL,
				 is_closed ? SIZE_MAX : TABLE_UNFOLDED_MAX);
		has_any = true;
	}
	return has_any;
}

/* Keep "{number}" and the like in the messages that preview.js completes. */
static void add_placeholders(struct node_view *parent)
{
	static const char *const names[] = {"number", "total", "start", "end",
					    "value",  "rows",  "name",  "date"};
	struct node_view *view = node_view_map(parent, "placeholders");

	for (size_t i = 0; i < COUNT(names); i++)
		node_view_print(view, names[i], "{%s}", names[i]);
	node_view_number(view, "count", 1);
}

const struct catalog_value *node_preview_add(struct node_page *page,
					     const struct catalog_value *show,
					     const struct node_files_access *access,
					     const char *base, bool is_local,
					     struct catalog_buffer *policy)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const struct catalog_value *featured = NULL, *shown = NULL;
	struct node_view *list = node_view_list(page->view, "data_files");
	struct node_view *unread = node_view_list(page->view, "unread_files");
	struct node_url found[NODE_PREVIEW_FILES_MAX];
	char origins[NODE_PREVIEW_FILES_MAX * NODE_URL_BYTES + 1] = "", *end = origins;
	size_t count = 0, unread_count = 0, file_count = catalog_value_count(files);

	/* The files with a header come first, and the others in a second round. */
	for (size_t i = 0;
	     i < 2 * file_count && count < NODE_PREVIEW_FILES_MAX && !node_budget_is_spent(); i++) {
		const struct catalog_value *file = catalog_value_at(files, i % file_count, NULL);
		const struct catalog_value *columns;
		const char *url = catalog_scanned_url(file), *obstacle;
		struct catalog_scanned scan;
		struct node_view *view;
		size_t same = 0;

		if (url == NULL || !catalog_scanned_read(file, &scan) ||
		    (scan.rows >= 0) != (i < file_count) || !is_open(access, file) ||
		    node_files_is_replaced(access, file))
			continue;
		obstacle = find_obstacle(
			file, &scan,
			node_preview_origin(url, is_local, &found[count]) ? &found[count] : NULL,
			base);
		/* The editor's preview has no final address for an attached file. */
		if (obstacle != NULL && obstacle[0] != '\0' &&
		    unread_count < NODE_PREVIEW_FILES_MAX &&
		    (policy != NULL || strcmp(obstacle, "address") != 0)) {
			view = node_view_map(unread, NULL);
			node_view_text(view, "reason", obstacle);
			node_view_flag(view, "named", file_count > 1);
			node_files_add_title(page, view, listing, file);
			unread_count++;
		}
		if (obstacle != NULL)
			continue;
		view = node_view_map(list, NULL);
		columns = add_file(page, view, show, file, &scan);
		node_view_text(view, "host", found[count].authority);
		node_view_flag(view, "is_own", is_own(page, &found[count]));
		if (count == 0 && (scan.rows > 0 || columns != NULL)) {
			featured = file;
			shown = columns;
		}
		while (strcmp(found[same].text, found[count].text) != 0)
			same++;
		if (same == count++)
			end = stpcpy(stpcpy(end, " "), found[same].text);
	}
	node_view_flag(page->view, "has_file_menu", count > 1);
	node_view_flag(page->view, "data_section",
		       add_tables(page, listing, shown, &featured) || count + unread_count > 0 ||
			       catalog_value_get_text(catalog_value_get(show, "terms"),
						      "sample")[0] != '\0');
	if (count > 0 && policy != NULL) {
		add_placeholders(page->view);
		page->script = &node_preview_script;
		node_page_allow(page, origins, policy);
	}
	return featured;
}
