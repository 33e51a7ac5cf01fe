#include "tools/editor/mail/compose.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "node/branding/branding.h"
#include "node/http/page/amendment.h"
#include "tools/editor/http/embedded.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/signing/custody.h"

#define TITLE_CHARACTERS_MAX 120

/* Convert the template's output in place. */
static void remove_markup(char *text)
{
	static const char *const pairs[][2] = {{"\n", ""},       {"<p>", "\r\n"}, {"</p>", "\r\n"},
					       {"&amp;", "&"},   {"&lt;", "<"},   {"&gt;", ">"},
					       {"&quot;", "\""}, {"&#39;", "'"},  {"<br>", "\r\n"}};

	for (const char *from = text; *from != '\0';) {
		size_t i = 0;

		while (i < COUNT(pairs) && strncmp(from, pairs[i][0], strlen(pairs[i][0])) != 0)
			i++;
		if (i == COUNT(pairs) && *from == '<' && strchr(from, '>') != NULL) {
			from = strchr(from, '>') + 1;
		} else if (i == COUNT(pairs)) {
			*text++ = *from++;
		} else {
			from += strlen(pairs[i][0]);
			text = mempcpy(text, pairs[i][1], strlen(pairs[i][1]));
		}
	}
	*text = '\0';
}

/* The URL may have changed since the message was queued. */
static void add_link(struct node_view *view, const struct editor *host,
		     const struct catalog_value *message)
{
	bool is_for_inbox = catalog_value_get(message, "inbox_url") != NULL;
	const char *old = catalog_value_get_text(message, is_for_inbox ? "inbox_url" : "url");
	const char *now = is_for_inbox ? host->settings.inbox_url : host->url;
	const char *link = catalog_value_get_text(message, "link");
	size_t len = now[0] != '\0' && strncmp(link, old, strlen(old)) == 0 ? strlen(old) : 0;
	char text[3 * NODE_CONFIG_URL_BYTES];

	snprintf(text, sizeof text, "%s%s", len > 0 ? now : "", link + len);
	node_view_text(view, "link", text);
}

static void add_invitation(struct node_view *view, const struct catalog_value *texts)
{
	const char *text = catalog_value_get_text(texts, "paragraph");
	struct node_view *lines = node_view_list(view, "lines");

	node_view_copy(view, texts, "other_invitee other_sender person site contact");
	for (size_t len; *(text += strspn(text, "\n")) != '\0'; text += len) {
		len = strcspn(text, "\n");
		node_view_text_n(lines, NULL, text, len);
	}
}

/* Add a title as one line.  An ellipsis marks a cut, and counts as a character. */
static void add_title(struct node_view *view, const char *title)
{
	char *line = editor_inbox_text_clean(title, false);
	size_t count = 0, cut = 0;

	if (line == NULL) {
		node_view_fail(view);
		return;
	}
	for (size_t i = 0; line[i] != '\0'; i++)
		if ((line[i] & 0xc0) != 0x80 && ++count == TITLE_CHARACTERS_MAX)
			cut = i;
	if (count > TITLE_CHARACTERS_MAX)
		node_view_print(view, "dataset", "%.*s…", (int)cut, line);
	else
		node_view_text(view, "dataset", line);
	free(line);
}

static void add_request(struct node_view *view, const struct editor_compose_request *request)
{
	if (request == NULL)
		return;
	if (request->title != NULL)
		add_title(view, request->title);
	node_view_flag(view, "is_for_requester", request->is_for_requester);
	node_view_flag(view, "is_translated", request->is_translated);
	node_view_text(view, "code", request->code);
	node_view_text(view, "reply_to", request->reply_to);
}

