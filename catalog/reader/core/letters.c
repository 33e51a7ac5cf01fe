#include "catalog/reader/core/letters.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#define ENCODINGS    4   /* of one language */
#define HINTS        3.0 /* letters that all hints together count for */
#define RANK_MAX     50  /* from which on letters are equally common */
#define STRAYS_SHARE 50  /* one character of so many may be none: somebody pasted it */

/* Which letters beyond ASCII a language has, the most common first, and in which encodings its
 * texts are, likewise.  Of two rows that fit equally the first counts. */
static const struct language {
	enum {
		LETTERS,
		SELDOM,     /* likewise, of a language that few write */
		MIXTURE,    /* those of several languages, which fit nearly everything */
		CHARACTERS, /* the common ones of thousands */
	} kind;
	const char *letters;
	const char *encodings[ENCODINGS];
} languages[] = {
	/* French, Spanish, Portuguese, Italian, German, Catalan, the north, Icelandic */
	{LETTERS, "éèàêçùîâôûëïœ’«»–…“”°€", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "óíáéñúü¿¡ºª«»–“”’€", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "ãçáéíóõêâàúôºª–“”’€", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "àèòùéì’«»–“”°€", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "üäößé„“–”’…§°€", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "àéèíóòúïüç·’«»–", {"windows-1252", "IBM850", "macintosh"}},
	{LETTERS, "äöåøæéüõšž–”’»§€", {"windows-1252", "IBM850", "macintosh"}},
	{SELDOM, "íáðöúþóæéý„“–", {"windows-1252"}},
	/* Several of them side by side, as in a catalogue with a translation of each text */
	{MIXTURE, "éèóàíñüáçöãúäêôâîùõßòûëïåøæœì·’«»–“”°€", {CATALOG_READER_LETTERS_COMMONEST}},
	/* Signs alone, in a text that is English otherwise; a space that does not break first */
	{LETTERS, "\u00a0’–“”°²³€£©®™•·…—±×µ½¼§‘«»†", {CATALOG_READER_LETTERS_COMMONEST}},
	/* Turkish */
	{LETTERS, "ıişüğçöâîû’“”–", {"windows-1254", "ISO-8859-9"}},
	/* Polish, Czech and Slovak, Hungarian, Croatian and Slovenian, Romanian */
	{LETTERS, "ąęłóżśćńź„”–", {"windows-1250", "ISO-8859-2"}},
	{LETTERS, "áíéěčřšžýůúľťňôďóäĺŕ„“–", {"windows-1250", "ISO-8859-2"}},
	{LETTERS, "áéöóőüíúű„”–", {"windows-1250", "ISO-8859-2"}},
	{LETTERS, "čšžćđ„“–", {"windows-1250", "ISO-8859-2"}},
	{LETTERS, "ăîâşţșț„”–", {"windows-1250", "ISO-8859-2"}},
	/* Russian, Ukrainian, Serbian */
	{LETTERS, "оеаинтсрвлкмдпуяыьгзбчйхжшюцщэфъё№«»–—", {"windows-1251", "KOI8-R", "IBM866"}},
	{LETTERS, "оаинвітерслкудмпязьбгйчюхцжїєшщґф’№«»–", {"windows-1251", "KOI8-U"}},
	{LETTERS, "аиоенрсјтувкдмлпгзбчшцћжњђхљфџ„“–", {"windows-1251"}},
	/* Lithuanian, Latvian, Estonian */
	{LETTERS, "ėšįųžąūęč„“–", {"windows-1257"}},
	{LETTERS, "āīēūšļņķģžč„“–", {"windows-1257"}},
	{LETTERS, "äõüöšž„“–", {"windows-1257"}},
	/* Thai, vowels and tones among its letters; without the rare ones, which Chinese is full of
	 * when its bytes are taken for Thai */
	{LETTERS, "านรอกเง่มยลวด้ทสตะัี็ิปบคหแไจใพชขโุืูำผซธณ์ถฟญภศษฉึ–“”", {"windows-874"}},
	/* Greek, Hebrew, Arabic */
	{LETTERS, "αοιετνσηρπκςμλυόάίέήωώγδχθφύβξζψ«»–", {"windows-1253", "ISO-8859-7"}},
	{LETTERS, "יוהלאםרתמשנבעדקחפטןגכסךצזץף״׳–", {"windows-1255"}},
	{LETTERS, "االلييمونرتةبعدسفهكقحجشطصأخإىضغذثئزآءظؤ،ـپچگک", {"windows-1256", "ISO-8859-6"}},
	/* Simplified and traditional Chinese, Japanese, Korean */
	{CHARACTERS,
	 "市园年桃地计区资公高表雄政及统业局务提人料供府数度税所中之理发机讯动本行会民场事为一"
	 "分通各收用单服工画土告第县兰宜证议大关点名管定位车预现水征心作别交算防金案员设期值程"
	 "听消灾都办与月物开共次生有建路家件时新以依助基实附学费社标电的册补报出项目段日经内处"
	 "者备国间查主清录使价积育量青站成照活情方文教面岁览护属救合化测二安相施运置等于产形近"
	 "住保空按构法火医道对展营申体额进原入全口规线部故检其要小请警明立是不了在我他这个们来"
	 "上和到说就可也你能而子那得着下自过后里然种多么去如同当没起看天还好些样她前但因只从想"
	 "军意无力它长把十此已性知三又正外将两由问很最重并手应战向头美见被利什或己制身果加西斯"
	 "话回特代信老给世门任常先海儿东声比解真论走义几认条平系气题尔更打女变四神总何少才结反"
	 "受太再感做接必直德命山指克许至队便决治马科司五眼书非则白却界达光放强即像难且权思王象"
	 "完式色记南品类求据北边死张该万取拉格望觉术领确传师观今切院让识候带导争笔组技药食农林"
	 "渔矿源石油煤钢铁船港航桥隧网络卫星图遥监调普鉴准质验登健康疾病亡婚姻贸易投银险券森草"
	 "湿河流湖泊洋震害环境污染废垃圾噪植博馆档遗旅游校研专描述频率布联邮箱语言键词链载集称"
	 "核团委列参职疗容众龄审约商综移号执举转察辖询历捷创际户顷阶址元厂客违级劳需整艺障失课"
	 "支风视城异捐域范伤台每包责私屋含况急围籍造音筑庭顾纳增旧碍盘停态协族镇福卖纪型习财牌"
	 "善器乡析寮序辆溪座谘持养优广改乐效复息役诊章未修损房装例志细休升训均考绩暨排央划男负"
	 "热推层闲童演余竹稽买止奖灯款陈缔紧官馈连厘祸免室净减缴届较评宣练街拨介坜累概简居编售"
	 "具罚限—…，。、（）：“”《》",
	 {"GB18030"}},
	{CHARACTERS,
	 "市園年桃地計區資公高表雄政及統業局務提人料供府數度稅所中之理發機訊動本行會民場事為一"
	 "分通各收用單服工畫土告第縣蘭宜證議大關點名管定位車預現水徵心作別交算防金案員設期值程"
	 "聽消災都辦與月物開共次生有建路家件時新以依助基實附學費社標電的冊補報出項目段日經內處"
	 "者備國間查主清錄使價積育量青站成照活情方文教面歲覽護屬救合化測二安相施運置等於產形近"
	 "住保空按構法火醫道對展營申體額進原入全口規線部故檢其要小請警明立是不了在我他這個們來"
	 "上和到說就可也你能而子那得著下自過後里然種多麼去如同當沒起看天還好些樣她前但因只從想"
	 "軍意無力它長把十此已性知三又正外將兩由問很最重並手應戰向頭美見被利什或己制身果加西斯"
	 "話回特代信老給世門任常先海兒東聲比解真論走義幾認條平系氣題爾更打女變四神總何少才結反"
	 "受太再感做接必直德命山指克許至隊便決治馬科司五眼書非則白卻界達光放強即像難且權思王象"
	 "完式色記南品類求據北邊死張該萬取拉格望覺術領確傳師觀今切院讓識候帶導爭筆組技藥食農林"
	 "漁礦源石油煤鋼鐵船港航橋隧網絡衛星圖遙監調普鑒準質驗登健康疾病亡婚姻貿易投銀險券森草"
	 "濕河流湖泊洋震害環境污染廢垃圾噪植博館檔遺旅遊校研專描述頻率布聯郵箱語言鍵詞鏈載集稱"
	 "核團委列參職療容眾齡審約商綜移號執舉轉察轄詢歷捷創際戶頃階址元廠客違級勞需整藝障失課"
	 "支風視城異捐域範傷台每包責私屋含況急圍籍造音築庭顧納增舊礙盤停態協族鎮福賣紀型習財牌"
	 "善器鄉析寮序輛溪座諮持養優廣改樂效復息役診章未修損房裝例志細休升訓均考績暨排央劃男負"
	 "熱推層閒童演餘竹稽買止獎燈款陳締緊官饋連釐颱禍免室淨減繳屆較評宣練街撥介壢累概簡居編"
	 "售具罰—…，。、（）：「」《》",
	 {"Big5"}},
	{CHARACTERS,
	 "のンーをスるルトたリアがでてにとはイしラいもれなッあうえおかきくけこさせそちつぬねひ"
	 "ふへほまみむめやゆよらりろわんぎぐげござじずぜぞだぢづどばびぶべぼぱぴぷぺぽぁぃぅぇ"
	 "ぉゃゅょっウエオカキクケコサシセソタチツテナニヌネノハヒフヘホマミムメモヤユヨレロワ"
	 "ヲガギグゲゴザジズゼゾダヂヅデドバビブベボパピプペポヴァィゥェォャュョ年月日市県区町"
	 "村人数一覧統計調査情報国大学会事業所名施設都道府公共表地図別者場水量価格発行局省庁病"
	 "院校園館線路駅港海川山森林農産漁畜食品薬医療福祉介護保健衛生環境気汚染測定観象温震災"
	 "害防火消交通故車自転動電力用資源目録番号住宅建土利画予算決財政税金銀融支店労働雇賃就"
	 "職法企商工製造出荷貿易輸入文化博物収蔵美術書籍遺伝子種苗植件況状結果中長合対内外上下"
	 "前後新高低平均総全分類間期時率更説明題形式提供元連絡先言語作成最終緊急避難投票選挙議"
	 "員条例規則審申請許可登証台帳面積延幅舗装橋梁河流域貯留浄処理廃棄回衆男女齢世帯死亡婚"
	 "姻離郵便光客泊放射濃度機器具体的安警察犯罪及等級指標当該制研究開委託契約落札令和昭、"
	 "。（）・「」",
	 {"windows-31j", "EUC-JP"}},
	{CHARACTERS,
	 "이의다는에가을하고지사한정보시인대기로도자어리아나수국구전현황해부제주일과서관공데터"
	 "년월통계목록업소교육문화장원산경상성청동면군스은를그들있것으만게라니여학안세생거비적"
	 "연조체무내오신위말실등었았했되된될할함용영방물행선분회모미개발명간재금두유남북역단요"
	 "우당중작직민치트료별설읍표준질량검허건강병망출혼임격투험입예결토림천호양후진환염폐쓰"
	 "레음종식박품광련번메름담갱변최형파크링운드키워버처집합급복약노열차철항좌속승객류창농"
	 "축획곡쌀값울충특초립린놀센난피찰범죄쇄텔응혈액접백코",
	 {"windows-949"}},
};

