/* Whatever is read for one dataset is a list of that dataset's own, or the first few of a list, or
 * whether a key is there.  So the work grows with the data, however they share policies. */
#include "catalog/reader/rdf/targets.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/among.h"
#include "catalog/reader/rdf/spooled.h"
#include "catalog/reader/reader.h"
#include "catalog/reader/spool/queue.h"

#define ODRL         "http://www.w3.org/ns/odrl/2/"
#define HAS_POLICY   ODRL "hasPolicy"
#define TYPE         "http://www.w3.org/1999/02/22-rdf-syntax-ns#type"
#define COUNT_MAX    CATALOG_READER_TARGETS_COUNT_MAX
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* What is noted of a name: a list of other names.  Its key is the name, a NUL and one of these;
 * with one of the list behind that, if it must be found by itself. */
enum note {
	PERMISSION, /* of a policy: its rules of a kind */
	PROHIBITION,
	OBLIGATION,
	TARGET,   /* of a policy or a rule: its targets */
	NAMED_BY, /* of data: the policies and rules whose target it is */
	HELD_BY,  /* of a policy: the data that have it, and the policies that inherit from it */
	RULE_OF,  /* of a rule: its policies */
	PARTS,    /* of a policy: its general rules, and the policies that it inherits from */
	/* Without a list: */
	IS_DATA,     /* a dataset, a file or a download */
	IS_PERSONAL, /* a policy that is not for everybody */
};

static const char *const downloads[] = {"http://www.w3.org/ns/dcat#downloadURL",
					"http://schema.org/contentUrl",
					"https://schema.org/contentUrl"};

static const char *const predicates[] = {[PERMISSION] = ODRL "permission",
					 [PROHIBITION] = ODRL "prohibition",
					 [OBLIGATION] = ODRL "obligation",
					 [TARGET] = ODRL "target"};

struct catalog_reader_targets {
	struct catalog_reader_spool *spool;   /* borrowed */
	struct catalog_reader_spool *general; /* PARTS, and by kind the rules of is_general() */
	struct catalog_reader_queue *rules;   /* for each its policy, then itself, with its kind */
	bool has_links;
};

/* Each with its NUL. */
struct names {
	struct catalog_buffer bytes;
	size_t count;
};

int catalog_reader_targets_new(struct catalog_reader_spool *spool, const char *temporary_dir,
			       struct catalog_reader_targets **ret_targets)
{
	struct catalog_reader_targets *targets = calloc(1, sizeof *targets);
	int r;

	if (targets == NULL)
		return -ENOMEM;
	targets->spool = spool;
	r = catalog_reader_queue_new(temporary_dir, &targets->rules);
	if (r == 0)
		r = catalog_reader_spool_new(temporary_dir, &targets->general);
	if (r < 0) {
		catalog_reader_targets_free(targets);
		return r;
	}
	*ret_targets = targets;
	return 0;
}

void catalog_reader_targets_free(struct catalog_reader_targets *targets)
{
	if (targets == NULL)
		return;
	catalog_reader_queue_free(targets->rules);
	catalog_reader_spool_free(targets->general);
	free(targets);
}

/* --- names -------------------------------------------------------------------------- */

/* The name behind another, or the first for NULL; NULL after the last. */
static const char *after(const struct names *names, const char *name)
{
	const char *first = (const char *)names->bytes.bytes;
	size_t at = name == NULL ? 0 : (size_t)(name - first) + strlen(name) + 1;

	return at < names->bytes.len ? first + at : NULL;
}

static int add_name(struct names *names, const char *name)
{
	names->count++;
	return catalog_buffer_append(&names->bytes, name, strlen(name) + 1);
}

/* Add a name unless it is there, or COUNT_MAX are. */
static int add_new(struct names *names, const char *name)
{
	for (const char *old = NULL; (old = after(names, old)) != NULL;)
		if (strcmp(old, name) == 0)
			return 0;
	return names->count < COUNT_MAX ? add_name(names, name) : 0;
}

/* --- notes -------------------------------------------------------------------------- */

/* member is "" for the whole list. */
static int write_key(const char *name, enum note note, const char *member,
		     struct catalog_buffer *key)
{
	const char middle[] = {'\0', (char)note};
	int r = catalog_buffer_append(key, name, strlen(name));

	if (r == 0)
		r = catalog_buffer_append(key, middle, sizeof middle);
	return r == 0 ? catalog_buffer_append(key, member, strlen(member)) : r;
}

