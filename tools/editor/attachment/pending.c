#include "tools/editor/attachment/pending.h"

#include <errno.h>
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define PREFIX     "data-"
#define FINDINGS   ".c"
#define SAMPLE     ".s"
#define NAME_BYTES (sizeof PREFIX + 32 + sizeof FINDINGS)

static const char *name_of(const char *sha256, const char *suffix, char room[NAME_BYTES])
{
	(void)snprintf(room, NAME_BYTES, PREFIX "%.32s%s", sha256, suffix); /* it fits */
	return room;
}

int editor_pending_add(struct editor_drafts *drafts, const char *draft, const char *sha256,
		       int file, const struct catalog_value *findings, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	char name[NAME_BYTES];
	int r = findings != NULL ? catalog_value_encode(findings, &bytes) : 0;

	if (r == 0 && findings != NULL)
		r = editor_drafts_attach(drafts, draft, NULL, name_of(sha256, FINDINGS, name),
					 catalog_buffer_span(&bytes), ret_error);
	catalog_buffer_close(&bytes);
	return r != 0 ? r
		      : editor_drafts_attach_file(drafts, draft, NULL, name_of(sha256, "", name),
						  file, ret_error);
}

static int mark(struct editor_drafts *drafts, const char *draft, const char *name,
		struct node_error *ret_error)
{
	return editor_drafts_attach(drafts, draft, NULL, name,
				    (struct catalog_span){(const uint8_t *)"1", 1}, ret_error);
}

static bool is_marked(struct editor_drafts *drafts, const char *draft, const char *name)
{
	struct catalog_buffer bytes = {0};
	int r = editor_drafts_read_file(drafts, draft, name, &bytes, NULL);

	catalog_buffer_close(&bytes);
	return r == 0;
}

int editor_pending_mark_sample(struct editor_drafts *drafts, const char *draft, const char *sha256,
			       struct node_error *ret_error)
{
	char name[NAME_BYTES];

	return mark(drafts, draft, name_of(sha256, SAMPLE, name), ret_error);
}

bool editor_pending_is_sample(struct editor_drafts *drafts, const char *draft, const char *sha256)
{
	char name[NAME_BYTES];

	return is_marked(drafts, draft, name_of(sha256, SAMPLE, name));
}

int editor_pending_mark_cut(struct editor_drafts *drafts, const char *draft,
			    struct node_error *ret_error)
{
	return mark(drafts, draft, PREFIX "cut", ret_error);
}

bool editor_pending_is_cut(struct editor_drafts *drafts, const char *draft)
{
	return is_marked(drafts, draft, PREFIX "cut");
}

int editor_pending_open(struct editor_drafts *drafts, const char *draft, const char *sha256,
			int *ret_file, struct node_error *ret_error)
{
	char name[NAME_BYTES];
	int r = editor_drafts_open_file(drafts, draft, name_of(sha256, "", name), ret_file,
					ret_error);

	return r == -EINVAL ? -ENOENT : r;
}

struct catalog_value *editor_pending_findings(struct editor_drafts *drafts, const char *draft,
					      const char *sha256)
{
	struct catalog_value *findings = NULL;
	struct catalog_buffer bytes = {0};
	char name[NAME_BYTES];

	if (editor_drafts_read_file(drafts, draft, name_of(sha256, FINDINGS, name), &bytes, NULL) ==
	    0)
		(void)catalog_value_decode(catalog_buffer_span(&bytes), &findings); /* else NULL */
	catalog_buffer_close(&bytes);
	return findings;
}

bool editor_pending_hides(const struct catalog_value *findings)
{
	for (size_t i = 0; i < catalog_value_count(findings); i++) {
		const struct catalog_value *one = catalog_value_at(findings, i, NULL);

		if (catalog_value_get_bool(one, "hidden") ||
		    catalog_value_get_count(one, "hidden_rows") > 0 ||
		    catalog_value_get_count(one, "hidden_columns") > 0 ||
		    catalog_value_get_count(one, "hidden_cells") > 0 ||
		    catalog_value_get_count(one, "comments") > 0 ||
		    catalog_value_get_bool(one, "other_data"))
			return true;
	}
	return false;
}

void editor_pending_add_sheets(struct node_view *view, const struct catalog_value *findings)
{
	static const char *const counts[] = {"rows",         "hidden_rows", "hidden_columns",
					     "hidden_cells", "comments",    "emails",
					     "phones"};
	struct node_view *list = node_view_list(view, "sheets"), *item;
	bool is_unread = false, has_other_data = false;

	for (size_t i = 0; i < catalog_value_count(findings); i++) {
		const struct catalog_value *one = catalog_value_at(findings, i, NULL);

		is_unread |= catalog_value_get_bool(one, "unread");
		has_other_data |= catalog_value_get_bool(one, "other_data");
		if (catalog_value_get(one, "name") != NULL ||
		    catalog_value_get_text(one, "sheet")[0] == '\0')
			continue;
		item = node_view_map(list, NULL);
		node_view_copy(item, one, "sheet described hidden");
		for (size_t k = 0; k < sizeof counts / sizeof *counts; k++)
			node_view_count(item, counts[k], catalog_value_get_int(one, counts[k], 0));
	}
	node_view_copy(view, catalog_value_first(findings), "lacks_heading lacks_preview");
	node_view_flag(view, "has_hidden_parts", editor_pending_hides(findings));
	node_view_flag(view, "has_other_data", has_other_data);
	node_view_flag(view, "has_unread_parts", is_unread);
}

int editor_pending_prune(struct editor_drafts *drafts, const char *draft,
			 const struct catalog_value *distributions, struct node_error *ret_error)
{
	struct catalog_value *kept = catalog_map_new();
	char name[NAME_BYTES];
	int r;

	for (size_t i = 0; i < catalog_value_count(distributions); i++) {
		const char *sha256 = catalog_value_get_text(
			catalog_value_get(catalog_value_at(distributions, i, NULL), "checksum"),
			"value");

		catalog_map_named(&kept, name_of(sha256, "", name), catalog_value_new_null());
		catalog_map_named(&kept, name_of(sha256, FINDINGS, name), catalog_value_new_null());
		catalog_map_named(&kept, name_of(sha256, SAMPLE, name), catalog_value_new_null());
	}
	r = kept == NULL ? -ENOMEM : editor_drafts_detach(drafts, draft, PREFIX, kept, ret_error);
	catalog_value_free(kept);
	return r;
}
