/* tools/translate/response.h - checks the responses of a translation service.  Pure functions. */
#ifndef TOOLS_TRANSLATE_RESPONSE_H
#define TOOLS_TRANSLATE_RESPONSE_H

#include "catalog/base/value.h"
#include "node/error.h"

/* The parts of a request that a response is compared with. */
struct tools_translate_sent {
	const char *text, *key;
	const char *instruction; /* to a chat model; "" for LibreTranslate */
	const char *from, *to;   /* language tags */
};

/* Get the translation from a response, whose JSON is NULL if it is invalid.  The caller owns
 * *ret_text, a string.  Returns as tools_translate_service_ask(). */
int tools_translate_response_read(const struct tools_translate_sent *sent, int status,
				  const struct catalog_value *json, struct catalog_value **ret_text,
				  struct node_error *ret_error);

#endif
