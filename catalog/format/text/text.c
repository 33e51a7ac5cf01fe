/* A description that holds "a < b" is no HTML, and one with a stray "<br>" is.  So a "<" counts
 * only before a tag that HTML knows, and a "&" only before a reference that it knows; all else
 * stays.  Text without clear markup keeps even those tags: "<code>_<year>.csv".
 */
#include "catalog/format/text/text.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/html_reference.h"
#include "catalog/base/scan.h"
#include "catalog/base/url.h"

/* Where Word and web pages may break a word; it would not be found with one in it. */
#define SOFT_HYPHEN "\xc2\xad"

#define NAME_BYTES_MAX 16
#define WORD_BYTES_MAX 200 /* longer ones are cut within; Chinese has no spaces */
#define TAG_BYTES_MAX  4096 /* with its attributes; a bound on how far each "<" is looked after */

/* What a tag becomes. */
enum tag { TAG_NONE, TAG_INLINE, TAG_LINK, TAG_BLOCK, TAG_ITEM, TAG_CELL, TAG_HIDDEN };

static const struct {
	const char *name;
	enum tag tag;
} tags[] = {
	{"a", TAG_LINK},        {"abbr", TAG_INLINE},      {"b", TAG_INLINE},
	{"big", TAG_INLINE},    {"blockquote", TAG_BLOCK}, {"body", TAG_BLOCK},
	{"br", TAG_BLOCK},      {"center", TAG_BLOCK},     {"cite", TAG_INLINE},
	{"code", TAG_INLINE},   {"dd", TAG_BLOCK},         {"div", TAG_BLOCK},
	{"dl", TAG_BLOCK},      {"dt", TAG_BLOCK},         {"em", TAG_INLINE},
	{"font", TAG_INLINE},   {"h1", TAG_BLOCK},         {"h2", TAG_BLOCK},
	{"h3", TAG_BLOCK},      {"h4", TAG_BLOCK},         {"h5", TAG_BLOCK},
	{"h6", TAG_BLOCK},      {"hr", TAG_BLOCK},         {"html", TAG_BLOCK},
	{"i", TAG_INLINE},      {"img", TAG_INLINE},       {"li", TAG_ITEM},
	{"ol", TAG_BLOCK},      {"p", TAG_BLOCK},          {"pre", TAG_BLOCK},
	{"script", TAG_HIDDEN}, {"small", TAG_INLINE},     {"span", TAG_INLINE},
	{"strong", TAG_INLINE}, {"style", TAG_HIDDEN},     {"sub", TAG_INLINE},
	{"sup", TAG_INLINE},    {"table", TAG_BLOCK},      {"tbody", TAG_BLOCK},
	{"td", TAG_CELL},       {"th", TAG_CELL},          {"thead", TAG_BLOCK},
	{"tr", TAG_BLOCK},      {"u", TAG_INLINE},         {"ul", TAG_BLOCK},
};

/* Recognise a tag at text[0] == '<'.  *ret_len is how far it reaches. */
static enum tag find_tag(const char *text, size_t len, size_t *ret_len)
{
	char name[NAME_BYTES_MAX];
	const char *end = memchr(text, '>', len < TAG_BYTES_MAX ? len : TAG_BYTES_MAX);
	size_t i = 1, n = 0;

	if (end == NULL)
		return TAG_NONE;
	*ret_len = (size_t)(end - text) + 1;
	if (text[i] == '/')
		i++;
	while (i < *ret_len && n < sizeof name - 1 &&
	       ((text[i] | 0x20) >= 'a' && (text[i] | 0x20) <= 'z'))
		name[n++] = text[i++];
	while (n > 0 && i < *ret_len && n < sizeof name - 1 && text[i] >= '0' && text[i] <= '9')
		name[n++] = text[i++];
	name[n] = '\0';
	if (n == 1 && (name[0] | 0x20) == 'o' && text[i] == ':')
		return TAG_INLINE; /* "<o:p>" of Word */
	if (strchr(" \t\r\n/>", text[i]) == NULL)
		return TAG_NONE;
	for (size_t t = 0; t < sizeof tags / sizeof *tags; t++)
		if (strcasecmp(name, tags[t].name) == 0)
			return text[1] != '/'             ? tags[t].tag
			       : tags[t].tag == TAG_ITEM ? TAG_BLOCK
			       : tags[t].tag == TAG_CELL ? TAG_INLINE
							 : tags[t].tag;
	return TAG_NONE;
}

