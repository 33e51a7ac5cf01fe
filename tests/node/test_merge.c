/* The merge rule: examples, and random histories against a model that stores plain values. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/ledger/publish/equivalent.h"
#include "catalog/model/scanned.h"
#include "node/source/gate.h"
#include "node/source/merge.h"
#include "node/source/merge_columns.h"

#define SEED     20261227
#define FILES(x) ",'distribution':[" x "]"
#define A(x)     "{'downloadURL':'https://example.org/a'" x "}"
#define B(x)     "{'downloadURL':'https://example.org/b'" x "}"
#define CC(x)    ",'license':'https://creativecommons.org/licenses/" x "/4.0/'"
#define ACCESS(x)                                                                                  \
	",'accessRights':'http://publications.europa.eu/resource/authority/access-right/" x "'"
#define V(x) ",'version':'" x "'"
#define D(x) ",'description':{" x "}"
#define HEX  "0123456789abcdef0123456789abcdef"
#define SCAN                                                                                       \
	",'extra':{'fedcat:scan':{'date':'2026-01-02','size':5,'sha256':'" HEX HEX "','added':[]}" \
	"}"

static struct node_base_source source;
static struct catalog_value *pool; /* owns the values of a test */

static int begin(void **state)
{
	(void)state;
	pool = catalog_value_new_list();
	return node_base_source_init("salt", NULL, &source);
}

static int end(void **state)
{
	(void)state;
	catalog_value_free(pool);
	return 0;
}

static struct catalog_value *pooled(struct catalog_value *value)
{
	if (value != NULL)
		assert_int_equal(catalog_value_append(pool, value), 0);
	return value;
}

/* JSON with single quotes. Text that is empty or starts with a comma continues a listing. */
static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value = NULL;
	char text[2000];

	(void)snprintf(text, sizeof text,
		       *json == ',' || *json == '\0' ? "{'title':{'en':'Rice'}%s}" : "%s", json);
	for (char *at = text; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	if (catalog_json_read((struct catalog_span){(uint8_t *)text, strlen(text)}, &value, NULL) !=
	    0)
		fail_msg("invalid JSON: %s", text);
	return pooled(value);
}

static bool are_equivalent(const struct catalog_value *a, const struct catalog_value *b)
{
	struct catalog_buffer x = {0}, y = {0};
	bool is_same = false;

	assert_int_equal(catalog_value_encode(a, &x) | catalog_value_encode(b, &y), 0);
	assert_int_equal(catalog_equivalent_listing(catalog_buffer_span(&x),
						    catalog_buffer_span(&y), &is_same),
			 0);
	catalog_buffer_close(&x);
	catalog_buffer_close(&y);
	return is_same;
}

static void store_base(struct node_merge_input *input, struct catalog_buffer *base)
{
	assert_int_equal(node_base_from_text(catalog_value_text(pooled(node_base_to_value(
						     catalog_buffer_span(base)))),
					     base),
			 0);
	input->base.bytes = (const uint8_t *)catalog_value_text(
		pooled(catalog_value_new_string_n((char *)base->bytes, base->len)));
	input->base.len = base->len;
	catalog_buffer_close(base);
}

/* Merge a record and store the result as the daemon does. Returns the number of conflicts. */
static size_t run(struct node_merge_input *input, const struct catalog_value *record)
{
	struct node_merge_result result;

	input->source = &source;
	input->record = record;
	if (node_merge_record(input, &result) != 0)
		fail_msg("%s: expected %s", result.problem.path, result.problem.expected);
	pooled(result.listing);
	if (input->listing == NULL || !are_equivalent(input->listing, result.listing))
		input->listing = result.listing;
	store_base(input, &result.base);
	return catalog_value_count(pooled(result.conflicts));
}

static struct node_merge_input edited(const char *record, const char *listing)
{
	struct node_merge_input input = {0};

	assert_int_equal(run(&input, parse(record)), 0);
	input.listing = parse(listing);
	return input;
}

#define T(texts) "{'title':{" texts "}}"

