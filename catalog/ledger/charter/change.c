/* catalog/ledger/charter/change.c - each verb is a map whose fields are read in any order, each at most once. */
#include "catalog/ledger/charter/change.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/model/edition.h"
#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"

static const char *const words[] = {"profile", "council", "admit", "rotate",
				    "suspend", "readmit", "expel", "edition", "base",
				    "delist",  "relist",  "rename", "latest"};
#define WORD_COUNT (sizeof words / sizeof *words)

const char *catalog_change_word(enum catalog_change_verb verb)
{
	assert((size_t)verb < WORD_COUNT);
	return words[verb];
}

const char *catalog_change_standing_word(enum catalog_standing standing)
{
	switch (standing) {
	case CATALOG_STANDING_MEMBER: return "member";
	case CATALOG_STANDING_SUSPENDED: return "suspended";
	case CATALOG_STANDING_EXPELLED: return "expelled";
	}
	return "?";
}

/* --- writing --------------------------------------------------------------------------------- */

static int pack_terms(struct catalog_buffer *buffer, const char *name,
		      const char (*terms)[CATALOG_CHARTER_TERM_BYTES_MAX + 1], size_t count)
{
	int r;

	if (count == 0)
		return 0;
	r = catalog_pack_text(buffer, name);
	if (r == 0)
		r = catalog_pack_array(buffer, (uint32_t)count);
	for (size_t i = 0; i < count && r == 0; i++)
		r = catalog_pack_text(buffer, terms[i]);
	return r;
}

static int pack_limits(struct catalog_buffer *buffer, const struct catalog_profile *profile)
{
	uint32_t count = (profile->listing_bytes_max > 0) + (profile->listings_max > 0) +
			 (profile->checkpoint_seconds > 0);
	int r;

	if (count == 0)
		return 0;
	r = catalog_pack_text(buffer, "limits");
	if (r == 0)
		r = catalog_pack_map(buffer, count);
	if (r == 0 && profile->listing_bytes_max > 0 &&
	    (r = catalog_pack_text(buffer, "listing_bytes")) == 0)
		r = catalog_pack_number(buffer, profile->listing_bytes_max);
	if (r == 0 && profile->listings_max > 0 && (r = catalog_pack_text(buffer, "listings")) == 0)
		r = catalog_pack_number(buffer, profile->listings_max);
	if (r == 0 && profile->checkpoint_seconds > 0 &&
	    (r = catalog_pack_text(buffer, "checkpoint_s")) == 0)
		r = catalog_pack_number(buffer, profile->checkpoint_seconds);
	return r;
}

static int pack_profile(struct catalog_buffer *buffer, const struct catalog_profile *profile)
{
	uint32_t count = 1 + (profile->licence_count > 0) + (profile->vocabulary_count > 0) +
			 (profile->listing_bytes_max > 0 || profile->listings_max > 0 ||
			  profile->checkpoint_seconds > 0) +
			 (profile->retention_days > 0);
	int r;

	if ((r = catalog_pack_map(buffer, count)) != 0 ||
	    (r = catalog_pack_text(buffer, "name")) != 0 ||
	    (r = catalog_pack_text(buffer, profile->name)) != 0 ||
	    (r = pack_terms(buffer, "licences", profile->licences, profile->licence_count)) != 0 ||
	    (r = pack_terms(buffer, "vocabularies", profile->vocabularies,
			    profile->vocabulary_count)) != 0 ||
	    (r = pack_limits(buffer, profile)) != 0 || profile->retention_days == 0)
		return r;
	r = catalog_pack_text(buffer, "retention");
	return r != 0 ? r : catalog_pack_number(buffer, profile->retention_days);
}

static int pack_council(struct catalog_buffer *buffer, const struct catalog_council *council)
{
	int r;

	if ((r = catalog_pack_map(buffer, 2)) != 0 ||
	    (r = catalog_pack_text(buffer, "keys")) != 0 ||
	    (r = catalog_pack_array(buffer, (uint32_t)council->count)) != 0)
		return r;
	for (size_t i = 0; i < council->count && r == 0; i++)
		r = catalog_pack_bin(buffer, council->keys[i].bytes, sizeof council->keys[i].bytes);
	if (r == 0)
		r = catalog_pack_text(buffer, "threshold");
	return r != 0 ? r : catalog_pack_number(buffer, council->threshold);
}

