/* catalog/vocabulary/restriction.c - a text restricts if it has a word of a list, unless what
 * stands close by plainly lifts it.  A wrong yes is worse than none, so what is not known lifts
 * nothing. */
#include "catalog/vocabulary/restriction.h"

#include <ctype.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/lower.h"
#include "catalog/vocabulary/denial.h"

#define SENTENCE_BYTES 300 /* on either side of a word, at most */
#define NEAR_BYTES     56  /* likewise, of what makes it a disclaimer */
#define PAIR_BYTES     20  /* of "commercial, and non-" */
#define DENIAL_WORDS   3   /* how far before a word its denial may stand */
#define SIGNS          " \n-.,;:!?()[]\"/"

/* Lists of words in small letters, with "|" between them; a "*" stands for any end of one.  Those
 * of other scripts than Latin count within words, too. */

/* What forbids, in any sentence. */
static const char forbidding[] =
	"prohib*|forbid*|illegal|unlawful|not permitted|not allowed|not authori*|proprietary|"
	"internal use|separate licen*|all rights reserved|no reuse|no sharing|no redistribution|"
	"no distribution|no resale|no commercial|no derivative*|no modification*|closedaccess|"
	"restrictedaccess|embargoedaccess|non_public|c_16ec|c_14cb|c_f1cf|inc-edu|inc-ow-eu|"
	"inc-ruu|noc-cr|noc-oklr|eu orphan work|unlocatable|"
	"commercialnotallowed|verboten|untersagt|unzulässig|nicht gestattet|nicht erlaubt|"
	"nicht zulässig|keine weitergabe|keine kommerzielle|alle rechte vorbehalten|interdi*|"
	"pas autorisé*|utilisation commerciale|aucune utilisation commerciale|"
	"sans utilisation commerciale|tous droits réservés|réservé à|réservé aux|"
	"no se permite|no permitid*|todos los derechos|proib*|vedad*|não é permitid*|"
	"todos os direitos|vietat*|divieto|non è consentit*|tutti i diritti|verboden|"
	"niet toegestaan|alle rechten|förbjud*|zabronion*|zakázán*|yasak*|dilarang|marufuku|"
	"hairuhusiwi|запрещ|заборон|يحظر|ممنوع|لا يجوز|निषिद्ध|प्रतिबंधित|禁止|不得|嚴禁|严禁|"
	"非商业|非商業|禁じ|無断|금지|closed access|no copying|cannot redistribute|"
	"can't be shared|not entitled|not commercial|commercial use excluded|uso interno|"
	"usage interne|interne nutzung|interne verwendung|internen gebrauch|dienstgebrauch|"
	"intern gebruik|служебного пользования|内部使用|內部使用|社外秘|部外秘";

/* What a document is stamped with, where it stands alone: not "Internal Revenue Service". */
static const char marks[] =
	"internal|internal data|internal document|intern|interne|interno|interna|internt|private|"
	"privat|privé|privado|privato|secret|secreto|geheim|classified|sensitive|closed|non-public|"
	"not public|nicht öffentlich|restreint|restringido|restrito|reservado|riservato|sigiloso|"
	"wewnętrzne|interní|sisäinen|rahasia|внутренний|секретно|داخلي|سري|内部|內部|机密|機密|"
	"非公開|非公开|대외비|비공개";

/* Words for a permission.  Denying one may be a refusal: "no permission to share". */
static const char permissions[] =
	"permission|consent|approval|authorisation|authorization|genehmigung|zustimmung|erlaubnis|"
	"einwilligung|autorisation|accord préalable|autorización|permiso|consentimiento|"
	"autorização|autorizzazione|toestemming|tillstånd|разрешения|согласия|إذن|موافقة|"
	"written agreement";

/* What stands in the way, unless it is denied. */
static const char obstacles[] =
	"restricted|restrictions apply|subject to restriction*|confidential*|confidentiel*|"
	"confidencial*|confidenziale|vertrouwelijk|конфиденциальн|embargo*|fee|fees|charged|"
	"payment|subscription*|subscriber*|registration|login|on request|upon request|"
	"genehmigungspflichtig*|kostenpflichtig*|gebührenpflichtig*|registrierung|vertraulich|"
	"payant*|redevance|須經|须经|需經|需经|未經|未经|有條件|有条件|before use|before any use|"
	"prior to use|contractual restriction*|contractually required|other legal restrictions|"
	"other known legal restrictions|impose restrictions";

