/* catalog/vocabulary/commons.c - a text is read word by word, and means such a licence only if each
 * word is known: those of the titles of versions 2.0 to 4.0, in the languages that have them. */
#include "catalog/vocabulary/commons.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/among.h"
#include "catalog/base/lower.h"
#include "catalog/vocabulary/licences.h"

#define TEXT_MAX   200 /* a longer text is more than a name */
#define WORDS_MAX  24
#define WORD_BYTES 64

/* What a word says of a licence. */
enum part {
	BY = 1,
	NC = 2,
	ND = 4,
	SA = 8,
	ZERO = 16,
	OWN = 32,   /* that it is Creative Commons' */
	WORLD = 64, /* "International", which only theirs say after a version */
	REST = 128, /* nothing by itself, but it may stand there */
	NOT = 256,  /* likewise, before "commercial" or "derivatives" */
	BARE = 512, /* it says the opposite without such a word */
};

/* Words in small letters, with a space before and after each. */
static const struct {
	unsigned parts;
	const char *words;
} table[] = {
	/* As ids and addresses have them */
	{OWN, " cc creativecommons "},
	{OWN | ZERO, " cc0 cco "},
	{OWN | BY, " ccby "},
	{OWN | BY | NC, " ccbync "},
	{OWN | BY | ND, " ccbynd "},
	{OWN | BY | SA, " ccbysa "},
	{OWN | BY | NC | SA, " ccbyncsa "},
	{ZERO, " zero "},
	{BY, " by "},
	{NC, " nc "},
	{ND, " nd "},
	{SA, " sa "},
	{BY | NC, " bync "},
	{BY | ND, " bynd "},
	{BY | SA, " bysa "},
	{BY | NC | SA, " byncsa "},
	{BY | NC | ND, " byncnd "},
	{REST, " v ver version licenses legalcode deed org html json txt spdx "
	       "publications europa eu resource authority opendefinition okd dcat ap "
	       "de def "},
	{NOT, " no non nicht keine pas sin não nao sem niet geen ikke icke ingen inga ei bez brez "
	      "без fără μη όχι غير không "},
	{NC | BARE, " commercial kommerziell comercial commerciale commercieel "},
	/* English */
	{OWN, " commons "},
	{BY, " attribution "},
	{NC, " noncommercial "},
	{ND, " noderivs noderivatives derivatives derivs "},
	{SA, " alike sharealike "},
	{WORLD, " international unported generic "},
	{REST, " creative new share universal public domain publicdomain dedication "
	       "license licence united open access "},
	/* German */
	{BY, " namensnennung "},
	{NC, " nichtkommerziell "},
	{ND, " bearbeitung bearbeitungen keinebearbeitung keinebearbeitungen "},
	{SA, " weitergabe weitergabeuntergleichenbedingungen "},
	{REST, " unter gleichen bedingungen lizenz "},
	/* French */
	{BY, " paternité "},
	{ND, " modification "},
	{SA, " partage "},
	{REST, " d utilisation dans les mêmes conditions "},
	/* Spanish, Catalan, Galician, Basque */
	{BY, " reconocimiento atribución reconeixement recoñecemento aitortu "},
	{NC, " nocomercial noncomercial ezkomertziala "},
	{ND, " derivadas sinderivadas sinobraderivada senseobraderivada "
	     "senobraderivada laneratorririkgabe "},
	{SA, " compartirigual partekatuberdin "},
	{WORLD, " internacional "},
	{REST, " obra obras licencia compartir igual "},
	/* Portuguese */
	{BY, " atribuição "},
	{NC, " nãocomercial "},
	{ND, " semderivações derivações "},
	{SA, " compartilhaigual "},
	{REST, " uso a compartilha licença "},
	/* Italian */
	{BY, " attribuzione "},
	{ND, " opere derivate "},
	{SA, " condividi "},
	{WORLD, " internazionale "},
	{REST, " allo stesso modo licenza "},
	/* Dutch, Afrikaans */
	{BY, " naamsvermelding erkenning "},
	{NC, " nietcommercieel niekommersieel "},
	{ND, " geenafgeleidewerken geenafleidings afgeleide "},
	{SA, " gelijkdelen "},
	{WORLD, " internationaal "},
	{REST, " werken gelijk delen licentie "},
	/* Danish, Norwegian, Swedish */
	{BY, " navngivelse erkännande "},
	{NC, " kommerciel ikkekommerciel kommersiell ikkekommersiell ickekommersiell "},
	{ND, " bearbejdelse bearbejdelser ingenbearbejdelse ingenbearbejdelser "
	     "bearbeidelse bearbeidelser ingenbearbeidelse ingenbearbeidelser "
	     "bearbetningar ingabearbetningar "},
	{SA, " delpåsammevilkår vilkår delalika lika "},
	{WORLD, " internasjonal internationell "},
	{REST, " del på samme dela licens lisens "},
	/* Finnish, Estonian, Hungarian */
	{BY, " nimeä viitamine meg "},
	{NC, " kaupallinen eikaupallinen epäkaupallinen mitteäriline el "},
	{ND, " muutoksia eimuutoksia változtasd "},
	{SA, " jaasamoin samoin tovább "},
	{WORLD, " kansainvälinen rahvusvaheline nemzetközi "},
	{REST, " jaa autorile nevezd ne add így "},
	/* Polish, Czech, Slovak */
	{BY, " autorstwa původ autora "},
	{NC, " niekomercyjne komerčně komerčne "},
	{ND, " zależnych nezpracovávejte díla "},
	{SA, " warunkach zachovejte zachovajte "},
	{WORLD, " międzynarodowe mezinárodní medzinárodná "},
	{REST, " uznanie użycie utworów na tych samych licencja uveďte uvedenie "
	       "neužívejte dílo nezasahujte do licenci licenciu obecná "},
	/* Slovene, Croatian, Macedonian, Bulgarian */
	{BY, " avtorstva imenovanje наведиизвор признание "},
	{NC, " nekomercialno nekomercijalno некомерцијално некомерсиално "},
	{ND, " predelav prerada безадаптиранидела производни "},
	{SA, " pogoji uvjetima споделяне "},
	{WORLD, " mednarodna međunarodna "},
	{REST, " priznanje deljenje pod enakimi dijeli istim споделеното на "},
	/* Romanian, Lithuanian, Greek, Turkish */
	{BY, " atribuire priskyrimas δημιουργού atıf "},
	{NC, " necomercial nekomercinis εμπορική gayriticari "},
	{ND, " jokiųišvestinių παράγωγα türetilemez "},
	{SA, " identice analogiškasplatinimas διανομή aynılisanslapaylaş "},
	{WORLD, " internațional internaţional tarptautinė διεθνές uluslararası "},
	{REST, " partajare distribuire în condiții condiţii αναφορά χρήση "
	       "έργα έργο παρόμοια "},
	/* Russian, Ukrainian */
	{BY, " авторства атрибуция "},
	{NC, " некоммерческая некоммерческое некомерційна "},
	{ND, " производных похідних "},
	{SA, " условий умовах "},
	{WORLD, " всемирная международная міжнародна "},
	{REST, " с указанием использование произведений сохранением лицензия із "
	       "зазначенням творів поширення тих самих "},
	/* Arabic */
	{OWN, " الإبداعي "},
	{BY, " المصنف المُصنَّف "},
	{NC, " تجاري "},
	{ND, " الاشتقاق "},
	{SA, " بالمثل "},
	{WORLD, " دولي "},
	{REST, " المشاع نسب نَسب منع الترخيص رخصة "},
	/* Indonesian, Malay, Vietnamese */
	{BY, " atribusi pengiktirafan công "},
	{NC, " nonkomersial bukankomersial mại "},
	{ND, " tanpaturunan tiadaterbitan sinh "},
	{SA, " berbagiserupa perkongsianserupa "},
	{WORLD, " internasional antarabangsa quốc "},
	{REST, " ghi phi thương phái tế lisensi giấy phép "},
	/* Swahili */
	{BY, " utambuzi "},
	{REST, " leseni ya "},
	/* Chinese */
	{OWN, " 知识共享 創用cc 创用cc "},
	{OWN | BY, " 知识共享署名 "},
	{BY, " 姓名標示 署名 "},
	{NC, " 非商業性 非商业性使用 "},
	{ND, " 禁止改作 禁止演绎 "},
	{SA, " 相同方式分享 相同方式共享 "},
	{WORLD, " 國際 国际 国际许可协议 國際授權條款 "},
	{REST, " 授權條款 许可协议 "},
	/* Japanese, Korean */
	{OWN, " クリエイティブ・コモンズ クリエイティブ・コモンズ・ライセンス 커먼즈 "},
	{BY, " 表示 저작자표시 "},
	{NC, " 非営利 비영리 "},
	{ND, " 改変禁止 변경금지 "},
	{SA, " 継承 동일조건변경허락 "},
	{WORLD, " 国際 국제 "},
	{REST, " ライセンス 크리에이티브 라이선스 "},
};