static int render(struct editor *host, const struct catalog_value *message,
		  const struct editor_compose_request *request, struct catalog_buffer *text)
{
	const char *hosted = catalog_value_get_text(message, "hosted");
	struct editor_charter *charter = editor_take_charter(host);
	const struct node_page_reader reader = {.charter = charter->charter,
						.accept_language =
							catalog_value_get_text(message, "language"),
						.locales = host->locales};
	const struct catalog_value *figures = catalog_value_get(message, "figures");
	const struct catalog_value *facts = catalog_value_get(message, "facts");
	const struct catalog_member *sender,
		*member = catalog_charter_member_named(charter->charter, hosted);
	char own[EDITOR_MEMBER_BYTES] = "";
	const char *named = catalog_value_get_text(message, "named");
	struct node_words words;
	struct node_page page;

	(void)editor_member(host, own, NULL); /* or the message has no signature */
	node_page_open(&page, &reader, text);
	for (size_t i = 0; i < editor_words_count; i++)
		if (strcmp(editor_words_table[i].tag, page.words->tag) == 0) {
			words = editor_words_table[i];
			words.fallback = page.words; /* the portal's words describe motions */
			page.words = &words;
			break;
		}
	node_view_copy(page.view, message, "kind request reason");
	if (named[0] != '\0')
		node_page_member(&page, page.view, "named", named);
	node_view_text(page.view, "operator_contact",
		       host->branding != NULL && host->branding->contact[0] != '\0'
			       ? host->branding->contact
			       : host->settings.mail.from);
	add_link(page.view, host, message);
	add_request(page.view, request);
	node_view_copy(
		page.view, facts,
		"title wanted_name account accounts is_delayed is_host decision has_no_text");
	node_view_copy(page.view, facts, "still_public");
	node_view_time(page.view, "time", NODE_VIEW_MOMENT, catalog_value_get_text(facts, "time"));
	add_invitation(node_view_map(page.view, "invitation"),
		       catalog_value_get(message, "invitation"));
	node_view_copy(page.view, figures,
		       "has_usage enabled views clicks requests overdue unanswered");
	node_view_time(page.view, "month", NODE_VIEW_DATE,
		       catalog_value_get_text(figures, "month"));
	sender = catalog_charter_member_named(charter->charter, own);
	node_view_copy(page.view, message, "invitee");
	node_view_text(page.view, "sender", sender != NULL ? sender->title : "");
	node_view_text(page.view, "federation", catalog_charter_profile(charter->charter)->name);
	if (member != NULL && catalog_value_get(message, "invitee") == NULL)
		node_page_member(&page, page.view, "member", hosted);
	node_view_flag(page.view, "needs_file",
		       member != NULL &&
			       editor_custody_invitee_needs_file(
				       host, hosted, catalog_value_get_text(message, "link")));
	node_amendment_add(&page, page.view, catalog_value_get(message, "motion"),
			   NODE_AMENDMENT_BRIEF);
	node_template_render(&page, editor_template_table, "mail", page.view);
	node_html_raw_n(&page.html, "", 1);
	editor_return_charter(host, charter);
	return node_page_close(&page);
}

/* Append a request's reference to the subject, which is the first line of the text. */
static int add_reference(struct catalog_buffer *text, const char *id)
{
	const char *old = (const char *)text->bytes;
	int len = (int)strcspn(old, "\r");
	struct catalog_buffer new = {0};
	int r = catalog_buffer_print(&new, "%.*s [%s]%s%c", len, old, id, old + len, '\0');

	catalog_buffer_close(text);
	*text = new;
	return r;
}

int editor_compose_message(struct editor *host, const struct catalog_value *message,
			   const struct editor_compose_request *request,
			   struct catalog_buffer *ret_text, const char **ret_body)
{
	int r = render(host, message, request, ret_text);
	const char *id = catalog_value_get_text(message, "request");
	char *body;

	if (r != 0)
		return r;
	remove_markup((char *)ret_text->bytes);
	if (id[0] != '\0' && (r = add_reference(ret_text, id)) != 0)
		return r;
	body = strchrnul((char *)ret_text->bytes, '\r');
	while (*body == '\r' || *body == '\n')
		*body++ = '\0';
	*ret_body = body;
	return 0;
}
