/* node/source/ids/pairing.c - pairs changed records with the rows of the last run.
 *
 * Only hashes are known of a row, and any cell may have changed.  A record and a row are paired if
 * they share a key that no other record and no other row has.  The keys are tried in this order:
 * link, title, description, and then combinations of these with each other or with the first file.
 *
 * For example, two rows have the portal's home page as their link, and the titles "Wells" and
 * "Pipes".  The link is not unique, so it pairs nothing.  A record "Wells" with a new description
 * is paired by its title.  A record "Mains" with the description of "Pipes" is paired by that.
 *
 * node_pairing_run() has four rounds:
 *
 *   1. All keys, for items with the same identifier or with none.
 *   2. All keys, across identifiers, which follows renumbered rows.  Two of link, title and
 *      description must then agree, unless the row is held or has no others.  Other digits in the
 *      title rule it out: "Budget 2025" is not "Budget 2024".  If only one side has an identifier,
 *      one key is enough.  Tables with the same name then pair by their schema, or if only their
 *      columns have changed.
 *   3. Similarity, which pairs nothing.  It notes the most similar row in `partner` for match.c.
 *      In `withheld` it notes the most similar held or private row, whatever the titles' digits.
 *   4. The identifier alone, unless the record may be a renumbered held row (is_suspect).
 *
 * Invariants
 * - Each round sorts by key and takes only unique pairs, so the order of the items does not matter.
 * - An item is paired at most once, and paired items still count when uniqueness is judged, except
 *   for LEFT_OVER.
 */
#include "node/source/ids/pairing.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/hash.h"
#include "catalog/base/map.h"

#define LINK        (1u << NODE_BASE_LINK)
#define TITLE       (1u << NODE_BASE_TITLE)
#define DESCRIPTION (1u << NODE_BASE_DESCRIPTION)
#define IDENTIFIER  (1u << NODE_BASE_IDENTIFIER)
#define FIRST_FILE  (1u << NODE_BASE_KEY_COUNT)
#define KEYWORDS    (FIRST_FILE << 1) /* in a data dictionary, they name the schema */
#define LEFT_OVER   (FIRST_FILE << 2) /* all but "extra", among the unpaired items alone */
#define FEATURES    (NODE_BASE_KEY_COUNT + NODE_BASE_TRAITS + NODE_BASE_SKETCH / 2)
#define OMISSIONS   ((size_t)NODE_BASE_WORDS * NODE_BASE_WORDS)
#define CORRECTION  120 /* added to the score of a held row that differs by one word */
#define ROWS_MAX    32  /* a feature that more missing rows share identifies none of them */

struct entry {
	uint64_t key;
	uint32_t position, kind;
};

struct pairing {
	struct node_pairing_item *items;
	struct entry *entries;
	size_t count, unpaired[NODE_PAIRING_RECORD + 1];
	bool keeps_identifiers; /* pair only items with equal identifiers, or with none */
};

int node_pairing_guess(const struct node_base_source *source, const char *id, const char *title,
		       struct node_base_keys *ret_keys)
{
	struct catalog_value *listing = catalog_map_new();
	int r;

	if (id != NULL && strstr(id, "://") != NULL)
		catalog_map_text(&listing, "landingPage", id);
	else if (title == NULL || *title == '\0')
		title = id;
	if (title != NULL)
		catalog_map_value(&listing, "title",
				  catalog_map_of("und", catalog_value_new_string(title)));
	r = listing == NULL ? -ENOMEM : node_base_keys_of(source, listing, ret_keys);
	ret_keys->exact[NODE_BASE_CONTENT] = 0;
	catalog_value_free(listing);
	return r;
}

static int compare_entries(const void *a, const void *b)
{
	const struct entry *x = a, *y = b;

	return x->key != y->key ? (x->key < y->key ? -1 : 1) : (int)x->kind - (int)y->kind;
}

