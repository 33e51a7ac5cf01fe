/* node/answer/harvests.h - reports the scheduled harvests and their last results.
 *
 * The sources are the [harvest NAME] sections of the configuration file, which tools/harvest/plan.h
 * parses fully, and the portals of the node's member. Results are in harvest/NAME.json.
 *
 * Threads  as node/answer/answer.h.
 */
#ifndef NODE_ANSWER_HARVESTS_H
#define NODE_ANSWER_HARVESTS_H

#include "catalog/base/hash.h"
#include "node/answer/control.h"
#include "node/home/datadir.h"

#define NODE_HARVESTS_MAX 64

/* The path of a result file, and its contents, which the caller owns; NULL if it is unreadable. */
int node_harvests_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		       struct node_error *ret_error);
struct catalog_value *node_harvests_report(const char *dir, const char *name);

/* The name of the directory that caches a URL's responses (tools/harvest/cache.h). */
void node_harvests_cache_name(const char *url, char ret_name[CATALOG_HASH_HEX_BYTES]);

/* Delete the result and the cached responses of a source that is being removed, because they quote
 * its URL.  all is as in node/source/store.h.  A cache stays if another source has the same URL. */
void node_harvests_forget(const char *dir, const struct catalog_value *all, const char *name);

/* Return when the last successful run began, according to a result file, which may be NULL; 0 if
 * none is known. */
int64_t node_harvests_succeeded_s(const struct catalog_value *report);

/* Whether the last run only waits for someone to confirm its withdrawals. */
bool node_harvests_waits(const struct catalog_value *report);

/* Copy a message without the user names, passwords and queries of its URLs, which may be secret. */
void node_harvests_redact(const char *text, char ret_text[NODE_ERROR_BYTES]);

/* Handle "harvests".  Returns 0, -ENOMEM, -EIO. */
int node_harvests_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
