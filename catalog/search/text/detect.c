/* catalog/search/text/detect.c - the script tells most languages; those in Latin letters are told by
 * their small words, the most frequent of a language and hardly shared, so that a few of them
 * decide.  Titles have few of those: words that are frequent in titles, and letters that few
 * languages have, count beside them. */
#include "catalog/search/text/detect.h"

#include <assert.h>
#include <endian.h>
#include <pthread.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include "catalog/search/text/letter.h"
#include "catalog/search/text/text.h"
#include "catalog/base/plain.h"

#define DETECT_BYTES 600
#define WORDS_LEAST  2
#define WORD_BYTES   9 /* of a small word, with the NUL */

/* Bits of the languages that have small words here. */
/* clang-format off */
#define TAGS(TAG) \
	TAG(EN, "en") TAG(FR, "fr") TAG(ES, "es") TAG(PT, "pt") TAG(DE, "de") \
	TAG(IT, "it") TAG(NL, "nl") TAG(SV, "sv") TAG(DA, "da") TAG(NO, "no") \
	TAG(FI, "fi") TAG(ID, "id") TAG(RO, "ro") TAG(TR, "tr") TAG(HU, "hu") \
	TAG(CA, "ca") TAG(PL, "pl") TAG(CS, "cs") TAG(SW, "sw") TAG(VI, "vi") \
	TAG(AR, "ar") TAG(HI, "hi") TAG(JA, "ja") TAG(RU, "ru") TAG(UK, "uk") \
	TAG(ZH, "zh")
/* clang-format on */
enum {
#define PLACE(name, tag) PLACE_##name,
	TAGS(PLACE)
#undef PLACE
		COUNT
};
enum {
#define BIT(name, tag) name = 1 << PLACE_##name,
	TAGS(BIT)
#undef BIT
};
static const char tags[COUNT][3] = {
#define TEXT(name, tag) tag,
	TAGS(TEXT)
#undef TEXT
};

