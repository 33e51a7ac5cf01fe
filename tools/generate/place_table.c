#include "tools/generate/place_table.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PLACES_MAX        INT16_MAX
#define TERMS_MAX         400000
#define LANGUAGE_SETS_MAX UINT16_MAX
#define BUCKETS           (1u << 18)

struct term {
	struct place_string *text;
	struct place *place;
	uint64_t languages;
	int role, value;
};

static struct place_string *buckets[BUCKETS];
static struct place places[PLACES_MAX];
static struct place *sorted_places[PLACES_MAX];
static struct term terms[TERMS_MAX];
static uint64_t language_sets[LANGUAGE_SETS_MAX];
static size_t place_count, term_count, language_set_count;

void place_table_fail(const char *problem, const char *subject)
{
	fprintf(stderr, "mkplaces: %s: %s\n", subject, problem);
	exit(1);
}

static void *allocate(size_t size)
{
	void *memory = calloc(1, size);

	if (memory == NULL)
		place_table_fail("out of memory", "calloc");
	return memory;
}

struct place_string *place_table_string(const char *text)
{
	struct place_string **link;
	uint32_t hash = 0;
	size_t len = 0;

	for (; text[len] != '\0'; len++)
		hash = hash * 31 + (unsigned char)text[len];
	for (link = &buckets[hash % BUCKETS]; *link != NULL; link = &(*link)->next)
		if (strcmp((*link)->text, text) == 0)
			return *link;
	*link = allocate(sizeof **link + len + 1);
	memcpy((*link)->text, text, len);
	return *link;
}

struct place_string *place_table_fold(const char *text)
{
	static struct catalog_folded folded;

	catalog_folded_init(&folded, (struct catalog_span){(const uint8_t *)text, strlen(text)});
	if (folded.len > 0 && folded.info[folded.len - 1].sign != 0)
		folded.bytes[folded.len - 1] = '\0';
	return place_table_string(folded.bytes + (folded.info[0].sign != 0));
}

struct place *place_table_add_place(enum catalog_place_kind kind, const char *code,
				    const char *countries)
{
	struct place *place = &places[place_count];

	if (place_count == PLACES_MAX || strlen(code) > CATALOG_PLACE_CODE_BYTES_MAX)
		place_table_fail("too many places, or the code is too long", code);
	*place = (struct place){.kind = kind,
				.code = place_table_string(code),
				.countries = place_table_string(countries)};
	sorted_places[place_count++] = place->code->place = place;
	return place;
}

static unsigned flags_of(const struct place_string *folded, const struct place *place,
			 uint64_t languages)
{
	return ((folded->marks & PLACE_ORDINARY) != 0 ? CATALOG_GAZETTEER_ORDINARY : 0u) |
	       (place != NULL && (place->local_languages & languages) != 0 ? CATALOG_GAZETTEER_LOCAL
									   : 0u);
}

void place_table_add_name(struct place *place, const char *text, unsigned language)
{
	struct place_string *string = place_table_string(text);
	struct place_name **link = &place->names;
	bool is_first = true;

	for (; *link != NULL; link = &(*link)->next) {
		if ((*link)->language == language && (*link)->text == string)
			return;
		is_first &= (*link)->language != language;
	}
	/* The English name is the default for every language. */
	if (is_first && place->names != NULL && place->names->text == string &&
	    place->kind > CATALOG_PLACE_REGION)
		return;
	*link = allocate(sizeof **link);
	**link = (struct place_name){
		NULL, string, language,
		flags_of(place_table_fold(text), place, UINT64_C(1) << language)};
}

void place_table_add_term(const char *text, enum catalog_gazetteer_role role, struct place *place,
			  int value, uint64_t languages)
{
	struct place_string *folded = place_table_fold(text);

	if (term_count == TERMS_MAX)
		place_table_fail("too many terms; raise TERMS_MAX", text);
	if (folded->text[0] != '\0' && strlen(folded->text) <= UINT8_MAX)
		terms[term_count++] = (struct term){folded, place, languages, (int)role, value};
}

static int compare_places(const void *a, const void *b)
{
	return strcmp((*(struct place *const *)a)->code->text,
		      (*(struct place *const *)b)->code->text);
}

static int compare_terms(const void *left, const void *right)
{
	const struct term *a = left, *b = right;

	if (a->text != b->text)
		return strcmp(a->text->text, b->text->text);
	return a->role != b->role ? a->role - b->role : b->value - a->value;
}

