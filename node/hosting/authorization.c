#include "node/hosting/authorization.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/number.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/model/listing.h"

#define CONTEXT       "fedcat-log-request-v1"
#define START         NODE_HOSTING_AUTHORIZATION_SCHEME " "
#define MESSAGE_BYTES (sizeof CONTEXT + 32 + 8 + CATALOG_MEMBER_NAME_BYTES_MAX)
#define HEX_DIGITS    ((size_t)2 * crypto_sign_BYTES)

/* Write the signed bytes, and return their length. */
static size_t write_message(const struct catalog_hash *federation, const char *member,
			    uint64_t time_s, uint8_t ret_message[MESSAGE_BYTES])
{
	size_t name_len = strnlen(member, CATALOG_MEMBER_NAME_BYTES_MAX);
	uint8_t *at = ret_message + sizeof CONTEXT;

	memcpy(ret_message, CONTEXT, sizeof CONTEXT);
	memcpy(at, federation->bytes, sizeof federation->bytes);
	at = catalog_number_put(at + sizeof federation->bytes, time_s, 8);
	memcpy(at, member, name_len);
	return (size_t)(at - ret_message) + name_len;
}

void node_hosting_authorization(const struct catalog_hash *federation, const char *member,
				const struct catalog_secret *secret, int64_t time_s,
				char ret_value[NODE_HOSTING_AUTHORIZATION_BYTES])
{
	uint8_t message[MESSAGE_BYTES], signature[crypto_sign_BYTES];
	size_t len = write_message(federation, member, (uint64_t)time_s, message);
	char hex[HEX_DIGITS + 1];

	assert(time_s >= 0);
	(void)crypto_sign_detached(signature, NULL, message, len, secret->bytes); /* cannot fail */
	sodium_bin2hex(hex, sizeof hex, signature, sizeof signature);
	(void)snprintf(ret_value, NODE_HOSTING_AUTHORIZATION_BYTES, START "%" PRId64 ".%s", time_s,
		       hex); /* it fits */
}

int node_hosting_authorization_verify(const char *value, const struct catalog_hash *federation,
				      const char *member, const struct catalog_key *key,
				      int64_t now_s)
{
	uint8_t message[MESSAGE_BYTES], signature[crypto_sign_BYTES];
	struct catalog_span digits;
	const char *dot;
	uint64_t time_s, now = (uint64_t)now_s;
	size_t len;

	if (value == NULL || strncasecmp(value, START, strlen(START)) != 0)
		return -EBADMSG;
	value += strlen(START);
	digits = (struct catalog_span){(const uint8_t *)value, strcspn(value, ".")};
	dot = value + digits.len;
	if (strlen(dot) != 1 + HEX_DIGITS || catalog_note_decimal(digits, &time_s) != 0 ||
	    sodium_hex2bin(signature, sizeof signature, dot + 1, HEX_DIGITS, NULL, NULL, NULL) != 0)
		return -EBADMSG;
	len = write_message(federation, member, time_s, message);
	if (crypto_sign_verify_detached(signature, message, len, key->bytes) != 0)
		return -EKEYREJECTED;
	if ((time_s > now ? time_s - now : now - time_s) > NODE_HOSTING_AUTHORIZATION_SKEW_S)
		return -ESTALE;
	return 0;
}