static const char *const ports[][2] = {
	{"states", "us"},      {"germany", "de"}, {"deutschland", "de"}, {"austria", "at"},
	{"österreich", "at"},  {"france", "fr"},  {"spain", "es"},       {"españa", "es"},
	{"italy", "it"},       {"italia", "it"},  {"netherlands", "nl"}, {"nederland", "nl"},
	{"australia", "au"},   {"brazil", "br"},  {"brasil", "br"},      {"argentina", "ar"},
	{"switzerland", "ch"}, {"schweiz", "ch"}, {"japan", "jp"},       {"日本", "jp"},
	{"taiwan", "tw"},      {"台灣", "tw"},    {"臺灣", "tw"},        {"zealand", "nz"},
	{"portugal", "pt"},    {"chile", "cl"},   {"colombia", "co"},    {"ecuador", "ec"},
	{"polska", "pl"},      {"norge", "no"},   {"igo", "igo"},
};

/* What a word in small letters says; 0 if it may not stand in such a name. */
static unsigned parts_of(const char *word)
{
	for (size_t i = 0; i < sizeof table / sizeof *table; i++)
		if (catalog_among_words(word, table[i].words))
			return table[i].parts;
	return 0;
}

/* The code of a country for whose law versions 1.0 to 3.0 were written anew ("österreich": "at");
 * word itself if it is none. */
