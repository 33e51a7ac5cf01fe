#include "tests/test.h"

#include <errno.h>

#include "catalog/base/count.h"
#include "catalog/base/utf8.h"
#include "tests/scratch.h"
#include "tools/editor/inbox/record.h"
#include "tools/editor/inbox/text.h"

#define SEED 11u

static int set_up(void **state)
{
	static char dir[SCRATCH_BYTES];

	scratch_make(dir);
	*state = dir;
	return 0;
}

static int tear_down(void **state)
{
	char path[SCRATCH_BYTES + sizeof "/" EDITOR_INBOX_DIR];

	(void)snprintf(path, sizeof path, "%s/" EDITOR_INBOX_DIR, (char *)*state); /* it fits */
	scratch_remove(path);
	scratch_remove(*state);
	return 0;
}

static int append(const char *dir, const char *id, size_t revision, enum editor_inbox_state state,
		  const char *text)
{
	return editor_inbox_append(
		dir, id, revision,
		&(struct editor_inbox_message){.state = state, .user = "amina", .text = text},
		NULL);
}

/* The texts have the greatest length, and consist of characters that JSON escapes. */
static void a_conversation_can_always_be_decided(void **state)
{
	static char text[EDITOR_INBOX_TEXT_MAX + 2];
	const char *message = text + EDITOR_INBOX_TEXT_MAX + 1 - EDITOR_INBOX_MESSAGE_MAX;
	struct editor_inbox_request request, fields = {.purpose = text};
	size_t count = 0;

	memset(text, '"', sizeof text - 1);
	assert_int_equal(editor_inbox_create(*state, "token", &fields, &request), -E2BIG);
	fields.purpose++;
	assert_int_equal(editor_inbox_create(*state, "token", &fields, &request), 0);
	assert_int_equal(editor_inbox_create(*state, "token", &fields, NULL), -EEXIST);
	assert_int_equal(append(*state, request.id, 0, EDITOR_INBOX_ANSWERED, " "), -EINVAL);
	assert_int_equal(append(*state, request.id, 0, EDITOR_INBOX_CLOSED, "a"), -EINVAL);
	assert_int_equal(append(*state, request.id, 0, EDITOR_INBOX_ASKED, " \r\n"), -EINVAL);
	assert_int_equal(append(*state, request.id, 0, EDITOR_INBOX_ASKED, message - 1), -E2BIG);
	assert_int_equal(append(*state, request.id, 1, EDITOR_INBOX_ASKED, "a"), -ESTALE);
	assert_int_equal(append(*state, "../config", 0, EDITOR_INBOX_ASKED, "a"), -ENOENT);
	for (; append(*state, request.id, count, EDITOR_INBOX_ASKED, message) == 0; count += 2)
		assert_int_equal(
			append(*state, request.id, count + 1, EDITOR_INBOX_ANSWERED, message), 0);
	assert_int_equal(count, EDITOR_INBOX_MESSAGES_MAX - 2);
	assert_int_equal(append(*state, request.id, count++, EDITOR_INBOX_REFUSED, message), 0);
	assert_int_equal(append(*state, request.id, count++, EDITOR_INBOX_GRANTED, message), 0);
	assert_int_equal(append(*state, request.id, count, EDITOR_INBOX_REFUSED, ""), -EMLINK);

	assert_int_equal(editor_inbox_expire(*state, request.expires_s - 1, NULL), 0);
	editor_inbox_close(&request);
	assert_int_equal(editor_inbox_find(*state, "token", &request), 0);
	assert_int_equal(request.state, EDITOR_INBOX_GRANTED);
	assert_int_equal(editor_inbox_expire(*state, request.expires_s, NULL), 0);
	assert_int_equal(editor_inbox_remove(*state, request.id), -ENOENT);
	editor_inbox_close(&request);
}

/* No message changes a decision, leaves a request waiting for ever, or takes the last place. */
static void any_conversation_keeps_its_decision(void **state)
{
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 300; round++) {
		struct editor_inbox_request request = {.kind = EDITOR_INBOX_ACCESS};
		const struct editor_inbox_message *decision = NULL;

		for (int step = 0; step < 60; step++) {
			int choice = rand_r(&seed) % 20;
			enum editor_inbox_state next = choice == 0  ? EDITOR_INBOX_GRANTED
						       : choice < 7 ? EDITOR_INBOX_ASKED
								    : EDITOR_INBOX_ANSWERED;

			if (editor_inbox_check_message(&request, next, "a") != 0)
				continue;
			if (choice == 0)
				decision = &request.messages[request.message_count];
			request.state = request.messages[request.message_count++].state = next;
			assert_ptr_equal(editor_inbox_decision(&request), decision);
			assert_true(choice == 0 ||
				    request.message_count < EDITOR_INBOX_MESSAGES_MAX);
			assert_in_range(editor_inbox_count_answers(&request), 0, 3);
			assert_int_equal(
				editor_inbox_check_message(&request, EDITOR_INBOX_ASKED, "") == 0,
				decision != NULL && next == EDITOR_INBOX_ANSWERED);
		}
		assert_true(request.message_count >= EDITOR_INBOX_MESSAGES_MAX - 2);
	}
}

static void any_text_is_cleaned_and_stored(void **state)
{
	static const char *const pieces[] = {"a",    " ",    "\r\n",     "\r",           "\n",
					     "\t",   "\x1b", "\xc2\x85", "\xe2\x80\xa8", "\xff",
					     "\xe7", "稲",   "\"",       "\\",           "\x7f"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		struct editor_inbox_request request = {0}, copy;
		struct catalog_buffer json = {0};
		char text[64] = "", hash[65] = "", *end = text, *clean, *again;
		bool has_lines = round % 2 == 0;

		for (int count = rand_r(&seed) % 12; count > 0; count--)
			end = stpcpy(end, pieces[(size_t)rand_r(&seed) % COUNT(pieces)]);
		clean = editor_inbox_text_clean(text, has_lines);
		again = editor_inbox_text_clean(clean, has_lines);
		assert_true(catalog_utf8_is_text(clean, strlen(clean), has_lines));
		assert_string_equal(clean, again);
		assert_int_equal(strstr(clean, "稲") != NULL, strstr(text, "稲") != NULL);
		request.purpose = clean;
		memset(hash, 'a', sizeof hash - 1);
		assert_int_equal(editor_inbox_record_write(&request, hash, &json), 0);
		assert_int_equal(editor_inbox_record_read(catalog_buffer_span(&json), &copy), 0);
		assert_string_equal(copy.purpose, clean);
		editor_inbox_close(&copy);
		catalog_buffer_close(&json);
		free(clean);
		free(again);
	}
}

TEST_MAIN("inbox",
	  cmocka_unit_test_setup_teardown(a_conversation_can_always_be_decided, set_up, tear_down),
	  cmocka_unit_test(any_conversation_keeps_its_decision),
	  cmocka_unit_test(any_text_is_cleaned_and_stored))
