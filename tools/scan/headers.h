/* tools/scan/headers.h - unclear header rows, and those that were confirmed in the editor.
 *
 * The editor writes scan/headers: {KEY: {row, digest, ids, time, [proposer]}}, without any cell.
 * An entry with a proposer awaits a second approver.  The memory of a file (memory.h) has "header",
 * the entry that it was read with, "candidates": [{row, digest, text}], and its listings' "ids".
 */
#ifndef TOOLS_SCAN_HEADERS_H
#define TOOLS_SCAN_HEADERS_H

#include "catalog/base/hash.h"
#include "tools/scan/files.h"
#include "tools/scan/measure.h"

#define TOOLS_SCAN_HEADERS           "headers"
#define TOOLS_SCAN_HEADERS_BYTES_MAX ((size_t)256 * 1024 * 1024)

/* Give the files their confirmed headers, after their memory.  A file whose header has changed
 * loses its validators, so that it is downloaded again. */
void tools_scan_headers_load(struct tools_scan_files *files, const char *dir);

/* Add to the new memory of a downloaded file, which becomes NULL when out of memory. */
void tools_scan_headers_remember(struct tools_scan_file *file,
				 const struct tools_scan_measure *measure);

#endif
