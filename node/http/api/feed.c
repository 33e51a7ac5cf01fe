#include "node/http/api/feed.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/xml.h"
#include "catalog/model/address.h"
#include "node/html.h"

#define EPOCH "1970-01-01T00:00:00Z" /* of a feed of a catalogue that is empty */

/* The machine translation that replaces an item's title, or NULL. */
static const struct catalog_value *translation_of(const struct node_feed *feed,
						  const struct catalog_value *item)
{
	return feed->mark != NULL ? catalog_value_get(item, "title_translation") : NULL;
}

static const char *updated_of(const struct catalog_value *changes)
{
	const char *updated = catalog_value_get_text(changes, "updated");

	return updated[0] != '\0' ? updated : EPOCH;
}

static const char *member_title(const struct node_feed *feed, const struct catalog_value *item)
{
	const struct catalog_member *member =
		catalog_charter_member_named(feed->charter, catalog_value_get_text(item, "member"));

	return member != NULL ? member->title : catalog_value_get_text(item, "member");
}

static const char *author_of(const struct node_feed *feed, const struct catalog_value *item)
{
	const char *publisher = catalog_value_get_text(item, "publisher");

	return publisher[0] != '\0' ? publisher : member_title(feed, item);
}

/* "urn:fedcat:FEDERATION". */
static void write_urn(struct node_html *out, const struct node_feed *feed)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_hash_to_hex(catalog_charter_federation(feed->charter), hex);
	node_html_raw(out, "urn:fedcat:");
	node_html_raw(out, hex);
}

static void write_item_id(struct node_html *out, const struct node_feed *feed,
			  const struct catalog_value *item)
{
	write_urn(out, feed);
	node_html_raw(out, ":");
	node_html_segment(out, catalog_value_get_text(item, "member"));
	node_html_raw(out, ":");
	node_html_segment(out, catalog_value_get_text(item, "id"));
	if (catalog_value_get(item, "version") != NULL) {
		node_html_raw(out, ":");
		node_html_segment(out, catalog_value_get_text(item, "version"));
	}
}

static void write_listing_target(struct node_html *out, const struct catalog_value *item)
{
	node_html_raw(out, "/listing/");
	node_html_segment(out, catalog_value_get_text(item, "member"));
	node_html_raw(out, "/");
	node_html_segment(out, catalog_value_get_text(item, "id"));
	if (catalog_address_is_ambiguous(CATALOG_ADDRESS_PAGE, catalog_value_get_text(item, "id")))
		node_html_raw(out, CATALOG_ADDRESS_TERMINATOR);
}

/* --- Atom --------------------------------------------------------------------------------- */

/* Text of others: what XML cannot say becomes U+FFFD. */
static void write_text(struct node_html *out, const char *text)
{
	struct catalog_value *clean = catalog_export_xml_clean(text, strlen(text));

	node_html_text(out, catalog_value_text(clean));
	if (clean == NULL)
		out->failed = -ENOMEM;
	catalog_value_free(clean);
}

static void write_lang(struct node_html *out, const char *tag)
{
	if (tag[0] == '\0' || strcmp(tag, "und") == 0)
		return;
	node_html_raw(out, " xml:lang=\"");
	node_html_text(out, tag);
	node_html_raw(out, "\"");
}

/* target is of this server, or a whole URL. */
static const char *owner_of(const struct node_feed *feed)
{
	return feed->member != NULL ? feed->member->title : catalog_charter_name(feed->charter);
}

static void write_link(struct node_html *out, const struct node_feed *feed, const char *rel,
		       const char *type, const char *target)
{
	node_html_raw(out, "<link rel=\"");
	node_html_raw(out, rel);
	node_html_raw(out, "\" type=\"");
	node_html_raw(out, type);
	node_html_raw(out, "\" href=\"");
	if (target[0] == '/')
		node_html_text(out, feed->member != NULL && strcmp(rel, "related") == 0
					    ? feed->node_base
					    : feed->base);
	node_html_text(out, target);
	node_html_raw(out, "\"/>\n");
}

static void write_item_title(struct node_html *out, const struct node_feed *feed,
			     const struct catalog_value *item)
{
	const struct catalog_value *machine = translation_of(feed, item);

	node_html_raw(out, "<title");
	write_lang(out, machine != NULL ? catalog_value_get_text(machine, "lang")
					: catalog_value_get_text(item, "title_lang"));
	node_html_raw(out, ">");
	if (machine != NULL) {
		write_text(out, catalog_value_get_text(machine, "text"));
		node_html_raw(out, " (");
		write_text(out, feed->mark);
		node_html_raw(out, ")");
	} else {
		write_text(out, catalog_value_get_text(item, "title"));
	}
	node_html_raw(out, "</title>\n");
}

