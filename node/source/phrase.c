#include "node/source/phrase.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/scan.h"
#include "catalog/model/mention.h"

#define EXACT_BYTES 4 /* zeros at the start of a salt mark a fingerprint as exact */
#define MARK_BYTES  4 /* these follow, and name its form */

/* The sums of this many places are compared at once. */
typedef uint8_t sum_block [[gnu::vector_size(16)]];

enum form {
	WORDS,  /* see catalog_casefold_words() */
	SIGNS,  /* as in the fingerprints of 0.10.0, where only white space separates */
	JOINED, /* see catalog_mention_join() */
};

static const char marks[][MARK_BYTES + 1] = {[WORDS] = "word", [JOINED] = "join"};

struct fingerprint {
	uint8_t len[2], sum;
	uint8_t salt[crypto_shorthash_siphash24_KEYBYTES], hash[crypto_shorthash_siphash24_BYTES];
};

static_assert(2 * sizeof(struct fingerprint) + 1 == NODE_PHRASE_TEXT_BYTES, "two digits per byte");

/* Texts in lower case, with single spaces.  Each ends with a NUL, so no match spans two. */
struct texts {
	struct catalog_buffer bytes;
	struct catalog_buffer breaks; /* if joined, whether a separator preceded each byte */
	struct catalog_buffer sums;   /* the low byte of the sum of the first 0, 1, 2... bytes */
	int error;
	enum form form;
	bool is_plain;    /* without accents */
	bool skips_ascii; /* the pass with accents has read the same bytes */
};

static const struct texts passes[] = {{.form = WORDS},
				      {.form = WORDS, .is_plain = true},
				      {.form = JOINED, .is_plain = true},
				      {.form = SIGNS},
				      {.form = SIGNS, .is_plain = true}};

static void close_texts(struct texts *texts)
{
	catalog_buffer_close(&texts->bytes);
	catalog_buffer_close(&texts->breaks);
	catalog_buffer_close(&texts->sums);
}

/* Remove the separators from a text, and note where they were.  Returns the new length. */
static size_t join(struct texts *texts, char *lower)
{
	size_t len = 0;
	uint8_t *breaks;

	texts->error = catalog_buffer_reserve(&texts->breaks, strlen(lower) + 1);
	if (texts->error != 0)
		return 0;
	breaks = texts->breaks.bytes + texts->breaks.len;
	breaks[0] = true;
	for (const char *at = lower; *at != '\0';) {
		size_t separator = (signed char)*at >= 'a' ? 0 : catalog_casefold_separator(at);

		if (separator == 0)
			lower[len++] = *at++;
		breaks[len] = separator > 0;
		at += separator;
	}
	lower[len] = '\0';
	texts->breaks.len += len + 1;
	return len;
}

/* Reduce each run of white space to a space.  Returns the new length. */
static size_t squeeze(char *lower)
{
	size_t len = 0;

	for (const char *at = lower; *at != '\0';) {
		size_t spaces = (signed char)*at > ' ' ? 0
				: *at == ' ' && (signed char)at[1] > ' '
					? 1
					: catalog_casefold_spaces(at);

		lower[len++] = (char)(spaces > 0 ? ' ' : *at);
		at += spaces > 0 ? spaces : 1;
	}
	lower[len] = '\0';
	return len;
}

/* Take the len bytes that were written after the texts, and append their sums.  The zeros after
 * those let find() read a whole block at the last place. */
static void add_sums(struct texts *texts, size_t len)
{
	const uint8_t *bytes = texts->bytes.bytes + texts->bytes.len;
	uint8_t *sums = texts->sums.bytes + texts->bytes.len;
	uint8_t sum = sums[0] = texts->bytes.len > 0 ? sums[0] : 0;

	for (size_t i = 0; i < len; i++)
		sums[i + 1] = sum = (uint8_t)(sum + bytes[i]);
	memset(sums + len + 1, 0, sizeof(sum_block));
	texts->bytes.len += len;
	texts->sums.len = texts->bytes.len + 1;
}

static void add_text(void *arg, const char *property, const char *text)
{
	struct texts *texts = arg;
	size_t len = strlen(text), room = 2 * len + 1; /* a lower-case letter can be longer */
	char *lower;

	(void)property;
	if (texts->skips_ascii && catalog_scan_ascii(text, len) == len)
		return;
	if (texts->error != 0 || catalog_buffer_reserve(&texts->bytes, room) != 0 ||
	    catalog_buffer_reserve(&texts->sums, room + 1 + sizeof(sum_block)) != 0) {
		texts->error = -ENOMEM;
		return;
	}
	lower = (char *)texts->bytes.bytes + texts->bytes.len;
	(void)catalog_casefold_write_as(text, texts->is_plain, lower, room); /* it fits */
	len = texts->form == JOINED ? join(texts, lower) : squeeze(lower);
	if (texts->form == WORDS)
		len = catalog_casefold_words(lower);
	if (texts->error == 0)
		add_sums(texts, len + 1);
}

