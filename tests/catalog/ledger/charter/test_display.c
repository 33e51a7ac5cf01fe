/* The changes of edition 3: their effects, and that no content makes an amendment invalid which an
 * edition 2 node accepts. */
#include "tests/catalog/council.h"

#include <errno.h>

#include "catalog/base/pack.h"
#include "catalog/ledger/charter/countries.h"

#define SEED 20261226u

static struct council c;

static int set_up(void **state)
{
	(void)state;
	council_found(&c, 1, 1, 1);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	council_close(&c);
	return 0;
}

static void add_edition(unsigned edition)
{
	c.change = (struct catalog_change){.verb = CATALOG_CHANGE_EDITION, .as.edition = edition};
	council_add(&c);
}

/* A delist, or with the reason "" a relist. */
static void add_delist(uint32_t member, const char *id, const char *reason)
{
	memset(&c.change, 0, sizeof c.change);
	c.change.verb = reason[0] != '\0' ? CATALOG_CHANGE_DELIST : CATALOG_CHANGE_RELIST;
	c.change.as.delist.member = member;
	(void)snprintf(c.change.as.delist.id, sizeof c.change.as.delist.id, "%s", id);
	(void)snprintf(c.change.as.delist.reason, sizeof c.change.as.delist.reason, "%s", reason);
	council_add(&c);
}

static void add_rename(uint32_t member, const char *title, const char *country)
{
	memset(&c.change, 0, sizeof c.change);
	c.change.verb = CATALOG_CHANGE_RENAME;
	c.change.as.rename.member = member;
	(void)snprintf(c.change.as.rename.title, sizeof c.change.as.rename.title, "%s", title);
	(void)snprintf(c.change.as.rename.country, sizeof c.change.as.rename.country, "%s",
		       country);
	council_add(&c);
}

static void adopt(void)
{
	if (council_amend(&c, 1) != 0)
		fail_msg("%s", c.why);
}

/* Why a change of the newest amendment had no effect; "" if it had one. */
static const char *cause_at(size_t position)
{
	const char *cause = catalog_charter_ignored_cause(
		c.charter, catalog_charter_number(c.charter), position);

	return cause != NULL ? cause : "";
}

static const char *reason_of(uint32_t member, const char *id)
{
	struct catalog_delisting found;

	return catalog_delisting_find(catalog_charter_delistings(c.charter), member, id, &found)
		       ? found.reason
		       : "";
}

static void test_changes_before_edition_3_never_take_effect(void **state)
{
	(void)state;
	add_delist(0, "a", "legal");
	add_edition(2);
	add_rename(0, "Other", "UG");
	add_edition(3);
	add_delist(0, "b", "legal");
	adopt();
	assert_non_null(strstr(cause_at(0), "requires edition 3"));
	assert_non_null(strstr(cause_at(2), "requires edition 3"));
	assert_string_equal(cause_at(4), "");
	assert_string_equal(reason_of(0, "a"), "");
	assert_string_equal(reason_of(0, "b"), "legal");
	assert_string_equal(catalog_charter_member(c.charter, 0)->title, "Member 0");
}

static void test_an_expelled_member_is_delisted_and_relisted(void **state)
{
	(void)state;
	add_edition(3);
	council_move(&c, CATALOG_CHANGE_EXPEL, 1, COUNCIL_SIGNERS + 1, 0, 0);
	adopt();
	add_delist(1, "", "other");
	add_delist(1, "a", "personal-data");
	add_delist(1, "b", "");
	add_delist(9, "", "other");
	adopt();
	assert_string_equal(reason_of(1, ""), "other");
	assert_non_null(strstr(cause_at(2), "the whole member is delisted"));
	assert_string_equal(cause_at(3), "unknown member index");
	add_delist(1, "", "");
	adopt();
	assert_string_equal(reason_of(1, ""), "");
	assert_string_equal(reason_of(1, "a"), "personal-data");
}

