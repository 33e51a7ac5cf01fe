/* catalog/reader/css.h - finds the elements of a web page that are struck through or hidden.
 *
 * It follows the page's own style sheets and the attribute "style":
 *
 *     tr.old td { text-decoration: line-through }
 *     .internal, #drafts { display: none }
 *
 * Selectors consist of element names, classes and ids, and ">" counts as any ancestor.  Other
 * selectors are ignored, as are the rules for print or for a certain size of screen.
 */
#ifndef CATALOG_READER_CSS_H
#define CATALOG_READER_CSS_H

#include "catalog/base/buffer.h"

/* All zero at first. */
struct catalog_reader_css {
	struct catalog_buffer rules, selectors;
	struct catalog_buffer open, names; /* the open elements */
};

/* A start tag.  An absent attribute is NULL. */
struct catalog_reader_css_element {
	const char *name, *id, *classes, *style;
	bool is_hidden; /* it has the attribute "hidden" */
};

struct catalog_reader_css_look {
	bool is_struck, is_hidden;
};

/* Add the rules of a style sheet, whose text is overwritten.  Returns 0, -E2BIG, -ENOMEM. */
int catalog_reader_css_add(struct catalog_reader_css *css, char *sheet);

/* Open an element within the open ones, or close the innermost.  Returns 0, -ENOMEM. */
int catalog_reader_css_enter(struct catalog_reader_css *css,
			     const struct catalog_reader_css_element *element);
void catalog_reader_css_leave(struct catalog_reader_css *css);

/* The appearance of the innermost element, including what it inherits. */
struct catalog_reader_css_look catalog_reader_css_look(const struct catalog_reader_css *css);

void catalog_reader_css_close(struct catalog_reader_css *css);

#endif
