#include "node/http/api/harvest_metrics.h"

#include <inttypes.h>

#include "catalog/base/value_get.h"

static const struct family {
	const char *name, *help, *key;
	bool is_time;
} families[] = {
	{"fedcat_harvest_failing", "Whether the harvest's last run failed.", "failed", false},
	{"fedcat_harvest_late",
	 "Whether the last run is over two intervals, and at least ten minutes, old.", "late",
	 false},
	{"fedcat_harvest_last_run_timestamp_seconds",
	 "Start of the harvest's last finished run, or 0 if there is none.", "began_s", true},
	{"fedcat_harvest_last_success_timestamp_seconds",
	 "Start of the harvest's last successful run, or 0 if none is known.", "succeeded_s", true},
};

static int print_family(const struct family *family, const struct catalog_value *harvests,
			struct catalog_buffer *buffer)
{
	int r = catalog_buffer_print(buffer, "# TYPE %s gauge\n", family->name);

	if (r == 0 && family->is_time)
		r = catalog_buffer_print(buffer, "# UNIT %s seconds\n", family->name);
	if (r == 0)
		r = catalog_buffer_print(buffer, "# HELP %s %s\n", family->name, family->help);
	for (size_t i = 0; r == 0 && i < catalog_value_count(harvests); i++) {
		const struct catalog_value *harvest = catalog_value_at(harvests, i, NULL);
		int64_t value = family->is_time ? catalog_value_get_int(harvest, family->key, 0)
						: catalog_value_get_bool(harvest, family->key);

		r = catalog_buffer_print(buffer, "%s{harvest=\"%s\"} %" PRId64 "\n", family->name,
					 catalog_value_get_text(harvest, "name"), value);
	}
	return r;
}

int node_harvest_metrics_print(const struct catalog_value *harvests, struct catalog_buffer *buffer)
{
	int r = 0;

	if (catalog_value_count(harvests) == 0)
		return 0;
	for (size_t i = 0; r == 0 && i < sizeof families / sizeof families[0]; i++)
		r = print_family(&families[i], harvests, buffer);
	return r;
}
