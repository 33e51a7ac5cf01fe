#include "node/ingest/encoding.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/ingest/read.h"
#include "node/source/layout/encoding.h"
#include "node/source/source.h"

/* A script's permanent --accept-layout must not follow uchardet when that changes its mind. */
static bool is_answered(struct node_ingest *run, const struct catalog_value *found)
{
	if (run->reading.saved_encoding == NULL &&
	    node_ingest_given_find(run->given, "accept-layout") != NULL)
		return true;
	return run->hooks->confirms_text != NULL &&
	       run->hooks->confirms_text(run, catalog_value_get_text(found, "encoding"),
					 catalog_value_get_text(found, "encoding_example"));
}

static int refuse(struct node_ingest *run, const struct catalog_value *found)
{
	const char *name = catalog_value_get_text(found, "encoding");
	const char *other = catalog_value_get_text(found, "other_encoding");
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text,
				     "the file is not UTF-8, so nothing was published; in %s%s it "
				     "has \"%s\"",
				     other[0] != '\0' ? "the saved encoding " : "", name,
				     catalog_value_get_text(found, "encoding_example"));

	if (r == 0 && other[0] != '\0')
		r = catalog_buffer_print(&text, ", and in %s \"%s\"", other,
					 catalog_value_get_text(found, "other_example"));
	if (other[0] != '\0')
		name = other;
	node_ingest_state_remedy(run, "encoding", name);
	if (r != 0)
		r = node_ingest_state_no_memory(run);
	else if (run->options.caller == NODE_INGEST_BY_HTTP)
		r = node_error_set(&run->error, -EPERM, "%s; send it as UTF-8", (char *)text.bytes);
	else if (node_source_is_kind(run->settings, "config"))
		r = node_error_set(&run->error, -EPERM,
				   "%s; name the correct encoding, as in 'fedcat source set %s "
				   "--encoding %s'",
				   (char *)text.bytes, run->options.source, name);
	else
		r = node_error_set(&run->error, -EPERM,
				   "%s; name the correct encoding, as in --encoding %s",
				   (char *)text.bytes, name);
	catalog_buffer_close(&text);
	return r;
}

static int save(struct node_ingest *run, const struct catalog_value *found)
{
	const struct catalog_value *before = catalog_value_get(run->settings, "layout");
	int r = 0;
	struct catalog_value *layout = catalog_map_check(
		&r, before != NULL ? catalog_value_clone(before) : catalog_map_new());

	node_layout_encoding_confirm(&r, layout, found);
	if (r == 0 && catalog_value_get(layout, "encoding") != NULL &&
	    (before == NULL || !catalog_value_equal(before, layout)))
		catalog_map_put(&r, run->changes, "layout", catalog_value_clone(layout));
	catalog_value_free(layout);
	return r == 0 ? 0 : node_ingest_state_no_memory(run);
}

int node_ingest_encoding_settle(struct node_ingest *run,
				bool (*would_sign)(struct node_ingest *run))
{
	struct catalog_value *found = NULL;
	bool is_confirmed;
	int r;

	if (run->settings == NULL && node_ingest_given_value(run->given, "encoding") != NULL)
		return 0; /* there is nothing to ask, and no source to save it in */
	r = node_ingest_read_encodings(run, &found);
	is_confirmed = !node_layout_encoding_is_doubtful(catalog_value_get(run->settings, "layout"),
							 found);
	if (r == 0 && !is_confirmed && !run->is_dry && would_sign(run)) {
		is_confirmed = is_answered(run, found);
		r = is_confirmed ? 0 : refuse(run, found);
	}
	if (r == 0 && is_confirmed && run->settings != NULL &&
	    catalog_value_get(found, "encoding_example") != NULL)
		r = save(run, found);
	catalog_value_free(found);
	return r;
}

void node_ingest_encoding_explain(struct node_ingest *run)
{
	const struct node_ingest_part *part = run->part;
	struct node_error error = run->error;
	struct catalog_value *found = NULL;
	size_t len = strlen(error.text);

	if (run->input->count == 1 && node_ingest_read_encodings(run, &found) == 0 &&
	    node_layout_encoding_is_doubtful(catalog_value_get(run->settings, "layout"), found))
		snprintf(error.text + len, sizeof error.text - len,
			 "; the file is not UTF-8, and was read as %s%s",
			 catalog_value_get_text(found, "encoding"),
			 run->options.caller == NODE_INGEST_BY_HTTP
				 ? ""
				 : " (name another encoding with --encoding)");
	catalog_value_free(found);
	run->part = part;
	run->ending = NODE_INGEST_BAD_FILE;
	run->error = error;
}