static void examples(void **state)
{
	static const struct {
		const char *before, *edit, *after, *merged;
		size_t conflicts, repeated;
	} cases[] = {
		{CC("by"), CC("by-sa"), CC("by-nc"), CC("by-nc"), 1, 0},
		{CC("by-sa"), CC("by-nc"), CC("by"), CC("by-nc"), 1, 1},
		{CC("by-nc"), CC("by"), CC("by-nc") V("2"), CC("by") V("2"), 0, 0},
		{CC("by"), CC("by-sa"), ",'license':'Staff only'", ",'license':'Staff only'", 1, 0},
		{"", ACCESS("PUBLIC"), ACCESS("RESTRICTED"), ACCESS("RESTRICTED"), 1, 0},
		{"", ACCESS("NON_PUBLIC"), ACCESS("RESTRICTED"), ACCESS("NON_PUBLIC"), 1, 1},
		{FILES(A("")), FILES(A(CC("by"))), FILES(A(CC("by-nd"))), FILES(A(CC("by-nd"))), 1,
		 0},
		{FILES(A("")), "", FILES(A("") "," B("")), FILES(B("")), 0, 0},
		{FILES(A("")), "", FILES(A(",'byteSize':1")), "", 1, 1},
		{FILES(A("")), "", FILES(B("")), "", 1, 1},
		{FILES(A("")), FILES(A("") "," B("")), "", FILES(B("")), 0, 0},
		{FILES(A("")), FILES(A(",'byteSize':1")), "", FILES(A(",'byteSize':1")), 1, 1},
		{FILES(A(",'id':'1'")), FILES(A(",'id':'1'" CC("by"))), FILES(B(",'id':'1'")),
		 FILES(B(",'id':'1'" CC("by"))), 0, 0},
		{FILES(A("") "," A("")), FILES(A("") "," A("")) V("1"), FILES(A("")),
		 FILES(A("")) V("1"), 0, 0},
		{FILES(A("")), FILES(A(SCAN)), FILES(A("")) ",'modified':'2026'",
		 FILES(A("")) ",'modified':'2026'", 0, 0},
		{FILES(A("")), FILES(A(SCAN)), FILES(A("")), FILES(A(SCAN)), 0, 0},
		{D("'und':'a'"), D("'und':'b'"), D("'es':'a'"), D("'es':'b'"), 0, 0},
		{D("'und':'a'"), D("'und':'b'"), D("'es':'c'"), D("'es':'b'"), 1, 1},
		{D("'und':'a'"), "", D("'es':'a'"), "", 0, 0},
		{D("'und':'a'"), "", D("'es':'c'"), "", 1, 1},
		{D("'en':'a'"), D("'en':'b'"), D("'es':'a','fr':'c'"), D("'es':'b','fr':'c'"), 0,
		 0},
		{D("'en':'a'"), D("'en':'b'"), D("'es':'c'"), D("'en':'b','es':'c'"), 1, 1},
		{FILES(A(D("'und':'a'"))), FILES(A(D("'und':'b'"))), FILES(A(D("'es':'a'"))),
		 FILES(A(D("'es':'b'"))), 0, 0},
		{T("'und':'a'"), T("'und':'a','en':'x'"), T("'und':'a'"), T("'und':'a','en':'x'"),
		 0, 0},
		{T("'und':'a'"), T("'und':'a','en':'x'"), T("'und':'b'"), T("'und':'b','en':'x'"),
		 1, 1},
		{T("'und':'a'"), T("'und':'a','en':'x'"), T("'zh':'a'"), T("'zh':'a','en':'x'"), 0,
		 0},
		{T("'und':'a'"), T("'und':'a','en':'x'"), T("'zh':'b'"), T("'zh':'b','en':'x'"), 1,
		 1},
		{T("'und':'a'"), T("'und':'b','en':'x'"), T("'und':'b'"), T("'und':'b','en':'x'"),
		 0, 0},
		{T("'zh':'a'"), T("'zh':'a','en':'x'"), T("'zh':'a','fr':'b'"),
		 T("'zh':'a','fr':'b','en':'x'"), 0, 0},
		{T("'zh':'a','en':'x'"), T("'zh':'a','en':'y'"), T("'zh':'b','en':'x'"),
		 T("'zh':'b','en':'y'"), 1, 1},
		{T("'zh':'a','en':'x'"), T("'zh':'a','en':'x'"), T("'zh':'b','en':'x'"),
		 T("'zh':'b','en':'x'"), 0, 0},
		{",'keyword':{'en':['a','b']}", "", ",'keyword':{'en':['b','a']}", "", 0, 0},
		{V("1") ",'original':{'/version':'x'}", V("2"),
		 V("1") CC("by") ",'original':{'/version':'x','/license':'y'}",
		 V("2") CC("by") ",'original':{'/license':'y'}", 0, 0},
		{",'original':{'/contact':'Ann'}", "", V("1") ",'original':{'/contact':'Ann'}",
		 V("1"), 0, 0},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct node_merge_input input = edited(cases[i].before, cases[i].edit);

		for (int again = 0; again < 2; again++)
			if (run(&input, parse(cases[i].after)) !=
				    (again ? cases[i].repeated : cases[i].conflicts) ||
			    !are_equivalent(input.listing, parse(cases[i].merged)))
				fail_msg("case %zu, run %d", i, again);
	}
}

