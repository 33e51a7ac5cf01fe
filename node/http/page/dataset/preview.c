#include "node/http/page/dataset/preview.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/file.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/sign_in.h"
#include "node/branding/branding.h"
#include "node/budget.h"
#include "node/http/page/assets/embedded.h"
#include "node/http/page/dataset/files.h"

#define COLUMNS_MAX  50  /* as in rows.mjs */
#define SEARCHED_MAX 200 /* columns of a stated schema */

struct node_asset node_preview_script = {.name = "preview.js", .text = node_embedded_preview};

static bool read_origin(const char *url, struct node_url *ret_origin)
{
	const char *host = strstr(url, "://");
	size_t len = host != NULL ? (size_t)(host - url) + 3 + strcspn(host + 3, "/?#") : 0;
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

/* Whether a distribution is an open text file with rows under a known header. */
static bool is_readable(const struct node_files_access *access, const struct catalog_value *file,
			struct catalog_scanned *ret_scan)
{
	const struct catalog_dialect *dialect = &ret_scan->dialect;

	if (!catalog_scanned_read(file, ret_scan) || ret_scan->rows <= 0 ||
	    dialect->delimiter[0] == '\0' || dialect->header_row == 0 ||
	    strncmp(dialect->encoding, "utf-32", 6) == 0 || /* browsers cannot decode it */
	    catalog_scanned_url(file) == NULL ||
	    (catalog_file_classes(file) & CATALOG_FILE_GZIP) != 0)
		return false;
	if (catalog_attached_read(access->id, file, NULL))
		return !node_files_is_withheld(access, file);
	return catalog_attached_is_open(access->terms, file) &&
	       !catalog_sign_in_is_for_file(file) && !access->all_need_sign_in;
}

/* Whether an origin is that of this node's inbox, whose operator already knows the reader. */
static bool is_own(const struct node_page *page, const struct node_url *origin)
{
	struct node_url inbox;

	return page->reader.branding != NULL && read_origin(page->reader.branding->inbox, &inbox) &&
	       strcmp(inbox.text, origin->text) == 0;
}

static bool is_known_type(const char *type)
{
	return type[0] != '\0' && strchr(type, ' ') == NULL &&
	       catalog_one_of_words(type, "string text boolean integer number date datetime");
}

/* Add the type of each column, in the file's order.  A schema that the publisher stated overrides
 * the scan, but may have another order.  Numbers with gaps such as "NA" are signed as strings, with
 * a hint. */
static void add_types(struct node_view *view, const struct catalog_value *file,
		      const struct catalog_scanned *scan)
{
	const struct catalog_value *columns = catalog_scanned_columns(scan);
	const struct catalog_value *hints = catalog_value_get(scan->table, "hints");
	struct node_view *list = node_view_list(view, "types");
	struct catalog_columns_table table = {0};
	size_t stated = catalog_columns_of_file(file, &table) ? table.count : 0;

	for (size_t i = 0; i < catalog_value_count(columns) && i < COLUMNS_MAX; i++) {
		const struct catalog_value *scanned = catalog_value_at(columns, i, NULL);
		const char *name = catalog_value_get_text(scanned, "name");
		const char *type = catalog_value_get_text(scanned, "type");
		const char *hint = i < catalog_value_count(hints)
					   ? catalog_value_text(catalog_value_at(hints, i, NULL))
					   : NULL;

		for (size_t k = 0; k < stated && k < SEARCHED_MAX; k++) {
			struct catalog_column column = catalog_columns_at(&table, (i + k) % stated);

			if (strcmp(column.name, name) == 0 && is_known_type(column.type)) {
				type = column.type;
				break;
			}
		}
		if (hint != NULL && is_known_type(hint) && strcmp(type, "string") == 0)
			type = hint;
		node_view_text(list, NULL, is_known_type(type) ? type : "string");
	}
}

/* Keep "{number}" and the like in the messages that preview.js completes. */
static void add_placeholders(struct node_view *parent)
{
	static const char *const names[] = {"number", "total", "start", "end", "share"};
	struct node_view *view = node_view_map(parent, "placeholders");

	for (size_t i = 0; i < COUNT(names); i++)
		node_view_print(view, names[i], "{%s}", names[i]);
	node_view_number(view, "count", 1);
}

void node_preview_add(struct node_page *page, const struct catalog_value *show,
		      const struct node_files_access *access, bool is_local,
		      struct catalog_buffer *policy)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct node_view *list = node_view_list(page->view, "first_rows");
	struct node_url found[NODE_PREVIEW_FILES_MAX];
	char origins[NODE_PREVIEW_FILES_MAX * NODE_URL_BYTES + 1] = "", *end = origins;
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(files) && count < NODE_PREVIEW_FILES_MAX &&
			   !node_budget_is_spent();
	     i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *url = catalog_scanned_url(file);
		struct catalog_scanned scan;
		struct node_view *view;
		size_t same = 0;

		if (url == NULL || !node_preview_origin(url, is_local, &found[count]) ||
		    !is_readable(access, file, &scan))
			continue;
		view = node_view_map(list, NULL);
		node_files_add_title(page, view, listing, file);
		node_view_text(view, "url", url);
		node_view_flag(view, "is_sample", catalog_attached_is_sample(listing, file));
		node_view_text(view, "sha256",
			       catalog_attached_read(catalog_value_get_text(show, "id"), file, NULL)
				       ? scan.sha256
				       : "");
		node_view_text(view, "host", found[count].authority);
		node_view_print(view, "delimiter", "%d", scan.dialect.delimiter[0]);
		node_view_text(view, "encoding", scan.dialect.encoding);
		node_view_print(view, "header_row", "%u", (unsigned)scan.dialect.header_row);
		node_view_text(view, "decimal", scan.dialect.decimal);
		node_view_print(view, "rows", "%lld", (long long)scan.rows);
		node_view_number(view, "count", scan.rows);
		node_view_flag(view, "starts_open", count == 0 && is_own(page, &found[0]));
		add_types(view, file, &scan);
		while (strcmp(found[same].text, found[count].text) != 0)
			same++;
		if (same == count++)
			end = stpcpy(stpcpy(end, " "), found[same].text);
	}
	if (count == 0)
		return;
	add_placeholders(page->view);
	page->script = &node_preview_script;
	node_page_allow(page, origins, policy);
}