static int put_under(struct catalog_reader_spool *spool, const char *name, enum note note,
		     const char *member, const char *value)
{
	struct catalog_buffer key = {0};
	int r = write_key(name, note, member, &key);

	if (r == 0)
		r = catalog_reader_spool_add(
			spool, catalog_buffer_span(&key),
			(struct catalog_span){(const uint8_t *)value, strlen(value) + 1});
	catalog_buffer_close(&key);
	return r;
}

static int put(struct catalog_reader_spool *spool, const char *name, enum note note,
	       const char *member)
{
	return put_under(spool, name, note, "", member);
}

/* Likewise, so that seek() finds the member. */
static int put_findable(struct catalog_reader_spool *spool, const char *name, enum note note,
			const char *member)
{
	int r = put(spool, name, note, member);

	return r == 0 ? put_under(spool, name, note, member, "") : r;
}

/* Go to a list, or see whether it has a member.  Returns 1, 0 if not, -EIO, -ENOMEM. */
static int seek(struct catalog_reader_spool *spool, const char *name, enum note note,
		const char *member)
{
	struct catalog_buffer key = {0};
	int r = write_key(name, note, member, &key);

	if (r == 0)
		r = catalog_reader_spool_seek(spool, catalog_buffer_span(&key));
	catalog_buffer_close(&key);
	return r == 0 ? 1 : r == -ENOENT ? 0 : r;
}

/* Add the members of a list until there are so many names: each once, unless all (SIZE_MAX) are
 * wanted. */
static int get(struct catalog_reader_spool *spool, const char *name, enum note note, size_t most,
	       struct names *names)
{
	struct catalog_span value;
	int r = seek(spool, name, note, "");

	if (r <= 0)
		return r;
	for (r = 0; r == 0 && names->count < most;) {
		if (names->bytes.len > CATALOG_READER_RECORD_BYTES_MAX)
			return -E2BIG;
		r = catalog_reader_spool_next(spool, &value);
		if (r == 0)
			r = (most == SIZE_MAX ? add_name : add_new)(names,
								    (const char *)value.bytes);
	}
	return r == -ENOENT ? 0 : r;
}

static int note_link(struct catalog_reader_targets *targets, const char *subject, enum note note,
		     const char *object)
{
	int r = put_findable(targets->spool, subject, note, object);

	targets->has_links = true;
	if (r == 0)
		r = put(targets->spool, object, note == TARGET ? NAMED_BY : RULE_OF, subject);
	if (r < 0 || note == TARGET)
		return r;
	r = catalog_reader_queue_add(targets->rules, note, subject);
	return r == 0 ? catalog_reader_queue_add(targets->rules, note, object) : r;
}

int catalog_reader_targets_note_dataset(struct catalog_reader_targets *targets, const char *name)
{
	return put(targets->spool, name, IS_DATA, "");
}

/* Note what a statement outside ODRL's properties shows something to be. */
static int note_kind(struct catalog_reader_spool *spool, const char *subject, const char *predicate,
		     const char *object)
{
	static const char *const files[] = {"http://www.w3.org/ns/dcat#distribution",
					    "http://schema.org/distribution",
					    "https://schema.org/distribution"};
	static const char *const personal[] = {ODRL "Request", ODRL "Agreement", ODRL "Ticket",
					       ODRL "Privacy", ODRL "Assertion"};

	if (catalog_among_texts(predicate, files, COUNT(files)) ||
	    catalog_among_texts(predicate, downloads, COUNT(downloads)))
		return put(spool, object, IS_DATA, "");
	if (strcmp(predicate, TYPE) == 0 && catalog_among_texts(object, personal, COUNT(personal)))
		return put(spool, subject, IS_PERSONAL, "");
	return 0;
}

int catalog_reader_targets_note(struct catalog_reader_targets *targets, const char *subject,
				const char *predicate, const char *object)
{
	int r;

	if (strncmp(predicate, ODRL, strlen(ODRL)) != 0)
		return note_kind(targets->spool, subject, predicate, object);
	if (strcmp(predicate, HAS_POLICY) == 0)
		return put_findable(targets->spool, object, HELD_BY, subject);
	if (strcmp(predicate, ODRL "inheritFrom") == 0) {
		r = put(targets->general, subject, PARTS, object);
		return r == 0 ? put(targets->spool, object, HELD_BY, subject) : r;
	}
	for (enum note note = PERMISSION; note <= TARGET; note++)
		if (strcmp(predicate, predicates[note]) == 0) {
			r = note_link(targets, subject, note, object);
			return r < 0 ? r : 1;
		}
	return 0;
}

