#include "catalog/reader/core/encoding.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <uchardet/uchardet.h>
#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/ustring.h>

#include "catalog/base/count.h"
#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/vocabulary/fold.h"

#define BLOCK_BYTES   ((size_t)64 * 1024)
#define HEAD_BYTES    1024 /* in which a declaration is looked for */
#define SAMPLE_BYTES  ((size_t)64 * 1024)
#define FED_BYTES_MIN 192            /* given to uchardet */
#define CELL_ENDS     "\t\n\r\",;<>" /* none is ever part of a multibyte character */
#define WESTERN       "windows-1252"

extern const struct catalog_wordlist catalog_list_encoding_answers, catalog_list_encoding_supersets;

/* The cells of a file that are not ASCII. */
struct sample {
	char bytes[SAMPLE_BYTES];
	size_t len, non_ascii;
	uint64_t letters;            /* a bit for each different accented letter */
	int64_t lone_returns;        /* positive if lines end as in "CSV (Macintosh)" */
	char text[4 * SAMPLE_BYTES]; /* the result of decode() */
};

/* --- names ------------------------------------------------------------------------------------ */

static void set_name(struct catalog_reader_encoding *encoding, const char *name)
{
	(void)snprintf(encoding->name, sizeof encoding->name, "%s", name); /* it fits */
}

/* The type of an encoding; UCNV_UNSUPPORTED_CONVERTER if its name is unknown. */
static UConverterType type_of(const char *name)
{
	UErrorCode error = U_ZERO_ERROR;
	UConverter *converter = name[0] != '\0' && strlen(name) < CATALOG_READER_ENCODING_NAME_BYTES
					? ucnv_open(name, &error)
					: NULL;
	UConverterType type =
		converter != NULL ? ucnv_getType(converter) : UCNV_UNSUPPORTED_CONVERTER;

	ucnv_close(converter);
	return type;
}

static bool is_unicode(UConverterType type)
{
	return (type >= UCNV_UTF8 && type <= UCNV_UTF32_LittleEndian) || type == UCNV_UTF16 ||
	       type == UCNV_UTF32;
}

/* --- what the file states --------------------------------------------------------------------- */

/* UTF-16 or UTF-32 without a mark, by the positions of the NULs in its characters; or NULL. */
static const char *find_wide(const char *head, size_t len)
{
	size_t nuls[4] = {0}, even, odd;

	for (size_t i = 0; i < len; i++)
		nuls[i % 4] += head[i] == '\0';
	even = nuls[0] + nuls[2];
	odd = nuls[1] + nuls[3];
	if (even > len / 5 && odd > len / 5 && (nuls[0] < len / 8) != (nuls[3] < len / 8))
		return nuls[0] < nuls[3] ? "UTF-32LE" : "UTF-32BE";
	if (odd > 4 * even + len / 100 + 1)
		return "UTF-16LE";
	return even > 4 * odd + len / 100 + 1 ? "UTF-16BE" : NULL;
}

/* The legacy encoding in <?xml encoding="NAME"?> or <meta charset=NAME>, or NULL.  head is cut. */
static const char *find_declared(char *head)
{
	bool is_xml = strncmp(head, "<?xml", 5) == 0;
	char *at = head[strspn(head, " \t\r\n")] != '<'
			   ? NULL
			   : strcasestr(head, is_xml ? "encoding" : "charset=");
	const char *superset;

	if (at == NULL || (is_xml && at > head + strcspn(head, ">")))
		return NULL;
	at += strlen("encoding");
	at += strspn(at, " =\"'");
	at[strcspn(at, " \"'/;>")] = '\0';
	superset = catalog_fold_concept(&catalog_list_encoding_supersets, at, strlen(at));
	if (type_of(at) == UCNV_UNSUPPORTED_CONVERTER || is_unicode(type_of(at)))
		return NULL;
	return superset != NULL ? superset : at;
}

