#include "catalog/format/build/rights.h"

#include <errno.h>
#include <fnmatch.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/format/build/field.h"
#include "catalog/format/build/tree.h"
#include "catalog/base/url.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licences.h"
#include "catalog/vocabulary/permission.h"
#include "catalog/vocabulary/restriction.h"

#define WORDS_BYTES_MAX 200  /* longer text describes rights rather than naming them */
#define LINE_BYTES_MAX  4096 /* of license and accessRights, see docs/reference/listing.md */
#define URL_BYTES_MAX   1000
#define FLAG_VALUES_MAX 100
#define LANGUAGES_MAX   100 /* texts whose languages are compared */

/* Substrings of the URLs of licences and of access-rights concepts. */
static const char *const license_urls[] = {
	"creativecommons.org/", "opendatacommons.org/", "licen", "lizenz", "/dl-de/",
	"opendefinition.org/",  "rightsstatements.org/"};
static const char *const access_urls[] = {"LimitationsOnPublicAccess", "info:eu-repo/semantics/",
					  "coar/access_right/", "authority/access-right/"};
/* Substrings of licence names.  The second list also matches other text: "Licensed use". */
static const char *const license_names[] = {"cc by", "cc-by", "cc0",   "cc 0",
					    "ODC-",  "odbl",  "dl-de", "creative commons"};
static const char *const license_words[] = {"licen", "lizenz", "public domain", "лиценз",
					    "许可",  "許可",   "ライセンス",    "رخصة"};

static bool has_any(const char *text, const char *const *parts, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcasestr(text, parts[i]) != NULL)
			return true;
	return false;
}

/* Copy the first licence URL in text.  Returns whether there is one. */
static bool find_license_url(const char *text, char ret_url[URL_BYTES_MAX + 1])
{
	while ((text = strcasestr(text, "http")) != NULL) {
		size_t len = strcspn(text, " \t\r\n\"'<>()[]{}|,;");

		len = catalog_trim_end(text, len, ".:");
		if (len <= URL_BYTES_MAX) {
			memcpy(ret_url, text, len);
			ret_url[len] = '\0';
			if (has_any(ret_url, license_urls, COUNT(license_urls)) &&
			    catalog_url_check(ret_url) == 0)
				return true;
		}
		text += len > 0 ? len : 1;
	}
	return false;
}

/* The classification of a text.  Certainty is 2 for a licence name or an access concept, 1 for
 * INSPIRE's concept of conditions, and 0 for other text. */
struct judgement {
	enum catalog_reader_rights kind;
	unsigned certainty;
};

/* Classify a text.  `meant` is the kind that the source intended. */
static struct judgement judge(const char *text, enum catalog_reader_rights meant)
{
	char url[URL_BYTES_MAX + 1], address[CATALOG_LICENCE_BYTES];
	bool is_short = strlen(text) <= WORDS_BYTES_MAX;
	bool is_name = is_short && strstr(text, "://") == NULL;

	if (has_any(text, access_urls, COUNT(access_urls)))
		return (struct judgement){CATALOG_READER_RIGHTS_ACCESS, 2};
	if (find_license_url(text, url) ||
	    (is_name && catalog_licence_find(text, strlen(text), address) == 0) ||
	    (is_name && has_any(text, license_names, COUNT(license_names))) ||
	    (is_name && meant == CATALOG_READER_RIGHTS_WORDS &&
	     has_any(text, license_words, COUNT(license_words))))
		return (struct judgement){CATALOG_READER_RIGHTS_LICENSE, 2};
	if (strstr(text, "ConditionsApplyingToAccessAndUse") != NULL)
		return (struct judgement){CATALOG_READER_RIGHTS_LICENSE, 1};
	return (struct judgement){is_short ? meant : CATALOG_READER_RIGHTS_WORDS, 0};
}

