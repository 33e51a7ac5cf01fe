#include "node/http/oai/record.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/export/datacite.h"
#include "catalog/export/dublin.h"
#include "catalog/export/export.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/theme.h"

void node_http_record_theme(unsigned number, char ret_spec[NODE_HTTP_RECORD_THEME_BYTES])
{
	size_t len = (size_t)snprintf(ret_spec, NODE_HTTP_RECORD_THEME_BYTES, "theme:%s",
				      catalog_theme_code(number)); /* it fits */

	for (size_t i = 6; i < len; i++)
		ret_spec[i] = (char)(ret_spec[i] - 'a' + 'A'); /* codes are small letters */
}

/* Which of the European Union's themes a listing has: a bit for each number. */
static unsigned themes_of(const struct catalog_value *listing)
{
	const struct catalog_value *list = catalog_value_get(listing, "theme");
	unsigned themes = 0;

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *text = catalog_value_text(catalog_value_at(list, i, NULL));

		themes |= text != NULL ? catalog_theme_codes(text) : 0;
	}
	return themes;
}

/* Those of the listing that an entry puts; of a withdrawal, of the one before it, if that is still
 * known.  A hidden listing is deleted from every theme's set: its own themes must not show, and a
 * harvester of one set still has to learn of the deletion. */
static unsigned themes_at(struct catalog_txn *txn, const struct catalog_arrival *arrival)
{
	struct catalog_buffer bytes = {0};
	struct catalog_value *listing = NULL;
	struct catalog_entry entry = arrival->entry;
	unsigned themes = 0;

	if (arrival->is_hidden)
		return (1u << CATALOG_THEME_CODES) - 1;
	if (entry.kind != CATALOG_ENTRY_PUT && entry.prev != CATALOG_ENTRY_PREV_NONE &&
	    (catalog_log_read(txn, arrival->log, entry.prev, &bytes) != 0 ||
	     catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0))
		entry.kind = CATALOG_ENTRY_STATE;
	if (entry.kind == CATALOG_ENTRY_PUT &&
	    catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, &listing) == 0)
		themes = themes_of(listing);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return themes;
}

/* Harvesters must also delete a record that was replaced with an invalid listing. */
static bool is_deleted(const struct catalog_arrival *arrival)
{
	return arrival->is_hidden || arrival->entry.kind != CATALOG_ENTRY_PUT ||
	       (arrival->entry.prev != CATALOG_ENTRY_PREV_NONE &&
		catalog_stored_is_invalid(arrival->entry.body));
}

/* Whether an entry is a listing that all can read, or a withdrawal of one. */
static bool is_record(const struct node_http_item_place *place,
		      const struct catalog_arrival *arrival)
{
	struct node_http_item item;

	if (catalog_charter_member(place->charter, arrival->log) == NULL)
		return false;
	if (is_deleted(arrival))
		return true;
	if (node_http_item_read(place, arrival, &item) != 0)
		return false;
	node_http_item_close(&item);
	return true;
}

bool node_http_record_is_in(const struct node_http_item_place *place, struct catalog_txn *txn,
			    const struct catalog_arrival *arrival, enum node_http_token_set set,
			    uint32_t number)
{
	if (set == NODE_HTTP_TOKEN_MEMBER && arrival->log != number)
		return false;
	if (set == NODE_HTTP_TOKEN_THEME &&
	    (number >= CATALOG_THEME_CODES || (themes_at(txn, arrival) & 1u << number) == 0))
		return false;
	return is_record(place, arrival);
}

static void write_header(const struct node_http_item_place *place, struct catalog_txn *txn,
			 const struct catalog_arrival *arrival, struct catalog_export_xml *xml)
{
	const struct catalog_member *member = catalog_charter_member(place->charter, arrival->log);
	unsigned themes = themes_at(txn, arrival);
	char date[CATALOG_DATE_BYTES_MAX + 1], spec[CATALOG_MEMBER_NAME_BYTES_MAX + 16];
	struct catalog_name name;

	catalog_name_of(catalog_charter_federation(place->charter), member->name, arrival->entry.id,
			&name);
	catalog_date_from_seconds(arrival->time_s, date);
	catalog_export_xml_put(xml, is_deleted(arrival) ? "<header status=\"deleted\">\n"
							: "<header>\n");
	catalog_export_xml_element(xml, "identifier", NULL, NULL, name.urn);
	catalog_export_xml_element(xml, "datestamp", NULL, NULL, date);
	(void)snprintf(spec, sizeof spec, "member:%s", member->name); /* it fits */
	catalog_export_xml_element(xml, "setSpec", NULL, NULL, spec);
	for (unsigned n = 0; n < CATALOG_THEME_CODES; n++)
		if ((themes & 1u << n) != 0) {
			node_http_record_theme(n, spec);
			catalog_export_xml_element(xml, "setSpec", NULL, NULL, spec);
		}
	catalog_export_xml_element(xml, "setSpec", NULL, NULL, "openaire_data");
	catalog_export_xml_put(xml, "</header>\n");
}

