/* tools/command/search/show.c - a listing as text.  The property table gives the order and the
 * labels, and phrase.c formats each value.  Other keys are shown unchanged at the end.
 */
#include "tools/command/search/show.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/export/cite.h"
#include "catalog/base/value_get.h"
#include "catalog/model/columns.h"
#include "catalog/model/property.h"
#include "catalog/model/scanned.h"
#include "catalog/model/shown.h"
#include "catalog/model/translations.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/version.h"
#include "tools/command/remote/page.h"
#include "tools/command/search/item.h"
#include "tools/command/output.h"
#include "tools/command/remote/listing.h"
#include "tools/command/remote/node.h"
#include "tools/command/search/phrase.h"

#define LABEL_COLUMNS     16
#define LABEL_COLUMNS_MAX 24  /* of a label that shares its line with the value */
#define LISTED_AT_MOST    100 /* distributions, services */

/* How a value of each type is formatted.  The default is TOOLS_PHRASE_TEXT. */
static const enum tools_phrase_shape shapes[CATALOG_PROPERTY_TYPES] = {
	[CATALOG_PROPERTY_SERVICE] = TOOLS_PHRASE_JSON,
	[CATALOG_PROPERTY_AGENT] = TOOLS_PHRASE_AGENT,
	[CATALOG_PROPERTY_CONTACT] = TOOLS_PHRASE_AGENT,
	[CATALOG_PROPERTY_PLACE] = TOOLS_PHRASE_PLACE,
	[CATALOG_PROPERTY_PERIOD] = TOOLS_PHRASE_PERIOD,
	[CATALOG_PROPERTY_CHECKSUM] = TOOLS_PHRASE_CHECKSUM,
	[CATALOG_PROPERTY_THEME] = TOOLS_PHRASE_CONCEPTS,
	[CATALOG_PROPERTY_FREQUENCY] = TOOLS_PHRASE_CONCEPTS,
	[CATALOG_PROPERTY_LICENCE] = TOOLS_PHRASE_LICENCE,
	[CATALOG_PROPERTY_ACCESS] = TOOLS_PHRASE_CONCEPTS,
	[CATALOG_PROPERTY_DESCRIPTION] = TOOLS_PHRASE_LANG,
	[CATALOG_PROPERTY_TEXT] = TOOLS_PHRASE_LANG,
	[CATALOG_PROPERTY_RIGHTS] = TOOLS_PHRASE_RIGHTS,
	[CATALOG_PROPERTY_KEYWORDS] = TOOLS_PHRASE_KEYWORDS,
	[CATALOG_PROPERTY_DATE] = TOOLS_PHRASE_DATE,
	[CATALOG_PROPERTY_LANGUAGE] = TOOLS_PHRASE_LANGUAGES,
	[CATALOG_PROPERTY_BYTES] = TOOLS_PHRASE_BYTES,
	[CATALOG_PROPERTY_POLICY] = TOOLS_PHRASE_POLICY,
};

/* Where and how a listing is shown. */
struct page {
	const struct tools_terminal *terminal;
	const char *lang; /* NULL: any */
	unsigned indent;
};

/* --- rows on the page ---------------------------------------------------------------------- */

static void show_words(const struct page *page, const char *label, const char *words)
{
	unsigned width = tools_terminal_width(label), column = LABEL_COLUMNS;

	tools_terminal_print(page->terminal, "%*s", (int)page->indent, "");
	tools_terminal_text(page->terminal, TOOLS_TERMINAL_DIM, label);
	if (width + 1 > column && width <= LABEL_COLUMNS_MAX)
		column = width + 1;
	if (width + 1 > column) {
		/* A long name from the source: what it says goes below. */
		tools_terminal_print(page->terminal, "\n%*s", (int)(page->indent + column), "");
	} else {
		tools_terminal_print(page->terminal, "%*s", (int)(column - width), "");
	}
	tools_terminal_wrap(page->terminal, TOOLS_TERMINAL_PLAIN, words, page->indent + column);
}

static int show_value(const struct page *page, const char *label, enum tools_phrase_shape shape,
		      const struct catalog_value *value)
{
	struct catalog_buffer words = {0};
	int r = tools_phrase_say(&words, page->lang, shape, value);

	if (r == 0)
		r = catalog_buffer_append(&words, "", 1);
	if (r == 0 && words.len > 1)
		show_words(page, label, (const char *)words.bytes);
	catalog_buffer_close(&words);
	return r;
}