static void write_entry(struct node_html *out, const struct node_feed *feed,
			const struct catalog_value *item)
{
	const struct catalog_value *keywords = catalog_value_get(item, "keywords");

	node_html_raw(out, "<entry>\n<id>");
	write_item_id(out, feed, item);
	node_html_raw(out, "</id>\n");
	write_item_title(out, feed, item);
	node_html_raw(out, "<updated>");
	node_html_text(out, catalog_value_get_text(item, "updated"));
	node_html_raw(out, "</updated>\n<author><name>");
	write_text(out, author_of(feed, item));
	node_html_raw(out, "</name></author>\n<link rel=\"alternate\" type=\"text/html\" href=\"");
	node_html_text(out, feed->base);
	write_listing_target(out, item);
	node_html_raw(out, "\"/>\n");
	write_link(out, feed, "related", "text/plain", catalog_value_get_text(item, "receipt"));
	if (catalog_value_get_text(item, "summary")[0] != '\0') {
		node_html_raw(out, "<summary type=\"text\"");
		write_lang(out, catalog_value_get_text(item, "summary_lang"));
		node_html_raw(out, ">");
		write_text(out, catalog_value_get_text(item, "summary"));
		node_html_raw(out, "</summary>\n");
	}
	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		node_html_raw(out, "<category term=\"");
		write_text(out, catalog_value_text(catalog_value_at(keywords, i, NULL)));
		node_html_raw(out, "\"/>\n");
	}
	node_html_raw(out, "</entry>\n");
}

static void write_deleted(struct node_html *out, const struct node_feed *feed,
			  const struct catalog_value *gone)
{
	node_html_raw(out, "<at:deleted-entry ref=\"");
	write_item_id(out, feed, gone);
	node_html_raw(out, "\" when=\"");
	node_html_text(out, catalog_value_get_text(gone, "time"));
	node_html_raw(out, "\">\n<at:by><name>");
	write_text(out, member_title(feed, gone));
	node_html_raw(out, "</name></at:by>\n");
	if (catalog_value_get_text(gone, "reason")[0] != '\0') {
		node_html_raw(out, "<at:comment>");
		write_text(out, catalog_value_get_text(gone, "reason"));
		node_html_raw(out, "</at:comment>\n");
	}
	node_html_raw(out, "</at:deleted-entry>\n");
}

static void write_title(struct node_html *out, const struct node_feed *feed)
{
	write_text(out, owner_of(feed));
	if (feed->query[0] != '\0') {
		node_html_raw(out, ": ");
		write_text(out, feed->query);
	}
}

int node_feed_atom(const struct node_feed *feed, const struct catalog_value *changes,
		   struct catalog_buffer *buffer)
{
	const struct catalog_value *items = catalog_value_get(changes, "items");
	const struct catalog_value *withdrawn = catalog_value_get(changes, "withdrawn");
	struct node_html out = {.buffer = buffer};

	node_html_raw(&out, "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"
			    "<feed xmlns=\"http://www.w3.org/2005/Atom\" "
			    "xmlns:at=\"http://purl.org/atompub/tombstones/1.0\">\n<id>");
	write_urn(&out, feed);
	node_html_raw(&out, ":feed:");
	if (feed->member != NULL)
		node_html_segment(&out, feed->member->name);
	node_html_segment(&out, feed->identity);
	node_html_raw(&out, "</id>\n<title>");
	write_title(&out, feed);
	node_html_raw(&out, "</title>\n<updated>");
	node_html_text(&out, updated_of(changes));
	node_html_raw(&out, "</updated>\n<author><name>");
	write_text(&out, owner_of(feed));
	node_html_raw(&out, "</name></author>\n<generator version=\"" PACKAGE_VERSION
			    "\">fedcat</generator>\n");
	write_link(&out, feed, "self", "application/atom+xml", feed->self);
	write_link(&out, feed, "first", "application/atom+xml", feed->first);
	if (feed->next != NULL)
		write_link(&out, feed, "next", "application/atom+xml", feed->next);
	write_link(&out, feed, "alternate", "text/html", feed->page);
	for (size_t i = 0; i < catalog_value_count(items); i++)
		write_entry(&out, feed, catalog_value_at(items, i, NULL));
	for (size_t i = 0; i < catalog_value_count(withdrawn); i++)
		write_deleted(&out, feed, catalog_value_at(withdrawn, i, NULL));
	node_html_raw(&out, "</feed>\n");
	return out.failed;
}

/* --- JSON Feed ---------------------------------------------------------------------------- */

/* What a writer wrote, as a value; NULL if it failed. */
static struct catalog_value *take_text(struct node_html *out)
{
	struct catalog_value *text =
		out->failed == 0 ? catalog_value_new_string_n((const char *)out->buffer->bytes,
							      out->buffer->len)
				 : NULL;

	catalog_buffer_close(out->buffer);
	return text;
}

static struct catalog_value *id_value(const struct node_feed *feed,
				      const struct catalog_value *item)
{
	struct catalog_buffer buffer = {0};
	struct node_html out = {.buffer = &buffer};

	write_item_id(&out, feed, item);
	return take_text(&out);
}

/* base and a target; all in it is percent-encoded, so nothing is escaped. */
static struct catalog_value *url_value(const struct node_feed *feed, const char *target)
{
	struct catalog_buffer buffer = {0};
	struct node_html out = {.buffer = &buffer};

	node_html_raw(&out, feed->base);
	node_html_raw(&out, target);
	return take_text(&out);
}