/* Whether a known tag cannot be a placeholder ("<table>") or a comparison ("a<b and c>d"). */
static bool is_clear_markup(const char *tag, size_t len)
{
	static const char *const bare[] = {"br", "div", "h1", "h2", "h3", "h4",     "hr",
					   "html", "li", "ol", "p",  "strong", "ul"};
	size_t name_end = 1, i;

	if (tag[1] == '/' || tag[len - 2] == '/')
		return true;
	while (isalnum((unsigned char)tag[name_end]))
		name_end++;
	for (i = name_end; isspace((unsigned char)tag[i]);)
		i++;
	for (size_t k = 0; tag[i] == '>' && k < sizeof bare / sizeof *bare; k++)
		if (strlen(bare[k]) == name_end - 1 &&
		    strncasecmp(tag + 1, bare[k], name_end - 1) == 0)
			return true;
	if (!isalpha((unsigned char)tag[i]))
		return false;
	while (isalpha((unsigned char)tag[i]) || tag[i] == '-')
		i++;
	return tag[i + (tag[i] == ' ')] == '='; /* an attribute */
}

static bool is_html(const char *text, size_t len)
{
	for (size_t i = 0, used; i < len; i++) {
		const char *tag = memchr(text + i, '<', len - i);

		if (tag == NULL)
			break;
		i = (size_t)(tag - text);
		if (find_tag(tag, len - i, &used) != TAG_NONE && is_clear_markup(tag, used))
			return true;
	}
	return false;
}

/* Skip what stands between <script> or <style> and its end. */
static size_t skip_hidden(const char *text, size_t len)
{
	for (size_t i = 1; i + 2 < len; i++)
		if (text[i] == '<' && text[i + 1] == '/') {
			const char *end = memchr(text + i, '>', len - i);

			return end == NULL ? len : (size_t)(end - text) + 1;
		}
	return len;
}

static int put_tag(enum tag tag, struct catalog_buffer *buffer, size_t start)
{
	bool is_line_start = buffer->len == start || buffer->bytes[buffer->len - 1] == '\n';
	int r = 0;

	switch (tag) {
	case TAG_BLOCK:
	case TAG_ITEM:
		if (!is_line_start)
			r = catalog_buffer_append(buffer, "\n", 1);
		if (r == 0 && tag == TAG_ITEM)
			r = catalog_buffer_append(buffer, "- ", 2);
		return r;
	case TAG_CELL:
		return is_line_start || isspace(buffer->bytes[buffer->len - 1])
			       ? 0
			       : catalog_buffer_append(buffer, " ", 1);
	case TAG_NONE:
	case TAG_INLINE:
	case TAG_LINK:
	case TAG_HIDDEN: break;
	}
	return 0;
}

/* --- links ------------------------------------------------------------------------------ */

/* The open <a>: its address, still as HTML, and where its text begins in the buffer. */
struct link {
	const char *address;
	size_t len, start;
};

/* The value of href in a tag; *ret_len is 0 if it has none. */
static const char *find_address(const char *tag, size_t len, size_t *ret_len)
{
	static const char name[] = "href";
	size_t i = 2, end;

	*ret_len = 0;
	while (i + sizeof name < len && (strncasecmp(tag + i, name, sizeof name - 1) != 0 ||
					 strchr(" \t\r\n\"'", tag[i - 1]) == NULL))
		i++;
	i += sizeof name - 1;
	while (i < len && strchr(" \t\r\n=", tag[i]) != NULL)
		i++;
	if (i >= len)
		return NULL;
	if (tag[i] == '"' || tag[i] == '\'') {
		const char *quote = memchr(tag + i + 1, tag[i], len - i - 1);

		*ret_len = quote == NULL ? 0 : (size_t)(quote - tag) - i - 1;
		return tag + i + 1;
	}
	for (end = i; end < len && strchr(" \t\r\n>", tag[end]) == NULL;)
		end++;
	*ret_len = end - i;
	return tag + i;
}

int catalog_reader_text_address(const char *address, size_t start, struct catalog_buffer *buffer)
{
	struct catalog_span core;

	if (strstr(address, "://") == NULL)
		return 0; /* a place on the source's own page */
	core = catalog_url_core(address);
	if (buffer->len > start &&
	    memmem(buffer->bytes + start, buffer->len - start, core.bytes, core.len) != NULL)
		return 0;
	if (buffer->len == start)
		return catalog_buffer_append(buffer, address, strlen(address));
	while (buffer->len > start && buffer->bytes[buffer->len - 1] == ' ')
		buffer->len--;
	return catalog_buffer_print(buffer, " (%s)", address);
}

