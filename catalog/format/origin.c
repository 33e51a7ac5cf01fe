#include "catalog/format/origin.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/model/name.h"

#define DATASET "/dataset/"
#define LISTING "/listing/"

static const char *extra(const struct catalog_value *listing, const char *key)
{
	return catalog_value_text(catalog_value_get(catalog_value_get(listing, "extra"), key));
}

static const char *identifier(const struct catalog_value *listing)
{
	return catalog_value_text(catalog_value_first(catalog_value_get(listing, "identifier")));
}

const char *catalog_origin_ckan_id(const struct catalog_value *listing)
{
	const char *id = extra(listing, "id"), *iri = extra(listing, "@id");
	struct catalog_name_uuid uuid;

	if (iri != NULL) {
		id = strstr(iri, DATASET);
		id = id != NULL ? id + strlen(DATASET) : NULL;
	} else if (id == NULL) { /* it became the identifier */
		id = identifier(listing);
	}
	return id != NULL && catalog_name_uuid_read(id, &uuid) == 0 ? id : NULL;
}

const char *catalog_origin_key(const struct catalog_value *listing)
{
	const char *key = catalog_origin_ckan_id(listing);

	if (key == NULL)
		key = extra(listing, "@id");
	return key != NULL ? key : identifier(listing);
}

/* A node may be reached by HTTP or HTTPS. */
static const char *without_scheme(const char *address)
{
	return catalog_url_is_http(address) ? catalog_url_split(address).authority : address;
}

/* The "MEMBER:ID" or "MEMBER/ID" that follows the federation's URN or a node's URL, or NULL. */
static const char *find_member(const char *rest)
{
	const char *end;

	if (rest[0] == ':') {
		end = strchr(++rest, ':');
	} else if (strncmp(rest, DATASET, strlen(DATASET)) == 0 ||
		   strncmp(rest, LISTING, strlen(LISTING)) == 0) {
		rest = strchr(rest + 1, '/') + 1;
		end = strchr(rest, '/');
	} else {
		return NULL;
	}
	return end != NULL && end[1] != '\0' ? rest : NULL;
}

static const char *find_below(const char *text, const char *addresses)
{
	bool is_url = without_scheme(text) != text;
	const char *end;

	text = without_scheme(text);
	for (const char *line = addresses; (end = strchr(line, '\n')) != NULL; line = end + 1) {
		const char *start = without_scheme(line), *member;
		size_t len = (size_t)(end - start);

		len -= len > 0 && start[len - 1] == '/';
		if (len > 0 && strncasecmp(text, start, len) == 0 &&
		    text[len] == (is_url ? '/' : ':') && (member = find_member(text + len)) != NULL)
			return member;
	}
	return NULL;
}

struct catalog_origin_copy catalog_origin_find_copy(const struct catalog_value *listing,
						    const char *addresses, bool is_guid)
{
	const char *names[] = {extra(listing, "guid"), extra(listing, "uri"), extra(listing, "@id"),
			       is_guid ? identifier(listing) : NULL};

	for (size_t i = 0; i < COUNT(names); i++) {
		const char *member = names[i] != NULL ? find_below(names[i], addresses) : NULL;

		if (member != NULL)
			return (struct catalog_origin_copy){names[i], member};
	}
	return (struct catalog_origin_copy){0};
}
