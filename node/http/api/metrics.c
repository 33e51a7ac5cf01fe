/* node/http/api/metrics.c - one family after the other, each with all its members, as OpenMetrics wants it.
 * Labels are members' names and plain words, which need no escaping. */
#include "catalog/base/value_get.h"
#include "node/answer/trust.h"
#include "node/http/api/metrics.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define NAME_BYTES 80 /* of a family, with the NUL */

/* Seconds since 1970 of a time as the control protocol has it; 0 if there is none. */
static int64_t time_of(const struct catalog_value *map, const char *key)
{
	struct tm tm = {0};

	if (sscanf(catalog_value_get_text(map, key), "%4d-%2d-%2dT%2d:%2d:%2dZ", &tm.tm_year,
		   &tm.tm_mon, &tm.tm_mday, &tm.tm_hour, &tm.tm_min, &tm.tm_sec) != 6)
		return 0;
	tm.tm_year -= 1900;
	tm.tm_mon--;
	return (int64_t)timegm(&tm);
}

/* A field as a number: a time in seconds, a flag as 0 or 1, a list as its length. */
static int64_t number_of(const struct catalog_value *map, const char *key)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	if (catalog_value_count(value) > 0)
		return (int64_t)catalog_value_count(value);
	if (catalog_value_text(value) != NULL)
		return time_of(map, key);
	return catalog_value_get_bool(map, key) ? 1 : catalog_value_get_int(map, key, 0);
}

static const struct family {
	const char *name, *unit, *help, *key;
	const char *equals; /* if set, the value is whether the field has this text */
} families[] = {
	{"member_listings", "", "Number of the member's current listings stored on this node.",
	 "live", NULL},
	{"member_entries", "", "Number of the member's log entries stored on this node.",
	 "entries", NULL},
	{"member_target_entries", "", "Number of entries in the member's latest known checkpoint.",
	 "target", NULL},
	{"member_attested_timestamp_seconds", "seconds",
	 "Time of the member's latest known attestation, or 0 if there is none.",
	 "current", NULL},
	{"member_old", "",
	 "Whether the member's latest known attestation is more than two days old or, if it is "
	 "hosted, its update is overdue.",
	 "old", NULL},
	{"member_hosted", "", "Whether the member's details name a host.", NULL, NULL},
	{"member_forked", "", "Whether the member's log is proven to be forked.",
	 "state", "forked"},
	{"member_over", "", "Whether the member exceeds the charter's limit on listings.",
	 "over", NULL},
	{"member_broken", "", "Whether the member's log is invalid.", "state", "broken"},
};

static int64_t value_of(const struct family *family, const struct catalog_value *member)
{
	if (family->equals != NULL)
		return strcmp(catalog_value_get_text(member, family->key), family->equals) == 0;
	return family->key != NULL ? number_of(member, family->key) : node_trust_is_hosted(member);
}

static int print_head(struct catalog_buffer *buffer, const char *name, const char *type,
		      const char *unit, const char *help)
{
	int r = catalog_buffer_print(buffer, "# TYPE fedcat_%s %s\n", name, type);

	if (r == 0 && unit[0] != '\0')
		r = catalog_buffer_print(buffer, "# UNIT fedcat_%s %s\n", name, unit);
	return r == 0 ? catalog_buffer_print(buffer, "# HELP fedcat_%s %s\n", name, help) : r;
}

static int print_gauge(struct catalog_buffer *buffer, const char *name, const char *unit,
		       const char *help, int64_t number)
{
	int r = print_head(buffer, name, "gauge", unit, help);

	return r == 0 ? catalog_buffer_print(buffer, "fedcat_%s %" PRId64 "\n", name, number) : r;
}

static int print_members(struct catalog_buffer *buffer, const struct catalog_value *members)
{
	int r = 0;

	for (size_t k = 0; k < sizeof families / sizeof families[0] && r == 0; k++) {
		const struct family *family = &families[k];

		r = print_head(buffer, family->name, "gauge", family->unit, family->help);
		for (size_t i = 0; i < catalog_value_count(members) && r == 0; i++) {
			const struct catalog_value *member = catalog_value_at(members, i, NULL);

			r = catalog_buffer_print(
				buffer, "fedcat_%s{member=\"%s\"} %" PRId64 "\n", family->name,
				catalog_value_get_text(member, "name"), value_of(family, member));
		}
	}
	return r;
}

