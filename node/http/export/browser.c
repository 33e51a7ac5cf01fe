#include "node/http/export/browser.h"

#include <errno.h>
#include <string.h>

#include "catalog/export/xml.h"
#include "catalog/base/value_get.h"
#include "node/http/api/api.h"

#define COMPLETIONS_MAX 8

/* --- the description -------------------------------------------------------------------------- */

static void put_url(struct catalog_export_xml *xml, const char *base, const char *type,
		    const char *path)
{
	struct catalog_buffer template = {0};

	if (xml->error == 0)
		xml->error = catalog_buffer_print(&template, "%s%s%c", base, path, '\0');
	catalog_export_xml_put(xml, "<Url type=\"");
	catalog_export_xml_put(xml, type);
	catalog_export_xml_put(xml, "\" template=\"");
	if (xml->error == 0)
		xml->error = catalog_export_xml_text((const char *)template.bytes, xml->buffer);
	catalog_export_xml_put(xml, "\"/>\n");
	catalog_buffer_close(&template);
}

int node_http_browser_describe(struct node_http_context *context, struct node_http_reply *reply,
			       struct node_error *ret_error)
{
	static const struct {
		const char *type, *path;
	} urls[] = {{"text/html", "/?q={searchTerms}"},
		    {"application/atom+xml", "/feed.atom?q={searchTerms}"},
		    {"application/x-suggestions+json", "/suggest.json?q={searchTerms}"}};
	struct catalog_export_xml xml = {.buffer = &reply->body};
	const char *name = catalog_charter_name(context->charter);

	catalog_export_xml_put(
		&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		      "<OpenSearchDescription xmlns=\"http://a9.com/-/spec/opensearch/1.1/\">\n");
	/* The specification has 16 characters for it; browsers show all, and half a name is none.
	 */
	catalog_export_xml_element(&xml, "ShortName", NULL, NULL, name);
	catalog_export_xml_element(&xml, "Description", NULL, NULL,
				   "Search datasets from many institutions, with their publishers, "
				   "reuse terms and download links");
	for (size_t i = 0; i < sizeof urls / sizeof urls[0]; i++)
		put_url(&xml, context->base, urls[i].type, urls[i].path);
	catalog_export_xml_element(&xml, "InputEncoding", NULL, NULL, "UTF-8");
	catalog_export_xml_put(&xml, "</OpenSearchDescription>\n");
	return xml.error == 0 ? 0 : node_error_set(ret_error, xml.error, "out of memory");
}

/* --- completions ------------------------------------------------------------------------------ */

/* What was typed, up to its last word, with each word that this may become. */
static struct catalog_value *complete(const char *typed, const struct catalog_value *words)
{
	struct catalog_value *list = catalog_value_new_list();
	const char *last = strrchr(typed, ' ');
	int before = last != NULL ? (int)(last + 1 - typed) : 0;
	int r = list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(words) && i < COMPLETIONS_MAX && r == 0; i++) {
		const char *word = catalog_value_get_text(catalog_value_at(words, i, NULL), "word");
		struct catalog_buffer whole = {0};

		r = catalog_buffer_print(&whole, "%.*s%s", before, typed, word);
		if (r == 0)
			r = catalog_value_append(
				list,
				catalog_value_new_string_n((const char *)whole.bytes, whole.len));
		catalog_buffer_close(&whole);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

int node_http_browser_complete(struct node_http_context *context, struct node_http_reply *reply,
			       struct node_error *ret_error)
{
	const char *given = node_http_request_parameter(context->request, "q");
	const char *typed = given != NULL ? given : "";
	struct catalog_value *found = NULL, *answer = catalog_value_new_list();
	int r = answer != NULL ? node_http_api_ask_suggest(context->session, context->request,
							   &found, ret_error)
			       : node_error_set(ret_error, -ENOMEM, "out of memory");

	if (r == 0 &&
	    (catalog_value_append(answer, catalog_value_new_string(typed)) != 0 ||
	     catalog_value_append(answer, complete(typed, catalog_value_get(found, "words"))) != 0))
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	catalog_value_free(found);
	if (r == 0)
		r = node_http_reply_json(reply, answer);
	else
		catalog_value_free(answer);
	reply->type = node_http_request_full_type(context->form);
	return r;
}
