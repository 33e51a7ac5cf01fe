/* Invitations and reminders.  Each needs the council passkey, whose assertion covers the names and
 * addresses, so that a stolen password cannot redirect a link. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/csv.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/hosting/limits.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/pages.h"

#define BYTE_ORDER_MARK "\xef\xbb\xbf" /* Excel needs it to read UTF-8 */

static bool matches(const struct editor_request *request, const char *parameter, const char *text)
{
	const char *wanted = editor_request_query(request, parameter);

	return wanted[0] == '\0' || strcmp(wanted, text) == 0;
}

/* Keep only the recipients that the query selects and that the host has room for, and write them to
 * list as the request officer-act takes them. */
static int select_rows(struct editor_rows *rows, struct catalog_buffer *list)
{
	int64_t used = (int64_t)catalog_value_count(catalog_value_get(rows->hosted, "members"));
	int64_t room = NODE_HOSTING_MEMBERS_MAX - used, left_out = 0;
	struct editor_request *request = rows->request;
	size_t count = 0;
	int r = 0;

	node_view_number(request->view, "limit", NODE_HOSTING_MEMBERS_MAX);
	node_view_number(request->view, "used", used);
	for (const struct editor_row *row = rows->items; r == 0 && row < rows->items + rows->count;
	     row++) {
		const struct catalog_value *entry =
			catalog_value_get(rows->stored.entries, row->name);

		if (!editor_rows_may_invite(row) || !matches(request, "member", row->name) ||
		    !matches(request, "show", editor_row_stage_names[row->stage]) ||
		    !matches(request, "batch", catalog_value_get_text(entry, "batch")))
			continue;
		if (row->hosted == NULL && room-- <= 0) {
			left_out++;
			continue;
		}
		r = catalog_buffer_print(list, "%s%s=%s", count > 0 ? " " : "", row->name,
					 row->email);
		rows->items[count++] = *row;
	}
	rows->count = count;
	node_view_number(request->view, "left_out", left_out);
	return r != 0 ? r : catalog_buffer_append(list, "", 1);
}

static int invite(struct editor_rows *rows, const struct editor_row *row,
		  struct catalog_buffer *table)
{
	const struct catalog_value *entry = catalog_value_get(rows->stored.entries, row->name);
	const char *sector = catalog_value_get_text(entry, "sector");
	struct editor_invitation invitation = {.role = "admin",
					       .email = row->email,
					       .language =
						       catalog_value_get_text(entry, "language")};
	struct catalog_member member = {0};
	struct catalog_value *sent;
	char link[EDITOR_REGISTER_LINK_BYTES];
	int r = 0;

	memcpy(member.name, row->name, sizeof member.name);
	memcpy(member.title, row->title, sizeof member.title);
	memcpy(member.country, row->country, sizeof member.country);
	snprintf(member.sector, sizeof member.sector, "%s", sector[0] != '\0' ? sector : "general");
	if (row->member == NULL)
		r = editor_offer_invite(rows->request, &member, &invitation);
	if (r == 0)
		r = editor_register_mail(rows->request->editor, row->name, entry,
					 invitation.token[0] != '\0' ? "joining"
					 : row->member == NULL       ? "unfinished"
								     : "unpublished",
					 invitation.token, link, &rows->request->error);
	if (r == 0)
		r = catalog_csv_row((const char *[]){row->title, row->name, row->email, link}, 4,
				    CATALOG_CSV_QUOTE_ALL, table);
	if (r != 0 || invitation.token[0] == '\0')
		return r;
	sent = catalog_map_of("invited", catalog_value_new_int(time(NULL)));
	catalog_map_text(&sent, "invited_email", row->email);
	return editor_rows_put(rows, row, sent);
}

/* After a failure, the rows that were invited are still saved. */
static int invite_all(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct catalog_buffer table = {0};
	int saved,
		r = catalog_csv_row((const char *[]){"Institution", "Short name", "Email", "Link"},
				    4, CATALOG_CSV_QUOTE_ALL, &table);

	for (size_t i = 0; r == 0 && i < rows->count; i++)
		r = invite(rows, &rows->items[i], &table);
	saved = editor_register_save(&rows->stored, &request->error);
	node_page_take(request->view, "links", &table, 0);
	if (r != 0 || saved != 0)
		return r != 0 ? r : saved;
	return request->editor->settings.mail.server[0] != '\0'
		       ? editor_response_redirect(request, NODE_WORDS("The emails are being sent."),
						  EDITOR_REGISTER_PATH)
		       : editor_response_page(request, "register-links",
					      NODE_WORDS("Download the links"));
}

/* The editor keeps no links, so they return in the form of the page that follows the passkey. */
static int download(struct editor_request *request, const char *links)
{
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text, BYTE_ORDER_MARK "%s", links);

	if (r == 0)
		r = editor_response_bytes(request, "text/csv; charset=utf-8", "invitations.csv",
					  catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}

static int handle(struct editor_rows *rows, const char *list)
{
	struct editor_request *request = rows->request;
	struct node_view *recipients = node_view_list(request->view, "rows");
	char subject[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	catalog_hash_of(list, strlen(list), &hash);
	catalog_hash_to_hex(&hash, subject);
	if (request->is_post) {
		int r = strcmp(editor_request_field(request, "list"), list) == 0
				? editor_officer_act(request, "host", subject, NULL)
				: editor_pages_reject_stale(request);

		if (r != 1)
			return r == 0 ? invite_all(rows) : r;
	}
	for (size_t i = 0; i < rows->count; i++)
		editor_rows_describe(rows, &rows->items[i], node_view_map(recipients, NULL));
	node_view_text(request->view, "list", list);
	node_view_text(request->view, "target", request->target);
	node_view_number(request->view, "count", (int64_t)rows->count);
	node_view_flag(request->view, "sends_mail",
		       request->editor->settings.mail.server[0] != '\0');
	editor_officer_add_passkey(request, "host", subject,
				   request->editor->settings.mail.server[0] != '\0'
					   ? NODE_WORDS("Send the emails")
					   : NODE_WORDS("Create the links"));
	return editor_response_page(request, "register-invite", NODE_WORDS("Check the recipients"));
}

int editor_pages_invite(struct editor_rows *rows)
{
	const char *links = editor_fields_at(&rows->request->form, "links", 0);
	struct catalog_buffer list = {0};
	int r = links != NULL ? download(rows->request, links) : select_rows(rows, &list);

	if (r == 0 && links == NULL)
		r = handle(rows, (const char *)list.bytes);
	catalog_buffer_close(&list);
	return r;
}