/* Whether a file is UTF-8.  It may have invalid bytes, whose records are rejected later, but not
 * more than non-ASCII characters: another encoding would garble all of those. */
static bool is_utf8(FILE *file)
{
	char block[BLOCK_BYTES];
	size_t have = 0, read;
	int64_t surplus = 0;

	rewind(file);
	do {
		size_t i = 0;

		read = fread(block + have, 1, sizeof block - have, file);
		have += read;
		while ((i += catalog_scan_ascii(block + i, have - i)) < have &&
		       (have - i >= U8_MAX_LENGTH || read == 0)) {
			uint32_t character;
			int used = catalog_utf8_next(block + i, have - i, &character);

			surplus += used > 0 ? 1 : -1;
			i += used > 0 ? (size_t)used : 1;
		}
		have -= i;
		memmove(block, block + i, have);
	} while (read > 0);
	return surplus >= 0;
}

/* --- proposals -------------------------------------------------------------------------------- */

static void take_sample(FILE *file, struct sample *sample)
{
	size_t kept = 0;
	bool is_ascii = true;

	rewind(file);
	for (int byte; kept < SAMPLE_BYTES && (byte = getc_unlocked(file)) != EOF;) {
		if (sample->len == SAMPLE_BYTES && !is_ascii)
			return;
		if (sample->len == SAMPLE_BYTES) /* drop the ASCII start of a long cell */
			sample->len = kept;
		sample->bytes[sample->len++] = (char)byte;
		is_ascii &= byte < 0x80;
		sample->non_ascii += byte >= 0x80;
		sample->letters |= (uint64_t)(byte >= 0xc0 || (byte >= 0x9a && byte < 0xa0))
				   << byte % 64;
		sample->lone_returns += (byte == '\r') - 3 * (byte == '\n');
		if (byte > '>' || byte == '\0' || strchr(CELL_ENDS, byte) == NULL)
			continue;
		kept = sample->len = is_ascii ? kept : sample->len;
		is_ascii = true;
	}
}

/* Decode the sample, with U+FFFD or U+001A for invalid bytes. */
static char *decode(struct sample *sample, const char *name)
{
	UErrorCode error = U_ZERO_ERROR;
	int32_t len = ucnv_convert("UTF-8", name, sample->text, sizeof sample->text - 1,
				   sample->bytes, (int32_t)sample->len, &error);

	sample->text[U_SUCCESS(error) ? len : 0] = '\0';
	return sample->text;
}

/* Count the signs of a wrong encoding: invalid bytes, control and private characters, and capitals
 * or symbols inside a word, as in "donnŽes".  A few among many other characters count as none. */
static size_t count_garbled(struct sample *sample, const char *name)
{
	const char *at = decode(sample, name), *end = at + strlen(at);
	uint32_t before = 0, c;
	size_t count = 0;

	for (int len; (len = catalog_utf8_next(at, (size_t)(end - at), &c)) > 0; at += len) {
		uint32_t kind = U_GET_GC_MASK((UChar32)c);
		bool is_in_word = u_islower((UChar32)before)
					  ? (uint8_t)at[len] >= 'a' ||
						    (kind & (U_GC_LU_MASK | U_GC_PS_MASK)) != 0
					  : before >= 'A' && before <= 'Z' && at[len] >= 'a' &&
						    at[len] <= 'z';

		if (c >= 0x80 && c < 0x3000 && is_in_word)
			count += (kind & (U_GC_LL_MASK | U_GC_M_MASK)) == 0 &&
				 u_strchr(u"’“”–—…•·´®™\xa0\xad", (UChar)c) == NULL;
		else
			count += c == 0x1a || c == 0xfffd ||
				 (c >= 0x80 && (kind & U_GC_C_MASK & ~U_GC_CF_MASK) != 0);
		before = c;
	}
	return 16 * count > sample->non_ascii ? count : 0;
}

