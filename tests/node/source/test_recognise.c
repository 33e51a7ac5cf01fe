#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/plan/recognise.h"

#define SALT "00112233445566778899aabbccddeeff"
#define ROWS 3

static const char *const own[ROWS] = {"Wells", "Rainfall", "Clinics"};
static const char *const other[ROWS] = {"Roads", "Bridges", "Ports"};

/* A node whose only source has published `own` under the ids 1 to 3, and a file with these ids. */
struct world {
	const char *const *titles; /* of the file */
	bool has_edit;
	int reads;
};

static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value = NULL;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL),
		0);
	return value;
}

static struct catalog_value *listing_of(const char *title, const char *description)
{
	char json[200];

	if (description != NULL)
		(void)snprintf(json, sizeof json,
			       "{\"title\": {\"und\": \"%s\"}, \"description\": {\"und\": \"%s\"}}",
			       title, description);
	else
		(void)snprintf(json, sizeof json, "{\"title\": {\"und\": \"%s\"}}", title);
	return parse(json);
}

static struct node_base_keys keys_of(const char *title, const char *description)
{
	struct catalog_value *listing = listing_of(title, description);
	struct node_base_source hashing;
	struct node_base_keys keys;

	assert_int_equal(node_base_source_init(SALT, NULL, &hashing), 0);
	assert_int_equal(node_base_keys_of(&hashing, listing, &keys), 0);
	catalog_value_free(listing);
	return keys;
}

static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *error)
{
	const struct world *world = arg;
	bool is_compare = strcmp(catalog_value_get_text(request, "op"), "compare") == 0;
	struct catalog_value *list = catalog_value_new_list();

	(void)error;
	for (int i = 0; i < ROWS; i++) {
		struct node_base_keys keys = keys_of(own[i], own[i]);
		struct catalog_value *row = catalog_map_of("old", listing_of(own[i], own[i]));

		catalog_map_text(&row, "id", (const char[]){(char)('1' + i), '\0'});
		catalog_map_value(&row, "keys", node_base_keys_to_value(&keys));
		catalog_map_bool(&row, "edited_terms",
				 world->has_edit && i == 1 &&
					 catalog_value_get_bool(request, "edited"));
		assert_int_equal(catalog_value_append(list, row), 0);
	}
	catalog_value_free(request);
	*ret_answer = catalog_map_of(is_compare ? "results" : "rows", list);
	return 0;
}

static int read_file(void *arg, size_t file, const struct catalog_reader_options *options,
		     node_reader_read_each each, void *each_arg, struct node_error *error)
{
	struct world *world = arg;
	int r = 0;

	(void)file;
	(void)options;
	(void)error;
	world->reads++;
	for (int i = 0; r == 0 && i < ROWS; i++) {
		struct catalog_value *listing = listing_of(world->titles[i], world->titles[i]);
		const char id[] = {(char)('1' + i), '\0'};
		struct catalog_buffer bytes = {0};

		assert_int_equal(catalog_value_encode(listing, &bytes), 0);
		r = each(each_arg,
			 &(struct catalog_reader_record){.id = id,
							 .has_identifier = true,
							 .encoded = catalog_buffer_span(&bytes)},
			 NULL);
		catalog_buffer_close(&bytes);
		catalog_value_free(listing);
	}
	return r;
}

/* settings are further members of the source; NULL means that there is no source. */
static int check(struct world *world, const char *settings)
{
	struct node_error error = {0};
	char json[400] = "[]";
	struct catalog_value *sources;
	int r;

	if (settings != NULL)
		(void)snprintf(json, sizeof json,
			       "[{\"name\": \"water\", \"kind\": \"file\", \"salt\": \"" SALT
			       "\", %s}]",
			       settings);
	sources = parse(json);
	r = node_recognise_check(
		(struct node_survey){.ask = ask, .read = read_file, .arg = world, .error = &error},
		&(struct node_recognise_run){.names = (const char *const[]){"list.csv"},
					     .count = 1,
					     .options = &(struct catalog_reader_options){0},
					     .sources = sources});
	if (r == -EPERM)
		assert_non_null(strstr(error.text, "add --source water"));
	catalog_value_free(sources);
	return r;
}

static void test_a_file_cannot_bypass_its_source(void **state)
{
	static const struct {
		const char *settings;
		bool has_edit, binds;
	} cases[] = {
		{"\"layout\": {\"columns\": {\"title\": \"title\"}}", false, false},
		{"\"layout\": {\"columns\": {\"title\": \"title\"}}", true, true},
		{"\"layout\": {\"columns\": {\"officer\": \"omit\"}}", false, true},
		{"\"layout\": {\"visibility\": {\"column\": \"class\", \"private\": [\"Secret\"]}}",
		 false, true},
		{"\"layout\": {\"mapping\": \"def record: .;\"}", false, true},
		{"\"defaults\": {\"accessRights\": \"restricted\"}", false, true},
		{"\"defaults\": {}", false, false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		if (check(&(struct world){own, cases[i].has_edit, 0}, cases[i].settings) !=
		    (cases[i].binds ? -EPERM : 0))
			fail_msg("case %zu: wrong result for the source's file", i);
		if (check(&(struct world){other, cases[i].has_edit, 0}, cases[i].settings) != 0)
			fail_msg("case %zu: another file with the same ids was refused", i);
	}
}

static void test_nothing_is_read_without_a_source(void **state)
{
	struct world world = {.titles = own};

	(void)state;
	assert_int_equal(check(&world, NULL), 0);
	assert_int_equal(world.reads, 0);
}

static void test_another_dataset_is_told_from_a_correction(void **state)
{
	static const struct {
		const char *id, *title, *description;
		bool may_be_edit, is_other;
	} cases[] = {
		{"1", "Roads", "Lengths", false, true},
		{"1", "Roads", "Lengths", true, true},
		{"1", "Roads", NULL, false, true},
		{"1", "Village wells", NULL, true, false},
		{"wells", "Village wells", NULL, false, false},
		{"wells", "Roads", "Lengths", false, true},
		{"1", "Village wells", "Depths", false, false},
		{"1", "Wells", "Depths in metres", false, false},
		{"0f8fad5b-d9cb-469f-a165-70867728950e", "Roads", "Lengths", false, false},
	};
	const struct node_base_keys row = keys_of("Wells", "Depths");

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct node_base_keys record = keys_of(cases[i].title, cases[i].description);

		if (node_source_evidence_is_other(&record, &row, cases[i].id,
						  cases[i].may_be_edit) != cases[i].is_other)
			fail_msg("case %zu", i);
	}
}

TEST_MAIN("node/source/recognise", cmocka_unit_test(test_a_file_cannot_bypass_its_source),
	  cmocka_unit_test(test_nothing_is_read_without_a_source),
	  cmocka_unit_test(test_another_dataset_is_told_from_a_correction))
