/* node/health/setup.c - advice about the machine, the settings, the spare key and backups. */
#include "node/health/health.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "node/health/seats.h"
#include "node/home/config.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/state.h"
#include "node/hosting/custody.h"

#define FILES_WANTED    512 /* for all peer and HTTP connections */
#define SAVED_BYTES_MAX (1024u * 1024)

static void check_time_sync(struct node_finding *findings)
{
	struct timex clock = {0};

	if (adjtimex(&clock) == -1)
		return; /* the state is unknown, as in the sandbox of the systemd unit */
	if ((clock.status & STA_UNSYNC) != 0)
		NODE_FINDING_ADVISE(findings, TIME_SYNC,
				    "Enable time synchronisation (timedatectl set-ntp true), "
				    "because signed entries contain timestamps.",
				    "the system clock is not synchronised");
	node_finding_add(findings, NODE_CHECK_TIME_SYNC, NODE_FINDING_OK, "synchronised");
}

/* Without fedcatd, the pid 0 selects this process, whose limits fedcatd would inherit. */
static void check_limits(struct node_health *health)
{
	char pid[32] = "0";
	struct rlimit files;

	if (health->status != NULL)
		(void)node_services_read(health->dir, NODE_DATADIR_LOCK, pid,
					 sizeof pid); /* or "" */
	if (prlimit((pid_t)strtol(pid, NULL, 10), RLIMIT_NOFILE, NULL, &files) != 0)
		return; /* the limit is unknown */
	if (files.rlim_max < FILES_WANTED)
		NODE_FINDING_ADVISE(
			health->findings, LIMITS,
			"Raise the limit with 'ulimit -n', or with LimitNOFILE= in the systemd "
			"unit.",
			"the open file limit is only %llu, so fedcatd accepts fewer connections",
			(unsigned long long)files.rlim_max);
	node_finding_add(health->findings, NODE_CHECK_LIMITS, NODE_FINDING_OK,
			 "up to %llu open files", (unsigned long long)files.rlim_max);
}

/* Only the file is loaded: the options and environment of fedcatd may set http-open. */
static void check_settings(struct node_health *health)
{
	const char *const flags[] = {"--dir", health->dir, "--http-open=yes"};
	struct node_finding *findings = health->findings;
	struct node_config config;
	struct node_error error;

	if (node_config_load(3, flags, (const char *const[]){NULL}, &config, &error) == -EINVAL) {
		NODE_FINDING_ADVISE(findings, CONFIG,
				    "Correct the file. Until then, fedcatd cannot start or "
				    "reload its settings.",
				    "%s", error.text);
		findings[NODE_CHECK_CONFIG].is_blocking = true;
	}
	if (health->omits_events)
		NODE_FINDING_ADVISE(
			findings, LOG_LEVEL,
			"Set log-level to info if you need a record of who changed what.",
			"security events are not logged at this log-level");
	if (health->lacks_contact)
		NODE_FINDING_ADVISE(
			findings, CONTACT,
			"Run 'fedcat setup --contact EMAIL', or add operator-contact = EMAIL to "
			"the configuration file.",
			"this node is public, but readers have no address for legal complaints");
}

/* tools/setup/full_disk.sh sets the size of this file. */
static void check_unapplied(struct node_health *health)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat file;

	if (node_datadir_path(health->dir, "setup-unapplied", path, NULL) == 0 &&
	    stat(path, &file) == 0 && file.st_size > 0)
		node_finding_advise(health->findings, NODE_CHECK_SETUP, NODE_FINDING_DEGRADED,
				    "Free some disk space, then run 'docker compose down' and "
				    "'docker compose up -d'.",
				    "a change in .env is not applied, because the setup could not "
				    "save it");
}

