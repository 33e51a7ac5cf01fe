/* catalog/vocabulary/storage.h - converts object store locations ("s3://bucket/path",
 * "arn:aws:s3:::bucket", "gs://...") to a URL for browsers and to a command that lists them.
 */
#ifndef CATALOG_VOCABULARY_STORAGE_H
#define CATALOG_VOCABULARY_STORAGE_H

#include <stddef.h>

#define CATALOG_STORAGE_BYTES 400

struct catalog_storage {
	char address[CATALOG_STORAGE_BYTES]; /* "s3://..." or "gs://..." */
	char url[CATALOG_STORAGE_BYTES];     /* https */
	char command[CATALOG_STORAGE_BYTES]; /* for a shell; its words are plain */
};

/* Returns 0, -ENOENT if address is none, or has signs that a shell might take for its own. */
int catalog_storage_read(const char *address, struct catalog_storage *ret_storage);

#endif