static bool has_mark(const struct fingerprint *one, enum form form)
{
	return memcmp(one->salt + EXACT_BYTES, marks[form], MARK_BYTES) == 0;
}

/* Whether a fingerprint is compared with texts of this kind. */
static bool suits(const struct texts *texts, const struct fingerprint *one)
{
	if (texts->is_plain && sodium_is_zero(one->salt, EXACT_BYTES))
		return false;
	return has_mark(one, JOINED)  ? texts->form == JOINED
	       : has_mark(one, WORDS) ? texts->form == WORDS
				      : texts->form != JOINED;
}

static bool is_break(const struct texts *texts, size_t at)
{
	const char *text = (const char *)texts->bytes.bytes;

	return texts->breaks.bytes[at] || catalog_mention_is_boundary(text, text + at);
}

/* Whether the bytes at an offset, which have the hash of a fingerprint, mention its text. */
static bool counts(const struct texts *texts, size_t at, size_t len)
{
	const char *text = (const char *)texts->bytes.bytes;

	if (texts->form != JOINED)
		return catalog_mention_counts(text, text + at, len, len);
	return catalog_mention_is_long_number(text + at, len) ||
	       (is_break(texts, at) && is_break(texts, at + len));
}

/* The first match, which has the length of the fingerprint, or NULL. */
static const char *find(const struct texts *texts, const struct fingerprint *wanted)
{
	const uint8_t *bytes = texts->bytes.bytes;
	size_t len = (size_t)catalog_number_get(wanted->len, sizeof wanted->len);
	uint8_t hash[sizeof wanted->hash];

	if (texts->error != 0 || len == 0 || !suits(texts, wanted))
		return NULL;
	for (size_t first = 0; first + len <= texts->bytes.len; first += sizeof(sum_block)) {
		sum_block before, after, is_equal;
		uint64_t halves[2];

		memcpy(&before, texts->sums.bytes + first, sizeof before);
		memcpy(&after, texts->sums.bytes + first + len, sizeof after);
		is_equal = (sum_block)(after - before == wanted->sum);
		memcpy(halves, &is_equal, sizeof halves);
		if ((halves[0] | halves[1]) == 0)
			continue;
		for (size_t at = first;
		     at < first + sizeof is_equal && at + len <= texts->bytes.len; at++) {
			if (is_equal[at - first] == 0)
				continue;
			crypto_shorthash_siphash24(hash, bytes + at, len, wanted->salt);
			if (memcmp(hash, wanted->hash, sizeof hash) == 0 && counts(texts, at, len))
				return (const char *)bytes + at;
		}
	}
	return NULL;
}

static uint8_t salt_key[crypto_generichash_KEYBYTES];

static void make_salt_key(void)
{
	randombytes_buf(salt_key, sizeof salt_key);
}

/* Append the digits of a fingerprint. */
static void add_fingerprint(const char *text, enum form form, bool is_exact, char *digits)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct fingerprint made = {0};
	size_t len = strlen(text);

	(void)catalog_number_put(made.len, len, sizeof made.len);
	for (size_t i = 0; i < len; i++)
		made.sum = (uint8_t)(made.sum + text[i]);
	(void)pthread_once(&once, make_salt_key); /* neither can fail with these arguments */
	(void)crypto_generichash(made.salt, sizeof made.salt, (const uint8_t *)text, len, salt_key,
				 sizeof salt_key);
	if (is_exact)
		memset(made.salt, 0, EXACT_BYTES);
	memcpy(made.salt + EXACT_BYTES, marks[form], MARK_BYTES);
	crypto_shorthash_siphash24(made.hash, (const uint8_t *)text, len, made.salt);
	sodium_bin2hex(digits + strlen(digits), NODE_PHRASE_TEXT_BYTES, (const uint8_t *)&made,
		       sizeof made);
}

int node_phrase_fingerprints(const char *lower,
			     char ret_digits[NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES])
{
	struct texts typed = {.form = WORDS};
	char plain[CATALOG_MENTION_JOINED_BYTES];
	size_t len;

	ret_digits[0] = '\0';
	add_text(&typed, NULL, lower);
	if (typed.error == 0 && (typed.bytes.len == 1 || typed.bytes.len - 1 > UINT16_MAX))
		typed.error = -EINVAL;
	if (typed.error == 0) {
		const char *words = (const char *)typed.bytes.bytes;

		/* As in catalog_mention_next(), "Lê" is not "le". */
		len = catalog_casefold_write_as(words, true, plain, sizeof plain);
		if (len > 2 && strcmp(plain, words) != 0)
			add_fingerprint(plain, WORDS,
					len < strlen(words) && len < CATALOG_MENTION_SHORT_BYTES,
					ret_digits);
		add_fingerprint(words, WORDS, false, ret_digits);
		if (catalog_mention_join(lower, plain) > 0)
			add_fingerprint(plain, JOINED, false, ret_digits);
	}
	close_texts(&typed);
	return typed.error;
}

