/* tools/harvest/survey.h - checks many links, in parallel across servers and sequentially for each
 * server.
 *
 * Threads  starts TOOLS_SURVEY_THREADS threads, which have ended when it returns.
 */
#ifndef TOOLS_HARVEST_SURVEY_H
#define TOOLS_HARVEST_SURVEY_H

#include "tools/harvest/link.h"

#define TOOLS_SURVEY_THREADS 8

struct tools_survey_link {
	const char *url; /* borrowed */
	size_t host;     /* the number of its server: links that have the same are asked in turn */
	bool is_asked;   /* then outcome is there */
	struct tools_link_outcome outcome;
};

/* Told after each link, by one thread at a time: how many are done. */
typedef void (*tools_survey_progress)(void *arg, size_t done);

/* Ask for each link, in their order as far as their servers allow.  Returns as tools_link_ask();
 * then some were not asked. */
int tools_survey_run(struct tools_survey_link *const *links, size_t count,
		     const struct tools_web_limits *limits, tools_survey_progress progress,
		     void *arg);

#endif
