#include "catalog/vocabulary/restriction.h"

#include <ctype.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "catalog/among.h"
#include "catalog/lower.h"

#define TEXT_BYTES     16384
#define SENTENCE_BYTES 300 /* on either side of a word, at most */
#define DENIAL_WORDS   3   /* how far before a word its denial may stand */

/* Lists of words in small letters, with "|" between them; a "*" stands for any end of one.  Those
 * of other scripts than Latin count within words, too. */

/* What forbids, in any sentence. */
static const char forbidding[] =
	"prohib*|forbid*|illegal|unlawful|not permitted|not allowed|not authori*|proprietary|"
	"internal use|separate licen*|all rights reserved|no reuse|no sharing|no redistribution|"
	"no distribution|no resale|no commercial|no derivative*|no modification*|closedaccess|"
	"restrictedaccess|embargoedaccess|non_public|c_16ec|c_14cb|c_f1cf|inc-edu|"
	"commercialnotallowed|verboten|untersagt|unzulässig|nicht gestattet|nicht erlaubt|"
	"nicht zulässig|keine weitergabe|keine kommerzielle|alle rechte vorbehalten|interdi*|"
	"pas autorisé*|utilisation commerciale|tous droits réservés|réservé à|réservé aux|"
	"no se permite|no permitid*|todos los derechos|proib*|vedad*|não é permitid*|"
	"todos os direitos|vietat*|divieto|non è consentit*|tutti i diritti|verboden|"
	"niet toegestaan|alle rechten|förbjud*|zabronion*|zakázán*|yasak*|dilarang|marufuku|"
	"hairuhusiwi|запрещ|заборон|يحظر|ممنوع|لا يجوز|निषिद्ध|प्रतिबंधित|禁止|不得|嚴禁|严禁|"
	"非商业|非商業|禁じ|無断|금지|closed access|no copying|cannot redistribute|"
	"can't be shared|not entitled|not commercial|commercial use excluded";

/* What one needs, or what stands in the way, unless it is denied. */
static const char needing[] =
	"permission|consent|approval|authorisation|authorization|restricted|confidential*|"
	"embargo*|fee|fees|charged|payment|subscription*|subscriber*|registration|login|"
	"on request|upon request|genehmigung|genehmigungspflichtig*|zustimmung|erlaubnis|"
	"einwilligung|kostenpflichtig*|gebührenpflichtig*|registrierung|vertraulich|"
	"autorisation|accord préalable|payant*|redevance|autorización|permiso|consentimiento|"
	"autorização|autorizzazione|toestemming|tillstånd|разрешения|согласия|إذن|موافقة|須經|"
	"须经|需經|需经|未經|未经|有條件|有条件|written agreement|before use|before any use|"
	"prior to use";

/* What narrows a use, but is in most disclaimers, too. */
static const char narrowing[] =
	"only|solely|exclusively|not for|not be|not to be|may not|must not|shall not|cannot be|"
	"do not|nur|ausschließlich|ausschliesslich|nicht für|darf nicht|dürfen nicht|uniquement|"
	"seulement|exclusivement|ne peut|ne peuvent|ne doit|ne doivent|ne pas|solo|sólo|"
	"solamente|únicamente|exclusiv*|no puede*|no podrá*|somente|apenas|não pode*|soltanto|"
	"alleen|uitsluitend|endast|tylko|wyłącznie|pouze|yalnızca|sadece|hanya|pekee|только|"
	"исключительно|лише|فقط|केवल|僅限|仅限|僅供|仅供|のみ|limited to|for research|"
	"for academic|for personal|for educational|for non-commercial|non commercial research|"
	"non-commercial research";

static const char disclaiming[] =
	"warrant*|liab*|responsib*|guarantee*|accura*|errors|endorse*|informational|"
	"information only|information purposes|reference only|reference purposes|illustrat*|"
	"planning purposes|descriptive purposes|navigation*|suitable|relied|haftung|haftet|"
	"gewähr*|zur information|informationszweck*|responsab*|garanti*|garantí*|indicati*|"
	"informativ*|aansprakelijk*|参考|參考";

/* What has such words and takes nothing away. */
static const char harmless[] =
	"permission is hereby granted|permission is granted|not only|nicht nur|informed consent|"
	"ethics approval|no exclusiva|non-exclusive|do not forget|not limited to|do solo";

/* With spaces between them. */
static const char denials[] =
	"no not non never without nicht kein keine ohne pas aucun aucune sans sin não sem senza "
	"niet geen zonder не без";

