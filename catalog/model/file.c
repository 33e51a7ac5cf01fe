#include "catalog/model/file.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/model/scanned.h"

#define ALPHANUMERIC "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

static const struct {
	unsigned bit;
	const char *words;
} classes[] = {
	{CATALOG_FILE_TABLE, "comma csv tab tsv"},
	{CATALOG_FILE_WORKBOOK, "excel ods spreadsheet spreadsheetml xls xlsm xlsx"},
	{CATALOG_FILE_GZIP, "gz gzip tgz"},
	{CATALOG_FILE_BINARY,
	 "7z bz2 docx fgdb gdb geodatabase geopackage geoparquet geotiff gif gpkg grib grib2 "
	 "gtfs h5 hdf hdf5 jpeg jpg kmz mdb mp3 mp4 nc netcdf netcdf4 odt parquet pdf png ppt "
	 "pptx rar shape shapefile shp sqlite sqlite3 tar tif tiff wordprocessingml xz zip zst"},
	{CATALOG_FILE_JSON, "geo+json geojson json jsonl jsonld ld+json ndjson"},
	{CATALOG_FILE_XML, "gml gml+xml kml kml+xml rdf rdf+xml svg svg+xml xml"},
	{CATALOG_FILE_OTHER,
	 "dbf doc dta dxf msword nt plain rdata rds sav spss sql stata triples ttl turtle txt "
	 "word"},
	{CATALOG_FILE_PAGE, "htm html html5 page webpage xhtml xhtml+xml"},
	{CATALOG_FILE_SERVICE,
	 "api arcgis atom atom+xml rest rss rss+xml service sparql srvc wcs wfs wms wmts"},
};

static bool has_word(const char *words, const char *word, size_t len)
{
	while (*words != '\0') {
		size_t size = strcspn(words, " ");

		if (size == len && strncasecmp(words, word, len) == 0)
			return true;
		words += size + (words[size] == ' ');
	}
	return false;
}

size_t catalog_file_extension_len(const char *text, size_t len)
{
	bool has_letter = false;

	for (size_t i = 1; i < len && i <= CATALOG_FILE_EXTENSION_MAX + 1; i++) {
		char c = text[len - i];

		if (c == '.')
			return has_letter ? i : 0;
		if (c == '\0' || strchr(ALPHANUMERIC, c) == NULL)
			return 0;
		has_letter |= c > '9';
	}
	return 0;
}

size_t catalog_file_segment(const char *url, char ret_segment[CATALOG_URL_BYTES_MAX])
{
	const char *path = catalog_url_split(url).path;
	size_t len = strcspn(path, "?#;"), used = 0;

	for (size_t i = 0; i < len && used < CATALOG_URL_BYTES_MAX; i++) {
		int byte = catalog_url_escape(path + i, len - i), c = byte < 0 ? path[i] : byte;

		ret_segment[used++] = (char)c;
		i += byte < 0 ? 0 : 2;
		if (c == '/' || c == '\\')
			used = 0;
	}
	return used;
}

void catalog_file_format_extension(const struct catalog_value *distribution,
				   char ret_extension[CATALOG_FILE_EXTENSION_MAX + 2])
{
	static const char *const keys[] = {"format", "mediaType"};

	ret_extension[0] = '\0';
	for (size_t i = 0; i < COUNT(keys) && ret_extension[0] == '\0'; i++) {
		const char *text = catalog_value_get_text(distribution, keys[i]);
		const char *slash = strrchr(text, '/'), *word = slash != NULL ? slash + 1 : text;
		size_t len = strcspn(word, ";");

		if (len == 0 || len > CATALOG_FILE_EXTENSION_MAX ||
		    strspn(word, ALPHANUMERIC) != len)
			continue;
		if (len == 5 && strncasecmp(word, "plain", len) == 0) {
			word = "txt";
			len = 3;
		}
		ret_extension[0] = '.';
		for (size_t k = 0; k < len; k++)
			ret_extension[k + 1] = (char)(word[k] | 0x20); /* digits have this bit */
		ret_extension[len + 1] = '\0';
	}
}

bool catalog_file_is_script(const char *extension, size_t len)
{
	return has_word(".ashx .asp .aspx .cfm .cgi .do .jsp .php", extension, len);
}

unsigned catalog_file_format_classes(const char *text)
{
	unsigned found = 0;

	while (*text != '\0') {
		size_t len = strspn(text, ALPHANUMERIC "+");

		for (size_t i = 0; len > 0 && i < COUNT(classes); i++)
			if (has_word(classes[i].words, text, len))
				found |= classes[i].bit;
		text += len > 0 ? len : 1;
	}
	return found;
}

static unsigned declared_classes(const struct catalog_value *distribution)
{
	return catalog_file_format_classes(catalog_value_get_text(distribution, "format")) |
	       catalog_file_format_classes(catalog_value_get_text(distribution, "mediaType"));
}

/* Copy the extension of a URL, with its dot, and return its classes. */
static unsigned read_extension(const char *url, char ret_extension[CATALOG_FILE_EXTENSION_MAX + 2])
{
	char segment[CATALOG_URL_BYTES_MAX];
	size_t len = catalog_file_segment(url, segment);
	size_t size = catalog_file_extension_len(segment, len);

	memcpy(ret_extension, segment + len - size, size);
	ret_extension[size] = '\0';
	return catalog_file_format_classes(ret_extension);
}

unsigned catalog_file_classes(const struct catalog_value *distribution)
{
	char extension[CATALOG_FILE_EXTENSION_MAX + 2];

	return declared_classes(distribution) |
	       read_extension(catalog_scanned_url(distribution), extension);
}

bool catalog_file_is(const struct catalog_value *listing, const struct catalog_value *distribution)
{
	char extension[CATALOG_FILE_EXTENSION_MAX + 2], format[sizeof extension];
	const char *url = catalog_scanned_url(distribution);
	unsigned declared = declared_classes(distribution), named;
	bool is_link = (declared & (CATALOG_FILE_PAGE | CATALOG_FILE_SERVICE)) != 0;
	struct catalog_scanned_digest digest;
	struct catalog_scanned scan;

	if (!catalog_url_is_http(url))
		return false;
	if (catalog_scanned_read(distribution, &scan) ||
	    catalog_scanned_digest(distribution, &digest))
		return true;
	named = read_extension(url, extension);
	if (catalog_value_get(distribution, "downloadURL") != NULL)
		return !is_link || ((declared | named) & CATALOG_FILE_DATA) != 0;
	/* Portals such as CKAN give files as access URLs, which need evidence of being one. */
	if ((named & CATALOG_FILE_DATA) != 0)
		return (declared & CATALOG_FILE_PAGE) == 0;
	if (is_link || (named & CATALOG_FILE_PAGE) != 0)
		return false;
	catalog_file_format_extension(distribution, format);
	if (format[0] != '\0' && strcasecmp(extension, format) == 0 &&
	    !catalog_file_is_script(format, strlen(format)))
		return true;
	return declared != 0 && catalog_value_get(distribution, "service") == NULL &&
	       strcmp(url, catalog_value_get_text(listing, "landingPage")) != 0 &&
	       strcasestr(url, "doi.org/") == NULL;
}
