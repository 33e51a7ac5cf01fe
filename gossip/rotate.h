/* gossip/rotate.h - sharing the incoming connection slots when more members want one than fit.
 *
 * The member with the most connections first loses one to a member with at least two fewer.  Then
 * a member without a slot takes the slot of the oldest connection whose turn is over.  A turn is
 * over after GOSSIP_ROTATE_TURN_MS if the peer is synchronised or idle, and after
 * GOSSIP_ROTATE_TURN_MS_MAX in any case.  A member that had a slot cannot displace another for
 * GOSSIP_ROTATE_REST_MS, however many nodes it has.  Only authenticated nodes get this far.
 * If an unreachable member gets no further slot, its own nodes take turns of the maximum length.
 *
 * Released nodes retry a refused connection ever more rarely, so they would lose every race against
 * nodes that were refused more recently.  A member that is still refused after
 * GOSSIP_ROTATE_OVERDUE_MS is therefore *overdue*: a slot is reserved for it, in order of arrival.
 * The connection that holds a reserved slot keeps it until the member returns.
 *
 * Up to a quarter of the slots are exempt from rotation while reachable members hold them, because
 * those connections carry the updates between the nodes that everybody else depends on.
 *
 * A refused node retries one full peer at a time.  Unless it has incoming connections or awaits the
 * confirmation of its log, it avoids full peers after a turn and while it has another peer.
 * docs/reference/networking.md states the longest wait that follows from these rules.
 *
 * Time    now_ms, monotonic.
 * Limits  GOSSIP_ROTATE_WAITERS_MAX waiting nodes of a member are remembered.
 */
#ifndef GOSSIP_ROTATE_H
#define GOSSIP_ROTATE_H

#include <stdint.h>

/* Released nodes reset their retry delay after a connection of 10 s. */
#define GOSSIP_ROTATE_TURN_MS       11000
#define GOSSIP_ROTATE_FIRST_TURN_MS 3000 /* instead, if the waiting member never had a slot */
#define GOSSIP_ROTATE_TURN_MS_MAX   (5ull * 60 * 1000)
#define GOSSIP_ROTATE_REST_MS       45000
#define GOSSIP_ROTATE_OVERDUE_MS    (2ull * 60 * 1000)
#define GOSSIP_ROTATE_FORGET_MS     (7ull * 60 * 1000) /* longer than any retry delay */
#define GOSSIP_ROTATE_WAITERS_MAX   8

struct gossip_link;
struct gossip_node;
struct gossip_totals;

/* A node that was refused or displaced, and has not had a slot since. */
struct gossip_rotate_waiter {
	uint64_t key;                  /* the first bytes of its node key */
	uint64_t since_ms, refused_ms; /* its first and last refusal; 0: the element is unused */
};

struct gossip_rotate_member {
	uint64_t served_ms; /* when it last had a slot; 0: never */
	struct gossip_rotate_waiter waiters[GOSSIP_ROTATE_WAITERS_MAX];
};

/* The progress of an incoming connection. */
struct gossip_rotate_turn {
	uint64_t entries;   /* transferred in both directions, */
	uint64_t active_ms; /* and when that number last changed */
	bool was_equal;     /* the peer has had our version vector, */
	uint64_t entries_when_equal;
};

struct gossip_rotate {
	uint64_t now_ms;  /* of the last event */
	uint64_t full_ms; /* when this node last refused or displaced a member; 0: never */
	uint64_t rest_ms; /* until then this node leaves full peers alone */
	uint64_t
		turned_away_ms; /* when a full peer last refused or displaced this node; 0: never */
};

/* Decide whether a connection whose hello has arrived may stay.  This closes either the connection
 * itself (and returns false), another one to make room, or none. */
bool gossip_rotate_admit(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms);

/* Record the progress of the incoming connections.  Call it after every event. */
void gossip_rotate_watch(struct gossip_node *node, uint64_t now_ms);

/* Close a connection after the peer's bye message.  If the reason says that the peer is full, its
 * address does not count as failed. */
void gossip_rotate_bye(struct gossip_node *node, struct gossip_link *link, const char *reason,
		       uint64_t now_ms);

/* Whether this node should leave the slots of full peers to others: it has just had a turn, or it
 * is connected elsewhere and serves nobody.  Lowers *due_ms to when that may change. */
bool gossip_rotate_yields(const struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms);

/* Fill in the fields of *totals that describe the present state of the slots. */
void gossip_rotate_report(const struct gossip_node *node, struct gossip_totals *totals);

#endif
