#include "catalog/search/index/lender.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>

#include "catalog/search/index/lexicon.h"
#include "catalog/search/index/origin.h"
#include "catalog/search/text/text.h"
#include "catalog/store/store.h"

#define IDLE_MAX 4 /* kept for the next borrower */

struct catalog_index_lender {
	pthread_mutex_t lock;
	struct catalog_index_text *idle[IDLE_MAX];
	size_t count;
	void *rooms[IDLE_MAX]; /* of room_len bytes each */
	size_t room_count, room_len;
	struct catalog_index_lexicon *lexicon;
	char origin[CATALOG_INDEX_ORIGIN_BYTES];
};

static void *make(void)
{
	struct catalog_index_lender *lender = calloc(1, sizeof *lender);
	int r;

	if (lender == NULL || catalog_index_lexicon_new(&lender->lexicon) != 0) {
		free(lender);
		return NULL;
	}
	r = pthread_mutex_init(&lender->lock, NULL);
	assert(r == 0);
	catalog_index_origin_own(lender->origin);
	return lender;
}

void catalog_index_lender_rest(struct catalog_index_lender *lender)
{
	if (lender == NULL)
		return;
	pthread_mutex_lock(&lender->lock);
	while (lender->count > 0)
		catalog_index_text_free(lender->idle[--lender->count]);
	while (lender->room_count > 0)
		free(lender->rooms[--lender->room_count]);
	pthread_mutex_unlock(&lender->lock);
}

static void end(void *guest)
{
	struct catalog_index_lender *lender = guest;

	catalog_index_lender_rest(lender);
	catalog_index_lexicon_free(lender->lexicon);
	pthread_mutex_destroy(&lender->lock);
	free(lender);
}

struct catalog_index_lender *catalog_index_lender_of(struct catalog_store *store)
{
	return catalog_store_guest(store, make, end);
}

int catalog_index_lender_borrow(struct catalog_index_lender *lender,
				struct catalog_index_text **ret_text)
{
	struct catalog_index_text *text = NULL;

	if (lender == NULL)
		return -ENOMEM;
	pthread_mutex_lock(&lender->lock);
	if (lender->count > 0)
		text = lender->idle[--lender->count];
	pthread_mutex_unlock(&lender->lock);
	if (text == NULL)
		return catalog_index_text_new(ret_text);
	*ret_text = text;
	return 0;
}

struct catalog_index_lexicon *catalog_index_lender_lexicon(struct catalog_index_lender *lender)
{
	return lender == NULL ? NULL : lender->lexicon;
}

void *catalog_index_lender_take_room(struct catalog_index_lender *lender, size_t len)
{
	void *room = NULL;

	if (lender == NULL)
		return NULL;
	pthread_mutex_lock(&lender->lock);
	assert(lender->room_len == 0 || lender->room_len == len);
	lender->room_len = len;
	if (lender->room_count > 0)
		room = lender->rooms[--lender->room_count];
	pthread_mutex_unlock(&lender->lock);
	return room != NULL ? room : malloc(len);
}

void catalog_index_lender_leave_room(struct catalog_index_lender *lender, void *room)
{
	pthread_mutex_lock(&lender->lock);
	if (lender->room_count < IDLE_MAX) {
		lender->rooms[lender->room_count++] = room;
		room = NULL;
	}
	pthread_mutex_unlock(&lender->lock);
	free(room);
}

const char *catalog_index_lender_origin(const struct catalog_index_lender *lender)
{
	return lender == NULL ? NULL : lender->origin;
}

void catalog_index_lender_give_back(struct catalog_index_lender *lender,
				    struct catalog_index_text *text)
{
	if (text == NULL)
		return;
	pthread_mutex_lock(&lender->lock);
	if (lender->count < IDLE_MAX) {
		lender->idle[lender->count++] = text;
		text = NULL;
	}
	pthread_mutex_unlock(&lender->lock);
	catalog_index_text_free(text);
}
