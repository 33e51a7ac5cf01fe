#include "node/http/page/trust.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/say.h"

static void write_fork(struct node_page *page, const struct catalog_value *member)
{
	char proof[2 * CATALOG_MEMBER_NAME_BYTES_MAX + 40];

	if (catalog_value_type(catalog_value_get(member, "fork")) != CATALOG_VALUE_MAP)
		return;
	(void)snprintf(proof, sizeof proof, "/api/v1/members/%s/fork",
		       catalog_value_get_text(member, "name")); /* it fits */
	node_html_raw(&page->html, "<section class=\"alert\" role=\"alert\"><p><b>");
	NODE_SAY(page, "{member} has signed two histories of its catalogue.",
		 NODE_SAY_TEXT("member", catalog_value_get_text(member, "title")));
	node_html_raw(&page->html, "</b></p>\n<p>");
	NODE_SAY(page,
		 "That is proven. Nothing more is taken of it until the federation decides; what "
		 "was "
		 "agreed on stays here. <proof>Download the proof</proof>, which "
		 "<code>fedcat verify</code> checks anywhere.",
		 NODE_SAY_LINK("proof", proof), NODE_SAY_MARK("code", "code"));
	node_html_raw(&page->html, "</p></section>\n");
}

static void write_conflict(struct node_page *page, int64_t number)
{
	char proof[64];

	(void)snprintf(proof, sizeof proof, "/api/v1/charter/%" PRId64 "/conflict",
		       number); /* it fits */
	node_html_raw(&page->html, "<section class=\"alert\" role=\"alert\"><p><b>");
	NODE_SAY(page, "The council has signed two amendments {number} of the charter.",
		 NODE_SAY_NUMBER("number", number));
	node_html_raw(&page->html, "</b></p>\n<p>");
	NODE_SAY(
		page,
		"That is proven. All nodes keep to the same one of the two, so the federation goes "
		"on as one; its members must ask why. <proof>Download the proof</proof>, which "
		"<code>fedcat verify</code> checks anywhere.",
		NODE_SAY_LINK("proof", proof), NODE_SAY_MARK("code", "code"));
	node_html_raw(&page->html, "</p></section>\n");
}

void node_trust_warn(struct node_page *page, const struct catalog_value *status)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	const struct catalog_value *numbers =
		catalog_value_get(catalog_value_get(status, "federation"), "conflicts");

	for (size_t i = 0; i < catalog_value_count(numbers); i++)
		write_conflict(page, catalog_value_int(catalog_value_at(numbers, i, NULL)));
	for (size_t i = 0; i < catalog_value_count(members); i++)
		write_fork(page, catalog_value_at(members, i, NULL));
	/* Without fedcatd there is nobody who could be linked, and no page either. */
	if (catalog_value_type(catalog_value_get(status, "work")) == CATALOG_VALUE_MAP &&
	    catalog_value_count(members) > 1 &&
	    catalog_value_count(catalog_value_get(status, "peers")) == 0) {
		node_html_raw(&page->html, "<p class=\"notice\">");
		node_say_words(page,
			       "This node is cut off from the others at the moment. What they "
			       "publish meanwhile is missing here.");
		node_html_raw(&page->html, "</p>\n");
	}
}

static void write_word(struct node_page *page, const char *class, const char *english)
{
	node_html_raw(&page->html, "<span class=\"");
	node_html_raw(&page->html, class);
	node_html_raw(&page->html, "\">");
	node_say_words(page, english);
	node_html_raw(&page->html, "</span>");
}

void node_trust_state(struct node_page *page, const struct catalog_value *member)
{
	const char *state = catalog_value_get_text(member, "state"),
		   *standing = catalog_value_get_text(member, "standing"),
		   *current = catalog_value_get_text(member, "current");

	if (strcmp(standing, "suspended") == 0)
		write_word(page, "warn", NODE_WORDS("suspended"));
	else if (strcmp(standing, "expelled") == 0)
		write_word(page, "bad", NODE_WORDS("expelled"));
	else if (strcmp(state, "forked") == 0)
		write_word(page, "bad", NODE_WORDS("has signed two histories"));
	else if (strcmp(state, "broken") == 0)
		write_word(page, "bad", NODE_WORDS("damaged: its entries contradict each other"));
	else if (strcmp(state, "empty") == 0)
		write_word(page, "soft", NODE_WORDS("has published nothing yet"));
	else if (strcmp(state, "partial") == 0) {
		node_html_raw(&page->html, "<span class=\"warn\">");
		NODE_SAY(page, "arriving: {held} of {all} entries are here",
			 NODE_SAY_NUMBER("held", catalog_value_get_int(member, "entries", 0)),
			 NODE_SAY_NUMBER("all", catalog_value_get_int(member, "target", 0)));
		node_html_raw(&page->html, "</span>");
	} else if (catalog_value_get_bool(member, "old")) {
		node_html_raw(&page->html, "<span class=\"warn\">");
		if (current[0] != '\0')
			NODE_SAY(page, "silent since {date}", NODE_SAY_DATE("date", current));
		else
			node_say_words(page, "not heard from");
		node_html_raw(&page->html, "</span>");
	} else {
		write_word(page, "good", NODE_WORDS("up to date"));
	}
}
