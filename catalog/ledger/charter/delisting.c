#include "catalog/ledger/charter/delisting.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

struct row {
	uint32_t member;
	uint32_t id_at; /* in the set's ids, which are smaller than a charter */
	uint64_t amendment;
	const char *reason;
};

static struct row *rows_of(const struct catalog_delisting_set *set)
{
	return (struct row *)(void *)set->rows.bytes;
}

const char *catalog_delisting_reason(const char *word)
{
	static const char *const reasons[] = {"personal-data", "legal", "copyright", "other"};

	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
		if (strcmp(reasons[i], word) == 0)
			return reasons[i];
	return NULL;
}

struct catalog_delisting catalog_delisting_at(const struct catalog_delisting_set *set, size_t i)
{
	const struct row *row;

	assert(i < set->count);
	row = &rows_of(set)[i];
	return (struct catalog_delisting){row->member, (const char *)set->ids.bytes + row->id_at,
					  row->reason, row->amendment};
}

/* Returns whether the delisting is in the set.  *ret_at is where it is or belongs. */
static bool locate(const struct catalog_delisting_set *set, uint32_t member, const char *id,
		   size_t *ret_at)
{
	size_t low = 0, high = set->count;

	while (low < high) {
		size_t middle = low + (high - low) / 2;
		struct catalog_delisting other = catalog_delisting_at(set, middle);
		int order = member == other.member ? strcmp(id, other.id)
						   : (member < other.member ? -1 : 1);

		if (order == 0) {
			*ret_at = middle;
			return true;
		}
		if (order < 0)
			high = middle;
		else
			low = middle + 1;
	}
	*ret_at = low;
	return false;
}

bool catalog_delisting_find(const struct catalog_delisting_set *set, uint32_t member,
			    const char *id, struct catalog_delisting *ret_delisting)
{
	size_t at;

	if (!locate(set, member, id, &at))
		return false;
	if (ret_delisting != NULL)
		*ret_delisting = catalog_delisting_at(set, at);
	return true;
}

int catalog_delisting_add(struct catalog_delisting_set *set,
			  const struct catalog_delisting *delisting)
{
	struct row row = {delisting->member, (uint32_t)set->ids.len, delisting->amendment,
			  delisting->reason};
	size_t at;

	if (locate(set, delisting->member, delisting->id, &at)) {
		if (strcmp(rows_of(set)[at].reason, delisting->reason) == 0)
			return -EEXIST;
		row.id_at = rows_of(set)[at].id_at;
		rows_of(set)[at] = row;
		return 0;
	}
	if (set->count == CATALOG_DELISTING_COUNT_MAX)
		return -E2BIG;
	if (catalog_buffer_append(&set->ids, delisting->id, strlen(delisting->id) + 1) != 0 ||
	    catalog_buffer_append(&set->rows, &row, sizeof row) != 0)
		return -ENOMEM;
	memmove(&rows_of(set)[at + 1], &rows_of(set)[at], (set->count - at) * sizeof row);
	rows_of(set)[at] = row;
	set->count++;
	return 0;
}

bool catalog_delisting_remove(struct catalog_delisting_set *set, uint32_t member, const char *id)
{
	size_t at;

	if (!locate(set, member, id, &at))
		return false;
	set->count--;
	set->rows.len -= sizeof(struct row);
	memmove(&rows_of(set)[at], &rows_of(set)[at + 1], (set->count - at) * sizeof(struct row));
	return true;
}

int catalog_delisting_copy(const struct catalog_delisting_set *set,
			   struct catalog_delisting_set *ret_copy)
{
	if (catalog_buffer_append(&ret_copy->rows, set->rows.bytes, set->rows.len) != 0 ||
	    catalog_buffer_append(&ret_copy->ids, set->ids.bytes, set->ids.len) != 0)
		return -ENOMEM;
	ret_copy->count = set->count;
	return 0;
}

void catalog_delisting_close(struct catalog_delisting_set *set)
{
	catalog_buffer_close(&set->rows);
	catalog_buffer_close(&set->ids);
	set->count = 0;
}