#define LANGUAGES (sizeof languages / sizeof *languages)

bool catalog_reader_letters_at(size_t i, struct catalog_reader_letters_pair *ret_pair)
{
	for (size_t language = 0; language < LANGUAGES; language++)
		for (size_t k = 0; k < ENCODINGS && languages[language].encodings[k] != NULL; k++) {
			if (i-- > 0)
				continue;
			*ret_pair = (struct catalog_reader_letters_pair){
				.language = language,
				.encoding = languages[language].encodings[k],
				.usual = languages[language].encodings[0],
				.doubt = 0.25 * (double)k};
			return true;
		}
	return false;
}

/* --- letters --------------------------------------------------------------------------- */

/* How common the letters of a language are in it, by their place in Unicode: from 1, the most
 * common; 0 for what is none of them.  All are below U+10000. */
struct ranks {
	uint8_t ranks[0x10000];
	bool is_hangul;
};

static UScriptCode script_of(UChar32 character)
{
	UErrorCode error = U_ZERO_ERROR;

	return uscript_getScript(character, &error);
}

static void rank(const struct language *language, struct ranks *ranks)
{
	int32_t len = (int32_t)strlen(language->letters), at = 0;
	UChar32 letter = 0;

	for (int i = 1; at < len; i++) {
		U8_NEXT_UNSAFE(language->letters, at, letter);
		if (i == 1)
			ranks->is_hangul = script_of(letter) == USCRIPT_HANGUL;
		if (ranks->ranks[letter & 0xffff] == 0)
			ranks->ranks[letter & 0xffff] = (uint8_t)(i < RANK_MAX ? i : RANK_MAX);
	}
}

