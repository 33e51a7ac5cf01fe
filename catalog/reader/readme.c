#include "catalog/reader/readme.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/trim.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"
#include "catalog/format/text/markdown.h"
#include "catalog/base/value.h"

extern const struct catalog_wordlist catalog_list_headings_person_labels;

#define LABEL_BYTES_MAX 160
#define KNOWN_MIN       3 /* labels that tell of datasets, the title among them */

/* A part of the text. */
struct part {
	const char *text;
	size_t len;
};

struct readme {
	struct catalog_buffer json;
	size_t json_line, line;        /* from 0 */
	struct catalog_value *dataset; /* NULL above the first title */
	size_t dataset_line;
	char key[LABEL_BYTES_MAX + 1]; /* of the value; "": it is passed over */
	struct catalog_buffer value;
	bool is_parted; /* an empty line stands behind the value */
	struct part heading;
};

/* --- lines -------------------------------------------------------------------------------- */

static struct part trim(struct part part, const char *marks)
{
	while (part.len > 0 && strchr(marks, part.text[0]) != NULL) {
		part.text++;
		part.len--;
	}
	part.len = catalog_trim_end(part.text, part.len, marks);
	return part;
}

/* A line without the marks of Markdown and the number or letter in front of it. */
static struct part strip(struct part line)
{
	size_t i = 0;

	while (line.len > 0 && strchr(" \t#*_>-", line.text[0]) != NULL) {
		line.text++;
		line.len--;
	}
	line = trim(line, " \t\r*_");
	while (i < line.len &&
	       (isdigit((unsigned char)line.text[i]) != 0 || (i > 0 && line.text[i] == '.')))
		i++;
	if (i == 0 && line.len > 2 && isalpha((unsigned char)line.text[0]) != 0 &&
	    strchr(".)", line.text[1]) != NULL)
		i = 2;
	else if (i > 0 && i < line.len && line.text[i] == ')')
		i++;
	if (i > 0 && i < line.len && strchr(" \t", line.text[i]) != NULL)
		line = trim((struct part){line.text + i, line.len - i}, " \t*_");
	return line;
}

/* Where the colon is behind the label with which a line begins; 0 if it has none. */
static size_t find_colon(struct part line)
{
	int depth = 0;

	for (size_t i = 0; i < line.len && i <= LABEL_BYTES_MAX; i++) {
		char c = line.text[i];

		depth += (c == '(' || c == '<') - (c == ')' || c == '>');
		if (c == ':' && depth <= 0)
			return i + 1 == line.len || strchr(" \t*_", line.text[i + 1]) != NULL ? i
											      : 0;
	}
	return 0;
}

/* Part a line into a label, without hints in brackets, and a value. */
static bool part_label(struct part line, struct part *ret_label, struct part *ret_value)
{
	struct part stripped = strip(line);
	size_t colon = find_colon(stripped), len = 0;

	if (colon == 0)
		return false;
	while (len < colon && strchr("(<", stripped.text[len]) == NULL)
		len++;
	*ret_label = trim((struct part){stripped.text, len}, " \t*_");
	*ret_value =
		trim((struct part){stripped.text + colon + 1, stripped.len - colon - 1}, " \t\r*_");
	/* "levels.csv: by month" is a file. */
	return ret_label->len > 1 && (memchr(ret_label->text, '.', ret_label->len) == NULL ||
				      memchr(ret_label->text, ' ', ret_label->len) != NULL);
}

static const char *property_of(struct part label)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(label.text, label.len, normal);
	return catalog_reader_names_find(normal);
}

/* Whether the label is that of a person's name, which as a column is a dataset's. */
static bool is_name(struct part label)
{
	return catalog_reader_names_is_among(label.text, label.len,
					     &catalog_list_headings_person_labels);
}

static bool is_title(struct part label)
{
	const char *property = property_of(label);

	return property != NULL && strcmp(property, "title") == 0 && !is_name(label);
}

