/* Sectors are chained by a table, in which each names the next; streams below a limit lie in
 * sectors of 64 bytes within a stream of their own.  No chain is followed for longer than there are
 * sectors.
 */
#include "catalog/reader/workbook/compound.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/reader/core/source.h"

#define HEADER_BYTES  512
#define HEADER_TABLES 109 /* sectors of the table that the header names itself */
#define ENTRY_BYTES   128
#define SMALL_SHIFT   6
#define SECTOR_BYTES  4096        /* at most */
#define SECTORS_MAX   (1u << 23)  /* of a file of 4 GiB */
#define LAST_SECTOR   0xfffffffau /* higher numbers say "end" and "free" */

struct table {
	uint32_t *next;
	uint32_t count;
};

struct compound {
	FILE *file;
	uint8_t header[HEADER_BYTES];
	unsigned shift;
	struct table sectors, small;
	uint32_t *mini; /* the sectors of the stream with the small ones, in their order */
	uint32_t mini_count;
};

static uint32_t number_at(const uint8_t *bytes)
{
	return bytes[0] | (uint32_t)bytes[1] << 8 | (uint32_t)bytes[2] << 16 |
	       (uint32_t)bytes[3] << 24;
}

static int read_at(const struct compound *compound, uint64_t offset, void *bytes, size_t len)
{
	if (fseeko(compound->file, (off_t)offset, SEEK_SET) != 0)
		return -EBADMSG; /* behind the end */
	/* The last sector may be cut short. */
	memset(bytes, 0, len);
	return fread(bytes, 1, len, compound->file) > 0 ? 0 : -EBADMSG;
}

static int read_sector(const struct compound *compound, uint32_t sector, uint8_t *bytes)
{
	return read_at(compound, ((uint64_t)sector + 1) << compound->shift, bytes,
		       (size_t)1 << compound->shift);
}

/* Add the numbers that a sector of a table holds. */
static int add_numbers(const struct compound *compound, uint32_t sector, uint32_t count,
		       struct table *table, uint32_t room)
{
	uint8_t bytes[SECTOR_BYTES];
	int r = read_sector(compound, sector, bytes);

	for (uint32_t i = 0; r == 0 && i < count && table->count < room; i++)
		table->next[table->count++] = number_at(bytes + (size_t)4 * i);
	return r;
}

/* Read the table of sectors, whose own sectors the header names, and a chain of others. */
static int read_table(struct compound *compound, uint64_t file_bytes)
{
	const uint8_t *header = compound->header;
	uint32_t numbers = (1u << compound->shift) / 4, more = number_at(header + 68);
	uint64_t sectors = (file_bytes >> compound->shift) + numbers;
	uint32_t room = sectors > SECTORS_MAX ? SECTORS_MAX : (uint32_t)sectors;
	uint8_t bytes[SECTOR_BYTES];
	int r = 0;

	compound->sectors.next = calloc(room, sizeof *compound->sectors.next);
	if (compound->sectors.next == NULL)
		return -ENOMEM;
	for (size_t i = 0; r == 0 && i < HEADER_TABLES; i++)
		if (number_at(header + 76 + 4 * i) < LAST_SECTOR)
			r = add_numbers(compound, number_at(header + 76 + 4 * i), numbers,
					&compound->sectors, room);
	for (uint32_t i = 0; r == 0 && more < LAST_SECTOR && i < room / numbers; i++) {
		r = read_sector(compound, more, bytes);
		for (uint32_t k = 0; r == 0 && k + 1 < numbers; k++)
			if (number_at(bytes + (size_t)4 * k) < LAST_SECTOR)
				r = add_numbers(compound, number_at(bytes + (size_t)4 * k), numbers,
						&compound->sectors, room);
		more = number_at(bytes + (size_t)4 * (numbers - 1));
	}
	return r;
}

static uint32_t next_of(const struct table *table, uint32_t sector)
{
	return sector < table->count ? table->next[sector] : LAST_SECTOR;
}

/* Read the table of small sectors, and where the stream is in which they lie. */
static int read_small(struct compound *compound, uint32_t first)
{
	uint32_t sector = number_at(compound->header + 60), room = compound->sectors.count;
	uint32_t numbers = (1u << compound->shift) / 4;
	int r = 0;

	compound->small.next = calloc((size_t)room + 1, sizeof *compound->small.next);
	compound->mini = calloc((size_t)room + 1, sizeof *compound->mini);
	if (compound->small.next == NULL || compound->mini == NULL)
		return -ENOMEM;
	for (uint32_t i = 0; r == 0 && sector < LAST_SECTOR && i < room; i++) {
		r = add_numbers(compound, sector, numbers, &compound->small, room);
		sector = next_of(&compound->sectors, sector);
	}
	for (; first < LAST_SECTOR && compound->mini_count < room;
	     first = next_of(&compound->sectors, first))
		compound->mini[compound->mini_count++] = first;
	return r;
}

