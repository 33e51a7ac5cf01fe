/* tools/harvest/unpack.h - files that servers store compressed and do not say so: catalog.ttl.gz.
 */
#ifndef TOOLS_HARVEST_UNPACK_H
#define TOOLS_HARVEST_UNPACK_H

#include <stdint.h>

/* If the file at path is compressed with gzip, bzip2, xz or zstd, put what it holds in its place,
 * at most bytes_max.  An archive of several files stays as it is.  Returns 0, -E2BIG, -EBADMSG if
 * it is damaged or truncated, -ENOMEM, or what the file system says. */
int tools_unpack_file(const char *path, uint64_t bytes_max);

#endif
