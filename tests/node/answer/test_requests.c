/* The permissions of every request, for every kind of caller. */
#include "tests/node/session.h"

#include "catalog/base/map.h"
#include "node/answer/acting.h"
#include "node/answer/requests.h"
#include "node/ask/restricted.h"

/* Each result has one character for each caller:
 *
 *   1-4  the restricted socket's levels: read, publish, force and via
 *   5-6  a hosted member's connection, naming that member and naming another
 *   7-8  an applicant's connection, without and with "dry"
 *
 * With the token, the requests in kept[] are answered as the member, and no other result changes.
 *
 * y is allowed, m is answered as the member, - is refused, k is "no key" and n is "not found". */
static const struct {
	const char *results, *names;
} matrix[] = {
	{"--------", "charter-object charter-clear embedder custody-sweep passphrase "},
	{"-yyy----", "custody-create custody-download custody-sign "},
	{"--------", "charter-propose charter-vote charter-carry charter-submit officer-add "
		     "officer-remove node-name node-withdraw reindex hide unhide host-add "
		     "host-remove wait keys pull confirm stop rotation-begin "
		     "rotation-cancel rotation-finish "},
	{"----mmkk", "summary volatile coverage hidden-counts growth fork charter-line "
		     "charter-conflict charter-motions nodes search changes suggest hidden "
		     "reader cut-off-check "},
	{"---y----", "bundle-take via-identify via-back via-ready "},
	{"-yyy----", "member-set officer-register officer-challenge officer-act witness "
		     "publish-begin publish-put publish-reject publish-hide publish-withdraw "
		     "publish-end publish-abort withdraw usage-store "},
	{"-yyymmkk", "revoked-dismiss source-remove source-result source-run source-hold "
		     "source-commit "},
	{"-yyymmkm", "source-set "},
	{"-yyyy-yy", "hosted-submit "},
	{"yyyy----",
	 "usage-plan act-as officer-list officer-invitation officer-draft officer-hiding "},
	{"yyyy----", "problems activity addresses "},
	{"yyyymmkk", "status members member show harvests dead-links prove council export "
		     "follow erasures file files rotation revoked usage member-logo network "},
	{"yyyymmmm", "compare origin overview version source-list source-rows source-addresses "
		     "source-owners mentions phrases "},
	{"yyyymmmm", "publication "},
	{"yyyymmnn", "history "},
	{"yyyyy-yy", "hosted-state "},
	{"yyyyyyyy", "hosted config hello "},
};

static const char kept[] = " member-set publish-begin publish-put publish-reject publish-hide "
			   "publish-withdraw publish-end publish-abort withdraw custody-create "
			   "custody-download custody-sign ";
static bool has_token;

static char as_tenant(const char *op, const char *member, bool is_applicant, bool is_dry)
{
	static const struct catalog_secret secret;
	struct node_control_options options = {.charter = f.scratch.charter, .secret = &secret};
	struct node_acting acting = {
		.member = "nbs", .is_applicant = is_applicant, .has_token = has_token};
	struct catalog_value *request = catalog_map_new();
	int r;

	catalog_map_text(&request, "op", op);
	catalog_map_text(&request, "member", member);
	catalog_map_bool(&request, "dry", is_dry);
	r = node_acting_apply(&acting, request, &options, &f.error);
	catalog_value_free(request);
	if (r == 0)
		return options.secret == NULL ? 'm' : 'y';
	if (r == -EPERM)
		return '-';
	return r == -ENOKEY ? 'k' : 'n';
}

static const char *results_of(const char *op)
{
	static char results[9];
	struct catalog_value *request = catalog_map_new();

	catalog_map_text(&request, "op", op);
	for (unsigned level = NODE_RESTRICTED_READ; level <= NODE_RESTRICTED_VIA; level++)
		results[level] = node_restricted_check(level, request, &f.error) == 0 ? 'y' : '-';
	catalog_value_free(request);
	results[4] = as_tenant(op, "nbs", false, false);
	results[5] = as_tenant(op, "other", false, false);
	results[6] = as_tenant(op, "nbs", true, false);
	results[7] = as_tenant(op, "nbs", true, true);
	return results;
}

static void check_with_token(const char *op, const char *without)
{
	char expected[9], word[44];

	snprintf(word, sizeof word, " %s ", op);
	snprintf(expected, sizeof expected, "%.4s%s", without,
		 strcmp(op, "custody-create") == 0 ? "mmmm"
		 : strstr(kept, word) != NULL      ? "mmkk"
						   : without + 4);
	has_token = true;
	if (strcmp(results_of(op), expected) != 0)
		fail_msg("%s with the token: %s instead of %s", op, results_of(op), expected);
	has_token = false;
}

static void test_each_request_has_the_listed_permissions(void **state)
{
	size_t count = 0;
	char op[41];
	int len;

	(void)state;
	for (size_t i = 0; i < sizeof matrix / sizeof *matrix; i++) {
		for (const char *at = matrix[i].names; sscanf(at, "%40s%n", op, &len) == 1;
		     at += len) {
			if (strcmp(results_of(op), matrix[i].results) != 0)
				fail_msg("%s: %s instead of %s", op, results_of(op),
					 matrix[i].results);
			check_with_token(op, matrix[i].results);
			count++;
		}
	}
	assert_int_equal(count, node_requests_count()); /* a new request must be listed */
}

static void test_an_undeclared_request_is_refused(void **state)
{
	(void)state;
	assert_string_equal(results_of("source-future"), "--------");
	assert_string_equal(results_of("via-future"), "--------");
}

TEST_MAIN("requests",
	  cmocka_unit_test_setup_teardown(test_each_request_has_the_listed_permissions, set_up,
					  tear_down),
	  cmocka_unit_test_setup_teardown(test_an_undeclared_request_is_refused, set_up, tear_down))
