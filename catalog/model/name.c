#include "catalog/model/name.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <nettle/sha1.h>
#include <unicode/uchar.h>

#include "catalog/base/digest.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/model/address.h"

#define SCHEME    "urn:fedcat:"
#define SLUG_KEPT 91 /* characters of a slug that a hash follows */
#define TAG_CHARS 100

/* Of URLs, as RFC 9562 has it. */
static const uint8_t namespace[16] = {0x6b, 0xa7, 0xb8, 0x11, 0x9d, 0xad, 0x11, 0xd1,
				      0x80, 0xb4, 0x00, 0xc0, 0x4f, 0xd4, 0x30, 0xc8};

/* --- UUIDs -------------------------------------------------------------------------------- */

/* Of up to three texts, one after the other. */
static void hash_texts(const char *const texts[3], struct catalog_name_uuid *ret_uuid)
{
	uint8_t digest[SHA1_DIGEST_SIZE];
	struct sha1_ctx context;

	sha1_init(&context);
	sha1_update(&context, sizeof namespace, namespace);
	for (size_t i = 0; i < 3 && texts[i] != NULL; i++)
		sha1_update(&context, strlen(texts[i]), (const uint8_t *)texts[i]);
	sha1_digest(&context, sizeof digest, digest);
	memcpy(ret_uuid->bytes, digest, sizeof ret_uuid->bytes);
	ret_uuid->bytes[6] = (uint8_t)((digest[6] & 0x0f) | 0x50); /* version 5 */
	ret_uuid->bytes[8] = (uint8_t)((digest[8] & 0x3f) | 0x80); /* of this variant */
}

void catalog_name_uuid_of(const char *name, struct catalog_name_uuid *ret_uuid)
{
	hash_texts((const char *const[]){name, NULL, NULL}, ret_uuid);
}

static bool has_dash_before(size_t i)
{
	return i == 4 || i == 6 || i == 8 || i == 10;
}

void catalog_name_uuid_write(const struct catalog_name_uuid *uuid,
			     char ret_text[CATALOG_NAME_UUID_BYTES])
{
	char *at = ret_text;

	for (size_t i = 0; i < sizeof uuid->bytes; i++) {
		if (has_dash_before(i))
			*at++ = '-';
		*at++ = "0123456789abcdef"[uuid->bytes[i] >> 4];
		*at++ = "0123456789abcdef"[uuid->bytes[i] & 15];
	}
	*at = '\0';
}

