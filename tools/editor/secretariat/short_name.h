/* tools/editor/secretariat/short_name.h - proposes an institution's permanent short name.
 *
 * "Lakeside Logistics Co., Ltd." becomes "lakeside-logistics".  A name in Latin letters is
 * preferred, then the domain of the email address, and last a transliteration.  The words to leave
 * out are in catalog/data/register_words.txt.
 */
#ifndef TOOLS_EDITOR_SECRETARIAT_SHORT_NAME_H
#define TOOLS_EDITOR_SECRETARIAT_SHORT_NAME_H

#include <unicode/utrans.h>

#define EDITOR_SHORT_NAME_BYTES 32 /* leaves room for a number */

/* Whether text has letters, and all of them are Latin. */
bool editor_short_name_is_latin(const char *text);

/* Write the first words of a name in lower-case Latin letters, without its legal form; "" if it has
 * none.  A final acronym in brackets is preferred, unless it is a country.  latin is the
 * transliterator "Any-Latin; Latin-ASCII". */
void editor_short_name_of_title(const UTransliterator *latin, const char *title,
				char ret_name[EDITOR_SHORT_NAME_BYTES]);

/* Write the institution's part of the domain of a valid address: "port" for desk@mail.port.go.ke.
 * It is "" for a public mail service. */
void editor_short_name_of_address(const char *address, char ret_name[EDITOR_SHORT_NAME_BYTES]);

#endif
