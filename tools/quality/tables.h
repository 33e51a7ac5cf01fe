/* tools/quality/tables.h - the tables in catalog/data/tables/quality_*.txt, which describe their
 * fields. */
#ifndef TOOLS_QUALITY_TABLES_H
#define TOOLS_QUALITY_TABLES_H

#include <stddef.h>

enum tools_quality_indicator {
	TOOLS_QUALITY_DEAD_LINK,
	TOOLS_QUALITY_LINK,
	TOOLS_QUALITY_ENGLISH_TITLE,
	TOOLS_QUALITY_DESCRIPTION,
	TOOLS_QUALITY_KEYWORDS,
	TOOLS_QUALITY_THEME,
	TOOLS_QUALITY_OVERDUE,
	TOOLS_QUALITY_SHORT_DESCRIPTION,
	TOOLS_QUALITY_PLACE,
	TOOLS_QUALITY_PERIOD,
	TOOLS_QUALITY_DOWNLOAD,
	TOOLS_QUALITY_FORMAT,
	TOOLS_QUALITY_MACHINE_READABLE,
	TOOLS_QUALITY_OPEN_FORMAT,
	TOOLS_QUALITY_LICENCE,
	TOOLS_QUALITY_CONTACT,
	TOOLS_QUALITY_KNOWN_LICENCE,
	TOOLS_QUALITY_ACCESS_RIGHTS,
	TOOLS_QUALITY_PUBLISHER,
	TOOLS_QUALITY_SIZE,
	TOOLS_QUALITY_ISSUED,
	TOOLS_QUALITY_MODIFIED,
	TOOLS_QUALITY_INDICATORS
};

enum tools_quality_trait {
	TOOLS_QUALITY_OPEN = 1,
	TOOLS_QUALITY_READABLE = 2,
	TOOLS_QUALITY_SERVICE = 4,
	TOOLS_QUALITY_PAGE = 8,
	TOOLS_QUALITY_ARCHIVE = 16,
};

struct tools_quality_rule {
	const char *name, *property, *problem, *advice;
	unsigned weight;
};

struct tools_quality_format {
	const char *const *names; /* ends with NULL */
	unsigned traits;
};

struct tools_quality_interval {
	const char *const *frequency; /* ends with NULL */
	int days, grace;
};

extern const struct tools_quality_rule tools_quality_indicators_table[TOOLS_QUALITY_INDICATORS];
extern const struct tools_quality_format tools_quality_formats_table[];
extern const struct tools_quality_interval tools_quality_intervals_table[];
extern const size_t tools_quality_formats_count, tools_quality_intervals_count;

#endif
