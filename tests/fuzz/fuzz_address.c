/* The input is a URL or a proxy.  A NUL splits it into a no-proxy list and a host. */
#include <stdlib.h>
#include <string.h>

#include "node/transport/proxy.h"
#include "node/transport/url.h"
#include "tests/fuzz/target.h"

static void require_printable(const char *text)
{
	for (; *text != '\0'; text++)
		require(*text > ' ' && *text < 0x7f);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 2);
	struct node_proxy proxy = {0};
	struct node_url url, again;
	struct node_error error;

	require(text != NULL);
	if (size > 0)
		memcpy(text, data, size);
	if (node_url_parse(text, &url, &error) == 0) {
		require_printable(url.text);
		require(url.place.port != 0 && strlen(url.text) <= strlen(text));
		require(url.is_tls || node_url_is_private_host(url.place.host));
		require(node_url_parse(url.text, &again, NULL) == 0);
		require(strcmp(url.text, again.text) == 0 && url.place.port == again.place.port);
	}
	if (node_proxy_parse(text, &proxy, &error) == 0) {
		require_printable(proxy.place.host);
		require(proxy.place.port != 0 && strpbrk(proxy.credentials, "\r\n") == NULL);
		require(node_proxy_is_bypassed(proxy.place.host, proxy.place.host));
	}
	(void)node_proxy_is_bypassed(text, text + strlen(text) + 1); /* it must only return */
	free(text);
	return 0;
}
