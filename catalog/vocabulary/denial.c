#include "catalog/vocabulary/denial.h"

#include <string.h>

#include "catalog/base/among.h"
#include "catalog/base/lower.h"

#define WORD_BYTES 16 /* of the longest, and more */

/* A denial lifts a restriction, so none may affirm in another language: Slovene's "ni" is Swahili's
 * "is". */
static const char nots[] = "no not non never nicht kein keine keinen pas aucun aucune ninguna não "
			   "nenhuma nessun nessuna niet geen inga ingen ei brak žádné nema nincs "
			   "не нет";
static const char withouts[] =
	"without ohne sans sin sem senza zonder uten bez fără χωρίς tanpa без بدون";

enum catalog_denial catalog_denial_of(const char *word, size_t len)
{
	char copy[WORD_BYTES] = "", lower[WORD_BYTES];

	if (len >= sizeof copy)
		return CATALOG_DENIAL_NONE;
	memcpy(copy, word, len);
	if (catalog_lower_write(copy, lower, sizeof lower) == 0)
		return CATALOG_DENIAL_NONE;
	if (catalog_among_words(lower, nots))
		return CATALOG_DENIAL_NOT;
	return catalog_among_words(lower, withouts) ? CATALOG_DENIAL_WITHOUT : CATALOG_DENIAL_NONE;
}
