/* tools/editor/inbox/conversation.c - the rules of store.h for who may write which message. */
#include "tools/editor/inbox/store.h"

#include <errno.h>
#include <string.h>

static bool is_for_officers(const struct editor_inbox_request *request)
{
	return request->kind >= EDITOR_INBOX_APPLICATION;
}

const struct editor_inbox_message *editor_inbox_decision(const struct editor_inbox_request *request)
{
	for (size_t i = request->message_count; i > 0; i--) {
		if (request->messages[i - 1].state >= EDITOR_INBOX_GRANTED)
			return &request->messages[i - 1];
		if (is_for_officers(request))
			break;
	}
	return NULL;
}

const struct editor_inbox_message *editor_inbox_grant(const struct editor_inbox_request *request)
{
	for (size_t i = 0; i < request->message_count; i++)
		if (request->messages[i].state == EDITOR_INBOX_GRANTED)
			return &request->messages[i];
	return NULL;
}

bool editor_inbox_has_access(const struct editor_inbox_request *request)
{
	const struct editor_inbox_message *decision = editor_inbox_decision(request);

	return decision != NULL && decision->state == EDITOR_INBOX_GRANTED;
}

int64_t editor_inbox_deletion_s(const struct editor_inbox_request *request)
{
	return request->expires_s < INT64_MAX ? request->expires_s : 0;
}

bool editor_inbox_is_silent(const struct editor_inbox_message *message)
{
	return message->state == EDITOR_INBOX_ASKED && message->text[0] == '\0';
}

size_t editor_inbox_count_answers(const struct editor_inbox_request *request)
{
	size_t first = request->message_count;

	while (first > 0 && request->messages[first - 1].state == EDITOR_INBOX_ANSWERED)
		first--;
	return request->message_count - first;
}

/* An admission needs no reply. */
bool editor_inbox_is_unanswered(const struct editor_inbox_request *request)
{
	return !request->application.is_notified &&
	       editor_inbox_count_answers(request) == request->message_count;
}

/* The places that only decisions may take: one for the next and, if that could be a grant, one for
 * the end of access. */
static size_t count_reserved(const struct editor_inbox_request *request)
{
	return request->kind == EDITOR_INBOX_ACCESS && !editor_inbox_has_access(request) ? 2 : 1;
}

int editor_inbox_check_message(const struct editor_inbox_request *request,
			       enum editor_inbox_state state, const char *text)
{
	bool is_decided = !is_for_officers(request) && editor_inbox_decision(request) != NULL;
	bool is_owed = is_decided && request->state == EDITOR_INBOX_ANSWERED, fits = false;
	size_t needed = 1, reserved = count_reserved(request);

	/* Before a decision, a question needs room for its answer.  Afterwards, the requester's
	 * message needs room for a reply, or it would wait for ever. */
	switch (state) {
	case EDITOR_INBOX_NEW: break;
	case EDITOR_INBOX_ASKED:
		fits = text[0] != '\0' || is_owed;
		needed = reserved + (is_decided ? 1 : 2);
		break;
	case EDITOR_INBOX_ANSWERED:
		if (is_for_officers(request)
			    ? request->state != EDITOR_INBOX_ASKED
			    : editor_inbox_count_answers(request) >= EDITOR_INBOX_ANSWERS_MAX)
			return -EBUSY;
		fits = text[0] != '\0';
		needed = reserved + (is_decided ? 2 : 1);
		break;
	case EDITOR_INBOX_GRANTED:
		fits = request->kind == EDITOR_INBOX_ACCESS;
		needed = 2;
		break;
	case EDITOR_INBOX_REFUSED:
		fits = !editor_inbox_is_report(request->kind) &&
		       editor_inbox_grant(request) == NULL;
		break;
	case EDITOR_INBOX_ENDED: fits = editor_inbox_grant(request) != NULL; break;
	case EDITOR_INBOX_CLOSED: fits = editor_inbox_is_report(request->kind); break;
	}
	if (!fits)
		return -EINVAL;
	if (strlen(text) > EDITOR_INBOX_MESSAGE_MAX)
		return -E2BIG;
	return request->message_count + needed <= EDITOR_INBOX_MESSAGES_MAX ? 0 : -EMLINK;
}