static void an_answer_or_an_edit_settles_an_english_title(void **state)
{
	const char *const results[] = {T("'und':'b'"), T("'und':'b','en':'x'"),
				       T("'und':'b','en':'y'")};

	(void)state;
	for (size_t i = 0; i < COUNT(results); i++) {
		struct node_merge_input input = edited(T("'und':'a'"), T("'und':'a','en':'x'"));

		assert_int_equal(run(&input, parse(T("'und':'b'"))), 1);
		input.take = i == 0 ? parse("['']") : NULL;
		input.keep = i == 1 ? parse("['']") : NULL;
		input.listing = i == 2 ? parse(results[i]) : input.listing;
		for (int again = 0; again < 2; again++) {
			assert_int_equal(run(&input, parse(T("'und':'b'"))), 0);
			assert_true(are_equivalent(input.listing, parse(results[i])));
			input.take = input.keep = NULL;
		}
		assert_int_equal(run(&input, parse(T("'und':'c'"))), i > 0);
	}
}

#define TD(titles, descriptions) "{'title':{" titles "},'description':{" descriptions "}}"

static void a_changed_description_questions_only_its_own_english(void **state)
{
	const char *first = TD("'und':'a'", "'und':'c'"), *changed = TD("'und':'a'", "'und':'d'");
	struct node_merge_input input =
		edited(first, TD("'und':'a','en':'x'", "'und':'c','en':'y'"));

	(void)state;
	assert_int_equal(run(&input, parse(first)), 0);
	assert_int_equal(run(&input, parse(changed)), 1);
	input.take = parse("['']");
	assert_int_equal(run(&input, parse(changed)), 0);
	assert_true(are_equivalent(input.listing, parse(TD("'und':'a','en':'x'", "'und':'d'"))));
}

static void a_removed_description_questions_its_english(void **state)
{
	struct node_merge_input input =
		edited(TD("'und':'a'", "'und':'c'"), TD("'und':'a'", "'und':'c','en':'y'"));

	(void)state;
	for (int again = 0; again < 2; again++) {
		assert_int_equal(run(&input, parse(T("'und':'a'"))), 1);
		assert_true(are_equivalent(input.listing, parse(TD("'und':'a'", "'en':'y'"))));
	}
	input.take = parse("['']");
	assert_int_equal(run(&input, parse(T("'und':'a'"))), 0);
	assert_true(are_equivalent(input.listing, parse(T("'und':'a'"))));
}

static void a_reordered_choice_is_no_edit(void **state)
{
	const char *first = V("1") ",'original':{'/version':['1','2']}";
	struct node_merge_input input = edited(first, first);

	(void)state;
	assert_int_equal(run(&input, parse(V("2") ",'original':{'/version':['2','1']}")), 0);
	assert_int_equal(run(&input, parse(V("3"))), 0);
	assert_true(are_equivalent(input.listing, parse(V("3"))));
}

static void defaults_fill_only_empty_properties(void **state)
{
	struct node_merge_input input = edited("", V("mine"));

	(void)state;
	assert_int_equal(
		node_base_source_init("salt", parse("{'version':'1'" CC("by") "}"), &source), 0);
	assert_int_equal(run(&input, parse("")), 0);
	assert_true(are_equivalent(input.listing, parse(V("mine") CC("by"))));
	assert_int_equal(run(&input, parse(FILES(A(CC("by-nc"))))), 0);
	assert_null(catalog_value_get(input.listing, "license"));
}

#define SAMPLE_URL(name) "'https://example.org/files/" HEX HEX "/" name "'"
#define SAMPLE(name)                                                                               \
	",'extra':{'sampleURL':" SAMPLE_URL(name) "}" FILES("{'downloadURL':" SAMPLE_URL(name) "}")

