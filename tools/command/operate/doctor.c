/* tools/command/operate/doctor.c - reports the checks of node/health, and adds those that need the
 * command's own version and environment, start a process, or read large files. */
#include "tools/command/operate/doctor.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/via.h"
#include "node/home/config.h"
#include "node/home/config_embedder.h"
#include "node/home/config_file.h"
#include "node/home/datadir.h"
#include "node/home/results.h"
#include "node/home/services.h"
#include "node/home/system_data.h"
#include "node/http/page/dataset/preview.h"
#include "node/peer/reach.h"
#include "tools/command/call.h"
#include "tools/command/operate/doctor_network.h"
#include "tools/command/operate/health.h"
#include "tools/command/operate/network.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/site.h"
#include "tools/command/output.h"
#include "tools/command/publish/harvest_check.h"
#include "tools/command/publish/harvest_portals.h"
#include "tools/command/search/dictionary.h"
#include "tools/command/search/packages.h"
#include "tools/command/table.h"
#include "tools/web/outgoing.h"

/* --- missing dictionaries --------------------------------------------------------------------- */

/* For `fedcat doctor`: the languages of the catalogue that `fedcat dictionary install` could add.
 */

#define SUGGESTED_LANGUAGES_MAX 12 /* the most frequent */

struct suggestion {
	char languages[4 * SUGGESTED_LANGUAGES_MAX + 1]; /* " fr es"; "" if none is lacking */
	bool has_dictionaries;
};

#define SHARE_LEAST 100 /* a language counts if one listing in so many has it */

static int read_known(const char *dir,
		      char ret_tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES],
		      size_t *ret_count)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_words_table table;
	const char *why;
	int r = node_datadir_path(dir, NODE_DATADIR_WORDS, path, NULL);

	*ret_count = 0;
	if (r == 0)
		r = catalog_words_table_open(path, &table, &why);
	if (r == -ENOENT && node_system_data_find(NODE_SYSTEM_DATA_WORDS, path))
		r = catalog_words_table_open(path, &table, &why);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	*ret_count = tools_dictionary_languages(&table, ret_tags);
	catalog_words_table_close(&table);
	return 0;
}

/* Ask the fedcatd that runs in dir. Returns 0, -ENOTCONN if it does not answer, -EBADMSG if the
 * translation table is damaged, or what the file system says. */
static int find_suggestion(const char *dir, struct suggestion *ret_suggestion)
{
	char known[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	struct catalog_value *request, *answer;
	const struct catalog_value *values;
	char *list = ret_suggestion->languages;
	struct node_error ignored;
	size_t known_count, len = 0;
	int r = read_known(dir, known, &known_count);

	if (r != 0)
		return r;
	*ret_suggestion = (struct suggestion){.has_dictionaries = known_count > 0};
	request = tools_call_request("search");
	catalog_map_text(&request, "facets", "language");
	catalog_map_count(&request, "limit", 1);
	(void)tools_running_send(dir, request, &answer, &ignored); /* else there is no answer */
	if (answer == NULL)
		return -ENOTCONN;
	values = catalog_value_get(catalog_value_get(answer, "facets"), "language");
	for (size_t i = 0; i < catalog_value_count(values) && i < SUGGESTED_LANGUAGES_MAX; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);
		char tag[CATALOG_WORDS_TABLE_TAG_BYTES];
		size_t at = 0;

		if (catalog_value_get_count(one, "count") * SHARE_LEAST <
			    catalog_value_get_count(answer, "total") ||
		    catalog_words_dictionary_language(catalog_value_get_text(one, "value"), tag) !=
			    0)
			continue;
		while (at < known_count && strcmp(known[at], tag) != 0)
			at++;
		/* For Chinese, the command explains where to get a dictionary. */
		if (at == known_count && !catalog_one_of_words(tag, list + (len > 0)) &&
		    (tools_packages_has_language(tag) || strcmp(tag, TOOLS_PACKAGES_CHINESE) == 0))
			len += (size_t)snprintf(list + len, sizeof ret_suggestion->languages - len,
						" %s", tag);
	}
	catalog_value_free(answer);
	return 0;
}

