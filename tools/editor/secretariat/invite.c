/* Invitations and reminders.  Each needs the council passkey, whose assertion covers the names and
 * addresses, so that a stolen password cannot redirect a link.  An invitee's request for another
 * short name is approved by inviting it under that name. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/csv.h"
#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/hosting/limits.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/mail/compose.h"
#include "tools/editor/secretariat/invitee.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/secretariat/sheet.h"

#define BYTE_ORDER_MARK     "\xef\xbb\xbf"    /* Excel needs it to read UTF-8 */
#define PARAGRAPH_FILE      "invitation-text" /* the last one that was sent */
#define PARAGRAPH_BYTES_MAX 4000

static bool matches(const struct editor_request *request, const char *parameter, const char *text)
{
	const char *wanted = editor_request_query(request, parameter);

	return wanted[0] == '\0' || strcmp(wanted, text) == 0;
}

static bool is_renaming(const struct editor_rows *rows)
{
	return strcmp(editor_request_query(rows->request, "show"), "rename") == 0;
}

/* The short name under which a row is invited, until its entry changes. */
static const char *name_of(const struct editor_rows *rows, const struct editor_row *row)
{
	return is_renaming(rows)
		       ? catalog_value_get_text(editor_rows_entry(rows, row), "wanted_name")
		       : row->name;
}

/* Whether the name that a row wants is free, also among the first count rows. */
static bool may_rename(const struct editor_rows *rows, const struct editor_row *row, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(name_of(rows, &rows->items[i]), name_of(rows, row)) == 0)
			return false;
	return editor_invitee_is_free(rows->request, &rows->stored, rows->hosted,
				      name_of(rows, row));
}

/* Whether a row gets no invitation, because it has accounts here or is a member without them. */
static bool is_reminded(const struct editor_row *row)
{
	return (row->member != NULL && !row->may_move) || row->stage == EDITOR_ROW_ACCOUNT;
}

/* Whether a reminded row has its editor on another server, or is the host itself. */
static bool is_elsewhere(const struct editor_row *row)
{
	return row->member != NULL && !row->may_move && !row->has_editor;
}

/* Whether the query selects a row.  If so, may_move stays set only if hosting is offered to it:
 * "Invite all" and "Remind" must not offer it to the members of other hosts. */
static bool select_row(const struct editor_rows *rows, struct editor_row *row)
{
	const struct editor_request *request = rows->request;
	const struct catalog_value *entry = catalog_value_get(rows->stored.map, row->name);
	const char *show = editor_request_query(request, "show");
	bool is_new_here = !row->has_editor && row->stage != EDITOR_ROW_ENDED;
	bool offers = row->may_move && editor_outbox_is_address(row->email) &&
		      (!matches(request, "member", "") || !matches(request, "batch", "")) &&
		      strcmp(show, "member") != 0;

	if (!(offers || editor_rows_may_invite(row)) || !matches(request, "member", row->name) ||
	    !(offers && is_new_here ? matches(request, "show", "uninvited")
				    : show[0] == '\0' || editor_rows_is_audience(row, show)) ||
	    !matches(request, "batch", catalog_value_get_text(entry, "batch")))
		return false;
	row->may_move &= offers || !is_new_here;
	if (row->email[0] == '\0')
		snprintf(row->email, sizeof row->email, "%s",
			 catalog_value_get_text(catalog_value_get(row->member, "details"),
						"contact"));
	return true;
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
	for (struct editor_row *row = rows->items; r == 0 && row < rows->items + rows->count;
	     row++) {
		if (!select_row(rows, row))
			continue;
		if (is_renaming(rows) && !may_rename(rows, row, count)) {
			node_view_text(request->view, "taken", name_of(rows, row));
			continue;
		}
		if (!is_elsewhere(row) && (row->hosted == NULL || is_renaming(rows)) &&
		    room-- <= 0) {
			left_out++;
			continue;
		}
		r = catalog_buffer_print(list, "%s%s=%s", count > 0 ? " " : "",
					 is_elsewhere(row) ? "" : name_of(rows, row), row->email);
		rows->items[count++] = *row;
	}
	rows->count = count;
	node_view_number(request->view, "left_out", left_out);
	return r != 0 ? r : catalog_buffer_append(list, "", 1);
}