static void an_undo_removes_a_sample_while_a_term_waits(void **state)
{
	static const struct {
		const char *record, *merged;
		bool is_complete;
	} cases[] = {
		{"", ACCESS("RESTRICTED"), true},
		{SAMPLE("old.csv"), ACCESS("RESTRICTED"), true},
		{"", ACCESS("RESTRICTED") SAMPLE("wrong.csv"), false},
	};
	const struct node_gate gate = {.care = NODE_ASKS_IF_LOOSER,
				       .statement = NODE_STATES_ABSENCE,
				       .listing = parse(ACCESS("RESTRICTED") SAMPLE("wrong.csv"))};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct node_merge_input input = {.listing = gate.listing,
						 .gate = &gate,
						 .is_complete = cases[i].is_complete};

		assert_true(run(&input, parse(cases[i].record)) > 0);
		assert_true(catalog_value_equal(input.listing, parse(cases[i].merged)));
	}
}

static void edits_that_do_not_fit_yield_only_to_stricter_terms(void **state)
{
	struct node_merge_input input = edited("", V(HEX HEX HEX));
	struct node_merge_result result;

	(void)state;
	input.bytes_max = 140;
	input.record = parse(FILES(A("")));
	assert_int_equal(node_merge_record(&input, &result), -EBADMSG);
	assert_string_equal(result.problem.expected, "at most 140 bytes");
	node_merge_close(&result);
	assert_int_equal(run(&input, parse(ACCESS("RESTRICTED"))), 1);
	assert_true(are_equivalent(input.listing, input.record));
}

#define FIELDS 6

/* A listing in which each field has the given number, or is absent for 0. */
static struct catalog_value *model(const int values[FIELDS], bool is_reversed)
{
	static const char *const keys[FIELDS] = {"version", "fr", "a/b", "format", "format", "de"};
	char parts[FIELDS][40] = {""}, text[1000];

	for (size_t i = 0; i < FIELDS; i++)
		if (values[i] != 0)
			(void)snprintf(parts[i], sizeof parts[i], ",'%s':'v%d'", keys[i],
				       values[i]);
	(void)snprintf(text, sizeof text,
		       "%s,'description':{'en':'x'%s},'extra':{'k':1%s}" FILES(
			       "{'id':'%d'%s},{'id':'%d'%s}," A(",'title':{'en':'x'%s}")),
		       parts[0], parts[1], parts[2], is_reversed, parts[3 + is_reversed],
		       !is_reversed, parts[4 - is_reversed], parts[5]);
	return parse(text);
}

static void random_histories_follow_the_rule(void **state)
{
	enum { TAKE, KEEP, RESET };
	int record[FIELDS] = {0}, listing[FIELDS] = {0}, base[FIELDS] = {0};
	struct node_merge_input input = {0};
	struct catalog_buffer bytes = {0};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	run(&input, model(record, false));
	for (int step = 0; step < 1000; step++) {
		int decision = rand_r(&seed) % 12, field = rand_r(&seed) % FIELDS;
		size_t conflicts = 0, edits = 0;
		struct catalog_value *paths;

		record[field] = rand_r(&seed) % 4;
		field = rand_r(&seed) % FIELDS;
		listing[field] = rand_r(&seed) % 4;
		input.listing = model(listing, rand_r(&seed) % 2);
		assert_int_equal(node_merge_edits_find(&source, input.base, input.listing, &paths),
				 0);
		input.take = decision == TAKE ? paths : NULL;
		input.keep = decision == KEEP ? paths : NULL;
		if (decision == RESET) {
			assert_int_equal(node_merge_edits_reset(&source, input.base, input.listing,
								paths, &bytes),
					 0);
			store_base(&input, &bytes);
		}
		for (size_t i = 0; i < FIELDS; i++) {
			edits += listing[i] != base[i];
			if (listing[i] == base[i] || decision == TAKE || decision == RESET)
				listing[i] = record[i];
			if (listing[i] == record[i] || decision == KEEP)
				base[i] = record[i];
			conflicts += base[i] != record[i];
		}
		assert_int_equal(catalog_value_count(pooled(paths)), edits);
		for (int again = 0; again < 2; again++) {
			assert_int_equal(run(&input, model(record, rand_r(&seed) % 2)), conflicts);
			assert_true(are_equivalent(input.listing, model(listing, false)));
			input.take = input.keep = NULL;
		}
		assert_int_equal(catalog_value_encode(input.record, &bytes), 0);
		assert_int_equal(
			node_base_is_current(&source, input.base, catalog_buffer_span(&bytes)),
			conflicts == 0);
		catalog_buffer_close(&bytes);
	}
}