/* Folded, in order. */
static const struct small {
	char word[WORD_BYTES];
	uint32_t languages;
} smalls[] = {
	/* clang-format off */
	{"a", EN | FR | ES | PT | IT | RO | HU | CA | CS}, {"aan", NL}, {"about", EN},
	{"ad", IT}, {"af", DA}, {"al", ES | IT | RO | CA}, {"ale", RO}, {"all", EN | IT},
	{"alla", IT}, {"als", DE | NL | CA}, {"am", DE}, {"amb", CA}, {"an", EN | DE},
	{"and", EN}, {"ao", PT}, {"ar", SV}, {"are", EN}, {"as", EN | PT}, {"at", EN | DA},
	{"atau", ID}, {"ate", PT}, {"att", SV}, {"au", FR}, {"auf", DE}, {"aus", DE},
	{"aux", FR}, {"av", SV | NO}, {"avec", FR}, {"az", HU}, {"bei", DE}, {"between", EN},
	{"bij", NL}, {"bir", TR}, {"bis", DE}, {"bu", TR}, {"by", EN}, {"c", FR}, {"ca", VI},
	{"cac", VI}, {"care", RO}, {"ce", FR}, {"ces", FR}, {"cha", SW}, {"che", IT},
	{"chez", FR}, {"cho", VI}, {"com", PT}, {"come", IT}, {"como", ES}, {"con", ES | IT},
	{"cu", RO}, {"cua", VI}, {"d", FR | IT | CA}, {"da", PT | IT | TR}, {"dal", IT},
	{"dalam", ID}, {"dan", ID}, {"dans", FR}, {"dari", ID}, {"das", PT | DE}, {"dat", NL},
	{"de", FR | ES | PT | NL | DA | NO | RO | TR | CA}, {"dei", IT}, {"del", ES | IT | CA},
	{"dell", IT}, {"della", IT}, {"delle", IT}, {"dels", CA}, {"dem", DE},
	{"den", DE | SV | DA | NO}, {"dengan", ID}, {"der", DE | DA}, {"des", FR | DE},
	{"desde", ES | PT}, {"det", SV | DA | NO}, {"di", IT | ID}, {"die", DE}, {"din", RO},
	{"do", PT | PL}, {"door", NL}, {"dos", PT}, {"du", FR}, {"duoc", VI}, {"durch", DE},
	{"e", ES | PT | IT}, {"ed", IT}, {"een", NL}, {"egy", HU}, {"ei", FI}, {"ein", DE},
	{"eine", DE}, {"el", ES | CA}, {"els", CA}, {"em", PT},
	{"en", FR | ES | NL | DA | NO | CA}, {"entre", FR | ES | PT}, {"er", DA | NO},
	{"es", ES | HU | CA}, {"est", FR}, {"esta", ES}, {"este", RO}, {"et", FR | DA | NO},
	{"ett", SV}, {"for", EN | SV | DA | NO}, {"fra", IT | DA | NO}, {"fran", SV},
	{"from", EN}, {"fur", DE}, {"gli", IT}, {"gore", TR}, {"ha", ES}, {"has", EN},
	{"hasta", ES}, {"have", EN}, {"het", NL}, {"hogy", HU}, {"how", EN},
	{"i", IT | SV | DA | NO | CA | PL}, {"icin", TR}, {"il", IT}, {"ile", TR}, {"im", DE},
	{"in", EN | DE | IT | NL}, {"ini", ID}, {"into", EN}, {"is", EN | NL | HU}, {"ist", DE},
	{"it", EN}, {"itu", ID}, {"ja", FI}, {"je", CS}, {"jest", PL}, {"joka", FI},
	{"jsou", CS}, {"ke", ID}, {"kun", FI}, {"kwa", SW}, {"l", FR | IT | CA},
	{"la", FR | ES | IT | RO | CA | SW | VI}, {"las", ES}, {"le", FR | IT}, {"les", FR | CA},
	{"leur", FR}, {"lo", ES}, {"los", ES}, {"lub", PL}, {"mas", ES}, {"med", SV | DA | NO},
	{"meg", HU}, {"mellan", SV}, {"mellem", DA}, {"mellom", NO}, {"met", NL}, {"mit", DE},
	{"mot", VI}, {"mukaan", FI}, {"myos", FI}, {"n", FR}, {"na", PT | PL | CS | SW},
	{"naar", NL}, {"nach", DE}, {"nas", PT}, {"nebo", CS}, {"nel", IT}, {"nell", IT},
	{"nem", HU}, {"nhung", VI}, {"ni", SW}, {"niet", NL}, {"no", ES | PT}, {"nos", PT},
	{"o", ES | PT | IT | CA | PL | CS}, {"och", SV}, {"od", PL | CS}, {"oder", DE},
	{"of", EN | NL}, {"og", DA | NO}, {"ohne", DE}, {"olarak", TR}, {"oleh", ID},
	{"om", NL | SV | DA | NO}, {"on", EN | FI}, {"op", NL}, {"or", EN}, {"oraz", PL},
	{"os", PT}, {"ou", FR | PT}, {"ovat", FI}, {"over", NL}, {"pa", SV | DA | NO},
	{"pada", ID}, {"par", FR}, {"para", ES | PT}, {"pas", FR}, {"pe", RO}, {"pela", PT},
	{"pelo", PT}, {"pentru", RO}, {"per", IT | NL | SV | CA}, {"po", PL}, {"podle", CS},
	{"por", ES | PT}, {"pour", FR}, {"prin", RO}, {"pro", DE | CS}, {"przez", PL},
	{"qu", FR}, {"que", FR | ES | PT | CA}, {"qui", FR}, {"s", FR}, {"sao", PT}, {"sau", RO},
	{"se", ES | PT | FI | CS}, {"segons", CA}, {"segun", ES}, {"segundo", PT}, {"seka", FI},
	{"selon", FR}, {"sem", PT}, {"ses", FR}, {"seu", PT}, {"si", IT | RO}, {"sie", PL},
	{"sin", ES}, {"sind", DE}, {"sobre", ES | PT}, {"som", SV | DA | NO}, {"son", FR | ES},
	{"sono", IT}, {"sont", FR}, {"su", ES | IT}, {"sua", PT}, {"sull", IT}, {"sur", FR},
	{"sus", ES}, {"tai", FI | VI}, {"te", NL}, {"that", EN}, {"the", EN}, {"their", EN},
	{"theo", VI}, {"these", EN}, {"this", EN}, {"til", DA | NO}, {"till", SV}, {"to", EN},
	{"tot", NL}, {"tra", IT}, {"trong", VI}, {"tu", VI}, {"tussen", NL}, {"u", ES},
	{"uber", DE}, {"uit", NL}, {"um", PT | DE}, {"uma", PT}, {"un", FR | ES | IT | RO | CA},
	{"una", ES | IT | CA}, {"und", DE}, {"under", SV | DA | NO}, {"une", FR}, {"unter", DE},
	{"untuk", ID}, {"v", CS}, {"va", VI}, {"vagy", HU}, {"van", NL}, {"ve", TR | CS | VI},
	{"ved", DA | NO}, {"veya", TR}, {"vid", SV}, {"voi", VI}, {"vom", DE}, {"von", DE},
	{"voor", NL}, {"vor", DE}, {"vya", SW}, {"w", PL}, {"wa", SW}, {"was", EN},
	{"werden", DE}, {"what", EN}, {"where", EN}, {"which", EN}, {"who", EN}, {"wie", DE},
	{"wird", DE}, {"with", EN}, {"worden", NL}, {"y", FR | ES}, {"ya", SW}, {"yake", SW},
	{"yang", ID}, {"z", PL | CS}, {"za", PL | CS | SW}, {"zijn", NL}, {"zu", DE},
	{"zum", DE}, {"zur", DE}, {"zwischen", DE}, {"الي", AR}, {"او", AR}, {"بين", AR},
	{"حسب", AR}, {"علي", AR}, {"عن", AR}, {"في", AR}, {"مع", AR}, {"من", AR},
	/* clang-format on */
};

