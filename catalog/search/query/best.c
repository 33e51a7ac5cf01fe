#include "catalog/search/query/best.h"

#include <assert.h>
#include <stdlib.h>

/* Whether a comes after b in the answer. */
static bool is_worse(const struct catalog_index_hit *a, const struct catalog_index_hit *b)
{
	if (a->whole != b->whole)
		return b->whole;
	if (a->tier != b->tier)
		return a->tier < b->tier;
	if (a->key < b->key || a->key > b->key)
		return a->key < b->key;
	if (a->segment != b->segment)
		return a->segment < b->segment;
	return a->slot < b->slot;
}

static void put(struct catalog_index_best *best, size_t i, const struct catalog_index_hit *hit)
{
	best->hits[i] = *hit;
	if (best->titles != NULL)
		best->titles[i] = hit->title;
}

/* Let the hit at a place sink to where it belongs among the first count. */
static void sift_down(struct catalog_index_best *best, size_t i, size_t count)
{
	struct catalog_index_hit moved = best->hits[i];

	for (;;) {
		size_t child = 2 * i + 1;

		if (child + 1 < count && is_worse(&best->hits[child + 1], &best->hits[child]))
			child++;
		if (child >= count || !is_worse(&best->hits[child], &moved))
			break;
		put(best, i, &best->hits[child]);
		i = child;
	}
	put(best, i, &moved);
}

/* The place of the hit with a title; count if there is none. */
static size_t find(const struct catalog_index_best *best, uint32_t title)
{
	size_t i = 0;

	while (i < best->count && best->titles[i] != title)
		i++;
	return i;
}

static void swap(struct catalog_index_hit *a, struct catalog_index_hit *b)
{
	struct catalog_index_hit held = *a;

	*a = *b;
	*b = held;
}

/* Put the best `most` of some first, in any order: part them by one that chance chooses, and go on
 * with the part that the border is in. */
static void choose(struct catalog_index_hit *hits, size_t count, size_t most)
{
	size_t low = 0, high = count;
	uint64_t chance = count;

	while (high - low > 1 && most > low && most < high) {
		size_t i = low, j = high;
		struct catalog_index_hit middle;

		chance = chance * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
		swap(&hits[low], &hits[low + (chance >> 33) % (high - low)]);
		middle = hits[low];
		for (;;) {
			while (is_worse(&middle, &hits[i]))
				i++;
			for (j--; is_worse(&hits[j], &middle);)
				j--;
			if (i >= j)
				break;
			swap(&hits[i++], &hits[j]);
		}
		if (most <= j)
			high = j + 1;
		else
			low = j + 1;
	}
}

/* Of those that gathered leave the best, the worst of them first. */
static void let_go(struct catalog_index_best *best)
{
	size_t worst = 0;

	choose(best->hits, best->count, best->room);
	best->count = best->room;
	best->is_full = true;
	for (size_t i = 1; i < best->count; i++)
		worst = is_worse(&best->hits[i], &best->hits[worst]) ? i : worst;
	swap(&best->hits[0], &best->hits[worst]);
}

static bool gather(struct catalog_index_best *best, const struct catalog_index_hit *hit)
{
	assert(best->titles == NULL);
	if (best->is_full && !is_worse(&best->hits[0], hit))
		return false;
	best->hits[best->count++] = *hit;
	if (best->count == best->room + best->spare)
		let_go(best);
	return true;
}

bool catalog_index_best_keep(struct catalog_index_best *best, const struct catalog_index_hit *hit)
{
	size_t i = best->count;

	if (best->spare > 0)
		return gather(best, hit);
	if (i == best->room && !is_worse(&best->hits[0], hit))
		return false;
	if (best->titles != NULL && hit->title != 0 && (i = find(best, hit->title)) < best->count) {
		if (!is_worse(&best->hits[i], hit))
			return false;
		put(best, i, hit);
		sift_down(best, i, best->count);
		return true;
	}
	if (i == best->room) {
		put(best, 0, hit);
		sift_down(best, 0, i);
		return true;
	}
	best->count++;
	for (; i > 0 && is_worse(hit, &best->hits[(i - 1) / 2]); i = (i - 1) / 2)
		put(best, i, &best->hits[(i - 1) / 2]);
	put(best, i, hit);
	return true;
}

static int compare(const void *a, const void *b)
{
	const struct catalog_index_hit *x = a, *y = b;

	return is_worse(x, y) - is_worse(y, x);
}

/* Of a heap take the worst, one after the other, down to a place. */
static void sort_heap(struct catalog_index_best *best, size_t from)
{
	for (size_t n = best->count; n > 1 && n > from; n--) {
		struct catalog_index_hit worst = best->hits[0];

		put(best, 0, &best->hits[n - 1]);
		sift_down(best, 0, n - 1);
		put(best, n - 1, &worst);
	}
}

void catalog_index_best_sort(struct catalog_index_best *best, size_t from)
{
	size_t all = best->count;

	if (best->spare == 0) {
		sort_heap(best, from);
		return;
	}
	if (best->count > best->room)
		best->count = best->room;
	if (from >= best->count)
		return;
	choose(best->hits, all, from);
	choose(best->hits + from, all - from, best->count - from);
	qsort(best->hits + from, best->count - from, sizeof *best->hits, compare);
}
