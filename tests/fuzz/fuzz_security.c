/* Whatever the text: it stays one value of a security event, and as X-Forwarded-For it yields a
 * numeric address. */
#include <arpa/inet.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "node/http/client.h"
#include "node/security.h"
#include "tests/fuzz/target.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct sockaddr_in peer = {.sin_family = AF_INET,
					 .sin_addr = {htonl(INADDR_LOOPBACK)}};
	struct node_security_fields fields = {0};
	struct node_http_client client;
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct in6_addr ip;

	require(text != NULL);
	node_security_text(&fields, "k", text);
	require(text[0] == '\0' || strpbrk(fields.text + 2, " =\"\\\r\n") == NULL);
	for (size_t i = 0; i < 8; i++)
		node_security_text(&fields, "k", text);
	require(fields.len == strlen(fields.text) && fields.len < sizeof fields.text);
	require(catalog_utf8_check(fields.text, fields.len) == 0);
	node_http_client_choose((const struct sockaddr *)&peer, text,
				&(struct node_http_client_trust){.proxies = "10.0.0.0/8,fd00::/8"},
				&client);
	require(inet_pton(AF_INET, client.address, &ip) == 1 ||
		inet_pton(AF_INET6, client.address, &ip) == 1);
	free(text);
	return 0;
}