static int pack_pair(struct catalog_buffer *buffer, const char *name, const char *text)
{
	int r = catalog_pack_text(buffer, name);

	return r != 0 ? r : catalog_pack_text(buffer, text);
}

static int pack_admission(struct catalog_buffer *buffer, const struct catalog_member *member)
{
	int r;

	if ((r = catalog_pack_map(buffer, member->node_count > 0 ? 8 : 7)) != 0 ||
	    (r = catalog_pack_text(buffer, "index")) != 0 ||
	    (r = catalog_pack_number(buffer, member->index)) != 0 ||
	    (r = pack_pair(buffer, "name", member->name)) != 0 ||
	    (r = pack_pair(buffer, "title", member->title)) != 0 ||
	    (r = catalog_pack_text(buffer, "key")) != 0 ||
	    (r = catalog_pack_bin(buffer, member->key.bytes, sizeof member->key.bytes)) != 0 ||
	    (r = pack_pair(buffer, "country", member->country)) != 0 ||
	    (r = pack_pair(buffer, "sector", member->sector)) != 0 ||
	    (r = catalog_pack_text(buffer, "addresses")) != 0 ||
	    (r = catalog_pack_array(buffer, (uint32_t)member->address_count)) != 0)
		return r;
	for (size_t i = 0; i < member->address_count && r == 0; i++)
		r = catalog_pack_text(buffer, member->addresses[i]);
	if (r != 0 || member->node_count == 0)
		return r;
	r = catalog_pack_text(buffer, "node");
	if (r == 0)
		r = catalog_pack_array(buffer, (uint32_t)member->node_count);
	for (size_t i = 0; i < member->node_count && r == 0; i++)
		r = catalog_pack_bin(buffer, member->nodes[i].bytes, sizeof member->nodes[i].bytes);
	return r;
}

static int pack_line(struct catalog_buffer *buffer, const struct catalog_line *line)
{
	int r;

	if ((r = catalog_pack_map(buffer, line->size > 0 ? 3 : 2)) != 0 ||
	    (r = catalog_pack_text(buffer, "size")) != 0 ||
	    (r = catalog_pack_number(buffer, line->size)) != 0 ||
	    (r = catalog_pack_text(buffer, "root")) != 0 ||
	    (r = catalog_pack_bin(buffer, line->root.bytes, sizeof line->root.bytes)) != 0 ||
	    line->size == 0)
		return r;
	r = catalog_pack_text(buffer, "note");
	return r != 0 ? r : catalog_pack_bin(buffer, line->note.bytes, line->note.len);
}

static int pack_move(struct catalog_buffer *buffer, const struct catalog_change *change)
{
	bool is_rotation = change->verb == CATALOG_CHANGE_ROTATE;
	int r;

	if ((r = catalog_pack_map(buffer, is_rotation ? 3 : 2)) != 0 ||
	    (r = catalog_pack_text(buffer, "member")) != 0 ||
	    (r = catalog_pack_number(buffer, change->as.move.member)) != 0)
		return r;
	if (is_rotation && ((r = catalog_pack_text(buffer, "key")) != 0 ||
			    (r = catalog_pack_bin(buffer, change->as.move.key.bytes,
						  sizeof change->as.move.key.bytes)) != 0))
		return r;
	r = catalog_pack_text(buffer, is_rotation ? "after" : "at");
	return r != 0 ? r : pack_line(buffer, &change->as.move.line);
}

static int pack_edition(struct catalog_buffer *buffer, unsigned number)
{
	int r = catalog_pack_map(buffer, 1);

	if (r == 0)
		r = catalog_pack_text(buffer, "number");
	return r != 0 ? r : catalog_pack_number(buffer, number);
}

