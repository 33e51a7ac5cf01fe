/* tests/sim/attacker.h - a malicious node that says what it likes: messages that are none, that
 * are out of order, left out or said again, and true ones in which a number is another.
 *
 * It stands between a node's gossip and its frames, where the linker puts it (--wrap): the product
 * has no seam for it.
 */
#ifndef TESTS_SIM_ATTACKER_H
#define TESTS_SIM_ATTACKER_H

#include "catalog/base/buffer.h"
#include "gossip/random.h"

#define ATTACKER_KEPT 8

/* All zero: it says nothing false.  End it with attacker_close(). */
struct attacker {
	unsigned percent; /* of the messages that are changed */
	struct gossip_random *random;
	unsigned count;                            /* of what it said */
	struct catalog_buffer kept[ATTACKER_KEPT]; /* some of it */
	unsigned attacks;
};

/* All that is said from now on is said by this one; NULL: by honest nodes. */
void attacker_speaks(struct attacker *attacker);

void attacker_close(struct attacker *attacker);

#endif