/* The URL and the text of one value; either may be NULL. */
struct said {
	const char *url;
	const char *text;
	char room[32];
	char url_room[URL_BYTES_MAX + 1];
};

static void read_said(const struct catalog_value *value, struct said *ret_said)
{
	const char *id = catalog_value_text(catalog_value_get(value, "@id"));

	ret_said->url = id;
	ret_said->text = catalog_reader_build_text(value, ret_said->room);
	if (id == NULL && ret_said->text != NULL &&
	    find_license_url(ret_said->text, ret_said->url_room))
		ret_said->url = ret_said->url_room;
	if (ret_said->url != NULL && ret_said->text != NULL &&
	    strcmp(ret_said->url, ret_said->text) == 0)
		ret_said->text = NULL;
}

/* Whether text is a recognised limit on access, and stricter than old. */
static bool is_stricter(const char *text, const char *old)
{
	return catalog_access_read(text) != 'u' &&
	       catalog_access_strictness(text) > catalog_access_strictness(old);
}

/* Store a value as license or accessRights, unless the current value is at least as certain and as
 * strict.  A replaced value moves to words.  Returns whether the value was stored. */
static bool set_line(struct catalog_reader_build *build, const struct judgement *judgement,
		     const char *text, struct catalog_value *words)
{
	const char *key =
		judgement->kind == CATALOG_READER_RIGHTS_LICENSE ? "license" : "accessRights";
	const struct catalog_reader_build_target target = {build->listing, "", key, key};
	const char *old = catalog_value_text(catalog_value_get(build->listing, key));
	struct catalog_value *line;

	if (judgement->kind == CATALOG_READER_RIGHTS_WORDS || strlen(text) > LINE_BYTES_MAX ||
	    strchr(text, '\n') != NULL ||
	    (old != NULL && judge(old, judgement->kind).certainty >= judgement->certainty &&
	     !(judgement->kind == CATALOG_READER_RIGHTS_ACCESS && is_stricter(text, old))))
		return false;
	line = catalog_value_new_string(text);
	if (line == NULL ||
	    (old != NULL &&
	     catalog_value_append(words, catalog_value_take(build->listing, key)) != 0))
		build->error = -ENOMEM;
	else
		catalog_reader_field_line(build, &target, line);
	catalog_value_free(line);
	return true;
}

void catalog_reader_rights_restrict(struct catalog_reader_build *build, const char *text,
				    struct catalog_value *words)
{
	const char *old = catalog_value_text(catalog_value_get(build->listing, "accessRights"));

	if (build->error == 0 && is_stricter(text, old) && strlen(text) <= WORDS_BYTES_MAX)
		(void)set_line(build, &(struct judgement){CATALOG_READER_RIGHTS_ACCESS, 2}, text,
			       words);
}

/* Append a value to words.  With with_url, its URL follows its text. */
static int append_words(struct catalog_value *words, const struct catalog_value *value,
			const struct said *said, bool with_url)
{
	struct catalog_value *copy = catalog_value_clone(value);
	struct catalog_buffer both = {0};
	int r = 0;

	if (copy != NULL && with_url && said->url != said->url_room && said->text != NULL) {
		r = catalog_buffer_print(&both, "%s (%s)", said->text, said->url);
		if (r == 0)
			r = catalog_value_set(
				copy, "@value",
				catalog_value_new_string_n((const char *)both.bytes, both.len));
		catalog_buffer_close(&both);
	}
	if (r == 0)
		return catalog_value_append(words, copy);
	catalog_value_free(copy);
	return r;
}

/* German geoportals embed {"id": ..., "name": ..., "url": ..., "quelle": ...} in a string.  Returns
 * a copy of value with readable text and the URL, or NULL for any other text or when out of
 * memory. */
