#include "node/answer/powers.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/hiding/rule.h"
#include "node/answer/answer.h"
#include "node/answer/hide.h"
#include "node/answer/hosting.h"
#include "node/hosting/list.h"
#include "node/officer/roster.h"

/* A rule with this note, followed by a name, belongs to that officer.  An operator who repeats the
 * rule replaces its note, and so takes it over. */
#define NOTE NODE_HIDE_OFFICER_NOTE

struct hiding {
	struct catalog_hidden cover;
	bool is_hidden, has_rule, is_own;
};

/* These actions only authorise the editor, also if the member has left this host. */
static bool is_for_editor(const char *action)
{
	return strcmp(action, "cancel-successor") == 0 || strcmp(action, "reset") == 0 ||
	       strcmp(action, "account-change") == 0;
}

bool node_powers_has(const char *action)
{
	return strcmp(action, "successor") == 0 || is_for_editor(action) ||
	       strcmp(action, "hide") == 0 || strcmp(action, "unhide") == 0;
}

bool node_powers_has_officers(struct catalog_store *store, const struct catalog_charter *charter,
			      const char *member)
{
	struct catalog_value *request =
				     catalog_map_of("op", catalog_value_new_string("officer-list")),
			     *answer = NULL;
	bool has_any = node_officer_roster_answer(store, catalog_charter_federation(charter),
						  member, request, &answer, NULL) == 0 &&
		       catalog_value_count(catalog_value_get(answer, "officers")) > 0;

	catalog_value_free(request);
	catalog_value_free(answer);
	return has_any;
}

static int read_hiding(const struct node_control_options *options, const char *officer,
		       const char *target, struct hiding *ret_hiding, struct node_error *error)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	const char *slash = strchrnul(target, '/');
	const struct catalog_member *member;
	struct catalog_hiding_rule rule;
	struct catalog_txn *txn;
	int r;

	*ret_hiding = (struct hiding){0};
	snprintf(name, sizeof name, "%.*s", (int)(slash - target), target);
	member = catalog_charter_member_named(options->charter, name);
	if (member == NULL || *slash == '\0' || catalog_id_check(slash + 1) != 0)
		return node_error_refuse(error, "invalid-change", "expected MEMBER/ID");
	r = node_answer_begin(options, &txn, "officer-hiding", error);
	if (r != 0)
		return r;
	r = catalog_hiding_rule_get(txn, name, slash + 1, &rule);
	ret_hiding->has_rule = r == 0;
	ret_hiding->is_own = r == 0 && strncmp(rule.note, NOTE, strlen(NOTE)) == 0 &&
			     strcasecmp(rule.note + strlen(NOTE), officer) == 0;
	if (r == 0 || r == -ENOENT)
		r = catalog_hidden_check(txn, member->index, slash + 1, &ret_hiding->cover);
	catalog_store_end(txn);
	ret_hiding->is_hidden = r == CATALOG_HIDDEN_ERROR;
	return r == 0 || ret_hiding->is_hidden ? 0 : node_answer_failed(error, r, "officer-hiding");
}

int node_powers_hiding(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct catalog_value *answer;
	struct hiding hiding;
	int r = read_hiding(options, catalog_value_get_text(request, "officer"),
			    catalog_value_get_text(request, "subject"), &hiding, ret_error);

	if (r != 0)
		return r;
	answer = catalog_map_new();
	catalog_map_bool(&answer, "hidden", hiding.is_hidden);
	catalog_map_bool(&answer, "delisted", hiding.is_hidden && hiding.cover.is_delisted);
	catalog_map_bool(&answer, "own", hiding.is_own);
	catalog_map_text(&answer, "reason",
			 hiding.is_hidden ? catalog_hidden_reason_name(hiding.cover.reason) : NULL);
	return catalog_map_close(&answer, ret_answer);
}

static int change_hiding(const struct node_control_options *options, const char *officer,
			 const char *subject, bool hides, struct catalog_value **ret_answer,
			 struct node_error *error)
{
	size_t reason_len = hides ? strcspn(subject, " ") : 0;
	const char *target = subject + reason_len + (hides && subject[reason_len] != '\0');
	char note[CATALOG_HIDING_NOTE_BYTES_MAX + 1];
	struct catalog_value *inner;
	struct hiding hiding;
	int r = read_hiding(options, officer, target, &hiding, error);

	if (r != 0)
		return r;
	if (hides && hiding.has_rule)
		return node_error_refuse(error, "already-hidden", "%s has a rule", target);
	if (!hides && !hiding.is_own)
		return node_error_refuse(error, "not-own-rule", "%s did not hide %s", officer,
					 target);
	snprintf(note, sizeof note, NOTE "%s", officer);
	inner = catalog_map_new();
	catalog_map_texts(&inner, "targets", target, 0, 1);
	catalog_map_text_n(&inner, "reason", subject, reason_len);
	catalog_map_text(&inner, "note", note);
	r = inner == NULL
		    ? node_error_set(error, -ENOMEM, "out of memory")
		    : (hides ? node_hide_add : node_hide_remove)(options, inner, ret_answer, error);
	catalog_value_free(inner);
	return r;
}

static int check_successor(const struct node_control_options *options, const char *subject,
			   struct catalog_value **ret_answer, struct node_error *error)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	const struct catalog_member *member;
	struct catalog_value *answer;
	struct node_hosting_row row;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "officer-act", error);

	if (r != 0)
		return r;
	snprintf(name, sizeof name, "%.*s", (int)strcspn(subject, " "), subject);
	answer = catalog_map_of("member", catalog_value_new_string(name));
	member = catalog_charter_member_named(options->charter, name);
	r = member != NULL && member->standing != CATALOG_STANDING_EXPELLED
		    ? node_hosting_list_get(txn, name, &row)
		    : -ENOENT;
	if (r == 0)
		node_hosting_add_move(options, txn, &row, &answer);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_value_get(answer, "moved_to") == NULL
			    ? catalog_map_close(&answer, ret_answer)
			    : -ENOENT;
	catalog_value_free(answer);
	if (r == -ENOENT)
		return node_error_refuse(error, "not-hosted", "%s is not a member hosted here",
					 name);
	return r == 0 ? 0 : node_answer_failed(error, r, "officer-act");
}

int node_powers_act(const struct node_control_options *options, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *action = catalog_value_get_text(request, "action"),
		   *subject = catalog_value_get_text(request, "subject");

	if (strcmp(action, "successor") == 0)
		return check_successor(options, subject, ret_answer, ret_error);
	if (is_for_editor(action)) {
		struct catalog_value *answer = catalog_map_new();

		return catalog_map_close(&answer, ret_answer);
	}
	return change_hiding(options, catalog_value_get_text(request, "officer"), subject,
			     strcmp(action, "hide") == 0, ret_answer, ret_error);
}
