/* node/source/erased.c - recognises erased data without keeping it.
 *
 * An erasure removes text from the log, but not from the member's spreadsheet, whose next run would
 * publish it again.  Keeping the text for comparison would defeat the erasure.  So salted hashes
 * are taken just before the erasing entry is appended:
 *
 *   keys    of the link, title and description of each version.  They recognise the dataset under
 *           any id (gate_holds.c).
 *   texts   of each text that is lost, if the listing stays and only its older versions are
 *           erased.  They recognise that value in a later record (gate.c).
 *   marks   of the names of the properties that lost a text.
 *
 * For example, a steward removes a telephone number from a description, and erases the older
 * versions.  The file still has the number, but its cell is unchanged, so the edit stays.  Later
 * someone corrects a word in that cell.  No hash matches the new text, but the description has a
 * mark, so the conflict is reported as one that may restore erased text (merge_field.c).
 *
 * "Remove personal data" needs no such guess, because its phrase is known.  It stores neither texts
 * nor these marks.  It marks the fields that it has changed, so that they do not count as edits
 * when their source is corrected.
 *
 * The type in catalog/data/properties.txt decides whether a value is a text.  A date or a country
 * code is none, nor is a standard access level, licence or policy, so stricter terms do not wait.
 *
 * Many datasets share a place, a theme or a version.  So only the texts of SHARED are compared with
 * other datasets.  The hashes of all others are inverted, which keeps the two sets apart.
 *
 * Invariants
 * - A text that the listing has again, after a confirmation, no longer counts as erased.
 * - Hashes match only whole values.  phrase.c finds removed personal data inside other text.
 */
#include "node/source/erased.h"

#include <errno.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/origin.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/canonical.h"
#include "catalog/model/property.h"
#include "catalog/model/scanned.h"
#include "catalog/model/shown.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/terms_policy.h"
#include "node/source/derived.h"
#include "node/source/fields.h"
#include "node/source/index.h"
#include "node/source/source.h"

#define HASH_BYTES   ((size_t)8)
#define KEYS_BYTES   (3 * HASH_BYTES)
#define FIELD_BYTES  25                   /* a path and a hash in hexadecimal */
#define VERSIONS_MAX 1000                 /* the newest ones of an erasure */
#define BYTES_MAX    (KEYS_BYTES * 20000) /* of one id's keys or texts; the newest stay */
#define VOCABULARIES                                                                               \
	"http?(s)://@(www.w3.org|w3id.org|purl.org|creativecommons.org|publications.europa.eu)/*"
#define AUTHORITY "http://publications.europa.eu/resource/authority/"
/* Until release 0.7.0, only these properties were covered. */
#define SHARED                                                                                     \
	"title description keyword provenance versionNotes rights contact creator publisher "      \
	"extra original landingPage page downloadURL accessURL"

/* --- sets of hashes --------------------------------------------------------------------------- */

static int compare_hashes(const void *a, const void *b)
{
	return memcmp(a, b, HASH_BYTES);
}

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, KEYS_BYTES);
}

static bool contains(const struct catalog_buffer *set, const uint8_t *hash)
{
	return set != NULL && set->len > 0 &&
	       bsearch(hash, set->bytes, set->len / HASH_BYTES, HASH_BYTES, compare_hashes) != NULL;
}

/* Sort items of len bytes, and remove repeated ones and those in except, which may be NULL. */
static void make_set(struct catalog_buffer *set, size_t len, const struct catalog_buffer *except)
{
	size_t end = 0;

	if (set->len > 0)
		qsort(set->bytes, set->len / len, len,
		      len == HASH_BYTES ? compare_hashes : compare_keys);
	for (size_t at = 0; at + len <= set->len; at += len)
		if ((end == 0 || memcmp(set->bytes + end - len, set->bytes + at, len) != 0) &&
		    !contains(except, set->bytes + at)) {
			memmove(set->bytes + end, set->bytes + at, len);
			end += len;
		}
	set->len = end;
}

