#include "tools/reader/tag.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/text.h"

/* Where the name of the tag that begins at "<" stands, behind its prefix. */
static struct catalog_span name_at(struct catalog_span text, size_t at)
{
	size_t begin = at + 1, end = begin;

	for (; end < text.len; end++) {
		uint8_t c = text.bytes[end];

		if (catalog_text_is_space(c) || c == '>' || c == '/' || c == '<')
			break;
		if (c == ':')
			begin = end + 1;
	}
	return (struct catalog_span){text.bytes + begin, end - begin};
}

static bool is_tag(struct catalog_span text, size_t at, const char *name, struct tools_tag *ret_tag)
{
	struct catalog_span found = name_at(text, at);
	const uint8_t *inside = found.bytes + found.len, *end;
	size_t len = (size_t)(text.bytes + text.len - inside);

	if (found.len != strlen(name) || memcmp(found.bytes, name, found.len) != 0)
		return false;
	end = memchr(inside, '>', len);
	if (end == NULL)
		return false;
	ret_tag->is_empty = end > inside && end[-1] == '/';
	ret_tag->inside = (struct catalog_span){inside, (size_t)(end - inside)};
	ret_tag->after = (struct catalog_span){end + 1, len - (size_t)(end - inside) - 1};
	return true;
}

bool tools_tag_find(struct catalog_span text, const char *name, struct tools_tag *ret_tag)
{
	for (size_t at = 0; at < text.len; at++) {
		const uint8_t *found = memchr(text.bytes + at, '<', text.len - at);

		if (found == NULL)
			return false;
		at = (size_t)(found - text.bytes);
		if (is_tag(text, at, name, ret_tag))
			return true;
	}
	return false;
}

bool tools_tag_find_last(struct catalog_span text, const char *name, struct tools_tag *ret_tag)
{
	for (size_t at = text.len; at > 0; at--)
		if (text.bytes[at - 1] == '<' && is_tag(text, at - 1, name, ret_tag))
			return true;
	return false;
}

/* Where what begins at "<" ends, if it is a comment, a declaration or an instruction; else at. */
static size_t skip(struct catalog_span text, size_t at)
{
	static const struct {
		const char *begin, *end;
	} kinds[] = {{"<!--", "-->"}, {"<?", "?>"}, {"<!", ">"}};

	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		size_t len = strlen(kinds[i].begin);
		const uint8_t *end;

		if (text.len - at < len || memcmp(text.bytes + at, kinds[i].begin, len) != 0)
			continue;
		end = memmem(text.bytes + at, text.len - at, kinds[i].end, strlen(kinds[i].end));
		return end == NULL ? text.len : (size_t)(end - text.bytes) + strlen(kinds[i].end);
	}
	return at;
}

bool tools_tag_root(struct catalog_span text, char *ret_name, size_t room)
{
	size_t at = 0;

	while (at < text.len) {
		const uint8_t *found = memchr(text.bytes + at, '<', text.len - at);
		struct catalog_span name;
		size_t end;

		if (found == NULL)
			return false;
		at = (size_t)(found - text.bytes);
		end = skip(text, at);
		if (end != at) {
			at = end;
			continue;
		}
		name = name_at(text, at);
		if (name.len == 0)
			return false;
		if (name.len >= room)
			name.len = room - 1;
		memcpy(ret_name, name.bytes, name.len);
		ret_name[name.len] = '\0';
		return true;
	}
	return false;
}

/* The character of the entity that text begins with, "&amp;" or "&#38;", and its length; 0 if it is
 * none of ASCII.  Tokens and addresses have no others. */
static int entity_of(struct catalog_span text, size_t *ret_len)
{
	static const struct {
		const char *text;
		char character;
	} names[] = {
		{"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&apos;", '\''}};
	const uint8_t *end = memchr(text.bytes, ';', text.len < 10 ? text.len : 10);
	char digits[12] = "";
	long code;

	if (end == NULL)
		return 0;
	*ret_len = (size_t)(end - text.bytes) + 1;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (*ret_len == strlen(names[i].text) &&
		    memcmp(text.bytes, names[i].text, *ret_len) == 0)
			return names[i].character;
	if (*ret_len < 4 || text.bytes[1] != '#')
		return 0;
	memcpy(digits, text.bytes + 2, *ret_len - 3);
	code = digits[0] == 'x' ? strtol(digits + 1, NULL, 16) : strtol(digits, NULL, 10);
	return code > 0 && code < 0x80 ? (int)code : 0;
}

static bool copy(struct catalog_span text, char *ret_text, size_t room)
{
	size_t len = 0;

	while (text.len > 0 && catalog_text_is_space(text.bytes[0]))
		text.bytes++, text.len--;
	while (text.len > 0 && catalog_text_is_space(text.bytes[text.len - 1]))
		text.len--;
	for (size_t at = 0, step; at < text.len; at += step) {
		int c = text.bytes[at], entity = 0;

		if (c == '&')
			entity = entity_of((struct catalog_span){text.bytes + at, text.len - at},
					   &step);
		if (entity == 0)
			step = 1;
		else
			c = entity;
		if (c == '\0' || len + 1 >= room)
			return false;
		ret_text[len++] = (char)c;
	}
	ret_text[len] = '\0';
	return len > 0;
}

bool tools_tag_text(const struct tools_tag *tag, char *ret_text, size_t room)
{
	static const char cdata[] = "<![CDATA[";
	struct catalog_span text = tag->after;
	const uint8_t *end;

	if (tag->is_empty)
		return false;
	if (text.len > strlen(cdata) && memcmp(text.bytes, cdata, strlen(cdata)) == 0) {
		text.bytes += strlen(cdata);
		text.len -= strlen(cdata);
		end = memmem(text.bytes, text.len, "]]>", 3);
	} else {
		end = memchr(text.bytes, '<', text.len);
	}
	if (end == NULL)
		return false;
	return copy((struct catalog_span){text.bytes, (size_t)(end - text.bytes)}, ret_text, room);
}

/* What follows in text after white space, "=" and white space; NULL if there is no "=". */
static const uint8_t *value_after(const uint8_t *at, const uint8_t *end)
{
	bool has_equals = false;

	for (; at < end; at++) {
		if (*at == '=' && !has_equals)
			has_equals = true;
		else if (!catalog_text_is_space(*at))
			break;
	}
	return has_equals && at < end ? at : NULL;
}

bool tools_tag_attribute(const struct tools_tag *tag, const char *name, char *ret_value,
			 size_t room)
{
	const uint8_t *text = tag->inside.bytes, *end = text + tag->inside.len;
	size_t len = strlen(name);

	for (; (size_t)(end - text) > len + 1; text++) {
		const uint8_t *value, *last;

		if (!catalog_text_is_space(text[0]) || memcmp(text + 1, name, len) != 0)
			continue;
		value = value_after(text + 1 + len, end);
		if (value == NULL || (*value != '"' && *value != '\''))
			continue;
		last = memchr(value + 1, *value, (size_t)(end - value - 1));
		return last != NULL &&
		       copy((struct catalog_span){value + 1, (size_t)(last - value - 1)}, ret_value,
			    room);
	}
	return false;
}