/* Whether words stand in a part, in any letters. */
static bool has(struct part part, const char *words)
{
	for (size_t i = 0; i + strlen(words) <= part.len; i++)
		if (strncasecmp(part.text + i, words, strlen(words)) == 0)
			return true;
	return false;
}

/* Whether a line is a heading by its look: "SHARING/ACCESS INFORMATION", "---------". */
static bool is_heading(struct part line)
{
	bool is_loud = line.len > 3;

	for (size_t i = 0; i < line.len && is_loud; i++)
		is_loud = islower((unsigned char)line.text[i]) == 0 &&
			  (unsigned char)line.text[i] < 0x80 &&
			  isdigit((unsigned char)line.text[i]) == 0;
	return is_loud || line.text[0] == '#';
}

/* Whether what stands behind a label is the template's hint: "<list all files>". */
static bool is_hint(struct part value)
{
	return value.len > 1 && value.text[0] == '<' && value.text[value.len - 1] == '>' &&
	       !has(value, "http") && !has(value, "@");
}

/* The next line of *text, which is stepped over: up to "\n", "\r\n", or "\r" as on old Macs. */
static struct part take_line(const char **text)
{
	struct part line = {*text, strcspn(*text, "\r\n")};

	*text += line.len;
	*text += **text == '\r';
	*text += **text == '\n';
	return line;
}

/* --- datasets ----------------------------------------------------------------------------- */

/* Keep the value under its label.  Of several the first counts, but all creators. */
static int end_value(struct readme *readme)
{
	const struct catalog_value *before = catalog_value_get(readme->dataset, readme->key);
	struct part text = trim((struct part){(const char *)readme->value.bytes, readme->value.len},
				" \t\r\n");
	struct catalog_buffer all = {0};
	struct catalog_value *value;
	bool has_html;
	int r = 0;

	if (readme->key[0] == '\0' || text.len == 0 || readme->dataset == NULL ||
	    (before != NULL && strcmp(readme->key, "Creator") != 0))
		goto out;
	if (before != NULL)
		r = catalog_buffer_print(&all, "%s; ", catalog_value_text(before));
	if (r == 0 && memmem(text.text, text.len, "](", 2) != NULL)
		r = catalog_reader_markdown_read(text.text, text.len, &all, &has_html);
	else if (r == 0)
		r = catalog_buffer_append(&all, text.text, text.len);
	value = r != 0 ? NULL : catalog_value_new_string_n((const char *)all.bytes, all.len);
	r = value == NULL ? -ENOMEM : catalog_value_set(readme->dataset, readme->key, value);
out:
	catalog_buffer_close(&all);
	readme->value.len = 0;
	readme->key[0] = '\0';
	return r;
}

/* Write the dataset on its line. */
static int end_dataset(struct readme *readme)
{
	int r = end_value(readme);

	if (r != 0 || readme->dataset == NULL)
		return r;
	if (readme->json.len > 0)
		r = catalog_buffer_append(&readme->json, ",", 1);
	for (; r == 0 && readme->json_line < readme->dataset_line; readme->json_line++)
		r = catalog_buffer_append(&readme->json, "\n", 1);
	if (r == 0)
		r = catalog_json_write(readme->dataset, CATALOG_JSON_COMPACT, &readme->json);
	catalog_value_free(readme->dataset);
	readme->dataset = NULL;
	return r;
}