static int digit_of(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	c = (char)(c | 0x20);
	return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

int catalog_name_uuid_read(const char *text, struct catalog_name_uuid *ret_uuid)
{
	struct catalog_name_uuid uuid;

	for (size_t i = 0; i < sizeof uuid.bytes; i++) {
		int high, low;

		if (has_dash_before(i) && *text++ != '-')
			return -EBADMSG;
		high = digit_of(text[0]);
		low = high < 0 ? -1 : digit_of(text[1]);
		if (low < 0)
			return -EBADMSG;
		uuid.bytes[i] = (uint8_t)(high << 4 | low);
		text += 2;
	}
	if (*text != '\0')
		return -EBADMSG;
	*ret_uuid = uuid;
	return 0;
}

/* --- a listing ---------------------------------------------------------------------------- */

void catalog_name_member(const struct catalog_hash *federation, const char *member,
			 char ret_urn[CATALOG_NAME_URN_BYTES])
{
	char hex[CATALOG_HASH_HEX_BYTES];

	assert(strlen(member) <= CATALOG_MEMBER_NAME_BYTES_MAX);
	catalog_hash_to_hex(federation, hex);
	(void)snprintf(ret_urn, CATALOG_NAME_URN_BYTES, SCHEME "%s:%s", hex, member); /* it fits */
}

static bool is_plain(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
}

/* What a slug cannot have becomes a dash, however much of it there is. */
static void write_slug(const char *member, const char *id, const char *urn,
		       char ret_slug[CATALOG_NAME_SLUG_BYTES])
{
	size_t len = (size_t)snprintf(ret_slug, CATALOG_NAME_SLUG_BYTES, "%s_", member);
	char hex[CATALOG_HASH_HEX_BYTES];
	bool has_lost = false;

	for (; *id != '\0' && len < CATALOG_NAME_SLUG_BYTES - 1; id++) {
		char c = *id;

		if (c >= 'A' && c <= 'Z')
			c = (char)(c - 'A' + 'a');
		has_lost = has_lost || !is_plain(*id);
		if (is_plain(c))
			ret_slug[len++] = c;
		else if (ret_slug[len - 1] != '-')
			ret_slug[len++] = '-';
	}
	ret_slug[len] = '\0';
	if (!has_lost && *id == '\0')
		return;
	catalog_digest(urn, strlen(urn), hex);
	len = len < SLUG_KEPT ? len : SLUG_KEPT;
	if (ret_slug[len - 1] == '-')
		len--;
	(void)snprintf(ret_slug + len, CATALOG_NAME_SLUG_BYTES - len, "-%.8s", hex); /* it fits */
}

void catalog_name_of(const struct catalog_hash *federation, const char *member, const char *id,
		     struct catalog_name *ret_name)
{
	size_t len;

	assert(strlen(id) <= CATALOG_ID_BYTES_MAX);
	catalog_name_member(federation, member, ret_name->urn);
	len = strlen(ret_name->urn);
	ret_name->urn[len++] = ':';
	(void)catalog_url_segment(id, ret_name->urn + len); /* it fits */
	write_slug(member, id, ret_name->urn, ret_name->slug);
	catalog_name_uuid_of(ret_name->urn, &ret_name->uuid);
}

int catalog_name_iri(const char *base, const char *member, const char *id,
		     const struct catalog_name *name, struct catalog_buffer *iri)
{
	char segment[3 * CATALOG_ID_BYTES_MAX + 1];

	assert(strlen(id) <= CATALOG_ID_BYTES_MAX);
	if (base[0] == '\0')
		return catalog_buffer_append(iri, name->urn, strlen(name->urn) + 1);
	(void)catalog_address_segment(CATALOG_ADDRESS_IRI, id, segment);
	return catalog_buffer_print(iri, "%s/dataset/%s/%s%c", base, member, segment, '\0');
}

/* --- its distributions -------------------------------------------------------------------- */

static const char *key_of(const struct catalog_value *distribution)
{
	static const char *const keys[] = {"id", "downloadURL", "accessURL"};
	const char *text = NULL;

	for (size_t i = 0; i < sizeof keys / sizeof *keys && text == NULL; i++)
		text = catalog_value_text(catalog_value_get(distribution, keys[i]));
	return text;
}

static bool is_there(const struct catalog_name_uuid *parts, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (memcmp(&parts[i], &parts[count], sizeof parts[i]) == 0)
			return true;
	return false;
}

void catalog_name_parts(const char *urn, const struct catalog_value *distributions,
			struct catalog_name_uuid *ret_parts)
{
	for (size_t i = 0; i < catalog_value_count(distributions); i++) {
		const char *key = key_of(catalog_value_at(distributions, i, NULL));
		char place[24];

		(void)snprintf(place, sizeof place, "#%zu", i); /* it fits */
		if (key == NULL) {
			hash_texts((const char *const[]){urn, place, NULL}, &ret_parts[i]);
			continue;
		}
		hash_texts((const char *const[]){urn, "#", key}, &ret_parts[i]);
		if (is_there(ret_parts, i)) { /* the same file twice: the place tells them apart */
			char own[CATALOG_NAME_UUID_BYTES];

			catalog_name_uuid_write(&ret_parts[i], own);
			hash_texts((const char *const[]){urn, place, own}, &ret_parts[i]);
		}
	}
}

/* --- read --------------------------------------------------------------------------------- */

/* Decode what is percent-encoded; a "%" that is not the beginning of that stays. */
static int decode(const char *text, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	char id[3 * CATALOG_ID_BYTES_MAX];
	size_t len = strlen(text);

	if (len > sizeof id || (len = catalog_url_decode(text, len, id)) > CATALOG_ID_BYTES_MAX)
		return -ENOENT;
	memcpy(ret_id, id, len);
	ret_id[len] = '\0';
	return strlen(ret_id) == len && catalog_id_check(ret_id) == 0 ? 0 : -ENOENT;
}

/* Read the name of a member, of len bytes. */
static int read_member(const char *text, size_t len,
		       char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	if (len == 0 || len > CATALOG_MEMBER_NAME_BYTES_MAX)
		return -ENOENT;
	memcpy(ret_member, text, len);
	ret_member[len] = '\0';
	return 0;
}

int catalog_name_read_urn(const struct catalog_hash *federation, const char *urn,
			  char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1],
			  char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	char front[CATALOG_NAME_URN_BYTES];
	size_t len;
	int r;

	catalog_name_member(federation, "", front); /* with the colon at its end */
	len = strlen(front);
	if (strncmp(urn, front, len) != 0)
		return -ENOENT;
	urn += len;
	len = strcspn(urn, ":");
	r = urn[len] == ':' ? read_member(urn, len, ret_member) : -ENOENT;
	return r == 0 ? decode(urn + len + 1, ret_id) : r;
}

/* --- tags --------------------------------------------------------------------------------- */

int catalog_name_tag(const char *keyword, char ret_tag[CATALOG_NAME_TAG_BYTES])
{
	size_t len = strlen(keyword), to = 0, chars = 0;

	for (size_t from = 0; from < len;) {
		uint32_t c, kind;
		int used = catalog_utf8_next(keyword + from, len - from, &c);

		if (used < 0)
			return -ENOENT;
		from += (size_t)used;
		kind = U_GET_GC_MASK((UChar32)c);
		if ((kind & U_GC_M_MASK) != 0)
			return -ENOENT;
		if ((kind & (U_GC_L_MASK | U_GC_N_MASK)) == 0 && c != '-' && c != '_' && c != '.')
			c = ' ';
		if (c == ' ' && (to == 0 || ret_tag[to - 1] == ' '))
			continue;
		if (++chars > TAG_CHARS)
			return -ENOENT;
		to += catalog_utf8_write(c, ret_tag + to);
	}
	if (to > 0 && ret_tag[to - 1] == ' ') {
		to--;
		chars--;
	}
	ret_tag[to] = '\0';
	return chars >= 2 ? 0 : -ENOENT;
}
