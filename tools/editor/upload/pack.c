#include "tools/editor/upload/pack.h"

#include <errno.h>
#include <stdio.h>

#include "catalog/base/value_get.h"
#include "node/reader/input_counts.h"
#include "node/temporary.h"
#include "tools/harvest/idset.h"
#include "tools/harvest/skipped.h"
#include "tools/harvest/spool.h"

struct filter {
	node_reader_read_each each;
	void *arg;
	struct tools_idset seen;
	bool is_supplement;               /* see tools/harvest/pages.h */
	struct node_input_counts repeats; /* the records that an earlier list had */
};

static int on_record(void *arg, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	struct filter *filter = arg;

	if (record->id != NULL && filter->is_supplement &&
	    tools_idset_has(&filter->seen, record->id)) {
		node_input_counts_repeat(&filter->repeats, record);
		return 0;
	}
	if (record->id != NULL && tools_idset_add(&filter->seen, record->id) != 0)
		return -ENOMEM;
	return filter->each(filter->arg, record, repairs);
}

int editor_pack_read(struct node_reader *reader, int file,
		     const struct catalog_reader_options *options, node_reader_read_each each,
		     void *arg, bool *ret_is_whole, struct node_error *ret_error)
{
	off_t offset;
	struct catalog_value *header = tools_spool_header(file, &offset);
	const struct catalog_value *pages = catalog_value_get(header, "pages");
	const struct catalog_value *skipped = catalog_value_get(header, "skipped");
	enum node_reader_read_role role = catalog_value_get_bool(header, "paged")
						  ? NODE_READER_READ_PAGE
						  : NODE_READER_READ_FILE;
	struct catalog_reader_options own = *options;
	struct filter filter = {.each = each, .arg = arg};
	int r = pages != NULL
			? 0
			: node_error_set(ret_error, -EBADMSG, "the fetched catalogue is damaged");

	if (own.format_name == NULL && own.mapping == NULL)
		own.format_name = catalog_value_text(catalog_value_get(header, "format"));
	for (size_t i = 0; r == 0 && i < catalog_value_count(pages); i++) {
		const struct catalog_value *page = catalog_value_at(pages, i, NULL);
		FILE *copy = tmpfile();

		if (copy == NULL) {
			r = node_temporary_failed(ret_error, -errno);
			break;
		}
		own.name = own.base_url = catalog_value_get_text(page, "url");
		filter.is_supplement = catalog_value_get_bool(page, "supplement");
		own.noted = filter.is_supplement ? NULL : options->noted; /* it would repeat them */
		r = tools_spool_copy(fileno(copy), file, &offset,
				     catalog_value_get_count(page, "bytes"));
		r = r != 0 ? node_error_set(ret_error, r, "cannot unpack the fetched catalogue: %s",
					    node_error_words(r))
			   : node_reader_read_file(reader, fileno(copy), role, &own, on_record,
						   &filter, ret_error);
		(void)fclose(copy); /* it is discarded */
	}
	filter.is_supplement = true; /* another list may have had the record */
	for (size_t i = 0; r == 0 && i < catalog_value_count(skipped); i++)
		r = tools_skipped_report(catalog_value_at(skipped, i, NULL), on_record, &filter);
	filter.repeats.parts.totals[CATALOG_INPUT_RECORDS] = catalog_value_count(skipped);
	if (r == 0 && own.counted != NULL)
		own.counted(own.counted_arg, NULL, &filter.repeats.parts);
	node_input_counts_close(&filter.repeats);
	*ret_is_whole = catalog_value_get_bool(header, "whole");
	tools_idset_close(&filter.seen);
	catalog_value_free(header);
	return r;
}
