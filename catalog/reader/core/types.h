/* catalog/reader/core/types.h - the options, records and errors that all readers share. */
#ifndef CATALOG_READER_CORE_TYPES_H
#define CATALOG_READER_CORE_TYPES_H

#include <limits.h>
#include <stdint.h>

#include "catalog/model/listing.h"
#include "catalog/format/input_counts.h"
#include "catalog/format/build/build.h"
#include "catalog/format/build/hidden.h"
#include "catalog/base/value.h"
#include "catalog/reader/core/rows.h"

enum catalog_reader_format {
	CATALOG_READER_AUTO, /* detect from the content */
	CATALOG_READER_DATAJSON,
	CATALOG_READER_CKAN,
	CATALOG_READER_JSONLD,
	CATALOG_READER_TURTLE,
	CATALOG_READER_NTRIPLES,
	CATALOG_READER_RDFXML,
	CATALOG_READER_XML, /* ISO 19139 and 19115-3, DDI, DataCite, Dublin Core; CSW, OAI-PMH */
	CATALOG_READER_CSV,
	CATALOG_READER_WORKBOOK, /* .xlsx and .ods */
	CATALOG_READER_HTML,     /* pages with JSON-LD or a table of datasets */
	CATALOG_READER_OBJECTS,  /* tables in JSON: objects whose members are cells */
	CATALOG_READER_YAML,     /* any JSON format, written as YAML */
	CATALOG_READER_README,   /* one or more datasets, as labelled lines */
	CATALOG_READER_NATIVE,   /* our own JSON lines: {"id": ..., "listing": {...}}, as `fedcat
				    export --format native` writes */
	CATALOG_READER_PORTAL,   /* this and the values after it: catalog/reader/json/formats.h */
};

#define CATALOG_READER_HOLD_BYTES 200 /* of each text, including the NUL */

/* The reason for withholding a record.  Each text is one line of UTF-8; NULL is the same as "". */
struct catalog_reader_hold {
	const char *column, *value; /* the column's heading, if any, and the cell or remark */
	const char *title;          /* of the record, for messages */
	bool is_undecided;          /* nobody has confirmed what the column or value means */
	bool is_remark;             /* a source's row, which only this one remark withholds */
};

/* One record of the source: accepted, rejected, or left out. */
struct catalog_reader_record {
	const char *place; /* position for messages: "record 17 (line 120)" */
	const char *id;    /* local id; NULL if it could not be made */
	/* The id that earlier releases derived from a placeholder, or NULL.  If it is set, so is
	 * the title, as catalog_reader_naming_title() writes it. */
	const char *former_id, *title;
	/* If a grouping column combined several rows: their titles, each ended by a newline. */
	const char *titles;
	/* With options->addresses: catalog_origin_key() of a CKAN dataset or of a copy; "" for a
	 * DCAT record without an identifier, whose id may repeat (is_taken); otherwise NULL. */
	const char *origin;
	const struct catalog_value *listing;   /* borrowed; NULL if rejected or left out */
	struct catalog_span encoded;           /* the listing as msgpack; borrowed */
	const struct catalog_value *reported;  /* repairs that "original" lacks; see secrets.h */
	const struct catalog_problem *problem; /* why rejected; NULL if not */
	struct catalog_span duplicate; /* a source's listing, if only its repeated id is wrong */
	unsigned repairs;              /* how many properties were repaired */
	unsigned files;                /* as catalog_input_counts_files() counts them */
	bool is_row;                   /* it begins at a row of a table */
	bool is_repeat;                /* identical to an earlier record */
	bool has_identifier;           /* id comes from its identifier, not its page or title */
	bool is_taken;                 /* rejected: another file of the run has the id */
	bool is_open;                  /* the source's flags say that access is open */
	bool is_stated;                /* native format: absent properties are deliberate */
	bool is_export;                /* written by fedcat, in any format */
	enum catalog_reader_hidden hidden; /* why it is left out */
	bool is_doubtful; /* left out, but some sources use the same flag for public records */
	/* Set for a record that is left out.  With options->is_source, the record also has
	 * `encoded` if its listing is valid, but only for matching. */
	struct catalog_reader_hold hold;
};

/* Called for each record, accepted or rejected.  A non-zero result stops reading and is
 * returned. */
typedef int (*catalog_reader_each)(void *arg, const struct catalog_reader_record *record);

/* Progress: bytes of the source read so far, of total. */
typedef void (*catalog_reader_progress)(void *arg, uint64_t done_bytes, uint64_t total_bytes);

/* A note about the source as a whole, reported once. */
struct catalog_reader_note {
	const char *kind; /* "encoding", "column", "dates", "links", "rows", "sheet",
			     "cells" */
	const char *name; /* of the encoding, of the column; "" if it has none */
	const char *text; /* message: the outcome and the next step */
	const char *code; /* a word that tells apart notes of the same kind and name; may be NULL */
};
typedef void (*catalog_reader_noted)(void *arg, const struct catalog_reader_note *note);

/* Called after the last record of a file.  format is a name of --format, or "mapping".  rest has
 * all totals, and the outcomes of the parts that no record counts in `files` or `is_row`. */
typedef void (*catalog_reader_counted)(void *arg, const char *format,
				       const struct catalog_input_counts *rest);

/* Receives the description of a file (catalog/reader/core/fact.h). */
struct catalog_reader_fact;
typedef void (*catalog_reader_described)(void *arg, const struct catalog_reader_fact *fact);

struct catalog_reader_files;
struct catalog_reader_mapping;