static struct catalog_value *listing_value(const struct node_feed *feed,
					   const struct catalog_value *item)
{
	struct catalog_buffer buffer = {0};
	struct node_html out = {.buffer = &buffer};

	node_html_raw(&out, feed->base);
	write_listing_target(&out, item);
	return take_text(&out);
}

/* [{"name": name}] */
static struct catalog_value *authors_value(const char *name)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, list, catalog_map_of("name", catalog_value_new_string(name)));
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

static struct catalog_value *title_value(const struct node_feed *feed,
					 const struct catalog_value *item)
{
	const struct catalog_value *machine = translation_of(feed, item);
	struct catalog_value *title = NULL;
	struct catalog_buffer line = {0};

	if (machine == NULL)
		return catalog_value_new_string(catalog_value_get_text(item, "title"));
	if (catalog_buffer_print(&line, "%s (%s)", catalog_value_get_text(machine, "text"),
				 feed->mark) == 0)
		title = catalog_value_new_string_n((const char *)line.bytes, line.len);
	catalog_buffer_close(&line);
	return title;
}

static int append_item(const struct node_feed *feed, const struct catalog_value *item,
		       struct catalog_value *items)
{
	const char *lang = catalog_value_get_text(item, "title_lang"),
		   *summary = catalog_value_get_text(item, "summary");
	const struct catalog_value *keywords = catalog_value_get(item, "keywords");
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_value(&fields, "id", id_value(feed, item));
	catalog_map_value(&fields, "url", listing_value(feed, item));
	catalog_map_value(&fields, "title", title_value(feed, item));
	catalog_map_text(&fields, "content_text",
			 summary[0] != '\0' ? summary : catalog_value_get_text(item, "title"));
	catalog_map_text(&fields, "date_modified", catalog_value_get_text(item, "updated"));
	catalog_map_value(&fields, "authors", authors_value(author_of(feed, item)));
	if (catalog_value_count(keywords) > 0)
		catalog_map_value(&fields, "tags", catalog_value_clone(keywords));
	if (lang[0] != '\0' && strcmp(lang, "und") != 0)
		catalog_map_text(&fields, "language", lang);
	return catalog_map_append(&fields, items);
}

static int append_withdrawn(const struct node_feed *feed, const struct catalog_value *gone,
			    struct catalog_value *list)
{
	const char *reason = catalog_value_get_text(gone, "reason");
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_value(&fields, "id", id_value(feed, gone));
	catalog_map_text(&fields, "when", catalog_value_get_text(gone, "time"));
	catalog_map_text(&fields, "by", member_title(feed, gone));
	catalog_map_text(&fields, "reason", reason[0] != '\0' ? reason : NULL);
	return catalog_map_append(&fields, list);
}

typedef int (*append_one)(const struct node_feed *feed, const struct catalog_value *one,
			  struct catalog_value *list);

/* Each of from, as append makes it; NULL if it failed. */
static struct catalog_value *list_value(const struct node_feed *feed,
					const struct catalog_value *from, append_one append)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; i < catalog_value_count(from) && r == 0; i++)
		r = append(feed, catalog_value_at(from, i, NULL), list);
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

int node_feed_json(const struct node_feed *feed, const struct catalog_value *changes,
		   struct catalog_buffer *buffer)
{
	const char *name = owner_of(feed);
	const struct catalog_value *others = catalog_value_get(changes, "not_understood");
	struct catalog_buffer title = {0};
	struct catalog_value *fields, *inner;
	int r;

	inner = catalog_map_new();
	catalog_map_text(&inner, "updated", updated_of(changes));
	catalog_map_value(
		&inner, "withdrawn",
		list_value(feed, catalog_value_get(changes, "withdrawn"), append_withdrawn));
	if (others != NULL)
		catalog_map_value(&inner, "not_understood", catalog_value_clone(others));
	r = catalog_buffer_print(&title, "%s%s%s", name, feed->query[0] != '\0' ? ": " : "",
				 feed->query);
	fields = catalog_map_new();
	catalog_map_text(&fields, "version", "https://jsonfeed.org/version/1.1");
	catalog_map_value(&fields, "title",
			  r == 0 ? catalog_value_new_string_n((const char *)title.bytes, title.len)
				 : NULL);
	catalog_map_value(&fields, "home_page_url", url_value(feed, feed->page));
	catalog_map_value(&fields, "feed_url", url_value(feed, feed->self));
	if (feed->next != NULL)
		catalog_map_value(&fields, "next_url", url_value(feed, feed->next));
	catalog_map_value(&fields, "authors", authors_value(name));
	catalog_map_value(&fields, "items",
			  list_value(feed, catalog_value_get(changes, "items"), append_item));
	catalog_map_value(&fields, "_fedcat", inner);
	catalog_buffer_close(&title);
	r = fields == NULL ? -ENOMEM : catalog_json_write(fields, CATALOG_JSON_COMPACT, buffer);
	if (r == 0)
		r = catalog_buffer_append(buffer, "\n", 1);
	catalog_value_free(fields);
	return r;
}
