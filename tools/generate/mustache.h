/* tools/generate/mustache.h - compile HTML templates in Mustache syntax into the operations of
 * node/http/page/template.h.  README.md in that folder describes the syntax.
 *
 * Limits  MUSTACHE_BYTES_MAX per template; sections, and partials, MUSTACHE_DEPTH_MAX deep.
 */
#ifndef TOOLS_GENERATE_MUSTACHE_H
#define TOOLS_GENERATE_MUSTACHE_H

#include <stddef.h>

#include "node/http/page/template.h"

#define MUSTACHE_BYTES_MAX ((size_t)64 * 1024)
#define MUSTACHE_DEPTH_MAX 16

struct mustache_template {
	const char *name; /* set by the caller; borrowed */
	struct node_template_op *ops;
	size_t count;
	char *strings; /* that the operations point into */
};

struct mustache_error {
	size_t index; /* of the template, for mustache_link() */
	unsigned line;
	char text[200];
};

/* Compile len bytes into template, which the caller ends with mustache_close() in any case.
 * Returns 0; or with *ret_error: -EBADMSG if the syntax is wrong or a value stands where it cannot
 * be escaped, -E2BIG, -ENOMEM. */
int mustache_parse(struct mustache_template *template, const char *source, size_t len,
		   struct mustache_error *ret_error);

/* Resolve the partials of count templates to their indexes.  Returns 0; -EBADMSG with *ret_error if
 * a partial does not exist, includes itself or is nested too deeply. */
int mustache_link(struct mustache_template *templates, size_t count,
		  struct mustache_error *ret_error);

void mustache_close(struct mustache_template *template);

#endif
