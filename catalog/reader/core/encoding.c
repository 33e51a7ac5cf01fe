#include "catalog/reader/core/encoding.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <uchardet/uchardet.h>
#include <unicode/ucnv.h>
#include <unicode/ucnv_cb.h>

#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/vocabulary/fold.h"

#define BLOCK_BYTES   ((size_t)64 * 1024)
#define HEAD_BYTES    1024 /* in which a declaration is looked for */
#define SAMPLE_BYTES  ((size_t)64 * 1024)
#define FED_BYTES_MIN 4096           /* given to uchardet */
#define CELL_ENDS     "\t\n\r\",;<>" /* none is ever part of a multibyte character */
#define WESTERN       "windows-1252"

extern const struct catalog_wordlist catalog_list_encoding_answers, catalog_list_encoding_supersets;

/* The cells of a file that are not ASCII. */
struct sample {
	char bytes[SAMPLE_BYTES];
	size_t len;
	char text[4 * SAMPLE_BYTES], other[4 * SAMPLE_BYTES]; /* in two encodings */
};

/* --- names ------------------------------------------------------------------------------------ */

/* An ICU callback.  Chinese Windows writes the euro sign as a byte that ICU's GB18030 refuses. */
static void on_invalid(const void *is_strict, UConverterToUnicodeArgs *args, const char *bytes,
		       int32_t len, UConverterCallbackReason reason, UErrorCode *error)
{
	if (reason <= UCNV_IRREGULAR && len == 1 && bytes[0] == '\x80' &&
	    strcmp(ucnv_getName(args->converter, &(UErrorCode){0}), "gb18030") == 0) {
		*error = U_ZERO_ERROR;
		ucnv_cbToUWriteUChars(args, u"€", 1, 0, error);
	} else if (is_strict == NULL) {
		UCNV_TO_U_CALLBACK_SUBSTITUTE(NULL, args, bytes, len, reason, error);
	}
}

UConverter *catalog_reader_encoding_open(const char *label, enum catalog_reader_encoding_use use)
{
	UErrorCode error = U_ZERO_ERROR;
	const char *standard = ucnv_getStandardName(label, "MIME", &(UErrorCode){0}), *name;
	UConverter *converter;

	if (standard == NULL)
		standard = ucnv_getStandardName(label, "IANA", &(UErrorCode){0});
	if (standard == NULL)
		standard = label;
	name = catalog_fold_concept(&catalog_list_encoding_supersets, standard, strlen(standard));
	converter = ucnv_open(name != NULL ? name : label, &error);
	ucnv_setToUCallBack(converter, on_invalid,
			    use == CATALOG_READER_ENCODING_STRICT ? converter : NULL, NULL, NULL,
			    &error);
	return converter;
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

/* The legacy encoding that is named after a key such as "charset=", or NULL.  text is cut. */
static const char *find_named(char *text, const char *key)
{
	char *at = strcasestr(text, key);

	if (at == NULL)
		return NULL;
	at += strlen(key);
	at += strspn(at, " =\"'");
	at[strcspn(at, " \"'/;>")] = '\0';
	return type_of(at) == UCNV_UNSUPPORTED_CONVERTER || is_unicode(type_of(at)) ? NULL : at;
}

/* The legacy encoding in <?xml encoding="NAME"?> or <meta charset=NAME>, or NULL.  head is cut. */
static const char *find_declared(char *head)
{
	if (strncmp(head, "<?xml", strlen("<?xml")) != 0)
		return head[strspn(head, " \t\r\n")] == '<' ? find_named(head, "charset=") : NULL;
	head[strcspn(head, ">")] = '\0';
	return find_named(head, "encoding");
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
		if (byte > '>' || byte == '\0' || strchr(CELL_ENDS, byte) == NULL)
			continue;
		kept = sample->len = is_ascii ? kept : sample->len;
		is_ascii = true;
	}
}

/* Decode the sample, with U+FFFD or U+001A for invalid bytes. */
static void decode(const struct sample *sample, const char *name, char ret_text[4 * SAMPLE_BYTES])
{
	UConverter *converter = catalog_reader_encoding_open(name, CATALOG_READER_ENCODING_LENIENT);
	UErrorCode error = U_ZERO_ERROR;
	int32_t len = ucnv_toAlgorithmic(UCNV_UTF8, converter, ret_text, 4 * SAMPLE_BYTES - 1,
					 sample->bytes, (int32_t)sample->len, &error);

	ret_text[U_SUCCESS(error) ? len : 0] = '\0';
	ucnv_close(converter);
}

