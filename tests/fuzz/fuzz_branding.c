/* The parsers of the home page filter and of place names accept only what is within their limits.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/branding/domains.h"
#include "node/branding/filter.h"
#include "node/branding/places.h"
#include "tests/fuzz/target.h"

/* The first host of a valid member-sites leads to its first member. */
static void try_domains(const char *text)
{
	static struct node_config config = {.public_url = "https://data.example.org"};
	char *list = config.site.member_sites, member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], host[256];

	(void)snprintf(list, sizeof config.site.member_sites, "%s", text); /* it may be cut */
	(void)node_branding_domains_find("a=a.example", text, member);     /* any Host header */
	if (node_branding_domains_check(&config, NULL, NULL) != 0 ||
	    sscanf(list, "%*[^=]=%255[^, \t]", host) != 1)
		return;
	require(node_branding_domains_find(list, host, member));
	require(strncmp(list + strspn(list, ", \t"), member, strlen(member)) == 0);
	require(!node_branding_domains_find(list, "data.example.org", member));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct node_branding_places places = {0};
	struct node_branding_filter filter;
	struct node_error error;

	require(text != NULL);
	try_domains(text);
	if (node_branding_filter_read(text, NULL, &filter, &error) == 0)
		for (size_t i = 0; i < filter.count; i++)
			require(filter.terms[i].value[0] != '\0' &&
				strchr(filter.terms[i].value, '\n') == NULL);
	if (node_branding_places_read(text, "names", &places, &error) == 0) {
		const char *name = node_branding_places_find(&places, "KE", "");

		require(name == NULL ||
			(name[0] != '\0' && strlen(name) < NODE_BRANDING_PLACES_NAME_BYTES));
	} else {
		require(strncmp(error.text, "names line ", 11) == 0);
	}
	node_branding_places_close(&places);
	free(text);
	return 0;
}
