#include "tests/test.h"

#include <errno.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/erasures.h"
#include "tests/scratch.h"
#include "tools/editor/inbox/record.h"
#include "tools/editor/inbox/terms_copy.h"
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
	static char text[EDITOR_INBOX_TEXT_MAX + 2], copy[EDITOR_INBOX_COPY_MAX + 1];
	const char *message = text + EDITOR_INBOX_TEXT_MAX + 1 - EDITOR_INBOX_MESSAGE_MAX;
	struct editor_inbox_request request, fields = {.purpose = text, .terms.copy = copy};
	size_t count = 0;

	memset(copy, '"', sizeof copy - 1);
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
	assert_int_equal(append(*state, request.id, count, EDITOR_INBOX_ANSWERED, "a"), -EMLINK);
	assert_int_equal(append(*state, request.id, count++, EDITOR_INBOX_GRANTED, message), 0);
	assert_int_equal(append(*state, request.id, count, EDITOR_INBOX_REFUSED, message), -EINVAL);
	assert_int_equal(append(*state, request.id, count++, EDITOR_INBOX_ENDED, message), 0);
	assert_int_equal(append(*state, request.id, count, EDITOR_INBOX_GRANTED, ""), -EMLINK);

	assert_int_equal(editor_inbox_expire(*state, request.expires_s - 1, NULL), 0);
	editor_inbox_close(&request);
	assert_int_equal(editor_inbox_find(*state, "token", &request), 0);
	assert_int_equal(editor_inbox_decision(&request)->state, EDITOR_INBOX_ENDED);
	assert_int_equal(editor_inbox_expire(*state, request.expires_s, NULL), 0);
	assert_int_equal(editor_inbox_remove(*state, request.id), -ENOENT);
	editor_inbox_close(&request);
}

/* No message changes a decision, leaves a request waiting for ever, or prevents the end of access.
 */
static void any_conversation_keeps_its_decision(void **state)
{
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 300; round++) {
		struct editor_inbox_request request = {.kind = EDITOR_INBOX_ACCESS};
		const struct editor_inbox_message *decision = NULL;

		for (int step = 0; step < 400; step++) {
			int choice = rand_r(&seed) % 20;
			enum editor_inbox_state denial = editor_inbox_grant(&request) != NULL
								 ? EDITOR_INBOX_ENDED
								 : EDITOR_INBOX_REFUSED;
			enum editor_inbox_state next = choice == 0   ? EDITOR_INBOX_GRANTED
						       : choice == 1 ? denial
						       : choice < 7  ? EDITOR_INBOX_ASKED
								     : EDITOR_INBOX_ANSWERED;

			if (editor_inbox_check_message(&request, next, "a") != 0)
				continue;
			if (choice <= 1)
				decision = &request.messages[request.message_count];
			request.state = request.messages[request.message_count++].state = next;
			assert_ptr_equal(editor_inbox_decision(&request), decision);
			assert_true(next == denial ||
				    request.message_count < EDITOR_INBOX_MESSAGES_MAX);
			assert_in_range(editor_inbox_count_answers(&request), 0, 3);
			assert_int_equal(
				editor_inbox_check_message(&request, EDITOR_INBOX_ASKED, "") == 0,
				decision != NULL && next == EDITOR_INBOX_ANSWERED);
		}
		assert_true(request.message_count >= EDITOR_INBOX_MESSAGES_MAX - 3);
	}
}

static int set_code(void *arg, struct editor_inbox_request *request)
{
	request->code = *(const char **)arg;
	return 0;
}

