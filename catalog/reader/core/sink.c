#include "catalog/reader/core/sink.h"
#include "catalog/base/hash.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/core/place.h"
#include "catalog/format/text/literature.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/model/id.h"
#include "catalog/model/password.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/identifier.h"
#include "catalog/reader/core/oversize.h"
#include "catalog/reader/core/secrets.h"
#include "catalog/format/naming.h"
#include "catalog/format/origin.h"

#define PLACE_BYTES   400
#define SHORTENED_MAX 20 /* that are named */
#define OWNER_BYTES   (2 * CATALOG_ID_BYTES_MAX + 2)

void catalog_reader_sink_init(struct catalog_reader_sink *sink, catalog_reader_each each, void *arg)
{
	*sink = (struct catalog_reader_sink){.each = each, .arg = arg};
}

void catalog_reader_sink_note(const struct catalog_reader_options *options, const char *kind,
			      const char *name, const char *code, const char *format, ...)
{
	char text[1000];
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(text, sizeof text, format, arguments); /* no note is longer */
	va_end(arguments);
	if (options->noted != NULL)
		options->noted(options->noted_arg, &(struct catalog_reader_note){kind, name, text, code});
}

static void note(const struct catalog_reader_sink *sink, const char *name, const char *text)
{
	const struct catalog_reader_note note = {.kind = "length", .name = name, .text = text};

	if (sink->noted != NULL)
		sink->noted(sink->noted_arg, &note);
}

/* Say that something of a listing was too long. */
static void note_shortened(struct catalog_reader_sink *sink, const char *id, const char *path,
			   const char *text)
{
	char name[CATALOG_ID_BYTES_MAX + CATALOG_READER_BUILD_PATH_BYTES + 2];

	(void)snprintf(name, sizeof name, "%s%s%s", id, path[0] == '/' ? " " : " /", path);
	if (++sink->shortened <= SHORTENED_MAX)
		note(sink, name, text);
}

void catalog_reader_sink_omit_files(struct catalog_reader_sink *sink, const char *name,
				    uint64_t count)
{
	char text[200];

	sink->rest.totals[CATALOG_INPUT_FILES] += count;
	(void)snprintf(text, sizeof text,
		       "%" PRIu64 " file%s omitted from the end of the dataset (limit 1,000 files "
		       "and 255 KiB); divide the dataset, for example by year",
		       count, count == 1 ? "" : "s");
	note(sink, name, text);
}

void catalog_reader_sink_close(struct catalog_reader_sink *sink)
{
	char text[80];

	(void)snprintf(text, sizeof text, "%" PRIu64 " more listings had values that were too long",
		       sink->shortened - SHORTENED_MAX);
	if (sink->shortened > SHORTENED_MAX)
		note(sink, "", text);
	catalog_reader_files_free(sink->own_files);
	catalog_reader_projection_free(sink->projection);
	catalog_buffer_close(&sink->bytes);
	*sink = (struct catalog_reader_sink){0};
}

static void write_place(const struct catalog_reader_sink *sink,
			const struct catalog_reader_place *place, char ret_text[PLACE_BYTES])
{
	uint64_t number = sink->count;

	if (sink->sheet != NULL)
		snprintf(ret_text, PLACE_BYTES, "record %" PRIu64 " (%s, row %" PRIu64 ")", number,
			 sink->sheet, place->line);
	else if (place->line > 0)
		snprintf(ret_text, PLACE_BYTES, "record %" PRIu64 " (line %" PRIu64 ")", number,
			 place->line);
	else if (place->name != NULL)
		snprintf(ret_text, PLACE_BYTES, "record %" PRIu64 " (%.100s)", number, place->name);
	else
		snprintf(ret_text, PLACE_BYTES, "record %" PRIu64, number);
}

/* Copy text, cut before a character that does not fit. */
static void copy_cut(const char *text, char *ret_text, size_t room)
{
	size_t kept = catalog_utf8_start(text, strnlen(text, room - 1));

	memcpy(ret_text, text, kept);
	ret_text[kept] = '\0';
}

static int tell(struct catalog_reader_sink *sink, const struct catalog_reader_place *place,
		struct catalog_reader_record *record)
{
	char text[PLACE_BYTES];

	write_place(sink, place, text);
	record->place = text;
	record->is_row = place->is_row;
	sink->rest.totals[CATALOG_INPUT_FILES] += record->files;
	return sink->each != NULL ? sink->each(sink->arg, record) : 0;
}

