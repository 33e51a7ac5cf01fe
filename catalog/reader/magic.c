#include "catalog/reader/magic.h"

#include <string.h>

#define HEAD_BYTES 24

#define TABLE "list the datasets in a table and save it as .xlsx or CSV"
#define DATA                                                                                       \
	"the file contains data, so publish its metadata instead, as CSV, .xlsx, DDI Codebook or " \
	"DCAT"
#define ARCHIVE "extract the archive and publish the extracted files"

static const struct {
	const char *bytes;
	unsigned char len;
	const char *name, *instead;
} formats[] = {
	{"%PDF-", 5, "a PDF file", "save the original table as .xlsx or CSV"},
	{"{\\rtf", 5, "an RTF document", "save the table in the document as .xlsx or CSV"},
	{"\x89PNG", 4, "an image", TABLE},
	{"\xff\xd8\xff", 3, "an image", TABLE},
	{"GIF8", 4, "an image", TABLE},
	{"II*\0", 4, "an image", TABLE},
	{"$FL2", 4, "an SPSS file", DATA},
	{"$FL3", 4, "an SPSS file", DATA},
	{"<stata_dta>", 11, "a Stata file", DATA},
	{"SQLite format 3", 15, "an SQLite database or a GeoPackage", DATA},
	{"PAR1", 4, "a Parquet file", DATA},
	{"\x89HDF", 4, "an HDF5 or NetCDF file", DATA},
	{"CDF\x01", 4, "a NetCDF file", DATA},
	{"\0\0\x27\x0a", 4, "a shapefile", DATA},
	{"7z\xbc\xaf", 4, "a 7-Zip archive", ARCHIVE},
	{"Rar!", 4, "a RAR archive", ARCHIVE},
};

/* Whether this is the header of a table of dBase: its version, the day of its last change, and how
 * long it is, which is 32 bytes for itself and each column, and one more. */
static bool is_dbase(const char *head, size_t len)
{
	static const char versions[] = "\x03\x30\x31\x83\x8b\xf5";
	const unsigned char *bytes = (const unsigned char *)head;

	return len >= 12 && head[0] != '\0' && strchr(versions, head[0]) != NULL && bytes[2] >= 1 &&
	       bytes[2] <= 12 && bytes[3] >= 1 && bytes[3] <= 31 && bytes[7] == 0 &&
	       (bytes[8] % 32 == 1 || bytes[0] == 0x30);
}

bool catalog_reader_magic_is(FILE *file, struct catalog_reader_error *ret_error)
{
	char head[HEAD_BYTES] = {0};
	size_t len;

	rewind(file);
	len = fread(head, 1, sizeof head, file);
	rewind(file);
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		if (len >= formats[i].len && memcmp(head, formats[i].bytes, formats[i].len) == 0) {
			snprintf(ret_error->text, sizeof ret_error->text,
				 "unsupported input: %s; %s", formats[i].name, formats[i].instead);
			return true;
		}
	if (is_dbase(head, len)) {
		snprintf(ret_error->text, sizeof ret_error->text, "%s",
			 "unsupported input: a dBase table (.dbf); open the file in a spreadsheet "
			 "program and save it as .xlsx or CSV");
		return true;
	}
	return false;
}
