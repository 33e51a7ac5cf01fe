#include "catalog/search/mention/mention.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/mention/gazetteer.h"
#include "catalog/search/mention/place_name.h"
#include "catalog/search/mention/years.h"
#include "catalog/vocabulary/reader_language.h"

#define DEMONYM_BYTES 64

static bool starts_word_or_number(const struct catalog_folded *text, size_t at)
{
	if (catalog_folded_has(text, at, CATALOG_FOLDED_BOUNDARY))
		return text->info[at].sign == 0;
	return catalog_folded_is_digit(text, at) && !catalog_folded_is_digit(text, at - 1);
}

size_t catalog_mention_find(struct catalog_span text, const struct catalog_mention_options *options,
			    struct catalog_mention ret_mentions[CATALOG_MENTION_MAX])
{
	uint64_t languages = catalog_gazetteer_language(options->language);
	CATALOG_SCRATCH struct catalog_folded folded;
	size_t count = 0, last_end = 0;

	catalog_folded_init(&folded, text);
	for (size_t at = 0; at < folded.len && count < CATALOG_MENTION_MAX;) {
		struct catalog_mention mention = {.kind = CATALOG_MENTION_PERIOD};
		struct catalog_years years;
		size_t start = at, end = at;

		if (!starts_word_or_number(&folded, at)) {
			at++;
			continue;
		}
		if (catalog_years_read(&folded, at, options, &years)) {
			start = years.start >= last_end ? years.start : at;
			end = years.end;
			mention.from = years.from;
			mention.to = years.to;
		} else if (!catalog_folded_is_digit(&folded, at)) {
			end = catalog_place_name_read(&folded, at, options, languages, &mention);
		}
		if (end > at && (mention.kind == CATALOG_MENTION_PERIOD || mention.place != NULL)) {
			mention.at = folded.info[start].offset;
			mention.len = folded.info[end].offset - mention.at;
			if (end - start > 2 && folded.info[end - 2].sign == '.' &&
			    folded.info[end].sign == '.' &&
			    text.bytes[mention.at + mention.len] == '.')
				mention.len++; /* "U.S." */
			ret_mentions[count++] = mention;
			last_end = end;
		}
		at = end > at ? end : at + 1;
	}
	return count;
}

static bool is_country(const struct catalog_mention *mention)
{
	return mention->place != NULL && !mention->is_demonym &&
	       catalog_place_kind(mention->place) == CATALOG_PLACE_COUNTRY;
}

static void add_code(char codes[CATALOG_MENTION_COUNTRIES_MAX][3], size_t *count, const char *code)
{
	for (size_t i = 0; i < *count; i++)
		if (strcmp(codes[i], code) == 0)
			return;
	if (*count < CATALOG_MENTION_COUNTRIES_MAX)
		memcpy(codes[(*count)++], code, 3);
}

const char *catalog_mention_country(struct catalog_span text, const struct catalog_mention *mention,
				    const char *country)
{
	char word[DEMONYM_BYTES], tag[CATALOG_READER_LANGUAGE_BYTES];
	const char *code;

	if (mention->place == NULL || catalog_place_kind(mention->place) == CATALOG_PLACE_REGION)
		return NULL;
	code = catalog_place_countries(mention->place);
	if (is_country(mention) || (country != NULL && strcmp(code, country) == 0))
		return code;
	if (!mention->is_demonym)
		return NULL;
	(void)snprintf(word, sizeof word, "%.*s",
		       (int)mention->len, /* longer ones are no language */
		       (const char *)text.bytes + mention->at);
	return catalog_reader_language_find(word, tag) != 0 ? code : NULL;
}

/* Whether a title has a word such as "exports", or one such as "to" before a country. */
static bool names_partner(struct catalog_span title, const struct catalog_mention *mentions,
			  size_t count)
{
	CATALOG_SCRATCH struct catalog_folded folded;
	size_t next = 0;

	catalog_folded_init(&folded, title);
	for (size_t at = 0; at < folded.len; at++) {
		const struct catalog_gazetteer_term *term;

		if (!starts_word_or_number(&folded, at))
			continue;
		term = catalog_gazetteer_at(&folded, at, CATALOG_GAZETTEER_PARTNER);
		if (term != NULL && term->value == 0)
			return true;
		while (next < count && mentions[next].at < folded.info[at].offset)
			next++;
		if (next < count && mentions[next].at == folded.info[at].offset &&
		    is_country(&mentions[next]) &&
		    catalog_gazetteer_before(&folded, at, CATALOG_GAZETTEER_PARTNER, NULL) != at)
			return true;
	}
	return false;
}

/* Whether a title names countries, but is also about the author's country. */
static bool keeps_own(struct catalog_span title, const struct catalog_mention *mentions,
		      size_t count, const char *own)
{
	bool has_country = false, has_own_place = false;

	for (const struct catalog_mention *m = mentions; m < mentions + count; m++) {
		has_country = has_country || is_country(m);
		has_own_place =
			has_own_place || (m->place != NULL && !m->is_demonym && !is_country(m) &&
					  strcmp(catalog_place_countries(m->place), own) == 0);
	}
	return has_country && (has_own_place || names_partner(title, mentions, count));
}

void catalog_mention_add_title(struct catalog_mention_coverage *coverage, struct catalog_span title,
			       const char *language, const char *country)
{
	const struct catalog_mention_options options = {language, country, true};
	struct catalog_mention mentions[CATALOG_MENTION_MAX];
	size_t count = catalog_mention_find(title, &options, mentions);

	if (country != NULL && strlen(country) == 2 && keeps_own(title, mentions, count, country))
		add_code(coverage->countries, &coverage->country_count, country);
	for (const struct catalog_mention *m = mentions; m < mentions + count; m++) {
		const char *code = catalog_mention_country(title, m, country);

		if (code != NULL)
			add_code(coverage->places, &coverage->place_count, code);
		if (code != NULL && catalog_place_kind(m->place) > CATALOG_PLACE_REGION) {
			coverage->city = coverage->city != NULL ? coverage->city : m->place;
			coverage->has_other_city |= coverage->city != m->place;
			coverage->is_city_alone |= m->is_alone;
		}
		coverage->has_region |=
			m->place != NULL && catalog_place_kind(m->place) == CATALOG_PLACE_REGION;
		if (m->kind == CATALOG_MENTION_PERIOD) {
			if (!coverage->has_years || m->from < coverage->from)
				coverage->from = m->from;
			if (!coverage->has_years || m->to > coverage->to)
				coverage->to = m->to;
			coverage->has_years = true;
		} else if (is_country(m)) {
			add_code(coverage->countries, &coverage->country_count, code);
		}
	}
}
