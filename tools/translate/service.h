/* tools/translate/service.h - a client for the LibreTranslate and OpenAI-compatible chat APIs. */
#ifndef TOOLS_TRANSLATE_SERVICE_H
#define TOOLS_TRANSLATE_SERVICE_H

#include "catalog/model/translations.h"
#include "node/home/config.h"
#include "tools/web/web.h"

#define TOOLS_TRANSLATE_KEY_MAX 350 /* bytes */

struct tools_translate_service {
	struct tools_web *web;
	char url[NODE_CONFIG_URL_BYTES], key[TOOLS_TRANSLATE_KEY_MAX + 1];
	const char *model;               /* "" selects the LibreTranslate API */
	struct catalog_value *languages; /* the response of /languages; NULL until it is needed */
};

/* Translate original->text.  The caller owns *ret_text, a string.  Returns 0, -EBADMSG if this text
 * failed, -EALREADY if it needs no translation, -ENOTSUP for an unsupported language pair, or
 * another negative errno if further requests would fail too.  The error contains neither the key
 * nor the text. */
int tools_translate_service_ask(struct tools_translate_service *service,
				const struct catalog_translation *original,
				struct catalog_value **ret_text, struct node_error *ret_error);

/* Free web and languages. */
void tools_translate_service_close(struct tools_translate_service *service);

#endif
