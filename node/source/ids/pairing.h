/* node/source/ids/pairing.h - pairs records with the rows of a source by their identity keys. */
#ifndef NODE_SOURCE_IDS_PAIRING_H
#define NODE_SOURCE_IDS_PAIRING_H

#include "node/source/base.h"

enum node_pairing_kind {
	NODE_PAIRING_LISTED,
	NODE_PAIRING_HELD,    /* by a person: erased, withdrawn or unticked */
	NODE_PAIRING_DORMANT, /* unpublished for any other reason */
	NODE_PAIRING_RECORD,
};

#define NODE_PAIRING_NONE    UINT32_MAX
#define NODE_PAIRING_CERTAIN UINT8_MAX /* a score */

struct node_pairing_item {
	struct node_base_keys keys;
	uint32_t file; /* from node_fields_first_file(); it tells the rows of one dataset apart */
	uint32_t id;   /* shared by the versions of a held row, of which the newest is last */
	uint32_t partner;  /* the position of the paired or most similar item, or NONE */
	uint32_t withheld; /* of a record: the most similar missing row that is held or private */
	uint8_t withheld_score; /* 0 if there is none */
	uint8_t kind;
	uint8_t score;  /* of the most similar item; with no partner, several are equally similar */
	uint8_t common; /* private: a bit for each key that NODE_BASE_COMMON rows have */
	bool is_paired, has_edited_terms;
	bool is_private; /* a dormant row that a cell marks as not public */
	bool names_file; /* a record with a file that has an id or a link, not merely a format */
	bool is_suspect; /* a record with an identifier that may be a renumbered held row */
};

/* Pair the unpaired items where a key is unique on both sides, and find the most similar item for
 * those that remain. Takes O(count log count). Returns 0, -ENOMEM. */
int node_pairing_run(struct node_pairing_item *items, size_t count);

/* Make keys without a listing. The reader makes such an id of the link or the title.
 * Returns as node_base_keys_of(). */
int node_pairing_guess(const struct node_base_source *source, const char *id, const char *title,
		       struct node_base_keys *ret_keys);

#endif
