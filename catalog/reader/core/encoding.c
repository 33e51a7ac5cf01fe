/* A byte order mark or a declaration takes precedence.  Otherwise every encoding in which the bytes
 * are valid is tried.  One that yields known column names wins; failing that, the one whose letters
 * fit a language best (catalog/reader/core/letters.h).  ICU's detector is the fallback when no
 * language in the table fits. */
#include "catalog/reader/core/encoding.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>

#include "catalog/base/scan.h"
#include "catalog/reader/core/letters.h"
#include "catalog/base/utf8.h"

#define BLOCK_BYTES  ((size_t)64 * 1024)
#define SAMPLE_BYTES ((size_t)16 * 1024) /* of words with non-ASCII bytes */

/* ASCII words that indicate a file's origin when its bytes are letters in several encodings: common
 * words, language codes and country domains. */
static const struct {
	const char *encoding, *words;
} hints[] = {
	{"windows-1252",
	 " les des est une pour dans sur par avec et fra fre los las del por para con "
	 "datos y spa dos das uma para com dados della dei delle degli per dati ita "
	 "der die das und von mit zur deu ger els amb dades cat och av til som swe "},
	{"windows-1250",
	 " oraz dla przez jest nie pl pol poland polska podle nebo jsou pre alebo cs "
	 "ces cze cz sk slk praha az egy hu hun budapest ili kao hr hrv sl slv rs din "
	 "pentru sau ro ron rum romania "},
	{"GB18030", " zh zho chi cn china beijing shanghai "},
	{"Big5", " tw taiwan taipei hk hongkong "},
	{"windows-949", " ko kor kr korea seoul busan "},
	{"windows-1257",
	 " lt lit lithuania vilnius kaunas lv lav latvia riga ee est estonia tallinn tartu "},
	{"windows-1254", " ve ile bir olan tr tur turkey turkiye istanbul ankara "},
};

/* Language codes for the first row, kept apart because they are words in other languages. */
#define WESTERN " fr es pt it de ca sv da nb no nl fi is gl eu "

#define HINTED     (sizeof hints / sizeof *hints)
#define HINT_BYTES ((size_t)64 * 1024) /* prefix of the file searched for hints */
#define PAIRS_MAX  64
#define FIT_MIN    0.0 /* a lower score matches no known language */

#define NAMES_BYTES    1000 /* prefix of the sample searched for column names */
#define NAME_BYTES_MIN 6    /* two Chinese characters or three Arabic letters */
#define NAMED          4.0  /* score of a column name: outweighs any letter score */
#define NAMED_MORE     0.5  /* score of each further name */

#define WIDE_BYTES_MIN 8 /* minimum file size for detection by NULs */

#define DETECTED_BYTES_MIN 500 /* minimum sample size for ICU's detector */
#define STRAYS_SHARE       100 /* one non-ASCII byte in this many may be invalid */

/* --- reading --------------------------------------------------------------------------- */

static int begin_at(FILE *file, unsigned skipped_bytes)
{
	return fseeko(file, (off_t)skipped_bytes, SEEK_SET) == 0 ? 0 : -EIO;
}

/* Statistics from one pass over the file. */
struct look {
	unsigned mark_bytes; /* length of the byte order mark */
	uint64_t characters; /* non-ASCII UTF-8 characters */
	uint64_t strays;     /* bytes that are invalid in UTF-8 */
	uint64_t bytes;
	uint64_t nuls[4];           /* by offset modulo 4 */
	uint64_t controls;          /* bytes 1 to 8, which do not occur in text */
	char sample[SAMPLE_BYTES];  /* space-separated words with non-ASCII bytes */
	size_t sample_len, word_at; /* word_at: start of the current word */
	bool is_word_foreign;       /* the current word has non-ASCII bytes */
};

/* Bytes below "0" are never part of a multibyte character in the table's encodings. */
static void sample_byte(struct look *look, uint8_t byte)
{
	if (byte >= '0') {
		if (look->sample_len < SAMPLE_BYTES)
			look->sample[look->sample_len++] = (char)byte;
		look->is_word_foreign = look->is_word_foreign || byte >= 0x80;
		return;
	}
	if (!look->is_word_foreign)
		look->sample_len = look->word_at;
	else if (look->sample_len < SAMPLE_BYTES)
		look->sample[look->sample_len++] = ' ';
	look->word_at = look->sample_len;
	look->is_word_foreign = false;
}

