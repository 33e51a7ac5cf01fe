#include "catalog/reader/core/encoding.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>

#include "catalog/base/count.h"
#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/core/excerpt.h"

#define BLOCK_BYTES   ((size_t)64 * 1024)
#define HEAD_BYTES    1024 /* in which a declaration is looked for */
#define SAMPLE_BYTES  ((size_t)64 * 1024)
#define CONTEXT_BYTES 256            /* at the start of the sample, in which ASCII cells are kept */
#define CELL_ENDS     "\t\n\r\",;<>" /* none is ever part of a multibyte character */
#define BASELINE      10             /* the detector's confidence without any evidence */

/* The start of a file, and its cells that are not ASCII.  With their links and codes, the detector
 * would take half of all Arabic and Russian tables for Western European ones. */
struct sample {
	char bytes[SAMPLE_BYTES];
	size_t len;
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

/* Spreadsheets and web pages use the Windows superset of a standard encoding under its name. */
static const char *superset_of(const char *name)
{
	static const char *const supersets[][2] = {{"US-ASCII", "windows-1252"},
						   {"ISO-8859-8", "windows-1255"},
						   {"ISO-8859-8-I", "windows-1255"},
						   {"ISO-8859-9", "windows-1254"},
						   {"Shift_JIS", "windows-31j"},
						   {"EUC-KR", "windows-949"},
						   {"GB2312", "GB18030"}};

	for (size_t i = 0; i < COUNT(supersets); i++)
		if (ucnv_compareNames(name, supersets[i][0]) == 0)
			return supersets[i][1];
	return type_of(name) == UCNV_LATIN_1 ? "windows-1252" : name;
}

/* --- what the file states --------------------------------------------------------------------- */

static const char *find_mark(const char *head, size_t len, unsigned *ret_mark_bytes)
{
	static const struct {
		const char *bytes, *name;
		unsigned len;
	} marks[] = {{"\xff\xfe\0\0", "UTF-32LE", 4},
		     {"\0\0\xfe\xff", "UTF-32BE", 4},
		     {"\xff\xfe", "UTF-16LE", 2},
		     {"\xfe\xff", "UTF-16BE", 2},
		     {"\xef\xbb\xbf", "UTF-8", 3}};

	for (size_t i = 0; i < COUNT(marks); i++)
		if (len >= marks[i].len && memcmp(head, marks[i].bytes, marks[i].len) == 0) {
			*ret_mark_bytes = marks[i].len;
			return marks[i].name;
		}
	return NULL;
}

/* The legacy encoding in <?xml encoding="NAME"?> or <meta charset=NAME>, or NULL.  head is cut. */
static const char *find_declared(char *head)
{
	bool is_xml = strncmp(head, "<?xml", 5) == 0;
	char *at = head[strspn(head, " \t\r\n")] != '<'
			   ? NULL
			   : strcasestr(head, is_xml ? "encoding" : "charset=");

	if (at == NULL || (is_xml && at > head + strcspn(head, ">")))
		return NULL;
	at += strlen("encoding");
	at += strspn(at, " =\"'");
	at[strcspn(at, " \"'/;>")] = '\0';
	return type_of(at) == UCNV_UNSUPPORTED_CONVERTER || is_unicode(type_of(at))
		       ? NULL
		       : superset_of(at);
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
	sample->len = 0;
	for (int byte; kept < SAMPLE_BYTES && (byte = getc_unlocked(file)) != EOF;) {
		if (sample->len == SAMPLE_BYTES && !is_ascii)
			return;
		if (sample->len == SAMPLE_BYTES) /* drop the ASCII start of a long cell */
			sample->len = kept;
		sample->bytes[sample->len++] = (char)byte;
		is_ascii &= byte < 0x80;
		if (byte > '>' || byte == '\0' || strchr(CELL_ENDS, byte) == NULL)
			continue;
		kept = sample->len = is_ascii && kept >= CONTEXT_BYTES ? kept : sample->len;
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

/* Whether most non-ASCII bytes follow another one, unlike the accents in Latin words. */
static bool has_runs(const struct sample *sample)
{
	int64_t surplus = 0;

	for (size_t i = 1; i < sample->len; i++)
		if ((sample->bytes[i] & 0x80) != 0)
			surplus += (sample->bytes[i - 1] & 0x80) != 0 ? 1 : -1;
	return surplus > 0;
}

/* The detector's best answer that ICU can decode, or NULL. */
static const char *detect(const struct sample *sample, bool *ret_is_reliable)
{
	UErrorCode error = U_ZERO_ERROR;
	UCharsetDetector *detector = ucsdet_open(&error);
	const UCharsetMatch **matches;
	const char *best = NULL; /* the names are static */
	int32_t count = 0, highest = 0;

	ucsdet_setText(detector, sample->bytes, (int32_t)sample->len, &error);
	matches = ucsdet_detectAll(detector, &count, &error);
	for (int32_t i = 0; U_SUCCESS(error) && i < count; i++) {
		const char *name = ucsdet_getName(matches[i], &error);
		int32_t confidence = ucsdet_getConfidence(matches[i], &error);
		UConverterType type = type_of(name);

		/* Any bytes are valid UTF-16, and "Köln" in Windows-1252 is valid Big5. */
		if (type == UCNV_UNSUPPORTED_CONVERTER ||
		    (confidence <= BASELINE &&
		     (is_unicode(type) || (type == UCNV_MBCS && !has_runs(sample)))))
			continue;
		/* Up to ten characters fit all multibyte encodings equally, so take the commonest.
		 */
		if (best != NULL && (confidence < highest || strcmp(name, "GB18030") != 0))
			continue;
		highest = confidence;
		/* It tells the Greek encodings apart only by punctuation that few files have. */
		best = strcmp(name, "ISO-8859-7") == 0 ? "windows-1253" : superset_of(name);
		/* Nearly all of its wrong answers are Windows-1252. */
		*ret_is_reliable = confidence > BASELINE && strcmp(best, "windows-1252") != 0;
	}
	ucsdet_close(detector);
	return best;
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

/* Choose for a file that states no encoding.  *ret_name is NULL if none fits.  Returns 0, -ENOMEM.
 */
static int propose(struct sample *sample, const char *saved, const char *published,
		   const char **ret_name)
{
	bool is_reliable = false;
	const char *detected;

	*ret_name = saved;
	if (saved != NULL && published == NULL)
		return 0;
	detected = detect(sample, &is_reliable);
	if (saved == NULL || is_reliable || strchr(decode(sample, saved), '\x1a') != NULL ||
	    strstr(sample->text, "\xef\xbf\xbd") != NULL)
		*ret_name = detected;
	return published == NULL ? 0
				 : follow_published(sample, published, saved, detected, ret_name);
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
	struct sample *sample = malloc(sizeof *sample);
	int r = 0;

	if (sample == NULL)
		return -ENOMEM;
	take_sample(file, sample);
	if (name == NULL) {
		r = propose(sample, saved, published, &name);
		encoding->is_guessed = name != NULL && type_of(name) != UCNV_UTF8;
	}
	if (name != NULL && type_of(name) == UCNV_UNSUPPORTED_CONVERTER)
		r = -EINVAL;
	if (r == 0 && name != NULL && type_of(name) != UCNV_UTF8)
		set_name(encoding, type_of(name) == UCNV_LATIN_1 ? "windows-1252" : name);
	if (r == 0 && name != NULL && !is_unicode(type_of(name)))
		choose_example(sample, encoding);
	free(sample);
	return r;
}

int catalog_reader_encoding_find(FILE *file, const char *given,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_encoding *ret_encoding)
{
	const char *saved = options != NULL ? options->saved_encoding : NULL, *name;
	char head[HEAD_BYTES + 1] = "";
	bool is_wide;
	size_t len;
	int r = 0;

	*ret_encoding = (struct catalog_reader_encoding){0};
	rewind(file);
	len = fread(head, 1, HEAD_BYTES, file);
	name = find_mark(head, len, &ret_encoding->mark_bytes);
	is_wide = strlen(head) < len; /* the NULs of UTF-16 are valid UTF-8 */
	if (given != NULL && given[0] != '\0') {
		/* The name "UTF-16" leaves the byte order to the mark. */
		if (name != NULL && type_of(name) != UCNV_UTF8 && type_of(name) != type_of(given))
			ret_encoding->mark_bytes = 0;
		name = given;
	}
	if (name == NULL && !is_wide)
		name = is_utf8(file) ? "UTF-8" : find_declared(head);
	if (saved != NULL && (is_wide || is_unicode(type_of(saved))))
		saved = NULL;
	if (name == NULL || !is_unicode(type_of(name)))
		r = examine(file, name, saved, options != NULL ? options->published_words : NULL,
			    ret_encoding);
	else if (type_of(name) != UCNV_UTF8)
		set_name(ret_encoding, name);
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}
