/* catalog/vocabulary/concept.c - a URL without scheme and "www." is looked up by its beginning,
 * which says what kind of thing the rest names.
 */
#include "catalog/vocabulary/concept.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <unicode/uloc.h>

#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/reader_country.h"
#include "catalog/vocabulary/reader_language.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/url.h"

extern const struct catalog_wordlist catalog_list_inspire_labels, catalog_list_frequency_labels,
	catalog_list_access_labels, catalog_list_interval_labels;

static int give(const char *name, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	if (name == NULL || strlen(name) >= CATALOG_CONCEPT_NAME_BYTES)
		return -ENOENT;
	memcpy(ret_name, name, strlen(name) + 1);
	return 0;
}

static int find(const struct catalog_wordlist *labels, const char *code,
		char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return give(catalog_fold_concept(labels, code, strlen(code)), ret_name);
}

/* Any licence that is known by its address. */
static int name_address(const char *core, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	struct catalog_licence licence;

	return strchr(core, '/') != NULL && catalog_licence_read(core, strlen(core), &licence) == 0
		       ? give(licence.name, ret_name)
		       : -ENOENT;
}

static int name_frequency(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(&catalog_list_frequency_labels, code, ret_name);
}

static int name_access(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(&catalog_list_access_labels, code, ret_name);
}

static int name_inspire(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return find(&catalog_list_inspire_labels, code, ret_name);
}

static int name_theme(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	struct catalog_theme theme;

	if (catalog_theme_find(code, strlen(code), &theme) != 0 || theme.code == NULL)
		return -ENOENT;
	return give(catalog_theme_label(theme.code), ret_name);
}

static int name_country(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	char country[3];

	return catalog_reader_country_find(code, country) == 0
		       ? catalog_concept_country(country, ret_name)
		       : -ENOENT;
}

static int name_language(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	return catalog_reader_language_find(code, tag) == 0
		       ? catalog_concept_language(tag, ret_name)
		       : -ENOENT;
}

static int name_file_type(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return give(code, ret_name);
}

int catalog_concept_name(const char *text, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
#define AUTHORITY "publications.europa.eu/resource/authority/"
	static const struct {
		const char *start;
		int (*name)(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES]);
	} kinds[] = {
		{AUTHORITY "frequency/", name_frequency},
		{AUTHORITY "access-right/", name_access},
		{AUTHORITY "data-theme/", name_theme},
		{AUTHORITY "country/", name_country},
		{AUTHORITY "language/", name_language},
		{AUTHORITY "file-type/", name_file_type},
		{"inspire.ec.europa.eu/", name_inspire},
	};
	struct catalog_span url = catalog_url_core(text);
	char core[160];

	if (url.len >= sizeof core)
		return -ENOENT;
	memcpy(core, url.bytes, url.len);
	core[url.len] = '\0';
	for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
		if (strncmp(core, kinds[i].start, strlen(kinds[i].start)) == 0)
			return kinds[i].name(core + strlen(kinds[i].start), ret_name);
	return find(&catalog_list_interval_labels, core, ret_name) == 0
		       ? 0
		       : name_address(core, ret_name);
}

int catalog_concept_language(const char *tag, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	UErrorCode status = U_ZERO_ERROR;
	UChar name[CATALOG_CONCEPT_NAME_BYTES];
	int32_t len = uloc_getDisplayName(tag, "en", name, CATALOG_CONCEPT_NAME_BYTES, &status);

	/* What ICU does not know comes back as it was, with a warning; nothing is the machine's
	 * own. */
	if (tag[0] == '\0' || status != U_ZERO_ERROR || len <= 0)
		return -ENOENT;
	for (int32_t i = 0; i < len; i++)
		if (name[i] > 0x7f)
			return -ENOENT;
	for (int32_t i = 0; i <= len; i++)
		ret_name[i] = (char)name[i];
	return 0;
}

int catalog_concept_country(const char *code, char ret_name[CATALOG_CONCEPT_NAME_BYTES])
{
	return give(catalog_reader_country_name(code), ret_name);
}
