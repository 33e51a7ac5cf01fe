#include "node/source/wording.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/core/meaning.h"
#include "catalog/vocabulary/terms.h"

enum answer { UNANSWERED, CONFIRMED, UNCONFIRMED };

static enum answer answer_of(const struct catalog_value *layout, const char *line, size_t len)
{
	const struct catalog_value *meanings = catalog_value_get(layout, "meanings");
	const struct catalog_value *columns = catalog_value_get(meanings, "hashes");
	char cell[2 * CATALOG_READER_FACT_SAMPLE_BYTES], value[CATALOG_READER_FACT_SAMPLE_BYTES];
	char hash[CATALOG_HASH_HEX_BYTES];
	enum answer answer = UNANSWERED;
	const char *key;

	(void)snprintf(cell, sizeof cell, "%.*s", (int)len, line); /* the value is shorter still */
	catalog_reader_excerpt(cell, value, sizeof value);
	catalog_reader_meaning_hash(catalog_value_get_text(meanings, "salt"), value, hash);
	for (size_t i = 0; answer != UNCONFIRMED && i < catalog_value_count(columns); i++)
		if (catalog_value_count(
			    catalog_value_get(catalog_value_at(columns, i, &key), hash)) > 0 &&
		    catalog_reader_meaning_takes_wording(
			    catalog_value_get_text(catalog_value_get(layout, "columns"), key)))
			answer = catalog_value_get(
					 catalog_value_get(catalog_value_get(meanings, "wording"),
							   key),
					 hash) != NULL
					 ? CONFIRMED
					 : UNCONFIRMED;
	return answer;
}

struct node_wording node_wording_compare(const struct catalog_value *layout,
					 const struct catalog_value *record,
					 const struct catalog_value *listing)
{
	const char *now = catalog_terms_conditions(record),
		   *old = catalog_terms_conditions(listing);
	struct node_wording wording = {.is_all = now[0] != '\0',
				       .is_lost = strlen(now) < strlen(old)};

	if (catalog_value_get(catalog_value_get(layout, "meanings"), "hashes") == NULL)
		return (struct node_wording){0};
	for (size_t len; (len = strcspn(now, "\n")) > 0; now += len + strspn(now + len, "\n")) {
		enum answer answer = answer_of(layout, now, len);
		bool is_new = !catalog_terms_has_condition(listing, now, len);

		wording.is_all &= answer != UNANSWERED;
		wording.is_unconfirmed |= is_new && answer == UNCONFIRMED;
		wording.is_lost &= !is_new;
	}
	return wording;
}
