/* A page has the latest state of each listing whose last arrival is in the range.  A listing that
 * changes during a harvest moves past its end and is returned by the next harvest, which starts
 * from the time at which this one began.  Some clients treat an empty page as the end, so a token
 * is issued only when the next record has been found. */
#include "node/http/oai/oai.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "catalog/export/facts.h"
#include "catalog/export/xml.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/log.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/query/index.h"
#include "catalog/vocabulary/theme.h"
#include "node/answer/display.h"
#include "node/budget.h"
#include "node/home/config.h"
#include "node/http/export/stamp.h"
#include "node/http/oai/record.h"
#include "node/http/oai/token.h"

#define DAY_SECONDS     86400
#define TOKEN_DAYS      7 /* as advertised; a token is valid for the life of the store */
#define ENTRIES_AT_ONCE 10000

/* --- the set of a theme ----------------------------------------------------------------------- */

/* Skips the listings of other themes without reading them.  The theme's listings are
 * hashed into a bitmap of constant size. */

#define WORDS 32768

struct theme_set {
	struct catalog_index_entry_reader indexed;
	uint64_t words[WORDS]; /* each for 64 neighbouring entries */
};

static uint64_t *word_of(struct theme_set *set, uint32_t log, uint64_t index)
{
	return &set->words[(log * UINT64_C(20251) + index / 64) % WORDS]; /* the golden ratio */
}

static bool add_match(void *arg, uint32_t log, uint64_t index)
{
	*word_of(arg, log, index) |= UINT64_C(1) << index % 64;
	return false;
}

/* Only an indexed entry is known not to have the theme. */
static uint64_t skip_other_themes(void *arg, uint32_t log, uint64_t index)
{
	struct theme_set *set = arg;
	uint64_t word = *word_of(set, log, index);

	if (word == 0 && index % 64 == 0 &&
	    catalog_index_entry_count(&set->indexed, log, index, 64) == 64)
		return 64;
	return catalog_index_entry_count(&set->indexed, log, index, ~word >> index % 64 & 1);
}

/* Filter a walk for a theme, numbered as for catalog_theme_code().  Withdrawals, hidden listings
 * and a few others still pass.  Free the result after the last step of the walk.  It is NULL, and
 * the walk is unchanged, if the index cannot be searched completely. */
static struct theme_set *new_theme_set(struct catalog_txn *txn, uint32_t theme,
				       struct catalog_arrival_walk *walk)
{
	struct theme_set *set = calloc(1, sizeof *set);
	struct catalog_query query = {.text = "", .limit = 1, .wants = add_match, .wants_arg = set};
	struct catalog_found found = {0};
	const char *why;

	query.theme = theme < CATALOG_THEME_CODES ? catalog_theme_code(theme) : "none";
	if (set != NULL && catalog_index_find(txn, &query, &found, &why) == 0 && !found.partial) {
		set->indexed.txn = txn;
		catalog_arrival_walk_filter(
			walk, (struct catalog_arrival_filter){skip_other_themes, set});
	} else {
		free(set);
		set = NULL;
	}
	catalog_index_found_close(&found);
	return set;
}

static void free_theme_set(struct theme_set *set)
{
	if (set != NULL)
		catalog_store_cursor_close(set->indexed.cursor);
	free(set);
}

/* --- requests and responses ------------------------------------------------------------------- */

/* The protocol's arguments. */
enum argument {
	ARGUMENT_VERB,
	ARGUMENT_IDENTIFIER,
	ARGUMENT_PREFIX,
	ARGUMENT_FROM,
	ARGUMENT_UNTIL,
	ARGUMENT_SET,
	ARGUMENT_TOKEN,
	ARGUMENTS,
};

static const char *const names[ARGUMENTS] = {"verb",  "identifier", "metadataPrefix", "from",
					     "until", "set",        "resumptionToken"};

