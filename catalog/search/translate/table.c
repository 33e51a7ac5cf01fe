/* catalog/search/translate/table.c - a header, blocks of rows, where each block begins, the
 * dictionaries.
 *
 *   header   magic and a NUL, u64 rows, u64 end of the rows, u64 end of the blocks' list,
 *            u32 dictionaries, u32 origin
 *   row      bytes that it shares with the row before, bytes of its own (each a number of 7 bits a
 *            byte), the latter, dictionary, rank with CATALOG_WORDS_TABLE_REVERSE
 *
 * All numbers are little-endian.  A block's first row shares nothing. */
#include "catalog/search/translate/table.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/span.h"
#include "catalog/search/index/origin.h"

#define TEXTS 5   /* of a row */
#define AHEAD 512 /* bytes that are prefetched while rows are skipped */

static uint64_t number_at(const uint8_t *bytes, size_t len)
{
	uint64_t number = 0;

	for (size_t i = len; i > 0; i--)
		number = number << 8 | bytes[i - 1];
	return number;
}

static size_t block_at(const struct catalog_words_table *table, size_t nth)
{
	return (size_t)number_at(table->blocks + nth * 4, 4);
}

/* Whether blocks begin one after the other, where rows are. */
static bool are_ascending(const struct catalog_words_table *table)
{
	size_t before = 0;

	for (size_t i = 0; i < table->block_count; i++) {
		size_t at = block_at(table, i);

		if (i == 0 ? at != CATALOG_WORDS_TABLE_HEADER_BYTES : at <= before)
			return false;
		before = at;
	}
	return before < table->rows_end;
}

int catalog_words_table_read(struct catalog_span bytes, struct catalog_words_table *ret_table,
			     const char **ret_why)
{
	struct catalog_words_table table = {.mapped = bytes};
	const uint8_t *header = bytes.bytes;
	uint64_t list_end;

	*ret_why = "not a fedcat word table";
	if (bytes.len < CATALOG_WORDS_TABLE_HEADER_BYTES ||
	    memcmp(header, CATALOG_WORDS_TABLE_MAGIC, sizeof CATALOG_WORDS_TABLE_MAGIC) != 0)
		return -EBADMSG;
	table.row_count = number_at(header + 16, 8);
	table.rows_end = (size_t)number_at(header + 24, 8);
	list_end = number_at(header + 32, 8);
	table.source_count = (size_t)number_at(header + 40, 4);
	table.origin = (uint32_t)number_at(header + 44, 4);
	*ret_why = "the file is truncated or damaged";
	if (list_end > bytes.len || table.rows_end > list_end ||
	    table.rows_end < CATALOG_WORDS_TABLE_HEADER_BYTES ||
	    (list_end - table.rows_end) % 4 != 0 ||
	    table.source_count > CATALOG_WORDS_TABLE_SOURCES_MAX)
		return -EBADMSG;
	table.blocks = bytes.bytes + table.rows_end;
	table.block_count = (size_t)(list_end - table.rows_end) / 4;
	table.sources = (struct catalog_span){bytes.bytes + list_end, bytes.len - list_end};
	if (table.block_count > 0 ? !are_ascending(&table)
				  : table.rows_end != CATALOG_WORDS_TABLE_HEADER_BYTES)
		return -EBADMSG;
	for (size_t i = 0, at = 0; i < table.source_count; i++) {
		const uint8_t *end = memchr(table.sources.bytes + at, '\n', table.sources.len - at);

		if (end == NULL)
			return -EBADMSG;
		at = (size_t)(end - table.sources.bytes) + 1;
	}
	*ret_table = table;
	return 0;
}

int catalog_words_table_open(const char *path, struct catalog_words_table *ret_table,
			     const char **ret_why)
{
	struct stat info;
	void *mapped;
	int r = 0, fd = open(path, O_RDONLY | O_CLOEXEC);

	*ret_why = "cannot read the file";
	if (fd < 0)
		return -errno;
	if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size == 0) {
		(void)close(fd); /* only read */
		return -EBADMSG;
	}
	mapped = mmap(NULL, (size_t)info.st_size, PROT_READ, MAP_SHARED, fd, 0);
	if (mapped == MAP_FAILED)
		r = -errno;
	(void)close(fd); /* the mapping stays */
	if (r != 0)
		return r;
	r = catalog_words_table_read((struct catalog_span){mapped, (size_t)info.st_size}, ret_table,
				     ret_why);
	if (r != 0)
		(void)munmap(mapped, (size_t)info.st_size); /* as it was mapped */
	return r;
}

void catalog_words_table_close(struct catalog_words_table *table)
{
	if (table->mapped.bytes != NULL)
		(void)munmap((void *)(uintptr_t)table->mapped.bytes, table->mapped.len);
	*table = (struct catalog_words_table){0};
}