/* How well a character beyond ASCII that is no common letter fits a language of thousands. */
static double fit_of_rare(const struct ranks *ranks, UChar32 character)
{
	/* Of Korean nearly all is Hangul, which Chinese has not. */
	if (ranks->is_hangul && u_isalpha(character))
		return script_of(character) == USCRIPT_HANGUL ? 0.2 : -0.25;
	/* Others of its script, and foreign names: "café" is in GB18030, too. */
	if (u_getIntPropertyValue(character, UCHAR_EAST_ASIAN_WIDTH) == U_EA_WIDE)
		return script_of(character) == USCRIPT_HANGUL ? -2 : 0;
	if (script_of(character) == USCRIPT_LATIN)
		return 0.25;
	return u_isalnum(character) ? -2 : -1;
}

/* How well a character beyond ASCII fits a language, from -4 to 2. */
static double fit_of(const struct language *language, const struct ranks *ranks, UChar32 character,
		     UChar32 before)
{
	UChar32 lower = u_tolower(character);
	int found = lower < 0x10000 ? ranks->ranks[lower] : 0;

	if (u_isupper(character) && u_islower(before))
		return -2; /* "cafÉ" */
	if (found > 0)
		return (u_isupper(character) ? 1.6 : 2) -
		       (found < RANK_MAX ? 0.02 * (found - 1) : 1);
	if (character == 0xa0)
		return 0.5; /* at the same place in nearly all */
	if (!u_isdefined(character) || u_iscntrl(character))
		return -4;
	if (language->kind == CHARACTERS)
		return fit_of_rare(ranks, character);
	return u_isalnum(character) ? -2 : -1;
}

