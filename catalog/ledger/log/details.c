/* catalog/ledger/log/details.c - a body is read pair by pair, because unknown fields can have types
 * that a catalog_value cannot hold. */
#include "catalog/ledger/log/details.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/language_tag.h"
#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/change.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/checkpoint.h"
#include "catalog/model/entry.h"

#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define QUOTE(text)  #text
#define NUMBER(name) QUOTE(name)

#define FINGERPRINT_DIGITS CATALOG_DETAILS_FINGERPRINT_DIGITS

/* --- fields ----------------------------------------------------------------------------------- */

/* The text of a string without NULs and within a limit; otherwise "". */
static const char *text_of(const struct catalog_value *value, size_t len_max)
{
	const char *text = catalog_value_text(value);

	if (text == NULL || strlen(text) != catalog_value_text_len(value) || strlen(text) > len_max)
		return "";
	return text;
}

/* The dot-atom form of RFC 5322, with a host name as the domain. */
static bool is_contact(const struct catalog_value *value)
{
	const char *text = text_of(value, CATALOG_DETAILS_CONTACT_BYTES_MAX);
	const char *at = text + strspn(text, ALPHANUMERIC ".!#$%&'*+-/=?^_`{|}~");

	if (text[0] == '\0' || at == text || *at != '@' ||
	    strspn(at + 1, ALPHANUMERIC ".-") != strlen(at + 1))
		return false;
	return strchr(at, '.') != NULL && text[0] != '.' && at[-1] != '.' && at[1] != '.' &&
	       text[strlen(text) - 1] != '.' && strstr(text, "..") == NULL;
}

/* A user name is refused because it can disguise the host. */
static bool is_homepage(const struct catalog_value *value)
{
	const char *text = text_of(value, CATALOG_DETAILS_URL_BYTES_MAX);
	struct catalog_url_parts url = catalog_url_split(text);

	return catalog_url_is_http(text) && catalog_url_check(text) == 0 &&
	       url.host == url.authority;
}

static bool is_url(const struct catalog_value *value)
{
	return is_homepage(value) && strpbrk(catalog_value_text(value), "?#") == NULL;
}

static bool is_origin(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	return is_url(value) && strncmp(text, "https://", 8) == 0 &&
	       text[8 + strspn(text + 8, ALPHANUMERIC ".-:")] == '\0';
}

static bool is_colour(const struct catalog_value *value)
{
	const char *text = text_of(value, strlen("#rrggbb"));

	return text[0] == '#' && strspn(text + 1, "0123456789abcdefABCDEF") == 6;
}

static bool is_text(const struct catalog_value *value)
{
	const char *text = text_of(value, CATALOG_DETAILS_TEXT_BYTES_MAX);

	return text[0] != '\0' && catalog_utf8_is_text(text, strlen(text), true);
}

static bool is_title(const struct catalog_value *value)
{
	const char *text = text_of(value, CATALOG_CHARTER_TITLE_BYTES_MAX);

	return text[0] != '\0' && catalog_utf8_is_text(text, strlen(text), false);
}

