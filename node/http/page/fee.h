/* node/http/page/fee.h - words a Chinese fee for readers of other languages.
 *
 * "1.5万元/年" becomes "CNY 15,000 / year".  The whole fee must be an amount, an optional 万, a
 * currency and an optional period, or one word for "free".  The period may come first, as in
 * "每年8000元", and may be 次, "per use".  Only the amount 0 may lack a currency.
 * Anything else, such as a range or a note about tax, stays as it is written.  An amount is never
 * rounded or converted.  The words are in catalog/data/fee_words.txt.
 */
#ifndef NODE_HTTP_PAGE_FEE_H
#define NODE_HTTP_PAGE_FEE_H

#include "node/http/page/page.h"

/* All texts are constants. */
struct node_fee {
	bool is_free;         /* if so, the other fields are not set */
	int64_t amount;       /* without its decimal point */
	int decimals;         /* the digits after that point */
	const char *currency; /* an ISO 4217 code, or "" */
	const char *period;   /* "year", "quarter", "month", "week", "day", "hour", "use" or "" */
	int64_t period_count;
};

/* Read a fee of a member that is based in country.  Returns whether the fee is understood. */
bool node_fee_read(const char *text, const char *country, struct node_fee *ret_fee);

/* Append the wording of a fee that is not free, except for "per use", which needs a translation.
 * Returns 0, -ENOMEM. */
int node_fee_write(const struct node_fee *fee, struct node_locale *locale,
		   struct catalog_buffer *text);

/* Write a fee with commas in its long decimal amounts, which a workbook stores without them:
 * "$4800.00" becomes "$4,800.00".  A whole amount stays, because a single comma can be mistaken for
 * a decimal separator.  grouped must be empty, and stays so if nothing changes, or if the fee has
 * no currency or has unknown words.  Returns 0, -ENOMEM. */
int node_fee_group(const char *text, struct catalog_buffer *grouped);

/* Add "fee_reading", the data of fee.html, for a fee of the named member. */
void node_fee_add(struct node_page *page, struct node_view *view, const char *text,
		  const char *member);

#endif
