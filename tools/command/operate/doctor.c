/* tools/command/operate/doctor.c - reports the checks of node/health, and adds those that need the
 * command's own version and environment, start a process, or read large files. */
#include "tools/command/operate/doctor.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/via.h"
#include "node/home/config.h"
#include "node/home/datadir.h"
#include "node/home/results.h"
#include "node/home/services.h"
#include "tools/web/outgoing.h"
#include "tools/command/operate/doctor_network.h"
#include "tools/command/operate/firewall.h"
#include "tools/command/operate/health.h"
#include "tools/command/output.h"
#include "tools/command/publish/harvest_check.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/site.h"
#include "tools/command/operate/suggestion.h"

/* --- the node ------------------------------------------------------------------------------- */

static void check_fedcatd(struct tools_doctor *doctor, enum tools_running running, const char *why)
{
	char time[TOOLS_OUTPUT_TEXT_BYTES], version[TOOLS_OUTPUT_TEXT_BYTES];

	if (running == TOOLS_RUNNING_NOT && node_via_is_hosted(doctor->dir)) {
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, "fedcatd", "",
					"not needed; this member publishes through a host");
		return;
	}
	if (running != TOOLS_RUNNING_ANSWERS || doctor->status == NULL) {
		tools_doctor_report_add(
			doctor, TOOLS_DOCTOR_BAD, "fedcatd",
			running == TOOLS_RUNNING_NOT
				? "Start fedcatd ('systemctl start fedcatd' or 'fedcatd --dir "
				  "DIR'). If it does not start, run 'fedcatd --check'."
			: node_results_store(doctor->dir, NULL) != NODE_RESULTS_INTACT
				? "Run 'fedcat audit'. A restart does not repair the store."
				: "Check the fedcatd log. If the problem persists, kill the "
				  "process and start fedcatd again. The process id is in the file "
				  "\"lock\" in the node directory.",
			"%s", why);
		return;
	}
	tools_output_duration(catalog_value_get_count(doctor->status, "uptime_s"), time);
	tools_output_version(doctor->status, version);
	tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, "fedcatd", "",
				"version %s, running for %s", version, time);
	if (strcmp(catalog_value_get_text(doctor->status, "version"), PACKAGE_VERSION) != 0)
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_WARNING, "version",
					"Restart fedcatd after an upgrade.",
					"fedcat is version " PACKAGE_VERSION ", but fedcatd is %s",
					version);
}

/* A reload does not change the ports that fedcatd has open. */
static void check_ports(struct tools_doctor *doctor, const struct node_config *config)
{
	const struct node_config_setting *rows;
	size_t count = node_config_settings(&rows);

	for (size_t i = 0; i < count; i++) {
		const char *name = rows[i].name;
		const char *source = catalog_value_get_text(
			catalog_values_find(doctor->settings, "name", name), "source");

		if ((strcmp(name, "listen") == 0 || strcmp(name, "http") == 0) &&
		    (strcmp(source, "file") == 0 || strcmp(source, "default") == 0) &&
		    strcmp(node_config_text(config, i),
			   tools_health_setting(doctor->settings, name)) != 0)
			tools_doctor_report_add(
				doctor, TOOLS_DOCTOR_WARNING, "config", "Restart fedcatd.",
				"%s has changed in the file, but fedcatd still uses %s", name,
				tools_health_setting(doctor->settings, name));
	}
}

/* Only the file is checked: the options and environment of fedcatd may set http-open. */
static void check_config(struct tools_doctor *doctor)
{
	const char *const flags[] = {"--dir", doctor->dir, "--http-open=yes"};
	struct node_config config;
	struct node_error error;

	if (node_config_load(3, flags, (const char *const[]){NULL}, &config, &error) != 0)
		return; /* node/health reports an invalid file */
	check_ports(doctor, &config);
	if (tools_harvest_check_file(doctor->dir, NULL) > 0)
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_WARNING, "config",
					"Run 'fedcatd --check'.", "invalid harvest section");
}

/* fedcatd starts the reader for this, because its unit or container may forbid what works here. */
static void check_reader(struct tools_doctor *doctor)
{
	struct catalog_value *answer = NULL;
	struct node_error ignored;
	const char *state, *problem;

	(void)tools_running_ask(doctor->dir, "reader", &answer,
				&ignored); /* older versions refuse */
	state = catalog_value_get_text(answer, "state");
	problem = catalog_value_get_text(answer, "problem");
	if (strcmp(state, "confined") == 0)
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, "reader", "",
					"sandboxed with Landlock and seccomp");
	else if (strcmp(state, "unconfined") == 0)
		tools_doctor_report_add(
			doctor, TOOLS_DOCTOR_WARNING, "reader",
			"Use Linux 5.13 or later with Landlock enabled (lsm=landlock,...), and "
			"allow the system calls landlock_create_ruleset, landlock_add_rule, "
			"landlock_restrict_self and seccomp in the unit or the container's "
			"profile.",
			"%s", problem);
	else if (answer != NULL)
		tools_doctor_report_add(
			doctor, TOOLS_DOCTOR_BAD, "reader",
			"Without fedcat-reader, only JSON Lines and single listings can be "
			"published over HTTP. After an upgrade, restart fedcatd.",
			"%s", problem);
	catalog_value_free(answer);
}

