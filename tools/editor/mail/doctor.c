#include "tools/editor/mail/doctor.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "node/health/advice.h"
#include "node/home/mail.h"
#include "node/home/owner.h"
#include "tools/command/operate/doctor.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/mail/smtp.h"

static int send_test(const struct tools_call *call, const char *dir, const char *to)
{
	const struct editor_smtp_message message = {
		.to = to,
		.subject = "Test message from fedcat",
		.body = "The mail settings of your fedcat node work.\r\n",
		.time_s = (int64_t)time(NULL)};
	struct editor_smtp_failure failure;
	struct editor_settings settings;
	atomic_bool is_stopped = false;
	/* The editor can write its settings, which must not make root send a file as the password.
	 */
	int r = node_owner_become(dir, &failure.error);

	if (r == 0)
		r = editor_settings_load(call, &settings, &failure.error);
	if (r != 0)
		return tools_call_fail_code(call, r, &failure.error);
	if (settings.mail.server[0] == '\0')
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "no mail server is set; add mail-server and mail-from to "
				       "%s/config, or %s",
				       settings.dir,
				       NODE_ADVICE("run 'fedcat setup --mail-server URL'"));
	if (editor_smtp_send(&settings.mail, &message, &is_stopped, &failure) != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot send mail through %s: %s",
				       settings.mail.server, NODE_ADVICE(failure.error.text));
	/* The editor writes them again if a message is still refused. */
	(void)tools_tree_unlink(settings.dir, NODE_MAIL_DIR "/" NODE_MAIL_FAILING);
	(void)tools_tree_unlink(settings.dir, NODE_MAIL_DIR "/" NODE_MAIL_DELAYED);
	return 0;
}

/* An invalid file closes that member's editor.  Five findings leave room for the other checks. */
static void check_hosted(struct tools_doctor *doctor)
{
	struct editor_settings host = {0}, settings;
	size_t limit = doctor->count + 5;
	struct node_error error;
	glob_t found = {0};

	if (node_datadir_path(doctor->dir, EDITOR_DIR, host.dir, NULL) == 0)
		(void)tools_tree_find(host.dir, "/hosted/*", &found); /* or nothing is checked */
	for (size_t i = 0; i < found.gl_pathc && doctor->count < limit; i++) {
		const char *name = strrchr(found.gl_pathv[i], '/') + 1;

		if (editor_settings_is_member(name) &&
		    editor_settings_load_hosted(&host, "", name, &settings, &error) == -EINVAL)
			tools_doctor_report_add(doctor, TOOLS_DOCTOR_WARNING, "config",
						"Correct the member's file.", "%s", error.text);
	}
	globfree(&found);
}

int editor_doctor_run(const struct tools_call *call)
{
	const char *to = tools_call_option(call, "mail");
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *result;
	int status;

	if (to == NULL)
		return tools_command_doctor_run(call, check_hosted);
	if (tools_call_option(call, "watch") != NULL || tools_call_option(call, "firewall") != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--mail cannot be combined with --watch or --firewall");
	if (!editor_outbox_is_address(to))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--mail: expected one address, such as data@example.org");
	status = tools_call_dir(call, dir);
	if (status == 0)
		status = send_test(call, dir, to);
	if (status == 0 && !call->json)
		tools_terminal_print(&call->out, "The mail server accepted a test message to %s.\n",
				     to);
	if (status != 0 || !call->json)
		return status;
	result = catalog_map_of("accepted", catalog_value_new_bool(true));
	catalog_map_text(&result, "to", to);
	status = tools_call_print_json(call, result);
	catalog_value_free(result);
	return status;
}
