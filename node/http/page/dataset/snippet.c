#include "node/http/page/dataset/snippet.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "catalog/format/contact.h"
#include "catalog/model/file.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/format.h"
#include "node/http/page/dataset/files.h"
#include "node/source/derived.h"
#include "catalog/base/quote.h"

#define ALPHANUMERIC   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define NAME_BYTES_MAX 80
#define TABLE_FORMATS  6  /* the first formats, which the Python client reads */
#define FILES_MAX      50 /* that are considered for the example */

/* The formats that snippets.html has code for, in order of preference. */
static const char *const formats[] = {"csv", "tsv",     "parquet", "xlsx",   "xls", "ods",
				      "dta", "geojson", "gpkg",    "ndjson", "json"};
static const char *const archives[] = {"7z", "bz2", "gz", "rar", "tar", "tgz", "xz", "zip", "zst"};

#define FORMATS  (sizeof formats / sizeof *formats)
#define ARCHIVES (sizeof archives / sizeof *archives)

struct file {
	const struct catalog_value *distribution;
	const char *url;
	char name[NAME_BYTES_MAX + 1]; /* "" if the URL has none that is safe */
	size_t format;                 /* an index of formats, or FORMATS */
};

static size_t find_word(const char *const *words, size_t count, struct catalog_span word)
{
	for (size_t i = 0; i < count; i++)
		if (strlen(words[i]) == word.len &&
		    strncasecmp(words[i], (const char *)word.bytes, word.len) == 0)
			return i;
	return count;
}

/* Copy the last segment of the path, if it is a plain file name that is no option and not hidden.
 */
static void read_name(struct file *file)
{
	const char *host = strstr(file->url, "://") + 3, *end = host + strcspn(host, "?#");
	const char *name = end;
	size_t len;

	while (name[-1] != '/')
		name--;
	len = (size_t)(end - name);
	if (name != host && len <= NAME_BYTES_MAX && strspn(name, ALPHANUMERIC) > 0 &&
	    strspn(name, ALPHANUMERIC "._-") == len)
		memcpy(file->name, name, len);
}

static size_t find_format(const struct catalog_value *one, const char *name)
{
	const char *dot = strrchr(name, '.'), *suffix = dot != NULL ? dot + 1 : "";
	const char *text = catalog_value_get_text(one, "format");
	struct catalog_span ending = {(const uint8_t *)suffix, strlen(suffix)};
	size_t by_name = find_word(formats, FORMATS, ending), stated;

	if (find_word(archives, ARCHIVES, ending) < ARCHIVES)
		return FORMATS;
	if (text[0] == '\0')
		text = catalog_value_get_text(one, "mediaType");
	stated = find_word(formats, FORMATS, catalog_format_find(text, strlen(text)));
	/* Catalogues say "Excel" for both of its formats, but several formats end in ".json". */
	if (by_name == FORMATS || (stated < FORMATS && strcasecmp(suffix, "json") == 0))
		return stated;
	return by_name;
}

static bool read_file(const struct catalog_value *listing, const struct catalog_value *one,
		      struct file *ret_file)
{
	const char *url = catalog_scanned_url(one);

	if (!catalog_file_is(listing, one))
		return false;
	*ret_file = (struct file){.url = url};
	read_name(ret_file);
	ret_file->format = find_format(one, ret_file->name);
	return true;
}

static bool choose_file(const char *id, const struct catalog_value *listing, struct file *ret_file)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	bool is_found = false;

	for (size_t i = 0; i < catalog_value_count(files) && i < FILES_MAX; i++) {
		const struct catalog_value *one = catalog_value_at(files, i, NULL);
		struct file file;

		if (read_file(listing, one, &file) &&
		    (!is_found || file.format < ret_file->format) &&
		    node_derived_is_public_file(one) && !node_files_is_withheld(id, listing, one)) {
			*ret_file = file;
			ret_file->distribution = one;
			is_found = true;
		}
	}
	return is_found;
}