static int pack_base(struct catalog_buffer *buffer, const char *base)
{
	int r = catalog_pack_map(buffer, base[0] != '\0' ? 1 : 0);

	return r != 0 || base[0] == '\0' ? r : pack_pair(buffer, "url", base);
}

/* The member, and those of the two text fields that are not empty. */
static int pack_display(struct catalog_buffer *buffer, uint32_t member, const char *name,
			const char *text, const char *other_name, const char *other)
{
	int r;

	if ((r = catalog_pack_map(buffer, 1 + (text[0] != '\0') + (other[0] != '\0'))) != 0 ||
	    (r = catalog_pack_text(buffer, "member")) != 0 ||
	    (r = catalog_pack_number(buffer, member)) != 0 ||
	    (text[0] != '\0' && (r = pack_pair(buffer, name, text)) != 0))
		return r;
	return other[0] != '\0' ? pack_pair(buffer, other_name, other) : 0;
}

int catalog_change_encode(const struct catalog_change *change, struct catalog_buffer *buffer)
{
	const struct catalog_span *other = &change->as.other.fields;
	size_t before = buffer->len;
	int r = catalog_pack_array(buffer, 2);

	assert(catalog_change_wrong(change) == NULL);
	if (r == 0)
		r = catalog_pack_text(buffer, change->verb == CATALOG_CHANGE_OTHER
						      ? change->as.other.word
						      : catalog_change_word(change->verb));
	if (r == 0) {
		switch (change->verb) {
		case CATALOG_CHANGE_PROFILE: r = pack_profile(buffer, &change->as.profile); break;
		case CATALOG_CHANGE_COUNCIL: r = pack_council(buffer, &change->as.council); break;
		case CATALOG_CHANGE_ADMIT: r = pack_admission(buffer, &change->as.admit); break;
		case CATALOG_CHANGE_ROTATE:
		case CATALOG_CHANGE_SUSPEND:
		case CATALOG_CHANGE_READMIT:
		case CATALOG_CHANGE_EXPEL: r = pack_move(buffer, change); break;
		case CATALOG_CHANGE_EDITION: r = pack_edition(buffer, change->as.edition); break;
		case CATALOG_CHANGE_BASE: r = pack_base(buffer, change->as.base); break;
		case CATALOG_CHANGE_DELIST:
		case CATALOG_CHANGE_RELIST:
			r = pack_display(buffer, change->as.delist.member, "id", change->as.delist.id,
					 "reason", change->as.delist.reason);
			break;
		case CATALOG_CHANGE_RENAME:
			r = pack_display(buffer, change->as.rename.member, "title",
					 change->as.rename.title, "country",
					 change->as.rename.country);
			break;
		case CATALOG_CHANGE_LATEST: r = catalog_pack_map(buffer, 0); break;
		case CATALOG_CHANGE_OTHER:
			r = catalog_buffer_append(buffer, other->bytes, other->len);
			break;
		}
	}
	if (r != 0)
		buffer->len = before;
	return r;
}

/* --- reading --------------------------------------------------------------------------------- */

/* A map whose fields are read by name. */
struct fields {
	struct catalog_unpack *from;
	const char *const *names; /* ended by NULL; at most 32 */
	uint32_t seen;            /* a bit for each */
	bool is_strange;          /* there is one that we do not know */
};

/* The place of the next field's name, whose value comes next; or -1. */
static int next_field(struct fields *fields)
{
	char name[16];

	catalog_unpack_text(fields->from, name, sizeof name);
	for (int i = 0; fields->names[i] != NULL; i++) {
		if (strcmp(fields->names[i], name) != 0)
			continue;
		if ((fields->seen >> i & 1) != 0)
			break;
		fields->seen |= (uint32_t)1 << i;
		return i;
	}
	fields->is_strange = true;
	fields->from->is_bad = true;
	return -1;
}

/* Whether all of the first count fields were there. */
static bool has_first(const struct fields *fields, unsigned count)
{
	uint32_t wanted = ((uint32_t)1 << count) - 1;

	return (fields->seen & wanted) == wanted;
}

