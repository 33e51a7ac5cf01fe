/* catalog/vocabulary/reader_language.h - languages by the codes, names and concepts that catalogues use. */
#ifndef CATALOG_VOCABULARY_READER_LANGUAGE_H
#define CATALOG_VOCABULARY_READER_LANGUAGE_H

#include <stdbool.h>

#define CATALOG_READER_LANGUAGE_BYTES 36

/* The BCP 47 tag of a language named by a tag ("pt_br" is pt-BR), a code of ISO 639-2 or -3
 * ("SPA"), its English name, or its concept of the European Union's or the Library of Congress's
 * authority.  Returns 0, -ENOENT if text names no language plainly. */
int catalog_reader_language_find(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES]);

/* Whether text, for which that function found tag, only has the shape of a code: "Go", "SQL". */
bool catalog_reader_language_is_unknown_code(const char *text, const char *tag);

#endif