/* What a denial reaches over: "no prior written permission", but not "no use before approval". */
static const char between[] =
	"a|an|any|the|or|nor|prior|written|special|further|additional|explicit|other|ask|asking|"
	"need|for|require|requiring|contain|personal|sensitive|private|use|usage|known|licence|"
	"license|user|oder|vorherige|schriftliche|besondere|weitere|de|besoin|ou|o|previa|prévia|"
	"previo|necesidad|requiere|necesita|necessidade|se|es|é|necesaria|necesario|necessária|"
	"include|including|containing|involve|have|has|obtain|obtaining|seek|seeking|pay|paying|"
	"charge|licensing|royalty|download|registration|subscription|extra|hidden|express|formal|"
	"specific|separate|subject|to|considered";

/* What says that something must be had. */
static const char demanding[] =
	"need*|requir*|necessary|must|subject to|nötig|notwendig|erforderlich|nécessaire|requis*|"
	"besoin|requiere|necesit*|necesari*|necessári*|necessari*|nodig|vereist|krävs|требует";

/* What begins to speak of something else: "no permission to share data that needs credit". */
static const char asides[] = "that|which|who|unless|requiring|needing";

/* What permits: the first before what one does without, the second on either side. */
static const char permitting[] = "may|can|free|freely|frei|darf|dürfen|kann|können|peut|peuvent|"
				 "libre*|puede*|pode*|livre*|liber*|può|mag|vrij|можно|"
				 "sin necesidad|sem necessidade|without need*|without the need";
static const char permitted[] = "allowed|permitted|erlaubt|gestattet|zulässig|autorisé*|"
				"permitid*|consentit*|toegestaan";

/* What denies a whole sentence, besides catalog/vocabulary/denial.h, or threatens. */
static const char refusing[] = "nobody|nothing|none|neither|niemand|nadie|nul|"
			       "prosecut*|sued|fined|punish*|legal action";

/* What narrows a use, but is in most disclaimers, too. */
static const char narrowing[] =
	"only|solely|exclusively|not for|not be|not to be|may not|must not|shall not|cannot be|"
	"do not|nur|ausschließlich|ausschliesslich|nicht für|darf nicht|dürfen nicht|uniquement|"
	"seulement|exclusivement|ne peut|ne peuvent|ne doit|ne doivent|ne pas|solo|sólo|"
	"solamente|únicamente|exclusiv*|no puede*|no podrá*|somente|apenas|não pode*|soltanto|"
	"alleen|uitsluitend|endast|tylko|wyłącznie|pouze|yalnızca|sadece|hanya|pekee|только|"
	"исключительно|лише|فقط|केवल|僅限|仅限|僅供|仅供|のみ|limited to|for research|"
	"educational use permitted|"
	"for academic|for personal|for educational|for non-commercial|non commercial research|"
	"non-commercial research|mustn't|never be";

/* What narrows only before a way to use data: not "if you can't open the file". */
static const char cannots[] = "cannot|can not|can't|don't|should not|shouldn't";
static const char uses[] = "use|used|reuse*|re-use*|share*|distribute*|redistribute*|copy|copied|"
			   "sell|sold|resell|resold|publish*|republish*|reproduce*|modify|modified";

static const char disclaiming[] =
	"warrant*|liab*|responsib*|guarantee*|accura*|errors|endorse*|informational|"
	"information only|information purposes|reference only|reference purposes|illustrat*|"
	"planning purposes|descriptive purposes|navigation*|suitable|relied|be complete|"
	"be current|be timely|be up to date|used for legal|used for engineering|"
	"haftung|haftet|"
	"gewähr*|zur information|informationszweck*|responsab*|garanti*|garantí*|indicati*|"
	"informativ*|aansprakelijk*|参考|參考";

/* What has such words and takes nothing away, unless it is denied. */
static const char harmless[] =
	"permission is hereby granted|permission is granted|not only|nicht nur|no exclusiva|"
	"non-exclusive|do not forget|don't forget|do not hesitate|don't hesitate|"
	"not limited to|do solo|no access restrictions|not under embargo";

/* What tells how the data were collected, unless it is demanded. */
static const char reported[] = "informed consent|ethics approval";

/* Not "comerci*": the Portuguese "no comercio" means "in trade". */
static const char commerce[] = "commerci*|comercia*|kommerziell*";

