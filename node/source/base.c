#include "node/source/base.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <nettle/base64.h>
#include <sodium.h>
#include <unicode/uchar.h>

#include "catalog/base/count.h"
#include "catalog/base/hash.h"
#include "catalog/base/utf8.h"
#include "catalog/format/naming.h"
#include "catalog/ledger/publish/canonical.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"

#define KEYS_BYTES                                                                                 \
	(8 * NODE_BASE_KEY_COUNT + 2 * NODE_BASE_TRAITS + 2 + NODE_BASE_SKETCH +                   \
	 2 * NODE_BASE_WORDS)
#define FORMER_TAG   2
#define FORMER_BYTES (1 + KEYS_BYTES)
#define HEADER_BYTES (8 + KEYS_BYTES)
#define MASK_BYTES   ((HEADER_BYTES / 2 + 7) / 8)
#define FIELD_BYTES  12

static void put_number(uint8_t **at, uint64_t number, size_t len)
{
	for (size_t i = 0; i < len; i++)
		*(*at)++ = (uint8_t)(number >> (8 * i));
}

static uint64_t get_number(const uint8_t **at, size_t len)
{
	uint64_t number = 0;

	for (size_t i = 0; i < len; i++)
		number |= (uint64_t)(*at)[i] << (8 * i);
	*at += len;
	return number;
}

uint64_t node_base_hash(const struct node_base_source *source, const void *bytes, size_t len)
{
	uint8_t digest[crypto_shorthash_siphash24_BYTES];
	const uint8_t *at = digest;
	uint64_t hash;

	crypto_shorthash_siphash24(digest, len > 0 ? bytes : "", len, source->key);
	hash = get_number(&at, sizeof digest);
	return hash + ((uint16_t)hash == 0);
}

/* Add the hash of value, if there is one, to *sum. */
static int add_value(const struct node_base_source *source, const struct catalog_value *value,
		     struct catalog_buffer *scratch, uint64_t *sum)
{
	int r;

	if (value == NULL)
		return 0;
	scratch->len = 0;
	r = catalog_value_encode(value, scratch);
	*sum += node_base_hash(source, scratch->bytes, scratch->len);
	return r;
}

int node_base_source_init(const char *salt, const struct catalog_value *defaults,
			  struct node_base_source *ret_source)
{
	struct catalog_buffer scratch = {0};
	struct catalog_hash hash;
	int r;

	*ret_source = (struct node_base_source){
		.defaults = catalog_value_count(defaults) > 0 ? defaults : NULL};
	catalog_hash_of(salt, strlen(salt), &hash);
	memcpy(ret_source->key, hash.bytes, sizeof ret_source->key);
	r = add_value(ret_source, ret_source->defaults, &scratch, &ret_source->defaults_hash);
	catalog_buffer_close(&scratch);
	return r;
}

/* --- encoding -------------------------------------------------------------------------------- */

static void put_keys(uint8_t *at, const struct node_base_keys *keys)
{
	for (size_t i = 0; i < NODE_BASE_KEY_COUNT; i++)
		put_number(&at, keys->exact[i], 8);
	for (size_t i = 0; i < NODE_BASE_TRAITS; i++)
		put_number(&at, keys->traits[i], 2);
	put_number(&at, keys->digits, 2);
	for (size_t i = 0; i < NODE_BASE_WORDS; i++)
		put_number(&at, keys->words[i], 2);
	memcpy(at, keys->sketch, NODE_BASE_SKETCH);
}

static void get_keys(const uint8_t *at, struct node_base_keys *keys)
{
	for (size_t i = 0; i < NODE_BASE_KEY_COUNT; i++)
		keys->exact[i] = get_number(&at, 8);
	for (size_t i = 0; i < NODE_BASE_TRAITS; i++)
		keys->traits[i] = (uint16_t)get_number(&at, 2);
	keys->digits = (uint16_t)get_number(&at, 2);
	for (size_t i = 0; i < NODE_BASE_WORDS; i++)
		keys->words[i] = (uint16_t)get_number(&at, 2);
	memcpy(keys->sketch, at, NODE_BASE_SKETCH);
}

int node_base_begin(enum node_base_rules rules, uint64_t stamp, const struct node_base_keys *keys,
		    struct catalog_buffer *out)
{
	uint8_t header[HEADER_BYTES], bytes[1 + MASK_BYTES + HEADER_BYTES] = {(uint8_t)rules},
							     *at = header;
	size_t len = 1 + MASK_BYTES;

