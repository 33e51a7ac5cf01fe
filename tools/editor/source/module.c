#include "tools/editor/source/module.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/source/plan/plan.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/upload/defaults.h"
#include "tools/editor/source/fetch.h"
#include "tools/editor/source/view.h"
#include "tools/editor/source/waiting.h"
#include "tools/harvest/spool.h"

#define DAY_S      86400
#define NAME_BYTES 41

/* The list of all sources, or of the one with a name.  The caller owns *ret_sources. */
static int list_sources(struct editor_request *request, const char *name,
			struct catalog_value **ret_sources)
{
	struct catalog_value *message = tools_call_request("source-list"), *answer = NULL;
	int r;

	catalog_map_optional(&message, "name", name);
	r = editor_request_ask(request, message, &answer);
	*ret_sources = r == 0 ? catalog_value_take(answer, "sources") : NULL;
	catalog_value_free(answer);
	if (r == 0 && name != NULL && catalog_value_count(*ret_sources) == 0)
		r = node_error_set(&request->error, -ENOENT, "there is no source \"%s\"", name);
	return r;
}

static const char *url_of(const struct catalog_value *source)
{
	return catalog_value_get_text(catalog_value_get(source, "portal"), "url");
}

/* The posted URL and schedule.  As in a browser's address bar, the scheme is optional. */
static struct catalog_value *read_portal(const struct editor_request *request)
{
	const char *typed = editor_request_field(request, "url");
	struct catalog_value *portal = catalog_map_new();
	struct catalog_buffer repaired = {0};
	char *url = NULL;

	typed += strspn(typed, " \t");
	if (asprintf(&url, "%s%s",
		     strstr(typed, "://") == NULL && typed[0] != '/' ? "https://" : "",
		     typed) < 0) {
		catalog_value_free(portal);
		return NULL;
	}
	if (catalog_url_check(url) != 0 && catalog_url_repair(url, &repaired) >= 0 &&
	    repaired.len > 0)
		catalog_map_text_n(&portal, "url", (const char *)repaired.bytes,
				   strnlen((const char *)repaired.bytes, repaired.len));
	else
		catalog_map_text(&portal, "url", url);
	catalog_map_count(&portal, "every_s",
			  (uint32_t)strtoul(editor_request_field(request, "every"), NULL, 10));
	if (editor_request_field(request, "review_runs")[0] != '\0')
		catalog_map_bool(&portal, "review", true);
	catalog_buffer_close(&repaired);
	free(url);
	return portal;
}

/* Have the node validate settings.  If it refuses them, the status becomes 422 and the view
 * explains why. */
static int check(struct editor_request *request, const struct catalog_value *source)
{
	struct catalog_value *message = tools_call_request("source-set");
	int r;

	catalog_map_value(&message, "source", source != NULL ? catalog_value_clone(source) : NULL);
	catalog_map_bool(&message, "dry", true);
	r = editor_request_ask(request, message, NULL);
	if (r != -EINVAL && r != -EPERM)
		return r;
	request->status = 422;
	node_view_text(request->view, "refusal", request->error.text);
	node_view_flag(request->view, "is_limit", r == -EPERM);
	return 0;
}

static int start_review(struct editor_request *request, const struct catalog_value *source)
{
	char id[EDITOR_DRAFT_ID_BYTES];
	int r = editor_fetch_create(request->editor, source, request->user.name, id,
				    &request->error);

	if (r != 0)
		return r;
	editor_gate_note(request, "source-fetch", id, url_of(source));
	return editor_response_redirect(request, NULL, "/drafts/%s/fetching", id);
}

/* --- the list and new portals ---------------------------------------------------------------- */

static int show_list(struct editor_request *request)
{
	struct catalog_value *sources;
	int r = list_sources(request, NULL, &sources);

	if (r == 0)
		r = editor_source_view_list(request, sources, NULL, EDITOR_WAITING_BRIEF_MAX);
	catalog_value_free(sources);
	return r != 0 ? r : editor_response_page(request, "sources", NODE_WORDS("Sources"));
}

static int show_connect(struct editor_request *request)
{
	uint32_t every_s = (uint32_t)strtoul(editor_request_field(request, "every"), NULL, 10);

	editor_source_view_portal(request, editor_request_field(request, "url"),
				  request->is_post ? every_s : DAY_S);
	node_view_text(request->view, "typed_title", editor_request_field(request, "title"));
	node_view_flag(request->view, "unattended",
		       !tools_spool_is_attended(request->editor->node_dir));
	node_view_flag(request->view, "is_hosted", request->editor->hosted[0] != '\0');
	return editor_response_page(request, "source-connect", NODE_WORDS("Connect a portal"));
}

