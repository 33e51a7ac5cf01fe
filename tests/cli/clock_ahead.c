/* A library to preload.  It moves time() forward by CLOCK_AHEAD_DAYS days. */
#include <stdlib.h>
#include <time.h>

time_t time(time_t *timer)
{
	const char *days = getenv("CLOCK_AHEAD_DAYS");
	struct timespec now = {0};

	(void)clock_gettime(CLOCK_REALTIME, &now); /* this clock always exists */
	now.tv_sec += days != NULL ? strtol(days, NULL, 10) * 24 * 60 * 60 : 0;
	if (timer != NULL)
		*timer = now.tv_sec;
	return now.tv_sec;
}