	put_number(&at, stamp - keys->exact[NODE_BASE_CONTENT], 8); /* usually 0 */
	put_keys(at, keys);
	for (size_t i = 0; i < HEADER_BYTES / 2; i++) {
		if (header[2 * i] == 0 && header[2 * i + 1] == 0)
			continue;
		bytes[1 + i / 8] |= (uint8_t)(1u << i % 8);
		memcpy(bytes + len, header + 2 * i, 2);
		len += 2;
	}
	return catalog_buffer_append(out, bytes, len);
}

struct node_base_keys node_base_former(const struct node_base *base, size_t i)
{
	struct node_base_keys keys;

	get_keys(base->former + i * FORMER_BYTES + 1, &keys);
	return keys;
}

static bool is_same_version(const struct node_base_keys *a, const struct node_base_keys *b)
{
	for (size_t i = NODE_BASE_LINK; i <= NODE_BASE_DESCRIPTION; i++)
		if (a->exact[i] != b->exact[i])
			return false;
	return true;
}

int node_base_remember(const struct node_base *old, const struct node_base_keys *keys,
		       struct catalog_buffer *out)
{
	size_t count = old->former_count + !is_same_version(&old->keys, keys);
	int r = 0;

	for (size_t i = 0; i < old->former_count; i++) {
		struct node_base_keys former = node_base_former(old, i);

		if (is_same_version(&former, &old->keys))
			count = old->former_count;
	}
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct node_base_keys former =
			i < old->former_count ? node_base_former(old, i) : old->keys;
		uint8_t bytes[FORMER_BYTES] = {FORMER_TAG};

		put_keys(bytes + 1, &former);
		if (i != 1 || count <= NODE_BASE_FORMER_MAX)
			r = catalog_buffer_append(out, bytes, sizeof bytes);
	}
	return r;
}

/* Decode a base without checking its fields. */
static bool read_header(struct catalog_span bytes, struct node_base *base)
{
	uint8_t header[HEADER_BYTES] = {0};
	const uint8_t *at = bytes.bytes;
	size_t len = 1 + MASK_BYTES;
	uint64_t mask;

	base->former = at;
	for (base->former_count = 0; bytes.len >= len + FORMER_BYTES && *at == FORMER_TAG;
	     base->former_count++) {
		at += FORMER_BYTES;
		len += FORMER_BYTES;
	}
	if (bytes.len < len || base->former_count > NODE_BASE_FORMER_MAX ||
	    (*at != NODE_BASE_EARLIER_RULES && *at != NODE_BASE_CURRENT_RULES))
		return false;
	base->rules = (enum node_base_rules)get_number(&at, 1);
	mask = get_number(&at, MASK_BYTES);
	for (size_t i = 0; i < HEADER_BYTES; i += 2, mask >>= 1) {
		if ((mask & 1) == 0)
			continue;
		if (len + 2 > bytes.len || get_number(&at, 2) == 0)
			return false;
		memcpy(header + i, bytes.bytes + len, 2);
		len += 2;
	}
	base->fields = at;
	base->count = (bytes.len - len) / FIELD_BYTES;
	at = header;
	get_keys(at + 8, &base->keys);
	base->stamp = get_number(&at, 8) + base->keys.exact[NODE_BASE_CONTENT];
	return mask == 0 && (bytes.len - len) % FIELD_BYTES == 0;
}

int node_base_add(struct node_base_field field, struct catalog_buffer *out)
{
	uint8_t bytes[FIELD_BYTES], *at = bytes;

	put_number(&at, field.path, 8);
	put_number(&at, field.hash, 4);
	return field.hash == 0 ? 0 : catalog_buffer_append(out, bytes, sizeof bytes);
}

struct node_base_field node_base_at(const struct node_base *base, size_t i)
{
	const uint8_t *at = base->fields + i * FIELD_BYTES;
	uint64_t path = get_number(&at, 8);

	return (struct node_base_field){path, (uint32_t)get_number(&at, 4)};
}

int node_base_decode(struct catalog_span bytes, struct node_base *ret_base)
{
	struct node_base base;
	uint64_t previous = 0;

	if (bytes.len > NODE_BASE_BYTES_MAX || !read_header(bytes, &base))
		return -EBADMSG;
	for (size_t i = 0; i < base.count; i++) {
		struct node_base_field field = node_base_at(&base, i);

		if (field.path <= previous || field.hash == 0)
			return -EBADMSG;
		previous = field.path;
	}
	*ret_base = base;
	return 0;
}

bool node_base_is_current(const struct node_base_source *source, struct catalog_span base,
			  struct catalog_span record)
{
	struct node_base decoded;

	return read_header(base, &decoded) && decoded.rules == NODE_BASE_CURRENT_RULES &&
	       decoded.stamp ==
		       node_base_hash(source, record.bytes, record.len) + source->defaults_hash;
}

