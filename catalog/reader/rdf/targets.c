#include "catalog/reader/rdf/targets.h"

#include <errno.h>
#include <string.h>

#define ODRL "http://www.w3.org/ns/odrl/2/"

/* What is noted of a name.  Its key is the name, a NUL and one of these. */
enum note {
	NAMED_BY = 'n', /* of data: the policies and rules whose target it is */
	HAS = 'h',      /* of data: the policies that it names */
	TARGET = 't',   /* of a policy or a rule: its targets */
	RULE_OF = 'o',  /* of a rule: its policies */
	RULES = 'r',    /* of a policy: its rules, and the policies that it inherits from */
};

void catalog_reader_targets_close(struct catalog_reader_targets *targets)
{
	catalog_buffer_close(&targets->naming);
	catalog_buffer_close(&targets->policies);
}

static int write_key(const char *name, enum note note, struct catalog_buffer *key)
{
	const char end[] = {'\0', (char)note};
	int r = catalog_buffer_append(key, name, strlen(name));

	return r == 0 ? catalog_buffer_append(key, end, sizeof end) : r;
}

static int put(struct catalog_reader_spool *spool, const char *name, enum note note,
	       const char *other)
{
	struct catalog_buffer key = {0};
	int r = write_key(name, note, &key);

	if (r == 0)
		r = catalog_reader_spool_add(
			spool, catalog_buffer_span(&key),
			(struct catalog_span){(const uint8_t *)other, strlen(other) + 1});
	catalog_buffer_close(&key);
	return r;
}

/* Go to what is noted of a name.  Returns 1, 0 if nothing is, -EIO, -ENOMEM. */
static int seek(struct catalog_reader_spool *spool, const char *name, enum note note)
{
	struct catalog_buffer key = {0};
	int r = write_key(name, note, &key);

	if (r == 0)
		r = catalog_reader_spool_seek(spool, catalog_buffer_span(&key));
	catalog_buffer_close(&key);
	return r == 0 ? 1 : r == -ENOENT ? 0 : r;
}

/* Append what is noted of a name. */
static int get(struct catalog_reader_spool *spool, const char *name, enum note note,
	       struct catalog_buffer *names)
{
	struct catalog_span value;
	int r = seek(spool, name, note);

	if (r <= 0)
		return r;
	while ((r = catalog_reader_spool_next(spool, &value)) == 0)
		if ((r = catalog_buffer_append(names, value.bytes, value.len)) != 0)
			break;
	return r == -ENOENT ? 0 : r;
}

/* The name behind another, or the first for NULL; NULL after the last. */
static const char *after(const struct catalog_buffer *names, const char *name)
{
	const char *first = (const char *)names->bytes;
	size_t at = name == NULL ? 0 : (size_t)(name - first) + strlen(name) + 1;

	return at < names->len ? first + at : NULL;
}

static bool has(const struct catalog_buffer *names, const char *wanted)
{
	for (const char *name = NULL; (name = after(names, name)) != NULL;)
		if (strcmp(name, wanted) == 0)
			return true;
	return false;
}

static bool is_rule(const char *predicate)
{
	return strcmp(predicate, ODRL "permission") == 0 ||
	       strcmp(predicate, ODRL "prohibition") == 0 ||
	       strcmp(predicate, ODRL "obligation") == 0;
}

int catalog_reader_targets_note(struct catalog_reader_spool *spool, const char *subject,
				const char *predicate, const char *object)
{
	int r;

	if (strncmp(predicate, ODRL, strlen(ODRL)) != 0)
		return 0;
	if (strcmp(predicate, CATALOG_READER_TARGETS_HAS_POLICY) == 0)
		return put(spool, subject, HAS, object);
	if (strcmp(predicate, ODRL "inheritFrom") == 0)
		return put(spool, subject, RULES, object);
	if (strcmp(predicate, ODRL "target") == 0) {
		r = put(spool, subject, TARGET, object);
		return r == 0 ? put(spool, object, NAMED_BY, subject) : r;
	}
	if (!is_rule(predicate))
		return 0;
	r = put(spool, subject, RULES, object);
	return r == 0 ? put(spool, object, RULE_OF, subject) : r;
}

/* Append a name if it is a policy's, else its policies; the duty of a permission has none. */
static int get_policies(struct catalog_reader_spool *spool, const char *name,
			struct catalog_buffer *policies)
{
	int r = seek(spool, name, RULES);

	if (r == 0)
		return get(spool, name, RULE_OF, policies);
	return r < 0 ? r : catalog_buffer_append(policies, name, strlen(name) + 1);
}

int catalog_reader_targets_find(struct catalog_reader_targets *targets,
				struct catalog_reader_spool *spool, const char *dataset)
{
	struct catalog_buffer own = {0}, all = {0};
	size_t count = 0;
	int r;

	targets->dataset = dataset;
	targets->policy = NULL;
	targets->naming.len = targets->policies.len = 0;
	r = get(spool, dataset, NAMED_BY, &targets->naming);
	if (r == 0 && targets->naming.len > 0)
		r = get(spool, dataset, HAS, &own);
	for (const char *name = NULL; r == 0 && (name = after(&targets->naming, name)) != NULL;)
		r = get_policies(spool, name, &all);
	for (const char *name = NULL; r == 0 && count < CATALOG_READER_TARGETS_POLICIES_MAX &&
				      (name = after(&all, name)) != NULL;) {
		if (has(&own, name) || has(&targets->policies, name))
			continue;
		r = catalog_buffer_append(&targets->policies, name, strlen(name) + 1);
		count++;
	}
	catalog_buffer_close(&own);
	catalog_buffer_close(&all);
	return r;
}

const char *catalog_reader_targets_next(struct catalog_reader_targets *targets)
{
	targets->policy = after(&targets->policies, targets->policy);
	return targets->policy;
}

int catalog_reader_targets_is_foreign(const struct catalog_reader_targets *targets,
				      struct catalog_reader_spool *spool, const char *predicate,
				      const char *object)
{
	bool is_whole;

	if (targets->policy == NULL)
		return 0;
	if (strcmp(predicate, ODRL "target") == 0)
		return strcmp(object, targets->dataset) != 0;
	if (!is_rule(predicate) || has(&targets->naming, object))
		return 0;
	is_whole = has(&targets->naming, targets->policy);
	/* In doubt a permission is for other data, and what takes something away is for these. */
	if (strcmp(predicate, ODRL "permission") == 0)
		return is_whole ? seek(spool, object, TARGET) : 1;
	return is_whole ? 0 : seek(spool, object, TARGET);
}
