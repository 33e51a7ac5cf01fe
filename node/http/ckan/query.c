#include "node/http/ckan/query.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/text.h"

#define NO_NODE NODE_CKAN_QUERY_NO_NODE

struct reading {
	const char *at;
	struct node_ckan_query *query;
	struct node_error *error;
	unsigned depth;
	bool has_failed;
};

static uint16_t fail(struct reading *reading, const char *sentence)
{
	if (!reading->has_failed)
		(void)node_error_set(reading->error, -EINVAL, "%s near \"%.40s\"", sentence,
				     reading->at);
	reading->has_failed = true;
	return NO_NODE;
}

static void skip_blanks(struct reading *reading)
{
	while (catalog_text_is_space(*reading->at))
		reading->at++;
}

static uint16_t new_node(struct reading *reading, enum node_ckan_query_kind kind, const char *field)
{
	struct node_ckan_query *query = reading->query;

	if (query->count == NODE_CKAN_QUERY_NODES_MAX)
		return fail(reading, "too many clauses in the query");
	query->nodes[query->count] = (struct node_ckan_query_node){.kind = kind,
								   .field = field,
								   .text = "",
								   .to = "",
								   .like = "",
								   .child = NO_NODE,
								   .next = NO_NODE};
	return query->count++;
}

/* Keep len bytes of text. */
static const char *keep(struct reading *reading, const char *text, size_t len)
{
	char *kept = reading->query->at;

	memcpy(kept, text, len); /* there is room: nothing is kept twice */
	kept[len] = '\0';
	reading->query->at += len + 1;
	return kept;
}

/* --- values ------------------------------------------------------------------------------- */

/* Take what is before any of the signs in `until`; a backslash takes the next as it is. */
static const char *take_text(struct reading *reading, const char *until, bool *ret_has_star)
{
	char *kept = reading->query->at, *to = kept;

	*ret_has_star = false;
	while (*reading->at != '\0' && strchr(until, *reading->at) == NULL) {
		if (*reading->at == '\\' && reading->at[1] != '\0')
			reading->at++;
		else if (*reading->at == '*' || *reading->at == '?')
			*ret_has_star = true;
		*to++ = *reading->at++;
	}
	*to = '\0';
	reading->query->at = to + 1;
	return kept;
}

/* "~2", "^1.5": how nearly, how much. */
static void skip_weight(struct reading *reading)
{
	while (*reading->at == '~' || *reading->at == '^')
		reading->at += 1 + strspn(reading->at + 1, "0123456789.");
}

static uint16_t read_phrase(struct reading *reading, const char *field)
{
	uint16_t node = new_node(reading, NODE_CKAN_QUERY_PHRASE, field);
	bool has_star;
	const char *text;

	reading->at++;
	text = take_text(reading, "\"", &has_star);
	if (*reading->at != '"')
		return fail(reading, "missing closing quotation mark");
	reading->at++;
	skip_weight(reading);
	if (node != NO_NODE)
		reading->query->nodes[node].text = text;
	return node;
}

/* An end of a range: words up to TO, or to the bracket.  "%20" is a blank that was encoded twice.
 */
static const char *read_end(struct reading *reading)
{
	char *kept = reading->query->at, *to = kept;
	bool is_quoted;

	skip_blanks(reading);
	is_quoted = *reading->at == '"';
	reading->at += is_quoted;
	while (*reading->at != '\0' && (is_quoted ? *reading->at != '"'
						  : *reading->at != ']' && *reading->at != '}' &&
							    !catalog_text_is_space(*reading->at) &&
							    strncmp(reading->at, "%20", 3) != 0)) {
		if (*reading->at == '\\' && reading->at[1] != '\0')
			reading->at++;
		*to++ = *reading->at++;
	}
	reading->at += is_quoted && *reading->at == '"';
	*to = '\0';
	reading->query->at = to + 1;
	return kept;
}

static void skip_range_blanks(struct reading *reading)
{
	for (;;) {
		skip_blanks(reading);
		if (strncmp(reading->at, "%20", 3) != 0)
			return;
		reading->at += 3;
	}
}

static uint16_t read_range(struct reading *reading, const char *field)
{
	uint16_t node = new_node(reading, NODE_CKAN_QUERY_RANGE, field);
	bool without_from = *reading->at++ == '{';
	const char *from, *to;

	skip_range_blanks(reading);
	from = read_end(reading);
	skip_range_blanks(reading);
	if (strncmp(reading->at, "TO", 2) != 0)
		return fail(reading, "expected a range of the form [START TO END]");
	reading->at += 2;
	skip_range_blanks(reading);
	to = read_end(reading);
	skip_range_blanks(reading);
	if (*reading->at != ']' && *reading->at != '}')
		return fail(reading, "missing closing bracket of a range");
	if (node == NO_NODE)
		return node;
	reading->query->nodes[node].text = from;
	reading->query->nodes[node].to = to;
	reading->query->nodes[node].without_from = without_from;
	reading->query->nodes[node].without_to = *reading->at++ == '}';
	return node;
}

