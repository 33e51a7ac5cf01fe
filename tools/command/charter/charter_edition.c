#include "tools/command/charter/charter_edition.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/edition.h"
#include "catalog/base/value_get.h"
#include "tools/command/seats.h"
#include "tools/command/output.h"

#define NAMED_MAX 10 /* members in the sentence */

/* Append "moh (0.1.0 or earlier), ..." of those who cannot follow.  Returns how many there are,
 * or -ENOMEM. */
static int name_late(const struct catalog_value *members, unsigned edition,
		     struct catalog_buffer *names)
{
	int count = 0, r = 0;

	for (size_t i = 0; i < catalog_value_count(members) && r == 0; i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		char text[TOOLS_OUTPUT_TEXT_BYTES];

		if (strcmp(catalog_value_get_text(member, "standing"), "expelled") == 0 ||
		    catalog_value_get_count(member, "edition") >= edition)
			continue;
		tools_output_edition(member, text);
		if (++count <= NAMED_MAX)
			r = catalog_buffer_print(names, "%s%s (%s)", count > 1 ? ", " : "",
						 catalog_value_get_text(member, "name"), text);
	}
	if (r == 0 && count > NAMED_MAX)
		r = catalog_buffer_print(names, " and %d more", count - NAMED_MAX);
	if (r == 0)
		r = catalog_buffer_append(names, "", 1);
	return r != 0 ? r : count;
}

/* Warn about the members whose nodes would store the new changes and entries without applying them.
 * Returns 0, -ENOMEM. */
static int warn_older(const struct tools_call *call, const struct catalog_value *members,
		      unsigned edition)
{
	struct catalog_buffer names = {0};
	int count = name_late(members, edition, &names);

	if (count > 0)
		tools_terminal_print(&call->err,
				     "Warning: edition %u may not be supported by: %s\n", edition,
				     (const char *)names.bytes);
	if (count > 0 && edition > CATALOG_EDITION_OPEN)
		tools_terminal_print(
			&call->err,
			"Nodes from edition 2 stay synchronised, but ignore the new features "
			"and cannot vote for this amendment.\n");
	catalog_buffer_close(&names);
	return count < 0 ? count : 0;
}

/* An older seat writes no ballots, and votes from before edition 4 can still create a rival. */
static int check_ballots(const struct tools_call *call, struct node_client *client,
			 const struct catalog_value *members)
{
	struct catalog_value *answer = NULL;
	int status;

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		char version[TOOLS_OUTPUT_TEXT_BYTES];

		if (!catalog_value_get_bool(member, "council") || !tools_seats_is_outdated(member))
			continue;
		tools_output_edition(member, version);
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"the council member %s (%s) does not support edition 4; wait "
			"until 'fedcat members' shows that all council members have "
			"upgraded, which can take an hour, or add --yes",
			catalog_value_get_text(member, "name"), version);
	}
	status = tools_call_ask(call, client, tools_call_request("status"), &answer);
	if (catalog_value_get_count(catalog_value_get(answer, "motions"), "open") > 0)
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"another motion is open, and its adoption could conflict "
			"with that of edition 4; wait until it is adopted or expires "
			"(see 'fedcat charter list'), or add --yes");
	catalog_value_free(answer);
	return status;
}

int tools_charter_edition_read(const struct tools_call *call, const struct catalog_charter *charter,
			       struct node_client *client, unsigned *ret_edition)
{
	unsigned current = catalog_charter_edition(charter);
	const struct catalog_value *members;
	struct catalog_value *answer = NULL;
	struct catalog_buffer names = {0};
	unsigned long edition = 0;
	int count = 0;
	int status = tools_call_number(call, "edition", CATALOG_EDITION_FIRST,
				       current > CATALOG_EDITION ? current : CATALOG_EDITION,
				       CATALOG_EDITION, &edition);

	*ret_edition = edition > current ? (unsigned)edition : current;
	if (status != 0 || edition <= current)
		return status;
	status = tools_call_ask(call, client, tools_call_request("members"), &answer);
	if (status != 0)
		return status;
	members = catalog_value_get(answer, "members");
	/* Only edition 1 nodes are left behind, and only when the federation leaves edition 1. */
	if (current < CATALOG_EDITION_OPEN && tools_call_option(call, "yes") == NULL)
		count = name_late(members, CATALOG_EDITION_OPEN, &names);
	if (count == 0 && current < CATALOG_EDITION_BALLOTS && edition >= CATALOG_EDITION_BALLOTS &&
	    tools_call_option(call, "yes") == NULL)
		status = check_ballots(call, client, members);
	if (status == 0 && count == 0 && !call->json)
		count = warn_older(call, members, (unsigned)edition);
	if (count < 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	else if (count > 0)
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"edition %lu may not be supported by: %s; nodes of fedcat 0.1.0 reject "
			"later amendments and logs that use the new entry types; ask these members "
			"to upgrade fedcat first (see 'fedcat members'), or add --yes",
			edition, (const char *)names.bytes);
	catalog_buffer_close(&names);
	catalog_value_free(answer);
	return status;
}

int tools_charter_edition_print_unchanged(const struct tools_call *call,
					  const struct catalog_charter *charter)
{
	struct catalog_value *answer;
	int status;

	if (!call->json) {
		tools_terminal_print(&call->out,
				     "The federation already uses edition %u; no amendment is "
				     "needed.\n",
				     catalog_charter_edition(charter));
		return 0;
	}
	answer = catalog_map_new();
	catalog_map_null(&answer, "amendment");
	catalog_map_bool(&answer, "unchanged", true);
	catalog_map_count(&answer, "edition", catalog_charter_edition(charter));
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

int tools_charter_edition_require(const struct tools_call *call,
				  const struct catalog_charter *charter, unsigned edition,
				  const char *what)
{
	if (catalog_charter_edition(charter) >= edition)
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_REFUSED,
			       "%s requires edition %u, but the federation uses edition %u; the "
			       "council can enable it with 'fedcat charter propose --edition %u'",
			       what, edition, catalog_charter_edition(charter), edition);
}
