#include "catalog/search/query/same_title.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define ROOM_START 256

/* The place of a title, which is a hash already, or where it would be. */
static size_t place_of(const struct catalog_index_same_title *like, uint32_t title)
{
	size_t i = title & (like->room - 1);

	while (like->titles[i] != 0 && like->titles[i] != title)
		i = (i + 1) & (like->room - 1);
	return i;
}

static int grow(struct catalog_index_same_title *like)
{
	struct catalog_index_same_title larger = {
		.room = like->room == 0 ? ROOM_START : like->room * 2, .count = like->count};

	larger.titles = calloc(larger.room, sizeof *larger.titles);
	if (larger.titles == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < like->room; i++)
		if (like->titles[i] != 0)
			larger.titles[place_of(&larger, like->titles[i])] = like->titles[i];
	free(like->titles);
	*like = larger;
	return 0;
}

int catalog_index_same_title_add(struct catalog_index_same_title *like, uint32_t title)
{
	size_t i;

	if (title == 0)
		return 0;
	if (like->count >= like->room / 2 && grow(like) != 0)
		return -ENOMEM;
	i = place_of(like, title);
	like->count += like->titles[i] == 0;
	like->titles[i] = title;
	return 0;
}

bool catalog_index_same_title_has(const struct catalog_index_same_title *like, uint32_t title)
{
	return title != 0 && like->room > 0 && like->titles[place_of(like, title)] == title;
}

void catalog_index_same_title_close(struct catalog_index_same_title *like)
{
	free(like->titles);
	*like = (struct catalog_index_same_title){0};
}

int catalog_index_same_title_count(struct catalog_span met, struct catalog_found *found)
{
	struct catalog_index_same_title hits = {0};
	uint32_t *counts = NULL, title;
	int r = 0;

	for (size_t i = 0; r == 0 && i < found->count; i++)
		r = catalog_index_same_title_add(&hits, found->hits[i].title);
	if (r == 0 && hits.room > 0 && (counts = calloc(hits.room, sizeof *counts)) == NULL)
		r = -ENOMEM;
	for (size_t at = 0; counts != NULL && at < met.len; at += sizeof title) {
		size_t place;

		memcpy(&title, met.bytes + at, sizeof title);
		place = place_of(&hits, title);
		if (hits.titles[place] != 0)
			counts[place]++;
	}
	for (size_t i = 0; counts != NULL && i < found->count; i++)
		if (found->hits[i].title != 0)
			found->hits[i].like = counts[place_of(&hits, found->hits[i].title)] - 1;
	free(counts);
	catalog_index_same_title_close(&hits);
	return r;
}
