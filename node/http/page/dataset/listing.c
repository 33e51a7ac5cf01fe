#include "node/http/page/dataset/listing.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "catalog/base/quote.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/export/facts.h"
#include "catalog/format/contact.h"
#include "catalog/model/file.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "catalog/model/shown.h"
#include "catalog/model/translations.h"
#include "catalog/search/text/readable.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/trust.h"
#include "node/http/page/dataset/columns.h"
#include "node/http/page/dataset/facts.h"
#include "node/http/page/dataset/files.h"
#include "node/http/page/dataset/preview.h"
#include "node/http/page/dataset/report.h"
#include "node/http/page/dataset/versions.h"
#include "node/http/page/fee.h"
#include "node/http/page/language.h"
#include "node/http/page/names.h"
#include "node/http/page/prose.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/terms.h"
#include "node/http/reply.h"
#include "node/source/derived.h"

#define LIKE       5   /* other datasets like it */
#define LONG_TITLE 140 /* bytes: longer ones stand in smaller letters */
#define LONG_TEXT  500 /* bytes: a longer description is folded, so that the action is near */

/* --- code snippets ---------------------------------------------------------------------------- */

/* "Use this dataset" on a listing's page. */

#define ALPHANUMERIC   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define NAME_BYTES_MAX 80
#define FILES_MAX      50                  /* that are considered for the example */
#define OTHER_FORMATS  "geojson gpkg json" /* which need not hold a table */

/* The formats that snippets.html has code for, in order of preference. */
static const char *const formats[] = {"csv", "tsv",     "parquet", "xlsx",   "xls", "ods",
				      "dta", "geojson", "gpkg",    "ndjson", "json"};
static const char *const archives[] = {"7z", "bz2", "gz", "rar", "tar", "tgz", "xz", "zip", "zst"};

#define FORMATS  (sizeof formats / sizeof *formats)
#define ARCHIVES (sizeof archives / sizeof *archives)

struct file {
	const struct catalog_value *distribution;
	const char *url;
	char name[NAME_BYTES_MAX + 1]; /* "" if the URL has none that is safe */
	size_t format;                 /* an index of formats, or FORMATS */
};

static size_t find_word(const char *const *words, size_t count, struct catalog_span word)
{
	for (size_t i = 0; i < count; i++)
		if (strlen(words[i]) == word.len &&
		    strncasecmp(words[i], (const char *)word.bytes, word.len) == 0)
			return i;
	return count;
}

/* Copy the last segment of the path, if it is a plain file name that is no option and not hidden.
 */
static void read_name(struct file *file)
{
	struct catalog_span last = catalog_url_last(catalog_url_split(file->url).path, "/");
	const char *name = (const char *)last.bytes;
	size_t len = last.len;

	if (len <= NAME_BYTES_MAX && strspn(name, ALPHANUMERIC) > 0 &&
	    strspn(name, ALPHANUMERIC "._-") == len)
		memcpy(file->name, name, len);
}

static size_t find_format(const struct catalog_value *one, const char *name)
{
	const char *dot = strrchr(name, '.'), *suffix = dot != NULL ? dot + 1 : "";
	const char *text = catalog_value_get_text(one, "format");
	struct catalog_span ending = {(const uint8_t *)suffix, strlen(suffix)};
	/* A format may have several extensions, such as "jsonl" and "ndjson". */
	struct catalog_span format = catalog_format_find(suffix, ending.len);
	size_t by_name = find_word(formats, FORMATS, format), stated;

	if (find_word(archives, ARCHIVES, ending) < ARCHIVES)
		return FORMATS;
	if (text[0] == '\0')
		text = catalog_value_get_text(one, "mediaType");
	stated = find_word(formats, FORMATS, catalog_format_find(text, strlen(text)));
	/* Catalogues say "Excel" for both of its formats, but several formats end in ".json". */
	if (by_name == FORMATS || (stated < FORMATS && strcasecmp(suffix, "json") == 0))
		return stated;
	return by_name;
}

