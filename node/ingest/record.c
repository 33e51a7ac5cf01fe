#include "node/ingest/record.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/format/spool/queue.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/item/record.h"
#include "node/temporary.h"

const char *node_ingest_record_id(const struct node_ingest *run, const char *id,
				  char room[CATALOG_ID_BYTES_MAX + 1])
{
	return catalog_prefix_apply(run->options.prefix, id, room);
}

/* Add the answers that the command line has for an item.  *ret_paths is NULL or the list that it
 * borrows, which the caller owns.  Returns 0, -ENOMEM. */
static int add_answers(const struct node_ingest *run, struct node_item *item,
		       struct catalog_value **ret_paths)
{
	const char *change =
		node_ingest_given_answer_to(run->given, NODE_QUESTION_CHANGE, item->id);
	enum node_choice row = node_item_choice(
		node_ingest_given_answer_to(run->given, NODE_QUESTION_ROW, item->id));
	bool is_public = item->operation == NODE_OP_RECORD;

	if (is_public ||
	    (row == NODE_CHOICE_REFUSE && node_reason_get(item->hold.reason)->waits_cell))
		item->choices.row = row;
	if (run->settings == NULL)
		item->choices.links = node_item_choice(
			node_ingest_given_answer_to(run->given, NODE_QUESTION_LINKS, ""));
	if (change[0] == '\0' || !(is_public || item->hold.reason == NODE_REASON_UNDECIDED))
		return 0;
	*ret_paths = node_ingest_given_value(run->given, "property") != NULL
			     ? node_ingest_given_list(run->given, "property")
			     : node_item_all_paths();
	if (node_item_choice(change) == NODE_CHOICE_REFUSE)
		item->choices.keep = *ret_paths;
	else
		item->choices.take = *ret_paths;
	return *ret_paths != NULL ? 0 : -ENOMEM;
}

/* Send a record that is valid or not public, with its answers. */
static int put(struct node_ingest *run, const char *id, const struct catalog_reader_record *record)
{
	const char *old = run->match != NULL ? node_match_renamed(run->match) : NULL;
	struct node_item item = node_item_record(record, id);
	struct catalog_value *paths = NULL, *form;
	int r = add_answers(run, &item, &paths);

	if (item.operation == NODE_OP_RECORD && old != NULL)
		node_ingest_findings_add(
			run->tally.finds,
			&(struct node_ingest_find){.what = "new",
						   .kind = "resembles a missing listing",
						   .file = run->tally.file,
						   .place = record->place,
						   .id = id,
						   .found = old});
	item.resembles = run->match != NULL ? node_match_withheld(run->match) : NULL;
	if (r == 0 && node_item_is_plain(&item)) /* most are, and these are not decoded */
		return node_client_put(run->client, id, record->encoded, &run->error);
	form = r == 0 ? node_item_encode(&item) : NULL;
	r = form != NULL ? node_client_put_item(run->client, form, &run->error)
			 : node_error_set(&run->error, -ENOMEM,
					  "cannot send the record %s: out of memory", id);
	catalog_value_free(form);
	catalog_value_free(paths);
	return r;
}

static int ask(void *client, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	return node_client_call(client, request, ret_answer, ret_error);
}

/* Tell the node of a record, if there is something to tell.  Returns 0, or as node_client_put(). */
static int pass_on(struct node_ingest *run, const struct catalog_reader_record *record)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *read_id, *id;
	bool is_matched = run->settings != NULL && !record->has_identifier;
	bool stays = record->is_doubtful || run->options.keeps_hidden;
	int r = node_item_record_id(record, run->options.prefix, run->is_unattended, ask,
				    run->client, &read_id, &run->error);

	if (r != 0 || read_id == NULL)
		return r;
	if (record->is_repeat) /* the node would close the batch that has the first one */
		return 0;
	id = node_ingest_record_id(run, read_id, room);
	if (record->hidden == CATALOG_READER_SHOWN && record->problem == NULL)
		return is_matched && catalog_reader_duplicates_add(&run->matched, read_id) != 0
			       ? node_ingest_state_no_memory(run)
			       : put(run, id, record);
	if (run->settings != NULL && record->hidden != CATALOG_READER_SHOWN &&
	    (r = put(run, id, record)) != 0)
		return r;
	/* What may be public is neither published nor withdrawn. */
	if (record->hidden == CATALOG_READER_SHOWN || stays)
		r = node_client_reject(run->client, id, &run->error);
	if (record->hidden == CATALOG_READER_SHOWN || r != 0)
		return r;
	r = catalog_reader_queue_add(run->hidden,
				     record->hidden + (stays ? NODE_INGEST_STAYS : 0U) +
					     (is_matched ? NODE_INGEST_MATCHED : 0U),
				     read_id);
	return r == 0 ? 0 : node_temporary_failed(&run->error, r);
}

