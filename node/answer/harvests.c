#include "node/answer/harvests.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/digest.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/answer.h"
#include "node/answer/source.h"
#include "node/home/config_file.h"
#include "node/home/jsonfile.h"
#include "node/home/state.h"
#include "node/source/source.h"

#define REPORT_MAX   (4u * 1024 * 1024)
#define LATE_TIMES   2 /* a run that did not come for so many of its intervals is late */
#define LATE_LEAST_S 600
#define NAME_DIGITS  16 /* of a cache's directory */

int node_harvests_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		       struct node_error *ret_error)
{
	char file[NODE_DATADIR_PATH_BYTES];

	(void)snprintf(file, sizeof file, NODE_DATADIR_HARVEST "/%s.json", name); /* it fits */
	return node_datadir_path(dir, file, ret_path, ret_error);
}

struct catalog_value *node_harvests_report(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *report = NULL;

	if (node_harvests_path(dir, name, path, NULL) == 0)
		(void)node_jsonfile_load(path, REPORT_MAX, &report, NULL); /* or NULL */
	return report;
}

void node_harvests_cache_name(const char *url, char ret_name[CATALOG_HASH_HEX_BYTES])
{
	catalog_digest(url, strlen(url), ret_name);
	ret_name[NAME_DIGITS] = '\0';
}

static const char *portal_url(const struct catalog_value *settings)
{
	return catalog_value_get_text(catalog_value_get(settings, "portal"), "url");
}

static void forget_cache(const char *dir, const struct catalog_value *all, const char *name,
			 const char *url)
{
	static const char *const parents[] = {"", "portals/", "review/"};
	char hex[CATALOG_HASH_HEX_BYTES], pattern[NODE_DATADIR_PATH_BYTES];
	bool is_kept = url[0] == '\0';

	for (size_t i = 0; !is_kept && i < catalog_value_count(all); i++) {
		const char *other;
		const struct catalog_value *settings = catalog_value_at(all, i, &other);
		struct catalog_value *report = node_harvests_report(dir, other);

		is_kept = strcmp(other, name) != 0 && node_source_is_named(settings) &&
			  (strcmp(portal_url(settings), url) == 0 ||
			   strcmp(catalog_value_get_text(report, "url"), url) == 0);
		catalog_value_free(report);
	}
	node_harvests_cache_name(url, hex);
	for (size_t i = 0; !is_kept && i < sizeof parents / sizeof *parents; i++) {
		(void)snprintf(pattern, sizeof pattern, NODE_DATADIR_HARVEST "/%s%s/*", parents[i],
			       hex);                              /* it fits */
		(void)node_state_remove(dir, pattern, INT64_MAX); /* a running harvest keeps it */
	}
}

void node_harvests_forget(const char *dir, const struct catalog_value *all, const char *name)
{
	struct catalog_value *report = node_harvests_report(dir, name);
	char path[NODE_DATADIR_PATH_BYTES];

	forget_cache(dir, all, name, portal_url(catalog_value_get(all, name)));
	forget_cache(dir, all, name, catalog_value_get_text(report, "url"));
	if (node_harvests_path(dir, name, path, NULL) == 0)
		(void)unlink(path); /* it may never have run */
	catalog_value_free(report);
}

static bool is_late(const struct catalog_value *report, int64_t now_s)
{
	int64_t every_s = catalog_value_get_int(report, "every", 0);
	int64_t patience_s = LATE_TIMES * every_s;

	return every_s > 0 &&
	       now_s > catalog_value_get_int(report, "began_s", now_s) +
			       (patience_s > LATE_LEAST_S ? patience_s : LATE_LEAST_S);
}

int64_t node_harvests_succeeded_s(const struct catalog_value *report)
{
	bool has_failed = catalog_value_get_int(report, "status", 0) != 0;

	return catalog_value_get_int(report, has_failed ? "succeeded_s" : "began_s", 0);
}

bool node_harvests_waits(const struct catalog_value *report)
{
	const struct catalog_value *error =
		catalog_value_get(catalog_value_get(report, "problem"), "error");

	return strcmp(catalog_value_get_text(error, "code"), "refused") == 0 &&
	       catalog_values_find(
		       catalog_value_get(catalog_value_get(report, "answer"), "questions"), "name",
		       "missing:") != NULL;
}