static bool read_file(const struct catalog_value *listing, const struct catalog_value *one,
		      struct file *ret_file)
{
	const char *url = catalog_scanned_url(one);

	if (!catalog_file_is(listing, one))
		return false;
	*ret_file = (struct file){.url = url};
	read_name(ret_file);
	ret_file->format = find_format(one, ret_file->name);
	return true;
}

static bool choose_file(const struct node_files_access *access, const struct catalog_value *listing,
			struct file *ret_file)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	bool is_found = false;

	for (size_t i = 0; i < catalog_value_count(files) && i < FILES_MAX; i++) {
		const struct catalog_value *one = catalog_value_at(files, i, NULL);
		struct file file;

		if (!catalog_attached_is_sample(listing, one) && read_file(listing, one, &file) &&
		    (!is_found || file.format < ret_file->format) &&
		    node_derived_is_public_file(one) && !node_files_is_withheld(access, one) &&
		    !node_files_is_replaced(access, one)) {
			*ret_file = file;
			ret_file->distribution = one;
			is_found = true;
		}
	}
	return is_found;
}

/* Add text, which was written with the result r, as a word of the shell.  Closes text. */
static void take_word(struct node_view *view, const char *key, struct catalog_buffer *text, int r)
{
	struct catalog_buffer word = {0};

	if (r == 0)
		r = catalog_buffer_append(text, "", 1);
	if (r == 0)
		r = catalog_quote_shell((const char *)text->bytes, &word);
	node_page_take(view, key, &word, r);
	catalog_buffer_close(text);
}

/* Add the values that differ from the defaults of pandas and R.  catalog_scanned_read() accepts
 * no character in a dialect that could end a string literal. */
static void add_dialect(struct node_view *view, const struct catalog_value *listing,
			const struct file *file, const char *format)
{
	struct catalog_scanned scan = {0};
	struct catalog_dialect *dialect = &scan.dialect;
	struct catalog_buffer sheet = {0};

	(void)catalog_scanned_read(file->distribution, &scan); /* else all is unknown */
	if (dialect->delimiter[0] == '\0' && strcmp(format, "tsv") == 0)
		dialect->delimiter[0] = '\t';
	if (dialect->delimiter[0] != ',')
		node_view_text(view, "delimiter",
			       dialect->delimiter[0] == '\t' ? "\\t" : dialect->delimiter);
	/* R skips the byte order mark of UTF-16LE only under this spelling. */
	for (char *c = dialect->encoding; *c != '\0'; c++)
		*c = (char)toupper((unsigned char)*c);
	/* The scan's Big5 is that of Windows.  Python's codec of this name has fewer characters. */
	if (strcmp(dialect->encoding, "BIG5") == 0)
		node_view_text(view, "encoding", "CP950");
	else if (strcmp(dialect->encoding, "UTF-8") != 0)
		node_view_text(view, "encoding", dialect->encoding);
	if (catalog_value_get_text(scan.table, "sheet")[0] != '\0') /* R has the same escapes */
		node_page_take(
			view, "sheet", &sheet,
			catalog_quote_python(catalog_value_get_text(scan.table, "sheet"), &sheet));
	else
		node_view_flag(view, "all_sheets",
			       catalog_value_get_int(scan.table, "sheets", 1) > 1);
	node_view_flag(view, "typed", catalog_value_count(catalog_scanned_columns(&scan)) > 0);
	node_columns_add_texts(view, listing, file->distribution, &scan);
	node_view_flag(view, "decimal_comma", dialect->decimal[0] == ',');
	if (dialect->header_row > 1)
		node_view_print(view, "skip", "%u", (unsigned)dialect->header_row - 1);
}

