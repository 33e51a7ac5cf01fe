/* tools/reader/confine.h - restricts the calling process to computing and to its open descriptors.
 *
 * Landlock allows it to read only the data of its libraries.  A seccomp filter refuses every system
 * call that is not listed, so it cannot write or create files, start programs, open sockets or
 * signal other processes.  Each works without the other.
 *
 * Threads  call it before any other thread exists.
 */
#ifndef TOOLS_READER_CONFINE_H
#define TOOLS_READER_CONFINE_H

#include <stdint.h>

/* For each mechanism, 0 if it is in force, or a positive errno. */
struct tools_confine {
	int landlock_errno, seccomp_errno;
};

/* Limit the process to memory_bytes of data, and confine it as far as the system permits. */
struct tools_confine tools_confine_process(uint64_t memory_bytes);

#endif