#define SMALLS (sizeof smalls / sizeof *smalls)

/* Words of titles that tell a language as small words do, but say something.  Folded, of at most
 * eight letters, each before a space. */
static const struct {
	uint32_t languages;
	const char *words;
} tellings[] = {
	{PT, "alunos bairro bairros concelho dados despesas ensino escolas idade receitas saude "},
	{ES, "alumnos barrio barrios datos edad escuelas hogares ingresos listado salud "},
	{IT, "abitanti anni comuni dati elenco famiglie imprese scuole spese "},
	{NL, "aantal buurt buurten gemeente inwoners jaar leeftijd scholen wijken "},
	{ID, "daftar desa jenis jumlah kelamin luas menurut penduduk provinsi sekolah tahun "},
	{PL, "dane dla dzielnic gmin gminach latach liczba ludnosc ludnosci szkol wedlug wykaz "},
	{CS, "krajich letech obci obcich obyvatel pocet podil prehled seznam udaje "},
	{PL | CS, "roku "},
	{RO, "anul judet judete judetul numar numarul scoli "},
	{HU, "adatai adatok megye nepesseg szama szerint "},
	{TR, "ilce ilcelere illere listesi nufus nufusu sayilari sayisi verileri yillara "},
	{SW, "idadi katika kaunti mkoa mwaka takwimu wilaya "},
};
#define TELLINGS_MAX 128 /* words */

/* A word as one number, in the order of words. */
static uint64_t number_of(const char word[WORD_BYTES])
{
	uint64_t number;

	_Static_assert(sizeof number == WORD_BYTES - 1, "all letters of the longest");
	memcpy(&number, word, sizeof number);
	return be64toh(number);
}

