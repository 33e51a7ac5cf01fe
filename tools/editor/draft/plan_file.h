/* tools/editor/draft/plan_file.h - the file format of plans, and its writer.
 *
 *   magic     EDITOR_PLAN_FILE_MAGIC
 *   items     outcome, action, hidden (1 byte each), entry, seen (8 each), flags (1); then the
 * texts, each with its length (4) before it and a NUL after it; then the spans, each with its
 * length (4) outcomes  the offset (8) of each item, ordered by outcome and then by offset ids the
 * key of its id (8) and the offset (8) of each item, in ascending order summary   a MessagePack map
 *   trailer   the offset of the summary (8)
 *
 * Numbers are big-endian.  The digest is the SHA-256 of everything before the summary, followed by
 * the member, the prefix and the doubt, each with its NUL, and by the source's settings
 * if there are any.  Version 1 lacks the flags, and the last three texts and spans.  The upper
 * half of the byte "hidden" has bits 8 to 11 of the flags.
 *
 * Threads  one caller at a time for each writer.
 */
#ifndef TOOLS_EDITOR_DRAFT_PLAN_FILE_H
#define TOOLS_EDITOR_DRAFT_PLAN_FILE_H

#include "tools/editor/draft/plan.h"

#define EDITOR_PLAN_FILE_MAGIC      "fedcat-plan-2\n"
#define EDITOR_PLAN_FILE_MAGIC_1    "fedcat-plan-1\n"
#define EDITOR_PLAN_FILE_HEAD_BYTES 20 /* of an item */
#define EDITOR_PLAN_FILE_BYTES_MAX  ((uint64_t)1024 * 1024 * 1024)

/* The texts and spans of an item in their stored order, for an array of pointers. */
#define EDITOR_PLAN_FILE_TEXTS(item)                                                               \
	&(item)->id, &(item)->given_id, &(item)->title, &(item)->place, &(item)->kind,             \
		&(item)->path, &(item)->found, &(item)->expected, &(item)->reason, &(item)->base,  \
		&(item)->hold, &(item)->former_id
#define EDITOR_PLAN_FILE_SPANS(item)                                                               \
	&(item)->listing, &(item)->old, &(item)->repairs, &(item)->record, &(item)->conflicts,     \
		&(item)->paths

/* What a producer asked for, from which the outcome follows.  The numbers are stored. */
enum editor_action {
	EDITOR_ACTION_FIXED,  /* nothing: the outcome does not depend on the log */
	EDITOR_ACTION_PUT,    /* under exactly its id */
	EDITOR_ACTION_RECORD, /* put, perhaps under an alias */
	EDITOR_ACTION_KEEP,
	EDITOR_ACTION_HIDE, /* withdraw if listed; item.hidden is the catalog_reader_hidden */
	EDITOR_ACTION_STAY, /* left out, but perhaps public: do not withdraw */
	EDITOR_ACTION_WITHDRAW,
	EDITOR_ACTION_ERASE,
	EDITOR_ACTION_MISSING,
	EDITOR_ACTION_COUNT
};

/* Whether an item has a listing that a person has edited. */
static inline bool editor_item_is_edit(const struct editor_item *item)
{
	return item->action == EDITOR_ACTION_PUT && !editor_item_restores(item);
}

/* A choice for an edit: its closed links need a sign-in (node/source/closed_links.h).  All bits are
 * in use, but every edit is stated. */
#define EDITOR_ITEM_SHOWS_LINKS EDITOR_ITEM_STATED

struct editor_plan_writer;

/* Write a plan to an empty file that is open for reading and writing; the descriptor is borrowed.
 * The caller owns *ret_writer.  Returns 0, -ENOMEM. */
int editor_plan_writer_new(int file, struct editor_plan_writer **ret_writer);
void editor_plan_writer_free(struct editor_plan_writer *writer); /* NULL is allowed */

/* Append an item, whose texts may be NULL.  Returns 0, -E2BIG, -ENOSPC, -EIO, -ENOMEM. */
int editor_plan_writer_add(struct editor_plan_writer *writer, const struct editor_item *item);

/* Complete the file, without synchronising it.  The counts and the digest of summary are ignored,
 * and its pointers may be NULL.  Returns as above. */
int editor_plan_writer_finish(struct editor_plan_writer *writer,
			      const struct editor_plan_summary *summary);

/* The key of an id in the index. */
uint64_t editor_plan_file_key(const char *id);

/* The digest of a plan whose bytes before the summary are body.  Returns 0, -E2BIG, -ENOMEM. */
int editor_plan_file_digest(struct catalog_span body, const struct editor_plan_summary *summary,
			    char ret_digest[EDITOR_PLAN_DIGEST_BYTES]);

/* Write all bytes to a descriptor.  Returns 0 or the error of write(). */
int editor_plan_file_write(int file, struct catalog_span bytes);

#endif