static uint16_t read_word(struct reading *reading, const char *field)
{
	bool has_star;
	const char *before = reading->at, *text = take_text(reading, " \t\r\n()\"^~", &has_star);
	uint16_t node;
	size_t front = strspn(text, "*?"), len = strcspn(text + front, "*?");

	if (reading->at == before)
		return fail(reading, "missing value");
	skip_weight(reading);
	if (has_star && len == 0)
		return new_node(reading,
				field[0] == '\0' || strcmp(field, "*") == 0 ? NODE_CKAN_QUERY_ALL
									    : NODE_CKAN_QUERY_ANY,
				field);
	node = new_node(reading, has_star ? NODE_CKAN_QUERY_PREFIX : NODE_CKAN_QUERY_WORD, field);
	if (node != NO_NODE && has_star) {
		reading->query->nodes[node].text = keep(reading, text + front, len);
		reading->query->nodes[node].like = text;
	} else if (node != NO_NODE) {
		reading->query->nodes[node].text = text;
	}
	return node;
}

/* --- clauses ------------------------------------------------------------------------------ */

static uint16_t read_query(struct reading *reading, const char *field);

static uint16_t read_group(struct reading *reading, const char *field)
{
	uint16_t node;

	reading->at++;
	if (++reading->depth > NODE_CKAN_QUERY_DEPTH_MAX)
		return fail(reading, "the query is nested too deeply");
	node = read_query(reading, field);
	reading->depth--;
	if (!reading->has_failed && *reading->at != ')')
		return fail(reading, "missing closing parenthesis");
	reading->at += *reading->at == ')';
	skip_weight(reading);
	return node;
}

/* How long a field's name is, if one is next, with its colon; 0: none. */
static size_t field_len(const char *at)
{
	size_t len = at[0] == '*'
			     ? 1
			     : strspn(at, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
					  "0123456789_-.");

	return len > 0 && at[len] == ':' ? len + 1 : 0;
}

static uint16_t read_clause(struct reading *reading, const char *field)
{
	bool is_not = false;
	uint16_t child, node;
	size_t len;

	for (;; skip_blanks(reading)) {
		bool is_word = strncmp(reading->at, "NOT", 3) == 0 &&
			       catalog_text_is_space(reading->at[3]);

		if (is_word || *reading->at == '-' || *reading->at == '!')
			is_not = !is_not;
		else if (*reading->at != '+')
			break;
		reading->at += is_word ? 3 : 1;
	}
	len = field_len(reading->at);
	if (len > 0) {
		field = keep(reading, reading->at, len - 1);
		reading->at += len;
		skip_blanks(reading);
	}
	switch (*reading->at) {
	case '(': child = read_group(reading, field); break;
	case '"': child = read_phrase(reading, field); break;
	case '[':
	case '{': child = read_range(reading, field); break;
	default: child = read_word(reading, field); break;
	}
	if (!is_not || child == NO_NODE)
		return child;
	node = new_node(reading, NODE_CKAN_QUERY_NOT, "");
	if (node != NO_NODE)
		reading->query->nodes[node].child = child;
	return node;
}

enum joint { JOINT_NONE, JOINT_AND, JOINT_OR };

static enum joint read_operator(struct reading *reading)
{
	static const struct {
		const char *text;
		enum joint means;
	} operators[] = {{"AND", JOINT_AND}, {"&&", JOINT_AND}, {"OR", JOINT_OR}, {"||", JOINT_OR}};

	for (size_t i = 0; i < sizeof operators / sizeof *operators; i++) {
		size_t len = strlen(operators[i].text);
		char after;

		if (strncmp(reading->at, operators[i].text, len) != 0)
			continue;
		after = reading->at[len];
		if (i % 2 == 0 && after != '\0' && !catalog_text_is_space(after) && after != '(')
			continue; /* a word that begins so */
		reading->at += len;
		skip_blanks(reading);
		return operators[i].means;
	}
	return JOINT_NONE;
}

/* Put child after the last of a parent. */
static void append(struct node_ckan_query *query, uint16_t parent, uint16_t child)
{
	uint16_t *link = &query->nodes[parent].child;

	while (*link != NO_NODE)
		link = &query->nodes[*link].next;
	*link = child;
}

