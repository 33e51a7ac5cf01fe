#include "catalog/vocabulary/reader_language.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uloc.h>

#include "catalog/base/lower.h"

/* Names of languages, in lower case: in English, in their own words, and of the most common ones in
 * those of the members' (CLDR has them). */
static const struct {
	const char *name;
	const char *tag;
} names[] = {
	{"amharic", "am"},
	{"arabic", "ar"},
	{"العربية", "ar"},
	{"azerbaijani", "az"},
	{"bengali", "bn"},
	{"bulgarian", "bg"},
	{"burmese", "my"},
	{"castellano", "es"},
	{"catalan", "ca"},
	{"català", "ca"},
	{"chinese", "zh"},
	{"中文", "zh"},
	{"croatian", "hr"},
	{"czech", "cs"},
	{"čeština", "cs"},
	{"danish", "da"},
	{"dansk", "da"},
	{"deutsch", "de"},
	{"dutch", "nl"},
	{"nederlands", "nl"},
	{"english", "en"},
	{"español", "es"},
	{"espanol", "es"},
	{"estonian", "et"},
	{"finnish", "fi"},
	{"suomi", "fi"},
	{"français", "fr"},
	{"francais", "fr"},
	{"french", "fr"},
	{"german", "de"},
	{"greek", "el"},
	{"hausa", "ha"},
	{"hebrew", "he"},
	{"hindi", "hi"},
	{"हिन्दी", "hi"},
	{"hungarian", "hu"},
	{"icelandic", "is"},
	{"indonesian", "id"},
	{"bahasa indonesia", "id"},
	{"irish", "ga"},
	{"italian", "it"},
	{"italiano", "it"},
	{"japanese", "ja"},
	{"日本語", "ja"},
	{"khmer", "km"},
	{"korean", "ko"},
	{"한국어", "ko"},
	{"lao", "lo"},
	{"latvian", "lv"},
	{"lithuanian", "lt"},
	{"malay", "ms"},
	{"maltese", "mt"},
	{"mongolian", "mn"},
	{"nepali", "ne"},
	{"norwegian", "no"},
	{"norsk", "no"},
	{"persian", "fa"},
	{"polish", "pl"},
	{"polski", "pl"},
	{"portuguese", "pt"},
	{"português", "pt"},
	{"romanian", "ro"},
	{"russian", "ru"},
	{"русский", "ru"},
	{"serbian", "sr"},
	{"slovak", "sk"},
	{"slovenian", "sl"},
	{"somali", "so"},
	{"spanish", "es"},
	{"swahili", "sw"},
	{"kiswahili", "sw"},
	{"swedish", "sv"},
	{"svenska", "sv"},
	{"tamil", "ta"},
	{"thai", "th"},
	{"ไทย", "th"},
	{"turkish", "tr"},
	{"türkçe", "tr"},
	{"ukrainian", "uk"},
	{"urdu", "ur"},
	{"uzbek", "uz"},
	{"vietnamese", "vi"},
	{"tiếng việt", "vi"},
	{"welsh", "cy"},
	{"yoruba", "yo"},
	{"zulu", "zu"},
	{"simplified chinese", "zh-Hans"},
	{"简体中文", "zh-Hans"},
	{"traditional chinese", "zh-Hant"},
	{"繁體中文", "zh-Hant"},
	{"arab", "ar"},
	{"arabe", "ar"},
	{"arabisch", "ar"},
	{"arabo", "ar"},
	{"kiarabu", "ar"},
	{"árabe", "ar"},
	{"арабский", "ar"},
	{"العربيه", "ar"},
	{"عربي", "ar"},
	{"アラビア語", "ar"},
	{"阿拉伯文", "ar"},
	{"阿拉伯语", "ar"},
	{"aleman", "de"},
	{"alemán", "de"},
	{"alemão", "de"},
	{"allemand", "de"},
	{"jerman", "de"},
	{"kijerumani", "de"},
	{"tedesco", "de"},
	{"немецкий", "de"},
	{"الألمانية", "de"},
	{"ドイツ語", "de"},
	{"德文", "de"},
	{"德语", "de"},
	{"grec", "el"},
	{"greco", "el"},
	{"grego", "el"},
	{"griechisch", "el"},
	{"griego", "el"},
	{"kigiriki", "el"},
	{"yunani", "el"},
	{"греческий", "el"},
	{"اليونانية", "el"},
	{"ギリシャ語", "el"},
	{"希腊语", "el"},
	{"希臘文", "el"},
	{"anglais", "en"},
	{"bahasa inggris", "en"},
	{"englisch", "en"},
	{"inggris", "en"},
	{"ingles", "en"},
	{"inglese", "en"},
	{"inglés", "en"},
	{"inglês", "en"},
	{"kiingereza", "en"},
	{"англ", "en"},
	{"англ.", "en"},
	{"английский", "en"},
	{"إنجليزي", "en"},
	{"الإنجليزية", "en"},
	{"الانجليزية", "en"},
	{"انجليزي", "en"},
	{"英文", "en"},
	{"英語", "en"},
	{"英语", "en"},
	{"castilian", "es"},
	{"castillan", "es"},
	{"espagnol", "es"},
	{"espanhol", "es"},
	{"kihispania", "es"},
	{"spagnolo", "es"},
	{"spanisch", "es"},
	{"spanyol", "es"},
	{"испанский", "es"},
	{"الإسبانية", "es"},
	{"スペイン語", "es"},
	{"西班牙文", "es"},
	{"西班牙语", "es"},
	{"kiajemi", "fa"},
	{"persa", "fa"},
	{"persan", "fa"},
	{"persia", "fa"},
	{"persiano", "fa"},
	{"persisch", "fa"},
	{"персидский", "fa"},
	{"الفارسية", "fa"},
	{"ペルシア語", "fa"},
	{"波斯文", "fa"},
	{"波斯语", "fa"},
	{"frances", "fr"},
	{"francese", "fr"},
	{"francés", "fr"},
	{"francês", "fr"},
	{"französisch", "fr"},
	{"kifaransa", "fr"},
	{"prancis", "fr"},
	{"французский", "fr"},
	{"الفرنسية", "fr"},
	{"فرنسي", "fr"},
	{"フランス語", "fr"},
	{"法文", "fr"},
	{"法语", "fr"},
	{"híndi", "hi"},
	{"kihindi", "hi"},
	{"хинди", "hi"},
	{"الهندية", "hi"},
	{"ヒンディー語", "hi"},
	{"印地文", "hi"},
	{"印地语", "hi"},
	{"indonesia", "id"},
	{"indonesiano", "id"},
	{"indonesio", "id"},
	{"indonesisch", "id"},
	{"indonésien", "id"},
	{"indonésio", "id"},
	{"kiindonesia", "id"},
	{"индонезийский", "id"},
	{"الإندونيسية", "id"},
	{"インドネシア語", "id"},
	{"印尼文", "id"},
	{"印度尼西亚语", "id"},
	{"italia", "it"},
	{"italien", "it"},
	{"italienisch", "it"},
	{"kiitaliano", "it"},
	{"итальянский", "it"},
	{"الإيطالية", "it"},
	{"イタリア語", "it"},
	{"意大利语", "it"},
	{"義大利文", "it"},
	{"giapponese", "ja"},
	{"japanisch", "ja"},
	{"japonais", "ja"},
	{"japonés", "ja"},
	{"japonês", "ja"},
	{"jepang", "ja"},
	{"kijapani", "ja"},
	{"японский", "ja"},
	{"اليابانية", "ja"},
	{"日文", "ja"},
	{"日语", "ja"},
	{"coreano", "ko"},
	{"coréen", "ko"},
	{"kikorea", "ko"},
	{"korea", "ko"},
	{"koreanisch", "ko"},
	{"корейский", "ko"},
	{"الكورية", "ko"},
	{"韓国語", "ko"},
	{"韓文", "ko"},
	{"韩语", "ko"},
	{"belanda", "nl"},
	{"holandês", "nl"},
	{"kiholanzi", "nl"},
	{"neerlandés", "nl"},
	{"niederländisch", "nl"},
	{"néerlandais", "nl"},
	{"olandese", "nl"},
	{"нидерландский", "nl"},
	{"الهولندية", "nl"},
	{"オランダ語", "nl"},
	{"荷兰语", "nl"},
	{"荷蘭文", "nl"},
	{"kipolandi", "pl"},
	{"polacco", "pl"},
	{"polaco", "pl"},
	{"polnisch", "pl"},
	{"polonais", "pl"},
	{"polonês", "pl"},
	{"польский", "pl"},
	{"البولندية", "pl"},
	{"ポーランド語", "pl"},
	{"波兰语", "pl"},
	{"波蘭文", "pl"},
	{"kireno", "pt"},
	{"portoghese", "pt"},
	{"portugais", "pt"},
	{"portugiesisch", "pt"},
	{"portugis", "pt"},
	{"portugues", "pt"},
	{"portugués", "pt"},
	{"португальский", "pt"},
	{"البرتغالية", "pt"},
	{"ポルトガル語", "pt"},
	{"葡萄牙文", "pt"},
	{"葡萄牙语", "pt"},
	{"kirusi", "ru"},
	{"rusia", "ru"},
	{"ruso", "ru"},
	{"russe", "ru"},
	{"russisch", "ru"},
	{"russo", "ru"},
	{"рус", "ru"},
	{"рус.", "ru"},
	{"الروسية", "ru"},
	{"ロシア語", "ru"},
	{"俄文", "ru"},
	{"俄语", "ru"},
	{"suaheli", "sw"},
	{"suajili", "sw"},
	{"suaíli", "sw"},
	{"суахили", "sw"},
	{"السواحلية", "sw"},
	{"スワヒリ語", "sw"},
	{"史瓦希里文", "sw"},
	{"斯瓦希里语", "sw"},
	{"kithai", "th"},
	{"tailandés", "th"},
	{"tailandês", "th"},
	{"thailandese", "th"},
	{"thailändisch", "th"},
	{"thaï", "th"},
	{"тайский", "th"},
	{"التايلاندية", "th"},
	{"タイ語", "th"},
	{"泰文", "th"},
	{"泰语", "th"},
	{"kituruki", "tr"},
	{"turc", "tr"},
	{"turco", "tr"},
	{"turki", "tr"},
	{"türkisch", "tr"},
	{"турецкий", "tr"},
	{"التركية", "tr"},
	{"トルコ語", "tr"},
	{"土耳其文", "tr"},
	{"土耳其语", "tr"},
	{"kiukraini", "uk"},
	{"ucraino", "uk"},
	{"ucraniano", "uk"},
	{"ukraina", "uk"},
	{"ukrainien", "uk"},
	{"ukrainisch", "uk"},
	{"украинский", "uk"},
	{"الأوكرانية", "uk"},
	{"ウクライナ語", "uk"},
	{"乌克兰语", "uk"},
	{"烏克蘭文", "uk"},
	{"kivietinamu", "vi"},
	{"vietnam", "vi"},
	{"vietnamesisch", "vi"},
	{"vietnamien", "vi"},
	{"vietnamita", "vi"},
	{"вьетнамский", "vi"},
	{"الفيتنامية", "vi"},
	{"ベトナム語", "vi"},
	{"越南文", "vi"},
	{"越南语", "vi"},
	{"chinesisch", "zh"},
	{"chino", "zh"},
	{"chinois", "zh"},
	{"chinês", "zh"},
	{"cinese", "zh"},
	{"kichina", "zh"},
	{"mandarin", "zh"},
	{"tionghoa", "zh"},
	{"китайский", "zh"},
	{"الصينية", "zh"},
	{"中国語", "zh"},
	{"国语", "zh"},
	{"普通话", "zh"},
	{"汉语", "zh"},
	{"漢語", "zh"},
};

