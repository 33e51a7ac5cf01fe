/* tools/command/operate/doctor.c - each check is a function that says what it found, and what to do
 * about it; what needs a running fedcatd is left out without one. */
#include "tools/command/operate/doctor.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <time.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/confirm.h"
#include "node/answer/trust.h"
#include "node/answer/via.h"
#include "node/home/config.h"
#include "node/home/datadir.h"
#include "node/home/services.h"
#include "node/peer/seen.h"
#include "tools/command/dial.h"
#include "tools/harvest/fetch.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"
#include "tools/command/operate/firewall.h"
#include "tools/command/operate/health.h"
#include "tools/command/operate/route_check.h"
#include "tools/command/output.h"
#include "tools/command/publish/harvest_check.h"
#include "tools/command/operate/rotation.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/site.h"
#include "tools/command/operate/suggestion.h"

#define FINDINGS_MAX   48
#define DIALLED_MAX    5
#define FILES_WANTED   512 /* for all links and HTTP connections */
#define PAGE_BYTES_MAX (16u * 1024 * 1024)
#define LOCK_BYTES_MAX 32
#define LINKED_S       60 /* after the start there is a link, if there can be one */
#define STATE_COLUMNS  9
#define NAME_COLUMNS   10

enum state { STATE_GOOD, STATE_WORSE, STATE_BAD };

static const char *const words[] = {"good", "warning", "bad"};

struct finding {
	enum state state;
	const char *check;
	const char *step; /* of a connection that failed; else NULL */
	char text[NODE_ERROR_BYTES], advice[NODE_ERROR_BYTES];
};

struct doctor {
	const struct tools_call *call;
	char dir[NODE_DATADIR_PATH_BYTES];
	const struct catalog_value *settings; /* of the running fedcatd; NULL: none runs */
	const struct catalog_value *status;
	struct tools_network *network; /* NULL if it could not be read */
	struct finding findings[FINDINGS_MAX];
	size_t count;
};

/* Note what was found.  advice ("" if all is well) says what to do. */
static void find(struct doctor *doctor, enum state state, const char *check, const char *advice,
		 const char *format, ...) __attribute__((format(printf, 5, 6)));

static void find(struct doctor *doctor, enum state state, const char *check, const char *advice,
		 const char *format, ...)
{
	struct finding *finding = &doctor->findings[doctor->count];
	va_list args;

	if (doctor->count == FINDINGS_MAX)
		return;
	doctor->count++;
	finding->state = state;
	finding->check = check;
	(void)snprintf(finding->advice, sizeof finding->advice, "%s", advice); /* cut: for people */
	va_start(args, format);
	(void)vsnprintf(finding->text, sizeof finding->text, format, args); /* likewise */
	va_end(args);
}

/* A setting of the running fedcatd, "" if there is none. */
static const char *setting(const struct doctor *doctor, const char *name)
{
	return catalog_value_get_text(catalog_values_find(doctor->settings, "name", name), "value");
}

/* --- this machine --------------------------------------------------------------------------- */

static void check_clock(struct doctor *doctor)
{
	struct timex clock = {0};

	if (adjtimex(&clock) == -1)
		return; /* nothing can be said */
	if ((clock.status & STA_UNSYNC) != 0)
		find(doctor, STATE_WORSE, "clock",
		     "Enable time synchronisation (timedatectl set-ntp true), because signed "
		     "entries contain timestamps.",
		     "the system clock is not synchronised");
	else
		find(doctor, STATE_GOOD, "clock", "", "synchronised");
}

static void check_disk(struct doctor *doctor)
{
	const char *trouble = catalog_value_get_text(doctor->status, "trouble");
	char text[TOOLS_OUTPUT_TEXT_BYTES];
	struct statvfs disk;
	uint64_t free_bytes;

	if (statvfs(doctor->dir, &disk) != 0) {
		find(doctor, STATE_BAD, "disk",
		     "Create a node in this directory; see 'fedcat join --help'.", "%s: %s",
		     doctor->dir, strerror(errno));
		return;
	}
	free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
	tools_output_bytes(free_bytes, text);
	if (trouble[0] != '\0')
		find(doctor, STATE_BAD, "disk", "The node continues to serve its existing data.",
		     "%s", trouble);
	else if (free_bytes < TOOLS_COMMAND_HEALTH_DISK_WORSE)
		find(doctor, free_bytes < TOOLS_COMMAND_HEALTH_DISK_BAD ? STATE_BAD : STATE_WORSE,
		     "disk", "Free some disk space, or move the node directory to a larger disk.",
		     "%s free", text);
	else
		find(doctor, STATE_GOOD, "disk", "", "%s free", text);
}

