#include "node/http/export/cite.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/export/cite.h"
#include "catalog/export/croissant.h"
#include "catalog/export/xml.h"
#include "node/http/export/item.h"

int node_http_cite_listing(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	enum node_http_request_form form = context->form;
	enum catalog_export_cite_style style =
		form == NODE_HTTP_REQUEST_BIBTEX ? CATALOG_EXPORT_CITE_BIBTEX
		: form == NODE_HTTP_REQUEST_RIS  ? CATALOG_EXPORT_CITE_RIS
		: form == NODE_HTTP_REQUEST_CSL  ? CATALOG_EXPORT_CITE_CSL
						 : CATALOG_EXPORT_CITE_DATACITE;
	struct node_http_item item;
	int r = node_http_item_find(context, &item, ret_error);

	if (r != 0)
		return r;
	r = node_http_item_redirect(context, &item, reply);
	if (r == 0)
		r = node_http_item_cite(context, &item, style, &reply->body);
	node_http_item_close(&item);
	return r >= 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

/* --- unAPI --------------------------------------------------------------------------------- */

static const struct {
	const char *name;
	enum node_http_request_form form;
} formats[] = {
	{"ris", NODE_HTTP_REQUEST_RIS},
	{"bibtex", NODE_HTTP_REQUEST_BIBTEX},
};
enum { FORMATS = sizeof formats / sizeof *formats };

static int list_formats(const char *id, struct catalog_buffer *body)
{
	struct catalog_export_xml xml = {.buffer = body};

	catalog_export_xml_put(&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<formats");
	if (id != NULL) {
		catalog_export_xml_put(&xml, " id=\"");
		if (xml.error == 0)
			xml.error = catalog_export_xml_text(id, body);
		catalog_export_xml_put(&xml, "\"");
	}
	catalog_export_xml_put(&xml, ">\n");
	for (size_t i = 0; i < FORMATS && xml.error == 0; i++)
		xml.error = catalog_buffer_print(body, "<format name=\"%s\" type=\"%s\"/>\n",
						 formats[i].name,
						 node_http_request_type(formats[i].form));
	catalog_export_xml_put(&xml, "</formats>\n");
	return xml.error;
}

/* Answer as if the listing's own reference were asked for. */
static int answer_format(struct node_http_context *context, const char *id,
			 enum node_http_request_form form, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	struct node_http_request *named = calloc(1, sizeof *named);
	struct node_http_context other = *context;
	char *slash;
	int r;

	if (named == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	(void)snprintf(named->text, sizeof named->text, "%s", id); /* it was a part of as much */
	slash = strchr(named->text, '/');
	named->route = context->request->route;
	named->member = named->text;
	named->id = slash != NULL ? slash + 1 : "";
	if (slash != NULL)
		*slash = '\0';
	other.request = named;
	other.form = form;
	r = node_http_cite_listing(&other, reply, ret_error);
	reply->type = node_http_request_full_type(form);
	free(named);
	return r;
}

int node_http_cite_unapi(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const char *id = node_http_request_parameter(context->request, "id");
	const char *format = node_http_request_parameter(context->request, "format");
	int r;

	for (size_t i = 0; id != NULL && format != NULL && i < FORMATS; i++)
		if (strcmp(format, formats[i].name) == 0)
			return answer_format(context, id, formats[i].form, reply, ret_error);
	if (format != NULL)
		return node_error_set(ret_error, -EINVAL,
				      "id is required, and format must be ris or bibtex");
	r = list_formats(id, &reply->body);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

/* --- Croissant ----------------------------------------------------------------------------- */

int node_http_cite_croissant(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	struct catalog_value *node = NULL;
	struct node_http_item item;
	int r = node_http_item_find(context, &item, ret_error);

	if (r != 0)
		return r;
	r = node_http_item_redirect(context, &item, reply);
	if (r == 0)
		r = catalog_export_croissant_make(&item.item, &node);
	node_http_item_close(&item);
	if (r == 1)
		return 0;
	if (r == 0)
		r = node_http_reply_json(reply, node);
	reply->type = node_http_request_full_type(context->form); /* which is JSON, too */
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
