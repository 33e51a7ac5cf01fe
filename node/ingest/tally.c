#include "node/ingest/tally.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/unpack.h"
#include "catalog/base/value_get.h"
#include "node/publish/change_list.h"
#include "node/publish/question_record.h"

#define FIRST_MAX 3 /* places that are named */

int node_ingest_tally_init(struct node_ingest_tally *tally, unsigned long named_max,
			   node_ingest_findings_sink sink, void *arg)
{
	*tally = (struct node_ingest_tally){.named_max = named_max,
					    .rejections = catalog_value_new_list(),
					    .withdrawals = catalog_value_new_list(),
					    .withdrawn = catalog_value_new_list(),
					    .notes = catalog_value_new_list()};
	if (tally->rejections != NULL && tally->withdrawals != NULL && tally->notes != NULL &&
	    tally->withdrawn != NULL && node_ingest_findings_new(sink, arg, &tally->finds) == 0)
		return 0;
	node_ingest_tally_close(tally);
	return -ENOMEM;
}

void node_ingest_tally_close(struct node_ingest_tally *tally)
{
	catalog_value_free(tally->rejections);
	catalog_value_free(tally->withdrawals);
	catalog_value_free(tally->withdrawn);
	catalog_value_free(tally->notes);
	node_ingest_findings_free(tally->finds);
	node_input_counts_close(&tally->input_counts);
	*tally = (struct node_ingest_tally){0};
}

static void note_damaged(struct node_ingest_tally *tally, const char *place)
{
	struct node_ingest_tally_places *damaged = &tally->damaged;
	size_t len = strlen(damaged->first);

	if (damaged->count++ < FIRST_MAX)
		(void)snprintf(damaged->first + len, sizeof damaged->first - len, "%s%.60s, %.60s",
			       len > 0 ? "; " : "", tally->file != NULL ? tally->file : "the input",
			       place != NULL ? place : "a record"); /* three fit */
}

static void note_rejection(struct node_ingest_tally *tally, const char *place, const char *id,
			   const char *path, const char *found, const char *expected)
{
	struct catalog_value *one;

	tally->rejected++;
	note_damaged(tally, place != NULL ? place : id);
	node_ingest_findings_rejected(tally->finds,
				      &(struct node_ingest_find){.file = tally->file,
								 .place = place,
								 .id = id,
								 .path = path,
								 .found = found,
								 .expected = expected});
	if (catalog_value_count(tally->rejections) >= tally->named_max)
		return;
	one = catalog_value_new_map();
	catalog_map_optional(&one, "file", tally->file);
	catalog_map_optional(&one, "place", place);
	catalog_map_optional(&one, "id", id);
	catalog_map_optional(&one, "path", path);
	catalog_map_optional(&one, "found", found);
	catalog_map_optional(&one, "expected", expected);
	if (one != NULL)
		(void)catalog_value_append(tally->rejections, one); /* else it is only counted */
}

/* Whether an encoded listing, or a part of one, has a page, a file or a service. */
static bool has_link(struct catalog_span encoded, bool is_part)
{
	struct catalog_unpack in = catalog_unpack_of(encoded);

	for (size_t n = catalog_unpack_map(&in, encoded.len); n > 0 && !in.is_bad; n--) {
		char key[64] = "";

		catalog_unpack_text(&in, key, sizeof key);
		if (catalog_one_of_words(key, "landingPage page accessURL downloadURL service"))
			return true;
		if (is_part || strcmp(key, "distribution") != 0) {
			(void)catalog_unpack_any(&in); /* skipped */
			continue;
		}
		for (size_t k = catalog_unpack_array(&in, encoded.len); k > 0 && !in.is_bad; k--)
			if (has_link(catalog_unpack_any(&in), true))
				return true;
	}
	return false;
}

