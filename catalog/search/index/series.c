#include "catalog/search/index/series.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/search/mention/mention.h"
#include "catalog/vocabulary/use.h"

#define TITLE_BYTES_MAX 1024 /* a longer title is in no series */

/* Replace the years of a period with spaces.  A month or day after a year stays, and so does a date
 * such as 20240331.  Returns whether anything was replaced. */
static bool blank_years(char *title, const struct catalog_mention *period)
{
	char *at = title + period->at, *end = at + period->len;
	bool is_blanked = false;

	for (; at < end && (!is_blanked || period->to > period->from); at++) {
		size_t digits = strspn(at, "0123456789");

		if (digits > 4)
			break;
		memset(at, ' ', digits);
		is_blanked |= digits > 0;
	}
	return is_blanked;
}

/* Append what a listing or a distribution states about its terms.  A listing's place and publisher
 * count as well, since with another one it is not the same dataset for another year. */
static int append_terms(const struct catalog_value *part, struct catalog_buffer *terms)
{
	static const char *const keys[] = {"license", "accessRights", "rights",
					   "policy",  "spatial",      "publisher"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof keys / sizeof *keys; i++) {
		const struct catalog_value *value = catalog_value_get(part, keys[i]);

		if (value == NULL)
			continue;
		r = catalog_buffer_append(terms, keys[i], strlen(keys[i]));
		if (r == 0)
			r = catalog_value_encode(value, terms);
	}
	return r;
}

/* Add the terms to a hash.  The number of files with the same terms makes no difference. */
static int hash_terms(const struct catalog_value *listing, uint64_t *sum)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	struct catalog_buffer terms = {0};
	uint64_t before = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && i <= catalog_value_count(files); i++) {
		uint64_t own;

		terms.len = 0;
		r = append_terms(i == 0 ? listing : catalog_value_at(files, i - 1, NULL), &terms);
		own = catalog_index_verbatim_add(CATALOG_INDEX_VERBATIM_BEGIN,
						 catalog_buffer_span(&terms));
		if (own != before && (i == 0 || terms.len > 0))
			*sum = catalog_index_verbatim_add(*sum, catalog_buffer_span(&terms));
		before = terms.len > 0 ? own : before;
	}
	catalog_buffer_close(&terms);
	return r;
}

int catalog_index_series_read(struct catalog_index_text *text, const struct catalog_member *member,
			      const struct catalog_value *listing,
			      struct catalog_index_numbers *numbers)
{
	const struct catalog_value *titles = catalog_value_get(listing, "title");
	struct catalog_mention_options options = {.country = member->country, .is_title = true};
	struct catalog_mention mentions[CATALOG_MENTION_MAX], last = {0};
	const char *first = catalog_value_text(catalog_value_at(titles, 0, &options.language));
	char title[TITLE_BYTES_MAX + 1], line[CATALOG_USE_LINE_BYTES];
	struct catalog_span span = {(const uint8_t *)title, first != NULL ? strlen(first) : 0};
	bool is_blanked = false;
	uint32_t rest = 0;
	uint64_t sum;
	size_t count;
	int r;

	if (span.len == 0 || span.len > TITLE_BYTES_MAX)
		return 0;
	memcpy(title, first, span.len + 1);
	count = catalog_mention_find(span, &options, mentions);
	for (const struct catalog_mention *m = mentions; m < mentions + count; m++)
		if (m->place == NULL && m->to > last.to && m->to < CATALOG_MENTION_YEAR_MAX)
			last = *m;
	for (const struct catalog_mention *m = mentions; m < mentions + count; m++)
		if (m->place == NULL && m->from == last.from && m->to == last.to)
			is_blanked |= blank_years(title, m);
	if (!is_blanked)
		return 0;
	r = catalog_index_verbatim_title(text, span, &rest);
	if (r != 0)
		return r == -ENOENT ? 0 : r; /* a year alone does not name a subject */
	catalog_use_write(listing, catalog_index_text_licences(text), line);
	sum = catalog_index_verbatim_add((uint64_t)member->index << 32 | rest,
					 (struct catalog_span){(uint8_t *)line, strlen(line)});
	r = hash_terms(listing, &sum);
	numbers->series = catalog_index_verbatim_end(sum);
	numbers->years = (uint32_t)last.to << 16 | (uint32_t)last.from;
	return r;
}
