/* catalog/search/translate/entry.h - parses a dictionary entry into translations, dropping remarks
 * in brackets. Pure functions.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_ENTRY_H
#define CATALOG_SEARCH_TRANSLATE_ENTRY_H

#include "catalog/base/buffer.h"
#include "catalog/search/translate/table.h"

/* One of the translations of a word: the texts are borrowed for the call. */
typedef int (*catalog_words_entry_each)(void *arg, const char *word, const char *translation,
					unsigned rank);

/* Call each for the translations of an entry of dictd's, as FreeDict lays them out: the word, its
 * sound and kind in a line, then translations, remarks and examples.  Returns 0, or what each did.
 */
int catalog_words_entry_dictd(struct catalog_span text, catalog_words_entry_each each, void *arg);

/* The same of a line of CC-CEDICT: both ways to write a word, its sound, what it means. */
int catalog_words_entry_cedict(struct catalog_span line, catalog_words_entry_each each, void *arg);

#endif