uint32_t catalog_words_table_origin(void)
{
	char origin[CATALOG_INDEX_ORIGIN_BYTES];
	uint32_t hash = 2166136261u; /* FNV-1a */

	catalog_index_origin_own(origin);
	for (const char *at = origin; *at != '\0'; at++)
		hash = (hash ^ (uint8_t)*at) * 16777619u;
	return hash;
}

/* Copy a field of a line, up to a tab or the end. */
static const char *take_field(const char *at, const char *end, char *ret_field, size_t room)
{
	const char *tab = memchr(at, '\t', (size_t)(end - at));
	size_t len = (size_t)((tab != NULL ? tab : end) - at);

	len = len < room ? len : room - 1; /* cut: for people */
	memcpy(ret_field, at, len);
	ret_field[len] = '\0';
	return tab != NULL ? tab + 1 : end;
}

bool catalog_words_table_source(const struct catalog_words_table *table, size_t nth,
				struct catalog_words_source *ret_source)
{
	const char *at = (const char *)table->sources.bytes;
	const char *stop = at + table->sources.len, *end;
	char rows[24];

	if (nth >= table->source_count)
		return false;
	for (end = memchr(at, '\n', (size_t)(stop - at)); nth > 0; nth--) {
		at = end + 1;
		end = memchr(at, '\n', (size_t)(stop - at)); /* it was there when it was read */
	}
	at = take_field(at, end, ret_source->name, sizeof ret_source->name);
	at = take_field(at, end, ret_source->licence, sizeof ret_source->licence);
	at = take_field(at, end, ret_source->pairs, sizeof ret_source->pairs);
	at = take_field(at, end, rows, sizeof rows);
	ret_source->rows = strtoull(rows, NULL, 10);
	(void)take_field(at, end, rows, sizeof rows); /* empty in older tables */
	ret_source->generation = strtoull(rows, NULL, 10);
	return true;
}

/* --- rows --------------------------------------------------------------------------------- */

size_t catalog_words_table_texts(const struct catalog_words_row *row,
				 char ret_texts[CATALOG_WORDS_TABLE_ROW_BYTES])
{
	const char *const texts[TEXTS] = {row->from, row->stems, row->form, row->to, row->text};
	size_t len = 0;

	for (size_t i = 0; i < TEXTS; i++) {
		size_t own = strlen(texts[i]) + 1;

		if (own > CATALOG_WORDS_TABLE_ROW_BYTES - len)
			return 0;
		memcpy(ret_texts + len, texts[i], own);
		len += own;
	}
	return len;
}

/* A number of up to two bytes at *at, before end. */
static bool take_number(const uint8_t *bytes, size_t end, size_t *at, size_t *ret_number)
{
	if (*at >= end)
		return false;
	*ret_number = bytes[*at] & 0x7f;
	if ((bytes[(*at)++] & 0x80) == 0)
		return true;
	if (*at >= end)
		return false;
	*ret_number |= (size_t)bytes[(*at)++] << 7;
	return true;
}

static struct catalog_span texts_of(const struct catalog_words_reader *reader, size_t from)
{
	return (struct catalog_span){(const uint8_t *)reader->texts + from, reader->len - from};
}

/* The texts that a row has of its own, and how many bytes of the one before come first; *at is then
 * after them. */
static bool take_own(const struct catalog_words_table *table, size_t *at, size_t *ret_shared,
		     struct catalog_span *ret_own)
{
	const uint8_t *bytes = table->mapped.bytes;
	size_t own;

	if (!take_number(bytes, table->rows_end, at, ret_shared) ||
	    !take_number(bytes, table->rows_end, at, &own) || own + 2 > table->rows_end - *at)
		return false;
	*ret_own = (struct catalog_span){bytes + *at, own};
	*at += own;
	return true;
}

/* Read the texts of the row at reader->at, which come after those of the row before. */
static int take_texts(struct catalog_words_reader *reader)
{
	size_t at = reader->at, shared;
	struct catalog_span own;

	if (!take_own(reader->table, &at, &shared, &own) || shared > reader->len ||
	    own.len > sizeof reader->texts - shared ||
	    (reader->len > 0 && catalog_span_compare(texts_of(reader, shared), own) > 0))
		return -EBADMSG;
	memcpy(reader->texts + shared, own.bytes, own.len);
	reader->len = shared + own.len;
	reader->at = at;
	return 0;
}