/* Whether a word begins at a place: "unrestricted" has no "restricted", "accessRestricted" has. */
static bool begins_word(const char *text, const char *at)
{
	return at == text || isalpha((unsigned char)at[-1]) == 0 ||
	       (islower((unsigned char)at[-1]) != 0 && isupper((unsigned char)*at) != 0);
}

/* The first place of a text between from and end at which a word of a list stands; or NULL. */
static const char *find(const char *text, const char *from, const char *end, const char *word,
			size_t len)
{
	bool is_latin = (unsigned char)word[0] < 0xc4, is_whole = is_latin && word[len - 1] != '*';

	len -= word[len - 1] == '*';
	for (; (from = memmem(from, (size_t)(end - from), word, len)) != NULL; from++)
		if (!is_latin || (begins_word(text, from) &&
				  (!is_whole || isalpha((unsigned char)from[len]) == 0)))
			return from;
	return NULL;
}

/* Go to the next word of a list; false behind the last.  *len is 0 at first. */
static bool next_of(const char **word, size_t *len)
{
	*word += *len + ((*word)[*len] == '|');
	*len = (size_t)(strchrnul(*word, '|') - *word);
	return *len > 0;
}

/* Whether so many words before a place deny what is there. */
static bool is_denied(const char *text, const char *at, int most)
{
	static const char ends[] = "access available unless except accès acceso acesso zugang";

	for (int count = 0; count < most && at > text && strchr(" -", at[-1]) != NULL; count++) {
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

struct sentence {
	const char *start, *end;
};

static bool ends_sentence(const char *at)
{
	return at[0] == '\n' || at[0] == ';' || (at[0] == '.' && at[1] == ' ') ||
	       strncmp(at, "。", strlen("。")) == 0;
}

static struct sentence sentence_of(const char *text, const char *at)
{
	struct sentence own = {at, at};

	while (own.start > text && at - own.start < SENTENCE_BYTES && !ends_sentence(own.start - 1))
		own.start--;
	while (*own.end != '\0' && own.end - at < SENTENCE_BYTES && !ends_sentence(own.end))
		own.end++;
	return own;
}

/* Whether a sentence has a second denial, which undoes one: "no use without permission". */
static bool denies_twice(const char *text, const char *at)
{
	struct sentence own = sentence_of(text, at);
	size_t count = 0;

	for (const char *word = own.start, *end; word < at; word = end + 1) {
		char one[32], lower[sizeof one];

		for (end = word; end < at && *end != ' ';)
			end++;
		(void)snprintf(one, sizeof one, "%.*s", (int)(end - word), word); /* likewise */
		if (catalog_lower_write(one, lower, sizeof lower) > 0)
			count += catalog_among_words(lower, denials);
	}
	return count > 1;
}

static bool forbids(const char *text, const char *at)
{
	return !is_denied(text, at, 1);
}

static bool needs(const char *text, const char *at)
{
	return !is_denied(text, at, DENIAL_WORDS) || denies_twice(text, at);
}

bool catalog_restriction_holds(const char *text, const char *at)
{
	return begins_word(text, at) && needs(text, at);
}

static bool narrows(const char *text, const char *at)
{
	struct sentence own = sentence_of(text, at);
	const char *word = disclaiming;

	for (size_t len = 0; next_of(&word, &len);)
		if (find(text, own.start, own.end, word, len) != NULL)
			return false;
	return true;
}

/* Whether a text has a word of a list at a place where it counts. */
static bool has(const char *text, const char *word, bool (*counts)(const char *, const char *))
{
	const char *end = text + strlen(text);

	for (size_t len = 0; next_of(&word, &len);)
		for (const char *at = text; (at = find(text, at, end, word, len)) != NULL; at++)
			if (counts(text, at))
				return true;
	return false;
}

bool catalog_restriction_is_said(const char *text)
{
	char lower[TEXT_BYTES];
	size_t all = catalog_lower_write(text, lower, sizeof lower);
	const char *word = harmless;

	if (all == 0)
		return text[0] != '\0';
	for (size_t len = 0; next_of(&word, &len);)
		for (char *at = lower;
		     (at = memmem(at, all - (size_t)(at - lower), word, len)) != NULL;)
			memset(at, ' ', len);
	return has(lower, forbidding, forbids) || has(lower, needing, needs) ||
	       has(lower, narrowing, narrows);
}
