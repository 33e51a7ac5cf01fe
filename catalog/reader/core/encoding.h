/* catalog/reader/core/encoding.h - chooses the character encoding of a file.
 *
 * The bytes "Plze\xf2" are "Plzeň" in one encoding and "Plzeò" in another, and nothing in them says
 * which.  So the first of these decides: the option `encoding`, a byte order mark, UTF-8 text, a
 * declaration in XML or HTML, the option `saved_encoding`, and the charset in `content_type`.
 * UTF-8 precedes the declaration because text editors convert a file without changing that.
 *
 * Otherwise the file is read with uchardet's proposal, which is often wrong for short text.  A
 * person must confirm it before anything is signed (node/source/layout/encoding.h).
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
	/* The proposal of uchardet or the server, with its example, if it gives other text. */
	char other[CATALOG_READER_ENCODING_NAME_BYTES];
	char other_example[CATALOG_READER_FACT_SAMPLE_BYTES];
};

enum catalog_reader_encoding_use {
	CATALOG_READER_ENCODING_STRICT,  /* the decoder stops at invalid bytes */
	CATALOG_READER_ENCODING_LENIENT, /* it replaces them */
};

struct UConverter;

/* Choose the encoding of file, changing its position.  given replaces options->encoding, and both
 * may be NULL.  Returns 0, -EINVAL if the given or the saved name is unknown, -EIO, -ENOMEM. */
int catalog_reader_encoding_find(FILE *file, const char *given,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_encoding *ret_encoding);

/* Open the decoder that browsers use for a label, such as GB18030's for "GBK".  The caller closes
 * it with ucnv_close().  Returns NULL for an unknown label, or when out of memory. */
struct UConverter *catalog_reader_encoding_open(const char *label,
						enum catalog_reader_encoding_use use);

#endif
