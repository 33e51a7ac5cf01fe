/* A checkpoint's note against a strict reading of C2SP's signed-note, written apart from
 * catalog/ledger/proof/note.c.  NOTE_SEED=n replays a run. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/ledger/proof/cosignature.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/base/utf8.h"

#define DASH   "\xe2\x80\x94 "
#define ROUNDS 20000

/* --- what the specification says -------------------------------------------------------------- */

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/* How many bytes text is the one base64 of; 0: it is none. */
static size_t decoded_len(const char *text)
{
	size_t len = strlen(text), count = strspn(text, digits), pad = len - count;
	unsigned last;

	if (len == 0 || len % 4 != 0 || pad > 2 || strspn(text + count, "=") != pad)
		return 0;
	last = (unsigned)(strchr(digits, text[count - 1]) - digits);
	if ((pad == 1 && (last & 3) != 0) || (pad == 2 && (last & 15) != 0))
		return 0;
	return len / 4 * 3 - pad;
}

static bool is_name(const char *name)
{
	static const char *const banned[] = {"+",
					     " ",
					     "\xc2\x85",
					     "\xc2\xa0",
					     "\xe1\x9a\x80",
					     "\xe2\x80\x80",
					     "\xe2\x80\x81",
					     "\xe2\x80\x82",
					     "\xe2\x80\x83",
					     "\xe2\x80\x84",
					     "\xe2\x80\x85",
					     "\xe2\x80\x86",
					     "\xe2\x80\x87",
					     "\xe2\x80\x88",
					     "\xe2\x80\x89",
					     "\xe2\x80\x8a",
					     "\xe2\x80\xa8",
					     "\xe2\x80\xa9",
					     "\xe2\x80\xaf",
					     "\xe2\x81\x9f",
					     "\xe3\x80\x80"};

	for (size_t i = 0; i < sizeof banned / sizeof banned[0]; i++)
		if (strstr(name, banned[i]) != NULL)
			return false;
	return name[0] != '\0';
}

static bool is_line(char *line)
{
	char *name = line + strlen(DASH), *space;

	if (strncmp(line, DASH, strlen(DASH)) != 0 || (space = strchr(name, ' ')) == NULL)
		return false;
	*space = '\0';
	return is_name(name) && decoded_len(space + 1) > 4;
}

/* Whether all of a note is as it must be; its text is a checkpoint's, which has no empty line. */
static bool is_note(struct catalog_span note)
{
	char *copy = calloc(1, note.len + 1), *line, *next;
	size_t count = 0;
	bool good;

	assert_non_null(copy);
	memcpy(copy, note.bytes, note.len);
	good = note.len > 0 && copy[note.len - 1] == '\n' &&
	       catalog_utf8_check(copy, note.len) == 0;
	for (size_t i = 0; i < note.len; i++)
		good = good && ((uint8_t)copy[i] >= 0x20 || copy[i] == '\n');
	line = good ? strstr(copy, "\n\n") : NULL;
	for (line = line == NULL ? NULL : line + 2; line != NULL && *line != '\0'; line = next) {
		next = strchr(line, '\n');
		*next++ = '\0';
		good = good && is_line(line);
		count++;
	}
	free(copy);
	return good && count > 0;
}

/* --- notes ------------------------------------------------------------------------------------ */

struct fixture {
	struct catalog_key key;
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note;
};

static struct fixture f;

static int set_up(void **state)
{
	static const uint8_t seed[32] = {3};
	struct catalog_hash federation = {{0x12, 0x34}};
	struct catalog_secret secret;
	int r;

	(void)state;
	f = (struct fixture){.checkpoint = {.size = 71, .root = {{4, 5}}}};
	crypto_sign_seed_keypair(f.key.bytes, secret.bytes, seed);
	catalog_checkpoint_origin(&federation, "nbs", f.checkpoint.origin);
	r = catalog_checkpoint_sign(&f.checkpoint, &secret, &f.note);
	return r != 0 ? r
		      : catalog_cosignature_add(&f.note, "witness.example/w1", &secret, 1795511520);
}

static int tear_down(void **state)
{
	(void)state;
	catalog_buffer_close(&f.note);
	return 0;
}

static int verify(struct catalog_span note)
{
	struct catalog_checkpoint checkpoint;

	return catalog_checkpoint_verify(note, f.checkpoint.origin, &f.key, &checkpoint);
}

static const char *const malformed[] = {
	DASH "no-base64 !!!!!!!!\n",
	DASH "cut-short AAAAAAA\n",
	DASH "one-digit-of-two AAAAAAAB=\n",
	DASH "unused-bits AAAAAAB=\n",
	DASH "url-safe AAAA____\n",
	DASH "padded-in-its-middle AAA=AAAA\n",
	DASH "a-key-id-alone AAAAAA==\n",
	DASH "two  AAAAAAA=\n",
	DASH "spaces AAAAAAA= \n",
	DASH "a+b AAAAAAA=\n",
	DASH "no\xc2\xa0"
	     "break AAAAAAA=\n",
	DASH "wide\xe3\x80\x80space AAAAAAA=\n",
	DASH "a\ttab AAAAAAA=\n",
	DASH "a\rreturn AAAAAAA=\n",
	DASH "latin\xe9 AAAAAAA=\n",
	DASH "a-return AAAAAAA=\r\n",
};

