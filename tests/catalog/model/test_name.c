#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/model/address.h"
#include "catalog/model/name.h"

static const struct catalog_hash federation = {{0xd5, 0x0d, 0x4e, 0x3c}};

#define ZEROS "00000000000000000000000000000000000000000000000000000000"
#define FRONT "urn:fedcat:d50d4e3c" ZEROS

static const char *uuid_of(const char *name)
{
	static char text[CATALOG_NAME_UUID_BYTES];
	struct catalog_name_uuid uuid;

	catalog_name_uuid_of(name, &uuid);
	catalog_name_uuid_write(&uuid, text);
	return text;
}

static void test_uuids_are_those_that_others_compute(void **state)
{
	/* Python's uuid.uuid5(uuid.NAMESPACE_URL, ...) */
	static const char *const vectors[][2] = {
		{"urn:fedcat:d50d4e3ca2b48b8b:nbs:rice-2024",
		 "0e4b871e-f1d6-585a-a59f-482f0d7e6eff"},
		{"urn:fedcat:d50d4e3ca2b48b8b:nbs", "205df691-6c30-5529-a16b-e21c6cbe60be"},
		{"http://publications.europa.eu/resource/authority/data-theme/AGRI",
		 "4ec6acea-3b70-50b1-8189-2f293cfd6050"},
		{"tag:rice", "ed1af0ba-0ccc-553d-929c-6fc7fe059e10"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof vectors / sizeof *vectors; i++)
		assert_string_equal(uuid_of(vectors[i][0]), vectors[i][1]);
}

static void test_a_uuid_is_read_in_any_case(void **state)
{
	struct catalog_name_uuid uuid, other;

	(void)state;
	catalog_name_uuid_of("tag:rice", &uuid);
	assert_int_equal(catalog_name_uuid_read("ED1AF0BA-0ccc-553d-929c-6fc7fe059e10", &other), 0);
	assert_memory_equal(&uuid, &other, sizeof uuid);
	assert_int_equal(catalog_name_uuid_read("ed1af0ba-0ccc-553d-929c-6fc7fe059e1", &other),
			 -EBADMSG);
	assert_int_equal(catalog_name_uuid_read("ed1af0ba-0ccc-553d-929c-6fc7fe059e10 ", &other),
			 -EBADMSG);
	assert_int_equal(catalog_name_uuid_read("nbs_rice-2024", &other), -EBADMSG);
	assert_int_equal(catalog_name_uuid_read("", &other), -EBADMSG);
}

static void test_a_listing_has_a_urn_and_a_slug(void **state)
{
	static const struct {
		const char *id, *urn, *slug; /* slug: what it begins with, if a hash follows */
	} rows[] = {
		{"rice-2024", FRONT ":nbs:rice-2024", "nbs_rice-2024"},
		{"a_b", FRONT ":nbs:a_b", "nbs_a_b"},
		{"Rice", FRONT ":nbs:Rice", "nbs_rice-"},
		{"a/b?c", FRONT ":nbs:a%2Fb%3Fc", "nbs_a-b-c-"},
		{"\xe7\xa8\xbb", FRONT ":nbs:%E7%A8%BB", "nbs_-"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		size_t len = strlen(rows[i].slug);
		struct catalog_name name;

		catalog_name_of(&federation, "nbs", rows[i].id, &name);
		assert_string_equal(name.urn, rows[i].urn);
		assert_memory_equal(name.slug, rows[i].slug, len - 1);
		assert_int_equal(strlen(name.slug), i < 2 ? len : len + 8);
	}
}

static void test_long_ids_keep_apart(void **state)
{
	char id[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_name one, other;

	(void)state;
	memset(id, 'a', sizeof id - 1);
	id[sizeof id - 1] = '\0';
	catalog_name_of(&federation, "nbs", id, &one);
	id[sizeof id - 2] = 'b';
	catalog_name_of(&federation, "nbs", id, &other);
	assert_int_equal(strlen(one.slug), 100);
	assert_int_equal(strlen(other.slug), 100);
	assert_string_not_equal(one.slug, other.slug);
	id[96] = '\0'; /* 100 with "nbs_" */
	catalog_name_of(&federation, "nbs", id, &one);
	assert_string_equal(one.slug + 4, id);
}

static void test_an_iri_is_an_address_where_there_is_one(void **state)
{
	struct catalog_buffer iri = {0};
	struct catalog_name name;

	(void)state;
	catalog_name_of(&federation, "nbs", "a/b", &name);
	assert_int_equal(catalog_name_iri("https://x.org", "nbs", "a/b", &name, &iri), 0);
	assert_string_equal((char *)iri.bytes, "https://x.org/dataset/nbs/a%2Fb");
	iri.len = 0;
	assert_int_equal(catalog_name_iri("", "nbs", "a/b", &name, &iri), 0);
	assert_string_equal((char *)iri.bytes, name.urn);
	catalog_buffer_close(&iri);
}

static void test_a_part_is_named_by_what_it_is(void **state)
{
	static const char json[] =
		"[{\"downloadURL\":\"https://nbs.example.org/rice.csv\"},"
		"{\"id\":\"x\",\"downloadURL\":\"https://nbs.example.org/rice.csv\"},"
		"{\"accessURL\":\"https://nbs.example.org/rice.csv\"},{}]";
	const char *urn = "urn:fedcat:d50d4e3ca2b48b8b:nbs:rice-2024";
	struct catalog_value *list = NULL;
	struct catalog_name_uuid parts[4];
	char text[CATALOG_NAME_UUID_BYTES], name[100];

	(void)state;
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, sizeof json - 1},
				  &list, NULL),
		0);
	catalog_name_parts(urn, list, parts);
	catalog_name_uuid_write(&parts[0], text);
	assert_string_equal(text, "7a2fe3b0-42e1-5f6d-96c8-d734042036e1");
	catalog_name_uuid_write(&parts[1], text);
	(void)snprintf(name, sizeof name, "%s#x", urn);
	assert_string_equal(text, uuid_of(name));
	assert_memory_not_equal(&parts[2], &parts[0], sizeof parts[0]); /* the same file twice */
	catalog_name_uuid_write(&parts[3], text);
	(void)snprintf(name, sizeof name, "%s#3", urn);
	assert_string_equal(text, uuid_of(name));
	catalog_value_free(list);
}