static struct catalog_value *unpack(struct catalog_reader_build *build,
				    const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_text(value, room), *name, *url, *source;
	struct catalog_value *json = NULL, *copy = NULL;
	struct catalog_buffer words = {0};
	int r;

	if (text == NULL || *text != '{')
		return NULL;
	r = catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)}, &json,
			      NULL);
	name = catalog_value_text(catalog_value_get(json, "name"));
	url = catalog_value_text(catalog_value_get(json, "url"));
	source = catalog_value_text(catalog_value_get(json, "quelle"));
	if (r != 0 || name == NULL)
		goto out;
	copy = catalog_value_type(value) == CATALOG_VALUE_MAP ? catalog_value_clone(value)
							      : catalog_value_new_map();
	r = copy == NULL ? -ENOMEM
			 : catalog_buffer_print(&words, "%s%s%s", name,
						source == NULL ? "" : ", Quelle: ",
						source == NULL ? "" : source);
	if (r == 0)
		r = catalog_value_set(
			copy, "@value",
			catalog_value_new_string_n((const char *)words.bytes, words.len));
	if (r == 0 && url != NULL)
		r = catalog_value_set(copy, "@id", catalog_value_new_string(url));
out:
	if (r == -ENOMEM)
		build->error = r;
	if (r != 0) {
		catalog_value_free(copy);
		copy = NULL;
	}
	catalog_value_free(json);
	catalog_buffer_close(&words);
	return copy;
}

static void put_one(struct catalog_reader_build *build, const struct catalog_value *one,
		    enum catalog_reader_rights meant, struct catalog_value *words)
{
	struct judgement judgement;
	struct said said;
	const char *best;
	bool is_set;

	read_said(one, &said);
	best = said.url != NULL ? said.url : said.text;
	/* ISO's code for "see the text beside it". */
	if (best == NULL || strcmp(best, "otherRestrictions") == 0)
		return;
	judgement = judge(best, meant);
	if (judgement.certainty == 0 && said.text != NULL)
		judgement = judge(said.text, meant);
	is_set = set_line(build, &judgement, best, words);
	if (is_set && (best == said.text || said.text == NULL))
		return;
	if (append_words(words, one, &said, said.url != NULL && !is_set) != 0)
		build->error = -ENOMEM;
}

void catalog_reader_rights_put(struct catalog_reader_build *build,
			       const struct catalog_value *value, enum catalog_reader_rights meant,
			       struct catalog_value *words)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *unpacked = unpack(build, one);

		put_one(build, unpacked != NULL ? unpacked : one, meant, words);
		catalog_value_free(unpacked);
	}
}

void catalog_reader_rights_field(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value)
{
	struct catalog_value *words = catalog_value_new_list();

	if (catalog_map_check(&build->error, words) == NULL)
		return;
	catalog_reader_rights_put(build, value, CATALOG_READER_RIGHTS_WORDS, words);
	if (catalog_value_count(words) > 0)
		catalog_reader_tree_paragraphs(build, target, words);
	catalog_value_free(words);
}

/* --- several values where a listing has room for one -------------------------------- */

static bool is_translation(const struct catalog_value *one, const struct catalog_value *first)
{
	const char *a = catalog_value_text(catalog_value_get(one, "@language"));
	const char *b = catalog_value_text(catalog_value_get(first, "@language"));

	return a != NULL && b != NULL && strcmp(a, b) != 0;
}

/* Unrecognised text replaces another value only if it states a restriction: "Staff only" does,
 * "Access via the portal" does not. */
static unsigned strictness_of(const char *text)
{
	if (catalog_access_read(text) == 'u' && !catalog_restriction_is_said(text))
		return 0;
	return catalog_access_strictness(text);
}

