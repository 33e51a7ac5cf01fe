/* tests/bench/kept.h - what tests/bench/bench_search has loaded into an engine and what that cost, in a
 * file beside the engine's own, so that a later run goes on from there. */
#ifndef TESTS_BENCH_KEPT_H
#define TESTS_BENCH_KEPT_H

#include "tests/bench/report.h"

/* Read what the file at path says of an engine; nothing was loaded if there is none.  Returns 0,
 * -EBADMSG if it is of another corpus or not such a file, -EIO. */
int tools_bench_kept_read(const char *path, const struct tools_bench_all *bench,
			  struct tools_bench_run *run);

/* Write it.  Returns 0, -EIO. */
int tools_bench_kept_write(const char *path, const struct tools_bench_all *bench,
			   const struct tools_bench_run *run);

#endif
