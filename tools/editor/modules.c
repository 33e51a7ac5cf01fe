#include "tools/editor/modules.h"

#include "tools/editor/account/module.h"
#include "tools/editor/api/module.h"
#include "tools/editor/colleague/module.h"
#include "tools/editor/council/module.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/draft/module.h"
#include "tools/editor/form/module.h"
#include "tools/editor/dashboard/module.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/member/module.h"
#include "tools/editor/review/module.h"
#include "tools/editor/secretariat/module.h"
#include "tools/editor/signing/module.h"
#include "tools/editor/source/module.h"
#include "tools/editor/upload/module.h"
#include "tools/editor/workbook/module.h"

const struct editor_module *const editor_modules[] = {
	&editor_account_module,
	&editor_colleague_module,
	&editor_draft_module,
	&editor_review_module,
	&editor_upload_module,
	&editor_form_module,
	&editor_workbook_module,
	&editor_staff_inbox_module,
	&editor_secretariat_module,
	&editor_council_module,
	&editor_dashboard_module,
	&editor_member_module,
	&editor_signing_module,
	&editor_hosted_module,
	&editor_source_module,
	&editor_api_module,
	NULL,
};