static int add_hash(struct catalog_buffer *set, uint64_t hash)
{
	uint8_t bytes[HASH_BYTES];

	(void)catalog_number_put(bytes, hash, sizeof bytes);
	return catalog_buffer_append(set, bytes, sizeof bytes);
}

/* --- texts ------------------------------------------------------------------------------------ */

/* Which hashes a text gets: the one that an erasure stores, the same but none outside SHARED, or
 * both, so that it is found after moving to another property. */
enum purpose { STORED, ONLY_SHARED, ANYWHERE };
enum { PLAIN = 1, INVERTED = 2 };

/* catalog_format_find() returns a part of the text unless it knows the name. */
static bool is_format(const char *text)
{
	struct catalog_span name = catalog_format_find(text, strlen(text));

	return strchr(text, ' ') == NULL && name.len > 0 &&
	       (uintptr_t)name.bytes - (uintptr_t)text > strlen(text);
}

/* Whether a string is a short term, such as "odrl:use", or an address in a public vocabulary. */
static bool is_policy_term(const char *text)
{
	if (strstr(text, "://") != NULL)
		return fnmatch(VOCABULARIES, text, FNM_EXTMATCH) == 0;
	while (*text > ' ' && *text < 0x7f && *text != '@')
		text++;
	return *text == '\0';
}

/* Whether a string in a value of this type may be somebody's own words. */
static bool is_text(enum catalog_property_type type, const char *text)
{
	struct catalog_licence licence;

	switch (type) {
	case CATALOG_PROPERTY_DATE:
	case CATALOG_PROPERTY_DECIMAL:
	case CATALOG_PROPERTY_DURATION:
	case CATALOG_PROPERTY_LANGUAGE:
	case CATALOG_PROPERTY_COUNTRY: return false;
	case CATALOG_PROPERTY_MAP: return true;
	case CATALOG_PROPERTY_ACCESS: return catalog_access_has_wording(text);
	case CATALOG_PROPERTY_LICENCE:
		return catalog_licence_read(text, strlen(text), &licence) == -ENOENT;
	case CATALOG_PROPERTY_POLICY: return !is_policy_term(text);
	default: return strncmp(text, AUTHORITY, strlen(AUTHORITY)) != 0;
	}
}

static int add_strings(struct node_erased *set, unsigned forms, enum catalog_property_type type,
		       const struct catalog_value *value)
{
	const struct node_base_source *hashings = (const void *)set->hashings.bytes;
	const char *given = catalog_value_text(value);
	struct catalog_buffer text = {0};
	int r = given != NULL && is_text(type, given) ? catalog_canonical_write(given, &text) : 0;

	for (size_t i = 0; r == 0 && text.len > 0 && i < set->hashings.len / sizeof *hashings;
	     i++) {
		uint64_t hash = node_base_hash(&hashings[i], text.bytes, text.len);

		if ((forms & PLAIN) != 0)
			r = add_hash(&set->hashes, hash);
		if (r == 0 && (forms & INVERTED) != 0)
			r = add_hash(&set->hashes, ~hash);
	}
	catalog_buffer_close(&text);
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);
		const struct catalog_property *part = key != NULL && type < CATALOG_PROPERTY_CLASSES
							      ? catalog_property_find(type, key)
							      : NULL;

		/* Like the keys that they repeat, headings belong to every row of a list. */
		if (key != NULL && strcmp(key, CATALOG_SHOWN_KEY) == 0)
			continue;
		if (type != CATALOG_PROPERTY_CHECKSUM || key == NULL ||
		    strcmp(key, "algorithm") != 0)
			r = add_strings(set, forms, part != NULL ? part->type : type, child);
	}
	return r;
}

/* The policies that fedcat writes for purposes and countries have no text. */
static int add_policies(struct node_erased *set, unsigned forms, const struct catalog_value *value)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const struct catalog_value *policy = catalog_value_at(value, i, NULL);
		struct catalog_value *terms = catalog_map_check(&r, catalog_value_new_map());

		if (r == 0 && !catalog_terms_policy_read(&r, policy, terms) && r == 0)
			r = add_strings(set, forms, CATALOG_PROPERTY_POLICY, policy);
		catalog_value_free(terms);
	}
	return r;
}

