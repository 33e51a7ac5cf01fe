/* tests/sim/chaos_amend.c - drafts amendments from one node's view, as the commands do, and carries
 * out the file procedure. */
#include <string.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/cut_off.h"
#include "catalog/ledger/council/latest.h"
#include "tests/sim/chaos_state.h"

#define SUBMIT_MS_MAX 15000 /* from signing a file to submitting it */

struct drafting {
	struct chaos *chaos;
	size_t node; /* that writes the draft */
	enum chaos_procedure procedure;
	enum plan_kind kind;
	uint32_t member;
	int64_t number;
	uint64_t size_max; /* of the cut-off */
	const struct catalog_charter *charter;
	struct catalog_buffer changes, note;
	size_t count;
	struct chaos_draft draft;
};

bool chaos_has_seat(const struct catalog_charter *charter, size_t member)
{
	const struct catalog_member *found = catalog_charter_member(charter, (uint32_t)member);

	return found != NULL && catalog_motion_is_voter(charter, found);
}

size_t chaos_pick_seat(struct chaos *chaos)
{
	size_t chosen = SIZE_MAX, count = 0;

	for (size_t node = 0; node < chaos->plan->node_count; node++)
		if (net_is_up(chaos->net, node) &&
		    chaos_has_seat(net_charter(chaos->net, node), node) &&
		    gossip_random_below(&chaos->random, ++count) == 0)
			chosen = node;
	return chosen;
}

static bool is_valid(struct chaos *chaos, size_t node, struct catalog_amendment *amendment)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	struct catalog_charter_tally tally;
	char why[CATALOG_CHANGE_WHY_BYTES];

	return catalog_charter_judge(charter, amendment, &tally, NULL) == 0 &&
	       catalog_cut_off_check(net_store(chaos->net, node), charter, amendment->body, why) ==
		       0;
}

bool chaos_accepts(struct chaos *chaos, size_t node, struct catalog_span body)
{
	struct catalog_amendment amendment;

	CHAOS_MUST(chaos, catalog_amendment_decode_body(body, &amendment) == 0);
	catalog_amendment_sign(&amendment.hash, net_secret(chaos->net, node), amendment.signatures);
	amendment.signature_count = 1;
	return is_valid(chaos, node, &amendment) && amendment.signature_count == 1;
}

/* --- changes ---------------------------------------------------------------------------------- */

static void add(struct drafting *drafting, const struct catalog_change *change)
{
	CHAOS_MUST(drafting->chaos, catalog_change_encode(change, &drafting->changes) == 0);
	drafting->count++;
}

static struct catalog_line find_cut_off(struct drafting *drafting)
{
	struct catalog_txn *txn = chaos_read(drafting->chaos, drafting->node);
	struct catalog_checkpoint checkpoint = {0};
	uint64_t size_max = drafting->size_max;
	int64_t back = drafting->number;

	do {
		drafting->note.len = 0;
		if (catalog_log_checkpoint_up_to(txn, drafting->member, size_max,
						 &drafting->note) != 0) {
			checkpoint.size = 0;
			catalog_hash_of(NULL, 0, &checkpoint.root);
			break;
		}
		CHAOS_MUST(drafting->chaos,
			   catalog_charter_verify(drafting->charter, drafting->member,
						  catalog_buffer_span(&drafting->note),
						  &checkpoint) == 0);
		size_max = checkpoint.size - 1;
	} while (back-- > 0);
	catalog_store_end(txn);
	return (struct catalog_line){checkpoint.size, checkpoint.root,
				     catalog_buffer_span(&drafting->note)};
}

static void add_cut_off(struct drafting *drafting, enum catalog_change_verb verb)
{
	struct catalog_change change = {.verb = verb};

	change.as.move.member = drafting->member;
	change.as.move.line = find_cut_off(drafting);
	if (verb == CATALOG_CHANGE_ROTATE)
		change.as.move.key = chaos_public_key(drafting->draft.new_key);
	chaos_trace(drafting->chaos, drafting->node, "drafts: %s %u at %llu",
		    catalog_change_word(verb), drafting->member,
		    (unsigned long long)change.as.move.line.size);
	add(drafting, &change);
}

