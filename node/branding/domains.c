#include "node/branding/domains.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define SEPARATORS ", \t"
#define HOST_BYTES 254

struct domain {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1],
		host[HOST_BYTES]; /* "" if missing or too long */
};

/* Read the next item, and advance *list.  Returns false at the end. */
static bool next(const char **list, struct domain *ret_domain)
{
	const char *item = *list + strspn(*list, SEPARATORS);
	size_t len = strcspn(item, SEPARATORS), name = strcspn(item, "=" SEPARATORS);

	*ret_domain = (struct domain){0};
	*list = item + len;
	if (name < len && name < sizeof ret_domain->member && len - name <= HOST_BYTES) {
		memcpy(ret_domain->member, item, name);
		memcpy(ret_domain->host, item + name + 1, len - name - 1);
	}
	return len > 0;
}

static size_t name_len(const char *host)
{
	size_t len = strcspn(host, ":/,");

	return len > 0 && host[len - 1] == '.' ? len - 1 : len;
}

static bool is_same(const char *one, const char *other)
{
	return name_len(one) == name_len(other) && strncasecmp(one, other, name_len(one)) == 0;
}

bool node_branding_domains_is_in(const char *host, const char *urls)
{
	for (const char *at = strstr(urls, "://"); at != NULL; at = strstr(at + 3, "://"))
		if (is_same(host, at + 3))
			return true;
	return false;
}

bool node_branding_domains_find(const char *setting, const char *host,
				char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	struct domain domain;

	while (next(&setting, &domain)) {
		if (!is_same(domain.host, host))
			continue;
		memcpy(ret_member, domain.member, sizeof domain.member);
		return true;
	}
	return false;
}

/* An address or "localhost" would be the node itself. */
static bool is_host_name(const char *host)
{
	const char *dot = strrchr(host, '.');

	for (const char *c = host; *c != '\0'; c++)
		if (!isalnum((unsigned char)*c) && *c != '-' &&
		    (*c != '.' || c == host || c[-1] == '.'))
			return false;
	return dot != NULL && isalpha((unsigned char)dot[1]);
}

int node_branding_domains_check(const struct node_config *config,
				const struct catalog_charter *charter, struct node_error *ret_error)
{
	const char *const own[] = {config->public_url, config->old_urls, config->site.editor,
				   config->public_inbox,
				   charter != NULL ? catalog_charter_base(charter) : ""};
	struct domain domain, other;

	for (const char *list = config->site.member_sites; next(&list, &domain);) {
		if (domain.member[0] == '\0' || !is_host_name(domain.host))
			return node_error_set(
				ret_error, -EINVAL,
				"expected MEMBER=HOST, such as ferries=data.ferries.example");
		if (config->public_url[0] == '\0')
			return node_error_set(
				ret_error, -EINVAL,
				"set public-url too, because each site links to the catalogue");
		if (charter != NULL && catalog_charter_member_named(charter, domain.member) == NULL)
			return node_error_set(ret_error, -EINVAL,
					      "unknown member \"%s\"; see 'fedcat members'",
					      domain.member);
		if (node_branding_domains_find(list, domain.host, other.member))
			return node_error_set(ret_error, -EINVAL, "%s is given twice", domain.host);
		for (size_t i = 0; i < sizeof own / sizeof *own; i++)
			if (node_branding_domains_is_in(domain.host, own[i]))
				return node_error_set(
					ret_error, -EINVAL,
					"%s is a host name of the catalogue or its editor",
					domain.host);
	}
	return 0;
}