static const char *propose(const struct sample *sample)
{
	uchardet_t detector = uchardet_new();
	const char *name;

	/* A short sample is repeated.  uchardet ignores a few Chinese characters, and prefers
	 * GB18030 to Big5 until it has seen about a thousand. */
	for (size_t len = 0; sample->len > 0 && len < FED_BYTES_MIN; len += sample->len)
		(void)uchardet_handle_data(detector, sample->bytes, sample->len); /* else "" */
	uchardet_data_end(detector);
	name = uchardet_get_charset(detector);
	name = catalog_fold_concept(&catalog_list_encoding_answers, name, strlen(name));
	uchardet_delete(detector);
	return name != NULL ? name : WESTERN;
}

/* Show the cell with the most different non-ASCII bytes, since encodings share many letters. */
static void choose_example(char *rest, char ret_example[CATALOG_READER_FACT_SAMPLE_BYTES])
{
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
	if (ascii > CATALOG_READER_FACT_SAMPLE_BYTES / 2)
		best += ascii - CATALOG_READER_FACT_SAMPLE_BYTES / 2;
	catalog_reader_excerpt(best, ret_example, CATALOG_READER_FACT_SAMPLE_BYTES);
}

/* Complete an encoding that is not Unicode.  If proposal is NULL, uchardet makes one; if name is
 * NULL, the proposal applies. */
static int examine(FILE *file, const char *name, const char *proposal,
		   struct catalog_reader_encoding *encoding)
{
	struct sample *sample;

	if (name != NULL && type_of(name) == UCNV_UNSUPPORTED_CONVERTER)
		return -EINVAL;
	if ((sample = calloc(1, sizeof *sample)) == NULL)
		return -ENOMEM;
	take_sample(file, sample);
	if (proposal == NULL)
		proposal = propose(sample);
	(void)snprintf(encoding->name, sizeof encoding->name, "%s", /* it fits */
		       name != NULL ? name : proposal);
	decode(sample, encoding->name, sample->text);
	decode(sample, proposal, sample->other);
	if (strcmp(sample->text, sample->other) != 0) {
		(void)snprintf(encoding->other, sizeof encoding->other, "%s", proposal); /* too */
		choose_example(sample->other, encoding->other_example);
	}
	choose_example(sample->text, encoding->example);
	free(sample);
	return 0;
}

/* Choose the encoding of a file that has no byte order mark and is not Unicode. */
static int find_legacy(FILE *file, char *head, const struct catalog_reader_options *options,
		       struct catalog_reader_encoding *encoding)
{
	const char *declared = find_declared(head), *saved = options->saved_encoding, *sent;
	char type[HEAD_BYTES];

	if (declared != NULL)
		return examine(file, declared, declared, encoding);
	if (saved != NULL && is_unicode(type_of(saved)))
		saved = NULL;
	(void)snprintf(type, sizeof type, "%s", /* the rest is ignored */
		       options->content_type != NULL ? options->content_type : "");
	sent = find_named(type, "charset=");
	encoding->is_guessed = saved != NULL || sent == NULL;
	return examine(file, saved, sent, encoding);
}

int catalog_reader_encoding_find(FILE *file, const char *given,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_encoding *ret_encoding)
{
	static const struct catalog_reader_options defaults;
	char head[HEAD_BYTES + 1] = "";
	UErrorCode error = U_ZERO_ERROR;
	int32_t mark_bytes = 0;
	const char *name;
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
	if (name == NULL && !is_utf8(file))
		r = find_legacy(file, head, options != NULL ? options : &defaults, ret_encoding);
	else if (name != NULL && !is_unicode(type_of(name)))
		r = examine(file, name, NULL, ret_encoding);
	else if (name != NULL && type_of(name) != UCNV_UTF8)
		(void)snprintf(ret_encoding->name, sizeof ret_encoding->name, "%s",
			       name); /* fits */
	return r == 0 && ferror(file) != 0 ? -EIO : r;
}
