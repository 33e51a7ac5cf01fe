#include "node/size.h"

#include <inttypes.h>
#include <stdio.h>

void node_size_text(uint64_t bytes, char ret_text[NODE_SIZE_TEXT_BYTES])
{
	static const char *const units[] = {"kB", "MB", "GB", "TB", "PB", "EB"};
	double part = (double)bytes / 1000;
	size_t unit = 0;

	if (bytes < 1000) {
		(void)snprintf(ret_text, NODE_SIZE_TEXT_BYTES, "%" PRIu64 " bytes", bytes);
		return;
	}
	for (; part >= 999.5 && unit + 1 < sizeof units / sizeof units[0]; unit++)
		part /= 1000;
	(void)snprintf(ret_text, NODE_SIZE_TEXT_BYTES, part < 9.95 ? "%.1f %s" : "%.0f %s", part,
		       units[unit]);
}
