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

#include <stdbool.h>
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
	const char *from, *stems, *form; /* the language; the phrase as stems, and folded */
	const char *to, *text;           /* the other language; the translation as it is written */
	uint8_t source;                  /* number of the dictionary */
	uint8_t rank;                    /* place among the translations of its entry, from 1 on */
	bool is_reverse;                 /* the entry is of the other word */
};

/* A dictionary that rows are of. */
struct catalog_words_source {
	char name[80], licence[120];
	char pairs[160]; /* "de-en fr-en": from which language to which */
	uint64_t rows;
	uint64_t generation; /* catalog/search/index/mask.h, if it was learnt from listings */
};

struct catalog_words_cache;

struct catalog_words_table {
	struct catalog_span mapped;
	size_t rows_end;             /* where the rows end */
	size_t block_count;          /* blocks, whose first rows are whole */
	const uint8_t *blocks;       /* where each begins, u32 */
	struct catalog_span sources; /* a line each */
	size_t source_count;
	uint64_t row_count;
	size_t skipped;  /* 1 + the number of a dictionary whose rows are not read; 0: none */
	uint32_t origin; /* catalog_words_table_origin() of who made it */
	struct catalog_words_cache
		*cache; /* of who lends it (catalog/search/translate/shared_table); or NULL */
};

/* Check the frame of a table's bytes, which are borrowed.  Returns 0, -EBADMSG with a sentence. */
int catalog_words_table_read(struct catalog_span bytes, struct catalog_words_table *ret_table,
			     const char **ret_why);

/* The same of a file, mapped until the close.  Returns 0, -ENOENT, -EACCES, ..., -EBADMSG. */
int catalog_words_table_open(const char *path, struct catalog_words_table *ret_table,
			     const char **ret_why);
void catalog_words_table_close(struct catalog_words_table *table);

/* A number that tells with which stemmers, and which ICU, words are made
 * (catalog/search/index/origin): a table of another may miss some. */
uint32_t catalog_words_table_origin(void);

/* The nth dictionary; false beyond the last. */
bool catalog_words_table_source(const struct catalog_words_table *table, size_t nth,
				struct catalog_words_source *ret_source);

/* The rows from some place on. */
struct catalog_words_reader {
	const struct catalog_words_table *table;
	size_t at;
	bool is_read; /* the texts are those of the next row */
	size_t len;   /* of texts */
	char texts[CATALOG_WORDS_TABLE_ROW_BYTES];
};

/* Go before the first row that is not before these texts, as they are in a row; none: before the
 * first of all.  Returns 0, -EBADMSG if a block is damaged. */
int catalog_words_table_seek(const struct catalog_words_table *table, struct catalog_span texts,
			     struct catalog_words_reader *ret_reader);

/* The next row, whose texts stay until the one after.  Returns 0, -ENOENT at the end, -EBADMSG if
 * it is damaged or out of order. */
int catalog_words_table_next(struct catalog_words_reader *reader,
			     struct catalog_words_row *ret_row);

/* Write a row's texts one after the other, each with its NUL; the length, or 0 if they are too
 * long. */
size_t catalog_words_table_texts(const struct catalog_words_row *row,
				 char ret_texts[CATALOG_WORDS_TABLE_ROW_BYTES]);

/* --- the bytes, for who writes them ------------------------------------------------------- */

#define CATALOG_WORDS_TABLE_MAGIC        "fedcat words 1\n"
#define CATALOG_WORDS_TABLE_HEADER_BYTES 48
#define CATALOG_WORDS_TABLE_REVERSE      0x80 /* beside the rank */

#endif