/* Whether two characters never stand side by side: letters of scripts that share no word, or a
 * letter behind a raised number ("Po³ska"). */
static bool is_mixed(UChar32 a, UChar32 b)
{
	if (u_charType(a) == U_OTHER_NUMBER)
		return u_isalpha(b);
	return u_isalpha(a) && u_isalpha(b) &&
	       (script_of(a) == USCRIPT_LATIN) != (script_of(b) == USCRIPT_LATIN);
}

/* Whether two characters of Thai cannot stand side by side: a vowel or tone above or below has its
 * consonant before it, and one that is written in front has it behind.  The bytes of Chinese and
 * Korean are Thai letters, too, but in any order. */
static bool is_misspelt(UChar32 a, UChar32 b)
{
	bool is_mark = b == 0xe31 || (b >= 0xe34 && b <= 0xe3a) || (b >= 0xe47 && b <= 0xe4e);
	bool is_tone = b >= 0xe47 && b <= 0xe4e;
	bool was_consonant = a >= 0xe01 && a <= 0xe2e;
	bool was_vowel = a == 0xe31 || (a >= 0xe34 && a <= 0xe39);

	if (is_mark)
		return !was_consonant && !(is_tone && was_vowel);
	return a >= 0xe40 && a <= 0xe44 && !(b >= 0xe01 && b <= 0xe2e);
}

/* Whether a character of Chinese stands in the middle of a word in small letters: "Szko瘸". */
static bool is_joined(UChar32 a, UChar32 b)
{
	return (u_islower(a) && a < 0x80 && b >= 0x2e80) ||
	       (a >= 0x2e80 && b < 0x80 && u_islower(b));
}

/* What tells that a word is none: signs between its letters, small letters behind several capitals,
 * more than two accents side by side ("éûçèï"). */
struct word {
	unsigned letters, signs;     /* so far; since the last letter */
	unsigned capitals, accented; /* one after the other */
};

static double strangeness(struct word *word, UChar32 character)
{
	bool is_letter = u_isalpha(character);
	double strange = 0;

	/* A delimiter may stand between the letters of two cells. */
	if (u_isUWhiteSpace(character) || (character < 0x80 && !is_letter)) {
		*word = (struct word){0};
		return 0;
	}
	if (is_letter && word->letters > 0 && word->signs > 0)
		strange += 2;
	if (is_letter && u_islower(character) && word->capitals > 1)
		strange += 1;
	/* "d’eau", "col·legi" */
	word->signs = is_letter || u_isdigit(character)          ? 0
		      : character == 0x2019 || character == 0xb7 ? word->signs
								 : word->signs + 1;
	word->accented = character >= 0xa0 && character < 0x250 ? word->accented + 1 : 0;
	strange += word->accented > 2;
	word->capitals = u_isupper(character) ? word->capitals + 1 : 0;
	word->letters += is_letter;
	return strange;
}

