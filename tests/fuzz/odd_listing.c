#include "tests/fuzz/odd_listing.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/model/stored.h"
#include "tests/fuzz/peer_entry_seeds.h"
#include "tests/fuzz/target.h"

#define CHANGES_MAX 8
#define LEVELS_MAX  4

/* These serve both as keys and as texts. */
static const char words_json[] =
	"['@value','@list','@id','@type','@language','@context','@graph','@set','@reverse','@json',"
	"'permission','prohibition','obligation','constraint','action','rightOperand','uid','type',"
	"'odrl:permission','odrl:hasPolicy','odrl:inheritFrom','fedcat:exact','fedcat:scan',"
	"'fedcat:id','fedcat:translations','dct:alternative','dct:rights','dct:license',"
	"'dct:description','dct:spatial','dct:type','dcat:theme','dcat:accessURL','adms:sample',"
	"'adms:identifier','dcat:distribution','dcat:Dataset','foaf:name','owl:sameAs','dcterms:a',"
	"'rdf:about','rdf:li','rdf:Description','rdf:type','rdf:first','rdf:rest','rdf:nil','a:b',"
	"'rdf:langString','rdf:XMLLiteral','xsd:integer','xml:lang','dct:1','dct:a.','dct:-a',"
	"'http://www.w3.org/2000/xmlns/dc','http://www.w3.org/XML/1998/namespace#a','urn:a[b]#c',"
	"'https://example.org/1','https://example.org/a?b&c#d','_:a','1033','en','en-','-','',' ',"
	"'dct:title','\\u0001\\uffff','\\u0022><injected>',']]>','{\\\\','a\\nER  - ','\\u202e']";

static struct catalog_value *seeds, *words, *keys, *parts;

static struct catalog_value *parse(const char *seed)
{
	struct catalog_value *value = NULL;
	char *json = strdup(seed);

	require(json != NULL);
	for (char *at = json; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	require(catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL) == 0);
	free(json);
	return value;
}

/* As a node would judge it in a peer's log. */
static bool is_valid(const struct catalog_value *listing)
{
	struct catalog_value *decoded = NULL;
	struct catalog_buffer bytes = {0};
	bool is = catalog_value_encode(listing, &bytes) == 0 &&
		  catalog_stored_decode(catalog_buffer_span(&bytes), CATALOG_LISTING_KNOWN_KEYS,
					&decoded) == 0;

	catalog_value_free(decoded);
	catalog_buffer_close(&bytes);
	return is;
}

/* Collect every value inside this one in parts, and its key at the same position in keys. */
static void collect(const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		require(catalog_value_append(
				keys,
				catalog_value_new_string(key != NULL ? key : "dct:audience")) == 0);
		require(catalog_value_append(parts, catalog_value_clone(child)) == 0);
		collect(child);
	}
}

static void set_up(void)
{
	struct catalog_value *texts = parse(odd_texts);

	words = parse(words_json);
	seeds = catalog_value_new_list();
	keys = catalog_value_new_list();
	parts = catalog_value_new_list();
	for (size_t i = 0; i < COUNT(listings); i++) {
		struct catalog_value *seed = parse(listings[i]);

		collect(seed);
		if (is_valid(seed))
			require(catalog_value_append(seeds, seed) == 0);
		else
			catalog_value_free(seed);
	}
	collect(texts);
	catalog_value_free(texts);
}

/* A number below count.  An exhausted input gives 0. */
static size_t draw(struct catalog_span *input, size_t count)
{
	size_t number = 0;

	for (size_t range = 1; range < count && input->len > 0; range *= 256, input->len--)
		number = number * 256 + *input->bytes++;
	return count > 0 ? number % count : 0;
}

static const struct catalog_value *pick(struct catalog_span *input,
					const struct catalog_value *list)
{
	return catalog_value_at(list, draw(input, catalog_value_count(list)), NULL);
}

/* A known word, followed by bytes of the input if they are UTF-8. */
static struct catalog_value *make_text(struct catalog_span *input)
{
	const struct catalog_value *word = pick(input, draw(input, 4) == 3 ? keys : words);
	struct catalog_buffer text = {0};
	struct catalog_value *made;

	if (draw(input, 4) != 3)
		return catalog_value_clone(word);
	require(catalog_buffer_print(&text, "%s", catalog_value_text(word)) == 0);
	for (size_t left = draw(input, 8); left > 0; left--)
		require(catalog_buffer_append(&text, &(uint8_t){(uint8_t)draw(input, 256)}, 1) ==
			0);
	made = catalog_utf8_check((const char *)text.bytes, text.len) == 0
		       ? catalog_value_new_string_n((const char *)text.bytes, text.len)
		       : catalog_value_clone(word);
	catalog_buffer_close(&text);
	return made;
}

