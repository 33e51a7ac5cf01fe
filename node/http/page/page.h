/* node/http/page/page.h - what all pages share: whose reader it is for, what stands above and
 * below, and links that keep the reader's language.
 *
 * A page is HTML that needs no script and loads nothing but the outline of the world.  Its writers
 * append to page->html, which remembers the first failure, so that they return nothing.
 */
#ifndef NODE_HTTP_PAGE_PAGE_H
#define NODE_HTTP_PAGE_PAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/base/value.h"
#include "node/html.h"
#include "node/http/page/locale.h"
#include "node/http/page/words.h"
#include "node/http/api/search.h"

#define NODE_PAGE_POLICY_BYTES 384

/* Who asks for what; all is borrowed. */
struct node_page_reader {
	const struct catalog_charter *charter;
	const struct node_http_request *request; /* NULL: it could not be read */
	const char *target;                      /* as it came, path and query */
	const char *accept_language;             /* the header; NULL: none */
	struct catalog_store *store;
	struct node_written *written; /* NULL: names are as the index has them */
};

struct node_page {
	struct node_html html;
	struct node_page_reader reader;
	const struct node_words *words;
	struct node_locale locale;
	const char *lang;                 /* that the address names; NULL: none.  Links keep it */
	char texts[NODE_WORDS_TAG_BYTES]; /* the language of titles that the reader likes best; "":
					     none */
	const struct node_http_search *search; /* NULL: the page is of none */
	struct catalog_span head;              /* markup for programs, borrowed; as it is */
	int64_t now_s;
};

/* The Content-Security-Policy of every page: our own style sheet and script, named by their hashes,
 * our drawings, and questions to this node. */
void node_page_policy(char ret_policy[NODE_PAGE_POLICY_BYTES]);

/* Begin writing to buffer; node_page_close() returns 0, or the first failure. */
void node_page_open(struct node_page *page, const struct node_page_reader *reader,
		    struct catalog_buffer *buffer);
int node_page_close(struct node_page *page);

/* What stands above and below a page's own part.  title is text, for the window; "": the
 * federation's name alone.  The front page has a search field of its own. */
enum node_page_kind { NODE_PAGE_FRONT, NODE_PAGE_FOUND, NODE_PAGE_OTHER };
void node_page_begin(struct node_page *page, enum node_page_kind kind, const char *title);
void node_page_end(struct node_page *page);

/* --- attributes --------------------------------------------------------------------------- */

/* "lang=fr" after mark ("?" or "&amp;") if the address names a language: within an href, whose
 * links keep it. */
void node_page_keep_lang(struct node_page *page, const char *mark);

/* href to a path of this server ("/members"), which keeps the language. */
void node_page_href(struct node_page *page, const char *path);

/* href to a search for one thing: theme=health. */
void node_page_href_search(struct node_page *page, const char *name, const char *value);

/* href to the page's search, with changes, below a path. */
void node_page_href_change(struct node_page *page, const char *path,
			   const struct node_http_search_change *changes, size_t count);

/* href to a listing, or to what is below it (tail, "": nothing). */
void node_page_href_listing(struct node_page *page, const char *member, const char *id,
			    const char *tail);

/* What tells a reference manager that a listing is on the page (node/http/export/cite.h). */
void node_page_reference(struct node_page *page, const char *member, const char *id);

/* lang (if tag is one) and dir of a text in the language tag. */
void node_page_tongue(struct node_page *page, const char *tag);

/* --- buttons ------------------------------------------------------------------------------ */

/* "Copy", which copies the element before it; script.js shows it, and what it says afterwards. */
void node_page_copy(struct node_page *page);

/* --- values ------------------------------------------------------------------------------- */

/* The best text of a LANG map for the reader, in a span of its language. */
void node_page_text(struct node_page *page, const struct catalog_value *lang_map);

void node_page_number(struct node_page *page, int64_t number);

/* What the search of the page says, "" if nothing; and whether it says something. */
const char *node_page_parameter(const struct node_page *page, const char *name);
bool node_page_is_given(const struct node_page *page, const char *name);

/* The member of that name, called as it is in the charter, linked to its page. */
void node_page_member(struct node_page *page, const char *name);

#endif