/* Add text, which was written with the result r, as a word of the shell.  Closes text. */
static void take_word(struct node_view *view, const char *key, struct catalog_buffer *text, int r)
{
	struct catalog_buffer word = {0};

	if (r == 0)
		r = catalog_buffer_append(text, "", 1);
	if (r == 0)
		r = catalog_quote_shell((const char *)text->bytes, &word);
	node_page_take(view, key, &word, r);
	catalog_buffer_close(text);
}

/* Add the values that differ from the defaults of pandas and R.  catalog_scanned_read() accepts
 * no character in a dialect that could end a string literal. */
static void add_dialect(struct node_view *view, const struct file *file, const char *format)
{
	struct catalog_scanned scan = {0};
	struct catalog_dialect *dialect = &scan.dialect;
	struct catalog_buffer sheet = {0};

	(void)catalog_scanned_read(file->distribution, &scan); /* else all is unknown */
	if (dialect->delimiter[0] == '\0' && strcmp(format, "tsv") == 0)
		dialect->delimiter[0] = '\t';
	if (dialect->delimiter[0] != ',')
		node_view_text(view, "delimiter",
			       dialect->delimiter[0] == '\t' ? "\\t" : dialect->delimiter);
	/* R skips the byte order mark of UTF-16LE only under this spelling. */
	for (char *c = dialect->encoding; *c != '\0'; c++)
		*c = (char)toupper((unsigned char)*c);
	if (strcmp(dialect->encoding, "UTF-8") != 0)
		node_view_text(view, "encoding", dialect->encoding);
	if (catalog_value_get_text(scan.table, "sheet")[0] != '\0') /* R has the same escapes */
		node_page_take(
			view, "sheet", &sheet,
			catalog_quote_python(catalog_value_get_text(scan.table, "sheet"), &sheet));
	node_view_flag(view, "decimal_comma", dialect->decimal[0] == ',');
	if (dialect->header_row > 1)
		node_view_print(view, "skip", "%u", (unsigned)dialect->header_row - 1);
}

static void add_file(struct node_view *view, const struct file *file)
{
	const char *format = file->format < FORMATS ? formats[file->format] : "";
	const char *dot = strrchr(file->name, '.');
	struct catalog_buffer word = {0}, literal = {0};

	take_word(view, "url_word", &word, catalog_quote_url(file->url, &word));
	node_page_take(view, "url_string", &literal, catalog_quote_url(file->url, &literal));
	node_view_text(view, "format", format);
	add_dialect(view, file, format);
	node_view_flag(view, "tabular", file->format < TABLE_FORMATS);
	node_view_flag(view, "globs", strpbrk(file->url, "[]{}") != NULL);
	/* A name such as "export.php" or "pandas.py" does not describe the data. */
	if (format[0] != '\0' && (dot == NULL || strcasecmp(dot + 1, format) != 0))
		node_view_print(view, "file_name", "data.%s", format);
	else
		node_view_text(view, "file_name", dot != NULL ? file->name : "data");
}

void node_snippet_add(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	const struct catalog_value *member = catalog_value_get(answers->show, "member");
	struct catalog_buffer name = {0}, base = {0}, id = {0}, node = {0};
	struct file file = {0};
	struct node_view *view;

	if (catalog_contact_needs_request(listing) ||
	    !choose_file(catalog_value_get_text(answers->show, "id"), listing, &file) ||
	    !node_derived_is_public_listing(listing))
		return;
	view = node_view_map(page->view, "snippets");
	/* This is never an option: a member's name does not start with "-". */
	take_word(view, "listing_word", &name,
		  catalog_buffer_print(&name, "%s/%s", catalog_value_get_text(member, "name"),
				       catalog_value_get_text(answers->show, "id")));
	if (answers->base != NULL && answers->base[0] != '\0') {
		take_word(view, "node_word", &base, catalog_quote_url(answers->base, &base));
		node_page_take(view, "node_string", &node, catalog_quote_url(answers->base, &node));
	}
	node_view_text(view, "member_string", catalog_value_get_text(member, "name"));
	node_page_take(view, "id_string", &id,
		       catalog_quote_python(catalog_value_get_text(answers->show, "id"), &id));
	node_view_flag(view, "several",
		       catalog_value_count(catalog_value_get(listing, "distribution")) > 1);
	add_file(view, &file);
}
