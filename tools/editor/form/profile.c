#include "tools/editor/form/profile.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/file.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "node/reader/cells.h"
#include "node/reader/profile.h"
#include "tools/editor/attachment/hidden.h"
#include "tools/editor/form/contents.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/review/addresses.h"
#include "tools/editor/review/identities.h"

#define HEAD_BYTES ((size_t)16 * 1024)

static const struct node_reader_options limits = {.temporary_bytes = (uint64_t)2048 * 1024 * 1024,
						  .total_ms = 60000};

/* --- active content --------------------------------------------------------------------- */

/* Only the root element counts, because XML data such as KML may quote HTML. */
static bool is_page(const char *at)
{
	const char *roots =
		"html svg head body script iframe meta style link div p a img h1 form table ?php";
	char name[16] = "";
	size_t len;

	at += strspn(at, "\xef\xbb\xbf\xfe\xff \t\r\n\f");
	while (strncmp(at, "<?xml", 5) == 0 || strncmp(at, "<!--", 4) == 0) {
		roots = at[1] == '?' ? "html svg" : roots;
		at = strstr(at, at[1] == '?' ? "?>" : "-->");
		if (at == NULL)
			return false;
		at += strspn(at, "?-") + 1;
		at += strspn(at, " \t\r\n\f");
	}
	if (*at++ != '<')
		return false;
	if (strncasecmp(at, "!doctype", 8) == 0)
		at += 8 + strspn(at + 8, " \t\r\n");
	if (at[strcspn(at, ": \t\r\n/>")] == ':')
		at = strchr(at, ':') + 1;
	len = strcspn(at, " \t\r\n/>[");
	for (size_t i = 0; i < len && i < sizeof name - 1; i++)
		name[i] = (char)(at[i] | 0x20);
	return len > 0 && catalog_one_of_words(name, roots);
}

bool editor_form_profile_is_active(struct catalog_span head)
{
	static const char programs[][5] = {"\177ELF",
					   "\xfe\xed\xfa\xce",
					   "\xfe\xed\xfa\xcf",
					   "\xce\xfa\xed\xfe",
					   "\xcf\xfa\xed\xfe",
					   "\xca\xfe\xba\xbe",
					   "\0asm"};
	char text[HEAD_BYTES + 1] = "";
	size_t len = 0;

	for (size_t i = 0; head.len >= 4 && i < sizeof programs / sizeof *programs; i++)
		if (memcmp(head.bytes, programs[i], 4) == 0)
			return true;
	for (size_t i = 0; i < head.len && i < HEAD_BYTES; i++)
		if (head.bytes[i] != '\0') /* UTF-16 */
			text[len++] = (char)head.bytes[i];
	/* A table may begin with the code of Mozambique, but it has no NUL. */
	return (len < head.len && head.len > 2 && memcmp(head.bytes, "MZ", 2) == 0) ||
	       strncmp(text, "#!/", 3) == 0 || strncmp(text, "#! /", 4) == 0 || is_page(text);
}

/* --- the description -------------------------------------------------------------------- */

/* Set the size and digest of scan, and pass the file to profile unless that is NULL. */
static int measure(int fd, struct node_reader_profile *profile, struct catalog_scanned *scan)
{
	uint8_t bytes[HEAD_BYTES], digest[crypto_hash_sha256_BYTES];
	crypto_hash_sha256_state hash;
	ssize_t len;

	crypto_hash_sha256_init(&hash);
	for (scan->size = 0; (len = pread(fd, bytes, sizeof bytes, scan->size)) > 0;
	     scan->size += len) {
		const struct catalog_span piece = {bytes, (size_t)len};

		if (scan->size == 0 && editor_form_profile_is_active(piece))
			return -EPERM;
		crypto_hash_sha256_update(&hash, piece.bytes, piece.len);
		if (profile != NULL)
			node_reader_profile_feed(profile, piece);
	}
	crypto_hash_sha256_final(&hash, digest);
	sodium_bin2hex(scan->sha256, sizeof scan->sha256, digest, sizeof digest);
	return len < 0 ? -EIO : 0;
}

