#include "catalog/reader/archive.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <archive.h>
#include <archive_entry.h>

#include "catalog/base/count.h"
#include "catalog/base/decompress.h"
#include "catalog/base/one_of.h"
#include "catalog/reader/workbook/parser.h"

#define BLOCK_BYTES 65536
#define DEPTH_MAX   6 /* layers: "data.csv.gz" in a .tar.gz file has three; each is copied */
#define PARTS_MAX   1000
#define NAME_BYTES  200

#define DAMAGED "the compressed file is damaged or truncated; copy or download it again"

/* A summary of an archive's contents. */
struct contents {
	size_t count; /* files, excluding system and temporary files */
	char first[NAME_BYTES], second[NAME_BYTES];
	char about[NAME_BYTES]; /* the metadata file that describes the others */
	bool is_workbook;
};

static int fail(struct catalog_reader_error *ret_error, const char *what)
{
	snprintf(ret_error->text, sizeof ret_error->text, "%s", what);
	return -EBADMSG;
}

/* No filter is enabled: catalog/base/decompress.h removes compression first. */
static int open_archive(FILE *file, struct archive **ret_archive)
{
	struct archive *archive = archive_read_new();

	rewind(file);
	if (archive == NULL)
		return -ENOMEM;
	if (archive_read_support_format_zip_streamable(archive) != ARCHIVE_OK ||
	    archive_read_support_format_tar(archive) != ARCHIVE_OK ||
	    archive_read_open_FILE(archive, file) != ARCHIVE_OK) {
		(void)archive_read_free(archive); /* nothing was written */
		return -EBADMSG;
	}
	*ret_archive = archive;
	return 0;
}