/* A copy of a row's entry with the texts of its invitation; NULL when out of memory. */
static struct catalog_value *add_texts(const struct editor_rows *rows, const struct editor_row *row,
				       const char *paragraph)
{
	const struct catalog_value *details =
		catalog_value_get(catalog_values_find(catalog_value_get(rows->members, "members"),
						      "name", rows->request->member),
				  "details");
	const struct catalog_value *stored = editor_rows_entry(rows, row);
	struct catalog_value *entry = stored != NULL ? catalog_value_clone(stored)
						     : catalog_map_new(),
			     *texts = catalog_map_new();

	catalog_map_text(&entry, "title", row->title);
	catalog_map_text(&entry, "email", row->email);
	catalog_map_bool(&entry, "elsewhere", is_elsewhere(row));
	catalog_map_text(&texts, "paragraph", paragraph);
	catalog_map_text(&texts, "other_invitee", catalog_value_get_text(entry, "other_title"));
	catalog_map_text(&texts, "person", catalog_value_get_text(entry, "person"));
	catalog_map_text(&texts, "other_sender", catalog_value_get_text(details, "other_title"));
	catalog_map_text(&texts, "site", catalog_value_get_text(details, "url"));
	catalog_map_text(&texts, "contact", catalog_value_get_text(details, "contact"));
	catalog_map_value(&entry, "invitation", texts);
	return entry;
}

static const char *kind_of(const struct editor_row *row, bool has_token)
{
	if (row->may_move)
		return "moving";
	return has_token ? "joining" : row->member == NULL ? "unfinished" : "unpublished";
}

/* Give a row the short name that it wants, and end its accounts and link under the old one. */
static int rename_row(struct editor_rows *rows, struct editor_row *row)
{
	struct catalog_value *entry;
	int r = editor_offer_end(rows->request, row->name);

	if (r != 0)
		return r;
	entry = catalog_value_take(rows->stored.map, row->name);
	snprintf(row->name, sizeof row->name, "%s", catalog_value_get_text(entry, "wanted_name"));
	return editor_register_put(&rows->stored, row->name, entry);
}

static int invite(struct editor_rows *rows, const struct editor_row *row,
		  const struct catalog_value *entry, struct catalog_buffer *table)
{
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
	if (row->member == NULL || row->may_move)
		r = editor_offer_invite(rows->request, &member, &invitation);
	if (r == 0)
		r = editor_register_mail(rows->request->editor, row->name, entry,
					 kind_of(row, invitation.token[0] != '\0'),
					 invitation.token, link, &rows->request->error);
	if (r == 0)
		r = catalog_csv_row((const char *[]){row->title, row->name, row->email, link}, 4,
				    CATALOG_CSV_QUOTE_ALL, table);
	if (r != 0 || row->may_move)
		return r;
	sent = catalog_map_of("wanted_name", catalog_value_new_string(""));
	if (is_reminded(row) || row->stage == EDITOR_ROW_INVITED)
		catalog_map_count(&sent, "reminded", (uint64_t)time(NULL));
	if (invitation.token[0] != '\0') {
		catalog_map_count(&sent, "invited", (uint64_t)time(NULL));
		catalog_map_text(&sent, "invited_email", row->email);
	}
	/* An entry with the member's short name may belong to a candidate. */
	if (editor_rows_entry(rows, row) == NULL &&
	    catalog_value_get(rows->stored.map, row->name) != NULL) {
		catalog_value_free(sent);
		return 0;
	}
	return editor_rows_put(rows, row, sent);
}

/* Without this file, the officer only has to type the paragraph again. */
static void keep_paragraph(const char *dir, const char *paragraph)
{
	int fd = editor_directory_open(dir, NULL, false);

	if (fd >= 0 && flock(fd, LOCK_EX) == 0)
		(void)editor_directory_replace(
			fd, PARAGRAPH_FILE,
			(struct catalog_span){(const uint8_t *)paragraph, strlen(paragraph)});
	if (fd >= 0)
		close(fd);
}

static bool has_invitations(const struct editor_rows *rows)
{
	for (size_t i = 0; i < rows->count; i++)
		if (!is_reminded(&rows->items[i]))
			return true;
	return false;
}

/* The posted paragraph, or else for invitations the last one.  The caller frees it; NULL when out
 * of memory. */
static char *read_paragraph(const struct editor_rows *rows)
{
	const struct editor_request *request = rows->request;
	const char *typed = editor_fields_at(&request->form, "paragraph", 0);
	struct catalog_buffer kept = {0};
	char *paragraph;

	if (typed == NULL && has_invitations(rows) &&
	    tools_tree_read(request->editor->dir, PARAGRAPH_FILE, &kept) == 0 &&
	    catalog_buffer_append(&kept, "", 1) == 0)
		typed = (const char *)kept.bytes;
	paragraph = editor_sheet_clean(typed != NULL ? typed : "", true);
	catalog_buffer_close(&kept);
	return paragraph;
}

