/* tools/generate/wordfile.h - the parser of word-list files; catalog/data/README.md has the syntax.
 */
#ifndef TOOLS_GENERATE_WORDFILE_H
#define TOOLS_GENERATE_WORDFILE_H

#include <stddef.h>

#include "tools/generate/normalisers.h"

#define TOOLS_WORDFILE_CONCEPTS_MAX  2000
#define TOOLS_WORDFILE_LANGUAGES_MAX 32 /* with @languages: users keep them as bits */

struct tools_wordfile_concept {
	char *name;
	const struct tools_normaliser *normaliser;
};

struct tools_wordfile_word {
	char *normal;
	size_t concept_index;
	char *languages;  /* with @languages: "da no sv" */
	const char *path; /* of the first occurrence */
	size_t line;
};

/* The contents of all files of one list.  {0} is an empty list. */
struct tools_wordfile {
	const char *main_path;
	bool is_sets;       /* each concept is a list of its own */
	bool has_languages; /* entries name their languages instead of a concept */
	size_t language_count;
	const struct tools_normaliser *normaliser; /* for the next new concept */
	struct tools_wordfile_concept concepts[TOOLS_WORDFILE_CONCEPTS_MAX];
	size_t concept_count;
	struct tools_wordfile_word words[CATALOG_WORDLIST_ENTRIES_MAX]; /* without duplicates */
	size_t word_count;
	uint16_t slots[UINT16_MAX + 1]; /* 1 + the index of each word, by its hash */
};

/* Add a file to the list.  The first one is the main file, which declares the concepts.  path is
 * borrowed until the list is closed.
 * Returns 0, or -EBADMSG after printing "PATH:LINE: problem" to standard error. */
int tools_wordfile_read(struct tools_wordfile *list, const char *path);

void tools_wordfile_close(struct tools_wordfile *list);

#endif