static void add_file(struct node_view *view, const struct catalog_value *listing,
		     const struct file *file)
{
	const char *format = file->format < FORMATS ? formats[file->format] : "";
	const char *dot = strrchr(file->name, '.');
	struct catalog_buffer word = {0}, literal = {0};

	take_word(view, "url_word", &word, catalog_quote_url(file->url, &word));
	node_page_take(view, "url_string", &literal, catalog_quote_url(file->url, &literal));
	node_view_text(view, "format", format);
	add_dialect(view, listing, file, format);
	node_view_flag(view, "tabular",
		       format[0] != '\0' && !catalog_one_of_words(format, OTHER_FORMATS));
	node_view_flag(view, "globs", strpbrk(file->url, "[]{}") != NULL);
	/* A name such as "export.php" or "pandas.py" does not describe the data. */
	if (format[0] != '\0' && (dot == NULL || strcasecmp(dot + 1, format) != 0))
		node_view_print(view, "file_name", "data.%s", format);
	else
		node_view_text(view, "file_name", dot != NULL ? file->name : "data");
}

/* Add the data of snippets.html, unless the listing has no file that anyone can download. */
static void add_snippets(struct node_page *page, const struct node_listing_answers *answers,
			 const struct node_files_access *access)
{
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	const struct catalog_value *member = catalog_value_get(answers->show, "member");
	struct catalog_buffer name = {0}, base = {0}, id = {0}, node = {0};
	struct file file = {0};
	struct node_view *view;

	if (catalog_contact_needs_request(listing) || !choose_file(access, listing, &file) ||
	    !node_derived_is_public_listing(listing))
		return;
	view = node_view_map(page->view, "snippets");
	/* This is never an option: a member's name does not start with "-". */
	take_word(view, "listing_word", &name,
		  catalog_buffer_print(&name, "%s/%s", catalog_value_get_text(member, "name"),
				       catalog_value_get_text(answers->show, "id")));
	if (answers->base != NULL && answers->base[0] != '\0') {
		take_word(view, "node_word", &base, catalog_quote_url(answers->base, &base));
		node_page_take(view, "node_string", &node, catalog_quote_url(answers->base, &node));
	}
	node_view_text(view, "member_string", catalog_value_get_text(member, "name"));
	node_page_take(view, "id_string", &id,
		       catalog_quote_python(catalog_value_get_text(answers->show, "id"), &id));
	node_view_flag(view, "several",
		       catalog_value_count(catalog_value_get(listing, "distribution")) > 1);
	node_view_flag(view, "loopback", answers->is_local && node_preview_is_loopback(file.url));
	add_file(view, listing, &file);
}

/* --- the page --------------------------------------------------------------------------------- */

/* Add a property in the reader's language.  A machine translation has the original beside it. */
static void add_text(const struct node_page *page, const struct catalog_value *listing,
		     const char *property, const char *key, const char *original_key,
		     size_t long_bytes)
{
	struct catalog_readable shown = catalog_readable_choose(listing, property, page->texts);
	bool is_machine = shown.machine.text != NULL;
	const char *text = is_machine ? shown.machine.text : shown.text;
	struct node_view *view;

	if (text == NULL) {
		node_view_flag(page->view, key, false);
		return;
	}
	view = node_view_map(page->view, key);
	node_view_text(view, "text", text);
	node_language_mark(page, view,
			   node_language_of_text(text, is_machine ? shown.machine.to : shown.tag,
						 node_language_of_listing(listing)));
	node_view_flag(view, "long", strlen(text) > long_bytes);
	if (is_machine)
		node_page_original(view, original_key, shown.text, shown.tag, shown.machine.from);
}

static void add_heading(const struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	const struct catalog_value *title = catalog_value_get(listing, "title");

	if (catalog_listing_text(title, page->texts, NULL) != NULL)
		add_text(page, listing, "title", "heading", "original_title", LONG_TITLE);
	else
		node_view_text(node_view_map(page->view, "heading"), "text",
			       catalog_value_get_text(show, "id"));
}

