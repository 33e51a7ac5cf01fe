#include "tools/editor/review/marks.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"

#define EDITS EDITOR_MARKS_EDITS_MAX

/* Word i is bytes[starts[i]..starts[i + 1]).  Spaces belong to the word before them. */
struct words {
	const uint8_t *bytes;
	size_t *starts;
	long first, end; /* the words between the common beginning and the common end */
};

/* For each number of edits and each diagonal, the furthest word reached in the first text. */
typedef long furthest_row[2 * EDITS + 3];

static bool is_letter(uint32_t c)
{
	if (c < 0x80)
		return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
	/* Not general punctuation, or Chinese and Japanese. */
	return c < 0x2000 || (c >= 0xac00 && c <= 0xd7af);
}

static int split(struct catalog_span text, struct words *ret_words)
{
	bool was_letter = false;

	*ret_words = (struct words){text.bytes, calloc(text.len + 1, sizeof(size_t)), 0, 0};
	if (ret_words->starts == NULL)
		return -ENOMEM;
	for (size_t at = 0; at < text.len;) {
		uint32_t c = 0;
		int len = catalog_utf8_next((const char *)text.bytes + at, text.len - at, &c);

		if (at == 0 || (c != ' ' && !(was_letter && is_letter(c))))
			ret_words->starts[ret_words->end++] = at;
		was_letter = is_letter(c);
		at += len > 0 ? (size_t)len : 1;
	}
	ret_words->starts[ret_words->end] = text.len;
	return 0;
}

static bool are_equal(const struct words words[2], long i, long k)
{
	size_t len = words[0].starts[i + 1] - words[0].starts[i];

	return len == words[1].starts[k + 1] - words[1].starts[k] &&
	       memcmp(words[0].bytes + words[0].starts[i], words[1].bytes + words[1].starts[k],
		      len) == 0;
}

/* Mark the words from first up to end, which precede all words that are already marked. */
static void mark(const struct words *words, long first, long end, struct editor_marks *marks)
{
	if (first == end)
		return;
	if (marks->count == 0 || marks->ranges[0].begin != words->starts[end]) {
		memmove(marks->ranges + 1, marks->ranges, marks->count++ * sizeof *marks->ranges);
		marks->ranges[0].end = words->starts[end];
	}
	marks->ranges[0].begin = words->starts[first];
}

/* Whether the best path to a diagonal ends by adding a word, rather than by removing one. */
static bool is_addition(const long *previous, long edits, long diagonal)
{
	return diagonal == -edits ||
	       (diagonal != edits && previous[diagonal - 1] < previous[diagonal + 1]);
}

/* Fill rows, of which row 0 is a start value.  Returns the number of edits, -1 if too many. */
static long search(const struct words words[2], furthest_row *rows)
{
	long n = words[0].end - words[0].first, m = words[1].end - words[1].first;

	for (long edits = 0; edits <= EDITS; edits++) {
		const long *previous = rows[edits] + EDITS + 1;

		for (long k = -edits; k <= edits; k += 2) {
			long x = is_addition(previous, edits, k) ? previous[k + 1]
								 : previous[k - 1] + 1;

			while (x < n && x - k < m &&
			       are_equal(words, words[0].first + x, words[1].first + x - k))
				x++;
			rows[edits + 1][EDITS + 1 + k] = x;
			if (k == n - m && x >= n)
				return edits;
		}
	}
	return -1;
}

static void mark_edits(const struct words words[2], furthest_row *rows,
		       struct editor_marks marks[2])
{
	long k = (words[0].end - words[0].first) - (words[1].end - words[1].first);
	long edits = search(words, rows);

	for (size_t side = 0; edits < 0 && side < 2; side++)
		mark(&words[side], words[side].first, words[side].end, &marks[side]);
	for (; edits > 0; edits--) {
		const long *previous = rows[edits] + EDITS + 1;
		size_t side = is_addition(previous, edits, k);
		long word;

		k += side == 1 ? 1 : -1;
		word = words[side].first + previous[k] - (side == 1 ? k : 0);
		mark(&words[side], word, word + 1, &marks[side]);
	}
}

int editor_marks_find(const struct catalog_span texts[2], struct editor_marks ret_marks[2])
{
	furthest_row *rows = calloc(EDITS + 2, sizeof *rows);
	struct words words[2] = {0};
	int r = rows == NULL ? -ENOMEM : 0;

	for (size_t side = 0; r == 0 && side < 2; side++)
		r = split(texts[side], &words[side]);
	ret_marks[0].count = ret_marks[1].count = 0;
	if (r == 0) {
		struct words *a = &words[0], *b = &words[1];

		while (a->first < a->end && b->first < b->end &&
		       are_equal(words, a->first, b->first))
			b->first = ++a->first;
		while (a->first < a->end && b->first < b->end &&
		       are_equal(words, a->end - 1, b->end - 1)) {
			a->end--;
			b->end--;
		}
		mark_edits(words, rows, ret_marks);
	}
	free(words[0].starts);
	free(words[1].starts);
	free(rows);
	return r;
}
