#include "catalog/vocabulary/sign_in.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/storage.h"

extern const struct catalog_wordlist catalog_list_sign_in_all, catalog_list_sign_in_some,
	catalog_list_sign_in_bucket;

/* Replace each run of white space and hyphens with one space. */
static void join_words(char *text)
{
	char *to = text;

	for (const char *from = text; *from != '\0'; from++) {
		if (strchr(" \t\r\n-", *from) == NULL)
			*to++ = *from;
		else if (to > text && to[-1] != ' ')
			*to++ = ' ';
	}
	*to = '\0';
}

/* Whether a text has one of the phrases, and does not negate it. */
static bool text_states(const char *text, const struct catalog_wordlist *phrases)
{
	size_t size = text != NULL ? 3 * strlen(text) + 8 : 0;
	bool is_stated = false;
	char *plain;

	if (text == NULL || text[0] == '\0')
		return false;
	plain = malloc(size);
	if (plain == NULL)
		return true;
	(void)catalog_casefold_write(text, plain, size); /* "" on failure */
	join_words(plain);
	for (size_t i = 0; i < phrases->count && !is_stated; i++)
		for (const char *at = plain;
		     !is_stated && (at = strstr(at, phrases->entries[i].word)) != NULL; at++)
			is_stated = catalog_restriction_holds(plain, at);
	free(plain);
	return is_stated;
}

/* The same for the texts of a listing or distribution, in all languages. */
static bool states(const struct catalog_value *map, const struct catalog_wordlist *phrases)
{
	static const char *const keys[] = {"title", "description", "rights"};

	for (size_t i = 0; i < COUNT(keys); i++) {
		const struct catalog_value *texts = catalog_value_get(map, keys[i]);

		for (size_t k = 0; k < catalog_value_count(texts); k++)
			if (text_states(catalog_value_text(catalog_value_at(texts, k, NULL)),
					phrases))
				return true;
	}
	return text_states(catalog_value_get_text(map, "license"), phrases);
}

static bool is_closed_bucket(const char *address)
{
	struct catalog_storage storage;
	char *bucket;

	if (catalog_storage_read(address, &storage) != 0)
		return false;
	bucket = storage.address + strlen("s3://");
	bucket[strcspn(bucket, "/")] = '\0';
	return text_states(bucket, &catalog_list_sign_in_bucket);
}

bool catalog_sign_in_is_for_file(const struct catalog_value *file)
{
	return is_closed_bucket(catalog_value_get_text(file, "downloadURL")) ||
	       is_closed_bucket(catalog_value_get_text(file, "accessURL")) ||
	       states(file, &catalog_list_sign_in_all) || states(file, &catalog_list_sign_in_some);
}

bool catalog_sign_in_is_for_all(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	if (catalog_access_read(catalog_value_text(catalog_value_get(listing, "accessRights"))) !=
		    '\0' ||
	    states(listing, &catalog_list_sign_in_all))
		return true;
	if (!states(listing, &catalog_list_sign_in_some))
		return false;
	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (catalog_sign_in_is_for_file(catalog_value_at(files, i, NULL)))
			return false; /* the listing speaks of this file */
	return true;
}