/* --- firewall rules --------------------------------------------------------------------------- */

/* `fedcat doctor --firewall`: the connections that a firewall must allow for a node. */

#define PURPOSE_BYTES 100

/* *rules becomes NULL if memory runs out. */
static void add(struct catalog_value **rules, const char *direction, const char *host,
		uint16_t port, const char *purpose)
{
	struct catalog_value *rule = catalog_value_new_map();

	catalog_map_optional(&rule, "direction", direction);
	catalog_map_optional(&rule, "protocol", "tcp");
	catalog_map_optional(&rule, "host", host);
	catalog_map_value(&rule, "port", catalog_value_new_int(port));
	catalog_map_optional(&rule, "purpose", purpose);
	if (*rules == NULL) {
		catalog_value_free(rule);
	} else if (catalog_value_append(*rules, rule) != 0) {
		catalog_value_free(*rules);
		*rules = NULL;
	}
}

/* Whether url is an HTTP or HTTPS URL.  Any user name and password are skipped. */
static bool parse_site(const char *url, struct node_socket_place *ret_place)
{
	struct catalog_url_parts parts = catalog_url_split(url);

	return catalog_url_is_http(url) &&
	       node_url_parse_authority(parts.host, (size_t)(parts.path - parts.host),
					strncasecmp(url, "https:", 6) == 0 ? 443 : 80,
					ret_place) == 0;
}

/* url may be empty. */
static void add_site(struct catalog_value **rules, const char *url, const char *purpose)
{
	struct node_socket_place place;

	if (!parse_site(url, &place))
		return;
	add(rules, "in", place.host, place.port, purpose);
	if (place.port == 443)
		add(rules, "in", place.host, 80, "certificates and redirects (recommended)");
}

static void add_harvests(struct catalog_value **rules, const char *dir,
			 const struct node_proxy *proxy)
{
	struct node_socket_place place;
	char purpose[PURPOSE_BYTES];
	struct node_error ignored;
	struct tools_plan plan;

	(void)tools_plan_open(dir, &plan, &ignored); /* the checks report an invalid section */
	tools_harvest_portals_add(dir, false, &plan);
	for (size_t i = 0; i < plan.count; i++) {
		(void)snprintf(purpose, sizeof purpose, "harvest %.90s", plan.sources[i].name);
		if (parse_site(plan.sources[i].url, &place))
			add(rules, node_proxy_applies(proxy, place.host) ? "proxy" : "out",
			    place.host, place.port, purpose);
	}
	tools_plan_close(&plan);
}

static void add_inbound(struct catalog_value **rules, const struct node_config *config)
{
	struct node_socket_place place;

	if (!node_config_is_loopback(&config->listen))
		add(rules, "in", config->listen.host, config->listen.port, "peer connections");
	for (size_t i = 0; i < config->address_count; i++)
		if (node_config_place(config->addresses[i], &place, NULL) == 0)
			add(rules, "in", place.host, place.port,
			    "peer connections, at the announced address");
	if (config->http_off)
		return;
	add_site(rules, config->public_url, "web pages, API and peers (WebSocket)");
	if (!node_config_is_loopback(&config->http))
		add(rules, "in", config->http.host, config->http.port,
		    "HTTP, only from the reverse proxy");
}