/* Derive a name from the host that neither a source nor the draft of another portal has. */
static int choose_name(struct editor_request *request, const struct catalog_value *sources,
		       const char *url, char ret_name[NAME_BYTES])
{
	const char *host = strstr(url, "://") != NULL ? strstr(url, "://") + 3 : "";
	struct editor_draft *drafts = NULL;
	char stem[25] = "portal";
	size_t count = 0;
	bool is_taken = true;
	int r = editor_drafts_list(request->editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &drafts,
				   &count, &request->error);

	host += strncasecmp(host, "www.", 4) == 0 ? 4 : 0;
	if (isalpha((unsigned char)host[0]))
		(void)sscanf(host, "%24[A-Za-z0-9]", stem); /* the first character matches */
	for (unsigned number = 1; is_taken; number++) {
		/* A zero is printed as nothing. */
		(void)snprintf(ret_name, NAME_BYTES, "%s%.0u", stem, number > 1 ? number : 0);
		is_taken = false;
		for (size_t i = 0; i < catalog_value_count(sources); i++) {
			const struct catalog_value *source = catalog_value_at(sources, i, NULL);
			const char *prefix = catalog_value_get_text(source, "prefix");

			is_taken |=
				strcasecmp(catalog_value_get_text(source, "name"), ret_name) == 0 ||
				(strlen(prefix) == strlen(ret_name) + 1 &&
				 strncmp(prefix, ret_name, strlen(ret_name)) == 0);
		}
		for (size_t i = 0; i < count; i++)
			is_taken |= strcmp(drafts[i].title, ret_name) == 0 &&
				    strcmp(url_of(drafts[i].options), url) != 0;
	}
	editor_drafts_list_free(drafts, count);
	return r;
}

static int connect_new(struct editor_request *request, const struct catalog_value *sources,
		       struct catalog_value **source)
{
	const char *title = editor_request_field(request, "title");
	char name[NAME_BYTES];
	int r;

	for (size_t i = 0; i < catalog_value_count(sources); i++)
		if (strcmp(url_of(catalog_value_at(sources, i, NULL)), url_of(*source)) == 0)
			return editor_response_redirect(
				request, NODE_WORDS("This portal is already connected."),
				"/sources/%s",
				catalog_value_get_text(catalog_value_at(sources, i, NULL), "name"));
	r = choose_name(request, sources, url_of(*source), name);
	catalog_map_text(source, "name", name);
	catalog_map_optional(source, "title", title[0] != '\0' ? title : NULL);
	if (r == 0)
		r = check(request, *source);
	if (r != 0)
		return r;
	return request->status == 422 ? show_connect(request) : start_review(request, *source);
}

static int take_connect(struct editor_request *request)
{
	struct catalog_value *sources = NULL,
			     *source = catalog_map_of("portal", read_portal(request));
	int r = source == NULL ? -ENOMEM : list_sources(request, NULL, &sources);

	if (r == 0)
		r = connect_new(request, sources, &source);
	catalog_value_free(source);
	catalog_value_free(sources);
	return r;
}

/* --- one source ------------------------------------------------------------------------------ */

/* The forms show the values of typed. */
static int show_source(struct editor_request *request, const struct catalog_value *sources,
		       const struct catalog_value *typed)
{
	bool makes_drafts = catalog_value_get_bool(catalog_value_get(typed, "portal"), "review");
	int r = editor_source_view_list(request, sources, NULL, EDITOR_WAITING_SHOWN_MAX);

	if (r == 0)
		r = editor_source_view_details(request, catalog_value_first(sources));
	node_view_text(request->view, "editor_url", request->editor->url);
	node_view_flag(request->view, "makes_drafts", makes_drafts);
	node_view_flag(request->view, "offers_drafts",
		       makes_drafts || request->editor->settings.needs_two_people);
	editor_defaults_add(request, catalog_value_get(typed, "defaults"));
	editor_form_saved_add(request);
	if (catalog_value_get(catalog_value_get(typed, "defaults"), "policy") != NULL ||
	    catalog_value_get(catalog_value_get(typed, "defaults"), "extra") != NULL)
		editor_changes_add_terms(&request->page,
					 node_view_map(request->view, "default_terms"),
					 catalog_value_get(typed, "defaults"));
	node_view_text(request->view, "typed_title", catalog_value_get_text(typed, "title"));
	if (url_of(typed)[0] != '\0')
		editor_source_view_portal(
			request, url_of(typed),
			catalog_value_get_count(catalog_value_get(typed, "portal"), "every_s"));
	return r != 0 ? r : editor_response_page(request, "source", NODE_WORDS("Sources"));
}

