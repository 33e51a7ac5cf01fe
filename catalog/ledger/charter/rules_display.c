/* catalog/ledger/charter/rules_display.c - the changes that decide what nodes display: delist,
 * relist and rename.
 *
 * Edition 2 nodes accept these changes without reading them, so none may make an amendment invalid.
 * A change that cannot be applied is recorded with the cause and has no effect.
 */
#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/ledger/charter/rules.h"
#include "catalog/model/edition.h"

static int delist(struct catalog_charter_rules *state, const struct catalog_change *change,
		  const char **ret_cause)
{
	struct catalog_delisting delisting = {change->as.delist.member, change->as.delist.id,
					      catalog_delisting_reason(change->as.delist.reason),
					      state->step_count};
	int r = catalog_delisting_add(&state->delistings, &delisting);

	if (r == -EEXIST)
		*ret_cause = "it is already delisted";
	else if (r == -E2BIG)
		*ret_cause = "too many delistings (limit 10,000); relist some, or delist a whole "
			     "member instead of its listings";
	return r == -ENOMEM ? r : 0;
}

/* This and the next function return why the change has no effect, or NULL. */
static const char *relist(struct catalog_charter_rules *state, const struct catalog_change *change)
{
	uint32_t member = change->as.delist.member;

	if (catalog_delisting_remove(&state->delistings, member, change->as.delist.id))
		return NULL;
	return catalog_delisting_find(&state->delistings, member, "", NULL)
		       ? "the whole member is delisted; relist the member instead"
		       : "it is not delisted";
}

static void note_rename(struct catalog_charter_rules *state, const struct catalog_member *member)
{
	struct catalog_hash before = state->renames;
	uint8_t index[4];
	const struct catalog_span parts[] = {
		{before.bytes, sizeof before.bytes},
		{index, sizeof index},
		{(const uint8_t *)member->country, 2},
		{(const uint8_t *)member->title, strlen(member->title)}};

	catalog_number_put(index, member->index, sizeof index);
	catalog_hash_of_parts(parts, 4, &state->renames);
}

static const char *rename_member(struct catalog_charter_rules *state, struct catalog_member *member,
				 const struct catalog_change *change)
{
	const char *title = change->as.rename.title, *country = change->as.rename.country;

	if (strcmp(member->title, title) == 0 &&
	    (country[0] == '\0' || strcmp(member->country, country) == 0))
		return "the member already has this title and country";
	memcpy(member->title, title, sizeof member->title);
	if (country[0] != '\0')
		memcpy(member->country, country, sizeof member->country);
	note_rename(state, member);
	return NULL;
}

int catalog_charter_rules_display(struct catalog_charter_rules *state,
				  const struct catalog_change *change)
{
	bool is_rename = change->verb == CATALOG_CHANGE_RENAME;
	struct catalog_charter_rules_log *log = catalog_charter_rules_log(
		state, is_rename ? change->as.rename.member : change->as.delist.member);
	const char *cause = NULL;
	int r = 0;

	if (state->edition < CATALOG_EDITION_DISPLAY)
		cause = "it requires edition 3, which the charter has not enabled";
	else if (log == NULL)
		cause = "unknown member index";
	else if (is_rename)
		cause = rename_member(state, &log->member, change);
	else if (change->verb == CATALOG_CHANGE_RELIST)
		cause = relist(state, change);
	else
		r = delist(state, change, &cause);
	return cause != NULL ? catalog_charter_rules_ignore(state, cause) : r;
}
