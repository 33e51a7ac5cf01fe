#include "tools/editor/account/module.h"

#include "tools/editor/account/gate.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"

#define ANYONE   TOOLS_EDITOR_ROLE_NONE
#define EDITOR   TOOLS_EDITOR_ROLE_EDITOR
#define APPROVER TOOLS_EDITOR_ROLE_APPROVER
#define FORM     TOOLS_EDITOR_BODY_FORM

static const struct tools_editor_route routes[] = {
	{"GET", "/sign-in", ANYONE, 0, editor_sign_in_show},
	{"POST", "/sign-in", ANYONE, FORM, editor_sign_in_post},
	{"GET", "/sign-in/challenge", ANYONE, 0, editor_passkey_challenge},
	{"POST", "/sign-out", ANYONE, FORM, editor_sign_in_leave},
	{"GET", "/invitation/{token}", ANYONE, 0, editor_invitation_show},
	{"POST", "/invitation/{token}", ANYONE, FORM, editor_invitation_accept},
	{"GET", "/account", EDITOR, 0, editor_credentials_show},
	{"POST", "/account", EDITOR, FORM, editor_credentials_post},
	{"GET", "/audit", APPROVER, 0, editor_audit_page_show},
	{0},
};

const struct tools_editor_module tools_editor_account_module = {routes, tools_editor_gate_open,
								tools_editor_gate_close};
