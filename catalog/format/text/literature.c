#include "catalog/format/text/literature.h"

#include <ctype.h>
#include <string.h>

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_literature_works,
	catalog_list_literature_other_items;

#define WORD_BYTES 40 /* of the longest, and more */

/* The letters of the last part of a type, in small. */
static void read_word(const char *type, char ret_word[WORD_BYTES])
{
	size_t len = 0;

	for (; *type != '\0' && len + 1 < WORD_BYTES; type++) {
		if (*type == '/' || *type == '#')
			len = 0;
		else if (isalpha((unsigned char)*type))
			ret_word[len++] = (char)tolower((unsigned char)*type);
		else if (strchr(" -_", *type) == NULL)
			ret_word[len++] = '?'; /* what has other signs is another word */
	}
	ret_word[*type == '\0' ? len : 0] = '\0';
}

bool catalog_reader_literature_is(const char *type)
{
	char word[WORD_BYTES];

	read_word(type, word);
	return catalog_wordlist_has(&catalog_list_literature_works, word);
}

bool catalog_reader_literature_is_item(const char *type)
{
	char word[WORD_BYTES];

	read_word(type, word);
	return catalog_wordlist_has(&catalog_list_literature_works, word) ||
	       catalog_wordlist_has(&catalog_list_literature_other_items, word);
}

bool catalog_reader_literature_describes(const struct catalog_value *types)
{
	bool is_list = catalog_value_type(types) == CATALOG_VALUE_LIST, is_one = false;

	for (size_t i = 0; i < (is_list ? catalog_value_count(types) : 1); i++) {
		const struct catalog_value *type =
			is_list ? catalog_value_at(types, i, NULL) : types;
		const char *text =
			catalog_value_text(catalog_value_get(type, "resourceTypeGeneral"));

		if (text == NULL)
			text = catalog_value_text(type);
		if (text != NULL && strcasestr(text, "dataset") != NULL)
			return false;
		is_one = is_one || (text != NULL && catalog_reader_literature_is(text));
	}
	return is_one;
}
