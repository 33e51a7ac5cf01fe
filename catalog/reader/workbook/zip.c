/* libarchive finds the parts by the ZIP's own table of contents and unpacks them block by block;
 * libxml2 tells of elements as they come.  Nothing holds a part as a whole.
 */
#include "catalog/reader/workbook/zip.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <archive.h>
#include <archive_entry.h>
#include <libxml/parser.h>

#include "catalog/base/utf8.h"
#include "catalog/reader/core/xml.h"

#define BLOCK_BYTES ((size_t)64 * 1024)
#define PARTS_MAX   10000

struct opened {
	struct catalog_reader_zip *zip;
	struct archive *archive;
	uint64_t unpacked_bytes;
	char block[BLOCK_BYTES];
};

struct parsing {
	const struct catalog_reader_zip_told *told;
	xmlParserCtxt *parser;
	struct catalog_reader_xml_gate gate;
	int stopped; /* what told returned */
};

static int fail(struct catalog_reader_error *ret_error, const char *what)
{
	snprintf(ret_error->text, sizeof ret_error->text, "%s", what);
	return -EBADMSG;
}

bool catalog_reader_zip_is(FILE *file)
{
	char head[4];
	size_t len;

	rewind(file);
	len = fread(head, 1, sizeof head, file);
	rewind(file);
	return len == sizeof head && memcmp(head, "PK\3\4", sizeof head) == 0;
}

uint64_t catalog_reader_zip_bytes_max(const struct catalog_reader_zip *zip)
{
	uint64_t grown = zip->file_bytes * CATALOG_READER_ZIP_GROWTH_MAX;

	return grown > CATALOG_READER_ZIP_FREE_BYTES ? grown : CATALOG_READER_ZIP_FREE_BYTES;
}

/* --- libarchive's callbacks -------------------------------------------------------------- */

static la_ssize_t on_read(struct archive *archive, void *arg, const void **ret_block)
{
	struct opened *opened = arg;
	size_t len = fread(opened->block, 1, BLOCK_BYTES, opened->zip->file);

	if (len == 0 && ferror(opened->zip->file) != 0) {
		archive_set_error(archive, EIO, "read error");
		return -1;
	}
	*ret_block = opened->block;
	return (la_ssize_t)len;
}

static la_int64_t on_seek(struct archive *archive, void *arg, la_int64_t offset, int whence)
{
	struct opened *opened = arg;

	(void)archive; /* the code says it */
	if (fseeko(opened->zip->file, offset, whence) != 0)
		return ARCHIVE_FATAL;
	return ftello(opened->zip->file);
}

static void close_zip(struct opened *opened)
{
	if (opened != NULL && opened->archive != NULL)
		(void)archive_read_free(opened->archive); /* nothing was written */
	free(opened);
}

static int open_zip(struct catalog_reader_zip *zip, struct opened **ret_opened,
		    struct catalog_reader_error *ret_error)
{
	struct opened *opened = calloc(1, sizeof *opened);

	if (opened == NULL)
		return -ENOMEM;
	opened->zip = zip;
	opened->archive = archive_read_new();
	rewind(zip->file);
	if (opened->archive == NULL ||
	    archive_read_support_format_zip_seekable(opened->archive) != ARCHIVE_OK ||
	    archive_read_set_read_callback(opened->archive, on_read) != ARCHIVE_OK ||
	    archive_read_set_seek_callback(opened->archive, on_seek) != ARCHIVE_OK ||
	    archive_read_set_callback_data(opened->archive, opened) != ARCHIVE_OK) {
		close_zip(opened);
		return -ENOMEM;
	}
	if (archive_read_open1(opened->archive) != ARCHIVE_OK) {
		close_zip(opened);
		return fail(
			ret_error,
			"the ZIP file or workbook is truncated or damaged; copy or save it again");
	}
	*ret_opened = opened;
	return 0;
}

/* The next part's name.  Returns 0, -ENOENT after the last, -EBADMSG. */
static int next_part(struct opened *opened, size_t *count, const char **ret_name,
		     struct archive_entry **ret_entry, struct catalog_reader_error *ret_error)
{
	int r = archive_read_next_header(opened->archive, ret_entry);

	if (r == ARCHIVE_EOF)
		return -ENOENT;
	if (r != ARCHIVE_OK && r != ARCHIVE_WARN)
		return fail(ret_error, "the ZIP file or workbook is damaged; save it again");
	if (++*count > PARTS_MAX)
		return fail(ret_error, "the ZIP file or workbook has too many parts (limit "
				       "10,000); save the table in a separate file");
	*ret_name = archive_entry_pathname(*ret_entry);
	if (*ret_name == NULL)
		*ret_name = ""; /* letters that this locale has not: no part of ours */
	return 0;
}

