/* A library to preload.  It moves time() forward by CLOCK_AHEAD_DAYS and CLOCK_AHEAD_SECONDS. */
#include <stdlib.h>
#include <time.h>

time_t time(time_t *timer)
{
	const char *days = getenv("CLOCK_AHEAD_DAYS");
	const char *seconds = getenv("CLOCK_AHEAD_SECONDS");
	struct timespec now = {0};

	(void)clock_gettime(CLOCK_REALTIME, &now); /* this clock always exists */
	now.tv_sec += days != NULL ? strtol(days, NULL, 10) * 24 * 60 * 60 : 0;
	now.tv_sec += seconds != NULL ? strtol(seconds, NULL, 10) : 0;
	if (timer != NULL)
		*timer = now.tv_sec;
	return now.tv_sec;
}
