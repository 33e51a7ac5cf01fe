/* catalog/search/text/arabic.c - a light stemmer for Arabic, whose letters are all two bytes in
 * UTF-8.  It strips the usual prefixes and suffixes.  Snowball's stemmer leaves the article on some
 * words and ignores broken plurals.  Here, plural patterns that few other words have are reversed,
 * and the most frequent other plurals are listed. */
#include "catalog/search/text/arabic.h"

#include <string.h>

#define LETTER 2 /* bytes */

struct word {
	char *bytes;
	size_t count; /* letters */
};

/* Entries of the form "plural>singular", each preceded by a space. */
static const char plurals[] =
	" مدن>مدينه طرق>طريق دول>دوله كتب>كتاب جزر>جزيره سفن>سفينه صحف>صحيفه نساء>امراه بيوت>بيت "
	"بنوك>بنك سدود>سد قروض>قرض حقول>حقل حقوق>حق خطوط>خط طيور>طير بحوث>بحث ديون>دين فصول>فصل "
	"نصوص>نص علوم>علم رسوم>رسم شهور>شهر اموال>مال ابواب>باب مشاريع>مشروع محاصيل>محصول "
	"مواليد>مولود مواضيع>موضوع مقاييس>مقياس قوانين>قانون مياه>ماء سنوات>سنه سنين>سنه "
	"قري>قريه مستشفي>مستشفي موانء>ميناء مواني>ميناء مباني>مبني مباني>مبني ايام>يوم "
	"بلدان>بلد جسور>جسر قطاعات>قطاع صحيه>صحه صحي>صحه عمال>عامل طلاب>طالب تجار>تاجر "
	"سكك>سكه اسر>اسره غابات>غابه خضروات>خضار فواكه>فاكهه جداول>جدول تقارير>تقرير "
	/* plurals whose pattern adjectives share: "امنيه" means "of security" */
	"ادويه>دواء اغذيه>غذاء اوبيه>وباء ابنيه>بناء احذيه>حذاء اجهزه>جهاز انشطه>نشاط "
	"انظمه>نظام اسلحه>سلاح اسمده>سماد اطعمه>طعام ارصفه>رصيف امكنه>مكان اسيله>سوال "
	"اوديه>وادي انديه>نادي ";

static bool has(const struct word *word, size_t at, const char *letters)
{
	size_t len = strlen(letters);

	return at * LETTER + len <= word->count * LETTER &&
	       memcmp(word->bytes + at * LETTER, letters, len) == 0;
}

static void cut(struct word *word, size_t at, size_t count)
{
	word->count -= count;
	memmove(word->bytes + at * LETTER, word->bytes + (at + count) * LETTER,
		(word->count - at) * LETTER);
}

static void without_article(struct word *word)
{
	static const struct {
		const char *letters;
		size_t least; /* letters that must remain */
	} articles[] = {{"وال", 3}, {"فال", 3}, {"بال", 4}, {"كال", 3},
			{"ولل", 3}, {"ال", 2},  {"لل", 2}};

	for (size_t i = 0; i < sizeof articles / sizeof *articles; i++) {
		size_t count = strlen(articles[i].letters) / LETTER;

		if (word->count < count + articles[i].least || !has(word, 0, articles[i].letters))
			continue;
		cut(word, 0, count);
		return;
	}
	/* The prefix "and".  Short words may start with this letter, but rarely before a mim. */
	if (has(word, 0, "و") && word->count >= (has(word, 1, "م") ? 5 : 7))
		cut(word, 0, 1);
}

/* Replace a listed plural with its singular, if that fits in room bytes. */
static void look_up(struct word *word, size_t room)
{
	char sought[64 + 2];
	size_t len = word->count * LETTER, end;
	const char *at;

	if (len + 2 > sizeof sought)
		return;
	sought[0] = ' ';
	memcpy(sought + 1, word->bytes, len);
	sought[len + 1] = '>';
	at = memmem(plurals, sizeof plurals - 1, sought, len + 2);
	if (at == NULL)
		return;
	at += len + 2;
	end = strcspn(at, " ");
	if (end > room)
		return;
	memcpy(word->bytes, at, end);
	word->count = end / LETTER;
}

static void without_ending(struct word *word)
{
	static const struct {
		const char *letters;
		size_t least; /* letters that must remain */
	} endings[] = {{"ات", 3}, {"ون", 4}, {"ين", 4}, {"ان", 4}, {"يه", 3}, {"ه", 3}, {"ي", 3}};

	for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
		size_t count = strlen(endings[i].letters) / LETTER;

		if (word->count >= count + endings[i].least &&
		    has(word, word->count - count, endings[i].letters))
			word->count -= count;
	}
}

/* Reverse the broken plural patterns of five-letter words. */
static void without_pattern(struct word *word, bool below)
{
	bool is_place = has(word, 0, "م") && has(word, 2, "ا"); /* schools, centres */
	bool is_event =
		!is_place && has(word, 1, "و") && has(word, 2, "ا"); /* accidents, streets */

	if (word->count != 5)
		return;
	if (is_event) {
		cut(word, 1, 1);
	} else if (is_place || (has(word, 2, "ا") && has(word, 3, "ي"))) { /* documents, maps */
		cut(word, 2, 1);
	} else if (has(word, 0, "ا") && has(word, 3, "ا") && !below) { /* children, prices */
		cut(word, 3, 1);
		cut(word, 0, 1);
	}
}

size_t catalog_index_arabic_stem(struct catalog_span word, bool below, char *ret_stem)
{
	struct word stem = {ret_stem, word.len / LETTER};

	if (word.len % LETTER != 0)
		return 0;
	for (size_t i = 0; i < word.len; i += LETTER)
		if (word.bytes[i] < 0xd8 || word.bytes[i] > 0xdb)
			return 0;
	memcpy(ret_stem, word.bytes, word.len);
	without_article(&stem);
	look_up(&stem, word.len + CATALOG_INDEX_ARABIC_MORE);
	without_ending(&stem);
	without_pattern(&stem, below);
	return stem.count * LETTER;
}