#define CATALOG_READER_MAPPING_BYTES_MAX ((size_t)64 * 1024)
#define CATALOG_READER_NO_HEADING_ROW    UINT_MAX /* the columns are "Column 1" and so on */

struct catalog_reader_options {
	enum catalog_reader_format format;
	const char *format_name;      /* as --format has it; if not NULL, it overrides format */
	const char *mapping;          /* the text of a user's mapping; NULL: none */
	const char *mapping_name;     /* its file, for messages */
	const char *name;             /* of the file, in messages on other files; NULL: its path */
	const char *temporary_dir;    /* for RDF; NULL: $TMPDIR or /tmp */
	const char *encoding;         /* "windows-1252", ...; NULL: as in encoding.h */
	const char *saved_encoding;   /* for a file that states none; may be NULL */
	const char *content_type;     /* of the response that had the file; may be NULL */
	bool finds_only_encoding;     /* describe it, and read no further */
	const char *default_language; /* BCP 47 tag for untagged text; NULL: und */
	const char *base_url; /* for relative links, and for a portal whose responses omit its
				 address; NULL: such links are omitted, except in RDF */
	/* Sheets of a workbook, separated by newlines; "all"; NULL: the first with a title. */
	const char *sheet;
	const char *known_sheets; /* likewise; if not NULL, others are read only if named */
	unsigned heading_row;     /* of each table, from 1; 0: detect */
	/* The heading or key of a column: rows with the same value in it are one dataset.  "none":
	 * rows with the same title are distinct, as in a source. */
	const char *group_column;
	/* What one row of a new source's table is.  If it is stated, tables with the same name are
	 * distinct datasets if their schemas or publishers differ. */
	enum catalog_reader_row_kind rows;
	const char *const *maps; /* "COLUMN=property" for tables, with the property names of
				    catalog/reader/header/property.h; "none" omits a column */
	size_t map_count;
	/* The records are for a named source.  A table need not look like a catalogue.  Records
	 * without an identifier are distinct unless they are equal, and their ids may repeat. */
	bool is_source;
	bool is_grouped; /* even so, adjacent rows with one title may be the files of a dataset */
	/* A stored layout (node/source/layout/layout.h).  In its lists, a newline ends each item.
	 */
	bool is_closed;                /* `maps` has the keys of all columns that may be read */
	const char *visibility_column; /* its key; NULL: none */
	/* "KEY" holds rows; "?KEY" was added, "!KEY" is retired, and "-KEY" may be missing. */
	const char *hold_columns;
	const char *meanings, *meanings_salt; /* see meaning.h */
	const char *shown_columns;            /* their keys, in order (catalog/model/shown.h) */
	bool takes_synonyms;
	bool is_on_request;      /* the source restricts every row that states no access level */
	const char *currency;    /* of fees that are bare numbers; NULL: none */
	bool has_several_tables; /* each may lack some columns of the layout */
	/* The layout unites the columns of this run's files, so none of them has lost one. */
	bool is_union;
	/* The layout was proposed for this input, so a schema's unlisted columns are not new: they
	 * are beyond its limit. */
	bool is_proposed;
	/* "day-first" or "month-first", for dates whose column, or file without columns, does not
	 * show the order; NULL: such dates follow the other columns, or are omitted. */
	const char *date_order;
	catalog_reader_described described; /* may be NULL */
	void *described_arg;
	bool explains; /* also note which layout rules fired (catalog/reader/table/rules.h) */
	catalog_reader_noted noted; /* may be NULL */
	void *noted_arg;
	catalog_reader_counted counted; /* may be NULL */
	void *counted_arg;
	catalog_reader_progress progress; /* may be NULL */
	void *progress_arg;
	/* Asked about the first rows of a table whose columns do not show that it is a catalogue.
	 * Returns 1 if the member has published that listing, which accepts the table; 0; or an
	 * error, which stops reading.  NULL: such a table is refused. */
	catalog_reader_each is_published;
	void *is_published_arg;
	unsigned leave_out; /* bit mask of reasons to leave records out, such as 1 <<
			       CATALOG_READER_PRIVATE; 0: read all */
	/* The publishing member, and its federation as in catalog_origin_find_copy(); or NULL.  The
	 * caller must then match the records (node/source/ids/match.h). */
	const char *member, *addresses;
	const char *today; /* ISO 8601 date for embargo expiry; NULL: embargoes never expire */
	struct catalog_reader_files *files; /* the run that this file belongs to
					       (catalog/reader/core/files.h); NULL: a single file */
	/* Caches the last compiled mapping for the next file.  The caller initialises it to NULL
	 * and frees it with catalog_reader_mapping_free().  NULL: each file compiles its own. */
	struct catalog_reader_mapping **compiled;
};

/* The kinds of errors that callers distinguish.  The subject of a missing column is "ROLE=KEY", or
 * empty for the column of titles. */
#define CATALOG_READER_ERROR_MISSING_COLUMN "missing-column"
#define CATALOG_READER_ERROR_NO_TITLE       "no-title"
#define CATALOG_READER_ERROR_NOT_A_TABLE    "not-a-table"
#define CATALOG_READER_ERROR_DAMAGED        "damaged"
#define CATALOG_READER_ERROR_TOO_LARGE      "too-large"

/* Code that continues after an error clears all of it, because most errors only write the text. */
struct catalog_reader_error {
	char text[300];   /* message: the problem with the whole file, and the next step */
	const char *kind; /* a static string, or NULL */
	char subject[256];
};

#endif
