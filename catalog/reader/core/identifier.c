#include "catalog/reader/core/identifier.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/heading.h"
#include "catalog/base/one_of.h"
#include "catalog/base/wordlist.h"
#include "catalog/format/naming.h"
#include "catalog/vocabulary/placeholder.h"

#define PLACEHOLDER_BYTES_MAX 60 /* without its remark */

extern const struct catalog_wordlist catalog_list_identifiers, catalog_list_cells_unassigned;

/* The length of text without a remark in parentheses or after a dash. */
static size_t len_before_remark(const char *text)
{
	size_t len = strcspn(text, "(");
	const char *dash = strstr(text, " - ");

	if (dash != NULL && (size_t)(dash - text) < len)
		len = (size_t)(dash - text);
	return len > 0 ? len : strlen(text);
}

bool catalog_reader_identifier_is_placeholder(const char *text)
{
	static const char *const signs[] = {"./", "-", "--", "---", "–", "—", "?"};
	char word[CATALOG_HEADING_BYTES_MAX + 1];
	size_t len = len_before_remark(text);

	if (len > PLACEHOLDER_BYTES_MAX || strcspn(text, "0123456789") < len)
		return false;
	catalog_heading_normalise(text, len, word);
	if (word[0] == '\0')
		return catalog_one_of_texts(text, signs, COUNT(signs));
	return catalog_placeholder_is(text, len) ||
	       catalog_wordlist_has(&catalog_list_identifiers, word) ||
	       catalog_wordlist_has(&catalog_list_cells_unassigned, word);
}

static bool is_placeholder_at(const struct catalog_value *list, size_t i)
{
	const char *text = catalog_value_text(catalog_value_at(list, i, NULL));

	return text != NULL && catalog_reader_identifier_is_placeholder(text);
}

int catalog_reader_identifier_settle(struct catalog_reader_build *build)
{
	const struct catalog_reader_build_target target = {build->listing, "", "identifier",
							   "identifier"};
	const struct catalog_value *list = catalog_value_get(build->listing, "identifier");
	size_t count = catalog_value_count(list), first = 0;
	struct catalog_value *all;

	while (first < count && !is_placeholder_at(list, first))
		first++;
	if (first == count)
		return 0;
	all = catalog_value_take(build->listing, "identifier");
	catalog_reader_build_repaired(build, &target, count == 1 ? catalog_value_first(all) : all);
	for (size_t i = 0; i < count; i++)
		if (!is_placeholder_at(all, i))
			catalog_reader_build_append(
				build, &target,
				catalog_value_clone(catalog_value_at(all, i, NULL)));
	catalog_value_free(all);
	return build->error;
}

static bool is_usable(const char *name, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	return name != NULL && catalog_id_make(name, ret_id) == 0;
}

/* The name of a dataset in its source, apart from identifiers: its IRI, or CKAN's "id". */
static const char *source_name(const struct catalog_value *listing)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	const char *name = catalog_value_text(catalog_value_get(extra, "@id"));

	if (name == NULL)
		name = catalog_value_text(catalog_value_get(extra, "id"));
	return name == NULL || catalog_reader_naming_is_root(name) ||
			       catalog_reader_identifier_is_placeholder(name)
		       ? NULL
		       : name;
}

bool catalog_reader_identifier_find(const struct catalog_reader_build *build, const char *given,
				    char ret_id[CATALOG_ID_BYTES_MAX + 1], bool *ret_has_identifier)
{
	const char *names[CATALOG_READER_NAMING_MAX];
	const char *former = build->is_exact ? NULL : catalog_reader_naming_former(build->listing);

	catalog_reader_naming_list(build->listing, names);
	if (given != NULL && !build->is_exact &&
	    (catalog_reader_naming_is_root(given) ||
	     catalog_reader_identifier_is_placeholder(given)))
		given = NULL;
	*ret_has_identifier = is_usable(given, ret_id) || is_usable(names[0], ret_id) ||
			      (former != NULL && catalog_reader_identifier_is_placeholder(former) &&
			       is_usable(source_name(build->listing), ret_id));
	if (*ret_has_identifier)
		return true;
	/* Several RO-Crates may list the same file. */
	if (former != NULL && catalog_reader_naming_is_root(former) && names[4] != NULL)
		names[2] = names[3] = NULL;
	for (size_t i = 1; i < CATALOG_READER_NAMING_MAX; i++)
		if (is_usable(names[i], ret_id))
			return true;
	return false;
}
