/* node/semantic/texts.c - stores vectors under the salted hash of their text.
 *
 * The file is an array of records of one size, so a text's number gives its offset, and a vector
 * can be destroyed in place.  The hash table is rebuilt from the file at each start.  Listings with
 * the same text share a record, which counts its references.
 *
 * For example, two listings have text 5.  When one is erased, the record stays for the other.  When
 * both are gone, the next sweep overwrites record 5 with zeros and puts the number on the free
 * list.
 *
 * Invariants
 * - Adding a vector needs no fsync().  A record that a crash has torn fails its checksum, and its
 *   text is embedded again.
 * - Removing one does: the stamp is written only after the zeros are on disk, so a crash in between
 *   causes another sweep.
 * - The file has no text, and a free record is all zeros.
 */
#include "node/semantic/texts.h"

#include <assert.h>
#include <errno.h>
#include <stddef.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>
#include <zlib.h>

#include "catalog/base/hash.h"
#include "node/file.h"

#define MAGIC       "fcvec 1\n"
#define BUCKETS_MIN 1024
/* The first byte of a refusal's vector.  Version 0.5.0 wrote 0, also when a server was failing. */
#define REFUSAL_MARK 1

struct header {
	char magic[8];
	uint64_t salt;
	int8_t model[CATALOG_VECTOR_DIMENSIONS_MAX];
	uint32_t dimensions;
	uint32_t check; /* of the fields above */
	uint64_t stamp;
};

/* In the file, it ends after the model's bits and values. */
struct record {
	uint32_t check, state;
	uint8_t hash[NODE_TEXTS_HASH_BYTES];
	uint8_t vector[CATALOG_VECTOR_DIMENSIONS_MAX / 8 + CATALOG_VECTOR_DIMENSIONS_MAX];
};

static const struct record empty;

/* --- the file --------------------------------------------------------------------------------- */

static size_t bits_len(const struct node_texts *texts)
{
	return CATALOG_VECTOR_WORDS(texts->model.dimensions) * sizeof(uint64_t);
}

static size_t record_len(const struct node_texts *texts)
{
	return offsetof(struct record, vector) + bits_len(texts) + texts->model.dimensions;
}

static uint64_t offset_of(const struct node_texts *texts, uint32_t number)
{
	return sizeof(struct header) + (uint64_t)(number - 1) * record_len(texts);
}

static uint32_t header_check(const struct header *header)
{
	return (uint32_t)crc32(0, (const Bytef *)header, offsetof(struct header, check));
}

/* A record from another file or position fails the check too. */
static uint32_t record_check(const struct node_texts *texts, uint32_t number,
			     const struct record *record)
{
	size_t start = offsetof(struct record, state);

	return (uint32_t)crc32((uint32_t)texts->salt ^ number, (const Bytef *)record + start,
			       (uInt)(record_len(texts) - start));
}

static int write_at(int fd, const void *bytes, size_t len, uint64_t offset)
{
	for (size_t done = 0; done < len;) {
		ssize_t n =
			pwrite(fd, (const char *)bytes + done, len - done, (off_t)(offset + done));

		if (n <= 0)
			return n < 0 ? -errno : -EIO;
		done += (size_t)n;
	}
	return 0;
}

static int overwrite(struct node_texts *texts, uint32_t number)
{
	texts->needs_sync = true;
	return write_at(texts->fd, &empty, record_len(texts), offset_of(texts, number));
}

/* The file is not mapped, so that truncating it cannot raise SIGBUS.
 * Returns 0, -ENOENT for an empty record, -EBADMSG. */
static int read_record(const struct node_texts *texts, uint32_t number, struct record *ret_record)
{
	size_t len = record_len(texts);

	if (pread(texts->fd, ret_record, len, (off_t)offset_of(texts, number)) != (ssize_t)len)
		return -EBADMSG;
	if (ret_record->state != NODE_TEXT_EMBEDDED && ret_record->state != NODE_TEXT_REFUSED)
		return memcmp(ret_record, &empty, len) == 0 ? -ENOENT : -EBADMSG;
	return ret_record->check == record_check(texts, number, ret_record) ? 0 : -EBADMSG;
}

int node_texts_create(int dir, const struct catalog_vector *model, uint64_t stamp)
{
	struct header header = {.dimensions = (uint32_t)model->dimensions, .stamp = stamp};

	memcpy(header.magic, MAGIC, sizeof header.magic);
	memcpy(header.model, model->values, model->dimensions);
	randombytes_buf(&header.salt, sizeof header.salt);
	header.check = header_check(&header);
	return node_file_write(dir, NODE_TEXTS_FILE, 0600, NODE_FILE_REPLACE,
			       (struct catalog_span){(const uint8_t *)&header, sizeof header},
			       NULL);
}