static int print_peers(struct catalog_buffer *buffer, const struct catalog_value *peers)
{
	int64_t greeted = 0, equal = 0, in = 0;
	int r;

	for (size_t i = 0; i < catalog_value_count(peers); i++) {
		const struct catalog_value *peer = catalog_value_at(peers, i, NULL);

		greeted += catalog_value_get_bool(peer, "greeted");
		equal += catalog_value_get_bool(peer, "equal");
		in += strcmp(catalog_value_get_text(peer, "direction"), "in") == 0;
	}
	r = print_gauge(buffer, "peers", "", "Number of connected peers.", greeted);
	if (r == 0)
		r = print_gauge(buffer, "peers_incoming", "",
				"Number of peers with an incoming connection. A constant 0 may "
				"mean that this node is unreachable.",
				in);
	return r == 0 ? print_gauge(buffer, "peers_equal", "",
				    "Number of connected peers that are in sync with this node.",
				    equal)
		      : r;
}

/* How many members there are in each state, and since when the one that is silent the longest has
 * said nothing. */
static int print_states(struct catalog_buffer *buffer, const struct catalog_value *members,
			int64_t now_s)
{
	static const char *const states[] = {"empty", "partial", "complete", "broken", "forked"};
	int64_t oldest_s = 0;
	int r = print_head(buffer, "members", "gauge", "", "Number of members by log state.");

	for (size_t k = 0; k < sizeof states / sizeof states[0] && r == 0; k++) {
		unsigned count = 0;

		for (size_t i = 0; i < catalog_value_count(members); i++)
			count += strcmp(catalog_value_get_text(catalog_value_at(members, i, NULL),
							       "state"),
					states[k]) == 0;
		r = catalog_buffer_print(buffer, "fedcat_members{state=\"%s\"} %u\n", states[k],
					 count);
	}
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		int64_t attested_s = time_of(member, "current");

		if (strcmp(catalog_value_get_text(member, "standing"), "member") == 0 &&
		    !node_trust_is_hosted(member) && attested_s > 0 &&
		    now_s - attested_s > oldest_s)
			oldest_s = now_s - attested_s;
	}
	return r == 0 ? print_gauge(buffer, "oldest_attestation_age_seconds", "seconds",
				    "Age of the oldest of the members' latest attestations, "
				    "without hosted members.",
				    oldest_s)
		      : r;
}

/* What was done since the start.  Each family has a sample for each direction or kind. */
static const struct counted {
	const char *name, *type, *unit, *help, *label;
	struct {
		const char *value, *key; /* of the label, and in "work" */
	} samples[2];
} counted[] = {
	{"links",
	 "counter",
	 "",
	 "Peer connections opened.",
	 "direction",
	 {{"in", "links_in"}, {"out", "links_out"}}},
	{"links_turned_away",
	 "counter",
	 "",
	 "Connections of members refused or closed because all incoming slots were in use.",
	 "action",
	 {{"refused", "links_refused"}, {"rotated", "links_rotated"}}},
	{"link_bytes",
	 "counter",
	 "bytes",
	 "Bytes transferred over peer connections.",
	 "direction",
	 {{"in", "bytes_in"}, {"out", "bytes_out"}}},
	{"link_entries",
	 "counter",
	 "",
	 "Log entries transferred over peer connections.",
	 "direction",
	 {{"in", "entries_in"}, {"out", "entries_out"}}},
	{"jobs_waiting",
	 "gauge",
	 "",
	 "Number of jobs waiting for a worker or for the writer.",
	 "kind",
	 {{"read", "reads_waiting"}, {"write", "writes_waiting"}}},
	{"jobs_running",
	 "gauge",
	 "",
	 "Number of running jobs.",
	 "kind",
	 {{"read", "reads_running"}, {"write", "writes_running"}}},
};

static int print_work(struct catalog_buffer *buffer, const struct catalog_value *work)
{
	int r = 0;

	if (catalog_value_type(work) != CATALOG_VALUE_MAP)
		return 0;
	for (size_t k = 0; k < sizeof counted / sizeof counted[0] && r == 0; k++) {
		const struct counted *one = &counted[k];
		const char *total = strcmp(one->type, "counter") == 0 ? "_total" : "";

		r = print_head(buffer, one->name, one->type, one->unit, one->help);
		for (size_t i = 0; i < 2 && r == 0; i++)
			r = catalog_buffer_print(
				buffer, "fedcat_%s%s{%s=\"%s\"} %" PRId64 "\n", one->name, total,
				one->label, one->samples[i].value,
				catalog_value_get_int(work, one->samples[i].key, 0));
	}
	return r;
}

