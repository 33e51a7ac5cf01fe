#include "tools/editor/account/module.h"

#include "tools/editor/account/gate.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/account/recovery.h"

#define ANYONE   EDITOR_ROLE_NONE
#define EDITOR   EDITOR_ROLE_EDITOR
#define APPROVER EDITOR_ROLE_APPROVER
#define FORM     EDITOR_BODY_FORM

static const struct editor_route routes[] = {
	{"GET", "/sign-in", ANYONE, 0, editor_sign_in_show, NULL},
	{"POST", "/sign-in", ANYONE, FORM, editor_sign_in_post,
	 "sign-in sign-in-failed failures-omitted"},
	{"GET", "/sign-in/challenge", ANYONE, 0, editor_passkey_challenge, NULL},
	{"GET", "/reset", ANYONE, 0, editor_recovery_handle, NULL},
	{"POST", "/reset", ANYONE, FORM, editor_recovery_handle, "request-reset"},
	{"POST", "/sign-out", ANYONE, FORM, editor_sign_in_leave, "sign-out"},
	{"GET", "/account", EDITOR, 0, editor_credentials_show, NULL},
	{"POST", "/account", EDITOR, FORM, editor_credentials_post,
	 "set-password set-email add-passkey remove-passkey end-sessions sign-in-failed "
	 "failures-omitted"},
	{"GET", "/audit", APPROVER, 0, editor_audit_page_show, NULL},
	{0},
};

const struct editor_module editor_account_module = {routes, editor_gate_open, editor_gate_close};
