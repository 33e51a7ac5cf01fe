#include "tools/harvest/scope.h"

#include <assert.h>
#include <regex.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/text.h"
#include "catalog/base/url.h"
#include "tools/web/address.h"

#define GROUPS_MAX 8

struct match {
	const struct tools_scope_rule *rule; /* NULL: none matches */
	size_t start, last_group, last_group_end;
};

/* Find the first rule of a role that matches text[from..to). */
static struct match find_rule(enum tools_scope_role role, const char *text, size_t from, size_t to)
{
	char part[TOOLS_WEB_URL_BYTES];
	struct match match = {.start = to};

	(void)snprintf(part, sizeof part, "%.*s", (int)(to - from), text + from); /* it fits */
	for (size_t i = 0; match.rule == NULL && i < tools_scope_rules_count; i++) {
		const struct tools_scope_rule *rule = &tools_scope_rules_table[i];
		regmatch_t groups[GROUPS_MAX];
		regex_t regex;

		if (rule->role != role || regcomp(&regex, rule->pattern, REG_EXTENDED) != 0)
			continue;
		assert(regex.re_nsub < GROUPS_MAX);
		if (regexec(&regex, part, GROUPS_MAX, groups, 0) == 0)
			match = (struct match){rule, from + (size_t)groups[0].rm_so,
					       from + (size_t)groups[regex.re_nsub].rm_so,
					       from + (size_t)groups[regex.re_nsub].rm_eo};
		regfree(&regex);
	}
	return match;
}

static const char *host_of(const char *url)
{
	const char *host = catalog_url_split(url).authority;

	return strncasecmp(host, "www.", 4) == 0 ? host + 4 : host;
}

static bool is_same_host(const char *a, const char *b)
{
	size_t len = strcspn(host_of(a), "/?#");

	return len == strcspn(host_of(b), "/?#") && strncasecmp(host_of(a), host_of(b), len) == 0;
}

/* Remove the neutral parts of url in place.  Returns whether a query or a fragment remains. */
static bool remove_neutral(char *url)
{
	const char *session = strstr(url, ";jsessionid=");
	size_t at = strcspn(url, "?#"), len = at;
	bool has_query = false;

	if (session != NULL && session < url + len)
		len = (size_t)(session - url);
	while (len > 0 && url[len - 1] == '/')
		len--;
	while (url[at] != '\0') {
		bool is_fragment = url[at] == '#';
		size_t end = at + 1 + strcspn(url + at + 1, is_fragment ? "" : "&#");

		if (find_rule(TOOLS_SCOPE_NEUTRAL, url, at + !is_fragment, end).rule == NULL) {
			memmove(url + len, url + at, end - at);
			if (!has_query && !is_fragment)
				url[len] = '?';
			len += end - at;
			has_query = true;
		}
		at = end;
	}
	url[len] = '\0';
	return has_query;
}

static void add_root(struct tools_scope *scope, size_t len, bool needs_filter)
{
	if (scope->root_count < TOOLS_SCOPE_ROOTS_MAX &&
	    (scope->root_count == 0 || len < scope->roots[scope->root_count - 1].len))
		scope->roots[scope->root_count++] = (struct tools_scope_root){len, needs_filter};
}

static size_t without_language(const struct tools_scope *scope, size_t len)
{
	return find_rule(TOOLS_SCOPE_LANGUAGE, scope->url, scope->origin_len, len).start;
}

static void parse(const char *url, struct tools_scope *scope)
{
	struct match match;
	const char *host;
	bool has_query;
	size_t len;

	*scope = (struct tools_scope){0};
	(void)snprintf(scope->url, sizeof scope->url, "%s", url); /* it was requested, so it fits */
	has_query = remove_neutral(scope->url);
	len = strlen(scope->url);
	host = host_of(scope->url);
	scope->origin_len = (size_t)(host - scope->url) + strcspn(host, "/?#");
	match = find_rule(TOOLS_SCOPE_COLLECTION, scope->url, scope->origin_len, len);
	if (match.start < strcspn(scope->url, "?#")) {
		scope->collection = match.rule;
		scope->name_at = match.last_group;
		len = match.last_group_end;
		scope->url[len] = '\0';
	} else if (has_query) {
		return;
	} else {
		match = find_rule(TOOLS_SCOPE_FRONT, scope->url, scope->origin_len, len);
	}
	if (!has_query && strchr(scope->url + match.start, '.') == NULL) /* not index.html */
		add_root(scope, len, false);
	add_root(scope, match.start, scope->collection != NULL);
	/* Except before these pages of a portal, /it or /hr may well be an institution. */
	if (scope->collection != NULL || strcmp(scope->url + match.start, "/dataset") == 0)
		add_root(scope, without_language(scope, match.start), scope->collection != NULL);
}

void tools_scope_of(const char *given, const char *final, struct tools_scope *ret_scope)
{
	struct tools_scope first;
	size_t first_len, len, path_len;

	parse(given, &first);
	parse(final, ret_scope);
	first.is_diverted = first.root_count > 0 || ret_scope->root_count > 0;
	if (first.root_count == 0 || (first.collection != NULL && ret_scope->collection == NULL)) {
		*ret_scope = first;
		return;
	}
	if (ret_scope->collection != NULL || ret_scope->root_count == 0)
		return;
	first_len = first.roots[first.root_count - 1].len;
	len = ret_scope->roots[ret_scope->root_count - 1].len;
	if (catalog_text_count(ret_scope->url, len, '/') <
		    catalog_text_count(first.url, first_len, '/') ||
	    catalog_text_count(ret_scope->url, without_language(ret_scope, len), '/') <
		    catalog_text_count(first.url, without_language(&first, first_len), '/')) {
		*ret_scope = first;
		return;
	}
	/* A portal may redirect to a start page of any name below it. */
	path_len = first_len - first.origin_len;
	if (!is_same_host(given, final) || strncmp(ret_scope->url + ret_scope->origin_len,
						   first.url + first.origin_len, path_len) != 0)
		return;
	while (len-- > ret_scope->origin_len + path_len)
		if (ret_scope->url[len] == '/')
			add_root(ret_scope, len, false);
}

bool tools_scope_is_above(const char *given, const char *final)
{
	return is_same_host(given, final) &&
	       catalog_text_count(final, strcspn(final, "?#"), '/') <
		       catalog_text_count(given, strcspn(given, "?#"), '/');
}

bool tools_scope_has_filter(const char *url, const char *other)
{
	static const char *const filters[] = {"q",       "fq",         "fq_list", "ext_bbox",
					      "subtree", "collection", "set",     "from",
					      "until",   "constraint"};

	for (size_t i = 0; i < COUNT(filters); i++)
		if (tools_address_has(url, filters[i]) && !tools_address_has(other, filters[i]))
			return true;
	return false;
}
