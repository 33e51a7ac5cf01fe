/* node/http/page/page.h - what all pages share: the reader's language, the data of the header and
 * footer, and data that several templates use.
 *
 * A page is HTML that needs no script and loads nothing from other sites.  Its module
 * adds data to page->view and then renders a template.  The page records the first failure, so
 * these functions return no error.
 */
#ifndef NODE_HTTP_PAGE_PAGE_H
#define NODE_HTTP_PAGE_PAGE_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/base/value.h"
#include "catalog/model/address.h"
#include "node/branding/colour.h"
#include "node/html.h"
#include "node/http/page/asset.h"
#include "node/http/page/locale.h"
#include "node/http/page/highlight.h"
#include "node/http/page/pool.h"
#include "node/http/page/view.h"
#include "node/http/page/words.h"
#include "node/http/api/search.h"
#include "node/http/scope.h"

#define NODE_PAGE_POLICY_BYTES 384

struct node_branding;

/* The client and its request.  All fields are borrowed. */
struct node_page_reader {
	const struct catalog_charter *charter;
	const struct node_http_request *request; /* NULL: it could not be parsed */
	const char *target;                      /* path and query, as received */
	const char *prefix; /* starts every local link (node/http/prefix.h); NULL: none */
	const struct node_http_scope *scope; /* a member's site; NULL: none */
	const char *accept_language;         /* the header; NULL: none */
	struct catalog_store *store;
	struct node_display_case *display_case; /* NULL: show names as indexed */
	struct node_pool *locales;              /* NULL: the page creates its own */
	const char *operator_contact;           /* for legal complaints; NULL or "": none */
	const char *member;                     /* the node's own; NULL: none */
	const struct node_branding *branding;   /* NULL: none */
};

struct node_page {
	struct node_html html;
	struct node_page_reader reader;
	const struct node_words *words;
	struct node_locale locale;
	const char *lang;                      /* from the URL, and kept in links; NULL: none */
	char texts[NODE_WORDS_TAG_BYTES];      /* preferred language for titles; "": none */
	const struct node_http_search *search; /* NULL: not a search page */
	struct node_highlight highlight;       /* the words that the helper "highlight" marks */
	struct node_highlight translations;    /* the same where "translated" is true */
	struct node_view_arena arena;
	struct node_view *view; /* the root of the template's data */
	int64_t now_s;
	bool is_framed; /* a site's list with embed=1, which any website may frame */
	char own_accent[NODE_BRANDING_COLOUR_STYLE_BYTES]; /* room for a member's accent */
	struct node_asset *style, *script;                 /* linked by the helpers */
	const char *accent; /* CSS rules that follow the style sheet; "": none */
};

/* Build the Content-Security-Policy of every page.  It allows our script and the operator's colours
 * by their hashes, and our style sheets, images and requests by their origin. */
void node_page_policy(const struct node_branding *branding,
		      char ret_policy[NODE_PAGE_POLICY_BYTES]);

/* Do the same for pages with another script, and without those colours. */
void node_page_policy_for(struct node_asset *script, char ret_policy[NODE_PAGE_POLICY_BYTES]);

/* Let a page's script contact origins, each after a space.  Replaces the contents of policy with
 * the page's own, which ends with a NUL. */
void node_page_allow(struct node_page *page, const char *origins, struct catalog_buffer *policy);

/* Begin writing to buffer; node_page_close() returns 0, or the first failure. */
void node_page_open(struct node_page *page, const struct node_page_reader *reader,
		    struct catalog_buffer *buffer);
int node_page_close(struct node_page *page);

/* Write a template with page->view, and the data of the header and footer under "page".  title is
 * for the window, in the reader's language; "": the federation's name alone. */
void node_page_render(struct node_page *page, const char *template, const char *title);

/* Add only the data under "page", for a template of another table. */
void node_page_add_frame(struct node_page *page, const char *title);

/* Return the value of a search parameter ("" if absent), or whether it has a value. */
const char *node_page_parameter(const struct node_page *page, const char *name);
bool node_page_is_given(const struct node_page *page, const char *name);

/* Each of the following adds one item to parent. */

/* Add the translation of an English label from a table. */
void node_page_label(const struct node_page *page, struct node_view *parent, const char *key,
		     const char *english);

/* Add "lang": a language tag; "" if tag is NULL or "und". */
void node_page_lang(struct node_view *parent, const char *tag);

/* Add the data of text.html: the reader's best text of a LANG map, with "long" if it exceeds
 * long_bytes; false if there is none. */
void node_page_text(const struct node_page *page, struct node_view *parent, const char *key,
		    const struct catalog_value *lang_map, size_t long_bytes);

/* Add {text, lang} for the publisher's text beside a machine translation from the language from. */
void node_page_original(struct node_view *parent, const char *key, const char *text,
			const char *tag, const char *from);

/* Add the data of link.html. */
void node_page_link(struct node_view *parent, const char *key, const char *url, const char *text);

/* Add a text whose links are made readable by node_http_percent_display(). */
void node_page_readable(struct node_view *parent, const char *key, const char *text);

/* Add the data of member-link.html: a member's name, and its title in the charter; false if name is
 * "". */
void node_page_member(const struct node_page *page, struct node_view *parent, const char *key,
		      const char *name);

/* Add the URL of the page's search below a path, with changes. */
void node_page_target(const struct node_page *page, struct node_view *parent, const char *key,
		      const char *path, const struct node_http_search_change *changes,
		      size_t count);

/* Add "reference": a listing's identifier for reference managers (node/http/export/cite.h). */
void node_page_reference(struct node_view *parent, const char *member, const char *id);

/* Add "terminator", which follows the id in the path of a link (catalog/model/address.h). */
void node_page_terminator(struct node_view *parent, enum catalog_address_kind kind, const char *id);

/* Add the text in buffer; r is the result of writing it.  Closes buffer. */
void node_page_take(struct node_view *parent, const char *key, struct catalog_buffer *buffer,
		    int r);

#endif
