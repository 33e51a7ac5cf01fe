#include "catalog/reader/xml/unmapped.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/placeholder.h"

#define SPACES     " \t\r\n"
#define PATH_BYTES 200
#define HASH_START UINT64_C(0xcbf29ce484222325) /* FNV-1a */
#define HASH_PRIME UINT64_C(0x100000001b3)

extern const struct catalog_wordlist catalog_list_xml_boilerplate_elements;
extern const struct catalog_wordlist catalog_list_xml_boilerplate_groups;
extern const struct catalog_wordlist catalog_list_xml_boilerplate_values;

/* --- words ----------------------------------------------------------------------------------- */

/* Spaces and punctuation, at which a reader may split or trim a text. */
static bool is_separator(uint32_t c)
{
	if (c < 0x80)
		return !(c >= '0' && c <= '9') && !((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
	return c < 0xc0 || c == 0x060c || c == 0x061b || (c >= 0x2000 && c <= 0x206f) ||
	       (c >= 0x3000 && c <= 0x3003) || c == 0xfeff || c == 0xff0c || c == 0xff1b;
}

/* Hash the next word of *text, and move *text past it.  Returns false if there is none. */
static bool next_word(const char **text, uint64_t *hash)
{
	bool has_word = false;

	while (**text != '\0') {
		uint32_t c = (unsigned char)**text;
		int len = c < 0x80 ? 1 : catalog_utf8_next(*text, strnlen(*text, 4), &c);

		*text += len > 0 ? len : 1;
		if (!is_separator(c)) {
			*hash = (*hash ^ (c < 0x80 ? c | 0x20 : c)) * HASH_PRIME;
			has_word = true;
		} else if (has_word) {
			break;
		}
	}
	return has_word;
}

/* The hash of all words as one, which is the same for 20230415 and 2023-04-15. */
static uint64_t hash_joined(const char *text)
{
	uint64_t hash = HASH_START;

	while (next_word(&text, &hash))
		continue;
	return hash;
}

/* Coordinates and sizes are numbers in a listing, whatever their spelling in the source. */
static uint64_t hash_number(double number)
{
	char text[32];

	(void)snprintf(text, sizeof text, "%.4f", number); /* a prefix is enough */
	return hash_joined(text);
}

static void add_hash(struct catalog_reader_unmapped *unmapped, uint64_t hash)
{
	if (catalog_buffer_append(&unmapped->words, &hash, sizeof hash) != 0)
		unmapped->error = -ENOMEM;
}

static void add_text(struct catalog_reader_unmapped *unmapped, const char *text)
{
	add_hash(unmapped, hash_joined(text));
	for (uint64_t hash = HASH_START; next_word(&text, &hash); hash = HASH_START)
		add_hash(unmapped, hash);
}

/* The depth of the recursion is that of the value. */
static void add_value(struct catalog_reader_unmapped *unmapped, const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);

	if (type == CATALOG_VALUE_STRING)
		add_text(unmapped, catalog_value_text(value));
	else if (type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE)
		add_hash(unmapped, hash_number(catalog_value_double(value)));
	for (size_t i = 0; i < catalog_value_count(value); i++)
		add_value(unmapped, catalog_value_at(value, i, NULL));
}

void catalog_reader_unmapped_add(struct catalog_reader_unmapped *unmapped,
				 const struct catalog_reader_build *build)
{
	add_value(unmapped, build->listing);
	add_value(unmapped, build->original);
}

void catalog_reader_unmapped_use(struct catalog_reader_unmapped *unmapped, const char *text)
{
	if (text != NULL)
		add_hash(unmapped, hash_joined(text));
}

static int compare(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static bool has_hash(const struct catalog_reader_unmapped *unmapped, uint64_t hash)
{
	return bsearch(&hash, unmapped->words.bytes, unmapped->words.len / sizeof hash, sizeof hash,
		       compare) != NULL;
}

/* Whether a text consists of numbers that are all in a listing. */
static bool has_numbers(const struct catalog_reader_unmapped *unmapped, const char *text)
{
	while (*text != '\0') {
		size_t len = strcspn(text, SPACES);
		char digits[40], *end;

		if (len >= sizeof digits)
			return false;
		memcpy(digits, text, len);
		digits[len] = '\0';
		end = strchr(digits, ',');
		if (end != NULL)
			*end = '.';
		if (!has_hash(unmapped, hash_number(strtod(digits, &end))) || *end != '\0')
			return false;
		text += len + strspn(text + len, SPACES);
	}
	return true;
}

static bool has_text(const struct catalog_reader_unmapped *unmapped, const char *text)
{
	const char *rest = text;

	for (uint64_t hash = HASH_START; next_word(&rest, &hash); hash = HASH_START)
		if (!has_hash(unmapped, hash))
			return has_hash(unmapped, hash_joined(text)) || has_numbers(unmapped, text);
	return true;
}

/* --- paths ----------------------------------------------------------------------------------- */

static bool is_listed(const struct catalog_wordlist *list, const char *word)
{
	return catalog_wordlist_find_ascii(list, word, strlen(word)) != NULL;
}

/* Add a name to a set, which is made when needed, unless the set is full. */
static void add_name(struct catalog_reader_unmapped *unmapped, struct catalog_value **set,
		     const char *name)
{
	if (catalog_value_count(*set) == CATALOG_READER_UNMAPPED_PATHS_MAX)
		return;
	if (*set == NULL)
		*set = catalog_value_new_map();
	if (*set == NULL || catalog_value_set(*set, name, catalog_value_new_bool(true)) != 0)
		unmapped->error = -ENOMEM;
}

/* Write "parent/name", or parent alone if that is too long or name is the parent's own text. */
static void join_path(const char *parent, const char *name, char ret_path[PATH_BYTES])
{
	const char *slash = parent[0] == '\0' ? "" : "/";

	if (name[0] == '@' ||
	    snprintf(ret_path, PATH_BYTES, "%s%s%s", parent, slash, name) >= PATH_BYTES)
		(void)snprintf(ret_path, PATH_BYTES, "%s", parent); /* it fits */
}

enum { KEPT = 1, OMITTED = 2 };

/* What became of the texts within an element: KEPT, OMITTED, both or neither.  Numbers are
 * often in a listing by coincidence, so they do not count as kept.  The depth of the recursion here
 * and in report() is limited by CATALOG_READER_ELEMENTS_DEPTH_MAX. */
static unsigned judge(const struct catalog_reader_unmapped *unmapped,
		      const struct catalog_value *texts)
{
	const char *text = catalog_value_text(texts);
	unsigned outcome = 0;

	if (catalog_value_type(texts) == CATALOG_VALUE_BOOL)
		return OMITTED;
	if (text != NULL && (catalog_placeholder_is(text, strlen(text)) ||
			     is_listed(&catalog_list_xml_boilerplate_values, text)))
		return 0;
	if (text != NULL)
		return !has_text(unmapped, text)                    ? OMITTED
		       : strspn(text, "0123456789.") < strlen(text) ? KEPT
								    : 0;
	for (size_t i = 0; i < catalog_value_count(texts) && outcome != (KEPT | OMITTED); i++) {
		const char *name = NULL;
		const struct catalog_value *child = catalog_value_at(texts, i, &name);

		if (name == NULL || !is_listed(&catalog_list_xml_boilerplate_elements, name))
			outcome |= judge(unmapped, child);
	}
	return outcome;
}

/* Whether an element is a class of ISO 19139, such as CI_Citation, which only lengthens a path. */
static bool is_class(const char *name)
{
	return strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 2 && name[2] == '_';
}

/* Report the outermost elements, within an element, of which nothing was kept. */
static void report(struct catalog_reader_unmapped *unmapped, const char *path,
		   const struct catalog_value *texts)
{
	for (size_t i = 0; i < catalog_value_count(texts); i++) {
		const char *name = NULL;
		const struct catalog_value *child = catalog_value_at(texts, i, &name);
		bool is_wrapper = name == NULL || is_class(name);
		char inner[PATH_BYTES];
		unsigned outcome;

		if (name != NULL && is_listed(&catalog_list_xml_boilerplate_elements, name))
			continue;
		outcome = judge(unmapped, child);
		if ((outcome & OMITTED) == 0)
			continue;
		join_path(path, is_wrapper ? "@" : name, inner);
		if (is_wrapper ? catalog_value_count(child) == 0
			       : outcome == OMITTED ||
					 is_listed(&catalog_list_xml_boilerplate_groups, name))
			add_name(unmapped, &unmapped->paths, inner);
		else
			report(unmapped, inner, child);
	}
}

void catalog_reader_unmapped_check(struct catalog_reader_unmapped *unmapped, const char *name,
				   const struct catalog_value *texts)
{
	size_t count = unmapped->words.len / sizeof(uint64_t);

	unmapped->levels[unmapped->depth].has_record = true;
	if (count > 0 && catalog_value_count(unmapped->paths) < CATALOG_READER_UNMAPPED_PATHS_MAX) {
		qsort(unmapped->words.bytes, count, sizeof(uint64_t), compare);
		report(unmapped, name, texts);
	}
	unmapped->words.len = 0;
}

void catalog_reader_unmapped_omit(struct catalog_reader_unmapped *unmapped, const char *path)
{
	add_name(unmapped, &unmapped->paths, path);
}

/* --- elements around the records ------------------------------------------------------------- */

void catalog_reader_unmapped_enter(struct catalog_reader_unmapped *unmapped)
{
	assert(unmapped->depth + 1 < COUNT(unmapped->levels));
	unmapped->depth++;
}

void catalog_reader_unmapped_leave(struct catalog_reader_unmapped *unmapped,
				   const struct catalog_reader_element *element)
{
	struct catalog_reader_unmapped_level *level = &unmapped->levels[unmapped->depth], *parent;
	char own[PATH_BYTES], path[PATH_BYTES];

	assert(unmapped->depth > 0);
	parent = &unmapped->levels[--unmapped->depth];
	join_path("", element->name, own);
	if (level->has_record) {
		parent->has_record = true;
		if (element->has_text)
			add_name(unmapped, &unmapped->paths, own);
		for (size_t i = 0; i < catalog_value_count(level->names); i++) {
			const char *name;

			(void)catalog_value_at(level->names, i, &name); /* only the key matters */
			join_path(own, name, path);
			add_name(unmapped, &unmapped->paths, path);
		}
	} else if ((element->has_text || level->names != NULL) &&
		   !is_listed(&catalog_list_xml_boilerplate_elements, own)) {
		add_name(unmapped, &parent->names, own);
	}
	catalog_value_free(level->names);
	*level = (struct catalog_reader_unmapped_level){0};
}

int catalog_reader_unmapped_close(struct catalog_reader_unmapped *unmapped,
				  catalog_reader_noted noted, void *noted_arg)
{
	struct catalog_reader_note note = {
		.kind = "element",
		.text = "text in the element is not published because it has no matching property; "
			"add it to the description if users need it"};
	size_t count = noted == NULL ? 0 : catalog_value_count(unmapped->paths);
	int r = unmapped->error;

	for (size_t i = 0; i < count; i++) {
		(void)catalog_value_at(unmapped->paths, i, &note.name); /* only the key matters */
		noted(noted_arg, &note);
	}
	if (count == CATALOG_READER_UNMAPPED_PATHS_MAX) {
		char text[100];

		(void)snprintf(text, sizeof text,
			       "further elements may not be published (limit %zu names per file)",
			       count); /* it fits */
		noted(noted_arg, &(struct catalog_reader_note){note.kind, "", text, NULL});
	}
	for (unsigned i = 0; i <= unmapped->depth; i++)
		catalog_value_free(unmapped->levels[i].names);
	catalog_value_free(unmapped->paths);
	catalog_buffer_close(&unmapped->words);
	*unmapped = (struct catalog_reader_unmapped){0};
	return r;
}