static void test_one_malformed_line_refuses_a_note_and_cleaning_brings_it_back(void **state)
{
	(void)state;
	assert_true(is_note(catalog_buffer_span(&f.note)));
	assert_int_equal(verify(catalog_buffer_span(&f.note)), 0);
	for (size_t i = 0; i < sizeof malformed / sizeof malformed[0]; i++) {
		struct catalog_buffer note = {0}, clean = {0};

		assert_int_equal(catalog_buffer_append(&note, f.note.bytes, f.note.len), 0);
		assert_int_equal(catalog_buffer_append(&note, malformed[i], strlen(malformed[i])),
				 0);
		assert_false(is_note(catalog_buffer_span(&note)));
		assert_int_equal(verify(catalog_buffer_span(&note)), -EBADMSG);
		assert_int_equal(catalog_note_clean(catalog_buffer_span(&note), &clean), 0);
		assert_int_equal(clean.len, f.note.len);
		assert_memory_equal(clean.bytes, f.note.bytes, clean.len);
		catalog_buffer_close(&note);
		catalog_buffer_close(&clean);
	}
}

static void test_what_is_no_note_is_not_cleaned(void **state)
{
	static const char *const bytes[] = {"",
					    "\n",
					    "text\n",
					    "text\n\n",
					    "text\n\nno dash\n",
					    "text\n\n" DASH
					    "a !!!!!!!!\n", /* no signature is left */
					    "text\n\n" DASH "a AAAAAAA="};
	struct catalog_buffer clean = {0};

	(void)state;
	for (size_t i = 0; i < sizeof bytes / sizeof bytes[0]; i++) {
		struct catalog_span note = {(const uint8_t *)bytes[i], strlen(bytes[i])};

		assert_int_equal(catalog_note_clean(note, &clean), -EBADMSG);
		assert_int_equal(clean.len, 0);
	}
	catalog_buffer_close(&clean);
}

/* --- any note --------------------------------------------------------------------------------- */

static uint64_t draw(uint64_t *state, uint64_t below)
{
	*state = *state * 6364136223846793005u + 1442695040888963407u;
	return (*state >> 33) % below;
}

/* Put a piece of what notes are made of, or a byte, somewhere below the text. */
static void change(struct catalog_buffer *note, size_t text_len, uint64_t *random)
{
	static const char *const pieces[] = {DASH,          " ",        "\n",       "+",
					     "=",           "A",        "AAAAAAA=", "a",
					     "\xc2\xa0",    "\xe3\x80", "\t",       "\x7f",
					     "\xe2\x80\x8b"};
	const char *piece = pieces[draw(random, sizeof pieces / sizeof pieces[0])];
	size_t at = text_len + 1 + draw(random, note->len - text_len), len = strlen(piece);

	if (draw(random, 4) == 0) {
		note->bytes[at - 1] = (uint8_t)draw(random, 256);
		return;
	}
	assert_int_equal(catalog_buffer_reserve(note, len), 0);
	memmove(note->bytes + at + len, note->bytes + at, note->len - at);
	memcpy(note->bytes + at, piece, len);
	note->len += len;
}

static void test_no_other_note_is_taken_than_the_specification_allows(void **state)
{
	const char *given = getenv("NOTE_SEED");
	uint64_t seed = given != NULL ? strtoull(given, NULL, 10) : (uint64_t)time(NULL);
	size_t text_len = (size_t)((const char *)memmem(f.note.bytes, f.note.len, "\n\n", 2) -
				   (const char *)f.note.bytes) +
			  1;
	size_t taken = 0, cleaned = 0;

	(void)state;
	print_message("NOTE_SEED=%llu\n", (unsigned long long)seed);
	for (unsigned i = 0; i < ROUNDS; i++) {
		struct catalog_buffer note = {0}, clean = {0};
		unsigned changes = (unsigned)draw(&seed, 3) + 1;
		int r;

		assert_int_equal(catalog_buffer_append(&note, f.note.bytes, f.note.len), 0);
		while (changes-- > 0)
			change(&note, text_len, &seed);
		r = verify(catalog_buffer_span(&note));
		taken += r == 0;
		/* A well-formed note may still lack the member's signature. */
		assert_true(is_note(catalog_buffer_span(&note)) ? r == 0 || r == -EKEYREJECTED
								: r != 0);
		if (catalog_note_clean(catalog_buffer_span(&note), &clean) == 0 &&
		    verify(catalog_buffer_span(&clean)) == 0) {
			assert_true(is_note(catalog_buffer_span(&clean)));
			cleaned += r != 0;
		}
		catalog_buffer_close(&note);
		catalog_buffer_close(&clean);
	}
	assert_true(taken > 0);
	assert_true(cleaned > 0);
}

#define NOTE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/ledger/proof/note",
	  NOTE_TEST(test_one_malformed_line_refuses_a_note_and_cleaning_brings_it_back),
	  NOTE_TEST(test_what_is_no_note_is_not_cleaned),
	  NOTE_TEST(test_no_other_note_is_taken_than_the_specification_allows))
