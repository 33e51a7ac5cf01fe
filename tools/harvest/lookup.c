#include "tools/harvest/lookup.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/reader/json/mend.h"
#include "catalog/base/value_get.h"
#include "tools/harvest/entrance.h"
#include "tools/reader/tag.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

#define RESPONSE_BYTES_MAX ((size_t)8 * 1024 * 1024)

static bool is_filtered(const char *url)
{
	static const char *const filters[] = {"q",   "fq",   "fq_list", "ext_bbox",
					      "set", "from", "until",   "constraint"};

	for (size_t i = 0; i < COUNT(filters); i++)
		if (tools_address_has(url, filters[i]))
			return true;
	return false;
}

static int ckan_url(const char *first, const char *id, struct catalog_buffer *ret_url)
{
	struct catalog_buffer action = {0};
	int r = catalog_iri_resolve(first, "package_show", &action);

	if (r == 0)
		r = tools_address_with((const char *)action.bytes,
				       &(struct tools_address_parameter){"id", id}, 1, ret_url);
	catalog_buffer_close(&action);
	return r;
}

int tools_lookup_url(const struct tools_pager *list, const char *id, struct catalog_buffer *ret_url)
{
	const struct tools_address_parameter oai[] = {{"verb", "GetRecord"}, {"identifier", id}};
	const struct tools_address_parameter csw[] = {
		{"request", "GetRecordById"}, {"id", id},          {"resultType", NULL},
		{"typeNames", NULL},          {"namespace", NULL}, {"maxRecords", NULL},
		{"startPosition", NULL},      {"sortBy", NULL}};

	if (list->has_rdf || is_filtered(list->first))
		return 0;
	if (list->kind == TOOLS_PAGE_CKAN)
		return ckan_url(list->first, id, ret_url);
	if (list->kind == TOOLS_PAGE_OAI)
		return tools_address_with(list->first, oai, COUNT(oai), ret_url);
	if (list->kind == TOOLS_PAGE_CSW)
		return tools_address_with(list->first, csw, COUNT(csw), ret_url);
	return 0;
}

/* CKAN refuses a deleted or private dataset, and does not find a purged one. */
static enum tools_lookup_result judge_ckan(struct catalog_span text)
{
	enum tools_lookup_result result = TOOLS_LOOKUP_UNKNOWN;
	struct catalog_value *response = NULL;
	const struct catalog_value *dataset;
	const char *error, *state;

	if (catalog_reader_mend_read(text, &response, NULL) != 0)
		return result;
	error = catalog_value_get_text(catalog_value_get(response, "error"), "__type");
	dataset = catalog_value_get(response, "result");
	state = catalog_value_get_text(dataset, "state");
	if (strcmp(error, "Not Found Error") == 0 || strcmp(error, "Authorization Error") == 0 ||
	    strcmp(state, "deleted") == 0 || strcmp(state, "draft") == 0 ||
	    catalog_value_get_bool(dataset, "private"))
		result = TOOLS_LOOKUP_GONE;
	else if (catalog_value_get(dataset, "id") != NULL)
		result = TOOLS_LOOKUP_PRESENT;
	catalog_value_free(response);
	return result;
}

static bool has_value(const struct tools_tag *tag, const char *attribute, const char *wanted)
{
	char value[32];

	return tools_tag_attribute(tag, attribute, value, sizeof value) &&
	       strcmp(value, wanted) == 0;
}

static enum tools_lookup_result judge_oai(struct catalog_span text)
{
	struct tools_tag tag;

	if (tools_tag_find(text, "GetRecord", &tag) && tools_tag_find(tag.after, "header", &tag))
		return has_value(&tag, "status", "deleted") ? TOOLS_LOOKUP_GONE
							    : TOOLS_LOOKUP_PRESENT;
	return tools_tag_find(text, "error", &tag) && has_value(&tag, "code", "idDoesNotExist")
		       ? TOOLS_LOOKUP_GONE
		       : TOOLS_LOOKUP_UNKNOWN;
}

/* For an unknown id the response element is empty. */
static enum tools_lookup_result judge_csw(struct catalog_span text)
{
	struct tools_tag tag;
	char child[32];

	if (!tools_tag_find(text, "GetRecordByIdResponse", &tag))
		return TOOLS_LOOKUP_UNKNOWN;
	if (tag.is_empty)
		return TOOLS_LOOKUP_GONE;
	if (tools_tag_root(tag.after, child, sizeof child))
		return TOOLS_LOOKUP_PRESENT;
	return memmem(tag.after.bytes, tag.after.len, "GetRecordByIdResponse", 21) != NULL
		       ? TOOLS_LOOKUP_GONE
		       : TOOLS_LOOKUP_UNKNOWN;
}

enum tools_lookup_result tools_lookup_judge(enum tools_page_kind kind, struct catalog_span text)
{
	if (text.len == 0)
		return TOOLS_LOOKUP_UNKNOWN;
	if (kind == TOOLS_PAGE_CKAN)
		return judge_ckan(text);
	return kind == TOOLS_PAGE_OAI ? judge_oai(text) : judge_csw(text);
}

static int begin(void *arg)
{
	((struct catalog_buffer *)arg)->len = 0;
	return 0;
}

static int take(void *arg, const void *bytes, size_t len)
{
	struct catalog_buffer *body = arg;

	return len > RESPONSE_BYTES_MAX - body->len ? -E2BIG
						    : catalog_buffer_append(body, bytes, len);
}

int tools_lookup_run(const struct tools_pager *list, const char *id,
		     enum tools_lookup_result *ret_result)
{
	struct catalog_buffer url = {0}, body = {0};
	struct tools_web_request request = {.begin = begin, .take = take, .arg = &body};
	struct tools_web_answer answer;
	int r = tools_lookup_url(list, id, &url);

	*ret_result = TOOLS_LOOKUP_UNKNOWN;
	if (r == 0 && url.len > 0) {
		request.url = (const char *)url.bytes;
		r = tools_web_ask(list->ask->web, &request, &answer, NULL);
		if (r == 0 && !tools_web_is_passing(answer.status))
			*ret_result = tools_lookup_judge(list->kind, catalog_buffer_span(&body));
	}
	catalog_buffer_close(&url);
	catalog_buffer_close(&body);
	return r == -EINTR || r == -ENOMEM ? r : 0;
}
