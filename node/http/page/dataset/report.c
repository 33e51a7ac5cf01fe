#include "node/http/page/dataset/report.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/format/contact.h"
#include "catalog/ledger/log/details.h"
#include "catalog/model/address.h"
#include "node/answer/powers.h"
#include "node/answer/trust.h"
#include "node/http/page/mailto.h"

/* Mail programs cut long URLs, and each byte can take three characters. */
#define TITLE_BYTES_MAX 150
#define ELLIPSIS        "\xe2\x80\xa6"

/* Copy the start of a title as one line, because it becomes part of a header. */
static void shorten(const char *title, char ret_line[TITLE_BYTES_MAX + sizeof ELLIPSIS])
{
	size_t left = strlen(title), len = 0;
	uint32_t character;
	int size;

	while ((size = catalog_utf8_next(title, left, &character)) > 0 &&
	       len + (size_t)size <= TITLE_BYTES_MAX) {
		if (catalog_utf8_is_space(character) ||
		    !catalog_utf8_is_text(title, (size_t)size, false))
			character = ' ';
		len += catalog_utf8_write(character, ret_line + len);
		title += size;
		left -= (size_t)size;
	}
	ret_line[len] = '\0';
	if (left > 0)
		memcpy(ret_line + len, ELLIPSIS, sizeof ELLIPSIS);
}

/* The text of the message, NUL-terminated.  It links to this node, which a complaint is about. */
static int write_body(const struct node_listing_answers *answers, const char *title,
		      struct catalog_buffer *body)
{
	const char *member =
		catalog_value_get_text(catalog_value_get(answers->show, "member"), "name");
	const char *id = catalog_value_get_text(answers->show, "id");
	char segment[CATALOG_ADDRESS_SEGMENT_BYTES];
	int r = catalog_buffer_print(body, "%s\r\n%s/%s\r\n%s/listing/%s/%s", title, member, id,
				     answers->base != NULL ? answers->base : "", member,
				     catalog_address_segment(CATALOG_ADDRESS_PAGE, id, segment));

	return r == 0 ? catalog_buffer_append(body, "\r\n\r\n", sizeof "\r\n\r\n") : r;
}

/* Add {address, mailto} under key, or nothing if there is no address. */
static void add_mail(struct node_view *report, const char *key, const char *address,
		     const char *subject, const char *title, const struct catalog_buffer *body)
{
	struct catalog_buffer url = {0};
	struct node_view *view;
	int r;

	if (address == NULL || address[0] == '\0') {
		node_view_flag(report, key, false);
		return;
	}
	view = node_view_map(report, key);
	node_view_text(view, "address", address);
	node_mailto_add(node_view_map(view, "blank"), address);
	r = node_mailto_begin(&url, address);
	if (r == 0)
		r = catalog_buffer_print(&url, "?subject=");
	if (r == 0)
		r = catalog_url_append_segment(&url, subject);
	if (r == 0)
		r = catalog_url_append_segment(&url, ": ");
	if (r == 0)
		r = catalog_url_append_segment(&url, title);
	if (r == 0)
		r = catalog_buffer_print(&url, "&body=");
	if (r == 0)
		r = catalog_url_append_segment(&url, (const char *)body->bytes);
	node_page_take(view, "mailto", &url, r);
}

/* Add "inbox", the link to one of the member's forms, or false. */
static void add_inbox(const struct node_page *page, struct node_view *view,
		      const struct node_listing_answers *answers, enum catalog_contact_form form)
{
	const struct catalog_value *details = catalog_value_get(answers->member, "details");
	const char *host = strstr(catalog_value_get_text(details, "inbox"), "://");
	struct catalog_buffer url = {0};

	/* An inbox has forms only for current listings. */
	if (host == NULL ||
	    strcmp(catalog_value_get_text(answers->show, "state"), "withdrawn") == 0) {
		node_view_flag(view, "inbox", false);
		return;
	}
	view = node_view_map(view, "inbox");
	node_page_take(view, "url", &url,
		       catalog_contact_form_url(details, form,
						catalog_value_get_text(answers->show, "id"),
						page->words->tag, &url));
}

/* Add "complaint", the link to the form of this node's own inbox, if it has officers to read it. */
static void add_complaint(const struct node_page *page, struct node_view *view,
			  const struct catalog_value *show)
{
	const struct node_page_reader *reader = &page->reader;
	const struct catalog_member *own =
		reader->store != NULL && reader->member != NULL
			? catalog_charter_member_named(reader->charter, reader->member)
			: NULL;
	struct catalog_value *details = NULL;
	char target[CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_ID_BYTES_MAX + 2];
	struct catalog_buffer url = {0};
	struct catalog_txn *txn;

	if (own == NULL || catalog_store_begin(reader->store, &txn) != 0)
		return;
	(void)catalog_details_read(txn, own->index, &details); /* or there is no link */
	catalog_store_end(txn);
	snprintf(target, sizeof target, "%s/%s",
		 catalog_value_get_text(catalog_value_get(show, "member"), "name"),
		 catalog_value_get_text(show, "id"));
	if (catalog_value_get_text(details, "inbox")[0] != '\0' &&
	    node_powers_has_officers(reader->store, reader->charter, own->name))
		node_page_take(view, "complaint", &url,
			       catalog_contact_form_url(details, CATALOG_CONTACT_COMPLAINT, target,
							page->words->tag, &url));
	catalog_value_free(details);
}