/* The number of plain ASCII bytes that can be skipped without sampling, up to a word boundary. */
static size_t skip_plain(const char *bytes, size_t len)
{
	size_t i = 0, first = CATALOG_SCAN_BYTES;

	while (first == CATALOG_SCAN_BYTES && len - i >= CATALOG_SCAN_BYTES) {
		first = catalog_scan_first(
			(catalog_scan_sixteen)(catalog_scan_load(bytes + i) - '\t' >= 0x80 - '\t'));
		i += first;
	}
	while (i > 0 && bytes[i - 1] >= '0')
		i--;
	return i;
}

/* Scan len bytes and return the number consumed.  Unless is_end, a possibly incomplete character at
 * the end is left for the next block. */
static size_t look_at(struct look *look, const char *bytes, size_t len, bool is_end)
{
	size_t i = 0;

	while (i < len) {
		uint32_t character;
		int used = 1;

		if (look->sample_len == look->word_at && !look->is_word_foreign) {
			size_t plain = skip_plain(bytes + i, len - i);

			look->bytes += plain;
			i += plain;
			if (i == len)
				break;
		}
		if ((bytes[i] & 0x80) != 0) {
			if (len - i < 4 && !is_end)
				break;
			used = catalog_utf8_next(bytes + i, len - i, &character);
			look->characters += used > 0;
			look->strays += used < 0;
			used = used < 0 ? 1 : used;
		}
		look->nuls[look->bytes % 4] += bytes[i] == '\0';
		look->controls += bytes[i] > '\0' && bytes[i] < '\t';
		for (int k = 0; look->word_at < SAMPLE_BYTES && k < used; k++)
			sample_byte(look, (uint8_t)bytes[i + (size_t)k]);
		look->bytes += (uint64_t)used;
		i += (size_t)used;
	}
	return i;
}

static int look_through(FILE *file, struct look *look)
{
	char block[BLOCK_BYTES];
	size_t have = 0, used, len;
	int r = begin_at(file, look->mark_bytes);

	while (r == 0) {
		len = fread(block + have, 1, sizeof block - have, file);
		have += len;
		used = look_at(look, block, have, len == 0);
		have -= used;
		memmove(block, block + used, have);
		if (len == 0)
			break;
	}
	sample_byte(look, ' ');
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}

/* --- converters ------------------------------------------------------------------------ */

/* Open a converter that stops at invalid input.  Returns 0, -EINVAL, -ENOMEM. */
static int open_strict(const char *name, UConverter **ret_converter)
{
	UErrorCode error = U_ZERO_ERROR;
	UConverter *converter = ucnv_open(name, &error);

	if (U_SUCCESS(error))
		ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL, &error);
	if (U_SUCCESS(error)) {
		*ret_converter = converter;
		return 0;
	}
	ucnv_close(converter);
	return error == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : -EINVAL;
}

/* Check that the file is valid in an encoding, tolerating a small share of invalid bytes.  Returns
 * 0, -EBADMSG, or another error. */
static int check_all(FILE *file, const char *name, const struct look *look, bool *ret_has_strays)
{
	char block[BLOCK_BYTES];
	UChar text[1024];
	UConverter *converter = NULL;
	uint64_t strays = 0;
	size_t len = 1;
	int r = open_strict(name, &converter);

	if (r == 0)
		r = begin_at(file, look->mark_bytes);
	while (r == 0 && len > 0) {
		const char *from = block, *end;
		UErrorCode error;

		len = fread(block, 1, sizeof block, file);
		end = block + len;
		do {
			UChar *to = text;

			error = U_ZERO_ERROR;
			ucnv_toUnicode(converter, &to, text + 1024, &from, end, NULL,
				       (UBool)(len == 0), &error);
			strays += U_FAILURE(error) && error != U_BUFFER_OVERFLOW_ERROR;
		} while (U_FAILURE(error) && error != U_TRUNCATED_CHAR_FOUND);
		if (strays * STRAYS_SHARE > look->strays)
			r = -EBADMSG;
	}
	ucnv_close(converter);
	*ret_has_strays = strays > 0;
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}

int catalog_reader_encoding_named(const char *name, struct catalog_reader_encoding *ret_encoding)
{
	struct catalog_reader_encoding encoding = {.mark_bytes = 0};
	UConverter *converter = NULL;
	UErrorCode error = U_ZERO_ERROR;
	int r;

	if (strlen(name) >= sizeof encoding.name || name[0] == '\0')
		return -EINVAL;
	r = open_strict(name, &converter);
	if (r != 0)
		return r;
	if (ucnv_getType(converter) != UCNV_UTF8)
		memcpy(encoding.name, name, strlen(name) + 1);
	/* On the web and in spreadsheets, Latin-1 means its superset Windows-1252. */
	if (strcmp(ucnv_getName(converter, &error), "ISO-8859-1") == 0)
		memcpy(encoding.name, "windows-1252", sizeof "windows-1252");
	ucnv_close(converter);
	*ret_encoding = encoding;
	return 0;
}