/* Whether a property is a labelled row, and not a heading, a paragraph or a section. */
static bool is_row(enum catalog_property_type class, const struct catalog_property *property)
{
	enum catalog_property_type type = property->type;

	if (property->label == NULL || type == CATALOG_PROPERTY_TITLE)
		return false;
	return class != CATALOG_PROPERTY_DATASET ||
	       (type != CATALOG_PROPERTY_DESCRIPTION && type != CATALOG_PROPERTY_DISTRIBUTION &&
		type != CATALOG_PROPERTY_SERVICE);
}

/* Show a property of map, and remove the member that it represents from extra (may be NULL). */
static int show_property(const struct page *page, const struct catalog_property *property,
			 const struct catalog_value *map, struct catalog_value *extra)
{
	struct catalog_property_value found;
	int r = catalog_property_get(property, map, &found);

	if (r != 0 || found.value == NULL)
		return r;
	r = show_value(page, property->label, shapes[property->type], found.value);
	if (found.extra_key != NULL)
		catalog_value_free(catalog_value_take(extra, found.extra_key));
	catalog_value_free(found.owned);
	return r;
}

/* Columns with descriptions get a line each. */
static int show_columns(const struct page *page, const struct catalog_columns_table *table)
{
	const char *separator = "";
	struct catalog_buffer words = {0};
	int r = 0;

	if (table->file == NULL && table->name[0] != '\0')
		show_words(page, "Table", table->name);
	if (table->description[0] != '\0')
		show_words(page, "", table->description);
	for (size_t i = 0; r == 0 && i < table->count; i++) {
		struct catalog_column column = catalog_columns_at(table, i);
		const char *about = column.description[0] != '\0' ? column.description : column.title;
		bool has_type = column.type[0] != '\0', has_about = about[0] != '\0';

		r = catalog_buffer_print(&words, "%s%s%s%s%s%s%s",
					 i > 0 && has_about ? "\n" : separator, column.name,
					 has_type ? " (" : "", column.type, has_type ? ")" : "",
					 has_about ? ": " : "", about);
		separator = has_about ? "\n" : ", ";
	}
	if (r == 0 && (r = catalog_buffer_append(&words, "", 1)) == 0)
		show_words(page, "Columns", (const char *)words.bytes);
	catalog_buffer_close(&words);
	return r;
}

/* Show the columns of a dataset or a file.  Other shapes than ours may say more, and stay in extra. */
static int show_tables(const struct page *page, enum catalog_property_type class,
		       const struct catalog_value *map, struct catalog_value *extra)
{
	struct catalog_columns_table table = {0};
	int r = 0;

	if (class != CATALOG_PROPERTY_DATASET)
		return catalog_columns_of_file(map, &table) ? show_columns(page, &table) : 0;
	while (r == 0 && catalog_columns_next(map, &table) && table.file == NULL) {
		if (table.shape == 0)
			catalog_value_free(catalog_value_take(extra, CATALOG_COLUMNS_KEY));
		r = show_columns(page, &table);
	}
	return r;
}

/* Show what a scan adds to the other rows of a file, and remove that from extra. */
static void show_scan(const struct page *page, const struct catalog_value *file,
		     struct catalog_value *extra)
{
	const struct catalog_value *checksum = catalog_value_get(file, "checksum");
	struct catalog_scanned scan;
	char words[40];

	if (!catalog_scanned_read(file, &scan))
		return;
	catalog_value_free(catalog_value_take(extra, CATALOG_SCANNED_KEY));
	show_words(page, "Scanned", scan.date);
	(void)snprintf(words, sizeof words, "%" PRId64 " bytes", scan.size); /* it fits */
	if (catalog_value_get_int(file, "byteSize", -1) != scan.size)
		show_words(page, "Measured length", words);
	if (strcasecmp(catalog_value_get_text(checksum, "value"), scan.sha256) != 0)
		show_words(page, "SHA-256", scan.sha256);
	(void)snprintf(words, sizeof words, "%" PRId64, scan.rows); /* it fits */
	if (scan.rows >= 0)
		show_words(page, "Rows", words);
	if (scan.columns != NULL)
		catalog_value_free(catalog_value_take(extra, "schema"));
}

