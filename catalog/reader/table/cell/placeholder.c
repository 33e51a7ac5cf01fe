#include "catalog/reader/table/cell/placeholder.h"

#include <ctype.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"

extern const struct catalog_wordlist catalog_list_cells_prompts, catalog_list_cells_missing,
	catalog_list_cells_unassigned, catalog_list_cells_ongoing;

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
static bool is_prompt(const char *text, size_t len)
{
	for (; len > 0 && !isalnum((unsigned char)*text) && strchr(" -<[(", *text) != NULL; len--)
		text++;
	len = catalog_trim_end(text, len, " -.>])");
	return catalog_wordlist_find_ascii(&catalog_list_cells_prompts, text, len) != NULL;
}

bool catalog_reader_placeholder_is(const char *text)
{
	size_t len;

	while (*text == ' ')
		text++;
	len = strlen(text);
	while (len > 0 && text[len - 1] == ' ') /* as MySQL draws its tables */
		len--;
	return catalog_wordlist_find(&catalog_list_cells_missing, text, len) != NULL ||
	       is_spreadsheet_error(text, len) || is_prompt(text, len);
}

bool catalog_reader_placeholder_is_awaited(const char *text)
{
	return catalog_reader_names_is_among(text, strlen(text), &catalog_list_cells_unassigned);
}

bool catalog_reader_placeholder_is_cut(const char *text)
{
	size_t len = strspn(text, "0123456789");

	if (len != 1 || (text[1] != '.' && text[1] != ','))
		return false;
	text += 2;
	text += strspn(text, "0123456789");
	return strncmp(text, "E+", 2) == 0 && strspn(text + 2, "0123456789") == strlen(text + 2) &&
	       text[2] != '\0';
}

bool catalog_reader_placeholder_is_to_come(const char *text)
{
	return catalog_reader_names_is_among(text, strlen(text), &catalog_list_cells_ongoing);
}
