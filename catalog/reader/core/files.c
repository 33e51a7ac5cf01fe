/* Ids given twice are found with a hash table of entries of 16 bytes: the ids themselves, or the
 * places as text, would make its memory depend on what the source writes.  Two ids that share the
 * 64 bits kept of their SHA-256 would be taken for one; among eight million records that happens
 * once in half a million catalogues.  Of the content 32 bits do: it is asked only about records of
 * one id, and if they say "the same" of two that differ, the caller still gets both.
 *
 * The entries are in many tables, by the first bits of the id, which grow by an eighth, one after
 * the other: one table that doubles takes three times as much while it does.
 *
 * Places are counted on from file to file, so that one number tells the file, too.
 */
#include "catalog/reader/core/files.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/compose.h"
#include "catalog/base/hash.h"

#define PART_BITS 6
#define PARTS     (1u << PART_BITS)
#define ROOM_MIN  16 /* of a part */

/* A listing that was accepted; {0} is a free slot. */
struct seen {
	uint64_t id;      /* hash */
	uint32_t content; /* hash */
	uint32_t place;   /* from 1, after all places of the files before */
};
static_assert(sizeof(struct seen) == 16, "the header says 16 bytes a listing");

/* The listings whose ids begin with the same bits. */
struct part {
	struct seen *seen;
	size_t count, room;
};

struct file {
	char *name;           /* NULL: none */
	uint32_t first, last; /* places: after first, up to last */
	bool has_lines;
	uint64_t records, repeats, total;
	char *next; /* the link to the next page; NULL: it names none */
	bool is_exempt;
	int format;
};

struct catalog_reader_files {
	struct part parts[PARTS];
	struct file *files;
	size_t file_count;
	struct catalog_value *contracts;
};

int catalog_reader_files_new(struct catalog_reader_files **ret_files)
{
	struct catalog_reader_files *files = calloc(1, sizeof *files);

	if (files == NULL)
		return -ENOMEM;
	*ret_files = files;
	return 0;
}

void catalog_reader_files_free(struct catalog_reader_files *files)
{
	if (files == NULL)
		return;
	for (size_t i = 0; i < files->file_count; i++) {
		free(files->files[i].name);
		free(files->files[i].next);
	}
	for (size_t i = 0; i < PARTS; i++)
		free(files->parts[i].seen);
	catalog_value_free(files->contracts);
	free(files->files);
	free(files);
}

int catalog_reader_files_begin(struct catalog_reader_files *files, const char *name)
{
	struct file *more = realloc(files->files, (files->file_count + 1) * sizeof *more);
	struct file *file;

	if (more == NULL)
		return -ENOMEM;
	files->files = more;
	file = &more[files->file_count];
	*file = (struct file){.name = name != NULL ? strdup(name) : NULL};
	if (name != NULL && file->name == NULL)
		return -ENOMEM;
	if (files->file_count > 0)
		file->first = file->last = file[-1].last;
	files->file_count++;
	return 0;
}

static struct file *current(struct catalog_reader_files *files)
{
	assert(files->file_count > 0);
	return &files->files[files->file_count - 1];
}

/* --- ids -------------------------------------------------------------------------------------- */

static uint64_t id_of(const char *id)
{
	struct catalog_hash hash;
	uint64_t number;
	char *composed;

	if (catalog_compose_text(id, &composed) == 0 && composed != NULL)
		id = composed;
	catalog_hash_of(id, strlen(id), &hash);
	free(composed);
	memcpy(&number, hash.bytes, sizeof number);
	return number;
}

static size_t part_of(uint64_t id)
{
	return (size_t)(id >> (64 - PART_BITS));
}

/* The slot of id, or the free one where it belongs. */
static struct seen *slot_of(const struct part *part, uint64_t id)
{
	size_t i = (size_t)((id & UINT32_MAX) * part->room >> 32);

	while (part->seen[i].place != 0 && part->seen[i].id != id)
		i = i + 1 < part->room ? i + 1 : 0;
	return &part->seen[i];
}

/* Make room for one more, at most seven eighths full. */
static int make_room(struct part *part)
{
	struct part larger = {.count = part->count,
			      .room = part->room == 0 ? ROOM_MIN : part->room + part->room / 8};

	if (part->count < part->room - part->room / 8)
		return 0;
	larger.seen = calloc(larger.room, sizeof *larger.seen);
	if (larger.seen == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < part->room; i++)
		if (part->seen[i].place != 0)
			*slot_of(&larger, part->seen[i].id) = part->seen[i];
	free(part->seen);
	*part = larger;
	return 0;
}

static void find_place(const struct catalog_reader_files *files, uint32_t place,
		       struct catalog_reader_files_place *ret_place)
{
	size_t i = files->file_count - 1;

