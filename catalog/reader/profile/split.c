#include "catalog/reader/profile/split.h"

#include "catalog/base/scan.h"

#define WINDOW_BYTES 64

static void keep(struct catalog_reader_split *split, const uint8_t *bytes, size_t len)
{
	size_t room = sizeof split->kept - split->kept_len;

	len = len < room ? len : room;
	memcpy(split->kept + split->kept_len, bytes, len);
	split->kept_len += len;
}

/* Take unquoted text, and the delimiter or line end after it.  Returns the next position. */
static inline const uint8_t *take_plain(struct catalog_reader_split *split,
					const struct catalog_scan *stops, const uint8_t *at,
					const uint8_t *end)
{
	size_t len = catalog_scan_len(at, (size_t)(end - at), stops);

	if (at + len == end) {
		keep(split, at, len);
		split->state = CATALOG_READER_SPLIT_PLAIN;
		return end;
	}
	if (split->kept_len == 0) {
		catalog_reader_tally_cell(&split->tally, (const char *)at, len);
	} else {
		if (len > 0)
			keep(split, at, len);
		catalog_reader_tally_cell(&split->tally, split->kept, split->kept_len);
		split->kept_len = 0;
	}
	if (at[len] != split->delimiter)
		catalog_reader_tally_end_row(&split->tally, at[len]);
	split->state = CATALOG_READER_SPLIT_START;
	return at + len + 1;
}

/* Take quoted text, and the quotation mark after it. */
static const uint8_t *take_quoted(struct catalog_reader_split *split, const uint8_t *at,
				  const uint8_t *end)
{
	const uint8_t *quote = memchr(at, '"', (size_t)(end - at));

	keep(split, at, (size_t)((quote != NULL ? quote : end) - at));
	for (; split->delimiter == '\t' && at != quote && at != end; at++) {
		split->quoted_tabs += *at == '\t';
		split->has_quoted_line |= *at == '\n';
	}
	split->is_ambiguous |= split->has_quoted_line && split->tally.cells_max > 1 &&
			       split->quoted_tabs + 1 >= split->tally.cells_max;
	if (quote == NULL)
		return end;
	split->state = CATALOG_READER_SPLIT_AFTER_QUOTE;
	return quote + 1;
}

/* A bit for each delimiter, line end and quotation mark in a window, the lowest for the first. */
static uint64_t find_marks(const uint8_t *window, uint8_t delimiter)
{
	uint64_t marks = 0;

	for (size_t i = 0; i < WINDOW_BYTES; i += CATALOG_SCAN_BYTES) {
		catalog_scan_sixteen held = catalog_scan_load(window + i);

		marks |= (uint64_t)catalog_scan_bits(
				 (catalog_scan_sixteen)((held == delimiter) | (held == '\n') |
							(held == '\r') | (held == '"')))
			 << i;
	}
	return marks;
}

/* The fast path: take whole cells, with one search for all cells of a window.  Returns the start of
 * the first cell that is incomplete or has a quotation mark within its text. */
static const uint8_t *take_cells(struct catalog_reader_split *split, const uint8_t *cell,
				 const uint8_t *end)
{
	const uint8_t delimiter = split->delimiter;
	size_t quotes = 0; /* of this cell */

	for (const uint8_t *window = cell; end - window > WINDOW_BYTES; window += WINDOW_BYTES)
		for (uint64_t marks = find_marks(window, delimiter); marks != 0;
		     marks &= marks - 1) {
			const uint8_t *mark = window + __builtin_ctzll(marks);

			if (*mark == '"') {
				if (quotes == 0 ? mark != cell
						: mark[1] != delimiter && mark[1] != '\n' &&
							  mark[1] != '\r')
					return cell;
				quotes++;
			} else if (quotes == 1 && *mark == '\t') {
				return cell;
			} else if (quotes != 1) {
				catalog_reader_tally_cell(&split->tally,
							  (const char *)cell + quotes / 2,
							  (size_t)(mark - cell) - quotes);
				if (*mark != delimiter)
					catalog_reader_tally_end_row(&split->tally, *mark);
				cell = mark + 1;
				quotes = 0;
			}
		}
	return cell;
}

void catalog_reader_split_feed(struct catalog_reader_split *split, struct catalog_span text)
{
	const struct catalog_scan stops = {.stops = {split->delimiter, '\n', '\r', '\r'}};
	const uint8_t *at = text.bytes, *end = text.len > 0 ? at + text.len : at;

	while (at != end) {
		if (split->state == CATALOG_READER_SPLIT_START)
			at = take_cells(split, at, end); /* it leaves at least one byte */
		if (split->state == CATALOG_READER_SPLIT_QUOTED) {
			at = take_quoted(split, at, end);
		} else if (*at != '"' || split->state == CATALOG_READER_SPLIT_PLAIN) {
			at = take_plain(split, &stops, at, end);
		} else {
			if (split->state == CATALOG_READER_SPLIT_AFTER_QUOTE) {
				keep(split, at, 1);
			} else {
				split->quoted_tabs = 0;
				split->has_quoted_line = false;
			}
			split->state = CATALOG_READER_SPLIT_QUOTED;
			at++;
		}
	}
}

bool catalog_reader_split_end(struct catalog_reader_split *split)
{
	if (split->state == CATALOG_READER_SPLIT_QUOTED || split->is_ambiguous)
		return false;
	catalog_reader_split_feed(split, (struct catalog_span){(const uint8_t *)"\n", 1});
	return true;
}