/* "MEMBER ID", which no listing is called: how it is kept that a member's listing has an id. */
static void name_owner(const struct catalog_reader_build *build, const char *id,
		       char ret_owner[OWNER_BYTES])
{
	(void)snprintf(ret_owner, OWNER_BYTES, "%s %s", build->member, id); /* it fits */
}

/* Give a listing the id "MEMBER:ID" if another member's has its id. */
static void name_by_member(const struct catalog_reader_sink *sink,
			   const struct catalog_reader_build *build, char *id)
{
	char name[OWNER_BYTES], owner[OWNER_BYTES];

	if (build->member[0] == '\0')
		return;
	name_owner(build, id, owner);
	if (!catalog_reader_files_has(sink->files, id) ||
	    catalog_reader_files_has(sink->files, owner))
		return;
	(void)snprintf(name, sizeof name, "%s:%s", build->member, id); /* it fits */
	(void)catalog_id_make(name, id); /* it has letters: an id is one already */
}

/* Keep whose listing has an id. */
static int keep_owner(struct catalog_reader_sink *sink, const struct catalog_reader_build *build,
		      const char *id, const struct catalog_reader_files_place *here)
{
	struct catalog_reader_files_place first;
	char owner[OWNER_BYTES];

	if (build->member[0] == '\0')
		return 0;
	name_owner(build, id, owner);
	return catalog_reader_files_take(sink->files, owner,
					 (struct catalog_span){(const uint8_t *)"", 0}, here,
					 &first);
}

/* Take the id for the listing, or one that names its member, too.  Returns 0; 1 if the same listing
 * had it; -EEXIST and *ret_problem if another had it, *ret_elsewhere if that is in another file;
 * -ENOMEM. */
static int take_id(struct catalog_reader_sink *sink, const struct catalog_reader_place *place,
		   char *id, const struct catalog_reader_build *build,
		   struct catalog_problem *ret_problem, bool *ret_elsewhere)
{
	const struct catalog_reader_files_place here = {
		.is_line = place->line > 0,
		.number = (uint32_t)(place->line > 0 ? place->line : sink->count)};
	struct catalog_reader_files_place first = {0};
	char found[CATALOG_ID_BYTES_MAX + 160];
	int r;

	name_by_member(sink, build, id);
	r = catalog_reader_files_take(sink->files, id, catalog_buffer_span(&sink->bytes), &here,
				      &first);
	if (r == 0)
		r = keep_owner(sink, build, id, &here);
	if (r == -EEXIST) {
		*ret_elsewhere = first.file != NULL;
		*ret_problem = (struct catalog_problem){.path = "/identifier"};
		snprintf(found, sizeof found, "a duplicate of the id %s %" PRIu32 "%s%.80s: %s",
			 first.is_line ? "at line" : "in record", first.number,
			 first.file != NULL ? " of " : "", first.file != NULL ? first.file : "",
			 id);
		copy_cut(found, ret_problem->found, sizeof ret_problem->found);
		snprintf(ret_problem->expected, sizeof ret_problem->expected,
			 "an identifier that is unique %s",
			 first.file != NULL ? "across all files" : "within the file");
	}
	return r;
}

/* A sink that was given no files is that of one file. */
static int make_files(struct catalog_reader_sink *sink)
{
	int r;

	if (sink->files != NULL)
		return 0;
	r = catalog_reader_files_new(&sink->own_files);
	if (r == 0)
		r = catalog_reader_files_begin(sink->own_files, NULL);
	if (r == 0)
		sink->files = sink->own_files;
	return r;
}

/* Count a record.  Returns 0, -E2BIG, -ENOMEM. */
static int count(struct catalog_reader_sink *sink)
{
	int r = make_files(sink);

	if (r != 0)
		return r;
	if (sink->count == CATALOG_READER_SINK_RECORDS_MAX)
		return -E2BIG;
	sink->count++;
	sink->rest.totals[CATALOG_INPUT_RECORDS]++;
	catalog_reader_files_count(sink->files);
	return 0;
}

int catalog_reader_sink_total(struct catalog_reader_sink *sink, uint64_t total)
{
	int r = make_files(sink);

	if (r == 0)
		catalog_reader_files_total(sink->files, total);
	return r;
}

int catalog_reader_sink_next(struct catalog_reader_sink *sink, const char *link)
{
	int r = make_files(sink);

	return r == 0 ? catalog_reader_files_next(sink->files, link) : r;
}

/* Check a listing.  It is not rejected for what can be left out, as catalog_reader_oversize_listing()
 * tells, nor one that we made for a character that we cut. */
static int check(const struct catalog_reader_build *build, char *ret_left_out, size_t *omitted,
		 struct catalog_problem *ret_problem)
{
	int r;

