/* node/http/page/pool.h - locales that requests share, one at a time.  Creating the date formatters
 * of a locale costs about as much as all the rest of a page.
 *
 * Threads  any.
 * Limits   NODE_POOL_IDLE_MAX idle locales of about 300 kB; the least recently used is closed.
 */
#ifndef NODE_HTTP_PAGE_POOL_H
#define NODE_HTTP_PAGE_POOL_H

#include "node/http/page/locale.h"

#define NODE_POOL_IDLE_MAX 32

struct node_pool;

int node_pool_new(struct node_pool **ret_pool); /* Returns 0, -ENOMEM. */
void node_pool_free(struct node_pool *pool);    /* NULL is allowed */

/* As node_locale_init() and node_locale_close(), but with the formatters and names that an earlier
 * request has left.  pool may be NULL: then nothing is kept. */
void node_pool_take(struct node_pool *pool, const char *tag, struct node_locale *ret_locale);
void node_pool_return(struct node_pool *pool, struct node_locale *locale);

#endif
