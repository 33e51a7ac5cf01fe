/* catalog/reader/core/meaning.h - the form in which the reader receives the meanings of values.
 *
 * options->meanings has two lines for each value, and those of one column are adjacent.  The first
 * is "KEY=value" or "KEY:hash".  The second is one of these words, or a JSON map of terms.  Unless
 * release 0.6.0 stored the answer, a tab and a sign follow the map.
 */
#ifndef CATALOG_READER_CORE_MEANING_H
#define CATALOG_READER_CORE_MEANING_H

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/hash.h"

#define CATALOG_READER_MEANING_ACCEPTED "accepted"
#define CATALOG_READER_MEANING_PRIVATE  "private"

/* The signs: further wording of the cell is a condition, or a mere label. */
#define CATALOG_READER_MEANING_CONDITION '+'
#define CATALOG_READER_MEANING_LABEL     '-'

/* Whether a column with this target keeps such wording as rights. */
static inline bool catalog_reader_meaning_takes_wording(const char *target)
{
	return strcmp(target, "accessRights") == 0 ||
	       strncmp(target, "rights", strlen("rights")) == 0;
}

/* Hash a value, ignoring its case. */
static inline void catalog_reader_meaning_hash(const char *salt, const char *value,
					       char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	char text[256];
	struct catalog_hash hash;
	size_t len;

	(void)snprintf(text, sizeof text, "%s=%s", salt, value); /* the reader shortens values */
	for (len = 0; text[len] != '\0'; len++)
		text[len] = (char)tolower((unsigned char)text[len]);
	catalog_hash_of(text, len, &hash);
	catalog_hash_to_hex(&hash, ret_hex);
	ret_hex[24] = '\0';
}

#endif
