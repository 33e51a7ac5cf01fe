#include "catalog/export/cite.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/export/datacite.h"
#include "catalog/export/facts.h"
#include "catalog/export/make.h"
#include "catalog/export/person.h"
#include "catalog/base/json.h"

/* What all styles say. */
struct reference {
	const struct catalog_export_item *item;
	const struct catalog_value *creators; /* may be empty: then the publisher */
	const char *title, *publisher, *date, *version;
	const char *member;  /* NULL if the publisher names it */
	const char *address; /* on the web; may be NULL */
	const char *pinned;  /* the version's page, unless it is the address; may be NULL */
	const char *receipt; /* of the entry, if that is known; may be NULL */
	bool has_doi;
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES];
	char site[CATALOG_EXPORT_FACTS_LABEL_BYTES]; /* of a publisher without a name */
	char year[5];                                /* "" if nothing tells when */
	/* "Catalogue entry 41-HASH"; "" if the entry is unknown or its page is cited. */
	char entry[80];
	struct catalog_buffer *buffer;
	int error; /* 0, -ENOMEM; then nothing more is written */
};

static void put_n(struct reference *reference, const char *text, size_t len)
{
	if (reference->error == 0)
		reference->error = catalog_buffer_append(reference->buffer, text, len);
}

static void put(struct reference *reference, const char *text)
{
	put_n(reference, text, strlen(text));
}

#define BLANKS " \r\n\t"

/* Text with one space for each run of blanks between its words. */
static void put_words(struct reference *reference, const char *text, const char *blanks)
{
	text += strspn(text, blanks);
	while (*text != '\0') {
		size_t len = strcspn(text, blanks);

		put_n(reference, text, len);
		text += len + strspn(text + len, blanks);
		put(reference, *text != '\0' ? " " : "");
	}
}

/* Text on one line, with single blanks: "  - " would be the end of a tag to some readers of RIS. */
static void put_line(struct reference *reference, const char *text)
{
	put_words(reference, text, BLANKS);
}

/* A creator, or the publisher if there is none; may be NULL. */
static const struct catalog_value *agent_at(const struct reference *reference, size_t i)
{
	return catalog_value_count(reference->creators) > 0
		       ? catalog_value_at(reference->creators, i, NULL)
		       : catalog_value_get(reference->item->listing, "publisher");
}

/* Each creator's name, the publisher's if there is none. */
static const char *creator_at(const struct reference *reference, size_t i)
{
	const char *name = catalog_export_facts_name(agent_at(reference, i));

	return name != NULL && catalog_value_count(reference->creators) > 0 ? name
									    : reference->publisher;
}

/* The same, with a person's family name first.  The result may point into person. */
static const char *author_at(const struct reference *reference, size_t i,
			     struct catalog_export_person *person)
{
	/* Only a person has an inverted name. */
	(void)catalog_export_person_read(agent_at(reference, i), person);
	return person->inverted[0] != '\0' ? person->inverted : creator_at(reference, i);
}

static size_t creator_count(const struct reference *reference)
{
	return catalog_value_count(reference->creators);
}

/* Whether the publisher stands there as the one creator already. */
static bool is_own_publisher(const struct reference *reference)
{
	return creator_count(reference) == 0 ||
	       (creator_count(reference) == 1 &&
		strcmp(creator_at(reference, 0), reference->publisher) == 0);
}

/* --- text --------------------------------------------------------------------------------- */

static void write_text(struct reference *reference)
{
	struct catalog_export_person person;

	for (size_t i = 0; i < creator_count(reference); i++) {
		put(reference, i > 0 ? "; " : "");
		put_line(reference, author_at(reference, i, &person));
	}
	if (creator_count(reference) == 0)
		put_line(reference, reference->publisher);
	put(reference, " (");
	put(reference, reference->year[0] != '\0' ? reference->year : "n.d.");
	put(reference, "). ");
	put_line(reference, reference->title);
	if (reference->version != NULL) {
		put(reference, " (Version ");
		put_line(reference, reference->version);
		put(reference, ")");
	}
	put(reference, " [Data set]. ");
	if (reference->entry[0] != '\0') {
		put(reference, reference->entry);
		put(reference, ". ");
	}
	if (!is_own_publisher(reference)) {
		put_line(reference, reference->publisher);
		put(reference, ". ");
	}
	if (reference->member != NULL) {
		put_line(reference, reference->member);
		put(reference, ". ");
	}
	/* The URN is too long for a page of references, unless there is nothing else. */
	put(reference, reference->address != NULL ? reference->address
						  : catalog_export_facts_address(reference->item));
	if (reference->pinned != NULL) {
		put(reference, " Cited version: ");
		put(reference, reference->pinned);
	}
	put(reference, "\n");
}