static void check_address(struct node_health *health)
{
	struct node_socket_address address;
	char line[128];
	const char *listen = line + strlen("gossip ");

	if (health->status != NULL &&
	    node_services_read(health->dir, NODE_DATADIR_ADDRESSES, line, sizeof line) != 0 &&
	    strncmp(line, "gossip ", strlen("gossip ")) == 0 &&
	    node_config_address(listen, &address, NULL) == 0 && node_config_is_loopback(&address))
		NODE_FINDING_ADVISE(
			health->findings, ADDRESS,
			"This is sufficient if this node can connect to other nodes. To accept "
			"connections, set listen = 0.0.0.0:7420 and address = NAME:7420 in the "
			"configuration file, and open the port in the firewall.",
			"not reachable from other machines: listening on %s", listen);
}

/* `fedcat setup` leaves the key in the node directory, and `federation create` beside it. */
static void check_spare_key(const char *dir, const char *name, struct node_finding *findings)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, name, path, NULL) == 0 && access(path, F_OK) == 0)
		NODE_FINDING_ADVISE(findings, SPARE_KEY,
				    "Move it to offline storage. Here it can be lost or stolen "
				    "together with the member key, and backups omit it.",
				    "the spare council key is still on this machine: %s", path);
}

/* Without a backup, only the council can give hosted members new keys. */
static void check_host_seat(struct node_health *health)
{
	const struct catalog_council *council = catalog_charter_council(health->charter);
	size_t others = 0, spares = 0;

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *owner =
			node_seats_owner(health->charter, &council->keys[i]);

		spares += owner == NULL;
		others +=
			owner == NULL ||
			strcmp(owner->name, catalog_value_get_text(health->status, "member")) != 0;
	}
	others -= spares > 0 && health->findings[NODE_CHECK_SPARE_KEY].state != NODE_FINDING_OK;
	if (others < council->threshold)
		NODE_FINDING_ADVISE(health->findings, HOST_SEAT,
				    "Move any spare council key off this machine, or add seats "
				    "with 'fedcat charter propose --council'.",
				    "if this host is lost, the council cannot reach its threshold "
				    "to replace the keys of hosted members");
}

/* Hosted members have no node of their own, so they depend on the backups of their host. */
static void check_host_backup(struct node_health *health)
{
	const struct catalog_value *members = catalog_value_get(health->status, "members");
	const struct node_service_state *backup = &health->services[NODE_SERVICE_BACKUP];
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(members); i++)
		count += node_health_hosts(health->status, catalog_value_at(members, i, NULL));
	if (count > 0 && health->charter != NULL)
		check_host_seat(health);
	if (count > 0 && !health->services[NODE_SERVICE_OFFSITE].is_watched &&
	    !node_services_is_off(health->dir, NODE_SERVICE_OFFSITE) &&
	    !node_services_is_off(health->dir, NODE_SERVICE_BACKUP))
		NODE_FINDING_ADVISE(
			health->findings, HOST_OFFSITE,
			"Run 'fedcat setup --backup-to REPOSITORY'. If you copy the backups "
			"elsewhere yourself, run 'fedcat doctor --watch offsite=off'.",
			"no backup leaves this machine, although it hosts %zu member%s", count,
			count == 1 ? "" : "s");
	if (count > 0 && backup->success_s == 0 && !backup->is_failing &&
	    !node_services_is_off(health->dir, NODE_SERVICE_BACKUP))
		NODE_FINDING_ADVISE(health->findings, HOST_BACKUP,
				    "Schedule 'fedcat backup'. If you back up this node in another "
				    "way, run 'fedcat doctor --watch backup=off'.",
				    "this node hosts %zu member%s, but has no backup", count,
				    count == 1 ? "" : "s");
}

/* The file NODE_STATE_KEYS_SAVED has the public keys of the last backup: this structure, with zeros
 * for a missing key, and then the keys that the node keeps for hosted members. */
struct saved_keys {
	struct catalog_key member, next;
	struct catalog_node_key node;
};

static int append_key(const struct node_hosting_custody_key *kept, void *file)
{
	return catalog_buffer_append(file, kept->key.bytes, sizeof kept->key.bytes);
}