/* The process of the running fedcatd, which its lock names; 0: ours, whose limits it would have. */
static pid_t process_of(const struct doctor *doctor)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	long process = 0;

	if (doctor->status != NULL &&
	    node_datadir_path(doctor->dir, NODE_DATADIR_LOCK, path, NULL) == 0 &&
	    node_datadir_read(path, LOCK_BYTES_MAX, &text, NULL) == 0 &&
	    catalog_buffer_append(&text, "", 1) == 0)
		process = strtol((const char *)text.bytes, NULL, 10);
	catalog_buffer_close(&text);
	return (pid_t)process;
}

static void check_limits(struct doctor *doctor)
{
	struct rlimit files;

	if (prlimit(process_of(doctor), RLIMIT_NOFILE, NULL, &files) != 0)
		return; /* nothing can be said */
	if (files.rlim_max < FILES_WANTED)
		find(doctor, STATE_WORSE, "limits",
		     "Raise the limit with 'ulimit -n', or with LimitNOFILE= in the systemd unit.",
		     "the open file limit is only %llu, so fedcatd accepts fewer connections",
		     (unsigned long long)files.rlim_max);
	else
		find(doctor, STATE_GOOD, "limits", "", "up to %llu open files",
		     (unsigned long long)files.rlim_max);
}

/* --- the node ------------------------------------------------------------------------------- */

static void check_fedcatd(struct doctor *doctor, enum tools_running running, const char *why)
{
	char time[TOOLS_OUTPUT_TEXT_BYTES], version[TOOLS_OUTPUT_TEXT_BYTES];

	if (running == TOOLS_RUNNING_NOT && node_via_is_hosted(doctor->dir)) {
		find(doctor, STATE_GOOD, "fedcatd", "",
		     "not needed; this member publishes through a host");
		return;
	}
	if (running != TOOLS_RUNNING_ANSWERS || doctor->status == NULL) {
		find(doctor, STATE_BAD, "fedcatd",
		     running == TOOLS_RUNNING_NOT
			     ? "Start fedcatd ('systemctl start fedcatd' or 'fedcatd --dir DIR'). "
			       "If it does not start, run 'fedcatd --check'."
			     : "Check the fedcatd log. If the problem persists, kill the process "
			       "and start fedcatd again. The process id is in the file \"lock\" in "
			       "the node directory.",
		     "%s", why);
		return;
	}
	tools_output_duration(catalog_value_get_count(doctor->status, "uptime_s"), time);
	tools_output_version(doctor->status, version);
	find(doctor, STATE_GOOD, "fedcatd", "", "version %s, running for %s", version, time);
	if (strcmp(catalog_value_get_text(doctor->status, "version"), PACKAGE_VERSION) != 0)
		find(doctor, STATE_WORSE, "version", "Restart fedcatd after an upgrade.",
		     "fedcat is version " PACKAGE_VERSION ", but fedcatd is %s", version);
}

/* Only the file is checked: the options and environment of fedcatd may set http-open. */
/* A reload does not change the ports that fedcatd has open. */
static void check_ports(struct doctor *doctor, const struct node_config *config)
{
	const struct node_config_setting *rows;
	size_t count = node_config_settings(&rows);

	for (size_t i = 0; i < count; i++) {
		const char *name = rows[i].name;
		const char *source = catalog_value_get_text(
			catalog_values_find(doctor->settings, "name", name), "source");

		if ((strcmp(name, "listen") == 0 || strcmp(name, "http") == 0) &&
		    (strcmp(source, "file") == 0 || strcmp(source, "default") == 0) &&
		    strcmp(node_config_text(config, i), setting(doctor, name)) != 0)
			find(doctor, STATE_WORSE, "config", "Restart fedcatd.",
			     "%s has changed in the file, but fedcatd still uses %s", name,
			     setting(doctor, name));
	}
}