/* Give the member's seat to its new key, or else add or remove the seat. */
static void change_seat(struct drafting *drafting)
{
	const struct catalog_key *key =
		&catalog_charter_member(drafting->charter, drafting->member)->key;
	struct catalog_change change = {.verb = CATALOG_CHANGE_COUNCIL};
	struct catalog_council *council = &change.as.council;
	size_t i = 0;

	*council = *catalog_charter_council(drafting->charter);
	while (i < council->count && memcmp(&council->keys[i], key, sizeof *key) != 0)
		i++;
	if (drafting->draft.new_key != NULL)
		council->keys[i] = chaos_public_key(drafting->draft.new_key);
	else if (i == council->count)
		council->keys[council->count++] = *key;
	else
		council->keys[i] = council->keys[--council->count];
	if (drafting->kind == PLAN_SEAT)
		council->threshold = (unsigned)council->count / 2 + 1;
	if (council->threshold > council->count)
		council->threshold = (unsigned)council->count;
	add(drafting, &change);
}

static void rotate(struct drafting *drafting)
{
	bool is_own = drafting->node == drafting->member && !drafting->chaos->has_ended;

	if (is_own && drafting->number <= 0)
		drafting->draft.new_key =
			chaos_start_rotation(drafting->chaos, drafting->node, &drafting->size_max);
	else
		drafting->draft.new_key = chaos_new_key(drafting->chaos, drafting->member);
	if (drafting->draft.new_key == NULL)
		return;
	add_cut_off(drafting, CATALOG_CHANGE_ROTATE);
	if (chaos_has_seat(drafting->charter, drafting->member))
		change_seat(drafting);
}

static void admit(struct drafting *drafting)
{
	struct catalog_change change = {.verb = CATALOG_CHANGE_ADMIT};
	size_t next =
		catalog_charter_member_count(drafting->charter) -
		plan_crowd_members(drafting->chaos->plan);

	if (next == drafting->chaos->plan->node_count)
		return;
	net_member(drafting->chaos->net, next, &change.as.admit);
	change.as.admit.key = chaos_public_key(&drafting->chaos->members[next].keys[0]);
	add(drafting, &change);
}

static void delist(struct drafting *drafting)
{
	struct catalog_change change = {.verb = CATALOG_CHANGE_RELIST,
					.as.delist.member = drafting->member};

	snprintf(change.as.delist.id, sizeof change.as.delist.id, "dataset-%u",
		 (unsigned)drafting->number);
	if (!catalog_delisting_find(catalog_charter_delistings(drafting->charter), drafting->member,
				    change.as.delist.id, NULL)) {
		change.verb = CATALOG_CHANGE_DELIST;
		snprintf(change.as.delist.reason, sizeof change.as.delist.reason, "personal-data");
	}
	add(drafting, &change);
}

static void add_changes(struct drafting *drafting, enum catalog_standing standing)
{
	enum plan_kind kind = drafting->kind;

	if (kind == PLAN_ADMIT) {
		admit(drafting);
	} else if (kind == PLAN_DELIST) {
		delist(drafting);
	} else if (kind == PLAN_ROTATE) {
		rotate(drafting);
	} else if (kind == PLAN_SEAT) {
		change_seat(drafting);
	} else if (drafting->node == drafting->member) {
		return; /* no member proposes a change of its own standing */
	} else if (kind == PLAN_READMIT && standing == CATALOG_STANDING_SUSPENDED) {
		add_cut_off(drafting, CATALOG_CHANGE_READMIT);
		rotate(drafting); /* the old key may have signed past the cut-off */
	} else if (kind == PLAN_SUSPEND && standing == CATALOG_STANDING_MEMBER) {
		add_cut_off(drafting, CATALOG_CHANGE_SUSPEND);
	} else if (kind == PLAN_EXPEL) {
		add_cut_off(drafting, CATALOG_CHANGE_EXPEL);
		if (chaos_has_seat(drafting->charter, drafting->member))
			change_seat(drafting);
	}
}