static int add_property(struct node_erased *set, enum purpose purpose, const char *key,
			const struct catalog_value *value)
{
	const struct catalog_property *property =
		catalog_property_find(CATALOG_PROPERTY_DATASET, key);
	bool is_shared = catalog_one_of_words(key, SHARED);
	unsigned forms = purpose == ANYWHERE ? PLAIN | INVERTED : is_shared ? PLAIN : INVERTED;
	const char *text = catalog_value_text(value);

	if (is_shared)
		return add_strings(set, forms, CATALOG_PROPERTY_MAP, value);
	if (property == NULL)
		property = catalog_property_find(CATALOG_PROPERTY_DISTRIBUTION, key);
	if (property == NULL || value == NULL || purpose == ONLY_SHARED ||
	    (text != NULL && catalog_one_of_words(key, "format mediaType") && is_format(text)))
		return 0;
	return property->type == CATALOG_PROPERTY_POLICY
		       ? add_policies(set, forms, value)
		       : add_strings(set, forms, property->type, value);
}

/* key is as in node_erased_is_in(). */
static int add_texts(struct node_erased *set, enum purpose purpose, const char *key,
		     const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	int r = 0;

	if (key != NULL && strcmp(key, "distribution") != 0)
		return add_property(set, purpose, key, value);
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *name = NULL;
		const struct catalog_value *child =
			catalog_value_at(value, i, is_map ? &name : NULL);

		r = add_texts(set, purpose, name, child);
	}
	return r;
}

static int remove_texts(struct node_erased *set, const struct catalog_value *listing)
{
	struct node_erased present = {.hashings = set->hashings};
	int r = add_texts(&present, ANYWHERE, NULL, listing);

	make_set(&present.hashes, HASH_BYTES, NULL);
	make_set(&set->hashes, HASH_BYTES, &present.hashes);
	catalog_buffer_close(&present.hashes);
	return r;
}

/* A mark records that a property, or for "" any property, has lost a text.  It equals the hash of
 * no text, because its input is not UTF-8. */
static uint64_t mark_of(const struct node_base_source *hashing, const char *property)
{
	char input[32];

	(void)snprintf(input, sizeof input, "\xff%s", property); /* a property's name fits */
	return node_base_hash(hashing, input, strlen(input));
}

static bool has_mark(const struct node_erased *erased, const char *property)
{
	const struct node_base_source *hashings = (const void *)erased->hashings.bytes;
	uint8_t bytes[HASH_BYTES];

	for (size_t i = 0; i < erased->hashings.len / sizeof *hashings; i++) {
		(void)catalog_number_put(bytes, mark_of(&hashings[i], property), sizeof bytes);
		if (contains(&erased->hashes, bytes))
			return true;
	}
	return false;
}

/* Mark the properties of a version that have a text which the kept listing lacks. */
static int add_marks(struct node_erased *set, const struct catalog_value *version,
		     const struct catalog_value *kept)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(version); i++) {
		struct node_erased lost = {.hashings = set->hashings};
		const char *key;
		const struct catalog_value *value = catalog_value_at(version, i, &key);

		if (!catalog_values_match(value, catalog_value_get(kept, key)))
			r = add_texts(&lost, STORED, key, value);
		if (r == 0 && lost.hashes.len > 0)
			r = remove_texts(&lost, kept);
		for (int k = 0; r == 0 && lost.hashes.len > 0 && k < 2; k++)
			r = add_hash(&set->hashes,
				     mark_of((const void *)set->hashings.bytes, k == 0 ? key : ""));
		catalog_buffer_close(&lost.hashes);
	}
	return r;
}

static struct node_base_keys keys_at(const uint8_t *at)
{
	struct node_base_keys keys = {0};

