#include "tools/editor/source/fetch.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/response.h"
#include "tools/editor/upload/module.h"
#include "tools/editor/upload/reading.h"
#include "tools/harvest/spool.h"

#define REQUESTS_MAX 5 /* of one member */

int editor_fetch_create(struct editor *editor, const struct catalog_value *source, const char *user,
			char ret_id[EDITOR_DRAFT_ID_BYTES], struct node_error *ret_error)
{
	const char *name = catalog_value_get_text(source, "name");
	struct catalog_value *options =
		catalog_map_of("portal", catalog_value_clone(catalog_value_get(source, "portal")));
	int r;

	catalog_map_text(&options, "source_name", name);
	catalog_map_optional(&options, "source_title",
			     catalog_value_text(catalog_value_get(source, "title")));
	catalog_map_value(&options, "choices", catalog_value_new_map());
	r = options == NULL ? node_error_set(ret_error, -ENOMEM, "out of memory")
			    : editor_drafts_create(editor->drafts, EDITOR_DRAFT_HARVEST, name, user,
						   options, ret_id, ret_error);
	catalog_value_free(options);
	return r;
}

/* Whether a published draft made the source's last result.  An older file would undo later runs.
 * Only the editor's results have "note_keys", or "notes" in 0.5.0.  Since 0.8.0, they name
 * their draft, because two can be published in one second. */
static bool is_last_upload(struct editor_drafts *drafts, const struct editor_draft *draft,
			   const struct catalog_value *source)
{
	const struct catalog_value *result = catalog_value_get(source, "result");
	const char *id = catalog_value_get_text(result, "draft");
	struct editor_plan *plan = NULL;
	bool is_last = draft->kind == EDITOR_DRAFT_UPLOAD &&
		       (id[0] == '\0' || strcmp(id, draft->id) == 0) &&
		       (catalog_value_get(result, "note_keys") != NULL ||
			catalog_value_get(result, "notes") != NULL) &&
		       draft->published_s >= catalog_value_get_int(result, "time", 0) &&
		       editor_drafts_plan(drafts, draft->id, &plan, NULL) == 0 &&
		       strcmp(catalog_value_get_text(editor_plan_summary(plan)->source, "name"),
			      catalog_value_get_text(source, "name")) == 0;

	editor_plan_close(plan);
	return is_last;
}

int editor_fetch_reopen(struct editor_request *request, const struct catalog_value *source)
{
	struct editor_drafts *drafts = request->editor->drafts;
	const char *name = catalog_value_get_text(source, "name"), *user = request->user.name;
	struct catalog_value *options =
		catalog_map_of("choices", catalog_map_of("source", catalog_value_new_string(name)));
	struct editor_draft *list = NULL;
	char id[EDITOR_DRAFT_ID_BYTES];
	size_t count = 0, i = 0;
	int file = -1, r = options == NULL
				   ? -ENOMEM
				   : editor_drafts_list(drafts, 1U << EDITOR_DRAFT_PUBLISHED, &list,
							&count, &request->error);

	while (i < count && !is_last_upload(drafts, &list[i], source))
		i++;
	if (r == 0 &&
	    (i == count || editor_drafts_open_file(drafts, list[i].id, EDITOR_READING_ATTACHMENT,
						   &file, NULL) != 0)) {
		r = editor_response_redirect(request,
					     NODE_WORDS("To answer, upload the file again."),
					     "/upload?source=%s", name);
	} else if (r == 0) {
		r = editor_drafts_create(drafts, EDITOR_DRAFT_UPLOAD, list[i].title, user, options,
					 id, &request->error);
		if (r == 0 &&
		    (r = editor_drafts_attach_file(drafts, id, user, EDITOR_READING_ATTACHMENT,
						   file, &request->error)) != 0)
			(void)editor_drafts_discard(drafts, id,
						    &(struct node_error){0}); /* r is reported */
		(void)close(file);                                            /* only read */
		if (r == 0) {
			editor_gate_note(request, "upload", id, list[i].title);
			r = editor_upload_read(request->editor, id);
		}
		if (r == 0)
			r = editor_response_redirect(request, NULL, "/drafts/%s/reading", id);
	}
	editor_drafts_list_free(list, count);
	catalog_value_free(options);
	return r;
}