static int take(struct node_ingest *run, const struct catalog_reader_record *record,
		const struct catalog_value *repairs)
{
	struct catalog_reader_record counted = *record;
	char room[CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (node_ingest_state_is_interrupted(run)) {
		run->ending = NODE_INGEST_INTERRUPTED;
		return -EINTR;
	}
	if (run->options.caller == NODE_INGEST_BY_HTTP &&
	    record->id != NULL) /* a client knows only complete ids */
		counted.id = node_ingest_record_id(run, record->id, room);
	node_ingest_tally_add(&run->tally, &counted, repairs);
	if (run->options.is_strict && record->problem != NULL) {
		run->ending = NODE_INGEST_BAD_RECORD;
		return -ECANCELED;
	}
	r = pass_on(run, record);
	if (r != 0) {
		run->ending = NODE_INGEST_NODE;
		run->error_code = r;
		return r;
	}
	return run->ending == NODE_INGEST_BAD_RECORD ? -ECANCELED : 0;
}

int node_ingest_record_take(void *arg, const struct catalog_reader_record *record,
			    const struct catalog_value *repairs)
{
	struct node_ingest *run = arg;
	const char *prefix = run->options.required_prefix, *id;
	char room[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_problem problem = {.path = "/identifier"};

	if (prefix == NULL || record->id == NULL)
		return take(run, record, repairs);
	id = node_ingest_record_id(run, record->id, room);
	if (strncmp(id, prefix, strlen(prefix)) == 0)
		return take(run, record, repairs);
	(void)snprintf(problem.found, sizeof problem.found, "%.119s", id);
	for (size_t len = strlen(problem.found); catalog_utf8_check(problem.found, len) != 0;)
		problem.found[--len] = '\0'; /* it was cut inside a character */
	(void)snprintf(problem.expected, sizeof problem.expected,
		       "an id that begins with the token's prefix \"%s\"", prefix);
	node_ingest_tally_add(&run->tally,
			      &(struct catalog_reader_record){.place = record->place,
							      .id = id,
							      .has_identifier = true,
							      .files = record->files,
							      .is_row = record->is_row,
							      .problem = record->problem != NULL
										 ? record->problem
										 : &problem},
			      NULL);
	return 0;
}

/* The input's ids already have the prefix of a token, which the run adds again. */
static const char *strip_prefix(const char *prefix, const struct catalog_reader_record *record,
				char room[CATALOG_ID_BYTES_MAX + 2])
{
	size_t len = strlen(prefix);

	if (strncmp(record->id, prefix, len) == 0 && record->id[len] != '\0')
		return record->id + len;
	if (!record->has_identifier)
		return record->id;
	(void)snprintf(room, CATALOG_ID_BYTES_MAX + 2, "%c%s", CATALOG_PREFIX_NONE, record->id);
	return room;
}

int node_ingest_record_receive(void *arg, const struct catalog_reader_record *record,
			       const struct catalog_value *repairs)
{
	struct node_ingest *run = arg;
	struct catalog_reader_record stripped;
	char room[CATALOG_ID_BYTES_MAX + 2];

	if (node_ingest_state_is_interrupted(run))
		return -EINTR;
	if (run->part->is_supplement && record->id != NULL &&
	    catalog_reader_duplicates_has_any(&run->seen, record->id)) {
		node_input_counts_repeat(&run->tally.input_counts, record);
		return 0;
	}
	if (run->input->has_supplements && record->id != NULL &&
	    catalog_reader_duplicates_add(&run->seen, record->id) != 0)
		return -ENOMEM;
	run->received++;
	run->understood += record->problem == NULL || record->is_taken ||
			   record->hidden != CATALOG_READER_SHOWN;
	if (run->options.required_prefix != NULL && run->options.source == NULL &&
	    record->id != NULL) {
		stripped = *record;
		stripped.id = strip_prefix(run->options.prefix, record, room);
		record = &stripped;
	}
	return run->match != NULL ? node_match_record(run->match, record, repairs)
				  : node_ingest_record_take(run, record, repairs);
}
