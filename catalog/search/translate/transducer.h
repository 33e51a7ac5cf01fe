/* catalog/search/translate/transducer.h - lists the word pairs of an Apertium bilingual dictionary,
 * given as the text that lt-print writes (AT&T format).
 *
 * A line is an arc ("FROM TO INPUT OUTPUT WEIGHT", separated by tabs), a final state ("STATE
 * WEIGHT"), or "--" between sections. A path from state 0 to a final state spells a pair. Grammar
 * tags are dropped, and so are the patterns for numbers, addresses and abbreviations. No side
 * effects.
 *
 * Limits  CATALOG_WORDS_TRANSDUCER_BYTES_MAX of text. The number of paths can be exponential, so
 *         the walk ends with -E2BIG after a number of steps in proportion to the text.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TRANSDUCER_H
#define CATALOG_SEARCH_TRANSLATE_TRANSDUCER_H

#include "catalog/search/translate/entry.h"

#define CATALOG_WORDS_TRANSDUCER_BYTES_MAX ((size_t)256 * 1024 * 1024)

/* Call each for every pair; a pair may be repeated. Returns 0, -EBADMSG, -E2BIG, -ENOMEM, or what
 * each returns. */
int catalog_words_transducer_read(struct catalog_span text, catalog_words_entry_each each,
				  void *arg);

#endif