	ret_left_out[0] = '\0';
	if (catalog_listing_check(build->listing, NULL) == 0)
		return 0;
	r = catalog_reader_oversize_listing(build->listing, build->is_exact ? NULL : omitted,
					    ret_left_out);
	if (r != 0)
		return r;
	r = catalog_listing_check(build->listing, ret_problem);
	if (r == 0 || build->is_exact)
		return r;
	r = catalog_reader_oversize_characters(build->listing);
	return r != 0 ? r : catalog_listing_check(build->listing, ret_problem);
}

static const char *title_of(const struct catalog_value *listing,
			    char title[CATALOG_READER_HOLD_BYTES])
{
	catalog_reader_excerpt(
		catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL), title,
		CATALOG_READER_HOLD_BYTES);
	return title;
}

/* original names the listing of which the record is a copy, or is NULL. */
static int tell_withheld(struct catalog_reader_sink *sink, const struct catalog_reader_place *place,
			 const struct catalog_reader_build *build, const char *original,
			 struct catalog_reader_record record)
{
	char value[CATALOG_READER_HOLD_BYTES];
	char title[CATALOG_READER_HOLD_BYTES], column[CATALOG_READER_HOLD_BYTES];
	char left_out[CATALOG_READER_OVERSIZE_NAME_BYTES];
	struct catalog_problem problem;

	catalog_reader_excerpt(place->hold.column, column, sizeof column);
	record.repairs = 0;
	record.is_doubtful = record.hidden == CATALOG_READER_COPY ||
			     catalog_reader_hidden_is_doubtful(&build->hidden, sink->leave_out,
							       sink->today);
	record.hold = place->hold;
	/* No answer about a doubtful cell can publish a hidden row, so that reason comes first. */
	if (record.is_doubtful && !place->hold.is_undecided && original == NULL &&
	    (build->hidden.reasons & sink->leave_out & 1U << CATALOG_READER_ROW_HIDDEN) != 0)
		record.hidden = CATALOG_READER_ROW_HIDDEN;
	record.is_open = place->is_open; /* for an answer that overrules a remark */
	if (original != NULL) {
		catalog_reader_excerpt(original, value, sizeof value);
		record.hold.value = value;
	}
	record.hold.column = column;
	record.hold.title = title_of(build->listing, title);
	if (sink->is_source && check(build, left_out, &(size_t){0}, &problem) == 0) {
		sink->bytes.len = 0;
		if (catalog_value_encode(build->listing, &sink->bytes) != 0)
			return -ENOMEM;
		record.encoded = catalog_buffer_span(&sink->bytes);
	}
	record.hold.is_remark &= record.encoded.len > 0 && record.id != NULL && original == NULL;
	return tell(sink, place, &record);
}