static size_t read_terms(struct catalog_unpack *from,
			 char (*ret_terms)[CATALOG_CHARTER_TERM_BYTES_MAX + 1])
{
	size_t count = catalog_unpack_array(from, CATALOG_CHARTER_TERMS_MAX);

	for (size_t i = 0; i < count; i++)
		catalog_unpack_text(from, ret_terms[i], sizeof ret_terms[i]);
	return from->is_bad ? 0 : count;
}

static bool read_limits(struct catalog_unpack *from, struct catalog_profile *profile)
{
	static const char *const names[] = {"listing_bytes", "listings", "checkpoint_s", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 3);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		int field = next_field(&fields);

		if (field == 0)
			profile->listing_bytes_max = catalog_unpack_number(from, UINT64_MAX);
		else if (field == 1)
			profile->listings_max = catalog_unpack_number(from, UINT64_MAX);
		else if (field == 2)
			profile->checkpoint_seconds = (uint32_t)catalog_unpack_number(
				from, CATALOG_CHARTER_CHECKPOINT_S_MAX);
	}
	return fields.is_strange;
}

static bool read_profile(struct catalog_unpack *from, struct catalog_profile *profile,
			 bool *ret_is_strange)
{
	static const char *const names[] = {"name",   "licences",  "vocabularies",
					    "limits", "retention", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		switch (next_field(&fields)) {
		case 0: catalog_unpack_text(from, profile->name, sizeof profile->name); break;
		case 1: profile->licence_count = read_terms(from, profile->licences); break;
		case 2: profile->vocabulary_count = read_terms(from, profile->vocabularies); break;
		case 3: fields.is_strange = read_limits(from, profile); break;
		case 4:
			profile->retention_days = (uint32_t)catalog_unpack_number(
				from, CATALOG_CHARTER_RETENTION_MAX);
			break;
		default: break; /* next_field() has seen to it */
		}
	}
	*ret_is_strange = fields.is_strange;
	return has_first(&fields, 1);
}

static bool read_council(struct catalog_unpack *from, struct catalog_council *council,
			 bool *ret_is_strange)
{
	static const char *const names[] = {"keys", "threshold", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		int field = next_field(&fields);

		if (field == 0) {
			council->count = catalog_unpack_array(from, CATALOG_CHARTER_COUNCIL_MAX);
			for (size_t k = 0; k < council->count; k++)
				catalog_unpack_bytes(from, council->keys[k].bytes,
						     sizeof council->keys[k].bytes);
		} else if (field == 1) {
			council->threshold =
				(unsigned)catalog_unpack_number(from, CATALOG_CHARTER_COUNCIL_MAX);
		}
	}
	*ret_is_strange = fields.is_strange;
	return has_first(&fields, 2);
}

static void read_addresses(struct catalog_unpack *from, struct catalog_member *member)
{
	member->address_count = catalog_unpack_array(from, CATALOG_CHARTER_ADDRESSES_MAX);
	for (size_t i = 0; i < member->address_count; i++)
		catalog_unpack_text(from, member->addresses[i], sizeof member->addresses[i]);
}

/* A member whose nodes' keys come later has no such list. */
static void read_nodes(struct catalog_unpack *from, struct catalog_member *member)
{
	member->node_count = catalog_unpack_array(from, CATALOG_CHARTER_NODES_MAX);
	if (member->node_count == 0)
		from->is_bad = true;
	for (size_t i = 0; i < member->node_count; i++)
		catalog_unpack_bytes(from, member->nodes[i].bytes, sizeof member->nodes[i].bytes);
}

static bool read_admission(struct catalog_unpack *from, struct catalog_member *member,
			   bool *ret_is_strange)
{
	static const char *const names[] = {"index",  "name",      "title", "key", "country",
					    "sector", "addresses", "node",  NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		switch (next_field(&fields)) {
		case 0: member->index = (uint32_t)catalog_unpack_number(from, UINT32_MAX); break;
		case 1: catalog_unpack_text(from, member->name, sizeof member->name); break;
		case 2: catalog_unpack_text(from, member->title, sizeof member->title); break;
		case 3:
			catalog_unpack_bytes(from, member->key.bytes, sizeof member->key.bytes);
			break;
		case 4: catalog_unpack_text(from, member->country, sizeof member->country); break;
		case 5: catalog_unpack_text(from, member->sector, sizeof member->sector); break;
		case 6: read_addresses(from, member); break;
		case 7: read_nodes(from, member); break;
		default: break; /* next_field() has seen to it */
		}
	}
	*ret_is_strange = fields.is_strange;
	return has_first(&fields, 7);
}