/* The first small word that is `bytes` or comes after it; NULL if none can begin so. */
static const struct small *find_small(const char *bytes, size_t len)
{
	size_t low = 0, high = SMALLS;
	char word[WORD_BYTES] = "";
	uint64_t sought;

	if (len >= sizeof word)
		return NULL;
	memcpy(word, bytes, len);
	sought = number_of(word);
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (number_of(smalls[middle].word) < sought)
			low = middle + 1;
		else
			high = middle;
	}
	return low < SMALLS ? &smalls[low] : NULL;
}

/* A word as one number, letter by letter. */
static uint64_t add_letter(uint64_t word, char letter)
{
	return word << 8 | (uint8_t)letter;
}

static uint64_t letters_of(const char *bytes, size_t len)
{
	uint64_t word = 0;

	for (size_t i = 0; i < len; i++)
		word = add_letter(word, bytes[i]);
	return word;
}

/* The small words again, by their hash: each word of a text is looked for.  0 is none. */
#define PLACE_BITS 11
_Static_assert(SMALLS + TELLINGS_MAX <= (1u << PLACE_BITS) / 4, "most places are free");
static struct place {
	uint64_t word;
	uint32_t languages, told; /* in which it is small; which it tells */
} places[1u << PLACE_BITS];

/* The place of a word, or the free one where it would be. */
static struct place *place_of(uint64_t word)
{
	size_t at = word * UINT64_C(0x9e3779b97f4a7c15) >> (64 - PLACE_BITS);

	while (places[at].word != word && places[at].word != 0)
		at = (at + 1) % (1u << PLACE_BITS);
	return &places[at];
}

static void make_places(void)
{
	for (size_t i = 0; i < SMALLS; i++) {
		uint64_t word = letters_of(smalls[i].word, strlen(smalls[i].word));

		*place_of(word) = (struct place){word, smalls[i].languages, smalls[i].languages};
	}
	for (size_t i = 0, count = 0; i < sizeof tellings / sizeof *tellings; i++)
		for (const char *at = tellings[i].words; *at != '\0'; at += strcspn(at, " ") + 1) {
			uint64_t word = letters_of(at, strcspn(at, " "));
			struct place *place = place_of(word);

			count++;
			assert(count <= TELLINGS_MAX);
			assert(strcspn(at, " ") < WORD_BYTES);
			place->word = word;
			place->told |= tellings[i].languages;
		}
}

static void need_places(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	(void)pthread_once(&once, make_places); /* 0 with what is right */
}

/* The languages in which a word is small. */
static uint32_t languages_of(const char *bytes, size_t len)
{
	need_places();
	return len < WORD_BYTES ? place_of(letters_of(bytes, len))->languages : 0;
}

/* Whether any language of a set of those here is in a set of catalog/search/text/text, or a tag's.
 */
static bool is_in(uint32_t own, uint32_t set, const char *tag)
{
	for (uint32_t left = own; left != 0; left &= left - 1) {
		const char *one = tags[__builtin_ctz(left)];

		if ((set & catalog_index_text_language(one)) != 0 ||
		    (tag != NULL && strcmp(one, tag) == 0))
			return true;
	}
	return false;
}

bool catalog_index_detect_is_small(struct catalog_span word, uint32_t set)
{
	uint32_t own = languages_of((const char *)word.bytes, word.len);

	return set == 0 ? own != 0 : is_in(own, set, NULL);
}

bool catalog_index_detect_is_small_in(struct catalog_span word, const char *tag)
{
	return is_in(languages_of((const char *)word.bytes, word.len), 0, tag);
}

uint32_t catalog_index_detect_small_stem(struct catalog_span stem)
{
	const struct small *small = find_small((const char *)stem.bytes, stem.len);
	uint32_t set = 0;

	for (; small != NULL && small < smalls + SMALLS &&
	       memcmp(small->word, stem.bytes, stem.len) == 0;
	     small++) {
		if (small->word[stem.len] != '\0' && small->word[stem.len + 1] != '\0')
			continue;
		for (uint32_t left = small->languages; left != 0; left &= left - 1)
			set |= catalog_index_text_language(tags[__builtin_ctz(left)]);
	}
	return set;
}

