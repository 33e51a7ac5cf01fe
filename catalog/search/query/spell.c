/* catalog/search/query/spell.c - words are compared in order: the rows of the distance for a
 * beginning that two neighbours share are computed once.  Where memory does not hold them all
 * (catalog/search/index/lexicon), those that begin alike are read from the dictionary. */
#include "catalog/search/query/spell.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/search/index/lender.h"
#include "catalog/search/index/lexicon.h"
#include "catalog/search/lists/walk.h"
#include "catalog/search/query/current_word.h"

#define CHARACTERS_MAX CATALOG_INDEX_TEXT_WORD_BYTES_MAX
#define TERMS_MAX      200000u /* looked at in the dictionary, in all segments */
#define POSTINGS_MAX   2000000u /* read to count words among some listings */
#define EDITS_MAX      2

struct distance {
	UChar32 word[CHARACTERS_MAX], other[CHARACTERS_MAX];
	size_t word_len, other_len;
	/* rows[i][k]: of the first i characters of other and the first k of word. */
	unsigned char rows[CHARACTERS_MAX + 1][CHARACTERS_MAX + 1];
};

unsigned catalog_index_spell_edits(size_t characters)
{
	return characters < 4 ? 0 : characters < 8 ? 1 : EDITS_MAX;
}

/* Characters of the article that most Arabic nouns may begin with: they tell no word from another.
 */
static size_t article_of(struct catalog_span word)
{
	static const char article[] = "ال";

	return word.len > sizeof article && memcmp(word.bytes, article, sizeof article - 1) == 0
		       ? 2
		       : 0;
}

static size_t characters_of(struct catalog_span word, UChar32 ret_characters[CHARACTERS_MAX])
{
	size_t count = 0;

	for (size_t i = 0; i < word.len && count < CHARACTERS_MAX;) {
		UChar32 c;

		U8_NEXT(word.bytes, i, word.len, c);
		ret_characters[count++] = c;
	}
	return count;
}

/* Edits between the word and another: insert, delete, replace, or exchange two neighbours.  more
 * than most: most + 1; ret_far is then how many characters the other begins with that no word near
 * enough has, or 0. */
static unsigned edits_to(struct distance *distance, struct catalog_span other, unsigned most,
			 size_t *ret_far)
{
	UChar32 characters[CHARACTERS_MAX];
	size_t count = characters_of(other, characters), shared = 0, n = distance->word_len;

	*ret_far = 0;
	if (n > count + most)
		return most + 1;
	while (shared < count && shared < distance->other_len &&
	       characters[shared] == distance->other[shared])
		shared++;
	memcpy(distance->other, characters, count * sizeof *characters);
	for (size_t i = shared + 1; i <= count; i++) {
		unsigned char *row = distance->rows[i], *before = distance->rows[i - 1];
		unsigned least = row[0] = (unsigned char)i;

		for (size_t k = 1; k <= n; k++) {
			unsigned same = characters[i - 1] == distance->word[k - 1] ? 0 : 1;
			unsigned best = before[k - 1] + same;

			best = before[k] + 1u < best ? before[k] + 1u : best;
			best = row[k - 1] + 1u < best ? row[k - 1] + 1u : best;
			if (i > 1 && k > 1 && characters[i - 1] == distance->word[k - 2] &&
			    characters[i - 2] == distance->word[k - 1] &&
			    distance->rows[i - 2][k - 2] + 1u < best)
				best = distance->rows[i - 2][k - 2] + 1u;
			row[k] = (unsigned char)best;
			least = best < least ? best : least;
		}
		if (least > most) {
			distance->other_len = i;
			*ret_far = i;
			return most + 1;
		}
	}
	distance->other_len = count;
	return distance->rows[count][n];
}

static bool is_better(const struct catalog_index_spelled *a, const struct catalog_index_spelled *b)
{
	int order;

	if (a->edits != b->edits)
		return a->edits < b->edits;
	if (a->count != b->count)
		return a->count > b->count;
	order = memcmp(a->bytes, b->bytes, a->len < b->len ? a->len : b->len);
	return order != 0 ? order < 0 : a->len < b->len;
}

/* Keep a word among the best; of one that is there already the count grows. */
static void keep(struct catalog_index_spelled *words, size_t room, size_t *count,
		 const struct catalog_index_spelled *word)
{
	struct catalog_index_spelled moved = *word;
	size_t at = 0;

	while (at < *count &&
	       (words[at].len != word->len || memcmp(words[at].bytes, word->bytes, word->len) != 0))
		at++;
	if (at < *count) {
		moved.count += words[at].count;
	} else if (*count < room) {
		at = (*count)++;
	} else if (is_better(word, &words[room - 1])) {
		at = room - 1;
	} else {
		return;
	}
	for (; at > 0 && is_better(&moved, &words[at - 1]); at--)
		words[at] = words[at - 1];
	words[at] = moved;
}

