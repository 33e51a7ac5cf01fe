#include "catalog/search/query/same_title.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define ROOM_START 256
#define YEARS_MAX  CATALOG_INDEX_YEARS_MAX

struct matches {
	struct catalog_index_same_title_window window;
	struct {
		uint64_t all, leaders;
	} bits[]; /* for window.titles.count slots */
};

struct member {
	uint64_t index;
	uint32_t rank; /* its years, above which a bit says that the query names them; 0: none */
	uint32_t segment, slot;
};

/* The matches that a hit represents. */
struct group {
	struct catalog_hit *hit;
	uint64_t count;                                  /* without the hit */
	bool may_change;                                 /* the hit is a leader */
	struct member own, leader, years[YEARS_MAX + 1]; /* distinct, by falling rank */
};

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

static size_t matches_len(const struct catalog_index_column *titles)
{
	return sizeof(struct matches) + ((size_t)titles->count + 63) / 64 * 2 * sizeof(uint64_t);
}

int catalog_index_same_title_note(const struct catalog_index_same_title_window *window,
				  const uint16_t *slots, size_t count, const uint64_t *leaders,
				  struct catalog_buffer *met)
{
	const struct catalog_index_column *titles = &window->titles;
	struct matches *matches;

	if (catalog_buffer_reserve(met, matches_len(titles)) != 0)
		return -ENOMEM;
	matches = memset(met->bytes + met->len, 0, matches_len(titles));
	met->len += matches_len(titles);
	matches->window = *window;
	for (size_t i = 0; i < count; i++) {
		__builtin_prefetch(titles->bytes.bytes + sizeof(uint32_t) * slots[i]);
		matches->bits[slots[i] / 64].all |= UINT64_C(1) << slots[i] % 64;
	}
	for (uint32_t w = 0; leaders != NULL && w * 64 < titles->count; w++)
		matches->bits[w].leaders = leaders[w];
	return 0;
}

static void add_member(struct group *group, const struct matches *matches, uint32_t slot, int from,
		       int to)
{
	const struct catalog_index_same_title_window *window = &matches->window;
	struct member one = {.segment = window->segment, .slot = window->start + slot};
	bool is_leader = (matches->bits[slot / 64].leaders >> slot % 64 & 1) != 0;
	uint32_t log, years = catalog_index_columns_u32(&window->years, slot);
	size_t at = 0;

	catalog_index_columns_entry(&window->entries, slot, &log, &one.index);
	group->hit->has_other_members |= log != group->hit->log;
	if (years == 0 || log != group->hit->log) /* hashes can collide */
		return;
	one.rank = years | (uint32_t)((int)(years & 0xffff) <= to && (int)(years >> 16) >= from)
				   << 31;
	if (one.index == group->hit->index) {
		group->own = one;
		group->may_change = is_leader;
	}
	if (is_leader && one.rank > group->leader.rank)
		group->leader = one;
	while (at <= YEARS_MAX && group->years[at].rank > one.rank)
		at++;
	if (at > YEARS_MAX || group->years[at].rank == one.rank)
		return;
	memmove(&group->years[at + 1], &group->years[at], (YEARS_MAX - at) * sizeof one);
	group->years[at] = one;
}

static void finish(struct group *group)
{
	struct catalog_hit *hit = group->hit;

	hit->like = group->count;
	if (group->may_change && group->leader.rank > group->own.rank) {
		group->own = group->leader;
		hit->index = group->own.index;
		hit->segment = group->own.segment;
		hit->slot = group->own.slot;
	}
	for (const struct member *one = group->years; hit->year_count < YEARS_MAX && one->rank != 0;
	     one++)
		if (one->rank != group->own.rank)
			hit->years[hit->year_count++] =
				(struct catalog_hit_year){one->index, (int)(one->rank & 0xffff),
							  (int)(one->rank >> 16 & 0x7fff)};
}

int catalog_index_same_title_count(struct catalog_span met, int from, int to,
				   struct catalog_found *found)
{
	struct catalog_index_same_title hits = {0};
	struct group *groups = calloc(found->count + 1, sizeof *groups);
	uint16_t *numbers = NULL; /* by place: 1 + the number of its hit; 0: none */
	int r = groups == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < found->count; i++)
		r = catalog_index_same_title_add(&hits, found->hits[i].title);
	if (r == 0 && hits.room > 0 && (numbers = calloc(hits.room, sizeof *numbers)) == NULL)
		r = -ENOMEM;
	for (size_t i = 0; numbers != NULL && i < found->count; i++)
		if (found->hits[i].title != 0) {
			numbers[place_of(&hits, found->hits[i].title)] = (uint16_t)(i + 1);
			groups[i + 1].hit = &found->hits[i];
		}
	for (size_t at = 0; numbers != NULL && at < met.len;) {
		const struct matches *matches = (const void *)(met.bytes + at);
		const struct catalog_index_column *titles = &matches->window.titles;

		for (uint32_t first = 0; first < titles->count; first += 64)
			for (uint64_t left = matches->bits[first / 64].all; left != 0;
			     left &= left - 1) {
				uint32_t slot = first + (uint32_t)__builtin_ctzll(left);
				uint32_t title = catalog_index_columns_u32(titles, slot);
				struct group *group = &groups[numbers[place_of(&hits, title)]];

				if (group->hit == NULL)
					continue;
				group->count += group->hit->segment != matches->window.segment ||
						group->hit->slot != matches->window.start + slot;
				if (matches->window.entries.count > 0)
					add_member(group, matches, slot, from, to);
			}
		at += matches_len(titles);
	}
	for (size_t i = 1; numbers != NULL && i <= found->count; i++)
		if (groups[i].hit != NULL)
			finish(&groups[i]);
	free(groups);
	free(numbers);
	catalog_index_same_title_close(&hits);
	return r;
}
