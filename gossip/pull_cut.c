/* gossip/pull_cut.c - resumes responses that a broken connection truncated.  The received part is
 * kept unchanged and the rest is requested from the next peer.  The joined response is verified as
 * if it had arrived in one piece. */
#include <errno.h>

#include "catalog/ledger/chunk/resume.h"
#include "gossip/pull_state.h"

/* Append the received bytes to the saved part.  Returns whether that part grew. */
static bool keep(struct gossip_pull_slot *slot, struct catalog_span came)
{
	int r;

	if (slot->begun.len == 0)
		return catalog_chunk_resume_is_of(came) &&
		       catalog_buffer_append(&slot->begun, came.bytes, came.len) == 0;
	if (came.len == 0)
		return false;
	r = catalog_chunk_resume_join(&slot->begun, came);
	if (r != 0 && r != -EBADMSG && r != -ENOMEM) /* not a continuation of this part */
		catalog_buffer_close(&slot->begun);
	return r == 0;
}

void gossip_pull_cut_keep(struct gossip_pull *pull, uint64_t link, uint32_t request,
			  struct catalog_span came)
{
	size_t ask, kept = 0;
	struct gossip_pull_slot *slot = gossip_pull_slot_of(pull, request, &ask);
	struct gossip_pull_peer *peer = gossip_pull_slot_peer(pull, link);

	for (size_t i = 0; i < GOSSIP_PULL_SLOTS; i++)
		kept += pull->slots[i].begun.len > 0;
	if (slot == NULL || peer == NULL || slot->state != GOSSIP_PULL_ASKED ||
	    slot->ask_count > 1 || slot->asks[ask].link != link ||
	    (kept >= GOSSIP_PULL_CUT_MAX && slot->begun.len == 0) || !keep(slot, came))
		return;
	slot->begun_chunk = slot->asks[ask].chunk;
	peer->is_saved = true;
	pull->wire += came.len;
}

void gossip_pull_cut_take(struct gossip_pull *pull, uint32_t request,
			  struct catalog_buffer *ret_begun)
{
	size_t ask;
	struct gossip_pull_slot *slot = gossip_pull_slot_of(pull, request, &ask);

	if (slot == NULL)
		return;
	*ret_begun = slot->begun;
	slot->begun = (struct catalog_buffer){0};
}
