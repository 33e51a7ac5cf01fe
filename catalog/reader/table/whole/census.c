#include "catalog/reader/table/whole/census.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/header/names.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/words.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/vocabulary/price.h"

extern const struct catalog_wordlist catalog_list_signs_types, catalog_list_signs_form,
	catalog_list_signs_pricing_unit, catalog_list_release_yes, catalog_list_release_no;

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static enum catalog_reader_census_kind kind_of(const char *text)
{
	char address[CATALOG_LICENCE_BYTES];

	if (strlen(text) >= strlen("1/2/2003") && strpbrk(text, "0123456789") != NULL &&
	    text[strspn(text, "0123456789")] != '\0' && catalog_reader_words_is_date(text))
		return CATALOG_READER_CENSUS_DATE;
	if (text[strspn(text, "0123456789.,-+% \u00a0")] == '\0')
		return CATALOG_READER_CENSUS_NUMBER;
	if (catalog_reader_names_is_among(text, strcspn(text, "(<0123456789"),
					  &catalog_list_signs_types))
		return CATALOG_READER_CENSUS_TYPE;
	if (catalog_licence_find(text, strlen(text), address) == 0)
		return CATALOG_READER_CENSUS_LICENCE;
	if (strstr(text, "://") != NULL)
		return CATALOG_READER_CENSUS_LINK;
	return text[strspn(text, NAME_CHARACTERS)] == '\0' && strchr(text, '_') != NULL
		       ? CATALOG_READER_CENSUS_FIELD
		       : CATALOG_READER_CENSUS_TEXT;
}

static void add_unit(struct catalog_reader_census *census, const char *text)
{
	struct catalog_price words = catalog_price_read(text, strlen(text));

	census->units +=
		!words.has_other && (words.has_currency || words.has_period || words.has_unit);
	census->currencies += !words.has_other && words.has_currency;
}

void catalog_reader_census_add(struct catalog_reader_census *census,
			       const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells, size_t i)
{
	char room[32], key[CATALOG_HEADING_BYTES_MAX + 1];
	const char *text = catalog_reader_columns_value(columns, cells, i, room);
	bool is_title = catalog_reader_columns_is(&columns->columns[i], "title");
	size_t same = 0;

	if (text == NULL)
		return;
	assert(census->filled < CATALOG_READER_CENSUS_ROWS);
	if (census->filled++ == 0)
		catalog_reader_excerpt(text, census->first, sizeof census->first);
	census->kinds[kind_of(text)]++;
	census->phrases += strchr(text, ' ') != strrchr(text, ' ');
	census->lists += catalog_reader_fields_are_several(text);
	census->hashes[census->distinct] = (uint32_t)catalog_hash_quick(text, strlen(text));
	while (census->hashes[same] != census->hashes[census->distinct])
		same++;
	census->distinct += same == census->distinct;
	catalog_heading_normalise(text, strlen(text), key);
	census->amounts += strpbrk(key, "0123456789") != NULL;
	census->sentences +=
		strchr(text, ' ') != strrchr(text, ' ') ||
		(strlen(key) >= 18 && strpbrk(key, "\xe4\xe5\xe6\xe7\xe8\xe9") != NULL);
	census->answers += catalog_wordlist_has(&catalog_list_release_yes, key) ||
			   (catalog_wordlist_has(&catalog_list_release_no, key) &&
			    !catalog_placeholder_is(text, strlen(text)));
	if (catalog_wordlist_has(&catalog_list_signs_pricing_unit, columns->columns[i].key))
		add_unit(census, text);
	/* The headings of a transposed form become its first column. */
	if (is_title || (i == 0 && columns->line == 0))
		census->has_heading |= catalog_wordlist_has(&catalog_list_signs_form, key);
	for (size_t k = 0; is_title && k < columns->count; k++)
		census->has_heading |= columns->columns[k].header.property != NULL &&
				       strcmp(columns->columns[k].key, key) == 0;
}

bool catalog_reader_census_is(const struct catalog_reader_census *census,
			      enum catalog_reader_census_kind kind)
{
	return 3 * census->kinds[kind] > 2 * census->filled;
}
