/* tools/scan/memory.h - what earlier scans learnt about each file.  It is local and never signed,
 * and losing it only costs downloads.
 *
 * For each URL: {tried, [etag], [modified], [table], [over], [MD5], [SHA-1], [SHA-256], [SHA-512]}.
 * tried is a time in seconds, and over the limit that the file exceeded.
 */
#ifndef TOOLS_SCAN_MEMORY_H
#define TOOLS_SCAN_MEMORY_H

#include "tools/scan/files.h"
#include "tools/scan/measure.h"

/* Give each file its memory from the node directory dir, and store it there.  Saving returns as
 * tools_scan_directory_write(). */
void tools_scan_memory_load(struct tools_scan_files *files, const char *dir);
int tools_scan_memory_save(const struct tools_scan_files *files, const char *dir,
			   struct node_error *ret_error);

/* Record an attempt to download a file; measure is NULL if it was cut short.  Returns 0, -ENOMEM.
 */
int tools_scan_memory_update(struct tools_scan_file *file, const struct tools_scan_measure *measure,
			     uint64_t bytes_max, int64_t now_s);

/* The name of an algorithm, such as "SHA-256". */
const char *tools_scan_memory_algorithm(enum catalog_scanned_algorithm algorithm);

/* The file's digest in hexadecimal; "" if it is unknown. */
const char *tools_scan_memory_digest(const struct tools_scan_file *file,
				     enum catalog_scanned_algorithm algorithm);

/* Whether the file is known to differ from a checksum of the source. */
bool tools_scan_memory_differs(const struct tools_scan_file *file,
			       const struct catalog_scanned_digest *source);

/* Whether nothing is left to do if the server says that the file has not changed. */
bool tools_scan_memory_suffices(const struct tools_scan_file *file, uint64_t bytes_max);

#endif
