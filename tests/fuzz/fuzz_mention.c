/* Any bytes as a question and as a title: mentions are ordered, disjoint and valid UTF-8, and their
 * places and years are valid. */
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/search/mention/mention.h"
#include "tests/fuzz/target.h"

static void check(struct catalog_span text, const struct catalog_mention_options *options)
{
	struct catalog_mention mentions[CATALOG_MENTION_MAX];
	size_t count = catalog_mention_find(text, options, mentions), end = 0;
	bool is_utf8 = catalog_utf8_check((const char *)text.bytes, text.len) == 0;

	for (const struct catalog_mention *m = mentions; m < mentions + count; m++) {
		require(m->at >= end && m->len > 0 && m->at + m->len <= text.len);
		require(!is_utf8 ||
			catalog_utf8_check((const char *)text.bytes + m->at, m->len) == 0);
		end = m->at + m->len;
		if (m->kind == CATALOG_MENTION_PLACE)
			require(catalog_place_find(catalog_place_code(m->place)) == m->place);
		else
			require(m->from >= CATALOG_MENTION_YEAR_MIN && m->from <= m->to &&
				m->to <= CATALOG_MENTION_YEAR_MAX);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_span text = {data, size};
	struct catalog_mention_coverage coverage = {0};
	char language[8] = "";

	if (size > 0)
		memcpy(language, data, size < sizeof language ? size : sizeof language - 1);
	check(text, &(struct catalog_mention_options){language, NULL, false});
	check(text, &(struct catalog_mention_options){"en", "TW", true});
	catalog_mention_add_title(&coverage, text, NULL, NULL);
	for (size_t i = 0; i < coverage.country_count; i++)
		require(catalog_place_name(catalog_place_find(coverage.countries[i]),
					   language)[0] != '\0');
	return 0;
}