static void check_config(struct doctor *doctor)
{
	const char *const flags[] = {"--dir", doctor->dir, "--http-open=yes"};
	struct node_config config;
	struct node_error error;
	const char *level = setting(doctor, "log-level");
	int r = node_config_load(3, flags, (const char *const[]){NULL}, &config, &error);

	if (r == 0)
		check_ports(doctor, &config);
	if (strcmp(level, "error") == 0 || strcmp(level, "warning") == 0)
		find(doctor, STATE_WORSE, "config",
		     "Set log-level to info if you need a record of who changed what.",
		     "security events are not logged at log-level %s", level);
	if (r == -EINVAL)
		find(doctor, STATE_BAD, "config",
		     "Correct the file. Until then, fedcatd cannot start or reload its settings.",
		     "%s", error.text);
	else if (tools_harvest_check_file(doctor->dir, NULL) > 0)
		find(doctor, STATE_WORSE, "config", "Run 'fedcatd --check'.",
		     "invalid harvest section");
}

/* fedcatd starts the reader for this, because its unit or container may forbid what works here. */
static void check_reader(struct doctor *doctor)
{
	struct catalog_value *answer = NULL;
	struct node_error ignored;
	const char *state, *problem;

	(void)tools_running_ask(doctor->dir, "reader", &answer,
				&ignored); /* an older one refuses */
	state = catalog_value_get_text(answer, "state");
	problem = catalog_value_get_text(answer, "problem");
	if (strcmp(state, "confined") == 0)
		find(doctor, STATE_GOOD, "reader", "", "sandboxed with Landlock and seccomp");
	else if (strcmp(state, "unconfined") == 0)
		find(doctor, STATE_WORSE, "reader",
		     "Use Linux 5.13 or later with Landlock enabled (lsm=landlock,...), and allow "
		     "the system calls landlock_create_ruleset, landlock_add_rule, "
		     "landlock_restrict_self and seccomp in the unit or the container's profile.",
		     "%s", problem);
	else if (answer != NULL)
		find(doctor, STATE_BAD, "reader",
		     "Without fedcat-reader, only JSON Lines and single listings can be published "
		     "over HTTP. After an upgrade, restart fedcatd.",
		     "%s", problem);
	catalog_value_free(answer);
}

/* Whether this node once signed, with whichever key. */
static bool has_published(const struct doctor *doctor)
{
	struct node_seen *seen = NULL;
	bool has = node_seen_open(doctor->dir, (int64_t)time(NULL), &seen, NULL) == 0 &&
		   node_seen_has_own(seen);

	node_seen_free(seen);
	return has;
}

static void report_unconfirmed(struct doctor *doctor, const char *member,
			       const struct catalog_value *signing)
{
	char awaited[NODE_CONFIRM_AWAITED_BYTES];

	node_confirm_awaited(signing, awaited);
	find(doctor, STATE_WORSE, "keys",
	     catalog_value_get_bool(signing, "recovering")
		     ? "The store is empty, incomplete or restored from a backup. Check that the "
		       "other members' nodes are running and not blocked by a firewall. A member "
		       "without an address must connect to this node, which can take ten minutes. "
		       "If that is not possible, ask its operator which log size 'fedcat status' "
		       "shows for your member, then run 'fedcat confirm MEMBER=SIZE'."
		     : "One confirmation is sufficient once fedcatd has run for ten seconds. Check "
		       "that the other members' nodes are running and that this machine may "
		       "connect to their addresses.",
	     "%s cannot sign yet: %" PRIu64 " of %" PRIu64 " %s confirmed the state of its log%s",
	     member, catalog_value_get_count(signing, "answered"),
	     catalog_value_get_count(signing, "needed"),
	     catalog_value_get_count(signing, "needed") == 1 ? "member has" : "members have",
	     awaited);
}