/* Add "host_silent" if the node that serves the member's forms and files is stale. */
static void add_silence(const struct node_page *page, const struct catalog_value *member)
{
	const struct node_page_reader *reader = &page->reader;
	const char *name =
		node_trust_is_hosted(member)
			? catalog_value_get_text(catalog_value_get(member, "hosting"), "host")
			: catalog_value_get_text(member, "name");
	const struct catalog_member *host =
		reader->store != NULL ? catalog_charter_member_named(reader->charter, name) : NULL;
	struct catalog_log_status status;
	struct catalog_value *fields;
	struct catalog_txn *txn;

	if (host == NULL || catalog_store_begin(reader->store, &txn) != 0)
		return;
	fields = catalog_map_new();
	if (catalog_log_status(txn, host->index, &status) == 0 &&
	    node_trust_freshness_fields(&fields, reader->charter, txn, host, &status,
					page->now_s) == 0 &&
	    catalog_value_get_bool(fields, "old"))
		node_view_time(node_view_map(page->view, "host_silent"), "date", NODE_VIEW_DATE,
			       catalog_value_get_text(fields, "current"));
	catalog_store_end(txn);
	catalog_value_free(fields);
}

/* Continue the NUL-terminated body with a line for each thing that a publisher needs to know. */
static int add_questions(const struct node_page *page, struct catalog_buffer *body)
{
	static const char *const questions[] = {
		NODE_WORDS("Full name"), NODE_WORDS("Institution"),   NODE_WORDS("Purpose"),
		NODE_WORDS("Country"),   NODE_WORDS("Period of use"),
	};
	int r = 0;

	body->len--;
	for (size_t i = 0; i < sizeof questions / sizeof *questions && r == 0; i++)
		r = catalog_buffer_print(body, "%s: \r\n",
					 node_words_text(page->words, questions[i]));
	return r == 0 ? catalog_buffer_append(body, "", 1) : r;
}

static void add_contacts(struct node_page *page, const struct node_listing_answers *answers,
			 const char *title, enum catalog_contact_form form)
{
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	const struct catalog_value *details = catalog_value_get(answers->member, "details");
	char line[TITLE_BYTES_MAX + sizeof ELLIPSIS], room[CATALOG_READER_EMAIL_BYTES];
	const struct catalog_value *contacts = catalog_value_get(listing, "contact");
	bool is_request = form == CATALOG_CONTACT_REQUEST, has_phone = false;
	const char *subject =
		is_request ? NODE_WORDS("Access request") : NODE_WORDS("Problem with a dataset");
	struct node_view *view = node_view_map(page->view, is_request ? "request" : "report");
	const char *email = catalog_contact_email(listing, details, room);
	const char *website = catalog_contact_website(listing, details);
	const char *site = website[0] != '\0' ? strstr(website, "://") + 3 : "";
	struct catalog_buffer body = {0};

	shorten(title != NULL && title[0] != '\0' ? title
						  : catalog_value_get_text(answers->show, "id"),
		line);
	if (write_body(answers, line, &body) == 0 &&
	    (!is_request || add_questions(page, &body) == 0)) {
		add_mail(view, "to_publisher", email, node_words_text(page->words, subject), line,
			 &body);
		add_mail(view, "to_operator", is_request ? NULL : page->reader.operator_contact,
			 node_words_text(page->words, NODE_WORDS("Legal complaint")), line, &body);
	} else {
		node_view_fail(view);
	}
	add_inbox(page, view, answers, form);
	if (!is_request)
		add_complaint(page, view, answers->show);
	for (size_t i = 0; i < catalog_value_count(contacts); i++)
		has_phone |=
			catalog_value_get(catalog_value_at(contacts, i, NULL), "phone") != NULL;
	node_view_flag(view, "has_phone", has_phone);
	node_view_text(view, "website", website);
	node_view_text_n(view, "site", site, strcspn(site, "/?#"));
	node_view_flag(view, "has_address",
		       website[0] != '\0' || (email != NULL && email[0] != '\0'));
	catalog_buffer_close(&body);
}

void node_report_add(struct node_page *page, const struct node_listing_answers *answers,
		     const char *title)
{
	add_contacts(page, answers, title, CATALOG_CONTACT_REPORT);
	add_silence(page, catalog_value_get(answers->show, "member"));
}

void node_report_add_request(struct node_page *page, const struct node_listing_answers *answers,
			     const char *title)
{
	add_contacts(page, answers, title, CATALOG_CONTACT_REQUEST);
}
