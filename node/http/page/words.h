/* node/http/page/words.h - translates the strings of the pages.
 *
 * The English text is the key. The build compiles the gettext .po files in words/ into a table; a
 * missing translation falls back to English. tools/dev/words extracts the strings and checks the
 * translations.
 *
 * Threads  any: the table is constant.
 */
#ifndef NODE_HTTP_PAGE_WORDS_H
#define NODE_HTTP_PAGE_WORDS_H

#include <stddef.h>
#include <stdint.h>

#define NODE_WORDS_PLURALS   6
#define NODE_WORDS_TAG_BYTES 36 /* a language tag and the NUL */

/* Mark a string in a table for tools/dev/words.  The code that outputs it must translate it. */
#define NODE_WORDS(text) text

struct node_words_row {
	const char *english, *texts[NODE_WORDS_PLURALS]; /* NULL: there is no such form */
};

struct node_words {
	const char *tag; /* "fr" */
	unsigned (*plural)(unsigned long n);
	const struct node_words_row *rows; /* sorted by English text */
	size_t count;
	const struct node_words *fallback; /* has the texts that rows lack; NULL: none */
};

/* All languages but English. */
extern const struct node_words node_words_table[];
extern const size_t node_words_count;
extern const struct node_words node_words_english;

/* Choose the page language: lang (the tag in the URL; NULL: none) if available, else the best match
 * for Accept-Language (NULL: none), else English.  ret_tag receives the reader's tag for it,
 * including the region ("pt-BR" for "pt"). */
const struct node_words *node_words_choose(const char *lang, const char *accept_language,
					   char ret_tag[NODE_WORDS_TAG_BYTES]);

/* Translate a string, or its plural form for number.  The result is borrowed and never expires. */
const char *node_words_text(const struct node_words *words, const char *english);
const char *node_words_plural(const struct node_words *words, const char *one, const char *many,
			      int64_t number);

#endif