	for (size_t i = NODE_BASE_LINK; i <= NODE_BASE_DESCRIPTION; i++, at += HASH_BYTES)
		keys.exact[i] = catalog_number_get(at, HASH_BYTES);
	return keys;
}

/* --- reading ---------------------------------------------------------------------------------- */

static int add_salt(void *arg, const char *salt, struct catalog_span unused)
{
	struct catalog_buffer *hashings = arg;
	struct node_base_source hashing;
	int r = node_base_source_init(salt, NULL, &hashing);

	(void)unused;
	for (size_t at = 0; at < hashings->len; at += sizeof hashing)
		if (memcmp(hashings->bytes + at + offsetof(struct node_base_source, key),
			   hashing.key, sizeof hashing.key) == 0)
			return r;
	return r != 0 || salt[0] == '\0'
		       ? r
		       : catalog_buffer_append(hashings, &hashing, sizeof hashing);
}

int node_erased_hashings(struct catalog_txn *txn, uint32_t log, const struct catalog_value *all,
			 struct catalog_buffer *hashings)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++)
		r = add_salt(hashings,
			     catalog_value_get_text(catalog_value_at(all, i, NULL), "salt"),
			     (struct catalog_span){0});
	return r != 0 ? r
		      : node_source_store_each(txn, log, NODE_SOURCE_SALT, "", add_salt, hashings);
}

bool node_erased_dataset_keys(const struct node_base_source *hashing,
			      const struct catalog_value *listing, struct node_base_keys *ret_keys)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *id = catalog_origin_ckan_id(listing);
	struct catalog_scanned_digest digest;

	for (size_t i = 0; id == NULL && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (node_derived_is_attached(file) && catalog_scanned_digest(file, &digest))
			id = digest.hex;
	}
	if (id != NULL)
		*ret_keys = (struct node_base_keys){
			.exact[NODE_BASE_LINK] = node_base_hash(hashing, id, strlen(id))};
	return id != NULL;
}

int node_erased_match(struct catalog_txn *txn, uint32_t log, const char *id,
		      const struct node_base_keys *keys, bool *matches)
{
	struct catalog_span stored;
	int r = node_source_store_read(txn, log, NODE_SOURCE_ERASED_KEYS, id, &stored);

	for (size_t at = 0; at + KEYS_BYTES <= stored.len; at += KEYS_BYTES) {
		struct node_base_keys version = keys_at(stored.bytes + at);

		*matches |= node_index_matches(keys, &version);
	}
	return r;
}

int node_erased_load(struct catalog_txn *txn, uint32_t log, const char *id,
		     const struct catalog_value *listing, struct node_erased *erased)
{
	struct catalog_span stored;
	int r = node_source_store_read(txn, log, NODE_SOURCE_ERASED_TEXTS, id, &stored);

	if (stored.len == 0)
		return r;
	r = catalog_buffer_append(&erased->hashes, stored.bytes, stored.len);
	return r != 0 ? r : remove_texts(erased, listing);
}

static int add_stored(void *hashes, const char *id, struct catalog_span stored)
{
	(void)id;
	return catalog_buffer_append(hashes, stored.bytes, stored.len);
}

int node_erased_load_all(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *hashes)
{
	int r = node_source_store_each(txn, log, NODE_SOURCE_ERASED_TEXTS, "", add_stored, hashes);

	make_set(hashes, HASH_BYTES, NULL);
	return r;
}

bool node_erased_is_in(int *error, const struct node_erased *erased, const char *key,
		       const struct catalog_value *value)
{
	struct node_erased given = {0};
	bool is_found = false;

	if (erased != NULL && node_phrase_is_in(error, &erased->phrases, key, NULL, value))
		return true;
	if (*error != 0 || erased == NULL || erased->hashes.len == 0)
		return false;
	given.hashings = erased->hashings;
	*error = add_texts(&given,
			   erased->is_foreign || !has_mark(erased, "") ? ONLY_SHARED : ANYWHERE,
			   key, value);
	for (size_t at = 0; at < given.hashes.len; at += HASH_BYTES)
		is_found |= contains(&erased->hashes, given.hashes.bytes + at);
	catalog_buffer_close(&given.hashes);
	return is_found;
}

