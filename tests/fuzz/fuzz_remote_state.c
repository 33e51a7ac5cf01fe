/* The file of a remote node is accepted only if it has exactly an id and the URL. */
#include <string.h>
#include <strings.h>

#include "tests/fuzz/target.h"
#include "tools/command/remote/state.h"

#define URL "https://node.example"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char hex[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash federation;

	if (tools_remote_state_parse_node((struct catalog_span){data, size}, URL, &federation) != 0)
		return 0;
	catalog_hash_to_hex(&federation, hex);
	require(size == strlen(hex) + strlen(" " URL "\n"));
	require(strncasecmp((const char *)data, hex, strlen(hex)) == 0);
	require(memcmp(data + strlen(hex), " " URL "\n", size - strlen(hex)) == 0);
	return 0;
}