/* Propose an encoding for the sample.  If none fits, UTF-8 rejects the records that are affected.
 */
static const char *detect(struct sample *sample)
{
	/* uchardet lacks the first two, and misses the others in short text. */
	static const char *const others[] = {"macintosh", "IBM850",  "windows-1250",
					     "IBM852",    "GB18030", "Big5"};
	uchardet_t detector = uchardet_new();
	const char *name;
	size_t fewest;

	/* It ignores a few Chinese characters, so a short sample is repeated. */
	for (size_t len = 0; sample->len > 0 && len < FED_BYTES_MIN; len += sample->len)
		(void)uchardet_handle_data(detector, sample->bytes, sample->len); /* else "" */
	uchardet_data_end(detector);
	name = uchardet_get_charset(detector)[0] != '\0' ? uchardet_get_charset(detector) : "UTF-8";
	name = catalog_fold_concept(&catalog_list_encoding_answers, name, strlen(name));
	uchardet_delete(detector);
	/* Symbols and one accented letter do not identify a language. */
	if (name == NULL ||
	    (type_of(name) == UCNV_SBCS && __builtin_popcountll(sample->letters) < 2))
		name = sample->lone_returns > 0 ? "macintosh" : WESTERN;
	fewest = type_of(name) == UCNV_UTF8 ? 0 : count_garbled(sample, name);
	for (size_t i = 0; fewest > 0 && i < COUNT(others); i++)
		if ((type_of(name) == UCNV_SBCS || type_of(others[i]) != UCNV_SBCS) &&
		    count_garbled(sample, others[i]) < fewest)
			fewest = count_garbled(sample, name = others[i]);
	return name;
}

static int compare_words(const void *a, const void *b)
{
	const char *x = *(const char *const *)a, *y = *(const char *const *)b;

	for (; *x == *y && *x != ' '; x++)
		y++;
	return (unsigned char)*x - (unsigned char)*y;
}

/* Count the words of the decoded sample that are in a sorted list. */
static size_t count_known(struct sample *sample, const char *name, const char **words, size_t count)
{
	const char *at = decode(sample, name);
	size_t known = 0;

	for (size_t len; (len = catalog_reader_encoding_next_word(&at)) > 0; at += len) {
		char *end = sample->text + (at - sample->text) + len, next = *end;

		*end = ' ';
		known += bsearch(&at, words, count, sizeof *words, compare_words) != NULL;
		*end = next;
	}
	return known;
}

/* Replace *name by the first encoding that gives the most published words, if any gives one.
 * Returns 0, -ENOMEM. */
static int follow_published(struct sample *sample, const char *published, const char *saved,
			    const char *detected, const char **name)
{
	const char *const names[] = {
		saved,          detected,       "windows-1252", "windows-1250", "windows-1251",
		"windows-1253", "windows-1254", "windows-1255", "windows-1256", "windows-1257",
		"windows-1258", "windows-874",  "GB18030",      "Big5",         "windows-31j",
		"EUC-JP",       "windows-949",  "ISO-8859-2",   "ISO-8859-6",   "ISO-8859-7",
		"KOI8-R",       "KOI8-U",       "IBM866",       "IBM850",       "macintosh"};
	const char **words = calloc(strlen(published) / 2 + 1, sizeof *words);
	size_t count = 0, most = 0;

	if (words == NULL)
		return -ENOMEM;
	for (const char *end; (end = strchr(published, ' ')) != NULL; published = end + 1)
		if (end > published)
			words[count++] = published;
	qsort(words, count, sizeof *words, compare_words);
	for (size_t i = 0; count > 0 && i < COUNT(names); i++) {
		size_t known = names[i] != NULL ? count_known(sample, names[i], words, count) : 0;

		if (known > most) {
			most = known;
			*name = names[i];
		}
	}
	free(words);
	return 0;
}