/* Register a source's record that has no identifier.  Returns 0, 1 for a repeat, -ENOMEM. */
static int take_content(struct catalog_reader_sink *sink)
{
	const struct catalog_span bytes = catalog_buffer_span(&sink->bytes);
	struct catalog_reader_files_place here = {.number = (uint32_t)sink->count}, first;
	char name[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash hash;

	catalog_hash_of_parts(&bytes, 1, &hash);
	catalog_hash_to_hex(&hash, name);
	return catalog_reader_files_take(sink->files, name, (struct catalog_span){bytes.bytes, 0},
					 &here, &first);
}

/* Set the origin of a record of CKAN or DCAT, and leave it out if it is a copy. */
static void find_origin(const struct catalog_reader_sink *sink,
			const struct catalog_reader_build *build,
			struct catalog_reader_record *record, struct catalog_origin_copy *ret_copy)
{
	enum catalog_reader_format format = sink->format;
	bool is_json = format == CATALOG_READER_DATAJSON;
	bool is_rdf = format >= CATALOG_READER_JSONLD && format <= CATALOG_READER_RDFXML;
	size_t len;

	if (sink->addresses == NULL || sink->member == NULL || build->is_exact ||
	    !(is_json || is_rdf || format == CATALOG_READER_CKAN || format == CATALOG_READER_XML))
		return;
	*ret_copy = catalog_origin_find_copy(build->listing, sink->addresses, is_json);
	if (ret_copy->address != NULL)
		record->origin = catalog_origin_key(build->listing);
	else if (record->has_identifier && (is_rdf || format == CATALOG_READER_CKAN))
		record->origin = catalog_origin_ckan_id(build->listing);
	else if (!record->has_identifier && !sink->is_source && (is_rdf || is_json))
		record->origin = "";
	if (ret_copy->address == NULL || record->hidden != CATALOG_READER_SHOWN ||
	    (sink->leave_out & 1U << CATALOG_READER_COPY) == 0)
		return;
	record->hidden = CATALOG_READER_COPY;
	/* The copy of the member's own listing has the identifier of the original. */
	len = strlen(sink->member);
	if (strncmp(ret_copy->member, sink->member, len) == 0 &&
	    strchr(":/", ret_copy->member[len]) != NULL)
		record->id = record->former_id = NULL;
}

/* Distinct datasets may have the same link, title or identifier.  r is the result of take_id();
 * returns the one that replaces it. */
static int take_origin(struct catalog_reader_sink *sink, int r, char *id,
		       struct catalog_reader_record *record)
{
	struct catalog_reader_files_place here = {.number = (uint32_t)sink->count}, first;
	char own[CATALOG_ID_BYTES_MAX + 1];
	int taken;

	if (catalog_id_make(record->origin, own) != 0) {
		record->is_taken = r == -EEXIST;
		return r == -EEXIST ? take_content(sink) : r;
	}
	if (strcmp(own, id) == 0)
		return r;
	taken = catalog_reader_files_take(sink->files, own, catalog_buffer_span(&sink->bytes), &here,
					  &first);
	if (taken != -ENOMEM && (r != -EEXIST || taken == -EEXIST))
		return r;
	memcpy(id, own, sizeof own);
	record->is_taken = false;
	return taken;
}

static const struct catalog_problem without_id = {
	.path = "/identifier",
	.found = "nothing",
	.expected =
		"an identifier, landing page, distribution or title from which to derive an id"};

static int put(struct catalog_reader_sink *sink, const struct catalog_reader_place *place,
	       const char *identifier, struct catalog_reader_build *build,
	       struct catalog_value **reported)
{
	struct catalog_reader_record record = {.files = catalog_input_counts_files(build->listing)};
	struct catalog_problem problem = {0};
	char id[CATALOG_ID_BYTES_MAX + 1], left_out[CATALOG_READER_OVERSIZE_NAME_BYTES];
	char title[CATALOG_ID_BYTES_MAX + 1], excerpt[CATALOG_READER_HOLD_BYTES];
	struct catalog_reader_naming_former_ids former = {0};
	struct catalog_origin_copy copy = {0};
	size_t omitted = 0;
	int r;

	if (catalog_reader_secrets_remove_passwords(build, reported) != 0)
		return -ENOMEM;
	if (catalog_password_is_in_text(identifier)) /* the listing has it without the password */
		identifier = NULL;
	if (catalog_reader_identifier_find(build, identifier, id, &record.has_identifier))
		record.id = id;
	if (sink->is_source && place->is_name_derived && !build->is_exact)
		record.has_identifier = false;
	if (!build->is_exact && record.id != NULL &&
	    catalog_reader_naming_former_ids(build->listing, id, &former) != 0)
		return -ENOMEM;
	if (former.count > 0) {
		catalog_reader_naming_title(build->listing, title);
		record.former_id = former.ids[0];
		record.title = title;
	}
	if (!build->is_exact && catalog_reader_secrets_move_originals(build, reported) != 0)
		return -ENOMEM;
	record.repairs = build->repairs;
	record.reported = *reported;
	record.hidden = catalog_reader_hidden_why(&build->hidden, sink->leave_out, sink->today);
	find_origin(sink, build, &record, &copy);
	if (record.hidden != CATALOG_READER_SHOWN)
		return tell_withheld(sink, place, build, copy.member, record);
	r = check(build, left_out, &omitted, &problem);
	record.files = catalog_input_counts_files(build->listing);
	if (omitted > 0)
		catalog_reader_sink_omit_files(sink, title_of(build->listing, excerpt), omitted);
	if (r == 0 && record.id == NULL) {
		problem = without_id;
		r = -EBADMSG;
	}
	sink->bytes.len = 0;
	if (r == 0)
		r = catalog_value_encode(build->listing, &sink->bytes);
	if (r == 0 && sink->is_source && !record.has_identifier)
		r = take_content(sink);
	else if (r == 0)
		r = take_id(sink, place, id, build, &problem, &record.is_taken);
	if (record.origin != NULL && (r >= 0 || r == -EEXIST))
		r = take_origin(sink, r, id, &record);
	if (r == -ENOMEM)
		return r;
	record.is_repeat = r == 1;
	if (r == 0 && build->cut[0] != '\0')
		note_shortened(sink, id, build->cut, "the text was too long and was truncated");
	if (r == 0 && left_out[0] != '\0')
		note_shortened(sink, id, left_out,
			       "omitted because the listing would be too large (limit 255 KiB)");
	if (r < 0) {
		if (r == -EEXIST && sink->is_source)
			record.duplicate = catalog_buffer_span(&sink->bytes);
		record.problem = &problem;
		record.hold.title = title_of(build->listing, excerpt);
	} else {
		record.listing = build->listing;
		record.titles = place->titles;
		record.is_open = place->is_open;
		record.is_stated = place->is_stated;
		record.is_export = build->is_exact;
		record.encoded = catalog_buffer_span(&sink->bytes);
	}
	return tell(sink, place, &record);
}

/* Count the distributions whose only links were invalid, and so are left in "original". */
static uint64_t count_lost_files(const struct catalog_reader_build *build)
{
	static const char *const keys[] = {"downloadURL", "accessURL"};
	const struct catalog_value *files = catalog_value_get(build->listing, "distribution");
	uint64_t count = 0;

	for (size_t i = 0; build->repairs > 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		bool is_lost = false;

		if (catalog_value_get(file, keys[0]) != NULL ||
		    catalog_value_get(file, keys[1]) != NULL)
			continue;
		for (size_t k = 0; k < 2; k++) {
			char path[64], room[32];
			const char *text;

			(void)snprintf(path, sizeof path, "/distribution/%zu/%s", i, keys[k]);
			text = catalog_reader_build_first_text(
				catalog_value_get(build->original, path), room);
			is_lost |= text != NULL && text[strspn(text, " \t\r\n")] != '\0';
		}
		count += is_lost;
	}
	return count;
}

/* Files of which nothing is known, since their links lead nowhere, are none. */
static void drop_empty_files(struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (catalog_value_count(catalog_value_at(files, i, NULL)) > 0)
			return;
	if (files != NULL)
		catalog_value_free(catalog_value_take(listing, "distribution"));
}

/* Whether a repository's record has only the types of papers or software.  A listing has one type;
 * if the record had several, all of them are in "original". */
static bool is_literature(const struct catalog_reader_build *build)
{
	const struct catalog_value *types = catalog_value_get(build->original, "/type");

	return catalog_reader_literature_describes(
		types != NULL ? types : catalog_value_get(build->listing, "type"));
}

int catalog_reader_sink_put(struct catalog_reader_sink *sink,
			    const struct catalog_reader_place *place, const char *identifier,
			    struct catalog_reader_build *build)
{
	struct catalog_value *reported = NULL;
	int r = build->error;

	if (sink->needs_table && !sink->is_in_table) {
		sink->is_refused = true;
		r = -EBADMSG;
	}
	if (r == 0 && sink->is_repository && !build->is_exact && is_literature(build)) {
		catalog_reader_build_close(build);
		return catalog_reader_sink_pass_over(sink);
	}
	if (r == 0)
		r = count(sink);
	if (r == 0 && !build->is_exact)
		r = catalog_reader_place_find_boxes(build->listing, &sink->projection);
	if (r == 0 && !build->is_exact)
		r = catalog_reader_dates_settle(&sink->dates, build);
	if (r == 0 && !build->is_exact)
		r = catalog_reader_hosts_settle(&sink->hosts, build);
	if (r == 0 && !build->is_exact)
		r = catalog_reader_identifier_settle(build);
	if (r == 0 && !build->is_exact) {
		catalog_input_counts_add(&sink->rest, CATALOG_INPUT_FILES, CATALOG_INPUT_REJECTED,
				    count_lost_files(build));
		catalog_input_counts_add(&sink->rest, CATALOG_INPUT_FILES, CATALOG_INPUT_HELD,
				    build->hidden_files);
		drop_empty_files(build->listing);
	}
	if (r == 0 && catalog_value_count(build->original) > 0) {
		r = catalog_value_set(build->listing, "original", build->original);
		build->original = NULL;
	}
	if (r == 0)
		r = put(sink, place, identifier, build, &reported);
	catalog_value_free(reported);
	catalog_reader_build_close(build);
	return r;
}

int catalog_reader_sink_pass_over(struct catalog_reader_sink *sink)
{
	int r = count(sink);

	sink->passed_over += r == 0;
	return r;
}

int catalog_reader_sink_reject(struct catalog_reader_sink *sink,
			       const struct catalog_reader_place *place, const char *found,
			       const char *expected)
{
	struct catalog_problem problem = {0};
	struct catalog_reader_record record = {.problem = &problem};
	int r = count(sink);

	if (r != 0)
		return r;
	copy_cut(found, problem.found, sizeof problem.found);
	copy_cut(expected, problem.expected, sizeof problem.expected);
	return tell(sink, place, &record);
}