/* Returns whether there is a valid draft.  The caller closes its body in any case. */
static bool write_draft(struct drafting *drafting)
{
	struct chaos *chaos = drafting->chaos;
	const struct catalog_charter *charter = net_charter(chaos->net, drafting->node);
	const struct catalog_member *member = catalog_charter_member(charter, drafting->member);
	struct catalog_buffer *body = &drafting->draft.body;
	struct catalog_amendment amendment;

	drafting->charter = charter;
	if (member != NULL && member->standing != CATALOG_STANDING_EXPELLED)
		add_changes(drafting, member->standing);
	if (drafting->count == 0)
		return false;
	if (drafting->procedure == CHAOS_BY_MOTION && drafting->number <= 0)
		CHAOS_MUST(chaos, catalog_latest_append(charter, &drafting->changes,
							&drafting->count) == 0);
	CHAOS_MUST(chaos, catalog_amendment_write(catalog_charter_number(charter) + 1,
						  catalog_charter_head(charter),
						  net_clock_s(chaos->net, drafting->node),
						  catalog_buffer_span(&drafting->changes),
						  drafting->count, body) == 0);
	catalog_buffer_close(&drafting->changes);
	catalog_buffer_close(&drafting->note);
	CHAOS_MUST(chaos,
		   catalog_amendment_decode_body(catalog_buffer_span(body), &amendment) == 0);
	drafting->draft.hash = amendment.hash;
	drafting->draft.member = drafting->member;
	return is_valid(chaos, drafting->node, &amendment);
}

/* --- files ------------------------------------------------------------------------------------ */

/* Write a draft and collect signatures until it has enough.  Otherwise the file stays empty. */
static void sign_file(struct drafting *drafting, struct catalog_buffer *file)
{
	struct chaos *chaos = drafting->chaos;
	size_t count = chaos->plan->node_count, first = gossip_random_below(&chaos->random, count);
	struct catalog_amendment amendment;
	struct catalog_charter_tally tally;

	drafting->procedure = CHAOS_BY_FILE;
	if (!write_draft(drafting))
		goto out;
	CHAOS_MUST(chaos, catalog_amendment_decode_body(catalog_buffer_span(&drafting->draft.body),
							&amendment) == 0);
	amendment.signature_count = 0;
	if (drafting->draft.new_key != NULL)
		catalog_amendment_sign(&amendment.hash, &drafting->draft.new_key->secret,
				       &amendment.signatures[amendment.signature_count++]);
	for (size_t i = 0; i < count && file->len == 0; i++) {
		size_t node = (first + i) % count;

		if (!net_is_up(chaos->net, node) || !chaos_accepts(chaos, node, amendment.body))
			continue;
		catalog_amendment_sign(&amendment.hash, net_secret(chaos->net, node),
				       &amendment.signatures[amendment.signature_count++]);
		CHAOS_MUST(chaos,
			   catalog_charter_judge(drafting->charter, &amendment, &tally, NULL) == 0);
		if (catalog_charter_tally_is_full(&tally))
			CHAOS_MUST(chaos,
				   catalog_amendment_encode(amendment.body, amendment.signatures,
							    amendment.signature_count, file) == 0);
	}
out:
	catalog_buffer_close(&drafting->draft.body);
}

/* `charter submit --force`.  The file is then discarded, even if the node has refused it. */
static void submit(struct chaos *chaos, size_t node, struct catalog_buffer *file)
{
	int r = catalog_charter_store_take(net_store(chaos->net, node),
					   net_charter(chaos->net, node), catalog_buffer_span(file),
					   NULL);

	chaos_trace(chaos, node, "is given a file (%d)", r);
	chaos->result->counts[CHAOS_FILES]++;
	catalog_buffer_close(file);
	(void)chaos_amended(chaos, node); /* it may have lost power */
}

