#include "catalog/vocabulary/reader_country.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/country_forms.h"
#include "catalog/base/casefold.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/tables.h"

extern const struct catalog_wordlist catalog_list_countries, catalog_list_country_aliases;

static int copy(const char *alpha2, char ret_country[3])
{
	memcpy(ret_country, alpha2, 3);
	return 0;
}

static int find_code(const char *code, char ret_country[3])
{
	for (size_t i = 0; i < catalog_countries_count; i++)
		if (strcmp(code, catalog_countries_table[i].alpha2) == 0 ||
		    strcmp(code, catalog_countries_table[i].alpha3) == 0)
			return copy(catalog_countries_table[i].alpha2, ret_country);
	return -ENOENT;
}

static int find_name(const char *text, const char *lower, char ret_country[3])
{
	const char *alpha2;

	for (size_t i = 0; i < catalog_countries_count; i++)
		if (strcasecmp(text, catalog_countries_table[i].name) == 0)
			return copy(catalog_countries_table[i].alpha2, ret_country);
	alpha2 = catalog_fold_concept(&catalog_list_country_aliases, text, strlen(text));
	if (alpha2 == NULL)
		alpha2 = catalog_wordlist_concept(&catalog_list_countries, lower);
	return alpha2 != NULL ? copy(alpha2, ret_country) : -ENOENT;
}

int catalog_reader_country_find(const char *text, char ret_country[3])
{
	static const char *const prefixes[] = {
		"http://publications.europa.eu/resource/authority/country/",
		"https://publications.europa.eu/resource/authority/country/",
		"http://publications.europa.eu/mdr/authority/country/",
	};
	char lower[100], plain[100];

	assert(text != NULL);
	for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
		if (strncmp(text, prefixes[i], strlen(prefixes[i])) == 0)
			return find_code(text + strlen(prefixes[i]), ret_country);
	if (find_code(text, ret_country) == 0)
		return 0;
	/* "" is the name of none. */
	(void)catalog_casefold_write(text, lower, sizeof lower);
	if (find_name(text, lower, ret_country) == 0)
		return 0;
	return catalog_country_forms_strip(lower, plain, sizeof plain)
		       ? find_name(plain, plain, ret_country)
		       : -ENOENT;
}

const char *catalog_reader_country_name(const char *alpha2)
{
	for (size_t i = 0; i < catalog_countries_count; i++)
		if (strcasecmp(alpha2, catalog_countries_table[i].alpha2) == 0)
			return catalog_countries_table[i].name;
	return NULL;
}
