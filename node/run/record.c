#include "node/run/record.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/format/naming.h"
#include "catalog/format/spool/queue.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/source/published.h"
#include "node/temporary.h"

const char *node_run_record_id(const struct node_run *run, const char *id,
			       char room[CATALOG_ID_BYTES_MAX + 1])
{
	return catalog_prefix_apply(run->options.prefix, id, room);
}

/* Send a record with any decision about its conflicts, or the row of a record that is not public.
 */
static int put(struct node_run *run, const char *id, const struct catalog_reader_record *record)
{
	const char *change = node_run_given_answer_to(run->given, NODE_QUESTION_CHANGE, id);
	const char *row = node_run_given_answer_to(run->given, NODE_QUESTION_ROW, id);
	const char *decision = change[0] == '\0'               ? NULL
			       : strcmp(change, "refuse") == 0 ? "keep"
							       : "take";
	const char *old = run->match != NULL ? node_match_renamed(run->match) : NULL;
	const char *withheld = run->match != NULL ? node_match_withheld(run->match) : NULL;
	bool is_public = record->hidden == CATALOG_READER_SHOWN;
	bool takes_answers = is_public || record->hold.is_undecided;
	bool releases = strcmp(row, "accept") == 0;
	struct catalog_value *item = NULL;
	int r;

	if (is_public && old != NULL)
		node_run_findings_add(run->tally.finds,
				      &(struct node_run_find){.what = "new",
							      .kind = "resembles a missing listing",
							      .file = run->tally.file,
							      .place = record->place,
							      .id = id,
							      .found = old});
	if (is_public && decision == NULL && row[0] == '\0' && !record->is_stated &&
	    !record->is_open && withheld == NULL)
		return node_client_put(run->client, id, record->encoded, &run->error);
	r = node_published_item(id, record, &item);
	if (item != NULL && (takes_answers || record->hold.is_remark) &&
	    strcmp(row, "refuse") == 0) {
		if (is_public)
			catalog_map_value(&item, "record", catalog_value_take(item, "listing"));
		catalog_map_value(&item, "hold",
				  catalog_map_of("reason", catalog_value_new_string("unticked")));
	}
	catalog_map_optional(&item, "resembles", withheld);
	if (run->settings == NULL)
		catalog_map_optional(&item, "links",
				     node_run_given_answer_to(run->given, NODE_QUESTION_LINKS, ""));
	if (is_public && releases)
		catalog_map_bool(&item, "release", true);
	if (takes_answers && decision != NULL &&
	    node_run_given_value(run->given, "property") != NULL)
		catalog_map_value(&item, decision, node_run_given_list(run->given, "property"));
	else if (takes_answers && decision != NULL) /* the empty path selects all conflicts */
		catalog_map_texts(&item, decision, "", 1, 1);
	if (item == NULL)
		return node_error_set(&run->error, r != 0 ? r : -ENOMEM,
				      "cannot send the record %s: %s", id,
				      node_error_words(r != 0 ? r : -ENOMEM));
	r = node_client_put_item(run->client, item, &run->error);
	catalog_value_free(item);
	return r;
}

/* Find the reader's id of a record without a listing, for which the node can find no alias: its
 * former id, if that is listed with the same title.  Returns 0, or as node_client_call(). */
