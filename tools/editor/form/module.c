#include "tools/editor/form/module.h"

#include "tools/editor/form/attach.h"
#include "tools/editor/form/bulk.h"
#include "tools/editor/form/copy.h"
#include "tools/editor/form/edit.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/list.h"
#include "tools/editor/form/personal.h"
#include "tools/editor/form/publications.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/form/table.h"

#define EDITOR EDITOR_ROLE_EDITOR

static const struct editor_route routes[] = {
	{"GET", "/listings", EDITOR, 0, editor_form_list_show},
	{"GET", "/personal-data", EDITOR, 0, editor_form_personal_handle},
	{"POST", "/personal-data", EDITOR, EDITOR_BODY_FORM, editor_form_personal_handle},
	{"GET", "/listings/change", EDITOR, 0, editor_form_bulk_submit},
	{"POST", "/listing/copy", EDITOR, EDITOR_BODY_FORM, editor_form_copy_submit},
	{"POST", "/listings/change", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_bulk_submit},
	{"GET", "/listing", EDITOR, 0, editor_form_edit_show},
	{"POST", "/listing", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit},
	{"GET", "/listing/new", EDITOR, 0, editor_form_edit_show},
	{"POST", "/listing/new", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit},
	{"GET", "/drafts/{draft}/form", EDITOR, 0, editor_form_edit_show},
	{"POST", "/drafts/{draft}/form", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit},
	{"GET", "/listing/file", EDITOR, 0, editor_form_attach_handle},
	{"POST", "/listing/file", EDITOR, EDITOR_BODY_UPLOAD, editor_form_attach_handle},
	{"GET", "/drafts/{draft}/table", EDITOR, 0, editor_form_table_handle},
	{"POST", "/drafts/{draft}/table", EDITOR, EDITOR_BODY_FORM, editor_form_table_handle},
	{"GET", "/drafts/{draft}/file", EDITOR, 0, editor_form_attach_handle},
	{"POST", "/drafts/{draft}/file", EDITOR, EDITOR_BODY_UPLOAD, editor_form_attach_handle},
	{"GET", "/terms", EDITOR, 0, editor_form_saved_handle},
	{"POST", "/terms", EDITOR, EDITOR_BODY_FORM, editor_form_saved_handle},
	{"GET", "/history", EDITOR, 0, editor_publications_list},
	{"GET", "/history/publication", EDITOR, 0, editor_publications_show},
	{"POST", "/history/undo", EDITOR, EDITOR_BODY_FORM, editor_publications_undo},
	{"GET", "/listing/history", EDITOR, 0, editor_form_history_show},
	{"POST", "/listing/restore", EDITOR, EDITOR_BODY_FORM, editor_form_history_restore},
	{"GET", "/listing/withdraw", EDITOR, 0, editor_form_history_remove},
	{"POST", "/listing/withdraw", EDITOR, EDITOR_BODY_FORM, editor_form_history_remove},
	{"GET", "/listing/erase", EDITOR, 0, editor_form_history_remove},
	{"POST", "/listing/erase", EDITOR, EDITOR_BODY_FORM, editor_form_history_remove},
	{0},
};

const struct editor_module editor_form_module = {.routes = routes};