/* A part of a text. */
struct part {
	const char *start, *end;
};

/* --- words -------------------------------------------------------------------------------- */

/* Whether a word begins at a place: "unrestricted" has no "restricted", "accessRestricted" has. */
static bool begins_word(const char *text, const char *at)
{
	return at == text || isalpha((unsigned char)at[-1]) == 0 ||
	       (islower((unsigned char)at[-1]) != 0 && isupper((unsigned char)*at) != 0);
}

/* Whether a phrase stands at a place; a line may end within it. */
static bool stands(const char *at, const char *phrase, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (at[i] != phrase[i] && (at[i] != '\n' || phrase[i] != ' '))
			return false;
	return true;
}

/* The first place in a part of a text at which a word of a list stands; or NULL. */
static const char *find(const char *text, struct part in, const char *word, size_t len)
{
	bool is_latin = (unsigned char)word[0] < 0xc4, is_whole = is_latin && word[len - 1] != '*';
	const char *space = memchr(word, ' ', len);
	size_t first;

	len -= word[len - 1] == '*';
	first = space != NULL ? (size_t)(space - word) : len;
	for (const char *at = in.start;
	     (at = memmem(at, (size_t)(in.end - at), word, first)) != NULL; at++)
		if (len <= (size_t)(in.end - at) && stands(at, word, len) &&
		    (!is_latin || (begins_word(text, at) &&
				   (!is_whole || isalpha((unsigned char)at[len]) == 0))))
			return at;
	return NULL;
}

/* Go to the next word of a list; false behind the last.  *len is 0 at first. */
static bool next_of(const char **word, size_t *len)
{
	*word += *len + ((*word)[*len] == '|');
	*len = (size_t)(strchrnul(*word, '|') - *word);
	return *len > 0;
}

static bool has_any(const char *text, struct part in, const char *word)
{
	for (size_t len = 0; next_of(&word, &len);)
		if (find(text, in, word, len) != NULL)
			return true;
	return false;
}

/* Where the first word of a list stands in a part; else its end. */
static const char *first_of(const char *text, struct part in, const char *word)
{
	for (size_t len = 0; next_of(&word, &len);) {
		const char *at = find(text, in, word, len);

		if (at != NULL)
			in.end = at;
	}
	return in.end;
}

/* Whether a part is a word of a list, as a whole. */
static bool is_any(struct part part, const char *word)
{
	for (size_t len = 0; next_of(&word, &len);)
		if (len == (size_t)(part.end - part.start) &&
		    strncasecmp(part.start, word, len) == 0)
			return true;
	return false;
}

/* --- sentences ---------------------------------------------------------------------------- */

static bool ends_sentence(const char *at)
{
	return strchr("\n;!?", at[0]) != NULL || (at[0] == '.' && at[1] == ' ') ||
	       strncmp(at, "。", strlen("。")) == 0;
}

static bool ends_clause(const char *at)
{
	static const char *const joints[] = {",",      "(",    " - ",    " and ", " but ",  " und ",
					     " aber ", " et ", " mais ", " y ",   " pero ", "，"};

	for (size_t i = 0; i < sizeof joints / sizeof *joints; i++)
		if (*at == joints[i][0] && strncmp(at, joints[i], strlen(joints[i])) == 0)
			return true;
	return ends_sentence(at);
}

/* What lies around a place up to an end, and at most so many bytes away. */
static struct part around(const char *text, const char *at, bool (*ends)(const char *),
			  ptrdiff_t most)
{
	struct part own = {at, at};

	while (own.start > text && at - own.start < most && !ends(own.start - 1))
		own.start--;
	while (*own.end != '\0' && own.end - at < most && !ends(own.end))
		own.end++;
	return own;
}

/* --- denials ------------------------------------------------------------------------------ */

static bool is_before_or(struct part word)
{
	return stands(word.end, " or ", strlen(" or ")) ||
	       stands(word.end, " oder ", strlen(" oder "));
}

/* The denial among so many words before a place.  Only words of a list may stand between, and any
 * before "or"; if the list is NULL, all but those that end a denial's reach. */
