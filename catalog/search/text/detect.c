/* catalog/search/text/detect.c - the script tells most languages; those in Latin letters are told
 * by their small words, the most frequent of a language and hardly shared, so that a few of them
 * decide.  Titles have few of those: words that are frequent in titles, and letters that few
 * languages have, count beside them. */
#include "catalog/search/text/detect.h"

#include <assert.h>
#include <endian.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/utf8.h>

#include "catalog/base/wordlist.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/text/text.h"
#include "catalog/base/scan.h"

#define DETECT_BYTES 600
#define WORDS_LEAST  2
#define WORD_BYTES   9 /* of a small word, with the NUL */
#define TAG_BYTES    12
#define COUNT        32 /* languages, at most: the word-list compiler enforces it */

/* The concept of an entry names its languages. */
extern const struct catalog_wordlist catalog_list_stop_words_stop, catalog_list_stop_words_title,
	catalog_list_stop_words_question;

/* The languages that letters identify.  Those of the word lists follow in tags[]. */
enum { PLACE_VI, VI = 1, PT = 2, ES = 4, PL = 8, CS = 16, HU = 32, TR = 64, RO = 128 };
static char tags[COUNT][TAG_BYTES] = {"vi", "pt", "es", "pl", "cs", "hu", "tr", "ro"};

/* The bits of languages such as "es pt".  A new language takes the next bit. */
static uint32_t add_languages(const char *codes)
{
	uint32_t bits = 0;

	for (size_t len; *codes != '\0'; codes += len + (codes[len] == ' ')) {
		char tag[TAG_BYTES] = "";
		size_t k = 0;

		len = strcspn(codes, " ");
		memcpy(tag, codes, len < sizeof tag ? len : sizeof tag - 1);
		while (k < COUNT && tags[k][0] != '\0' && strcmp(tags[k], tag) != 0)
			k++;
		assert(k < COUNT);
		memcpy(tags[k], tag, sizeof tag);
		bits |= UINT32_C(1) << k;
	}
	return bits;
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
static struct place {
	uint64_t word;
	uint32_t languages, told;                    /* in which it is small; which it tells */
} places[1u << PLACE_BITS], stems[1u << PLACE_BITS]; /* stems: without the last byte */

/* The place of a word, or the free one where it would be. */
static struct place *place_of(struct place *table, uint64_t word)
{
	size_t at = word * UINT64_C(0x9e3779b97f4a7c15) >> (64 - PLACE_BITS);

	while (table[at].word != word && table[at].word != 0)
		at = (at + 1) % (1u << PLACE_BITS);
	return &table[at];
}

static void add_places(const struct catalog_wordlist *list)
{
	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];
		uint64_t word = letters_of(entry->word, entry->len);
		uint32_t languages = add_languages(entry->concept);
		struct place *place = place_of(places, word);

		if (entry->len >= WORD_BYTES)
			continue;
		place->word = word;
		place->told |= languages;
		if (list != &catalog_list_stop_words_stop)
			continue;
		place->languages = languages;
		if (entry->len == 1)
			continue;
		place = place_of(stems, word >> 8);
		place->word = word >> 8;
		place->languages |= languages;
	}
}

static void make_places(void)
{
	assert(catalog_list_stop_words_stop.count + catalog_list_stop_words_title.count <
	       1u << PLACE_BITS);
	add_places(&catalog_list_stop_words_stop);
	add_places(&catalog_list_stop_words_title);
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
	return len < WORD_BYTES ? place_of(places, letters_of(bytes, len))->languages : 0;
}

/* Whether a language is in a set of catalog/search/text/text.h, or is that of tag. */
static bool is_language(const char *own, uint32_t set, const char *tag)
{
	return (set & catalog_index_text_language(own)) != 0 ||
	       (tag != NULL && strcmp(own, tag) == 0);
}

/* The same for any of the languages in tags[] that have a bit in own. */
static bool is_in(uint32_t own, uint32_t set, const char *tag)
{
	for (uint32_t left = own; left != 0; left &= left - 1)
		if (is_language(tags[__builtin_ctz(left)], set, tag))
			return true;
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
	uint32_t own = languages_of((const char *)stem.bytes, stem.len), set = 0;

	if (stem.len < WORD_BYTES)
		own |= place_of(stems, letters_of((const char *)stem.bytes, stem.len))->languages;
	for (; own != 0; own &= own - 1)
		set |= catalog_index_text_language(tags[__builtin_ctz(own)]);
	return set;
}

bool catalog_index_detect_is_asking(struct catalog_span word, uint32_t set, const char *tag)
{
	const struct catalog_wordlist_entry *entry = catalog_wordlist_find(
		&catalog_list_stop_words_question, (const char *)word.bytes, word.len);

	for (const char *at = entry != NULL ? entry->concept : ""; *at != '\0'; at += *at == ' ') {
		char own[TAG_BYTES];

		(void)snprintf(own, sizeof own, "%.*s", (int)strcspn(at, " "), at);
		if (is_language(own, set, tag))
			return true;
		at += strcspn(at, " ");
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
	for (uint32_t left = len < WORD_BYTES ? place_of(places, word)->told : 0; left != 0;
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
	while (len - i > CATALOG_SCAN_BYTES) {
		catalog_scan_sixteen held = catalog_scan_load(bytes + i);
		uint64_t eight;
		size_t own;

		own = catalog_scan_first((catalog_scan_sixteen)((held | 0x20) - 'a' >= 26));
		if (bytes[i + own] >= 0x80 || own == CATALOG_SCAN_BYTES)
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