/* Show machine translations of the title, and remove all translations from extra. */
static void show_translations(const struct page *page, const struct catalog_value *listing,
			      struct catalog_value *extra)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	size_t count = catalog_translations_read(listing, "title", all);
	char words[CATALOG_TRANSLATIONS_TITLE_BYTES_MAX + 40];

	catalog_value_free(catalog_value_take(extra, CATALOG_TRANSLATIONS_KEY));
	for (size_t i = 0; i < count; i++) {
		(void)snprintf(words, sizeof words, "%s (%s, by machine)", all[i].text,
			       all[i].to); /* it fits */
		show_words(page, "Translation", words);
	}
}

/* Show the properties of a class, then unknown keys, then the rest of "extra". */
static int show_rows(const struct page *page, enum catalog_property_type class,
		     const struct catalog_value *map)
{
	const struct catalog_value *value = catalog_value_get(map, "extra");
	struct catalog_value *extra = value != NULL ? catalog_value_clone(value) : NULL;
	const struct catalog_property *property = catalog_property_table[class].properties;
	const char *key;
	int r = value != NULL && extra == NULL ? -ENOMEM : 0;

	catalog_value_free(catalog_value_take(extra, CATALOG_SHOWN_KEY));
	for (; property->name != NULL && r == 0; property++)
		if (is_row(class, property))
			r = show_property(page, property, map, extra);
	if (r == 0 && class == CATALOG_PROPERTY_DISTRIBUTION)
		show_scan(page, map, extra);
	if (r == 0)
		r = show_tables(page, class, map, extra);
	if (r == 0 && class == CATALOG_PROPERTY_DATASET && catalog_translations_any(map))
		show_translations(page, map, extra);
	for (size_t i = 0; i < catalog_value_count(map) && r == 0; i++) {
		value = catalog_value_at(map, i, &key);
		property = catalog_property_find(class, key);
		if (property == NULL || property->extra_keys != NULL)
			r = show_value(page, key, TOOLS_PHRASE_JSON, value);
	}
	for (size_t i = 0; i < catalog_value_count(extra) && r == 0; i++) {
		value = catalog_value_at(extra, i, &key);
		r = show_value(page, key,
			       catalog_value_text(value) != NULL ? TOOLS_PHRASE_TEXT
								 : TOOLS_PHRASE_JSON,
			       value);
	}
	catalog_value_free(extra);
	return r;
}

static void show_heading(const struct page *page, const char *words)
{
	tools_terminal_print(page->terminal, "\n");
	tools_terminal_wrap(page->terminal, TOOLS_TERMINAL_BOLD, words, 2);
}

/* Distributions or services: one, its title, what it says. */
static int show_parts(const struct page *page, const char *name, enum catalog_property_type class,
		      const struct catalog_value *list, const struct catalog_value *sample)
{
	size_t count = catalog_value_count(list);
	struct page inner = *page;
	char heading[300];
	int r = 0;

	inner.indent += 2;
	for (size_t i = 0; i < count && i < LISTED_AT_MOST && r == 0; i++) {
		const struct catalog_value *part = catalog_value_at(list, i, NULL);
		const char *title =
			catalog_listing_text(catalog_value_get(part, "title"), page->lang, NULL);

		if (count > 1)
			(void)snprintf(heading, sizeof heading, "%s %zu of %zu%s%s", name, i + 1,
				       count, title != NULL ? ": " : "",
				       title != NULL ? title : "");
		else
			(void)snprintf(heading, sizeof heading, "%s%s%s", name,
				       title != NULL ? ": " : "", title != NULL ? title : "");
		show_heading(page, heading);
		if (part == sample)
			show_words(&inner, "Content", "a sample, not the full data");
		r = show_rows(&inner, class, part);
	}
	if (count > LISTED_AT_MOST)
		tools_terminal_print(page->terminal, "\n... and %zu more; use --json to show all\n",
				     count - LISTED_AT_MOST);
	return r;
}

/* Which other languages a text has. */
static void show_languages(const struct page *page, const struct catalog_value *title,
			   const char *shown)
{
	const char *key;
	char words[200] = "";
	size_t len = 0;

	for (size_t i = 0; i < catalog_value_count(title) && len + 40 < sizeof words; i++) {
		(void)catalog_value_at(title, i, &key);
		if (shown != NULL && strcmp(key, shown) != 0)
			len += (size_t)snprintf(words + len, sizeof words - len, "%s%.35s",
						len > 0 ? ", " : "", key);
	}
	if (len > 0)
		show_words(page, "Other languages", words);
}

