/* catalog/search/translate/dictionary.h - reads dictionary files: dictd (FreeDict), CC-CEDICT and
 * tab-separated values.
 *
 * Threads  any, each with its own tokenizer.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_DICTIONARY_H
#define CATALOG_SEARCH_TRANSLATE_DICTIONARY_H

#include "catalog/search/text/text.h"
#include "catalog/search/translate/builder.h"

#define CATALOG_WORDS_DICTIONARY_WHY_BYTES 400

/* What the caller knows better than the file's name. */
struct catalog_words_dictionary_options {
	const char *from, *to; /* languages, as people name them; NULL: the file's name tells */
	const char *licence;   /* NULL: the file tells, or nobody */
	const char *name;      /* NULL: from the file's name */
	bool is_transducer;    /* the file is text for catalog/search/translate/transducer.h */
};

/* Add a dictionary's rows, both ways, and what it is called, under whose licence: path is that of
 * an .index beside a .dict or .dict.dz, or of a text.  Returns 0; -EINVAL if nothing tells the
 * languages, -EBADMSG if it is no dictionary or damaged, or what the file system says, each with a
 * sentence. */
int catalog_words_dictionary_add(const char *path,
				 const struct catalog_words_dictionary_options *options,
				 struct catalog_index_text *text,
				 struct catalog_words_builder *maker,
				 char ret_why[CATALOG_WORDS_DICTIONARY_WHY_BYTES]);

/* What a dictionary at path is called in a table. */
void catalog_words_dictionary_name(const char *path, char *ret_name, size_t room);

/* The languages that a file's name tells, as in freedict-eng-fra.index.  Returns 0, -ENOENT. */
int catalog_words_dictionary_pair(const char *path, char ret_from[CATALOG_WORDS_TABLE_TAG_BYTES],
				  char ret_to[CATALOG_WORDS_TABLE_TAG_BYTES]);

/* The tag of a language as people name it, without its country or script.  Returns 0, -ENOENT. */
int catalog_words_dictionary_language(const char *text,
				      char ret_tag[CATALOG_WORDS_TABLE_TAG_BYTES]);

#endif
