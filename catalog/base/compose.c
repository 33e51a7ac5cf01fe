#include "catalog/base/compose.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/utf8.h"

#define FIRST_COMBINING 0xcc /* the first byte of U+0300 in UTF-8 */

int catalog_compose_text(const char *text, char **ret_text)
{
	size_t len = strlen(text), room = 3 * len + 1, plain = 0;
	UErrorCode error = U_ZERO_ERROR;
	const UNormalizer2 *form = unorm2_getNFCInstance(&error);
	UChar *units = NULL, *composed = NULL;
	int32_t count = 0;
	int r = -ENOMEM;

	*ret_text = NULL;
	while ((unsigned char)text[plain] > 0 && (unsigned char)text[plain] < FIRST_COMBINING)
		plain++;
	if (plain == len || len > INT32_MAX / 4 || catalog_utf8_check(text, len) != 0)
		return 0;
	units = calloc(len + 1, sizeof *units);
	composed = calloc(room, sizeof *composed);
	if (units == NULL || composed == NULL)
		goto out;
	u_strFromUTF8(units, (int32_t)len + 1, &count, text, (int32_t)len, &error);
	r = 0;
	if (unorm2_isNormalized(form, units, count, &error) || U_FAILURE(error))
		goto out;
	count = unorm2_normalize(form, units, count, composed, (int32_t)room, &error);
	*ret_text = calloc((size_t)count * 3 + 1, 1);
	if (*ret_text == NULL)
		r = -ENOMEM;
	else
		u_strToUTF8(*ret_text, count * 3 + 1, NULL, composed, count, &error);
	if (U_FAILURE(error)) {
		free(*ret_text);
		*ret_text = NULL;
	}
out:
	free(units);
	free(composed);
	return r;
}

bool catalog_compose_are_same(const char *a, const char *b)
{
	char *one = NULL, *other = NULL;
	bool is_same = strcmp(a, b) == 0;

	if (!is_same && catalog_compose_text(a, &one) == 0 && catalog_compose_text(b, &other) == 0)
		is_same = strcmp(one != NULL ? one : a, other != NULL ? other : b) == 0;
	free(one);
	free(other);
	return is_same;
}