/* Whether a rule may be about any data of its policy: it has no target, or it takes something away
 * and has a target that is not known to be a dataset or a file.  Returns 1, 0, -E2BIG, -EIO,
 * -ENOMEM. */
static int is_general(struct catalog_reader_spool *spool, const char *rule, enum note note)
{
	struct names all = {0};
	int known = seek(spool, rule, TARGET, ""), r = 0;

	if (known == 1 && note != PERMISSION)
		r = get(spool, rule, TARGET, COUNT_MAX, &all);
	for (const char *name = NULL; r == 0 && known == 1 && (name = after(&all, name)) != NULL;)
		known = seek(spool, name, IS_DATA, "");
	catalog_buffer_close(&all.bytes);
	return r < 0 ? r : known < 0 ? known : known == 0;
}

/* Note the next rule if it is general.  Returns 0, -ENOENT after the last, else as
 * catalog_reader_spool_add(). */
static int sort_rule(struct catalog_reader_targets *targets)
{
	struct names policy = {0};
	const char *name;
	uint64_t note;
	int r = catalog_reader_queue_next(targets->rules, &note, &name);

	if (r == 0)
		r = add_name(&policy, name);
	if (r == 0)
		r = catalog_reader_queue_next(targets->rules, &note, &name);
	if (r == 0)
		r = is_general(targets->spool, name, (enum note)note);
	if (r == 1) {
		const char *holder = (const char *)policy.bytes.bytes;

		assert(holder != NULL);
		r = put(targets->general, holder, (enum note)note, name);
		if (r == 0)
			r = put(targets->general, holder, PARTS, name);
	}
	catalog_buffer_close(&policy.bytes);
	return r < 0 ? r : 0;
}

int catalog_reader_targets_finish(struct catalog_reader_targets *targets)
{
	int r = catalog_reader_queue_finish(targets->rules);

	while (r == 0)
		r = sort_rule(targets);
	return r == -ENOENT ? catalog_reader_spool_sort(targets->general) : r;
}

/* --- targets and rules -------------------------------------------------------------- */

/* Add a target or the rules of a kind that name the data. */
static int get_own(struct catalog_reader_spool *spool, const char *subject, enum note note,
		   const char *data, struct names *names)
{
	struct names naming = {0};
	int r = note == TARGET ? add_name(&naming, data)
			       : get(spool, data, NAMED_BY, SIZE_MAX, &naming);

	for (const char *name = NULL; r == 0 && (name = after(&naming, name)) != NULL;)
		if ((r = seek(spool, subject, note, name)) == 1)
			r = add_new(names, name);
	catalog_buffer_close(&naming.bytes);
	return r;
}

/* Within a policy that was found by its target.  In doubt a permission is for other data, and what
 * takes something away is for these. */
static int get_targeted(struct catalog_reader_targets *targets,
			const struct catalog_reader_targets_view *view, const char *subject,
			enum note note, struct names *names)
{
	int r = get_own(targets->spool, subject, note, view->data, names);

	if (r == 0 && note == TARGET && names->count == 0 && strcmp(subject, view->policy) != 0)
		return get(targets->spool, subject, note, COUNT_MAX, names); /* of a general rule */
	if (r < 0 || note == TARGET)
		return r;
	r = seek(targets->spool, view->policy, TARGET, view->data);
	if (r < 0 || (r == 0 && note == PERMISSION))
		return r;
	return get(targets->general, subject, note, COUNT_MAX, names);
}

/* Within a policy that the data have: all.  But of too many targets only their own, and of too many
 * rules that they share with others the first, after their own. */
static int get_held(struct catalog_reader_spool *spool, const char *data, const char *subject,
		    enum note note, struct names *names)
{
	struct names holders = {0};
	int r = get(spool, subject, note, COUNT_MAX, names);

	if (r < 0 || names->count < COUNT_MAX)
		return r;
	names->count = names->bytes.len = 0;
	if (note == TARGET)
		return get_own(spool, subject, note, data, names);
	r = get(spool, subject, HELD_BY, 2, &holders);
	catalog_buffer_close(&holders.bytes);
	if (r == 0 && holders.count > 1)
		r = get_own(spool, subject, note, data, names);
	return r == 0 ? get(spool, subject, note, holders.count > 1 ? COUNT_MAX : SIZE_MAX, names)
		      : r;
}

