#include "node/source/evidence.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/model/stored.h"
#include "node/item/reason.h"
#include "node/source/index.h"

#define SLOTS             ((size_t)2 * NODE_SOURCE_EVIDENCE_RECORDS_MAX)
#define ID                NODE_BASE_CONTENT    /* the hash of the id takes the place of this key */
#define KEYS              NODE_BASE_IDENTIFIER /* those before it are compared */
#define GLOBAL_ID_LEN_MIN 20                   /* a UUID, DOI or URL rather than a serial number */

/* Two lists of this length without a common row are different, even if they have the same name. */
#define LONG_LIST_ROWS 50

/* The points of a record.  A file needs more than WEAK on average. */
enum { CLASH = -1, WEAK = 1, LIKELY = 2, STRONG = 3 };

struct sample {
	struct node_base_keys keys;
	int points;
};

struct slot {
	struct sample *sample;
	bool is_shared; /* by several records, so the value identifies none */
};

struct comparison {
	struct node_source_evidence *evidence;
	struct node_source_evidence_target target;
	int rows, erased;
};

struct node_source_evidence {
	struct comparison comparison;
	struct node_base_source hashing;
	struct sample samples[NODE_SOURCE_EVIDENCE_RECORDS_MAX];
	struct slot index[KEYS][SLOTS];
	int count;
};

int node_source_evidence_new(const char *salt, struct node_source_evidence **ret_evidence)
{
	struct node_base_source hashing;

	if (node_base_source_init(salt, NULL, &hashing) != 0 ||
	    (*ret_evidence = calloc(1, sizeof **ret_evidence)) == NULL)
		return -ENOMEM;
	(*ret_evidence)->hashing = hashing;
	return 0;
}

void node_source_evidence_free(struct node_source_evidence *evidence)
{
	free(evidence);
}

void node_source_evidence_clear(struct node_source_evidence *evidence)
{
	memset(evidence->index, 0, sizeof evidence->index);
	evidence->count = 0;
}

/* The position of a hash in the index of a key, or a free one. */
static size_t find(const struct node_source_evidence *evidence, size_t key, uint64_t hash)
{
	const struct slot *slots = evidence->index[key];
	size_t at = hash % SLOTS;

	while (slots[at].sample != NULL && slots[at].sample->keys.exact[key] != hash)
		at = (at + 1) % SLOTS;
	return at;
}

int node_source_evidence_add(struct node_source_evidence *evidence,
			     const struct catalog_reader_record *record)
{
	struct sample *sample = evidence->samples + evidence->count;
	struct catalog_value *listing = NULL;
	int r;

	if (evidence->count == NODE_SOURCE_EVIDENCE_RECORDS_MAX || record->is_repeat ||
	    record->encoded.len == 0)
		return 0;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r == 0)
		r = node_base_keys_of(&evidence->hashing, listing, &sample->keys);
	catalog_value_free(listing);
	if (r != 0)
		return r == -ENOMEM ? r : 0;
	sample->keys.exact[ID] =
		record->has_identifier && record->id != NULL
			? node_base_hash(&evidence->hashing, record->id, strlen(record->id))
			: 0;
	for (size_t key = 0; key < KEYS; key++) {
		struct slot *slot =
			&evidence->index[key][find(evidence, key, sample->keys.exact[key])];

		if (sample->keys.exact[key] != 0)
			*slot = (struct slot){sample, slot->sample != NULL};
	}
	evidence->count++;
	return 0;
}

bool node_source_evidence_covers(const struct node_source_evidence *evidence,
				 const struct catalog_value *listing)
{
	struct node_base_keys keys;

	if (node_base_keys_of(&evidence->hashing, listing, &keys) != 0)
		return false;
	for (size_t key = ID + 1; key < KEYS; key++)
		if (evidence->index[key][find(evidence, key, keys.exact[key])].sample != NULL)
			return true;
	return evidence->count == NODE_SOURCE_EVIDENCE_RECORDS_MAX;
}

bool node_source_evidence_is_other(const struct node_base_keys *record,
				   const struct node_base_keys *row, const char *id,
				   bool may_be_edit)
{
	struct node_index_likeness likeness = node_index_compare(record, row);

	if (record->exact[NODE_BASE_TITLE] == row->exact[NODE_BASE_TITLE] ||
	    strlen(id) >= GLOBAL_ID_LEN_MIN)
		return false;
	may_be_edit |= strpbrk(id, "0123456789") == NULL; /* names are rarely shared by accident */
	return may_be_edit ? likeness.same == 0 && likeness.different >= 2
			   : likeness.different > likeness.same;
}

bool node_source_evidence_is_same(const struct node_base_keys *record,
				  const struct node_base_keys *row, const char *id)
{
	return strlen(id) >= GLOBAL_ID_LEN_MIN ||
	       (node_index_compare(record, row).same > 0 &&
		!node_source_evidence_is_other(record, row, id, false));
}

