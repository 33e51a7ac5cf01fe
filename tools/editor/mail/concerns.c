#include "tools/editor/mail/concerns.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/branding/branding.h"
#include "node/http/page/amendment.h"
#include "node/motion/description.h"
#include "tools/command/call.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"

#define STATE_FILE      "mailed-concerns" /* the hashes of open motions and recent amendments */
#define STATE_BYTES_MAX ((size_t)1024 * 1024)
#define AMENDMENTS_MAX  1000
#define ITEMS_MAX       20
#define RECENT_S        ((int64_t)45 * 24 * 3600)

static bool is_in(const struct catalog_value *motion, const char *state)
{
	return strcmp(catalog_value_get_text(motion, "state"), state) == 0 &&
	       !catalog_value_get_bool(motion, "invalid");
}

/* Without "earlier", an adopted motion can be listed as overtaken once it has expired. */
static bool has_failed(const struct catalog_value *motion, bool is_recent)
{
	char since[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(time(NULL) - (is_in(motion, "expired") ? RECENT_S : 0), since);
	return (is_in(motion, "expired") || is_in(motion, "overtaken")) &&
	       (!is_recent || strcmp(catalog_value_get_text(motion, "expires"), since) >= 0);
}

/* Add an amendment's changes to fields, which is taken.  The caller owns the result. */
static struct catalog_value *describe(struct catalog_value *fields,
				      const struct catalog_charter *charter, uint64_t number,
				      int64_t since_s)
{
	struct catalog_amendment amendment;

	if (catalog_amendment_decode(catalog_charter_amendment(charter, number), &amendment) != 0 ||
	    amendment.time_s < since_s ||
	    node_description_add(&fields, NULL, charter, &amendment, SIZE_MAX) != 0)
		catalog_map_drop(&fields);
	else
		catalog_map_time(&fields, "time", amendment.time_s);
	catalog_map_text(&fields, "state", "adopted");
	return fields;
}

/* Add a motion if it affects the member. */
static void add_item(struct editor_request *request, struct node_view *list,
		     const struct catalog_value *motion)
{
	const struct catalog_value *changes = catalog_value_get(motion, "changes");
	struct node_view *view = NULL;

	for (size_t i = 0; view == NULL && i < catalog_value_count(changes); i++)
		if (strcmp(node_description_subject(catalog_value_at(changes, i, NULL)),
			   request->member) == 0)
			view = node_view_map(list, NULL);
	if (view == NULL)
		return;
	node_view_copy(view, motion, "state title cancelled");
	node_view_time(view, "time", NODE_VIEW_DATE, catalog_value_get_text(motion, "time"));
	node_view_time(view, "expires", NODE_VIEW_MOMENT,
		       catalog_value_get_text(motion, "expires"));
	node_amendment_add_about(&request->page, view, motion, NODE_AMENDMENT_FULL,
				 request->member);
}

/* Without a published contact, the node's own seat has the operator's address. */
static void add_contact(const struct editor *host, const char *own, struct node_view *view,
			const struct catalog_value *seat)
{
	const char *contact = catalog_value_get_text(seat, "contact");

	if (contact[0] == '\0' && host->branding != NULL &&
	    strcmp(catalog_value_get_text(seat, "name"), own) == 0)
		contact = host->branding->contact;
	node_view_copy(view, seat, "title");
	node_view_text(view, "contact", contact);
}

int editor_concerns_add(struct editor_request *request, bool is_recent)
{
	struct catalog_value *message = tools_call_request("council"), *council = NULL;
	struct node_view *list = node_view_list(request->view, "concerns");
	struct node_view *contacts = node_view_list(request->view, "contacts");
	const struct catalog_value *motions, *seats;
	char own[EDITOR_MEMBER_BYTES] = "";
	int r;

	catalog_map_bool(&message, "earlier", !is_recent);
	r = list != NULL ? editor_request_ask(request, message, &council) : -ENOMEM;
	motions = catalog_value_get(council, "motions");
	seats = catalog_value_get(council, "seats");
	for (size_t i = 0; i < catalog_value_count(motions); i++)
		if (is_in(catalog_value_at(motions, i, NULL), "open"))
			add_item(request, list, catalog_value_at(motions, i, NULL));
	for (uint64_t n = catalog_charter_number(request->charter);
	     r == 0 && n > 0 && list->number < ITEMS_MAX; n--) {
		const struct catalog_value *origin = NULL;
		struct catalog_value *item;

		for (size_t i = 0; i < catalog_value_count(motions); i++)
			if (is_in(catalog_value_at(motions, i, NULL), "adopted") &&
			    catalog_value_get_count(catalog_value_at(motions, i, NULL), "number") ==
				    n)
				origin = catalog_value_at(motions, i, NULL);
		item = describe(origin != NULL ? catalog_value_clone(origin) : catalog_map_new(),
				request->charter, n, is_recent ? time(NULL) - RECENT_S : INT64_MIN);
		add_item(request, list, item);
		catalog_value_free(item);
	}
	for (size_t i = 0; i < catalog_value_count(motions); i++)
		if (has_failed(catalog_value_at(motions, i, NULL), is_recent))
			add_item(request, list, catalog_value_at(motions, i, NULL));
	if (r == 0 && !is_recent)
		(void)editor_member(request->editor->host, own, NULL); /* or it stays empty */
	for (size_t i = 0; i < catalog_value_count(seats); i++)
		add_contact(request->editor->host, own, node_view_map(contacts, NULL),
			    catalog_value_at(seats, i, NULL));
	catalog_value_free(council);
	return r;
}

void editor_concerns_record(const struct editor *host, const struct catalog_value *message)
{
	char name[CATALOG_HASH_HEX_BYTES + EDITOR_MEMBER_BYTES];
	int fd;

	if (strcmp(catalog_value_get_text(message, "kind"), "concerned") != 0)
		return;
	snprintf(name, sizeof name, "%s-%s", catalog_value_get_text(message, "motion_id"),
		 catalog_value_get_text(message, "named"));
	fd = editor_directory_open(host->dir, EDITOR_CONCERNS_INFORMED_DIR, true);
	if (fd < 0)
		return;
	if (strchr(name, '/') == NULL && faccessat(fd, name, F_OK, 0) != 0) /* the log has it too */
		(void)editor_directory_replace(fd, name,
					       (struct catalog_span){(const uint8_t *)"", 0});
	close(fd);
}

void editor_concerns_add_informed(const struct editor *host, struct node_view *view,
				  const struct catalog_value *motion)
{
	const struct catalog_value *changes = catalog_value_get(motion, "changes");
	struct catalog_value *seen = catalog_map_new();
	int64_t count = 0, total = 0, last_s = 0;

	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const char *name = node_description_subject(catalog_value_at(changes, i, NULL));
		char path[2 * NODE_DATADIR_PATH_BYTES];
		struct stat file;

		if (name[0] == '\0' || catalog_value_get(seen, name) != NULL)
			continue;
		catalog_map_named(&seen, name, catalog_value_new_null());
		snprintf(path, sizeof path, "%s/" EDITOR_CONCERNS_INFORMED_DIR "/%s-%s", host->dir,
			 catalog_value_get_text(motion, "id"), name);
		total++;
		if (stat(path, &file) == 0) {
			count++;
			last_s = MAX(last_s, file.st_mtime);
		}
	}
	catalog_value_free(seen);
	if (count == 0 && (total == 0 || !is_in(motion, "open"))) /* an old record may be pruned */
		return;
	view = node_view_map(view, "informed");
	node_view_number(view, "count", count);
	node_view_number(view, "total", total > 1 ? total : 0);
	editor_response_add_time(view, "date", NODE_VIEW_DATE, last_s);
}

