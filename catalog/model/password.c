#include "catalog/model/password.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"

#define ENDS           " \t\r\n\"<>"
#define USER_BYTES_MAX 512 /* of a name with its password */

/* The length of "user:password@" at the start of an authority, or 0.  People do not escape the
 * signs in a password, so it may contain "@", "/", "?" and "#". */
static size_t user_len(const char *text)
{
	size_t len = 0, host = 0, end = 0, colon, port;

	while (len < USER_BYTES_MAX && strchr(ENDS, text[len]) == NULL)
		len++;
	while (end < len && strchr("/?#", text[end]) == NULL)
		end++;
	for (colon = 0; colon < end && text[colon] != ':';)
		colon++;
	if (colon == end || text[0] == '[')
		return 0;
	port = colon + 1 + strspn(text + colon + 1, "0123456789");
	if (port == end || (port > colon + 1 && strchr(",;)", text[port]) != NULL))
		return 0;
	for (size_t i = colon; i < len && (host == 0 || strchr("/?#", text[i]) == NULL); i++) {
		if (i > end && strncmp(text + i, "://", 3) == 0)
			break; /* another URL */
		if (text[i] == '@')
			host = i + 1;
	}
	return host;
}

/* The length of "password=value" at the start of a parameter, or 0. */
static size_t parameter_len(const char *text, const char *ends)
{
	static const char *const names[] = {"password=", "passwd=", "passcode=", "pwd="};

	for (size_t i = 0; (text[0] | 0x20) == 'p' && i < COUNT(names); i++) {
		size_t len = strlen(names[i]);

		if (strncasecmp(text, names[i], len) == 0 && strchr(ends, text[len]) == NULL)
			return len + strcspn(text + len, ends);
	}
	return 0;
}

/* Find the first part of a text to delete.  Returns its start, or NULL. */
static const char *find(const char *text, size_t *ret_len)
{
	for (const char *at = text; (at = strpbrk(at, "/?&;")) != NULL; at++) {
		if (*at == '/') {
			if (at[1] == '/' && (at == text || at[-1] == ':') &&
			    (*ret_len = user_len(at + 2)) > 0)
				return at + 2;
		} else if ((*ret_len = parameter_len(at + 1, *at == ';' ? ENDS "&#;" : ENDS "&#")) >
			   0) {
			return at + (at[++*ret_len] == '&'); /* one separator goes with it */
		}
	}
	return NULL;
}

bool catalog_password_is_in_text(const char *text)
{
	return text != NULL && strpbrk(text, "@=") != NULL && find(text, &(size_t){0}) != NULL;
}

bool catalog_password_is_in(const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_value_count(value); i++)
		if (catalog_password_is_in(catalog_value_at(value, i, NULL)))
			return true;
	return catalog_password_is_in_text(catalog_value_text(value));
}

/* Delete all parts that one search finds. */
static void delete_parts(char *text)
{
	char *to = text;
	size_t len;

	for (const char *at; (at = find(text, &len)) != NULL;) {
		size_t kept = (size_t)(at - text);
		/* The next parameter may be a password too, so its separator is read again. */
		size_t again = kept > 0 && strchr("?&;", at[-1]) != NULL;

		if (again > 0)
			text[kept + len - 1] = at[-1];
		memmove(to, text, kept - again);
		to += kept - again;
		text += kept + len - again;
	}
	memmove(to, text, strlen(text) + 1);
}

static struct catalog_value *clean_text(const char *text)
{
	char *copy = strdup(text);
	struct catalog_value *value;

	while (catalog_password_is_in_text(copy)) /* a deletion can join the parts of another */
		delete_parts(copy);
	value = copy != NULL ? catalog_value_new_string(copy) : NULL;
	free(copy);
	return value;
}

struct catalog_value *catalog_password_remove(const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;
	int r = 0;

	if (!catalog_password_is_in(value))
		return catalog_value_clone(value);
	if (catalog_value_text(value) != NULL)
		return clean_text(catalog_value_text(value));
	copy = catalog_map_check(&r, is_map ? catalog_value_new_map() : catalog_value_new_list());
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
		const char *key = NULL;
		struct catalog_value *child =
			catalog_password_remove(catalog_value_at(value, i, &key));

		r = is_map ? catalog_value_set(copy, key, child)
			   : catalog_value_append(copy, child);
	}
	if (r != 0)
		catalog_map_drop(&copy);
	return copy;
}