/* The codes of ISO 639-2 for libraries, where they differ from those that ICU knows; and those of
 * ISO 639-3 that name what people mean by a group of languages. */
static const struct {
	char code[4];
	char tag[3];
} library_codes[] = {
	{"alb", "sq"}, {"arm", "hy"}, {"baq", "eu"}, {"bur", "my"}, {"chi", "zh"},
	{"cze", "cs"}, {"dut", "nl"}, {"fre", "fr"}, {"geo", "ka"}, {"ger", "de"},
	{"gre", "el"}, {"ice", "is"}, {"mac", "mk"}, {"mao", "mi"}, {"may", "ms"},
	{"per", "fa"}, {"rum", "ro"}, {"slo", "sk"}, {"tib", "bo"}, {"wel", "cy"},
	{"arb", "ar"}, {"cmn", "zh"}, {"ekk", "et"}, {"lvs", "lv"}, {"npi", "ne"},
	{"pes", "fa"}, {"swh", "sw"}, {"zsm", "ms"},
};

static const char *const authorities[] = {
	"http://publications.europa.eu/resource/authority/language/",
	"https://publications.europa.eu/resource/authority/language/",
	"http://publications.europa.eu/mdr/authority/language/",
	"http://id.loc.gov/vocabulary/iso639-1/",
	"http://id.loc.gov/vocabulary/iso639-2/",
	"http://lexvo.org/id/iso639-3/",
	"http://lexvo.org/id/iso639-1/",
};

