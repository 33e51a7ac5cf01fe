/* catalog/format/build/link_format.h - compares the extension in a URL with the name of a format.
 */
#ifndef CATALOG_FORMAT_BUILD_LINK_FORMAT_H
#define CATALOG_FORMAT_BUILD_LINK_FORMAT_H

enum catalog_reader_link_format {
	CATALOG_READER_LINK_FORMAT_UNKNOWN, /* no extension, or one that decides nothing */
	CATALOG_READER_LINK_FORMAT_SAME,    /* that format, or an archive that may contain it */
	CATALOG_READER_LINK_FORMAT_OTHER,
};

/* Tell whether the file at url can have the format with this name or media type. */
enum catalog_reader_link_format catalog_reader_link_format_compare(const char *url,
								   const char *name);

#endif