bool node_erased_has_text(int *error, const char *key, const struct catalog_value *value)
{
	static const struct node_base_source any;
	struct node_erased given = {.hashings = {(const uint8_t *)&any, sizeof any}};
	bool has;

	if (*error == 0)
		*error = add_texts(&given, STORED, key, value);
	has = given.hashes.len > 0 || (key != NULL && catalog_one_of_words(key, SHARED));
	catalog_buffer_close(&given.hashes);
	return has;
}

bool node_erased_was_in(const struct node_erased *erased, const char *property)
{
	if (erased == NULL || erased->hashes.len == 0)
		return false;
	/* The erasures of earlier releases have no marks. */
	return has_mark(erased, "") ? has_mark(erased, property)
				    : catalog_one_of_words(property, SHARED " distribution");
}

static const char *name_field(uint64_t path, uint32_t hash, char room[FIELD_BYTES])
{
	(void)snprintf(room, FIELD_BYTES, "%016" PRIx64 "%08" PRIx32, path, hash); /* it fits */
	return room;
}

bool node_erased_is_cleaned(const struct node_erased *erased, uint64_t path, uint32_t hash)
{
	char name[FIELD_BYTES];

	return erased != NULL && erased->hashes.len > 0 &&
	       has_mark(erased, name_field(path, hash, name));
}

/* --- writing ---------------------------------------------------------------------------------- */

int node_erased_merge(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
		      const char *id, struct catalog_span bytes)
{
	const struct node_index index = {txn, log, NODE_SOURCE_ERASED_INDEX};
	size_t len = part == NODE_SOURCE_ERASED_KEYS ? KEYS_BYTES : HASH_BYTES;
	struct catalog_buffer set = {0};
	struct catalog_span stored;
	int r = node_source_store_read(txn, log, part, id, &stored);

	if (r != 0 || bytes.len == 0)
		return r;
	if (bytes.len % len != 0) /* it would shift the stored hashes */
		return -EIO;
	r = catalog_buffer_append(&set, bytes.bytes, bytes.len);
	if (r == 0 && stored.len > 0)
		r = catalog_buffer_append(&set, stored.bytes, stored.len);
	if (set.len > BYTES_MAX)
		set.len = BYTES_MAX;
	make_set(&set, len, NULL);
	if (r == 0)
		r = node_source_store_write(txn, log, part, id, catalog_buffer_span(&set));
	for (size_t at = 0; r == 0 && len == KEYS_BYTES && at < set.len; at += len) {
		struct node_base_keys keys = keys_at(set.bytes + at);

		r = node_index_add(&index, id, &keys);
	}
	catalog_buffer_close(&set);
	return r;
}

/* Use the salt of the member's sources.  A member without sources gets one for its erasures. */
static int choose_salt(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *hashings)
{
	const struct catalog_span mark = {(const uint8_t *)"", 1};
	char digits[2 * NODE_SOURCE_SALT_BYTES + 1];
	uint8_t salt[NODE_SOURCE_SALT_BYTES];
	struct catalog_value *all = NULL;
	int r = node_source_store_load(txn, log, &all);

	if (r == 0)
		r = node_erased_hashings(txn, log, all, hashings);
	catalog_value_free(all);
	if (r != 0 || hashings->len > 0)
		return r;
	randombytes_buf(salt, sizeof salt);
	r = add_salt(hashings, sodium_bin2hex(digits, sizeof digits, salt, sizeof salt), mark);
	return r != 0 ? r : node_source_store_write(txn, log, NODE_SOURCE_SALT, digits, mark);
}

/* *ret_listing is NULL unless the entry puts a valid listing. */
static int listing_of(const struct catalog_entry *entry, struct catalog_value **ret_listing)
{
	int r = -ENOENT;

	*ret_listing = NULL;
	if (entry->kind == CATALOG_ENTRY_PUT)
		r = catalog_stored_decode(entry->body, CATALOG_LISTING_KNOWN_KEYS, ret_listing);
	if (r == 0)
		return node_derived_strip(*ret_listing);
	return r == -ENOMEM ? r : 0;
}

