/* node/http/ckan/ckan.c - the table of CKAN actions and the response envelope. */
#include "node/http/ckan/ckan.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/stored.h"
#include "node/http/ckan/call.h"
#include "node/http/ckan/complete.h"
#include "node/http/ckan/order.h"
#include "node/http/ckan/parameter.h"
#include "node/http/ckan/roster.h"
#include "node/http/ckan/search.h"
#include "node/http/ckan/site.h"
#include "node/http/ckan/tag.h"

#define JSON_TYPE    "application/json;charset=utf-8"
#define SCRIPT_TYPE  "application/javascript;charset=utf-8"
#define CALLBACK_MAX 100

int node_ckan_new(struct catalog_store *store, const struct catalog_charter *charter,
		  struct node_ckan **ret_ckan)
{
	struct node_ckan *ckan = calloc(1, sizeof *ckan);
	struct catalog_amendment *founding = malloc(sizeof *founding);
	int r = ckan != NULL && founding != NULL ? 0 : -ENOMEM;

	if (r == 0) {
		ckan->store = store;
		ckan->charter = charter;
		ckan->count_ms = 5000; /* half of a request's CPU budget */
		if (catalog_amendment_decode(catalog_charter_amendment(charter, 0), founding) == 0)
			ckan->founded_s = founding->time_s;
		ckan->orders = calloc(1, sizeof *ckan->orders);
		r = ckan->orders != NULL ? -pthread_mutex_init(&ckan->orders->mutex, NULL)
					 : -ENOMEM;
	}
	if (r == 0) {
		ckan->rosters = calloc(1, sizeof *ckan->rosters);
		r = ckan->rosters != NULL ? -pthread_mutex_init(&ckan->rosters->mutex, NULL)
					  : -ENOMEM;
	}
	free(founding);
	if (r == 0)
		*ret_ckan = ckan;
	else
		node_ckan_free(ckan);
	return r;
}

void node_ckan_free(struct node_ckan *ckan)
{
	if (ckan == NULL)
		return;
	if (ckan->orders != NULL)
		(void)pthread_mutex_destroy(&ckan->orders->mutex); /* not locked */
	free(ckan->orders);
	if (ckan->rosters != NULL) {
		node_ckan_roster_forget(ckan);
		(void)pthread_mutex_destroy(&ckan->rosters->mutex); /* likewise */
	}
	free(ckan->rosters);
	free(ckan);
}

/* --- actions ------------------------------------------------------------------------------ */

static int answer_yes(struct node_ckan_call *ask)
{
	ask->result = catalog_value_new_bool(true);
	return ask->result != NULL ? 0 : -ENOMEM;
}

static int answer_no(struct node_ckan_call *ask)
{
	ask->result = catalog_value_new_bool(false);
	return ask->result != NULL ? 0 : -ENOMEM;
}

static int answer_zero(struct node_ckan_call *ask)
{
	ask->result = catalog_value_new_int(0);
	return ask->result != NULL ? 0 : -ENOMEM;
}

/* Return an empty list: this catalogue has no accounts, followers or activity streams. */
static int answer_nothing(struct node_ckan_call *ask)
{
	ask->result = catalog_value_new_list();
	return ask->result != NULL ? 0 : -ENOMEM;
}

static int answer_nobody(struct node_ckan_call *ask)
{
	return node_ckan_call_id(ask, "id") != NULL ? -ENOENT : -EINVAL;
}

static node_ckan_call_action answer_help;

#define LACKS(feature) "Provided for compatibility. This catalogue has no " feature "."