/* --- BibTeX ------------------------------------------------------------------------------- */

static bool has_paired_braces(const char *text)
{
	ptrdiff_t depth = 0;

	for (; *text != '\0' && depth >= 0; text++)
		depth += (*text == '{') - (*text == '}');
	return depth == 0;
}

/* What TeX would read as its own stands for itself. */
static void put_tex(struct reference *reference, const char *text)
{
	/* BibTeX counts braces, also after a backslash, but Pandoc does not know their names. */
	bool is_paired = has_paired_braces(text);
	const struct {
		char sign;
		const char *tex;
	} signs[] = {
		{'\\', "\\textbackslash{}"},
		{'~', "\\textasciitilde{}"},
		{'^', "\\textasciicircum{}"},
		{'{', is_paired ? "\\{" : "\\textbraceleft{}"},
		{'}', is_paired ? "\\}" : "\\textbraceright{}"},
		{'$', "\\$"},
		{'&', "\\&"},
		{'#', "\\#"},
		{'_', "\\_"},
		{'%', "\\%"},
		{'\n', " "},
		{'\r', " "},
		{'\t', " "},
	};

	while (*text != '\0') {
		size_t len = strcspn(text, "\\~^{}$&#_%\n\r\t");

		put_n(reference, text, len);
		text += len;
		for (size_t i = 0; *text != '\0' && i < sizeof signs / sizeof *signs; i++)
			if (signs[i].sign == *text) {
				put(reference, signs[i].tex);
				break;
			}
		text += *text != '\0';
	}
}

/* Styles neither divide text in braces nor change its case, unless it starts with a backslash. */
static void put_protected(struct reference *reference, const char *text)
{
	put(reference, strcspn(text, "\\~^{}$&#_%") == 0 ? "{{}" : "{");
	put_tex(reference, text);
	put(reference, "}");
}

/* Whether text has the word that separates the elements of a list. */
static bool has_and(const char *text)
{
	while (*text != '\0') {
		size_t len = strcspn(text, BLANKS);

		if (len == 3 && strncasecmp(text, "and", len) == 0)
			return true;
		text += len + strspn(text + len, BLANKS);
	}
	return false;
}

/* Whether text may have a capital letter after its first character. */
static bool has_capitals(const char *text)
{
	for (size_t i = 1; text[0] != '\0' && text[i] != '\0'; i++)
		if ((text[i] >= 'A' && text[i] <= 'Z') || (unsigned char)text[i] >= 0x80)
			return true;
	return false;
}

static void put_field(struct reference *reference, const char *name, const char *text,
		      bool is_protected)
{
	if (text == NULL || text[0] == '\0')
		return;
	put(reference, ",\n  ");
	put(reference, name);
	put(reference, " = {");
	(is_protected ? put_protected : put_tex)(reference, text);
	put(reference, "}");
}

/* Whether an address, which may be NULL, can be written as it is, for \url. */
static bool is_verbatim(const char *url)
{
	return url != NULL && strpbrk(url, "\\{}") == NULL;
}

static void put_address(struct reference *reference, const char *name, const char *url)
{
	if (!is_verbatim(url))
		return;
	put(reference, ",\n  ");
	put(reference, name);
	put(reference, " = {");
	put(reference, url);
	put(reference, "}");
}

static void put_name_part(struct reference *reference, const char *before, const char *part)
{
	if (part[0] == '\0')
		return;
	put(reference, before);
	(has_and(part) || strchr(part, ',') != NULL ? put_protected : put_tex)(reference, part);
}

