/* catalog/search/translate/table.h - the translation table: a file next to the store, built from
 * dictionaries (catalog/search/translate/builder.h) and read on demand.
 *
 * Rows are sorted by language, stems, original words, target language and translation, so one
 * lookup finds all forms of a word with all their translations.
 *
 * Limits   about 15 million rows, CATALOG_WORDS_TABLE_SOURCES_MAX dictionaries.
 * Threads  concurrent readers are allowed.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TABLE_H
#define CATALOG_SEARCH_TRANSLATE_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_WORDS_TABLE_TAG_BYTES   4   /* "de", "yue", with the NUL */
#define CATALOG_WORDS_TABLE_TEXT_BYTES  96  /* of a word or phrase, with the NUL */
#define CATALOG_WORDS_TABLE_ROW_BYTES   448 /* of a row's texts, each with its NUL */
#define CATALOG_WORDS_TABLE_SOURCES_MAX 250
#define CATALOG_WORDS_TABLE_RANK_MAX    6
#define CATALOG_WORDS_TABLE_BLOCK_BYTES 4096u

/* A translation.  The texts are borrowed. */
struct catalog_words_row {
	const char *from, *stems, *form; /* source language; stemmed and folded phrase */
	const char *to, *text;           /* target language; translation as written */
	uint8_t source;                  /* number of the dictionary */
	uint8_t rank;                    /* position among its entry's translations, from 1 */
	bool is_reverse;                 /* the entry's headword is the other word */
};

/* A source dictionary. */
struct catalog_words_source {
	char name[80], licence[120];
	char pairs[160]; /* source and target languages: "de-en fr-en" */
	uint64_t rows;
	uint64_t generation; /* catalog/search/index/mask.h, if it was learnt from listings */
};

struct catalog_words_cache;

struct catalog_words_table {
	struct catalog_span mapped;
	size_t rows_end;             /* where the rows end */
	size_t block_count;          /* the first row of each block is stored in full */
	const uint8_t *blocks;       /* block offsets, u32 */
	struct catalog_span sources; /* one per line */
	size_t source_count;
	uint64_t row_count;
	size_t skipped;  /* 1 + the number of a dictionary whose rows are not read; 0: none */
	uint32_t origin; /* the builder's catalog_words_table_origin() */
	struct catalog_words_cache *cache; /* from catalog/search/translate/shared_table, or NULL */
	const struct catalog_words_table *vocabulary; /* likewise: the built-in one */
	bool is_unreadable; /* empty, in place of a file that cannot be read */
};

/* Check the structure of a table's bytes, which are borrowed.
 * Returns 0, -EBADMSG with a message. */
int catalog_words_table_read(struct catalog_span bytes, struct catalog_words_table *ret_table,
			     const char **ret_why);

/* Map a table file until _close, and check it as above.
 * Returns 0, -ENOENT, -EACCES, ..., -EBADMSG. */
int catalog_words_table_open(const char *path, struct catalog_words_table *ret_table,
			     const char **ret_why);
void catalog_words_table_close(struct catalog_words_table *table);

/* Return a number that identifies the stemmer and ICU versions (catalog/search/index/origin).
 * Lookups may miss words in a table with a different origin. */
uint32_t catalog_words_table_origin(void);

/* Get the nth dictionary.  Returns false past the last. */
bool catalog_words_table_source(const struct catalog_words_table *table, size_t nth,
				struct catalog_words_source *ret_source);

/* An iterator over rows. */
struct catalog_words_reader {
	const struct catalog_words_table *table;
	size_t at;
	bool is_read; /* texts already holds the next row */
	size_t len;   /* of texts */
	char texts[CATALOG_WORDS_TABLE_ROW_BYTES];
};

/* Seek to the first row that does not sort before texts, which are encoded as in a row; if texts is
 * empty, to the start.  Returns 0, -EBADMSG if a block is damaged. */
int catalog_words_table_seek(const struct catalog_words_table *table, struct catalog_span texts,
			     struct catalog_words_reader *ret_reader);

/* Seek to the first row of a language whose stems do not sort before these.  Returns as above, or
 * -E2BIG if they do not fit in a row. */
int catalog_words_table_seek_stems(const struct catalog_words_table *table, const char *language,
				   const char *stems, struct catalog_words_reader *ret_reader);

/* Read the next row; its texts are valid until the next call.
 * Returns 0, -ENOENT at the end, -EBADMSG if it is damaged or out of order. */
int catalog_words_table_next(struct catalog_words_reader *reader,
			     struct catalog_words_row *ret_row);

/* Concatenate a row's texts, each NUL-terminated.
 * Returns the length, or 0 if they are too long. */
size_t catalog_words_table_texts(const struct catalog_words_row *row,
				 char ret_texts[CATALOG_WORDS_TABLE_ROW_BYTES]);

/* --- file format, for the builder --------------------------------------------------------- */

#define CATALOG_WORDS_TABLE_MAGIC        "fedcat words 1\n"
#define CATALOG_WORDS_TABLE_HEADER_BYTES 48
#define CATALOG_WORDS_TABLE_REVERSE      0x80 /* flag stored with the rank */

#endif
