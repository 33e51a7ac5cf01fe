/* catalog/base/casefold.h - normalises typed text for comparison and for parsing numbers. */
#ifndef CATALOG_BASE_CASEFOLD_H
#define CATALOG_BASE_CASEFOLD_H

#include <stddef.h>

/* Copy text in lower case with accents composed.  Digits of any script, full-width letters
 * ("ＣＳＶ") and Arabic decimal and thousands separators become ASCII; invalid UTF-8 is dropped.
 * Returns the length, or 0 and "" if it would be room bytes or more. */
size_t catalog_casefold_write(const char *text, char *ret_lower, size_t room);

/* With is_plain, also remove accents and compose all scripts: "Łódź" becomes "lodz". */
size_t catalog_casefold_write_as(const char *text, bool is_plain, char *ret_lower, size_t room);

/* The bytes of white space, including no-break spaces, at the start of text. */
size_t catalog_casefold_spaces(const char *text);

/* Find the first place in text that has lower, written with the same is_plain, and its length
 * there.  A space matches any run of white space.  NULL if there is none, or if lower is "". */
const char *catalog_casefold_find(const char *text, const char *lower, bool is_plain,
				  size_t *ret_len);

#define CATALOG_CASEFOLD_GAP " -_.+" /* separates words in file names, links and ids */

/* Reduce a lower-case text to its words, with single spaces: "a.lee--2020." becomes "a lee 2020".
 * Returns the new length. */
size_t catalog_casefold_words(char *lower);

/* As catalog_casefold_find() for such words.  A space also matches any run of the signs above. */
const char *catalog_casefold_find_words(const char *text, const char *words, bool is_plain,
					size_t *ret_len);

/* The bytes of the separator at the start of a lower-case text, or 0.  Separators are the signs
 * above and the others that divide a name or a telephone number: white space, dashes, brackets,
 * slashes, apostrophes and middle dots.  Commas and the like divide a list, so they do not count.
 */
size_t catalog_casefold_separator(const char *lower);

/* As catalog_casefold_find() with is_plain, but all separators in text are skipped, and joined has
 * none: "josemuller" is in "José Müller". */
const char *catalog_casefold_find_joined(const char *text, const char *joined, size_t *ret_len);

/* A bit for each three consecutive bytes of lower-case words.  A text can only contain the words of
 * a query if its sieve has all bits of the query's.  {0} is empty. */
struct catalog_casefold_sieve {
	unsigned char bits[256];
};
void catalog_casefold_sieve_add(struct catalog_casefold_sieve *sieve, const char *text);
bool catalog_casefold_sieve_has(const struct catalog_casefold_sieve *sieve,
				const struct catalog_casefold_sieve *query);

#endif
