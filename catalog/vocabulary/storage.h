/* catalog/vocabulary/storage.h - converts object store locations ("s3://bucket/path",
 * "arn:aws:s3:::bucket", "gs://...") to a URL for browsers and to a command that lists them.
 */
#ifndef CATALOG_VOCABULARY_STORAGE_H
#define CATALOG_VOCABULARY_STORAGE_H

#include <stddef.h>

#include "catalog/base/value.h"

#define CATALOG_STORAGE_BYTES 400

struct catalog_storage {
	char address[CATALOG_STORAGE_BYTES]; /* "s3://..." or "gs://..." */
	char url[CATALOG_STORAGE_BYTES];     /* https */
	char command[CATALOG_STORAGE_BYTES]; /* a shell command that needs no quoting */
};

/* Parse an object store location.  Returns 0, -ENOENT if address is not one or contains shell
 * metacharacters. */
int catalog_storage_read(const char *address, struct catalog_storage *ret_storage);

/* Test whether text (may be NULL) is a URL that a browser can open.  udata drops a dataset that has
 * any other kind (arn:..., mailto:...). */
bool catalog_storage_is_web(const char *text);

/* A distribution's URL for browsers, which may point into storage; fallback if it has none. */
const char *catalog_storage_url(const struct catalog_value *distribution, const char *fallback,
				struct catalog_storage *storage);

/* A distribution's title, or else the file name in url (may be NULL).  The search index stores its
 * trigrams, so a change here needs a new index version. */
const char *catalog_storage_name(const struct catalog_value *distribution, const char *url);

#endif
