#include "tools/editor/inbox/record.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define TIME_MAX_S ((int64_t)1 << 37) /* its year has four digits */

static const char *const kinds[] = {"access", "problem", "application", "complaint"};
static const char *const states[] = {"new",     "asked",  "answered", "granted",
				     "refused", "closed", "ended"};

const char *editor_inbox_kind_name(enum editor_inbox_kind kind)
{
	return kinds[kind];
}

const char *editor_inbox_state_name(enum editor_inbox_state state)
{
	return states[state];
}

const char *editor_inbox_hook_state_name(enum editor_inbox_state state)
{
	return states[state == EDITOR_INBOX_ENDED ? EDITOR_INBOX_REFUSED : state];
}

const char *editor_inbox_staff_title(const struct editor_inbox_request *request)
{
	return request->own_title[0] != '\0' ? request->own_title : request->title;
}

bool editor_inbox_is_report(enum editor_inbox_kind kind)
{
	return kind == EDITOR_INBOX_PROBLEM || kind == EDITOR_INBOX_COMPLAINT;
}

const char *editor_inbox_split_target(const char *target,
				      char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	size_t len = strcspn(target, "/");

	snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%.*s", (int)len, target);
	return target[len] == '/' && len <= CATALOG_MEMBER_NAME_BYTES_MAX ? target + len + 1 : "";
}

void editor_inbox_close(struct editor_inbox_request *request)
{
	catalog_value_free(request->record);
	*request = (struct editor_inbox_request){0};
}

const char *editor_inbox_record_hash(const struct editor_inbox_request *request)
{
	return catalog_value_get_text(request->record, "hash");
}

static struct catalog_value *write_message(const struct editor_inbox_message *message)
{
	struct catalog_value *map = catalog_map_new();

	catalog_map_text(&map, "state", states[message->state]);
	catalog_map_count(&map, "time", (uint64_t)message->time_s);
	catalog_map_optional(&map, "user", message->user);
	catalog_map_optional(&map, "text", message->text);
	return map;
}

static void write_application(struct catalog_value **map,
			      const struct editor_inbox_application *application)
{
	catalog_map_optional(map, "other_title", application->other_title);
	catalog_map_optional(map, "sector", application->sector);
	catalog_map_bool(map, "needs_host", application->needs_host);
	catalog_map_optional(map, "short_name", application->short_name);
	catalog_map_optional(map, "join", application->join);
	catalog_map_optional(map, "hosted", application->hosted);
	catalog_map_optional(map, "confirmed_key", application->confirmed_key);
	catalog_map_optional(map, "confirmed_by", application->confirmed_by);
	catalog_map_count(map, "confirmed", (uint64_t)application->confirmed_s);
	catalog_map_bool(map, "notified", application->is_notified);
}

int editor_inbox_record_write(const struct editor_inbox_request *request, const char *hash,
			      struct catalog_buffer *ret_text)
{
	struct catalog_value *map = catalog_map_new(), *messages = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < request->message_count; i++)
		catalog_map_push(&r, messages, write_message(&request->messages[i]));
	catalog_map_text(&map, "hash", hash);
	catalog_map_text(&map, "kind", kinds[request->kind]);
	catalog_map_count(&map, "created", (uint64_t)request->created_s);
	catalog_map_optional(&map, "listing", request->listing);
	catalog_map_optional(&map, "title", request->title);
	catalog_map_optional(&map, "translation", request->translation);
	catalog_map_optional(&map, "own_title", request->own_title);
	catalog_map_bool(&map, "erased", request->is_erased);
	catalog_map_optional(&map, "language", request->language);
	catalog_map_optional(&map, "name", request->name);
	catalog_map_optional(&map, "email", request->email);
	catalog_map_optional(&map, "purpose", request->purpose);
	catalog_map_optional(&map, "institution", request->institution);
	catalog_map_optional(&map, "country", request->country);
	catalog_map_optional(&map, "period", request->period);
	catalog_map_optional(&map, "links", request->links);
	catalog_map_optional(&map, "code", request->code);
	catalog_map_bool(&map, "email_confirmed", request->is_confirmed);
	if (request->cleaned_entry > 0) {
		catalog_map_count(&map, "cleaned_entry", (uint64_t)request->cleaned_entry);
		catalog_map_count(&map, "cleaned", (uint64_t)request->cleaned_s);
	}
	if (request->stored_us > 0)
		catalog_map_count(&map, "stored_us", (uint64_t)request->stored_us);
	if (request->notice > 0)
		catalog_map_count(&map, "notice", request->notice);
	if (request->kind == EDITOR_INBOX_ACCESS) {
		catalog_map_count(&map, "entry", request->terms.entry);
		catalog_map_optional(&map, "terms", request->terms.digest);
		catalog_map_optional(&map, "terms_copy", request->terms.copy);
		catalog_map_optional(&map, "category", request->terms.category);
		catalog_map_optional(&map, "country_code", request->terms.country);
		catalog_map_count(&map, "broken", request->terms.broken);
	}
	if (request->kind == EDITOR_INBOX_APPLICATION)
		write_application(&map, &request->application);
	catalog_map_value(&map, "messages", messages);
	if (r == 0)
		r = map != NULL ? catalog_json_write(map, CATALOG_JSON_INDENTED, ret_text)
				: -ENOMEM;
	catalog_value_free(map);
	return r == 0 ? catalog_buffer_append(ret_text, "\n", 1) : r;
}

/* The position of name; count if it is unknown. */
static size_t find_name(const char *const *names, size_t count, const char *name)
{
	size_t i = 0;

	while (i < count && strcmp(names[i], name) != 0)
		i++;
	return i;
}

