/* catalog/ledger/charter/rules.c - a change is judged whole before anything is changed. */
#include "catalog/ledger/charter/rules.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/model/edition.h"
#include "catalog/ledger/proof/note.h"

static int refuse(char *ret_why, const char *sentence)
{
	return catalog_change_refuse(ret_why, -EPROTO, sentence);
}

struct catalog_charter_rules_log *catalog_charter_rules_log(const struct catalog_charter_rules *state,
							    uint32_t index)
{
	for (size_t i = 0; i < state->member_count; i++)
		if (state->logs[i]->member.index == index)
			return state->logs[i];
	return NULL;
}

/* Whether a member signs, or once signed, with a key. */
static bool has_key(const struct catalog_charter_rules *state, size_t i,
		    const struct catalog_key *key)
{
	const struct catalog_charter_rules_log *log = state->logs[i];

	if (memcmp(&state->logs[i]->member.key, key, sizeof *key) == 0)
		return true;
	for (size_t k = 0; k < log->count; k++)
		if (memcmp(&log->lines[k].key, key, sizeof *key) == 0)
			return true;
	return false;
}

static bool is_key_known(const struct catalog_charter_rules *state, const struct catalog_key *key)
{
	for (size_t i = 0; i < state->member_count; i++)
		if (has_key(state, i, key))
			return true;
	return false;
}

/* --- admit ----------------------------------------------------------------------------------- */

static bool share_a_node(const struct catalog_member *a, const struct catalog_member *b)
{
	for (size_t i = 0; i < a->node_count; i++)
		for (size_t k = 0; k < b->node_count; k++)
			if (memcmp(&a->nodes[i], &b->nodes[k], sizeof a->nodes[i]) == 0)
				return true;
	return false;
}

static bool clashes(const struct catalog_charter_rules *state, const struct catalog_member *member)
{
	for (size_t i = 0; i < state->member_count; i++) {
		const struct catalog_member *other = &state->logs[i]->member;

		if (other->index == member->index || strcmp(other->name, member->name) == 0 ||
		    has_key(state, i, &member->key) || share_a_node(other, member))
			return true;
	}
	return false;
}

static int admit(struct catalog_charter_rules *state, const struct catalog_member *member,
		 char *ret_why)
{
	struct catalog_charter_rules_log **logs, *log;
	struct catalog_charter_rules_line *line;

	if (state->member_count == CATALOG_CHARTER_MEMBERS_MAX)
		return refuse(ret_why, "too many members (limit 4,096)");
	if (clashes(state, member))
		return refuse(ret_why,
			      "two members have the same index, name, member key or node key");
	logs = reallocarray(state->logs, state->member_count + 1, sizeof(void *));
	if (logs == NULL)
		return -ENOMEM;
	state->logs = logs;
	line = calloc(1, sizeof *line);
	log = malloc(sizeof *log);
	if (line == NULL || log == NULL) {
		free(line);
		free(log);
		return -ENOMEM;
	}
	catalog_hash_of(NULL, 0, &line->root);
	line->key = member->key;
	*log = (struct catalog_charter_rules_log){*member, CATALOG_CHARTER_OPEN, 1, line,
						  {member->country[0], member->country[1]}};
	log->member.standing = CATALOG_STANDING_MEMBER;
	logs[state->member_count++] = log;
	return 0;
}

/* --- lines ----------------------------------------------------------------------------------- */

const struct catalog_key *catalog_charter_rules_key(const struct catalog_charter_rules_log *log,
						    uint64_t size)
{
	size_t i = log->count - 1;

	while (i > 0 && log->lines[i].size >= size)
		i--;
	return &log->lines[i].key;
}

int catalog_charter_rules_verify(const struct catalog_charter_rules *state, uint32_t member,
				 struct catalog_span note,
				 struct catalog_checkpoint *ret_checkpoint)
{
	const struct catalog_charter_rules_log *log = catalog_charter_rules_log(state, member);
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_checkpoint checkpoint;
	const struct catalog_key *signer = NULL;
	int r = -EKEYREJECTED;

	if (log == NULL)
		return -ENOENT;
	catalog_checkpoint_origin(&catalog_charter_rules_steps(state)[0].hash, log->member.name,
				  origin);
	/* Its size tells the key, and the key must have signed its size: the newest first. */
	for (size_t i = log->count; i-- > 0 && r == -EKEYREJECTED;) {
		signer = &log->lines[i].key;
		r = catalog_checkpoint_verify(note, origin, signer, &checkpoint);
	}
	if (r != 0)
		return r;
	if (checkpoint.size > CATALOG_CHECKPOINT_SIZE_MAX ||
	    (catalog_charter_rules_key(log, checkpoint.size) != signer &&
	     catalog_checkpoint_verify(note, origin, catalog_charter_rules_key(log, checkpoint.size),
				       &checkpoint) != 0))
		return -EKEYREJECTED;
	for (size_t i = 0; i < log->count; i++)
		if (log->lines[i].size == checkpoint.size &&
		    !catalog_hash_equal(&log->lines[i].root, &checkpoint.root))
			return -EKEYREJECTED;
	*ret_checkpoint = checkpoint;
	return 0;
}

