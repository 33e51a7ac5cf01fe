#include "catalog/search/query/written.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include "catalog/ledger/log/log.h"
#include "catalog/model/entry.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/columns.h"
#include "catalog/search/query/index_query.h"

#define WINDOW   CATALOG_INDEX_LIST_WINDOW
#define LISTINGS 3 /* that are read */

struct vote {
	struct catalog_index_text *text;
	const char *word;
	char accented[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1];
	int lead; /* occurrences with accents, minus those without */
};

static int count_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct vote *vote = arg;
	struct catalog_span run = catalog_index_text_run(vote->text);
	char lower[sizeof vote->accented] = "";
	size_t len = 0;
	bool has_lower = false;

	if (form != CATALOG_INDEX_TEXT_WORD || word.len != strlen(vote->word) ||
	    memcmp(word.bytes, vote->word, word.len) != 0)
		return 0;
	for (size_t i = 0; i < run.len;) {
		UChar32 c;

		U8_NEXT(run.bytes, i, run.len, c);
		if (len + U8_MAX_LENGTH >= sizeof lower ||
		    u_hasBinaryProperty(c, UCHAR_IDEOGRAPHIC))
			return 0;
		has_lower = has_lower || !u_isupper(c);
		c = u_tolower(c);
		U8_APPEND_UNSAFE(lower, len, c);
	}
	if (strcmp(lower, vote->word) == 0)
		vote->lead -= has_lower; /* capitals often omit accents */
	else if (vote->lead++ <= 0)
		memcpy(vote->accented, lower, sizeof lower);
	return 0;
}

/* Count in a text, or in a map or list of texts. */
static int count_texts(struct vote *vote, const struct catalog_value *value)
{
	struct catalog_span bytes = {(const uint8_t *)catalog_value_text(value), 0};
	int r = 0;

	if (bytes.bytes != NULL) {
		bytes.len = catalog_value_text_len(value);
		return catalog_index_text_words(vote->text, bytes, 0, count_word, vote);
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++)
		r = count_texts(vote, catalog_value_at(value, i, NULL));
	return r;
}

static int count_listing(struct catalog_txn *txn, const struct catalog_hit *hit, struct vote *vote)
{
	static const char *const keys[] = {"title", "keyword", "description", "publisher"};
	struct catalog_buffer bytes = {0};
	struct catalog_value *listing = NULL;
	struct catalog_entry entry;
	int r = catalog_log_read(txn, hit->log, hit->index, &bytes);

	if (r == 0 && (r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry)) == 0)
		r = catalog_stored_decode(entry.body, CATALOG_LISTING_KNOWN_KEYS, &listing);
	for (size_t i = 0; r == 0 && i < sizeof keys / sizeof *keys; i++)
		r = count_texts(vote, catalog_value_get(listing, keys[i]));
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return r == -ENOMEM || r == -EIO ? r : 0; /* an unreadable listing has no vote */
}

static int check_language(const struct catalog_index_prepared *question,
			  const struct catalog_hit *hit, bool *ret_is_foreign)
{
	const struct catalog_index_segment *segment = &question->state->segments[hit->segment];
	uint32_t window = hit->slot / WINDOW, own = question->query->languages, set;
	struct catalog_index_column column;
	int r = catalog_index_columns_get(
		question->txn, segment->id, window, CATALOG_INDEX_COLUMNS_LANGUAGES,
		catalog_index_segment_window_slots(segment->slots, window), &column);

	set = r == 0 ? catalog_index_columns_languages(&column, hit->slot % WINDOW) : 0;
	*ret_is_foreign = own != 0 && set != 0 && (set & own) == 0;
	return r;
}

int catalog_index_written_find(const struct catalog_index_prepared *question, const char *word,
			       struct catalog_index_written *ret_written)
{
	char quoted[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + sizeof "\" \""];
	const struct catalog_query query = {
		.text = quoted, .languages = question->query->languages, .limit = LISTINGS};
	struct vote vote = {.text = question->text, .word = word};
	struct catalog_found found = {0};
	const char *why;
	uint32_t none;
	int r;

	(void)snprintf(quoted, sizeof quoted, "\"%s\"", word);
	r = catalog_index_query_run(question->txn, &query, &found, &none, &why);
	*ret_written = (struct catalog_index_written){.exists = found.count > 0};
	/* The words of a run without spaces do not have a spelling each. */
	for (size_t i = 0; r == 0 && i < found.count && (uint8_t)word[0] < 0xe0; i++)
		r = count_listing(question->txn, &found.hits[i], &vote);
	if (r == 0 && found.count > 0)
		r = check_language(question, &found.hits[0], &ret_written->is_foreign);
	(void)snprintf(ret_written->text, sizeof ret_written->text, "%s",
		       vote.lead > 0 ? vote.accented : word);
	catalog_index_found_close(&found);
	return r == -E2BIG ? 0 : r;
}