/* Two letters where there are two. */
static void shorten(char code[4])
{
	char tag[ULOC_LANG_CAPACITY];
	UErrorCode status = U_ZERO_ERROR;
	int32_t len;

	for (size_t i = 0; i < sizeof library_codes / sizeof *library_codes; i++)
		if (strcmp(code, library_codes[i].code) == 0) {
			memcpy(code, library_codes[i].tag, 3);
			return;
		}
	len = uloc_getLanguage(code, tag, sizeof tag, &status);
	if (U_SUCCESS(status) && (len == 2 || len == 3))
		snprintf(code, 4, "%.3s", tag);
}

/* Write subtag i of a tag in its usual case: zh, Hant, TW. */
static void put_case(const char *subtag, size_t len, size_t i, char *ret_subtag)
{
	for (size_t k = 0; k < len; k++) {
		bool is_upper = i > 0 && (len == 2 || (len == 4 && k == 0));

		ret_subtag[k] = (char)(is_upper ? toupper((unsigned char)subtag[k])
						: tolower((unsigned char)subtag[k]));
	}
}

/* Read text as a tag: subtags of letters and digits, the first of two or three letters. */
static int find_tag(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	size_t used = 0;

	for (size_t i = 0;; i++) {
		size_t len = strcspn(text, "-_");
		char code[4] = "";

		if (len == 0 || len > 8 || (i == 0 && len != 2 && len != 3))
			return -ENOENT;
		for (size_t k = 0; k < len; k++)
			if (!isascii(text[k]) || !(i == 0 ? isalpha((unsigned char)text[k])
							  : isalnum((unsigned char)text[k])))
				return -ENOENT;
		if (used + len + 2 > sizeof tag)
			return -ENOENT;
		if (i > 0)
			tag[used++] = '-';
		put_case(text, len, i, tag + used);
		if (i == 0) {
			memcpy(code, tag, len);
			if (len == 3)
				shorten(code);
			memcpy(tag, code, strlen(code));
			used += strlen(code);
		} else {
			used += len;
		}
		text += len;
		if (*text == '\0')
			break;
		text++;
	}
	memcpy(ret_tag, tag, used);
	ret_tag[used] = '\0';
	return 0;
}

