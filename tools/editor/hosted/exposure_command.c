/* The part of exposure.h for `fedcat editor remove`, `role` and `invite`. */
#include <stdio.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/command/operate/host.h"
#include "tools/editor/account/commands.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/hosted/exposure.h"
#include "tools/editor/hosted/holders.h"
#include "tools/editor/hosted/keys.h"

static void mail_officers(const struct tools_call *call, const char *member)
{
	char base[NODE_CONFIG_URL_BYTES], link[2 * sizeof base];
	struct editor_settings settings = {0};
	const struct catalog_value *officers;
	struct catalog_value *answer;
	struct node_error error;

	if (editor_settings_load(call, &settings, &error) != 0 || settings.mail.server[0] == '\0')
		return;
	editor_settings_url(&settings, base);
	(void)snprintf(link, sizeof link, "%s/" EDITOR_KEYS_PATH "/%s", base, member); /* it fits */
	answer = tools_host_try(call, "officer-list");
	officers = catalog_value_get(answer, "officers");
	for (size_t i = 0; i < catalog_value_count(officers); i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(officers, i, NULL), "name");
		struct editor_account officer;

		if (editor_store_read(settings.dir, name, &officer) == 0 &&
		    officer.email[0] != '\0' &&
		    editor_outbox_add(settings.dir,
				      &(struct editor_message){.kind = "key_exposed",
							       .to = officer.email,
							       .language = officer.language,
							       .link = link,
							       .base = base,
							       .named = member},
				      &error) != 0)
			tools_terminal_print(&call->err, "Warning: no email is sent: %s.\n",
					     error.text);
	}
	catalog_value_free(answer);
}

static void expose(const struct tools_call *call, const char *member, const char *dir,
		   const struct editor_account *account)
{
	struct editor_holders holders = {.dir = dir};
	struct catalog_charter *charter = NULL;
	struct catalog_value *answer;
	int r;

	if (tools_call_charter(call, &charter) != 0)
		return;
	holders.charter = charter;
	r = editor_enrolment_read(dir, member, charter, &holders.enrolment, NULL);
	answer = tools_host_try(call, "hosted");
	holders.custody = editor_custody_parse(
		catalog_value_get(
			catalog_values_find(catalog_value_get(answer, "members"), "name", member),
			"custody"),
		editor_holders_requested(&holders).hex);
	catalog_value_free(answer);
	if (r == 0)
		r = editor_holders_expose(&holders, account);
	catalog_charter_free(charter);
	if (r < 0)
		tools_terminal_print(&call->err,
				     "Warning: %s may still publish with the key of %s, because it "
				     "cannot be marked in %s: %s. Ask %s to replace the key.\n",
				     account->name, member, dir, node_error_words(r), member);
	if (r <= 0)
		return;
	tools_terminal_print(
		&call->err,
		"Warning: %s may have the key of %s. Ask its approvers to select "
		"\"Replace the key\". Until the council approves the new key, this host "
		"refuses --via for %s, and other servers still accept the old key.\n",
		account->name, member, member);
	mail_officers(call, member);
}

static int run(const struct tools_call *call, int (*command)(const struct tools_call *call))
{
	const char *member = tools_call_option(call, "member"), *name = call->words[0];
	char node[NODE_DATADIR_PATH_BYTES], dir[2 * sizeof node];
	struct editor_account before, after;
	bool could_publish;
	int status;

	if (member == NULL || !editor_settings_is_member(member))
		return command(call);
	status = tools_call_dir(call, node);
	if (status != 0)
		return status;
	(void)snprintf(dir, sizeof dir, "%s/" EDITOR_DIR "/" EDITOR_HOSTED_DIR "/%s", node,
		       member); /* it fits */
	could_publish = editor_store_read(dir, name, &before) == 0 && before.is_approver;
	status = command(call);
	if (could_publish && (editor_store_read(dir, name, &after) != 0 || !after.is_approver))
		expose(call, member, dir, &before);
	return status;
}

int editor_exposure_run_invite(const struct tools_call *call)
{
	return run(call, tools_command_editor_invite);
}

int editor_exposure_run_role(const struct tools_call *call)
{
	return run(call, tools_command_editor_role);
}

int editor_exposure_run_remove(const struct tools_call *call)
{
	return run(call, tools_command_editor_remove);
}