#define ATTACHED                                                                                   \
	"{'downloadURL':'https://inbox.example.org/files/" HEX HEX "/a.csv','byteSize':5,"         \
	"'checksum':{'algorithm':'sha256','value':'" HEX HEX "'}" SCAN "}"

static void an_attached_file_stays_even_without_a_base(void **state)
{
	struct node_merge_input input = {.listing = parse(FILES(A("") "," ATTACHED))};

	(void)state;
	assert_int_equal(run(&input, parse(FILES(B("")))), 0);
	assert_true(are_equivalent(input.listing, parse(FILES(B("") "," ATTACHED))));
	assert_int_equal(run(&input, parse(",'modified':'2026-05-01'")), 0);
	assert_true(
		are_equivalent(input.listing, parse(",'modified':'2026-05-01'" FILES(ATTACHED))));
}

static void every_difference_conflicts_if_the_base_was_lost(void **state)
{
	struct node_gate gate = {.history = NODE_HISTORY_LOST_ROWS};
	struct node_merge_input input = {.listing = parse(V("1")), .gate = &gate};

	(void)state;
	for (int i = 0; i < 2; i++) {
		assert_int_equal(run(&input, parse(V("2") FILES(A("")))), 2);
		assert_true(are_equivalent(input.listing, parse(V("1"))));
		gate.history = NODE_HISTORY_TRUSTED; /* the new base keeps the questions open */
	}
}

static void new_values_wait_after_a_lost_removal(void **state)
{
	struct node_gate gate = {0};
	struct node_merge_input input = {.gate = &gate};

	(void)state;
	assert_int_equal(run(&input, parse(V("1") D("'en':'Calls'"))), 0);
	gate.history = NODE_HISTORY_LOST_REMOVAL;
	for (int i = 0; i < 2; i++) {
		assert_int_equal(run(&input, parse(V("2") FILES(A("")) ACCESS("RESTRICTED"))), 2);
		assert_true(are_equivalent(input.listing, parse(V("1") ACCESS("RESTRICTED"))));
		gate.history = NODE_HISTORY_TRUSTED; /* each value needs its own answer */
	}
	assert_int_equal(run(&input, parse(ACCESS("RESTRICTED"))), 0);
	assert_true(are_equivalent(input.listing, parse(ACCESS("RESTRICTED"))));
}

static void a_held_row_does_not_apply_a_doubtful_term(void **state)
{
	struct node_gate gate = {.history = NODE_HISTORY_LOST_REMOVAL};
	struct node_merge_input input = edited("", "");

	(void)state;
	input.gate = &gate;
	input.is_held = true;
	(void)run(&input, parse(",'rights':{'en':'Ask the agent'}" ACCESS("RESTRICTED")));
	assert_true(are_equivalent(input.listing, parse(ACCESS("RESTRICTED"))));
}

static void an_omitted_column_does_not_undo_a_lost_removal(void **state)
{
	struct node_gate gate = {.history = NODE_HISTORY_LOST_REMOVAL,
				 .changes = parse("{'omitted':{'description':true}}")};
	struct node_merge_input input =
		edited(D("'en':'Calls by agent. Notes'"), D("'en':'Calls. Notes'"));

	(void)state;
	input.gate = &gate;
	assert_int_equal(run(&input, parse(D("'en':'Calls by agent.'"))), 1);
	assert_true(are_equivalent(input.listing, parse(D("'en':'Calls. Notes'"))));
}

/* A listing with a column for each pair of characters: its name, and its description or "-".  A
 * first pair with the name T describes the table. */
static struct catalog_value *with_columns(const char *pairs)
{
	char json[400] = ",'extra':{'tables':[{'columns':[";

	if (pairs[0] == 'T') {
		(void)snprintf(json, sizeof json,
			       ",'extra':{'tables':[{'description':'%c','columns':[", pairs[1]);
		pairs += 3;
	}
	for (const char *at = pairs; *at != '\0'; at += 2 + (at[2] == ' ')) {
		char text[24] = "";

		if (at[1] != '-')
			(void)snprintf(text, sizeof text, ",'description':'%c'", at[1]);
		(void)snprintf(json + strlen(json), sizeof json - strlen(json), "{'name':'%c'%s}%s",
			       at[0], text, at[2] != '\0' ? "," : "]}]}");
	}
	return parse(*pairs != '\0' ? json : "");
}