int node_texts_open(int dir, struct node_texts *ret_texts)
{
	struct node_texts texts = {.dir = dir};
	struct header header;
	struct stat file;
	uint64_t records;

	texts.fd = openat(dir, NODE_TEXTS_FILE, O_RDWR | O_NOFOLLOW | O_CLOEXEC);
	if (texts.fd < 0)
		return -errno;
	if (pread(texts.fd, &header, sizeof header, 0) != sizeof header ||
	    memcmp(header.magic, MAGIC, sizeof header.magic) != 0 ||
	    header.check != header_check(&header) || header.dimensions == 0 ||
	    header.dimensions > CATALOG_VECTOR_DIMENSIONS_MAX || fstat(texts.fd, &file) != 0)
		goto damaged;
	texts.model.dimensions = header.dimensions;
	memcpy(texts.model.values, header.model, header.dimensions);
	texts.salt = header.salt;
	texts.stamp = header.stamp;
	records = ((uint64_t)file.st_size - sizeof header) / record_len(&texts);
	if (records > NODE_TEXTS_MAX)
		goto damaged;
	texts.unread = (uint32_t)records;
	texts.file_bytes = offset_of(&texts, texts.unread + 1);
	if (texts.file_bytes < (uint64_t)file.st_size &&
	    ftruncate(texts.fd, (off_t)texts.file_bytes) != 0)
		goto damaged;
	*ret_texts = texts;
	return 0;
damaged:
	(void)close(texts.fd); /* nothing was written */
	return -EBADMSG;
}

void node_texts_close(struct node_texts *texts)
{
	if (texts->model.dimensions > 0)
		(void)close(texts->fd); /* a lost vector is requested again */
	node_mapping_close(&texts->table);
	node_mapping_close(&texts->buckets);
	*texts = (struct node_texts){0};
}

bool node_texts_is_intact(const struct node_texts *texts)
{
	struct stat file;

	return fstat(texts->fd, &file) == 0 && file.st_nlink > 0 &&
	       (uint64_t)file.st_size >= texts->file_bytes;
}

int node_texts_write(struct node_texts *texts, uint32_t number, const struct catalog_vector *vector)
{
	struct node_text *text = node_texts_at(texts, number);
	struct record record = {.state = vector != NULL ? NODE_TEXT_EMBEDDED : NODE_TEXT_REFUSED};
	uint64_t end = offset_of(texts, number + 1);
	int r;

	memcpy(record.hash, text->hash, sizeof record.hash);
	if (vector != NULL) {
		assert(vector->dimensions == texts->model.dimensions);
		memcpy(record.vector, vector->bits, bits_len(texts));
		memcpy(record.vector + bits_len(texts), vector->values, vector->dimensions);
	} else {
		record.vector[0] = REFUSAL_MARK;
	}
	record.check = record_check(texts, number, &record);
	r = write_at(texts->fd, &record, record_len(texts), offset_of(texts, number));
	if (r != 0) {
		(void)overwrite(texts, number); /* it fails where the first write did */
		return r;
	}
	text->state = record.state;
	texts->file_bytes = end > texts->file_bytes ? end : texts->file_bytes;
	return 0;
}

bool node_texts_read(const struct node_texts *texts, uint32_t number, uint64_t *ret_bits,
		     int8_t *ret_values)
{
	struct record record;

	if (read_record(texts, number, &record) != 0 || record.state != NODE_TEXT_EMBEDDED)
		return false;
	if (ret_bits != NULL)
		memcpy(ret_bits, record.vector, bits_len(texts));
	if (ret_values != NULL)
		memcpy(ret_values, record.vector + bits_len(texts), texts->model.dimensions);
	return true;
}

/* --- the table -------------------------------------------------------------------------------- */

struct node_text *node_texts_at(const struct node_texts *texts, uint32_t number)
{
	assert(number > 0 && number <= texts->count);
	return (struct node_text *)texts->table.bytes + (number - 1);
}

/* The salt keeps publishers from filling one bucket. */
static void hash_of(const struct node_texts *texts, const struct catalog_passage *passage,
		    struct catalog_hash *ret_hash)
{
	const struct catalog_span parts[] = {{(const uint8_t *)&texts->salt, sizeof texts->salt},
					     {(const uint8_t *)passage->text, passage->len}};

	catalog_hash_of_parts(parts, 2, ret_hash);
}

/* Return the link to the text with a hash, or the empty link at the end of its bucket. */
static uint32_t *link_of(const struct node_texts *texts, const uint8_t *hash)
{
	uint32_t bucket, *link = texts->buckets.bytes;

	memcpy(&bucket, hash, sizeof bucket);
	link += bucket % texts->bucket_count;
	while (*link != 0 &&
	       memcmp(node_texts_at(texts, *link)->hash, hash, NODE_TEXTS_HASH_BYTES) != 0)
		link = &node_texts_at(texts, *link)->next;
	return link;
}

