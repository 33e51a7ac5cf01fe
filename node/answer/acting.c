#include "node/answer/acting.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/answer.h"
#include "node/answer/custody.h"
#include "node/answer/hosting.h"
#include "node/answer/requests.h"
#include "node/hosting/list.h"

int node_acting_begin(struct node_acting *acting, const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	const char *name = catalog_value_get_text(request, "member");
	struct node_hosting_row row;
	struct catalog_value *fields = NULL, *custody = NULL;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, "act-as", ret_error);

	if (r != 0)
		return r;
	r = node_hosting_list_get(txn, name, &row);
	if (r == 0 && (r = node_custody_describe(options, txn, name, &custody)) == 0) {
		fields = catalog_map_of("custody", catalog_value_take(custody, name));
		catalog_value_free(custody);
		node_hosting_add_move(options, txn, &row, &fields);
	}
	catalog_store_end(txn);
	if (r == -ENOENT)
		return node_error_set(ret_error, -EPERM,
				      "this node does not host \"%s\"; see 'fedcat host'", name);
	if (r != 0)
		return node_answer_failed(ret_error, r, "act-as");
	acting->is_applicant = catalog_charter_member_named(options->charter, name) == NULL;
	catalog_map_text(&fields, "member", name);
	catalog_map_bool(&fields, "admitted", !acting->is_applicant);
	r = catalog_map_close(&fields, ret_answer);
	if (r != 0)
		return node_answer_failed(ret_error, r, "act-as");
	(void)snprintf(acting->member, sizeof acting->member, "%s", name); /* a listed name fits */
	acting->has_token =
		node_custody_is_token(options->custody, catalog_value_get_text(request, "token"));
	acting->applicant.index = NODE_ACTING_APPLICANT_LOG;
	memcpy(acting->applicant.name, acting->member, sizeof acting->member);
	return 0;
}

int node_acting_apply(const struct node_acting *acting, const struct catalog_value *request,
		      struct node_control_options *options, struct node_error *ret_error)
{
	const char *op = catalog_value_get_text(request, "op");
	unsigned allow = node_requests_find(request)->allow;
	bool prepares_draft = (allow & NODE_REQUESTS_APPLICANT) != 0 ||
			      ((allow & NODE_REQUESTS_APPLICANT_DRY) != 0 &&
			       catalog_value_get_bool(request, "dry"));

	if ((allow & NODE_REQUESTS_GUEST) != 0 ||
	    ((allow & NODE_REQUESTS_NAMED_GUEST) != 0 &&
	     strcmp(catalog_value_get_text(request, "member"), acting->member) == 0))
		return 0;
	if ((allow & (NODE_REQUESTS_TENANT | (acting->has_token ? NODE_REQUESTS_KEPT : 0))) == 0)
		return node_error_set(ret_error, -EPERM,
				      "this request \"%s\" is not allowed on a connection that "
				      "acts as the hosted member %s",
				      op, acting->member);
	if (acting->is_applicant && (allow & NODE_REQUESTS_APPLICANT_NOT_FOUND) != 0)
		return node_error_set(ret_error, -ENOENT, "%s has no listings yet", acting->member);
	if (acting->is_applicant)
		options->member = prepares_draft ? &acting->applicant : NULL;
	else
		options->member = catalog_charter_member_named(options->charter, acting->member);
	options->is_tenant = true;
	options->secret = NULL;
	options->seen = NULL;
	if ((allow & NODE_REQUESTS_WITH_DIR) == 0)
		options->dir = NULL;
	if (options->member == NULL)
		return node_error_set(
			ret_error, -ENOKEY,
			"%s is not a member yet; wait until the council has admitted it",
			acting->member);
	return 0;
}