static void add_outbound(struct catalog_value **rules, const struct tools_network *network)
{
	const struct node_proxy *proxy = &network->config.proxy;

	if (proxy->place.host[0] != '\0')
		add(rules, "out", proxy->place.host, proxy->place.port, "web proxy");
	for (size_t i = 0; i < network->target_count; i++) {
		const struct tools_network_target *target = &network->targets[i];
		char purpose[PURPOSE_BYTES];

		if (target->is_announced && node_url_is_private_host(target->place.host) &&
		    !node_reach_may_dial_private(&network->config))
			continue;
		(void)snprintf(purpose, sizeof purpose, "peer %s%s", target->member,
			       node_url_is_url(target->address) ? " (WebSocket)" : "");
		add(rules, node_proxy_applies(proxy, target->place.host) ? "proxy" : "out",
		    target->place.host, target->place.port, purpose);
	}
}

static void add_embedder(struct catalog_value **rules, const struct node_config *config)
{
	struct node_config_embedder embedder;
	const struct node_socket_place *place = &embedder.url.place;

	if (node_config_embedder_get(config, &embedder))
		add(rules, node_config_embedder_is_proxied(config, &embedder.url) ? "proxy" : "out",
		    place->host, place->port, "embedding service");
}

/* The editor records its URL when it starts, and never sends mail through the proxy. */
static void add_editor(struct catalog_value **rules, const char *dir)
{
	char url[NODE_CONFIG_URL_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct node_config_file file = {0};
	struct node_socket_place place;
	const char *server = "", *host;

	(void)node_services_read(dir, NODE_SERVICES_EDITOR_URL, url, sizeof url); /* or "" */
	if (!node_preview_is_loopback(url))
		add_site(rules, url, "web editor");
	if (node_datadir_path(dir, "editor", path, NULL) == 0 &&
	    node_config_file_open(path, &file, NULL) == 0)
		while (node_config_file_next(&file, NULL) != 0)
			if (file.key != NULL && strcmp(file.key, "mail-server") == 0)
				server = file.value;
	host = strstr(server, "://");
	if (host != NULL &&
	    node_url_parse_authority(host + 3, strlen(host + 3),
				     strncmp(server, "smtps:", 6) == 0 ? 465 : 25, &place) == 0)
		add(rules, "out", place.host, place.port, "mail server");
	catalog_buffer_close(&file.text);
}

static int print_table(const struct tools_terminal *t, const struct catalog_value *rules)
{
	static const struct tools_table_column columns[] = {{"Direction", TOOLS_TABLE_LEFT, 0},
							    {"Host", TOOLS_TABLE_LEFT, 0},
							    {"TCP port", TOOLS_TABLE_RIGHT, 0},
							    {"Purpose", TOOLS_TABLE_LEFT, 20}};
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);

	for (size_t i = 0; r == 0 && i < catalog_value_count(rules); i++) {
		const struct catalog_value *rule = catalog_value_at(rules, i, NULL);
		char port[sizeof "65535"];
		const char *cells[] = {catalog_value_get_text(rule, "direction"),
				       catalog_value_get_text(rule, "host"), port,
				       catalog_value_get_text(rule, "purpose")};

		(void)snprintf(port, sizeof port, "%u",
			       (unsigned)(uint16_t)catalog_value_get_count(rule, "port"));
		for (size_t k = 0; r == 0 && k < sizeof cells / sizeof cells[0]; k++)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, cells[k]);
	}
	if (r == 0)
		tools_table_print(table, t);
	tools_table_free(table);
	return r;
}

static void print_notes(const struct tools_terminal *t, const struct tools_network *network)
{
	tools_terminal_print(t, "\n");
	if (network->config.proxy.place.host[0] != '\0')
		tools_terminal_say(t,
				   "For the direction \"proxy\", the web proxy must allow CONNECT "
				   "to that host and port.");
	tools_terminal_say(t, "For replication, one reachable peer is enough, and inbound rules "
			      "are optional. The machine also needs DNS (port 53), time "
			      "synchronisation (UDP port 123), and HTTP or HTTPS access to the "
			      "files that it scans and any hosts that portals redirect to. Caddy "
			      "needs outbound HTTPS to its certificate authorities.");
	if (network->nodes == NULL)
		tools_terminal_say(t, "fedcatd is not running, so addresses that members announce "
				      "in their logs, and portals that were connected in the "
				      "editor, are missing.");
}

