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
	{"GET", "/listings", EDITOR, 0, editor_form_list_show, NULL},
	{"GET", "/personal-data", EDITOR, 0, editor_form_personal_handle, NULL},
	{"POST", "/personal-data", EDITOR, EDITOR_BODY_FORM, editor_form_personal_handle, "edit"},
	{"GET", "/listings/change", EDITOR, 0, editor_form_bulk_submit, NULL},
	{"POST", "/listing/copy", EDITOR, EDITOR_BODY_FORM, editor_form_copy_submit, "edit"},
	{"POST", "/listings/change", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_bulk_submit,
	 "edit"},
	{"GET", "/listing", EDITOR, 0, editor_form_edit_show, NULL},
	{"POST", "/listing", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit,
	 "edit terms-save"},
	{"GET", "/listing/new", EDITOR, 0, editor_form_edit_show, NULL},
	{"POST", "/listing/new", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit,
	 "edit terms-save"},
	{"GET", "/drafts/{draft}/form", EDITOR, 0, editor_form_edit_show, NULL},
	{"POST", "/drafts/{draft}/form", EDITOR, EDITOR_BODY_LONG_FORM, editor_form_edit_submit,
	 "edit terms-save"},
	{"GET", "/listing/file", EDITOR, 0, editor_form_attach_handle, NULL},
	{"POST", "/listing/file", EDITOR, EDITOR_BODY_UPLOAD, editor_form_attach_handle, "edit"},
	{"GET", "/drafts/{draft}/table", EDITOR, 0, editor_form_table_handle, NULL},
	{"POST", "/drafts/{draft}/table", EDITOR, EDITOR_BODY_FORM, editor_form_table_handle,
	 "edit"},
	{"GET", "/drafts/{draft}/file", EDITOR, 0, editor_form_attach_handle, NULL},
	{"POST", "/drafts/{draft}/file", EDITOR, EDITOR_BODY_UPLOAD, editor_form_attach_handle,
	 "edit"},
	{"GET", "/terms", EDITOR, 0, editor_form_saved_handle, NULL},
	{"POST", "/terms", EDITOR, EDITOR_BODY_FORM, editor_form_saved_handle, "terms-delete"},
	{"GET", "/history", EDITOR, 0, editor_publications_list, NULL},
	{"GET", "/history/publication", EDITOR, 0, editor_publications_show, NULL},
	{"POST", "/history/undo", EDITOR, EDITOR_BODY_FORM, editor_publications_undo, "restore"},
	{"GET", "/listing/history", EDITOR, 0, editor_form_history_show, NULL},
	{"POST", "/listing/restore", EDITOR, EDITOR_BODY_FORM, editor_form_history_restore,
	 "restore"},
	{"GET", "/listing/withdraw", EDITOR, 0, editor_form_history_remove, NULL},
	{"POST", "/listing/withdraw", EDITOR, EDITOR_BODY_FORM, editor_form_history_remove, "edit"},
	{"GET", "/listing/erase", EDITOR, 0, editor_form_history_remove, NULL},
	{"POST", "/listing/erase", EDITOR, EDITOR_BODY_FORM, editor_form_history_remove, "edit"},
	{0},
};

const struct editor_module editor_form_module = {.routes = routes};