void node_harvests_redact(const char *text, char ret_text[NODE_ERROR_BYTES])
{
	bool is_in_url = false;
	size_t len = 0;

	while (*text != '\0' && len + sizeof "?..." <= NODE_ERROR_BYTES) {
		if (strncmp(text, "://", 3) == 0) {
			const char *at = memrchr(text + 3, '@', strcspn(text + 3, "/?# "));

			len = (size_t)(stpcpy(ret_text + len, "://") - ret_text);
			text = at != NULL ? at + 1 : text + 3;
			is_in_url = true;
		} else if (is_in_url && *text == '?') {
			len = (size_t)(stpcpy(ret_text + len, "?...") - ret_text);
			text += strcspn(text, " ");
			while (strchr(":,;)\"", text[-1]) != NULL) /* the message's punctuation */
				text--;
		} else {
			is_in_url = is_in_url && *text != ' ';
			ret_text[len++] = *text++;
		}
	}
	/* A long message may end inside a character. */
	while (len > 0 && (*text & 0xc0) == 0x80 && (*--text & 0x80) != 0)
		len--;
	ret_text[len] = '\0';
}

/* Takes report. */
static int add_source(struct catalog_value *list, const char *name, struct catalog_value *report)
{
	const struct catalog_value *answer = catalog_value_get(report, "answer"),
				   *problem = catalog_value_get(
					   catalog_value_get(report, "problem"), "error");
	bool has_failed = catalog_value_get_int(report, "status", 0) != 0;
	char text[NODE_ERROR_BYTES];
	struct catalog_value *fields;
	int r;

	node_harvests_redact(catalog_value_get_text(problem, "text"), text);
	fields = catalog_map_new();
	catalog_map_text(&fields, "name", name);
	catalog_map_text(&fields, "began", catalog_value_text(catalog_value_get(report, "began")));
	catalog_map_count(&fields, "began_s", catalog_value_get_count(report, "began_s"));
	catalog_map_value(&fields, "succeeded_s",
			  catalog_value_new_int(node_harvests_succeeded_s(report)));
	catalog_map_bool(&fields, "failed", has_failed);
	catalog_map_bool(&fields, "waits", node_harvests_waits(report));
	catalog_map_bool(&fields, "late", is_late(report, (int64_t)time(NULL)));
	catalog_map_count(&fields, "new", catalog_value_get_count(answer, "new"));
	catalog_map_count(&fields, "changed", catalog_value_get_count(answer, "changed"));
	catalog_map_count(&fields, "withdrawn", catalog_value_get_count(answer, "withdrawn"));
	catalog_map_text(&fields, "trouble",
			 !has_failed       ? NULL
			 : text[0] != '\0' ? text
					   : "the harvest was terminated");
	r = catalog_map_append(&fields, list);
	catalog_value_free(report);
	return r;
}

/* Until the harvester has fetched a portal's URL, the review in the editor is its last run. */
static int add_portals(struct catalog_value *list, const struct node_control_options *options)
{
	struct catalog_value *request = catalog_map_of("counts", catalog_value_new_bool(false)),
			     *answer = NULL;
	int r = node_source_answer_list(options, request, &answer, &(struct node_error){0});
	const struct catalog_value *sources = catalog_value_get(answer, "sources");

	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *portal = catalog_value_get(source, "portal"),
					   *result = catalog_value_get(source, "result");
		const char *name = catalog_value_get_text(source, "name");
		char began[CATALOG_DATE_BYTES_MAX + 1];
		struct catalog_value *report;

		if (portal == NULL || catalog_values_find(list, "name", name) != NULL)
			continue;
		report = node_harvests_report(options->dir, name);
		if (strcmp(catalog_value_get_text(report, "url"),
			   catalog_value_get_text(portal, "url")) != 0) {
			uint32_t began_s = (uint32_t)catalog_value_get_count(result, "time");

			catalog_value_free(report);
			report = began_s > 0
					 ? catalog_map_of("began_s", catalog_value_new_int(began_s))
					 : NULL;
			catalog_date_from_seconds(began_s, began);
			catalog_map_text(&report, "began", began);
		}
		catalog_map_count(&report, "every", catalog_value_get_count(portal, "every_s"));
		r = add_source(list, name, report);
	}
	catalog_value_free(request);
	catalog_value_free(answer);
	return r;
}

int node_harvests_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct catalog_value *list = catalog_value_new_list();
	struct node_config_file file = {0};
	struct catalog_value *fields;
	int r = list == NULL ? -ENOMEM : 0;

	(void)request;            /* takes nothing */
	if (options->dir != NULL) /* an unreadable file has no sections */
		(void)node_config_file_open(options->dir, &file, NULL);
	while (r == 0 && node_config_file_next(&file, NULL) != 0) {
		const char *name =
			node_config_file_harvest(file.section != NULL ? file.section : "");

		if (name != NULL && catalog_value_count(list) < NODE_HARVESTS_MAX &&
		    catalog_values_find(list, "name", name) == NULL)
			r = add_source(list, name, node_harvests_report(options->dir, name));
	}
	if (r == 0 && options->dir != NULL && options->member != NULL)
		r = add_portals(list, options);
	catalog_buffer_close(&file.text);
	fields = catalog_map_of("harvests", list);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	else
		catalog_value_free(fields);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "harvests");
}
