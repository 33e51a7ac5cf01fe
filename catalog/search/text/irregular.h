/* catalog/search/text/irregular.h - irregular plurals and spelling variants that stemmers miss:
 * "women", "Museen", "labour".
 */
#ifndef CATALOG_SEARCH_TEXT_IRREGULAR_H
#define CATALOG_SEARCH_TEXT_IRREGULAR_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_IRREGULAR_MORE 8 /* bytes by which a base may be longer than the word */

/* The lists of one language. */
struct catalog_index_irregular {
	const char *language;
	uint64_t heads[16]; /* beginnings and lengths of the words, as bits: few others are so */
	uint64_t tails[16]; /* likewise the last two bytes of the endings */
};

/* Open those of a language (two letters, borrowed); one that has none has no irregular word. */
void catalog_index_irregular_open(const char *language,
				  struct catalog_index_irregular *ret_irregular);

/* The form that a stemmer is to be given for a word, as catalog/search/text/letter has it, in
 * ret_base, which has room for it; or "=" and the stem itself, where a stemmer would make that of
 * another word.  Returns its length; 0 if the word is regular. */
size_t catalog_index_irregular_find(const struct catalog_index_irregular *irregular,
				    struct catalog_span word, char *ret_base);

#endif