/* result may be NULL.  Returns NULL when out of memory. */
static struct catalog_value *describe(const char *name, struct catalog_scanned scan,
				      const struct node_reader_profile_result *result,
				      bool is_confirmed)
{
	struct catalog_value *columns = catalog_value_new_list(), *files = catalog_value_new_list();
	struct catalog_value *file =
		catalog_map_of("title", catalog_map_of("und", catalog_value_new_string(name)));
	struct catalog_value *checksum =
		catalog_map_of("algorithm", catalog_value_new_string("sha256"));
	struct catalog_value *listing;
	char date[CATALOG_DATE_BYTES_MAX + 1], format[CATALOG_FILE_EXTENSION_MAX + 1] = "";
	size_t tail = catalog_file_extension_len(name, strlen(name)), omitted;
	int r = 0;

	catalog_date_from_seconds((int64_t)time(NULL), date);
	snprintf(scan.date, sizeof scan.date, "%.10s", date);
	for (size_t i = 1; i < tail; i++) {
		char c = name[strlen(name) - tail + i];

		format[i - 1] = (char)(c >= 'a' ? c - 'a' + 'A' : c);
	}
	catalog_map_optional(&file, "format", tail > 0 ? format : NULL);
	catalog_map_text(&file, "issued", scan.date);
	catalog_map_text(&file, "modified", scan.date);
	catalog_map_count(&file, "byteSize", (uint64_t)scan.size);
	catalog_map_text(&checksum, "value", scan.sha256);
	catalog_map_value(&file, "checksum", checksum);
	for (size_t i = 0; result != NULL && i < result->column_count; i++)
		catalog_map_push(&r, columns,
				 catalog_columns_new(result->columns[i].name,
						     result->columns[i].type, NULL));
	if (result != NULL && result->has_rows) {
		struct catalog_value *schema =
			catalog_map_of("fields", catalog_value_clone(columns));

		if (!is_confirmed)
			catalog_map_bool(&schema, EDITOR_FORM_GRID_UNCONFIRMED, true);
		catalog_map_value(&file, "extra", catalog_map_of("schema", schema));
		scan.rows = (int64_t)result->row_count;
		scan.columns = columns;
		scan.dialect = result->dialect;
		scan.table = result->table;
	}
	catalog_map_push(&r, files, file);
	listing = catalog_map_check(&r, catalog_map_of("distribution", files));
	if (r == 0)
		r = catalog_scanned_add_all(listing, &scan, CATALOG_LISTING_BYTES_MAX, &omitted);
	file = r == 0 ? catalog_value_clone(
				catalog_value_first(catalog_value_get(listing, "distribution")))
		      : NULL;
	catalog_value_free(listing);
	catalog_value_free(columns);
	return file;
}

static int stop_at_address(void *context, const struct editor_address *address)
{
	(void)context;
	(void)address;
	return 1;
}

static bool is_personal(const char *text)
{
	struct editor_identities found = {0};

	editor_identities_search(&found, text);
	return editor_identities_count(&found, EDITOR_IDENTITIES_CHINESE) > 0 ||
	       editor_identities_count(&found, EDITOR_IDENTITIES_IBAN) > 0 ||
	       editor_addresses_find_text(text, stop_at_address, NULL) != 0;
}

/* Whether the header needs no confirmation. */
static bool is_clear(const struct node_reader_profile_result *result,
		     const struct editor_form_profile *profile)
{
	if (result == NULL || result->candidate_count > 0 ||
	    (profile->header_row > 0 && profile->header_row != result->dialect.header_row) ||
	    (profile->sheet[0] != '\0' &&
	     strcmp(profile->sheet, catalog_value_get_text(result->table, "sheet")) != 0))
		return false;
	for (size_t i = 0; i < result->column_count; i++)
		if (is_personal(result->columns[i].name))
			return false;
	return true;
}

static int ignore_end(void *arg, uint64_t formula_errors)
{
	(void)arg;
	(void)formula_errors;
	return 0;
}

/* The profile of text keeps only the start of each cell, so the search needs its own pass.
 * R's write.table() saves row labels without a heading, so each name stands above the wrong column;
 * *ret_lacks_heading says so.  A few rows with extra cells do not count. */
static int search_text(struct node_reader *reader, int fd,
		       const struct node_reader_profile_result *result,
		       struct editor_form_contents *contents, bool *ret_lacks_heading)
{
	const struct node_reader_cells_handler handler = {editor_form_contents_line, ignore_end,
							  contents};
	size_t headings = catalog_value_count(catalog_value_get(result->table, "headings"));
	struct catalog_reader_result_sheet sheet = {.is_described = true};
	struct node_error ignored;

