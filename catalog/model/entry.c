/* catalog/model/entry.c - the array is read field by field, so that the body stays where it is. */
#include "catalog/model/entry.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/model/id.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"

#define FIELDS 6

struct kind_row {
	uint8_t record;
	bool is_pruned, is_provable;
};

#define ROW(name, number, ...) [number] = {__VA_ARGS__},
static const struct kind_row kinds[CATALOG_ENTRY_FIRST_UNKNOWN] = {CATALOG_ENTRY_KINDS(ROW)};

#define CHECK_ROW(name, number, record, is_pruned, is_provable)                                    \
	_Static_assert((number) <= CATALOG_ENTRY_STATE || ((record) == (number) && (is_pruned)),   \
		       #name " must be stored as older nodes store an unknown kind");
CATALOG_ENTRY_KINDS(CHECK_ROW)

static struct kind_row row_of(enum catalog_entry_kind kind)
{
	if (kind < CATALOG_ENTRY_FIRST_UNKNOWN)
		return kinds[kind];
	return (struct kind_row){(uint8_t)kind, true, true};
}

static bool is_kind(uint64_t kind)
{
	return kind >= CATALOG_ENTRY_PUT && kind <= CATALOG_ENTRY_KIND_MAX;
}

bool catalog_entry_is_understood(enum catalog_entry_kind kind)
{
	return kind >= CATALOG_ENTRY_PUT && kind <= CATALOG_ENTRY_NEWEST;
}

bool catalog_entry_may_go(enum catalog_entry_kind kind)
{
	return row_of(kind).is_pruned;
}

bool catalog_entry_is_provable(enum catalog_entry_kind kind)
{
	return row_of(kind).is_provable;
}

bool catalog_entry_is_listing(enum catalog_entry_kind kind)
{
	return row_of(kind).record == CATALOG_ENTRY_PUT;
}

int catalog_entry_encode(const struct catalog_entry *entry, struct catalog_buffer *buffer)
{
	size_t before = buffer->len, id_len = strlen(entry->id);
	int r;

	assert(is_kind(entry->kind));
	assert(id_len <= CATALOG_ID_BYTES_MAX);
	assert((id_len == 0) == (entry->kind == CATALOG_ENTRY_STATE));
	assert(catalog_unpack_check(entry->body, NULL) == 0);

	if ((r = catalog_pack_array(buffer, FIELDS)) != 0 ||
	    (r = catalog_pack_int(buffer, entry->kind)) != 0 ||
	    (r = catalog_pack_text_n(buffer, entry->id, id_len)) != 0 ||
	    (r = catalog_pack_int(buffer, entry->time_s)) != 0 ||
	    (r = entry->prev == CATALOG_ENTRY_PREV_NONE
			 ? catalog_pack_nil(buffer)
			 : catalog_pack_number(buffer, entry->prev)) != 0 ||
	    (r = catalog_pack_bin(buffer, entry->salt, sizeof entry->salt)) != 0 ||
	    (r = catalog_buffer_append(buffer, entry->body.bytes, entry->body.len)) != 0)
		goto out;
	if (buffer->len - before > CATALOG_ENTRY_BYTES_MAX)
		r = -E2BIG;
out:
	if (r != 0)
		buffer->len = before;
	return r;
}

static bool is_id(struct catalog_span id, enum catalog_entry_kind kind)
{
	return id.len <= CATALOG_ID_BYTES_MAX && (id.len == 0) == (kind == CATALOG_ENTRY_STATE) &&
	       memchr(id.bytes, '\0', id.len) == NULL &&
	       catalog_utf8_check((const char *)id.bytes, id.len) == 0;
}

/* All releases must agree on which entries a log can have, so is_id() accepts ids such as "a b",
 * which no command or rule can name.  A put with such an id is given the body nil.  Every reader
 * then treats it as an invalid listing, while its bytes are stored and relayed unchanged. */
int catalog_entry_decode(struct catalog_span bytes, struct catalog_entry *ret_entry)
{
	static const uint8_t nil[] = {0xc0};
	struct catalog_unpack in = catalog_unpack_of(bytes);
	struct catalog_entry entry;
	struct catalog_span id;

	if (bytes.len > CATALOG_ENTRY_BYTES_MAX)
		return -E2BIG;
	catalog_unpack_tuple(&in, FIELDS);
	entry.kind = (enum catalog_entry_kind)catalog_unpack_unsigned(&in, CATALOG_ENTRY_KIND_MAX);
	id = catalog_unpack_str(&in);
	entry.time_s = catalog_unpack_int(&in);
	entry.prev = catalog_unpack_nil(&in)
			     ? CATALOG_ENTRY_PREV_NONE
			     : catalog_unpack_unsigned(&in, CATALOG_ENTRY_PREV_NONE - 1);
	catalog_unpack_bytes(&in, entry.salt, sizeof entry.salt);
	entry.body = catalog_unpack_any(&in);
	if (!catalog_unpack_done(&in) || !is_kind(entry.kind) || !is_id(id, entry.kind))
		return -EBADMSG;
	memcpy(entry.id, id.bytes, id.len);
	entry.id[id.len] = '\0';
	if (entry.kind == CATALOG_ENTRY_PUT && catalog_id_check(entry.id) != 0)
		entry.body = (struct catalog_span){nil, sizeof nil};
	*ret_entry = entry;
	return 0;
}

int catalog_entry_encode_state(const struct catalog_state *state, struct catalog_buffer *buffer)
{
	size_t before = buffer->len;
	int r;

	if ((r = catalog_pack_array(buffer, 3)) != 0 ||
	    (r = catalog_pack_number(buffer, state->live)) != 0 ||
	    (r = catalog_pack_number(buffer, state->withdrawn)) != 0 ||
	    (r = catalog_pack_bin(buffer, state->view_root.bytes, sizeof state->view_root)) != 0)
		buffer->len = before;
	return r;
}

int catalog_entry_decode_state(struct catalog_span body, struct catalog_state *ret_state)
{
	struct catalog_unpack in = catalog_unpack_of(body);
	struct catalog_state state;

	catalog_unpack_tuple(&in, 3);
	state.live = catalog_unpack_unsigned(&in, UINT64_MAX);
	state.withdrawn = catalog_unpack_unsigned(&in, UINT64_MAX);
	catalog_unpack_bytes(&in, state.view_root.bytes, sizeof state.view_root.bytes);
	if (!catalog_unpack_done(&in))
		return -EBADMSG;
	*ret_state = state;
	return 0;
}

int catalog_entry_erases(enum catalog_entry_kind kind, struct catalog_span body, bool *ret_erases)
{
	struct catalog_value *value = NULL;
	int r = kind == CATALOG_ENTRY_WITHDRAW ? catalog_value_decode(body, &value) : 0;

	*ret_erases = value != NULL && catalog_value_get_bool(value, "erase");
	catalog_value_free(value);
	return r == -ENOMEM ? r : 0;
}

void catalog_entry_thing(enum catalog_entry_kind kind, const char *id, struct catalog_hash *ret_key)
{
	static const char domain[] = "fedcat-thing-v1"; /* with its NUL */
	uint8_t thing = row_of(kind).record;
	const struct catalog_span parts[] = {{(const uint8_t *)domain, sizeof domain},
					     {&thing, 1},
					     {(const uint8_t *)id, strlen(id)}};

	assert(is_kind(kind));
	catalog_hash_of_parts(parts, 3, ret_key);
}

bool catalog_entry_is_about(const struct catalog_entry *entry, const struct catalog_hash *thing)
{
	struct catalog_hash theirs;

	if (entry->kind == CATALOG_ENTRY_STATE)
		return false;
	catalog_entry_thing(entry->kind, entry->id, &theirs);
	return catalog_hash_equal(&theirs, thing);
}
