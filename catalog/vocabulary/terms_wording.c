#include "catalog/vocabulary/terms_wording.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/terms.h"

struct text {
	struct catalog_buffer bytes;
	int error;
};

/* Append a sentence, unless its end is empty. */
static void say(struct text *text, const char *start, const char *end)
{
	if (text->error == 0 && end[0] != '\0')
		text->error = catalog_buffer_print(&text->bytes, "%s%s%s%s",
						   text->bytes.len > 0 ? " " : "", start, end,
						   end[strlen(end) - 1] == '.' ? "" : ".");
}

/* Append the texts of a list, or the keys of a map that have this value. */
static void say_all(struct text *text, const char *start, const struct catalog_value *items,
		    const char *value)
{
	struct catalog_buffer list = {0};

	for (size_t i = 0; text->error == 0 && i < catalog_value_count(items); i++) {
		const char *key = NULL, *item = catalog_value_text(catalog_value_at(
						items, i, value != NULL ? &key : NULL));

		if (value == NULL || strcmp(item, value) == 0)
			text->error = catalog_buffer_print(&list, "%s%s", list.len > 0 ? ", " : "",
							   value != NULL ? key : item);
	}
	if (text->error == 0)
		text->error = catalog_buffer_append(&list, "", 1);
	if (text->error == 0)
		say(text, start, (const char *)list.bytes);
	catalog_buffer_close(&list);
}

/* The same sentences as in the page's use-duties.html. */
static void say_duties(struct text *text, const struct catalog_value *terms)
{
	static const char *const duties[][2] = {
		{"source", "Credit the source"},
		{"alike", "Share derived works under the same licence"},
		{"changes", "Indicate any changes that you make"},
		{"no-commerce", "Do not use the data for commercial purposes"},
		{"no-changes", "Do not distribute modified versions"},
		{"no-sharing", "Do not redistribute the data"},
		{"ask-commerce", "Obtain permission for commercial use"}};
	const struct catalog_value *lines = catalog_value_get(terms, "attribution");

	for (size_t i = 0; i < COUNT(duties); i++)
		if (catalog_values_contain_text(catalog_value_get(terms, "duties"), duties[i][0]))
			say(text, "", duties[i][1]);
	for (size_t i = 0; i < catalog_value_count(lines); i++)
		say(text, "Credit line: ", catalog_value_text(catalog_value_at(lines, i, NULL)));
}

struct catalog_value *catalog_terms_wording(const struct catalog_value *terms, bool is_complete)
{
	/* catalog_access_read() understands these. */
	static const char *const levels[][2] = {
		{"open", "Public"}, {"request", "On request"}, {"none", "Not public"}};
	static const char *const quoted[][2] = {{"fee", "Fee: "},
						{"licence", "Licence: "},
						{"reason", ""},
						{"conditions", "Conditions: "},
						{"policy", "Usage policy: "},
						{"sample", "Sample: "}};
	const struct catalog_value *countries = catalog_value_get(terms, "countries");
	bool is_only = strcmp(catalog_value_get_text(countries, "rule"), "only") == 0;
	struct catalog_value *result = NULL;
	char name[CATALOG_CONCEPT_NAME_BYTES];
	struct text text = {0};

	for (size_t i = 0; i < COUNT(levels); i++)
		if (strcmp(catalog_value_get_text(terms, "access"), levels[i][0]) == 0)
			say(&text, "", levels[i][1]);
	say_all(&text, "Permitted: ", catalog_value_get(terms, "purposes"), "permitted");
	say_all(&text, "Prohibited: ", catalog_value_get(terms, "purposes"), "prohibited");
	say_all(&text, is_only ? "Use only in: " : "Use is prohibited in: ",
		catalog_value_get(countries, "codes"), NULL);
	if (catalog_value_get_bool(terms, "contract"))
		say(&text, "", "A signed contract is required");
	if (catalog_value_get(terms, "personal_data") != NULL)
		say(&text, "Personal data: ",
		    catalog_value_get_bool(terms, "personal_data") ? "yes" : "none");
	if (!is_complete && catalog_value_get(terms, "fee") != NULL)
		say(&text, "", "A fee is required");
	if (catalog_value_get_bool(terms, "custom"))
		say(&text, "", "Use is subject to a usage policy");
	if (is_complete)
		say_duties(&text, terms);
	for (size_t i = 0; is_complete && i < COUNT(quoted); i++) {
		const char *own = catalog_value_get_text(terms, quoted[i][0]);

		say(&text, quoted[i][1],
		    strcmp(quoted[i][0], "conditions") == 0 && catalog_concept_name(own, name) == 0
			    ? name
			    : own);
	}
	if (text.bytes.len == 0)
		say(&text, "", "No terms are specified for the dataset as a whole");
	if (is_complete)
		say(&text, "", "This is a summary, not legal advice");
	if (text.error == 0)
		result = catalog_value_new_string_n((const char *)text.bytes.bytes, text.bytes.len);
	catalog_buffer_close(&text.bytes);
	return result;
}

struct catalog_value *catalog_terms_wording_statement(const struct catalog_value *listing)
{
	struct catalog_value *terms = catalog_terms_statement(listing);

	catalog_map_value(&terms, "summary", catalog_terms_wording(terms, true));
	return terms;
}
