#include "catalog/reader/table/cell/nothing.h"

#include <string.h>
#include <strings.h>

#include "catalog/reader/table/header/names.h"

/* Whether a spreadsheet wrote this for a formula without a result, in whatever language ("#REF!",
 * "#WERT!"), or for a number that its column was too narrow for ("#####"). */
static bool is_spreadsheet_error(const char *text, size_t len)
{
	static const char small[] = " abcdefghijklmnopqrstuvwxyz";

	return len >= 3 && text[0] == '#' &&
	       (strspn(text, "#") == len ||
		(strchr("!?", text[len - 1]) != NULL && strcspn(text, small) >= len));
}

/* Whether a form says here what to fill in, as Word, Excel and web pages do: "Choose an item." */
static bool is_prompt(const char *text)
{
	static const char *const prompts[] = {
		"Choose an item",
		"Choose one",
		"Click or tap here to enter text",
		"Click here to enter text",
		"Click or tap to enter a date",
		"Click here to enter a date",
		"Select",
		"Select one",
		"Select an option",
		"Please select",
		"Please choose",
		"dd/mm/yyyy",
		"mm/dd/yyyy",
		"yyyy-mm-dd",
		"Choisissez un élément",
		"Cliquez ou appuyez ici pour entrer du texte",
		"Cliquez ou appuyez ici pour entrer une date",
		"Sélectionner",
		"Sélectionnez",
		"jj/mm/aaaa",
		"Elija un elemento",
		"Haga clic o pulse aquí para escribir texto",
		"Seleccione",
		"Seleccionar",
		"dd/mm/aaaa",
		"Escolher um item",
		"Selecione",
		"Scegliere un elemento",
		"gg/mm/aaaa",
		"Wählen Sie ein Element aus",
		"Klicken oder tippen Sie hier, um Text einzugeben",
		"Bitte auswählen",
		"Bitte wählen",
		"TT.MM.JJJJ",
		"Выберите элемент",
		"Место для ввода текста",
		"选择一项",
		"请选择",
		"請選擇",
		"アイテムを選択してください",
		"選択してください",
		"Silakan pilih",
	};
	size_t len;

	text += strspn(text, " -<[(");
	len = strlen(text);
	while (len > 0 && strchr(" -.>])", text[len - 1]) != NULL)
		len--;
	for (size_t i = 0; i < sizeof prompts / sizeof *prompts; i++)
		if ((*prompts[i] | 0x20) == (*text | 0x20) &&
		    strncasecmp(prompts[i], text, len) == 0 && prompts[i][len] == '\0')
			return len > 0;
	return false;
}

bool catalog_reader_nothing_is(const char *text)
{
	static const char *const words[] = {".",    "NA",  "NaN",  "nan",  "NULL", "null",
					    "<NA>", "NaT", "#N/A", "#N/D", "#NV",  "#Н/Д"};
	size_t len;

	text += strspn(text, " ");
	len = strlen(text);
	while (len > 0 && text[len - 1] == ' ') /* as MySQL draws its tables */
		len--;
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strlen(words[i]) == len && strncmp(text, words[i], len) == 0)
			return true;
	return is_spreadsheet_error(text, len) || is_prompt(text);
}

bool catalog_reader_nothing_is_awaited(const char *text)
{
	static const char words[] =
		" pending tbd tba tobeassigned tobedetermined tobeannounced "
		"forthcoming notyetassigned notassigned none na notavailable "
		"encours enattente aucun pendiente enproceso ninguno sinasignar "
		"pendente emprocesso nenhum semdoi ausstehend folgt keine inattesa "
		"nessuno нет отсутствует ожидается 待定 无 無 なし 未定 "
		"belumada tidakada hakuna ";

	return catalog_reader_names_is_among(text, strlen(text), words);
}

bool catalog_reader_nothing_is_cut(const char *text)
{
	size_t len = strspn(text, "0123456789");

	if (len != 1 || (text[1] != '.' && text[1] != ','))
		return false;
	text += 2;
	text += strspn(text, "0123456789");
	return strncmp(text, "E+", 2) == 0 && strspn(text + 2, "0123456789") == strlen(text + 2) &&
	       text[2] != '\0';
}

bool catalog_reader_nothing_is_to_come(const char *text)
{
	static const char words[] =
		" ongoing present topresent current todate now today continuing open continuous "
		"encours present apresent aujourdhui adate actuel actualidad alafecha presente "
		"actual encurso atual ematualizacao emcurso attuale incorso oggi laufend heute "
		"andauernd fortlaufend настоящеевремя понастоящеевремя постоянно сейчас مستمر "
		"حتىالان الان 至今 現在 现在 目前 継続中 sekarang berjalan sampaisekarang hadisasa "
		"heden lopend obecnie trwa dosud pagaende nykyinen 현재 진행중 ";

	return catalog_reader_names_is_among(text, strlen(text), words);
}
