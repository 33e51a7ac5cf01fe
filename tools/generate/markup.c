#include "tools/generate/markup.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

static bool is_among(const char *name, const char *const *names)
{
	for (; *names != NULL; names++)
		if (strcasecmp(name, *names) == 0)
			return true;
	return false;
}

static bool append(char name[MARKUP_NAME_BYTES], char c)
{
	size_t len = strlen(name);

	if (len + 1 == MARKUP_NAME_BYTES)
		return false;
	name[len] = c;
	name[len + 1] = '\0';
	return true;
}

static bool is_url(const struct markup *markup)
{
	static const char *const names[] = {"href",   "src",  "action",   "formaction", "cite",
					    "poster", "data", "data-url", NULL};

	return markup->state == MARKUP_VALUE && is_among(markup->attribute, names);
}

/* Whether the literal start of a URL keeps it on this server, whatever follows. */
static bool is_path(const char *prefix)
{
	return prefix[0] == '#' ||
	       (prefix[0] == '/' && (isalnum((unsigned char)prefix[1]) || prefix[1] == '?'));
}

bool markup_is_local_link(const struct markup *markup)
{
	return markup->state == MARKUP_VALUE && strcmp(markup->element, "a") == 0 &&
	       strcmp(markup->attribute, "href") == 0 && markup->prefix[0] == '/';
}

bool markup_is_url_start(const struct markup *markup)
{
	return is_url(markup) && markup->prefix[0] == '\0' && !markup->is_prefix_closed;
}

static const char *end_name(struct markup *markup)
{
	static const char *const code[] = {"script", "style", "iframe",  "object", "embed",
					   "base",   "set",   "animate", NULL};

	if (markup->state == MARKUP_ELEMENT && markup->element[0] == '\0')
		return "\"<\" does not start a tag; write &lt;";
	if (markup->state == MARKUP_ELEMENT && is_among(markup->element, code))
		return "this element can load or run code; use the helpers script and stylesheet";
	markup->state = MARKUP_AFTER;
	return NULL;
}

/* Whether the attribute that has just ended is a tag's first, and makes it a description. */
static bool starts_description(const struct markup *markup)
{
	if (markup->values != 1 || strcmp(markup->element, "meta") != 0 || markup->is_prefix_closed)
		return false;
	if (strcmp(markup->attribute, "name") == 0)
		return strcmp(markup->prefix, "description") == 0;
	return strcmp(markup->attribute, "property") == 0 && strncmp(markup->prefix, "og:", 3) == 0;
}

static const char *next_in_value(struct markup *markup, char c)
{
	if (markup->is_description && strcmp(markup->attribute, "content") != 0)
		return "a description can have no further attribute but content";
	if (c == '"') {
		markup->is_description |= starts_description(markup);
		markup->state = MARKUP_AFTER;
		return NULL;
	}
	if (markup->is_whole_url)
		return "a value that starts a URL must be the whole URL";
	if (c == '<' || c == '>')
		return "\"<\" or \">\" in an attribute; close the quote, or write &lt; or &gt;";
	markup->has_query = markup->has_query || c == '?';
	if (!markup->is_prefix_closed)
		markup->is_prefix_closed = !append(markup->prefix, c);
	return NULL;
}

static const char *next_in_tag(struct markup *markup, char c)
{
	bool is_element = markup->state == MARKUP_ELEMENT;
	bool is_start = is_element && markup->element[0] == '\0';
	const char *error;

	if (is_start ? isalpha((unsigned char)c) || c == '/' || c == '!'
		     : isalnum((unsigned char)c) ||
			       (c == '-' && strcmp(markup->element, "!") != 0)) {
		if (markup->state == MARKUP_AFTER)
			return "a space is missing before an attribute";
		if (markup->state == MARKUP_SPACE) {
			markup->attribute[0] = '\0';
			markup->state = MARKUP_ATTRIBUTE;
		}
		return append(is_element ? markup->element : markup->attribute, c)
			       ? NULL
			       : "the name of an element or attribute is too long";
	}
	if (c == '=' && markup->state == MARKUP_ATTRIBUTE) {
		markup->state = MARKUP_EQUALS;
		return NULL;
	}
	error = end_name(markup);
	if (error == NULL && c != ' ' && c != '>' && c != '/')
		error = "unexpected character in a tag; for a comment write {{! ... }}";
	markup->state = c == '>' ? MARKUP_TEXT : c == ' ' ? MARKUP_SPACE : MARKUP_AFTER;
	return error;
}

const char *markup_next(struct markup *markup, char c)
{
	if (markup->state == MARKUP_TEXT) {
		if (c == '<')
			*markup =
				(struct markup){.state = MARKUP_ELEMENT, .tags = markup->tags + 1};
		return NULL;
	}
	if (markup->state == MARKUP_VALUE)
		return next_in_value(markup, c);
	if (markup->state != MARKUP_EQUALS)
		return next_in_tag(markup, c);
	markup->state = MARKUP_VALUE;
	markup->values++;
	markup->prefix[0] = '\0';
	markup->is_prefix_closed = markup->is_whole_url = markup->has_query = false;
	return c == '"' ? NULL : "an attribute value must be in double quotes";
}

const char *markup_value(struct markup *markup, enum node_template_position *ret_position)
{
	static const char *const code[] = {"style", "srcdoc", "srcset", "ping", "content", NULL};

	*ret_position = NODE_TEMPLATE_IN_TEXT;
	if (markup->state == MARKUP_TEXT)
		return NULL;
	if (markup->state != MARKUP_VALUE)
		return "a value in a tag must be inside a quoted attribute";
	if (strncasecmp(markup->attribute, "on", 2) == 0 ||
	    (is_among(markup->attribute, code) && !markup->is_description))
		return "a value cannot be escaped for this attribute";
	*ret_position = NODE_TEMPLATE_IN_ATTRIBUTE;
	markup->is_prefix_closed = true;
	if (!is_url(markup) || strcmp(markup->prefix, "mailto:") == 0 ||
	    strcmp(markup->prefix, "data:image/png;base64,") == 0)
		return NULL;
	*ret_position = NODE_TEMPLATE_IN_URL;
	if (is_path(markup->prefix))
		return NULL;
	if (markup->prefix[0] != '\0' || markup->is_whole_url)
		return "a value in a URL must be the whole URL, or follow a path or \"mailto:\"";
	*ret_position = NODE_TEMPLATE_AS_URL;
	markup->is_whole_url = true;
	return NULL;
}

const char *markup_section(struct markup *markup)
{
	if (markup->state == MARKUP_TEXT)
		return NULL;
	if (markup->state == MARKUP_EQUALS)
		return "an attribute value must be in double quotes";
	if (markup->state != MARKUP_VALUE)
		return end_name(markup);
	markup->is_prefix_closed = true;
	return !is_url(markup) || is_path(markup->prefix) ? NULL
							  : "a section in a URL must follow a path";
}

const char *markup_section_end(struct markup *markup, const struct markup *start)
{
	const char *error = markup_section(markup);

	if (error != NULL || (markup->state == MARKUP_TEXT && start->state == MARKUP_TEXT))
		return error;
	if (markup->state != start->state || markup->tags != start->tags ||
	    (markup->state == MARKUP_VALUE && markup->values != start->values))
		return "a section must end in the text, tag or attribute in which it starts";
	return is_url(markup) && markup->has_query != start->has_query
		       ? "the \"?\" of a URL must be outside sections"
		       : NULL;
}
