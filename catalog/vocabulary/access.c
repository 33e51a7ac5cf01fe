#include "catalog/vocabulary/access.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "catalog/lower.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/untold.h"

#define TEXT_BYTES   1024 /* a longer text has more to say than "public" */
#define EU_PUBLIC    "http://publications.europa.eu/resource/authority/access-right/PUBLIC"
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* Whether a text in small letters says that it is for everybody, or that nothing stands in the way.
 */
static bool is_open(const char *lower)
{
	static const char open[] =
		"public|publicly|publique*|open|openly|openaccess|opendata|"
		"free|freely|everyone|anyone|anybody|direct|download*|online|yes|"
		"unrestricted|unlimited|unclassified|nolimitations|noconditionsapply|c_abf2|"
		"öffentlich*|offen*|frei|freie*|uneingeschränkt*|ja|ouvert*|libre*|oui|públic*|"
		"publiek*|abiert*|abert*|livre*|irrestrit*|pubblic*|apert*|liber*|vrij*|öppen|"
		"öppna|"
		"åpen|åpne|åben|åbne|avoin|julkinen|allmenn*|otwart*|veřejn*|otevřen*|verejn*|"
		"nyilvános|javn*|açık|terbuka|publik|umum|wazi|umma|công khai|открыт*|общедоступ*|"
		"публичн*|свободн*|відкрит*|δημόσι*|ανοικτ*|مفتوح|عام|सार्वजनिक|खुला|公開|公开|開放|"
		"开放|無條件|无条件|オープン|공개|개방|สาธารณะ";
	static const char circles[] = /* "open to staff" */
		"staff|employee*|member*|partner*|student*|researcher*|approved|authori*|mitarbeit*"
		"|"
		"mitglied*|personnel|membre*|empleado*|miembro*|funcionário*|сотрудник*|内部|內部";
	static const char denials[] = "no|not|non|none|without|nicht|kein*|ohne|pas|sans|aucun*|"
				      "sin|ningun*|não|sem|nenhum*|"
				      "nessun*|senza|geen|niet|zonder|inga|ingen|ikke|inte|nie|"
				      "brak|bez|tidak|si|không|нет|"
				      "без|не |غير|بدون|لا |नहीं|非|不|未|なし|없음|비공개";
	static const char *const limits[] = {
		"restri",    "limit",   "constraint", "contrainte", "condi",     "confiden",
		"personal",  "regist",  "login",      "embargo",    "schränk",   "bedingung",
		"beperking", "begräns", "begrens",    "ogranicze",  "ограничен", "قيود",
		"制限",      "限制",    "제한"};

	if (catalog_restriction_has_any(lower, circles))
		return false;
	if (!catalog_restriction_has_any(lower, denials))
		return catalog_restriction_has_any(lower, open);
	for (size_t i = 0; i < COUNT(limits); i++)
		if (strstr(lower, limits[i]) != NULL)
			return true;
	return false;
}

/* Of a text that has none of the usual terms.  ISO's codes "copyright" and "license", and a
 * licence's name, are about use. */
static char read_words(const char *text)
{
	struct catalog_licence licence;
	char lower[TEXT_BYTES];

	if (catalog_untold_is(text, strlen(text)) || strcmp(text, "copyright") == 0 ||
	    strcmp(text, "license") == 0 || strcmp(text, "licence") == 0)
		return '\0';
	if (catalog_restriction_is_said(text))
		return 'u';
	if (catalog_lower_write(text, lower, sizeof lower) > 0 && is_open(lower))
		return '\0';
	return catalog_licence_text_read(text, strlen(text), &licence) == 0 &&
			       catalog_licence_is_open(licence.terms)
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