/* --- questions ---------------------------------------------------------------------------- */

/* Folded, in the order of their bytes. */
static const struct {
	const char *word;
	uint32_t languages;
} askings[] = {
	/* clang-format off */
	{"a", FR}, {"all", EN}, {"alle", DE}, {"am", EN}, {"any", EN}, {"be", EN}, {"bitte", DE},
	{"buscar", ES | PT}, {"busco", ES}, {"can", EN}, {"cerco", IT}, {"cherche", FR},
	{"ci", IT}, {"combien", FR}, {"could", EN}, {"cual", ES}, {"cuales", ES}, {"cuanta", ES},
	{"cuantas", ES}, {"cuanto", ES}, {"cuantos", ES}, {"dados", PT}, {"data", EN | SW},
	{"dataset", EN}, {"datasets", EN}, {"daten", DE}, {"datensatz", DE}, {"datensatze", DE},
	{"dati", IT}, {"datos", ES}, {"do", EN}, {"does", EN}, {"donde", ES}, {"donnees", FR},
	{"dove", IT}, {"elenco", IT}, {"encontrar", ES | PT}, {"es", DE}, {"find", EN},
	{"finde", DE}, {"finden", DE}, {"gani", SW}, {"get", EN}, {"gibt", DE}, {"give", EN},
	{"ha", PT}, {"haben", DE}, {"hat", DE}, {"hay", ES}, {"i", EN}, {"ich", DE}, {"il", FR},
	{"je", FR}, {"kann", DE}, {"kuhusu", SW}, {"kujua", SW}, {"list", EN}, {"lista", ES | PT},
	{"liste", FR}, {"looking", EN}, {"man", DE}, {"many", EN}, {"me", EN}, {"mir", DE},
	{"much", EN}, {"my", EN}, {"natafuta", SW}, {"nataka", SW}, {"need", EN}, {"ngapi", SW},
	{"onde", PT}, {"orodha", SW}, {"peut", FR}, {"please", EN}, {"posso", PT}, {"procuro", PT},
	{"puedo", ES}, {"puis", FR}, {"quais", PT}, {"qual", PT}, {"quale", IT}, {"quali", IT},
	{"quantas", PT}, {"quante", IT}, {"quanti", IT}, {"quanto", PT}, {"quantos", PT},
	{"quel", FR}, {"quelle", FR}, {"quelles", FR}, {"quels", FR}, {"quero", PT},
	{"quiero", ES}, {"show", EN}, {"sind", DE}, {"some", EN}, {"sono", IT}, {"sont", FR},
	{"suche", DE}, {"t", FR}, {"there", EN}, {"tiene", ES}, {"todas", ES | PT},
	{"todos", ES | PT}, {"tous", FR}, {"toutes", FR}, {"trouve", FR}, {"trouver", FR},
	{"trovare", IT}, {"tutte", IT}, {"tutti", IT}, {"veux", FR}, {"viel", DE}, {"viele", DE},
	{"want", EN}, {"wapi", SW}, {"we", EN}, {"welche", DE}, {"welchen", DE}, {"welcher", DE},
	{"welches", DE}, {"wieviel", DE}, {"wieviele", DE}, {"wo", DE}, {"y", FR}, {"you", EN},
	{"zeige", DE}, {"в", RU | UK}, {"все", RU}, {"від", UK}, {"где", RU}, {"данные", RU},
	{"де", UK}, {"для", RU | UK}, {"до", UK}, {"есть", RU}, {"з", UK}, {"за", RU | UK},
	{"и", RU}, {"из", RU}, {"к", RU}, {"как", RU}, {"какие", RU}, {"на", RU | UK},
	{"наити", RU}, {"о", RU | UK}, {"от", RU}, {"по", RU | UK}, {"при", RU | UK}, {"с", RU},
	{"сколько", RU}, {"та", UK}, {"у", UK}, {"что", RU}, {"що", UK}, {"як", UK}, {"які", UK},
	{"є", UK}, {"і", UK}, {"із", UK}, {"ابحث", AR}, {"اجد", AR}, {"اريد", AR}, {"اين", AR},
	{"بيانات", AR}, {"كل", AR}, {"كم", AR}, {"كيف", AR}, {"ما", AR}, {"هل", AR}, {"هناك", AR},
	{"هو", AR}, {"هي", AR}, {"يوجد", AR}, {"और", HI}, {"कहाँ", HI}, {"कहां", HI}, {"का", HI},
	{"कितनी", HI}, {"कितने", HI}, {"की", HI}, {"के", HI}, {"को", HI}, {"क्या", HI}, {"पर", HI},
	{"मे", HI}, {"में", HI}, {"मै", HI}, {"लिए", HI}, {"से", HI}, {"है", HI}, {"हैं", HI},
	{"が", JA}, {"で", JA}, {"と", JA}, {"に", JA}, {"の", JA}, {"は", JA}, {"へ", JA}, {"も", JA},
	{"を", JA}, {"与", ZH}, {"乡", ZH}, {"了", ZH}, {"什么", ZH}, {"什麼", ZH}, {"几", ZH}, {"区", ZH},
	{"區", ZH}, {"县", ZH}, {"及", ZH}, {"吗", ZH}, {"呢", ZH}, {"和", ZH}, {"哪些", ZH}, {"哪裏", ZH},
	{"哪裡", ZH}, {"哪里", ZH}, {"嗎", ZH}, {"在", ZH}, {"多少", ZH}, {"市", ZH}, {"幾", ZH}, {"想", ZH},
	{"我", ZH}, {"我想", ZH}, {"找", ZH}, {"数据", ZH}, {"是", ZH}, {"有", ZH}, {"有多少", ZH}, {"的", ZH},
	{"縣", ZH}, {"與", ZH}, {"請問", ZH}, {"请问", ZH}, {"資料", ZH}, {"鄉", ZH}, {"鎮", ZH}, {"镇", ZH},
	/* clang-format on */
};