/* The second run has no answer and no sign of a loss, and must change nothing. */
static void expect_columns(struct node_merge_input *input, const char *record, size_t questions,
			   const char *listing)
{
	for (int i = 0; i < 2; i++) {
		if (run(input, with_columns(record)) != questions ||
		    !are_equivalent(input->listing, with_columns(listing)))
			fail_msg("run %d of \"%s\": expected \"%s\" and %zu questions", i, record,
				 listing, questions);
		input->keep = input->take = NULL;
		input->gate = NULL;
	}
}

static void doubtful_columns_wait(void **state)
{
	static const struct {
		bool has_lost_removal;
		const char *before, *edit, *after, *safe, *accepted; /* no before: a lost base */
	} cases[] = {
		{true, "a1", "a1", "a1 b1", "a1", "a1 b1"},
		{true, "a1 b1", "a1 b1", "c1 a2", "a1", "c1 a2"},
		{true, "a1", "a-", "a1 b1", "a-", "a- b1"},
		{true, "a1 b2", "a3 b2 d4", "a1 b1", "a3 b2 d4", "a3 b1 d4"},
		{true, "a1 b2", "b2", "a1 b3", "b2", "b3"},
		{true, "a1 b2", "b2", "a3 b2", "b2", "b2 a3"},
		{true, "a1 b2 c3", "a4 b2 c3", "a1 b-", "a4 b-", "a4 b-"},
		{true, "", "", "a1", "", "a1"},
		{false, "a1 b2", "a3 b2", "c1 b4 d5", "b4 d5", "b4 d5 c1"},
		{false, "a1 b2", "b2", "c1 b2", "b2", "b2 c1"},
		{false, "a1", "a2", "b3", "b3", "b3"},
		{false, "T1 a1", "T1 a2", "T2 a1", "T2 a2", "T2 a2"},
		{false, "a1", "a2", "T2 a1", "T2 a2", "T2 a2"},
		{false, "T1 a1", "T2 a1", "T1 a2", "T2 a2", "T2 a2"},
		{false, "T1 a1", "T2 a1", "T3 a1", "T2 a1", "T3 a1"},
		{true, "T1 a1", "T1 a2", "a1", "a2", "a2"},
		{true, "T1 a1", "T1 a2", "T2 a1", "T1 a2", "T2 a2"},
		{true, "T1 a1", "a1", "T1 a2", "a1", "a2"},
		{false, NULL, "a2 b2", "a1 c1", "a2", "a1 c1"},
		{false, NULL, "a1 b2", "a1", "a1", "a1"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct node_gate gate = {
			.history = cases[i].has_lost_removal ? NODE_HISTORY_LOST_REMOVAL
				   : cases[i].before == NULL ? NODE_HISTORY_LOST_ROWS
							     : NODE_HISTORY_TRUSTED};
		struct node_merge_input input = {0}, refused;

		if (cases[i].before != NULL)
			expect_columns(&input, cases[i].before, 0, cases[i].before);
		input.listing = with_columns(cases[i].edit);
		input.gate = &gate;
		expect_columns(&input, cases[i].after,
			       strcmp(cases[i].safe, cases[i].accepted) != 0, cases[i].safe);
		refused = input;
		refused.keep = input.take = parse("['']");
		expect_columns(&refused, cases[i].after, 0, cases[i].safe);
		expect_columns(&input, cases[i].after, 0, cases[i].accepted);
	}
}

static void a_refused_column_is_offered_again_when_it_changes(void **state)
{
	struct node_gate gate = {.history = NODE_HISTORY_LOST_REMOVAL};
	struct node_merge_input input = {0};

	(void)state;
	expect_columns(&input, "a1", 0, "a1");
	input.listing = with_columns("a2");
	input.gate = &gate;
	input.keep = parse("['/extra/tables']");
	expect_columns(&input, "a1 b1", 0, "a2");
	expect_columns(&input, "a1 b3", 1, "a2");
	input.take = parse("['/extra/tables']");
	expect_columns(&input, "a1 b3", 0, "a2 b3");
	expect_columns(&input, "a1 b4", 0, "a2 b4");
	input.take = parse("['/extra/tables']"); /* the answer outlasts its question */
	expect_columns(&input, "a1", 0, "a2");
}

static void a_question_has_only_the_columns_that_differ(void **state)
{
	int error = 0;
	const struct catalog_value *abridged = pooled(node_merge_columns_abridge(
		&error, parse("[{'name':'t','columns':[1]},{'name':'u','columns':[2,3]}]"),
		parse("[{'name':'t','columns':[1]},{'name':'u','columns':[2,4]}]")));

	(void)state;
	assert_int_equal(error, 0);
	assert_true(catalog_value_equal(abridged, parse("[{'name':'u','columns':[3]}]")));
}

static void tables_of_another_shape_wait_as_a_whole(void **state)
{
	static const char old[] = ",'extra':{'tables':[{'columns':['a']}]}";
	struct node_gate gate = {.history = NODE_HISTORY_LOST_REMOVAL};
	struct node_merge_input input = edited(old, old);

	(void)state;
	input.gate = &gate;
	assert_int_equal(run(&input, parse(",'extra':{'tables':[{'columns':['b']},5]}")), 1);
	assert_true(are_equivalent(input.listing, parse(old)));
}

static void added_tables_conflict_if_the_base_was_lost(void **state)
{
	struct node_gate gate = {.history = NODE_HISTORY_LOST_ROWS};
	struct node_merge_input input = {.listing = with_columns("a1"), .gate = &gate};

	(void)state;
	expect_columns(&input, "", 1, "a1");
}

static void new_and_removed_values_are_recognised(void **state)
{
	static const struct {
		const char *old, *now;
		bool reveals, removes;
	} cases[] = {
		{V("1"), V("1"), false, false},
		{V("1"), V("2"), true, true},
		{"", ",'rights':{'en':'Ask first'}", true, false},
		{"", ",'accessRights':'Ask first'", true, false},
		{",'accessRights':'Public'", ",'accessRights':'On request'", false, false},
		{V("1"), "", false, true},
		{D("'en':'a'"), D("'fr':'a'"), true, true},
		{CC("by"), ACCESS("RESTRICTED") ",'modified':'2026-05-01'", false, false},
		{FILES(A("") "," B("")), FILES(B("") "," A(",'byteSize':5")), false, false},
		{FILES(A("") "," B("")), FILES(B("")), false, true},
		{FILES(A("")), FILES(A(D("'en':'a'"))), true, false},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		const struct catalog_value *old = parse(cases[i].old), *now = parse(cases[i].now);

		assert_int_equal(node_gate_reveals(old, now), cases[i].reveals);
		assert_int_equal(node_gate_reveals(now, old), cases[i].removes);
	}
}

static void an_attached_file_returns_with_its_profile(void **state)
{
	struct node_merge_input input = {.listing = parse("")};

	(void)state;
	assert_int_equal(run(&input, parse(FILES(ATTACHED))), 0);
	assert_true(catalog_scanned_any(input.listing));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
TEST_MAIN("merge", TEST(examples), TEST(a_reordered_choice_is_no_edit),
	  TEST(an_answer_or_an_edit_settles_an_english_title),
	  TEST(a_removed_description_questions_its_english),
	  TEST(a_changed_description_questions_only_its_own_english),
	  TEST(defaults_fill_only_empty_properties),
	  TEST(an_attached_file_stays_even_without_a_base),
	  TEST(every_difference_conflicts_if_the_base_was_lost),
	  TEST(new_values_wait_after_a_lost_removal), TEST(new_and_removed_values_are_recognised),
	  TEST(a_held_row_does_not_apply_a_doubtful_term),
	  TEST(an_omitted_column_does_not_undo_a_lost_removal), TEST(doubtful_columns_wait),
	  TEST(a_refused_column_is_offered_again_when_it_changes),
	  TEST(a_question_has_only_the_columns_that_differ),
	  TEST(tables_of_another_shape_wait_as_a_whole),
	  TEST(added_tables_conflict_if_the_base_was_lost),
	  TEST(an_attached_file_returns_with_its_profile),
	  TEST(an_undo_removes_a_sample_while_a_term_waits),
	  TEST(edits_that_do_not_fit_yield_only_to_stricter_terms),
	  TEST(random_histories_follow_the_rule))
