/* catalog/vocabulary/permission.c - the words of a text, without articles and the like, must be
 * phrases of the table below, one after the other, and one of them must permit use.  What asks for
 * the source may say whose it is: names follow it. */
#include "catalog/vocabulary/permission.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/among.h"
#include "catalog/base/lower.h"
#include "catalog/base/utf8.h"
#include "catalog/vocabulary/licences.h"

#define TEXT_MAX     240 /* bytes; a longer text has more to say */
#define WORDS_MAX    40
#define WORD_BYTES   40
#define COUNT(array) (sizeof(array) / sizeof *(array))

enum role {
	MAY = 1,    /* permits use */
	SOURCE = 2, /* asks for the source */
	ABOUT = 4,  /* says how, beside such: "must", "required" */
	NC = 8,     /* no commercial use */
	LINK = 16,  /* nothing by itself */
	FIRST = 32, /* only at the start: "sharing and commercial use prohibited" says more */
	ND = 64,    /* no changes */
	NOUN = 128, /* ends the phrase before it: "for commercial" "purposes" */
};

/* English, German, French, Spanish, Portuguese, Italian, Dutch, Russian, Swahili, Arabic, Chinese
 * first; of others the usual sentence.  Small words (below) are left out. */
static const struct {
	unsigned roles;
	const char *phrases;
} table[] = {
	{MAY, "free to use|free to reuse|free to re use|free use|free reuse|free re use|free usage|"
	      "free for use|free for reuse|free public use|freely usable|"
	      "open use|open for use|use free|reuse free|use freely|freely use|use permitted|"
	      "use allowed|use authorised|use authorized|reuse permitted|reuse allowed|"
	      "reuse authorised|reuse authorized|may used|can used|may used freely|can used freely|"
	      "may freely used|can freely used|may use|can use|may freely use|can freely use|"
	      "no restrictions on use|no restrictions|no restriction|without restriction|"
	      "without restrictions|unrestricted use|free for commercial use|"
	      "free for commercial non commercial use|public domain"},
	{MAY, "freie nutzung|frei nutzbar|nutzung frei|freie verwendung|frei verwendbar|"
	      "verwendung frei|freien nutzung|freien verwendung|kostenfreie nutzung|"
	      "kostenlose nutzung|nutzung erlaubt|nutzung gestattet|verwendung gestattet|"
	      "verwendung erlaubt|frei genutzt werden|frei verwendet werden|"
	      "uneingeschränkte nutzung|uneingeschränkt nutzbar|freie weiterverwendung"},
	{MAY, "utilisation libre|libre utilisation|usage libre|libre usage|réutilisation libre|"
	      "libre réutilisation|libre d utilisation|librement utilisable|"
	      "librement réutilisable|librement utilisables|librement réutilisables|"
	      "utilisation autorisée|réutilisation autorisée|utilisation gratuite"},
	{MAY, "uso libre|libre uso|libre utilización|utilización libre|reutilización libre|"
	      "libre reutilización|uso permitido|uso autorizado|reutilización permitida|"
	      "reutilización autorizada|uso gratuito|uso sin restricciones|sin restricciones uso"},
	{MAY, "uso livre|livre uso|utilização livre|livre utilização|reutilização livre|"
	      "livre reutilização|livre para uso|utilização permitida|uso sem restrições"},
	{MAY, "uso libero|libero uso|libero utilizzo|utilizzo libero|libera utilizzazione|"
	      "riutilizzo libero|libero riutilizzo|uso consentito|utilizzo consentito|"
	      "riutilizzo consentito"},
	{MAY, "vrij gebruik|vrij te gebruiken|gebruik vrij|vrij hergebruik|hergebruik toegestaan|"
	      "gebruik toegestaan|vrij herbruikbaar"},
	{MAY, "свободное использование|свободно использовать|использование свободное|"
	      "использование разрешено|использование разрешается|разрешено использование"},
	{MAY, "huru kutumia|bure kutumia|matumizi huru|matumizi bure|ruhusa kutumia|"
	      "inaruhusiwa kutumia|matumizi yanaruhusiwa"},
	{MAY, "استخدام حر|الاستخدام الحر|حرية الاستخدام|الاستخدام مسموح|يسمح بالاستخدام|"
	      "يسمح باستخدام|مجاني للاستخدام|استخدام مجاني|متاح للاستخدام|حر الاستخدام"},
	{MAY,
	 "免費使用|免费使用|自由使用|免費利用|自由利用|自由取用|无限制使用|無限制使用|可以使用|"
	 "歡迎使用|欢迎使用"},

	/* Copying, which the notices of public bodies speak of */
	{MAY, "reproduction authorised|reproduction authorized|reproduction permitted|"
	      "reproduction allowed|reproduction autorisée|reproducción autorizada|"
	      "riproduzione autorizzata|reprodução autorizada|gestattet|erlaubt|overneming"},
	{LINK, "vervielfältigung|verbreitung|wiedergabe|weitergabe|auch auszugsweise|toegestaan|"
	       "moyennant|mediante|dürfen|können|frei verfügbar|en|gratuito|gratuita"},
	{MAY, "can reused|may reused|free for uses|no known restrictions|no usage restrictions|"
	      "genutzt werden|verwendet werden|kostenfrei nutzbar|kostenlos nutzbar|"
	      "peut être utilisé librement|peuvent être utilisées librement|libres d utilisation|"
	      "se permite uso|se permite reutilización|puede utilizarse libremente|"
	      "pueden utilizarse libremente|pode ser usado livremente|"
	      "podem ser usados livremente|gratis te gebruiken|يمكن استخدام البيانات بحرية|"
	      "مفتوح للاستخدام"},
	{MAY | NC, "non commercial use|noncommercial use|uso no comercial|uso não comercial|"
		   "usage non commercial|utilisation non commerciale|nicht kommerzielle nutzung|"
		   "nichtkommerzielle nutzung|非營利使用"},
	/* Swedish, Norwegian, Danish, Finnish */
	{MAY, "fri användning|fri bruk|fri brug|fri anvendelse|vapaasti käytettävissä|"
	      "vapaa käyttö"},
	{SOURCE, "källhänvisning|källa|källan|kildeangivelse|kilde|kilden|lähde|lähteen"},
	{ABOUT, "ange|anges|angivelse|angivande|oppgi|oppgis|mainittava|mainitseminen"},
	/* Polish, Czech, Hungarian, Romanian */
	{MAY, "wolne wykorzystanie|swobodne wykorzystanie|bezpłatne wykorzystanie|volné užití|"
	      "volné použití|szabadon felhasználható|utilizare liberă"},
	{SOURCE, "źródła|źródło|zdroje|zdroj|forrás|forrást|sursei|sursa"},
	{ABOUT, "podaniem|podać|uvedením|megjelölésével|feltüntetésével|menționarea|citarea"},
	/* Turkish, Greek, Ukrainian, Indonesian, Vietnamese */
	{MAY, "serbestçe kullanılabilir|serbest kullanım|ücretsiz kullanım|ελεύθερη χρήση|"
	      "вільне використання|bebas digunakan|penggunaan bebas|miễn phí sử dụng"},
	{SOURCE, "kaynak|πηγής|πηγή|джерела|sumber|nguồn"},
	{ABOUT, "gösterilerek|göstererek|αναφορά|зазначенням|указания|mencantumkan|menyebutkan|"
		"ghi rõ"},
	{MAY | SOURCE, "kaynak gösterilerek kullanılabilir|kaynak göstererek kullanılabilir"},
	{MAY, "użycie dozwolone|korzystanie dozwolone|استفاده آزاد|שימוש חופשי"},
	{SOURCE, "källangivelse|منبع|המקור|מקור"},
	{ABOUT, "ذکر|ציון|אזכור"},
	{LINK, "با|עם"},
	/* "No restrictions" */
	{MAY, "sin restricciones|sem restrições|sans restriction|sans restrictions|"
	      "aucune restriction|nessuna restrizione|senza restrizioni|keine einschränkungen|"
	      "keine einschränkung|ohne einschränkungen|ohne einschränkung|keine beschränkungen|"
	      "geen beperkingen|zonder beperkingen|inga begränsningar|ingen begrensninger|"
	      "ingen begrænsninger|ei rajoituksia|brak ograniczeń|bez ograniczeń|bez omezení|"
	      "bez obmedzení|bez ograničenja|brez omejitev|без ограничений|без обмежень|"
	      "без ограничения|korlátozás nélkül|fără restricții|kısıtlama yok|"
	      "χωρίς περιορισμούς|tanpa batasan|không hạn chế|制限なし|بدون محدودیت|بدون قيود|"
	      "ללא הגבלות|ללא הגבלה|bila vikwazo"},
	/* Korean, Japanese */
	{MAY, "자유 이용|자유이용|自由に利用できます|自由に利用可能"},
	{SOURCE, "출처 표시|출처표시|出典"},
	{ABOUT, "を明記すれば|を記載すれば|af|av|της|bure"},
	{LINK, "med|z|s|cu|με|із|dengan|후|가능|bure"},

	{SOURCE, "attribution|acknowledgement|acknowledgment|acknowledgements|acknowledged|"
		 "acknowledge|acknowledging|citation|cite|cited|citing|credit|credited|crediting|"
		 "source|sources"},
	{SOURCE, "quellenangabe|quellennennung|quellenhinweis|quellenverweis|namensnennung|quelle|"
		 "sources|mention|paternité|fuente|fuentes|atribución|autoría|fonte|fontes|"
		 "atribuição|autoria|attribuzione|bronvermelding|naamsvermelding|bron"},
	{SOURCE, "источника|источник|источники|авторства|chanzo|المصدر|مصدر|来源|來源|出处|出處|"
		 "署名|姓名標示"},
	{ABOUT, "must|required|mandatory|proper|appropriate|due|full|give|given|giving|provide|"
		"provided|name|named|naming|mention|mentioned|mentioning|state|stated|indicate|"
		"indicated|to|us|author|authors|publisher|provider|owner|with"},
	{ABOUT, "unter|angabe|angeben|angegeben|anzugeben|nennung|nennen|genannt|nennt|wird|muss|"
		"pflicht|erforderlich|urheber|herausgeber"},
	{ABOUT,
	 "obligation|obligatoire|d indiquer|indiquer|indiquant|indication|citer|citant|citée|"
	 "mentionner|mentionnant|mentionnée|auteur|auteurs"},
	{ABOUT, "mención|mencionar|mencionando|citar|citando|citada|cita|indicar|indicando|"
		"obligatoria|obligatorio|reconocimiento|autor|autores|menção|citação|mencionada|"
		"indicação|obrigatória|créditos"},
	{ABOUT, "citazione|citare|citata|menzione|indicazione|indicando|obbligatoria|obbligo|"
		"vermelding|vermelden|vermeld|verplicht"},
	{ABOUT, "указанием|указании|указание|указать|ссылкой|ссылке|ссылка|обязательна|"
		"обязательной|обязательным|на|kutaja|taja|utaje|ukitaja|ذكر|بذكر|الإشارة|إلى"},
	{ABOUT, "註明|注明|标明|標明|標示|标示|載明|请|請|須|须|需|應|应|资料|資料|数据|數據"},

	{NC, "non commercial|noncommercial|not for commercial|no commercial|keine kommerzielle|"
	     "non commercial use only|"
	     "for non commercial use only|for non commercial purposes only|"
	     "nicht kommerziell|nicht kommerzielle|nichtkommerzielle|nicht kommerziellen|"
	     "nichtkommerziellen|non commerciale|non commerciales|no comercial|no comerciales|"
	     "sin fines comerciales|não comercial|não comerciais|non commerciali|"
	     "niet commercieel|некоммерческое|некоммерческих|非商業|非商业"},
	{NC | FIRST,
	 "commercial use prohibited|commercial use forbidden|commercial use not permitted|"
	 "commercial use not allowed|commercial use excluded|may not used for commercial|"
	 "must not used for commercial|cannot used for commercial|not to used for commercial|"
	 "may not use for commercial|may not use material for commercial|"
	 "may not use work for commercial|do not use for commercial|non commercial only|"
	 "noncommercial only|noncommercial use only|for noncommercial use only|"
	 "non commercial purposes only|only non commercial|only for non commercial purposes|"
	 "for noncommercial purposes only|available for non commercial use only|"
	 "kommerzielle nutzung verboten|kommerzielle nutzung untersagt|"
	 "kommerzielle nutzung nicht gestattet|kommerzielle nutzung nicht erlaubt|"
	 "nicht für kommerzielle|pas d utilisation commerciale|aucune utilisation commerciale|"
	 "utilisation commerciale interdite|usage commercial interdit|uso comercial prohibido|"
	 "prohibido uso comercial|no se permite uso comercial|uso comercial proibido|"
	 "proibido uso comercial|vietato uso commerciale|geen commercieel gebruik"},
	{MAY | NC, "only for non commercial use|nur für nicht kommerzielle nutzung|"
		   "nur für nichtkommerzielle nutzung|nur nicht kommerzielle nutzung|"
		   "nur für nicht kommerzielle zwecke|usage non commercial uniquement|"
		   "uniquement pour un usage non commercial|solo uso no comercial|"
		   "solo para uso no comercial|apenas para uso não comercial|"
		   "somente para uso não comercial|solo per uso non commerciale|"
		   "alleen voor niet commercieel gebruik|только для некоммерческого использования"},
	{MAY | NC, "free for non commercial use|free for noncommercial use|"
		   "free for non commercial purposes|free non commercial use|"
		   "free for non commercial use only|freie nicht kommerzielle nutzung"},

	{ND, "no derivatives|noderivatives|no derivs|noderivs|no derivative works|no modification|"
	     "no modifications|no adaptations|no derivatives allowed|no derivatives permitted|"
	     "no derivative works allowed|no derivative works permitted|no modifications allowed|"
	     "no modifications permitted|keine bearbeitung|keine bearbeitungen|pas modification|"
	     "sin obra derivada|sin obras derivadas|sin derivadas|sem derivações|"
	     "non opere derivate|geen afgeleide werken|без производных|禁止改作|禁止演绎"},
	{ND | FIRST,
	 "do not modify|may not modified|must not modified|modification prohibited|"
	 "modification not permitted|modification not allowed|modifications not permitted|"
	 "modifications not allowed|derivatives not permitted|derivatives not allowed|"
	 "derivative works prohibited|derivative works not permitted|derivative works not allowed"},

	{LINK | NOUN, "use|purpose|purposes|zwecke|nutzung"},
	{LINK, "with|if|but|provided|providing|as long as|so long as|on condition|"
	       "for|everyone|anyone|share|copy|distribute|redistribute|adapt|modify|"
	       "mit|bei|wenn|sofern|für|avec|sous réserve|à condition|à|fins|usage|"
	       "con|siempre que|para|fines|com|desde que|fins|purché|se|met|mits|с|при|условии|"
	       "для|целей|kwa|مع|بشرط|可|但|並|并|且"},
};