static const struct {
	const char *name, *schema, *namespace;
} prefixes[NODE_HTTP_TOKEN_PREFIXES] = {
	[NODE_HTTP_TOKEN_OAI_DC] = {"oai_dc", "http://www.openarchives.org/OAI/2.0/oai_dc.xsd",
				    "http://www.openarchives.org/OAI/2.0/oai_dc/"},
	[NODE_HTTP_TOKEN_DCAT_AP] = {"dcat_ap", NULL, /* served by this node */
				     "http://www.w3.org/1999/02/22-rdf-syntax-ns#"},
	[NODE_HTTP_TOKEN_OAI_DATACITE] = {"oai_datacite",
					  "http://schema.datacite.org/meta/kernel-4/metadata.xsd",
					  "http://datacite.org/schema/kernel-4"},
};

struct question {
	struct node_http_context *context;
	struct node_http_item_place place;
	struct catalog_txn *txn;
	const char *arguments[ARGUMENTS]; /* NULL: not given */
	const char *wrong;                /* OAI-PMH error code, or NULL */
	char why[200];
	struct catalog_buffer answer;  /* the verb's response */
	struct catalog_export_xml xml; /* writes to answer */
};

static void fail(struct question *question, const char *code, const char *why)
{
	if (question->wrong != NULL)
		return;
	question->wrong = code;
	(void)snprintf(question->why, sizeof question->why, "%s", why);
}

static void put(struct question *question, const char *markup)
{
	catalog_export_xml_put(&question->xml, markup);
}

static void element(struct question *question, const char *name, const char *text)
{
	catalog_export_xml_element(&question->xml, name, NULL, NULL, text);
}

/* Write the URL of a path of this service. */
static void print_url(const struct question *question, const char *path, char ret_url[700])
{
	const char *base = question->context->base;

	/* Prefer this node's own URL, which must exactly match the registered one. */
	(void)snprintf(ret_url, 700, "%.650s%s", base[0] != '\0' ? base : question->context->site,
		       path);
}

/* --- Identify, ListMetadataFormats, ListSets -------------------------------------------------- */

static void identify(struct question *question)
{
	struct catalog_arrival_walk *walk = NULL;
	struct catalog_arrival first = {0};
	char url[700], date[CATALOG_DATE_BYTES_MAX + 1], email[NODE_CONFIG_EMAIL_BYTES];
	const struct catalog_member *member =
		catalog_charter_member_at(question->context->charter, 0);

	if (catalog_arrival_walk_open(question->txn, 0, &walk) == 0)
		(void)catalog_arrival_walk_next(walk, ENTRIES_AT_ONCE, &first); /* default: 1970 */
	catalog_arrival_walk_close(walk);
	catalog_date_from_seconds(first.time_s, date);
	print_url(question, "/oai", url);
	/* The schema requires an address.  Without a configured one, use an obvious placeholder. */
	if (question->context->contact != NULL && question->context->contact[0] != '\0')
		(void)snprintf(email, sizeof email, "%s", question->context->contact);
	else
		(void)snprintf(email, sizeof email, "unknown@%s.invalid", member->name);
	put(question, "<Identify>\n");
	element(question, "repositoryName", catalog_charter_name(question->context->charter));
	element(question, "baseURL", url);
	element(question, "protocolVersion", "2.0");
	element(question, "adminEmail", email);
	element(question, "earliestDatestamp", date);
	element(question, "deletedRecord", "persistent");
	element(question, "granularity", "YYYY-MM-DDThh:mm:ssZ");
	element(question, "compression", "gzip");
	put(question, "</Identify>\n");
}