/* --- the web pages -------------------------------------------------------------------------- */

/* Check the settings in use, and those of the file, which may have changed since. */
static void check_site(struct tools_doctor *doctor)
{
	const char *const flags[] = {"--dir", doctor->dir, "--http-open=yes"};
	struct node_config config;
	struct node_error error;

	if ((tools_site_settings(doctor->dir, &config, &error) == 0 &&
	     tools_site_check(&config, &error) != 0) ||
	    (node_config_load(3, flags, (const char *const *)environ, &config, &error) == 0 &&
	     tools_site_check(&config, &error) != 0))
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_BAD, "site",
					"Correct the file or the setting. Until then, fedcatd "
					"cannot start or reload its settings.",
					"%s", error.text);
}

/* Dictionaries are optional, so their absence is no warning. */
static void check_dictionaries(struct tools_doctor *doctor)
{
	struct tools_suggestion suggestion;
	char advice[NODE_ERROR_BYTES];
	int r = tools_suggestion_find(doctor->dir, &suggestion);

	if (r == -EBADMSG)
		tools_doctor_report_add(doctor, TOOLS_DOCTOR_WARNING, "search",
					"Delete the file \"words\" in the node directory, and add "
					"the dictionaries again.",
					"the translation table is damaged");
	if (r != 0 || suggestion.languages[0] == '\0')
		return;
	(void)snprintf(advice, sizeof advice,
		       "To translate more words, run 'fedcat dictionary install en%s'.",
		       suggestion.languages); /* it fits */
	tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, "search", advice, "%s",
				suggestion.has_dictionaries
					? "some languages of the catalogue have no dictionary"
					: "no dictionaries; only the built-in vocabulary is used");
}

/* --- the shared checks ---------------------------------------------------------------------- */

/* Services are left to tools_doctor_network_check_services(), which also probes them. */
static void report_findings(struct tools_doctor *doctor, const struct node_finding *findings)
{
	for (enum node_finding_check i = 0; i < NODE_FINDINGS; i++) {
		const struct node_finding *one = &findings[i];
		const char *topic = node_finding_row(i)->topic;

		if (one->id[0] == '\0' || topic == NULL ||
		    (i >= NODE_CHECK_SERVICES && i < NODE_CHECK_HARVESTS))
			continue;
		if (one->state != NODE_FINDING_OK)
			tools_doctor_report_add(
				doctor,
				one->is_blocking || one->state == NODE_FINDING_UNHEALTHY
					? TOOLS_DOCTOR_BAD
					: TOOLS_DOCTOR_WARNING,
				topic, one->advice != NULL ? one->advice : "See 'fedcat health'.",
				"%s", one->message.text);
		else if (strcmp(topic, "health") != 0)
			tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, topic, "", "%s",
						one->message.text);
	}
}

static int set_watches(const struct tools_call *call, const char *dir)
{
	struct node_error error;
	int r = 0;

	for (size_t i = 0; r == 0 && i < call->given_count; i++)
		if (strcmp(call->given[i].option->name, "watch") == 0)
			r = node_services_watch(dir, call->given[i].value, &error);
	return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
}

int tools_command_doctor_run(const struct tools_call *call,
			     void (*check_editor)(struct tools_doctor *))
{
	struct tools_doctor doctor = {.call = call};
	struct catalog_value *status_answer = NULL, *settings = NULL;
	struct node_error why = {0}, ignored;
	struct node_health health;
	enum tools_running running;
	int status = tools_call_dir(call, doctor.dir);

	if (status != 0)
		return status;
	if (tools_call_option(call, "watch") != NULL)
		return set_watches(call, doctor.dir);
	if (tools_call_option(call, "firewall") != NULL)
		return tools_firewall_run(call, doctor.dir);
	running = tools_running_ask(doctor.dir, "status", &status_answer, &why);
	if (status_answer != NULL) {
		(void)tools_running_ask(doctor.dir, "config", &settings, &ignored); /* or NULL */
		if (tools_network_new(doctor.dir, &doctor.network, &ignored) == 0)
			tools_outgoing_set(&doctor.network->config);
		else
			tools_doctor_report_add(&doctor, TOOLS_DOCTOR_BAD, "peers",
						"Restore the node directory from a backup.", "%s",
						ignored.text);
	}
	doctor.status = status_answer;
	doctor.settings = catalog_value_get(settings, "settings");
	check_fedcatd(&doctor, running, why.text);
	check_config(&doctor);
	tools_health_check(doctor.dir, status_answer, doctor.settings, &health);
	report_findings(&doctor, health.findings);
	if (doctor.status != NULL) {
		check_reader(&doctor);
		tools_doctor_network_check(&doctor);
		check_dictionaries(&doctor);
	}
	check_site(&doctor);
	check_editor(&doctor);
	tools_doctor_network_check_services(&doctor, health.services);
	status = tools_doctor_report_print(&doctor);
	catalog_value_free(status_answer);
	catalog_value_free(settings);
	tools_network_free(doctor.network);
	return status;
}