static enum catalog_denial denial_before(const char *text, const char *at, int most,
					 const char *list)
{
	static const char ends[] = "access|available|unless|except|accès|acceso|acesso|zugang";

	for (int count = 0; count < most && at > text && strchr(" -", at[-1]) != NULL; count++) {
		struct part word = {.end = --at};
		enum catalog_denial denial;

		while (at > text && strchr(SIGNS, at[-1]) == NULL)
			at--;
		word.start = at;
		denial = catalog_denial_of(at, (size_t)(word.end - at));
		if (denial != CATALOG_DENIAL_NONE) /* but "non-public internal" */
			return count == 0 || *word.end == ' ' ? denial : CATALOG_DENIAL_NONE;
		if (at == word.end || is_any(word, ends) ||
		    (list != NULL && !is_any(word, list) && !is_before_or(word)))
			break;
	}
	return CATALOG_DENIAL_NONE;
}

static size_t count_denials(struct part in)
{
	size_t count = 0;

	for (const char *word = in.start, *end; word < in.end; word = end + 1) {
		for (end = word; end < in.end && strchr(SIGNS, *end) == NULL;)
			end++;
		count += catalog_denial_of(word, (size_t)(end - word)) != CATALOG_DENIAL_NONE;
	}
	return count;
}

/* Whether another denial undoes the one before a place: "no use without permission", "use without
 * a login is not possible", but not "no fee, no login". */
static bool denies_twice(const char *text, const char *at, enum catalog_denial denial)
{
	struct part own = around(text, at, ends_clause, SENTENCE_BYTES);

	if (denial == CATALOG_DENIAL_NOT)
		return count_denials((struct part){own.start, at}) > 1;
	own.start = around(text, at, ends_sentence, SENTENCE_BYTES).start;
	return count_denials(own) > 1 || has_any(text, own, refusing);
}

/* --- whether a word counts at its place --------------------------------------------------- */

static bool forbids(const char *text, struct part word)
{
	return denial_before(text, word.start, 1, NULL) == CATALOG_DENIAL_NONE;
}

static bool is_affirmed(const char *text, struct part word)
{
	return denial_before(text, word.start, DENIAL_WORDS, between) == CATALOG_DENIAL_NONE;
}

/* Whether ": no" stands at a place, and nothing more. */
static bool is_answered_no(const char *at)
{
	size_t len;

	if (*at != ':')
		return false;
	at += strspn(at, ": ");
	len = strcspn(at, SIGNS);
	return catalog_denial_of(at, len) == CATALOG_DENIAL_NOT && strchr("\n.,;", at[len]) != NULL;
}

static bool stands_alone(const char *text, struct part word)
{
	static const char signs[] = "\n.,;:!()[]\"/*|";
	const char *before = word.start, *after = word.end;

	while (before > text && before[-1] == ' ')
		before--;
	after += strspn(after, " ");
	if (is_answered_no(after))
		return false;
	return (before == text || strchr(signs, before[-1]) != NULL ||
		(before[-1] == '-' && before < word.start)) &&
	       (strchr(signs, *after) != NULL || (*after == '-' && after > word.end));
}

static bool is_in_the_way(const char *text, struct part word)
{
	enum catalog_denial denial = denial_before(text, word.start, DENIAL_WORDS, between);

	return denial == CATALOG_DENIAL_NONE || denies_twice(text, word.start, denial);
}

/* Permission is needed unless the text says that it is not, or allows something without it. */
static bool is_needed(const char *text, struct part word)
{
	struct part clause, before;

	if (is_in_the_way(text, word))
		return true;
	clause = around(text, word.start, ends_clause, SENTENCE_BYTES);
	if (denial_before(text, word.start, DENIAL_WORDS, between) == CATALOG_DENIAL_NOT) {
		clause.end = first_of(text, (struct part){word.end, clause.end}, asides);
		return !has_any(text, clause, demanding);
	}
	before = around(text, word.start, ends_sentence, SENTENCE_BYTES);
	before.end = word.start;
	return !has_any(text, before, permitting) && !has_any(text, clause, permitted);
}

static bool narrows(const char *text, struct part word)
{
	return !has_any(text, around(text, word.start, ends_clause, NEAR_BYTES), disclaiming);
}

static bool denies_use(const char *text, struct part word)
{
	struct part rest = {word.start, around(text, word.start, ends_clause, NEAR_BYTES).end};

	return has_any(text, rest, uses) && narrows(text, word);
}

static bool is_reported(const char *text, struct part word)
{
	return !has_any(text, around(text, word.start, ends_sentence, SENTENCE_BYTES), demanding);
}

