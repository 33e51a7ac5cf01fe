/* node/clock.h - the monotonic clock, for durations and timeouts.
 *
 * Threads  any.
 */
#ifndef NODE_CLOCK_H
#define NODE_CLOCK_H

#include <stdint.h>

/* Milliseconds since some time before the process began. */
uint64_t node_clock_ms(void);

#endif
