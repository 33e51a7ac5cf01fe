/* tools/harvest/spool.h - the directory through which the editor and the harvester exchange
 * requests and fetched catalogues.  Neither trusts the other's files.
 *
 *   request.MEMBER.DRAFT  {url}: fetch this portal for a draft
 *   result.MEMBER.DRAFT   the response, as a pack
 *   run.MEMBER.SOURCE     the pack of a hosted member's scheduled run
 *   run.MEMBER.           translations for a draft (tools/translate/pending.h)
 *   wake..                the schedule has changed
 *
 * MEMBER is empty for the node's own member.  A file starts with a header, which is a line of JSON.
 * That of a pack is {problem, kind} or {url, paged, whole, format?, skipped?, pages: [{url,
 * type, bytes}]}, and the pages follow it.  The directory may be emptied at any time.
 */
#ifndef TOOLS_HARVEST_SPOOL_H
#define TOOLS_HARVEST_SPOOL_H

#include <sys/stat.h>

#include "catalog/base/value.h"
#include "node/error.h"
#include "tools/harvest/pages.h"

#define TOOLS_SPOOL_HEADER_MAX ((size_t)8 * 1000 * 1000)
#define TOOLS_SPOOL_PACK_MAX   ((uint64_t)500 * 1000 * 1000) /* bytes of the pages */
#define TOOLS_SPOOL_HOSTED_MAX ((uint64_t)50 * 1000 * 1000)  /* the same for a hosted member */

struct tools_spool_file {
	const char *dir; /* of the node */
	const char *kind, *member, *key;
};

/* Replace a file.  header is taken; pages may be NULL.  Returns 0 or a negative errno. */
int tools_spool_write(const struct tools_spool_file *file, struct catalog_value *header,
		      const struct tools_pages *pages, struct node_error *ret_error);

/* Open a regular file of a permitted size.  Returns a descriptor, or -1. */
int tools_spool_open(const struct tools_spool_file *file);
bool tools_spool_exists(const struct tools_spool_file *file);
bool tools_spool_remove(const struct tools_spool_file *file); /* false if there was none */

/* The header, which the caller owns; NULL if it is invalid.  *ret_end is the offset after it. */
struct catalog_value *tools_spool_header(int fd, off_t *ret_end);

/* Append len bytes of from, and advance *offset.  Returns 0, -EBADMSG if from is too short, or the
 * error of writing. */
int tools_spool_copy(int to, int from, off_t *offset, uint64_t len);

/* Visit the files that match a pattern, whose kind and member may be NULL and whose key is ignored.
 * visit may be NULL. */
typedef void (*tools_spool_visit)(void *arg, const struct tools_spool_file *file,
				  const struct stat *status);
struct tools_spool_usage {
	uint64_t count, bytes;
};
struct tools_spool_usage tools_spool_each(const struct tools_spool_file *pattern,
					  tools_spool_visit visit, void *arg);

/* Remove the files of a member (NULL: all members) that were written until a time. */
void tools_spool_expire(const char *dir, const char *member, int64_t until_s);

/* Open or create an empty file for flock(), or return -1.  The name has no dot, so it never
 * expires. Locking the directory instead would delay erasures. */
int tools_spool_open_lock(const char *dir, const char *name);

/* Announce a harvester until the returned descriptor (-1: failure) is closed, and test for one. */
int tools_spool_attend(const char *dir);
bool tools_spool_is_attended(const char *dir);

#endif
