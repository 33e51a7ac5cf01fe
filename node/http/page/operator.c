#include "node/http/page/operator.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/say.h"
#include "node/http/page/trust.h"

#define LINES          20                            /* of the log */
#define DISK_LOW_BYTES (INT64_C(1000) * 1000 * 1000) /* as `fedcat health` has it */

/* --- what needs doing --------------------------------------------------------------------- */

/* Begin an item of the list, which begins with the first. */
static void begin_need(struct node_page *page, size_t *count)
{
	node_html_raw(&page->html, (*count)++ == 0 ? "<ul class=\"needs\"><li>" : "</li><li>");
}

static void write_store_needs(struct node_page *page, const struct catalog_value *status,
			      size_t *count)
{
	const struct catalog_value *http = catalog_value_get(status, "http");
	const char *trouble = catalog_value_get_text(status, "trouble"), *why;
	int64_t missing = catalog_value_get_int(status, "index_missing", 0),
		left = catalog_value_get_int(status, "disk_free_bytes", 0);

	if (trouble[0] != '\0') {
		begin_need(page, count);
		why = strstr(trouble, ": "); /* its words begin with the same */
		NODE_SAY(page, "Nothing can be stored: {why}",
			 NODE_SAY_TEXT("why", why != NULL ? why + 2 : trouble));
	} else if (left > 0 && left < DISK_LOW_BYTES) {
		begin_need(page, count);
		NODE_SAY(page, "{left} are free on its disk", NODE_SAY_BYTES("left", left));
	}
	if (missing > 0) {
		begin_need(page, count);
		node_say_count(page, "The search index lacks {count} entry, which is being added.",
			       "The search index lacks {count} entries, which are being added.",
			       missing);
	}
	if (catalog_value_get_bool(http, "full")) {
		begin_need(page, count);
		node_say_words(page,
			       "All HTTP connections were taken within the last ten minutes.");
	}
}

static void write_log_needs(struct node_page *page, const struct catalog_value *status,
			    size_t *count)
{
	const struct catalog_value *signing = catalog_value_get(status, "signing");
	int64_t lost = catalog_value_get_int(signing, "lost", 0);

	if (catalog_value_type(signing) == CATALOG_VALUE_MAP &&
	    !catalog_value_get_bool(signing, "confirmed")) {
		begin_need(page, count);
		NODE_SAY(page,
			 "Nothing can be published yet: {answered} of {needed} members have told "
			 "how long "
			 "this member's log is.",
			 NODE_SAY_NUMBER("answered", catalog_value_get_int(signing, "answered", 0)),
			 NODE_SAY_NUMBER("needed", catalog_value_get_int(signing, "needed", 0)));
	}
	if (lost > 0) {
		begin_need(page, count);
		node_say_count(page, "{count} entry of this member's log is missing here.",
			       "{count} entries of this member's log are missing here.", lost);
	}
	if (strcmp(catalog_value_get_text(status, "standing"), "suspended") == 0 ||
	    strcmp(catalog_value_get_text(status, "standing"), "expelled") == 0) {
		begin_need(page, count);
		node_say_words(
			page,
			"This member is suspended or expelled: what it signs does not count.");
	}
}

static void write_link_needs(struct node_page *page, const struct catalog_value *status,
			     size_t *count)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	int64_t waiting =
			catalog_value_get_int(catalog_value_get(status, "fetching"), "entries", 0),
		silent = 0;

	if (catalog_value_count(catalog_value_get(status, "peers")) == 0 &&
	    catalog_value_count(members) > 1) {
		begin_need(page, count);
		node_say_words(page, "This node is linked with no other.");
	}
	if (waiting > 0) {
		begin_need(page, count);
		node_say_count(page, "{count} entry is on its way.",
			       "{count} entries are on their way.", waiting);
	}
	for (size_t i = 0; i < catalog_value_count(members); i++)
		silent += catalog_value_get_bool(catalog_value_at(members, i, NULL), "old");
	if (silent > 0) {
		begin_need(page, count);
		node_say_count(page, "{count} member has been silent for more than two days.",
			       "{count} members have been silent for more than two days.", silent);
	}
}

static void write_harvest_needs(struct node_page *page, const struct catalog_value *harvests,
				size_t *count)
{
	int64_t failed = 0;

	for (size_t i = 0; i < catalog_value_count(harvests); i++) {
		const struct catalog_value *one = catalog_value_at(harvests, i, NULL);

		failed += catalog_value_get_text(one, "trouble")[0] != '\0' ||
			  catalog_value_get_bool(one, "late");
	}
	if (failed > 0) {
		begin_need(page, count);
		node_say_count(page, "{count} harvest has failed or is late.",
			       "{count} harvests have failed or are late.", failed);
	}
}