/* Words that say nothing here, in any of the languages. */
static const char small[] =
	" a an the of this these that data dataset datasets database information is are be it its "
	"our their there please you and any all "
	"der die das des dem den und ist sind daten datensatz zur "
	"le la les l du des de et est sont données une un "
	"el los las del y es son datos o os as da do das dos e dados "
	"il lo gli i della dei di dati è "
	"het van en zijn и данных данные ya wa na za ";

struct word {
	char text[WORD_BYTES]; /* in small letters */
	bool is_name;          /* begins with a capital letter */
	bool after_sign;       /* after what ends a sentence or a part of it */
};

struct words {
	size_t count;
	struct word each[WORDS_MAX];
};

/* Chinese is written without spaces: each of its characters is a word. */
static bool is_ideograph(uint32_t character)
{
	return character >= 0x3400 && character <= 0x9fff;
}

/* Signs beyond ASCII: Latin-1's, general punctuation, those of East Asia, Arabic's. */
static bool is_sign(uint32_t c)
{
	return c < 0x80 ? isalnum((int)c) == 0
			: c < 0xc0 || (c >= 0x2000 && c < 0x3040) || c >= 0xfe00 || c == 0x60c ||
				  c == 0x61b;
}

static int add_word(struct words *words, const char *text, size_t len, bool after_sign)
{
	struct word *word = &words->each[words->count];
	char plain[WORD_BYTES];

	if (words->count == WORDS_MAX || len >= sizeof plain)
		return -ENOENT;
	memcpy(plain, text, len);
	plain[len] = '\0';
	if (catalog_lower_write(plain, word->text, sizeof word->text) == 0)
		return -ENOENT;
	word->is_name = strcmp(plain, word->text) != 0;
	word->after_sign = after_sign;
	words->count += catalog_among_words(word->text, small) ? 0 : 1;
	return 0;
}

