#include "catalog/vocabulary/access.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/open_words.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/untold.h"

#define EU_PUBLIC    "http://publications.europa.eu/resource/authority/access-right/PUBLIC"
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Whether a text says nothing of access: it only fills the field, or is about use, as some of ISO's
 * codes and the name of an open licence are.  "Not available" may be meant. */
static bool is_beside(const char *text, size_t len)
{
	static const char *const codes[] = {"copyright",
					    "license",
					    "licence",
					    "intellectualPropertyRights",
					    "conditionsUnknown",
					    "conditions unknown",
					    "data_na"};
	struct catalog_licence licence;

	for (size_t i = 0; i < COUNT(codes); i++)
		if (strlen(codes[i]) == len && strncasecmp(text, codes[i], len) == 0)
			return true;
	return (catalog_untold_is(text, len) && strcasestr(text, "available") == NULL) ||
	       (catalog_licence_text_read(text, len, &licence) == 0 &&
		catalog_licence_is_open(licence.terms));
}

/* Of a text that has none of the usual terms: a URL by its last part, or a first sentence, after
 * which nothing may be taken back. */
static char read_words(const char *text)
{
	static const char *const codes[] = {"noLimitations", "noConditionsApply", "c_abf2", "cc40",
					    "info:eu-repo/semantics/openAccess"};
	const char *rest = strstr(text, ". ");
	size_t len = rest != NULL ? (size_t)(rest - text) : strlen(text);

	if (is_beside(text, strlen(text)))
		return '\0';
	if (strchr(text, ' ') == NULL) {
		struct catalog_span tail = catalog_url_tail(text, len);

		text = (const char *)tail.bytes;
		len = tail.len;
	}
	for (size_t i = 0; i < COUNT(codes); i++)
		if (strlen(codes[i]) == len && strncasecmp(text, codes[i], len) == 0)
			return '\0';
	return (catalog_open_words_are(text, len) || is_beside(text, len)) &&
			       (rest == NULL || !catalog_restriction_is_said(rest))
		       ? '\0'
		       : 'u';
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

	if (text == NULL || strcmp(text, "public") == 0 || strcmp(text, EU_PUBLIC) == 0)
		return '\0';
	for (size_t i = 0; i < COUNT(known); i++)
		for (const char *at = text; (at = strcasestr(at, known[i].part)) != NULL; at++)
			if (catalog_restriction_holds(text, at))
				return known[i].access;
	for (size_t i = 0; i < COUNT(whole); i++)
		if (strcasecmp(text, whole[i]) == 0)
			return 'c';
	return read_words(text);
}

unsigned catalog_access_strictness(const char *text)
{
	static const char order[] = "urec";
	char access = catalog_access_read(text);

	return access == '\0' ? 0 : 1 + (unsigned)(strchr(order, access) - order);
}
