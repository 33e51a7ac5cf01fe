/* A page's URL gives a valid id, a prefix of that URL and no partial pin, and a site's HTML gives a
 * valid URL. */
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/proof/entry_pin.h"
#include "tests/fuzz/target.h"
#include "tools/command/remote/page.h"

static void check_pin(const char *text, size_t len)
{
	struct catalog_entry_pin pin;

	if (catalog_entry_pin_read(text, len, &pin) != 0)
		return;
	require(pin.number > 0);
	require(strspn(pin.hash, "0123456789abcdef") ==
		(memchr(text, '-', len) != NULL ? CATALOG_ENTRY_PIN_HASH_DIGITS : 0));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct tools_remote_page page;
	struct node_url site, node;

	if (text == NULL)
		return 0;
	if (tools_remote_page_read(text, &page)) {
		require(strncmp(text, page.site, strlen(page.site)) == 0);
		require(strpbrk(page.site, "?#") == NULL && catalog_id_check(page.id) == 0);
		if (page.entry != NULL)
			check_pin(page.entry, strcspn(page.entry, "&#"));
	}
	check_pin((const char *)data, size);
	require(node_url_parse("https://data.example.org/members/a", &site, NULL) == 0);
	if (tools_remote_page_find_node(&site, text, &node))
		require(node_url_parse(node.text, &site, NULL) == 0);
	free(text);
	return 0;
}