struct scan {
	struct catalog_cursor *cursor;
	struct distance *distance; /* NULL: all that begin so */
	unsigned most;
	uint8_t fields;
	unsigned left; /* terms to look at */
	struct catalog_index_spelled *words;
	size_t room, *count;
	uint64_t *const *among; /* see catalog_index_spell_begin() */
	size_t at;              /* index of the current segment in the state */
	const struct catalog_index_state *state;
	uint64_t read; /* postings */
	int error;
};

/* Count the wanted listings of the current segment that have a word in the wanted fields. */
static uint64_t count_among(struct scan *scan, const struct catalog_index_list *list)
{
	const struct catalog_index_segment *segment = &scan->state->segments[scan->at];
	const uint64_t *bits = scan->among[scan->at];
	struct catalog_index_walk walk;
	uint64_t count = 0;

	catalog_index_walk_open(&walk, list, scan->cursor, segment->id);
	for (uint32_t from = 0;
	     scan->read < POSTINGS_MAX && catalog_index_walk_seek(&walk, from, &scan->read);
	     from = walk.block.slots[walk.block.count - 1] + 1)
		for (uint32_t i = 0; i < walk.block.count; i++) {
			uint32_t slot = walk.block.slots[i];

			count += slot < segment->slots && (bits[slot / 64] >> slot % 64 & 1) != 0 &&
				 (scan->fields == 0 || (walk.block.fields[i] & scan->fields) != 0);
		}
	scan->error = scan->error != 0 ? scan->error : walk.error;
	return count;
}

/* Look at a term, which counts if it is a word as listings have it.  How many bytes it begins with
 * that no wanted word has, or 0. */
static size_t scan_term(struct scan *scan, const struct catalog_index_reader *reader)
{
	struct catalog_index_spelled word = {.count = reader->list.count};
	size_t far = 0, bytes = 0;

	if (reader->list.plain || reader->term_len < 2 || reader->term_len - 1 > sizeof word.bytes)
		return 0;
	word.len = reader->term_len - 1; /* what follows is the form */
	if (scan->distance != NULL)
		word.edits = edits_to(scan->distance, (struct catalog_span){reader->term, word.len},
				      scan->most, &far);
	if (word.edits <= scan->most &&
	    reader->term[reader->term_len - 1] == CATALOG_INDEX_TEXT_WORD &&
	    (scan->fields == 0 || (reader->list.fields & scan->fields) != 0)) {
		memcpy(word.bytes, reader->term, word.len);
		if (scan->among == NULL || (word.count = count_among(scan, &reader->list)) > 0)
			keep(scan->words, scan->room, scan->count, &word);
	}
	for (; far > 0; far--)
		U8_FWD_1(reader->term, bytes, word.len);
	return bytes;
}

/* Look at the words of a segment that begin with prefix. */
static int scan_segment(struct scan *scan, uint32_t segment, struct catalog_span prefix)
{
	struct catalog_index_reader reader = {0};
	int r = catalog_index_terms_begin(scan->cursor, &reader, segment, prefix, CATALOG_INDEX_AT);

	for (; r == 0 && scan->left > 0; scan->left--) {
		size_t far;

		if (reader.term_len < prefix.len ||
		    memcmp(reader.term, prefix.bytes, prefix.len) != 0)
			break;
		far = scan_term(scan, &reader);
		r = far > 0 ? catalog_index_terms_leave(scan->cursor, &reader, far)
			    : catalog_index_terms_next(scan->cursor, &reader);
	}
	catalog_index_terms_end(&reader);
	return r == -ENOENT ? 0 : r;
}

static int scan_all(struct scan *scan, const struct catalog_index_state *state,
		    struct catalog_span prefix)
{
	int r = 0;

	for (size_t i = state->count; r == 0 && i > 0; i--) {
		if (scan->distance != NULL)
			scan->distance->other_len = 0;
		scan->at = i - 1;
		if (scan->among == NULL || scan->among[i - 1] != NULL)
			r = scan_segment(scan, state->segments[i - 1].id, prefix);
	}
	return r != 0 ? r : scan->error;
}

/* What is near a word that is in no listing, apart: words that begin with the same character, and
 * the others. */
struct near {
	struct distance *distance;
	unsigned most;
	struct catalog_span first; /* character */
	struct catalog_index_spelled *words, others[CATALOG_INDEX_SPELL_MAX];
	size_t room, *count, other_count;
};

static void take_near(void *arg, struct catalog_span word, uint64_t count)
{
	struct near *near = arg;
	struct catalog_index_spelled own = {.len = word.len, .count = count};
	size_t far;
	bool alike = word.len >= near->first.len &&
		     memcmp(word.bytes, near->first.bytes, near->first.len) == 0;

	if (!alike && *near->count > 0)
		return;
	own.edits = edits_to(near->distance, word, near->most, &far);
	if (own.edits > near->most)
		return;
	memcpy(own.bytes, word.bytes, word.len);
	if (alike)
		keep(near->words, near->room, near->count, &own);
	else
		keep(near->others, near->room, &near->other_count, &own);
}

