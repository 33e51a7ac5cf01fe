/* catalog/ledger/proof/note.c - strict about bytes, for what two programs read differently can be forged. */
#include "catalog/ledger/proof/note.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/hash.h"
#include "catalog/base/utf8.h"

#define DASH   "\xe2\x80\x94 " /* U+2014 and a space */
#define BASE64 sodium_base64_VARIANT_ORIGINAL

int catalog_note_line(struct catalog_span *rest, struct catalog_span *ret_line)
{
	const uint8_t *end = rest->len > 0 ? memchr(rest->bytes, '\n', rest->len) : NULL;

	if (end == NULL)
		return -EBADMSG;
	*ret_line = (struct catalog_span){rest->bytes, (size_t)(end - rest->bytes)};
	rest->len -= ret_line->len + 1;
	rest->bytes = end + 1;
	return 0;
}

int catalog_note_decimal(struct catalog_span line, uint64_t *ret_number)
{
	uint64_t number = 0;

	if (line.len == 0 || line.len > 20 || (line.len > 1 && line.bytes[0] == '0'))
		return -EBADMSG;
	for (size_t i = 0; i < line.len; i++) {
		unsigned digit = line.bytes[i] - (unsigned)'0';

		if (digit > 9 || number > (UINT64_MAX - digit) / 10)
			return -EBADMSG;
		number = number * 10 + digit;
	}
	*ret_number = number;
	return 0;
}

/* libsodium 1.0.18 reads some bytes beyond ASCII as digits, so those are refused here. */
int catalog_note_base64(struct catalog_span line, uint8_t *ret_bytes, size_t room, size_t *ret_len)
{
	size_t used = 0;

	for (size_t i = 0; i < line.len; i++)
		if (line.bytes[i] >= 0x80)
			return -EBADMSG;
	if (line.len == 0 || sodium_base642bin(ret_bytes, room, (const char *)line.bytes, line.len,
					       NULL, &used, NULL, BASE64) != 0)
		return -EBADMSG;
	*ret_len = used;
	return 0;
}

int catalog_note_append_base64(struct catalog_buffer *buffer, struct catalog_span bytes)
{
	size_t room = sodium_base64_encoded_len(bytes.len, BASE64); /* with the NUL */
	int r = catalog_buffer_reserve(buffer, room);

	if (r != 0)
		return r;
	sodium_bin2base64((char *)buffer->bytes + buffer->len, room, bytes.bytes, bytes.len,
			  BASE64);
	buffer->len += room - 1;
	return 0;
}

int catalog_note_split(struct catalog_span note, struct catalog_span *ret_text,
		       struct catalog_span *ret_signatures)
{
	size_t at = 0;

	if (note.len < 2 || note.bytes[note.len - 1] != '\n')
		return -EBADMSG;
	for (size_t i = 0; i + 1 < note.len; i++)
		if (note.bytes[i] == '\n' && note.bytes[i + 1] == '\n')
			at = i + 1;
	if (at == 0 || at + 1 == note.len)
		return -EBADMSG;
	*ret_text = (struct catalog_span){note.bytes, at};
	*ret_signatures = (struct catalog_span){note.bytes + at + 1, note.len - at - 1};
	return 0;
}

static bool is_key_name(struct catalog_span name)
{
	for (size_t i = 0; i < name.len;) {
		uint32_t c = 0;
		int n = catalog_utf8_next((const char *)name.bytes + i, name.len - i, &c);

		if (n < 0 || c < 0x20 || c == '+' || catalog_utf8_is_space(c))
			return false;
		i += (size_t)n;
	}
	return name.len > 0;
}

static bool is_blob(struct catalog_span base64)
{
	uint8_t blob[CATALOG_NOTE_BLOB_MAX];
	size_t len = 0;

	return catalog_note_base64(base64, blob, sizeof blob, &len) == 0 &&
	       len > CATALOG_NOTE_KEY_ID_BYTES;
}

