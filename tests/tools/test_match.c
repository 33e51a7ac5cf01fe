/* Identity of records without an identifier. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "node/source/base.h"
#include "node/source/fields.h"
#include "node/source/ids/match.h"
#include "node/source/ids/pairing.h"

#define SEED 20261227
#define ROWS 8
#define URL  "https://example.org/"

/* For a stored row, state is its state or hold; for a record, "rejected", "held" or NULL. */
struct row {
	const char *title, *description, *link, *state, *format, *file;
};

struct outcome {
	char id[ROWS][20], renamed[ROWS][20], withheld[ROWS][20];
	unsigned rejected;
};

static struct node_match *match;
static char salt[16] = "salt";

static struct catalog_value *listing_of(const struct row *row)
{
	struct catalog_value *listing = catalog_map_new();

	catalog_map_value(&listing, "title",
			  catalog_map_of("en", catalog_value_new_string(row->title)));
	if (row->description != NULL)
		catalog_map_value(&listing, "description",
				  catalog_map_of("en", catalog_value_new_string(row->description)));
	catalog_map_optional(&listing, "landingPage", row->link);
	if (row->format != NULL) {
		struct catalog_value *files = catalog_value_new_list(), *file = catalog_map_new();

		catalog_map_text(&file, "format", row->format);
		catalog_map_optional(&file, "downloadURL", row->file);
		assert_int_equal(catalog_map_append(&file, files), 0);
		catalog_map_value(&listing, "distribution", files);
	}
	catalog_map_text(&listing, "license", URL "terms");
	catalog_map_text(&listing, "issued", "2026");
	return listing;
}

static int note(void *arg, const struct catalog_reader_record *record,
		const struct catalog_value *repairs)
{
	struct outcome *outcome = arg;
	int i = record->place[0] - '0';

	(void)repairs;
	outcome->rejected += record->problem != NULL;
	assert_string_equal(outcome->id[i], "");
	(void)snprintf(outcome->id[i], sizeof outcome->id[i], "%s",
		       record->id != NULL ? record->id : "-");
	if (node_match_renamed(match) != NULL)
		(void)snprintf(outcome->renamed[i], sizeof outcome->renamed[i], "%s",
			       node_match_renamed(match));
	if (node_match_withheld(match) != NULL)
		(void)snprintf(outcome->withheld[i], sizeof outcome->withheld[i], "%s",
			       node_match_withheld(match));
	return 0;
}

/* The rows get the ids "p-A", "p-B", ... */
static void add_rows(const struct row *rows)
{
	struct catalog_value *list = catalog_value_new_list();
	struct node_base_source source;
	struct node_base_keys keys;

	assert_int_equal(node_base_source_init(salt, NULL, &source), 0);
	for (int i = 0; i < ROWS && rows[i].title != NULL; i++) {
		struct catalog_value *listing = listing_of(&rows[i]), *row = catalog_map_new();
		uint32_t file;

		assert_int_equal(node_fields_first_file(&source, listing, &file), 0);
		catalog_map_count(&row, "file", file);
		assert_int_equal(node_base_keys_of(&source, listing, &keys), 0);
		catalog_map_text(&row, "id", (char[]){'p', '-', (char)('A' + i), '\0'});
		catalog_map_text(&row, "state", rows[i].state != NULL ? rows[i].state : "listed");
		if (rows[i].state != NULL && strcmp(rows[i].state, "listed") != 0 &&
		    strcmp(rows[i].state, "withdrawn") != 0)
			catalog_map_value(
				&row, "hold",
				catalog_map_of("reason", catalog_value_new_string(rows[i].state)));
		catalog_map_value(&row, "keys", node_base_keys_to_value(&keys));
		assert_int_equal(catalog_map_append(&row, list), 0);
		catalog_value_free(listing);
	}
	assert_int_equal(node_match_add_rows(match, list), 0);
	catalog_value_free(list);
}

