/* catalog/reader/core/encoding.h - detects the character encoding of a file.
 *
 * A byte order mark decides. Without one, valid UTF-8 is UTF-8, whatever an XML declaration states.
 * Otherwise the declaration applies. The last resort is the encoding in which the header is
 * recognised or the letters belong to one language; if there are few non-ASCII letters, that must
 * be the language of the other words. One invalid byte in a hundred is tolerated as pasted text.
 *
 * Time     one pass for UTF-8, at least two for other encodings.
 * Memory   bounded, independent of the file's size.
 */
#ifndef CATALOG_READER_CORE_ENCODING_H
#define CATALOG_READER_CORE_ENCODING_H

#include <stdbool.h>
#include <stdio.h>

#define CATALOG_READER_ENCODING_NAME_BYTES 64

struct catalog_reader_encoding {
	char name[CATALOG_READER_ENCODING_NAME_BYTES];   /* as ICU knows it; "" for UTF-8 */
	unsigned mark_bytes;                             /* before the text */
	bool is_guessed;                                 /* neither marked nor declared */
	bool has_strays;                                 /* a few bytes are no character of it */
	char strays[CATALOG_READER_ENCODING_NAME_BYTES]; /* the encoding in which they are one; ""
							  */
};

/* Whether the first len bytes of word, UTF-8, are what catalogues call a column. */
typedef bool (*catalog_reader_encoding_knows)(const char *word, size_t len);

/* Find the encoding of file, whose position changes.  tag is the language of its text, if anybody
 * says, which decides where the letters of a few words do not; or NULL, as knows may be.  Returns
 * 0, -EIO, -ENOMEM. */
int catalog_reader_encoding_find(FILE *file, const char *tag, catalog_reader_encoding_knows knows,
				 struct catalog_reader_encoding *ret_encoding);

/* The encoding of a name as people write it ("latin1", "Windows-1252", "big5").
 * Returns 0, -EINVAL if nobody knows it. */
int catalog_reader_encoding_named(const char *name, struct catalog_reader_encoding *ret_encoding);

/* Find out whether file, whose position changes, has strays in an encoding that was named.
 * Returns 0, -EIO, -ENOMEM. */
int catalog_reader_encoding_look(FILE *file, struct catalog_reader_encoding *encoding);

#endif