static void check_keys(struct doctor *doctor)
{
	const struct catalog_value *signing = catalog_value_get(doctor->status, "signing");
	const char *member = catalog_value_get_text(doctor->status, "member");

	if (member[0] == '\0' && node_datadir_is_joining(doctor->dir) && !has_published(doctor)) {
		find(doctor, STATE_WORSE, "keys",
		     "Contact the council member who received your join request. A copy of the "
		     "request is in the file \"joining\" in the node directory.",
		     "this member is not admitted yet: the amendment needs more council signatures "
		     "or has not reached this node");
		return;
	}
	if (member[0] == '\0' && has_published(doctor)) {
		find(doctor, STATE_BAD, "keys",
		     "Restore member.key from a backup and restart fedcatd. If there is no backup, "
		     "the council must approve a new key. To run this node as a mirror instead, "
		     "stop fedcatd and remove the file \"seen\".",
		     "the member key is missing or retired, but this node has published before");
		return;
	}
	if (member[0] == '\0') {
		find(doctor, STATE_GOOD, "keys", "", "no member key; this node is a mirror");
		return;
	}
	if (catalog_value_get_bool(signing, "key_replaced"))
		find(doctor, STATE_BAD, "keys",
		     "Install the current member.key, and restart fedcatd. After a restore, it may "
		     "be in replaced-TIME. If it is lost, the council must approve a new key.",
		     "%s cannot sign: the charter names another member key", member);
	else if (catalog_value_type(signing) != CATALOG_VALUE_MAP ||
		 catalog_value_get_bool(signing, "confirmed"))
		find(doctor, STATE_GOOD, "keys", "", "%s can publish", member);
	else if (catalog_value_get_count(signing, "answered") <
		 catalog_value_get_count(signing, "needed"))
		report_unconfirmed(doctor, member, signing);
	else if (catalog_value_get_count(signing, "lost") > 0)
		find(doctor, STATE_WORSE, "keys",
		     "If no peer supplies them, stop fedcatd and put back the newest store/ "
		     "(after a restore: replaced-TIME/store), or use 'fedcat bundle import'.",
		     "%s cannot sign: entries of its log are missing from the store (%" PRIu64 ")",
		     member, catalog_value_get_count(signing, "lost"));
	else
		find(doctor, STATE_WORSE, "keys", "'fedcat status' shows the state of the log.",
		     "%s cannot sign: its log is incomplete, forked or still being checked",
		     member);
}

static void check_revoked(struct doctor *doctor)
{
	struct catalog_value *request = tools_call_request("revoked"), *answer = NULL;
	struct node_error ignored;
	uint64_t count;

	catalog_map_count(&request, "limit", 1);
	(void)tools_running_send(doctor->dir, request, &answer, &ignored); /* a mirror refuses */
	count = catalog_value_get_count(answer, "count");
	if (count > 0)
		find(doctor, STATE_WORSE, "revoked",
		     "Withdrawn listings may be public again. Run 'fedcat revoked'. If a "
		     "suspension revoked them, the member also needs a new key before it can "
		     "publish.",
		     "an amendment revoked %" PRIu64 " %s", count,
		     count == 1 ? "change" : "changes");
	catalog_value_free(answer);
}

/* --- the network ---------------------------------------------------------------------------- */

static void report_failures(struct doctor *doctor, enum state state, const char *name,
			    const struct tools_route_check *check)
{
	for (size_t i = 0; i < check->failure_count && doctor->count < FINDINGS_MAX; i++) {
		const struct node_step_failure *failure = &check->failures[i];

		find(doctor, state, name, tools_route_check_advice(failure->step), "%s",
		     failure->error.text);
		doctor->findings[doctor->count - 1].step = node_step_name(failure->step);
	}
}

/* Try other members' addresses, of which one is enough. */
static void check_dialling(struct doctor *doctor)
{
	const char *own = catalog_value_get_text(doctor->status, "member");
	const struct tools_network *network = doctor->network;
	struct tools_route_check checks[DIALLED_MAX];
	bool has_answered = false;
	size_t tried = 0;

	if (network == NULL)
		return;
	for (; !has_answered && tried < DIALLED_MAX && tried < network->target_count; tried++)
		has_answered =
			tools_route_check_run(network, &network->targets[tried], &checks[tried]);
	if (tried == 0)
		find(doctor, STATE_WORSE, "peers",
		     "Add the address of another node to the configuration file: peers = "
		     "MEMBER@HOST:PORT or MEMBER@URL",
		     "no addresses of other members are available");
	else if (!has_answered)
		find(doctor, STATE_BAD, "peers",
		     "The other nodes may be down. If they are running, allow outgoing connections "
		     "to their ports in the host and network firewalls.",
		     "cannot connect to any other node (%zu tried)", tried);
	else if (own[0] == '\0' && node_datadir_is_joining(doctor->dir))
		find(doctor, STATE_GOOD, "peers", "",
		     "another member's node is reachable and will accept connections once this "
		     "member is admitted");
	else if (catalog_value_get_count(doctor->status, "uptime_s") < LINKED_S)
		find(doctor, STATE_GOOD, "peers", "",
		     "no peers connected yet, but another member's node is reachable");
	else
		find(doctor, STATE_WORSE, "peers",
		     "Check the fedcatd log ('journalctl -u fedcatd'). The peer may not recognise "
		     "this node's key.",
		     "a peer address is reachable, but no peer connection was established");
	for (size_t i = 0; i < tried && !has_answered; i++)
		report_failures(doctor, STATE_BAD, "route", &checks[i]);
}