static const struct action {
	const char *name;
	node_ckan_call_action *answer;
	const char *help;
} actions[] = {
	{"package_search", node_ckan_search_packages,
	 "Search datasets. Parameters: q, fq, sort, rows, start."},
	{"package_show", node_ckan_search_show, "Return a dataset by id or name."},
	{"package_list", node_ckan_search_list, "List the names of all datasets."},
	{"current_package_list_with_resources", node_ckan_search_current,
	 "List datasets with their resources, most recently modified first."},
	{"package_autocomplete", node_ckan_complete_package,
	 "List datasets whose title or name contains a string."},
	{"organization_list", node_ckan_site_organizations, "List the members of the federation."},
	{"organization_show", node_ckan_site_organization, "Return a member by id or name."},
	{"organization_autocomplete", node_ckan_complete_organization,
	 "List members whose name contains a string."},
	{"group_autocomplete", node_ckan_complete_group,
	 "List themes whose name contains a string."},
	{"format_autocomplete", node_ckan_complete_format, "List formats that contain a string."},
	{"group_list", node_ckan_site_groups, "List the EU data themes."},
	{"group_show", node_ckan_site_group, "Return a theme by id or name."},
	{"group_package_show", node_ckan_search_group, "List the datasets of a theme."},
	{"tag_list", node_ckan_tag_list, "List all keywords."},
	{"tag_show", node_ckan_tag_show, "Return a keyword by id or name."},
	{"tag_search", node_ckan_tag_search, "List keywords that contain a string."},
	{"tag_autocomplete", node_ckan_tag_complete,
	 "List the names of keywords that contain a string."},
	{"resource_show", node_ckan_site_resource, "Return a resource by id."},
	{"resource_search", node_ckan_site_search_resources,
	 "Search resources, for example with query=format:csv."},
	{"license_list", node_ckan_site_licences, "List the known licences."},
	{"status_show", node_ckan_site_status, "Return information about this site."},
	{"site_read", answer_yes, "Return true if the site is readable."},
	{"help_show", answer_help, "Return the help text of an action."},
	{"user_list", answer_nothing, LACKS("user accounts")},
	{"user_show", answer_nobody, LACKS("user accounts")},
	{"user_autocomplete", answer_nothing, LACKS("user accounts")},
	{"member_list", answer_nothing, LACKS("user accounts")},
	{"package_collaborator_list", answer_nothing, LACKS("user accounts")},
	{"package_collaborator_list_for_user", answer_nothing, LACKS("user accounts")},
	{"member_roles_list", answer_nothing, LACKS("user accounts")},
	{"organization_list_for_user", answer_nothing, LACKS("user accounts")},
	{"group_list_authz", answer_nothing, LACKS("user accounts")},
	{"vocabulary_list", answer_nothing, LACKS("tag vocabularies")},
	{"vocabulary_show", answer_nobody, LACKS("tag vocabularies")},
	{"package_relationships_list", answer_nothing, LACKS("dataset relationships")},
	{"resource_view_list", answer_nothing, LACKS("resource views")},
	{"resource_view_show", answer_nobody, LACKS("resource views")},
	{"recently_changed_packages_activity_list", answer_nothing, LACKS("activity streams")},
	{"package_activity_list", answer_nothing, LACKS("activity streams")},
	{"organization_activity_list", answer_nothing, LACKS("activity streams")},
	{"group_activity_list", answer_nothing, LACKS("activity streams")},
	{"user_activity_list", answer_nothing, LACKS("activity streams")},
	{"dashboard_activity_list", answer_nothing, LACKS("activity streams")},
	{"dashboard_new_activities_count", answer_zero, LACKS("activity streams")},
	{"dataset_follower_count", answer_zero, LACKS("followers")},
	{"dataset_follower_list", answer_nothing, LACKS("followers")},
	{"organization_follower_count", answer_zero, LACKS("followers")},
	{"organization_follower_list", answer_nothing, LACKS("followers")},
	{"group_follower_count", answer_zero, LACKS("followers")},
	{"group_follower_list", answer_nothing, LACKS("followers")},
	{"user_follower_count", answer_zero, LACKS("followers")},
	{"user_follower_list", answer_nothing, LACKS("followers")},
	{"followee_count", answer_zero, LACKS("followers")},
	{"followee_list", answer_nothing, LACKS("followers")},
	{"user_followee_count", answer_zero, LACKS("followers")},
	{"user_followee_list", answer_nothing, LACKS("followers")},
	{"dataset_followee_count", answer_zero, LACKS("followers")},
	{"dataset_followee_list", answer_nothing, LACKS("followers")},
	{"group_followee_count", answer_zero, LACKS("followers")},
	{"group_followee_list", answer_nothing, LACKS("followers")},
	{"organization_followee_count", answer_zero, LACKS("followers")},
	{"organization_followee_list", answer_nothing, LACKS("followers")},
	{"am_following_dataset", answer_no, LACKS("followers")},
	{"am_following_group", answer_no, LACKS("followers")},
	{"am_following_user", answer_no, LACKS("followers")},
};