void catalog_reader_rights_access(struct catalog_reader_build *build,
				  const struct catalog_reader_build_target *target,
				  const struct catalog_value *value)
{
	const struct catalog_value *old = catalog_value_get(target->into, target->key);
	const struct catalog_value *strictest = NULL;
	size_t count = catalog_reader_build_count(value);
	bool has_choice = count > 1 || old != NULL;
	unsigned most = catalog_access_strictness(catalog_value_text(old));

	for (size_t i = 0; has_choice && i < count; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		unsigned own = strictness_of(catalog_reader_build_iri(one, room));

		if (own > most && !is_translation(one, catalog_reader_build_at(value, 0))) {
			strictest = one;
			most = own;
		}
	}
	if (strictest != NULL) {
		catalog_reader_build_repaired(build, target, old != NULL ? old : value);
		if (old != NULL && count > 1)
			catalog_reader_build_keep(build, target, value);
		catalog_value_free(catalog_value_take(target->into, target->key));
	}
	catalog_reader_field_phrase(build, target, strictest != NULL ? strictest : value);
}

bool catalog_reader_rights_limit(const char *text)
{
	struct catalog_licence licence;
	unsigned terms;

	if (catalog_licence_read(text, strlen(text), &licence) == 0 &&
	    (licence.terms & CATALOG_LICENCES_ASK) == 0)
		return !catalog_licence_is_open(licence.terms);
	return catalog_restriction_is_said(text) || catalog_restriction_is_of_commerce(text) ||
	       catalog_permission_read_limits(text, strlen(text), &terms) == 0;
}

bool catalog_reader_rights_may_limit(const char *text)
{
	struct catalog_licence licence;

	return catalog_reader_rights_limit(text) ||
	       (catalog_licence_text_read(text, strlen(text), &licence) == -ENOENT &&
		!catalog_restriction_is_absent(text));
}

static const char *language_of(const struct catalog_reader_build *build,
			       const struct catalog_value *text)
{
	const char *said = catalog_value_text(catalog_value_get(text, "@language"));

	return said != NULL ? said : build->language;
}

/* Whether an earlier text may be in the same language as text i, and so displace it. */
static bool is_displaced(const struct catalog_reader_build *build,
			 const struct catalog_value *texts, size_t i)
{
	const char *own = language_of(build, catalog_reader_build_at(texts, i));

	for (size_t k = 0; k < i; k++)
		if (k == LANGUAGES_MAX ||
		    strcasecmp(own, language_of(build, catalog_reader_build_at(texts, k))) == 0)
			return true;
	return false;
}

void catalog_reader_rights_texts(struct catalog_reader_build *build,
				 const struct catalog_reader_build_target *target,
				 const struct catalog_value *value)
{
	size_t count = catalog_reader_build_count(value);
	struct catalog_value *texts = count > 1 ? catalog_value_new_list() : NULL;
	bool has_more = false;

	if (count > 1 && texts == NULL)
		build->error = -ENOMEM;
	for (size_t i = 0; count > 1 && i < count && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);
		bool is_more = is_displaced(build, value, i);

		if (text == NULL || (is_more && !catalog_reader_rights_may_limit(text)))
			continue;
		has_more = has_more || is_more;
		catalog_map_push(&build->error, texts, catalog_value_clone(one));
	}
	if (has_more) {
		catalog_reader_build_repaired(build, target, value);
		catalog_reader_tree_paragraphs(build, target, texts);
	} else {
		catalog_reader_field_text(build, target, value);
	}
	catalog_value_free(texts);
}

static bool matches(const char *const *patterns, const char *text)
{
	for (; patterns != NULL && *patterns != NULL; patterns++)
		if (strcmp(*patterns, "restricting") == 0
			    ? strictness_of(text) > 0
			    : fnmatch(*patterns, text, FNM_CASEFOLD) == 0)
			return true;
	return false;
}