static void test_names_are_read_back(void **state)
{
	static const char *const ids[] = {"rice-2024", "a/b?c", "100%", "a:b", "\xe7\xa8\xbb"};
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], id[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_name name;

	(void)state;
	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
		catalog_name_of(&federation, "nbs", ids[i], &name);
		assert_int_equal(catalog_name_read_urn(&federation, name.urn, member, id), 0);
		assert_string_equal(member, "nbs");
		assert_string_equal(id, ids[i]);
	}
	/* Some clients decode what they were given, and do not encode it again. */
	assert_int_equal(catalog_name_read_urn(&federation, FRONT ":nbs:a/b?c", member, id), 0);
	assert_string_equal(id, "a/b?c");
	assert_int_equal(catalog_address_read(&federation,
					      "http://x/dataset/listing/a%2F.ttl%20?b#c", member,
					      id),
			 0);
	assert_string_equal(member, "listing");
	assert_string_equal(id, "a/.ttl");
	assert_int_equal(catalog_address_read(&federation, "http://x/listing/nbs/", member, id),
			 -ENOENT);
	assert_int_equal(
		catalog_address_read(&federation, "http://x/?q=/listing/nbs/a", member, id),
		-ENOENT);
	assert_int_equal(catalog_name_read_urn(&federation, FRONT ":nbs", member, id), -ENOENT);
	assert_int_equal(catalog_name_read_urn(&federation, FRONT ":nbs:", member, id), -ENOENT);
	assert_int_equal(catalog_name_read_urn(&federation, FRONT ":nbs:a%00b", member, id),
			 -ENOENT);
	assert_int_equal(catalog_name_read_urn(&federation, "urn:fedcat:00:nbs:a", member, id),
			 -ENOENT);
}

TEST_MAIN("name", cmocka_unit_test(test_uuids_are_those_that_others_compute),
	  cmocka_unit_test(test_a_uuid_is_read_in_any_case),
	  cmocka_unit_test(test_a_listing_has_a_urn_and_a_slug),
	  cmocka_unit_test(test_long_ids_keep_apart),
	  cmocka_unit_test(test_an_iri_is_an_address_where_there_is_one),
	  cmocka_unit_test(test_a_part_is_named_by_what_it_is),
	  cmocka_unit_test(test_names_are_read_back))