/* Find the record with the requested identifier.  bytes holds its entry. */
static bool find_record(struct question *question, struct catalog_buffer *bytes,
			struct catalog_arrival *ret_arrival)
{
	const struct catalog_charter *charter = question->context->charter;
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1], id[CATALOG_ID_BYTES_MAX + 1];
	const struct catalog_member *member = NULL;
	uint64_t place;

	if (catalog_name_read_urn(catalog_charter_federation(charter),
				  question->arguments[ARGUMENT_IDENTIFIER], name, id) == 0)
		member = catalog_charter_member_named(charter, name);
	if (member != NULL &&
	    catalog_log_newest(question->txn, member->index, CATALOG_ENTRY_PUT, id, bytes,
			       &ret_arrival->entry) == 0 &&
	    catalog_log_find(question->txn, member->index, CATALOG_ENTRY_PUT, id,
			     &ret_arrival->index, NULL) == 0) {
		ret_arrival->log = member->index;
		/* If the rules cannot be read, nothing is shown. */
		ret_arrival->is_hidden = catalog_hidden_check(question->txn, member->index, id,
							      &ret_arrival->hidden) != 0;
		if (catalog_arrival_of(question->txn, member->index, ret_arrival->index, &place,
				       &ret_arrival->time_s) != 0)
			ret_arrival->time_s = ret_arrival->entry.time_s;
		if (node_http_record_is_in(&question->place, question->txn, ret_arrival,
					   NODE_HTTP_TOKEN_ALL, 0))
			return true;
	}
	/* The protocol has no other code for a hole. */
	fail(question, "idDoesNotExist",
	     member != NULL &&
			     node_display_check_text(question->txn, member, id,
						     &(struct node_error){0}) == CATALOG_HOLE_ERROR
		     ? "the record is unavailable on this node"
		     : "record not found");
	return false;
}

static void list_formats(struct question *question)
{
	struct catalog_buffer bytes = {0};
	struct catalog_arrival arrival = {0};
	char url[700];

	if (question->arguments[ARGUMENT_IDENTIFIER] != NULL &&
	    !find_record(question, &bytes, &arrival)) {
		catalog_buffer_close(&bytes);
		return;
	}
	catalog_buffer_close(&bytes);
	print_url(question, "/oai/rdf.xsd", url);
	put(question, "<ListMetadataFormats>\n");
	for (size_t i = 0; i < COUNT(prefixes); i++) {
		put(question, "<metadataFormat>\n");
		element(question, "metadataPrefix", prefixes[i].name);
		element(question, "schema", prefixes[i].schema != NULL ? prefixes[i].schema : url);
		element(question, "metadataNamespace", prefixes[i].namespace);
		put(question, "</metadataFormat>\n");
	}
	put(question, "</ListMetadataFormats>\n");
}

static void put_set(struct question *question, const char *spec, const char *name)
{
	put(question, "<set>\n");
	element(question, "setSpec", spec);
	element(question, "setName", name);
	put(question, "</set>\n");
}

static void list_sets(struct question *question)
{
	const struct catalog_charter *charter = question->context->charter;
	char spec[CATALOG_MEMBER_NAME_BYTES_MAX + 16];

	if (question->arguments[ARGUMENT_TOKEN] != NULL) {
		fail(question, "badResumptionToken",
		     "ListSets does not use resumption tokens: all sets are in one response");
		return;
	}
	put(question, "<ListSets>\n");
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		(void)snprintf(spec, sizeof spec, "member:%s", member->name); /* it fits */
		put_set(question, spec, member->title);
	}
	for (unsigned n = 0; n < CATALOG_THEME_CODES; n++) {
		node_http_record_theme(n, spec);
		put_set(question, spec, catalog_theme_label(catalog_theme_code(n)));
	}
	put_set(question, "openaire_data", "All datasets, for OpenAIRE");
	put(question, "</ListSets>\n");
}

/* --- request arguments ----------------------------------------------------------------------- */

static bool read_prefix(struct question *question, const char *text,
			enum node_http_token_prefix *ret_prefix)
{
	for (size_t i = 0; i < COUNT(prefixes); i++)
		if (strcmp(prefixes[i].name, text) == 0) {
			*ret_prefix = (enum node_http_token_prefix)i;
			return true;
		}
	fail(question, "cannotDisseminateFormat",
	     "unsupported metadataPrefix; use oai_dc, dcat_ap or oai_datacite (see "
	     "ListMetadataFormats)");
	return false;
}

