/* tools/generate/place_table.h - collects places, names and terms, and writes them as the tables of
 * catalog/search/mention/gazetteer.h.
 *
 * The functions end the program if memory runs out or a limit is exceeded.
 */
#ifndef TOOLS_GENERATE_PLACE_TABLE_H
#define TOOLS_GENERATE_PLACE_TABLE_H

#include <stdint.h>

#include "catalog/search/mention/gazetteer.h"

/* One for each distinct string, so that strings can be compared by address and carry marks. */
struct place_string {
	struct place_string *next;
	struct place *place; /* that has this code or alias */
	unsigned marks;
	uint32_t offset; /* in the output; 0 until it is written */
	char text[];
};

enum place_mark {
	PLACE_ORDINARY = 1,  /* of a folded word */
	PLACE_GENERIC = 2,   /* of a folded word */
	PLACE_COUNTRY = 4,   /* of a folded English name */
	PLACE_KNOWN = 8,     /* of a folded name that is recognised in every language */
	PLACE_VAGUE = 16,    /* of a folded name of a generic subdivision */
	PLACE_VAGUE_ID = 32, /* of its id, which may also be a word */
};

struct place_name {
	struct place_name *next;
	struct place_string *text;
	unsigned language, flags;
};

struct place {
	enum catalog_place_kind kind;
	struct place_string *code, *countries;
	uint64_t local_languages;
	struct place_name *names;
	int index; /* in the output */
};

_Noreturn void place_table_fail(const char *problem, const char *subject);

struct place_string *place_table_string(const char *text);

/* The folded form of a name or word, without separators at its ends. */
struct place_string *place_table_fold(const char *text);

struct place *place_table_add_place(enum catalog_place_kind kind, const char *code,
				    const char *countries);

/* Add a name to show and to look for in listings.  Languages are indexes, and English is 0. */
void place_table_add_name(struct place *place, const char *text, unsigned language);

/* Add a term to recognise.  place is NULL unless the role is a kind of name. */
void place_table_add_term(const char *text, enum catalog_gazetteer_role role, struct place *place,
			  int value, uint64_t languages);

/* Write C source to standard output.  languages ends with NULL. */
void place_table_write(const char *const *languages);

#endif