/* Whether a line may be drawn at a checkpoint: the member signed it, by the key for its size. */
static int check_line(const struct catalog_charter_rules *state, uint32_t member,
		      const struct catalog_line *line, char *ret_why)
{
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0};
	int r;

	if (line->size == 0)
		return 0; /* which was looked at */
	/* The council signed the note as it is, malformed lines and all.  Nodes that took those
	 * count the amendment, so every node must. */
	r = catalog_note_clean(line->note, &note);
	if (r == 0)
		r = catalog_charter_rules_verify(state, member, catalog_buffer_span(&note),
						 &checkpoint);
	catalog_buffer_close(&note);
	if (r == -ENOMEM)
		return r;
	if (r != 0)
		return refuse(ret_why, "the checkpoint of the cut-off is not signed by the member");
	if (checkpoint.size != line->size || !catalog_hash_equal(&checkpoint.root, &line->root))
		return refuse(ret_why,
			      "the size or root of the cut-off does not match its checkpoint");
	return 0;
}

/* Draw a line: those at the same and larger sizes go. */
static int draw(const struct catalog_charter_rules *state, struct catalog_charter_rules_log *log,
		const struct catalog_line *line, const struct catalog_key *key, char *ret_why)
{
	struct catalog_charter_rules_line *lines;
	size_t count = log->count;

	while (count > 0 && log->lines[count - 1].size >= line->size)
		count--;
	if (count == CATALOG_CHARTER_LINES_MAX)
		return refuse(ret_why, "too many cut-offs in one member's log (limit 64)");
	lines = reallocarray(log->lines, count + 1, sizeof *lines);
	if (lines == NULL)
		return -ENOMEM;
	lines[count] = (struct catalog_charter_rules_line){
		.size = line->size,
		.root = line->root,
		.key = *key,
		.note_at = line->note.len > 0 ? (size_t)(line->note.bytes - state->bytes.bytes) : 0,
		.note_len = line->note.len};
	log->lines = lines;
	log->count = count + 1;
	return 0;
}

static int move(struct catalog_charter_rules *state, const struct catalog_change *change,
		char *ret_why)
{
	const struct catalog_line *line = &change->as.move.line;
	struct catalog_charter_rules_log *log =
		catalog_charter_rules_log(state, change->as.move.member);
	struct catalog_member *member;
	struct catalog_key key;
	uint64_t end;
	int r;

	if (log == NULL)
		return refuse(ret_why, "unknown member index");
	member = &log->member;
	key = change->verb == CATALOG_CHANGE_ROTATE ? change->as.move.key : member->key;
	end = log->end;
	if (member->standing == CATALOG_STANDING_EXPELLED)
		return refuse(ret_why, "the member has been expelled, and expulsion is permanent");
	if (change->verb == CATALOG_CHANGE_READMIT &&
	    member->standing != CATALOG_STANDING_SUSPENDED)
		return refuse(ret_why, "only a suspended member can be readmitted");
	if (change->verb == CATALOG_CHANGE_ROTATE && is_key_known(state, &key))
		return refuse(ret_why, "the new key is a current or former member key");
	if (change->verb != CATALOG_CHANGE_READMIT && line->size > end)
		return refuse(
			ret_why,
			"the cut-off is later than the point at which the member was suspended");
	r = check_line(state, member->index, line, ret_why);
	if (r == 0)
		r = draw(state, log, line, &key, ret_why);
	if (r != 0)
		return r;
	member->key = key;
	if (change->verb == CATALOG_CHANGE_READMIT) {
		member->standing = CATALOG_STANDING_MEMBER;
		log->end = CATALOG_CHARTER_OPEN;
	} else if (change->verb != CATALOG_CHANGE_ROTATE ||
		   member->standing == CATALOG_STANDING_SUSPENDED) {
		log->end = line->size;
	}
	if (change->verb == CATALOG_CHANGE_SUSPEND)
		member->standing = CATALOG_STANDING_SUSPENDED;
	if (change->verb == CATALOG_CHANGE_EXPEL)
		member->standing = CATALOG_STANDING_EXPELLED;
	return 0;
}

static int switch_on(struct catalog_charter_rules *state, unsigned edition, char *ret_why)
{
	if (edition <= (state->edition > 0 ? state->edition : CATALOG_EDITION_FIRST))
		return refuse(ret_why,
			      "the federation already uses this edition or a later edition");
	state->edition = edition;
	return 0;
}

/* Nodes of the first edition take no amendment with it. */
static int set_base(struct catalog_charter_rules *state, const char *base, char *ret_why)
{
	if (state->edition <= CATALOG_EDITION_FIRST)
		return refuse(
			ret_why,
			"a federation URL requires edition 2, which the charter has not enabled");
	memcpy(state->base, base, sizeof state->base);
	return 0;
}

int catalog_charter_rules_ignore(struct catalog_charter_rules *state, const char *cause)
{
	struct catalog_charter_ignored ignored = {state->step_count, state->position, cause};

	return catalog_buffer_append(&state->ignored, &ignored, sizeof ignored);
}

int catalog_charter_rules_apply(struct catalog_charter_rules *state,
				const struct catalog_change *change,
				char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	assert(catalog_change_wrong(change) == NULL);
	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE: state->profile = change->as.profile; return 0;
	case CATALOG_CHANGE_COUNCIL: state->council = change->as.council; return 0;
	case CATALOG_CHANGE_ADMIT: return admit(state, &change->as.admit, ret_why);
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: return move(state, change, ret_why);
	case CATALOG_CHANGE_EDITION: return switch_on(state, change->as.edition, ret_why);
	case CATALOG_CHANGE_BASE: return set_base(state, change->as.base, ret_why);
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST:
	case CATALOG_CHANGE_RENAME: return catalog_charter_rules_display(state, change);
	case CATALOG_CHANGE_LATEST: return 0;
	case CATALOG_CHANGE_OTHER:
		if (change->as.other.is_malformed)
			return catalog_charter_rules_ignore(state, "it is malformed");
		state->other_count++;
		return 0;
	}
	return refuse(ret_why, "unknown change type");
}