/* Begin a link, or end it with its address behind its text. */
static int put_link(const char *tag, size_t len, struct link *link, struct catalog_buffer *buffer)
{
	struct catalog_buffer address = {0};
	char bytes[4];
	size_t count = 0;
	int r = 0;

	if (tag[1] != '/') {
		link->address = find_address(tag, len, &link->len);
		link->start = buffer->len;
		return 0;
	}
	for (size_t i = 0; i < link->len && r == 0;) {
		size_t used = link->address[i] == '&'
				      ? catalog_html_reference_read(link->address + i,
								    link->len - i, bytes, &count)
				      : 0;

		r = used > 0 ? catalog_buffer_append(&address, bytes, count)
			     : catalog_buffer_append(&address, link->address + i, 1);
		i += used > 0 ? used : 1;
	}
	if (r == 0)
		r = catalog_buffer_append(&address, "", 1);
	if (r == 0 && link->len > 0 && link->start <= buffer->len)
		r = catalog_reader_text_address((const char *)address.bytes, link->start, buffer);
	catalog_buffer_close(&address);
	link->len = 0;
	return r;
}

/* --- plain text ------------------------------------------------------------------------- */

static size_t trim(struct catalog_span *text)
{
	while (text->len > 0 && text->bytes[0] <= ' ' &&
	       strchr(" \t\r\n", text->bytes[0]) != NULL && text->bytes[0] != 0) {
		text->bytes++;
		text->len--;
	}
	while (text->len > 0 && text->bytes[text->len - 1] <= ' ')
		text->len--;
	return text->len;
}

/* "&lt;p&gt;Wells&lt;/p&gt;": HTML that a program has written as the text of HTML.  Appends it as it
 * was, if text is such.  Returns 0, -ENOENT if it is not, -ENOMEM. */
static int unwrap(const char *text, size_t len, struct catalog_buffer *html)
{
	size_t used, count = 0;
	char bytes[4];
	int r = 0;

	if (len < 8 || memcmp(text, "&lt;", 4) != 0 || memcmp(text + len - 4, "&gt;", 4) != 0)
		return -ENOENT;
	for (size_t i = 0; r == 0 && i < len; i += used > 0 ? used : 1) {
		used = text[i] == '&'
			       ? catalog_html_reference_read(text + i, len - i, bytes, &count)
			       : 0;
		r = used > 0 ? catalog_buffer_append(html, bytes, count)
			     : catalog_buffer_append(html, text + i, 1);
	}
	if (r == 0 && find_tag((const char *)html->bytes, html->len, &used) == TAG_NONE)
		return -ENOENT;
	return r;
}

/* How many bytes stay as they are before the first that may not: a control character, a tag, a
 * reference, or one of U+0080 to U+009F. */
static size_t plain_bytes(const char *text, size_t len)
{
	static const struct catalog_scan plain = {{'<', '&', 0x7f, 0xc2}, .below = ' '};
	size_t i = catalog_scan_len(text, len, &plain);

	while (i < len && (text[i] == '\n' || text[i] == '\t')) {
		i++;
		i += catalog_scan_len(text + i, len - i, &plain);
	}
	return i;
}