int catalog_reader_zip_list(struct catalog_reader_zip *zip,
			    int (*each)(void *arg, const char *name), void *arg,
			    struct catalog_reader_error *ret_error)
{
	struct archive_entry *entry;
	struct opened *opened = NULL;
	const char *name;
	size_t count = 0;
	int r = open_zip(zip, &opened, ret_error);

	while (r == 0) {
		r = next_part(opened, &count, &name, &entry, ret_error);
		if (r == 0)
			r = each(arg, name);
	}
	close_zip(opened);
	return r == -ENOENT ? 0 : r;
}

/* --- libxml2's callbacks ----------------------------------------------------------------- */

static void stop(struct parsing *parsing, int r)
{
	if (r == 0 || parsing->stopped != 0)
		return;
	parsing->stopped = r;
	xmlStopParser(parsing->parser);
}

static void on_begin(void *arg, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri,
		     int namespace_count, const xmlChar **namespaces, int attribute_count,
		     int defaulted_count, const xmlChar **attributes)
{
	const struct catalog_reader_zip_element element = {(const char *)name, attributes,
							   attribute_count};
	struct parsing *parsing = arg;

	(void)prefix; /* the names without them are unique where we look */
	(void)uri;
	(void)namespace_count;
	(void)namespaces;
	(void)defaulted_count; /* there is no DOCTYPE */
	if (parsing->stopped == 0)
		stop(parsing, parsing->told->begin(parsing->told->arg, &element));
}

static void on_end(void *arg, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri)
{
	struct parsing *parsing = arg;

	(void)prefix;
	(void)uri;
	if (parsing->stopped == 0 && parsing->told->end != NULL)
		stop(parsing, parsing->told->end(parsing->told->arg, (const char *)name));
}

static void on_text(void *arg, const xmlChar *text, int len)
{
	struct parsing *parsing = arg;

	if (parsing->stopped == 0 && parsing->told->text != NULL)
		stop(parsing,
		     parsing->told->text(parsing->told->arg, (const char *)text, (size_t)len));
}

static void on_doctype(void *arg, const xmlChar *name, const xmlChar *id, const xmlChar *system)
{
	(void)name;
	(void)id;
	(void)system;
	stop(arg, -EBADMSG);
}

/* --- parts ------------------------------------------------------------------------------- */

/* Parse more bytes; none at the end.  Returns 0, or why parsing ends. */
static int feed(struct parsing *parsing, const char *block, size_t len,
		struct catalog_reader_error *ret_error)
{
	int r = catalog_reader_xml_feed(&parsing->gate, parsing->parser,
					(struct catalog_span){(const uint8_t *)block, len},
					len == 0);

	if (parsing->gate.has_doctype)
		return fail(ret_error, "the workbook contains a DOCTYPE declaration, which is not "
				       "allowed; open the workbook and save it again");
	if (parsing->stopped != 0)
		return parsing->stopped;
	return r != -EBADMSG
		       ? r
		       : fail(ret_error,
			      "the workbook is damaged (invalid XML); open it and save it again");
}

/* Unpack the part that the archive is at into the parser or the file; both may be NULL. */
static int unpack(struct opened *opened, struct parsing *parsing, FILE *copy,
		  struct catalog_reader_error *ret_error)
{
	char block[BLOCK_BYTES / 4];
	la_ssize_t len;
	int r = 0;

	do {
		len = archive_read_data(opened->archive, block, sizeof block);
		if (len < 0)
			return fail(ret_error,
				    archive_read_has_encrypted_entries(opened->archive) == 1
					    ? "the file is password-protected; save it without a "
					      "password"
					    : "the ZIP file or workbook is damaged; save it again");
		opened->unpacked_bytes += (uint64_t)len;
		if (opened->unpacked_bytes > catalog_reader_zip_bytes_max(opened->zip))
			return fail(ret_error, "the file expands to more than 200 times its size; "
					       "save the table in a separate workbook or as CSV");
		if (parsing != NULL)
			r = feed(parsing, block, (size_t)len, ret_error);
		else if (copy != NULL && fwrite(block, 1, (size_t)len, copy) != (size_t)len)
			r = -EIO;
	} while (len > 0 && r == 0);
	return r;
}

int catalog_reader_zip_verify(struct catalog_reader_zip *zip,
			      struct catalog_reader_error *ret_error)
{
	struct archive_entry *entry;
	struct opened *opened = NULL;
	const char *name;
	size_t count = 0;
	int r = open_zip(zip, &opened, ret_error);

