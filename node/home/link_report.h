/* node/home/link_report.h - stores the result of the last run of `fedcat links`.
 *
 * The file has one JSON object per line: the summary, then one line for each dead URL. It is
 * replaced atomically, and a reader takes one page at a time.
 *
 *   summary   {run, checked: time, complete, addresses, dead}; run differs between runs
 *   dead URL  {url, since: day, what}
 *
 * Each hosted member has its own file, in which "key" replaces "url".  It is the URL's hash, so an
 * erasure has nothing to remove there, even during a run.  hosted is that member's name, or NULL.
 */
#ifndef NODE_HOME_LINK_REPORT_H
#define NODE_HOME_LINK_REPORT_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/base/value.h"
#include "node/home/datadir.h"

#define NODE_LINK_REPORT_FILE       "link-report"
#define NODE_LINK_REPORT_LINE_MAX   16384
#define NODE_LINK_REPORT_PAGE_BYTES (1024L * 1024)

/* The key of a URL; returns ret_key. */
const char *node_link_report_key(const char *url, char ret_key[CATALOG_HASH_HEX_BYTES]);

/* Replace the report of a node directory. dead is a list. Returns as node_datadir_write(). */
int node_link_report_write(const char *dir, const char *hosted, const struct catalog_value *summary,
			   const struct catalog_value *dead, struct node_error *ret_error);

/* Read {summary|null, links: [dead URL], after|null}. With after 0 there are no links, only the
 * position of the first page. A missing or damaged file has no summary, and damaged lines are
 * skipped. The caller owns *ret_page. Returns 0, -ENOMEM. */
int node_link_report_read(const char *dir, const char *hosted, int64_t after,
			  struct catalog_value **ret_page);

/* Find a file of the link check: in its directory, or else in dir, where versions up to 0.4.0 wrote
 * it.  Returns 0, -ENAMETOOLONG. */
int node_link_report_find(const char *dir, const char *name,
			  char ret_path[NODE_DATADIR_PATH_BYTES]);

/* Replace a file of the link check.  Returns as node_datadir_write(). */
int node_link_report_save(const char *dir, const char *name, struct catalog_span bytes,
			  struct node_error *ret_error);

#endif