static bool read_line(struct catalog_unpack *from, struct catalog_line *line, bool *ret_is_strange)
{
	static const char *const names[] = {"size", "root", "note", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		switch (next_field(&fields)) {
		case 0: line->size = catalog_unpack_number(from, INT64_MAX); break;
		case 1:
			catalog_unpack_bytes(from, line->root.bytes, sizeof line->root.bytes);
			break;
		case 2: line->note = catalog_unpack_bin(from); break;
		default: break; /* next_field() has seen to it */
		}
	}
	*ret_is_strange = fields.is_strange;
	return has_first(&fields, 2);
}

static bool read_move(struct catalog_unpack *from, struct catalog_change *change,
		      bool *ret_is_strange)
{
	static const char *const rotation[] = {"member", "after", "key", NULL};
	static const char *const others[] = {"member", "at", NULL};
	bool is_rotation = change->verb == CATALOG_CHANGE_ROTATE, is_strange = false;
	struct fields fields = {.from = from, .names = is_rotation ? rotation : others};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++) {
		switch (next_field(&fields)) {
		case 0:
			change->as.move.member = (uint32_t)catalog_unpack_number(from, UINT32_MAX);
			break;
		case 1:
			if (!read_line(from, &change->as.move.line, &is_strange))
				from->is_bad = true;
			break;
		case 2:
			catalog_unpack_bytes(from, change->as.move.key.bytes,
					     sizeof change->as.move.key.bytes);
			break;
		default: break; /* next_field() has seen to it */
		}
	}
	*ret_is_strange = fields.is_strange || is_strange;
	return has_first(&fields, is_rotation ? 3 : 2);
}

static bool read_edition(struct catalog_unpack *from, unsigned *ret_number, bool *ret_is_strange)
{
	static const char *const names[] = {"number", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++)
		if (next_field(&fields) == 0)
			*ret_number = (unsigned)catalog_unpack_number(from, CATALOG_EDITION_MAX);
	*ret_is_strange = fields.is_strange;
	return has_first(&fields, 1);
}

static bool read_base(struct catalog_unpack *from, char *ret_base, bool *ret_is_strange)
{
	static const char *const names[] = {"url", NULL};
	struct fields fields = {.from = from, .names = names};
	size_t count = catalog_unpack_map(from, 64);

	for (size_t i = 0; i < count && !from->is_bad; i++)
		if (next_field(&fields) == 0)
			catalog_unpack_text(from, ret_base, CATALOG_CHARTER_BASE_BYTES_MAX + 1);
	*ret_is_strange = fields.is_strange;
	return true; /* without one, there is none */
}

/* A change of a later version's is a map, too, which says nothing to us. */
static bool read_other(struct catalog_unpack *from, const char *word, struct catalog_change *change)
{
	struct catalog_unpack map = *from;

	change->verb = CATALOG_CHANGE_OTHER;
	(void)snprintf(change->as.other.word, sizeof change->as.other.word, "%s", word); /* fits */
	(void)catalog_unpack_map(&map, SIZE_MAX); /* the count is of no use */
	change->as.other.fields = catalog_unpack_any(from);
	return !map.is_bad;
}