static bool is_country(const struct catalog_value *value)
{
	return strspn(text_of(value, 2), "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 2;
}

static bool is_description(const struct catalog_value *value)
{
	size_t count = catalog_value_count(value);

	if (catalog_value_type(value) != CATALOG_VALUE_MAP || count > CATALOG_DETAILS_LANGUAGES_MAX)
		return false;
	for (size_t i = 0; i < count; i++) {
		const char *tag;
		const struct catalog_value *text = catalog_value_at(value, i, &tag);

		if (!is_text(text) || !catalog_language_tag_is_valid(tag))
			return false;
	}
	return count > 0;
}

static bool is_host(const struct catalog_value *value)
{
	const char *text = text_of(value, CATALOG_MEMBER_NAME_BYTES_MAX);

	return text[0] != '\0' && text[0] != '-' &&
	       text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-")] == '\0';
}

static bool is_interval(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_INT && catalog_value_int(value) >= 1 &&
	       catalog_value_int(value) <= CATALOG_DETAILS_INTERVAL_DAYS_MAX;
}

static bool is_custody(const struct catalog_value *value)
{
	const char *text = text_of(catalog_value_get(value, "fingerprint"), FINGERPRINT_DIGITS);

	return is_host(catalog_value_get(value, "host")) &&
	       strspn(text, "0123456789abcdef") == FINGERPRINT_DIGITS;
}

static bool is_flag(const struct catalog_value *value)
{
	return catalog_value_type(value) == CATALOG_VALUE_BOOL;
}

enum field {
	APPLICATIONS,
	CITY,
	COLOUR,
	CONTACT,
	CUSTODY,
	DESCRIPTION,
	HOMEPAGE,
	HOST,
	INBOX,
	INTERVAL,
	OTHER_TITLE,
	PLACE,
	SITE,
	URL,
	FIELDS
};

#define ALL_FIELDS ((1U << FIELDS) - 1)
#define URL_LIMIT  " (limit " NUMBER(CATALOG_DETAILS_URL_BYTES_MAX) " bytes)"

static const struct {
	const char *key;
	bool (*is_valid)(const struct catalog_value *value);
	const char *expected;
} fields[FIELDS] = {
	[APPLICATIONS] = {"applications", is_flag, "true or false"},
	[CITY] = {"city", is_title,
		  "one line of at most " NUMBER(CATALOG_CHARTER_TITLE_BYTES_MAX) " bytes"},
	[COLOUR] = {"colour", is_colour, "# and six hexadecimal digits, such as #17468f"},
	[CONTACT] = {"contact", is_contact,
		     "one e-mail address in ASCII, such as data@example.org"},
	[CUSTODY] = {"custody", is_custody, "a host and a fingerprint"},
	[DESCRIPTION] = {"description", is_description,
			 "at most " NUMBER(CATALOG_DETAILS_LANGUAGES_MAX) " languages"},
	[HOMEPAGE] = {"homepage", is_homepage,
		      "an http or https URL in ASCII without a user name, such as "
		      "https://example.org/" URL_LIMIT},
	[HOST] = {"host", is_host, "a member's short name, as in 'fedcat members'"},
	[INBOX] = {"inbox", is_url,
		   "an http or https URL in ASCII without a user name, query or fragment, such as "
		   "https://requests.example.org" URL_LIMIT},
	[INTERVAL] = {"interval", is_interval,
		      "a number of days from 1 to " NUMBER(CATALOG_DETAILS_INTERVAL_DAYS_MAX)},
	[OTHER_TITLE] = {"other_title", is_title,
			 "one line of at most " NUMBER(CATALOG_CHARTER_TITLE_BYTES_MAX) " bytes"},
	[PLACE] = {"place", is_country, "a country code of two capital letters, such as KE"},
	[SITE] = {"site", is_origin,
		  "an https URL in ASCII without a path, such as "
		  "https://data.example.org" URL_LIMIT},
	[URL] = {"url", is_url,
		 "an http or https URL in ASCII without a user name, query or fragment, such as "
		 "https://data.example.org" URL_LIMIT},
};

/* --- reading ---------------------------------------------------------------------------------- */

struct pair {
	enum field field; /* FIELDS: unknown */
	struct catalog_span key, value;
};

/* Start reading a body.  Returns its number of pairs; 0 if it is malformed. */
static size_t open_body(struct catalog_span body, struct catalog_unpack *ret_from)
{
	*ret_from = catalog_unpack_of(body);
	if (body.len == 0 || body.len > CATALOG_DETAILS_BYTES_MAX ||
	    catalog_unpack_check(body, NULL) != 0)
		return 0;
	return catalog_unpack_map(ret_from, CATALOG_DETAILS_BYTES_MAX);
}

static struct pair next_pair(struct catalog_unpack *from)
{
	struct pair pair = {.field = FIELDS, .key = catalog_unpack_any(from)};
	struct catalog_unpack key = catalog_unpack_of(pair.key);
	struct catalog_span name = catalog_unpack_str(&key);

	pair.value = catalog_unpack_any(from);
	for (enum field field = 0; field < FIELDS; field++)
		if (name.len == strlen(fields[field].key) &&
		    memcmp(name.bytes, fields[field].key, name.len) == 0)
			pair.field = field;
	return pair;
}

static int add_field(struct catalog_value *details, const struct pair *pair)
{
	struct catalog_value *value = NULL;
	int r = catalog_value_decode(pair->value, &value);

	if (r == 0 && fields[pair->field].is_valid(value))
		return catalog_value_set_lasting(details, fields[pair->field].key, value);
	catalog_value_free(value);
	return r == -ENOMEM ? r : 0;
}

/* wanted has a bit for each field to decode. */
static int decode(struct catalog_span body, unsigned wanted, struct catalog_value **ret_details)
{
	struct catalog_value *details = catalog_value_new_map();
	bool is_seen[FIELDS + 1] = {[FIELDS] = true};
	struct catalog_unpack from;
	size_t count = open_body(body, &from);
	int r = details == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		struct pair pair = next_pair(&from);

		if (!is_seen[pair.field] && (wanted & 1U << pair.field) != 0)
			r = add_field(details, &pair);
		is_seen[pair.field] = true;
	}
	if (r != 0) {
		catalog_value_free(details);
		return r;
	}
	*ret_details = details;
	return 0;
}