/* --- guesses --------------------------------------------------------------------------- */

/* Count the hints for each encoding at the start of the file.  tag is the language given by the
 * caller, or NULL.  Returns 0, -EIO, -ENOMEM. */
static int count_hints(FILE *file, const char *tag, unsigned ret_counts[HINTED])
{
	char *text = malloc(HINT_BYTES), word[16] = " ";
	size_t len = 0, used = 1;
	int r = text == NULL ? -ENOMEM : begin_at(file, 0);

	memset(ret_counts, 0, HINTED * sizeof *ret_counts);
	if (r == 0)
		len = fread(text, 1, HINT_BYTES, file);
	for (size_t i = 0; r == 0 && i <= len; i++) {
		int byte = i < len ? (uint8_t)text[i] : ' ';

		if ((byte & 0x80) != 0 || ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z')) {
			if (used < sizeof word - 2)
				word[used++] = (char)(byte | 0x20);
			continue;
		}
		memcpy(word + used, " ", 2);
		for (size_t k = 0; used > 1 && k < HINTED; k++)
			ret_counts[k] += strstr(hints[k].words, word) != NULL;
		used = 1;
	}
	free(text);
	/* The caller's language outweighs all other hints. */
	if (tag != NULL && (strncmp(tag, "zh-Hant", 7) == 0 || strncmp(tag, "zh-TW", 5) == 0 ||
			    strncmp(tag, "zh-HK", 5) == 0))
		tag = "tw";
	snprintf(word, sizeof word, " %.2s ", tag == NULL ? "-" : tag);
	for (size_t k = 0; k < HINTED; k++)
		if (strstr(hints[k].words, word) != NULL)
			ret_counts[k] += HINT_BYTES;
	if (strstr(WESTERN, word) != NULL)
		ret_counts[0] += HINT_BYTES;
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}

/* An encoding's share of all hints; 0 for NULL. */
static double share_of(const unsigned counts[HINTED], const char *encoding)
{
	unsigned mine = 0, all = 0;

	for (size_t k = 0; k < HINTED; k++) {
		all += counts[k];
		if (encoding != NULL && strcmp(hints[k].encoding, encoding) == 0)
			mine = counts[k];
	}
	return all == 0 ? 0 : (double)mine / all;
}

/* Whether len bytes look like a word: only letters, with no more accented Latin letters than ASCII
 * ones. */
static bool is_word(const char *text, size_t len)
{
	size_t plain = 0, accented = 0;

	for (size_t i = 0; i < len;) {
		uint32_t character = 0;
		int used = catalog_utf8_next(text + i, len - i, &character);

		if (used < 0 || (!u_isalpha((UChar32)character) &&
				 (U_GET_GC_MASK((UChar32)character) & U_GC_M_MASK) == 0))
			return false;
		plain += character < 0x80;
		accented += character >= 0xa0 && character < 0x250;
		i += (size_t)used;
	}
	return accented <= plain;
}

/* Count the known column names at the start of the sample, decoded with an encoding. */
static unsigned count_names(const struct catalog_reader_letters_sample *sample,
			    const char *encoding, catalog_reader_encoding_knows knows)
{
	char text[3 * NAMES_BYTES + 1], *word = text, *end;
	UErrorCode error = U_ZERO_ERROR;
	int32_t len = (int32_t)(sample->len < NAMES_BYTES ? sample->len : NAMES_BYTES);
	unsigned count = 0;

	len = ucnv_convert("UTF-8", encoding, text, sizeof text - 1, sample->bytes, len, &error);
	if (U_FAILURE(error))
		return 0;
	text[len] = '\0';
	/* Some delimiters are part of the sample. */
	for (; *word != '\0'; word = end + (*end != '\0')) {
		end = word + strcspn(word, " ;:|^~=<>\t");
		count += end - word >= NAME_BYTES_MIN && is_word(word, (size_t)(end - word)) &&
			 knows(word, (size_t)(end - word));
	}
	return count;
}