static bool decode(const char *digits, struct fingerprint *ret_fingerprint)
{
	return strlen(digits) == NODE_PHRASE_TEXT_BYTES - 1 &&
	       sodium_hex2bin((uint8_t *)ret_fingerprint, sizeof *ret_fingerprint, digits,
			      strlen(digits), NULL, NULL, NULL) == 0;
}

static int add_stored(void *fingerprints, const char *digits, struct catalog_span unused)
{
	struct fingerprint stored;

	(void)unused;
	return decode(digits, &stored) ? catalog_buffer_append(fingerprints, &stored, sizeof stored)
				       : -EIO;
}

int node_phrase_parse(const char *digits, struct catalog_buffer *fingerprints)
{
	const size_t len = NODE_PHRASE_TEXT_BYTES - 1;
	int r = strlen(digits) % len == 0 ? 0 : -EINVAL;

	for (struct fingerprint one; r == 0 && digits[0] != '\0'; digits += len)
		r = sodium_hex2bin((uint8_t *)&one, sizeof one, digits, len, NULL, NULL, NULL) == 0
			    ? catalog_buffer_append(fingerprints, &one, sizeof one)
			    : -EINVAL;
	return r;
}

int node_phrase_load(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *fingerprints)
{
	return node_source_store_each(txn, log, NODE_SOURCE_ERASED_PHRASE, "", add_stored,
				      fingerprints);
}

int node_phrase_store(struct catalog_txn *txn, uint32_t log, const char *fingerprint)
{
	struct catalog_buffer all = {0};
	struct fingerprint given;
	int r = decode(fingerprint, &given)
			? node_source_store_write(txn, log, NODE_SOURCE_ERASED_PHRASE, fingerprint,
						  (struct catalog_span){(const uint8_t *)"", 1})
			: -EINVAL;

	if (r == 0 && (r = node_phrase_load(txn, log, &all)) == 0 &&
	    all.len / sizeof given > NODE_PHRASE_STORED_MAX)
		r = -E2BIG;
	catalog_buffer_close(&all);
	return r;
}

static bool is_needed(const struct texts *pass, struct catalog_span fingerprints)
{
	const struct fingerprint *all = (const void *)fingerprints.bytes;

	for (size_t i = 0; i < fingerprints.len / sizeof *all; i++)
		if (suits(pass, &all[i]))
			return true;
	return false;
}

bool node_phrase_is_in(int *error, const struct node_phrase_set *set, const char *key,
		       const char *name, const struct catalog_value *value)
{
	const struct fingerprint *all = (const void *)set->fingerprints.bytes;
	bool is_found = false;

	for (size_t pass = 0; pass < COUNT(passes) && !is_found && *error == 0; pass++) {
		struct texts given = passes[pass], published = given;

		if (!is_needed(&given, set->fingerprints))
			continue;
		given.skips_ascii = given.is_plain && given.form != JOINED;
		if (name != NULL)
			catalog_mention_text(name, add_text, &given);
		catalog_mention_texts(key, value, add_text, &given);
		for (size_t i = 0; !is_found && i < set->fingerprints.len / sizeof *all; i++) {
			if (find(&given, &all[i]) == NULL)
				continue;
			if (published.bytes.len == 0)
				catalog_mention_texts(NULL, set->listing, add_text, &published);
			is_found = find(&published, &all[i]) == NULL;
		}
		*error = given.error != 0 ? given.error : published.error;
		close_texts(&given);
		close_texts(&published);
	}
	return is_found;
}

int node_phrase_recover(struct catalog_span fingerprints, const struct catalog_value *value,
			struct catalog_value *phrases)
{
	const struct fingerprint *all = (const void *)fingerprints.bytes;
	struct texts given[] = {passes[0], passes[1], passes[2]};
	int r = 0;

	for (size_t pass = 0; pass < COUNT(given); pass++)
		catalog_mention_texts("extra", value, add_text, &given[pass]);
	for (size_t i = 0; i < COUNT(given) * (fingerprints.len / sizeof *all); i++) {
		const struct fingerprint *one = &all[i / COUNT(given)];
		const char *at = find(&given[i % COUNT(given)], one);

		if (at != NULL)
			catalog_map_push(
				&r, phrases,
				catalog_value_new_string_n(
					at, (size_t)catalog_number_get(one->len, sizeof one->len)));
	}
	for (size_t pass = 0; pass < COUNT(given); pass++) {
		r = r != 0 ? r : given[pass].error;
		close_texts(&given[pass]);
	}
	return r;
}
