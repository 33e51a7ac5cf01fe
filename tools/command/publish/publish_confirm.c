#include "tools/command/publish/publish_confirm.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "node/answer/withdrawing.h"
#include "node/ingest/record.h"

static_assert(TOOLS_HARVEST_LOOKUPS_MAX < NODE_WITHDRAWING_NAMED_MAX,
	      "a list of ids that is short enough for lookups must be complete");

bool tools_publish_confirm_is_needed(const struct tools_publish_sources *sources)
{
	bool is_needed = false;

	for (size_t i = 0; i < sources->harvest_count; i++) {
		const struct tools_harvest *harvest = sources->harvests[i];

		if (!tools_harvest_can_confirm(harvest))
			return false;
		is_needed |= tools_harvest_is_paged(harvest);
	}
	return is_needed;
}

bool tools_publish_confirm_lifts_doubt(const struct node_ingest *run)
{
	const struct tools_publish_sources *sources =
		&((const struct tools_publish_run *)run->arg)->sources;

	for (size_t i = 0; i < sources->harvest_count; i++)
		if (run->is_rehearsal ? !tools_harvest_can_confirm(sources->harvests[i])
				      : !tools_harvest_allows_withdrawals(sources->harvests[i]))
			return false;
	return true;
}

/* The identifier of a listing from which its local id was made, borrowed; NULL if there is none. */
static const char *find_name(const struct node_ingest *run, const struct catalog_value *listing,
			     const char *id)
{
	const struct catalog_value *names = catalog_value_get(listing, "identifier");
	char made[CATALOG_ID_BYTES_MAX + 1], room[CATALOG_ID_BYTES_MAX + 1];

	for (size_t i = 0; i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		if (name != NULL && catalog_id_make(name, made) == 0 &&
		    strcmp(node_ingest_record_id(run, made, room), id) == 0)
			return name;
	}
	return NULL;
}

int tools_publish_confirm_missing(struct tools_publish_run *command, const char *member,
				  const struct catalog_value *ids)
{
	const struct node_ingest *run = &command->run;
	struct tools_publish_sources *sources = &command->sources;
	struct tools_harvest_missing missing[TOOLS_HARVEST_LOOKUPS_MAX];
	struct catalog_value *shown[TOOLS_HARVEST_LOOKUPS_MAX] = {NULL};
	size_t count = catalog_value_count(ids) <= TOOLS_HARVEST_LOOKUPS_MAX
			       ? catalog_value_count(ids)
			       : 0;
	int r = 0;

	for (size_t i = 0; i < count; i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));
		struct catalog_value *request = tools_call_request("show");

		catalog_map_optional(&request, "member", member);
		catalog_map_optional(&request, "id", id);
		catalog_map_bool(&request, "own", true);
		/* Without the listing its name is unknown, and the source is listed again. */
		(void)node_client_call(run->client, request, &shown[i], NULL);
		missing[i].listing = catalog_value_get(shown[i], "listing");
		missing[i].name = find_name(run, missing[i].listing, id);
	}
	for (size_t i = 0; r == 0 && i < sources->harvest_count; i++)
		if (tools_harvest_is_paged(sources->harvests[i]))
			r = tools_harvest_confirm(sources->harvests[i], missing, count);
	for (size_t i = 0; i < count; i++)
		catalog_value_free(shown[i]);
	if (r == 0)
		r = tools_publish_sources_list(command->call, sources);
	if (r == -EINTR)
		return tools_call_fail(command->call, TOOLS_EXIT_INTERRUPTED,
				       "interrupted: nothing was changed");
	return r == 0 ? 0 : tools_call_fail(command->call, TOOLS_EXIT_FAILED, "out of memory");
}