/* Raise the scores of the encodings that yield known column names. */
static void add_names(const struct catalog_reader_letters_sample *sample,
		      catalog_reader_encoding_knows knows,
		      const struct catalog_reader_letters_pair *pairs, double *scores, size_t count)
{
	unsigned names[PAIRS_MAX];

	for (size_t i = 0; i < count; i++) {
		size_t same = 0;

		while (strcmp(pairs[same].encoding, pairs[i].encoding) != 0)
			same++;
		names[i] = same < i ? names[same] : count_names(sample, pairs[i].encoding, knows);
		if (names[i] > 0 && scores[i] > FIT_MIN - NAMED)
			scores[i] += NAMED + NAMED_MORE * (names[i] - 1);
	}
}

/* Run ICU's detector if the sample is long enough.  Returns 0, -ENOENT. */
static int ask_icu(FILE *file, const struct look *look, struct catalog_reader_encoding *encoding)
{
	UErrorCode error = U_ZERO_ERROR;
	UCharsetDetector *detector = ucsdet_open(&error);
	const UCharsetMatch **matches;
	int32_t count = 0;
	int r = -ENOENT;

	if (look->sample_len < DETECTED_BYTES_MIN)
		error = U_INVALID_FORMAT_ERROR;
	ucsdet_setText(detector, look->sample, (int32_t)look->sample_len, &error);
	matches = ucsdet_detectAll(detector, &count, &error);
	for (int32_t i = 0; U_SUCCESS(error) && i < count && r != 0; i++) {
		const char *name = ucsdet_getName(matches[i], &error);

		if (U_SUCCESS(error) && check_all(file, name, look, &encoding->has_strays) == 0) {
			snprintf(encoding->name, sizeof encoding->name, "%s", name);
			r = 0;
		}
	}
	ucsdet_close(detector);
	return r;
}

/* Find the best-scoring encoding in which the whole file is valid.  Returns 0, -ENOENT, -EIO,
 * -ENOMEM. */
static int guess(FILE *file, const struct look *look, const char *tag,
		 catalog_reader_encoding_knows knows, struct catalog_reader_encoding *encoding)
{
	const struct catalog_reader_letters_sample sample = {look->sample, look->sample_len,
							     look->sample_len == SAMPLE_BYTES};
	struct catalog_reader_letters_pair pairs[PAIRS_MAX];
	double scores[PAIRS_MAX] = {CATALOG_READER_LETTERS_IMPOSSIBLE};
	unsigned counts[HINTED];
	size_t count = 0;
	int r = count_hints(file, tag, counts);

	for (; r == 0 && count < PAIRS_MAX && catalog_reader_letters_at(count, &pairs[count]);
	     count++)
		r = catalog_reader_letters_score(&sample, &pairs[count],
						 share_of(counts, pairs[count].usual),
						 &scores[count]);
	if (r == 0 && knows != NULL)
		add_names(&sample, knows, pairs, scores, count);
	while (r == 0) {
		size_t best = 0;

		for (size_t i = 0; i < count; i++)
			if (scores[i] > scores[best] + 1e-9)
				best = i;
		if (scores[best] < FIT_MIN)
			return ask_icu(file, look, encoding);
		r = check_all(file, pairs[best].encoding, look, &encoding->has_strays);
		if (r == 0)
			snprintf(encoding->name, sizeof encoding->name, "%s", pairs[best].encoding);
		if (r != -EBADMSG)
			return r;
		scores[best] = CATALOG_READER_LETTERS_IMPOSSIBLE;
		r = 0;
	}
	return r;
}

/* --- marks and declarations ------------------------------------------------------------- */

static const struct {
	const char *bytes;
	unsigned len;
	const char *name;
} marks[] = {
	{"\xff\xfe\0\0", 4, "UTF-32LE"}, {"\0\0\xfe\xff", 4, "UTF-32BE"},
	{"\xff\xfe", 2, "UTF-16LE"},     {"\xfe\xff", 2, "UTF-16BE"},
	{"\xef\xbb\xbf", 3, ""},
};

/* The name in <?xml ... encoding="NAME"?>. */
static bool find_declared(const char *text, char ret_name[])
{
	const char *end = strstr(text, "?>"), *at;
	size_t len;

	if (strncmp(text, "<?xml", 5) != 0 || end == NULL)
		return false;
	at = strstr(text, "encoding");
	if (at == NULL || at > end)
		return false;
	at += strcspn(at, "\"'>") + 1;
	len = strcspn(at, "\"'>");
	if (len == 0 || len >= CATALOG_READER_ENCODING_NAME_BYTES || at + len > end)
		return false;
	memcpy(ret_name, at, len);
	ret_name[len] = '\0';
	return true;
}