/* Find the end of the entries with the key of the first, and where the records among them begin. */
static size_t find_group(const struct entry *entries, size_t first, size_t count,
			 size_t *ret_records)
{
	size_t end = first;

	for (*ret_records = first; end < count && entries[end].key == entries[first].key; end++)
		*ret_records += entries[end].kind != NODE_PAIRING_RECORD;
	return end;
}

static uint64_t combined_key(const struct node_pairing_item *item, unsigned mask)
{
	uint64_t key = (mask & FIRST_FILE) != 0 ? item->file : 0;

	if ((mask & FIRST_FILE) != 0 && key == 0)
		return 0;
	if ((mask & KEYWORDS) != 0)
		key = item->keys.traits[0];
	if ((mask & LEFT_OVER) != 0)
		key = item->file +
		      catalog_hash_quick(item->keys.traits,
					 (NODE_BASE_TRAITS - 1) * sizeof *item->keys.traits);
	if (((mask & KEYWORDS) != 0 && (key == 0 || item->file != 0)) ||
	    ((mask & LEFT_OVER) != 0 && item->is_paired))
		return 0;
	for (unsigned i = 0; i < NODE_BASE_KEY_COUNT; i++)
		if ((mask >> i & 1) != 0)
			key = key * 31 + item->keys.exact[i];
	return key;
}

static unsigned shared_keys(const struct node_base_keys *a, const struct node_base_keys *b,
			    unsigned ignored)
{
	unsigned count = 0;

	for (size_t i = NODE_BASE_LINK; i <= NODE_BASE_DESCRIPTION; i++)
		count += (ignored >> i & 1) == 0 && a->exact[i] != 0 && a->exact[i] == b->exact[i];
	return count;
}

/* "Budget 2025" is not a correction of "Budget 2024". */
static bool is_sequel(const struct node_base_keys *a, const struct node_base_keys *b)
{
	return a->digits != 0 && b->digits != 0 && a->digits != b->digits;
}

/* Another identifier normally means another dataset, so one key is enough only to keep a hold. */
static bool may_pair(const struct pairing *pairing, const struct node_pairing_item *row,
		     const struct node_pairing_item *record, unsigned mask)
{
	uint64_t before = row->keys.exact[NODE_BASE_IDENTIFIER],
		 now = record->keys.exact[NODE_BASE_IDENTIFIER];

	if (row->is_paired || record->is_paired || record->is_suspect)
		return false;
	if (mask == (LINK | FIRST_FILE) && !record->names_file)
		return false; /* two products are not the same because both are the only "API" */
	if (before == now || pairing->keeps_identifiers)
		return before == now;
	if (before == 0 || now == 0)
		return true;
	return !is_sequel(&row->keys, &record->keys) &&
	       (row->kind == NODE_PAIRING_HELD || mask == (LINK | TITLE | DESCRIPTION) ||
		shared_keys(&row->keys, &record->keys, 0) > 1);
}

/* The newest of these rows if all are unpaired versions of one row, or else NONE. */
static uint32_t only_row(const struct pairing *pairing, const struct entry *rows, size_t count)
{
	uint32_t newest = rows[0].position;

	for (size_t i = 0; i < count; i++) {
		const struct node_pairing_item *row = &pairing->items[rows[i].position];

		if (row->is_paired || row->id != pairing->items[newest].id)
			return NODE_PAIRING_NONE;
		if (rows[i].position > newest)
			newest = rows[i].position;
	}
	return newest;
}

/* Paired items count too: a link that all rows share must not pair the last two. */
static void pair_unique(struct pairing *pairing, unsigned mask, bool with_dormant)
{
	struct entry *entries = pairing->entries;
	size_t count = 0, records;

	for (uint32_t i = 0; i < pairing->count; i++) {
		const struct node_pairing_item *item = &pairing->items[i];
		uint64_t key = combined_key(item, mask);

		if (key != 0 &&
		    (with_dormant || item->is_paired || item->kind != NODE_PAIRING_DORMANT))
			entries[count++] = (struct entry){key, i, item->kind};
	}
	qsort(entries, count, sizeof *entries, compare_entries);
	for (size_t i = 0, end; i < count; i = end) {
		struct node_pairing_item *row, *record;
		uint32_t position;

		end = find_group(entries, i, count, &records);
		position = only_row(pairing, entries + i, records - i);
		if (records == i || end != records + 1 || position == NODE_PAIRING_NONE)
			continue;
		row = &pairing->items[position];
		record = &pairing->items[entries[records].position];
		if (!may_pair(pairing, row, record, mask))
			continue;
		row->is_paired = record->is_paired = true;
		record->partner = position;
		row->keys.exact[NODE_BASE_IDENTIFIER] = record->keys.exact[NODE_BASE_IDENTIFIER];
		pairing->unpaired[row->kind]--;
		pairing->unpaired[record->kind]--;
	}
}