/* --- streams ----------------------------------------------------------------------------- */

struct entry {
	uint32_t sector, bytes; /* where it begins; how long it is */
};

static bool is_named(const uint8_t *entry, const char *name)
{
	size_t len = strlen(name);

	for (size_t i = 0; i <= len; i++) /* UTF-16, with a NUL; case is ignored */
		if (i >= 32 || toupper(entry[2 * i]) != toupper((uint8_t)name[i]) ||
		    entry[2 * i + 1] != 0)
			return false;
	return true;
}

/* Find a stream, and the root, which is the first. */
static int find(const struct compound *compound, const char *name, struct entry *ret_root,
		struct entry *ret_entry)
{
	uint32_t sector = number_at(compound->header + 48);
	uint8_t bytes[SECTOR_BYTES];
	size_t sector_bytes = (size_t)1 << compound->shift;

	for (uint32_t i = 0; sector < LAST_SECTOR && i < compound->sectors.count; i++) {
		int r = read_sector(compound, sector, bytes);

		if (r != 0)
			return r;
		if (i == 0)
			*ret_root = (struct entry){number_at(bytes + 116), number_at(bytes + 120)};
		for (size_t at = 0; at + ENTRY_BYTES <= sector_bytes; at += ENTRY_BYTES)
			if (is_named(bytes + at, name)) {
				*ret_entry = (struct entry){number_at(bytes + at + 116),
							    number_at(bytes + at + 120)};
				return 0;
			}
		sector = next_of(&compound->sectors, sector);
	}
	return -ENOENT;
}

/* Read the piece of a stream that is in a sector. */
static int read_piece(const struct compound *compound, bool is_small, uint32_t sector,
		      uint8_t *bytes)
{
	uint64_t at = (uint64_t)sector << SMALL_SHIFT;
	uint64_t whole = at >> compound->shift, rest = at & ((1u << compound->shift) - 1);

	if (!is_small)
		return read_sector(compound, sector, bytes);
	if (whole >= compound->mini_count)
		return -EBADMSG;
	return read_at(compound, (((uint64_t)compound->mini[whole] + 1) << compound->shift) + rest,
		       bytes, (size_t)1 << SMALL_SHIFT);
}

static int copy(const struct compound *compound, const struct entry *entry, bool is_small, FILE *to)
{
	const struct table *table = is_small ? &compound->small : &compound->sectors;
	size_t piece = (size_t)1 << (is_small ? SMALL_SHIFT : compound->shift);
	uint32_t sector = entry->sector, left = entry->bytes;
	uint8_t bytes[SECTOR_BYTES];

	for (uint32_t i = 0; left > 0; i++) {
		size_t len = left < piece ? left : piece;
		int r = sector < LAST_SECTOR && i <= table->count
				? read_piece(compound, is_small, sector, bytes)
				: -EBADMSG;

		if (r != 0)
			return r;
		if (fwrite(bytes, 1, len, to) != len)
			return -errno;
		left -= (uint32_t)len;
		sector = next_of(table, sector);
	}
	return fflush(to) == 0 ? 0 : -errno;
}

int catalog_reader_compound_copy(FILE *file, uint64_t file_bytes, const char *name,
				 const char *temporary_dir, FILE **ret_stream)
{
	struct compound compound = {.file = file};
	struct entry root = {LAST_SECTOR, 0}, entry = {LAST_SECTOR, 0};
	FILE *stream = NULL;
	bool is_small;
	int r = read_at(&compound, 0, compound.header, HEADER_BYTES);

	compound.shift = compound.header[30];
	if (r == 0 && compound.shift != 9 && compound.shift != 12)
		r = -EBADMSG;
	if (r == 0)
		r = read_table(&compound, file_bytes);
	if (r == 0)
		r = find(&compound, name, &root, &entry);
	is_small = entry.bytes < number_at(compound.header + 56);
	if (r == 0 && is_small)
		r = read_small(&compound, root.sector);
	if (r == 0)
		r = catalog_reader_temporary_open(temporary_dir, &stream);
	if (r == 0)
		r = copy(&compound, &entry, is_small, stream);
	free(compound.sectors.next);
	free(compound.small.next);
	free(compound.mini);
	if (r == 0) {
		rewind(stream);
		*ret_stream = stream;
		return 0;
	}
	if (stream != NULL)
		(void)fclose(stream); /* it goes away */
	return r;
}