/* The problems that fedcatd itself does not meet until it dials. */
static void check_outgoing(struct doctor *doctor)
{
	const struct node_config *config = &doctor->network->config;
	char credentials[NODE_PROXY_CREDENTIALS_BYTES];
	struct node_error error;

	if (config->proxy_problem[0] != '\0' && config->proxy.place.host[0] == '\0')
		find(doctor, STATE_WORSE, "outgoing",
		     "Set proxy = http://HOST:PORT or proxy = none.", "%s", config->proxy_problem);
	if (node_proxy_credentials(&config->proxy, credentials, &error) != 0)
		find(doctor, STATE_BAD, "outgoing", tools_route_check_advice(NODE_STEP_PROXY_AUTH),
		     "%s", error.text);
}

static void check_peers(struct doctor *doctor)
{
	const struct catalog_value *peers = catalog_value_get(doctor->status, "peers");
	bool is_member = catalog_value_get_text(doctor->status, "member")[0] != '\0';
	char full[TOOLS_ROTATION_TEXT_BYTES];
	size_t in = 0, linked = 0;

	if (is_member && catalog_value_count(catalog_value_get(doctor->status, "members")) == 1) {
		find(doctor, STATE_GOOD, "peers", "",
		     "no peers needed; the federation has only one member");
		return;
	}
	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);

		if (!catalog_value_get_bool(peer, "greeted"))
			continue;
		linked++;
		in += strcmp(catalog_value_get_text(peer, "direction"), "in") == 0;
	}
	if (linked == 0 && is_member && node_trust_count_with_node(doctor->status) == 1)
		find(doctor, STATE_GOOD, "peers", "",
		     "no peers needed; no other member has a node");
	else if (tools_rotation_is_full(doctor->status, full))
		find(doctor, STATE_WORSE, "peers", TOOLS_ROTATION_ADVICE, "%s", full);
	else if (linked == 0 && tools_rotation_is_turned_away(doctor->status))
		find(doctor, STATE_WORSE, "peers", TOOLS_ROTATION_ADVICE, TOOLS_ROTATION_WAITING);
	else if (linked == 0)
		check_dialling(doctor);
	else
		find(doctor, STATE_GOOD, "peers", "", "%zu connected (%zu incoming)", linked, in);
}

/* Whether others can call this node, as far as can be told from here. */
static void check_address(struct doctor *doctor)
{
	const char *listen = setting(doctor, "listen"), *named = setting(doctor, "address");
	struct node_socket_address address;
	struct node_socket_place place;
	char first[NODE_CONFIG_VALUE_MAX + 1];
	int r;

	if (doctor->settings == NULL || node_config_address(listen, &address, NULL) != 0)
		return;
	if (node_config_is_loopback(&address)) {
		find(doctor, STATE_WORSE, "address",
		     "This is sufficient if this node can connect to other nodes. To accept "
		     "connections, set listen = 0.0.0.0:7420 and address = NAME:7420 in the "
		     "configuration file, and open the port in the firewall.",
		     "not reachable from other machines: listening on %s", listen);
		return;
	}
	(void)snprintf(first, sizeof first, "%.*s", (int)strcspn(named, ","), named); /* it fits */
	if (first[0] == '\0' || node_config_place(first, &place, NULL) != 0) {
		find(doctor, STATE_GOOD, "address", "", "listening on %s", listen);
		return;
	}
	r = tools_dial_try(&place, TOOLS_DIAL_MS);
	if (r == 0)
		find(doctor, STATE_GOOD, "address", "", "%s is reachable", first);
	else
		find(doctor, STATE_WORSE, "address",
		     "Open the port in the firewall. Some networks block connections from inside "
		     "to their own public address; in that case, ask another member to test the "
		     "address.",
		     "the advertised address %s is not reachable from this machine: %s", first,
		     r == -ENOENT ? "unknown host" : node_error_words(r));
}

/* --- the reverse proxy ---------------------------------------------------------------------- */

static int fetch(const struct doctor *doctor, const char *path, struct catalog_buffer *text,
		 struct node_error *error)
{
	char url[NODE_CONFIG_URL_BYTES + 40];

	(void)snprintf(url, sizeof url, "%s%s", setting(doctor, "public-url"), path); /* it fits */
	return tools_fetch_get(url, NULL, PAGE_BYTES_MAX, text, error);
}

