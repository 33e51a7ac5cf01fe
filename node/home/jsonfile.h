/* node/home/jsonfile.h - loads and saves a state file that contains one JSON object.
 *
 * Loading has three outcomes besides success, and the caller decides what each means for its file:
 *
 *     -ENOENT    missing: the file or its directory does not exist
 *     -EBADMSG   damaged: the file is empty, truncated, not JSON, or not an object
 *     any other  unreadable: for example -EACCES, -ENOMEM, or -E2BIG if the file is too large or
 *                nested too deeply
 *
 * A cache may start again when it is damaged.  A file of restrictions must not, because that would
 * lift them.  These functions take no lock.  ret_error may be NULL.
 */
#ifndef NODE_HOME_JSONFILE_H
#define NODE_HOME_JSONFILE_H

#include "catalog/base/json.h"
#include "node/error.h"

/* Load a file of at most len_max bytes.  The caller owns *ret_map, which is NULL on failure. */
int node_jsonfile_load(const char *path, size_t len_max, struct catalog_value **ret_map,
		       struct node_error *ret_error);

/* Replace a file atomically and durably.  A map of NULL, which catalog/base/map.h leaves when it
 * is out of memory, gives -ENOMEM.  Otherwise returns as node_datadir_write(). */
int node_jsonfile_save(const char *path, const struct catalog_value *map,
		       enum catalog_json_style style, unsigned mode, struct node_error *ret_error);

/* Like node_jsonfile_load(), for a caller that has read the file itself, for example without
 * following symbolic links. */
int node_jsonfile_parse(struct catalog_span text, struct catalog_value **ret_map);

#endif