static const struct action *find_action(const char *name)
{
	for (size_t i = 0; i < sizeof actions / sizeof *actions; i++)
		if (strcmp(actions[i].name, name) == 0)
			return &actions[i];
	return NULL;
}

static int answer_help(struct node_ckan_call *ask)
{
	const char *name = node_ckan_call_text(ask, "name");
	const struct action *action = name != NULL ? find_action(name) : NULL;

	if (name == NULL)
		return node_ckan_call_refuse(ask, "name", "Missing value");
	if (action == NULL)
		return -ENOENT;
	ask->result = catalog_value_new_string(action->help);
	return ask->result != NULL ? 0 : -ENOMEM;
}

/* Whether the name is that of a CKAN write action. */
static bool is_writing(const char *name)
{
	static const char *const ends[] = {"_create", "_update", "_patch",   "_delete",
					   "_purge",  "_revise", "_reorder", "_invite"};
	size_t len = strlen(name);

	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
		size_t end = strlen(ends[i]);

		if (len > end && strcmp(name + len - end, ends[i]) == 0)
			return strncmp(name, "datastore_", 10) != 0;
	}
	return strncmp(name, "follow_", 7) == 0 || strncmp(name, "unfollow_", 9) == 0;
}

/* --- the envelope ------------------------------------------------------------------------- */

/* Return the name of the JSONP callback, or NULL. */
static const char *callback_of(const struct node_ckan_call *ask)
{
	const char *name = node_ckan_call_text(ask, "callback");
	size_t len = name != NULL ? strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
						 "abcdefghijklmnopqrstuvwxyz0123456789_.$")
				  : 0;

	return len > 0 && len <= CALLBACK_MAX && name[len] == '\0' && !ask->http->request->is_post
		       ? name
		       : NULL;
}

static int put_text(struct catalog_buffer *buffer, const char *text)
{
	struct catalog_value *value = catalog_value_new_string(text);
	int r = value == NULL ? -ENOMEM : catalog_json_write(value, CATALOG_JSON_COMPACT, buffer);

	catalog_value_free(value);
	return r;
}

/* Begin with {"help": ..., "success": ... */
static int begin(const struct node_ckan_call *ask, bool has_succeeded,
		 struct catalog_buffer *buffer)
{
	struct catalog_buffer help = {0};
	int r = catalog_buffer_print(&help, "%s/api/3/action/help_show?name=%s%c", ask->http->base,
				     ask->action, '\0');

	if (r == 0)
		r = catalog_buffer_print(buffer, "{\"help\":");
	if (r == 0)
		r = put_text(buffer, (const char *)help.bytes);
	if (r == 0)
		r = catalog_buffer_print(buffer, ",\"success\":%s,",
					 has_succeeded ? "true" : "false");
	catalog_buffer_close(&help);
	return r;
}

/* Write the envelope text before and after the result. */
static int frame(struct node_ckan_call *ask)
{
	const char *callback = callback_of(ask);
	int r = callback != NULL ? catalog_buffer_print(&ask->before, "%s(", callback) : 0;

	if (r == 0)
		r = begin(ask, true, &ask->before);
	if (r == 0)
		r = node_ckan_parameter_warn(ask, &ask->before);
	if (r == 0)
		r = catalog_buffer_print(&ask->before, "\"result\":");
	if (r == 0)
		r = catalog_buffer_print(&ask->after, callback != NULL ? "});\n" : "}\n");
	ask->reply->type = callback != NULL ? SCRIPT_TYPE : JSON_TYPE;
	return r;
}

static int send_result(struct node_ckan_call *ask)
{
	struct catalog_buffer *body = &ask->reply->body;
	int r = catalog_buffer_append(body, ask->before.bytes, ask->before.len);

	if (r == 0)
		r = catalog_json_write(ask->result, CATALOG_JSON_COMPACT, body);
	return r == 0 ? catalog_buffer_append(body, ask->after.bytes, ask->after.len) : r;
}

