/* node/http/page/template.h - compiled page templates and their renderer.
 *
 * The build compiles the files in templates/ into arrays of operations (tools/generate/mustache.h).
 * The compiler determines where in the HTML each value stands, and the renderer escapes the value
 * for that position.  No operation writes a value unescaped.  README.md has the syntax.
 *
 * Threads  any: templates are constant.
 */
#ifndef NODE_HTTP_PAGE_TEMPLATE_H
#define NODE_HTTP_PAGE_TEMPLATE_H

#include <stddef.h>

struct node_page;
struct node_view;

enum node_template_code {
	NODE_TEMPLATE_TEXT,     /* text: literal markup; number: its length */
	NODE_TEMPLATE_VALUE,    /* text: a name */
	NODE_TEMPLATE_SECTION,  /* text: a name; number: operations inside */
	NODE_TEMPLATE_INVERTED, /* likewise */
	NODE_TEMPLATE_PARTIAL,  /* text: a template's name; number: its index */
	NODE_TEMPLATE_SENTENCE, /* text: English; other: its plural or NULL; number: as a section */
	NODE_TEMPLATE_MARK,   /* text: its name in a sentence; other: end tag; inside: start tag */
	NODE_TEMPLATE_HELPER, /* text: the argument's name or NULL; number: the helper */
	NODE_TEMPLATE_LANGUAGE, /* ends a local link; text: its start; other: "?" or "&amp;" */
	NODE_TEMPLATE_PREFIX,   /* starts a local URL (node/http/prefix.h) */
};

/* Where a value or a sentence stands. */
enum node_template_position {
	NODE_TEMPLATE_IN_TEXT,
	NODE_TEMPLATE_IN_ATTRIBUTE,
	NODE_TEMPLATE_AS_URL,
	NODE_TEMPLATE_IN_URL,
};

/* The functions that make markup from a value. */
enum node_template_helper {
	NODE_TEMPLATE_MARKDOWN,
	NODE_TEMPLATE_HIGHLIGHT,
	NODE_TEMPLATE_JSONLD,
	NODE_TEMPLATE_STYLESHEET,
	NODE_TEMPLATE_SCRIPT,
	NODE_TEMPLATE_DOCUMENT,
	NODE_TEMPLATE_AUTOLINK,
};

struct node_template_op {
	enum node_template_code code;
	enum node_template_position position;
	const char *text, *other;
	size_t number;
	unsigned line;
};

struct node_template {
	const char *name; /* the file's, without ".html" */
	const struct node_template_op *ops;
	size_t count;
};

/* The portal's templates; the last has the name NULL. */
extern const struct node_template node_template_table[];

/* Append the template `name` of a table to page->html, filled in from view.  A failure is recorded
 * in page->html: -ENOENT if there is no such template, -ENOMEM. */
void node_template_render(struct node_page *page, const struct node_template *table,
			  const char *name, const struct node_view *view);

#endif