struct agreement {
	unsigned same, all;
};

static void tally(struct agreement *agreement, uint64_t a, uint64_t b)
{
	agreement->all += a != 0 || b != 0;
	agreement->same += a != 0 && a == b;
}

/* How much a record resembles a row; 0 if too little. */
static uint8_t similarity(const struct node_pairing_item *row, const struct node_base_keys *b,
			  bool is_correction)
{
	const struct node_base_keys *a = &row->keys;
	struct agreement others = {0}, text = {0}, title = {0};
	/* A common description would make any two texts look alike. */
	bool may_resemble = row->kind == NODE_PAIRING_LISTED ? !is_sequel(a, b)
							     : (row->common & DESCRIPTION) == 0;
	bool is_close;

	tally(&title, a->exact[NODE_BASE_TITLE], b->exact[NODE_BASE_TITLE]);
	tally(&others, a->exact[NODE_BASE_LINK], b->exact[NODE_BASE_LINK]);
	tally(&others, a->exact[NODE_BASE_DESCRIPTION], b->exact[NODE_BASE_DESCRIPTION]);
	for (size_t i = 0; i < NODE_BASE_TRAITS; i++)
		tally(&others, a->traits[i], b->traits[i]);
	for (size_t i = 0; i < NODE_BASE_SKETCH; i++)
		tally(&text, a->sketch[i], b->sketch[i]);
	is_correction &= may_resemble;
	is_close = is_correction || title.same > 0 ||
		   (may_resemble && text.same > 0 && 2 * text.same >= text.all);
	if (!is_close &&
	    (row->kind != NODE_PAIRING_LISTED || others.same < 2 || 2 * others.same <= others.all))
		return 0;
	return (uint8_t)(8 * (title.same + others.same) + text.same +
			 (is_correction ? CORRECTION : 0));
}

static uint64_t words_without(const struct node_base_keys *keys, size_t omitted)
{
	uint64_t key = 0;

	for (size_t i = 0; i < NODE_BASE_WORDS; i++)
		if (i != omitted && keys->words[i] != 0)
			key = key * 1000003 + keys->words[i];
	return key;
}

/* Similar items probably share a feature, so only such items are compared. After FEATURES
 * come the ways to omit a word on each side, one of which makes a correction equal to its row. */
static uint64_t feature(const struct node_pairing_item *item, size_t i)
{
	const struct node_base_keys *keys = &item->keys;

	if (i >= FEATURES)
		return words_without(keys, item->kind == NODE_PAIRING_RECORD
						   ? (i - FEATURES) / NODE_BASE_WORDS
						   : (i - FEATURES) % NODE_BASE_WORDS);
	if (i == NODE_BASE_CONTENT)
		return catalog_hash_quick(keys->traits, sizeof keys->traits);
	if (i < NODE_BASE_KEY_COUNT)
		return keys->exact[i];
	i -= NODE_BASE_KEY_COUNT;
	if (i < NODE_BASE_TRAITS)
		return keys->traits[i];
	i -= NODE_BASE_TRAITS;
	return (uint64_t)keys->sketch[2 * i] << 8 | keys->sketch[2 * i + 1];
}