static void only_the_code_confirms_an_address(void **state)
{
	static const char *const wrong[] = {"",           "-",   "OIBAA2345", "OIBAA234567",
					    "OIBAA23457", "\xff"};
	struct editor_inbox_request request, changed;
	char token[EDITOR_INBOX_TOKEN_BYTES];
	const char *dir = *state, *code = "";

	assert_int_equal(
		editor_inbox_create(dir, "token", &(struct editor_inbox_request){0}, &request), 0);
	assert_int_equal(strspn(request.code, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"), 10);
	assert_int_equal(editor_inbox_update(dir, request.id, set_code, &code, NULL), 0);
	assert_int_equal(editor_inbox_confirm(dir, request.id, ""), -EKEYREJECTED);
	code = "OIBAA23456";
	assert_int_equal(editor_inbox_update(dir, request.id, set_code, &code, NULL), 0);
	for (size_t i = 0; i < COUNT(wrong); i++)
		assert_int_equal(editor_inbox_confirm(dir, request.id, wrong[i]), -EKEYREJECTED);
	assert_int_equal(editor_inbox_confirm(dir, request.id, " 018aA-23 456\n"), 0);
	assert_int_equal(editor_inbox_add_token(dir, request.id, token), 0);
	assert_int_equal(editor_inbox_find(dir, token, &changed), 0);
	assert_true(changed.is_confirmed);
	assert_string_equal(changed.code, "");
	editor_inbox_close(&changed);
	editor_inbox_close(&request);
}

static void an_erasure_deletes_only_older_terms(void **state)
{
	/* The erasure has the index 5.  A request counts its entry from 1. */
	static const struct {
		uint64_t entry;
		int64_t delay_s; /* from the request to the erasure */
		bool is_erased;
	} cases[] = {{5, 0, true}, {5, -86400, true}, {6, 0, false},
		     {6, 1, true}, {0, -60, true},    {0, -86400, false}};

	for (size_t i = 0; i < COUNT(cases); i++) {
		struct editor_inbox_request request,
			fields = {.listing = "a", .terms = {.entry = cases[i].entry, .copy = "{}"}};
		struct node_erasures set = {0};

		assert_int_equal(editor_inbox_create(*state, "token", &fields, &request), 0);
		assert_int_equal(
			node_erasures_add(&set, "a", 5, request.created_s + cases[i].delay_s), 0);
		editor_inbox_close(&request);
		assert_int_equal(editor_inbox_erase(*state, &set), 0);
		assert_int_equal(editor_inbox_find(*state, "token", &request), 0);
		assert_int_equal(request.is_erased, cases[i].is_erased);
		assert_string_equal(request.terms.copy, cases[i].is_erased ? "" : "{}");
		assert_int_equal(editor_inbox_remove(*state, request.id), 0);
		editor_inbox_close(&request);
		node_erasures_close(&set);
	}
}

static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value = NULL;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL),
		0);
	return value;
}

static void a_copy_has_the_same_terms_and_no_other_text(void **state)
{
	static char long_text[EDITOR_INBOX_COPY_MAX];
	static const char *const listings[] = {
		"{\"title\":{\"en\":\"OTHER\"},\"extra\":{\"accessFee\":\"5\",\"x\":\"OTHER\"}}",
		("{\"distribution\":[{\"format\":\"OTHER\"},{\"license\":\"CC-BY-NC-4.0\","
		 "\"extra\":{\"licenseAttributionByText\":\"Port\"}}]}"),
		("{\"license\":\"CC-BY-4.0\",\"rights\":{\"en\":\"Copyright Blue Quay\"},"
		 "\"creator\":[{\"name\":{\"en\":\"Blue Quay\"},\"email\":\"OTHER\"}]}")};

	(void)state;
	memset(long_text, 'a', sizeof long_text - 1);
	for (size_t i = 0; i < COUNT(listings); i++) {
		struct catalog_value *both[2] = {parse(listings[i])}, *terms[2];
		char digests[2][CATALOG_HASH_HEX_BYTES];
		struct catalog_buffer text = {0};

		assert_int_equal(editor_inbox_terms_copy(both[0], &text), 0);
		assert_null(strstr((char *)text.bytes, "OTHER"));
		both[1] = parse((char *)text.bytes);
		for (size_t k = 0; k < 2; k++) {
			terms[k] = catalog_terms_statement(both[k]);
			assert_int_equal(editor_inbox_terms_digest(both[k], digests[k]), 0);
		}
		assert_true(catalog_value_equal(terms[0], terms[1]));
		assert_string_equal(digests[0], digests[1]);
		catalog_map_text(&both[0], "license", long_text);
		text.len = 0;
		assert_int_equal(editor_inbox_terms_copy(both[0], &text), 0);
		assert_string_equal((char *)text.bytes, "");
		for (size_t k = 0; k < 2; k++) {
			catalog_value_free(terms[k]);
			catalog_value_free(both[k]);
		}
		catalog_buffer_close(&text);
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
	  cmocka_unit_test_setup_teardown(only_the_code_confirms_an_address, set_up, tear_down),
	  cmocka_unit_test_setup_teardown(an_erasure_deletes_only_older_terms, set_up, tear_down),
	  cmocka_unit_test(a_copy_has_the_same_terms_and_no_other_text),
	  cmocka_unit_test(any_conversation_keeps_its_decision),
	  cmocka_unit_test(any_text_is_cleaned_and_stored))
