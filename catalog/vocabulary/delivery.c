#include "catalog/vocabulary/delivery.h"

#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_delivery_hosts, catalog_list_delivery_parameters,
	catalog_list_delivery_keys, catalog_list_delivery_page;

bool catalog_delivery_has_key(const char *url)
{
	for (const char *at = strpbrk(url, "?#;"); at != NULL; at = strpbrk(at + 1, "?#;&")) {
		const char *end = at + 1 + strcspn(at + 1, "=?#;&");

		if (*end != '=' || strcspn(end + 1, "#&") == 0)
			continue;
		for (const char *name = at + 1; name < end; name++)
			if (catalog_wordlist_find_ascii(&catalog_list_delivery_keys, name,
							(size_t)(end - name)) != NULL)
				return true;
	}
	return false;
}

bool catalog_delivery_is_link(const char *url)
{
	const char *host = strstr(url, "://"), *end;

	if (host == NULL)
		return false;
	host += strlen("://");
	end = host + strcspn(host, ":/?#");
	for (const char *at = host; at < end; at++)
		if ((at == host || at[-1] == '.') &&
		    catalog_wordlist_find_ascii(&catalog_list_delivery_hosts, at,
						(size_t)(end - at)) != NULL)
			return true;
	for (const char *at = strchr(end, '?'); at != NULL; at = strchr(at + 1, '&'))
		if (catalog_wordlist_find_ascii(&catalog_list_delivery_parameters, at + 1,
						strcspn(at + 1, "=&#")) != NULL)
			return true;
	return catalog_delivery_has_key(end);
}

bool catalog_delivery_names_page(const char *heading)
{
	char words[CATALOG_HEADING_WORDS_BYTES];

	catalog_heading_split(heading, words);
	return catalog_wordlist_within(&catalog_list_delivery_page, words) != NULL;
}
