#include "node/health/health.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "node/crash.h"
#include "node/health/federation.h"
#include "node/health/names.h"
#include "node/health/seats.h"
#include "node/home/datadir.h"
#include "node/home/results.h"
#include "node/home/state.h"
#include "node/peer/second_copy.h"
#include "node/size.h"

#define NOTHING_FITS      (1u << 20) /* bytes free */
#define DAMAGED_BYTES_MAX ((size_t)64 * 1024 * 1024)
#define NAMED_MAX         3
#define FREE_SPACE        "Free some disk space, or move the node directory to a larger disk."

/* An unnamed file leaves nothing behind.  If this user or file system cannot create one, the count
 * of inodes decides; it is 0 on file systems without a limit. */
static bool can_create_file(const char *dir, const struct statvfs *disk)
{
	int fd = open(dir, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);

	if (fd < 0)
		return errno != ENOSPC && errno != EDQUOT &&
		       (disk->f_files == 0 || disk->f_favail > 0);
	(void)close(fd); /* nothing was written */
	return true;
}

static void check_disk(const char *dir, struct node_finding *findings)
{
	char text[NODE_SIZE_TEXT_BYTES];
	struct statvfs disk;
	uint64_t free_bytes;

	if (statvfs(dir, &disk) != 0) {
		node_finding_advise(findings, NODE_CHECK_DISK, NODE_FINDING_UNHEALTHY,
				    "Create a node in this directory; see 'fedcat join --help'.",
				    "%s: %s", dir, strerror(errno));
		return;
	}
	free_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
	node_size_text(free_bytes, text);
	if ((disk.f_flag & ST_RDONLY) != 0)
		node_finding_add(findings, NODE_CHECK_DISK, NODE_FINDING_UNHEALTHY,
				 "the file system of %s is read-only", dir);
	else if (free_bytes < NODE_HEALTH_DISK_BAD)
		node_finding_advise(findings, NODE_CHECK_DISK, NODE_FINDING_UNHEALTHY, FREE_SPACE,
				    free_bytes < NOTHING_FITS
					    ? "%s free on the disk of %s: the disk is full"
					    : "only %s free on the disk of %s; free some space",
				    text, dir);
	else if (!can_create_file(dir, &disk))
		node_finding_advise(
			findings, NODE_CHECK_DISK, NODE_FINDING_UNHEALTHY,
			"Check 'df -i' and any quota, and delete files that you do not need.",
			"no file can be created in %s: there are no free inodes, or a "
			"quota was reached",
			dir);
	else if (free_bytes < NODE_HEALTH_DISK_WORSE)
		node_finding_advise(findings, NODE_CHECK_DISK, NODE_FINDING_DEGRADED, FREE_SPACE,
				    "%s free on the disk of %s", text, dir);
	else
		node_finding_add(findings, NODE_CHECK_DISK, NODE_FINDING_OK, "%s free", text);
}

static void check_store(const char *dir, struct node_finding *findings)
{
	struct node_error problem;
	enum node_results_store store = node_results_store(dir, &problem);

	findings[NODE_CHECK_STORE].is_blocking = store != NODE_RESULTS_INTACT;
	if (store == NODE_RESULTS_INTACT)
		return;
	node_finding_advise(findings, NODE_CHECK_STORE,
			    store == NODE_RESULTS_UNREADABLE ? NODE_FINDING_UNHEALTHY
							     : NODE_FINDING_DEGRADED,
			    "The node is not ready until an audit passes or the store is replaced.",
			    "%s", problem.text);
	node_finding_has_rule(findings, NODE_CHECK_STORE);
}

/* When a file was last written or replaced; INT64_MAX if it is gone. */
static int64_t changed_ns(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat file;

	if (node_datadir_path(dir, name, path, NULL) != 0 || lstat(path, &file) != 0)
		return INT64_MAX;
	return (int64_t)(uint32_t)file.st_ctim.tv_sec * 1000000000 + file.st_ctim.tv_nsec;
}