struct pass {
	struct editor *host;
	struct editor_tenants *tenants;
	char own[EDITOR_MEMBER_BYTES];
	struct catalog_buffer old, now;
	int error;
};

/* Returns whether the last pass recorded this id. */
static bool record(struct pass *pass, const char *kind, const char *id, bool is_kept)
{
	size_t start = pass->now.len;
	bool is_old;

	if (pass->error == 0)
		pass->error = catalog_buffer_print(&pass->now, "%s %s\n", kind, id);
	is_old = pass->error == 0 && pass->old.len > 0 &&
		 memmem(pass->old.bytes, pass->old.len, pass->now.bytes + start,
			pass->now.len - start) != NULL;
	pass->now.len = is_kept ? pass->now.len : start;
	return is_old;
}

/* Send one message for each member of this node that a motion affects. */
static void report(const struct pass *pass, const char *kind, const struct catalog_value *motion)
{
	const struct catalog_value *changes = catalog_value_get(motion, "changes");
	struct catalog_value *told = catalog_map_new();

	for (size_t i = 0; pass->error == 0 && i < catalog_value_count(changes); i++) {
		const char *name = node_description_subject(catalog_value_at(changes, i, NULL));
		struct editor *editor = pass->host;

		if (editor_settings_is_member(name) && catalog_value_get(told, name) == NULL &&
		    (strcmp(name, pass->own) == 0 ||
		     editor_tenants_find(pass->tenants, name, &editor) == 0))
			editor_notify_concerned(editor, kind, motion, name);
		catalog_map_named(&told, name, catalog_value_new_null());
	}
	catalog_value_free(told);
}

