#include "catalog/reader/css.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"

#define SPACE      " \t\r\n\f"
#define SEPARATORS SPACE ">"

static constexpr size_t RULES_MAX = 10000;

/* A declaration's weight is its importance, then its specificity.  The last of equals wins. */
enum : uint32_t {
	ELEMENT = 1,
	CLASS = 1 << 8,
	ID = 1 << 16,
	INLINE = 1 << 29,
	IMPORTANT = 1 << 30
};

enum property { DECORATION, DISPLAY, VISIBILITY, PROPERTIES };

struct declaration {
	uint32_t weight; /* 0: none */
	bool is_on;      /* it strikes or hides */
};

struct rule {
	size_t selector; /* an offset in css->selectors */
	struct declaration declarations[PROPERTIES];
};

struct open {
	size_t name, id, classes; /* offsets in css->names */
	struct catalog_reader_css_look look;
};

static bool is_word(const char *text, size_t len, const char *word)
{
	return len == strlen(word) && strncasecmp(text, word, len) == 0;
}

/* Whether a list of words has one of len bytes. */
static bool has_word(const char *list, const char *separators, const char *word, size_t len)
{
	while (*(list += strspn(list, separators)) != '\0' && *list != ';') {
		size_t here = strcspn(list, separators);

		here = strcspn(list, ";") < here ? strcspn(list, ";") : here;
		if (here == len && strncasecmp(list, word, len) == 0)
			return true;
		list += here;
	}
	return false;
}

static bool has_value(const char *values, const char *word)
{
	return has_word(values, SPACE "!", word, strlen(word));
}

static void apply(struct declaration *old, struct declaration next)
{
	if (next.weight > 0 && next.weight >= old->weight)
		*old = next;
}

/* Apply declarations such as "color: red; display: none".  Returns whether one is relevant. */
static bool declare(const char *text, uint32_t weight, struct declaration found[PROPERTIES])
{
	bool is_relevant = false;

	for (; *(text += strspn(text, SPACE ";")) != '\0'; text += strcspn(text, ";")) {
		const size_t len = strcspn(text, SPACE ":;");
		const char *values = text + len + strspn(text + len, SPACE ":");
		struct declaration one = {
			.weight = weight + (has_value(values, "important") ? IMPORTANT : 0)};
		enum property property;

		if (is_word(text, len, "display")) {
			property = DISPLAY;
			one.is_on = has_value(values, "none");
		} else if (is_word(text, len, "visibility")) {
			property = VISIBILITY;
			one.is_on = has_value(values, "hidden") || has_value(values, "collapse");
		} else if (is_word(text, len, "text-decoration") ||
			   is_word(text, len, "text-decoration-line")) {
			property = DECORATION;
			one.is_on = has_value(values, "line-through");
		} else {
			continue;
		}
		apply(&found[property], one);
		is_relevant = true;
	}
	return is_relevant;
}

/* --- style sheets ------------------------------------------------------------------------ */

static uint32_t specificity(const char *selector)
{
	uint32_t weight = ELEMENT; /* above the browser's defaults, even for "*" */

	for (const char *at = selector; *at != '\0' && weight < INLINE / 2; at++)
		if (*at == '#' || *at == '.')
			weight += *at == '#' ? ID : CLASS;
		else if (strchr(SEPARATORS "*", *at) == NULL &&
			 (at == selector || strchr(SEPARATORS, at[-1]) != NULL))
			weight += ELEMENT;
	return weight;
}

static int add_rules(struct catalog_reader_css *css, char *selectors, const char *declarations)
{
	int r = 0;

	/* The commas of ":is(a, b)" do not separate selectors. */
	for (char *at = selectors; (at = strchr(at, '(')) != NULL;)
		for (; *at != '\0' && *at != ')'; at++)
			*at = ':';
	for (char *selector; r == 0 && (selector = strsep(&selectors, ",")) != NULL;) {
		struct rule rule = {.selector = css->selectors.len};

		if (strpbrk(selector, ":[+~\\") != NULL ||
		    selector[strspn(selector, SEPARATORS)] == '\0')
			continue;
		if (!declare(declarations, specificity(selector), rule.declarations))
			break;
		if (css->rules.len / sizeof rule == RULES_MAX)
			return -E2BIG;
		r = catalog_buffer_append(&css->selectors, selector, strlen(selector) + 1);
		if (r == 0)
			r = catalog_buffer_append(&css->rules, &rule, sizeof rule);
	}
	return r;
}

static void blank_comments(char *sheet)
{
	for (char *at = sheet; *at != '\0'; at++) {
		const char *end = strncmp(at, "/*", 2) == 0 ? strstr(at + 2, "*/") : NULL;

		if (end != NULL)
			memset(at, ' ', (size_t)(end - at) + 2);
		else if (strncmp(at, "/*", 2) == 0)
			at[0] = at[1] = '\0';
		else if (strncmp(at, "<!--", 4) == 0 || strncmp(at, "-->", 3) == 0)
			memset(at, ' ', *at == '<' ? 4 : 3);
		if (*at == '\0')
			break;
	}
}

