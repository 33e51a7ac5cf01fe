#include "tools/command/backup/old_host.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "node/daemon/announce.h"
#include "node/health/advice.h"
#include "node/home/config_file.h"
#include "node/home/services.h"
#include "tools/command/operate/tree.h"
#include "tools/harvest/fetch.h"
#include "tools/web/outgoing.h"

constexpr unsigned WAIT_SECONDS = 10;
constexpr size_t STATUS_BYTES_MAX = (size_t)16 * 1024 * 1024;

/* If public-url came from the environment, the backup has only the announced URL. */
static void read_url(const char *backup, char ret_url[NODE_CONFIG_URL_BYTES])
{
	struct node_config_file file;

	ret_url[0] = '\0';
	if (node_config_file_open(backup, &file, NULL) == 0)
		while (node_config_file_next(&file, NULL) != 0 && file.section == NULL)
			if (file.key != NULL && strcmp(file.key, "public-url") == 0)
				(void)snprintf(ret_url, NODE_CONFIG_URL_BYTES, "%s",
					       file.value); /* a valid one fits */
	catalog_buffer_close(&file.text);
	if (ret_url[0] == '\0')
		(void)node_services_read(backup, NODE_ANNOUNCE_URL_FILE, ret_url,
					 NODE_CONFIG_URL_BYTES); /* or "" */
	ret_url[catalog_trim_end(ret_url, strlen(ret_url), "/")] = '\0';
}

/* Use this machine's proxy.  The authorities are the backup's, unless this machine names some. */
static void load_network(const struct tools_call *call, const char *backup)
{
	struct node_config config;

	tools_outgoing_load(call);
	config = *tools_outgoing_config();
	if (config.ca_file[0] == '\0' &&
	    tools_tree_check_absent(backup, NULL, "ca.pem", NULL) != 0 &&
	    snprintf(config.ca_file, sizeof config.ca_file, "%s/ca.pem", backup) <
		    (int)sizeof config.ca_file)
		tools_outgoing_set(&config);
}

static bool is_running(const char *url, const struct tools_keys *keys)
{
	char address[NODE_CONFIG_URL_BYTES + sizeof "/api/v1/status"], id[CATALOG_HASH_HEX_BYTES];
	struct catalog_value *status = NULL;
	struct catalog_buffer text = {0};
	struct node_error ignored;
	bool is;

	(void)snprintf(address, sizeof address, "%s/api/v1/status", url); /* it fits */
	catalog_hash_to_hex(catalog_charter_federation(keys->charter), id);
	is = tools_fetch_get_within(address, WAIT_SECONDS, STATUS_BYTES_MAX, &text, &ignored) ==
		     0 &&
	     catalog_json_read(catalog_buffer_span(&text), &status, NULL) == 0 &&
	     strcmp(catalog_value_get_text(catalog_value_get(status, "federation"), "id"), id) ==
		     0 &&
	     strcmp(catalog_value_get_text(status, "member"), keys->member->name) == 0;
	catalog_value_free(status);
	catalog_buffer_close(&text);
	return is;
}

/* The line need not come from a terminal, because a recovery may run in a container without one. */
static bool is_confirmed(const struct tools_call *call, const char *url, const char *member)
{
	char line[CATALOG_MEMBER_NAME_BYTES_MAX + sizeof "\r\n"];

	if (!call->json) {
		tools_terminal_say(
			&call->err,
			"The node of %s is still running at %s. A restored copy can stop it "
			"from signing, fork its logs, and email every hosted member. Continue "
			"only if you cannot stop it, for example because it is compromised.",
			member, url);
		tools_terminal_print(&call->err, "To continue, type %s: ", member);
		(void)fflush(call->err.file); /* errors are detected at exit */
	}
	if (fgets(line, sizeof line, stdin) == NULL) {
		if (!call->json)
			tools_terminal_print(&call->err, "\n");
		return false;
	}
	line[strcspn(line, "\r\n")] = '\0';
	return strcmp(line, member) == 0;
}

int tools_old_host_check(const struct tools_call *call, const char *backup,
			 const struct tools_keys *keys)
{
	char url[NODE_CONFIG_URL_BYTES];

	/* `fedcat-offsite try` sets this variable, and never starts its copy. */
	if (keys->member == NULL || getenv("RESTORE_IS_TRIAL") != NULL)
		return 0;
	read_url(backup, url);
	if (url[0] == '\0')
		return 0;
	load_network(call, backup);
	if (!is_running(url, keys) || is_confirmed(call, url, keys->member->name))
		return 0;
	return tools_call_fail(
		call, TOOLS_EXIT_REFUSED,
		"this node still runs at %s; nothing was changed; %s; to move it, see "
		"\"Moving to another server\" in docs/reference/backup.md",
		url, NODE_ADVICE("to test its backup, run 'fedcat-offsite try' there"));
}