/* How a word in bytes[0..len) compares with another. */
static int compare(struct catalog_span word, const char *other)
{
	int order = strncmp((const char *)word.bytes, other, word.len);

	return order != 0 ? order : -(other[word.len] != '\0');
}

bool catalog_index_detect_is_asking(struct catalog_span word, uint32_t set, const char *tag)
{
	size_t low = 0, high = sizeof askings / sizeof *askings;

	while (low < high) {
		size_t middle = low + (high - low) / 2;
		int order = compare(word, askings[middle].word);

		if (order == 0)
			return is_in(askings[middle].languages, set, tag);
		if (order < 0)
			high = middle;
		else
			low = middle + 1;
	}
	return false;
}

/* --- scripts ------------------------------------------------------------------------------ */

/* In the order of their characters; one that is of a range within another comes before it. */
static const struct script {
	UChar32 first, last;
	const char *tag;
} scripts[] = {
	{0x0370, 0x03ff, "el"}, {0x0454, 0x0457, "uk"}, {0x0491, 0x0491, "uk"},
	{0x0458, 0x045b, "sr"}, {0x0400, 0x04ff, "ru"}, {0x0530, 0x058f, "hy"},
	{0x0590, 0x05ff, "he"}, {0x067e, 0x067e, "fa"}, {0x0686, 0x0686, "fa"},
	{0x0679, 0x0679, "ur"}, {0x06d2, 0x06d2, "ur"}, {0x06c1, 0x06c3, "ur"},
	{0x0600, 0x06ff, "ar"}, {0x0900, 0x097f, "hi"}, {0x0980, 0x09ff, "bn"},
	{0x0b80, 0x0bff, "ta"}, {0x0e00, 0x0e7f, "th"}, {0x0e80, 0x0eff, "lo"},
	{0x1000, 0x109f, "my"}, {0x10a0, 0x10ff, "ka"}, {0x1200, 0x137f, "am"},
	{0x1780, 0x17ff, "km"}, {0x3040, 0x30ff, "ja"}, {0x3400, 0x9fff, "zh"},
	{0xac00, 0xd7a3, "ko"},
};
#define SCRIPTS (sizeof scripts / sizeof *scripts)
/* Where a search may begin: no range before Hebrew's or before Japanese's reaches beyond it. */
#define HEBREW   6
#define JAPANESE (SCRIPTS - 3)