static void read_set(struct question *question, const char *text, struct node_http_token *token)
{
	const struct catalog_member *member =
		strncmp(text, "member:", 7) == 0
			? catalog_charter_member_named(question->context->charter, text + 7)
			: NULL;
	char spec[NODE_HTTP_RECORD_THEME_BYTES];

	token->set = NODE_HTTP_TOKEN_ALL;
	if (strcmp(text, "openaire_data") == 0)
		return;
	if (member != NULL) {
		token->set = NODE_HTTP_TOKEN_MEMBER;
		token->number = member->index;
		return;
	}
	for (unsigned n = 0; n < CATALOG_THEME_CODES; n++) {
		node_http_record_theme(n, spec);
		if (strcmp(spec, text) != 0)
			continue;
		token->set = NODE_HTTP_TOKEN_THEME;
		token->number = n;
		return;
	}
	fail(question, "noRecordsMatch", "unknown set; see ListSets");
}

/* Read the inclusive time range.  A date without a time covers the whole day. */
static void read_range(struct question *question, int64_t *ret_from_s, int64_t *ret_until_s)
{
	const char *from = question->arguments[ARGUMENT_FROM];
	const char *until = question->arguments[ARGUMENT_UNTIL];
	enum node_http_stamp_grain grains[2] = {NODE_HTTP_STAMP_DAY, NODE_HTTP_STAMP_DAY};

	*ret_from_s = 0;
	*ret_until_s = INT64_MAX;
	if ((from != NULL && node_http_stamp_read(from, ret_from_s, &grains[0]) != 0) ||
	    (until != NULL && node_http_stamp_read(until, ret_until_s, &grains[1]) != 0)) {
		fail(question, "badArgument",
		     "from and until must have the form 2026-12-20 or 2026-12-20T10:00:00Z");
		return;
	}
	if (from != NULL && until != NULL && grains[0] != grains[1])
		fail(question, "badArgument", "from and until must have the same granularity");
	if (until != NULL && grains[1] == NODE_HTTP_STAMP_DAY)
		*ret_until_s += DAY_SECONDS - 1;
	if (*ret_from_s > *ret_until_s)
		fail(question, "badArgument", "from must not be later than until");
}

/* Compute an upper bound on the number of records in the harvest.  It is exact without a time range
 * or a theme set. */
static int count_records(struct question *question, struct node_http_token *token, bool has_range)
{
	const struct catalog_charter *charter = question->context->charter;
	struct catalog_log_status status;
	int r = 0;

	token->total = token->end - token->place;
	if (has_range || token->set == NODE_HTTP_TOKEN_THEME)
		return 0;
	token->total = 0;
	for (size_t i = 0; i < catalog_charter_member_count(charter) && r == 0; i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		if (token->set == NODE_HTTP_TOKEN_MEMBER && member->index != token->number)
			continue;
		r = catalog_hole_status(question->txn, member->index, &status);
		token->total += r == 0 ? status.live + status.withdrawn : 0;
	}
	return r;
}

/* Start a harvest from the request's arguments. */
static int begin(struct question *question, struct node_http_token *token)
{
	const char *set = question->arguments[ARGUMENT_SET];
	int64_t from_s, newest_s;
	int r;

	*token = (struct node_http_token){
		.store = catalog_store_incarnation(question->context->store)};
	if (!read_prefix(question, question->arguments[ARGUMENT_PREFIX], &token->prefix))
		return 0;
	read_range(question, &from_s, &token->until_s);
	if (set != NULL && question->wrong == NULL)
		read_set(question, set, token);
	if (question->wrong != NULL)
		return 0;
	r = catalog_arrival_end(question->txn, &token->end, &newest_s);
	if (r == 0 && from_s > 0)
		r = catalog_arrival_since(question->txn, from_s, &token->place);
	return r != 0 ? r
		      : count_records(question, token,
				      from_s > 0 || question->arguments[ARGUMENT_UNTIL] != NULL);
}