/* The fields of the status, or of a section of it.  Without its section, a figure is omitted. */
static const struct figure {
	const char *name, *type, *unit, *help, *section, *key;
} figures[] = {
	{"uptime_seconds", "gauge", "seconds", "Time since fedcatd started.", NULL, "uptime_s"},
	{"listings", "gauge", "", "Number of current listings of all members.", NULL, "listings"},
	{"withdrawn", "gauge", "", "Number of withdrawn listings of all members.",
	 NULL, "withdrawn"},
	{"entries", "gauge", "", "Number of log entries of all members.", NULL, "entries"},
	{"disk_free_bytes", "gauge", "bytes",
	 "Free space on the file system that contains the store.", NULL, "disk_free_bytes"},
	{"store_bytes", "gauge", "bytes", "Size of the store on disk.", NULL, "store_bytes"},
	{"index_bytes", "gauge", "bytes", "Size of the search index within the store.",
	 NULL, "index_bytes"},
	{"index_missing", "gauge", "", "Number of entries not yet in the search index.",
	 NULL, "index_missing"},
	{"council_conflicts", "gauge", "",
	 "Number of amendment numbers for which the council signed two different amendments.",
	 "federation", "conflicts"},
	{"motions_open", "gauge", "", "Number of open motions.", "motions", "open"},
	{"motions_open_expiry_timestamp_seconds", "gauge", "seconds",
	 "Earliest expiry of an open motion, or 0.", "motions", "expires"},
	{"motions_waiting", "gauge", "", "Number of motions waiting for this member's vote.",
	 "motions", "waiting"},
	{"motions_waiting_expiry_timestamp_seconds", "gauge", "seconds",
	 "Earliest expiry of a waiting motion, or 0.", "motions", "waiting_expires"},
	{"members_waiting", "gauge", "",
	 "Number of members waiting for an incoming connection slot.", "work", "members_waiting"},
	{"longest_wait_seconds", "gauge", "seconds",
	 "Longest current wait of a member for an incoming connection slot.",
	 "work", "longest_wait_s"},
	{"fetch_entries", "gauge", "", "Number of known entries that have not been fetched yet.",
	 "fetching", "entries"},
	{"fetch_still_seconds", "gauge", "seconds", "Time since a missing entry was last received.",
	 "fetching", "still"},
	{"fetch_bytes", "gauge", "bytes", "Estimated transfer size of the missing entries.",
	 "fetching", "bytes"},
	{"semantic_embedded", "gauge", "", "Number of listings that have a vector.",
	 "semantic", "embedded"},
	{"semantic_pending", "gauge", "", "Number of listings that await a vector.",
	 "semantic", "pending"},
	{"semantic_skipped", "gauge", "", "Number of listings that the embedding model refused.",
	 "semantic", "skipped"},
	{"semantic_cache_bytes", "gauge", "bytes", "Size of the vector cache on disk.",
	 "semantic", "bytes"},
	{"http_connections", "gauge", "", "Number of open HTTP connections.",
	 "http", "connections"},
	{"http_connections_max", "gauge", "", "Maximum number of HTTP connections.",
	 "http", "connections_max"},
	{"http_slow_clients", "counter", "",
	 "Slow or idle clients disconnected because all HTTP connections were in use.",
	 "http", "slow"},
	{"http_refused_requests", "counter", "",
	 "Requests refused because all HTTP connections were in use.", "http", "refused"},
	{"http_queued_requests", "gauge", "", "Requests waiting for a worker.", "http", "queued"},
	{"http_shed_requests", "counter", "",
	 "Requests refused because of a per-client limit or a long queue.", "http", "shed"},
	{"http_over_budget_requests", "counter", "", "Requests stopped at the CPU time limit.",
	 "http", "over_budget"},
	{"http_abandoned_requests", "counter", "",
	 "Requests stopped because the client disconnected.", "http", "abandoned"},
	{"peers_kept_out", "gauge", "",
	 "Number of nodes that are temporarily banned for protocol violations.", NULL, "kept_out"},
};