/* RDF/XML without the declaration that a document begins with. */
static int write_dcat(const struct catalog_export_item *item, struct catalog_buffer *buffer)
{
	struct catalog_export export = {.format = CATALOG_EXPORT_RDFXML};
	struct catalog_buffer text = {0};
	const char *root;
	int r = catalog_export_begin(&export, &text);

	if (r == 0)
		r = catalog_export_listing(&export, item, &text);
	if (r == 0)
		r = catalog_export_end(&export, &text);
	else
		catalog_export_described_close(&export.said);
	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	root = r == 0 ? strstr((const char *)text.bytes, "<rdf:RDF") : NULL;
	if (root != NULL)
		r = catalog_buffer_append(buffer, root, strlen(root));
	catalog_buffer_close(&text);
	return r;
}

/* Returns false if the listing cannot be converted. */
static bool write_metadata(const struct node_http_item_place *place, struct catalog_txn *txn,
			   const struct catalog_arrival *arrival,
			   enum node_http_token_prefix prefix,
			   const struct node_http_context *context, struct catalog_export_xml *xml)
{
	struct node_http_item item;
	bool has_failed;

	if (is_deleted(arrival) || xml->error != 0)
		return true;
	xml->error = node_http_item_read(place, arrival, &item);
	if (xml->error != 0)
		return true;
	catalog_export_xml_put(xml, "<metadata>\n");
	switch (prefix) {
	case NODE_HTTP_TOKEN_OAI_DC:
		xml->error = catalog_export_dublin_write(&item.item, xml->buffer);
		break;
	case NODE_HTTP_TOKEN_DCAT_AP:
		xml->error = node_http_item_add_contacts(&item, txn, place->charter, context->base);
		if (xml->error == 0)
			xml->error = write_dcat(&item.item, xml->buffer);
		break;
	case NODE_HTTP_TOKEN_OAI_DATACITE:
		xml->error = catalog_export_datacite_write(&item.item, xml->buffer);
		break;
	case NODE_HTTP_TOKEN_PREFIXES: break;
	}
	catalog_export_xml_put(xml, "</metadata>\n");
	has_failed = node_http_item_result(&item, xml->error, context->log) == -ENOENT;
	node_http_item_close(&item);
	return !has_failed;
}

int node_http_record_write(const struct node_http_item_place *place, struct catalog_txn *txn,
			   const struct catalog_arrival *arrival,
			   enum node_http_token_prefix prefix, enum node_http_record_part part,
			   const struct node_http_context *context, struct catalog_export_xml *xml)
{
	struct catalog_arrival deleted = *arrival;
	size_t len;

	if (part == NODE_HTTP_RECORD_WHOLE)
		catalog_export_xml_put(xml, "<record>\n");
	len = xml->buffer->len;
	write_header(place, txn, arrival, xml);
	if (part != NODE_HTTP_RECORD_WHOLE)
		return xml->error;
	if (!write_metadata(place, txn, arrival, prefix, context, xml)) {
		deleted.is_hidden = true; /* so that a harvester removes its older copy */
		xml->buffer->len = len;
		xml->error = 0;
		write_header(place, txn, &deleted, xml);
	}
	catalog_export_xml_put(xml, "</record>\n");
	return xml->error;
}

int node_http_record_schema(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	static const char schema[] =
		"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		"<!-- Allows any content in rdf:RDF. OAI-PMH requires a record schema. -->\n"
		"<schema xmlns=\"http://www.w3.org/2001/XMLSchema\" "
		"targetNamespace=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\">\n"
		"<element name=\"RDF\"><complexType><sequence><any minOccurs=\"0\" "
		"maxOccurs=\"unbounded\" processContents=\"skip\"/></sequence>"
		"<anyAttribute processContents=\"skip\"/></complexType></element>\n</schema>\n";
	int r = catalog_buffer_append(&reply->body, schema, sizeof schema - 1);

	(void)context;
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
