/* catalog/search/query/mix.c - lets the members take turns on a results page without a query.
 *
 * In order of age, one large import would fill the first pages.  Each member therefore has two
 * "lanes", one for the reader's language and one for all others.  A match's turn is its position
 * in its lane, counted from the newest.  The turn becomes an ordinary sort key, so the usual
 * code selects the best hits and continues from a cursor.  For an English reader, newest first:
 *
 *   match   member   language   turn   key             position
 *   a3      A        English    1      -1              1
 *   b2      B        French     1      -1 - FOREIGN    5
 *   a2      A        English    2      -2              3
 *   a1      A        English    3      -3              4
 *   b1      B        English    1      -1              2
 *
 * Of two equal keys, the newer match comes first.  Consecutive matches of one series, such as
 * "Budget 2024" and "Budget 2023", share a turn, because the page shows them as one row.
 *
 * Invariants:
 * - Turns must be counted from the newest match.  The search visits the newest segment first,
 *   but delivers a segment's windows from the oldest.  They are therefore stored, and read
 *   backwards at the end of the segment.
 * - The keys of a lane never increase, and the "floor", the lowest key that can still matter,
 *   never decreases during a pass.  A lane that has fallen below the floor can thus be skipped
 *   without counting its turns.
 * - Every foreign key is lower than every key in the reader's language.  Keys are integers below
 *   2^53 in magnitude, so a double holds them exactly.
 */
#include "catalog/search/query/mix.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/value.h"
#include "catalog/search/query/results.h"
#include "catalog/search/text/text.h"

#define LOGS_MAX 512  /* further members share the turns of another */
#define TAGS_MAX 1024 /* values of the facet "language" that are compared */

#define FOREIGN  ((double)UINT32_MAX + 1) /* more than any number of turns */
#define NO_FLOOR (-2 * FOREIGN)           /* lower than any key */

struct catalog_index_mix {
	/* The reader's language as a set.  Only languages with a stemmer have one; for the others,
	 * such as Chinese, is_own marks the values of the facet "language". */
	uint32_t own;
	bool is_own[TAGS_MAX];
	struct lane {
		uint32_t turn, series; /* of the member's previous match */
	} lanes[LOGS_MAX][2];          /* by log, and by whether the language is foreign */
};

/* A window's matches, which wait for the end of their segment. */
struct window {
	struct catalog_index_same_title_window groups;
	struct catalog_index_column languages;
	uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS];
};

int catalog_index_mix_open(struct catalog_index_search *search)
{
	const struct catalog_query *query = search->query;
	const char *lang = query->lang != NULL ? query->lang : "en";
	uint32_t count = search->state.values[CATALOG_INDEX_FACET_LANGUAGE];
	struct catalog_index_value_group group = {0};
	size_t len = strcspn(lang, "-_");
	struct catalog_index_mix *mix;

	if (!search->is_one_list || query->text[0] != '\0' || query->explain ||
	    query->sort != CATALOG_QUERY_RELEVANCE)
		return 0;
	mix = search->mix = calloc(1, sizeof *mix);
	if (mix == NULL)
		return -ENOMEM;
	mix->own = catalog_index_text_language(lang);
	for (uint32_t id = 0; mix->own == 0 && id < count && id < TAGS_MAX; id++) {
		struct catalog_span tag;
		int r = catalog_index_value_get(search->txn, CATALOG_INDEX_FACET_LANGUAGE, id,
						&group, &tag);

		if (r != 0)
			return r;
		mix->is_own[id] = (tag.len == len || (tag.len > len && tag.bytes[len] == '-')) &&
				  strncasecmp((const char *)tag.bytes, lang, len) == 0;
	}
	return 0;
}

void catalog_index_mix_reset(struct catalog_index_mix *mix)
{
	if (mix != NULL)
		memset(mix->lanes, 0, sizeof mix->lanes);
}