int catalog_reader_text_clean(struct catalog_span span, struct catalog_buffer *buffer,
			      bool *ret_repaired)
{
	size_t start = buffer->len, len = trim(&span), used, count = 0, i = 0;
	const char *text = (const char *)span.bytes;
	struct link link = {0};
	struct catalog_buffer html = {0};
	bool repaired = false, has_tags = is_html(text, len);
	char bytes[4];
	int r = unwrap(text, len, &html);

	if (r == 0)
		r = catalog_reader_text_clean(catalog_buffer_span(&html), buffer, ret_repaired);
	catalog_buffer_close(&html);
	if (r == 0)
		*ret_repaired = true;
	if (r != -ENOENT)
		return r;
	r = 0;
	while (i < len && r == 0) {
		size_t plain = plain_bytes(text + i, len - i);
		enum tag tag =
			has_tags && text[i] == '<' ? find_tag(text + i, len - i, &used) : TAG_NONE;

		if (plain > 0) {
			r = catalog_buffer_append(buffer, text + i, plain);
			i += plain;
		} else if (tag != TAG_NONE) {
			repaired = true;
			r = tag == TAG_LINK ? put_link(text + i, used, &link, buffer)
					    : put_tag(tag, buffer, start);
			i += tag == TAG_HIDDEN ? skip_hidden(text + i, len - i) : used;
		} else if (text[i] == '&' && (used = catalog_html_reference_read(
						      text + i, len - i, bytes, &count)) > 0) {
			repaired = true;
			r = catalog_buffer_append(buffer, bytes, count);
			i += used;
		} else if (text[i] == '\r') {
			if (i + 1 >= len || text[i + 1] != '\n')
				r = catalog_buffer_append(buffer, "\n", 1);
			i++;
		} else if (((unsigned char)text[i] < ' ' && strchr("\n\t", text[i]) == NULL) ||
			   text[i] == 0x7f || text[i] == '\0') {
			repaired = true;
			i++;
		} else if (len - i >= 2 && memcmp(text + i, SOFT_HYPHEN, 2) == 0) {
			i += 2;
		} else if ((unsigned char)text[i] == 0xc2 && i + 1 < len &&
			   (unsigned char)text[i + 1] >= 0x80 &&
			   (unsigned char)text[i + 1] < 0xa0) {
			const char *was =
				catalog_html_reference_control((unsigned char)text[i + 1]);

			repaired = true;
			r = catalog_buffer_append(buffer, was, strlen(was));
			i += 2;
		} else {
			r = catalog_buffer_append(buffer, text + i++, 1);
		}
	}
	while (r == 0 && buffer->len > start && buffer->bytes[buffer->len - 1] <= ' ')
		buffer->len--;
	if (r == 0)
		*ret_repaired = repaired;
	return r;
}

/* --- one line, and how long ------------------------------------------------------------- */

static int append_spaces(struct catalog_buffer *line, size_t count)
{
	int r = catalog_buffer_reserve(line, count);

	if (r != 0)
		return r;
	memset(line->bytes + line->len, ' ', count);
	line->len += count;
	return 0;
}

/* Most of a line is no control character, nor may be the first byte of one, and has its spaces
 * between words. */
static size_t solid_bytes(const char *text, size_t len)
{
	static const struct catalog_scan plain = {{0x7f, 0xc2, 0x7f, 0xc2}, .below = ' '};
	size_t i = text[0] == ' ' ? 0 : catalog_scan_len(text, len, &plain);

	while (i > 0 && text[i - 1] == ' ')
		i--;
	return i;
}

int catalog_reader_text_line(const char *text, struct catalog_buffer *line, bool *ret_changed)
{
	const char *end = text + strlen(text);
	int r = 0;

	for (; text < end && r == 0; text++) {
		unsigned char byte = (unsigned char)*text;
		size_t solid = solid_bytes(text, (size_t)(end - text));

		if (solid > 0) {
			r = catalog_buffer_append(line, text, solid);
			text += solid - 1;
			continue;
		}
		if (strchr(" \t\r\n", *text) != NULL) {
			/* A run with a line end in it is one space; spaces alone stay. */
			size_t run = strspn(text, " \t\r\n");
			bool is_plain = strspn(text, " ") >= run;

			if (text[run] != '\0' && line->len > 0)
				r = append_spaces(line, is_plain ? run : 1);
			text += run - 1;
			continue;
		}
		if (byte < 0x20 || byte == 0x7f) {
			*ret_changed = true;
			continue;
		}
		if (strncmp(text, SOFT_HYPHEN, 2) == 0) {
			text++;
			continue;
		}
		if (byte == 0xc2 && (unsigned char)text[1] >= 0x80 &&
		    (unsigned char)text[1] < 0xa0) {
			const char *was = catalog_html_reference_control((unsigned char)text[1]);

			*ret_changed = true;
			r = catalog_buffer_append(line, was, strlen(was));
			text++;
			continue;
		}
		r = catalog_buffer_append(line, text, 1);
	}
	while (r == 0 && line->len > 0 && line->bytes[line->len - 1] == ' ')
		line->len--;
	if (r == 0)
		r = catalog_buffer_append(line, "", 1);
	if (r == 0)
		line->len--;
	return r;
}

size_t catalog_reader_text_cut(const char *text, size_t len, size_t len_max)
{
	size_t end = len_max, word;

	if (len <= len_max)
		return len;
	while (end > 0 && ((unsigned char)text[end] & 0xc0) == 0x80)
		end--; /* within a character */
	for (word = end; word > 0 && end - word < WORD_BYTES_MAX; word--)
		if (strchr(" \t\r\n", text[word]) != NULL)
			break;
	if (word > 0 && end - word < WORD_BYTES_MAX)
		end = word;
	while (end > 0 && strchr(" \t\r\n", text[end - 1]) != NULL)
		end--;
	return end;
}