void node_setup_note_backup(const char *dir, const char *backup)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct saved_keys keys = {0};
	struct catalog_buffer file = {0};

	if (node_datadir_path(backup, NODE_DATADIR_KEY, path, NULL) == 0)
		(void)node_keyfile_look(path, &(bool){false}, &keys.member, NULL);
	if (node_datadir_path(backup, NODE_DATADIR_KEY ".next", path, NULL) == 0)
		(void)node_keyfile_look(path, &(bool){false}, &keys.next, NULL);
	if (node_datadir_path(backup, NODE_DATADIR_NODE_KEY, path, NULL) == 0)
		(void)node_nodekey_look(path, &(bool){false}, &keys.node, NULL);
	/* After a failure, the checks go on advising a backup. */
	if (catalog_buffer_append(&file, &keys, sizeof keys) == 0 &&
	    node_datadir_path(dir, NODE_STATE_KEYS_SAVED, path, NULL) == 0) {
		(void)node_hosting_custody_each(backup, NULL, append_key, &file);
		(void)node_datadir_write(path, catalog_buffer_span(&file), 0600, NULL);
	}
	catalog_buffer_close(&file);
}

void node_setup_read_saved(const char *dir, struct catalog_buffer *keys)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, NODE_STATE_KEYS_SAVED, path, NULL) == 0)
		(void)node_datadir_read(path, SAVED_BYTES_MAX, keys, NULL); /* or none */
}

/* A backup needs no node key, because the first one is derived from the member key. */
static void check_key_backup(struct node_health *health)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer file = {0};
	struct saved_keys saved, now = {0};
	const char *lacking = NULL;

	node_setup_read_saved(health->dir, &file);
	if (health->charter != NULL && file.len >= sizeof saved) {
		memcpy(&saved, file.bytes, sizeof saved);
		if (memcmp(&saved.node, &now.node, sizeof now.node) != 0 &&
		    node_datadir_key_path(health->dir, NODE_DATADIR_NODE_KEY, path, NULL) == 0 &&
		    node_nodekey_look(path, &(bool){false}, &now.node, NULL) == 0 &&
		    memcmp(&saved.node, &now.node, sizeof now.node) != 0)
			lacking = "node";
		if ((node_mounted_use_next(health->dir, health->charter, path) ||
		     node_datadir_key_path(health->dir, NODE_DATADIR_KEY, path, NULL) == 0) &&
		    node_keyfile_look(path, &(bool){false}, &now.member, NULL) == 0 &&
		    memmem(&saved, sizeof saved, &now.member, sizeof now.member) == NULL)
			lacking = "member";
	}
	catalog_buffer_close(&file);
	if (lacking != NULL && !node_services_is_off(health->dir, NODE_SERVICE_BACKUP))
		NODE_FINDING_ADVISE(health->findings, KEY_BACKUP,
				    "Run 'fedcat backup' or 'fedcat key backup'.",
				    "the last backup predates the current %s key", lacking);
}

static void check_passphrase(struct node_health *health)
{
	if (health->passphrase == NULL || health->passphrase[0] == '\0')
		return;
	node_finding_advise(health->findings, NODE_CHECK_PASSPHRASE, NODE_FINDING_DEGRADED,
			    "Signing and backups continue, but a restart or a recovery with this "
			    "file would fail. A running container does not see a replaced file; "
			    "once the right one is in place, restart it to end this alert.",
			    "%s", health->passphrase);
	health->findings[NODE_CHECK_PASSPHRASE].is_blocking = true;
}

void node_setup_check(struct node_health *health)
{
	check_time_sync(health->findings);
	check_limits(health);
	check_settings(health);
	check_unapplied(health);
	check_address(health);
	check_spare_key(health->dir, "council-spare.key", health->findings);
	check_spare_key(health->dir, "../council-spare.key", health->findings);
	check_passphrase(health);
	check_key_backup(health);
	check_host_backup(health);
}
