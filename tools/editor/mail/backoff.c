#include "tools/editor/mail/backoff.h"

#include <errno.h>
#include <sys/param.h>

#define PAUSE_MS_MIN   30000
#define PAUSE_MS_MAX   900000
#define LIMIT_PAUSE_MS 3600000
#define REFUSED_MAX    5 /* in a row; they suggest a limit whose wording is unknown */

void editor_backoff_record(struct editor_backoff *backoff, int result, bool is_repeat,
			   uint64_t now_ms)
{
	if (result == 0) {
		*backoff = (struct editor_backoff){0};
	} else if (result == -EDQUOT || result == -ENOTCONN ||
		   (result == -EAGAIN && !is_repeat && ++backoff->refused_count >= REFUSED_MAX)) {
		backoff->pause_ms = MIN(2 * backoff->pause_ms + PAUSE_MS_MIN, PAUSE_MS_MAX);
		backoff->resume_ms =
			MAX(backoff->resume_ms,
			    now_ms + (result == -EDQUOT ? LIMIT_PAUSE_MS : backoff->pause_ms));
	}
}
