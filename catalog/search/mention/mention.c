#include "catalog/search/mention/mention.h"

#include <string.h>

#include "catalog/search/mention/gazetteer.h"
#include "catalog/search/mention/place_name.h"
#include "catalog/search/mention/years.h"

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
	struct catalog_folded folded;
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

static void add_country(struct catalog_mention_coverage *coverage, const char *code)
{
	for (size_t i = 0; i < coverage->country_count; i++)
		if (strcmp(coverage->countries[i], code) == 0)
			return;
	if (coverage->country_count < CATALOG_MENTION_COUNTRIES_MAX)
		memcpy(coverage->countries[coverage->country_count++], code, 3);
}

void catalog_mention_add_title(struct catalog_mention_coverage *coverage, struct catalog_span title,
			       const char *language, const char *country)
{
	const struct catalog_mention_options options = {language, country, true};
	struct catalog_mention mentions[CATALOG_MENTION_MAX];
	size_t count = catalog_mention_find(title, &options, mentions);

	for (const struct catalog_mention *m = mentions; m < mentions + count; m++) {
		if (m->kind == CATALOG_MENTION_PERIOD) {
			if (!coverage->has_years || m->from < coverage->from)
				coverage->from = m->from;
			if (!coverage->has_years || m->to > coverage->to)
				coverage->to = m->to;
			coverage->has_years = true;
		} else if (catalog_place_kind(m->place) == CATALOG_PLACE_COUNTRY) {
			add_country(coverage, catalog_place_code(m->place));
		}
	}
}