static int show_original(const struct page *page, const struct catalog_value *original)
{
	const char *key;
	int r = 0;

	if (catalog_value_count(original) == 0)
		return 0;
	show_heading(page, "Original values before repair");
	for (size_t i = 0; i < catalog_value_count(original) && r == 0; i++) {
		const struct catalog_value *value = catalog_value_at(original, i, &key);

		r = show_value(page, key,
			       catalog_value_text(value) != NULL ? TOOLS_PHRASE_TEXT
								 : TOOLS_PHRASE_JSON,
			       value);
	}
	return r;
}

/* Whether one may use it, and why. */
static void show_use(const struct page *page, const struct catalog_value *answer)
{
	const struct catalog_value *use = catalog_value_get(answer, "use"),
				   *terms = catalog_value_get(answer, "terms");
	char words[1200];

	(void)snprintf(words, sizeof words, "%s. %s", catalog_value_get_text(use, "answer"),
		       catalog_value_get_text(use, "reason")); /* both are short */
	if (catalog_value_get_text(use, "answer")[0] != '\0')
		show_words(page, "Reuse", words);
	if (catalog_value_count(terms) > 0)
		show_words(page, "Terms", catalog_value_get_text(terms, "summary"));
}

/* Make a reference of the listing in answer, in the style of the option --cite.  The caller closes
 * ret_text.  Returns 0 or an exit status. */
static int refer(const struct tools_call *call, const struct catalog_value *about,
		 const char *style, const struct catalog_value *answer,
		 struct catalog_buffer *ret_text)
{
	static const struct {
		const char *name;
		enum catalog_export_cite_style style;
	} styles[] = {{"text", CATALOG_EXPORT_CITE_TEXT},
		      {"bibtex", CATALOG_EXPORT_CITE_BIBTEX},
		      {"ris", CATALOG_EXPORT_CITE_RIS},
		      {"csl", CATALOG_EXPORT_CITE_CSL},
		      {"datacite", CATALOG_EXPORT_CITE_DATACITE}};
	const struct catalog_value *member = catalog_value_get(answer, "member");
	struct tools_item item = {0};
	int r = tools_item_read(about, answer, catalog_value_get_text(member, "name"), &item);

	for (size_t i = 0; i < sizeof styles / sizeof *styles && r == 0; i++)
		if (strcmp(styles[i].name, style) == 0)
			r = catalog_export_cite_write(styles[i].style, &item.item, ret_text);
	tools_item_close(&item);
	if (r == 0)
		return 0;
	catalog_buffer_close(ret_text);
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot create the citation: %s",
			       strerror(-r));
}

/* Show a text, or its machine translation with the original below it. */
static void show_text(const struct page *page, const struct catalog_readable *shown, bool is_bold)
{
	tools_terminal_wrap(page->terminal, is_bold ? TOOLS_TERMINAL_BOLD : TOOLS_TERMINAL_PLAIN,
			    shown->machine.text != NULL ? shown->machine.text : shown->text, 0);
	if (shown->machine.text != NULL) {
		tools_terminal_text(page->terminal, TOOLS_TERMINAL_DIM, "Machine translation of: ");
		tools_terminal_wrap(page->terminal, TOOLS_TERMINAL_DIM, shown->text, 24);
	}
}

static int show_listing(const struct page *page, const struct catalog_value *listing,
			const struct catalog_value *answer, const char *reference, const char *name)
{
	struct catalog_readable title = catalog_readable_choose(listing, "title", page->lang);
	struct catalog_readable about = catalog_readable_choose(listing, "description", page->lang);
	int r;

	title.text = title.text != NULL ? title.text : name;
	show_text(page, &title, true);
	tools_terminal_text(page->terminal, TOOLS_TERMINAL_GOOD, name);
	tools_terminal_print(page->terminal, "\n\n");
	if (about.text != NULL) {
		show_text(page, &about, false);
		tools_terminal_print(page->terminal, "\n");
	}
	show_use(page, answer);
	show_words(page, "Citation", reference);
	r = show_rows(page, CATALOG_PROPERTY_DATASET, listing);
	show_languages(page, catalog_value_get(listing, "title"), title.tag);
	if (r == 0)
		r = show_parts(page, "Distribution", CATALOG_PROPERTY_DISTRIBUTION,
			       catalog_value_get(listing, "distribution"),
			       catalog_attached_sample_in(listing, listing));
	if (r == 0)
		r = show_parts(page, "Service", CATALOG_PROPERTY_SERVICE,
			       catalog_value_get(listing, "service"), NULL);
	return r == 0 ? show_original(page, catalog_value_get(listing, "original")) : r;
}