/* Whether the answer is one of our federation's nodes. */
static bool is_ours(const struct doctor *doctor, const struct catalog_buffer *text)
{
	const struct catalog_value *ours = catalog_value_get(doctor->status, "federation");
	struct catalog_value *answer = NULL;
	bool is;

	is = catalog_json_read(catalog_buffer_span(text), &answer, NULL) == 0 &&
	     strcmp(catalog_value_get_text(catalog_value_get(answer, "federation"), "id"),
		    catalog_value_get_text(ours, "id")) == 0;
	catalog_value_free(answer);
	return is;
}

/* What to do when the node's public address does not give its status. */
static const char *proxy_advice(int code, const char *text)
{
	if (strstr(text, TOOLS_WEB_PROXY_REFUSAL) != NULL)
		return "The web proxy refused the request for this node's own URL. If the node "
		       "needs "
		       "no proxy for it, add its host to no-proxy.";
	switch (code) {
	case -EKEYREJECTED:
		return "Renew the certificate and reload the proxy ('systemctl reload nginx'). If "
		       "you use a private certificate authority, set ca-file, or install its "
		       "certificate on this machine ('update-ca-certificates').";
	case -ENXIO:
		return "Point the DNS name to the proxy, or correct public-url in the "
		       "configuration file.";
	case -ECONNREFUSED:
	case -ETIMEDOUT:
		return "Start the proxy (check 'systemctl status nginx'), and open its port in the "
		       "firewall.";
	default:
		return "The proxy must forward requests, with their Host header, to the address in "
		       "the http setting. See docs/reference/reverse-proxy.md.";
	}
}

/* The sentence without what it advises whoever fetches a file. */
static void leave_out_advice(struct node_error *error)
{
	static const char *const advice[] = {"; check the URL",
					     "; for a private certificate authority"};

	for (size_t i = 0; i < sizeof advice / sizeof advice[0]; i++) {
		char *at = strstr(error->text, advice[i]);

		if (at != NULL)
			*at = '\0';
	}
}

/* Peers can also use the node's own port, so a failure is only a warning. */
static void check_link(struct doctor *doctor, const char *url)
{
	struct tools_network_target target = {0};
	struct tools_route_check check;

	if (doctor->network == NULL || node_url_parse(url, &(struct node_url){0}, NULL) != 0)
		return;
	(void)snprintf(target.member, sizeof target.member, "%s",
		       catalog_value_get_text(doctor->status, "member")); /* both fit */
	(void)snprintf(target.address, sizeof target.address, "%s", url);
	if (tools_route_check_run(doctor->network, &target, &check))
		find(doctor, STATE_GOOD, "link", "", "peers can connect at %s", url);
	else
		report_failures(doctor, STATE_WORSE, "link", &check);
}

static void check_proxy(struct doctor *doctor)
{
	const char *url = setting(doctor, "public-url");
	struct catalog_buffer text = {0};
	struct node_error error;
	int r;

	if (url[0] == '\0')
		return;
	r = fetch(doctor, "/api/v1/status", &text, &error);
	if (r != 0) {
		leave_out_advice(&error);
		find(doctor, STATE_BAD, "proxy", proxy_advice(r, error.text), "%s", error.text);
		catalog_buffer_close(&text);
		return;
	}
	if (!is_ours(doctor, &text))
		find(doctor, STATE_BAD, "proxy", "Correct public-url or the proxy configuration.",
		     "%s is not a node of this federation", url);
	else
		find(doctor, STATE_GOOD, "proxy", "", "%s is reachable", url);
	check_link(doctor, url);
	text.len = 0;
	if (fetch(doctor, "/metrics", &text, &error) == 0)
		find(doctor, STATE_WORSE, "proxy",
		     "Configure the proxy to return 404 for /metrics, and let Prometheus connect "
		     "to the node directly.",
		     "%s/metrics is publicly accessible", url);
	catalog_buffer_close(&text);
}

/* --- the web pages -------------------------------------------------------------------------- */

/* Check the settings in use, and those of the file, which may have changed since. */
static void check_site(struct doctor *doctor)
{
	const char *const flags[] = {"--dir", doctor->dir, "--http-open=yes"};
	struct node_config config;
	struct node_error error;

	if ((tools_site_settings(doctor->dir, &config, &error) == 0 &&
	     tools_site_check(&config, &error) != 0) ||
	    (node_config_load(3, flags, (const char *const *)environ, &config, &error) == 0 &&
	     tools_site_check(&config, &error) != 0))
		find(doctor, STATE_BAD, "site",
		     "Correct the file or the setting. Until then, fedcatd cannot start or reload "
		     "its settings.",
		     "%s", error.text);
	if (setting(doctor, "public-url")[0] != '\0' &&
	    setting(doctor, "operator-contact")[0] == '\0')
		find(doctor, STATE_WORSE, "contact",
		     "Run 'fedcat setup --contact EMAIL', or add operator-contact = EMAIL to the "
		     "configuration file.",
		     "this node is public, but readers have no address for legal complaints");
}

