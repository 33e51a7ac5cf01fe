/* Every kind of stored state is a place of "Remove personal data", or is exempt for a reason. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "node/home/state.h"
#include "tools/editor/removal/places.h"

static const struct {
	const char *reason, *paths;
} exemptions[] = {
	{"keys and secrets",
	 "member.key member.key.next member.key.cancelled-* node.key node.key.next custody.key "
	 "custody *.key.old council-spare.key application* proxy-credentials translator-key "
	 "embedder-key tokens editor/custody-token editor/hosted/*/next-key "
	 "editor/hosted/*/requested-keys.json"},
	{"the operator's records, which every page of a removal names as not searched",
	 "joining proxy-options container ca.pem host seen restored-keys removed-keys site watch "
	 "words config columns editor/config editor/hosted/*/config editor/set-aside "
	 "editor/hosted/*/invitation editor-view proxy-sites crashes addresses announced-* "
	 "setup-unapplied "
	 "joining-options security-queue offsite backup.result embedder.result keys-saved "
	 "backup-*.result damaged-files last-backup link-check/links.result"},
	{"the council's records, which are named likewise",
	 "charter editor/register.json editor/invitation-text editor/hosted/*/join-request.txt "
	 "editor/hosted/*/application"},
	{"an earlier backup, which is named likewise", "replaced-* rollback-*"},
	{"proposals that name only accounts, which are searched, and that end with their decision",
	 "editor/account-changes.json editor/scan-proposal* editor/hosted/*/key-download.json "
	 "editor/hosted/*/scan-proposal* editor/hosted/*/account-changes.json "
	 "editor/hosted/*/successor.json"},
	{"names of accounts, which the audit log has too", "editor/hosted/*/key-holders.json"},
	{"names of tokens and their creators, likewise",
	 "editor/tokens.json editor/hosted/*/tokens.json"},
	{"deleted once it is sent or renamed", "editor/mail .fedcat~*"},
	{"hashes, numbers and times",
	 "usage links link-check/links clock editor/clock "
	 "editor/mailed-* editor/reset-epoch recovery-time second-copy editor/token-use.json "
	 "editor/hosted/*/token-use.json"},
	{"markers and sockets",
	 "editor/two-people publish new recovering restoring rollback lock control.sock "
	 "editor/hosted/*/exposed-key.*"},
	{"directories whose files with text have rows of their own",
	 "scan harvest spool link-check vectors"},
};

static void test_every_row_is_listed_or_exempt(void **state)
{
	(void)state;
	for (const struct node_state *row = node_state_table; row->pattern != NULL; row++) {
		bool is_listed = false, is_exempt = false;

		for (const struct editor_place *place = editor_places; place->name != NULL; place++)
			is_listed |= catalog_one_of_words(row->pattern, place->paths);
		for (size_t i = 0; i < COUNT(exemptions); i++)
			is_exempt |= catalog_one_of_words(row->pattern, exemptions[i].paths);
		if (is_listed == is_exempt)
			fail_msg(
				"%s must be either in tools/editor/removal/places.c or exempt here",
				row->pattern);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_every_row_is_listed_or_exempt)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
