#include "catalog/reader/table/cell/links.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/buffer.h"
#include "catalog/base/trim.h"
#include "catalog/format/text/redirect.h"
#include "catalog/vocabulary/format.h"

#define SPACE " \t\r\n"

bool catalog_reader_links_is(const char *text)
{
	return strncasecmp(text, "http", 4) == 0 || strncasecmp(text, "ftp", 3) == 0 ||
	       strncasecmp(text, "www.", 4) == 0;
}

/* --- links amid text --------------------------------------------------------------------- */

/* The next place in text where "http://", "https://" or "ftp://" begins; NULL if none does. */
static const char *find_url(const char *text)
{
	static const char *const schemes[] = {"https", "http", "ftp"};
	const char *colon = text;

	while ((colon = strstr(colon, "://")) != NULL) {
		for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++) {
			size_t len = strlen(schemes[i]);

			if ((size_t)(colon - text) >= len &&
			    strncasecmp(colon - len, schemes[i], len) == 0)
				return colon - len;
		}
		colon += 3;
	}
	return NULL;
}

/* How long the link at url is, without a bracket that was opened before it. */
static size_t length_of(const char *url)
{
	size_t len = 0, open = 0;

	for (; strchr(SPACE "<>\"|", url[len]) == NULL; len++) { /* or at the end */
		if ((url[len] == ')' && open == 0) ||
		    (strchr(",;", url[len]) != NULL && catalog_reader_links_is(url + len + 1)))
			break;
		open += url[len] == '(';
		open -= url[len] == ')';
	}
	return catalog_trim_end(url, len, ",;");
}

bool catalog_reader_links_next(const char **text, struct catalog_reader_link *ret_link)
{
	struct catalog_reader_link link = {.name = *text, .url = find_url(*text)};
	const char *end;

	if (link.url == NULL)
		return false;
	/* Text before a separator is a remark on the previous link, such as its access code. */
	for (const char *at = link.name; at < link.url; at++)
		if (strchr(";|\n", *at) != NULL && at + strspn(at, SPACE ";|") < link.url)
			link.name = at;
	link.name += strspn(link.name, SPACE "),;|>[");
	if (link.name < link.url)
		link.name_len = (size_t)(link.url - link.name);
	while (link.name_len > 0 && strchr(SPACE ":([]<-", link.name[link.name_len - 1]) != NULL)
		link.name_len--;
	link.url_len = length_of(link.url);
	end = link.url + link.url_len;
	end += *end == ')';
	*text = end;
	/* "(12 MB)" */
	end += strspn(end, " ");
	if (*end == '(' && strchr("0123456789", end[1]) != NULL && strchr(end, ')') != NULL) {
		link.size = end + 1;
		link.size_len = strcspn(link.size, ")");
		*text = link.size + link.size_len + 1;
	}
	*ret_link = link;
	return true;
}

bool catalog_reader_links_are_told(const char *text)
{
	const char *url = find_url(text), *before = url;
	struct catalog_reader_link link;

	if (url == NULL)
		return false;
	/* Elsewhere a space may be one of the link itself: "https://a.example/my file.csv". */
	while (before > text && strchr(SPACE, before[-1]) != NULL)
		before--;
	if (before > text)
		return strchr(":(<", before[-1]) != NULL && before - 1 > text;
	return strchr(url, '(') != NULL && catalog_reader_links_next(&text, &link) &&
	       link.size_len > 0;
}

/* --- the link to a file ------------------------------------------------------------------ */

