/* catalog/reader/core/encoding.h - chooses the character encoding of a file.
 *
 * The first of these decides: the option `encoding`, a byte order mark, UTF-8 text, a declaration
 * in XML or HTML, and the option `saved_encoding`.  Otherwise, uchardet makes a proposal.
 * UTF-8 precedes the declaration because text editors convert a file without changing that.
 *
 * The detector is sometimes wrong, and must not change published text.  For example, it may read
 * "Plzeò" in a short file.  If the option `published_words` has "Plzeň", the encoding that gives
 * this word is proposed instead.
 *
 * Time     one pass for UTF-8, and at most three for other encodings.
 * Memory   independent of the file's size.
 */
#ifndef CATALOG_READER_CORE_ENCODING_H
#define CATALOG_READER_CORE_ENCODING_H

#include <stdio.h>

#include "catalog/reader/core/fact.h"
#include "catalog/reader/core/types.h"

#define CATALOG_READER_ENCODING_NAME_BYTES 64
#define CATALOG_READER_ENCODING_INVALID                                                            \
	"found bytes that are not valid in the encoding of the file; type this line again, or "    \
	"use --encoding NAME"

struct catalog_reader_encoding {
	char name[CATALOG_READER_ENCODING_NAME_BYTES]; /* ICU name; "" for UTF-8 */
	unsigned mark_bytes;                           /* length of the byte order mark */
	bool is_guessed; /* neither the file nor the option `encoding` states it */
	/* A decoded cell or line with non-ASCII text; "" for a Unicode encoding. */
	char example[CATALOG_READER_FACT_SAMPLE_BYTES];
};

/* Choose the encoding of file, changing its position.  given replaces options->encoding, and both
 * may be NULL.  Returns 0, -EINVAL if the given or the saved name is unknown, -EIO, -ENOMEM. */
int catalog_reader_encoding_find(FILE *file, const char *given,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_encoding *ret_encoding);

/* Move *text to its next word that could tell encodings apart: one of at least five bytes that is
 * not ASCII.  Returns its length, or 0 at the end of the text. */
static inline size_t catalog_reader_encoding_next_word(const char **text)
{
	for (const char *at = *text; *at != '\0'; at++) {
		bool is_ascii = true;

		for (*text = at; (*at & 0x80) != 0 || ((*at | 0x20) >= 'a' && (*at | 0x20) <= 'z');
		     at++)
			is_ascii &= (*at & 0x80) == 0;
		if (!is_ascii && at - *text >= 5)
			return (size_t)(at - *text);
		if (*at == '\0')
			break;
	}
	return 0;
}

#endif
