/* tools/command/publish/publish_named.h - the parts of a publishing run that concern named
 * sources: matching, held rows, decisions about conflicts, and its result. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_NAMED_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_NAMED_H

#include "tools/command/publish/publish_read.h"
#include "node/source/ids/match.h"
#include "node/source/plan/plan.h"

/* {0} is empty. */
struct tools_publish_named {
	struct catalog_value *settings; /* complete, including the changes */
	struct catalog_value *changes;  /* for publish-begin, which keeps the other stored fields */
	bool has_layout; /* false for a [harvest] section, which is read like plain `publish` */
	struct node_layout_options storage;
	size_t accepted;                      /* values that a layout of version 0.4.0 has gained */
	struct node_source_description facts; /* of the current pass */
};

void tools_publish_named_close(struct tools_publish_named *named);

/* Read with the stored mapping, unless --mapping was given.  Returns 0 or an exit status. */
int tools_publish_named_use_mapping(const struct tools_publish_run *run,
				    struct catalog_reader_options *options);

/* Create run->match, which passes records to each(run, ...).  Returns 0, -ENOMEM. */
int tools_publish_named_match(struct tools_publish_run *run, node_reader_read_each each);

/* Send a record with any decision about its conflicts, or the row of a record that is not public.
 * id includes the prefix.  Any run may use this.  Returns as node_client_put(). */
int tools_publish_named_put(struct tools_publish_run *run, const char *id,
			    const struct catalog_reader_record *record);

/* If the reader's error is about a missing column, of which it knows only the key, give the heading
 * and the remedy. */
void tools_publish_named_explain(const struct tools_publish_named *named, struct node_error *error);

/* Fail a complete run that lacked a column.  Returns 0 or an exit status. */
int tools_publish_named_conclude(const struct tools_publish_run *run);

/* Add source, prefix and layout to a map. */
void tools_publish_named_identify(const struct tools_publish_named *named,
				  struct catalog_value **map);

/* Add the fields of the gate and of any source to a report and to the file of --report.  answer is
 * that of publish-end, or NULL. */
void tools_publish_named_report(struct tools_publish_run *run, const struct catalog_value *answer,
				struct catalog_value **report);

/* Store a summary of the report as the source's last result, if possible. */
void tools_publish_named_save(const struct tools_publish_run *run,
			      const struct catalog_value *report);

#endif