static void add_language(struct node_view *list, const char *tag, const char *title,
			 const char *description)
{
	struct node_view *view = node_view_map(list, NULL);

	node_page_lang(view, tag);
	node_view_text(view, "title", title);
	node_view_text(view, "text", description);
}

/* Title and description in all languages but those shown: a catalogue may translate one alone. */
static void add_other_languages(const struct node_page *page, const struct catalog_value *listing)
{
	const struct catalog_value *title = catalog_value_get(listing, "title");
	const struct catalog_value *description = catalog_value_get(listing, "description");
	const char *shown = catalog_readable_choose(listing, "title", page->texts).tag;
	const char *described = catalog_readable_choose(listing, "description", page->texts).tag;
	const char *tag, *text;
	struct node_view *list = node_view_list(page->view, "languages");

	shown = shown != NULL ? shown : "";
	described = described != NULL ? described : "";
	if (catalog_value_count(title) < 2 && catalog_value_count(description) < 2)
		return;
	node_view_flag(page->view, "multilingual", true);
	for (size_t i = 0; i < catalog_value_count(title); i++) {
		text = catalog_value_text(catalog_value_at(title, i, &tag));
		if (strcmp(tag, shown) != 0)
			add_language(list, tag, text,
				     catalog_value_text(catalog_value_get(description, tag)));
	}
	for (size_t i = 0; i < catalog_value_count(description); i++) {
		text = catalog_value_text(catalog_value_at(description, i, &tag));
		if (strcmp(tag, described) != 0 &&
		    (strcmp(tag, shown) == 0 || catalog_value_get(title, tag) == NULL))
			add_language(list, tag, NULL, text);
	}
}

/* Add the data of kept.html.  These texts are never translated. */
static void add_kept_columns(const struct node_page *page, const struct catalog_value *listing)
{
	struct node_view *list = node_view_list(page->view, "kept_columns");
	struct catalog_shown all[CATALOG_SHOWN_MAX];
	size_t count = catalog_shown_read(listing, all);
	const char *context = count > 0 ? node_language_of_listing(listing) : NULL;
	struct catalog_buffer text = {0};

	for (size_t i = 0; i < count; i++) {
		struct node_view *view = node_view_map(list, NULL);

		text.len = 0;
		if (catalog_shown_write(&all[i], &text) != 0) {
			node_view_fail(list);
			break;
		}
		node_view_text(view, "label", all[i].heading);
		node_view_text(view, "heading_lang",
			       node_language_of_text(all[i].heading, NULL, context));
		node_view_text(view, "text", (const char *)text.bytes);
		node_view_text(view, "lang",
			       node_language_of_text((const char *)text.bytes, NULL, context));
		node_view_flag(view, "long", text.len - 1 > LONG_TEXT);
	}
	catalog_buffer_close(&text);
}

/* A part of the listing that has no section of its own, as JSON. */
static void add_json(struct node_view *view, const struct catalog_value *listing, const char *key)
{
	const struct catalog_value *value = catalog_value_get(listing, key);
	struct catalog_value *rest = NULL;
	struct catalog_shown shown[CATALOG_SHOWN_MAX];
	struct catalog_buffer json = {0};

	if ((catalog_value_get(value, CATALOG_TRANSLATIONS_KEY) != NULL ||
	     catalog_value_get(value, CATALOG_SHOWN_KEY) != NULL ||
	     catalog_value_get(value, CATALOG_TERMS_SAMPLE) != NULL) &&
	    (value = rest = catalog_value_clone(value)) != NULL) {
		catalog_value_free(catalog_value_take(rest, CATALOG_TRANSLATIONS_KEY));
		catalog_value_free(catalog_value_take(rest, CATALOG_TERMS_SAMPLE));
		catalog_value_free(catalog_value_take(rest, CATALOG_SHOWN_KEY));
		for (size_t i = catalog_shown_read(listing, shown); i-- > 0;)
			catalog_value_free(catalog_value_take(rest, shown[i].heading));
	}
	if (catalog_value_count(value) > 0)
		node_page_take(view, key, &json,
			       catalog_json_write(value, CATALOG_JSON_INDENTED, &json));
	catalog_value_free(rest);
}

