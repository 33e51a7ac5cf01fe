/* catalog/search/index/columns_encode.c - how the bytes are laid out stands in
 * catalog/search/index/columns. */
#include "catalog/search/index/columns_encode.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#include "catalog/search/index/keys.h"
#include "catalog/search/lists/little_endian.h"

#define HEADER  CATALOG_INDEX_COLUMNS_ENCODE_HEADER
#define ROW_IDS CATALOG_INDEX_COLUMNS_ROW_IDS

static void put_id(uint8_t *to, uint8_t width, uint32_t id)
{
	for (uint8_t i = 0; i < width; i++)
		to[i] = (uint8_t)(id >> 8 * i);
}

/* How many bytes an id takes, and for how many each slot has room; 0: for any number. */
static void measure(const struct catalog_index_values *values, uint32_t count, uint8_t *ret_width,
		    uint8_t *ret_each)
{
	uint32_t largest = 0, starts = (count + 63) / 64;
	uint8_t width, each = 0;

	for (size_t i = 0; i < values->id_count; i++)
		largest = values->ids[i] > largest ? values->ids[i] : largest;
	for (uint32_t i = 0; i < count; i++)
		each = values->counts[i] > each ? values->counts[i] : each;
	width = largest + 1 <= UINT8_MAX    ? 1
		: largest + 1 <= UINT16_MAX ? 2
		: largest + 1 < 1u << 24    ? 3
					    : 4;
	if ((size_t)each * count * width > 4 * (size_t)starts + count + values->id_count * width &&
	    each > 1)
		each = 0;
	*ret_width = width;
	*ret_each = each;
}

size_t catalog_index_columns_encode_values(const struct catalog_index_values *values,
					   uint32_t count, uint8_t *to)
{
	uint32_t starts = (count + 63) / 64;
	uint8_t width, each;
	size_t next = 0, at = HEADER;

	if (values->id_count == 0)
		return 0;
	measure(values, count, &width, &each);
	to[0] = width;
	to[1] = each;
	if (each > 0) {
		for (uint32_t i = 0; i < count; i++)
			for (uint8_t k = 0; k < each; k++, at += width)
				put_id(to + at, width,
				       k < values->counts[i] ? values->ids[next++] + 1 : 0);
		return at;
	}
	for (uint32_t i = 0; i < count; i++) {
		if (i % 64 == 0)
			catalog_index_little_endian_put_u32(to + at + 4 * (i / 64), (uint32_t)next);
		next += values->counts[i];
	}
	assert(next == values->id_count);
	at += 4 * (size_t)starts;
	memcpy(to + at, values->counts, count);
	at += count;
	for (size_t i = 0; i < values->id_count; i++, at += width)
		put_id(to + at, width, values->ids[i]);
	return at;
}

size_t catalog_index_columns_encode_rows(const struct catalog_index_window *window, uint8_t *to)
{
	uint8_t stride = 0, *header = to + 2, *rows = header + 2 * CATALOG_INDEX_FACET_COUNTED;

	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++) {
		const struct catalog_index_values *values = &window->values[f];
		uint8_t width, each;

		measure(values, window->count, &width, &each);
		header[2 * f] = stride;
		header[2 * f + 1] = values->id_count == 0 ? 0
				    : width == 1 && each > 0 && each <= ROW_IDS
					    ? each
					    : CATALOG_INDEX_COLUMNS_APART;
		if (header[2 * f + 1] <= ROW_IDS)
			stride = (uint8_t)(stride + header[2 * f + 1]);
	}
	to[0] = stride;
	to[1] = CATALOG_INDEX_FACET_COUNTED;
	memset(rows, 0, (size_t)stride * window->count);
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++) {
		const struct catalog_index_values *values = &window->values[f];
		const uint32_t *ids = values->ids;

		for (uint32_t i = 0; header[2 * f + 1] <= ROW_IDS && i < window->count; i++)
			for (uint8_t k = 0; k < values->counts[i]; k++)
				rows[(size_t)stride * i + header[2 * f] + k] =
					(uint8_t)(*ids++ + 1);
	}
	return (size_t)(rows - to) + (size_t)stride * window->count;
}

/* Documents of a batch have numbers one after the other, and keep them. */
static size_t encode_docs(const struct catalog_index_window *window, uint8_t *to)
{
	bool neighbours = true;

	for (uint32_t i = 1; i < window->count && neighbours; i++)
		neighbours = window->docs[i] == window->docs[0] + i;
	for (uint32_t i = 0; i < (neighbours ? 1 : window->count); i++)
		catalog_index_little_endian_put_u32(to + 4 * (size_t)i, window->docs[i]);
	return 4 * (size_t)(neighbours ? 1 : window->count);
}

static void put_entry(uint8_t *to, const struct catalog_index_window *window, uint32_t slot)
{
	catalog_index_little_endian_put_u32(to, window->logs[slot]);
	catalog_index_little_endian_put_u32(to + 4, (uint32_t)window->indexes[slot]);
	catalog_index_little_endian_put_u32(to + 8, (uint32_t)(window->indexes[slot] >> 32));
}