/* Each odd stride gives another order of the records. */
static struct outcome run(const struct row *rows, const struct row *records, int stride,
			  const struct catalog_value *renames)
{
	static const struct catalog_problem problem = {.path = "/issued"};
	struct outcome outcome = {0};
	struct node_match_options options = {
		.salt = salt, .prefix = "p-", .renames = renames, .each = note, .arg = &outcome};

	assert_int_equal(node_match_new(&options, &match), 0);
	add_rows(rows);
	for (int k = 1; k <= ROWS; k++) {
		int i = k * stride % ROWS;
		char place[] = {(char)('0' + i), '\0'}, id[CATALOG_ID_BYTES_MAX + 1];
		struct catalog_reader_record record = {.place = place, .id = id};
		struct catalog_buffer bytes = {0};
		struct catalog_value *listing;

		if (records[i].title == NULL)
			continue;
		listing = listing_of(&records[i]);
		assert_int_equal(catalog_value_encode(listing, &bytes) |
					 catalog_id_make(records[i].title, id),
				 0);
		if (records[i].state == NULL)
			record.encoded = catalog_buffer_span(&bytes);
		else if (strcmp(records[i].state, "held") == 0)
			record.hidden = CATALOG_READER_PRIVATE;
		else
			record.problem = &problem;
		assert_int_equal(node_match_record(match, &record, NULL), 0);
		catalog_buffer_close(&bytes);
		catalog_value_free(listing);
	}
	assert_int_equal(node_match_finish(match), 0);
	node_match_free(match);
	return outcome;
}

#define R(...) {.title = __VA_ARGS__}