/* Whether a format is that of data in a file, and of no page. */
static bool is_file(struct catalog_span format)
{
	static const char *const names[] = {
		"csv", "tsv",  "xls", "xlsx", "ods",     "json",   "geojson", "zip", "gz",
		"shp", "gpkg", "gml", "kml",  "kmz",     "netcdf", "hdf5",    "sav", "dta",
		"rds", "mdb",  "dbf", "tiff", "parquet", "ndjson", "sqlite"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (format.len == strlen(names[i]) &&
		    memcmp(format.bytes, names[i], format.len) == 0)
			return true;
	return false;
}

static bool has_format(const char *text, struct catalog_span format)
{
	struct catalog_span found = text == NULL ? (struct catalog_span){NULL, 0}
						 : catalog_format_find(text, strlen(text));

	return found.len > 0 && found.len == format.len &&
	       memcmp(found.bytes, format.bytes, format.len) == 0;
}

/* The only file, or the one of several without a link that has the format; NULL if none has. */
static struct catalog_value *find_for(struct catalog_value **files, size_t count,
				      struct catalog_span format)
{
	struct catalog_value *found = count == 1 ? files[0] : NULL;

	for (size_t i = 0; i < count; i++) {
		const char *text = catalog_value_text(catalog_value_get(files[i], "format"));

		if (catalog_value_get(files[i], "accessURL") != NULL ||
		    catalog_value_get(files[i], "downloadURL") != NULL)
			return NULL;
		if (found == NULL && has_format(text, format))
			found = files[i];
	}
	return found;
}

/* The format of the file to which a link leads, by its ending; of length 0 if it is none of data.
 */
static struct catalog_span format_of(const char *url)
{
	const char *end = catalog_reader_links_is(url) ? strrchr(url, '/') : NULL;
	const char *dot = end == NULL ? NULL : strrchr(end, '.');
	struct catalog_span format = {NULL, 0};

	if (dot != NULL)
		format = catalog_format_find(dot + 1, strcspn(dot + 1, "?#"));
	return is_file(format) ? format : (struct catalog_span){NULL, 0};
}

bool catalog_reader_links_is_file(const char *text)
{
	return format_of(text).len > 0;
}

int catalog_reader_links_find_file(struct catalog_value *record, struct catalog_value **files,
				   size_t *count)
{
	const char *page = catalog_value_text(catalog_value_get(record, "landingPage"));
	struct catalog_buffer target = {0}; /* of "Wells#https://example.org/a.csv#" */
	struct catalog_span format;
	struct catalog_value *file;
	int r = 0;

	if (page != NULL && strchr(page, '#') != NULL &&
	    catalog_reader_redirect_find(page, &target) == 0)
		page = (const char *)target.bytes;
	format = page == NULL ? (struct catalog_span){NULL, 0} : format_of(page);
	file = format.len == 0 ? NULL : find_for(files, *count, format);
	if (file == NULL && format.len > 0 && *count == 0) {
		file = files[0] = catalog_value_new_map();
		*count = file == NULL ? 0 : 1;
		r = file == NULL ? -ENOMEM : 0;
	}
	if (file != NULL)
		r = catalog_value_set(file, "downloadURL",
				      catalog_value_take(record, "landingPage"));
	catalog_buffer_close(&target);
	return r;
}

/* --- the link that an identifier is ------------------------------------------------------ */

/* Step over the first of fronts with which *text begins.  Returns whether one does. */
static bool skip_front(const char **text, const char *const *fronts, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strncasecmp(*text, fronts[i], strlen(fronts[i])) == 0) {
			*text += strlen(fronts[i]);
			return true;
		}
	return false;
}

int catalog_reader_links_find_page(struct catalog_value *record, const char *key)
{
	static const char *const schemes[] = {"https://", "http://"};
	static const char *const handles[] = {"hdl:", "hdl.handle.net/", "handle:"};
	static const char *const dois[] = {"dx.doi.org/", "doi.org/", "doi"};
	const char *name = catalog_value_text(catalog_value_get(record, key));
	struct catalog_buffer url = {0};
	bool is_handle;
	int r;

	if (name == NULL || catalog_value_get(record, "landingPage") != NULL ||
	    catalog_value_get(record, "references") != NULL)
		return 0;
	/* "10.5281/zenodo.1", "DOI 10...", "http://dx.doi.org/10...", "hdl:11304/x" */
	name += strspn(name, SPACE);
	(void)skip_front(&name, schemes, sizeof schemes / sizeof *schemes); /* or none */
	is_handle = skip_front(&name, handles, sizeof handles / sizeof *handles);
	if (!is_handle)
		(void)skip_front(&name, dois, sizeof dois / sizeof *dois); /* likewise */
	name += strspn(name, ": ");
	if (strchr(name, '/') == NULL || strpbrk(name, SPACE) != NULL ||
	    (!is_handle && strncmp(name, "10.", 3) != 0))
		return 0;
	r = catalog_buffer_print(&url, "https://%s/%s", is_handle ? "hdl.handle.net" : "doi.org",
				 name);
	if (r == 0)
		r = catalog_buffer_append(&url, "", 1);
	if (r == 0)
		r = catalog_value_set(record, "landingPage",
				      catalog_value_new_string((const char *)url.bytes));
	catalog_buffer_close(&url);
	return r;
}
