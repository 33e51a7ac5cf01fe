#include "catalog/format/spool/duplicates.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/hash.h"

#define ROOM_MIN 1024 /* a power of two, as every room is */

/* Never 0, which is a free slot; the lowest bit is free for us. */
static uint64_t hash_of(const char *text)
{
	struct catalog_hash hash;
	uint64_t number;

	catalog_hash_of(text, strlen(text), &hash);
	memcpy(&number, hash.bytes, sizeof number);
	return (number | 2) & ~(uint64_t)1;
}

/* The slot of a hash, or the free one where it belongs. */
static uint64_t *slot_of(uint64_t *slots, size_t room, uint64_t hash)
{
	size_t i = (size_t)(hash >> 2) & (room - 1);

	while (slots[i] != 0 && (slots[i] & ~(uint64_t)1) != hash)
		i = (i + 1) & (room - 1);
	return &slots[i];
}

static int make_room(struct catalog_reader_duplicates *twice)
{
	size_t room = twice->room == 0 ? ROOM_MIN : twice->room * 2;
	uint64_t *slots;

	if (twice->count < twice->room / 4 * 3)
		return 0;
	slots = calloc(room, sizeof *slots);
	if (slots == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < twice->room; i++)
		if (twice->slots[i] != 0)
			*slot_of(slots, room, twice->slots[i] & ~(uint64_t)1) = twice->slots[i];
	free(twice->slots);
	twice->slots = slots;
	twice->room = room;
	return 0;
}

int catalog_reader_duplicates_add(struct catalog_reader_duplicates *twice, const char *text)
{
	uint64_t hash = hash_of(text), *slot;
	int r = make_room(twice);

	if (r != 0)
		return r;
	slot = slot_of(twice->slots, twice->room, hash);
	twice->count += *slot == 0;
	*slot = *slot == 0 ? hash : hash | 1;
	return 0;
}

bool catalog_reader_duplicates_has(const struct catalog_reader_duplicates *twice, const char *text)
{
	return twice->room > 0 && (*slot_of(twice->slots, twice->room, hash_of(text)) & 1) != 0;
}

bool catalog_reader_duplicates_has_any(const struct catalog_reader_duplicates *twice,
				       const char *text)
{
	return twice->room > 0 && *slot_of(twice->slots, twice->room, hash_of(text)) != 0;
}

void catalog_reader_duplicates_close(struct catalog_reader_duplicates *twice)
{
	free(twice->slots);
	*twice = (struct catalog_reader_duplicates){0};
}