static int begin_value(struct readme *readme, struct part label, struct part value)
{
	bool is_new =
		is_title(label) && (readme->dataset == NULL || strcmp(readme->key, "Title") == 0 ||
				    catalog_value_get(readme->dataset, "Title") != NULL);
	int r = is_new ? end_dataset(readme) : end_value(readme);

	if (is_new && r == 0) {
		readme->dataset = catalog_value_new_map();
		readme->dataset_line = readme->line;
		r = readme->dataset == NULL ? -ENOMEM : 0;
	}
	if (r != 0)
		return r;
	if (is_name(label)) {
		bool is_contact = has(readme->heading, "contact") &&
				  !has(readme->heading, "investigator") &&
				  !has(readme->heading, "author");

		snprintf(readme->key, sizeof readme->key, "%s",
			 is_contact ? "Contact name" : "Creator");
	} else {
		snprintf(readme->key, sizeof readme->key, "%.*s",
			 is_title(label) ? 5 : (int)label.len,
			 is_title(label) ? "Title" : label.text);
	}
	readme->is_parted = false;
	return is_hint(value) ? 0 : catalog_buffer_append(&readme->value, value.text, value.len);
}

/* Take a line without a label: it goes on with the value above it, or is a heading, or a question
 * that is answered with yes or no. */
static int go_on(struct readme *readme, struct part line)
{
	struct part key = {readme->key, strlen(readme->key)};
	const char *property = property_of(key);
	bool is_text =
		has(key, "descri") || (property != NULL && strcmp(property, "description") == 0);
	int r;

	if (is_heading(line) || readme->key[0] == '\0' ||
	    memchr(line.text, '?', line.len) != NULL ||
	    (readme->is_parted && readme->value.len > 0 && !is_text)) {
		readme->heading = line;
		return end_value(readme);
	}
	r = catalog_buffer_append(&readme->value, "\n\n", readme->is_parted ? 2 : 1);
	readme->is_parted = false;
	return r != 0 ? r : catalog_buffer_append(&readme->value, line.text, line.len);
}

static int read_text(struct readme *readme, const char *text)
{
	int r = 0;

	for (; r == 0 && *text != '\0'; readme->line++) {
		struct part label, value, whole = trim(take_line(&text), " \t");

		if (has(whole, "data-specific information"))
			break; /* variables follow */
		if (whole.len == 0)
			readme->is_parted = true;
		else if (part_label(whole, &label, &value))
			r = begin_value(readme, label, value);
		else
			r = go_on(readme, whole);
	}
	return r != 0 ? r : end_dataset(readme);
}

/* --- the file ----------------------------------------------------------------------------- */

bool catalog_reader_readme_is(const char *text)
{
	struct part label, value;
	bool has_title = false;
	size_t known = 0;

	while (*text != '\0') {
		if (!part_label(take_line(&text), &label, &value))
			continue;
		known += property_of(label) != NULL;
		has_title = has_title || is_title(label);
	}
	return has_title && known >= KNOWN_MIN;
}

int catalog_reader_readme_open(struct catalog_reader_source *source,
			       const struct catalog_reader_options *options)
{
	char *text = calloc(1, CATALOG_READER_SOURCE_BLOCK_BYTES + 1);
	struct readme readme = {0};
	FILE *json = NULL;
	size_t len = 0;
	int r = text == NULL ? -ENOMEM : catalog_reader_source_rewind(source);

	if (r == 0)
		r = catalog_reader_source_read(source, text, &len);
	if (r == 0)
		r = read_text(&readme, text);
	if (r == 0)
		r = catalog_reader_temporary_open(options->temporary_dir, &json);
	if (r == 0 && (fprintf(json, "[%.*s]\n", (int)readme.json.len,
			       readme.json.len == 0 ? "" : (const char *)readme.json.bytes) < 0 ||
		       fflush(json) != 0))
		r = -errno;
	if (r == 0) {
		(void)fclose(source->file); /* only read */
		source->file = json;
		source->total_bytes = (uint64_t)ftello(json);
		json = NULL;
		r = catalog_reader_source_decode(source, "UTF-8", NULL);
	}
	if (json != NULL)
		(void)fclose(json); /* it goes away */
	catalog_value_free(readme.dataset);
	catalog_buffer_close(&readme.value);
	catalog_buffer_close(&readme.json);
	free(text);
	return r;
}