/* Cut the next line into a dash, a name and the rest.  Returns 0, -EBADMSG. */
static int cut(struct catalog_span *lines, struct catalog_note_signature *ret_signature)
{
	size_t dash = strlen(DASH);
	struct catalog_span rest = *lines, line = {0};
	const uint8_t *space;

	if (catalog_note_line(&rest, &line) != 0 || line.len <= dash ||
	    memcmp(line.bytes, DASH, dash) != 0)
		return -EBADMSG;
	line.bytes += dash;
	line.len -= dash;
	space = memchr(line.bytes, ' ', line.len);
	if (space == NULL || space == line.bytes || space + 1 == line.bytes + line.len)
		return -EBADMSG;
	ret_signature->name = (struct catalog_span){line.bytes, (size_t)(space - line.bytes)};
	ret_signature->base64 =
		(struct catalog_span){space + 1, line.len - ret_signature->name.len - 1};
	*lines = rest;
	return 0;
}

static bool is_signature(const struct catalog_note_signature *signature)
{
	return is_key_name(signature->name) && is_blob(signature->base64);
}

int catalog_note_next(struct catalog_span *signatures, struct catalog_note_signature *ret_signature)
{
	struct catalog_span rest = *signatures;
	struct catalog_note_signature signature;

	if (cut(&rest, &signature) != 0 || !is_signature(&signature))
		return -EBADMSG;
	*ret_signature = signature;
	*signatures = rest;
	return 0;
}

int catalog_note_clean(struct catalog_span note, struct catalog_buffer *ret_note)
{
	struct catalog_span text = {0}, lines = {0};
	size_t before = ret_note->len;
	int r = catalog_note_split(note, &text, &lines);

	if (r == 0)
		r = catalog_buffer_append(ret_note, text.bytes, text.len + 1); /* the empty line */
	for (unsigned count = 0; r == 0 && lines.len > 0; count++) {
		struct catalog_span line = lines;
		struct catalog_note_signature signature;

		r = count == CATALOG_NOTE_SIGNATURES_MAX ? -EBADMSG : cut(&lines, &signature);
		if (r == 0 && is_signature(&signature))
			r = catalog_buffer_append(ret_note, line.bytes, line.len - lines.len);
	}
	if (r == 0 && ret_note->len - before == text.len + 1)
		r = -EBADMSG;
	if (r != 0)
		ret_note->len = before;
	return r;
}

int catalog_note_append(struct catalog_buffer *note, const char *name, const uint8_t *blob,
			size_t len)
{
	size_t before = note->len;
	int r = catalog_buffer_print(note, DASH "%s ", name);

	if (r == 0)
		r = catalog_note_append_base64(note, (struct catalog_span){blob, len});
	if (r == 0)
		r = catalog_buffer_append(note, "\n", 1);
	if (r != 0)
		note->len = before;
	return r;
}

void catalog_note_key_id(const char *name, enum catalog_note_kind kind, const uint8_t key[32],
			 uint8_t ret_id[CATALOG_NOTE_KEY_ID_BYTES])
{
	const uint8_t separator[] = {'\n', (uint8_t)kind};
	crypto_hash_sha256_state state;
	struct catalog_hash hash;

	(void)crypto_hash_sha256_init(&state); /* these five always return 0 */
	(void)crypto_hash_sha256_update(&state, (const uint8_t *)name, strlen(name));
	(void)crypto_hash_sha256_update(&state, separator, sizeof separator);
	(void)crypto_hash_sha256_update(&state, key, 32);
	(void)crypto_hash_sha256_final(&state, hash.bytes);
	memcpy(ret_id, hash.bytes, CATALOG_NOTE_KEY_ID_BYTES);
}

int catalog_note_append_verifier(struct catalog_buffer *buffer, const char *name,
				 const uint8_t key[32])
{
	uint8_t id[CATALOG_NOTE_KEY_ID_BYTES], typed[1 + 32] = {CATALOG_NOTE_ED25519};
	int r;

	memcpy(typed + 1, key, 32);
	catalog_note_key_id(name, CATALOG_NOTE_ED25519, key, id);
	r = catalog_buffer_print(buffer, "%s+%02x%02x%02x%02x+", name, id[0], id[1], id[2], id[3]);
	if (r != 0)
		return r;
	return catalog_note_append_base64(buffer, (struct catalog_span){typed, sizeof typed});
}
