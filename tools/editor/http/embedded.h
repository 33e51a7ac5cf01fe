/* tools/editor/http/embedded.h - the files that the build compiles into the editor. */
#ifndef TOOLS_EDITOR_HTTP_EMBEDDED_H
#define TOOLS_EDITOR_HTTP_EMBEDDED_H

#include "node/http/page/template.h"
#include "node/http/page/words.h"

/* The portal's style sheet followed by those in assets/, and the scripts in assets/. */
extern const char editor_style[], editor_script[];

/* The same with listing.css and form.js, which only forms need, so other pages stay small. */
extern const char editor_form_style[], editor_form_script[];

/* A name has no extension.  A table of files ends with {0}. */
struct editor_embedded_file {
	const char *name, *text;
};

/* The Markdown of docs/steward, such as "sell" and "zh/sell", with links to "?topic=NAME". */
extern const struct editor_embedded_file editor_help_pages[];

/* assets/signer.js, the files in assets/modules/, and the portal's translation.mjs. */
extern const struct editor_embedded_file editor_module_scripts[];

/* The portal's templates, and those in templates/. */
extern const struct node_template editor_template_table[];

/* The catalogues in words/. */
extern const struct node_words editor_words_table[];
extern const size_t editor_words_count;

#endif
