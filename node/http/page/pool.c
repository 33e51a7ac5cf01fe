#include "node/http/page/pool.h"

#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

struct node_pool {
	pthread_mutex_t mutex;
	struct node_locale idle[NODE_POOL_IDLE_MAX]; /* the most recently used last */
	size_t count;
};

int node_pool_new(struct node_pool **ret_pool)
{
	struct node_pool *pool = calloc(1, sizeof *pool);

	if (pool == NULL || pthread_mutex_init(&pool->mutex, NULL) != 0) {
		free(pool);
		return -ENOMEM;
	}
	*ret_pool = pool;
	return 0;
}

void node_pool_free(struct node_pool *pool)
{
	if (pool == NULL)
		return;
	for (size_t i = 0; i < pool->count; i++)
		node_locale_close(&pool->idle[i]);
	(void)pthread_mutex_destroy(&pool->mutex); /* nobody holds it */
	free(pool);
}

static struct node_locale remove_at(struct node_pool *pool, size_t i)
{
	struct node_locale locale = pool->idle[i];

	pool->count--;
	memmove(pool->idle + i, pool->idle + i + 1, (pool->count - i) * sizeof locale);
	return locale;
}

void node_pool_take(struct node_pool *pool, const char *tag, struct node_locale *ret_locale)
{
	size_t i = 0;

	if (pool != NULL) {
		(void)pthread_mutex_lock(&pool->mutex); /* a default mutex cannot fail */
		for (i = pool->count; i > 0 && strcmp(pool->idle[i - 1].tag, tag) != 0;)
			i--;
		if (i > 0)
			*ret_locale = remove_at(pool, i - 1);
		(void)pthread_mutex_unlock(&pool->mutex);
	}
	if (i == 0)
		node_locale_init(ret_locale, tag);
}

void node_pool_return(struct node_pool *pool, struct node_locale *locale)
{
	struct node_locale oldest;
	bool is_full;

	if (pool == NULL) {
		node_locale_close(locale);
		return;
	}
	(void)pthread_mutex_lock(&pool->mutex); /* a default mutex cannot fail */
	is_full = pool->count == NODE_POOL_IDLE_MAX;
	if (is_full)
		oldest = remove_at(pool, 0);
	pool->idle[pool->count++] = *locale;
	(void)pthread_mutex_unlock(&pool->mutex);
	if (is_full)
		node_locale_close(&oldest);
}
