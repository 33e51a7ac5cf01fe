#include "node/usage/month.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

uint32_t node_usage_month_now(void)
{
	struct tm now;

	gmtime_r(&(time_t){time(NULL)}, &now);
	return (uint32_t)((now.tm_year + 1900) * 12 + now.tm_mon);
}

void node_usage_month_print(uint32_t month, char ret_text[NODE_USAGE_MONTH_BYTES])
{
	snprintf(ret_text, NODE_USAGE_MONTH_BYTES, "%04u-%02u", month / 12 % 10000, month % 12 + 1);
}

int node_usage_month_parse(const char *text, uint32_t *month, struct node_error *ret_error)
{
	char again[NODE_USAGE_MONTH_BYTES] = "?";

	if (text != NULL && strlen(text) == sizeof again - 1) {
		*month = (uint32_t)(strtoul(text, NULL, 10) * 12 + strtoul(text + 5, NULL, 10) - 1);
		node_usage_month_print(*month, again);
	}
	if (text == NULL || (again[0] != '?' && strcmp(text, again) == 0))
		return 0;
	return node_error_set(ret_error, -EINVAL, "invalid month: use the form 2026-03");
}
