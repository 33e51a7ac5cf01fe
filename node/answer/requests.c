#include "node/answer/requests.h"

#include <string.h>

#include "catalog/ledger/council/remark.h"
#include "catalog/ledger/hiding/rule.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/model/id.h"
#include "catalog/search/index/facets.h"
#include "catalog/search/query/index.h"
#include "catalog/ledger/proof/entry_pin.h"
#include "node/answer/activity.h"
#include "node/answer/addresses.h"
#include "node/answer/attached.h"
#include "node/answer/body.h"
#include "node/answer/bundle.h"
#include "node/answer/changes.h"
#include "node/answer/compare.h"
#include "node/answer/conflicts.h"
#include "node/answer/council.h"
#include "node/answer/coverage.h"
#include "node/answer/custody.h"
#include "node/answer/cut_off.h"
#include "node/answer/dead_links.h"
#include "node/answer/delegation.h"
#include "node/answer/details.h"
#include "node/answer/display.h"
#include "node/answer/embedding.h"
#include "node/answer/erasures.h"
#include "node/answer/export.h"
#include "node/answer/follow.h"
#include "node/answer/governing.h"
#include "node/answer/growth.h"
#include "node/answer/harvests.h"
#include "node/answer/hide.h"
#include "node/answer/history.h"
#include "node/answer/hosted_state.h"
#include "node/answer/hosting.h"
#include "node/answer/kept.h"
#include "node/answer/motions.h"
#include "node/answer/network.h"
#include "node/answer/officers.h"
#include "node/answer/origin.h"
#include "node/answer/mentions.h"
#include "node/answer/overview.h"
#include "node/answer/problems.h"
#include "node/answer/prove.h"
#include "node/answer/publication.h"
#include "node/answer/publish.h"
#include "node/answer/remarks.h"
#include "node/answer/revoked.h"
#include "node/answer/search.h"
#include "node/answer/show.h"
#include "node/answer/source.h"
#include "node/answer/status.h"
#include "node/answer/summary.h"
#include "node/answer/trust.h"
#include "node/answer/usage.h"
#include "node/answer/withdrawing.h"
#include "node/answer/powers.h"
#include "node/home/passphrase.h"

#define READ  NODE_CONTROL_READ
#define WRITE NODE_CONTROL_WRITE
#define LOOP  NODE_CONTROL_LOOP

#define NODE(function)  .answer = (function)
#define ALONE(function) .answer = (function), .is_alone = true
#define RUN(function)   .step = (function)
#define SESSION(name)   .handler = NODE_REQUESTS_ON_##name

#define READER              NODE_REQUESTS_READER
#define PUBLISHER           NODE_REQUESTS_PUBLISHER
#define SIGNER              NODE_REQUESTS_SIGNER
#define TENANT              NODE_REQUESTS_TENANT
#define APPLICANT           NODE_REQUESTS_APPLICANT
#define APPLICANT_DRY       NODE_REQUESTS_APPLICANT_DRY
#define APPLICANT_NOT_FOUND NODE_REQUESTS_APPLICANT_NOT_FOUND
#define GUEST               NODE_REQUESTS_GUEST
#define NAMED_GUEST         NODE_REQUESTS_NAMED_GUEST
#define KEPT                NODE_REQUESTS_KEPT
#define KEPT_ONLY           (NODE_REQUESTS_KEPT | NODE_REQUESTS_KEPT_ONLY)
#define SIGNS               NODE_REQUESTS_SIGNS
#define REVOCABLE           NODE_REQUESTS_REVOCABLE
#define DECIDES             NODE_REQUESTS_DECIDES
#define AMENDS              NODE_REQUESTS_AMENDS
#define IMPORTS             NODE_REQUESTS_IMPORTS
#define CONTINUES_RUN       NODE_REQUESTS_CONTINUES_RUN