static int add_keys(struct catalog_buffer *all_keys, const struct node_base_keys *keys)
{
	int r = 0;

	for (size_t i = NODE_BASE_LINK; r == 0 && i <= NODE_BASE_DESCRIPTION; i++)
		r = add_hash(all_keys, keys->exact[i]);
	return r;
}

static int add_version(const struct catalog_entry *entry, const struct catalog_value *kept,
		       struct catalog_buffer *all_keys, struct node_erased *texts)
{
	struct catalog_value *listing;
	struct node_base_keys keys;
	int r = listing_of(entry, &listing);

	if (listing == NULL)
		return r;
	if (r == 0)
		r = node_base_keys_of((const void *)texts->hashings.bytes, listing, &keys);
	if (r == 0)
		r = add_keys(all_keys, &keys);
	if (r == 0 && node_erased_dataset_keys((const void *)texts->hashings.bytes, listing, &keys))
		r = add_keys(all_keys, &keys);
	if (r == 0 && texts->hashes.len < BYTES_MAX) {
		r = add_texts(texts, STORED, NULL, listing);
		if (r == 0 && kept != NULL)
			r = add_marks(texts, listing, kept);
		make_set(&texts->hashes, HASH_BYTES, NULL);
	}
	catalog_value_free(listing);
	return r == -E2BIG ? 0 : r;
}

static int add_versions(struct catalog_txn *txn, uint32_t log, const char *id,
			const struct catalog_value *kept, struct catalog_buffer *keys,
			struct node_erased *texts)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_find(txn, log, CATALOG_ENTRY_PUT, id, &entry.prev, NULL);

	for (size_t i = 0; r == 0 && entry.prev != CATALOG_ENTRY_PREV_NONE && i < VERSIONS_MAX;
	     i++) {
		bytes.len = 0;
		r = catalog_log_read(txn, log, entry.prev, &bytes);
		if (r == 0)
			r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0
				    ? add_version(&entry, kept, keys, texts)
				    : -EIO;
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r; /* older versions are erased or pruned */
}

/* Whether a version differs from the kept listing only in properties that had a removed text. */
static bool lost_only_phrases(int *error, const struct node_phrase_set *phrases,
			      const struct catalog_value *version, const struct catalog_value *kept)
{
	for (size_t i = 0; i < catalog_value_count(version); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(version, i, &key);

		if (!catalog_values_match(value, catalog_value_get(kept, key)) &&
		    !node_phrase_is_in(error, phrases, key, NULL, value))
			return false;
	}
	return version != NULL;
}

/* Whether an erasure comes from "Remove personal data": a stored version has a removed text that
 * kept lacks, and the newest version loses nothing else.  The caller owns *ret_newest. */
static bool removes_phrase(int *error, struct catalog_txn *txn, uint32_t log,
			   const struct catalog_entry *erasure, const struct catalog_value *kept,
			   struct catalog_value **ret_newest)
{
	struct catalog_buffer fingerprints = {0}, bytes = {0};
	struct catalog_entry entry = {.prev = erasure->prev};
	struct node_phrase_set phrases = {.listing = kept};
	bool has_phrase = false;