/* Letters that only some languages of a script have tell more than the others. */
static const struct {
	const char *some, *most;
} tellers[] = {{"uk", "ru"}, {"sr", "ru"}, {"ur", "ar"}, {"fa", "ar"}, {"ja", "zh"}};

static size_t script_of(UChar32 c)
{
	size_t i = c >= scripts[JAPANESE].first ? JAPANESE
		   : c >= scripts[HEBREW].first ? HEBREW
						: 0;

	while (i < SCRIPTS && (c < scripts[i].first || c > scripts[i].last))
		i++;
	return i;
}

/* Letters that Persian and Urdu write otherwise than Arabic, and that stray into its texts from
 * their keyboards: 1 for one of theirs, -1 for one of Arabic's own. */
static int eastern(UChar32 c)
{
	if (c == 0x06a9 || c == 0x06cc || c == 0x06af || c == 0x0698)
		return 1;
	return -(c == 0x0643 || c == 0x064a || c == 0x0649 || c == 0x0629);
}

/* The language of the script that has most of the characters; NULL if Latin has more. */
static const char *by_script(const unsigned counts[SCRIPTS], unsigned latin)
{
	const char *tag = NULL;
	unsigned most = latin / 2;

	for (size_t i = 0; i < SCRIPTS; i++)
		if (counts[i] > most) {
			most = counts[i];
			tag = scripts[i].tag;
		}
	for (size_t t = 0; tag != NULL && t < sizeof tellers / sizeof *tellers; t++)
		for (size_t i = 0; strcmp(tag, tellers[t].most) == 0 && i < SCRIPTS; i++)
			if (counts[i] > 0 && strcmp(scripts[i].tag, tellers[t].some) == 0)
				tag = tellers[t].some;
	return tag;
}

/* --- a text ------------------------------------------------------------------------------- */

static void count_word(uint64_t word, size_t len, unsigned counts[COUNT])
{
	for (uint32_t left = len < WORD_BYTES ? place_of(word)->told : 0; left != 0;
	     left &= left - 1)
		counts[__builtin_ctz(left)]++;
}

/* The languages of a small Latin letter that few have; 0 of any other character. */
static uint32_t told_by(UChar32 c)
{
	switch (c) {
	case u'ã': return PT;
	case u'ñ': return ES;
	case u'ł':
	case u'ń':
	case u'ś':
	case u'ź':
	case u'ż': return PL;
	case u'ě':
	case u'ř':
	case u'ů': return CS;
	case u'ő':
	case u'ű': return HU;
	case u'ğ':
	case u'ı': return TR;
	case u'ș':
	case u'ț': return RO;
	case u'ơ':
	case u'ư': return VI;
	/* With a tone, but those that Yoruba, Igbo and Guarani have. */
	case u'ẹ':
	case u'ị':
	case u'ọ':
	case u'ụ':
	case u'ẽ':
	case u'ỹ': return 0;
	default: return c >= u'ạ' && c < u'ỹ' ? VI : 0;
	}
}

/* The languages that the letters of the word at bytes[at] tell.  A name tells none, and so no word
 * that begins with a capital: "Floods in Đà Nẵng". */
static uint32_t told_by_word(const uint8_t *bytes, size_t at, UChar32 c)
{
	uint32_t told = told_by(c);
	int32_t i = (int32_t)at;

	while (told != 0 && i > 0) {
		U8_PREV(bytes, 0, i, c);
		if (!u_islower(c))
			return u_isupper(c) ? 0 : told;
	}
	return told;
}

