#include "catalog/vocabulary/placeholder.h"

#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"

extern const struct catalog_wordlist catalog_list_placeholders;

#define WORD_MAX 40 /* letters of the longest, and more */

bool catalog_placeholder_is(const char *text, size_t len)
{
	char word[WORD_MAX + 1];

	return catalog_fold_compact(text, len, word, sizeof word) &&
	       (word[0] == '\0' || catalog_wordlist_has(&catalog_list_placeholders, word));
}
