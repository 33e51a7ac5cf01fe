#include "node/home/age.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "catalog/ledger/log/log.h"
#include "node/home/datadir.h"

#define FILE_BYTES_MAX 80
#define PERIOD_MS      60000
#define TIME_MAX_S     ((uint64_t)1 << 40)
#define HOUR_S         3600

static bool is_jump(int64_t from_s, int64_t to_s)
{
	return llabs(to_s - from_s) > NODE_AGE_JUMP_S;
}

static int parse(const char *text, struct node_age_record *record)
{
	char *end;

	record->last_s = strtoll(text, &end, 10);
	record->wait_s = strtoll(end, &end, 10);
	record->trusted_s = strtoll(end, &end, 10);
	record->steady_s = strtoll(end, &end, 10);
	if (record->steady_s == 0)
		record->steady_s = record->last_s;
	if (end == text || (uint64_t)record->last_s > TIME_MAX_S ||
	    (uint64_t)record->steady_s > TIME_MAX_S || (uint64_t)record->wait_s > NODE_AGE_WAIT_S ||
	    (uint64_t)record->trusted_s > TIME_MAX_S)
		return -EBADMSG;
	return 0;
}

int node_age_read(const char *dir, struct node_age_record *ret_record)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r = node_datadir_path(dir, NODE_AGE_FILE, path, NULL);

	*ret_record = (struct node_age_record){0};
	if (r == 0)
		r = node_datadir_read(path, FILE_BYTES_MAX, &text, NULL);
	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	if (r == 0)
		r = parse((const char *)text.bytes, ret_record);
	catalog_buffer_close(&text);
	return r;
}

int64_t node_age_now(const char *dir, int64_t now_s)
{
	struct node_age_record record;

	if (node_age_read(dir, &record) != 0 || record.wait_s > 0 || is_jump(record.last_s, now_s))
		return 0;
	return now_s;
}

struct node_age_mark node_age_begin(const char *dir, int64_t now_s)
{
	struct node_age_record record;

	if (node_age_read(dir, &record) != 0)
		return (struct node_age_mark){now_s, now_s};
	return (struct node_age_mark){now_s,
				      record.steady_s + MIN(llabs(now_s - record.last_s), HOUR_S)};
}

/* The wall clock is a second limit, because STEADY jumps when the file is replaced. */
int64_t node_age_elapsed(const char *dir, struct node_age_mark mark, int64_t now_s)
{
	struct node_age_record record;

	if (node_age_read(dir, &record) != 0 || record.steady_s < mark.steady_s)
		return 0;
	return MIN(record.steady_s - mark.steady_s, llabs(now_s - mark.wall_s));
}

int64_t node_age_of_store(struct catalog_store *store, const struct catalog_charter *charter,
			  int64_t now_s)
{
	struct catalog_txn *txn;
	int64_t newest_s = 0;

	if (catalog_store_begin(store, &txn) != 0)
		return 0;
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		struct catalog_log_status log;

		if (catalog_log_status(txn, catalog_charter_member_at(charter, i)->index, &log) !=
		    0)
			continue;
		if (log.time_s > newest_s && log.time_s <= now_s)
			newest_s = log.time_s;
		if (log.attested_s > newest_s && log.attested_s <= now_s)
			newest_s = log.attested_s;
	}
	catalog_store_end(txn);
	return newest_s;
}

/* Setting the clock back to the trusted time ends the wait.  Setting it forward to that time does
 * not: data that was created in between now looks old. */
static struct node_age_record advance(struct node_age_record old, int64_t now_s, int64_t running_s)
{
	struct node_age_record next = {
		.last_s = now_s,
		.wait_s = old.wait_s > running_s ? old.wait_s - running_s : 0,
		.trusted_s = (old.wait_s > 0 ? old.trusted_s : old.last_s) + running_s,
		.steady_s = (old.steady_s > 0 ? old.steady_s : old.last_s) + running_s,
	};

	if (is_jump(old.last_s + running_s, now_s))
		next.wait_s =
			now_s < old.last_s && !is_jump(next.trusted_s, now_s) ? 0 : NODE_AGE_WAIT_S;
	return next;
}

static int save(struct node_age *age, const struct node_age_record *record)
{
	char path[NODE_DATADIR_PATH_BYTES], text[FILE_BYTES_MAX];
	struct node_error error = {0};
	int len = snprintf(text, sizeof text, "%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 "\n",
			   record->last_s, record->wait_s, record->trusted_s, record->steady_s);
	int r = node_datadir_path(age->dir, NODE_AGE_FILE, path, &error);

	if (r == 0)
		r = node_datadir_write(path,
				       (struct catalog_span){(const uint8_t *)text, (size_t)len},
				       0600, &error);
	if (r != 0 && !age->has_failed && age->log != NULL)
		node_log_line(age->log, NODE_LOG_WARNING, "%s; deletion by age may be delayed",
			      error.text);
	age->has_failed = r != 0;
	return r;
}

static void report(struct node_age *age, int64_t wait_s)
{
	if (age->log != NULL && wait_s > 0 && !age->is_waiting)
		node_log_line(age->log, NODE_LOG_WARNING,
			      "clock jump or downtime of more than seven days: deletion by age is "
			      "suspended for %" PRId64 " h of running time; check the clock",
			      (wait_s + HOUR_S - 1) / HOUR_S);
	if (age->log != NULL && wait_s == 0 && age->is_waiting)
		node_log_line(age->log, NODE_LOG_INFO, "deletion by age has resumed");
	age->is_waiting = wait_s > 0;
}

void node_age_update(struct node_age *age, int64_t now_s, uint64_t now_ms)
{
	struct node_age_record old, next;
	bool has_file = node_age_read(age->dir, &old) == 0;
	uint64_t running_s;

	if (!age->is_started)
		age->counted_ms = now_ms;
	age->is_started = true;
	age->checked_s = now_s;
	age->due_ms = now_ms + PERIOD_MS;
	running_s = (now_ms - age->counted_ms) / 1000;
	if (!has_file)
		old = (struct node_age_record){.last_s = age->last_s != 0 ? age->last_s : now_s};
	next = advance(old, now_s, (int64_t)running_s);
	report(age, next.wait_s);
	if (next.wait_s == 0)
		age->last_s = now_s;
	if (has_file && next.wait_s == old.wait_s && llabs(now_s - old.last_s) < HOUR_S)
		return;
	if (save(age, &next) == 0)
		age->counted_ms += running_s * 1000;
}

bool node_age_is_due(const struct node_age *age, int64_t now_s, uint64_t now_ms)
{
	return now_ms >= age->due_ms || is_jump(age->checked_s, now_s);
}