/* Old tar files have no signature, so only a valid first header identifies one. */
static bool is_tar(FILE *file)
{
	struct archive_entry *entry;
	struct archive *archive = NULL;
	bool is = false;

	if (open_archive(file, &archive) == 0) {
		is = archive_read_next_header(archive, &entry) != ARCHIVE_EOF &&
		     (archive_format(archive) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR;
		(void)archive_read_free(archive); /* nothing was written */
	}
	rewind(file);
	return is;
}

/* --- which file -------------------------------------------------------------------------- */

/* Whether a name is a directory, or a system or temporary file. */
static bool is_left_behind(const char *name)
{
	const char *last = basename(name);

	return strncmp(name, "__MACOSX/", 9) == 0 || last[0] == '.' || last[0] == '\0' ||
	       strncmp(last, "~$", 2) == 0 || /* an Office lock file */
	       strcasecmp(last, "Thumbs.db") == 0 || strcasecmp(last, "desktop.ini") == 0;
}

/* Data packages, RO-Crates and Darwin Core archives are published whole, with one metadata file
 * that describes their contents. */
static bool is_about(const char *name)
{
	static const char *const names[] = {"datapackage.json", "ro-crate-metadata.json",
					    "croissant.json", "codemeta.json", "eml.xml"};

	return catalog_one_of_texts(basename(name), names, COUNT(names));
}

static int list(FILE *file, struct contents *ret_contents)
{
	struct contents contents = {.count = 0};
	struct archive_entry *entry;
	struct archive *archive = NULL;
	int r = open_archive(file, &archive);

	for (size_t i = 0; r == 0 && i < PARTS_MAX; i++) {
		int next = archive_read_next_header(archive, &entry);
		const char *name = next == ARCHIVE_OK ? archive_entry_pathname(entry) : NULL;

		if (next == ARCHIVE_EOF)
			break;
		if (next != ARCHIVE_OK && next != ARCHIVE_WARN)
			r = -EBADMSG;
		name = name == NULL ? "?" : name; /* not representable in this locale */
		contents.is_workbook =
			contents.is_workbook || catalog_reader_parser_knows_part(name);
		if (r != 0 || is_left_behind(name))
			continue;
		if (contents.count < 2)
			snprintf(contents.count == 0 ? contents.first : contents.second, NAME_BYTES,
				 "%s", name);
		if (contents.about[0] == '\0' && is_about(name))
			snprintf(contents.about, NAME_BYTES, "%s", name);
		contents.count++;
	}
	if (archive != NULL)
		(void)archive_read_free(archive); /* nothing was written */
	*ret_contents = contents;
	return r;
}

/* --- unpacking --------------------------------------------------------------------------- */

/* Returns 0, -EBADMSG, -E2BIG, or a file system error. */
static int copy(struct archive *archive, uint64_t bytes_max, FILE *to)
{
	char block[BLOCK_BYTES];
	la_ssize_t len;

	while ((len = archive_read_data(archive, block, sizeof block)) > 0) {
		if ((uint64_t)len > bytes_max)
			return -E2BIG;
		bytes_max -= (uint64_t)len;
		if (fwrite(block, 1, (size_t)len, to) != (size_t)len)
			return -errno;
	}
	if (len != 0)
		return -EBADMSG;
	return fflush(to) == 0 ? 0 : -errno;
}

/* Extract the named file.  Returns the same as copy(), or -ENOKEY if it is encrypted. */
static int extract(FILE *file, const char *name, uint64_t bytes_max, FILE *to)
{
	struct archive_entry *entry;
	struct archive *archive = NULL;
	int r = open_archive(file, &archive);
	bool is_found = false;

	while (r == 0 && !is_found) {
		int next = archive_read_next_header(archive, &entry);
		const char *found;

		if (next != ARCHIVE_OK && next != ARCHIVE_WARN)
			break;
		found = archive_entry_pathname(entry);
		is_found = strcmp(found == NULL ? "?" : found, name) == 0;
		if (is_found)
			r = archive_entry_is_encrypted(entry) > 0 ? -ENOKEY
								  : copy(archive, bytes_max, to);
	}
	if (archive != NULL)
		(void)archive_read_free(archive); /* nothing was written */
	return r == 0 && !is_found ? -EBADMSG : r;
}

/* A catalog_reader_zip_list() callback. */
static int stop_at_first(void *arg, const char *name)
{
	(void)arg, (void)name;
	return 1;
}

/* Choose the file to read from an archive.  Returns 1, 0 if source is not an archive or is left to
 * the workbook reader, -EBADMSG with *ret_error, -ENOMEM. */
static int choose(struct catalog_reader_source *source, char ret_name[NAME_BYTES],
		  struct catalog_reader_error *ret_error)
{
	struct catalog_reader_zip zip = {source->file, source->total_bytes};
	bool is_zip = catalog_reader_zip_is(source->file);
	struct contents contents;
	int r;

	if (!is_zip && !is_tar(source->file))
		return 0;
	/* A truncated ZIP file lacks its central directory, which list() does not read. */
	r = is_zip ? catalog_reader_zip_list(&zip, stop_at_first, NULL, ret_error) : 0;
	if (r < 0)
		return r;
	r = list(source->file, &contents);
	rewind(source->file);
	/* The workbook reader reports errors in ZIP files. */
	if (is_zip && (r != 0 || contents.is_workbook || contents.count == 0))
		return r == -ENOMEM ? r : 0;
	if (r != 0)
		return r == -EBADMSG ? fail(ret_error, DAMAGED) : r;
	if (contents.count == 0)
		return fail(ret_error, "the archive is empty; add the catalogue file to it");
	if (contents.count > 1 && contents.about[0] == '\0') {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the archive contains %s%zu files (%.60s, %.60s%s); extract it and "
			 "publish the files that list datasets",
			 contents.count == PARTS_MAX ? "at least " : "", contents.count,
			 contents.first, contents.second, contents.count > 2 ? ", ..." : "");
		return -EBADMSG;
	}
	memcpy(ret_name, contents.about[0] != '\0' ? contents.about : contents.first, NAME_BYTES);
	return 1;
}

static int explain(int r, struct catalog_reader_error *ret_error)
{
	if (r == -E2BIG)
		return fail(ret_error, "the file expands to more than 200 times its size; extract "
				       "it and publish the extracted files");
	if (r == -ENOKEY)
		return fail(ret_error, "the ZIP file is password-protected; extract it and publish "
				       "the extracted files");
	return r == -EBADMSG ? fail(ret_error, DAMAGED) : r;
}

