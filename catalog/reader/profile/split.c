#include "catalog/reader/profile/split.h"

#include "catalog/base/scan.h"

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
		catalog_reader_tally_end_row(&split->tally);
	split->state = CATALOG_READER_SPLIT_START;
	return at + len + 1;
}

/* Take quoted text, and the quotation mark after it. */
static const uint8_t *take_quoted(struct catalog_reader_split *split, const uint8_t *at,
				  const uint8_t *end)
{
	const uint8_t *quote = memchr(at, '"', (size_t)(end - at));

	keep(split, at, (size_t)((quote != NULL ? quote : end) - at));
	if (quote == NULL)
		return end;
	split->state = CATALOG_READER_SPLIT_AFTER_QUOTE;
	return quote + 1;
}

void catalog_reader_split_feed(struct catalog_reader_split *split, struct catalog_span text)
{
	const struct catalog_scan stops = {.stops = {split->delimiter, '\n', '\r', '\r'}};
	const uint8_t *at = text.bytes, *end = text.len > 0 ? at + text.len : at;

	while (at != end) {
		if (split->state == CATALOG_READER_SPLIT_QUOTED) {
			at = take_quoted(split, at, end);
		} else if (*at != '"' || split->state == CATALOG_READER_SPLIT_PLAIN) {
			at = take_plain(split, &stops, at, end);
		} else {
			if (split->state == CATALOG_READER_SPLIT_AFTER_QUOTE)
				keep(split, at, 1);
			split->state = CATALOG_READER_SPLIT_QUOTED;
			at++;
		}
	}
}

bool catalog_reader_split_end(struct catalog_reader_split *split)
{
	if (split->state == CATALOG_READER_SPLIT_QUOTED)
		return false;
	catalog_reader_split_feed(split, (struct catalog_span){(const uint8_t *)"\n", 1});
	return true;
}