/* Held rows are offered first, and win a tie. Any other tie leaves no partner. */
static void offer(struct node_pairing_item *items, uint32_t to, uint32_t other, uint8_t score)
{
	struct node_pairing_item *item = &items[to];

	if (score > item->score) {
		item->score = score;
		item->partner = other;
	} else if (score == item->score && item->partner != other &&
		   item->partner != NODE_PAIRING_NONE &&
		   items[item->partner].kind != NODE_PAIRING_HELD) {
		item->partner = NODE_PAIRING_NONE;
	}
}

/* A resemblance can give a record the id of a held row, but not if it may be a new edition.  Such a
 * record, and one that resembles a private row, keeps its own id and needs a person's answer. */
static void compare(struct node_pairing_item *items, uint32_t row, uint32_t record,
		    bool is_correction)
{
	struct node_pairing_item *item = &items[record];
	uint8_t score = similarity(&items[row], &item->keys, is_correction);

	if (items[row].kind != NODE_PAIRING_LISTED) {
		if (score > item->withheld_score ||
		    (score == item->withheld_score && row < item->withheld)) {
			item->withheld = row;
			item->withheld_score = score;
		}
		if (items[row].is_private || is_sequel(&items[row].keys, &item->keys))
			return;
	}
	offer(items, row, record, score);
	offer(items, record, row, score);
}

static void find_similar(struct pairing *pairing, enum node_pairing_kind kind, size_t number)
{
	struct node_pairing_item *items = pairing->items;
	struct entry *entries = pairing->entries;
	size_t count = 0, records;

	if (pairing->unpaired[kind] == 0 || pairing->unpaired[NODE_PAIRING_RECORD] == 0)
		return;
	for (uint32_t i = 0; i < pairing->count; i++)
		if (!items[i].is_paired && items[i].kind == kind &&
		    (kind != NODE_PAIRING_DORMANT || items[i].is_private))
			entries[count++] = (struct entry){feature(&items[i], number), i, kind};
	for (uint32_t i = 0; count > 0 && i < pairing->count; i++)
		if (!items[i].is_paired && items[i].kind == NODE_PAIRING_RECORD)
			entries[count++] =
				(struct entry){feature(&items[i], number), i, NODE_PAIRING_RECORD};
	qsort(entries, count, sizeof *entries, compare_entries);
	for (size_t i = 0, end; i < count; i = end) {
		end = find_group(entries, i, count, &records);
		if (entries[i].key == 0 || records - i > ROWS_MAX)
			continue;
		for (; i < records; i++)
			for (size_t k = records; k < end; k++)
				compare(items, entries[i].position, entries[k].position,
					number >= FEATURES);
	}
}

/* A row that left the source long ago must not make a current one ambiguous. */
static void pair_by(struct pairing *pairing, unsigned mask)
{
	const size_t *unpaired = pairing->unpaired;

	if (unpaired[NODE_PAIRING_RECORD] > 0 &&
	    unpaired[NODE_PAIRING_LISTED] + unpaired[NODE_PAIRING_HELD] > 0)
		pair_unique(pairing, mask, false);
	if (unpaired[NODE_PAIRING_RECORD] > 0 && unpaired[NODE_PAIRING_DORMANT] > 0)
		pair_unique(pairing, mask, true);
}

/* A held row and its accepted copy differ only in their identifiers.  Records that all have one of
 * those were not renumbered. */
static void pair_twins(struct pairing *pairing)
{
	struct node_pairing_item *items = pairing->items;
	struct entry *entries = pairing->entries;
	size_t count = 0, records;

	for (uint32_t i = 0; i < pairing->count; i++)
		if (!items[i].is_paired && items[i].keys.exact[NODE_BASE_IDENTIFIER] != 0)
			entries[count++] =
				(struct entry){combined_key(&items[i], LINK | TITLE | DESCRIPTION),
					       i, items[i].kind};
	qsort(entries, count, sizeof *entries, compare_entries);
	for (size_t i = 0, end; i < count; i = end) {
		uint32_t rows[ROWS_MAX];
		size_t found = 0;

		end = find_group(entries, i, count, &records);
		for (size_t k = records; end - i <= ROWS_MAX && k < end; k++)
			for (size_t row = i; row < records && found == k - records; row++)
				if (items[entries[row].position].keys.exact[NODE_BASE_IDENTIFIER] ==
				    items[entries[k].position].keys.exact[NODE_BASE_IDENTIFIER])
					rows[found++] = entries[row].position;
		for (size_t k = 0; found == end - records && k < found; k++) {
			struct node_pairing_item *record = &items[entries[records + k].position];

			if (items[rows[k]].is_paired)
				continue;
			items[rows[k]].is_paired = record->is_paired = true;
			record->partner = rows[k];
			pairing->unpaired[items[rows[k]].kind]--;
			pairing->unpaired[record->kind]--;
		}
	}
}