/* The brace that closes a block, or the end of the text. */
static char *end_of_block(char *text)
{
	for (size_t depth = 1; *text != '\0'; text++)
		if ((depth += (size_t)((*text == '{') - (*text == '}'))) == 0)
			break;
	return text;
}

int catalog_reader_css_add(struct catalog_reader_css *css, char *sheet)
{
	int r = 0;

	blank_comments(sheet);
	while (r == 0 && *sheet != '\0') {
		char *prelude = sheet + strspn(sheet, SPACE), *block, *end;
		char stop;

		block = prelude + strcspn(prelude, "{};");
		stop = *block;
		*block = '\0';
		sheet = block += stop != '\0';
		/* The rules within "@media screen" apply like any others. */
		if (stop != '{' || (*prelude == '@' && strchr(prelude, '(') == NULL &&
				    strcasestr(prelude, "print") == NULL))
			continue;
		end = end_of_block(block);
		sheet = end + (*end != '\0');
		*end = '\0';
		if (*prelude != '@')
			r = add_rules(css, prelude, block);
	}
	return r;
}

/* --- elements ---------------------------------------------------------------------------- */

/* Whether an element matches a selector such as "td.old", which has len bytes. */
static bool matches(const struct catalog_reader_css *css, const struct open *element,
		    const char *selector, size_t len)
{
	const char *names = (const char *)css->names.bytes;

	for (const char *end = selector + len; selector < end; selector += len) {
		const char kind = *selector;
		const size_t list = kind == '.'   ? element->classes
				    : kind == '#' ? element->id
						  : element->name;

		selector += kind == '.' || kind == '#';
		len = strcspn(selector, SEPARATORS ".#");
		if (kind != '*' && !has_word(names + list, SPACE, selector, len))
			return false;
	}
	return true;
}

/* Match the last part of a selector with the innermost element, and the others with ancestors. */
static bool selects(const struct catalog_reader_css *css, const char *selector)
{
	const struct open *open = (const struct open *)css->open.bytes;
	size_t count = css->open.len / sizeof *open, end = strlen(selector);

	for (bool is_last = true;; is_last = false) {
		size_t start;

		while (end > 0 && strchr(SEPARATORS, selector[end - 1]) != NULL)
			end--;
		if (end == 0)
			return true;
		start = end;
		while (start > 0 && strchr(SEPARATORS, selector[start - 1]) == NULL)
			start--;
		while (count > 0 && !matches(css, &open[count - 1], selector + start, end - start))
			count = is_last ? 0 : count - 1;
		if (count-- == 0)
			return false;
		end = start;
	}
}

static int add_name(struct catalog_reader_css *css, const char *name, size_t *ret_offset)
{
	name = name != NULL ? name : "";
	*ret_offset = css->names.len;
	return catalog_buffer_append(&css->names, name, strlen(name) + 1);
}

int catalog_reader_css_enter(struct catalog_reader_css *css,
			     const struct catalog_reader_css_element *element)
{
	const struct rule *rules = (const struct rule *)css->rules.bytes;
	struct declaration found[PROPERTIES] = {};
	struct open open = {.look = catalog_reader_css_look(css)};
	int r = add_name(css, element->name, &open.name);

	if (r == 0)
		r = add_name(css, element->id, &open.id);
	if (r == 0)
		r = add_name(css, element->classes, &open.classes);
	if (r == 0)
		r = catalog_buffer_append(&css->open, &open, sizeof open);
	if (r != 0)
		return r;
	for (size_t i = 0; i < css->rules.len / sizeof *rules; i++)
		if (selects(css, (const char *)css->selectors.bytes + rules[i].selector))
			for (size_t k = 0; k < PROPERTIES; k++)
				apply(&found[k], rules[i].declarations[k]);
	if (element->style != NULL)
		(void)declare(element->style, INLINE, found); /* found has the result */
	/* No style overrides the markup, because that states the author's intention. */
	open.look.is_struck |=
		found[DECORATION].is_on || catalog_one_of_words(element->name, "s strike del");
	open.look.is_hidden |= found[DISPLAY].is_on || found[VISIBILITY].is_on ||
			       element->is_hidden || strcmp(element->name, "template") == 0;
	memcpy(css->open.bytes + css->open.len - sizeof open, &open, sizeof open);
	return 0;
}

void catalog_reader_css_leave(struct catalog_reader_css *css)
{
	if (css->open.len == 0)
		return;
	css->open.len -= sizeof(struct open);
	css->names.len = ((const struct open *)(css->open.bytes + css->open.len))->name;
}

struct catalog_reader_css_look catalog_reader_css_look(const struct catalog_reader_css *css)
{
	return css->open.len == 0
		       ? (struct catalog_reader_css_look){}
		       : ((const struct open *)(css->open.bytes + css->open.len))[-1].look;
}

void catalog_reader_css_close(struct catalog_reader_css *css)
{
	catalog_buffer_close(&css->rules);
	catalog_buffer_close(&css->selectors);
	catalog_buffer_close(&css->open);
	catalog_buffer_close(&css->names);
}