/* Unpack one layer completely, so that its checksums are verified before any record is read.
 * Returns 1 if there was something to unpack. */
static int open_once(struct catalog_reader_source *source, const char *temporary_dir,
		     uint64_t bytes_max, struct catalog_reader_error *ret_error)
{
	enum catalog_decompress_format format;
	bool is_compressed = catalog_decompress_detect(source->file, &format);
	char name[NAME_BYTES];
	FILE *file = NULL;
	int r = is_compressed ? 1 : choose(source, name, ret_error);

	if (r != 1)
		return r;
	r = catalog_reader_temporary_open(temporary_dir, &file);
	if (r != 0)
		return r;
	r = is_compressed ? catalog_decompress_file(format, source->file, bytes_max, file)
			  : extract(source->file, name, bytes_max, file);
	if (r != 0) {
		(void)fclose(file); /* the file is discarded */
		return explain(r, ret_error);
	}
	(void)fclose(source->file); /* read-only */
	source->file = file;
	source->total_bytes = (uint64_t)ftello(file);
	rewind(file);
	return 1;
}

int catalog_reader_archive_open(struct catalog_reader_source *source, const char *temporary_dir,
				struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_zip outermost = {source->file, source->total_bytes};
	uint64_t bytes_max = catalog_reader_zip_bytes_max(&outermost);
	int r = 1;

	for (int i = 0; r == 1 && i <= DEPTH_MAX; i++)
		r = open_once(source, temporary_dir, bytes_max, ret_error);
	if (r == 1)
		return fail(ret_error, "too many nested archives or compression layers (limit 6); "
				       "extract the file and publish the extracted files");
	return r;
}

/* --- all members ------------------------------------------------------------------------- */

/* Pass on the current member of tar, or the decompressed content of `from` if tar is NULL. */
static int pass_copy(struct catalog_reader_zip from, struct archive *tar, const char *name,
		     catalog_reader_zip_member each, void *arg)
{
	const uint64_t bytes_max = catalog_reader_zip_bytes_max(&from);
	enum catalog_decompress_format format;
	FILE *file = NULL;
	int r;

	if (tar == NULL && !catalog_decompress_detect(from.file, &format))
		return 0;
	r = catalog_reader_temporary_open(NULL, &file);
	if (r != 0)
		return r;
	r = tar != NULL ? copy(tar, bytes_max, file)
			: catalog_decompress_file(format, from.file, bytes_max, file);
	if (r == 0)
		r = each(arg, name, (struct catalog_reader_zip){file, (uint64_t)ftello(file)});
	(void)fclose(file); /* the file is discarded */
	return r;
}

int catalog_reader_archive_each(struct catalog_reader_zip archive, catalog_reader_zip_member each,
				void *arg)
{
	struct archive_entry *entry;
	struct archive *tar = NULL;
	char magic[6];
	int r, next;

	if (catalog_reader_zip_is(archive.file))
		return catalog_reader_zip_copy_each(&archive, each, arg,
						    &(struct catalog_reader_error){});
	if (fread(magic, 1, sizeof magic, archive.file) == sizeof magic &&
	    (memcmp(magic, "7z\xbc\xaf", 4) == 0 || memcmp(magic, "Rar!\x1a\x07", 6) == 0))
		return -EBADMSG;
	if (!is_tar(archive.file))
		return pass_copy(archive, NULL, "", each, arg);
	r = open_archive(archive.file, &tar);
	while (r == 0 && (next = archive_read_next_header(tar, &entry)) != ARCHIVE_EOF) {
		const bool is_read = next == ARCHIVE_OK || next == ARCHIVE_WARN;
		const char *name = is_read ? archive_entry_pathname(entry) : NULL;

		r = is_read ? pass_copy(archive, tar, name != NULL ? name : "", each, arg)
			    : -EBADMSG;
	}
	if (tar != NULL)
		(void)archive_read_free(tar); /* nothing was written */
	return r;
}