	*error = node_phrase_load(txn, log, &fingerprints);
	phrases.fingerprints = catalog_buffer_span(&fingerprints);
	for (size_t i = 0; *error == 0 && fingerprints.len > 0 && !has_phrase &&
			   entry.prev != CATALOG_ENTRY_PREV_NONE && i < VERSIONS_MAX;
	     i++) {
		struct catalog_value *version = NULL;

		bytes.len = 0;
		if (catalog_log_read(txn, log, entry.prev, &bytes) != 0 ||
		    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
			break;
		*error = listing_of(&entry, &version);
		has_phrase = node_phrase_is_in(error, &phrases, NULL, NULL, version);
		if (i == 0)
			*ret_newest = version;
		else
			catalog_value_free(version);
	}
	has_phrase = has_phrase && lost_only_phrases(error, &phrases, *ret_newest, kept);
	catalog_buffer_close(&fingerprints);
	catalog_buffer_close(&bytes);
	return has_phrase;
}

/* Replace texts with the marks of the fields that only the removal has changed since their source
 * gave them. */
static int mark_cleaned(struct catalog_txn *txn, uint32_t log, const char *id,
			const struct catalog_value *newest, const struct catalog_value *kept,
			struct node_erased *texts)
{
	struct node_fields fields = {.source = (const void *)texts->hashings.bytes};
	struct node_erased earlier = {.hashings = texts->hashings};
	struct catalog_buffer scratch = {0};
	struct node_source_state state;
	struct node_base base = {0};
	int r = node_source_row_state(txn, log, id, &scratch, &state);

	texts->hashes.len = 0;
	if (r == 0 && state.valid.base.len > 0 && node_base_decode(state.valid.base, &base) == 0 &&
	    (r = node_erased_load(txn, log, id, NULL, &earlier)) == 0)
		r = node_fields_align(&fields, newest, kept, &base);
	for (size_t i = 0; r == 0 && i < fields.count; i++) {
		const uint32_t *hash = fields.items[i].hash;
		uint64_t path = fields.items[i].path;
		char name[FIELD_BYTES];

		if (hash[NODE_FIELDS_RECORD] != hash[NODE_FIELDS_LISTING] &&
		    (hash[NODE_FIELDS_RECORD] == hash[NODE_FIELDS_BASE] ||
		     node_erased_is_cleaned(&earlier, path, hash[NODE_FIELDS_RECORD])))
			r = add_hash(&texts->hashes,
				     mark_of(fields.source,
					     name_field(path, hash[NODE_FIELDS_LISTING], name)));
	}
	if (r == 0 && texts->hashes.len > 0)
		r = add_hash(&texts->hashes, mark_of(fields.source, ""));
	node_fields_close(&fields);
	catalog_buffer_close(&earlier.hashes);
	catalog_buffer_close(&scratch);
	return r;
}

int node_erased_record(struct catalog_txn *txn, uint32_t log, struct catalog_span entry,
		       struct catalog_span next)
{
	struct catalog_buffer hashings = {0}, keys = {0};
	struct catalog_value *listing = NULL, *newest = NULL;
	struct catalog_entry erasure, put;
	struct node_erased texts = {0};
	bool erases = false;
	int r = catalog_entry_decode(entry, &erasure) == 0
			? catalog_entry_erases(erasure.kind, erasure.body, &erases)
			: 0;

	if (r != 0 || !erases)
		return r;
	r = choose_salt(txn, log, &hashings);
	texts.hashings = (struct catalog_span){hashings.bytes, sizeof(struct node_base_source)};
	if (r == 0 && next.len > 0 && catalog_entry_decode(next, &put) == 0 &&
	    strcmp(put.id, erasure.id) == 0)
		r = listing_of(&put, &listing);
	if (r == 0)
		r = add_versions(txn, log, erasure.id, listing, &keys, &texts);
	if (r == 0)
		r = node_erased_merge(txn, log, NODE_SOURCE_ERASED_KEYS, erasure.id,
				      catalog_buffer_span(&keys));
	if (r == 0 && listing != NULL && removes_phrase(&r, txn, log, &erasure, listing, &newest))
		r = mark_cleaned(txn, log, erasure.id, newest, listing, &texts);
	if (r == 0 && listing != NULL && (r = remove_texts(&texts, listing)) == 0)
		r = node_erased_merge(txn, log, NODE_SOURCE_ERASED_TEXTS, erasure.id,
				      catalog_buffer_span(&texts.hashes));
	catalog_value_free(listing);
	catalog_value_free(newest);
	catalog_buffer_close(&texts.hashes);
	catalog_buffer_close(&keys);
	catalog_buffer_close(&hashings);
	return r;
}