void node_ingest_tally_add(struct node_ingest_tally *tally,
			   const struct catalog_reader_record *record,
			   const struct catalog_value *repairs)
{
	tally->read++;
	node_input_counts_record(&tally->input_counts, record);
	if (record->hidden != CATALOG_READER_SHOWN) {
		const struct catalog_reader_hold *hold = &record->hold;
		bool waits = record->hidden == CATALOG_READER_PRIVATE &&
			     (hold->is_undecided ||
			      (hold->is_remark && record->is_doubtful &&
			       node_question_record_is_ban(hold->column, hold->value)));

		tally->left_out[record->hidden]++;
		tally->undecided += waits;
		node_ingest_findings_add(
			tally->finds,
			&(struct node_ingest_find){
				.what = "left out",
				.kind = waits ? "undecided"
					      : catalog_reader_hidden_name(record->hidden),
				.file = tally->file,
				.place = record->place,
				.id = record->id,
				.path = record->hold.column,
				.found = record->hold.value});
		return;
	}
	if (record->problem == NULL) {
		tally->good++;
		tally->repeats += record->is_repeat;
		if (record->is_repeat)
			node_ingest_findings_add(
				tally->finds,
				&(struct node_ingest_find){.what = "merged",
							   .kind = "equal to an earlier record "
								   "in all published fields",
							   .file = tally->file,
							   .place = record->place,
							   .id = record->id});
		tally->without_link += !record->is_repeat && !has_link(record->encoded, false);
		if (record->repairs > 0) {
			bool repaired, dropped;

			node_ingest_findings_repairs(tally->finds, repairs, tally->file,
						     record->place, record->id, &repaired,
						     &dropped);
			tally->repaired += repaired;
			tally->dropped += dropped;
		}
		return;
	}
	tally->taken += record->is_taken;
	note_rejection(tally, record->place, record->id, record->problem->path,
		       record->problem->found, record->problem->expected);
}

void node_ingest_tally_refused(struct node_ingest_tally *tally, const char *id, const char *path,
			       const char *found, const char *expected)
{
	note_rejection(tally, NULL, id, path, found, expected);
}

static void name_withdrawn(struct node_ingest_tally *tally, const char *id, const char *reason)
{
	struct catalog_value *change;

	if (catalog_value_count(tally->withdrawn) >= NODE_CHANGE_LIST_NAMED_MAX)
		return;
	change = catalog_map_of("id", catalog_value_new_string(id));
	catalog_map_text(&change, "outcome", "withdrawn");
	catalog_map_text(&change, "reason", reason);
	(void)catalog_map_append(&change, tally->withdrawn); /* else it is only counted */
}

void node_ingest_tally_withdrawn(struct node_ingest_tally *tally, const char *id,
				 const char *reason)
{
	struct catalog_value *one;

	node_ingest_findings_add(
		tally->finds,
		&(struct node_ingest_find){.what = "withdrawn", .kind = reason, .id = id});
	name_withdrawn(tally, id, reason);
	if (catalog_value_count(tally->withdrawals) >= tally->named_max)
		return;
	one = catalog_value_new_map();
	catalog_map_optional(&one, "id", id);
	catalog_map_optional(&one, "reason", reason);
	if (one != NULL)
		(void)catalog_value_append(tally->withdrawals, one); /* else it is only counted */
}

void node_ingest_tally_stays(struct node_ingest_tally *tally, const char *id, const char *reason)
{
	struct node_ingest_tally_places *staying =
		strcmp(reason, catalog_reader_hidden_name(CATALOG_READER_COPY)) == 0
			? &tally->copies
			: &tally->staying;
	size_t len = strlen(staying->first);

	if (staying->count++ < FIRST_MAX)
		(void)snprintf(staying->first + len, sizeof staying->first - len, "%s%.100s",
			       len > 0 ? ", " : "", id); /* three fit */
	node_ingest_findings_add(
		tally->finds,
		&(struct node_ingest_find){.what = "still listed", .kind = reason, .id = id});
}