/* Show the cell with the most different non-ASCII bytes, since encodings share many letters. */
static void choose_example(struct sample *sample, struct catalog_reader_encoding *encoding)
{
	char *rest = decode(sample, encoding->name);
	const char *best = "";
	size_t most = 0, ascii;

	for (char *cell; (cell = strsep(&rest, CELL_ENDS)) != NULL;) {
		bool seen[256] = {false};
		size_t count = 0;

		for (const unsigned char *at = (unsigned char *)cell; *at != '\0'; at++) {
			count += *at >= 0x80 && !seen[*at];
			seen[*at] = true;
		}
		if (count > most) {
			most = count;
			best = cell;
		}
	}
	ascii = catalog_scan_ascii(best, strlen(best));
	if (ascii > sizeof encoding->example / 2)
		best += ascii - sizeof encoding->example / 2;
	catalog_reader_excerpt(best, encoding->example, sizeof encoding->example);
}

/* Complete an encoding that is not Unicode.  If name is NULL, propose one. */
static int examine(FILE *file, const char *name, const char *saved, const char *published,
		   struct catalog_reader_encoding *encoding)
{
	struct sample *sample = calloc(1, sizeof *sample);
	bool is_stated = name != NULL;
	int r = 0;

	if (sample == NULL)
		return -ENOMEM;
	take_sample(file, sample);
	name = is_stated ? name : saved;
	if (name == NULL || (!is_stated && published != NULL)) {
		const char *detected = detect(sample);

		/* A saved encoding yields only to evidence, which the two defaults lack. */
		if (saved == NULL || count_garbled(sample, saved) > 0 ||
		    (sample->non_ascii >= 16 && strcmp(detected, WESTERN) != 0 &&
		     type_of(detected) != UCNV_UTF8))
			name = detected;
		if (published != NULL)
			r = follow_published(sample, published, saved, detected, &name);
	}
	if (type_of(name) == UCNV_UNSUPPORTED_CONVERTER)
		r = -EINVAL;
	if (r == 0 && type_of(name) != UCNV_UTF8) {
		encoding->is_guessed = !is_stated;
		set_name(encoding, type_of(name) == UCNV_LATIN_1 ? WESTERN : name);
		choose_example(sample, encoding);
	}
	free(sample);
	return r;
}

int catalog_reader_encoding_find(FILE *file, const char *given,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_encoding *ret_encoding)
{
	const char *saved = options != NULL ? options->saved_encoding : NULL, *name;
	char head[HEAD_BYTES + 1] = "";
	UErrorCode error = U_ZERO_ERROR;
	int32_t mark_bytes = 0;
	size_t len;
	int r = 0;

	rewind(file);
	len = fread(head, 1, HEAD_BYTES, file);
	name = ucnv_detectUnicodeSignature(head, (int32_t)len, &mark_bytes, &error);
	if (name != NULL && !is_unicode(type_of(name))) /* the mark of UTF-7 is ASCII text */
		name = NULL;
	*ret_encoding = (struct catalog_reader_encoding){
		.mark_bytes = name != NULL ? (unsigned)mark_bytes : 0};
	if (given != NULL && given[0] != '\0') {
		/* The name "UTF-16" leaves the byte order to the mark. */
		if (name != NULL && type_of(name) != UCNV_UTF8 && type_of(name) != type_of(given))
			ret_encoding->mark_bytes = 0;
		name = given;
	}
	if (name == NULL && (name = find_wide(head, len)) != NULL)
		ret_encoding->is_guessed = true;
	if (name == NULL)
		name = is_utf8(file) ? "UTF-8" : find_declared(head);
	if (saved != NULL && is_unicode(type_of(saved)))
		saved = NULL;
	if (name == NULL || !is_unicode(type_of(name)))
		r = examine(file, name, saved, options != NULL ? options->published_words : NULL,
			    ret_encoding);
	else if (type_of(name) != UCNV_UTF8)
		set_name(ret_encoding, name);
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}
