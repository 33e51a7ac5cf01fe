#include "tools/editor/modules.h"

#include "tools/editor/account/module.h"
#include "tools/editor/desk/module.h"
#include "tools/editor/draft/module.h"
#include "tools/editor/form/module.h"
#include "tools/editor/home/module.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/member/module.h"
#include "tools/editor/review/module.h"
#include "tools/editor/signing/module.h"
#include "tools/editor/upload/module.h"
#include "tools/editor/workbook/module.h"

const struct tools_editor_module *const tools_editor_modules[] = {
	&tools_editor_account_module, &tools_editor_draft_module,  &tools_editor_review_module,
	&tools_editor_upload_module,  &tools_editor_form_module,   &tools_editor_workbook_module,
	&tools_editor_desk_module,    &tools_editor_home_module,   &tools_editor_member_module,
	&tools_editor_signing_module, &tools_editor_hosted_module, NULL,
};
