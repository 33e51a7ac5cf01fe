/* The response of a translation service gives a translation without the key, or an error on one
 * line that has neither the key nor the original text.  Any text passes as its own translation. */
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "tests/fuzz/target.h"
#include "tools/translate/minguo.h"
#include "tools/translate/response.h"
#include "tools/translate/title.h"

#define TEXT        "Rice yield by county and season"
#define KEY         "sk-0123456789abcdef"
#define INSTRUCTION "Translate the user's text into the language with the BCP 47 tag fr."

static void check(const char *instruction, int status, const struct catalog_value *json)
{
	const struct tools_translate_sent sent = {TEXT, KEY, instruction, "en", "fr"};
	struct catalog_value *translation = NULL;
	struct node_error error;

	if (tools_translate_response_read(&sent, status, json, &translation, &error) == 0) {
		const char *text = catalog_value_text(translation);

		require(status == 200 && text != NULL);
		require(strstr(text, KEY) == NULL && strchr(text, '\r') == NULL);
		require(instruction[0] == '\0' || strchr(text, '\n') == NULL);
	} else {
		require(translation == NULL);
		require(catalog_utf8_is_text(error.text, strlen(error.text), false));
		require(strstr(error.text, KEY) == NULL && strstr(error.text, TEXT) == NULL);
	}
	catalog_value_free(translation);
}

static void check_title(const uint8_t *data, size_t size)
{
	char *text = strndup(size > 0 ? (const char *)data : "", size);
	struct catalog_translation sent = {.from = "zh", .to = "en"};
	struct catalog_buffer converted = {0};

	require(text != NULL && tools_translate_minguo_convert(text, true, &converted) == 0);
	sent.text = (const char *)converted.bytes;
	require(tools_translate_title_check(&sent, "TW", sent.text) == NULL);
	catalog_buffer_close(&converted);
	free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const int statuses[] = {200, 302, 400, 403, 429, 500};
	struct catalog_value *json = NULL;

	(void)catalog_json_read((struct catalog_span){data, size}, &json, NULL); /* or NULL */
	for (size_t i = 0; i < COUNT(statuses); i++) {
		check("", statuses[i], json);
		check(INSTRUCTION, statuses[i], json);
	}
	catalog_value_free(json);
	check_title(data, size);
	return 0;
}