static const char *port_of(const char *word)
{
	for (size_t i = 0; i < sizeof ports / sizeof *ports; i++)
		if (strcmp(ports[i][0], word) == 0)
			return ports[i][1];
	return word;
}

size_t catalog_commons_sign_len(const unsigned char *text, size_t len)
{
	if (len >= 3 &&
	    (text[0] == 0xe2 || text[0] == 0xef || (text[0] == 0xe3 && text[1] == 0x80)))
		return 3;
	return len >= 2 && text[0] == 0xc2 ? 2 : 0;
}

struct commons {
	unsigned parts;
	char version[4]; /* "4.0", or "" */
	char port[4];    /* of a country: "at" */
	bool has_not;    /* also "no" after the version, which may be Norway */
	bool after_deed; /* a language may follow, which says nothing of the licence */
};

static bool take_port(struct commons *commons, const char *word)
{
	const char *country = word;

	word = port_of(country);
	if (word != country)
		commons->parts |= WORLD; /* its name is as good as "International" */
	if (strcmp(word, "igo") == 0 && commons->version[0] == '\0')
		return true; /* "CC BY-IGO" */
	if (strlen(word) != 2 && strcmp(word, "igo") != 0)
		return false;
	if (commons->version[0] == '\0' || commons->port[0] != '\0')
		return strcmp(commons->port, word) == 0;
	if (commons->version[0] != '4') /* which is of no country, whatever a title says */
		(void)snprintf(commons->port, sizeof commons->port, "%.3s", word);
	return true;
}

static bool take_digits(struct commons *commons, const char *word)
{
	size_t have = strlen(commons->version);

	if (have == 0 && commons->parts == OWN && strcmp(word, "0") == 0) {
		commons->parts |= ZERO; /* "CC-0" */
		return true;
	}
	if (strlen(word) != 1 || have == 3)
		return strcmp(word, "0") == 0 || strcmp(word, commons->version) == 0;
	(void)snprintf(commons->version + have, sizeof commons->version - have,
		       have == 0 ? "%s" : ".%s", word);
	return true;
}

/* Take a word.  Returns whether it may stand in the name of such a licence. */
static bool take(struct commons *commons, const char *word)
{
	size_t len = strlen(word);
	unsigned parts;

	if (isdigit((unsigned char)word[0]))
		return take_digits(commons, word);
	parts = parts_of(word);
	commons->has_not = commons->has_not || parts == NOT;
	if (parts != 0 &&
	    !(len == 2 && (parts == REST || parts == NOT) && commons->version[0] != '\0')) {
		commons->parts |= parts;
		commons->after_deed = commons->after_deed || strcmp(word, "deed") == 0;
		return true;
	}
	return commons->after_deed ? len == 2 : take_port(commons, word);
}