/* Print the rules, without connecting to anything but fedcatd.  Returns an exit status. */
static int run_firewall(const struct tools_call *call, const char *dir)
{
	struct catalog_value *rules, *report = NULL;
	struct tools_network *network;
	struct node_error error;
	int status = 0, r = tools_network_new(dir, &network, &error);

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	rules = catalog_value_new_list();
	add_inbound(&rules, &network->config);
	add_site(&rules, network->inbox, "inbox (access requests and problem reports)");
	add_editor(&rules, dir);
	add_outbound(&rules, network);
	add_harvests(&rules, dir, &network->config.proxy);
	add_embedder(&rules, &network->config);
	if (call->json) {
		report = catalog_value_new_map();
		catalog_map_value(&report, "rules", rules);
		rules = NULL;
		catalog_map_bool(&report, "running", network->nodes != NULL);
		status = tools_call_print_json(call, report);
	} else if (rules != NULL && print_table(&call->out, rules) == 0) {
		print_notes(&call->out, network);
	} else {
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	}
	catalog_value_free(report);
	catalog_value_free(rules);
	tools_network_free(network);
	return status;
}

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

	(void)tools_running_ask(doctor->dir, "reader", &answer, &ignored); /* or none */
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
	struct suggestion suggestion;
	char advice[NODE_ERROR_BYTES];
	int r = find_suggestion(doctor->dir, &suggestion);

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
		const char *topic = node_finding_row(i)->topic, *text = one->message.text;

		if (one->id[0] == '\0' || topic == NULL || one->repeats_signing ||
		    (i >= NODE_CHECK_SERVICES && i < NODE_CHECK_HARVESTS))
			continue;
		if (one->state != NODE_FINDING_OK)
			tools_doctor_report_add(
				doctor,
				one->is_blocking || one->state == NODE_FINDING_UNHEALTHY
					? TOOLS_DOCTOR_BAD
					: TOOLS_DOCTOR_WARNING,
				topic,
				one->advice != NULL    ? one->advice
				: one->referral_at > 0 ? ""
						       : "See 'fedcat health'.",
				"%.*s",
				(int)(one->referral_at > 0 ? one->referral_at : strlen(text)),
				text);
		else if (strcmp(topic, "health") != 0)
			tools_doctor_report_add(doctor, TOOLS_DOCTOR_GOOD, topic, "", "%s", text);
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
		return run_firewall(call, doctor.dir);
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
	tools_doctor_network_probe(&doctor);
	tools_health_check(doctor.dir, status_answer, doctor.settings, &health);
	report_findings(&doctor, health.findings);
	if (doctor.status != NULL) {
		check_reader(&doctor);
		tools_doctor_network_check(&doctor);
		check_dictionaries(&doctor);
	}
	check_site(&doctor);
	check_editor(&doctor);
	if (health.findings[NODE_CHECK_KEY_BACKUP].state != NODE_FINDING_OK)
		health.services[NODE_SERVICE_BACKUP].is_watched = false; /* it is not "good" */
	if (health.findings[NODE_CHECK_EDITOR_NAME].state != NODE_FINDING_OK)
		health.services[NODE_SERVICE_EDITOR].is_watched = false;
	if (health.findings[NODE_CHECK_INBOX_NAME].state != NODE_FINDING_OK)
		health.services[NODE_SERVICE_INBOX].is_watched = false;
	if (health.findings[NODE_CHECK_SERVICES + (int)NODE_SERVICE_URL].id[0] == '\0')
		health.services[NODE_SERVICE_URL] =
			(struct node_service_state){.name = "", .advice = ""};
	tools_doctor_network_check_services(&doctor, health.services);
	status = tools_doctor_report_print(&doctor);
	catalog_value_free(status_answer);
	catalog_value_free(settings);
	tools_network_free(doctor.network);
	return status;
}
