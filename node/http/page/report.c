#include "node/http/page/report.h"

#include <string.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/format/text/email.h"
#include "catalog/model/address.h"

/* Mail programs cut long URLs, and each byte can take three characters. */
#define TITLE_BYTES_MAX 150
#define ELLIPSIS        "\xe2\x80\xa6"

/* Append text with everything percent-encoded except unreserved characters. */
static int encode(struct catalog_buffer *url, const char *text)
{
	int r = catalog_buffer_reserve(url, 3 * strlen(text) + 1);

	if (r == 0)
		url->len += catalog_url_segment(text, (char *)url->bytes + url->len);
	return r;
}

/* Append "mailto:" and an address, in which only the last "@" is not encoded. */
static int begin_url(struct catalog_buffer *url, const char *address)
{
	const char *at = strrchr(address, '@');
	int r = catalog_buffer_print(url, "mailto:");

	for (const char *c = address; *c != '\0' && r == 0; c++)
		r = c == at ? catalog_buffer_append(url, c, 1)
			    : encode(url, (const char[]){*c, '\0'});
	return r;
}

void node_report_add_mailto(struct node_view *parent, const char *address)
{
	struct catalog_buffer url = {0};

	node_page_take(parent, "mailto", &url, begin_url(&url, address));
}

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
	r = begin_url(&url, address);
	if (r == 0)
		r = catalog_buffer_print(&url, "?subject=");
	if (r == 0)
		r = encode(&url, subject);
	if (r == 0)
		r = encode(&url, ": ");
	if (r == 0)
		r = encode(&url, title);
	if (r == 0)
		r = catalog_buffer_print(&url, "&body=");
	if (r == 0)
		r = encode(&url, (const char *)body->bytes);
	node_page_take(view, "mailto", &url, r);
}

/* The first usable address among a listing's contacts, in room; NULL if there is none. */
static const char *find_address(const struct catalog_value *contacts,
				char room[CATALOG_READER_EMAIL_BYTES])
{
	for (size_t i = 0; i < catalog_value_count(contacts); i++) {
		const char *text =
			catalog_value_get_text(catalog_value_at(contacts, i, NULL), "email");

		if ((catalog_reader_email_find(text, room) == 0 ||
		     catalog_reader_email_first(text, room) == 0) &&
		    strpbrk(strchr(room, '@'), "?&%#/\\:") == NULL)
			return room;
	}
	return NULL;
}

/* A web page on which a reader is likely to find an address; "" if none is known. */
static const char *find_site(const struct catalog_value *listing,
			     const struct catalog_value *details)
{
	const struct catalog_value *contacts = catalog_value_get(listing, "contact");
	const char *const urls[] = {
		catalog_value_get_text(catalog_value_first(contacts), "url"),
		catalog_value_get_text(listing, "landingPage"),
		catalog_value_get_text(details, "homepage"),
	};

	for (size_t i = 0; i < sizeof urls / sizeof *urls; i++)
		if (strncmp(urls[i], "https://", 8) == 0 || strncmp(urls[i], "http://", 7) == 0)
			return urls[i];
	return "";
}

void node_report_add(struct node_page *page, const struct node_listing_answers *answers,
		     const char *title)
{
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	const struct catalog_value *details = catalog_value_get(answers->member, "details");
	char line[TITLE_BYTES_MAX + sizeof ELLIPSIS], room[CATALOG_READER_EMAIL_BYTES];
	const char *address = find_address(catalog_value_get(listing, "contact"), room);
	struct node_view *view = node_view_map(page->view, "report");
	struct catalog_buffer body = {0};

	if (address == NULL)
		address = catalog_value_get_text(details, "contact");
	shorten(title != NULL && title[0] != '\0' ? title
						  : catalog_value_get_text(answers->show, "id"),
		line);
	if (write_body(answers, line, &body) == 0) {
		add_mail(view, "to_publisher", address,
			 node_words_text(page->words, NODE_WORDS("Problem with a dataset")), line,
			 &body);
		add_mail(view, "to_operator", page->reader.operator_contact,
			 node_words_text(page->words, NODE_WORDS("Legal complaint")), line, &body);
	} else {
		node_view_fail(view);
	}
	node_view_text(view, "website", find_site(listing, details));
	catalog_buffer_close(&body);
}