	sheet.is_unread = node_reader_cells_read(reader, fd, "", &handler, &ignored) != 0;
	*ret_lacks_heading = headings > 0 && headings < result->column_count &&
			     editor_form_contents_is_wider(contents, headings);
	return editor_form_contents_sheet(contents, &sheet);
}

/* A file that was not described as a workbook may still be or contain one. */
static int search_other(int fd, const struct node_reader_profile_result *result,
			struct editor_form_contents *contents)
{
	const struct catalog_reader_result_sheet sheet = {.is_hidden = true, .is_unread = true};
	int r = result != NULL && catalog_one_of_words(
					  catalog_value_get_text(result->table, "format"),
					  "xlsx xls ods")
			? 0
			: editor_hidden_check_file(fd);

	return r == 1 ? editor_form_contents_sheet(contents, &sheet) : r;
}

void editor_form_profile_follow(struct editor_form_profile *profile,
				const struct catalog_value *file)
{
	struct catalog_scanned scan = {0};

	(void)catalog_scanned_read(file, &scan); /* else the reader chooses */
	profile->header_row = scan.dialect.header_row;
	snprintf(profile->sheet, sizeof profile->sheet, "%s",
		 catalog_value_get_text(scan.table, "sheet"));
}

int editor_form_profile_read(int fd, const char *name, struct editor_form_profile *profile,
			     struct node_error *ret_error)
{
	const char *dot = strrchr(name, '.');
	bool is_table = dot == NULL || profile->header_row > 0 || strcasecmp(dot, ".txt") == 0 ||
			(catalog_file_format_classes(dot + 1) & CATALOG_FILE_TABULAR) != 0;
	struct catalog_reader_result_header header = {(uint32_t)profile->header_row,
						      CATALOG_READER_RESULT_LIKELIEST};
	struct editor_form_contents *contents = editor_form_contents_new();
	const struct node_reader_profile_visitor visitor = {profile->sheet,
							    editor_form_contents_row,
							    editor_form_contents_sheet,
							    contents,
							    false,
							    false};
	const struct node_reader_profile_result *result = NULL;
	struct node_reader_profile *pass = NULL;
	struct catalog_scanned scan = {.rows = -1};
	struct node_reader *reader = NULL;
	bool lacks_heading = false;
	int r = contents != NULL ? 0 : -ENOMEM;

	if (profile->is_chosen)
		snprintf(header.digest, sizeof header.digest, CATALOG_READER_RESULT_CHOSEN);
	if (r == 0 && is_table && (r = node_reader_new(&limits, &reader)) == 0 &&
	    (r = node_reader_profile_new(reader, &pass)) == 0) {
		node_reader_profile_confirm(pass, &header);
		node_reader_profile_visit(pass, &visitor);
	}
	if (r == 0)
		r = measure(fd, pass, &scan);
	if (r == 0 && is_table)
		r = node_reader_profile_end(pass, &result, ret_error);
	if (r == -ECHILD) /* a file that defeats the reader can still be attached */
		r = editor_form_contents_sheet(
			contents, &(struct catalog_reader_result_sheet){.is_unread = true});
	if (r == 0 && result != NULL && result->dialect.delimiter[0] != '\0')
		r = search_text(reader, fd, result, contents, &lacks_heading);
	if (r == 0)
		r = search_other(fd, result, contents);
	if (r == 0) {
		*ret_error = (struct node_error){0};
		profile->file = catalog_map_check(
			&r, describe(name, scan, result, is_clear(result, profile)));
	}
	if (r == 0 && lacks_heading) {
		r = editor_form_grid_reject(profile->file);
		result = NULL;
	}
	profile->findings = editor_form_contents_close(contents, result, &profile->top);
	if (profile->findings != NULL && lacks_heading)
		catalog_map_put(&r, editor_form_tree_own(catalog_value_first(profile->findings)),
				"lacks_heading", catalog_value_new_bool(true));
	if (profile->findings != NULL && result != NULL &&
	    catalog_one_of_words(catalog_value_get_text(result->table, "format"), "xls ods"))
		catalog_map_put(&r, editor_form_tree_own(catalog_value_first(profile->findings)),
				"lacks_preview", catalog_value_new_bool(true));
	node_reader_profile_free(pass);
	node_reader_free(reader);
	return r;
}

void editor_form_profile_close(struct editor_form_profile *profile)
{
	catalog_map_drop(&profile->file);
	catalog_map_drop(&profile->findings);
	catalog_map_drop(&profile->top);
}