/* The data that the pages of current and withdrawn listings share: the member, the proof, the
 * history and similar datasets. */
static void add_common(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *member = catalog_value_get(show, "member");
	struct node_view *view = page->view;
	char file_id[CATALOG_ID_BYTES_MAX + 1];

	node_view_copy(
		node_names_add_member(page, view, "owner", catalog_value_get_text(member, "name")),
		catalog_value_get(answers->member, "details"), "other_title");
	node_view_copy(view, show, "id verified verification_pending");
	(void)snprintf(file_id, sizeof file_id, "%s", catalog_value_get_text(show, "id"));
	node_http_reply_file_id(file_id);
	node_view_text(view, "file_id", file_id);
	if (answers->base != NULL && answers->base[0] != '\0') {
		struct catalog_buffer url = {0};

		take_word(view, "client_word", &url,
			  catalog_buffer_print(&url, "%s/python/fedcat.tar.gz", answers->base));
	}
	node_view_text(view, "feed_lang", page->texts[0] != '\0' ? page->texts : "en");
	node_page_terminator(view, CATALOG_ADDRESS_API, catalog_value_get_text(show, "id"));
	node_view_text(view, "member", catalog_value_get_text(member, "title"));
	node_view_time(view, "date", NODE_VIEW_DATE,
		       catalog_value_get_text(catalog_value_get(show, "entry"), "time"));
	node_view_text(view, "why", catalog_value_get_text(show, "verification"));
	node_view_flag(view, "forked",
		       strcmp(catalog_value_get_text(member, "state"), "forked") == 0);
	if (catalog_value_get_bool(member, "old") && node_trust_is_hosted(member))
		node_view_flag(view, "overdue", true);
	else if (catalog_value_get_bool(member, "old"))
		node_view_time(node_view_map(view, "silent"), "date", NODE_VIEW_DATE,
			       catalog_value_get_text(member, "current"));
	node_versions_add(page, answers->history, show);
	node_hits_add_titles(page, view, catalog_value_get(answers->like, "hits"), LIKE);
}

static bool add_dataset(struct node_page *page, const struct node_listing_answers *answers,
			const struct node_files_access *access)
{
	const struct catalog_value *show = answers->show;
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	struct node_view *view = page->view;
	bool needs_contact = node_files_add(page, show, access,
					    node_preview_add(page, show, access, answers->base,
							     answers->is_local, answers->policy));

	add_common(page, answers);
	add_heading(page, show);
	node_terms_add_statement(page, view, catalog_value_get(show, "use"), listing);
	node_fee_add(page, view,
		     catalog_value_get_text(catalog_value_get(listing, "extra"), CATALOG_TERMS_FEE),
		     catalog_value_get_text(catalog_value_get(show, "member"), "name"));
	add_text(page, listing, "description", "description", "original_text", LONG_TEXT);
	add_other_languages(page, listing);
	node_page_readable(view, "citation", answers->cite);
	node_page_reference(view, catalog_value_get_text(catalog_value_get(show, "member"), "name"),
			    catalog_value_get_text(show, "id"));
	node_facts_add(page, show, catalog_value_get(answers->member, "details"));
	add_kept_columns(page, listing);
	add_json(view, listing, "extra");
	add_json(view, listing, "original");
	return needs_contact;
}

bool node_listing_add(struct node_page *page, const struct node_listing_answers *answers)
{
	struct node_files_access access;
	bool needs_contact;

	node_files_access_init(&access, answers->show);
	needs_contact = add_dataset(page, answers, &access);
	node_files_access_close(&access);
	return needs_contact;
}

