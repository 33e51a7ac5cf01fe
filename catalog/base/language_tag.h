/* catalog/base/language_tag.h - the syntax of language tags (RFC 5646). */
#ifndef CATALOG_BASE_LANGUAGE_TAG_H
#define CATALOG_BASE_LANGUAGE_TAG_H

#define CATALOG_LANGUAGE_TAG_BYTES 36 /* with the NUL */

/* Whether a text consists of subtags of 1 to 8 letters and digits, the first of 2 or more letters
 * (or x, i), and is within the limit. */
bool catalog_language_tag_is_valid(const char *tag);

/* Copy a valid tag in its conventional case, such as "zh-Hant-TW". */
void catalog_language_tag_normalise(const char *tag, char ret_tag[CATALOG_LANGUAGE_TAG_BYTES]);

#endif
