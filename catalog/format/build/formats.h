/* catalog/format/build/formats.h - creates distributions for a dataset whose metadata names formats
 * but no files. Their access URL is the landing page.
 */
#ifndef CATALOG_FORMAT_BUILD_FORMATS_H
#define CATALOG_FORMAT_BUILD_FORMATS_H

#include "catalog/format/build/build.h"

/* Add a distribution for each of formats that is a media type or the short name of a format; other
 * texts, and everything if the listing has distributions or no landing page, are kept under
 * "format" and "size" of "extra".  A size is that of the only format. */
void catalog_reader_formats_put(struct catalog_reader_build *build,
				const struct catalog_value *formats,
				const struct catalog_value *sizes);

#endif
