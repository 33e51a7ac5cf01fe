#include "tools/editor/mail/ended_tokens.h"

#include <string.h>

#include "tools/editor/account/programs.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/mail/notify.h"

/* After any failure, the next check tries again. */
static void check_member(struct editor *host, struct editor_tenants *tenants, const char *dir,
			 const char *hosted)
{
	struct editor_program_tokens tokens;
	struct editor *editor = host;

	if (editor_programs_list(dir, &tokens, NULL) != 0)
		return;
	for (size_t i = 0; i < tokens.count; i++) {
		const struct editor_program_token *token = &tokens.items[i];

		if (token->state == EDITOR_PROGRAM_ENDED && !token->is_end_announced &&
		    (hosted == NULL || editor_tenants_find(tenants, hosted, &editor) == 0) &&
		    editor_programs_mark_announced(dir, token->program.id, NULL) == 0)
			editor_notify_token(editor, true, token->program.name, token->creator);
	}
}

void editor_ended_tokens_notify(struct editor *host, struct editor_tenants *tenants)
{
	glob_t dirs;

	editor_restored_find_editors(host->dir, &dirs);
	for (size_t i = 0; i < dirs.gl_pathc; i++) {
		const char *hosted = i > 0 ? strrchr(dirs.gl_pathv[i], '/') + 1 : NULL;

		if (hosted == NULL || editor_settings_is_member(hosted))
			check_member(host, tenants, dirs.gl_pathv[i], hosted);
	}
	globfree(&dirs);
}
