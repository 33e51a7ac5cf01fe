#include "catalog/format/text/email.h"

#include <errno.h>
#include <string.h>

#define NO_BREAK "\xc2\xa0" /* a blank that web pages leave behind an address */

static const char *skip_blanks(const char *text)
{
	for (;;) {
		text += strspn(text, " \t\r\n");
		if (strncmp(text, NO_BREAK, 2) != 0)
			return text;
		text += 2;
	}
}

static size_t without_blanks(const char *text)
{
	size_t len = strlen(text);

	for (;;)
		if (len > 0 && strchr(" \t\r\n", text[len - 1]) != NULL)
			len--;
		else if (len > 1 && memcmp(text + len - 2, NO_BREAK, 2) == 0)
			len -= 2;
		else
			return len;
}

int catalog_reader_email_find(const char *text, char ret_email[CATALOG_READER_EMAIL_BYTES])
{
	const char *at;
	size_t len;

	text = skip_blanks(text);
	if (strncmp(text, "mailto:", 7) == 0 || strncmp(text, "MAILTO:", 7) == 0)
		text = skip_blanks(text + 7);
	len = without_blanks(text);
	at = memchr(text, '@', len);
	if (at == NULL || at == text || at + 1 == text + len || len >= CATALOG_READER_EMAIL_BYTES)
		return -ENOENT;
	if (memchr(at + 1, '@', (size_t)(text + len - at - 1)) != NULL)
		return -ENOENT;
	for (size_t i = 0; i < len; i++)
		if ((unsigned char)text[i] <= ' ' || text[i] == 0x7f ||
		    strchr("<>,;\"()", text[i]) != NULL || (text[i] & 0x80) != 0)
			return -ENOENT;
	memcpy(ret_email, text, len);
	ret_email[len] = '\0';
	return 0;
}

int catalog_reader_email_first(const char *text, char ret_email[CATALOG_READER_EMAIL_BYTES])
{
	char first[CATALOG_READER_EMAIL_BYTES];
	size_t len;

	text = skip_blanks(text);
	len = strcspn(text, " \t\r\n,;/|");
	if (len >= sizeof first)
		return -ENOENT;
	memcpy(first, text, len);
	first[len] = '\0';
	return catalog_reader_email_find(first, ret_email);
}

/* How long the name is in the len bytes before an address: without signs between them, and without
 * what says that an address follows: "Jane Doe, e-mail:". */
static size_t name_len(const char *text, size_t len)
{
	static const char signs[] = " \t\r\n,;/|(<-";

	while (len > 0 && strchr(signs, text[len - 1]) != NULL)
		len--;
	if (len > 0 && text[len - 1] == ':') {
		while (len > 0 && strchr("\n,;/|(", text[len - 1]) == NULL)
			len--;
		while (len > 0 && strchr(signs, text[len - 1]) != NULL)
			len--;
	}
	return len;
}

int catalog_reader_email_named(const char *text, char ret_name[CATALOG_READER_EMAIL_NAME_BYTES],
			       char ret_email[CATALOG_READER_EMAIL_BYTES])
{
	static const char around[] = " \t\r\n,;/|()<>[]:\"";
	const char *at = strchr(text, '@'), *begin = at, *end;
	char inner[CATALOG_READER_EMAIL_BYTES];
	size_t len;

	if (at == NULL || strchr(at + 1, '@') != NULL || strstr(text, "://") != NULL)
		return -ENOENT;
	while (begin > text && strchr(around, begin[-1]) == NULL)
		begin--;
	end = at + strcspn(at, around);
	while (end > at && end[-1] == '.')
		end--;
	if ((size_t)(end - begin) >= sizeof inner)
		return -ENOENT;
	memcpy(inner, begin, (size_t)(end - begin));
	inner[end - begin] = '\0';
	text += strspn(text, " \t\r\n");
	len = text < begin ? name_len(text, (size_t)(begin - text)) : 0;
	if (len >= CATALOG_READER_EMAIL_NAME_BYTES || strchr(inner, '.') == NULL ||
	    catalog_reader_email_find(inner, ret_email) != 0)
		return -ENOENT;
	memcpy(ret_name, text, len);
	ret_name[len] = '\0';
	return 0;
}