/* After a failure, the rows that were invited are still saved. */
static int invite_all(struct editor_rows *rows, const char *paragraph)
{
	struct editor_request *request = rows->request;
	struct catalog_buffer table = {0};
	int saved,
		r = catalog_csv_row((const char *[]){"Institution", "Short name", "Email", "Link"},
				    4, CATALOG_CSV_QUOTE_ALL, &table);

	if (has_invitations(rows))
		keep_paragraph(request->editor->dir, paragraph);
	for (struct editor_row *row = rows->items; r == 0 && row < rows->items + rows->count;
	     row++) {
		struct catalog_value *entry = add_texts(rows, row, paragraph);

		r = entry == NULL ? -ENOMEM : is_renaming(rows) ? rename_row(rows, row) : 0;
		if (r == 0)
			r = invite(rows, row, entry, &table);
		catalog_value_free(entry);
	}
	saved = editor_state_save(&rows->stored, &request->error);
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

static void add_preview(const struct editor_rows *rows, const struct editor_row *row,
			const char *paragraph, struct node_view *view)
{
	struct catalog_value *message = add_texts(rows, row, paragraph);
	char link[EDITOR_REGISTER_LINK_BYTES];
	struct catalog_buffer text = {0};
	const char *body;

	snprintf(link, sizeof link, "%s/" EDITOR_HOSTED_DIR "/%s/…", rows->request->editor->url,
		 name_of(rows, row));
	catalog_map_text(&message, "kind",
			 kind_of(row, row->member == NULL && row->stage != EDITOR_ROW_ACCOUNT));
	catalog_map_text(&message, "invitee", row->title);
	catalog_map_text(&message, "link", is_elsewhere(row) ? "" : link);
	if (message != NULL &&
	    editor_compose_message(rows->request->editor, message, NULL, &text, &body) == 0) {
		node_view_text(view, "subject", (const char *)text.bytes);
		node_view_text(view, "body", body);
	}
	catalog_buffer_close(&text);
	catalog_value_free(message);
}

static int has_address(const struct editor_account *account, void *address)
{
	return strcasecmp(account->email, address) == 0 || strcasecmp(account->name, address) == 0;
}

/* A reminder creates no account, so the officer must know if its recipient cannot sign in. */
static void add_kind(const struct editor_rows *rows, struct editor_row *row, struct node_view *view)
{
	bool is_reminder = is_reminded(row);
	struct editor_offer_tenant tenant;

	if (is_elsewhere(row))
		return;
	if (is_reminder && editor_offer_read(rows->request, row->name, &tenant, NULL) == 0)
		node_view_flag(view, "no_account",
			       editor_store_each(tenant.dir, has_address, row->email, NULL) == 0);
	node_view_flag(rows->request->view, is_reminder ? "has_reminders" : "has_invitations",
		       true);
}

/* The first recipient in each language has a preview. */
static void add_recipients(const struct editor_rows *rows, const char *paragraph)
{
	struct editor_request *request = rows->request;
	struct node_view *list = node_view_list(request->view, "rows"),
			 *previews = node_view_list(request->view, "previews");
	struct catalog_value *seen = catalog_value_new_map();
	char name[NODE_LOCALE_NAME_BYTES];

	for (struct editor_row *row = rows->items; row < rows->items + rows->count; row++) {
		const char *tag = catalog_value_get_text(editor_rows_entry(rows, row), "language");
		struct node_view *view = node_view_map(list, NULL);

		tag = tag[0] != '\0' ? tag : "en";
		node_view_text(view, "name", name_of(rows, row)); /* the first value counts */
		node_view_text(view, "language",
			       node_locale_language(&request->page.locale, tag, name) ? name : tag);
		editor_rows_describe(rows, row, view);
		add_kind(rows, row, view);
		if (catalog_value_get(seen, tag) != NULL)
			continue;
		catalog_map_named(&seen, tag, catalog_value_new_null());
		view = node_view_map(previews, NULL);
		node_view_text(view, "language",
			       node_locale_language(&request->page.locale, tag, name) ? name : tag);
		add_preview(rows, row, paragraph, view);
	}
	catalog_value_free(seen);
}

static int handle(struct editor_rows *rows, const char *list, const char *paragraph)
{
	struct editor_request *request = rows->request;
	bool is_preview = editor_request_field(request, "preview")[0] != '\0';
	char subject[CATALOG_HASH_HEX_BYTES];

	catalog_digest(list, strlen(list), subject);
	if (strlen(paragraph) > PARAGRAPH_BYTES_MAX) {
		(void)editor_staff_inbox_reject(
			request, 422, "paragraph",
			NODE_WORDS("This text is too long.")); /* the page follows */
	} else if (request->is_post && !is_preview) {
		int r = strcmp(editor_request_field(request, "list"), list) == 0
				? editor_officer_act(request, "host", subject, NULL)
				: editor_pages_reject_stale(request);

		if (r != 1)
			return r == 0 ? invite_all(rows, paragraph) : r;
	}
	add_recipients(rows, paragraph);
	node_view_text(request->view, "paragraph", paragraph);
	node_view_flag(request->view, "is_preview", is_preview);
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
	char *paragraph = NULL;
	int r = links != NULL ? download(rows->request, links) : select_rows(rows, &list);

	if (r == 0 && links == NULL) {
		paragraph = read_paragraph(rows);
		r = paragraph != NULL ? handle(rows, (const char *)list.bytes, paragraph) : -ENOMEM;
	}
	free(paragraph);
	catalog_buffer_close(&list);
	return r;
}