static int print_figure(struct catalog_buffer *buffer, const struct figure *one,
			const struct catalog_value *status)
{
	const struct catalog_value *map =
		one->section != NULL ? catalog_value_get(status, one->section) : status;
	int r;

	/* Alerts need the figures of motions even if the status has none. */
	if (catalog_value_count(map) == 0 && strncmp(one->name, "motions_", 8) != 0)
		return 0;
	r = print_head(buffer, one->name, one->type, one->unit, one->help);
	return r == 0 ? catalog_buffer_print(buffer, "fedcat_%s%s %" PRId64 "\n", one->name,
					     strcmp(one->type, "counter") == 0 ? "_total" : "",
					     number_of(map, one->key))
		      : r;
}

static int print_log(struct catalog_buffer *buffer, struct node_log *log)
{
	int r;

	if (log == NULL)
		return 0;
	r = print_head(buffer, "log_lines", "counter", "",
		       "Errors and warnings since start-up, including suppressed messages.");

	if (r == 0)
		r = catalog_buffer_print(buffer,
					 "fedcat_log_lines_total{level=\"error\"} %" PRIu64 "\n",
					 node_log_count(log, NODE_LOG_ERROR));
	if (r == 0)
		r = catalog_buffer_print(buffer,
					 "fedcat_log_lines_total{level=\"warning\"} %" PRIu64 "\n",
					 node_log_count(log, NODE_LOG_WARNING));
	return r;
}

int node_metrics_print(const struct catalog_value *status, struct node_log *log, int64_t now_s,
		       struct catalog_buffer *buffer)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	const char *commit = catalog_value_get_text(status, "build");
	int r = catalog_buffer_print(
		buffer,
		"# TYPE fedcat_build info\n# HELP fedcat_build Version and revision of "
		"fedcatd.\nfedcat_build_info{version=\"%s\"%s%s%s} 1\n",
		catalog_value_get_text(status, "version"), commit[0] != '\0' ? ",revision=\"" : "",
		commit, commit[0] != '\0' ? "\"" : "");

	for (size_t i = 0; i < sizeof figures / sizeof figures[0] && r == 0; i++)
		r = print_figure(buffer, &figures[i], status);
	if (r == 0)
		r = print_gauge(buffer, "store_failing", "",
				"Whether writes to the store are failing.",
				catalog_value_get_text(status, "trouble")[0] != '\0');
	if (r == 0)
		r = print_peers(buffer, catalog_value_get(status, "peers"));
	if (r == 0)
		r = print_gauge(buffer, "members_with_node", "",
				"Number of members that have a node, including this node's own.",
				(int64_t)node_trust_count_with_node(status));
	if (r == 0)
		r = print_work(buffer, catalog_value_get(status, "work"));
	if (r == 0)
		r = print_log(buffer, log);
	if (r == 0)
		r = print_states(buffer, members, now_s);
	if (r == 0)
		r = print_members(buffer, members);
	return r == 0 ? catalog_buffer_print(buffer, "# EOF\n") : r;
}

/* --- the older format --------------------------------------------------------------------- */

/* The line after this one; its end if there is none. */
static const char *next_line(const char *line)
{
	const char *end = strchr(line, '\n');

	return end != NULL ? end + 1 : line + strlen(line);
}

int node_metrics_to_text(const char *openmetrics, struct catalog_buffer *buffer)
{
	const char *suffix = ""; /* that a family's samples have, and here its name, too */
	int r = 0;

	for (const char *line = openmetrics, *next; *line != '\0' && r == 0; line = next) {
		char name[NAME_BYTES], type[16];
		int rest = 0;

		next = next_line(line);
		if (strncmp(line, "# EOF", 5) == 0 || strncmp(line, "# UNIT ", 7) == 0)
			continue;
		if (sscanf(line, "# TYPE %79s %15s", name, type) == 2) {
			bool is_info = strcmp(type, "info") == 0;

			suffix = is_info ? "_info" : strcmp(type, "counter") == 0 ? "_total" : "";
			r = catalog_buffer_print(buffer, "# TYPE %s%s %s\n", name, suffix,
						 is_info ? "gauge" : type);
		} else if (sscanf(line, "# HELP %79s%n", name, &rest) == 1) {
			r = catalog_buffer_print(buffer, "# HELP %s%s", name, suffix);
			if (r == 0)
				r = catalog_buffer_append(buffer, line + rest,
							  (size_t)(next - line - rest));
		} else {
			r = catalog_buffer_append(buffer, line, (size_t)(next - line));
		}
	}
	return r;
}