static int propose(struct editor_request *request, const struct catalog_value *source, bool removes)
{
	const struct editor_builder_options options = {
		.user = request->user.name, .source = source, .removes_source = removes};
	struct editor_drafts *drafts = request->editor->drafts;
	struct editor_builder *builder = NULL;
	char id[EDITOR_DRAFT_ID_BYTES];
	int r = editor_drafts_create(
		drafts, removes ? EDITOR_DRAFT_SOURCE_REMOVAL : EDITOR_DRAFT_SOURCE,
		request->segment, request->user.name, NULL, id, &request->error);

	if (r != 0)
		return r;
	r = editor_builder_new(drafts, id, &options, &builder, &request->error);
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	if (r != 0) {
		(void)editor_drafts_discard(drafts, id,
					    &(struct node_error){0}); /* r is reported */
		return r;
	}
	editor_gate_note(request, "edit", id, request->segment);
	return editor_response_redirect(request, NULL, "/drafts/%s", id);
}

static int change(struct editor_request *request, const struct catalog_value *sources,
		  bool is_defaults)
{
	const struct catalog_value *stored = catalog_value_first(sources);
	const char *title = editor_request_field(request, "title");
	struct catalog_value *source = catalog_value_clone(stored);
	int r;

	if (is_defaults)
		catalog_map_value(
			&source, "defaults",
			editor_defaults_read(request, catalog_value_get(stored, "defaults")));
	else
		catalog_map_text(&source, "title", title[0] != '\0' ? title : NULL);
	if (!is_defaults && url_of(stored)[0] != '\0')
		catalog_map_value(&source, "portal", read_portal(request));
	r = is_defaults ? editor_form_saved_set_default(request, &source) : 0;
	if (r == 0)
		r = check(request, source);
	if (r == 0 && request->status == 422)
		r = show_source(request, sources, source);
	else if (r == 0 && strcmp(url_of(source), url_of(stored)) != 0)
		r = start_review(request, source); /* another URL has other records */
	else if (r == 0)
		r = propose(request, source, false);
	catalog_value_free(source);
	return r;
}

static int run_now(struct editor_request *request)
{
	const struct tools_spool_file wake = {request->editor->node_dir, "wake", "", ""};
	struct catalog_value *message = tools_call_request("source-run");
	int r;

	catalog_map_text(&message, "name", request->segment);
	r = editor_request_ask(request, message, NULL);
	if (r != 0)
		return r;
	editor_gate_note(request, "source-run", NULL, request->segment);
	(void)tools_spool_write(&wake, catalog_map_new(), NULL, NULL); /* or it takes a minute */
	return editor_response_redirect(request, NULL, "/sources/%s", request->segment);
}

static int act(struct editor_request *request, const struct catalog_value *sources)
{
	const struct catalog_value *source = catalog_value_first(sources);
	const char *action = editor_request_field(request, "action");
	bool is_portal = url_of(source)[0] != '\0';

	if (strcmp(catalog_value_get_text(source, "kind"), "config") == 0 &&
	    !(catalog_value_get_bool(source, "unconfigured") && strcmp(action, "remove") == 0))
		return node_error_set(&request->error, -EPERM,
				      "this source is set in the configuration file");
	if (is_portal && strcmp(action, "run") == 0)
		return run_now(request);
	if (strcmp(action, "review") == 0)
		return is_portal ? start_review(request, source)
				 : editor_fetch_reopen(request, source);
	if (strcmp(action, "remove") == 0)
		return propose(request, source, true);
	if (strcmp(action, "settings") != 0 && strcmp(action, "defaults") != 0)
		return node_error_set(&request->error, -EINVAL, "unknown action for this source");
	if (strtoull(editor_request_field(request, "revision"), NULL, 10) !=
	    catalog_value_get_count(source, "revision"))
		return node_error_set(&request->error, -ESTALE,
				      "the source has changed; reload its page");
	return change(request, sources, strcmp(action, "defaults") == 0);
}

static int handle_source(struct editor_request *request)
{
	struct catalog_value *sources;
	int r = list_sources(request, request->segment, &sources);

	if (r == 0)
		r = request->is_post ? act(request, sources)
				     : show_source(request, sources, catalog_value_first(sources));
	catalog_value_free(sources);
	return r;
}

static const struct editor_route routes[] = {
	{"GET", "/sources", EDITOR_ROLE_EDITOR, 0, show_list, NULL},
	{"GET", "/sources/new/portal", EDITOR_ROLE_EDITOR, 0, show_connect, NULL},
	{"POST", "/sources/new/portal", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, take_connect,
	 "source-fetch"},
	{"GET", "/sources/{source}", EDITOR_ROLE_EDITOR, 0, handle_source, NULL},
	{"POST", "/sources/{source}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle_source,
	 "edit upload source-fetch source-run"},
	{"GET", "/drafts/{draft}/fetching", EDITOR_ROLE_EDITOR, 0, editor_fetch_handle, NULL},
	{"POST", "/drafts/{draft}/fetching", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_fetch_handle, EDITOR_NO_AUDIT("it only waits for the harvester")},
	{0},
};

const struct editor_module editor_source_module = {.routes = routes};