void chaos_submit_files(struct chaos *chaos)
{
	for (size_t i = 0; i < CHAOS_FILES_MAX; i++) {
		struct chaos_file *file = &chaos->files[i];
		size_t node;

		if (file->bytes.len == 0 ||
		    (net_now_ms(chaos->net) < file->due_ms && !chaos->has_ended))
			continue;
		node = gossip_random_below(&chaos->random, chaos->plan->node_count);
		if (net_is_up(chaos->net, node) && !plan_is_liar(chaos->plan, node))
			submit(chaos, node, &file->bytes);
	}
}

static void schedule_file(struct drafting *drafting, uint64_t delay_ms)
{
	struct chaos *chaos = drafting->chaos;
	size_t i = 0;

	while (i < CHAOS_FILES_MAX && chaos->files[i].bytes.len > 0)
		i++;
	CHAOS_MUST(chaos, i < CHAOS_FILES_MAX);
	chaos->files[i].due_ms = net_now_ms(chaos->net) + delay_ms;
	sign_file(drafting, &chaos->files[i].bytes);
}

bool chaos_decree(struct chaos *chaos, enum plan_kind kind, size_t member)
{
	/* The cut-off is 0 if too many seats have pruned the state at the first choice. */
	const uint64_t sizes[] = {truth_theft(chaos->truth, (uint32_t)member, chaos->charter), 0};
	struct catalog_buffer file = {0};

	for (size_t i = 0; i < 2 && file.len == 0; i++)
		sign_file(&(struct drafting){.chaos = chaos,
					     .kind = kind,
					     .member = (uint32_t)member,
					     .size_max = sizes[i]},
			  &file);
	if (file.len == 0)
		return false;
	submit(chaos, 0, &file);
	return true;
}

/* --- faults ----------------------------------------------------------------------------------- */

/* A member with a node proposes its own rotation, and a seat everything else.  Returns whether that
 * node runs. */
static bool begin(struct chaos *chaos, const struct plan_fault *fault,
		  struct drafting *ret_drafting)
{
	bool is_own = fault->kind == PLAN_ROTATE && !plan_is_tenant(chaos->plan, fault->node);

	*ret_drafting = (struct drafting){
		.chaos = chaos,
		.node = is_own ? fault->node : chaos_pick_seat(chaos),
		.kind = fault->kind,
		.member = (uint32_t)fault->node,
		.number = fault->number,
		.size_max = UINT64_MAX,
	};
	return ret_drafting->node != SIZE_MAX && net_is_up(chaos->net, ret_drafting->node);
}

void chaos_amend(struct chaos *chaos, const struct plan_fault *fault)
{
	struct drafting drafting;

	if (!begin(chaos, fault, &drafting))
		return;
	if (chaos->plan->uses_files && gossip_random_below(&chaos->random, 3) == 0)
		schedule_file(&drafting, gossip_random_below(&chaos->random, SUBMIT_MS_MAX));
	else if (chaos_prepare(chaos, drafting.node) && write_draft(&drafting))
		chaos_propose(chaos, drafting.node, &drafting.draft);
	catalog_buffer_close(&drafting.draft.body);
}

void chaos_amend_twice(struct chaos *chaos, const struct plan_fault *fault)
{
	bool is_simultaneous = gossip_random_below(&chaos->random, 2) == 0;

	for (size_t i = 0; i < 2; i++) {
		struct plan_fault decision;
		struct drafting drafting;

		plan_make_decision(chaos->plan, &chaos->random, &decision);
		if (begin(chaos, &decision, &drafting))
			schedule_file(&drafting, is_simultaneous ? 0 : i * fault->for_ms);
	}
}

void chaos_readmit(struct chaos *chaos, const struct plan_fault *fault)
{
	chaos_amend(chaos, &(struct plan_fault){.kind = PLAN_READMIT, .node = fault->node});
}
