/* The page of one row: its contact, an invitee's fingerprint, and its removal. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/secretariat/sheet.h"

static const char *const texts[] = {"other_title", "person", "phone"};

int editor_pages_reject_stale(struct editor_request *request)
{
	return editor_staff_inbox_reject(
		request, 409, "main",
		NODE_WORDS("The status has changed since you opened this page."));
}

void editor_pages_add_languages(struct editor_request *request, const char *chosen)
{
	struct node_view *list = node_view_list(request->view, "mail_languages");
	char name[NODE_LOCALE_NAME_BYTES];
	const char *tag;

	node_view_flag(request->view, "by_country", chosen[0] == '\0');
	for (size_t i = 0; (tag = editor_register_language(i)) != NULL; i++) {
		struct node_view *option = node_view_map(list, NULL);

		node_view_text(option, "value", tag);
		node_view_text(option, "label",
			       node_locale_language(&request->page.locale, tag, name) ? name : tag);
		node_view_flag(option, "selected", strcmp(tag, chosen) == 0);
	}
}

static int set_contact(struct editor_rows *rows, const struct editor_row *row)
{
	struct editor_request *request = rows->request;
	char *email = editor_sheet_clean(editor_request_field(request, "email"), false);
	struct catalog_value *fields = catalog_map_new();
	char address[EDITOR_STORE_EMAIL_BYTES];
	bool is_valid = email != NULL &&
			(email[0] == '\0' ||
			 (editor_sheet_address(email, address) && strcmp(email, address) == 0));
	const char *too_long = NULL;

	catalog_map_text(&fields, "email", email);
	catalog_map_bool(&fields, "listed", false);
	free(email);
	for (size_t i = 0; i < COUNT(texts); i++) {
		const char *typed = editor_fields_at(&request->form, texts[i], 0);
		char *text = typed != NULL ? editor_sheet_clean(typed, false) : NULL;

		if (text != NULL && strlen(text) > EDITOR_REGISTER_TEXT_BYTES_MAX)
			too_long = texts[i];
		catalog_map_optional(&fields, texts[i], text);
		free(text);
	}
	for (size_t i = 0; editor_register_language(i) != NULL; i++)
		if (strcmp(editor_register_language(i),
			   editor_request_field(request, "language")) == 0)
			catalog_map_text(&fields, "language", editor_register_language(i));
	if (is_valid && too_long == NULL)
		return editor_rows_put(rows, row, fields);
	catalog_value_free(fields);
	if (is_valid)
		return editor_staff_inbox_reject(request, 422, too_long,
						 NODE_WORDS("This text is too long."));
	return editor_staff_inbox_reject(
		request, 422, "email",
		NODE_WORDS("Enter one email address, such as data@example.org."));
}

static int confirm(struct editor_rows *rows, const struct editor_row *row)
{
	int r = row->stage == EDITOR_ROW_CHECK || row->stage == EDITOR_ROW_READY
			? editor_staff_inbox_check_fingerprint(rows->request, row->key.hex)
			: editor_pages_reject_stale(rows->request);

	return r != 0 ? r
		      : editor_rows_put(rows, row,
					catalog_map_of("confirmed_key",
						       catalog_value_new_string(row->key.hex)));
}

/* Once there is a motion, the decision is the council's. */
static int remove_row(struct editor_rows *rows, const struct editor_row *row)
{
	if (row->member != NULL || row->stage == EDITOR_ROW_PROPOSED)
		return editor_pages_reject_stale(rows->request);
	catalog_value_free(catalog_value_take(rows->stored.map, row->name));
	return row->has_editor ? editor_offer_end(rows->request, row->name) : 0;
}

static int take_form(struct editor_rows *rows, const struct editor_row *row)
{
	struct editor_request *request = rows->request;
	const char *action = editor_request_field(request, "do");
	bool is_removal = strcmp(action, "remove") == 0, is_check = strcmp(action, "confirm") == 0;
	int r = is_removal ? remove_row(rows, row)
		: is_check ? confirm(rows, row)
			   : set_contact(rows, row);

	if (r == 0)
		r = editor_gate_record_first(
			request, is_check ? "application-confirm" : "register-change", row->name);
	if (r == 0)
		r = editor_state_save(&rows->stored, &request->error);
	return r != 0 ? r
		      : editor_response_redirect(request, NODE_WORDS("The register is updated."),
						 EDITOR_REGISTER_PATH "?q=%s",
						 is_removal ? "" : row->name);
}

int editor_pages_contact(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	const struct editor_row *row = editor_rows_find(rows, request->segment);
	const char *typed = editor_fields_at(&request->form, "email", 0), *language;
	int r = row == NULL ? -ENOENT : request->is_post ? take_form(rows, row) : 1;

	if (r != 1)
		return r;
	for (size_t i = 0; typed != NULL && i < COUNT(texts); i++) /* the first value counts */
		node_view_text(request->view, texts[i], editor_request_field(request, texts[i]));
	editor_rows_describe(rows, row, request->view);
	node_view_flag(request->view, "has_key_to_check",
		       row->stage == EDITOR_ROW_CHECK ||
			       (row->stage == EDITOR_ROW_READY && !row->is_confirmed));
	node_view_text(request->view, "email", typed != NULL ? typed : row->email);
	node_view_text(request->view, "told", editor_request_field(request, "fingerprint"));
	language = catalog_value_get_text(editor_rows_entry(rows, row), "language");
	editor_pages_add_languages(request, language[0] != '\0'
						    ? language
						    : editor_register_language_of(row->country));
	return editor_response_page(request, "register-contact", row->title);
}
