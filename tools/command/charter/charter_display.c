#include "tools/command/charter/charter_display.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"

static const char *name_of(const struct catalog_charter *charter, uint32_t index)
{
	const struct catalog_member *member = catalog_charter_member(charter, index);

	return member != NULL ? member->name : "(unknown member)";
}

int tools_charter_display_read(const struct tools_call *call, const struct catalog_charter *charter,
			       const char *target, struct catalog_change *change)
{
	const char *option = catalog_change_word(change->verb);
	const char *reason = tools_call_option(call, "reason");
	const struct catalog_member *member = NULL;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	size_t len = strcspn(target, "/");

	if (len < sizeof name) {
		memcpy(name, target, len);
		name[len] = '\0';
		member = catalog_charter_member_named(charter, name);
	}
	if (member == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--%s \"%.80s\": no such member in the charter; expected "
				       "MEMBER or MEMBER/ID",
				       option, target);
	/* "MEMBER/" is refused, so that an empty variable in a script cannot name the whole member.
	 */
	if (target[len] == '/' && catalog_id_check(target + len + 1) != 0)
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--%s \"%.80s\": invalid listing id; expected 1 to 200 bytes "
			"without white space",
			option, target);
	change->as.delist.member = member->index;
	if (target[len] == '/')
		(void)snprintf(change->as.delist.id, sizeof change->as.delist.id, "%s",
			       target + len + 1); /* its length was checked */
	if (change->verb == CATALOG_CHANGE_DELIST)
		(void)snprintf(change->as.delist.reason, sizeof change->as.delist.reason, "%s",
			       reason != NULL ? reason : "other"); /* a truncated one is refused */
	return 0;
}

static void print_target(const struct tools_terminal *t, const char *name, const char *id,
			 const char *reason)
{
	tools_terminal_print(t, id[0] == '\0' ? "all listings of %s" : "%s/", name);
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, id);
	if (reason[0] != '\0')
		tools_terminal_print(t, " (reason: %s)", reason);
}

void tools_charter_display_print(const struct tools_terminal *terminal,
				 const struct catalog_charter *charter,
				 const struct catalog_change *change)
{
	tools_terminal_print(terminal, "  %s ", catalog_change_word(change->verb));
	if (change->verb == CATALOG_CHANGE_RENAME) {
		tools_terminal_print(terminal, "%s to ",
				     name_of(charter, change->as.rename.member));
		tools_terminal_text(terminal, TOOLS_TERMINAL_PLAIN, change->as.rename.title);
		if (change->as.rename.country[0] != '\0')
			tools_terminal_print(terminal, " (country: %s)", change->as.rename.country);
	} else {
		print_target(terminal, name_of(charter, change->as.delist.member),
			     change->as.delist.id, change->as.delist.reason);
	}
	tools_terminal_print(terminal, "\n");
}

void tools_charter_display_print_ignored(const struct tools_terminal *terminal,
					 const struct catalog_charter_tally *tally)
{
	if (tally->ignored.cause != NULL)
		tools_terminal_print(terminal, "Warning: change %zu will have no effect: %s\n",
				     tally->ignored.position + 1, tally->ignored.cause);
}

int tools_charter_display_check(const struct tools_call *call,
				const struct catalog_charter *charter,
				const struct catalog_amendment *amendment,
				const struct catalog_charter_tally *tally)
{
	struct catalog_span changes = amendment->changes;
	struct catalog_change *change;
	const char *id;
	bool is_rename;
	int status;

	if (tally->ignored.cause == NULL)
		return 0;
	change = malloc(sizeof *change);
	if (change == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; i <= tally->ignored.position; i++)
		(void)catalog_amendment_next(&changes, change, NULL); /* they have been judged */
	is_rename = change->verb == CATALOG_CHANGE_RENAME;
	id = is_rename ? "" : change->as.delist.id;
	status = tools_call_fail(
		call, TOOLS_EXIT_REFUSED, "cannot %s %s%s%s: %s; see 'fedcat charter show'",
		catalog_change_word(change->verb),
		name_of(charter, is_rename ? change->as.rename.member : change->as.delist.member),
		id[0] != '\0' ? "/" : "", id, tally->ignored.cause);
	free(change);
	return status;
}

void tools_charter_display_show(const struct tools_terminal *terminal,
				const struct catalog_charter *charter)
{
	const struct catalog_delisting_set *set = catalog_charter_delistings(charter);
	size_t count;
	const struct catalog_charter_ignored *ignored = catalog_charter_ignored(charter, &count);

	if (set->count > 0)
		tools_terminal_print(terminal, "Delistings: %zu\n", set->count);
	for (size_t i = 0; i < set->count; i++) {
		struct catalog_delisting delisting = catalog_delisting_at(set, i);

		tools_terminal_print(terminal, "  ");
		print_target(terminal, name_of(charter, delisting.member), delisting.id,
			     delisting.reason);
		tools_terminal_print(terminal, ", amendment %" PRIu64 "\n", delisting.amendment);
	}
	for (size_t i = 0; i < count; i++)
		tools_terminal_print(
			terminal, "Change %zu of amendment %" PRIu64 " has no effect: %s\n",
			ignored[i].position + 1, ignored[i].amendment, ignored[i].cause);
}

/* Append a map to a list.  If that fails, the list is freed and becomes NULL. */
static void append(struct catalog_value **list, struct catalog_value *map)
{
	if (catalog_map_append(&map, *list) != 0) {
		catalog_value_free(*list);
		*list = NULL;
	}
}

void tools_charter_display_fields(struct catalog_value **fields,
				  const struct catalog_charter *charter)
{
	const struct catalog_delisting_set *set = catalog_charter_delistings(charter);
	size_t count;
	const struct catalog_charter_ignored *ignored = catalog_charter_ignored(charter, &count);
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; list != NULL && i < set->count; i++) {
		struct catalog_delisting delisting = catalog_delisting_at(set, i);
		struct catalog_value *one = catalog_map_new();

		catalog_map_text(&one, "member", name_of(charter, delisting.member));
		catalog_map_text(&one, "id", delisting.id[0] != '\0' ? delisting.id : NULL);
		catalog_map_text(&one, "reason", delisting.reason);
		catalog_map_count(&one, "amendment", delisting.amendment);
		append(&list, one);
	}
	catalog_map_value(fields, "delistings", list);
	list = catalog_value_new_list();
	for (size_t i = 0; list != NULL && i < count; i++) {
		struct catalog_value *one = catalog_map_new();

		catalog_map_count(&one, "amendment", ignored[i].amendment);
		catalog_map_count(&one, "change", ignored[i].position + 1);
		catalog_map_text(&one, "cause", ignored[i].cause);
		append(&list, one);
	}
	catalog_map_value(fields, "ignored", list);
}
