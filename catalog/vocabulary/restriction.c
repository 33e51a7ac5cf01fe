#include "catalog/vocabulary/restriction.h"

#include <ctype.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "catalog/among.h"
#include "catalog/lower.h"

#define TEXT_BYTES   4096
#define DENIAL_WORDS 3 /* how far before a word its denial may stand */

/* English, German, French, Spanish and Portuguese, Italian, Dutch; then one line for several. */
static const char restricting[] =
	"only|solely|exclusively|prohibit*|forbid*|forbade|permission|consent|approval|"
	"authorisation|authorization|unauthori*|restricted|confidential*|embargo*|fee|fees|charged|"
	"payment|subscri*|on request|upon request|not permitted|not allowed|not authori*|not for|"
	"not be|not to be|not available|not accessible|may not|must not|shall not|cannot be|do not|"
	"no redistribution|no distribution|no resale|no commercial|no derivative*|no modification*|"
	"non-commercial|noncommercial|all rights reserved|"
	"nur|ausschließlich|ausschliesslich|verboten|untersagt|genehmigung*|zustimmung|erlaubnis|"
	"einwilligung|kostenpflichtig*|gebührenpflichtig*|nicht gestattet|nicht erlaubt|"
	"nicht zulässig|unzulässig|nicht für|darf nicht|dürfen nicht|keine weitergabe|"
	"keine kommerzielle|vertraulich|rechte vorbehalten|"
	"uniquement|seulement|exclusivement|interdi*|autorisation|accord "
	"préalable|réservé*|payant*|"
	"redevance|ne peut*|ne doi*|pas autorisé*|"
	"solo|sólo|solamente|únicamente|exclusiv*|prohib*|autorización|permiso|consentimiento|"
	"no se permite|no permitid*|no puede*|no podrá*|derechos reservados|somente|apenas|proib*|"
	"vedad*|autorização|não pode*|não é permitid*|direitos reservados|"
	"soltanto|vietat*|divieto|autorizzazione|riservat*|non è consentit*|"
	"alleen|uitsluitend|verboden|toestemming|niet toegestaan|voorbehouden|"
	"endast|förbjud*|tillstånd|tylko|wyłącznie|zabronion*|pouze|zakázán*|yalnızca|sadece|"
	"yasak*|hanya|dilarang|marufuku|pekee|hairuhusiwi|"
	"только|исключительно|запрещ*|разрешения|согласи*|лише|заборон*|"
	"فقط|يحظر|ممنوع|لا يجوز|إذن|موافقة|केवल|निषिद्ध|प्रतिबंधित|"
	"僅限|仅限|僅供|仅供|禁止|不得|嚴禁|严禁|有條件|有条件|不予|須經|须经|需經|需经|未經|未经|"
	"のみ|禁じ|無断|금지|제한적";

/* Whether a word begins at a place: "unrestricted" has no "restricted", "accessRestricted" has. */
static bool begins_word(const char *text, const char *at)
{
	return at == text || isalpha((unsigned char)at[-1]) == 0 ||
	       (islower((unsigned char)at[-1]) != 0 && isupper((unsigned char)*at) != 0);
}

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

bool catalog_restriction_holds(const char *text, const char *at)
{
	return begins_word(text, at) && !is_denied(text, at);
}

bool catalog_restriction_has_any(const char *lower, const char *words)
{
	const char *end = lower + strlen(lower);

	for (size_t own; *words != '\0'; words += own + (words[own] == '|')) {
		size_t len = own = (size_t)(strchrnul(words, '|') - words);
		/* In other scripts much is written together. */
		bool is_whole = words[len - 1] != '*' && (unsigned char)words[0] < 0xc4;

		len -= words[len - 1] == '*';
		for (const char *at = lower;
		     (at = memmem(at, (size_t)(end - at), words, len)) != NULL; at++)
			if ((!is_whole || isalpha((unsigned char)at[len]) == 0) &&
			    ((unsigned char)words[0] >= 0xc4 ||
			     catalog_restriction_holds(lower, at)))
				return true;
	}
	return false;
}

bool catalog_restriction_is_said(const char *text)
{
	char lower[TEXT_BYTES];

	if (catalog_lower_write(text, lower, sizeof lower) == 0)
		return text[0] != '\0';
	return catalog_restriction_has_any(lower, restricting);
}