static void check_motion(struct pass *pass, const struct catalog_value *motion)
{
	const char *id = catalog_value_get_text(motion, "id");
	bool is_open = is_in(motion, "open");
	struct catalog_value *request, *answer;

	if (record(pass, "open", id, is_open) ? !has_failed(motion, false) : !is_open)
		return;
	request = tools_call_request("council");
	catalog_map_text(&request, "id", id);
	answer = editor_notify_ask(pass->host, request);
	report(pass, is_open ? "concerned" : "not_adopted",
	       catalog_value_first(catalog_value_get(answer, "motions")));
	catalog_value_free(answer);
}

/* Decisions come from the charter, because some have no motion.  The first pass reports none. */
static void check_amendments(struct pass *pass, const struct catalog_charter *charter)
{
	uint64_t newest = catalog_charter_number(charter);
	char id[CATALOG_HASH_HEX_BYTES];

	for (uint64_t n = newest > AMENDMENTS_MAX ? newest - AMENDMENTS_MAX : 0; n <= newest; n++) {
		struct catalog_value *item = NULL;

		catalog_hash_to_hex(catalog_charter_hash(charter, n), id);
		if (!record(pass, "adopted", id, true) && pass->old.len > 0)
			item = describe(catalog_map_new(), charter, n, INT64_MIN);
		report(pass, "adopted", item);
		catalog_value_free(item);
	}
}

void editor_concerns_notify(struct editor *host, struct editor_tenants *tenants)
{
	struct catalog_value *request = tools_call_request("council"), *answer;
	struct editor_charter *charter = editor_take_charter(host);
	struct pass pass = {.host = host, .tenants = tenants};
	int fd = editor_directory_open(host->dir, NULL, false);
	const struct catalog_value *motions;

	catalog_map_bool(&request, "brief", true);
	answer = editor_notify_ask(host, request);
	motions = catalog_value_get(answer, "motions");
	if (fd >= 0 && motions != NULL && editor_member(host, pass.own, NULL) == 0) {
		(void)editor_directory_read(fd, STATE_FILE, STATE_BYTES_MAX,
					    &pass.old); /* or none */
		for (size_t i = 0; i < catalog_value_count(motions); i++)
			check_motion(&pass, catalog_value_at(motions, i, NULL));
		check_amendments(&pass, charter->charter);
		/* If the file cannot be written, the mail is repeated. */
		if (pass.error == 0 && (pass.now.len != pass.old.len ||
					memcmp(pass.now.bytes, pass.old.bytes, pass.now.len) != 0))
			(void)editor_directory_replace(fd, STATE_FILE,
						       catalog_buffer_span(&pass.now));
	}
	editor_return_charter(host, charter);
	catalog_value_free(answer);
	catalog_buffer_close(&pass.old);
	catalog_buffer_close(&pass.now);
	if (fd >= 0)
		close(fd);
}
