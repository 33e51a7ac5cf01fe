/* catalog/vocabulary/renaming.h - removes a text from a listing, and keeps its attached files.
 *
 * catalog_mention_replace() would drop the link INBOX/files/KEY/Ann-Lee-notes.csv, and so the
 * download.  A file is stored under its checksum, so it can be renamed to notes.csv instead.
 */
#ifndef CATALOG_VOCABULARY_RENAMING_H
#define CATALOG_VOCABULARY_RENAMING_H

#include "catalog/base/value.h"

/* As catalog_mention_replace(), but first rename the attached files whose names have the text,
 * wherever value refers to them.  No two files get the same name.  value is a listing, or a map
 * that contains listings. */
struct catalog_value *catalog_renaming_replace(const struct catalog_value *value, const char *lower,
					       const char *replacement);

#endif
