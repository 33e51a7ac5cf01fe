/* node/usage/month.h - months in UTC, counted from January of the year 0. */
#ifndef NODE_USAGE_MONTH_H
#define NODE_USAGE_MONTH_H

#include <stdint.h>

#include "node/error.h"

#define NODE_USAGE_MONTH_BYTES 8 /* "2026-12" */

/* The current month, and months as text.  Parsing ignores NULL, and returns 0, -EINVAL. */
uint32_t node_usage_month_now(void);
void node_usage_month_print(uint32_t month, char ret_text[NODE_USAGE_MONTH_BYTES]);
int node_usage_month_parse(const char *text, uint32_t *month, struct node_error *ret_error);

#endif