static bool is_not_commerce(const char *text, struct part word)
{
	return denial_before(text, word.start, 2, "for|fines|fins|scopo") != CATALOG_DENIAL_NONE;
}

static bool ends_phrase(const char *at)
{
	return *at == ',' || *at == '(' || ends_sentence(at);
}

/* Whether commerce is not named right beside a word, as in "commercial and non-commercial use". */
static bool is_unpaired(const char *text, struct part word)
{
	struct part in = around(text, word.start, ends_phrase, SENTENCE_BYTES);
	const char *close = around(text, word.start, ends_sentence, PAIR_BYTES).start;
	const char *other = commerce;

	in.start = close < in.start ? close : in.start;
	for (size_t len = 0; next_of(&other, &len);)
		for (const char *at = in.start;
		     (at = find(text, (struct part){at, in.end}, other, len)) != NULL; at++)
			if (!is_not_commerce(text, (struct part){at, at}))
				return false;
	return true;
}

static bool denies_commerce(const char *text, struct part word)
{
	return is_not_commerce(text, word) && is_unpaired(text, word);
}

/* --- texts -------------------------------------------------------------------------------- */

typedef bool (*judge)(const char *text, struct part word);

/* Whether a text has a word of a list at a place where it counts. */
static bool has(const char *text, const char *word, judge counts)
{
	struct part all = {text, text + strlen(text)};

	for (size_t len = 0; next_of(&word, &len);)
		for (const char *at = text;
		     (at = find(text, (struct part){at, all.end}, word, len)) != NULL; at++)
			if (counts(text, (struct part){at, at + len - (word[len - 1] == '*')}))
				return true;
	return false;
}

/* Write spaces over the phrases of a list, which have no "*", where they count. */
static void blank(char *text, const char *word, judge counts)
{
	struct part all = {text, text + strlen(text)};

	for (size_t len = 0; next_of(&word, &len);)
		for (const char *at = text;
		     (at = find(text, (struct part){at, all.end}, word, len)) != NULL; at++)
			if (counts(text, (struct part){at, at + len}))
				memset(text + (at - text), ' ', len);
}

/* Write a text in small letters, with ASCII's apostrophe, and one space or line feed between words.
 * False if it is too long, or none of it is valid UTF-8. */
static bool write_plain(const char *text, char ret_plain[CATALOG_RESTRICTION_TEXT_BYTES])
{
	char *to = ret_plain;

	if (catalog_lower_write(text, ret_plain, CATALOG_RESTRICTION_TEXT_BYTES) == 0)
		return text[0] == '\0';
	for (const char *from = ret_plain; *from != '\0'; from++) {
		char c = *from;

		if (strncmp(from, "’", strlen("’")) == 0) {
			c = '\'';
			from += strlen("’") - 1;
		} else if (strncmp(from, "\u00a0", strlen("\u00a0")) == 0) {
			c = ' ';
			from += strlen("\u00a0") - 1;
		} else if (c == '\t' || c == '\r') {
			c = c == '\t' ? ' ' : '\n';
		}
		if ((c != ' ' && c != '\n') || to == ret_plain || (to[-1] != ' ' && to[-1] != '\n'))
			*to++ = c;
		else if (c == '\n')
			to[-1] = c;
	}
	*to = '\0';
	return true;
}

bool catalog_restriction_is_said(const char *text)
{
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];

	if (!write_plain(text, plain))
		return true;
	blank(plain, harmless, is_affirmed);
	blank(plain, reported, is_reported);
	return has(plain, forbidding, forbids) || has(plain, marks, stands_alone) ||
	       has(plain, permissions, is_needed) || has(plain, obstacles, is_in_the_way) ||
	       has(plain, narrowing, narrows) || has(plain, cannots, denies_use);
}

bool catalog_restriction_is_of_commerce(const char *text)
{
	static const char joined[] = "noncommercial*|nocomercial*|nichtkommerziell*|inc-nc|noc-nc";
	char plain[CATALOG_RESTRICTION_TEXT_BYTES];

	if (!write_plain(text, plain))
		return true;
	return has(plain, commerce, denies_commerce) || has(plain, joined, is_unpaired);
}

bool catalog_restriction_holds(const char *text, const char *at)
{
	enum catalog_denial denial = denial_before(text, at, DENIAL_WORDS, NULL);

	return begins_word(text, at) &&
	       (denial == CATALOG_DENIAL_NONE || denies_twice(text, at, denial));
}