/* Most windows have entries of one log, not far from one another. */
static size_t encode_entries(const struct catalog_index_window *window, uint8_t *to)
{
	uint64_t least = window->indexes[0], most = least;
	uint32_t first = 0;
	uint8_t width;
	bool one = window->count > 1;

	for (uint32_t i = 0; i < window->count; i++) {
		one = one && window->logs[i] == window->logs[0];
		most = window->indexes[i] > most ? window->indexes[i] : most;
		if (window->indexes[i] < least) {
			least = window->indexes[i];
			first = i;
		}
	}
	if (!one || most - least > UINT32_MAX) {
		for (uint32_t i = 0; i < window->count; i++)
			put_entry(to + 12 * (size_t)i, window, i);
		return 12 * (size_t)window->count;
	}
	put_entry(to, window, first);
	width = most - least > UINT16_MAX ? 4 : 2;
	for (uint32_t i = 0; i < window->count; i++)
		put_id(to + 12 + (size_t)width * i, width, (uint32_t)(window->indexes[i] - least));
	return 12 + (size_t)width * window->count;
}

/* The place of a set among others, which most likely is that of the one before; count if it is not
 * there. */
static uint32_t set_of(const uint32_t *sets, uint32_t count, uint32_t before, uint32_t set)
{
	if (before < count && sets[before] == set)
		return before;
	for (before = 0; before < count && sets[before] != set;)
		before++;
	return before;
}

/* There are a few sets; those beyond 255 are not known. */
static size_t encode_languages(const struct catalog_index_window *window, uint8_t *to)
{
	uint32_t sets[UINT8_MAX], count = 0, at = 0;
	uint8_t *slots;

	for (uint32_t i = 0; i < window->count; i++) {
		at = set_of(sets, count, at, window->numbers[i].languages);
		if (at == count && count < UINT8_MAX && window->numbers[i].languages != 0)
			sets[count++] = window->numbers[i].languages;
	}
	if (count == 0)
		return 0;
	to[0] = (uint8_t)count;
	for (uint32_t k = 0; k < count; k++)
		catalog_index_little_endian_put_u32(to + 1 + 4 * (size_t)k, sets[k]);
	slots = to + 1 + 4 * (size_t)count;
	for (uint32_t i = 0; i < window->count; i++) {
		at = set_of(sets, count, at, window->numbers[i].languages);
		slots[i] = (uint8_t)(at == count ? 0 : at + 1);
	}
	return (size_t)(slots - to) + window->count;
}

static uint32_t group_number(const struct catalog_index_numbers *numbers, uint8_t kind)
{
	if (kind == CATALOG_INDEX_COLUMNS_YEARS)
		return numbers->years;
	return kind == CATALOG_INDEX_COLUMNS_GROUP && numbers->years != 0 ? numbers->series
									  : numbers->title;
}

size_t catalog_index_columns_encode_numbers(const struct catalog_index_window *window, uint8_t kind,
					    uint8_t *to)
{
	bool any = false;
	uint8_t *start = to;

	for (uint32_t i = 0; i < window->count; i++) {
		const struct catalog_index_numbers *numbers = &window->numbers[i];

		switch ((enum catalog_index_column_kind)kind) {
		case CATALOG_INDEX_COLUMNS_DOC: return encode_docs(window, to);
		case CATALOG_INDEX_COLUMNS_ENTRY: return encode_entries(window, to);
		case CATALOG_INDEX_COLUMNS_LANGUAGES: return encode_languages(window, to);
		case CATALOG_INDEX_COLUMNS_KEYS: return catalog_index_keys_encode(window, to);
		case CATALOG_INDEX_COLUMNS_TRIGRAMS:
			any = true;
			to = mempcpy(to, numbers->trigrams, sizeof numbers->trigrams);
			break;
		case CATALOG_INDEX_COLUMNS_TITLE:
		case CATALOG_INDEX_COLUMNS_GROUP:
		case CATALOG_INDEX_COLUMNS_YEARS:
			any = any || group_number(numbers, kind) != 0;
			catalog_index_little_endian_put_u32(to, group_number(numbers, kind));
			to += 4;
			break;
		case CATALOG_INDEX_COLUMNS_MODIFIED:
			any = true;
			catalog_index_little_endian_put_u32(to, numbers->modified);
			to += 4;
			break;
		case CATALOG_INDEX_COLUMNS_ISSUED:
			any = any || numbers->issued != CATALOG_INDEX_FACET_NO_DAY;
			catalog_index_little_endian_put_u32(to, (uint32_t)numbers->issued);
			to += 4;
			break;
		case CATALOG_INDEX_COLUMNS_TIME:
			any = any || numbers->start != CATALOG_INDEX_FACET_NO_DAY;
			catalog_index_little_endian_put_u32(to, (uint32_t)numbers->start);
			catalog_index_little_endian_put_u32(to + 4, (uint32_t)numbers->end);
			to += 8;
			break;
		case CATALOG_INDEX_COLUMNS_BBOX:
			any = any || !isnan(numbers->bbox[0]);
			for (size_t k = 0; k < 4; k++, to += 4) {
				uint32_t bits;

				memcpy(&bits, &numbers->bbox[k], sizeof bits);
				catalog_index_little_endian_put_u32(to, bits);
			}
			break;
		case CATALOG_INDEX_COLUMNS_ROWS:
		case CATALOG_INDEX_COLUMNS_FACET: break;
		}
	}
	return any ? (size_t)(to - start) : 0;
}