static void write_needs(struct node_page *page, const struct catalog_value *status,
			const struct catalog_value *harvests)
{
	size_t count = 0;

	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "What needs attention");
	node_html_raw(&page->html, "</h2>\n");
	write_store_needs(page, status, &count);
	write_log_needs(page, status, &count);
	write_link_needs(page, status, &count);
	write_harvest_needs(page, harvests, &count);
	node_html_raw(&page->html, count > 0 ? "</li></ul>" : "<p class=\"good\">");
	if (count == 0)
		node_say_words(page, "Nothing at the moment.");
	node_html_raw(&page->html, count > 0 ? "</section>\n" : "</p></section>\n");
}

/* --- how it is ---------------------------------------------------------------------------- */

static void write_links(struct node_page *page, const struct catalog_value *peers)
{
	if (catalog_value_count(peers) == 0)
		return; /* that stands above */
	node_html_raw(&page->html, "<section><h2>");
	node_say_count(page, "{count} link to another node", "{count} links to other nodes",
		       (int64_t)catalog_value_count(peers));
	node_html_raw(&page->html, "</h2>\n<div class=\"scroll\" tabindex=\"0\"><table><tbody>\n");
	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);
		const char *name = catalog_value_get_text(peer, "member");

		node_html_raw(&page->html, "<tr><th scope=\"row\">");
		if (name[0] != '\0')
			node_page_member(page, name);
		else
			node_html_text(&page->html, catalog_value_get_text(peer, "address"));
		node_html_raw(&page->html, catalog_value_get_bool(peer, "equal")
						   ? "</th><td class=\"good\">"
						   : "</th><td class=\"warn\">");
		if (catalog_value_get_bool(peer, "equal"))
			node_say_words(page, "holds the same");
		else
			node_say_words(page, "holds something else");
		node_html_raw(&page->html, "</td><td>");
		NODE_SAY(page, "{in} received, {out} sent",
			 NODE_SAY_BYTES("in", catalog_value_get_int(peer, "bytes_in", 0)),
			 NODE_SAY_BYTES("out", catalog_value_get_int(peer, "bytes_out", 0)));
		node_html_raw(&page->html, "</td></tr>\n");
	}
	node_html_raw(&page->html, "</tbody></table></div></section>\n");
}

static void write_refused(struct node_page *page, const struct catalog_value *status)
{
	const struct catalog_value *out = catalog_value_get(status, "kept_out");
	int64_t refused = catalog_value_get_int(catalog_value_get(status, "http"), "refused", 0);

	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Refused");
	node_html_raw(&page->html, "</h2>\n<ul>");
	for (size_t i = 0; i < catalog_value_count(out); i++) {
		const struct catalog_value *one = catalog_value_at(out, i, NULL);
		const char *member = catalog_value_get_text(one, "member");

		node_html_raw(&page->html, "<li>");
		NODE_SAY(page, "A node of {member}: {reason}",
			 NODE_SAY_TEXT("member", member[0] != '\0' ? member : "?"),
			 NODE_SAY_TEXT("reason", catalog_value_get_text(one, "reason")));
		node_html_raw(&page->html, "</li>");
	}
	node_html_raw(&page->html, "<li>");
	if (refused > 0)
		node_say_count(page, "{count} request, since all connections were taken",
			       "{count} requests, since all connections were taken", refused);
	else
		node_say_words(page, "No request.");
	node_html_raw(&page->html, "</li></ul></section>\n");
}

static void write_store(struct node_page *page, const struct catalog_value *status)
{
	int64_t store = catalog_value_get_int(status, "store_bytes", 0),
		index = catalog_value_get_int(status, "index_bytes", 0),
		left = catalog_value_get_int(status, "disk_free_bytes", 0);

	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Storage");
	node_html_raw(&page->html, "</h2>\n<p>");
	NODE_SAY(page, "{store} of entries, and {index} of search index",
		 NODE_SAY_BYTES("store", store), NODE_SAY_BYTES("index", index));
	/* 0: it cannot be told. */
	node_html_raw(&page->html,
		      left > 0 && left < DISK_LOW_BYTES ? "</p>\n<p class=\"warn\">" : "</p>\n<p>");
	if (left > 0)
		NODE_SAY(page, "{left} are free on its disk", NODE_SAY_BYTES("left", left));
	node_html_raw(&page->html, "</p></section>\n");
}