/* Make room for count more numbers, with at least as many buckets as numbers. */
static int reserve(struct node_texts *texts, uint32_t count)
{
	size_t total = (size_t)texts->count + count, buckets = BUCKETS_MIN;
	int r = total > NODE_TEXTS_MAX ? -E2BIG
				       : node_mapping_reserve(&texts->table, texts->dir,
							      total * sizeof(struct node_text));

	if (r != 0 || total <= texts->bucket_count)
		return r;
	while (buckets < total)
		buckets *= 2;
	r = node_mapping_reserve(&texts->buckets, texts->dir, buckets * sizeof(uint32_t));
	if (r != 0)
		return r;
	memset(texts->buckets.bytes, 0, texts->bucket_count * sizeof(uint32_t));
	texts->bucket_count = (uint32_t)buckets;
	for (uint32_t number = 1; number <= texts->count; number++) {
		struct node_text *text = node_texts_at(texts, number);

		if (text->state != NODE_TEXT_FREE) {
			text->next = 0;
			*link_of(texts, text->hash) = number;
		}
	}
	return 0;
}

static void insert(struct node_texts *texts, uint32_t number, const uint8_t *hash,
		   enum node_text_state state)
{
	struct node_text *text = node_texts_at(texts, number);

	*text = (struct node_text){.state = state};
	memcpy(text->hash, hash, sizeof text->hash);
	*link_of(texts, hash) = number;
}

static void set_free(struct node_texts *texts, uint32_t number)
{
	*node_texts_at(texts, number) = (struct node_text){.next = texts->free};
	texts->free = number;
}

int node_texts_load(struct node_texts *texts, uint32_t count)
{
	int r = reserve(texts, texts->unread);

	for (; r == 0 && count > 0 && texts->unread > 0; count--) {
		uint32_t number = texts->count + 1;
		struct record record;
		int found = read_record(texts, number, &record);
		bool is_old_refusal = found == 0 && record.state == NODE_TEXT_REFUSED &&
				      record.vector[0] != REFUSAL_MARK;
		bool is_valid = found == 0 && !is_old_refusal && *link_of(texts, record.hash) == 0;

		if (!is_valid && found != -ENOENT) {
			if ((r = overwrite(texts, number)) != 0)
				break;
			texts->damaged += !is_old_refusal;
		}
		texts->count++;
		texts->unread--;
		if (is_valid)
			insert(texts, number, record.hash, record.state);
		else
			set_free(texts, number);
	}
	node_texts_rewind(texts);
	return r;
}

uint32_t node_texts_find(const struct node_texts *texts, const struct catalog_passage *passage)
{
	struct catalog_hash hash;

	if (texts->count == 0)
		return 0;
	hash_of(texts, passage, &hash);
	return *link_of(texts, hash.bytes);
}

int node_texts_acquire(struct node_texts *texts, const struct catalog_passage *passage,
		       uint32_t *ret_number)
{
	struct catalog_hash hash;
	uint32_t number;
	int r = reserve(texts, 1);

	assert(texts->unread == 0);
	if (r != 0)
		return r;
	hash_of(texts, passage, &hash);
	number = *link_of(texts, hash.bytes);
	if (number == 0) {
		number = texts->free != 0 ? texts->free : ++texts->count;
		texts->free = node_texts_at(texts, number)->next; /* 0 in a new one */
		insert(texts, number, hash.bytes, NODE_TEXT_WAITING);
	}
	node_texts_at(texts, number)->listings++;
	*ret_number = number;
	return 0;
}

void node_texts_release(struct node_texts *texts, uint32_t number)
{
	struct node_text *text = node_texts_at(texts, number);

	assert(text->listings > 0);
	if (--text->listings > 0)
		return;
	if (texts->unused_from == texts->unused_end)
		texts->unused_from = texts->unused_end = number;
	texts->unused_from = number < texts->unused_from ? number : texts->unused_from;
	texts->unused_end = number >= texts->unused_end ? number + 1 : texts->unused_end;
}

void node_texts_rewind(struct node_texts *texts)
{
	texts->unused_from = 1;
	texts->unused_end = texts->count + 1;
}

int node_texts_sweep(struct node_texts *texts, uint32_t sweep, uint64_t stamp, uint32_t count)
{
	int r = 0;

	for (; texts->unused_from < texts->unused_end; texts->unused_from++) {
		const struct node_text *text = node_texts_at(texts, texts->unused_from);

		if (text->state == NODE_TEXT_FREE || text->listings > 0 ||
		    (sweep != 0 && text->kept == sweep))
			continue;
		if (count-- == 0)
			return -EAGAIN;
		if ((text->state == NODE_TEXT_EMBEDDED || text->state == NODE_TEXT_REFUSED) &&
		    (r = overwrite(texts, texts->unused_from)) != 0)
			return r;
		*link_of(texts, text->hash) = text->next;
		set_free(texts, texts->unused_from);
	}
	if (texts->needs_sync && fdatasync(texts->fd) != 0)
		return -errno;
	texts->needs_sync = false;
	if (stamp != texts->stamp) /* only now, when the zeros are on disk */
		r = write_at(texts->fd, &stamp, sizeof stamp, offsetof(struct header, stamp));
	if (r == 0)
		texts->stamp = stamp;
	return r;
}