static int next_row(struct catalog_words_reader *reader, struct catalog_words_row *ret_row)
{
	const struct catalog_words_table *table = reader->table;
	const char *texts[TEXTS], *at = reader->texts, *end;
	int r;

	if (!reader->is_read) {
		if (reader->at >= table->rows_end)
			return -ENOENT;
		r = take_texts(reader);
		if (r != 0)
			return r;
	}
	reader->is_read = false;
	end = reader->texts + reader->len;
	for (size_t i = 0; i < TEXTS; i++) {
		const char *zero = memchr(at, '\0', (size_t)(end - at));

		if (zero == NULL || (i + 1 == TEXTS && zero + 1 != end) ||
		    zero - at >= CATALOG_WORDS_TABLE_TEXT_BYTES)
			return -EBADMSG;
		texts[i] = at;
		at = zero + 1;
	}
	ret_row->from = texts[0];
	ret_row->stems = texts[1];
	ret_row->form = texts[2];
	ret_row->to = texts[3];
	ret_row->text = texts[4];
	ret_row->source = table->mapped.bytes[reader->at];
	ret_row->rank = table->mapped.bytes[reader->at + 1] & (CATALOG_WORDS_TABLE_REVERSE - 1);
	ret_row->is_reverse =
		(table->mapped.bytes[reader->at + 1] & CATALOG_WORDS_TABLE_REVERSE) != 0;
	reader->at += 2;
	if (ret_row->rank == 0 || ret_row->source >= table->source_count ||
	    strlen(ret_row->from) >= CATALOG_WORDS_TABLE_TAG_BYTES ||
	    strlen(ret_row->to) >= CATALOG_WORDS_TABLE_TAG_BYTES)
		return -EBADMSG;
	return 0;
}

int catalog_words_table_next(struct catalog_words_reader *reader, struct catalog_words_row *ret_row)
{
	int r;

	do
		r = next_row(reader, ret_row);
	while (r == 0 && ret_row->source + 1u == reader->table->skipped);
	return r;
}

/* The last block whose first row is before some texts, or the first. */
static int seek_block(const struct catalog_words_table *table, struct catalog_span texts,
		      size_t *ret_block)
{
	size_t low = 0, high = table->block_count;

	while (high - low > 1) {
		size_t middle = low + (high - low) / 2, at = block_at(table, middle), shared;
		struct catalog_span own;

		/* Each step waits for memory, so both possible next rows are fetched meanwhile. */
		__builtin_prefetch(table->mapped.bytes + block_at(table, low + (middle - low) / 2));
		__builtin_prefetch(table->mapped.bytes +
				   block_at(table, middle + (high - middle) / 2));
		if (!take_own(table, &at, &shared, &own) || shared > 0)
			return -EBADMSG;
		if (catalog_span_compare(own, texts) < 0)
			low = middle;
		else
			high = middle;
	}
	*ret_block = low;
	return 0;
}

/* Go past the rows that are before some texts.  What a row has in common with them, and what it
 * shares with the next, say how the next compares: only where both are equal is anything read. */
static int seek_row(struct catalog_words_reader *reader, struct catalog_span texts)
{
	const struct catalog_words_table *table = reader->table;
	size_t common = 0, len = 0, shared, same;
	struct catalog_span own;

	for (size_t at = reader->at; at < table->rows_end; at += 2) {
		if (table->rows_end - at > AHEAD)
			__builtin_prefetch(table->mapped.bytes + at + AHEAD);
		if (!take_own(table, &at, &shared, &own) || shared > len ||
		    own.len > sizeof reader->texts - shared)
			return -EBADMSG;
		len = shared + own.len;
		if (shared > common)
			continue;
		for (same = 0; shared == common && same < own.len && common + same < texts.len &&
			       own.bytes[same] == texts.bytes[common + same];)
			same++;
		if (shared == common && common + same < texts.len &&
		    (same == own.len || own.bytes[same] < texts.bytes[common + same])) {
			common += same;
			continue;
		}
		memcpy(reader->texts, texts.bytes, shared);
		memcpy(reader->texts + shared, own.bytes, own.len);
		reader->len = len;
		reader->at = at;
		reader->is_read = true;
		return 0;
	}
	reader->at = table->rows_end;
	return 0;
}

int catalog_words_table_seek(const struct catalog_words_table *table, struct catalog_span texts,
			     struct catalog_words_reader *ret_reader)
{
	struct catalog_words_reader *reader = ret_reader;
	size_t block = 0;
	int r = texts.len > 0 ? seek_block(table, texts, &block) : 0;

	if (r != 0)
		return r;
	reader->table = table;
	reader->is_read = false;
	reader->len = 0;
	reader->at = table->block_count > 0 ? block_at(table, block) : table->rows_end;
	return texts.len > 0 ? seek_row(reader, texts) : 0;
}

int catalog_words_table_seek_stems(const struct catalog_words_table *table, const char *language,
				   const char *stems, struct catalog_words_reader *ret_reader)
{
	struct catalog_words_row row = {
		.from = language, .stems = stems, .form = "", .to = "", .text = ""};
	char texts[CATALOG_WORDS_TABLE_ROW_BYTES];
	size_t len = catalog_words_table_texts(&row, texts);

	if (len < 3)
		return -E2BIG;
	len -= 3; /* without the empty texts */
	return catalog_words_table_seek(table, (struct catalog_span){(const uint8_t *)texts, len},
					ret_reader);
}