/* Detect UTF-16 and UTF-32: their ASCII characters have NULs at fixed offsets. */
static const char *find_wide(const struct look *look)
{
	const uint64_t *nuls = look->nuls, few = look->bytes / 100;
	bool is_even = nuls[0] + nuls[2] > few, is_odd = nuls[1] + nuls[3] > few;

	if (look->bytes < WIDE_BYTES_MIN)
		return NULL;
	if (look->bytes % 2 != 0 || is_even == is_odd) {
		if (look->bytes % 4 != 0 || !is_even || nuls[1] < look->bytes / 5)
			return NULL;
		return nuls[0] > nuls[3] ? "UTF-32BE" : "UTF-32LE";
	}
	return is_odd ? "UTF-16LE" : "UTF-16BE";
}

/* A file with only a few invalid bytes still counts as UTF-8. */
static bool is_utf8(const struct look *look)
{
	return look->strays * 4 <= look->characters;
}

/* Choose an encoding for the invalid bytes in a UTF-8 file, from the language of its other letters.
 * Returns 0, -ENOMEM. */
static int name_strays(const struct look *look, struct catalog_reader_encoding *encoding)
{
	const struct catalog_reader_letters_sample sample = {look->sample, look->sample_len, true};
	const char *name;
	int r = catalog_reader_letters_usual(&sample, &name);

	if (r != 0)
		return r;
	encoding->has_strays = true;
	snprintf(encoding->strays, sizeof encoding->strays, "%s", name);
	return 0;
}

static int find_unmarked(FILE *file, const char *head, const char *tag,
			 catalog_reader_encoding_knows knows,
			 struct catalog_reader_encoding *encoding)
{
	char declared[CATALOG_READER_ENCODING_NAME_BYTES];
	struct look *look = calloc(1, sizeof *look);
	const char *wide;
	int r = -ENOMEM;

	if (look == NULL)
		return r;
	look->mark_bytes = encoding->mark_bytes;
	r = look_through(file, look);
	if (r != 0)
		goto out;
	wide = find_wide(look);
	if (wide != NULL && check_all(file, wide, look, &encoding->has_strays) == 0) {
		encoding->is_guessed = true;
		snprintf(encoding->name, sizeof encoding->name, "%s", wide);
		goto out;
	}
	if (look->controls > look->bytes / 100)
		goto out; /* binary data */
	if (is_utf8(look)) {
		r = look->strays == 0 ? 0 : name_strays(look, encoding);
		goto out;
	}
	if (find_declared(head + look->mark_bytes, declared) &&
	    catalog_reader_encoding_named(declared, encoding) == 0 && encoding->name[0] != '\0') {
		r = check_all(file, encoding->name, look, &encoding->has_strays);
		if (r != -EBADMSG)
			goto out;
	}
	*encoding = (struct catalog_reader_encoding){.mark_bytes = look->mark_bytes};
	r = guess(file, look, tag, knows, encoding);
	/* If no encoding fits, leave the bytes unchanged; their records are rejected later. */
	if (r == -ENOENT)
		r = 0;
	encoding->is_guessed = encoding->name[0] != '\0';
out:
	free(look);
	return r;
}

int catalog_reader_encoding_find(FILE *file, const char *tag, catalog_reader_encoding_knows knows,
				 struct catalog_reader_encoding *ret_encoding)
{
	struct catalog_reader_encoding encoding = {.mark_bytes = 0};
	char head[200] = {0};
	size_t len;
	int r = begin_at(file, 0);

	if (r != 0)
		return r;
	len = fread(head, 1, sizeof head - 1, file);
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (len >= marks[i].len && memcmp(head, marks[i].bytes, marks[i].len) == 0) {
			encoding.mark_bytes = marks[i].len;
			memcpy(encoding.name, marks[i].name, strlen(marks[i].name) + 1);
			break;
		}
	/* Some programs write a UTF-8 byte order mark regardless of the encoding. */
	r = encoding.name[0] != '\0' ? 0 : find_unmarked(file, head, tag, knows, &encoding);
	if (r == 0)
		*ret_encoding = encoding;
	return r;
}

int catalog_reader_encoding_look(FILE *file, struct catalog_reader_encoding *encoding)
{
	struct look *look = calloc(1, sizeof *look);
	int r = look == NULL ? -ENOMEM : look_through(file, look);

	if (r == 0 && encoding->name[0] == '\0')
		r = look->strays == 0 || !is_utf8(look) ? 0 : name_strays(look, encoding);
	else if (r == 0)
		r = check_all(file, encoding->name, look, &encoding->has_strays);
	if (r == -EBADMSG) /* too many invalid bytes: the encoding is wrong */
		encoding->has_strays = false;
	free(look);
	return r == -EBADMSG ? 0 : r;
}