/* Attach a result and have it read, or show why the fetch failed. */
static int take_result(struct editor_request *request, const struct tools_spool_file *result,
		       int fd)
{
	struct catalog_value *header = tools_spool_header(fd, &(off_t){0});
	const char *problem = catalog_value_get_text(header, "problem");
	int r;

	if (problem[0] != '\0') {
		node_view_text(request->view, "problem", problem);
		node_view_flag(request->view, "private",
			       strcmp(catalog_value_get_text(header, "kind"),
				      NODE_ERROR_PRIVATE_ADDRESS) == 0);
		r = editor_response_page(request, "source-fetching",
					 NODE_WORDS("The portal could not be read"));
	} else {
		r = editor_drafts_attach_file(request->editor->drafts, result->key, NULL,
					      EDITOR_READING_ATTACHMENT, fd, &request->error);
		if (r == 0 && tools_spool_remove(result))
			r = editor_upload_read(request->editor, result->key);
		if (r == 0)
			r = editor_response_redirect(request, NULL, "/drafts/%s/reading",
						     result->key);
	}
	catalog_value_free(header);
	(void)close(fd); /* only read */
	return r;
}

/* The request is repeated whenever the spool lacks it, such as after an erasure or a restore. */
static int await_result(struct editor_request *request, const char *url)
{
	const struct editor *editor = request->editor;
	const struct tools_spool_file wanted = {editor->node_dir, "request", editor->hosted,
						request->segment};
	const struct tools_spool_file result = {editor->node_dir, "result", editor->hosted,
						request->segment};
	/* The harvester writes the result before it removes the request. */
	bool is_requested = tools_spool_exists(&wanted);
	int fd, r = 0;

	if (request->is_post) {
		(void)tools_spool_remove(&result); /* there may be none */
		return editor_response_redirect(request, NULL, "/drafts/%s/fetching",
						request->segment);
	}
	node_view_text(node_view_map(request->view, "draft"), "key", request->segment);
	node_view_text(request->view, "address", url);
	fd = tools_spool_open(&result);
	if (fd >= 0)
		return take_result(request, &result, fd);
	if (!is_requested && tools_spool_each(&wanted, NULL, NULL).count < REQUESTS_MAX)
		r = tools_spool_write(&wanted, catalog_map_of("url", catalog_value_new_string(url)),
				      NULL, &request->error);
	node_view_flag(request->view, "unattended", !tools_spool_is_attended(editor->node_dir));
	if (r == 0)
		r = editor_response_header(request, "Refresh", "2");
	return r != 0 ? r
		      : editor_response_page(request, "source-fetching",
					     NODE_WORDS("Reading the portal"));
}

int editor_fetch_handle(struct editor_request *request)
{
	struct editor_drafts *drafts = request->editor->drafts;
	struct editor_draft draft = {0};
	int file, r = editor_drafts_get(drafts, request->segment, &draft, &request->error);

	if (r != 0)
		return r;
	if (draft.kind != EDITOR_DRAFT_HARVEST || draft.state != EDITOR_DRAFT_PREPARING) {
		r = editor_response_redirect(request, NULL, "/drafts/%s", draft.id);
	} else if (editor_drafts_open_file(drafts, draft.id, EDITOR_READING_ATTACHMENT, &file,
					   NULL) == 0) {
		(void)close(file); /* only read */
		r = editor_response_redirect(request, NULL, "/drafts/%s/reading", draft.id);
	} else {
		r = await_result(
			request,
			catalog_value_get_text(catalog_value_get(draft.options, "portal"), "url"));
	}
	editor_draft_close(&draft);
	return r;
}