/* Look at all words that are in memory. */
static int find_near(struct near *near, struct catalog_index_lexicon *lexicon, struct scan *scan,
		     const struct catalog_index_state *state, struct catalog_span word)
{
	bool whole;
	int r = catalog_index_lexicon_enter(lexicon, scan->cursor, state, &whole);

	if (r != 0)
		return r;
	if (!whole)
		r = scan_all(scan, state, near->first);
	near->distance->other_len = 0;
	if (r == 0 && *near->count == 0)
		catalog_index_lexicon_near(lexicon, word, near->most, take_near, near);
	catalog_index_lexicon_leave(lexicon);
	if (r == 0 && *near->count == 0) {
		memcpy(near->words, near->others, near->other_count * sizeof *near->words);
		*near->count = near->other_count;
	}
	return r;
}

static bool has_dead(const struct catalog_index_state *state)
{
	for (size_t i = 0; i < state->count; i++)
		if (state->segments[i].dead > 0)
			return true;
	return false;
}

/* How many candidates to collect for room results: some may be in no current listing. */
static size_t candidates_for(const struct catalog_index_state *state, size_t room)
{
	assert(room > 0 && room <= CATALOG_INDEX_SPELL_MAX);
	return has_dead(state) ? CATALOG_INDEX_SPELL_MAX : room;
}

/* Copy the first candidates that a current listing contains. */
static int take_current(struct catalog_txn *txn, const struct catalog_index_state *state,
			const struct scan *scan, struct catalog_index_spelled *ret_words,
			size_t room, size_t *ret_count)
{
	bool checks = has_dead(state);
	size_t count = 0;

	for (size_t i = 0; i < *scan->count && count < room; i++) {
		const struct catalog_span word = {scan->words[i].bytes, scan->words[i].len};
		bool exists = true;
		int r = checks ? catalog_index_current_word_exists(txn, state, word, &exists) : 0;

		if (r != 0)
			return r;
		if (exists)
			ret_words[count++] = scan->words[i];
	}
	*ret_count = count;
	return 0;
}

int catalog_index_spell_near(struct catalog_txn *txn, const struct catalog_index_state *state,
			     struct catalog_span word, struct catalog_index_spelled *ret_words,
			     size_t room, size_t *ret_count)
{
	struct catalog_index_lender *lender = catalog_index_lender_of(catalog_store_of(txn));
	struct catalog_index_lexicon *lexicon = catalog_index_lender_lexicon(lender);
	struct catalog_index_spelled words[CATALOG_INDEX_SPELL_MAX];
	struct distance distance = {.other_len = 0};
	size_t count = 0, first = 0;
	struct scan scan = {.distance = &distance,
			    .left = TERMS_MAX,
			    .words = words,
			    .room = candidates_for(state, room),
			    .count = &count};
	struct near near = {
		.distance = &distance, .words = words, .room = scan.room, .count = &count};
	int r = 0;

	distance.word_len = characters_of(word, distance.word);
	for (size_t k = 0; k <= distance.word_len; k++)
		distance.rows[0][k] = (unsigned char)k;
	near.most = scan.most = catalog_index_spell_edits(distance.word_len - article_of(word));
	if (scan.most > 0) {
		U8_FWD_1(word.bytes, first, word.len);
		near.first = (struct catalog_span){word.bytes, first};
		r = lexicon == NULL
			    ? -ENOMEM
			    : catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &scan.cursor);
		if (r == 0)
			r = find_near(&near, lexicon, &scan, state, word);
		if (scan.cursor != NULL)
			catalog_store_cursor_close(scan.cursor);
	}
	return r == 0 ? take_current(txn, state, &scan, ret_words, room, ret_count) : r;
}

int catalog_index_spell_begin(struct catalog_txn *txn, const struct catalog_index_state *state,
			      struct catalog_span prefix, uint8_t fields, uint64_t *const *among,
			      struct catalog_index_spelled *ret_words, size_t room,
			      size_t *ret_count)
{
	struct catalog_index_spelled words[CATALOG_INDEX_SPELL_MAX];
	size_t count = 0;
	struct scan scan = {.fields = fields,
			    .among = among,
			    .state = state,
			    .left = TERMS_MAX / 10,
			    .words = words,
			    .room = candidates_for(state, room),
			    .count = &count};
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &scan.cursor);

	if (r != 0)
		return r;
	r = scan_all(&scan, state, prefix);
	catalog_store_cursor_close(scan.cursor);
	return r == 0 ? take_current(txn, state, &scan, ret_words, room, ret_count) : r;
}