/* Split a text into its words, without the small ones. */
static int split(const char *text, size_t len, struct words *ret_words)
{
	bool after_sign = false;
	size_t start = 0, used = 0; /* the word before: [start, used) */
	int r = 0;

	ret_words->count = 0;
	for (size_t i = 0; r == 0 && i < len;) {
		uint32_t character;
		int taken = catalog_utf8_next(text + i, len - i, &character);

		if (taken < 0 || character == '?')
			return -ENOENT;
		if (is_sign(character) || is_ideograph(character)) {
			if (used > start) {
				r = add_word(ret_words, text + start, used - start, after_sign);
				after_sign = false;
			}
			if (r == 0 && is_ideograph(character))
				r = add_word(ret_words, text + i, (size_t)taken, false);
			after_sign =
				after_sign ||
				(is_sign(character) && character >= 0x21 &&
				 (character >= 0x80 || strchr("-'\":(", (int)character) == NULL));
			start = i + (size_t)taken;
		}
		i += (size_t)taken;
		used = i;
	}
	return r == 0 && used > start ? add_word(ret_words, text + start, used - start, after_sign)
				      : r;
}

/* How many of the words from at on are the phrase; 0 if they are not. */
static size_t match(const struct words *words, size_t at, const char *phrase, size_t len)
{
	size_t used = 0, first = at;

	if (phrase[0] != words->each[at].text[0]) /* most */
		return 0;
	for (; at < words->count; at++) {
		const char *word = words->each[at].text;
		size_t letters = strlen(word);

		if (letters > len - used || memcmp(phrase + used, word, letters) != 0)
			return 0;
		used += letters;
		if (used == len)
			return at + 1 - first;
		if (phrase[used] == ' ')
			used++;
		else if ((unsigned char)word[0] < 0xe3) /* within a word, but for Chinese */
			return 0;
	}
	return 0;
}