/* Add a value, which is taken, to a list, or to a map under some key. */
static void add(struct catalog_span *input, struct catalog_value *to, struct catalog_value *value)
{
	struct catalog_value *key =
		catalog_value_type(to) == CATALOG_VALUE_MAP ? make_text(input) : NULL;

	require((key != NULL ? catalog_value_set(to, catalog_value_text(key), value)
			     : catalog_value_append(to, value)) == 0);
	catalog_value_free(key);
}

enum kind { NOTHING, NUMBER, TEXT, PART, LITERAL, MAP, LIST, LONG_LIST, NESTED, KINDS };

static struct catalog_value *make_number(struct catalog_span *input)
{
	static const int64_t integers[] = {0, -1, 1000, INT64_MAX, INT64_MIN};
	static const double fractions[] = {0.5, -1e308, 5e-324};
	size_t i = draw(input, COUNT(integers) + COUNT(fractions) + 2);

	if (i < COUNT(integers))
		return catalog_value_new_int(integers[i]);
	i -= COUNT(integers);
	return i < COUNT(fractions) ? catalog_value_new_double(fractions[i])
				    : catalog_value_new_bool(i % 2 == 0);
}

static struct catalog_value *make(struct catalog_span *input, unsigned level)
{
	enum kind kind = (enum kind)draw(input, level < LEVELS_MAX ? KINDS : LITERAL);
	struct catalog_value *value, *other;

	switch (kind) {
	case NUMBER: return make_number(input);
	case TEXT: return make_text(input);
	case PART: return catalog_value_clone(pick(input, parts));
	case LITERAL:
		value = catalog_map_of("@value", make(input, LEVELS_MAX));
		other = make_text(input);
		catalog_map_value(&value, draw(input, 2) == 0 ? "@language" : "@type", other);
		return value;
	case MAP:
	case LIST:
		value = kind == MAP ? catalog_value_new_map() : catalog_value_new_list();
		for (size_t left = draw(input, 4); left > 0; left--)
			add(input, value, make(input, level + 1));
		return value;
	case LONG_LIST:
		value = catalog_value_new_list();
		for (size_t left = (size_t)3 << draw(input, 7) >> 1; left > 0; left--)
			add(input, value, catalog_value_new_int((int64_t)left));
		add(input, value, make(input, level + 1));
		return catalog_map_of("@list", value);
	case NESTED:
		value = make(input, LEVELS_MAX);
		other = make_text(input);
		for (size_t left = draw(input, CATALOG_LISTING_DEPTH_MAX); left > 0; left--) {
			struct catalog_value *outer = catalog_value_new_map();

			require(catalog_value_set(outer, catalog_value_text(other), value) == 0);
			value = outer;
		}
		catalog_value_free(other);
		return value;
	case NOTHING:
	case KINDS: break;
	}
	return catalog_value_new_null();
}

/* Descend into a list or map, and add, replace or remove one value. */
static void change(struct catalog_span *input, struct catalog_value *value)
{
	size_t count = catalog_value_count(value), way = draw(input, 16), i;
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	const char *key = NULL;
	const struct catalog_value *child =
		count > 0 ? catalog_value_at(value, draw(input, count), &key) : NULL;

	if (way < 10 && catalog_value_count(child) > 0) {
		change(input, (struct catalog_value *)(uintptr_t)child); /* the listing is ours */
	} else if (way < 10 && key != NULL) {
		require(catalog_value_set(value, key, make(input, 0)) == 0);
	} else if (way == 10 && key != NULL) {
		catalog_value_free(catalog_value_take(value, key));
	} else if (way == 11 && is_map) {
		i = draw(input, catalog_value_count(keys));
		require(catalog_value_set(
				value, catalog_value_text(catalog_value_at(keys, i, NULL)),
				catalog_value_clone(catalog_value_at(parts, i, NULL))) == 0);
	} else if (way >= 13 && is_map && catalog_value_get(value, "extra") == NULL) {
		struct catalog_value *extra = catalog_value_new_map();

		add(input, extra, make(input, 0));
		require(catalog_value_set(value, "extra", extra) == 0);
	} else {
		add(input, value, make(input, 0));
	}
}

struct catalog_value *odd_listing_new(struct catalog_span input)
{
	struct catalog_value *listing = NULL;

	if (seeds == NULL)
		set_up();
	if (input.len > 0 && catalog_json_read(input, &listing, NULL) == 0 && is_valid(listing))
		return listing;
	catalog_value_free(listing);
	listing = catalog_value_clone(pick(&input, seeds));
	for (size_t i = 0; i < CHANGES_MAX && input.len > 0; i++) {
		struct catalog_value *changed = catalog_value_clone(listing);
		bool is_kept;

		change(&input, changed);
		is_kept = is_valid(changed);
		catalog_value_free(is_kept ? listing : changed);
		listing = is_kept ? changed : listing;
	}
	return listing;
}