/* Resume a harvest from a resumption token. */
static void resume(struct question *question, struct node_http_token *token)
{
	const char *prefix = question->arguments[ARGUMENT_PREFIX];

	if (node_http_token_read(question->arguments[ARGUMENT_TOKEN], token) != 0 ||
	    token->store != catalog_store_incarnation(question->context->store))
		fail(question, "badResumptionToken",
		     "the resumptionToken is invalid or belongs to another node; restart the "
		     "harvest");
	else if (prefix != NULL && strcmp(prefix, prefixes[token->prefix].name) != 0)
		fail(question, "badArgument",
		     "the resumptionToken belongs to another metadataPrefix");
}

/* --- lists ----------------------------------------------------------------------------------- */

/* Find the next record of the harvest.  Returns 0, -ENOENT after the last, -EBUSY, -EIO, -ENOMEM.
 */
static int next_record(struct question *question, const struct node_http_token *token,
		       struct catalog_arrival_walk *walk, struct catalog_arrival *ret_arrival)
{
	while (!node_budget_is_spent()) {
		int r = catalog_arrival_walk_next(walk, ENTRIES_AT_ONCE, ret_arrival);

		if (r == -EAGAIN)
			continue; /* only old versions so far; keep walking */
		if (r != 0)
			return r;
		if (ret_arrival->place >= token->end || ret_arrival->time_s > token->until_s)
			return -ENOENT;
		if (node_http_record_is_in(&question->place, question->txn, ret_arrival, token->set,
					   token->number))
			return 0;
	}
	return -EBUSY;
}

static void put_token(struct question *question, const struct node_http_token *token,
		      uint64_t cursor, bool has_more)
{
	char text[NODE_HTTP_TOKEN_BYTES] = "", expires[CATALOG_DATE_BYTES_MAX + 1], line[400];

	catalog_date_from_seconds((int64_t)time(NULL) + (int64_t)TOKEN_DAYS * DAY_SECONDS, expires);
	if (has_more)
		node_http_token_write(token, text);
	(void)snprintf(line, sizeof line,
		       "<resumptionToken%s%s%s completeListSize=\"%" PRIu64 "\" cursor=\"%" PRIu64
		       "\">%s</resumptionToken>\n",
		       has_more ? " expirationDate=\"" : "", has_more ? expires : "",
		       has_more ? "\"" : "", token->total, cursor, text);
	put(question, line);
}

static int list(struct question *question, enum node_http_record_part part)
{
	struct catalog_arrival_walk *walk = NULL;
	struct catalog_arrival arrival;
	struct node_http_token token = {0};
	struct theme_set *theme = NULL;
	uint64_t cursor;
	int r = 0;

	if (question->arguments[ARGUMENT_TOKEN] != NULL)
		resume(question, &token);
	else
		r = begin(question, &token);
	if (r != 0 || question->wrong != NULL)
		return r;
	cursor = token.given;
	r = catalog_arrival_walk_open(question->txn, token.place, &walk);
	if (r == 0 && token.set == NODE_HTTP_TOKEN_MEMBER)
		catalog_arrival_walk_filter(walk, catalog_arrival_only(&token.number));
	else if (r == 0 && token.set == NODE_HTTP_TOKEN_THEME)
		theme = new_theme_set(question->txn, token.number, walk);
	if (r == 0)
		r = next_record(question, &token, walk, &arrival);
	for (size_t i = 0;
	     i < NODE_HTTP_OAI_RECORDS && r == 0 && question->answer.len < NODE_HTTP_OAI_BYTES;
	     i++) {
		r = node_http_record_write(&question->place, question->txn, &arrival, token.prefix,
					   part, question->context, &question->xml);
		token.given++;
		if (r == 0)
			r = next_record(question, &token, walk, &arrival);
	}
	if (r == 0)
		token.place = arrival.place;
	free_theme_set(theme);
	catalog_arrival_walk_close(walk);
	if (r != 0 && r != -ENOENT)
		return r;
	if (token.given == cursor)
		fail(question, "noRecordsMatch", "no records match the request");
	else if (r == 0 || cursor > 0) /* a single page has no token */
		put_token(question, &token, cursor, r == 0);
	return 0;
}