static int points_of(const struct comparison *comparison, const uint64_t *record,
		     const uint64_t *row, const char *id)
{
	const struct node_source_evidence *evidence = comparison->evidence;
	bool has_id = record[ID] == row[ID];
	int same = 0, different = 0;

	for (size_t key = ID + 1; key < KEYS; key++) {
		if (record[key] == 0 || row[key] == 0)
			continue;
		if (record[key] != row[key])
			different++;
		else if (key == NODE_BASE_TITLE ||
			 !evidence->index[key][find(evidence, key, row[key])].is_shared)
			same++;
	}
	if (same > different || (has_id && strlen(id) >= GLOBAL_ID_LEN_MIN))
		return STRONG;
	if (has_id && strpbrk(id, "0123456789") == NULL &&
	    (same > 0 || comparison->target.is_namesake))
		return LIKELY;
	if (same == 0)
		return has_id ? CLASH : 0;
	return comparison->target.is_namesake ? LIKELY : WEAK;
}

static void compare_row(struct comparison *comparison, const struct catalog_value *row,
			const struct catalog_value *version)
{
	struct node_source_evidence *evidence = comparison->evidence;
	const char *id = catalog_value_get_text(row, "id");
	struct node_base_keys keys;
	bool has_keys = node_base_keys_from_value(version, &keys) == 0;

	id += strnlen(id, strlen(comparison->target.prefix));
	keys.exact[ID] = node_base_hash(&evidence->hashing, id, strlen(id));
	if (!has_keys) {
		comparison->erased +=
			catalog_value_get(row, "entry") != NULL &&
			evidence->index[ID][find(evidence, ID, keys.exact[ID])].sample != NULL;
		return;
	}
	if (version == catalog_value_get(row, "keys"))
		comparison->rows += comparison->rows < evidence->count;
	for (size_t key = 0; key < KEYS; key++) {
		struct sample *sample =
			evidence->index[key][find(evidence, key, keys.exact[key])].sample;
		int points = sample != NULL
				     ? points_of(comparison, sample->keys.exact, keys.exact, id)
				     : 0;

		comparison->erased += points == STRONG &&
				      strcmp(catalog_value_get_text(row, "state"), "erased") == 0;
		if (points != 0 && (sample->points == 0 || points > sample->points))
			sample->points = points;
	}
}

int node_source_evidence_compare(void *evidence, const struct catalog_value *rows)
{
	struct comparison *comparison = &((struct node_source_evidence *)evidence)->comparison;

	for (size_t i = 0; i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		const struct catalog_value *former = catalog_value_get(row, "former");

		if (catalog_value_get_bool(row, "adoptable") != comparison->target.adopts ||
		    (comparison->target.ignores_copies &&
		     node_reason_named(catalog_value_get_text(row, "waiting"))->is_copy))
			continue;
		compare_row(comparison, row, catalog_value_get(row, "keys"));
		for (size_t k = 0; k < catalog_value_count(former); k++)
			compare_row(comparison, row, catalog_value_at(former, k, NULL));
	}
	return 0;
}

void node_source_evidence_begin(struct node_source_evidence *evidence,
				struct node_source_evidence_target target)
{
	evidence->comparison = (struct comparison){.evidence = evidence, .target = target};
	for (int i = 0; i < evidence->count; i++)
		evidence->samples[i].points = 0;
}

int node_source_evidence_count(const struct node_source_evidence *evidence)
{
	return evidence->count;
}

int node_source_evidence_matches(const struct node_source_evidence *evidence)
{
	int matches = 0;

	for (int i = 0; i < evidence->count; i++)
		matches += evidence->samples[i].points >= LIKELY;
	return matches;
}

int node_source_evidence_score(const struct node_source_evidence *evidence)
{
	const struct comparison comparison = evidence->comparison;
	bool is_namesake = comparison.target.is_namesake;
	int points = 0, doubts = 0;

	if (evidence->count == 0)
		return 0;
	for (int i = 0; i < evidence->count; i++) {
		points += evidence->samples[i].points;
		doubts +=
			evidence->samples[i].points == CLASH || evidence->samples[i].points == WEAK;
	}
	if (points > comparison.rows * WEAK)
		return 1 + points + is_namesake;
	/* Less is enough if no other dataset would be overwritten.  A new source would list known
	 * rows twice, and publish erased ones again. */
	return doubts == 0 &&
	       (comparison.erased > 0 ||
		((comparison.target.adopts || is_namesake) && points > 0) ||
		(is_namesake && (comparison.target.adopts || comparison.rows < LONG_LIST_ROWS) &&
		 evidence->samples[0].keys.exact[ID] != 0));
}
