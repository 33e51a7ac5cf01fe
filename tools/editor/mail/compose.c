#include "tools/editor/mail/compose.h"

#include <string.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "node/http/date.h"
#include "node/http/page/amendment.h"
#include "tools/editor/http/embedded.h"

#define WORD_BYTES                                                                                 \
	39            /* in an encoded word (RFC 2047), so that a line has at most 76 characters   \
		       */
#define LINE_BYTES 57 /* in a line of base64 */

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

static int render(struct editor *host, const struct catalog_value *message,
		  struct catalog_buffer *text)
{
	const char *hosted = catalog_value_get_text(message, "hosted");
	struct editor_charter *charter = editor_take_charter(host);
	const struct node_page_reader reader = {.charter = charter->charter,
						.accept_language =
							catalog_value_get_text(message, "language"),
						.locales = host->locales};
	const struct catalog_value *figures = catalog_value_get(message, "figures");
	const struct catalog_member *sender,
		*member = catalog_charter_member_named(charter->charter, hosted);
	char own[EDITOR_MEMBER_BYTES] = "";
	struct node_page page;

	(void)editor_member(host, own, NULL); /* or the message has no signature */
	node_page_open(&page, &reader, text);
	for (size_t i = 0; i < editor_words_count; i++)
		if (strcmp(editor_words_table[i].tag, page.words->tag) == 0)
			page.words = &editor_words_table[i];
	node_view_copy(page.view, message, "kind link request");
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
	node_amendment_add(&page, page.view, catalog_value_get(message, "motion"),
			   NODE_AMENDMENT_BRIEF);
	node_template_render(&page, editor_template_table, "mail", page.view);
	node_html_raw_n(&page.html, "", 1);
	editor_return_charter(host, charter);
	return node_page_close(&page);
}

static bool is_ascii(const char *text)
{
	while (*text != '\0' && (unsigned char)*text < 0x7f)
		text++;
	return *text == '\0';
}

/* Append text, in base64 unless it is ASCII.  An encoded word must not split a character. */
static int encode(struct catalog_buffer *out, const char *text, bool is_header)
{
	int r = 0;

	if (is_ascii(text))
		return catalog_buffer_print(out, is_header ? " %s\r\n" : "%s", text);
	while (r == 0 && *text != '\0') {
		size_t len = strnlen(text, is_header ? WORD_BYTES : LINE_BYTES);
		char line[2 * LINE_BYTES];

		while (is_header && len > 1 && (text[len] & 0xc0) == 0x80)
			len--;
		sodium_bin2base64(line, sizeof line, (const uint8_t *)text, len,
				  sodium_base64_VARIANT_ORIGINAL);
		r = catalog_buffer_print(out, is_header ? " =?UTF-8?B?%s?=\r\n" : "%s\r\n", line);
		text += len;
	}
	return r;
}

int editor_compose_message(struct editor *host, const struct catalog_value *message,
			   const char *name, int64_t queued_s, struct catalog_buffer *ret_text)
{
	const char *from = host->settings.mail.from;
	struct catalog_buffer text = {0};
	int r = render(host, message, &text);
	char date[NODE_HTTP_DATE_BYTES], *subject = (char *)text.bytes, *body;

	if (r != 0)
		goto out;
	remove_markup(subject);
	body = strchrnul(subject, '\r');
	node_http_date_write(queued_s, date);
	r = catalog_buffer_print(
		ret_text,
		"Date: %.25s +0000\r\nFrom: %s\r\nTo: %s\r\nMessage-ID: <%.20s.fedcat%s>\r\n"
		"Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
		"Content-Type: text/plain; charset=UTF-8\r\n"
		"Content-Transfer-Encoding: %s\r\nSubject:",
		date, from, catalog_value_get_text(message, "to"), name, strchr(from, '@'),
		is_ascii(body) ? "7bit" : "base64");
	while (*body == '\r' || *body == '\n')
		*body++ = '\0';
	if (r == 0)
		r = encode(ret_text, subject, true);
	if (r == 0)
		r = catalog_buffer_append(ret_text, "\r\n", 2);
	if (r == 0)
		r = encode(ret_text, body, false);
out:
	catalog_buffer_close(&text);
	return r;
}
