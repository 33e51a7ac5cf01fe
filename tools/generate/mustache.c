/* tools/generate/mustache.c - one pass over the source.  Literal bytes also go through the HTML
 * scanner (markup.h), which tells how each value must be escaped. */
#include "tools/generate/mustache.h"

#include <ctype.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/generate/markup.h"

#define NAME_BYTES     64
#define SENTENCE_BYTES 1024
#define LOWER          "abcdefghijklmnopqrstuvwxyz"

struct tag {
	char sigil; /* '#', '^', '/', '>', '!'; '\0': a value */
	char name[NAME_BYTES];
};

struct section {
	size_t index; /* of its operation */
	struct markup markup;
};

struct parser {
	const char *at;
	unsigned line;
	struct mustache_template *template;
	char *spare;         /* unused part of template->strings */
	bool is_text_open;   /* the last operation is text that may grow */
	bool is_in_fragment; /* of a local link, whose language comes before the "#" */
	struct markup markup;
	struct section sections[MUSTACHE_DEPTH_MAX];
	size_t depth;
	struct mustache_error *error;
};

static int fail(struct parser *parser, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
static int fail(struct parser *parser, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	(void)vsnprintf(parser->error->text, sizeof parser->error->text, format,
			args); /* may cut */
	va_end(args);
	parser->error->line = parser->line;
	return -EBADMSG;
}

static int check(struct parser *parser, const char *message)
{
	return message != NULL ? fail(parser, "%s", message) : 0;
}

/* --- output ------------------------------------------------------------------------------- */

static const char *store(struct parser *parser, const char *text)
{
	const char *copy = parser->spare;

	parser->spare = stpcpy(parser->spare, text) + 1;
	parser->is_text_open = false;
	return copy;
}

static struct node_template_op *emit(struct parser *parser, enum node_template_code code,
				     const char *text)
{
	struct node_template_op *op = &parser->template->ops[parser->template->count++];

	*op = (struct node_template_op){
		.code = code, .text = store(parser, text), .line = parser->line};
	return op;
}

/* End an operation that contains those emitted after it. */
static void end_op(struct parser *parser, struct node_template_op *op)
{
	op->number = parser->template->count - (size_t)(op - parser->template->ops) - 1;
	parser->is_text_open = false;
}

static int emit_byte(struct parser *parser, char c)
{
	if ((c == '"' || c == '#') && markup_is_local_link(&parser->markup)) {
		if (!parser->is_in_fragment)
			emit(parser, NODE_TEMPLATE_LANGUAGE, parser->markup.prefix)->other =
				parser->markup.has_query ? "&amp;" : "?";
		parser->is_in_fragment = c == '#';
	}
	if (c == '/' && markup_is_url_start(&parser->markup))
		emit(parser, NODE_TEMPLATE_PREFIX, "");
	if (!parser->is_text_open)
		emit(parser, NODE_TEMPLATE_TEXT, "");
	parser->is_text_open = true;
	parser->template->ops[parser->template->count - 1].number++;
	parser->spare[-1] = c;
	*parser->spare++ = '\0';
	return check(parser, markup_next(&parser->markup, c));
}

static int emit_value(struct parser *parser, const char *name)
{
	struct node_template_op *op = emit(parser, NODE_TEMPLATE_VALUE, name);

	return check(parser, markup_value(&parser->markup, &op->position));
}

/* --- input -------------------------------------------------------------------------------- */

static bool is_at_tag(const struct parser *parser)
{
	return parser->at[0] == '{' && parser->at[1] == '{';
}

/* Skip a line break and the indentation after it.  Returns whether there was one. */
static bool skip_break(struct parser *parser)
{
	size_t len = strspn(parser->at, "\r");

	if (parser->at[len] != '\n')
		return false;
	parser->at += len + 1;
	parser->at += strspn(parser->at, " \t");
	parser->line++;
	return true;
}

static bool is_name(const char *name)
{
	size_t len = strlen(name);

	if (strcmp(name, ".") == 0 || strcmp(name, "-first") == 0)
		return true;
	return islower((unsigned char)name[0]) && name[len - 1] != '.' &&
	       strstr(name, "..") == NULL &&
	       strspn(name, LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.") == len;
}

static int read_tag(struct parser *parser, struct tag *ret_tag)
{
	const char *at = parser->at + 2, *end = strstr(at, "}}");
	size_t len;

	*ret_tag = (struct tag){0};
	if (end == NULL)
		return fail(parser, "\"{{\" has no \"}}\"");
	if (*at == '{' || *at == '&')
		return fail(parser, "unescaped output is not supported; use {{name}} or a helper");
	if (strchr("#^/>!", *at) != NULL)
		ret_tag->sigil = *at++;
	parser->at = end + 2;
	if (ret_tag->sigil == '!') {
		for (; at < end; at++)
			parser->line += *at == '\n';
		return 0;
	}
	at += strspn(at, " ");
	for (len = (size_t)(end - at); len > 0 && at[len - 1] == ' ';)
		len--;
	if (len < sizeof ret_tag->name)
		memcpy(ret_tag->name, at, len);
	return is_name(ret_tag->name) ? 0
				      : fail(parser, "\"%.*s\" is not a valid name", (int)len, at);
}

/* Read one byte of literal markup, or a line break. */
static int read_literal(struct parser *parser)
{
	if (!skip_break(parser))
		return emit_byte(parser, *parser->at++);
	if (*parser->at == '\0')
		return 0;
	return emit_byte(parser, parser->markup.state == MARKUP_TEXT ? '\n' : ' ');
}

/* --- sentences ---------------------------------------------------------------------------- */

struct sentence {
	struct node_template_op *op;
	bool is_plural;
	char key[SENTENCE_BYTES + NAME_BYTES + 4], mark[NAME_BYTES]; /* mark: the open one, or "" */
	size_t len;
};

static void add_to_key(struct sentence *sentence, const char *before, const char *name, char after)
{
	char *end = stpcpy(stpcpy(sentence->key + sentence->len, before), name);

	*end++ = after;
	sentence->len = (size_t)(end - sentence->key);
}

/* Compile the start tag of a mark: a link if it has attributes, else the element of its name. */
static int read_mark_start(struct parser *parser, const char *name)
{
	struct node_template_op *op = emit(parser, NODE_TEMPLATE_MARK, name);
	bool is_link = *parser->at != '>', is_bold = strcmp(name, "b") == 0;
	const char *start = is_link ? "<a" : is_bold ? "<b" : "<code";
	struct tag tag;
	int r = 0;

	if (!is_link && !is_bold && strcmp(name, "code") != 0)
		return fail(parser, "<%s> in a sentence needs an href", name);
	op->other = is_link ? "</a>" : is_bold ? "</b>" : "</code>";
	for (; *start != '\0' && r == 0; start++)
		r = emit_byte(parser, *start);
	while (r == 0 && parser->markup.state != MARKUP_TEXT) {
		if (*parser->at == '\0')
			r = fail(parser, "<%s has no \">\"", name);
		else if (!is_at_tag(parser))
			r = read_literal(parser);
		else if ((r = read_tag(parser, &tag)) == 0)
			r = tag.sigil == '\0' ? emit_value(parser, tag.name)
					      : fail(parser, "a sentence can contain only values");
	}
	end_op(parser, op);
	return r;
}

static int read_mark(struct parser *parser, struct sentence *sentence)
{
	bool is_end = parser->at[1] == '/';
	const char *at = parser->at + 1 + is_end;
	size_t len = strspn(at, LOWER);
	char name[NAME_BYTES] = "";

	if (sentence->op->position != NODE_TEMPLATE_IN_TEXT)
		return fail(parser, "a sentence in an attribute cannot contain tags");
	if (len == 0 || len >= sizeof name || (at[len] != '>' && (is_end || at[len] > ' ')))
		return fail(parser, "invalid tag in a sentence");
	memcpy(name, at, len);
	if (strcmp(sentence->mark, is_end ? name : "") != 0)
		return fail(parser, "tags in a sentence must be paired and not nested");
	memcpy(sentence->mark, name, sizeof name);
	add_to_key(sentence, is_end ? "</" : "<", name, '>');
	parser->at = at + len + is_end;
	if (!is_end)
		return read_mark_start(parser, name);
	sentence->mark[0] = '\0';
	return 0;
}

/* End the singular or the plural form. */
static int end_form(struct parser *parser, struct sentence *sentence, const char **ret_key)
{
	sentence->len -= sentence->len > 0 && sentence->key[sentence->len - 1] == ' ';
	if (sentence->len == 0)
		return fail(parser, "the sentence is empty");
	if (sentence->mark[0] != '\0')
		return fail(parser, "<%s> is not closed in its sentence", sentence->mark);
	sentence->key[sentence->len] = '\0';
	sentence->len = 0;
	*ret_key = store(parser, sentence->key);
	return 0;
}

static int read_sentence_text(struct parser *parser, struct sentence *sentence)
{
	char c = *parser->at;

	if (c == '<')
		return read_mark(parser, sentence);
	if (c == '{' || c == '}')
		return fail(parser, "single brace in a sentence; write {{name}}");
	if (skip_break(parser))
		c = ' ';
	else
		parser->at++;
	if (c == '|' && sentence->is_plural && sentence->op->text[0] == '\0')
		return end_form(parser, sentence, &sentence->op->text);
	if (!isspace((unsigned char)c))
		sentence->key[sentence->len++] = c;
	else if (sentence->len > 0 && sentence->key[sentence->len - 1] != ' ')
		sentence->key[sentence->len++] = ' ';
	return 0;
}

/* Read what follows {{#t}} or {{#n}}.  The translation key has {name} for a value and <name> for a
 * tag. */
static int read_sentence(struct parser *parser, const char *name)
{
	struct sentence sentence = {.op = emit(parser, NODE_TEMPLATE_SENTENCE, ""),
				    .is_plural = name[0] == 'n'};
	struct node_template_op *op = sentence.op;
	struct tag tag = {0};
	int r = check(parser, markup_value(&parser->markup, &op->position));

	if (r == 0 && op->position > NODE_TEMPLATE_IN_ATTRIBUTE)
		return fail(parser, "a URL cannot contain a sentence");
	while (r == 0 && tag.sigil == '\0') {
		if (*parser->at == '\0' || sentence.len >= SENTENCE_BYTES) {
			parser->line = op->line;
			r = fail(parser, "{{#%s}} is not closed within %d bytes", name,
				 SENTENCE_BYTES);
		} else if (!is_at_tag(parser)) {
			r = read_sentence_text(parser, &sentence);
		} else if ((r = read_tag(parser, &tag)) == 0 && tag.sigil == '\0') {
			if (strpbrk(tag.name, ".-") != NULL)
				r = fail(parser, "a value in a sentence needs a simple name");
			add_to_key(&sentence, "{", tag.name, '}');
		}
	}
	if (r != 0)
		return r;
	if (tag.sigil != '/' || strcmp(tag.name, name) != 0)
		return fail(parser, "a sentence can contain only values; expected {{/%s}}", name);
	if (sentence.is_plural && op->text[0] == '\0')
		return fail(parser, "{{#n}} needs two forms: singular|plural");
	end_op(parser, op);
	return end_form(parser, &sentence, sentence.is_plural ? &op->other : &op->text);
}

/* --- helpers and sections ----------------------------------------------------------------- */

static const struct {
	const char *name;
	bool has_argument;
} helpers[] = {
	[NODE_TEMPLATE_MARKDOWN] = {"markdown", true},
	[NODE_TEMPLATE_HIGHLIGHT] = {"highlight", true},
	[NODE_TEMPLATE_JSONLD] = {"jsonld", true},
	[NODE_TEMPLATE_STYLESHEET] = {"stylesheet", false},
	[NODE_TEMPLATE_SCRIPT] = {"script", false},
	[NODE_TEMPLATE_DOCUMENT] = {"document", true},
	[NODE_TEMPLATE_AUTOLINK] = {"autolink", true},
};

static int read_helper(struct parser *parser, size_t helper)
{
	const char *name = helpers[helper].name;
	bool has_argument = helpers[helper].has_argument;
	struct tag argument = {0}, end;
	struct node_template_op *op;

	if (parser->markup.state != MARKUP_TEXT)
		return fail(parser, "the helper %s cannot be used inside a tag", name);
	if ((has_argument &&
	     (!is_at_tag(parser) || read_tag(parser, &argument) != 0 || argument.sigil != '\0')) ||
	    !is_at_tag(parser) || read_tag(parser, &end) != 0 || end.sigil != '/' ||
	    strcmp(end.name, name) != 0)
		return fail(parser, "expected {{#%s}}%s{{/%s}}", name,
			    has_argument ? "{{name}}" : "", name);
	op = emit(parser, NODE_TEMPLATE_HELPER, argument.name);
	op->number = helper;
	if (!has_argument)
		op->text = NULL;
	return 0;
}

static int begin_section(struct parser *parser, const struct tag *tag)
{
	int r;

	if (tag->sigil == '#' && (strcmp(tag->name, "t") == 0 || strcmp(tag->name, "n") == 0))
		return read_sentence(parser, tag->name);
	for (size_t i = 0; tag->sigil == '#' && i < sizeof helpers / sizeof helpers[0]; i++)
		if (strcmp(tag->name, helpers[i].name) == 0)
			return read_helper(parser, i);
	if (parser->depth == MUSTACHE_DEPTH_MAX)
		return fail(parser, "sections are nested more than %d deep", MUSTACHE_DEPTH_MAX);
	r = check(parser, markup_section(&parser->markup));
	parser->sections[parser->depth++] =
		(struct section){parser->template->count, parser->markup};
	emit(parser, tag->sigil == '#' ? NODE_TEMPLATE_SECTION : NODE_TEMPLATE_INVERTED, tag->name);
	return r;
}

static int end_section(struct parser *parser, const char *name)
{
	const struct section *section;
	struct node_template_op *op;

	if (parser->depth == 0)
		return fail(parser, "{{/%s}} closes no section", name);
	section = &parser->sections[--parser->depth];
	op = &parser->template->ops[section->index];
	if (strcmp(op->text, name) != 0)
		return fail(parser, "{{/%s}} does not close the section %s of line %u", name,
			    op->text, op->line);
	end_op(parser, op);
	return check(parser, markup_section_end(&parser->markup, &section->markup));
}

static int read_mustache(struct parser *parser)
{
	struct tag tag;
	int r = read_tag(parser, &tag);

	if (r != 0)
		return r;
	if (tag.sigil == '\0')
		return emit_value(parser, tag.name);
	if (tag.sigil == '>' && parser->markup.state != MARKUP_TEXT)
		r = fail(parser, "a partial cannot be used inside a tag");
	else if (tag.sigil == '>')
		emit(parser, NODE_TEMPLATE_PARTIAL, tag.name);
	else if (tag.sigil == '/')
		r = end_section(parser, tag.name);
	else if (tag.sigil != '!')
		r = begin_section(parser, &tag);
	if (r == 0)
		skip_break(parser);
	return r;
}

int mustache_parse(struct mustache_template *template, const char *source, size_t len,
		   struct mustache_error *ret_error)
{
	struct parser parser = {.line = 1, .template = template, .error = ret_error};
	char *copy;
	int r = 0;

	*template = (struct mustache_template){.name = template->name};
	if (len > MUSTACHE_BYTES_MAX) {
		fail(&parser, "the template exceeds %zu bytes; split it", MUSTACHE_BYTES_MAX);
		return -E2BIG;
	}
	/* No construct yields more than one operation, or four bytes of strings, per byte. */
	template->ops = calloc(len + 4, sizeof *template->ops);
	parser.spare = template->strings = malloc(4 * len + 64);
	parser.at = copy = strndup(source, len);
	if (template->ops == NULL || template->strings == NULL || copy == NULL) {
		fail(&parser, "out of memory");
		r = -ENOMEM;
	}
	while (r == 0 && *parser.at != '\0')
		r = is_at_tag(&parser) ? read_mustache(&parser) : read_literal(&parser);
	if (r == 0 && (size_t)(parser.at - copy) != len)
		r = fail(&parser, "the template contains a NUL byte");
	if (r == 0 && parser.depth > 0) {
		const struct node_template_op *op =
			&template->ops[parser.sections[parser.depth - 1].index];

		parser.line = op->line;
		r = fail(&parser, "the section %s is not closed", op->text);
	}
	if (r == 0 && parser.markup.state != MARKUP_TEXT)
		r = fail(&parser, "the template ends inside a tag");
	free(copy);
	return r;
}

/* --- partials ----------------------------------------------------------------------------- */

static int link_template(struct mustache_template *templates, size_t count, size_t index,
			 size_t depth, struct mustache_error *ret_error)
{
	int r = 0;

	for (size_t i = 0; i < templates[index].count && r == 0; i++) {
		struct node_template_op *op = &templates[index].ops[i];
		struct parser parser = {.line = op->line, .error = ret_error};

		if (op->code != NODE_TEMPLATE_PARTIAL)
			continue;
		for (op->number = 0; op->number < count; op->number++)
			if (strcmp(templates[op->number].name, op->text) == 0)
				break;
		ret_error->index = index;
		if (op->number == count)
			r = fail(&parser, "template %s.html not found", op->text);
		else if (depth == MUSTACHE_DEPTH_MAX)
			r = fail(&parser, "the partial %s includes itself or is nested too deeply",
				 op->text);
		else
			r = link_template(templates, count, op->number, depth + 1, ret_error);
	}
	return r;
}

int mustache_link(struct mustache_template *templates, size_t count,
		  struct mustache_error *ret_error)
{
	int r = 0;

	for (size_t i = 0; i < count && r == 0; i++)
		r = link_template(templates, count, i, 0, ret_error);
	return r;
}

void mustache_close(struct mustache_template *template)
{
	free(template->ops);
	free(template->strings);
	*template = (struct mustache_template){.name = template->name};
}
