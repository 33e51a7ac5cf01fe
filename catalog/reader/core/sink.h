/* catalog/reader/core/sink.h - where the readers of all formats put their records: makes the local id,
 * checks the listing, finds ids given twice, tells the caller.
 *
 * Memory   that of a catalog/reader_files, for at most CATALOG_READER_SINK_RECORDS_MAX records.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_CORE_SINK_H
#define CATALOG_READER_CORE_SINK_H

#include "catalog/reader/core/types.h"
#include "catalog/format/build/build.h"
#include "catalog/reader/core/dates.h"
#include "catalog/reader/core/files.h"
#include "catalog/reader/core/hosts.h"

#define CATALOG_READER_SINK_RECORDS_MAX (8u * 1024 * 1024) /* in one source */

/* Where a record is.  Its number is counted here. */
struct catalog_reader_place {
	uint64_t line;    /* from 1; 0 if the format does not say */
	const char *name; /* said in place of the line if that is 0; may be NULL */
	bool is_outer;    /* it stands alone, or is a line of JSON lines: in no catalogue object */
	struct catalog_reader_hold hold; /* of a row: the cell that withholds it */
	const char *titles;              /* as in catalog_reader_record */
	bool is_name_derived;            /* its name is a link or title, not an identifier */
	bool is_row, is_open, is_stated; /* as in catalog_reader_record */
};

struct catalog_reader_sink {
	catalog_reader_each each;
	void *arg;
	uint64_t count;                     /* records so far, good or not */
	struct catalog_reader_files *files; /* borrowed; NULL: this is the only file */
	struct catalog_reader_files *own_files;
	struct catalog_reader_projection *projection; /* NULL until one is needed */
	struct catalog_reader_dates dates;            /* what the file shows of its dates */
	struct catalog_reader_hosts hosts;            /* what its links lack */
	const char *sheet;  /* of a workbook, in which records are; NULL: in none */
	unsigned leave_out; /* as in catalog_reader_options */
	const char *today;  /* likewise */
	bool is_source; /* likewise */
	const char *member, *addresses; /* likewise */
	enum catalog_reader_format format;
	/* Only the rows of a table may be put.  Any other listing gives -EBADMSG and is_refused. */
	bool needs_table, is_in_table, is_refused;
	catalog_reader_noted noted;
	void *noted_arg;
	struct catalog_buffer bytes; /* of a listing; kept for their room */
	bool is_repository; /* an OAI-PMH response, which has papers and software, too */
	struct catalog_input_counts rest; /* for options->counted */
	uint64_t passed_over; /* records that describe no dataset */
	uint64_t shortened; /* listings of which something was cut or left out for its length */
};

/* Begin with a sink that tells each; arg is passed through. */
void catalog_reader_sink_init(struct catalog_reader_sink *sink, catalog_reader_each each,
			      void *arg);
void catalog_reader_sink_close(struct catalog_reader_sink *sink);

/* The source says that it has so many records in all, here or on other pages.  Returns 0, -ENOMEM.
 */
int catalog_reader_sink_total(struct catalog_reader_sink *sink, uint64_t total);

/* The source names the page that follows it; link is as for catalog_reader_files_next().  Returns
 * likewise. */
int catalog_reader_sink_next(struct catalog_reader_sink *sink, const char *link);

/* Deliver a finished listing, which moves out of build (build is closed whatever is returned).
 * identifier (borrowed) is the best name that the source gives the dataset, of which the local id
 * is made; NULL or "": one is looked for in the listing, see docs/reference/publishing.md.  What
 * catalog_listing_check() refuses, or an id that another listing has, is told as rejected; what
 * build->hidden says is not public, as left out.  Of a listing over the limit the longest members
 * of "extra" and "original" are left out, if that is enough, and noted as texts that were cut are.
 * Returns 0, -ENOMEM, -E2BIG if there are too many records, or what each returned. */
int catalog_reader_sink_put(struct catalog_reader_sink *sink,
			    const struct catalog_reader_place *place, const char *identifier,
			    struct catalog_reader_build *build);

/* Pass over a record that describes a paper, a map or the like: it counts among those that the
 * source says it has.  Returns 0, -ENOMEM, -E2BIG. */
int catalog_reader_sink_pass_over(struct catalog_reader_sink *sink);

/* Count and report files that are omitted because their dataset, which name identifies, has more
 * than a listing can hold. */
void catalog_reader_sink_omit_files(struct catalog_reader_sink *sink, const char *name,
				    uint64_t count);

/* Pass a note to options->noted, if that is set.  Its text is formatted as by printf. */
void catalog_reader_sink_note(const struct catalog_reader_options *options, const char *kind,
			      const char *name, const char *code, const char *format, ...)
	__attribute__((format(printf, 5, 6)));

/* Tell of a record that could not even be read.  Returns 0 or what each returned. */
int catalog_reader_sink_reject(struct catalog_reader_sink *sink,
			       const struct catalog_reader_place *place, const char *found,
			       const char *expected);

#endif