/* What the sample's characters say together. */
struct sums {
	double fit, count, words, strays;
	bool is_foreign; /* it has letters of another script than ours */
};

static void add_up(const struct catalog_reader_letters_sample *sample,
		   const struct language *language, const struct ranks *ranks,
		   UConverter *converter, struct sums *sums)
{
	const char *from = sample->bytes, *end = sample->bytes + sample->len;
	struct word word = {0};
	UChar32 before = ' ';

	while (from < end) {
		UErrorCode error = U_ZERO_ERROR;
		UChar32 character = ucnv_getNextUChar(converter, &from, end, &error);

		if (U_FAILURE(error)) {
			sums->strays += !(sample->is_cut && from == end);
			before = ' ';
			continue;
		}
		sums->is_foreign = sums->is_foreign ||
				   (u_isalpha(character) && script_of(character) != USCRIPT_LATIN);
		if (character >= 0x80) {
			sums->fit += fit_of(language, ranks, character, before);
			sums->count++;
		}
		if (language->kind != CHARACTERS && is_mixed(before, character))
			sums->fit -= 2;
		if (language->kind != CHARACTERS && is_misspelt(before, character))
			sums->fit -= 4;
		if (language->kind == CHARACTERS && is_joined(before, character))
			sums->fit -= 1.5;
		if (language->kind != CHARACTERS)
			sums->fit -= strangeness(&word, character);
		sums->words += character == ' ';
		before = character;
	}
}

/* Sum up the sample as text of a language in an encoding.  Returns 0, -ENOMEM. */
static int sum_up(const struct catalog_reader_letters_sample *sample,
		  const struct language *language, const char *encoding, struct sums *ret_sums)
{
	struct ranks *ranks = calloc(1, sizeof *ranks);
	UErrorCode error = U_ZERO_ERROR;
	UConverter *converter = ucnv_open(encoding, &error);
	int r = ranks == NULL || error == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : 0;

	*ret_sums = (struct sums){0};
	ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL, &error);
	if (r == 0 && U_SUCCESS(error)) {
		rank(language, ranks);
		add_up(sample, language, ranks, converter, ret_sums);
	}
	ucnv_close(converter);
	free(ranks);
	return r;
}

int catalog_reader_letters_score(const struct catalog_reader_letters_sample *sample,
				 const struct catalog_reader_letters_pair *pair, double hinted,
				 double *ret_score)
{
	const struct language *language = &languages[pair->language];
	struct sums sums;
	int r = sum_up(sample, language, pair->encoding, &sums);

	*ret_score = CATALOG_READER_LETTERS_IMPOSSIBLE;
	if (r != 0 || sums.count == 0 || sums.strays * STRAYS_SHARE > sums.count)
		return r;
	/* Half of the words in single bytes would break off within a longer character. */
	if (language->kind == CHARACTERS)
		sums.fit += sums.count * (sums.words < 8 ? sums.words : 8) / 8;
	/* Where little speaks for any, the most common encoding is the most likely, and a single
	 * letter of another script no word. */
	else if (strcmp(pair->encoding, CATALOG_READER_LETTERS_COMMONEST) != 0)
		sums.fit -= sums.is_foreign ? 2 : 1;
	*ret_score = (sums.fit + HINTS * hinted) / sums.count - pair->doubt -
		     (language->kind == MIXTURE  ? 0.5
		      : language->kind == SELDOM ? 1
						 : 0);
	return 0;
}

int catalog_reader_letters_usual(const struct catalog_reader_letters_sample *sample,
				 const char **ret_encoding)
{
	double best = CATALOG_READER_LETTERS_IMPOSSIBLE;

	*ret_encoding = CATALOG_READER_LETTERS_COMMONEST;
	for (size_t i = 0; i < LANGUAGES; i++) {
		struct sums sums;
		int r = sum_up(sample, &languages[i], "UTF-8", &sums);

		if (r != 0)
			return r;
		if (sums.count > 0 && sums.fit / sums.count > best) {
			best = sums.fit / sums.count;
			*ret_encoding =
				languages[i].kind == CHARACTERS ? "" : languages[i].encodings[0];
		}
	}
	return 0;
}