/* Whether text begins as "en" or "en-gb" does, which no name does. */
static bool is_code(const char *text)
{
	return text[0] != '\0' && text[1] != '\0' && (text[2] == '\0' || text[2] == '-');
}

int catalog_reader_language_find(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char trimmed[80], lower[80];
	size_t len;

	assert(text != NULL);
	text += strspn(text, " \t\r\n");
	len = strlen(text);
	while (len > 0 && strchr(" \t\r\n", text[len - 1]) != NULL)
		len--;
	if (len == 0 || len >= sizeof trimmed)
		return -ENOENT;
	memcpy(trimmed, text, len);
	trimmed[len] = '\0';
	for (size_t i = 0; i < sizeof authorities / sizeof *authorities; i++)
		if (len > 3 && strncmp(trimmed, authorities[i], strlen(authorities[i])) == 0)
			return find_tag(trimmed + strlen(authorities[i]), ret_tag);
	(void)catalog_lower_write(trimmed, lower, sizeof lower); /* "" names nothing */
	for (size_t i = 0; !is_code(lower) && i < sizeof names / sizeof *names; i++)
		if (lower[0] == names[i].name[0] && strcmp(lower, names[i].name) == 0) {
			memcpy(ret_tag, names[i].tag, strlen(names[i].tag) + 1);
			return 0;
		}
	len = strlen(lower);
	if (len > 0 && lower[len - 1] == '.')
		lower[len - 1] = '\0'; /* "en." */
	return find_tag(lower, ret_tag);
}