/* Whether the words are of such a licence: "Attribution 4.0 International" is no other's name. */
static bool is_commons(const struct commons *commons)
{
	return (commons->parts & OWN) != 0 ||
	       ((commons->parts & BY) != 0 && (commons->parts & WORLD) != 0 &&
		strlen(commons->version) == 3);
}

/* "4.0 International (CC BY 4.0)" says all twice: the same is taken once. */
static bool read_commons(const char *name, size_t name_len, struct commons *ret_commons)
{
	char plain[TEXT_MAX + 1], text[2 * TEXT_MAX + 1], word[WORD_BYTES];
	struct commons commons = {0};
	size_t count = 0, taken = 0, len;

	memcpy(plain, name, name_len);
	plain[name_len] = '\0';
	len = catalog_lower_write(plain, text, sizeof text);
	for (size_t i = 0; i <= len; i++) {
		unsigned char c = i < len ? (unsigned char)text[i] : ' ';
		size_t sign =
			i < len ? catalog_commons_sign_len((const unsigned char *)text + i, len - i)
				: 0;
		bool digit = isdigit(c) != 0, parts = sign > 0 || (c < 0x80 && !isalnum(c));

		/* "by4": a digit begins a word, but that of CC0 */
		if (count > 0 &&
		    (parts || isdigit((unsigned char)word[count - 1]) ||
		     (digit && !(count == 2 && c == '0' && memcmp(word, "cc", 2) == 0)))) {
			word[count] = '\0';
			count = 0;
			if (taken++ == WORDS_MAX)
				return false;
			if (strlen(commons.version) == 3 && isdigit((unsigned char)word[0])) {
				if (strchr(commons.version, word[0]) == NULL)
					return false;
			} else if (!take(&commons, word)) {
				return false;
			}
		}
		if (parts) {
			i += sign > 0 ? sign - 1 : 0;
			continue;
		}
		if (count == sizeof word - 1)
			return false;
		word[count++] = (char)c;
	}
	*ret_commons = commons;
	return is_commons(&commons);
}

static unsigned terms_of(unsigned parts)
{
	return CATALOG_LICENCES_SOURCE |
	       ((parts & ND) != 0 ? CATALOG_LICENCES_NO_CHANGES : CATALOG_LICENCES_CHANGES) |
	       ((parts & NC) != 0 ? CATALOG_LICENCES_NO_COMMERCE : 0) |
	       ((parts & SA) != 0 ? CATALOG_LICENCES_ALIKE : 0);
}

int catalog_commons_read(const char *text, size_t len, struct catalog_commons *ret_commons)
{
	struct commons commons;
	unsigned parts;

	if (len > TEXT_MAX || !read_commons(text, len, &commons))
		return -ENOENT;
	parts = commons.parts & (BY | NC | ND | SA);
	*ret_commons = (struct catalog_commons){.terms = 0};
	if ((commons.parts & NOT) != 0 && (parts & (NC | ND)) == 0)
		return -ENOENT; /* "Nicht unter CC BY 4.0" */
	if ((commons.parts & BARE) != 0 && !commons.has_not)
		return -ENOENT; /* "CC BY 4.0, uso comercial" */
	if ((commons.parts & ZERO) != 0)
		return parts == 0 ? 0 : -ENOENT;
	if ((parts & BY) == 0 || (parts & (ND | SA)) == (ND | SA))
		return -ENOENT;
	ret_commons->terms = terms_of(parts);
	(void)snprintf(ret_commons->letters, sizeof ret_commons->letters, "BY%s%s%s",
		       (parts & NC) != 0 ? "-NC" : "", (parts & ND) != 0 ? "-ND" : "",
		       (parts & SA) != 0 ? "-SA" : "");
	if (strlen(commons.version) == 1)
		memcpy(commons.version + 1, ".0", sizeof ".0"); /* "CC BY 4" */
	memcpy(ret_commons->version, commons.version, sizeof commons.version);
	memcpy(ret_commons->port, commons.port, sizeof commons.port);
	return 0;
}