static const char *by_words(const unsigned counts[COUNT])
{
	unsigned best = 0, second = 0;
	size_t winner = 0;

	for (size_t k = 0; k < COUNT; k++) {
		if (counts[k] > best) {
			second = best;
			best = counts[k];
			winner = k;
		} else if (counts[k] > second) {
			second = counts[k];
		}
	}
	return best >= WORDS_LEAST && best > second ? tags[winner] : NULL;
}

/* Count the words in ASCII from bytes[i] on, sixteen bytes at a time, and add their letters to
 * *latin.  Returns where something else begins, which is not within a word. */
static size_t count_plain(const uint8_t *bytes, size_t i, size_t len, unsigned counts[COUNT],
			  unsigned *latin)
{
	while (len - i > CATALOG_PLAIN_BYTES) {
		catalog_plain_sixteen held = catalog_plain_load(bytes + i);
		uint64_t eight;
		size_t own;

		own = catalog_plain_first((catalog_plain_sixteen)((held | 0x20) - 'a' >= 26));
		if (bytes[i + own] >= 0x80 || own == CATALOG_PLAIN_BYTES)
			break;
		memcpy(&eight, bytes + i, sizeof eight);
		if (own > 0 && own < WORD_BYTES)
			count_word((be64toh(eight) | UINT64_C(0x2020202020202020)) >>
					   (64 - 8 * own),
				   own, counts);
		*latin += (unsigned)own;
		i += own + 1;
	}
	return i;
}

const char *catalog_index_detect_tag(struct catalog_span bytes)
{
	size_t len = bytes.len < DETECT_BYTES ? bytes.len : DETECT_BYTES, own = 0;
	unsigned words[COUNT] = {0}, counts[SCRIPTS] = {0}, latin = 0;
	uint64_t word = 0;
	uint32_t told = 0;
	int east = 0;
	const char *tag;

	need_places();
	for (size_t i = count_plain(bytes.bytes, 0, len, words, &latin); i < len;) {
		UChar32 c = bytes.bytes[i];
		char letter = '\0';

		if (c < 0x80) { /* most are */
			i++;
			if ((uint32_t)((c | 0x20) - 'a') < 26)
				letter = (char)(c | 0x20);
		} else {
			U8_NEXT(bytes.bytes, i, len, c);
			letter = catalog_index_letter_latin(c);
			if (c < scripts[0].first || (c >= u'Ạ' && c <= u'ỹ')) {
				uint32_t some = told_by_word(bytes.bytes, i, c);

				told |= some;
				words[PLACE_VI] += some == VI;
				if (letter == '\0' && u_isalpha(c))
					letter = '?'; /* within a word, which is no small one */
			}
		}
		if (letter != '\0') {
			latin++;
			word = add_letter(word, letter);
			own++;
			continue;
		}
		if (own > 0)
			count_word(word, own, words);
		word = own = 0;
		if (c >= scripts[0].first) {
			size_t script = script_of(c);

			if (script < SCRIPTS)
				counts[script]++;
			east += c <= 0x06ff ? eastern(c) : 0;
		} else {
			i = count_plain(bytes.bytes, i, len, words, &latin);
		}
	}
	if (own > 0)
		count_word(word, own, words);
	/* Other letters than those of Vietnamese count once: alone they decide nothing. */
	for (uint32_t left = told & ~(uint32_t)VI; left != 0; left &= left - 1)
		words[__builtin_ctz(left)]++;
	tag = by_script(counts, latin);
	if (east > 0 && tag != NULL && strcmp(tag, "ar") == 0)
		return "fa";
	return tag != NULL ? tag : by_words(words);
}

uint32_t catalog_index_detect_language(struct catalog_span bytes)
{
	const char *tag = catalog_index_detect_tag(bytes);

	return tag == NULL ? 0 : catalog_index_text_language(tag);
}