/* --- proof --------------------------------------------------------------------------------- */

static void show_proof(const struct page *page, const struct catalog_value *answer)
{
	const struct catalog_value *member = catalog_value_get(answer, "member");
	const struct catalog_value *entry = catalog_value_get(answer, "entry");
	const struct catalog_value *checkpoint = catalog_value_get(answer, "checkpoint");
	char words[512], count[TOOLS_OUTPUT_TEXT_BYTES], time[TOOLS_OUTPUT_TEXT_BYTES];
	bool good = catalog_value_get_bool(answer, "verified");

	show_heading(page, "Proof");
	(void)snprintf(words, sizeof words, "%s (%s, %s)", catalog_value_get_text(member, "title"),
		       catalog_value_get_text(member, "name"),
		       catalog_value_get_text(member, "country"));
	show_words(page, "Signed by", words);
	show_words(page, "Key", catalog_value_get_text(member, "fingerprint"));
	/* People count from 1; the index of --json is from 0. */
	tools_output_count(catalog_value_get_count(entry, "index") + 1, count);
	tools_output_time(catalog_value_get_text(entry, "time"), time);
	(void)snprintf(words, sizeof words, "%s of the member's log, written %s", count, time);
	show_words(page, "Entry", words);
	if (catalog_value_type(catalog_value_get(entry, "prev")) == CATALOG_VALUE_INT) {
		tools_output_count(catalog_value_get_count(entry, "prev") + 1, count);
		(void)snprintf(words, sizeof words, "entry %s", count);
		show_words(page, "Replaces", words);
	}
	if (catalog_value_type(checkpoint) == CATALOG_VALUE_MAP) {
		tools_output_count(catalog_value_get_count(checkpoint, "size"), count);
		(void)snprintf(words, sizeof words, "%s %s, root %s", count,
			       catalog_value_get_count(checkpoint, "size") == 1 ? "entry"
										: "entries",
			       catalog_value_get_text(checkpoint, "root"));
		show_words(page, "Checkpoint", words);
	}
	tools_terminal_cell(page->terminal, TOOLS_TERMINAL_DIM, "Verified", LABEL_COLUMNS);
	if (catalog_value_get_bool(answer, "verification_pending")) {
		tools_terminal_wrap(page->terminal, TOOLS_TERMINAL_PLAIN,
				    catalog_value_get_text(answer, "verification"), LABEL_COLUMNS);
		return;
	}
	tools_terminal_text(page->terminal, good ? TOOLS_TERMINAL_GOOD : TOOLS_TERMINAL_BAD,
			    good ? "yes" : "NO");
	tools_terminal_print(page->terminal, good ? ", checked on this machine\n" : ": ");
	if (!good)
		tools_terminal_wrap(page->terminal, TOOLS_TERMINAL_PLAIN,
				    catalog_value_get_text(answer, "verification"), LABEL_COLUMNS);
}