	while (i > 0 && files->files[i].first >= place)
		i--;
	*ret_place = (struct catalog_reader_files_place){
		.file = i + 1 < files->file_count ? files->files[i].name : NULL,
		.is_line = files->files[i].has_lines,
		.number = place - files->files[i].first};
}

int catalog_reader_files_take(struct catalog_reader_files *files, const char *id,
			      struct catalog_span listing,
			      const struct catalog_reader_files_place *place,
			      struct catalog_reader_files_place *ret_first)
{
	uint32_t content = (uint32_t)catalog_hash_quick(listing.bytes, listing.len), number;
	uint64_t hash = id_of(id);
	struct part *part = &files->parts[part_of(hash)];
	struct file *file = current(files);
	struct seen *slot;
	int r = make_room(part);

	assert(place->number > 0);
	if (r != 0)
		return r;
	number = file->first + place->number;
	if (number < place->number) /* more than four thousand million lines in all */
		number = UINT32_MAX;
	file->has_lines = place->is_line;
	if (number > file->last)
		file->last = number;
	slot = slot_of(part, hash);
	if (slot->place == 0) {
		*slot = (struct seen){hash, content, number};
		part->count++;
		return 0;
	}
	file->repeats++;
	if (slot->content == content)
		return 1;
	find_place(files, slot->place, ret_first);
	return -EEXIST;
}

bool catalog_reader_files_has(const struct catalog_reader_files *files, const char *id)
{
	uint64_t hash = id_of(id);
	const struct part *part = &files->parts[part_of(hash)];

	return part->room > 0 && slot_of(part, hash)->place != 0;
}

struct catalog_value *catalog_reader_files_contracts(struct catalog_reader_files *files)
{
	if (files->contracts == NULL)
		files->contracts = catalog_value_new_map();
	return files->contracts;
}

/* --- pages ------------------------------------------------------------------------------------ */

void catalog_reader_files_count(struct catalog_reader_files *files)
{
	current(files)->records++;
}

void catalog_reader_files_total(struct catalog_reader_files *files, uint64_t total)
{
	if (total > current(files)->total)
		current(files)->total = total;
}

int catalog_reader_files_next(struct catalog_reader_files *files, const char *link)
{
	struct file *file = current(files);

	if (file->next == NULL)
		file->next = strdup(link);
	return file->next == NULL ? -ENOMEM : 0;
}

void catalog_reader_files_paging(struct catalog_reader_files *files, uint64_t *ret_records,
				 uint64_t *ret_total, const char **ret_next)
{
	const struct file *file = current(files);

	*ret_records = file->records;
	*ret_total = file->total;
	*ret_next = file->next != NULL ? file->next : "";
}

void catalog_reader_files_exempt(struct catalog_reader_files *files)
{
	current(files)->is_exempt = true;
}

void catalog_reader_files_format(struct catalog_reader_files *files, int format)
{
	current(files)->format = format;
}

/* Whether some file can be the last page of the list that continues in files of this format.  It
 * must be no longer than the other pages, and not complete according to its own total. */
static bool has_last_page(const struct catalog_reader_files *files, int format)
{
	uint64_t longest = 0, shortest = UINT64_MAX;

	for (size_t i = 0; i < files->file_count; i++) {
		const struct file *file = &files->files[i];

		if (file->is_exempt || (file->format != format && file->records > 0))
			continue;
		if (file->next != NULL && file->records > longest)
			longest = file->records;
		if (file->next == NULL && file->records < shortest &&
		    (file->total == 0 || file->total > file->records))
			shortest = file->records;
	}
	return shortest <= longest;
}

bool catalog_reader_files_are_whole(const struct catalog_reader_files *files, uint64_t *ret_read,
				    uint64_t *ret_total)
{
	uint64_t read = 0, total = 0;
	size_t last = 0, judged = 0;
	int checked = -1;
	bool is_cut = false;

	/* A record that comes twice has moved to the next page meanwhile, and another one to the
	 * page before. */
	for (size_t i = 0; i < files->file_count; i++) {
		const struct file *file = &files->files[i];

		if (file->is_exempt)
			continue;
		judged++;
		last += file->next == NULL;
		if (file->next != NULL && file->total == 0 && file->format != checked) {
			checked = file->format;
			is_cut |= !has_last_page(files, checked);
		}
		if (file->total <= file->records - file->repeats)
			continue; /* whole by itself, or it does not say */
		read += file->records - file->repeats;
		if (file->total > total)
			total = file->total;
	}
	*ret_read = read;
	*ret_total = is_cut ? 0 : total;
	return !is_cut && read >= total && (last > 0 || judged == 0);
}