/* Sort the places and terms, and unite the terms that differ only in their languages. */
static void sort(void)
{
	size_t kept = 0;

	qsort(sorted_places, place_count, sizeof(struct place *), compare_places);
	for (size_t i = 0; i < place_count; i++)
		sorted_places[i]->index = (int)i;
	for (size_t i = 0; i < term_count; i++)
		if (terms[i].place != NULL)
			terms[i].value = terms[i].place->index;
	qsort(terms, term_count, sizeof *terms, compare_terms);
	for (size_t i = 0; i < term_count; i++) {
		if (kept > 0 && compare_terms(&terms[kept - 1], &terms[i]) == 0)
			terms[kept - 1].languages |= terms[i].languages;
		else
			terms[kept++] = terms[i];
	}
	term_count = kept;
}

static void write_string(struct place_string *string, uint32_t *offset)
{
	if (string->offset != 0)
		return;
	string->offset = *offset;
	*offset += (uint32_t)strlen(string->text) + 1;
	putchar('"');
	for (const char *at = string->text; *at != '\0'; at++) {
		if (*at >= ' ' && *at <= '~' && strchr("\"\\?", *at) == NULL)
			putchar(*at);
		else
			printf("\\%03o", (unsigned char)*at);
	}
	puts("\\0\"");
}

static void write_strings(void)
{
	uint32_t offset = 1;

	puts("const char catalog_gazetteer_strings[] = \"\\0\"");
	for (size_t i = 0; i < term_count; i++)
		write_string(terms[i].text, &offset);
	for (size_t i = 0; i < place_count; i++) {
		struct place *place = sorted_places[i];

		if (place->names == NULL || place->names->language != 0)
			place_table_fail("the first name must be English", place->code->text);
		write_string(place->code, &offset);
		write_string(place->countries, &offset);
		for (struct place_name *name = place->names; name != NULL; name = name->next)
			write_string(name->text, &offset);
	}
	puts(";");
}

static size_t language_set_index(uint64_t set)
{
	for (size_t i = 0; i < language_set_count; i++)
		if (language_sets[i] == set)
			return i;
	if (language_set_count == LANGUAGE_SETS_MAX)
		place_table_fail("too many sets", "languages");
	language_sets[language_set_count] = set;
	return language_set_count++;
}

static void write_terms(void)
{
	static size_t previous[TERMS_MAX]; /* as in the output, where terms[0] is number 1 */

	puts("const struct catalog_gazetteer_term catalog_gazetteer_terms[] = {{0},");
	for (size_t i = 0; i < term_count; i++) {
		const struct term *term = &terms[i];
		size_t prefix = i;

		while (prefix > 0 && strncmp(terms[prefix - 1].text->text, term->text->text,
					     strlen(terms[prefix - 1].text->text)) != 0)
			prefix = previous[prefix - 1];
		previous[i] = prefix;
		printf("{%" PRIu32 ",%zu,%d,%zu,%zu,%d,%u},\n", term->text->offset, prefix,
		       term->value, language_set_index(term->languages), strlen(term->text->text),
		       term->role, flags_of(term->text, term->place, term->languages));
	}
	printf("};\nconst size_t catalog_gazetteer_term_count = %zu;\n", term_count + 1);
	puts("const uint64_t catalog_gazetteer_language_sets[] = {");
	for (size_t i = 0; i < language_set_count; i++)
		printf("0x%" PRIx64 ",\n", language_sets[i]);
	puts("};");
}

static void write_places(void)
{
	size_t first_name = 0;

	puts("const struct catalog_gazetteer_name catalog_gazetteer_names[] = {");
	for (size_t i = 0; i < place_count; i++)
		for (struct place_name *name = sorted_places[i]->names; name != NULL;
		     name = name->next)
			printf("{%" PRIu32 ",%u,%u},\n", name->text->offset, name->language,
			       name->flags);
	puts("};\nconst struct catalog_place catalog_gazetteer_places[] = {");
	for (size_t i = 0; i < place_count; i++) {
		const struct place *place = sorted_places[i];
		size_t count = 0;

		for (struct place_name *name = place->names; name != NULL; name = name->next)
			count++;
		printf("{%" PRIu32 ",%" PRIu32 ",%zu,%zu,%d},\n", place->code->offset,
		       place->countries->offset, first_name, count, (int)place->kind);
		first_name += count;
	}
	printf("};\nconst size_t catalog_gazetteer_place_count = %zu;\n", place_count);
}

void place_table_write(const char *const *languages)
{
	sort();
	puts("/* Generated by mkplaces. */\n#include \"catalog/search/mention/gazetteer.h\"\n"
	     "#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n"
	     "const char catalog_gazetteer_languages[][8] = {");
	for (; *languages != NULL; languages++)
		printf("\"%s\",\n", *languages);
	puts("\"\"};");
	write_strings();
	write_terms();
	write_places();
	if (fflush(stdout) != 0 || ferror(stdout))
		place_table_fail("cannot write", "standard output");
}