static int get_record(struct question *question)
{
	struct catalog_buffer bytes = {0};
	struct catalog_arrival arrival = {0};
	enum node_http_token_prefix prefix;
	int r = 0;

	if (read_prefix(question, question->arguments[ARGUMENT_PREFIX], &prefix) &&
	    find_record(question, &bytes, &arrival)) {
		put(question, "<GetRecord>\n");
		r = node_http_record_write(&question->place, question->txn, &arrival, prefix,
					   NODE_HTTP_RECORD_WHOLE, question->context,
					   &question->xml);
		put(question, "</GetRecord>\n");
	}
	catalog_buffer_close(&bytes);
	return r;
}

/* --- verbs ------------------------------------------------------------------------------------ */

#define BIT(argument) (1u << (argument))
#define RANGE         (BIT(ARGUMENT_FROM) | BIT(ARGUMENT_UNTIL) | BIT(ARGUMENT_SET))

enum verb { IDENTIFY, LIST_FORMATS, LIST_SETS, GET_RECORD, LIST_IDENTIFIERS, LIST_RECORDS, VERBS };

/* The arguments of each verb.  A resumption token excludes all others, except that some clients
 * repeat the prefix. */
static const struct {
	const char *name;
	unsigned must, may; /* arguments besides the verb */
} verbs[VERBS] = {
	[IDENTIFY] = {"Identify", 0, 0},
	[LIST_FORMATS] = {"ListMetadataFormats", 0, BIT(ARGUMENT_IDENTIFIER)},
	[LIST_SETS] = {"ListSets", 0, BIT(ARGUMENT_TOKEN)},
	[GET_RECORD] = {"GetRecord", BIT(ARGUMENT_IDENTIFIER) | BIT(ARGUMENT_PREFIX), 0},
	[LIST_IDENTIFIERS] = {"ListIdentifiers", BIT(ARGUMENT_PREFIX), RANGE},
	[LIST_RECORDS] = {"ListRecords", BIT(ARGUMENT_PREFIX), RANGE},
};

/* Read the arguments.  Returns the verb, or VERBS after setting an error. */
static enum verb read_arguments(struct question *question)
{
	const struct node_http_request *request = question->context->request;
	unsigned given = 0, must, may;
	bool is_bad = false;
	enum verb verb = 0;

	for (size_t i = 0; i < request->parameter_count; i++) {
		size_t k = 0;

		while (k < ARGUMENTS && strcmp(names[k], request->parameters[i].name) != 0)
			k++;
		if (k == ARGUMENTS || (given & BIT(k)) != 0) {
			is_bad = true;
			if (k == ARGUMENT_VERB)
				fail(question, "badVerb", "duplicate verb argument");
			continue;
		}
		given |= BIT(k);
		question->arguments[k] = request->parameters[i].value;
	}
	while (verb < VERBS && (question->arguments[ARGUMENT_VERB] == NULL ||
				strcmp(verbs[verb].name, question->arguments[ARGUMENT_VERB]) != 0))
		verb++;
	if (verb == VERBS)
		fail(question, "badVerb",
		     "verb must be Identify, ListMetadataFormats, ListSets, ListIdentifiers, "
		     "ListRecords or GetRecord");
	if (question->wrong != NULL)
		return VERBS;
	given &= ~BIT(ARGUMENT_VERB);
	must = verbs[verb].must;
	may = verbs[verb].may;
	if ((verb == LIST_IDENTIFIERS || verb == LIST_RECORDS) &&
	    (given & BIT(ARGUMENT_TOKEN)) != 0) {
		must = BIT(ARGUMENT_TOKEN);
		may = BIT(ARGUMENT_PREFIX);
	}
	if (is_bad || (given & ~(must | may)) != 0)
		fail(question, "badArgument",
		     "an argument is repeated or is not allowed with this verb");
	else if ((given & must) != must)
		fail(question, "badArgument",
		     (must & BIT(ARGUMENT_PREFIX)) != 0 && (given & BIT(ARGUMENT_PREFIX)) == 0
			     ? "metadataPrefix is missing; try oai_dc"
			     : "identifier is missing");
	return question->wrong == NULL ? verb : VERBS;
}