static bool is_suspect(const struct node_pairing_item *items,
		       const struct node_pairing_item *record)
{
	uint64_t identifier = record->keys.exact[NODE_BASE_IDENTIFIER];
	const struct node_pairing_item *row;

	if (record->is_paired || record->partner == NODE_PAIRING_NONE || identifier == 0)
		return false;
	row = &items[record->partner];
	return row->kind == NODE_PAIRING_HELD &&
	       row->keys.exact[NODE_BASE_IDENTIFIER] != identifier &&
	       shared_keys(&row->keys, &record->keys, row->common) > 0;
}

/* Mark the rows whose key is common.  The versions of a held row are adjacent, and count once. */
static void mark_common(struct pairing *pairing, enum node_base_key key)
{
	struct node_pairing_item *items = pairing->items;
	struct entry *entries = pairing->entries;
	size_t count = 0, records;

	for (uint32_t i = 0; i < pairing->count; i++)
		if (items[i].kind != NODE_PAIRING_RECORD && items[i].keys.exact[key] != 0 &&
		    (i + 1 == pairing->count || items[i + 1].kind != NODE_PAIRING_HELD ||
		     items[i + 1].id != items[i].id))
			entries[count++] = (struct entry){items[i].keys.exact[key], i, 0};
	qsort(entries, count, sizeof *entries, compare_entries);
	for (size_t i = 0, end; i < count; i = end) {
		end = find_group(entries, i, count, &records);
		for (size_t k = i; end - i >= NODE_BASE_COMMON && k < end; k++)
			items[entries[k].position].common |= (uint8_t)(1u << key);
	}
}

int node_pairing_run(struct node_pairing_item *items, size_t count)
{
	static const unsigned masks[] = {LINK,
					 TITLE,
					 DESCRIPTION,
					 LINK | TITLE,
					 LINK | TITLE | DESCRIPTION,
					 TITLE | FIRST_FILE,
					 LINK | FIRST_FILE};
	struct pairing pairing = {.items = items,
				  .entries = calloc(count + 1, sizeof *pairing.entries),
				  .count = count};

	if (pairing.entries == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < count; i++)
		pairing.unpaired[items[i].kind] += !items[i].is_paired;
	for (size_t i = 0; i < 2 * COUNT(masks); i++) {
		pairing.keeps_identifiers = i < COUNT(masks);
		if (i == COUNT(masks))
			pair_twins(&pairing);
		pair_by(&pairing, masks[i % COUNT(masks)]);
	}
	pairing.keeps_identifiers = true;
	pair_by(&pairing, LINK | TITLE | KEYWORDS);
	pair_by(&pairing, LINK | TITLE | DESCRIPTION | LEFT_OVER);
	pairing.keeps_identifiers = false;
	mark_common(&pairing, NODE_BASE_LINK);
	mark_common(&pairing, NODE_BASE_DESCRIPTION);
	for (size_t i = 0; i < FEATURES + OMISSIONS; i++) {
		find_similar(&pairing, NODE_PAIRING_HELD, i);
		find_similar(&pairing, NODE_PAIRING_DORMANT, i);
	}
	for (size_t i = 0; i < FEATURES; i++)
		find_similar(&pairing, NODE_PAIRING_LISTED, i);
	for (size_t i = 0; i < count; i++)
		items[i].is_suspect = is_suspect(items, &items[i]);
	pair_by(&pairing, IDENTIFIER);
	free(pairing.entries);
	return 0;
}
