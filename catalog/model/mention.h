/* catalog/model/mention.h - finds and replaces a text in all fields of a listing.
 *
 * lower is the text as catalog_casefold_write() gives it.  Strings, integers and the keys below
 * "extra" and "original" are searched, also with their percent-encoding decoded, and without their
 * HTML and Markdown emphasis: "Zoë Lee" is in "**Zo&euml;** Lee".  A text of under six bytes
 * matches only whole words: "Ali" is in "Mr Ali's" and "ali_2020", but not in "quality".  Scripts
 * without spaces, such as Chinese, have a boundary at every character.  Accents are ignored, except
 * that those of a short text may only be absent: "Đức" is in "Duc", but not in "dục".  "-", "_",
 * "." and "+" count as spaces: "Ann Lee" is in "Ann-Lee.csv".
 *
 * A text that is not short also matches in its *joined* form, which ignores all separators
 * (catalog/base/casefold.h) on both sides.  Such a match must consist of whole words: "Ann Lee" is
 * in "AnnLee.csv", but not in "JoannLeeds".
 */
#ifndef CATALOG_MODEL_MENTION_H
#define CATALOG_MODEL_MENTION_H

#include "catalog/base/value.h"

#define CATALOG_MENTION_SHORT_BYTES  6 /* a text of fewer bytes is short */
#define CATALOG_MENTION_JOINED_BYTES 2048

/* Whether the len bytes at a place in text, which equal a text of wanted_len bytes, mention it. */
bool catalog_mention_counts(const char *text, const char *at, size_t len, size_t wanted_len);

/* Write the joined form of a text, without accents.  Returns its length, or 0 if it has none
 * because it is short or too long. */
size_t catalog_mention_join(const char *lower, char ret_joined[CATALOG_MENTION_JOINED_BYTES]);

/* Whether a word starts or ends at a place in text. */
bool catalog_mention_is_boundary(const char *text, const char *at);

/* Whether the len bytes of a joined form are a number that is too long to match by chance.  It
 * needs no boundaries, because a country code may precede it. */
bool catalog_mention_is_long_number(const char *joined, size_t len);

/* As catalog_casefold_find(), for the first mention that starts at or after `from` in text. */
const char *catalog_mention_next(const char *text, const char *from, const char *lower,
				 size_t *ret_len);

/* Call visit, which may be NULL, for each text that contains lower, with the key of the listing
 * under which it is.  Returns their number. */
typedef void catalog_mention_visit(void *arg, const char *property, const char *text);
size_t catalog_mention_each(const struct catalog_value *listing, const char *lower,
			    catalog_mention_visit *visit, void *arg);

/* Call visit for every text that is searched in the value of a property or, if property is NULL, in
 * a dataset or file. */
void catalog_mention_texts(const char *property, const struct catalog_value *value,
			   catalog_mention_visit *visit, void *arg);

/* The same for one text, which is visited as it is and in its decoded forms. */
void catalog_mention_text(const char *text, catalog_mention_visit *visit, void *arg);

/* A copy of a listing with the text replaced.  If replacement is "", a URL or email address
 * is removed entirely, because the rest would name something else.  So are integers, the
 * members whose key has the text, and values that become empty.  The heading of a shown column is
 * edited instead.  A link that encodes the text is always removed, and a value whose markup hides
 * the text loses its markup.  The caller owns the result and must check it; NULL: out of memory. */
struct catalog_value *catalog_mention_replace(const struct catalog_value *listing,
					      const char *lower, const char *replacement);

#endif