static void note_copies(struct node_ingest_tally *tally)
{
	const struct node_ingest_tally_places *copies = &tally->copies;
	char text[NODE_INGEST_TALLY_TEXT_BYTES + 300];
	bool is_one = copies->count == 1;

	if (copies->count == 0)
		return;
	(void)snprintf(text, sizeof text,
		       "%" PRIu64 " %s still listed from an earlier run (%s%s); use 'fedcat "
		       "withdraw ID' to withdraw %s, with --erase if the original was erased",
		       copies->count, is_one ? "copy is" : "copies are", copies->first,
		       copies->count > FIRST_MAX ? ", ..." : "", is_one ? "it" : "each");
	node_ingest_tally_noted(
		tally, tally->file,
		&(struct catalog_reader_note){.kind = "listed", .name = "copies", .text = text});
}

void node_ingest_tally_note_staying(struct node_ingest_tally *tally)
{
	const struct node_ingest_tally_places *staying = &tally->staying;
	struct catalog_reader_note note = {.kind = "listed", .name = ""};
	bool is_one = staying->count == 1;
	char text[NODE_INGEST_TALLY_TEXT_BYTES + 300];

	note_copies(tally);
	if (staying->count == 0)
		return;
	(void)snprintf(text, sizeof text,
		       "%" PRIu64 " dataset%s that %s left out %s still listed (%s%s), because the "
		       "restriction may apply only to the data, a column may be undecided, "
		       "or a filter may be active; use 'fedcat withdraw ID' to withdraw %s",
		       staying->count, is_one ? "" : "s", is_one ? "was" : "were",
		       is_one ? "is" : "are", staying->first,
		       staying->count > FIRST_MAX ? ", ..." : "", is_one ? "it" : "each");
	note.text = text;
	node_ingest_tally_noted(tally, tally->file, &note);
}

void node_ingest_tally_missing(struct node_ingest_tally *tally, const char *id, bool is_withdrawn)
{
	if (is_withdrawn)
		name_withdrawn(tally, id, "missing");
	node_ingest_findings_add(
		tally->finds,
		&(struct node_ingest_find){.what = is_withdrawn ? "withdrawn" : "missing",
					   .kind = is_withdrawn ? "missing" : "not withdrawn",
					   .id = id});
}

static const char *text_of(const struct catalog_value *notes, size_t i, const char *key)
{
	return catalog_value_get_text(catalog_value_at(notes, i, NULL), key);
}

/* Returns false for a duplicate, since the pages of a portal all produce the same notes. */
static bool add_note(struct catalog_value *notes, const char *file,
		     const struct catalog_reader_note *note)
{
	struct catalog_value *one;

	for (size_t i = 0; i < catalog_value_count(notes); i++)
		if (strcmp(text_of(notes, i, "file"), file) == 0 &&
		    strcmp(text_of(notes, i, "kind"), note->kind) == 0 &&
		    strcmp(text_of(notes, i, "name"), note->name) == 0 &&
		    strcmp(text_of(notes, i, "text"), note->text) == 0)
			return false;
	one = catalog_value_new_map();
	catalog_map_optional(&one, "file", file);
	catalog_map_optional(&one, "kind", note->kind);
	catalog_map_optional(&one, "name", note->name);
	catalog_map_optional(&one, "code", note->code);
	catalog_map_optional(&one, "text", note->text);
	if (one != NULL)
		(void)catalog_value_append(notes, one); /* it is only told */
	return true;
}

void node_ingest_tally_noted(struct node_ingest_tally *tally, const char *name,
			     const struct catalog_reader_note *note)
{
	if (!add_note(tally->notes, name, note))
		return;
	node_ingest_findings_add(tally->finds, &(struct node_ingest_find){.what = "note",
									  .kind = note->kind,
									  .file = name,
									  .found = note->name,
									  .expected = note->text});
}

bool node_ingest_tally_all_rejected(const struct node_ingest_tally *tally)
{
	return tally->rejected > 0 &&
	       tally->rejected + node_ingest_tally_left_out(tally) >= tally->read;
}

uint64_t node_ingest_tally_left_out(const struct node_ingest_tally *tally)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < CATALOG_READER_HIDDEN_COUNT; i++)
		sum += tally->left_out[i];
	return sum;
}
