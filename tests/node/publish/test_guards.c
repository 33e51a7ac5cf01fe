/* Gives each operation to each guard.  A row prepares a case that its guard must notice, and lists
 * the verdict of every operation.  "+" means that the listing to be signed has the row's text. */
#include "tests/node/session.h"

#include <stdarg.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "node/answer/via.h"
#include "node/hosting/limits.h"
#include "node/publish/guards.h"

constexpr size_t TEXT_BYTES = 2048;

#define SOURCE     "'source':{'name':'s','prefix':''},"
#define WELLS      "'title':{'en':'Wells'},'description':{'en':'Depths'}"
#define NAMED      "'title':{'en':'Wells'},'description':{'en':'Ask Zebulon'}"
#define PAY        "'title':{'en':'Pay'},'description':{'en':'Salaries'}"
#define LINK       ",'distribution':[{'downloadURL':'https://example.org/wells.csv'}]"
#define RESTRICTED ",'accessRights':'restricted'"
#define RUN(options, listing)                                                                      \
	"{'op':'publish-begin'," options "'items':[{'id':'a','listing':{" listing "}}]}"

static const struct operation {
	const char *fields;
	bool has_source, has_listing;
} operations[] = {
	[NODE_OP_PRESENT] = {"'operation':'present'", true, false},
	[NODE_OP_RECORD] = {"'operation':'record'", true, true},
	[NODE_OP_PRIVATE] = {"'operation':'private','hold':'visibility'", true, true},
	[NODE_OP_DOUBTFUL] = {"'operation':'doubtful','hold':'undecided'", true, true},
	[NODE_OP_MISSING] = {"'operation':'missing'", true, false},
	[NODE_OP_EDIT] = {"'operation':'edit'", false, true},
	[NODE_OP_RESTORE] = {"'operation':'restore'", false, true},
	[NODE_OP_DERIVE] = {"'operation':'derive'", false, true},
	[NODE_OP_RETURN] = {"'operation':'return'", false, true},
	[NODE_OP_WITHDRAW] = {"'operation':'withdraw'", true, false},
	[NODE_OP_ERASE] = {"'operation':'erase'", true, false},
	[NODE_OP_ANSWER] = {"'operation':'answer','row':'accept'", true, false},
};

