#include "catalog/search/mention/topic.h"

#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/mention/folded.h"

#define TERM_BYTES_MAX 48
#define STEM_BYTES_MIN 4 /* of a term that may take an ending */
#define ENDING_MAX     2
#define ANY_BYTES_MIN  3 /* of a term in a text of unknown language, unless it is English */
#define PART_BYTES_MIN 5 /* of a term within a German compound */

struct match {
	size_t end;
	uint8_t weights[CATALOG_THEME_INDUSTRIES];
};

static int find_language(const char *tag)
{
	for (const char *at = catalog_topic_languages; *at != '\0'; at += 2)
		if (tag[0] == at[0] && tag[1] == at[1] && (tag[2] == '\0' || tag[2] == '-'))
			return (int)(at - catalog_topic_languages) / 2;
	return -1;
}

/* Whether text[start..end) is whole words, perhaps without a plural ending. */
static bool is_word(const struct catalog_folded *text, size_t start, size_t end)
{
	if (!catalog_folded_has(text, start, CATALOG_FOLDED_BOUNDARY))
		return false;
	for (size_t at = end; !catalog_folded_has(text, at, CATALOG_FOLDED_BOUNDARY); at++)
		if (end - start < STEM_BYTES_MIN || at == end + ENDING_MAX || at == text->len ||
		    strchr("sen", text->bytes[at]) == NULL)
			return false;
	return true;
}

/* Find the longest term at start.  Its end is start if there is none. */
static struct match find_term(const struct catalog_folded *text, size_t start, int language,
			      bool has_compounds)
{
	struct match match = {start, {0}};
	uint64_t hash = CATALOG_TOPIC_HASH_SEED;

	for (size_t end = start + 1; end <= text->len && end - start <= TERM_BYTES_MAX; end++) {
		const struct catalog_topic_slot *slot;
		size_t bit;
		bool is_whole;

		hash = catalog_topic_hash(hash, text->bytes[end - 1]);
		bit = catalog_topic_prefix_bit(hash);
		if ((catalog_topic_prefixes[bit / 64] >> bit % 64 & 1) == 0)
			break;
		is_whole = is_word(text, start, end);
		if (!is_whole && !(has_compounds && end - start >= PART_BYTES_MIN))
			continue;
		for (uint16_t at = (uint16_t)(hash >> 48);
		     (slot = &catalog_topic_slots[at])->fingerprint != 0; at++) {
			if (slot->fingerprint != catalog_topic_fingerprint(hash) ||
			    (language < 0 && slot->language != 0 && end - start < ANY_BYTES_MIN) ||
			    (language >= 0 && slot->language != language &&
			     (slot->language != 0 || !is_whole)))
				continue;
			if (match.end != end)
				match = (struct match){end, {0}};
			if (slot->weight > match.weights[slot->industry])
				match.weights[slot->industry] = slot->weight;
		}
		if (text->bytes[end] == ',' ||
		    (text->bytes[end] == ' ' &&
		     !catalog_folded_has(text, start, CATALOG_FOLDED_BOUNDARY)))
			break;
	}
	return match;
}

void catalog_topic_score(struct catalog_span text, const char *language, unsigned factor,
			 struct catalog_topic_scores *scores)
{
	int number = find_language(language);
	bool has_compounds = number >= 0 && strncmp(language, "de", 2) == 0;
	CATALOG_SCRATCH struct catalog_folded folded;

	catalog_folded_init(&folded, text);
	for (size_t at = 0; at < folded.len;) {
		struct match match = {at, {0}};

		if (folded.info[at].sign == 0 && !catalog_folded_is_digit(&folded, at) &&
		    (has_compounds || catalog_folded_has(&folded, at, CATALOG_FOLDED_BOUNDARY)))
			match = find_term(&folded, at, number, has_compounds);
		for (size_t i = 0; match.end > at && i < CATALOG_THEME_INDUSTRIES; i++) {
			scores->all[i] += factor * match.weights[i];
			scores->clear[i] += match.weights[i] > 1 ? factor * match.weights[i] : 0;
		}
		at = match.end > at ? match.end : at + 1;
	}
}

bool catalog_topic_is_clear(struct catalog_span text, const char *language)
{
	struct catalog_topic_scores scores = {0};

	catalog_topic_score(text, language, 1, &scores);
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++)
		if (scores.clear[i] > 0)
			return true;
	return false;
}