/* Dictionaries are optional, so their absence is no warning. */
static void check_dictionaries(struct doctor *doctor)
{
	struct tools_suggestion suggestion;
	char advice[NODE_ERROR_BYTES];
	int r = tools_suggestion_find(doctor->dir, &suggestion);

	if (r == -EBADMSG)
		find(doctor, STATE_WORSE, "search",
		     "Delete the file \"words\" in the node directory, and add the dictionaries "
		     "again.",
		     "the translation table is damaged");
	if (r != 0 || suggestion.languages[0] == '\0')
		return;
	(void)snprintf(advice, sizeof advice,
		       "To translate more words, run 'fedcat dictionary install en%s'.",
		       suggestion.languages); /* it fits */
	find(doctor, STATE_GOOD, "search", advice, "%s",
	     suggestion.has_dictionaries ? "some languages of the catalogue have no dictionary"
					 : "no dictionaries; only the built-in vocabulary is used");
}

/* --- the other services --------------------------------------------------------------------- */

/* In a container, localhost is not the machine that the browser means, so it is not tried. */
static bool is_unreachable(const char *base, struct node_error *error)
{
	char url[NODE_CONFIG_URL_BYTES + CATALOG_DETAILS_URL_BYTES_MAX];
	struct catalog_buffer text = {0};
	int r;

	if (base == NULL || base[0] == '\0' || strncmp(base, "http://localhost:", 17) == 0)
		return false;
	(void)snprintf(url, sizeof url, "%s%shealthz", base,
		       base[strlen(base) - 1] == '/' ? "" : "/"); /* it fits */
	r = tools_fetch_get(url, NULL, PAGE_BYTES_MAX, &text, error);
	catalog_buffer_close(&text);
	return r != 0;
}

static void check_services(struct doctor *doctor)
{
	const char *inbox = doctor->network != NULL ? doctor->network->inbox : "";
	char editor[NODE_CONFIG_URL_BYTES], advice[NODE_ERROR_BYTES];
	const char *urls[NODE_SERVICES] = {
		[NODE_SERVICE_EDITOR] = editor, [NODE_SERVICE_INBOX] = inbox};
	struct node_service_state states[NODE_SERVICES];
	struct node_error error;

	(void)node_services_read(doctor->dir, NODE_SERVICES_EDITOR_URL, editor, sizeof editor);
	node_services_check(doctor->dir, inbox, states);
	for (size_t i = 0; i < NODE_SERVICES; i++) {
		const struct node_service_state *one = &states[i];

		(void)snprintf(advice, sizeof advice,
			       "%s To stop this check, run 'fedcat doctor --watch %s=off'.",
			       one->advice, one->name); /* it fits */
		if (one->is_failing || one->is_retrying) {
			find(doctor, STATE_WORSE, one->name, advice, "%s", one->text);
		} else if (one->is_watched && doctor->network != NULL &&
			   is_unreachable(urls[i], &error)) {
			leave_out_advice(&error);
			find(doctor, STATE_WORSE, one->name,
			     "Check the DNS name, the certificate and the reverse proxy, which "
			     "must forward /healthz without a sign-in.",
			     "running, but not reachable: %s", error.text);
		} else if (one->is_watched) {
			find(doctor, STATE_GOOD, one->name, "", "%s", one->text);
		}
	}
}

static void check_harvests(struct doctor *doctor)
{
	struct catalog_value *answer = NULL;
	struct node_error ignored;
	const struct catalog_value *list;

	(void)tools_running_ask(doctor->dir, "harvests", &answer,
				&ignored); /* else none is known */
	list = catalog_value_get(answer, "harvests");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);
		bool failed = catalog_value_get_bool(one, "failed");

		if (failed || catalog_value_get_bool(one, "late"))
			find(doctor, STATE_WORSE, "harvest", "See 'fedcat harvests'.", "%s %s",
			     catalog_value_get_text(one, "name"), failed ? "failed" : "is overdue");
	}
	catalog_value_free(answer);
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

/* --- what is said --------------------------------------------------------------------------- */