/* Add the text for the preview of a link.  Only its title can mark a machine translation. */
static void add_link_preview(const struct node_page *page, const struct catalog_value *listing,
			     const struct catalog_readable *title)
{
	struct catalog_readable shown =
		catalog_readable_choose(listing, "description", page->texts);
	struct node_view *view = node_view_map(page->view, "link_preview");
	struct catalog_buffer line = {0}, machine = {0};

	node_page_take(view, "abstract", &line,
		       shown.text != NULL ? node_prose_summarise(shown.text, &line) : 0);
	if (title->machine.text != NULL && shown.machine.text != NULL)
		node_page_take(view, "machine_abstract", &machine,
			       node_prose_summarise(shown.machine.text, &machine));
}

void node_listing_write(struct node_page *page, const struct node_listing_answers *answers)
{
	struct node_files_access access;
	const struct catalog_value *listing = catalog_value_get(answers->show, "listing");
	struct catalog_readable shown = catalog_readable_choose(listing, "title", page->texts);
	const char *title = shown.text;

	/* Search engines state no language, and should list the publisher's own title. */
	if (shown.machine.text != NULL && page->texts[0] != '\0')
		node_view_text(page->view, "machine_title", shown.machine.text);
	node_files_access_init(&access, answers->show);
	/* Only the page of the current version takes requests, because its terms decide. */
	if ((add_dataset(page, answers, &access) ||
	     catalog_value_get_bool(catalog_value_get(answers->show, "terms"), "requestable")) &&
	    catalog_value_get(answers->show, "current") == NULL)
		node_report_add_request(page, answers, title);
	add_snippets(page, answers, &access);
	node_files_access_close(&access);
	node_report_add(page, answers, title);
	add_link_preview(page, listing, &shown);
	node_page_render(page, "listing", title != NULL ? title : "");
}

void node_listing_write_gone(struct node_page *page, const struct node_listing_answers *answers)
{
	const struct catalog_value *versions = catalog_value_get(answers->history, "versions");
	const char *title = "";

	/* As it was called last, if that is still here. */
	for (size_t i = 0; i < catalog_value_count(versions) && title[0] == '\0'; i++)
		title = catalog_value_get_text(catalog_value_at(versions, i, NULL), "title");
	add_common(page, answers);
	node_view_flag(page->view, "gone", true);
	node_view_text(page->view, "last_title", title);
	node_report_add(page, answers, title);
	node_versions_add_reason(page, page->view, catalog_value_get_text(answers->show, "reason"));
	node_page_render(
		page, "withdrawn",
		node_words_text(page->words, NODE_WORDS("This dataset has been withdrawn")));
}

void node_listing_write_lost(struct node_page *page, const struct catalog_value *show)
{
	const struct catalog_value *member = catalog_value_get(show, "member");
	const struct catalog_value *listing = catalog_value_get(show, "listing");
	char site[CATALOG_EXPORT_FACTS_LABEL_BYTES];
	struct node_view *view = page->view;

	if (show != NULL) {
		(void)node_names_add_member(page, view, "owner",
					    catalog_value_get_text(member, "name"));
		node_view_copy(view, show, "id state");
		node_page_terminator(view, CATALOG_ADDRESS_PAGE,
				     catalog_value_get_text(show, "id"));
		node_view_text(view, "member", catalog_value_get_text(member, "title"));
		node_view_time(view, "date", NODE_VIEW_DATE,
			       catalog_value_get_text(catalog_value_get(show, "entry"), "time"));
		node_versions_add_reason(page, view, catalog_value_get_text(show, "reason"));
		add_heading(page, show);
		node_view_text(view, "publisher",
			       catalog_export_facts_label(catalog_value_get(listing, "publisher"),
							  page->texts, NULL, site));
	}
	node_page_render(
		page, "lost",
		node_words_text(page->words, NODE_WORDS("The cited version is not stored here")));
}
