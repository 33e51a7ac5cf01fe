/* tests/sim/twist.h - a true message made a false one, or none. */
#ifndef TESTS_SIM_TWIST_H
#define TESTS_SIM_TWIST_H

#include "catalog/base/buffer.h"
#include "gossip/random.h"

/* Make a message one of its kind with a false claim: a number next to what it was, at an edge or
 * anywhere; a bit of a hash; a shorter note.  What is no message stays as it is. */
void twist_message(struct gossip_random *random, struct catalog_buffer *bytes);

/* Change a bit of it, cut its end off, or add bytes that say nothing. */
void twist_damage(struct gossip_random *random, struct catalog_buffer *bytes);

#endif