static void write_harvest(struct node_page *page, const struct catalog_value *harvest)
{
	const char *began = catalog_value_get_text(harvest, "began"),
		   *trouble = catalog_value_get_text(harvest, "trouble");
	bool is_late = catalog_value_get_bool(harvest, "late");

	node_html_raw(&page->html, "<tr><th scope=\"row\">");
	node_html_text(&page->html, catalog_value_get_text(harvest, "name"));
	node_html_raw(&page->html, is_late ? "</th><td class=\"warn\">" : "</th><td>");
	if (began[0] == '\0')
		node_say_words(page, "has not run yet");
	else if (is_late)
		NODE_SAY(page, "late: it ran {ago}", NODE_SAY_AGO("ago", began));
	else
		NODE_SAY(page, "{date}", NODE_SAY_MOMENT("date", began));
	node_html_raw(&page->html,
		      trouble[0] != '\0' ? "</td><td class=\"bad\" dir=\"auto\">" : "</td><td>");
	if (trouble[0] != '\0')
		node_html_text(&page->html, trouble);
	else if (began[0] != '\0')
		NODE_SAY(page, "{new} new, {changed} changed, {withdrawn} withdrawn",
			 NODE_SAY_NUMBER("new", catalog_value_get_int(harvest, "new", 0)),
			 NODE_SAY_NUMBER("changed", catalog_value_get_int(harvest, "changed", 0)),
			 NODE_SAY_NUMBER("withdrawn",
					 catalog_value_get_int(harvest, "withdrawn", 0)));
	node_html_raw(&page->html, "</td></tr>\n");
}

/* What this node publishes by itself; nothing if that is nothing. */
static void write_harvests(struct node_page *page, const struct catalog_value *harvests)
{
	if (catalog_value_count(harvests) == 0)
		return;
	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Harvests");
	node_html_raw(&page->html, "</h2>\n<div class=\"scroll\" tabindex=\"0\"><table><tbody>\n");
	for (size_t i = 0; i < catalog_value_count(harvests); i++)
		write_harvest(page, catalog_value_at(harvests, i, NULL));
	node_html_raw(&page->html, "</tbody></table></div></section>\n");
}

static void write_lines(struct node_page *page, struct node_log *log)
{
	char(*lines)[NODE_LOG_LINE_BYTES] = calloc(LINES, sizeof *lines);
	size_t count = lines != NULL ? node_log_newest(log, lines, LINES) : 0;

	node_html_raw(&page->html, "<section><h2>");
	node_say_words(page, "Warnings and errors of the log");
	node_html_raw(&page->html, count > 0 ? "</h2>\n<pre dir=\"ltr\" lang=\"en\" tabindex=\"0\">"
					     : "</h2>\n<p>");
	for (size_t i = 0; i < count; i++)
		node_html_print(&page->html, "%s\n", lines[i]);
	if (count == 0)
		node_say_words(page, "None since the node started.");
	node_html_raw(&page->html, count > 0 ? "</pre></section>\n" : "</p></section>\n");
	free(lines);
}

void node_operator_write(struct node_page *page, const struct catalog_value *status,
			 const struct catalog_value *harvests, struct node_log *log)
{
	const char *member = catalog_value_get_text(status, "member");
	struct catalog_buffer title = {0};

	if (node_say_plain(page, "This node", NULL, &title) != 0 ||
	    catalog_buffer_append(&title, "", 1) != 0) {
		page->html.failed = -ENOMEM;
		return;
	}
	node_page_begin(page, NODE_PAGE_OTHER, (const char *)title.bytes);
	node_html_raw(&page->html, "<p class=\"above\">");
	if (member[0] != '\0')
		node_page_member(page, member);
	node_html_raw(&page->html, "</p>\n<h1>");
	node_say_words(page, "This node");
	node_html_raw(&page->html, "</h1>\n<p class=\"below\">");
	node_say_words(page, "Only this machine sees this page.");
	node_html_raw(&page->html, "</p>\n");
	node_trust_warn(page, status);
	write_needs(page, status, harvests);
	write_links(page, catalog_value_get(status, "peers"));
	write_harvests(page, harvests);
	node_html_raw(&page->html, "<div class=\"pair\">\n");
	write_refused(page, status);
	write_store(page, status);
	node_html_raw(&page->html, "</div>\n");
	write_lines(page, log);
	node_page_end(page);
	catalog_buffer_close(&title);
}
