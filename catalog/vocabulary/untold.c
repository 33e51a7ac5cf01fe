#include "catalog/vocabulary/untold.h"

#include <string.h>

#define WORD_MAX 40 /* letters of the longest, and more */

/* In small letters, without spaces and signs. */
static const char words[][WORD_MAX] = {
	"none",
	"na",
	"null",
	"nil",
	"unknown",
	"undefined",
	"unspecified",
	"notspecified",
	"notstated",
	"notprovided",
	"notavailable",
	"notapplicable",
	"notassigned",
	"nothing",
	"nodata",
	"tbd",
	"tba",
	"unbekannt",
	"keine",
	"keineangabe",
	"keineangaben",
	"nichtangegeben",
	"aucun",
	"aucune",
	"inconnu",
	"inconnue",
	"nonspécifié",
	"nonspécifiée",
	"nonrenseigné",
	"nonrenseignée",
	"ninguno",
	"ninguna",
	"desconocido",
	"desconocida",
	"noespecificado",
	"noespecificada",
	"noinformada",
	"sinespecificar",
	"nenhum",
	"nenhuma",
	"desconhecido",
	"desconhecida",
	"nãoespecificado",
	"nãoespecificada",
	"nãoinformada",
	"nessuno",
	"nessuna",
	"sconosciuto",
	"sconosciuta",
	"nonspecificato",
	"nonspecificata",
	"onbekend",
	"ejangiven",
	"ikkeangitt",
	"eimääritelty",
	"niepodano",
	"neuvedeno",
	"неизвестно",
	"неуказано",
	"未指定",
	"未知",
	"不明",
	"無",
	"无",
	"غيرمحدد",
	"غيرمعروف",
};

bool catalog_untold_is(const char *text, size_t len)
{
	char word[WORD_MAX + 1];
	size_t count = 0;

	for (size_t i = 0; i < len; i++) {
		unsigned char c = (unsigned char)text[i];
		bool is_letter = (unsigned char)((c | 0x20) - 'a') < 26;

		if (c < 0x80 && !is_letter && (c < '0' || c > '9'))
			continue;
		if (count == WORD_MAX)
			return false;
		word[count++] = (char)(is_letter ? c | 0x20 : c);
	}
	word[count] = '\0';
	for (size_t i = 0; count > 1 && i < sizeof words / sizeof *words; i++)
		if (memcmp(words[i], word, 2) == 0 && strcmp(words[i], word) == 0)
			return true;
	return count == 0;
}
