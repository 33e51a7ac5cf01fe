/* catalog/search/semantic/nonsense.h - recognises a query that was typed at random.
 *
 * "asdfgh qwerty" has a vector and nearest listings like any other text, and they stand out as much
 * as right answers do.  That no listing has its words proves nothing either, because the same is
 * true of a question in another language.  So only the spelling is judged, and only by patterns
 * that no language has.  An invented word that can be pronounced is not recognised by itself.
 */
#ifndef CATALOG_SEARCH_SEMANTIC_NONSENSE_H
#define CATALOG_SEARCH_SEMANTIC_NONSENSE_H

/* Return whether a text has no letters, or at least half of them are in words typed at random.
 * If no listing matches any word, even in translation, one unpronounceable word is enough. */
bool catalog_nonsense_is(const char *text, bool is_unmatched);

#endif
