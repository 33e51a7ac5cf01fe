/* catalog/reader/table/words.h - infers the property of an unknown heading from its words: "Date of
 * last release", "Opis zasobu".
 */
#ifndef CATALOG_READER_TABLE_WORDS_H
#define CATALOG_READER_TABLE_WORDS_H

#include "catalog/base/wordlist.h"
#include "catalog/reader/table/columns.h"

/* Give each column that means nothing so far the property that its words tell, unless another
 * column holds that already.  It is marked as likely. */
void catalog_reader_words_look(struct catalog_reader_columns *columns);

/* Whether text is a date, whichever of its numbers is the day. */
bool catalog_reader_words_is_date(const char *text);

/* Take notice of a cell of a likely column, in the first reading; and after it, take the property
 * from those whose cells mostly cannot be that: a "Time to update" of 3 is no date. */
void catalog_reader_words_try(struct catalog_reader_column *column, const char *text);
void catalog_reader_words_settle(struct catalog_reader_columns *columns);

/* Whether a header matches a set of catalog/data/patterns.txt. */
bool catalog_reader_words_has(const char *header, const struct catalog_wordlist *words);

/* Whether a header says that its column names what is listed: "Asset name", "Intitulé de la base".
 * People, places and files have names, too, and are none. */
bool catalog_reader_words_are_title(const char *header);

#endif