/* "de Vries, Jr., Ann".  The name of any other agent is kept in one piece. */
static void put_author(struct reference *reference, size_t i)
{
	struct catalog_export_person person;

	if (!catalog_export_person_read(agent_at(reference, i), &person)) {
		put_protected(reference, creator_at(reference, i));
	} else if (person.given[0] == '\0') {
		put_name_part(reference, "", author_at(reference, i, &person));
	} else {
		put_name_part(reference, "", person.particle);
		put_name_part(reference, person.particle[0] != '\0' ? " " : "", person.family);
		put_name_part(reference, ", ", person.suffix);
		put_name_part(reference, ", ", person.given);
	}
}

/* Add an address, which may be NULL, to the note.  biblatex passes a note to a macro, and \url then
 * no longer protects % and #. */
static void put_link(struct reference *reference, const char *before, const char *url)
{
	bool is_safe;

	if (url == NULL)
		return;
	is_safe = is_verbatim(url) && strpbrk(url, "%#^") == NULL;
	put(reference, before);
	put(reference, is_safe ? "\\url{" : "\\texttt{");
	(is_safe ? put : put_tex)(reference, url);
	put(reference, "}");
}

/* The standard styles print the note of @misc, but neither its url nor its doi. */
static void put_note(struct reference *reference)
{
	put(reference, ",\n  note = {");
	put_link(reference, "", reference->address);
	put_link(reference, ". Cited version: ", reference->pinned);
	if (!reference->has_doi) {
		put(reference, reference->address != NULL ? ". " : "");
		put_tex(reference, reference->item->urn);
	}
	if (reference->entry[0] != '\0') {
		put(reference, ". ");
		put(reference, reference->entry);
	}
	put_link(reference, ". Receipt: ", reference->receipt);
	put(reference, "}");
}

static void write_bibtex(struct reference *reference)
{
	put(reference, "@misc{");
	put(reference, reference->item->slug);
	put(reference, ",\n  author = {");
	for (size_t i = 0; i == 0 || i < creator_count(reference); i++) {
		put(reference, i > 0 ? " and " : "");
		put_author(reference, i);
	}
	put(reference, "}");
	put_field(reference, "title", reference->title, has_capitals(reference->title));
	put_field(reference, "year", reference->year, false);
	put_field(reference, "publisher", reference->publisher, has_and(reference->publisher));
	put_field(reference, "organization", reference->member, true);
	put_field(reference, "version", reference->version, false);
	if (reference->has_doi)
		put_address(reference, "doi", reference->doi);
	put_address(reference, "url", reference->address);
	put_note(reference);
	put(reference, "\n}\n");
}

/* --- RIS ---------------------------------------------------------------------------------- */

static void put_tag(struct reference *reference, const char *tag, const char *text)
{
	if (text == NULL || text[0] == '\0')
		return;
	put(reference, tag);
	put(reference, "  - ");
	put_line(reference, text);
	put(reference, "\r\n");
}

/* Readers divide an author at the first comma, so only a person's name may have one. */
static void put_ris_author(struct reference *reference, size_t i)
{
	struct catalog_export_person person;
	bool is_person = catalog_export_person_read(agent_at(reference, i), &person);

	put(reference, "AU  - ");
	put_words(reference, author_at(reference, i, &person), is_person ? BLANKS : BLANKS ",");
	put(reference, "\r\n");
}