/* Append a flag's paragraph to the rights in each of their languages. */
static void add_terms(struct catalog_reader_build *build,
		      const struct catalog_reader_build_target *target,
		      const struct catalog_reader_flag *flag, const struct catalog_value *field,
		      const char *value)
{
	struct catalog_value *old = catalog_value_take(target->into, target->key);

	for (size_t i = 0; i == 0 || i < catalog_value_count(old); i++) {
		const char *tag = build->language, *const *name = flag->details;
		struct catalog_value *one = catalog_value_new_map();
		struct catalog_buffer text = {0};
		char room[32];
		int r = catalog_buffer_print(
			&text, "%s\n\n%s",
			old == NULL ? "" : catalog_value_text(catalog_value_at(old, i, &tag)),
			flag->terms == NULL ? "" : flag->terms);

		for (; r == 0 && name != NULL && *name != NULL; name++) {
			const struct catalog_value *member = catalog_value_get(field, *name);
			const char *detail = catalog_reader_build_first_text(member, room);

			if (detail != NULL || strcmp(*name, "value") == 0)
				r = catalog_buffer_print(&text, "%s %s",
							 name == flag->details ? "" : ",",
							 detail != NULL ? detail : value);
		}
		catalog_map_text(&one, "@language", tag);
		if (r != 0 || one == NULL ||
		    catalog_value_put_string(one, "@value", (const char *)text.bytes, text.len) !=
			    0)
			build->error = -ENOMEM;
		catalog_reader_field_text(build, target, one);
		catalog_value_free(one);
		catalog_buffer_close(&text);
	}
	catalog_value_free(old);
}

static void raise_access(struct catalog_reader_build *build, const char *level)
{
	const char *key = "accessRights";
	const struct catalog_reader_build_target target = {build->listing, "", key, key};
	struct catalog_value *value = catalog_value_new_string(level);

	if (value == NULL)
		build->error = -ENOMEM;
	else if (strictness_of(level) >
		 catalog_access_strictness(catalog_value_text(catalog_value_get(target.into, key))))
		catalog_reader_rights_access(build, &target, value);
	catalog_value_free(value);
}

/* The value with which a field sets a flag, or NULL. */
static const char *flag_value(const struct catalog_reader_flag *flag,
			      const struct catalog_value *field, char room[32])
{
	const char *value = catalog_reader_build_first_text(
		flag->member != NULL ? catalog_value_get(field, flag->member) : field, room);

	return value == NULL || *value == '\0' || matches(flag->unless, value) ||
			       (flag->values != NULL && !matches(flag->values, value))
		       ? NULL
		       : value;
}

bool catalog_reader_rights_flags(struct catalog_reader_build *build,
				 const struct catalog_reader_build_schema *schema,
				 const struct catalog_value *source,
				 const struct catalog_reader_build_target *target)
{
	bool is_file = schema->class == CATALOG_PROPERTY_DISTRIBUTION;

	for (size_t i = 0; build->is_foreign && i < catalog_reader_flags_count; i++) {
		const struct catalog_reader_flag *flag = &catalog_reader_flags_table[i];
		const struct catalog_value *list = NULL;
		char room[32];

		if ((flag->in & 1U << (2 * schema->format + is_file)) == 0 ||
		    (flag->hide != 0) != (target == NULL) ||
		    (flag->needs != NULL && catalog_value_get(source, flag->needs) == NULL))
			continue;
		for (size_t k = 0; list == NULL && flag->names[k] != NULL; k++)
			list = catalog_value_get(source, flag->names[k]);
		for (size_t k = 0; k < catalog_reader_build_count(list) && k < FLAG_VALUES_MAX;
		     k++) {
			const struct catalog_value *field = catalog_reader_build_at(list, k);
			const char *value = flag_value(flag, field, room);

			if (value == NULL)
				continue;
			if (target == NULL && is_file)
				return true;
			catalog_reader_hidden_add(&build->hidden, flag->hide, true);
			if (flag->access != NULL)
				raise_access(build, strcmp(flag->access, "value") == 0
							    ? value
							    : flag->access);
			if (target != NULL && (flag->terms != NULL || flag->details != NULL))
				add_terms(build, target, flag, field, value);
		}
	}
	return false;
}
