/* An address that is accepted from a form, a spreadsheet cell or a setting is a single address, and
 * cannot add a header or an SMTP command. */
#include <string.h>

#include "node/home/config_value.h"
#include "tests/fuzz/target.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/secretariat/sheet.h"

static void require_safe(const char *address)
{
	const char *at = strchr(address, '@');

	require(at != NULL && at != address && strchr(at + 1, '@') == NULL);
	require(strpbrk(address, "<>()[],;:\"\\%!?") == NULL);
	for (const char *c = address; *c != '\0'; c++)
		require(*c > ' ' && *c < 0x7f);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char found[EDITOR_STORE_EMAIL_BYTES], setting[NODE_CONFIG_EMAIL_BYTES];
	char mailbox[EDITOR_STORE_EMAIL_BYTES], again[EDITOR_STORE_EMAIL_BYTES];
	char *text = calloc(1, size + 1);
	struct node_error error;

	require(text != NULL);
	if (size > 0)
		memcpy(text, data, size);
	if (editor_sheet_address(text, found)) {
		require_safe(found);
		/* Full-width characters and the ideographic full stop are read as ASCII. */
		require(strstr(text, found) != NULL || strpbrk(text, "\xef\xe3") != NULL);
	} else {
		require(found[0] == '\0');
	}
	/* In a spreadsheet, a misplaced dot counts as a typing error. */
	if (editor_outbox_is_address(text) && text[0] != '.' && strstr(text, "..") == NULL &&
	    strstr(text, ".@") == NULL)
		require(found[0] != '\0' && strcmp(found, text) == 0);
	editor_outbox_mailbox(text, mailbox);
	editor_outbox_mailbox(mailbox, again);
	require(strcmp(mailbox, again) == 0);
	if (node_config_value_email(text, setting, &error) == 0 && text[0] != '\0') {
		require_safe(setting);
		require(strcmp(setting, text) == 0);
	}
	free(text);
	return 0;
}
