#include "catalog/format/text/link_end.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_access_codes;

#define SPACE               " \t\r\n"
#define EXTENSION_BYTES_MAX 8

static bool has_scheme(const char *text)
{
	return ((text[0] | 0x20) == 'h' || (text[0] | 0x20) == 'f') &&
	       catalog_url_is_http_or_ftp(text);
}

/* The offset of a second link, or the length of text.  A link can also be part of another, as in a
 * web archive's path or in a query. */
static size_t find_second(const char *text)
{
	bool in_query = false, has_space = false;
	size_t i = 1;

	for (; text[i] != '\0'; i++) {
		unsigned char before = (unsigned char)text[i - 1];

		in_query = in_query || before == '?' || before == '#' || before == '%';
		if (before <= ' ' && strchr(SPACE, before) != NULL) {
			has_space = true;
			if (has_scheme(text + i) || strncasecmp(text + i, "www.", 4) == 0)
				break;
		} else if (!in_query && has_scheme(text + i) &&
			   (has_space || isalnum(before) || strchr(",;|(", before) != NULL)) {
			break;
		}
	}
	return i;
}

/* Whether the first len bytes of text end with a file name extension. */
static bool has_extension(const char *text, size_t len)
{
	size_t start = len;
	bool has_letter = false;

	for (; start > 0 && isalnum((unsigned char)text[start - 1]); start--)
		has_letter = has_letter || isalpha((unsigned char)text[start - 1]);
	return has_letter && start > 0 && text[start - 1] == '.' &&
	       len - start <= EXTENSION_BYTES_MAX;
}

static bool is_conjunction(const char *word, size_t len)
{
	return (len == 3 && memcmp(word, "and", 3) == 0) ||
	       (len == 2 && memcmp(word, "or", 2) == 0);
}

/* Whether the text from the first space, at word, up to len continues the link. */
static bool continues(const char *text, size_t word, size_t len)
{
	const char *rest = text + word + strspn(text + word, " ");
	size_t rest_len = len - (size_t)(rest - text);
	const char *query = memchr(rest, '?', rest_len), *slash = memrchr(text, '/', word);
	bool is_apart = strchr(",;", text[word - 1]) != NULL || strchr("([<|;-", *rest) != NULL ||
			strncmp(rest, "–", 3) == 0 || strncmp(rest, "—", 3) == 0;

	if (slash == NULL || slash[-1] == '/' || strcspn(text, "\t\r\n") < len)
		return false; /* a host name has no spaces */
	if (memchr(text, '?', word) != NULL)
		return !is_apart || *rest == '-';
	if (text[word - 1] == '/' || text[word - 1] == ';' ||
	    has_extension(text, word - (text[word - 1] == ',')))
		return false;
	if (has_extension(rest, query != NULL ? (size_t)(query - rest) : rest_len))
		return true;
	/* A label or a conjunction is left over if a list of links has been split. */
	if (is_apart || text[len - 1] == ':' || is_conjunction(rest, rest_len))
		return false;
	/* "/Shared Documents/Forms" and "/Air quality index", but not "/notes ask the author". */
	return memchr(rest, '/', rest_len) != NULL || memchr(rest, ' ', rest_len) == NULL ||
	       !(islower((unsigned char)slash[1]) || isdigit((unsigned char)slash[1]));
}

/* Whether a text starts like "password: 1234", and not like "password list.xlsx". */
static bool is_access_code(const char *text)
{
	for (size_t i = 0; i < catalog_list_access_codes.count; i++) {
		const struct catalog_wordlist_entry *label = &catalog_list_access_codes.entries[i];
		const char *rest;

		if (strncasecmp(text, label->word, label->len) != 0)
			continue;
		rest = text + label->len;
		if (*rest == ':' || strncmp(rest, "：", strlen("：")) == 0)
			return true;
		if ((*rest == ' ' || (*text & 0x80) != 0) &&
		    isalnum((unsigned char)rest[strspn(rest, " ")]) && strchr(rest, '/') == NULL &&
		    !has_extension(rest, strlen(rest)))
			return true;
	}
	return false;
}

/* Shorten the first len bytes of a link to the start of an access code.  Chinese and Japanese put
 * no space before it. */
static size_t cut_access_code(const char *text, size_t len)
{
	for (size_t i = 1; i < len; i++) {
		if ((text[i - 1] != ' ' && (unsigned char)text[i] < 0xe0) ||
		    !is_access_code(text + i))
			continue;
		if (i > 3 &&
		    (memcmp(text + i - 3, "，", 3) == 0 || memcmp(text + i - 3, "（", 3) == 0 ||
		     memcmp(text + i - 3, "；", 3) == 0 || memcmp(text + i - 3, "　", 3) == 0))
			i -= 3;
		return catalog_trim_end(text, i, SPACE ",;(");
	}
	return len;
}

static size_t find_end(const char *text, size_t whole)
{
	size_t word = strcspn(text, SPACE), len = find_second(text);

	if (len == whole && word >= catalog_trim_end(text, whole, SPACE))
		return whole;
	len = catalog_trim_end(text, len, len == whole ? SPACE : SPACE ",;|(");
	if (word >= len)
		return len;
	/* Before a second link, a plain word is a conjunction or a label. */
	if (continues(text, word, len) &&
	    (text[len + strspn(text + len, SPACE)] == '\0' || has_extension(text, len)))
		return len;
	return catalog_trim_end(text, word, ",;:.");
}

size_t catalog_reader_link_end(const char *text)
{
	if (!has_scheme(text) && strncasecmp(text, "www.", 4) != 0 &&
	    strncasecmp(text, "doi:10.", 7) != 0)
		return strlen(text);
	return cut_access_code(text, find_end(text, strlen(text)));
}