static void show_withdrawn(const struct page *page, const struct catalog_value *answer,
			   const char *name)
{
	const struct catalog_value *entry = catalog_value_get(answer, "entry");
	const char *reason = catalog_value_get_text(answer, "reason");
	char time[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_text(page->terminal, TOOLS_TERMINAL_BOLD, name);
	tools_terminal_print(page->terminal, " was ");
	tools_terminal_text(page->terminal, TOOLS_TERMINAL_WORSE, "withdrawn");
	tools_output_time(catalog_value_get_text(entry, "time"), time);
	tools_terminal_print(page->terminal, " by its member on ");
	tools_terminal_text(page->terminal, TOOLS_TERMINAL_PLAIN, time);
	tools_terminal_print(page->terminal, ".\n");
	show_words(page, "Reason", reason[0] != '\0' ? reason : "not stated");
}

/* attested is the age of the attestation, or NULL. */
static int show_answer(const struct tools_call *call, const struct catalog_value *about,
		       const struct catalog_value *answer, const char *attested)
{
	const struct catalog_value *member = catalog_value_get(answer, "member");
	const struct catalog_value *current = catalog_value_get(answer, "current");
	const struct page page = {&call->out, call->lang[0] != '\0' ? call->lang : NULL, 0};
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + CATALOG_ID_BYTES_MAX + 2];
	struct catalog_buffer reference = {0};
	int r = 0, status;

	(void)snprintf(name, sizeof name, "%s/%s", catalog_value_get_text(member, "name"),
		       catalog_value_get_text(answer, "id"));
	if (current != NULL)
		tools_terminal_say(
			&call->out,
			"This is an earlier version. The newest entry is %" PRIu64 "%s.\n",
			catalog_value_get_count(current, "number"),
			catalog_value_get_bool(current, "withdrawn") ? ", a withdrawal"
			: catalog_value_get_bool(current, "open")    ? ""
								     : ", which is not open");
	if (strcmp(catalog_value_get_text(answer, "state"), "withdrawn") == 0) {
		show_withdrawn(&page, answer, name);
	} else {
		status = refer(call, about, "text", answer, &reference);
		if (status != 0)
			return status;
		r = catalog_buffer_append(&reference, "", 1);
		if (r == 0)
			r = show_listing(&page, catalog_value_get(answer, "listing"), answer,
					 (const char *)reference.bytes, name);
		catalog_buffer_close(&reference);
	}
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	show_proof(&page, answer);
	if (attested != NULL)
		show_words(&page, "Attested", attested);
	return 0;
}

/* --- which listing ------------------------------------------------------------------------- */

static struct catalog_value *make_request(const struct tools_call *call, const char *member,
					  const char *id)
{
	struct catalog_value *request = tools_call_request("show");

	catalog_map_optional(&request, "member", member);
	catalog_map_optional(&request, "id", id);
	catalog_map_optional(&request, "lang", call->lang[0] != '\0' ? call->lang : NULL);
	return request;
}

/* Ask every member for id in turn.  Returns 0 or an exit status. */
static int find_anywhere(const struct tools_call *call, struct node_client *client,
			 const struct catalog_charter *charter, const char *id,
			 struct catalog_value **ret_answer)
{
	size_t count = catalog_charter_member_count(charter);
	const struct catalog_member *first = NULL;
	struct catalog_value *answer = NULL;
	struct node_error error;
	int r;

	for (size_t i = 0; i < count; i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_value *other = NULL;

		r = node_client_call(client, make_request(call, member->name, id), &other, &error);
		if (r == -ENOENT)
			continue;
		if (r != 0) {
			catalog_value_free(answer);
			return tools_call_fail_code(call, r, &error);
		}
		if (first != NULL) {
			catalog_value_free(answer);
			catalog_value_free(other);
			return tools_call_fail(
				call, TOOLS_EXIT_USAGE,
				"several members have a listing \"%s\"; specify %s/%s or %s/%s", id,
				first->name, id, member->name, id);
		}
		first = member;
		answer = other;
	}
	if (answer == NULL)
		return tools_call_fail(
			call, TOOLS_EXIT_NOT_FOUND,
			"listing \"%s\" not found on this node; use 'fedcat search' to find ids",
			id);
	*ret_answer = answer;
	return 0;
}

/* Ask for the version that a pin names, or else for the current one.  Returns as find(). */
static int ask_version(const struct tools_call *call, struct node_client *client,
		       struct catalog_value *request, const struct catalog_entry_pin *pin,
		       struct catalog_value **answer)
{
	node_version_request(&request, pin);
	catalog_map_drop(answer);
	return tools_call_ask(call, client, request, answer);
}