static bool read_time(const struct catalog_value *map, const char *key, int64_t *ret_time_s)
{
	*ret_time_s = catalog_value_get_int(map, key, -1);
	return *ret_time_s >= 0 && *ret_time_s <= TIME_MAX_S;
}

static bool read_message(const struct catalog_value *map, struct editor_inbox_request *request)
{
	struct editor_inbox_message *message = &request->messages[request->message_count++];
	size_t state = find_name(states, COUNT(states), catalog_value_get_text(map, "state"));

	if (state == COUNT(states) || !read_time(map, "time", &message->time_s))
		return false;
	if (state == EDITOR_INBOX_REFUSED && editor_inbox_grant(request) != NULL)
		state = EDITOR_INBOX_ENDED; /* as releases up to 0.10.0 stored it */
	request->state = message->state = (enum editor_inbox_state)state;
	request->changed_s = message->time_s;
	message->user = catalog_value_get_text(map, "user");
	message->text = catalog_value_get_text(map, "text");
	return true;
}

static void read_application(const struct catalog_value *map,
			     struct editor_inbox_application *application)
{
	application->other_title = catalog_value_get_text(map, "other_title");
	application->sector = catalog_value_get_text(map, "sector");
	application->needs_host = catalog_value_get_bool(map, "needs_host");
	application->short_name = catalog_value_get_text(map, "short_name");
	application->join = catalog_value_get_text(map, "join");
	application->hosted = catalog_value_get_text(map, "hosted");
	application->confirmed_key = catalog_value_get_text(map, "confirmed_key");
	application->confirmed_by = catalog_value_get_text(map, "confirmed_by");
	application->is_notified = catalog_value_get_bool(map, "notified");
	if (!read_time(map, "confirmed", &application->confirmed_s))
		application->confirmed_s = 0;
}

/* The requester has agreed only to the notice in the form.  Ending access twice extends nothing,
 * and a clock that went back shortens nothing. */
static int64_t find_expiry(const struct editor_inbox_request *request)
{
	int64_t start_s = request->created_s;
	bool has_access = false;

	for (size_t i = 0;
	     request->notice >= EDITOR_INBOX_NOTICE_GRANT && i < request->message_count; i++) {
		const struct editor_inbox_message *message = &request->messages[i];

		if (message->state != EDITOR_INBOX_GRANTED &&
		    (message->state != EDITOR_INBOX_ENDED || !has_access))
			continue;
		has_access = message->state == EDITOR_INBOX_GRANTED;
		if (message->time_s > start_s)
			start_s = message->time_s;
	}
	return has_access ? INT64_MAX : start_s + EDITOR_INBOX_AGE_S;
}

static bool read_request(const struct catalog_value *map, struct editor_inbox_request *request)
{
	const struct catalog_value *messages = catalog_value_get(map, "messages");
	size_t kind = find_name(kinds, COUNT(kinds), catalog_value_get_text(map, "kind"));
	const char *hash = editor_inbox_record_hash(request);

	if (kind == COUNT(kinds) || strlen(hash) != CATALOG_HASH_HEX_BYTES - 1 ||
	    !read_time(map, "created", &request->created_s) ||
	    catalog_value_count(messages) > EDITOR_INBOX_MESSAGES_MAX)
		return false;
	memcpy(request->id, hash, sizeof request->id - 1);
	request->kind = (enum editor_inbox_kind)kind;
	request->changed_s = request->created_s;
	request->listing = catalog_value_get_text(map, "listing");
	request->title = catalog_value_get_text(map, "title");
	request->translation = catalog_value_get_text(map, "translation");
	request->own_title = catalog_value_get_text(map, "own_title");
	request->is_erased = catalog_value_get_bool(map, "erased");
	request->cleaned_entry = catalog_value_get_int(map, "cleaned_entry", 0);
	request->cleaned_s = catalog_value_get_int(map, "cleaned", 0);
	request->language = catalog_value_get_text(map, "language");
	request->name = catalog_value_get_text(map, "name");
	request->email = catalog_value_get_text(map, "email");
	request->purpose = catalog_value_get_text(map, "purpose");
	request->institution = catalog_value_get_text(map, "institution");
	request->country = catalog_value_get_text(map, "country");
	request->period = catalog_value_get_text(map, "period");
	request->links = catalog_value_get_text(map, "links");
	request->code = catalog_value_get_text(map, "code");
	request->is_confirmed = catalog_value_get_bool(map, "email_confirmed");
	request->notice = (unsigned)catalog_value_get_count(map, "notice");
	request->terms = (struct editor_inbox_terms){
		.entry = catalog_value_get_count(map, "entry"),
		.digest = catalog_value_get_text(map, "terms"),
		.copy = catalog_value_get_text(map, "terms_copy"),
		.category = catalog_value_get_text(map, "category"),
		.country = catalog_value_get_text(map, "country_code"),
		.broken = (unsigned)catalog_value_get_count(map, "broken")};
	read_application(map, &request->application);
	for (size_t i = 0; i < catalog_value_count(messages); i++)
		if (!read_message(catalog_value_at(messages, i, NULL), request))
			return false;
	request->stored_us =
		catalog_value_get_int(map, "stored_us", request->changed_s * 1'000'000);
	request->expires_s = find_expiry(request);
	return true;
}

int editor_inbox_record_read(struct catalog_span text, struct editor_inbox_request *ret_request)
{
	int r;

	*ret_request = (struct editor_inbox_request){0};
	r = catalog_json_read(text, &ret_request->record, NULL);
	if (r == -E2BIG || (r == 0 && !read_request(ret_request->record, ret_request)))
		r = -EBADMSG;
	if (r != 0)
		editor_inbox_close(ret_request);
	return r;
}
