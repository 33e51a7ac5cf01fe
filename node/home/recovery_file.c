/* node/home/recovery_file.c - uses Nettle, because libsodium has no PBKDF2, and has AES-GCM only on
 * some processors. */
#include "node/home/recovery_file.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <nettle/gcm.h>
#include <nettle/pbkdf2.h>
#include <sodium.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/base64.h"
#include "node/wipe.h"

#define FORMAT         "fedcat-recovery"
#define FORMAT_VERSION 1
#define SEED_BYTES     crypto_sign_SEEDBYTES
#define UNITS_MAX      (3 * NODE_PASSPHRASE_BYTES_MAX) /* NFC at most triples a text */

/* Everything that is secret, in guarded memory. */
struct cipher {
	struct gcm_aes256_ctx gcm;
	UChar units[UNITS_MAX], composed[UNITS_MAX];
	char passphrase[UNITS_MAX];
	uint8_t key[AES256_KEY_SIZE], seed[SEED_BYTES];
};

/* Copy text without its byte order mark.  The fields are ASCII, so UTF-16 needs no real decoder.
 * Returns the length. */
static size_t decode(struct catalog_span text, uint8_t ret_bytes[NODE_RECOVERY_FILE_BYTES_MAX])
{
	bool is_little = text.len >= 2 && memcmp(text.bytes, "\xff\xfe", 2) == 0;
	bool is_big = text.len >= 2 && memcmp(text.bytes, "\xfe\xff", 2) == 0;
	size_t len = 0;

	if (text.len == 0 || text.len > NODE_RECOVERY_FILE_BYTES_MAX)
		return 0;
	if (!is_little && !is_big) {
		size_t start = text.len >= 3 && memcmp(text.bytes, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;

		memcpy(ret_bytes, text.bytes + start, text.len - start);
		return text.len - start;
	}
	for (size_t i = 2; i + 1 < text.len; i += 2) {
		uint8_t low = text.bytes[i + is_big], high = text.bytes[i + is_little];

		ret_bytes[len++] = high == 0 && low < 0x80 ? low : '?';
	}
	return len;
}

bool node_recovery_file_is(struct catalog_span text)
{
	uint8_t bytes[NODE_RECOVERY_FILE_BYTES_MAX];
	size_t len = decode(text, bytes), i = 0;
	bool is_json;

	while (i < len && isspace(bytes[i]))
		i++;
	is_json = i < len && bytes[i] == '{';
	sodium_memzero(bytes, len); /* it may be a key file */
	return is_json;
}

/* The text of a field, or "" if it contains a NUL. */
static const char *get_text(const struct catalog_value *map, const char *name)
{
	const char *text = catalog_value_get_text(map, name);

	return text[0] != '\0' &&
			       strlen(text) == catalog_value_text_len(catalog_value_get(map, name))
		       ? text
		       : "";
}

static bool get_base64(const struct catalog_value *map, const char *name, uint8_t *ret_bytes,
		       size_t len)
{
	const char *text = get_text(map, name);
	size_t found;

	return sodium_base642bin(ret_bytes, len, text, strlen(text), NULL, &found, NULL,
				 sodium_base64_VARIANT_ORIGINAL) == 0 &&
	       found == len;
}

/* Returns NULL, or the name of the first invalid field. */
static const char *read_fields(const struct catalog_value *map, struct node_recovery_file *file)
{
	int64_t iterations = catalog_value_get_int(map, "iterations", 0);
	const char *member = get_text(map, "member");
	size_t len = strlen(member);
	struct catalog_hash key;

	if (catalog_hash_from_hex(get_text(map, "federation"), &file->federation) != 0)
		return "federation";
	if (len == 0 || len >= sizeof file->member ||
	    strspn(member, "abcdefghijklmnopqrstuvwxyz0123456789-") != len)
		return "member";
	memcpy(file->member, member, len + 1);
	if (catalog_hash_from_hex(get_text(map, "publicKey"), &key) != 0)
		return "publicKey";
	memcpy(file->key.bytes, key.bytes, sizeof key.bytes);
	if (iterations < NODE_RECOVERY_FILE_ITERATIONS_MIN ||
	    iterations > NODE_RECOVERY_FILE_ITERATIONS_MAX)
		return "iterations";
	file->iterations = (uint32_t)iterations;
	if (!get_base64(map, "salt", file->salt, sizeof file->salt))
		return "salt";
	if (!get_base64(map, "iv", file->iv, sizeof file->iv))
		return "iv";
	if (!get_base64(map, "ciphertext", file->ciphertext, sizeof file->ciphertext))
		return "ciphertext";
	return NULL;
}

int node_recovery_file_parse(const char *path, struct catalog_span text,
			     struct node_recovery_file *ret_file, struct node_error *ret_error)
{
	uint8_t bytes[NODE_RECOVERY_FILE_BYTES_MAX];
	struct catalog_value *map = NULL;
	int r = catalog_json_read((struct catalog_span){bytes, decode(text, bytes)}, &map, NULL);
	const char *invalid;
	int64_t version;

	if (r == -ENOMEM)
		return node_error_set(ret_error, r, "out of memory");
	memset(ret_file, 0, sizeof *ret_file);
	version = catalog_value_get_int(map, "version", 0);
	invalid = version == FORMAT_VERSION ? read_fields(map, ret_file) : "version";
	if (r != 0 || strcmp(get_text(map, "format"), FORMAT) != 0)
		r = node_error_set(
			ret_error, -EBADMSG,
			"%s: not a recovery file, or an incomplete one; use another copy", path);
	else if (version > FORMAT_VERSION)
		r = node_error_set(ret_error, -EPROTONOSUPPORT,
				   "%s: the recovery file has a newer format; upgrade fedcat",
				   path);
	else if (invalid != NULL)
		r = node_error_set(ret_error, -EBADMSG,
				   "%s: the recovery file is damaged (invalid \"%s\"); use another "
				   "copy",
				   path, invalid);
	catalog_value_free(map);
	return r;
}

static void add_base64(struct catalog_value **map, const char *name, const uint8_t *bytes,
		       size_t len)
{
	catalog_map_value(map, name, node_base64_value((struct catalog_span){bytes, len}));
}

int node_recovery_file_format(const struct node_recovery_file *file, struct catalog_buffer *buffer)
{
	struct catalog_value *map = catalog_map_new();
	char key[2 * sizeof file->key.bytes + 1];
	int r;

	sodium_bin2hex(key, sizeof key, file->key.bytes, sizeof file->key.bytes);
	catalog_map_text(&map, "format", FORMAT);
	catalog_map_count(&map, "version", FORMAT_VERSION);
	catalog_map_hash(&map, "federation", &file->federation);
	catalog_map_text(&map, "member", file->member);
	catalog_map_text(&map, "publicKey", key);
	catalog_map_count(&map, "iterations", file->iterations);
	add_base64(&map, "salt", file->salt, sizeof file->salt);
	add_base64(&map, "iv", file->iv, sizeof file->iv);
	add_base64(&map, "ciphertext", file->ciphertext, sizeof file->ciphertext);
	r = map != NULL ? catalog_buffer_reserve(buffer, NODE_WIPE_RESERVED_BYTES) : -ENOMEM;
	if (r == 0)
		r = catalog_json_write(map, CATALOG_JSON_INDENTED, buffer);
	node_wipe_free(map);
	return r == 0 ? catalog_buffer_append(buffer, "\n", 1) : r;
}

/* Derive the key and process the associated data.  The caller ends *ret_cipher with sodium_free(),
 * also after a failure. */
static int begin(const struct node_recovery_file *file, const struct node_passphrase *passphrase,
		 struct cipher **ret_cipher, struct node_error *error)
{
	char federation[CATALOG_HASH_HEX_BYTES];
	char data[sizeof FORMAT "-v1" + sizeof federation + sizeof file->member];
	struct cipher *cipher = sodium_init() >= 0 ? sodium_malloc(sizeof *cipher) : NULL;
	UErrorCode status = U_ZERO_ERROR;
	const UNormalizer2 *form = unorm2_getNFCInstance(&status);
	int32_t count = 0, len = 0;

	*ret_cipher = cipher;
	if (cipher == NULL || U_FAILURE(status)) {
		(void)node_error_set(error, -ENOMEM, "out of memory"); /* returned below */
		return -ENOMEM;
	}
	u_strFromUTF8(cipher->units, UNITS_MAX, &count, passphrase->bytes, (int32_t)passphrase->len,
		      &status);
	count = unorm2_normalize(form, cipher->units, count, cipher->composed, UNITS_MAX, &status);
	u_strToUTF8(cipher->passphrase, UNITS_MAX, &len, cipher->composed, count, &status);
	if (U_FAILURE(status))
		return node_error_set(error, -EINVAL,
				      "the passphrase is not valid UTF-8; change the encoding of "
				      "the terminal or of the passphrase file");
	pbkdf2_hmac_sha256((size_t)len, (const uint8_t *)cipher->passphrase, file->iterations,
			   sizeof file->salt, file->salt, sizeof cipher->key, cipher->key);
	catalog_hash_to_hex(&file->federation, federation);
	len = snprintf(data, sizeof data, FORMAT "-v1%c%s%c%s", 0, federation, 0, file->member);
	gcm_aes256_set_key(&cipher->gcm, cipher->key);
	gcm_aes256_set_iv(&cipher->gcm, sizeof file->iv, file->iv);
	gcm_aes256_update(&cipher->gcm, (size_t)len, (const uint8_t *)data);
	return 0;
}

int node_recovery_file_seal(struct node_recovery_file *file, const struct catalog_secret *secret,
			    const struct node_passphrase *passphrase, struct node_error *ret_error)
{
	struct cipher *cipher;
	int r;

	randombytes_buf(file->salt, sizeof file->salt);
	randombytes_buf(file->iv, sizeof file->iv);
	r = begin(file, passphrase, &cipher, ret_error);
	if (r == 0) {
		(void)crypto_sign_ed25519_sk_to_pk(file->key.bytes, secret->bytes); /* a copy */
		(void)crypto_sign_ed25519_sk_to_seed(cipher->seed, secret->bytes);  /* a copy */
		gcm_aes256_encrypt(&cipher->gcm, SEED_BYTES, file->ciphertext, cipher->seed);
		gcm_aes256_digest(&cipher->gcm, GCM_DIGEST_SIZE, file->ciphertext + SEED_BYTES);
	}
	sodium_free(cipher);
	return r;
}

int node_recovery_file_open(const char *path, const struct node_recovery_file *file,
			    const struct node_passphrase *passphrase,
			    struct catalog_secret *ret_secret, struct node_error *ret_error)
{
	uint8_t tag[GCM_DIGEST_SIZE];
	struct catalog_key key;
	struct cipher *cipher;
	int r = begin(file, passphrase, &cipher, ret_error);

	if (r != 0)
		goto out;
	gcm_aes256_decrypt(&cipher->gcm, SEED_BYTES, cipher->seed, file->ciphertext);
	gcm_aes256_digest(&cipher->gcm, sizeof tag, tag);
	if (sodium_memcmp(tag, file->ciphertext + SEED_BYTES, sizeof tag) != 0)
		r = node_error_set(ret_error, -EKEYREJECTED,
				   "%s: wrong passphrase, or the recovery file is damaged", path);
	else if (crypto_sign_seed_keypair(key.bytes, ret_secret->bytes, cipher->seed) != 0 ||
		 memcmp(&key, &file->key, sizeof key) != 0)
		r = node_error_set(ret_error, -EBADMSG,
				   "%s: the recovery file is damaged (\"publicKey\" does not match "
				   "the secret key); use another copy",
				   path);
out:
	sodium_free(cipher);
	return r;
}