/* Map an action's error code to CKAN's status, error type and message. */
static void explain(struct node_ckan_call *ask, int r)
{
	static const struct {
		int code;
		unsigned status;
		const char *type, *message;
	} rows[] = {
		{-ENOENT, 404, "Not Found Error", "Not found"},
		{CATALOG_STORED_INVALID_ERROR, 404, "Not Found Error", NULL},
		{-EPERM, 403, "Authorization Error", "Access denied"},
		{CATALOG_HIDDEN_ERROR, 451, "Unavailable For Legal Reasons", NULL},
		{CATALOG_HOLE_ERROR, 409, "Unavailable", NULL},
		{-EAGAIN, 503, "Service Unavailable", NULL},
		{-EBUSY, 503, "Service Unavailable", NULL},
		{-ENOMEM, 503, "Service Unavailable", "out of memory; try again later"},
		{0, 500, "Internal Server Error", "Internal Server Error"},
	};
	size_t i = 0;

	if (ask->status != 0)
		return;
	while (rows[i].code != r && rows[i].code != 0)
		i++;
	ask->status = rows[i].status;
	ask->type = rows[i].type;
	if (rows[i].message != NULL)
		(void)node_error_set(&ask->error, r, "%s", rows[i].message);
}

/* {"__type": ..., "message": ...}, or {"__type": ..., KEY: [...]}. */
static int send_error(struct node_ckan_call *ask, int code)
{
	struct catalog_buffer *body = &ask->reply->body;
	bool has_key = ask->key[0] != '\0';
	int r;

	explain(ask, code);
	if (ask->error.text[0] == '\0')
		(void)node_error_set(&ask->error, code, "%s", ask->type);
	node_http_reply_close(ask->reply); /* also closes a failed stream */
	ask->reply->status = ask->status;
	ask->reply->type = JSON_TYPE;
	r = begin(ask, false, body);
	if (r == 0)
		r = catalog_buffer_print(body, "\"error\":{\"__type\":\"%s\",", ask->type);
	if (r == 0)
		r = put_text(body, has_key ? ask->key : "message");
	if (r == 0)
		r = catalog_buffer_print(body, has_key ? ":[" : ":");
	if (r == 0)
		r = put_text(body, ask->error.text);
	return r == 0 ? catalog_buffer_print(body, has_key ? "]}}\n" : "}}\n") : r;
}

/* Respond to a malformed request as CKAN does, with a bare JSON string. */
static int send_bad_request(struct node_http_reply *reply, const char *what, const char *more)
{
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text, "Bad request: %s%.200s%c", what, more, '\0');

	reply->status = 400;
	reply->type = JSON_TYPE;
	if (r == 0)
		r = put_text(&reply->body, (const char *)text.bytes);
	catalog_buffer_close(&text);
	return r;
}

int node_ckan_answer(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	const char *name = context->request->member;
	const struct action *action = find_action(name);
	struct node_ckan_call ask = {.http = context, .action = name, .reply = reply};
	int r;

	if (action == NULL && !is_writing(name))
		return send_bad_request(reply, "Action name not known: ", name);
	r = node_ckan_call_read(context->request, &ask.given, &ask.error);
	if (r == -EBADMSG)
		return send_bad_request(reply, "JSON Error: ", ask.error.text);
	if (r == 0)
		r = frame(&ask);
	if (r == 0)
		r = action != NULL ? action->answer(&ask) : -EPERM;
	if (r == 0 && ask.result != NULL)
		r = send_result(&ask);
	if (r != 0)
		r = send_error(&ask, r);
	catalog_value_free(ask.given);
	catalog_value_free(ask.result);
	catalog_buffer_close(&ask.before);
	catalog_buffer_close(&ask.after);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

int node_ckan_version(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	(void)context;
	reply->type = JSON_TYPE;
	return catalog_buffer_print(&reply->body, "{\"version\":3}\n") == 0
		       ? 0
		       : node_error_set(ret_error, -ENOMEM, "out of memory");
}

/* Return the result of status_show without the envelope. */
int node_ckan_status(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	struct node_ckan_call ask = {.http = context, .action = "status_show", .reply = reply};
	int r = node_ckan_site_status(&ask);

	if (r == 0)
		r = node_http_reply_json(reply, ask.result);
	reply->type = JSON_TYPE;
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