/* Read a delist, relist or rename.  It is refused only where read_other() refuses it. */
static bool read_display(struct catalog_unpack *from, struct catalog_change *change)
{
	static const char *const delist[] = {"member", "id", "reason", NULL};
	static const char *const rename[] = {"member", "title", "country", NULL};
	bool is_rename = change->verb == CATALOG_CHANGE_RENAME;
	uint32_t *member = is_rename ? &change->as.rename.member : &change->as.delist.member;
	const char *word = catalog_change_word(change->verb);
	struct catalog_unpack map = *from;
	struct fields fields = {.from = &map, .names = is_rename ? rename : delist};
	size_t count = catalog_unpack_map(&map, 3);

	for (size_t i = 0; i < count && !map.is_bad; i++) {
		int field = next_field(&fields);

		if (field == 0)
			*member = (uint32_t)catalog_unpack_number(&map, UINT32_MAX);
		else if (field == 1 && is_rename)
			catalog_unpack_text(&map, change->as.rename.title,
					    sizeof change->as.rename.title);
		else if (field == 2 && is_rename)
			catalog_unpack_text(&map, change->as.rename.country,
					    sizeof change->as.rename.country);
		else if (field == 1)
			catalog_unpack_text(&map, change->as.delist.id, sizeof change->as.delist.id);
		else if (field == 2)
			catalog_unpack_text(&map, change->as.delist.reason,
					    sizeof change->as.delist.reason);
	}
	if (!map.is_bad && has_first(&fields, 1) && catalog_change_wrong(change) == NULL) {
		*from = map;
		return true;
	}
	memset(change, 0, sizeof *change);
	change->as.other.is_malformed = true;
	return read_other(from, word, change);
}

static bool read_latest(struct catalog_unpack *from, struct catalog_change *change)
{
	struct catalog_unpack map = *from;

	(void)catalog_unpack_map(&map, 0); /* any field sets is_bad */
	if (!map.is_bad) {
		*from = map;
		return true;
	}
	change->as.other.is_malformed = true;
	return read_other(from, catalog_change_word(CATALOG_CHANGE_LATEST), change);
}

static bool read_verb(struct catalog_unpack *from, struct catalog_change *change,
		      bool *ret_is_strange)
{
	char word[CATALOG_CHANGE_WORD_BYTES];
	size_t verb = 0;

	catalog_unpack_text(from, word, sizeof word);
	while (verb < WORD_COUNT && strcmp(words[verb], word) != 0)
		verb++;
	if (verb == WORD_COUNT)
		return read_other(from, word, change);
	change->verb = (enum catalog_change_verb)verb;
	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE: return read_profile(from, &change->as.profile, ret_is_strange);
	case CATALOG_CHANGE_COUNCIL: return read_council(from, &change->as.council, ret_is_strange);
	case CATALOG_CHANGE_ADMIT: return read_admission(from, &change->as.admit, ret_is_strange);
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: return read_move(from, change, ret_is_strange);
	case CATALOG_CHANGE_EDITION: return read_edition(from, &change->as.edition, ret_is_strange);
	case CATALOG_CHANGE_BASE: return read_base(from, change->as.base, ret_is_strange);
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST:
	case CATALOG_CHANGE_RENAME: return read_display(from, change);
	case CATALOG_CHANGE_LATEST: return read_latest(from, change);
	case CATALOG_CHANGE_OTHER: break; /* it has no word */
	}
	return false;
}

int catalog_change_decode(struct catalog_span bytes, struct catalog_change *ret_change,
			  char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct catalog_unpack from = catalog_unpack_of(bytes);
	bool is_strange = false, is_whole;
	const char *wrong;

	memset(ret_change, 0, sizeof *ret_change);
	is_whole = catalog_unpack_array(&from, 2) == 2 &&
		   read_verb(&from, ret_change, &is_strange) && catalog_unpack_done(&from);
	if (is_strange)
		wrong = "a change has a duplicate field, or a field that this version does not "
			"support";
	else
		wrong = is_whole ? catalog_change_wrong(ret_change) : "malformed charter change";
	if (wrong == NULL)
		return 0;
	return catalog_change_refuse(ret_why, is_strange || is_whole ? -EPROTO : -EBADMSG, wrong);
}

int catalog_change_refuse(char *ret_why, int r, const char *sentence)
{
	if (ret_why != NULL)
		(void)snprintf(ret_why, CATALOG_CHANGE_WHY_BYTES, "%s", sentence); /* it fits */
	return r;
}
