#include "node/transport/upgrade.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include <nettle/sha1.h>
#include <sodium.h>

#define GUID    "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
#define KEY_LEN 24
#define BASE64  sodium_base64_VARIANT_ORIGINAL

static bool is_blank(uint8_t c)
{
	return c == ' ' || c == '\t';
}

bool node_upgrade_has_token(struct catalog_span list, const char *token)
{
	size_t len = strlen(token);

	for (size_t next = 0; next < list.len; next++) {
		size_t start = next, end;

		while (next < list.len && list.bytes[next] != ',')
			next++;
		for (end = next; end > start && is_blank(list.bytes[end - 1]);)
			end--;
		while (start < end && is_blank(list.bytes[start]))
			start++;
		if (end - start == len &&
		    strncasecmp((const char *)list.bytes + start, token, len) == 0)
			return true;
	}
	return false;
}

int node_upgrade_accept(const char *key, char ret_accept[NODE_UPGRADE_ACCEPT_BYTES])
{
	uint8_t nonce[NODE_UPGRADE_NONCE_BYTES], digest[SHA1_DIGEST_SIZE];
	struct sha1_ctx sha1;
	size_t len;

	if (strlen(key) != KEY_LEN ||
	    sodium_base642bin(nonce, sizeof nonce, key, KEY_LEN, NULL, &len, NULL, BASE64) != 0 ||
	    len != sizeof nonce)
		return -EBADMSG;
	sha1_init(&sha1);
	sha1_update(&sha1, KEY_LEN, (const uint8_t *)key);
	sha1_update(&sha1, strlen(GUID), (const uint8_t *)GUID);
	sha1_digest(&sha1, sizeof digest, digest);
	sodium_bin2base64(ret_accept, NODE_UPGRADE_ACCEPT_BYTES, digest, sizeof digest, BASE64);
	return 0;
}

static bool is_visible(const char *text)
{
	for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++)
		if (*c <= ' ' || *c > '~')
			return false;
	return text[0] != '\0';
}

int node_upgrade_request(const char *host, const char *path,
			 const uint8_t nonce[NODE_UPGRADE_NONCE_BYTES],
			 struct catalog_buffer *request, char ret_accept[NODE_UPGRADE_ACCEPT_BYTES])
{
	char key[KEY_LEN + 1];

	sodium_bin2base64(key, sizeof key, nonce, NODE_UPGRADE_NONCE_BYTES, BASE64);
	if (!is_visible(host) || !is_visible(path) || node_upgrade_accept(key, ret_accept) != 0)
		return -EINVAL;
	/* Web application firewalls commonly refuse a request without User-Agent or Accept. */
	return catalog_buffer_print(request,
				    "GET %s HTTP/1.1\r\n"
				    "Host: %s\r\n"
				    "User-Agent: fedcat\r\n"
				    "Accept: */*\r\n"
				    "Upgrade: websocket\r\n"
				    "Connection: Upgrade\r\n"
				    "Sec-WebSocket-Key: %s\r\n"
				    "Sec-WebSocket-Version: " NODE_UPGRADE_VERSION "\r\n\r\n",
				    path, host, key);
}

static const char *advice_for(unsigned status)
{
	switch (status) {
	case 200: return "the URL does not lead to a fedcat node";
	case 301:
	case 302:
	case 303:
	case 307:
	case 308: return "redirects are not followed, so use the final URL";
	case 400:
	case 426: return "the reverse proxy must pass on the Upgrade and Connection headers";
	case 401:
	case 403: return "a reverse proxy or firewall denies access to /link";
	case 404: return "check the URL, and that the node's version supports /link";
	case 421: return "the node's public-url setting names another host";
	case 429: return "too many connections from this address";
	case 502:
	case 503:
	case 504: return "the node is not running or is overloaded";
	default: return "check the URL and the reverse proxy";
	}
}

static bool lists(const struct node_head *head, const char *name, const char *token)
{
	struct catalog_span value;

	for (size_t i = 0; node_head_field(head, name, i, &value); i++)
		if (node_upgrade_has_token(value, token))
			return true;
	return false;
}

int node_upgrade_check(const struct node_head *head, const char *accept,
		       struct node_error *ret_error)
{
	struct catalog_span value;

	if (head->status != 101)
		return node_error_set(ret_error, -EPROTO, "HTTP status %u instead of 101; %s",
				      head->status, advice_for(head->status));
	if (!lists(head, "Upgrade", "websocket") || !lists(head, "Connection", "upgrade"))
		return node_error_set(ret_error, -EPROTO,
				      "the response lacks the Upgrade or Connection header");
	if (!node_head_field(head, "Sec-WebSocket-Accept", 0, &value) ||
	    value.len != strlen(accept) || memcmp(value.bytes, accept, value.len) != 0)
		return node_error_set(ret_error, -EPROTO,
				      "Sec-WebSocket-Accept does not match the request");
	if (node_head_field(head, "Sec-WebSocket-Extensions", 0, &value) ||
	    node_head_field(head, "Sec-WebSocket-Protocol", 0, &value))
		return node_error_set(ret_error, -EPROTO,
				      "the server chose an extension or subprotocol that was not "
				      "offered");
	return 0;
}