static int find_listed_id(struct node_run *run, const struct catalog_reader_record *record,
			  const char **ret_id)
{
	char room[CATALOG_ID_BYTES_MAX + 1], title[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_value *request, *answer = NULL;
	struct node_error error;
	int r;

	*ret_id = record->id;
	if (record->former_id == NULL || !run->is_unattended ||
	    (record->encoded.len > 0 && record->hidden == CATALOG_READER_SHOWN))
		return 0;
	request = node_run_state_request("version");
	catalog_map_text(&request, "id", node_run_record_id(run, record->former_id, room));
	r = node_client_call(run->client, request, &answer, &error);
	catalog_reader_naming_title(catalog_value_get(answer, "listing"), title);
	catalog_value_free(answer);
	if (r == 0 && strcmp(title, record->title) == 0)
		*ret_id = record->former_id;
	if (r == 0 || r == -ENOENT)
		return 0;
	run->error = error;
	return r;
}

/* Tell the node of a record, if there is something to tell.  Returns 0, or as node_client_put(). */
static int pass_on(struct node_run *run, const struct catalog_reader_record *record)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *read_id, *id;
	bool is_matched = run->settings != NULL && !record->has_identifier;
	bool stays = record->is_doubtful || run->options.keeps_hidden;
	int r = find_listed_id(run, record, &read_id);

	if (r != 0 || read_id == NULL)
		return r;
	if (record->is_repeat) /* the node would close the batch that has the first one */
		return 0;
	id = node_run_record_id(run, read_id, room);
	if (record->hidden == CATALOG_READER_SHOWN && record->problem == NULL)
		return put(run, id, record);
	if (run->settings != NULL && record->hidden != CATALOG_READER_SHOWN &&
	    (r = put(run, id, record)) != 0)
		return r;
	/* What may be public is neither published nor withdrawn. */
	if (record->hidden == CATALOG_READER_SHOWN || stays)
		r = node_client_reject(run->client, id, &run->error);
	if (record->hidden == CATALOG_READER_SHOWN || r != 0)
		return r;
	r = catalog_reader_queue_add(run->hidden,
				     record->hidden + (stays ? NODE_RUN_STAYS : 0U) +
					     (is_matched ? NODE_RUN_MATCHED : 0U),
				     read_id);
	return r == 0 ? 0 : node_temporary_failed(&run->error, r);
}

static int take(struct node_run *run, const struct catalog_reader_record *record,
		const struct catalog_value *repairs)
{
	struct catalog_reader_record counted = *record;
	char room[CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (node_run_state_is_interrupted(run)) {
		run->ending = NODE_RUN_INTERRUPTED;
		return -EINTR;
	}
	if (run->options.is_http && record->id != NULL) /* a client knows only complete ids */
		counted.id = node_run_record_id(run, record->id, room);
	node_run_tally_add(&run->tally, &counted, repairs);
	if (run->options.is_strict && record->problem != NULL) {
		run->ending = NODE_RUN_BAD_RECORD;
		return -ECANCELED;
	}
	r = pass_on(run, record);
	if (r != 0) {
		run->ending = NODE_RUN_NODE;
		run->error_code = r;
		return r;
	}
	return run->ending == NODE_RUN_BAD_RECORD ? -ECANCELED : 0;
}

int node_run_record_take(void *arg, const struct catalog_reader_record *record,
			 const struct catalog_value *repairs)
{
	struct node_run *run = arg;
	const char *prefix = run->options.required_prefix, *id;
	char room[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_problem problem = {.path = "/identifier"};

	if (prefix == NULL || record->id == NULL)
		return take(run, record, repairs);
	id = node_run_record_id(run, record->id, room);
	if (strncmp(id, prefix, strlen(prefix)) == 0)
		return take(run, record, repairs);
	(void)snprintf(problem.found, sizeof problem.found, "%.119s", id);
	for (size_t len = strlen(problem.found); catalog_utf8_check(problem.found, len) != 0;)
		problem.found[--len] = '\0'; /* it was cut inside a character */
	(void)snprintf(problem.expected, sizeof problem.expected,
		       "an id that begins with the token's prefix \"%s\"", prefix);
	node_run_tally_add(&run->tally,
			   &(struct catalog_reader_record){
				   .place = record->place,
				   .id = id,
				   .has_identifier = true,
				   .files = record->files,
				   .is_row = record->is_row,
				   .problem = record->problem != NULL ? record->problem : &problem},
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

int node_run_record_receive(void *arg, const struct catalog_reader_record *record,
			    const struct catalog_value *repairs)
{
	struct node_run *run = arg;
	struct catalog_reader_record stripped;
	char room[CATALOG_ID_BYTES_MAX + 2];

	if (node_run_state_is_interrupted(run))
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
				  : node_run_record_take(run, record, repairs);
}