struct catalog_value *node_base_to_value(struct catalog_span base)
{
	size_t len = BASE64_ENCODE_RAW_LENGTH(base.len);
	char *text = malloc(len + 1);
	struct catalog_value *value;

	if (text == NULL)
		return NULL;
	if (base.len > 0)
		base64_encode_raw(text, base.len, base.bytes);
	value = catalog_value_new_string_n(text, len);
	free(text);
	return value;
}

struct catalog_value *node_base_keys_to_value(const struct node_base_keys *keys)
{
	uint8_t bytes[KEYS_BYTES];

	put_keys(bytes, keys);
	return node_base_to_value((struct catalog_span){bytes, sizeof bytes});
}

static int read_base64(const char *text, struct catalog_buffer *out)
{
	size_t len = text != NULL ? strlen(text) : 0;
	struct base64_decode_ctx context;

	out->len = 0;
	if (len == 0 || len > 2 * NODE_BASE_BYTES_MAX)
		return -EBADMSG;
	if (catalog_buffer_reserve(out, BASE64_DECODE_LENGTH(len)) != 0)
		return -ENOMEM;
	out->len = out->room;
	base64_decode_init(&context);
	if (base64_decode_update(&context, &out->len, out->bytes, len, text) &&
	    base64_decode_final(&context))
		return 0;
	out->len = 0;
	return -EBADMSG;
}

int node_base_from_text(const char *text, struct catalog_buffer *out)
{
	struct node_base base;
	int r = read_base64(text, out);

	return r != 0 ? r : node_base_decode(catalog_buffer_span(out), &base);
}

int node_base_keys_from_value(const struct catalog_value *value, struct node_base_keys *ret_keys)
{
	struct catalog_buffer bytes = {0};
	int r = read_base64(catalog_value_text(value), &bytes);

	if (r == 0 && bytes.len != KEYS_BYTES)
		r = -EBADMSG;
	if (r == 0)
		get_keys(bytes.bytes, ret_keys);
	catalog_buffer_close(&bytes);
	return r;
}

/* --- identity -------------------------------------------------------------------------------- */

/* Trigrams and words are sampled before they are salted, so that resemblance is the same for every
 * salt. */
struct keying {
	const struct node_base_source *source;
	struct node_base_keys *keys;
	struct catalog_buffer scratch;
	uint64_t seed, extremes[NODE_BASE_SKETCH], words[NODE_BASE_WORDS];
};

/* Return a letter, mark or digit in lower case, and 0 for any other character. */
static uint32_t fold(uint32_t character)
{
	if (character >= 0x80)
		return (U_GET_GC_MASK((UChar32)character) &
			(U_GC_L_MASK | U_GC_M_MASK | U_GC_N_MASK)) != 0
			       ? (uint32_t)u_foldCase((UChar32)character, U_FOLD_CASE_DEFAULT)
			       : 0;
	if (character >= '0' && character <= '9')
		return character;
	character |= 0x20;
	return character >= 'a' && character <= 'z' ? character : 0;
}

static uint64_t mix(uint64_t number)
{
	number *= 0x9e3779b97f4a7c15u;
	return (number ^ number >> 32) * 0x9e3779b97f4a7c15u;
}

/* Keep the greatest distinct hashes. Changing one word then replaces at most one of them. */
static void add_word(struct keying *keying, uint64_t hash)
{
	for (size_t i = 0; i < NODE_BASE_WORDS && hash != keying->words[i]; i++)
		if (hash > keying->words[i]) {
			uint64_t displaced = keying->words[i];

			keying->words[i] = hash;
			hash = displaced;
		}
}

/* Set a key from text, ignoring case, spaces and punctuation, and add its trigrams to the sketch.
 */
static const char *text_of(const struct catalog_value *listing, const char *key)
{
	const struct catalog_value *texts = catalog_value_get(listing, key);
	const char *marked =
		strcmp(key, "title") == 0 ? catalog_reader_naming_marked(listing) : NULL;

	return marked != NULL || catalog_value_type(texts) != CATALOG_VALUE_MAP
		       ? marked
		       : catalog_listing_text(texts, NULL, NULL);
}

