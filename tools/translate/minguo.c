#include "tools/translate/minguo.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/search/mention/years.h"

#define OFFSET        1911
#define BARE_YEAR_MIN 101
#define PERIOD_BYTES  96 /* of "中華民國105年度至108年度" and the word after it */

static size_t era_len(const char *text)
{
	static const char *const eras[] = {"中華民國", "中华民国", "民國", "民国"};

	for (size_t i = 0; i < COUNT(eras); i++)
		if (strncmp(text, eras[i], strlen(eras[i])) == 0)
			return strlen(eras[i]);
	return 0;
}

/* If *text starts with a Minguo year or a range of them, append its conversion and advance *text.
 * Returns 0, -ENOMEM. */
static int convert_period(const char **text, struct catalog_buffer *out)
{
	const struct catalog_mention_options options = {"zh", "TW", true};
	const char *start = *text;
	size_t era = era_len(start), at;
	struct catalog_folded folded;
	struct catalog_years years;
	int r = 0;

	catalog_folded_init(&folded, (struct catalog_span){(const uint8_t *)start,
							   strnlen(start, PERIOD_BYTES)});
	at = era + (folded.info[era].sign != 0); /* folding keeps the length of the era's name */
	if (!catalog_folded_is_digit(&folded, at) ||
	    !catalog_years_read(&folded, at, &options, &years) ||
	    (era == 0 && strtol(folded.bytes + at, NULL, 10) < BARE_YEAR_MIN))
		return 0;
	if (memmem(folded.bytes + at, years.end - at, "年", strlen("年")) == NULL &&
	    folded.info[at + strspn(folded.bytes + at, "0123456789")].sign != '/')
		return 0; /* 中華民國100大企業 are the hundred largest companies */
	for (; r == 0 && at < years.end; at++) {
		size_t digits = strspn(folded.bytes + at, "0123456789");
		long year = digits > 0 && digits <= 3 ? strtol(folded.bytes + at, NULL, 10) + OFFSET
						      : -OFFSET;
		const char *number = start + folded.info[at].offset;

		at += digits;
		if ((labs(year - years.from) > 1 && labs(year - years.to) > 1) ||
		    strncmp(folded.bytes + at, "年代", strlen("年代")) == 0)
			continue;
		*text += *text == start ? era : 0;
		r = catalog_buffer_print(out, "%.*s%ld", (int)(number - *text), *text, year);
		*text = start + folded.info[at].offset;
	}
	return r;
}

int tools_translate_minguo_convert(const char *text, bool is_taiwanese_title,
				   struct catalog_buffer *ret_text)
{
	int r = is_taiwanese_title ? convert_period(&text, ret_text) : 0;

	while (r == 0 && *text != '\0') {
		const char *before = text;

		if (era_len(text) > 0)
			r = convert_period(&text, ret_text);
		if (r == 0 && text == before)
			r = catalog_buffer_append(ret_text, text++, 1);
	}
	return r == 0 ? catalog_buffer_append(ret_text, "", 1) : r;
}