static void examples(void **state)
{
	static const struct {
		struct row rows[ROWS], records[ROWS];
		const char *ids; /* for each record: its row, + for a new id, or - for none */
	} cases[] = {
		{{R("Rice", NULL, URL "1"), R("Maize", NULL, URL "2")},
		 {R("Maize", NULL, URL "1"), R("Rice", NULL, URL "2")},
		 "AB"},
		{{R("Rice", NULL, URL), R("Maize", NULL, URL)},
		 {R("Rice", NULL, URL), R("Buses", NULL, URL)},
		 "A+"},
		{{R("Rice", "North"), R("Rice", "South")},
		 {R("Rice", "South", URL), R("Rice", "East")},
		 "B+"},
		{{R("Rice", .format = "CSV")}, {R("Buses", .format = "CSV")}, "+"},
		{{R("Rice", NULL, URL, .format = "CSV"), R("Maize", NULL, URL, .format = "API")},
		 {R("Rice", NULL, URL, .format = "CSV"), R("Buses", NULL, URL, .format = "API")},
		 "A+"},
		{{R("Rice", NULL, URL), R("Maize", NULL, URL, NULL, "CSV", URL "m.csv")},
		 {R("Rice", NULL, URL), R("Corn", NULL, URL, NULL, "CSV", URL "m.csv")},
		 "AB"},
		{{R("Rice", .format = "CSV"), R("Rice", .format = "API")},
		 {R("Rice", "New", .format = "API"), R("Rice", "New", .format = "CSV")},
		 "BA"},
		{{R("Rice")}, {R("RICE.", "New"), R("RICE.", "New")}, "AA"},
		{{R("Rice", "Old", NULL, "withdrawn"), R("Rice", "Current")},
		 {R("Rice", "New")},
		 "B"},
		{{R("Rice yields"), R("Maize")},
		 {R("Rice yields", NULL, NULL, "rejected"), R("Maize", NULL, NULL, "held"),
		  R("Buses", NULL, NULL, "rejected")},
		 "AB-"},
		{{R("Complaints by Ann Example", "Letters about the harbour", NULL, "erased")},
		 {R("Complaint by Ann Example", "Letters about the old harbour"),
		  R("Buses", "Timetables")},
		 "A+"},
		{{R("Municipal budget 2024", NULL, NULL, "erased")},
		 {R("Municipal budget 2025")},
		 "+"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct outcome outcome = run(cases[i].rows, cases[i].records, 1, NULL);

		for (size_t k = 0; cases[i].ids[k] != '\0'; k++)
			if ((strlen(outcome.id[k]) == 16 ? '+' : outcome.id[k][0]) !=
			    cases[i].ids[k])
				fail_msg("case %zu, record %zu: %s", i, k, outcome.id[k]);
	}
}

static void a_rename_applies_once_accepted(void **state)
{
	static const struct row rows[ROWS] = {R("Rice")}, records[ROWS] = {R("Paddy")};
	struct outcome outcome = run(rows, records, 1, NULL);
	struct catalog_value *renames = catalog_map_new();
	char id[30];

	(void)state;
	assert_int_equal(strlen(outcome.id[0]), 16);
	assert_string_equal(outcome.renamed[0], "p-A");
	(void)snprintf(id, sizeof id, "p-%s", outcome.id[0]);
	catalog_map_named(&renames, id, catalog_value_new_string("p-A"));
	outcome = run(rows, records, 1, renames);
	assert_string_equal(outcome.id[0], "A");
	catalog_value_free(renames);
}

static void a_renamed_withheld_row_is_named(void **state)
{
	static const struct {
		struct row rows[ROWS], records[ROWS];
		const char *withheld; /* for the first record */
	} cases[] = {
		{{R("Accounts of 230M companies", .state = "erased")},
		 {R("Accounts of 230M companies (2027)")},
		 "p-A"},
		{{R("Buses"), R("100 million emails", .state = "visibility")},
		 {R("120 million emails"), R("Buses")},
		 "p-B"},
		{{R("Hashed emails", .state = "visibility")}, {R("All hashed emails")}, "p-A"},
		{{R("Budget 2024", .state = "unticked")}, {R("Budget 2025")}, "p-A"},
		{{R("Budget 2024", .state = "erased")}, {R("Budget 2025"), R("Budget 2024")}, ""},
		{{R("Budget 2024", .state = "withdrawn")}, {R("Budget 2025")}, ""},
		{{R("Budget 2024", .state = "erased"), R("Hashed emails", .state = "visibility")},
		 {R("Bus stops 2025")},
		 ""},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct outcome outcome = run(cases[i].rows, cases[i].records, 1, NULL);

		assert_int_equal(strlen(outcome.id[0]), 16);
		assert_string_equal(outcome.withheld[0], cases[i].withheld);
	}
}

static void several_versions_of_an_erased_row_are_rejected(void **state)
{
	static const struct row rows[ROWS] = {R("Ann Example", "Letters", NULL, "erased")};
	static const struct row records[ROWS] = {R("Ann Example", "Letter"),
						 R("Ann Example", "Notes"), R("Buses")};

	(void)state;
	assert_int_equal(run(rows, records, 1, NULL).rejected, 2);
}

/* The partners of two changed records, whose rows 1 (erased) and 2 have the same keys.  The
 * identifier 9 belongs to another dataset. */
static unsigned pair_twins(uint64_t first, uint64_t second)
{
	const uint64_t identifiers[] = {1, 2, first, second};
	struct node_pairing_item items[4] = {{.kind = NODE_PAIRING_HELD},
					     {.kind = NODE_PAIRING_LISTED},
					     {.kind = NODE_PAIRING_RECORD},
					     {.kind = NODE_PAIRING_RECORD}};
	unsigned partners = 0;

	for (uint32_t i = 0; i < COUNT(items); i++) {
		items[i].id = i;
		items[i].partner = NODE_PAIRING_NONE;
		items[i].file = i == 0 ? 0 : 5; /* an erased row has no files */
		items[i].keys.exact[NODE_BASE_TITLE] = i < 3 || second != 9 ? 7 : 8;
		items[i].keys.exact[NODE_BASE_DESCRIPTION] = items[i].keys.exact[NODE_BASE_TITLE];
		items[i].keys.exact[NODE_BASE_IDENTIFIER] = identifiers[i];
	}
	assert_int_equal(node_pairing_run(items, COUNT(items)), 0);
	for (size_t i = 2; i < COUNT(items); i++)
		partners = 10 * partners + (items[i].is_paired ? items[i].partner + 1 : 0);
	return partners;
}

static void an_accepted_copy_keeps_its_row_unless_renumbered(void **state)
{
	(void)state;
	assert_int_equal(pair_twins(1, 2), 12);
	assert_int_equal(pair_twins(2, 3), 0);
	assert_int_equal(pair_twins(1, 9), 10);
}

static void a_corrected_erased_row_is_held_for_every_salt(void **state)
{
	static const struct row pairs[][2] = {
		{R("Ann Exmaple"), R("Ann Example")},
		{R("Tax owed"), R("Tax owed internationally")},
		{R("Unsubstantiated claims by Ann"), R("Claims by Ann")},
		{R("Debts of Ann", "Owed by Ann"),
		 R("Debts of Bartholomew", "Owed by Bartholomew")},
		{R("Annual household survey of Kisumu",
		   "Income and spending by district for Kisumu"),
		 R("Annual household survey of Nakuru",
		   "Income and spending by district for Nakuru")},
	};

	(void)state;
	for (unsigned n = 0; n < 300; n++) {
		(void)snprintf(salt, sizeof salt, "%u", n);
		for (size_t i = 0; i < COUNT(pairs); i++) {
			struct row rows[ROWS] = {pairs[i][0]};
			struct row records[ROWS] = {pairs[i][1], R("Stops of buses")};
			struct outcome outcome;

			rows[0].state = "erased";
			outcome = run(rows, records, 1, NULL);
			if (strcmp(outcome.id[0], "A") != 0 || strlen(outcome.id[1]) != 16)
				fail_msg("salt %s, pair %zu", salt, i);
		}
	}
}

static void the_first_and_newest_versions_are_remembered(void **state)
{
	struct catalog_buffer buffers[2] = {0};
	struct node_base base = {.keys.exact[NODE_BASE_TITLE] = 1};

	(void)state;
	for (unsigned n = 2; n < 300; n++) {
		struct node_base_keys keys = {.exact[NODE_BASE_TITLE] = n / 2};
		struct catalog_buffer *out = &buffers[n % 2];

		out->len = 0;
		assert_int_equal(node_base_remember(&base, &keys, out), 0);
		assert_int_equal(node_base_begin(NODE_BASE_CURRENT_RULES, 0, &keys, out), 0);
		assert_int_equal(node_base_decode(catalog_buffer_span(out), &base), 0);
	}
	assert_int_equal(base.former_count, NODE_BASE_FORMER_MAX);
	for (size_t i = 0; i < base.former_count; i++) {
		struct node_base_keys keys = node_base_former(&base, i);

		assert_int_equal(keys.exact[NODE_BASE_TITLE],
				 i == 0 ? 1 : 149 - base.former_count + i);
	}
	catalog_buffer_close(&buffers[0]);
	catalog_buffer_close(&buffers[1]);
}

static struct row random_row(unsigned *seed)
{
	static const char *const texts[] = {"Rice yields", "Rice yield", "Maize", "Buses",
					    "Bus stops",   "Wells",      NULL};
	static const char *const links[] = {URL "1", URL "2", URL "3", NULL, NULL};
	size_t n = (size_t)rand_r(seed);

	return (struct row)R(texts[n % 6], texts[n / 6 % 7], links[n / 42 % 5]);
}

static void order_never_matters_and_only_duplicates_share_an_id(void **state)
{
	static const char *const states[] = {"listed", "listed", "erased", "withdrawn",
					     "visibility"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 300; round++) {
		struct row rows[ROWS], records[ROWS];
		struct outcome first, second;

		for (int i = 0; i < ROWS; i++) {
			rows[i] = random_row(&seed);
			records[i] = rand_r(&seed) % 2 ? rows[i] : random_row(&seed);
			rows[i].state = states[rand_r(&seed) % 5];
		}
		first = run(rows, records, 1, NULL);
		second = run(rows, records, 3 + 2 * (round % 3), NULL);
		assert_memory_equal(&first, &second, sizeof first);
		for (int i = 0; i < ROWS; i++)
			for (int k = 0; k < i; k++)
				assert_int_equal(
					strcmp(first.id[i], first.id[k]) == 0,
					memcmp(&records[i], &records[k], sizeof *records) == 0);
	}
}

TEST_MAIN("match", cmocka_unit_test(examples),
	  cmocka_unit_test(several_versions_of_an_erased_row_are_rejected),
	  cmocka_unit_test(a_rename_applies_once_accepted),
	  cmocka_unit_test(a_renamed_withheld_row_is_named),
	  cmocka_unit_test(order_never_matters_and_only_duplicates_share_an_id),
	  cmocka_unit_test(the_first_and_newest_versions_are_remembered),
	  cmocka_unit_test(an_accepted_copy_keeps_its_row_unless_renumbered),
	  cmocka_unit_test(a_corrected_erased_row_is_held_for_every_salt))