static int add_text(struct keying *keying, const char *text, enum node_base_key key)
{
	struct catalog_buffer *scratch = &keying->scratch;
	uint64_t trigram = 0, digits = 0, word = 0;
	size_t len, folded_len = 0;
	char *folded;

	scratch->len = 0;
	if (text == NULL)
		return 0;
	if (catalog_canonical_write(text, scratch) != 0 ||
	    catalog_buffer_reserve(scratch, 2 * scratch->len + 4) != 0)
		return -ENOMEM;
	text = (const char *)scratch->bytes;
	len = scratch->len;
	folded = (char *)scratch->bytes + len;
	for (size_t i = 0; i < len;) {
		uint32_t character = (uint8_t)text[i];
		int used = character < 0x80 ? 1 : catalog_utf8_next(text + i, len - i, &character);
		uint64_t hash, *extreme;

		i += used > 0 ? (size_t)used : 1;
		if (character <= ' ') {
			add_word(keying, mix(word));
			word = 0;
		}
		character = used > 0 ? fold(character) : 0;
		if (character == 0)
			continue;
		if (character < 0x80)
			folded[folded_len++] = (char)character;
		else
			folded_len += catalog_utf8_write(character, folded + folded_len);
		if (character <= '9')
			digits = digits * 31 + character;
		trigram = trigram << 22 | character;
		word = word * 131 + character;
		hash = mix(trigram);
		extreme = &keying->extremes[(hash >> 56) % NODE_BASE_SKETCH];
		*extreme = hash > *extreme ? hash : *extreme;
	}
	add_word(keying, mix(word));
	if (folded_len > 0)
		keying->keys->exact[key] = node_base_hash(keying->source, folded, folded_len);
	if (key == NODE_BASE_TITLE && digits != 0)
		keying->keys->digits = (uint16_t)(1 + (digits + keying->seed) % UINT16_MAX);
	return 0;
}

static int add_link(struct keying *keying, const char *url)
{
	int r;

	if (url == NULL)
		return 0;
	keying->scratch.len = 0;
	r = catalog_canonical_write(url, &keying->scratch);
	keying->keys->exact[NODE_BASE_LINK] +=
		node_base_hash(keying->source, keying->scratch.bytes, keying->scratch.len);
	return r;
}

static void add_identifier(struct keying *keying, const struct catalog_value *identifiers)
{
	const char *first = catalog_value_count(identifiers) > 0
				    ? catalog_value_text(catalog_value_at(identifiers, 0, NULL))
				    : NULL;
	char id[CATALOG_ID_BYTES_MAX + 1];

	if (first != NULL && catalog_id_make(first, id) == 0)
		keying->keys->exact[NODE_BASE_IDENTIFIER] =
			node_base_hash(keying->source, id, strlen(id));
}

static int add_keys(struct keying *keying, const struct catalog_value *listing)
{
	static const char *const traits[NODE_BASE_TRAITS] = {
		"keyword", "theme",    "publisher", "creator", "contact", "frequency",
		"issued",  "temporal", "spatial",   "license", "extra"};
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *page = catalog_value_text(catalog_value_get(listing, "landingPage"));
	struct node_base_keys *keys = keying->keys;
	int r = add_value(keying->source, listing, &keying->scratch,
			  &keys->exact[NODE_BASE_CONTENT]);

	add_identifier(keying, catalog_value_get(listing, "identifier"));
	if (r == 0)
		r = add_link(keying, page);
	for (size_t i = 0; r == 0 && page == NULL && i < catalog_value_count(files); i++)
		r = add_link(keying, catalog_scanned_url(catalog_value_at(files, i, NULL)));
	if (r == 0)
		r = add_text(keying, text_of(listing, "title"), NODE_BASE_TITLE);
	if (r == 0)
		r = add_text(keying, text_of(listing, "description"), NODE_BASE_DESCRIPTION);
	for (size_t i = 0; r == 0 && i < COUNT(traits); i++) {
		uint64_t hash = 0;

		r = add_value(keying->source, catalog_value_get(listing, traits[i]),
			      &keying->scratch, &hash);
		keys->traits[i] = (uint16_t)hash;
	}
	for (size_t i = 0; i < NODE_BASE_SKETCH; i++)
		if (keying->extremes[i] != 0)
			keys->sketch[i] =
				(uint8_t)(1 + (keying->extremes[i] % UINT8_MAX + keying->seed) %
						      UINT8_MAX);
	for (size_t i = 0; i < NODE_BASE_WORDS && keying->words[i] != 0; i++)
		keys->words[i] =
			(uint16_t)(1 + (keying->words[i] % UINT16_MAX + keying->seed) % UINT16_MAX);
	return r;
}

int node_base_keys_of(const struct node_base_source *source, const struct catalog_value *listing,
		      struct node_base_keys *ret_keys)
{
	struct keying keying = {
		.source = source, .keys = ret_keys, .seed = node_base_hash(source, "", 0)};
	int r;

	*ret_keys = (struct node_base_keys){0};
	r = add_keys(&keying, listing);
	catalog_buffer_close(&keying.scratch);
	return r;
}