static void test_a_rename_keeps_the_name_and_records_the_country(void **state)
{
	static const struct catalog_hash zeros;
	const struct catalog_member *member;

	(void)state;
	add_edition(3);
	adopt();
	assert_true(catalog_hash_equal(catalog_charter_countries_digest(c.charter), &zeros));
	add_rename(1, "Ministry", "");
	add_rename(1, "Ministry", "KE");
	adopt();
	assert_non_null(strstr(cause_at(1), "already has this title"));
	assert_false(catalog_hash_equal(catalog_charter_countries_digest(c.charter), &zeros));
	add_rename(1, "Ministry", "UG");
	adopt();
	member = catalog_charter_member_named(c.charter, "member-1");
	assert_string_equal(member->title, "Ministry");
	assert_string_equal(member->country, "UG");
	assert_string_equal(catalog_charter_countries_admitted(c.charter, 1), "KE");
	/* Listings may have been indexed under UG in between. */
	add_rename(1, "Ministry", "KE");
	adopt();
	assert_false(catalog_hash_equal(catalog_charter_countries_digest(c.charter), &zeros));
}

static void test_delistings_beyond_the_limit_have_no_effect(void **state)
{
	char id[16];

	(void)state;
	add_edition(3);
	for (unsigned i = 0; i < CATALOG_DELISTING_COUNT_MAX; i++) {
		(void)snprintf(id, sizeof id, "%05u", i);
		add_delist(0, id, "other");
		if (c.change_count == CATALOG_AMENDMENT_CHANGES_MAX)
			adopt();
	}
	adopt();
	add_delist(1, "a", "other");
	add_delist(0, "00007", "legal");
	add_delist(0, "00008", "");
	add_delist(1, "b", "other");
	adopt();
	assert_non_null(strstr(cause_at(0), "limit 10,000"));
	assert_string_equal(reason_of(1, "a"), "");
	assert_string_equal(reason_of(0, "00007"), "legal");
	assert_string_equal(reason_of(1, "b"), "other");
}

static uint32_t next_random(uint32_t *seed, uint32_t bound)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 8) % bound;
}

static void test_random_delistings_agree_with_a_model(void **state)
{
	static const char *const ids[] = {"", "a", "a/b", "b", "é"};
	static const char *const reasons[] = {"", "", "legal", "copyright"};
	size_t model[2][5] = {{0}};
	struct catalog_charter *read = NULL;
	uint32_t seed = SEED;

	(void)state;
	print_message("seed %u\n", SEED);
	add_edition(3);
	adopt();
	for (unsigned round = 0; round < 200; round++) {
		uint32_t member = next_random(&seed, 2), id = next_random(&seed, 5);
		uint32_t reason = next_random(&seed, 4);
		bool is_same = strcmp(reasons[model[member][id]], reasons[reason]) == 0;

		add_delist(member, ids[id], reasons[reason]);
		adopt();
		assert_int_equal(cause_at(0)[0] != '\0', is_same);
		model[member][id] = reason;
		for (uint32_t i = 0; i < 10; i++)
			assert_string_equal(reason_of(i / 5, ids[i % 5]),
					    reasons[model[i / 5][i % 5]]);
	}
	assert_int_equal(catalog_charter_new(catalog_charter_bytes(c.charter), &read), 0);
	assert_int_equal(catalog_charter_delistings(read)->count,
			 catalog_charter_delistings(c.charter)->count);
	catalog_charter_free(read);
}

static int decode_as(const char *verb, struct catalog_span fields, struct catalog_buffer *bytes)
{
	bytes->len = 0;
	assert_int_equal(catalog_pack_array(bytes, 2), 0);
	assert_int_equal(catalog_pack_text(bytes, verb), 0);
	assert_int_equal(catalog_buffer_append(bytes, fields.bytes, fields.len), 0);
	return catalog_change_decode(catalog_buffer_span(bytes), &c.change, NULL);
}

