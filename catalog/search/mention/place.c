#include "catalog/search/mention/place.h"

#include <stdlib.h>
#include <string.h>

#include <unicode/uloc.h>

#include "catalog/search/mention/gazetteer.h"

static int compare_code(const void *code, const void *place)
{
	return strcmp(code, catalog_place_code(place));
}

const struct catalog_place *catalog_place_find(const char *code)
{
	return bsearch(code, catalog_gazetteer_places, catalog_gazetteer_place_count,
		       sizeof *catalog_gazetteer_places, compare_code);
}

enum catalog_place_kind catalog_place_kind(const struct catalog_place *place)
{
	return (enum catalog_place_kind)place->kind;
}

const char *catalog_place_code(const struct catalog_place *place)
{
	return catalog_gazetteer_strings + place->code;
}

const char *catalog_place_countries(const struct catalog_place *place)
{
	return catalog_gazetteer_strings + place->countries;
}

const struct catalog_place *catalog_place_next_region(const struct catalog_place *region)
{
	for (region = region != NULL ? region + 1 : catalog_gazetteer_places;
	     region < catalog_gazetteer_places + catalog_gazetteer_place_count; region++)
		if (region->kind == CATALOG_PLACE_REGION)
			return region;
	return NULL;
}

bool catalog_place_is_in(const struct catalog_place *place, const struct catalog_place *region)
{
	const char *codes = catalog_place_countries(place), *all = catalog_place_countries(region);
	size_t count = (strlen(codes) + 1) / 3, len = strlen(all), outside = 0;

	for (size_t i = 0; i < count && outside * 10 <= count; i++)
		outside += memmem(all, len, codes + 3 * i, 2) == NULL;
	return outside * 10 <= count;
}

static bool is_traditional_chinese(const char *language)
{
	UErrorCode status = U_ZERO_ERROR;
	char likely[ULOC_FULLNAME_CAPACITY];

	uloc_addLikelySubtags(language, likely, sizeof likely, &status);
	return status == U_ZERO_ERROR && strncmp(likely, "zh_Hant", 7) == 0;
}

const char *catalog_place_name(const struct catalog_place *place, const char *language)
{
	const struct catalog_gazetteer_name *names = catalog_gazetteer_names + place->first_name;
	const struct catalog_gazetteer_name *best = NULL;
	uint64_t wanted = catalog_gazetteer_language(language);
	bool is_traditional = (wanted & (wanted - 1)) != 0 && is_traditional_chinese(language);

	for (size_t i = 0; i < place->name_count; i++) {
		const char *tag = catalog_gazetteer_languages[names[i].language];

		if ((wanted >> names[i].language & 1) == 0)
			continue;
		if ((strcmp(tag, "zh_Hant") == 0) == is_traditional)
			return catalog_gazetteer_strings + names[i].text;
		if (best == NULL)
			best = &names[i];
	}
	return catalog_gazetteer_strings + (best != NULL ? best : names)->text;
}

/* Append a name unless the list has it or is full.  Equal strings have one address. */
static size_t add_name(const char *names[CATALOG_PLACE_NAMES_MAX], size_t count, const char *name)
{
	for (size_t i = 0; i < count; i++)
		if (names[i] == name)
			return count;
	if (count < CATALOG_PLACE_NAMES_MAX)
		names[count++] = name;
	return count;
}

size_t catalog_place_names(const struct catalog_place *place, const char *language,
			   const char *ret_names[CATALOG_PLACE_NAMES_MAX])
{
	const struct catalog_gazetteer_name *names = catalog_gazetteer_names + place->first_name;
	uint64_t wanted = catalog_gazetteer_language(language);
	size_t count = 0;

	for (int pass = 0; pass < 2; pass++) {
		for (size_t i = 0; i < place->name_count; i++) {
			bool is_wanted = (wanted >> names[i].language & 1) != 0;
			bool is_main = names[i].language == 0 ||
				       (names[i].flags & CATALOG_GAZETTEER_LOCAL) != 0;

			if ((names[i].flags & CATALOG_GAZETTEER_ORDINARY) != 0 &&
			    names[i].language != 0 && !is_wanted)
				continue;
			if (pass == 0 ? is_main : is_wanted || language == NULL)
				count = add_name(ret_names, count,
						 catalog_gazetteer_strings + names[i].text);
		}
	}
	return count;
}