static void write_ris(struct reference *reference)
{
	const struct catalog_value *keywords =
		catalog_value_get(reference->item->listing, "keyword");

	put(reference, "TY  - DATA\r\n");
	for (size_t i = 0; i == 0 || i < creator_count(reference); i++)
		put_ris_author(reference, i);
	put_tag(reference, "TI", reference->title);
	put_tag(reference, "PY", reference->year);
	put_tag(reference, "PB", reference->publisher);
	put_tag(reference, "DB", reference->member);
	put_tag(reference, "ET", reference->version);
	put_tag(reference, "DO", reference->has_doi ? reference->doi : NULL);
	put_tag(reference, "UR", reference->address);
	put_tag(reference, "AB",
		catalog_value_get(reference->item->listing, "description") != NULL
			? catalog_export_facts_description(reference->item)
			: NULL);
	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		const struct catalog_value *list = catalog_value_at(keywords, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list); k++)
			put_tag(reference, "KW",
				catalog_value_text(catalog_value_at(list, k, NULL)));
	}
	if (reference->pinned != NULL) {
		put(reference, "N1  - Cited version: ");
		put(reference, reference->pinned);
		put(reference, "\r\n");
	}
	put_tag(reference, "N1", reference->has_doi ? NULL : reference->item->urn);
	put_tag(reference, "N1", reference->entry);
	put_tag(reference, "N1", reference->receipt);
	put(reference, "ER  - \r\n");
}

/* --- CSL-JSON ----------------------------------------------------------------------------- */

/* {"date-parts": [[2025, 3, 1]]}. */
static struct catalog_value *make_date(struct catalog_export_make *maker, const char *date)
{
	struct catalog_value *issued = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_value *parts = catalog_map_check(&maker->error, catalog_value_new_list());
	struct catalog_value *list = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t at = 0; parts != NULL && at < 10 && strlen(date) > at; at += at == 0 ? 5 : 3)
		catalog_map_push(&maker->error, parts,
				 catalog_value_new_int(strtol(date + at, NULL, 10)));
	if (list != NULL)
		catalog_map_push(&maker->error, list, parts);
	if (issued != NULL)
		catalog_map_put(&maker->error, issued, "date-parts", list);
	return issued;
}

static void set_text(struct catalog_export_make *maker, struct catalog_value *map, const char *name,
		     const char *text)
{
	if (text != NULL && text[0] != '\0')
		catalog_map_put(&maker->error, map, name, catalog_value_new_string(text));
}

static struct catalog_value *make_author(struct catalog_export_make *maker,
					 const struct reference *reference, size_t i)
{
	struct catalog_export_person person;
	const char *name = author_at(reference, i, &person);
	struct catalog_value *author;

	if (person.family[0] == '\0')
		return catalog_export_make_pair(maker, "literal", name, NULL, NULL);
	author = catalog_export_make_pair(maker, "family", person.family, NULL, NULL);
	set_text(maker, author, "given", person.given);
	set_text(maker, author, "non-dropping-particle", person.particle);
	set_text(maker, author, "suffix", person.suffix);
	return author;
}

/* A note must not start with the URN, because citation processors take "urn:" for a variable. */
static void set_note(struct catalog_export_make *maker, const struct reference *reference,
		     struct catalog_value *map)
{
	const char *name = reference->has_doi ? reference->receipt : reference->item->urn;
	const char *version = reference->pinned != NULL ? reference->pinned : reference->entry;
	const char *separator = version[0] != '\0' ? ". " : "Identifier ";
	struct catalog_buffer note = {0};

	if (catalog_buffer_print(
		    &note, "%s%s%s%s%c", reference->pinned != NULL ? "Cited version: " : "",
		    version, name != NULL ? separator : "", name != NULL ? name : "", '\0') == 0)
		set_text(maker, map, "note", (const char *)note.bytes);
	else
		maker->error = -ENOMEM;
	catalog_buffer_close(&note);
}

static void write_csl(struct reference *reference)
{
	struct catalog_export_make maker = {0};
	struct catalog_value *item =
		catalog_export_make_pair(&maker, "type", "dataset", "id", reference->item->slug);
	struct catalog_value *list = catalog_map_check(&maker.error, catalog_value_new_list());
	struct catalog_value *authors = catalog_map_check(&maker.error, catalog_value_new_list());
	size_t count = creator_count(reference);

	for (size_t i = 0; authors != NULL && i < (count > 0 ? count : 1); i++)
		catalog_map_push(&maker.error, authors, make_author(&maker, reference, i));
	if (item != NULL && list != NULL) {
		catalog_map_put(&maker.error, item, "author", authors);
		set_text(&maker, item, "title", reference->title);
		set_text(&maker, item, "publisher", reference->publisher);
		set_text(&maker, item, "archive", reference->member);
		set_text(&maker, item, "version", reference->version);
		set_text(&maker, item, "DOI", reference->has_doi ? reference->doi : NULL);
		set_text(&maker, item, "URL", reference->address);
		set_text(&maker, item, "abstract",
			 catalog_export_facts_description(reference->item));
		set_note(&maker, reference, item);
		if (reference->date[0] != '\0')
			catalog_map_put(&maker.error, item, "issued",
					make_date(&maker, reference->date));
		catalog_map_push(&maker.error, list, item);
	}
	if (reference->error == 0)
		reference->error = maker.error;
	if (reference->error == 0)
		reference->error =
			catalog_json_write(list, CATALOG_JSON_INDENTED, reference->buffer);
	put(reference, "\n");
	catalog_value_free(list);
}

