#include "node/answer/growth.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/ledger/log/growth.h"
#include "node/answer/answer.h"

#define LOOKED_AT 256 /* points of all logs together; each log has two at least */

/* So many listings more, or fewer. */
struct step {
	int64_t time_s, change;
};

static int compare_steps(const void *a, const void *b)
{
	const struct step *one = a, *other = b;

	return (one->time_s > other->time_s) - (one->time_s < other->time_s);
}

/* The steps of one log.  Clocks that were ahead have no say in the future. */
static int add_log(struct catalog_txn *txn, uint32_t log, size_t most, int64_t now_s,
		   struct step *steps, size_t *count)
{
	struct catalog_log_growth points[CATALOG_LOG_GROWTH_MAX];
	uint64_t before = 0;
	size_t found = 0;
	int r = catalog_log_growth_read(txn, log, most, points, &found);

	for (size_t i = 0; r == 0 && i < found; i++) {
		int64_t time_s = points[i].time_s;

		steps[(*count)++] = (struct step){time_s > now_s ? now_s : time_s,
						  (int64_t)points[i].live - (int64_t)before};
		before = points[i].live;
	}
	return r;
}

static int add_point(struct catalog_value *list, int64_t time_s, int64_t listings)
{
	char date[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_value *fields;

	catalog_date_from_seconds(time_s, date);
	fields = catalog_map_new();
	catalog_map_text(&fields, "time", date);
	catalog_map_count(&fields, "listings", listings > 0 ? (uint64_t)listings : 0);
	return catalog_map_append(&fields, list);
}

/* What the steps add up to; of many, one in so many is told, and the last. */
static struct catalog_value *sum_up(struct step *steps, size_t count)
{
	struct catalog_value *list = catalog_value_new_list();
	size_t each = count / NODE_GROWTH_POINTS_MAX + 1;
	int64_t listings = 0;
	int r = list == NULL ? -ENOMEM : 0;

	qsort(steps, count, sizeof *steps, compare_steps);
	for (size_t i = 0; r == 0 && i < count; i++) {
		listings += steps[i].change;
		if ((count - 1 - i) % each == 0)
			r = add_point(list, steps[i].time_s, listings);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

int node_growth_answer(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	size_t members = catalog_charter_member_count(options->charter), count = 0;
	size_t most = LOOKED_AT / (members + 1);
	int64_t now_s = (int64_t)time(NULL);
	struct catalog_value *fields;
	struct catalog_txn *txn;
	struct step *steps;
	int r;

	(void)request; /* takes nothing */
	most = most < 2 ? 2 : most > CATALOG_LOG_GROWTH_MAX ? CATALOG_LOG_GROWTH_MAX : most;
	steps = calloc(members * most + 1, sizeof *steps);
	if (steps == NULL)
		return node_answer_failed(ret_error, -ENOMEM, "growth");
	r = node_answer_begin(options, &txn, "growth", ret_error);
	if (r != 0) {
		free(steps);
		return r;
	}
	for (size_t i = 0; r == 0 && i < members; i++)
		r = add_log(txn, catalog_charter_member_at(options->charter, i)->index, most, now_s,
			    steps, &count);
	catalog_store_end(txn);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_value(&fields, "points", sum_up(steps, count));
		r = catalog_map_close(&fields, ret_answer);
	}
	free(steps);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "growth");
}