/* A record that has changed since the last backup's report counts as repaired until the next. */
static void check_records(const char *dir, struct node_finding *findings)
{
	int64_t reported_ns = changed_ns(dir, NODE_STATE_DAMAGED_FILES);
	struct catalog_buffer list = {0}, names = {0};
	char path[NODE_DATADIR_PATH_BYTES], *rest = NULL;
	size_t count = 0;

	if (reported_ns != INT64_MAX &&
	    node_datadir_path(dir, NODE_STATE_DAMAGED_FILES, path, NULL) == 0 &&
	    node_datadir_read(path, DAMAGED_BYTES_MAX, &list, NULL) == 0 &&
	    catalog_buffer_append(&list, "", 1) == 0)
		rest = (char *)list.bytes;
	for (const char *name; (name = strsep(&rest, "\n")) != NULL;)
		if (name[0] != '\0' && !node_state_is_files(name) &&
		    changed_ns(dir, name) <= reported_ns && count++ < NAMED_MAX)
			(void)catalog_buffer_print(&names, "%s%s", count > 1 ? ", " : "",
						   name); /* or only counted */
	if (count > 0)
		node_finding_refer(node_finding_advise(
			findings, NODE_CHECK_RECORDS, NODE_FINDING_DEGRADED,
			"Replace an account with 'fedcat editor invite'. Copy any other record "
			"from last-good in the newest backup, "
			"and restart the editor, which applies later erasures. Or delete the file.",
			"%zu record%s of the editor %s damaged: %.*s%s", count,
			count == 1 ? "" : "s", count == 1 ? "is" : "are", (int)names.len,
			names.len > 0 ? (const char *)names.bytes : "",
			count > NAMED_MAX ? ", ..." : ""));
	catalog_buffer_close(&list);
	catalog_buffer_close(&names);
}

static void check_crashes(const char *dir, struct node_finding *findings)
{
	static const char advice[] =
		"Please report this, and hide any listing that causes it with 'fedcat hide'. A "
		"public "
		"address that crashed twice in ten minutes is off for an hour, or until a reload.";
	char last[NODE_CRASH_TEXT_BYTES];
	size_t count = node_crash_describe(dir, (int64_t)time(NULL), last);

	if (count == 1)
		node_finding_advise(findings, NODE_CHECK_CRASH, NODE_FINDING_DEGRADED, advice,
				    "fedcatd crashed %s", last);
	else if (count > 1)
		node_finding_advise(findings, NODE_CHECK_CRASH, NODE_FINDING_DEGRADED, advice,
				    "fedcatd crashed %zu times in 24 hours, most recently %s",
				    count, last);
}

static void check_http(const struct catalog_value *answer, struct node_finding *findings)
{
	const struct catalog_value *http = catalog_value_get(answer, "http");

	if (!catalog_value_get_bool(http, "full"))
		return;
	node_finding_add(findings, NODE_CHECK_FEDCATD, NODE_FINDING_DEGRADED,
			 "the limit of %" PRIu64 " HTTP connections was reached in the last ten "
			 "minutes (since start-up: %" PRIu64 " requests refused, %" PRIu64
			 " slow clients disconnected); limit the "
			 "connections per client in the reverse proxy",
			 catalog_value_get_count(http, "connections_max"),
			 catalog_value_get_count(http, "refused"),
			 catalog_value_get_count(http, "slow"));
	if (catalog_value_get_count(http, "refused") > 0)
		node_finding_has_rule(findings, NODE_CHECK_FEDCATD);
}

/* Never unhealthy: restarting fedcatd does not repair another service. */
static void check_services(const char *dir, const struct catalog_value *own,
			   struct node_service_state *states, struct node_finding *findings)
{
	node_services_check(dir, catalog_value_get_text(catalog_value_get(own, "details"), "inbox"),
			    states);
	for (unsigned i = 0; i < NODE_SERVICES; i++) {
		struct node_finding *finding = &findings[NODE_CHECK_SERVICES + i];

		if (!states[i].is_watched)
			continue;
		node_finding_add(findings, NODE_CHECK_SERVICES + i,
				 states[i].is_failing    ? NODE_FINDING_DEGRADED
				 : states[i].is_retrying ? NODE_FINDING_ADVICE
							 : NODE_FINDING_OK,
				 "%s", states[i].text);
		(void)snprintf(finding->id, sizeof finding->id, "%s", states[i].name); /* it fits */
		finding->advice = states[i].advice;
		if (states[i].is_failing)
			node_finding_has_rule(findings, NODE_CHECK_SERVICES + i);
	}
}

static void check_harvests(const struct catalog_value *list, bool has_harvester,
			   struct node_finding *findings)
{
	unsigned at = NODE_CHECK_HARVESTS;
	size_t waiting = 0;

	for (size_t i = 0; i < catalog_value_count(list) && at < NODE_FINDINGS; i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);
		const char *name = catalog_value_get_text(one, "name");
		bool failed = catalog_value_get_bool(one, "failed");

		waiting += catalog_value_get_count(one, "began_s") == 0;
		if (!failed && !catalog_value_get_bool(one, "late"))
			continue;
		node_finding_add(findings, at, NODE_FINDING_DEGRADED, "the harvest %s %s%s", name,
				 catalog_value_get_bool(one, "waits")
					 ? "is waiting for a decision: "
				 : failed ? "failed: "
					  : "is overdue",
				 catalog_value_get_text(one, "trouble"));
		(void)snprintf(findings[at].id, sizeof findings[at].id, "harvest:%s", name);
		node_finding_has_rule(findings, at);
		findings[at++].advice = "See 'fedcat harvests'.";
	}
	if (waiting == 0 || at == NODE_FINDINGS)
		return;
	/* With a running harvester, this is normal just after a harvest was added. */
	node_finding_advise(findings, at, has_harvester ? NODE_FINDING_OK : NODE_FINDING_ADVICE,
			    "Check that 'fedcat harvest' is running.",
			    "%zu scheduled %s not run yet", waiting,
			    waiting == 1 ? "harvest has" : "harvests have");
	(void)snprintf(findings[at].id, sizeof findings[at].id, "harvest"); /* it fits */
}

