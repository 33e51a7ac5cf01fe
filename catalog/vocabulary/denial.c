#include "catalog/vocabulary/denial.h"

#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"

#define WORD_BYTES 16 /* of the longest, and more */

extern const struct catalog_wordlist catalog_list_denials;

enum catalog_denial catalog_denial_of(const char *word, size_t len)
{
	char copy[WORD_BYTES] = "", lower[WORD_BYTES];
	const char *kind;

	if (len >= sizeof copy)
		return CATALOG_DENIAL_NONE;
	memcpy(copy, word, len);
	if (catalog_casefold_write(copy, lower, sizeof lower) == 0)
		return CATALOG_DENIAL_NONE;
	kind = catalog_wordlist_concept(&catalog_list_denials, lower);
	if (kind == NULL)
		return CATALOG_DENIAL_NONE;
	return strcmp(kind, "not") == 0 ? CATALOG_DENIAL_NOT : CATALOG_DENIAL_WITHOUT;
}