int catalog_details_decode(struct catalog_span body, struct catalog_value **ret_details)
{
	return decode(body, ALL_FIELDS, ret_details);
}

int catalog_details_find(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *bytes,
			 struct catalog_span *ret_body)
{
	struct catalog_entry entry;
	int r = catalog_log_newest(txn, log, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID, bytes,
				   &entry);

	*ret_body = r == 0 ? entry.body : (struct catalog_span){NULL, 0};
	return r == -ENOENT ? 0 : r;
}

static int read_fields(struct catalog_txn *txn, uint32_t log, unsigned wanted,
		       struct catalog_value **ret_details)
{
	struct catalog_buffer bytes = {0};
	struct catalog_span body;
	int r = catalog_details_find(txn, log, &bytes, &body);

	if (r == 0)
		r = decode(body, wanted, ret_details);
	catalog_buffer_close(&bytes);
	return r;
}

int catalog_details_read(struct catalog_txn *txn, uint32_t log, struct catalog_value **ret_details)
{
	return read_fields(txn, log, ALL_FIELDS, ret_details);
}

int catalog_details_url(struct catalog_txn *txn, uint32_t log,
			char ret_url[CATALOG_DETAILS_URL_BYTES_MAX + 1])
{
	struct catalog_value *details = NULL;
	int r = read_fields(txn, log, 1U << URL, &details);
	const char *url =
		text_of(catalog_value_get(details, fields[URL].key), CATALOG_DETAILS_URL_BYTES_MAX);

	memcpy(ret_url, url, strlen(url) + 1);
	catalog_value_free(details);
	return r;
}

int catalog_details_hosting(struct catalog_txn *txn, uint32_t log,
			    struct catalog_details_hosting *ret_hosting)
{
	struct catalog_value *details = NULL;
	int r = read_fields(txn, log, 1U << HOST | 1U << INTERVAL, &details);
	const char *host = text_of(catalog_value_get(details, fields[HOST].key),
				   CATALOG_MEMBER_NAME_BYTES_MAX);

	memcpy(ret_hosting->host, host, strlen(host) + 1);
	ret_hosting->interval_days =
		(unsigned)catalog_value_get_int(details, fields[INTERVAL].key, 0);
	catalog_value_free(details);
	return r;
}

bool catalog_details_has_custody(const struct catalog_value *details, const struct catalog_key *key)
{
	const struct catalog_value *custody = catalog_value_get(details, fields[CUSTODY].key);
	char digits[FINGERPRINT_DIGITS + 1];

	sodium_bin2hex(digits, sizeof digits, key->bytes, FINGERPRINT_DIGITS / 2);
	return strcmp(catalog_value_get_text(custody, "fingerprint"), digits) == 0 &&
	       strcmp(catalog_value_get_text(custody, "host"),
		      catalog_value_get_text(details, fields[HOST].key)) == 0;
}

/* --- changing --------------------------------------------------------------------------------- */

static bool is_removal(const struct catalog_value *change)
{
	return catalog_value_text(change) != NULL && catalog_value_text_len(change) == 0;
}

static int refuse(struct catalog_details_problem *problem, enum field field, const char *found,
		  const char *expected)
{
	*problem = (struct catalog_details_problem){fields[field].key, found != NULL ? found : "",
						    expected};
	return -EINVAL;
}

static int change_language(struct catalog_value *texts, const char *tag,
			   const struct catalog_value *text,
			   struct catalog_details_problem *problem)
{
	char normal[CATALOG_LANGUAGE_TAG_BYTES];

	if (!catalog_language_tag_is_valid(tag))
		return refuse(problem, DESCRIPTION, tag, "a language code, such as sw or pt-BR");
	if (!is_removal(text) && !is_text(text))
		return refuse(problem, DESCRIPTION, catalog_value_text(text),
			      "text without control characters (limit " NUMBER(
				      CATALOG_DETAILS_TEXT_BYTES_MAX) " bytes)");
	catalog_language_tag_normalise(tag, normal);
	catalog_value_free(catalog_value_take(texts, tag));
	catalog_value_free(catalog_value_take(texts, normal));
	return is_removal(text) ? 0 : catalog_value_set(texts, normal, catalog_value_clone(text));
}

