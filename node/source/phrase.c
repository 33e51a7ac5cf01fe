#include "node/source/phrase.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/model/mention.h"

#define EXACT_BYTES 4 /* zeros at the start of a salt mark a fingerprint as exact */

struct fingerprint {
	uint8_t len[2], sum;
	uint8_t salt[crypto_shorthash_siphash24_KEYBYTES], hash[crypto_shorthash_siphash24_BYTES];
};

static_assert(2 * sizeof(struct fingerprint) + 1 == NODE_PHRASE_TEXT_BYTES, "two digits per byte");

/* Texts in lower case, with single spaces.  Each ends with a NUL, so no match spans two. */
struct texts {
	struct catalog_buffer bytes;
	int error;
	bool is_plain;    /* without accents */
	bool keeps_signs; /* as in the fingerprints of 0.10.0, where only white space separates */
};

static void add_text(void *arg, const char *property, const char *text)
{
	struct texts *texts = arg;
	size_t room = 2 * strlen(text) + 1, len = 0; /* a lower-case letter can be longer */
	char *lower = texts->error == 0 ? malloc(room) : NULL;

	(void)property;
	if (lower == NULL) {
		texts->error = -ENOMEM;
		return;
	}
	(void)catalog_casefold_write_as(text, texts->is_plain, lower, room); /* it fits */
	for (const char *at = lower; *at != '\0';) {
		size_t spaces = catalog_casefold_spaces(at);

		lower[len++] = (char)(spaces > 0 ? ' ' : *at);
		at += spaces > 0 ? spaces : 1;
	}
	lower[len] = '\0';
	if (!texts->keeps_signs)
		len = catalog_casefold_words(lower);
	texts->error = catalog_buffer_append(&texts->bytes, lower, len + 1);
	free(lower);
}

/* The first match, which has the length of the fingerprint, or NULL. */
static const char *find(const struct texts *texts, const struct fingerprint *wanted)
{
	const uint8_t *bytes = texts->bytes.bytes;
	size_t len = (size_t)catalog_number_get(wanted->len, sizeof wanted->len);
	uint8_t sum = 0, hash[sizeof wanted->hash];

	if (texts->is_plain && sodium_is_zero(wanted->salt, EXACT_BYTES))
		return NULL;
	for (size_t end = 1; end <= texts->bytes.len; end++) {
		sum = (uint8_t)(sum + bytes[end - 1] - (end > len ? bytes[end - 1 - len] : 0));
		if (end < len || sum != wanted->sum)
			continue;
		crypto_shorthash_siphash24(hash, bytes + end - len, len, wanted->salt);
		if (memcmp(hash, wanted->hash, sizeof hash) == 0 &&
		    catalog_mention_counts((const char *)bytes, (const char *)bytes + end - len,
					   len, len))
			return (const char *)bytes + end - len;
	}
	return NULL;
}

int node_phrase_fingerprint(const char *text, bool had_accents,
			    char ret_fingerprint[NODE_PHRASE_TEXT_BYTES])
{
	struct fingerprint made = {0};
	struct texts texts = {0};
	size_t len;

	add_text(&texts, NULL, text);
	len = texts.error == 0 ? texts.bytes.len - 1 : 0;
	if (texts.error == 0 && (len == 0 || len > UINT16_MAX))
		texts.error = -EINVAL;
	if (texts.error == 0) {
		(void)catalog_number_put(made.len, len, sizeof made.len);
		for (size_t i = 0; i < len; i++)
			made.sum = (uint8_t)(made.sum + texts.bytes.bytes[i]);
		randombytes_buf(made.salt, sizeof made.salt);
		if (had_accents && len < CATALOG_MENTION_SHORT_BYTES)
			memset(made.salt, 0, EXACT_BYTES);
		crypto_shorthash_siphash24(made.hash, texts.bytes.bytes, len, made.salt);
		sodium_bin2hex(ret_fingerprint, NODE_PHRASE_TEXT_BYTES, (const uint8_t *)&made,
			       sizeof made);
	}
	catalog_buffer_close(&texts.bytes);
	return texts.error;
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

bool node_phrase_is_in(int *error, const struct node_phrase_set *set, const char *key,
		       const char *name, const struct catalog_value *value)
{
	const struct fingerprint *all = (const void *)set->fingerprints.bytes;
	bool is_found = false;

	for (int pass = 0; pass < 4 && !is_found && *error == 0 && set->fingerprints.len > 0;
	     pass++) {
		struct texts given = {.is_plain = pass % 2 == 1, .keeps_signs = pass >= 2};
		struct texts published = given;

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
		catalog_buffer_close(&given.bytes);
		catalog_buffer_close(&published.bytes);
	}
	return is_found;
}

int node_phrase_recover(struct catalog_span fingerprints, const struct catalog_value *value,
			struct catalog_value *phrases)
{
	const struct fingerprint *all = (const void *)fingerprints.bytes;
	struct texts given[2] = {{.is_plain = false}, {.is_plain = true}};
	int r = 0;

	for (size_t pass = 0; pass < 2; pass++)
		catalog_mention_texts("extra", value, add_text, &given[pass]);
	for (size_t i = 0; i < 2 * (fingerprints.len / sizeof *all); i++) {
		const struct fingerprint *one = &all[i / 2];
		const char *at = find(&given[i % 2], one);

		if (at != NULL)
			catalog_map_push(
				&r, phrases,
				catalog_value_new_string_n(
					at, (size_t)catalog_number_get(one->len, sizeof one->len)));
	}
	for (size_t pass = 0; pass < 2; pass++) {
		r = r != 0 ? r : given[pass].error;
		catalog_buffer_close(&given[pass].bytes);
	}
	return r;
}