/* The longest phrase at a place: its number of words, and its roles. */
static size_t find(const struct words *words, size_t at, unsigned *ret_roles)
{
	size_t longest = 0;

	*ret_roles = 0;
	for (size_t i = 0; i < COUNT(table); i++)
		for (const char *phrase = table[i].phrases, *end; *phrase != '\0';
		     phrase = end + (*end == '|')) {
			size_t count;

			end = strchrnul(phrase, '|');
			count = match(words, at, phrase, (size_t)(end - phrase));
			if (count < longest || count == 0 ||
			    (at > 0 && (table[i].roles & FIRST) != 0))
				continue;
			*ret_roles = (count == longest ? *ret_roles : 0) | table[i].roles;
			longest = count;
		}
	return longest;
}

/* Whether a word with a capital letter may be a name, and no limit: "(Academic Only)", "CC BY-SA".
 */
static bool may_be_name(const struct word *word)
{
	static const char limits[] = "no non not noncommercial only except unless cc nc nd "
				     "não nicht pas nur solo sólo apenas seulement uniquement";

	return word->is_name && !word->after_sign && !catalog_among_words(word->text, limits);
}

/* Past the names of whose source it is.  Where a word that asks for it is in capitals too, as in a
 * title or in German, names cannot be told. */
static size_t skip_names(const struct words *words, size_t at)
{
	if (!words->each[at - 1].is_name)
		while (at < words->count && may_be_name(&words->each[at]))
			at++;
	return at;
}

