#include "catalog/vocabulary/access.h"

#include <ctype.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Whether what stands before a word of a text denies it: "no confidential data" restricts nothing.
 */
static bool is_denied(const char *text, const char *word)
{
	static const char *const denials[] = {"un",    "no ",  "not ",  "non ", "non-", "nicht ",
					      "kein ", "pas ", "sans ", "sin ", "não ", "sem "};

	for (size_t i = 0; i < COUNT(denials); i++) {
		size_t len = strlen(denials[i]), before = (size_t)(word - text);

		if (before >= len && strncasecmp(word - len, denials[i], len) == 0 &&
		    (before == len || isalpha((unsigned char)text[before - len - 1]) == 0))
			return true;
	}
	return false;
}

char catalog_access_read(const char *text)
{
	static const struct {
		const char *part;
		char access;
	} known[] = {
		{"embargo", 'e'},          {"c_f1cf", 'e'},
		{"restricted", 'r'},       {"SENSITIVE", 'r'},
		{"c_16ec", 'r'},           {"on request", 'r'},
		{"registered", 'r'},       {"controlled", 'r'},
		{"auf Anfrage", 'r'},      {"sur demande", 'r'},
		{"members only", 'r'},     {"not open", 'r'},
		{"eingeschränkt", 'r'},    {"restreint", 'r'},
		{"restringid", 'r'},       {"restrito", 'r'},
		{"riservat", 'r'},         {"INSPIRE_Directive_Article13", 'r'},
		{"non-public", 'c'},       {"NON_PUBLIC", 'c'},
		{"not public", 'c'},       {"non public", 'c'},
		{"nonpublic", 'c'},        {"no public access", 'c'},
		{"nicht öffentlich", 'c'}, {"no público", 'c'},
		{"não público", 'c'},      {"非公開", 'c'},
		{"非公开", 'c'},           {"不公開", 'c'},
		{"不公开", 'c'},           {"CONFIDENTIAL", 'c'},
		{"confidentiel", 'c'},     {"confidencial", 'c'},
		{"vertraulich", 'c'},      {"closedAccess", 'c'},
		{"closed access", 'c'},    {"c_14cb", 'c'},
		{"internal", 'c'},
	};
	static const char *const whole[] = {"closed", "private", "secret",
					    "intern", "privé",   "privado"};

	if (text == NULL)
		return '\0';
	for (size_t i = 0; i < COUNT(known); i++)
		for (const char *at = text; (at = strcasestr(at, known[i].part)) != NULL; at++)
			if (!is_denied(text, at))
				return known[i].access;
	for (size_t i = 0; i < COUNT(whole); i++)
		if (strcasecmp(text, whole[i]) == 0)
			return 'c';
	return '\0';
}