/* The caller owns *ret_texts, also after a failure.  It is NULL if no language remains. */
static int change_description(const struct catalog_value *old, const struct catalog_value *change,
			      struct catalog_value **ret_texts,
			      struct catalog_details_problem *problem)
{
	const struct catalog_value *all = catalog_value_get(change, CATALOG_DETAILS_ALL_LANGUAGES);
	int r = 0;

	if (catalog_value_type(change) != CATALOG_VALUE_MAP)
		return refuse(problem, DESCRIPTION, catalog_value_text(change),
			      "a map from language codes to texts");
	*ret_texts =
		old == NULL || is_removal(all) ? catalog_value_new_map() : catalog_value_clone(old);
	if (*ret_texts == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(change) && r == 0; i++) {
		const char *tag;
		const struct catalog_value *text = catalog_value_at(change, i, &tag);

		if (strcmp(tag, CATALOG_DETAILS_ALL_LANGUAGES) != 0 || !is_removal(text))
			r = change_language(*ret_texts, tag, text, problem);
	}
	if (catalog_value_count(*ret_texts) == 0) {
		catalog_value_free(*ret_texts);
		*ret_texts = NULL;
	}
	return r;
}

/* The new value of a field, or NULL.  The caller owns it, also after a failure. */
static int change_field(enum field field, const struct catalog_value *old,
			const struct catalog_value *change, struct catalog_value **ret_value,
			struct catalog_details_problem *problem)
{
	int r;

	if (is_removal(change) ||
	    (field == APPLICATIONS && is_flag(change) && !catalog_value_bool(change)) ||
	    (field == INTERVAL && catalog_value_type(change) == CATALOG_VALUE_INT &&
	     catalog_value_int(change) == 0))
		return 0;
	if (field == DESCRIPTION) {
		r = change_description(old, change, ret_value, problem);
	} else {
		*ret_value = catalog_value_clone(change);
		r = *ret_value == NULL ? -ENOMEM : 0;
	}
	if (r == 0 && *ret_value != NULL && !fields[field].is_valid(*ret_value))
		return refuse(problem, field, catalog_value_text(change), fields[field].expected);
	return r;
}

/* Copy the pairs of body that are not replaced, and then write the values of those that are. */
static int write_body(struct catalog_span body, const bool is_replaced[FIELDS + 1],
		      struct catalog_value *const values[FIELDS], struct catalog_buffer *buffer)
{
	struct catalog_buffer pairs = {0};
	struct catalog_unpack from;
	size_t count = open_body(body, &from), before = buffer->len;
	uint32_t written = 0;
	int r = 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		struct pair pair = next_pair(&from);

		if (is_replaced[pair.field])
			continue;
		r = catalog_buffer_append(&pairs, pair.key.bytes, pair.key.len + pair.value.len);
		written++;
	}
	for (enum field field = 0; field < FIELDS && r == 0; field++) {
		if (!is_replaced[field] || values[field] == NULL)
			continue;
		r = catalog_pack_text(&pairs, fields[field].key);
		if (r == 0)
			r = catalog_value_encode(values[field], &pairs);
		written++;
	}
	if (r == 0)
		r = catalog_pack_map(buffer, written);
	if (r == 0 && written > 0)
		r = catalog_buffer_append(buffer, pairs.bytes, pairs.len);
	if (r == 0 && buffer->len - before > CATALOG_DETAILS_BYTES_MAX)
		r = -E2BIG;
	if (r != 0)
		buffer->len = before;
	catalog_buffer_close(&pairs);
	return r;
}

int catalog_details_update(struct catalog_span body, const struct catalog_value *changes,
			   struct catalog_buffer *buffer,
			   struct catalog_details_problem *ret_problem)
{
	struct catalog_value *details = NULL, *values[FIELDS] = {NULL};
	bool is_replaced[FIELDS + 1] = {false};
	int r = catalog_details_decode(body, &details);

	for (enum field field = 0; field < FIELDS && r == 0; field++) {
		const struct catalog_value *change = catalog_value_get(changes, fields[field].key);
		const struct catalog_value *old = catalog_value_get(details, fields[field].key);

		if (change == NULL)
			continue;
		r = change_field(field, old, change, &values[field], ret_problem);
		is_replaced[field] = old == NULL || values[field] == NULL ||
				     !catalog_value_equal(old, values[field]);
	}
	if (r == 0)
		r = write_body(body, is_replaced, values, buffer);
	for (enum field field = 0; field < FIELDS; field++)
		catalog_value_free(values[field]);
	catalog_value_free(details);
	return r;
}