/* The terms of a text of which each word is known, and which has one of the roles that are needed.
 */
static int read_terms(const char *text, size_t len, unsigned needed, unsigned *ret_terms)
{
	bool about = false, source = false; /* since what is neither */
	struct words words;
	unsigned all = 0, last = 0;

	if (len > TEXT_MAX || split(text, len, &words) != 0)
		return -ENOENT;
	for (size_t at = 0; at < words.count;) {
		unsigned roles, next = NC | ND | SOURCE | ((last & NC) != 0 ? NOUN : 0);
		size_t count = find(&words, at, &roles);

		/* A denial may reach further: "do not modify, copy and distribute". */
		if (count == 0 || ((last & (ND | FIRST)) != 0 && (roles & next) == 0))
			return -ENOENT;
		at += count;
		last = (roles & NOUN) != 0 ? last : roles;
		all |= roles & (MAY | NC | ND | SOURCE);
		if ((roles & SOURCE) != 0) {
			source = true;
			at = skip_names(&words, at);
		} else if ((roles & ABOUT) != 0) {
			about = about || (roles & LINK) == 0;
			if (source && strcmp(words.each[at - 1].text, "to") == 0)
				at = skip_names(&words, at); /* attribution to KNBS */
		} else {
			if (about && !source)
				return -ENOENT; /* something else is required */
			about = source = false;
		}
	}
	if ((all & needed) == 0 || (about && !source))
		return -ENOENT;
	*ret_terms = ((all & SOURCE) != 0 ? CATALOG_LICENCES_SOURCE : 0) |
		     ((all & NC) != 0 ? CATALOG_LICENCES_NO_COMMERCE : 0) |
		     ((all & ND) != 0 ? CATALOG_LICENCES_NO_CHANGES : 0);
	return 0;
}

int catalog_permission_read(const char *text, size_t len, unsigned *ret_terms)
{
	return read_terms(text, len, MAY, ret_terms);
}

int catalog_permission_read_limits(const char *text, size_t len, unsigned *ret_terms)
{
	return read_terms(text, len, NC | ND, ret_terms);
}