/* Up to a closing parenthesis, or the end. */
static uint16_t read_query(struct reading *reading, const char *field)
{
	struct node_ckan_query *query = reading->query;
	uint16_t all = new_node(reading, NODE_CKAN_QUERY_AND, ""), either = NO_NODE;

	skip_blanks(reading);
	while (!reading->has_failed && *reading->at != '\0' && *reading->at != ')') {
		enum joint means = read_operator(reading);
		uint16_t clause;

		if (means != JOINT_NONE && (*reading->at == '\0' || *reading->at == ')'))
			return fail(reading, "missing term after AND or OR");
		clause = read_clause(reading, field);
		if (clause == NO_NODE)
			return NO_NODE;
		if (means != JOINT_OR || either == NO_NODE) {
			either = new_node(reading, NODE_CKAN_QUERY_OR, "");
			if (either == NO_NODE)
				return NO_NODE;
			append(query, all, either);
		}
		append(query, either, clause);
		skip_blanks(reading);
	}
	if (!reading->has_failed && query->nodes[all].child == NO_NODE)
		query->nodes[all].kind = NODE_CKAN_QUERY_ALL;
	return all;
}

int node_ckan_query_read(const char *text, struct node_ckan_query *ret_query,
			 struct node_error *ret_error)
{
	struct reading reading = {.at = text, .query = ret_query, .error = ret_error};

	ret_query->count = 0;
	ret_query->at = ret_query->text;
	if (strlen(text) > NODE_CKAN_QUERY_BYTES_MAX)
		return node_error_set(ret_error, -EINVAL, "query too long (limit %d bytes)",
				      NODE_CKAN_QUERY_BYTES_MAX);
	if (strncmp(text, "{!", 2) == 0)
		return node_error_set(ret_error, -EINVAL, "local parameters are not supported");
	ret_query->root = read_query(&reading, "");
	if (!reading.has_failed && *reading.at != '\0')
		(void)fail(&reading, "unmatched closing parenthesis");
	return reading.has_failed ? -EINVAL : 0;
}

bool node_ckan_query_is_plain(const char *text)
{
	static const char *const operators[] = {"AND", "OR", "NOT", "&&", "||"};

	if (strpbrk(text, ":+!()") != NULL)
		return false;
	for (size_t i = 0; i < sizeof operators / sizeof *operators; i++)
		if (strstr(text, operators[i]) != NULL)
			return false;
	return true;
}

bool node_ckan_query_is_like(const char *like, const char *text)
{
	const char *after_star = NULL, *from = text;

	while (*text != '\0') {
		if (*like == '*') {
			after_star = ++like;
			from = text;
		} else if (*like == '?' ||
			   tolower((unsigned char)*like) == tolower((unsigned char)*text)) {
			like++;
			text++;
		} else if (after_star != NULL) { /* the star stands for one more */
			like = after_star;
			text = ++from;
		} else {
			return false;
		}
	}
	return like[strspn(like, "*")] == '\0';
}

bool node_ckan_query_has_text(const struct node_ckan_query_node *node, const char *text)
{
	int from, to;

	switch (node->kind) {
	case NODE_CKAN_QUERY_ANY: return true;
	case NODE_CKAN_QUERY_PREFIX: return node_ckan_query_is_like(node->like, text);
	case NODE_CKAN_QUERY_WORD:
	case NODE_CKAN_QUERY_PHRASE: return strcmp(text, node->text) == 0;
	case NODE_CKAN_QUERY_RANGE:
		from = strcmp(node->text, "*") == 0 ? 1 : strcmp(text, node->text);
		to = strcmp(node->to, "*") == 0 ? -1 : strcmp(text, node->to);
		return (node->without_from ? from > 0 : from >= 0) &&
		       (node->without_to ? to < 0 : to <= 0);
	case NODE_CKAN_QUERY_ALL:
	case NODE_CKAN_QUERY_AND:
	case NODE_CKAN_QUERY_OR:
	case NODE_CKAN_QUERY_NOT: break;
	}
	return false;
}

bool node_ckan_query_has_number(const struct node_ckan_query_node *node, int64_t number)
{
	const char *to = node->kind == NODE_CKAN_QUERY_RANGE ? node->to : node->text;
	int64_t least = strtoll(node->text, NULL, 10) + node->without_from,
		most = strtoll(to, NULL, 10) - node->without_to;

	return node->kind == NODE_CKAN_QUERY_ANY ||
	       ((strcmp(node->text, "*") == 0 || number >= least) &&
		(strcmp(to, "*") == 0 || number <= most));
}