static void check_revoked(const struct catalog_value *revoked, struct node_finding *findings)
{
	uint64_t count = catalog_value_get_count(revoked, "count");

	if (count > 0)
		NODE_FINDING_ADVISE(findings, REVOKED,
				    "Withdrawn listings may be public again. Run 'fedcat revoked'.",
				    "an amendment revoked %" PRIu64 " change%s", count,
				    count == 1 ? "" : "s");
}

static void check_second_copy(const char *dir, struct node_finding *findings)
{
	char line[NODE_ERROR_BYTES];

	if (node_services_read(dir, NODE_SECOND_COPY_SUPERSEDED, line, sizeof line) != 0)
		node_finding_add(findings, NODE_CHECK_SECOND_COPY, NODE_FINDING_DEGRADED,
				 NODE_SECOND_COPY_REASON
				 ", so this copy neither signs nor uploads; switch it off, or stop "
				 "the other copy and run: %s",
				 line);
	else if (node_services_read(dir, NODE_SECOND_COPY_ASIDE, line, sizeof line) != 0)
		node_finding_advise(
			findings, NODE_CHECK_SECOND_COPY, NODE_FINDING_DEGRADED,
			"To restore it, stop all services, and run 'sudo fedcat-offsite restore'. "
			"Then start the services, and repeat any removals and other changes made "
			"since the revert. New requests are kept.",
			"%s", line);
	else if (node_services_read(dir, NODE_SECOND_COPY_SEEN, line, sizeof line) != 0)
		node_finding_advise(
			findings, NODE_CHECK_SECOND_COPY, NODE_FINDING_DEGRADED,
			"This also follows a revert to a disk snapshot. If you know of neither, "
			"the member "
			"key may have been stolen.",
			"another copy of this node has signed entries of %s%s, which can fork "
			"it; switch one copy off, then run 'fedcat confirm --sole-copy'",
			strchr(line, ' ') != NULL ? "the log of the hosted member" : "its log",
			line + strcspn(line, " "));
}

bool node_health_hosts(const struct catalog_value *status, const struct catalog_value *member)
{
	const char *host = catalog_value_get_text(catalog_value_get(member, "hosting"), "host");

	return host[0] != '\0' && strcmp(host, catalog_value_get_text(status, "member")) == 0 &&
	       strcmp(catalog_value_get_text(member, "standing"), "expelled") != 0;
}

void node_health_check(struct node_health *health)
{
	struct node_finding *findings = health->findings;
	const char *trouble = catalog_value_get_text(health->status, "trouble");

	check_disk(health->dir, findings);
	check_store(health->dir, findings);
	check_records(health->dir, findings);
	check_crashes(health->dir, findings);
	check_second_copy(health->dir, findings);
	/* fedcatd has just tried to write, which also reveals quotas and failing disks. */
	if (trouble[0] != '\0')
		node_finding_advise(findings, NODE_CHECK_DISK, NODE_FINDING_UNHEALTHY,
				    "The node continues to serve its existing data.", "%s",
				    trouble);
	if (catalog_value_get_bool(catalog_value_get(health->status, "work"), "decisions_unsaved"))
		node_finding_advise(findings, NODE_CHECK_DISK, NODE_FINDING_DEGRADED,
				    "Free some disk space; fedcatd retries every second.",
				    "cannot save %s/decisions", health->dir);
	if (trouble[0] != '\0') /* FedcatCannotStore stands for all problems of the disk */
		findings[NODE_CHECK_DISK].unalerted = 0;
	if (health->status != NULL) {
		node_signing_check(health);
		node_federation_check(health->dir, health->status, health->revoked,
				      health->with_node, findings);
		check_http(health->status, findings);
	}
	if (health->charter != NULL)
		node_seats_check(health->charter, findings);
	check_revoked(health->revoked, findings);
	check_services(health->dir, health->member, health->services, findings);
	check_harvests(catalog_value_get(health->harvests, "harvests"),
		       health->services[NODE_SERVICE_HARVESTER].is_watched &&
			       !health->services[NODE_SERVICE_HARVESTER].is_failing,
		       findings);
	node_setup_check(health);
	node_custody_check_health(health);
	node_names_check_health(health);
}