#define OPTIONAL NODE_PARAMETERS_OPTIONAL
#define NEEDED   NODE_PARAMETERS_NEEDED
#define SEVERAL  NODE_PARAMETERS_SEVERAL

#define ID_MAX     CATALOG_ID_BYTES_MAX
#define NAME_BYTES CATALOG_MEMBER_NAME_BYTES_MAX
#define QUERY_MAX  1024 /* also of a theme */
#define LANG_MAX   40
#define AFTER_MAX  100
#define REASON_MAX 1000
#define FACETS_MAX 200
#define CURSOR_MAX 2000

#define ACCOUNT_MAX 256  /* of the editor */
#define PASSKEY_MAX 8192 /* of a field in base64url */

#define FACET_FIELD(number, id, name, ...) {name, CATALOG_VALUE_STRING, SEVERAL, QUERY_MAX},

/* The filters and paging of a search. */
#define SEARCH_FIELDS                                                                              \
	{"text", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_INDEX_QUESTION_BYTES_MAX},                \
		CATALOG_INDEX_FACETS(FACET_FIELD){"usage", CATALOG_VALUE_STRING, OPTIONAL,         \
						  AFTER_MAX},                                      \
		{"since", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                               \
		{"time", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},                               \
		{"bbox", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},                               \
		{"box", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                                 \
		{"cursor", CATALOG_VALUE_STRING, OPTIONAL, CURSOR_MAX},                            \
		{"limit", CATALOG_VALUE_INT, OPTIONAL, 0},                                         \
		{"translate", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                           \
		{"literal", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},                             \
	{                                                                                          \
		"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX                                   \
	}

static const struct node_requests_row rows[] = {
	{"status", READ, SESSION(STATUS), .allow = READER | TENANT},
	{"problems", READ, SESSION(PROBLEMS), .allow = READER},
	{"addresses", READ, NODE(node_addresses_answer), .allow = READER,
	 .parameters = {{"all", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"passphrase", READ, NODE(node_problems_passphrase)},
	{"summary", READ, NODE(node_summary_answer), .allow = TENANT,
	 .parameters = {{"skip_hidden", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"network", READ, NODE(node_network_answer), .allow = READER | TENANT,
	 .parameters = {{"exact", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"volatile", READ, NODE(node_summary_volatile), .allow = TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"act-as", READ, SESSION(ACT_AS), .allow = READER,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"token", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"members", READ, NODE(node_status_members), .allow = READER | TENANT,
	 .parameters = {{"brief", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"from", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"published", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			/* only this member and the members that it hosts */
			{"with_hosted", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"member", READ, NODE(node_details_answer), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"member-logo", READ, NODE(node_details_answer_logo), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"member-set", WRITE, ALONE(node_details_set), .allow = PUBLISHER | KEPT,
	 .effects = SIGNS | REVOCABLE,
	 .parameters = {{"contact", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"homepage", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"other_title", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"place", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"colour", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"site", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"logo", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"city", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"url", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"inbox", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"applications", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"description", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"host", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"interval", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"show", READ, NODE(node_show_answer), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"entry", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"entry_hash", CATALOG_VALUE_STRING, OPTIONAL,
			 CATALOG_ENTRY_PIN_HASH_DIGITS},
			{"unlinked", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"history", READ, NODE(node_history_answer), .allow = READER | TENANT | APPLICANT_NOT_FOUND,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"entry", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"entry_hash", CATALOG_VALUE_STRING, OPTIONAL,
			 CATALOG_ENTRY_PIN_HASH_DIGITS},
			{"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"coverage", READ, NODE(node_coverage_answer), .allow = TENANT,
	 .parameters = {{"by", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"hidden-counts", READ, NODE(node_display_counts), .allow = TENANT},
	{"growth", READ, NODE(node_growth_answer), .allow = TENANT},
	{"harvests", READ, NODE(node_harvests_answer), .allow = READER | TENANT},
	{"dead-links", READ, NODE(node_dead_links_answer),
	 .allow = READER | TENANT | NODE_REQUESTS_WITH_DIR,
	 .parameters = {{"after", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"usage", READ, NODE(node_usage_answer), .allow = READER | TENANT | NODE_REQUESTS_WITH_DIR,
	 .parameters = {{"from", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"to", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"only", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"by_month", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"lang", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"usage-plan", READ, NODE(node_usage_plan), .allow = READER},
	{"usage-store", WRITE, NODE(node_usage_store), .allow = PUBLISHER,
	 .parameters = {{"url", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX},
			{"page", CATALOG_VALUE_MAP, NEEDED, 0}}},
	{"prove", READ, NODE(node_prove_answer), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"absent", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"any_kind", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"entry", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"entry_hash", CATALOG_VALUE_STRING, OPTIONAL,
			 CATALOG_ENTRY_PIN_HASH_DIGITS},
			{"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"fork", READ, NODE(node_trust_answer_fork), .allow = TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"charter-line", READ, NODE(node_governing_line), .allow = TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"after", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"charter-conflict", READ, NODE(node_conflicts_answer), .allow = TENANT,
	 .parameters = {{"number", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"charter-motions", READ, NODE(node_council_list), .allow = TENANT},
	{"council", READ, NODE(node_council_list), .allow = READER | TENANT,
	 .parameters = {{"id", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HASH_HEX_BYTES - 1},
			{"earlier", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"brief", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-propose", WRITE, ALONE(node_motions_propose), .effects = AMENDS,
	 .report = node_trail_charter,
	 .parameters = {{"amendment", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
			{"note", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_REMARK_TEXT_BYTES_MAX},
			{"new_vote", CATALOG_VALUE_STRING, OPTIONAL, REASON_MAX},
			{"days", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-vote", WRITE, ALONE(node_motions_vote), .effects = AMENDS,
	 .report = node_trail_charter,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-object", WRITE, ALONE(node_motions_remark), .report = node_trail_charter,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"note", CATALOG_VALUE_STRING, NEEDED, CATALOG_REMARK_TEXT_BYTES_MAX},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-clear", WRITE, ALONE(node_motions_remark), .report = node_trail_charter,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"charter-carry", WRITE, ALONE(node_motions_carry), .effects = AMENDS},
	{"charter-submit", WRITE, NODE(node_governing_submit), .effects = AMENDS,
	 .report = node_trail_charter,
	 .parameters = {{"amendment", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
			{"force", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"replace", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HASH_HEX_BYTES - 1}}},
	{"officer-list", READ, NODE(node_officers_roster), .allow = READER},
	{"officer-add", WRITE, NODE(node_officers_roster), .effects = DECIDES,
	 .report = node_trail_officer,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
			{"origin", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX},
			{"rp_id", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"officer-remove", WRITE, NODE(node_officers_roster), .effects = DECIDES,
	 .report = node_trail_officer,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX}}},
	{"officer-invitation", READ, NODE(node_officers_roster), .allow = READER,
	 .parameters = {{"token", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX}}},
	{"officer-register", WRITE, NODE(node_officers_roster), .allow = PUBLISHER,
	 .effects = DECIDES, .report = node_trail_officer,
	 .parameters = {{"token", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"algorithm", CATALOG_VALUE_INT, NEEDED, 0},
			{"key", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"client_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"authenticator_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"officer-draft", READ, NODE(node_officers_draft), .allow = READER,
	 .parameters = {{"changes", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"officer-hiding", READ, NODE(node_powers_hiding), .allow = READER,
	 .parameters = {{"officer", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
			{"subject", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"officer-challenge", WRITE, NODE(node_officers_roster), .allow = PUBLISHER,
	 .parameters = {{"officer", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
			{"action", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"note", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_REMARK_TEXT_BYTES_MAX},
			{"marks", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_REMARK_MARKS_MAX},
			{"subject", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"officer-act", WRITE, ALONE(node_officers_act), .allow = PUBLISHER,
	 .effects = DECIDES | AMENDS, .report = node_trail_officer,
	 .parameters = {{"officer", CATALOG_VALUE_STRING, NEEDED, ACCOUNT_MAX},
			{"action", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"note", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_REMARK_TEXT_BYTES_MAX},
			{"marks", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_REMARK_MARKS_MAX},
			{"subject", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX},
			{"amendment", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"list", CATALOG_VALUE_STRING, OPTIONAL, NODE_CONTROL_REQUEST_MAX},
			{"nonce", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX},
			{"signature", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"client_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"authenticator_data", CATALOG_VALUE_STRING, NEEDED, PASSKEY_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"nodes", READ, NODE(node_delegation_list), .allow = TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"node-name", WRITE, ALONE(node_delegation_name), .report = node_trail_delegation,
	 .parameters = {{"key", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"role", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"days", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"addresses", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"renew", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"tell", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"node-withdraw", WRITE, ALONE(node_delegation_withdraw), .effects = REVOCABLE,
	 .report = node_trail_delegation,
	 .parameters = {{"key", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"search", READ, NODE(node_search_answer), .allow = TENANT,
	 .parameters = {SEARCH_FIELDS,
			{"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"sort", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"facets", CATALOG_VALUE_STRING, OPTIONAL, FACETS_MAX},
			{"values", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"titles", CATALOG_VALUE_BOOL, OPTIONAL,
			 0}, /* no snippets, terms of use or left_out */
			{"rarest", CATALOG_VALUE_BOOL, OPTIONAL, 0}, /* see struct catalog_query */
			{"explain", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"like", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"skip_tail", CATALOG_VALUE_BOOL, OPTIONAL,
			 0}, /* clears catalog_query.continues */
			{"skip_labels", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"skip_details", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"for_page", CATALOG_VALUE_BOOL, OPTIONAL,
			 0}, /* see struct catalog_query */
			{"partial", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"copies", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"semantic", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"others", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"changes", READ, NODE(node_changes_answer), .allow = TENANT,
	 .parameters = {SEARCH_FIELDS,
			{"partial", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"modified", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"like", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX},
			{"semantic", CATALOG_VALUE_STRING, OPTIONAL, LANG_MAX}}},
	{"reindex", WRITE, NODE(node_search_reindex),
	 .parameters = {{"begin", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"suggest", READ, NODE(node_search_suggest), .allow = TENANT,
	 .parameters = {{"text", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"export", READ, NODE(node_export_answer), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"after", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"titles", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"withdrawn", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"own", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"follow", READ, NODE(node_follow_answer), .allow = READER | TENANT,
	 .parameters = {{"after", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"hide", WRITE, NODE(node_hide_add), .effects = DECIDES, .report = node_trail_hiding,
	 .parameters = {{"targets", CATALOG_VALUE_LIST, NEEDED, 0},
			{"reason", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"note", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HIDING_NOTE_BYTES_MAX},
			{"until", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"unhide", WRITE, NODE(node_hide_remove), .effects = DECIDES, .report = node_trail_hiding,
	 .parameters = {{"targets", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"hidden", READ, NODE(node_hide_list), .allow = TENANT,
	 .parameters = {{"after", CATALOG_VALUE_STRING, OPTIONAL, NODE_HIDE_AFTER_BYTES_MAX}}},
	{"hosted", READ, NODE(node_hosting_answer), .allow = READER | GUEST},
	{"host-add", WRITE, NODE(node_hosting_add), .effects = DECIDES,
	 .report = node_trail_host_list,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES}}},
	{"host-remove", WRITE, NODE(node_hosting_remove), .effects = DECIDES,
	 .report = node_trail_host_list,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"yes", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"custody-create", WRITE, NODE(node_custody_create),
	 .allow = PUBLISHER | KEPT_ONLY | APPLICANT | NODE_REQUESTS_WITH_DIR,
	 .report = node_trail_custody,
	 .parameters = {{"title", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_CHARTER_TITLE_BYTES_MAX},
			{"country", CATALOG_VALUE_STRING, OPTIONAL, 2},
			{"sector", CATALOG_VALUE_STRING, OPTIONAL,
			 CATALOG_CHARTER_SECTOR_BYTES_MAX},
			{"fresh", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"custody-download", WRITE, SESSION(DOWNLOAD),
	 .allow = PUBLISHER | KEPT_ONLY | NODE_REQUESTS_WITH_DIR, .report = node_trail_custody,
	 .parameters = {{"passphrase", CATALOG_VALUE_STRING, NEEDED, NODE_PASSPHRASE_BYTES_MAX},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"custody-sign", WRITE, ALONE(node_kept_sign), .allow = PUBLISHER | KEPT_ONLY,
	 .effects = SIGNS | REVOCABLE,
	 .parameters = {{"succeeded", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"custody-sweep", WRITE, NODE(node_custody_sweep)},
	{"hosted-state", READ, NODE(node_hosted_state_answer), .allow = READER | NAMED_GUEST,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"since", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"held", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"entries", CATALOG_VALUE_LIST, OPTIONAL, 0}}},
	{"hosted-submit", WRITE, SESSION(SUBMIT), .allow = PUBLISHER | NAMED_GUEST,
	 .effects = DECIDES | IMPORTS, .report = node_trail_batch,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"bundle", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX},
			{"more", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"resend", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"rows", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"publication", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX}}},
	{"wait", LOOP, SESSION(LOOP),
	 .parameters = {{"vector", CATALOG_VALUE_STRING, OPTIONAL, 64},
			{"equal", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"timeout_ms", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"witness", LOOP, SESSION(LOOP), .allow = PUBLISHER,
	 .parameters = {{"count", CATALOG_VALUE_INT, NEEDED, 0},
			{"timeout_ms", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"keys", LOOP, SESSION(LOOP)},
	{"pull", LOOP, SESSION(LOOP)},
	{"confirm", LOOP, SESSION(LOOP),
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"size", CATALOG_VALUE_INT, NEEDED, 0}}},
	{"reader", READ, NODE(node_body_check_reader), .allow = TENANT},
	{"embedder", READ, NODE(node_embedding_check)},
	{"config", LOOP, SESSION(LOOP), .allow = READER | GUEST},
	{"hello", LOOP, SESSION(LOOP), .allow = READER | GUEST},
	{"stop", LOOP, SESSION(LOOP)},
	{"bundle-take", WRITE, NODE(node_bundle_take), .allow = SIGNER, .effects = IMPORTS,
	 .parameters = {{"items", CATALOG_VALUE_LIST, NEEDED, 0},
			{"replace", CATALOG_VALUE_LIST, OPTIONAL, 0}}},
	{"compare", READ, NODE(node_compare_answer), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"items", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
			{"created", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"absent_terms", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"review", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"yes", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"erase_older", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"verified", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"old", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"activity", READ, NODE(node_activity_answer), .allow = READER,
	 .parameters = {{"since", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"erasures", READ, NODE(node_erasures_answer), .allow = READER | TENANT,
	 .parameters = {{"member", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"from", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"file", READ, NODE(node_attached_file), .allow = READER | TENANT,
	 .parameters = {{"key", CATALOG_VALUE_STRING, NEEDED, CATALOG_HASH_HEX_BYTES - 1},
			{"name", CATALOG_VALUE_STRING, NEEDED, QUERY_MAX}}},
	{"files", READ, NODE(node_attached_files), .allow = READER | TENANT,
	 .parameters = {{"after", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_HASH_HEX_BYTES - 1},
			{"keys", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"names", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"origin", READ, NODE(node_origin_answer), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, CATALOG_ID_BYTES_MAX},
			{"listing", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"property", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES}}},
	{"publication", READ, NODE(node_publication_answer), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"before", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"source", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX},
			{"from", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"counts", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"mentions", READ, NODE(node_mentions_answer), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"phrase", CATALOG_VALUE_STRING, NEEDED, NODE_MENTIONS_PHRASE_BYTES}}},
	{"phrases", READ, NODE(node_mentions_answer), .allow = READER | TENANT | APPLICANT},
	{"overview", READ, NODE(node_overview_answer), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"q", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"phrase", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"ids", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"availability", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"state", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"source", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"sort", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"lang", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"after", CATALOG_VALUE_STRING, OPTIONAL, NODE_OVERVIEW_TEXT_BYTES},
			{"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"rotation", READ, NODE(node_revoked_rotation), .allow = READER | TENANT},
	{"rotation-begin", WRITE, NODE(node_cut_off_begin_rotation), .effects = DECIDES,
	 .parameters = {{"key", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"to_file", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"rotation-cancel", WRITE, NODE(node_cut_off_cancel_rotation), .effects = DECIDES},
	{"rotation-finish", WRITE, ALONE(node_cut_off_finish_rotation)},
	{"cut-off-check", READ, NODE(node_cut_off_check), .allow = TENANT,
	 .parameters = {{"body", CATALOG_VALUE_STRING, NEEDED, NODE_CONTROL_REQUEST_MAX}}},
	{"revoked", READ, NODE(node_revoked_list), .allow = READER | TENANT,
	 .parameters = {{"offset", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"limit", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"digest", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"dismissed", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"revoked-dismiss", WRITE, NODE(node_revoked_dismiss), .allow = PUBLISHER | TENANT,
	 .parameters = {{"digest", CATALOG_VALUE_STRING, NEEDED, AFTER_MAX}}},
	{"version", READ, NODE(node_compare_version), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"member", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"entry", CATALOG_VALUE_INT, OPTIONAL, 0}}},
	{"source-list", READ, NODE(node_source_answer_list), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"name", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX},
			{"automatic", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"counts", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-owners", READ, NODE(node_source_answer_owners),
	 .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"prefix", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"records", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"source-addresses", READ, NODE(node_source_answer_addresses),
	 .allow = READER | TENANT | APPLICANT},
	{"source-rows", READ, NODE(node_source_answer_rows), .allow = READER | TENANT | APPLICANT,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
			{"salt", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"cursor", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX + 1},
			{"waiting", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"edited", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"held", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-set", WRITE, SESSION(SOURCE), .allow = PUBLISHER | TENANT | APPLICANT_DRY,
	 .effects = DECIDES,
	 .parameters = {{"source", CATALOG_VALUE_MAP, NEEDED, 0},
			{"expected_revision", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"dry", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"adopt", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"source-remove", WRITE, SESSION(SOURCE), .allow = PUBLISHER | TENANT, .effects = DECIDES,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX}}},
	{"source-result", WRITE, NODE(node_source_write_answer), .allow = PUBLISHER | TENANT,
	 .effects = DECIDES,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"result", CATALOG_VALUE_MAP, NEEDED, 0}}},
	{"source-run", WRITE, NODE(node_source_write_answer), .allow = PUBLISHER | TENANT,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX}}},
	{"source-hold", WRITE, SESSION(SOURCE), .allow = PUBLISHER | TENANT, .effects = DECIDES,
	 .parameters = {{"name", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"hold", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"release", CATALOG_VALUE_LIST, OPTIONAL, 0}}},
	{"source-commit", WRITE, SESSION(SOURCE), .allow = PUBLISHER | TENANT, .effects = DECIDES,
	 .parameters = {{"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"rows", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"phrase", CATALOG_VALUE_STRING, OPTIONAL, ID_MAX}}},
	{"publish-begin", WRITE, SESSION(BEGIN), .allow = PUBLISHER | KEPT,
	 .effects = SIGNS | REVOCABLE,
	 .parameters = {{"items", CATALOG_VALUE_LIST, OPTIONAL, 0},
			{"withdraw_missing", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"only_restrict", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"absent_terms", CATALOG_VALUE_STRING, OPTIONAL, NAME_BYTES},
			{"withdraw_percent", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"from_portal", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"yes", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"dry", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"review", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"verified", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"erase_older", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"source", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"publication", CATALOG_VALUE_MAP, OPTIONAL, 0},
			{"account", CATALOG_VALUE_STRING, OPTIONAL, ACCOUNT_MAX},
			{"account_client", CATALOG_VALUE_STRING, OPTIONAL, AFTER_MAX},
			{"prefix", CATALOG_VALUE_STRING, OPTIONAL, CATALOG_PREFIX_BYTES_MAX},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-put", WRITE, RUN(node_publish_put), .allow = PUBLISHER | KEPT,
	 .effects = CONTINUES_RUN, .parameters = {{"items", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"publish-reject", WRITE, RUN(node_publish_reject), .allow = PUBLISHER | KEPT,
	 .effects = CONTINUES_RUN, .parameters = {{"ids", CATALOG_VALUE_LIST, NEEDED, 0}}},
	{"publish-hide", WRITE, RUN(node_publish_hide), .allow = PUBLISHER | KEPT,
	 .effects = DECIDES,
	 .parameters = {{"ids", CATALOG_VALUE_LIST, NEEDED, 0},
			{"reason", CATALOG_VALUE_STRING, NEEDED, NAME_BYTES},
			{"keep", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-withdraw", WRITE, RUN(node_publish_withdrawals), .allow = PUBLISHER | KEPT,
	 .effects = DECIDES,
	 .parameters = {{"items", CATALOG_VALUE_LIST, NEEDED, 0},
			{"more", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"publish-end", WRITE, SESSION(END), .allow = PUBLISHER | KEPT, .effects = REVOCABLE,
	 .parameters = {{"keep_missing", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"missing", CATALOG_VALUE_STRING, OPTIONAL, 8}}},
	{"publish-abort", WRITE, SESSION(ABORT), .allow = PUBLISHER | KEPT},
	{"withdraw", WRITE, ALONE(node_withdrawing_one), .allow = PUBLISHER | KEPT,
	 .effects = SIGNS | REVOCABLE,
	 .parameters = {{"id", CATALOG_VALUE_STRING, NEEDED, ID_MAX},
			{"reason", CATALOG_VALUE_STRING, OPTIONAL, REASON_MAX},
			{"erase", CATALOG_VALUE_BOOL, OPTIONAL, 0},
			{"expected_entry", CATALOG_VALUE_INT, OPTIONAL, 0},
			{"force_new_log", CATALOG_VALUE_BOOL, OPTIONAL, 0}}},
	{"via-identify", NODE_CONTROL_BAD, SESSION(VIA), .allow = SIGNER},
	{"via-back", NODE_CONTROL_BAD, SESSION(VIA), .allow = SIGNER},
	{"via-ready", NODE_CONTROL_BAD, SESSION(VIA), .allow = SIGNER},
};

size_t node_requests_count(void)
{
	return sizeof rows / sizeof *rows;
}

const struct node_requests_row *node_requests_find(const struct catalog_value *request)
{
	static const struct node_requests_row unknown = {.name = "", .kind = NODE_CONTROL_BAD};
	const struct catalog_value *op = catalog_value_get(request, "op");
	const char *name = catalog_value_text(op);

	if (name == NULL || strlen(name) != catalog_value_text_len(op))
		return &unknown;
	for (size_t i = 0; i < node_requests_count(); i++)
		if (strcmp(rows[i].name, name) == 0)
			return &rows[i];
	return &unknown;
}