static int print_json(const struct doctor *doctor, enum state worst)
{
	struct catalog_value *list = catalog_value_new_list(), *report;
	int status;

	for (size_t i = 0; i < doctor->count && list != NULL; i++) {
		const struct finding *finding = &doctor->findings[i];
		struct catalog_value *one = catalog_value_new_map();

		catalog_map_optional(&one, "check", finding->check);
		catalog_map_optional(&one, "state", words[finding->state]);
		catalog_map_optional(&one, "text", finding->text);
		catalog_map_optional(&one, "advice", finding->advice);
		if (finding->step != NULL)
			catalog_map_optional(&one, "step", finding->step);
		if (catalog_value_append(list, one) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	report = catalog_value_new_map();
	catalog_map_optional(&report, "state", words[worst]);
	catalog_map_value(&report, "checks", list);
	status = tools_call_print_json(doctor->call, report);
	catalog_value_free(report);
	return status;
}

static void print(const struct doctor *doctor)
{
	static const enum tools_terminal_style styles[] = {
		TOOLS_TERMINAL_GOOD, TOOLS_TERMINAL_WORSE, TOOLS_TERMINAL_BAD};
	const struct tools_terminal *t = &doctor->call->out;

	for (size_t i = 0; i < doctor->count; i++) {
		const struct finding *finding = &doctor->findings[i];

		tools_terminal_cell(t, styles[finding->state], words[finding->state],
				    STATE_COLUMNS);
		tools_terminal_cell(t, TOOLS_TERMINAL_BOLD, finding->check, NAME_COLUMNS);
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, finding->text,
				    STATE_COLUMNS + NAME_COLUMNS);
		if (finding->advice[0] == '\0')
			continue;
		tools_terminal_print(t, "%*s", STATE_COLUMNS + NAME_COLUMNS, "");
		tools_terminal_wrap(t, TOOLS_TERMINAL_DIM, finding->advice,
				    STATE_COLUMNS + NAME_COLUMNS);
	}
}

static enum state worst_of(const struct doctor *doctor)
{
	enum state worst = STATE_GOOD;

	for (size_t i = 0; i < doctor->count; i++)
		if (doctor->findings[i].state > worst)
			worst = doctor->findings[i].state;
	return worst;
}

int tools_command_doctor_run(const struct tools_call *call)
{
	struct doctor doctor = {.call = call};
	struct catalog_value *status_answer = NULL, *settings = NULL;
	struct node_error why = {""}, ignored;
	enum tools_running running;
	enum state worst;
	int status = tools_call_dir(call, doctor.dir);

	if (status != 0)
		return status;
	if (tools_call_option(call, "watch") != NULL)
		return set_watches(call, doctor.dir);
	if (tools_call_option(call, "firewall") != NULL)
		return tools_firewall_run(call, doctor.dir);
	running = tools_running_ask(doctor.dir, "status", &status_answer, &why);
	if (status_answer != NULL) {
		(void)tools_running_ask(doctor.dir, "config", &settings, &ignored); /* NULL, else */
		if (tools_network_new(doctor.dir, &doctor.network, &ignored) == 0)
			tools_outgoing_set(&doctor.network->config);
		else
			find(&doctor, STATE_BAD, "peers",
			     "Restore the node directory from a backup.", "%s", ignored.text);
	}
	doctor.status = status_answer;
	doctor.settings = catalog_value_get(settings, "settings");
	check_fedcatd(&doctor, running, why.text);
	check_config(&doctor);
	check_clock(&doctor);
	check_disk(&doctor);
	check_limits(&doctor);
	if (doctor.status != NULL) {
		check_reader(&doctor);
		check_keys(&doctor);
		check_revoked(&doctor);
		if (doctor.network != NULL)
			check_outgoing(&doctor);
		check_peers(&doctor);
		check_address(&doctor);
		check_proxy(&doctor);
		check_dictionaries(&doctor);
		if (tools_command_health_problem(doctor.dir, doctor.status, &why) != 0)
			find(&doctor, STATE_WORSE, "health", "See 'fedcat health'.", "%s",
			     why.text);
	}
	check_site(&doctor);
	check_services(&doctor);
	if (doctor.status != NULL)
		check_harvests(&doctor);
	worst = worst_of(&doctor);
	if (call->json)
		status = print_json(&doctor, worst);
	else
		print(&doctor);
	catalog_value_free(status_answer);
	catalog_value_free(settings);
	tools_network_free(doctor.network);
	return status == 0 && worst == STATE_BAD ? TOOLS_EXIT_FAILED : status;
}
