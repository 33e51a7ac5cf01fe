/* tools/harvest/inspect.h - has fedcat-reader parse a portal's responses (tools/reader/portal.h).
 *
 * Unless stated otherwise, each function returns 0; -ECHILD if the reader failed, with a message
 * that names the URL; -ENOEXEC if it cannot run; -EINTR; -ENOMEM; -EIO if the file cannot be
 * opened. None of these suggests that a page is absent.
 *
 * Limits   TOOLS_INSPECT_LIST_BYTES_MAX for the ids or the studies of a page.
 */
#ifndef TOOLS_HARVEST_INSPECT_H
#define TOOLS_HARVEST_INSPECT_H

#include "node/reader/reader.h"
#include "tools/harvest/response.h"
#include "tools/harvest/oai.h"

#define TOOLS_INSPECT_WHOLE          0
#define TOOLS_INSPECT_LEAD_BYTES     1024
#define TOOLS_INSPECT_LIST_BYTES_MAX ((size_t)512 * 1024 * 1024)

struct tools_inspect_class {
	enum tools_page_kind kind;
	bool is_protocol; /* a response of OAI-PMH, or an exception of CSW */
	/* The rest needs TOOLS_INSPECT_WHOLE. */
	bool is_directory; /* a web page that lists files, or a page of an OGC API above its items
			    */
	bool has_datasets; /* such a page, or any web page, describes some itself */
	/* The path towards the only records, or a web page's link to its JSON form; or "". */
	char lead[TOOLS_INSPECT_LEAD_BYTES];
};

/* Classify the response from url, which is in the file at path, by its first head_bytes. */
int tools_inspect_classify(struct node_reader *reader, const char *path, const char *url,
			   size_t head_bytes, struct tools_inspect_class *ret_class,
			   struct node_error *ret_error);

/* Inspect a page of a list of that kind, which follows `before` records on earlier pages.  The
 * caller ends *ret_page with tools_page_close(). */
int tools_inspect_page(const struct tools_response *ask, const struct tools_cache_page *kept,
		       enum tools_page_kind kind, uint64_t before, struct tools_page *ret_page,
		       struct node_error *ret_error);

/* Interpret the response to a lookup. */
int tools_inspect_lookup(struct node_reader *reader, enum tools_page_kind kind,
			 struct catalog_span text, enum tools_lookup_result *ret_result);

/* Extract the formats from a response to ListMetadataFormats. */
int tools_inspect_formats(struct node_reader *reader, const struct tools_cache_page *kept,
			  struct tools_oai_formats *ret_formats, struct node_error *ret_error);

/* A result of a NADA or Dataverse search.  Its texts may be "". */
struct tools_inspect_study {
	const char *name;
	const char *stamp; /* it changes with the study */
	const char *owner; /* the alias or id of the collection that contains it */
	const char *row;   /* the result as JSON, unless it omits files */
};

/* Read the study at *at in the result of tools_inspect_studies(), and advance *at.  Returns false
 * after the last. */
bool tools_inspect_next_study(const struct catalog_buffer *studies, size_t *at,
			      struct tools_inspect_study *ret_study);

/* Append the results of a search.  For a Dataverse collection, append itself; for a dataset, the
 * collections above it.  The caller closes *studies in any case. */
int tools_inspect_studies(struct node_reader *reader, const struct tools_pages_item *page,
			  struct catalog_buffer *studies, struct node_error *ret_error);

/* The first line of a node's export that is not of the member `own`. */
struct tools_inspect_line {
	char member[256], id[256], time[64]; /* all "" if there is none */
	uint64_t entry;
};
int tools_inspect_foreign(struct node_reader *reader, const struct tools_pages_item *page,
			  const char *own, struct tools_inspect_line *ret_line,
			  struct node_error *ret_error);

#endif