/* An edition 2 node treats the new verbs as this version treats an unknown one. */
static void test_damaged_fields_are_accepted_exactly_as_under_an_unknown_verb(void **state)
{
	static const char *const verbs[] = {"delist", "relist", "rename"};
	static const char *const maps[] = {"\x83\xa6member\x01\xa2id\xa1x\xa6reason\xa5legal",
					   "\x82\xa6member\x01\xa2id\xa1x",
					   "\x83\xa6member\x01\xa5title\xa1T\xa7\x63ountry\xa2UG"};
	struct catalog_buffer bytes = {0};
	size_t valid = 0, malformed = 0, refused = 0, ignored;
	uint32_t seed = SEED;

	(void)state;
	print_message("seed %u\n", SEED);
	add_edition(3);
	for (unsigned round = 0; round < 6000; round++) {
		const char *map = maps[next_random(&seed, 3)];
		uint8_t fields[64];
		struct catalog_span span = {fields, strlen(map)};
		int expected;

		memcpy(fields, map, span.len);
		for (uint32_t i = next_random(&seed, 3); i > 0; i--)
			fields[next_random(&seed, (uint32_t)span.len)] =
				(uint8_t)next_random(&seed, 256);
		expected = decode_as("future", span, &bytes);
		assert_int_equal(decode_as(verbs[next_random(&seed, 3)], span, &bytes), expected);
		refused += expected != 0;
		if (expected != 0)
			continue;
		malformed += c.change.verb == CATALOG_CHANGE_OTHER;
		valid += c.change.verb != CATALOG_CHANGE_OTHER;
		assert_int_equal(catalog_buffer_append(&c.changes, bytes.bytes, bytes.len), 0);
		c.change_count++;
	}
	assert_true(valid > 100 && malformed > 100 && refused > 100);
	adopt();
	(void)catalog_charter_ignored(c.charter, &ignored);
	assert_true(ignored >= malformed);
	assert_int_equal(catalog_charter_other_count(c.charter), 0);
	catalog_buffer_close(&bytes);
}

static void test_old_states_stay_readable_and_share_memory(void **state)
{
	const struct catalog_member *renamed, *other;
	struct catalog_charter *earlier = NULL;
	struct catalog_span first, bytes;
	size_t moves = 0;
	char title[20];

	(void)state;
	add_edition(3);
	council_admit(&c, 7, 30);
	council_admit(&c, 8, 31);
	add_rename(7, "First", "");
	adopt();
	renamed = catalog_charter_member(c.charter, 7);
	other = catalog_charter_member(c.charter, 8);
	first = bytes = catalog_charter_bytes(c.charter);
	for (unsigned i = 0; i < 100; i++) {
		(void)snprintf(title, sizeof title, "title-%u", i);
		add_rename(7, title, "");
		add_delist(8, title, "legal");
		adopt();
		assert_string_equal(catalog_charter_member(c.charter, 7)->title, title);
		assert_ptr_equal(catalog_charter_member(c.charter, 8), other);
		moves += catalog_charter_bytes(c.charter).bytes != bytes.bytes;
		bytes = catalog_charter_bytes(c.charter);
	}
	assert_in_range(moves, 1, 10);

	/* Another branch must not overwrite the end of the buffer. */
	assert_int_equal(catalog_charter_as_of(c.charter, 100, &earlier), 0);
	catalog_charter_replace(c.charter, earlier);
	add_rename(7, "Rival", "");
	adopt();
	assert_int_equal(catalog_charter_new(bytes, &earlier), 0);
	assert_string_equal(catalog_charter_member(earlier, 7)->title, "title-99");
	catalog_charter_free(earlier);
	assert_string_equal(renamed->title, "First");
	assert_memory_equal(first.bytes, bytes.bytes, first.len);
}

#define DISPLAY_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/ledger/charter/display",
	  DISPLAY_TEST(test_changes_before_edition_3_never_take_effect),
	  DISPLAY_TEST(test_an_expelled_member_is_delisted_and_relisted),
	  DISPLAY_TEST(test_a_rename_keeps_the_name_and_records_the_country),
	  DISPLAY_TEST(test_old_states_stay_readable_and_share_memory),
	  DISPLAY_TEST(test_delistings_beyond_the_limit_have_no_effect),
	  DISPLAY_TEST(test_random_delistings_agree_with_a_model),
	  DISPLAY_TEST(test_damaged_fields_are_accepted_exactly_as_under_an_unknown_verb))