/* clang-format off */
static const struct guard {
	const char *name;
	const char *before[4];
	const char *id, *listing, *text;
	const char *verdicts[NODE_OP_COUNT];
} guards[] = {
	/*       present      record        private      doubtful     missing      edit
	 *       restore      derive        return       withdraw     erase        answer */
	[NODE_GUARD_EXPECTED] = {"expected entry", {RUN(SOURCE, WELLS)}, "a", NAMED, "Zebulon",
		{"stale",     "stale",      "stale",     "stale",     "stale",     "stale",
		 "stale",     "stale",      "stale",     "stale",     "stale",     "stale"}},
	[NODE_GUARD_OWNER] = {"owner", {RUN("'source':{'name':'t','prefix':'a'},", WELLS)},
		"a", PAY, "Pay",
		{"unchanged", "taken",      "taken",     "taken",     "taken",     "rejected",
		 "changed+",  "unchanged",  "changed+",  "taken",     "taken",     "taken"}},
	[NODE_GUARD_HOLD] = {"hold",
		{RUN(SOURCE, WELLS), "{'op':'source-hold','name':'s','hold':['a']}"},
		"a", NAMED, "Zebulon",
		{"unchanged", "held",       "withdraws", "left-out",  "withdraws", "changed+",
		 "changed+",  "unchanged",  "changed+",  "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_UNCHANGED] = {"unchanged", {RUN(SOURCE, WELLS)}, "a", WELLS, "Wells",
		{"unchanged", "unchanged",  "withdraws", "left-out",  "withdraws", "unchanged",
		 "unchanged", "unchanged",  "unchanged", "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_PASSWORD] = {"password", {RUN(SOURCE, WELLS)},
		"a", WELLS ",'landingPage':'https://ada:secret@example.org/'", "secret",
		{"unchanged", "changed+",   "withdraws", "left-out",  "withdraws", "rejected",
		 "rejected",  "unchanged",  "changed+",  "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_RESTORING] = {"limits of restoring",
		{RUN(SOURCE, WELLS), "{" SOURCE "'op':'publish-begin'}",
		 "{'op':'publish-hide','ids':['a'],'reason':'private'}", "{'op':'publish-end'}"},
		"a", WELLS, "Wells",
		{"unchanged", "new+",       "left-out",  "left-out",  "unchanged", "new+",
		 "rejected",  "rejected",   "new+",      "unchanged", "erases",    "unchanged"}},
	[NODE_GUARD_LINKS] = {"closed links", {RUN(SOURCE, WELLS LINK)},
		"a", WELLS LINK RESTRICTED, "wells.csv",
		{"unchanged", "changed",    "withdraws", "left-out+", "withdraws", "changed",
		 "changed+",  "unchanged",  "changed+",  "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_ERASED] = {"erased text",
		{RUN(SOURCE, NAMED), RUN(SOURCE "'erase_older':true,", WELLS)},
		"a", NAMED ",'version':'2'", "Zebulon",
		{"unchanged", "changed",    "withdraws", "left-out",  "withdraws", "changed",
		 "changed",   "unchanged",  "rejected",  "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_TERMS] = {"terms", {RUN(SOURCE, WELLS RESTRICTED)}, "a", NAMED, "restricted",
		{"unchanged", "changed+",   "withdraws", "left-out",  "withdraws", "changed+",
		 "changed+",  "unchanged",  "changed",   "withdraws", "erases",    "unchanged"}},
	[NODE_GUARD_COPIES] = {"copies",
		{RUN(SOURCE, WELLS), "{'op':'withdraw','id':'a','erase':true}"}, "b", WELLS, "Wells",
		{"unchanged", "held",       "left-out",  "left-out",  "unchanged", "rejected",
		 "rejected",  "rejected",   "new+",      "unchanged", "unchanged", "unchanged"}},
	[NODE_GUARD_CHARTER] = {"charter", {RUN(SOURCE, WELLS)}, "a", WELLS ",'issued':'soon'", "soon",
		{"unchanged", "rejected",   "withdraws", "left-out",  "withdraws", "rejected",
		 "rejected",  "unchanged",  "rejected",  "withdraws", "erases",    "unchanged"}},
};
/* clang-format on */

static_assert(COUNT(operations) == NODE_OP_COUNT, "give the new operation a row");
static_assert(COUNT(guards) == NODE_GUARD_COUNT, "give the new guard a row");

/* Compare one item, and return its result, which the caller owns.  options ends with a comma. */
[[gnu::format(printf, 2, 3)]] static struct catalog_value *compare(const char *options,
								   const char *format, ...)
{
	char item[TEXT_BYTES], json[2 * TEXT_BYTES];
	struct catalog_value *answer, *result;
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(item, sizeof item, format, arguments);
	va_end(arguments);
	(void)snprintf(json, sizeof json, "{'op':'compare',%s'items':[{%s}]}", options, item);
	answer = ask(json);
	result = catalog_value_clone(scratch_at(answer, "results/0"));
	catalog_value_free(answer);
	return result;
}

/* Whether the listing that would be signed has a text.  The result has it unless it is the item's.
 */
static bool would_sign(const struct catalog_value *result, const char *given, const char *text)
{
	const struct catalog_value *listing = catalog_value_get(result, "restricted");
	struct catalog_buffer bytes = {0};
	bool has_text;

	if (catalog_value_has(result, "outcome", "new") ||
	    catalog_value_has(result, "outcome", "changed"))
		listing = catalog_value_get(result, "listing");
	else if (listing == NULL)
		return false;
	if (listing == NULL)
		return strstr(given, text) != NULL;
	assert_int_equal(catalog_value_encode(listing, &bytes), 0);
	has_text = memmem(bytes.bytes, bytes.len, text, strlen(text)) != NULL;
	catalog_buffer_close(&bytes);
	return has_text;
}

static void check_guard(void **state)
{
	const struct guard *guard = *state;
	char expects[64] = "'expects':'absent'", verdict[32];
	struct catalog_value *result;

	for (size_t i = 0; i < COUNT(guard->before) && guard->before[i] != NULL; i++)
		tell(guard->before[i]);
	result = compare("", "'id':'%s'", guard->id);
	if (catalog_value_get(result, "entry") != NULL)
		(void)snprintf(expects, sizeof expects, "'expects':'entry','entry':%d",
			       (int)scratch_int(result, "entry") +
				       (guard == &guards[NODE_GUARD_EXPECTED]));
	catalog_value_free(result);
	for (size_t i = 0; i < NODE_OP_COUNT; i++) {
		const struct operation *operation = &operations[i];

		assert_non_null(operation->fields);
		assert_non_null(guard->verdicts[i]);
		result = compare(operation->has_source ? SOURCE : "",
				 operation->has_listing ? "'id':'%s',%s,%s,'listing':{%s}"
							: "'id':'%s',%s,%s%.0s",
				 guard->id, operation->fields, expects, guard->listing);
		(void)snprintf(verdict, sizeof verdict, "%s%s", scratch_text(result, "outcome"),
			       would_sign(result, guard->listing, guard->text) ? "+" : "");
		if (strcmp(catalog_value_get_bool(result, "stale") ? "stale" : verdict,
			   guard->verdicts[i]) != 0)
			fail_msg("{%s} is %s, not %s", operation->fields, verdict,
				 guard->verdicts[i]);
		catalog_value_free(result);
	}
}

static void expect(struct catalog_value *result, const char *outcome, const char *key, bool has_key)
{
	assert_string_equal(scratch_text(result, "outcome"), outcome);
	assert_int_equal(catalog_value_get(result, key) != NULL, has_key);
	catalog_value_free(result);
}

static void test_an_approved_listing_is_signed_exactly_or_not_at_all(void **state)
{
	static const char approved[] =
		"'id':'a','operation':'record','base':'','approved':{" NAMED "}";
	struct catalog_value *answer;

	(void)state;
	tell(RUN(SOURCE, WELLS RESTRICTED));
	tell("{'op':'source-hold','name':'s','hold':['a']}");
	expect(compare(SOURCE "'review':true,", approved), "changed", "stale", true);
	refuse("{'op':'publish-begin'," SOURCE "'review':true,'verified':true,'items':[{'id':'a',"
	       "'operation':'record','base':'','approved':{" NAMED "}}]}",
	       -EBADE, "review");
	tell("{'op':'source-hold','name':'s','release':['a']}");
	expect(compare(SOURCE "'review':true,", approved), "changed", "stale", false);
	/* A merge would have kept the restriction, but the approver has seen it go. */
	tell("{'op':'publish-begin'," SOURCE "'review':true,'verified':true,'items':[{'id':'a',"
	     "'operation':'record','base':'','approved':{" NAMED "}}]}");
	answer = ask("{'op':'version','id':'a'}");
	assert_string_equal(scratch_text(answer, "listing/description/en"), "Ask Zebulon");
	assert_null(scratch_at(answer, "listing/accessRights"));
	catalog_value_free(answer);
}

static void test_only_an_unverified_plan_is_searched_for_copies(void **state)
{
	static const char approved[] =
		"'id':'b','operation':'record','base':'','approved':{" WELLS "}";

	(void)state;
	tell(RUN(SOURCE, WELLS));
	tell("{'op':'withdraw','id':'a'}");
	expect(compare(SOURCE "'review':true,", approved), "new", "stale", true);
	expect(compare(SOURCE "'review':true,'verified':true,", approved), "new", "stale", false);
}

static void test_a_review_rejects_a_password(void **state)
{
	(void)state;
	expect(compare("'review':true,", "'id':'a','listing':{" WELLS
					 ",'landingPage':'https://ada:secret@example.org/'}"),
	       "rejected", "problem", true);
}

static void test_a_copy_does_not_restrict_its_original(void **state)
{
	static const char format[] =
		"'id':'a','operation':'doubtful','hold':'visibility','hidden':'%s',"
		"'listing':{" WELLS RESTRICTED "}";

	(void)state;
	tell(RUN(SOURCE, WELLS));
	expect(compare(SOURCE "'review':true,", format, "private"), "left-out", "restricted", true);
	expect(compare(SOURCE "'review':true,", format, "copy"), "left-out", "restricted", false);
}

static void test_a_private_row_cannot_withdraw_a_listing_under_another_prefix(void **state)
{
	(void)state;
	tell(RUN("'prefix':'a',", WELLS));
	expect(compare(SOURCE "'review':true,",
		       "'id':'a','operation':'private','hold':'visibility'"),
	       "taken", "source", false);
}

static void test_a_comparison_has_the_limit_of_a_host(void **state)
{
	struct node_via via = {.is_ready = true};
	char created[64];

	(void)state;
	(void)snprintf(created, sizeof created, "'created':%d,", (int)NODE_HOSTING_LISTINGS_MAX);
	expect(compare(created, "'id':'a','listing':{" WELLS "}"), "new", "problem", false);
	node_control_session_free(f.session);
	node_control_free(f.control);
	f.options.via = &via;
	assert_int_equal(node_control_new(&f.options, &f.control), 0);
	assert_int_equal(node_control_session_new(f.control, &f.session), 0);
	expect(compare(created, "'id':'a','listing':{" WELLS "}"), "rejected", "problem", true);
}

static void test_a_misspelt_or_misplaced_key_is_refused(void **state)
{
	static const char *const items[][2] = {
		{"'listing':{},'has_derivd':true", "has_derivd"},
		{"'listing':{},'keeps_id':'yes'", "keeps_id"},
		{"'listing':{},'row':'release'", "row"},
		{"'operation':'publish'", "operation"},
		{"'operation':'private','hold':'secret'", "hold"},
		{"'operation':'private'", "hold"},
		{"'listing':{},'hold':'unticked'", "hold"},
		{"'operation':'edit'", "listing"},
		{"'operation':'withdraw','listing':{}", "listing"},
		{"'operation':'edit','approved':{}", "base"},
		{"'operation':'derive','listing':{}", "expects"},
		{"'operation':'return','expects':'absent','base':'','approved':{}", "operation"},
	};
	char json[TEXT_BYTES];

	(void)state;
	for (size_t i = 0; i < COUNT(items); i++) {
		(void)snprintf(json, sizeof json, "{'op':'compare','items':[{'id':'a',%s}]}",
			       items[i][0]);
		refuse(json, -EINVAL, items[i][1]);
	}
}

int main(void)
{
	struct CMUnitTest rows[NODE_GUARD_COUNT];
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			test_an_approved_listing_is_signed_exactly_or_not_at_all, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(test_only_an_unverified_plan_is_searched_for_copies,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_review_rejects_a_password, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_copy_does_not_restrict_its_original, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(
			test_a_private_row_cannot_withdraw_a_listing_under_another_prefix, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(test_a_comparison_has_the_limit_of_a_host, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_misspelt_or_misplaced_key_is_refused, set_up,
						tear_down),
	};

	for (size_t i = 0; i < NODE_GUARD_COUNT; i++) {
		if (guards[i].name == NULL)
			return fprintf(stderr, "guard %zu has no row\n", i) > 0;
		rows[i] = (struct CMUnitTest){guards[i].name, check_guard, set_up, tear_down,
					      (void *)(uintptr_t)&guards[i]};
	}
	return cmocka_run_group_tests(rows, NULL, NULL) + cmocka_run_group_tests(tests, NULL, NULL);
}