static int append(const char *predicate, const struct names *objects, const char *qualifier,
		  struct catalog_buffer *statements)
{
	struct catalog_reader_spooled s = {.head.kind = CATALOG_READER_SPOOLED_REFERENCE,
					   .predicate = predicate,
					   .qualifier = qualifier};
	int r = 0;

	while (r == 0 && (s.object = after(objects, s.object)) != NULL)
		r = catalog_reader_spooled_pack(&s, statements);
	return r;
}

static int append_links(struct catalog_reader_targets *targets,
			const struct catalog_reader_targets_view *view, const char *subject,
			enum note note, struct catalog_buffer *statements)
{
	struct names names = {0};
	int r = seek(targets->spool, subject, note, "");

	if (r <= 0)
		return r;
	r = view->policy != NULL ? get_targeted(targets, view, subject, note, &names)
				 : get_held(targets->spool, view->data, subject, note, &names);
	if (r == 0)
		r = append(predicates[note], &names, "", statements);
	catalog_buffer_close(&names.bytes);
	return r;
}

/* --- policies ----------------------------------------------------------------------- */

/* Add a name if it is a policy's that has PARTS, else a rule's policies; the duty of a permission
 * has none.  Those that the data or their dataset have count already, and personal ones are other
 * people's business. */
static int get_policies(struct catalog_reader_targets *targets,
			const struct catalog_reader_targets_view *view, const char *name,
			struct names *policies)
{
	struct names all = {0};
	struct catalog_reader_spool *spool = targets->spool;
	int r = seek(targets->general, name, PARTS, "");

	if (r >= 0)
		r = r == 1 ? add_name(&all, name) : get(spool, name, RULE_OF, COUNT_MAX, &all);
	for (const char *policy = NULL; r >= 0 && (policy = after(&all, policy)) != NULL;) {
		r = seek(spool, policy, HELD_BY, view->data);
		if (r == 0)
			r = seek(spool, policy, HELD_BY, view->dataset);
		if (r == 0)
			r = seek(spool, policy, IS_PERSONAL, "");
		if (r == 0)
			r = add_new(policies, policy);
	}
	catalog_buffer_close(&all.bytes);
	return r < 0 ? r : 0;
}

static int append_policies(struct catalog_reader_targets *targets,
			   const struct catalog_reader_targets_view *view, const char *target,
			   struct catalog_buffer *statements)
{
	struct names naming = {0}, policies = {0};
	int r = get(targets->spool, target, NAMED_BY, SIZE_MAX, &naming);

	for (const char *name = NULL;
	     r == 0 && policies.count < COUNT_MAX && (name = after(&naming, name)) != NULL;)
		r = get_policies(targets, view, name, &policies);
	if (r == 0)
		r = append(HAS_POLICY, &policies, target, statements);
	catalog_buffer_close(&naming.bytes);
	catalog_buffer_close(&policies.bytes);
	return r;
}

/* What policies may call the data: by their name, their download and their collection. */
static int get_aliases(const char *data, const struct catalog_buffer *statements,
		       struct names *aliases)
{
	struct catalog_reader_spooled s;
	int r = add_name(aliases, data);

	for (size_t at = 0; r == 0 && at < statements->len;) {
		at += catalog_reader_spooled_unpack(statements->bytes + at, &s);
		if (catalog_among_texts(s.predicate, downloads, COUNT(downloads)) ||
		    strcmp(s.predicate, ODRL "partOf") == 0)
			r = add_new(aliases, s.object);
	}
	return r;
}

int catalog_reader_targets_complete(struct catalog_reader_targets *targets,
				    const struct catalog_reader_targets_view *view,
				    const char *subject, struct catalog_buffer *statements)
{
	struct names aliases = {0};
	int r = 0;

	if (!targets->has_links)
		return 0;
	if (view->policy == NULL && strcmp(subject, view->data) == 0)
		r = get_aliases(subject, statements, &aliases);
	for (const char *name = NULL; r == 0 && (name = after(&aliases, name)) != NULL;)
		r = append_policies(targets, view, name, statements);
	for (enum note note = PERMISSION; r == 0 && note <= TARGET; note++)
		r = append_links(targets, view, subject, note, statements);
	catalog_buffer_close(&aliases.bytes);
	return r;
}