/* Find the publisher and the date.  The day of signing is no date of publication. */
static void attribute(struct reference *reference)
{
	const struct catalog_export_item *item = reference->item;
	const struct catalog_value *agent = catalog_value_get(item->listing, "publisher");
	const char *member = item->member_title != NULL ? item->member_title : item->member;

	reference->publisher = catalog_export_facts_label(agent, "en", NULL, reference->site);
	if (reference->publisher == NULL)
		reference->publisher = member;
	if (!reference->has_doi && strcasestr(reference->publisher, member) == NULL)
		reference->member = member;
	(void)snprintf(reference->year, sizeof reference->year, "%.4s", reference->date);
}

/* Make a URL of the node, which may be NULL, lead to the item's entry.  The result may be in room.
 */
static const char *pin(struct reference *reference, const char *url, struct catalog_buffer *room)
{
	if (url == NULL || strchr(url, '?') != NULL || reference->error != 0)
		return url;
	reference->error =
		catalog_buffer_print(room, "%s?entry=%s%c", url, reference->item->pin, '\0');
	return reference->error == 0 ? (const char *)room->bytes : url;
}

/* Name the item's version by its page, or else by its pin alone.  The results may be in the rooms.
 */
static void name_version(struct reference *reference, struct catalog_buffer *page_room,
			 struct catalog_buffer *receipt_room)
{
	const struct catalog_export_item *item = reference->item;

	reference->receipt = pin(reference, item->receipt, receipt_room);
	if (item->page == NULL)
		(void)snprintf(reference->entry, sizeof reference->entry, "Catalogue entry %s",
			       item->pin); /* it fits */
	else if (reference->address == NULL || strcmp(reference->address, item->page) == 0)
		reference->address = pin(reference, item->page, page_room);
	else
		reference->pinned = pin(reference, item->page, page_room);
}

int catalog_export_cite_write(enum catalog_export_cite_style style,
			      const struct catalog_export_item *item, struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	char link[CATALOG_EXPORT_FACTS_LINK_BYTES];
	struct catalog_buffer page = {0}, receipt = {0};
	struct reference reference = {
		.item = item,
		.creators = catalog_value_get(item->listing, "creator"),
		.title = catalog_export_facts_title(item),
		.date = catalog_export_facts_date(item),
		.version = catalog_value_text(catalog_value_get(item->listing, "version")),
		.address = catalog_export_facts_link(item, link),
		.receipt = item->receipt,
		.buffer = buffer,
	};

	reference.has_doi = catalog_export_facts_doi(item, reference.doi);
	attribute(&reference);
	if (item->pin != NULL)
		name_version(&reference, &page, &receipt);
	switch (style) {
	case CATALOG_EXPORT_CITE_TEXT: write_text(&reference); break;
	case CATALOG_EXPORT_CITE_BIBTEX: write_bibtex(&reference); break;
	case CATALOG_EXPORT_CITE_RIS: write_ris(&reference); break;
	case CATALOG_EXPORT_CITE_CSL: write_csl(&reference); break;
	case CATALOG_EXPORT_CITE_DATACITE:
		reference.error = catalog_export_datacite_write(item, buffer);
		break;
	}
	if (reference.error < 0)
		buffer->len = len;
	catalog_buffer_close(&page);
	catalog_buffer_close(&receipt);
	return reference.error;
}