static int ask(struct question *question)
{
	enum verb verb = read_arguments(question);
	int r = 0;

	switch (verb) {
	case IDENTIFY: identify(question); break;
	case LIST_FORMATS: list_formats(question); break;
	case LIST_SETS: list_sets(question); break;
	case GET_RECORD: r = get_record(question); break;
	case LIST_IDENTIFIERS:
	case LIST_RECORDS:
		put(question, verb == LIST_RECORDS ? "<ListRecords>\n" : "<ListIdentifiers>\n");
		r = list(question,
			 verb == LIST_RECORDS ? NODE_HTTP_RECORD_WHOLE : NODE_HTTP_RECORD_HEADER);
		put(question, verb == LIST_RECORDS ? "</ListRecords>\n" : "</ListIdentifiers>\n");
		break;
	case VERBS: break;
	}
	return r != 0 ? r : question->xml.error;
}

/* Whether the response may echo an argument.  The schema restricts the characters of prefixes and
 * sets, regardless of the request. */
static bool can_repeat(enum argument argument, const char *value)
{
	return value != NULL &&
	       ((argument != ARGUMENT_PREFIX && argument != ARGUMENT_SET) ||
		(value[0] != '\0' && value[strspn(value, "abcdefghijklmnopqrstuvwxyz"
							 "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
							 "0123456789-_.!~*'():")] == '\0'));
}

/* Write the OAI-PMH document around the verb's response. */
static int write_document(const struct question *question, struct catalog_buffer *body)
{
	struct catalog_export_xml xml = {.buffer = body};
	bool is_bad = question->wrong != NULL && (strcmp(question->wrong, "badVerb") == 0 ||
						  strcmp(question->wrong, "badArgument") == 0);
	char url[700], date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds((int64_t)time(NULL), date);
	print_url(question, "/oai", url);
	catalog_export_xml_put(&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
				     "<OAI-PMH xmlns=\"http://www.openarchives.org/OAI/2.0/\" "
				     "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" "
				     "xsi:schemaLocation=\"http://www.openarchives.org/OAI/2.0/ "
				     "http://www.openarchives.org/OAI/2.0/OAI-PMH.xsd\">\n");
	catalog_export_xml_element(&xml, "responseDate", NULL, NULL, date);
	catalog_export_xml_put(&xml, "<request");
	for (size_t i = 0; i < ARGUMENTS && !is_bad; i++) {
		if (!can_repeat((enum argument)i, question->arguments[i]))
			continue;
		catalog_export_xml_put(&xml, " ");
		catalog_export_xml_put(&xml, names[i]);
		catalog_export_xml_put(&xml, "=\"");
		if (xml.error == 0)
			xml.error = catalog_export_xml_text(question->arguments[i], body);
		catalog_export_xml_put(&xml, "\"");
	}
	catalog_export_xml_put(&xml, ">");
	if (xml.error == 0)
		xml.error = catalog_export_xml_text(url, body);
	catalog_export_xml_put(&xml, "</request>\n");
	if (question->wrong != NULL)
		catalog_export_xml_element(&xml, "error", "code", question->wrong, question->why);
	else if (xml.error == 0)
		xml.error =
			catalog_buffer_append(body, question->answer.bytes, question->answer.len);
	catalog_export_xml_put(&xml, "</OAI-PMH>\n");
	return xml.error;
}

int node_http_oai_answer(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	struct question question = {.context = context, .place = {context->charter, context->site}};
	int r = catalog_store_begin(context->store, &question.txn);

	reply->fresh = true; /* it contains responseDate */
	question.xml.buffer = &question.answer;
	if (r == 0) {
		r = ask(&question);
		catalog_store_end(question.txn);
	}
	if (r == 0)
		r = write_document(&question, &reply->body);
	catalog_buffer_close(&question.answer);
	return r == 0 ? 0
		      : node_error_set(ret_error, r == -ENOMEM ? r : -EBUSY,
				       "cannot read the catalogue; try again later");
}