/* Ask for the listing that text names.  Returns 0 or an exit status. */
static int find(const struct tools_call *call, struct node_client *client, const char *text,
		struct catalog_value **ret_answer)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1], room[TOOLS_REMOTE_LISTING_NAME_BYTES];
	struct catalog_value *status_answer = NULL;
	struct catalog_charter *charter = NULL;
	struct node_error error;
	const char *id, *own;
	struct catalog_entry_pin pin;
	int r, status = tools_remote_listing_entry(call, call->words[0], &pin);

	if (status != 0 || (status = tools_call_charter(call, &charter)) != 0)
		return status;
	status = tools_call_split(call, charter, tools_remote_listing_resolve(charter, text, room),
				  name, &id);
	if (status == 0 && name[0] != '\0') {
		status = ask_version(call, client, make_request(call, name, id), &pin, ret_answer);
		goto out;
	}
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("status"), &status_answer);
	if (status != 0)
		goto out;
	own = catalog_value_text(catalog_value_get(status_answer, "member"));
	r = -ENOENT;
	if (own != NULL)
		r = node_client_call(client, make_request(call, own, id), ret_answer, &error);
	if (r == -ENOENT)
		status = find_anywhere(call, client, charter, id, ret_answer);
	else if (r != 0)
		status = tools_call_fail_code(call, r, &error);
	if (status == 0 && pin.number > 0) {
		const struct catalog_value *member = catalog_value_get(*ret_answer, "member");

		status = ask_version(call, client,
				     make_request(call, catalog_value_get_text(member, "name"), id),
				     &pin, ret_answer);
	}
out:
	catalog_value_free(status_answer);
	catalog_charter_free(charter);
	return status;
}

/* Print the listing as a reference of the given style.  Returns 0 or an exit status. */
static int cite(const struct tools_call *call, const struct catalog_value *about, const char *style,
		const struct catalog_value *answer)
{
	struct catalog_buffer text = {0};
	int status, r;

	if (catalog_value_type(catalog_value_get(answer, "listing")) != CATALOG_VALUE_MAP)
		return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
				       "cannot cite this listing: it has been withdrawn");
	status = refer(call, about, style, answer, &text);
	if (status != 0)
		return status;
	r = isatty(STDOUT_FILENO) == 1 ? tools_output_escaped(stdout, catalog_buffer_span(&text))
	    : fwrite(text.bytes, 1, text.len, stdout) != text.len ? -EIO
								  : 0;
	if (r != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot write the citation: %s",
					 strerror(-r));
	catalog_buffer_close(&text);
	return status;
}

static int print(const struct tools_call *call, const struct catalog_value *about,
		 const struct catalog_value *answer, const char *attested)
{
	const char *style = tools_call_option(call, "cite");

	if (style != NULL)
		return cite(call, about, style, answer);
	return call->json ? tools_call_print_json(call, answer)
			  : show_answer(call, about, answer, attested);
}

static int show_local(const struct tools_call *call, const char *name)
{
	struct catalog_value *answer = NULL, *about = NULL;
	struct node_client *client;
	int status;

	status = tools_call_open(call, &client);
	if (status != 0)
		return status;
	status = find(call, client, name, &answer);
	if (status == 0 && (!call->json || tools_call_option(call, "cite") != NULL))
		status = tools_call_ask(call, client, tools_call_request("status"), &about);
	if (status == 0)
		status = print(call, about, answer, NULL);
	if (status == 0 && catalog_value_get_bool(answer, "verification_pending"))
		status = tools_call_fail_code(
			call, -EAGAIN,
			&(struct node_error){.text = "cannot verify this listing yet: its member's "
						     "log is still arriving; try again later"});
	if (status == 0 && !catalog_value_get_bool(answer, "verified"))
		status = tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
					 "verification of this listing failed; do not rely on it");
	catalog_value_free(about);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

int tools_command_show_run(const struct tools_call *call)
{
	char attested[TOOLS_REMOTE_LISTING_AGE_BYTES];
	struct tools_remote_listing listing;
	struct tools_remote_page page;
	char name[sizeof page.member + sizeof page.id];
	int status;

	if (!tools_remote_node_is_wanted(call) && !tools_remote_page_read(call->words[0], &page))
		return show_local(call, call->words[0]);
	status = tools_remote_listing_fetch(call, call->words[0], &listing);
	if (status == 0 && listing.is_remote) {
		tools_remote_listing_age(listing.attested_s, attested);
		status = print(call, listing.about, listing.answer, attested);
	} else if (status == 0) { /* the local node knows more than a receipt proves */
		(void)snprintf(name, sizeof name, "%s/%s", listing.member->name,
			       catalog_value_get_text(listing.answer, "id")); /* it fits */
		status = show_local(call, name);
	}
	tools_remote_listing_close(&listing);
	return status;
}
