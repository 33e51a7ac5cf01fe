#include "catalog/vocabulary/access.h"

#include <ctype.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/among.h"
#include "catalog/lower.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

#define DENIAL_WORDS 3 /* how far before a word its denial may stand */

/* Whether a word begins at a place: "unrestricted" has no "restricted", "accessRestricted" has. */
static bool begins_word(const char *text, const char *at)
{
	return at == text || isalpha((unsigned char)at[-1]) == 0 ||
	       (islower((unsigned char)at[-1]) != 0 && isupper((unsigned char)*at) != 0);
}

/* Whether the words before a place deny what is there: "no personal or confidential data" restricts
 * nothing, "no access unless registered" does. */
static bool is_denied(const char *text, const char *at)
{
	static const char denials[] =
		"no not non nicht kein keine pas sans aucun aucune sin não sem";
	static const char ends[] =
		"access available unless without except accès acceso acesso zugang";

	for (int count = 0; count < DENIAL_WORDS && at > text && strchr(" -", at[-1]) != NULL;
	     count++) {
		const char *end = --at;
		char word[32], lower[sizeof word];

		while (at > text && strchr(" -.,;:()", at[-1]) == NULL)
			at--;
		/* One that is cut is none of those. */
		(void)snprintf(word, sizeof word, "%.*s", (int)(end - at), at);
		if (catalog_lower_write(word, lower, sizeof lower) == 0 ||
		    catalog_among_words(lower, ends))
			return false;
		if (catalog_among_words(lower, denials))
			return count == 0 || *end == ' '; /* "non-public internal" */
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
		{"unregistered", 'r'},     {"not registered", 'r'},
		{"non-registered", 'r'},   {"members only", 'r'},
		{"not open", 'r'},         {"eingeschränkt", 'r'},
		{"restreint", 'r'},        {"restringid", 'r'},
		{"restrito", 'r'},         {"accesso riservato", 'r'},
		{"vertraulichkeit", 'r'},  {"confidentialité", 'r'},
		{"confidencialidad", 'r'}, {"INSPIRE_Directive_Article13", 'r'},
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

	if (text == NULL || strncasecmp(text, "unrestricted", strlen("unrestricted")) == 0)
		return '\0';
	for (size_t i = 0; i < COUNT(known); i++)
		for (const char *at = text; (at = strcasestr(at, known[i].part)) != NULL; at++)
			if (begins_word(text, at) && !is_denied(text, at))
				return known[i].access;
	for (size_t i = 0; i < COUNT(whole); i++)
		if (strcasecmp(text, whole[i]) == 0)
			return 'c';
	return '\0';
}
