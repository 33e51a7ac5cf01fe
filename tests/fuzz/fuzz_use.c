/* Whatever a catalogue writes about use, formats and themes: every text gets an answer in words,
 * and the line that the index keeps of a listing answers as the listing itself does. */
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "catalog/model/password.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/format.h"
#include "catalog/base/json.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/vocabulary/use_wording.h"
#include "catalog/base/utf8.h"
#include "tests/fuzz/target.h"

static void require_text(const char *text)
{
	require(catalog_utf8_check(text, strlen(text)) == 0);
}

/* A name of the table is found again by itself; what is not known is a part of the text. */
static void name_formats(const char *text, size_t len)
{
	struct catalog_span names[CATALOG_FORMAT_NAMES_MAX], again;
	size_t count = catalog_format_find_all(text, len, names);

	require(count <= CATALOG_FORMAT_NAMES_MAX);
	for (size_t i = 0; i < count; i++) {
		const char *name = (const char *)names[i].bytes;

		require(names[i].len > 0);
		if (name >= text && name + names[i].len <= text + len)
			continue;
		again = catalog_format_find(name, names[i].len);
		require(again.bytes == names[i].bytes && again.len == names[i].len);
	}
}

static void name_themes(const char *text, size_t len)
{
	struct catalog_theme themes[CATALOG_THEME_PARTS_MAX];
	size_t count = catalog_theme_find_all(text, len, themes);

	require(count <= CATALOG_THEME_PARTS_MAX);
	for (size_t i = 0; i < count; i++) {
		const char *industry = themes[i].industry, *name;

		require(industry == NULL || catalog_theme_ask(industry, strlen(industry), &name) !=
						    CATALOG_THEME_ITSELF);
		require(themes[i].code == NULL || catalog_theme_label(themes[i].code) != NULL);
	}
}

/* What has an address is found again by it, with the same terms. */
static void name_licence(const char *text, size_t len)
{
	struct catalog_licence licence, again;

	if (catalog_licence_text_read(text, len, &licence) != 0)
		return;
	require(licence.name[0] != '\0' && licence.address[0] != '\0');
	if (licence.url[0] == '\0')
		return;
	require(catalog_licence_read(licence.url, strlen(licence.url), &again) == 0);
	require(strcmp(licence.address, again.address) == 0 && licence.terms == again.terms);
}

static void ask(const struct catalog_value *listing, const struct catalog_odrl_question *question)
{
	static struct catalog_licence_memory memory;
	char line[CATALOG_USE_LINE_BYTES];
	struct catalog_use_wording wording;
	struct catalog_use use;

	memset(&memory.recent, 0, sizeof memory.recent); /* what one text leaves helps no other */
	catalog_use_write(listing, &memory, line);
	require(strlen(line) < sizeof line && strchr(line, '\n') == NULL);
	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, question, &use);
	catalog_use_wording_read(listing, &memory, question, &wording);
	require(wording.use.answer == use.answer && wording.use.terms == use.terms);
	require(strcmp(wording.value, catalog_use_value(&use)) == 0);
	require(wording.answer[0] != '\0' && wording.reason[0] != '\0');
	require_text(wording.reason);
	require_text(wording.url);
	require_text(wording.licence);
}

/* Whatever stands before it, a sentence that restricts does so. */
static void read_access(const char *text, size_t len)
{
	static const char after[] = " . Resale is prohibited";
	struct catalog_buffer both = {0};

	require(catalog_buffer_append(&both, text, len) == 0 &&
		catalog_buffer_append(&both, after, sizeof after) == 0);
	text = (const char *)both.bytes;
	require(catalog_restriction_is_said(text));
	both.bytes[len] = '\0';
	(void)catalog_restriction_is_said(text); /* either may be */
	require(strchr("recu", catalog_access_read(text)) != NULL);
	catalog_buffer_close(&both);
}

/* Whatever else a use includes, its prohibited part decides. */
static void ask_purpose(const char *bytes, size_t len)
{
	static const char line[] = "=ys:n-use?ai training";
	struct catalog_odrl_question question;
	struct catalog_use_text parts;
	struct catalog_use use;
	char text[80];

	(void)snprintf(text, sizeof text, "ai-training %.*s", (int)len, bytes); /* it may be cut */
	if (catalog_use_question(text, &parts, &question) != 0)
		return;
	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, &question,
			&use);
	require(use.answer == CATALOG_USE_NO);
}

static void find_secrets(const char *bytes, size_t len)
{
	struct catalog_value *given = catalog_value_new_string_n(bytes, len);
	const char *text = catalog_value_text(given);
	struct catalog_value *clean = catalog_password_remove(given);
	struct catalog_span ban =
		catalog_restriction_find_ban(text, catalog_restriction_topic_of(text));

	require(clean != NULL && !catalog_password_is_in(clean));
	require_text(catalog_value_text(clean));
	require(ban.len == 0 || catalog_utf8_check((const char *)ban.bytes, ban.len) == 0);
	catalog_value_free(clean);
	catalog_value_free(given);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct catalog_odrl_question questions[] = {
		{NULL, NULL}, {"research", "ke"}, {"commercial", NULL}, {NULL, "de"}};
	const char *text = (const char *)data;
	struct catalog_value *listing;

	if (!catalog_utf8_is_text(text, size, true))
		return 0; /* no listing has it */
	name_formats(text, size);
	name_themes(text, size);
	name_licence(text, size);
	read_access(text, size);
	find_secrets(text, size);
	ask_purpose(text, size);
	if (catalog_json_read((struct catalog_span){data, size}, &listing, NULL) != 0)
		return 0;
	for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
		ask(listing, &questions[i]);
	catalog_value_free(listing);
	return 0;
}