	while (r == 0) {
		r = next_part(opened, &count, &name, &entry, ret_error);
		if (r == 0)
			r = unpack(opened, NULL, NULL, ret_error);
	}
	close_zip(opened);
	return r == -ENOENT ? 0 : r;
}

int catalog_reader_zip_copy_each(struct catalog_reader_zip *zip, catalog_reader_zip_member each,
				 void *arg, struct catalog_reader_error *ret_error)
{
	struct archive_entry *entry;
	struct opened *opened = NULL;
	const char *name;
	size_t count = 0;
	int r = open_zip(zip, &opened, ret_error);

	while (r == 0 && (r = next_part(opened, &count, &name, &entry, ret_error)) == 0) {
		FILE *copy = NULL;

		r = catalog_reader_temporary_open(NULL, &copy);
		if (r != 0)
			break;
		r = unpack(opened, NULL, copy, ret_error);
		if (r == 0)
			r = each(arg, name,
				 (struct catalog_reader_zip){copy, (uint64_t)ftello(copy)});
		(void)fclose(copy); /* the file is discarded */
	}
	close_zip(opened);
	return r == -ENOENT ? 0 : r;
}

static int open_parser(struct parsing *parsing)
{
	xmlSAXHandler handler = {.initialized = XML_SAX2_MAGIC,
				 .startElementNs = on_begin,
				 .endElementNs = on_end,
				 .characters = on_text,
				 .cdataBlock = on_text,
				 .ignorableWhitespace = on_text,
				 .internalSubset = on_doctype};

	parsing->parser = catalog_reader_xml_parser_new(&handler, parsing);
	return parsing->parser == NULL ? -ENOMEM : 0;
}

static void close_parser(struct parsing *parsing)
{
	xmlFreeParserCtxt(parsing->parser);
	catalog_reader_xml_close(&parsing->gate);
}

static int parse_part(struct opened *opened, const struct catalog_reader_zip_told *told,
		      struct catalog_reader_error *ret_error)
{
	struct parsing parsing = {.told = told};
	int r = open_parser(&parsing);

	if (r != 0)
		return r;
	r = unpack(opened, &parsing, NULL, ret_error);
	close_parser(&parsing);
	return r;
}

int catalog_reader_zip_read_plain(struct catalog_reader_source *source,
				  const struct catalog_reader_zip_told *told,
				  struct catalog_reader_error *ret_error)
{
	struct parsing parsing = {.told = told};
	char block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	size_t len = 1;
	int r = open_parser(&parsing);

	if (r != 0)
		return r;
	r = catalog_reader_source_rewind(source);
	while (r == 0 && len > 0) {
		r = catalog_reader_source_read(source, block, &len);
		/* Characters that XML has not. */
		for (size_t i = 0; i < len; i++)
			if ((unsigned char)block[i] < ' ' && strchr("\t\r\n", block[i]) == NULL)
				block[i] = ' ';
		if (r == 0)
			r = feed(&parsing, block, len, ret_error);
	}
	close_parser(&parsing);
	return r;
}

int catalog_reader_zip_read(struct catalog_reader_zip *zip, const char *name,
			    const struct catalog_reader_zip_told *told,
			    struct catalog_reader_error *ret_error)
{
	struct archive_entry *entry;
	struct opened *opened = NULL;
	const char *part;
	size_t count = 0;
	int r = open_zip(zip, &opened, ret_error);

	while (r == 0) {
		r = next_part(opened, &count, &part, &entry, ret_error);
		if (r != 0 || strcasecmp(part, name) != 0)
			continue;
		r = parse_part(opened, told, ret_error);
		break;
	}
	close_zip(opened);
	return r;
}

bool catalog_reader_zip_attribute(const struct catalog_reader_zip_element *element,
				  const char *name, char *ret_text, size_t room)
{
	ret_text[0] = '\0';
	for (int i = 0; i < element->attribute_count; i++) {
		/* name, prefix, address of the namespace, begin and end of the value */
		const unsigned char **attribute = element->attributes + (size_t)5 * (size_t)i;
		size_t len = (size_t)(attribute[4] - attribute[3]);

		if (strcmp((const char *)attribute[0], name) != 0)
			continue;
		if (len >= room)
			len = catalog_utf8_start(attribute[3], room - 1);
		memcpy(ret_text, attribute[3], len);
		ret_text[len] = '\0';
		return true;
	}
	return false;
}

uint64_t catalog_reader_zip_number(const struct catalog_reader_zip_element *element,
				   const char *name, uint64_t missing)
{
	char text[24], *end;
	unsigned long long number;

	if (!catalog_reader_zip_attribute(element, name, text, sizeof text) || text[0] < '0' ||
	    text[0] > '9')
		return missing;
	number = strtoull(text, &end, 10);
	return *end == '\0' ? number : missing;
}