int catalog_index_mix_window(struct catalog_index_search *search,
			     const struct catalog_index_same_title_window *groups,
			     const uint16_t *slots, size_t count)
{
	const struct catalog_index_hit first = {.segment = groups->segment, .slot = groups->start};
	struct window window = {.groups = *groups};
	int r = search->mix->own != 0
			? catalog_index_results_seek(search, &first,
						     CATALOG_INDEX_COLUMNS_LANGUAGES,
						     &window.languages)
			: catalog_index_columns_get_facet(search->txn,
							  search->state.segments[first.segment].id,
							  first.slot / CATALOG_INDEX_LIST_WINDOW,
							  CATALOG_INDEX_FACET_LANGUAGE,
							  groups->entries.count, &window.languages);

	for (size_t i = 0; i < count; i++)
		window.bits[slots[i] / 64] |= UINT64_C(1) << slots[i] % 64;
	return r == 0 ? catalog_buffer_append(&search->deferred, &window, sizeof window) : r;
}

static bool is_foreign(const struct catalog_index_mix *mix, const struct window *window,
		       uint32_t at)
{
	CATALOG_SCRATCH uint32_t ids[CATALOG_INDEX_FACET_VALUES_MAX];

	if (mix->own != 0)
		return (catalog_index_columns_languages(&window->languages, at) & mix->own) == 0;
	for (uint32_t i = catalog_index_columns_ids(&window->languages, at, ids); i > 0; i--)
		if (ids[i - 1] < TAGS_MAX && mix->is_own[ids[i - 1]])
			return false;
	return true;
}

static double key_of(const struct lane *lane, bool foreign)
{
	return -(double)lane->turn - (foreign ? FOREIGN : 0);
}

/* Give a match its turn.  Returns 1 if older matches of its member cannot matter, 0, -ENOMEM. */
static int take(struct catalog_index_search *search, const struct catalog_index_part *segment,
		const struct window *window, uint32_t at)
{
	const struct catalog_index_hit *least = catalog_index_best_least(&search->best);
	const struct catalog_index_cursor *from = search->from;
	bool is_noting = search->doing == CATALOG_INDEX_SEARCH_NOTE_GIVEN, given;
	double floor = is_noting ? from->key : least != NULL ? least->key : NO_FLOOR;
	bool foreign = is_foreign(search->mix, window, at);
	struct catalog_index_hit hit;
	struct lane *lane;
	uint64_t index;
	uint32_t log;

	if (foreign && floor > -FOREIGN)
		return 0;
	catalog_index_columns_entry(&window->groups.entries, at, &log, &index);
	lane = &search->mix->lanes[log % LOGS_MAX][foreign];
	if (key_of(lane, foreign) < floor)
		return !foreign; /* the foreign lane is lower still, but not the reverse */
	hit = (struct catalog_index_hit){
		.whole = true, .segment = segment->at, .slot = window->groups.start + at};
	if (catalog_index_columns_u32(&window->groups.years, at) != 0)
		hit.title = catalog_index_columns_u32(&window->groups.titles, at);
	lane->turn += hit.title == 0 || hit.title != lane->series; /* a series is one row */
	lane->series = hit.title;
	hit.key = key_of(lane, foreign);
	/* Earlier pages had the hits up to the cursor.  A first pass notes their series, so that
	 * this page does not repeat one. */
	given = from != NULL &&
		(hit.key > from->key || (hit.key >= from->key && hit.slot >= segment->after));
	if (is_noting)
		return given ? catalog_index_same_title_add(&search->given, hit.title) : 0;
	if (!given && !catalog_index_same_title_has(&search->given, hit.title))
		(void)catalog_index_best_keep(&search->best, &hit); /* it need not be among them */
	return 0;
}

int catalog_index_mix_segment(struct catalog_index_search *search,
			      const struct catalog_index_part *segment)
{
	const struct window *windows = (const void *)search->deferred.bytes;

	for (size_t i = search->deferred.len / sizeof *windows; i-- > 0;) {
		const struct window *window = &windows[i];
		/* The entries of a window are stored as offsets only if they are all of one log. */
		bool has_one_log = window->groups.entries.width != 0;
		int r = 0;

		for (uint32_t w = CATALOG_INDEX_LIST_WINDOW_WORDS; r == 0 && w-- > 0;)
			for (uint64_t word = window->bits[w]; r == 0 && word != 0;) {
				uint32_t bit = 63 - (uint32_t)__builtin_clzll(word);

				word ^= UINT64_C(1) << bit;
				r = take(search, segment, window, w * 64 + bit);
				r = r > 0 && !has_one_log ? 0 : r;
			}
		if (r < 0)
			return r;
	}
	search->deferred.len = 0;
	return 0;
}
