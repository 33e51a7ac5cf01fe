#include "tests/bench/kept.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

int tools_bench_kept_read(const char *path, const struct tools_bench_all *bench,
			  struct tools_bench_run *run)
{
	FILE *file = fopen(path, "r");
	uint64_t seed, bytes;
	uint32_t count, loaded;
	double wall_s, cpu_s;
	int read;

	if (file == NULL)
		return errno == ENOENT ? 0 : -EIO;
	read = fscanf(file,
		      "seed %" SCNu64 " of %" SCNu32 " loaded %" SCNu32
		      " s %lf cpu %lf bytes %" SCNu64,
		      &seed, &count, &loaded, &wall_s, &cpu_s, &bytes);
	(void)fclose(file); /* was only read */
	if (read != 6 || seed != bench->seed || count != bench->count)
		return -EBADMSG;
	run->loaded = loaded;
	run->build = (struct tools_bench_cost){wall_s, cpu_s};
	run->bytes = bytes;
	return 0;
}

int tools_bench_kept_write(const char *path, const struct tools_bench_all *bench,
			   const struct tools_bench_run *run)
{
	FILE *file = fopen(path, "w");
	int written;

	if (file == NULL)
		return -EIO;
	written = fprintf(file,
			  "seed %" PRIu64 " of %" PRIu32 " loaded %" PRIu32
			  " s %.6f cpu %.6f bytes %" PRIu64 "\n",
			  bench->seed, bench->count, run->loaded, run->build.wall_s,
			  run->build.cpu_s, run->bytes);
	return fclose(file) != 0 || written < 0 ? -EIO : 0;
}
