/* tools/editor/inbox/store.c - a request's id is the start of its token's hash, so a status link
 * finds its file without an index.  Files are replaced atomically, so readers take no lock. */
#include "tools/editor/inbox/store.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/hash.h"
#include "catalog/vocabulary/fold.h"
#include "node/file.h"
#include "node/home/age.h"
#include "node/answer/erasures.h"
#include "node/memo.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/inbox/record.h"
#include "tools/editor/inbox/text.h"

#define LINKS_MAX   20 /* the newest ones work */
#define LINKS_BYTES (LINKS_MAX * (CATALOG_HASH_HEX_BYTES - 1) + 1)
#define ID_LEN      (EDITOR_INBOX_ID_BYTES - 1)
#define SUFFIX      ".json"
#define COUNTED     ".count"
#define NAME_BYTES  (ID_LEN + sizeof COUNTED)

#define COUNTED_AGE_S    ((int64_t)762 * 24 * 3600) /* at least 25 months */
#define ERASURE_MARGIN_S 3600 /* an entry is dated before its batch is committed */

/* --- files -------------------------------------------------------------------------------- */

static bool is_id_with(const char *text, const char *suffix)
{
	return strspn(text, "0123456789abcdef") == ID_LEN && strcmp(text + ID_LEN, suffix) == 0;
}

/* The file of an id, or of the hash that starts with it. */
static const char *name_of(const char *id, char room[NAME_BYTES])
{
	memcpy(room, id, ID_LEN);
	memcpy(room + ID_LEN, SUFFIX, sizeof SUFFIX);
	return room;
}

/* Returns the folder's descriptor, or a negative errno.  Closing it releases the lock. */
static int lock_folder(const char *dir, bool may_create)
{
	int r, fd = editor_directory_open(dir, EDITOR_INBOX_DIR, may_create);

	if (fd < 0 || flock(fd, LOCK_EX) == 0)
		return fd;
	r = -errno;
	(void)close(fd); /* nothing was written */
	return r;
}

/* A child process that has not yet executed its program shares the lock, so release it first. */
static void close_folder(int fd)
{
	if (fd < 0)
		return;
	(void)flock(fd, LOCK_UN); /* it may not be locked */
	(void)close(fd);          /* changes are already on disk */
}

/* Returns -ETIME for a request that has expired at now_s. */
static int read_file(int fd, const char *name, int64_t now_s,
		     struct editor_inbox_request *ret_request)
{
	struct catalog_buffer text = {0};
	int r = editor_directory_read(fd, name, EDITOR_INBOX_RECORD_MAX, &text);

	*ret_request = (struct editor_inbox_request){0};
	if (r == 0)
		r = editor_inbox_record_read(catalog_buffer_span(&text), ret_request);
	catalog_buffer_close(&text);
	if (r == -E2BIG || r == -ELOOP || (r == 0 && strncmp(ret_request->id, name, ID_LEN) != 0))
		r = -EBADMSG;
	if (r == 0 && ret_request->expires_s <= now_s)
		r = -ETIME;
	if (r != 0)
		editor_inbox_close(ret_request);
	return r;
}

/* fd may be the error of opening the folder. */
static int read_current(const char *dir, int fd, const char *id,
			struct editor_inbox_request *ret_request)
{
	char name[NAME_BYTES];
	int r;

	*ret_request = (struct editor_inbox_request){0};
	if (fd < 0)
		return fd;
	r = is_id_with(id, "") ? read_file(fd, name_of(id, name),
					   node_age_now(dir, (int64_t)time(NULL)), ret_request)
			       : -ENOENT;
	return r == -ETIME ? -ENOENT : r;
}

static int write_file(int fd, const struct editor_inbox_request *request, const char *hash,
		      struct editor_inbox_request *ret_request)
{
	struct editor_inbox_request written = {0};
	struct catalog_buffer text = {0};
	char name[NAME_BYTES];
	int r = editor_inbox_record_write(request, hash, &text);

	if (r == 0)
		r = text.len <= EDITOR_INBOX_RECORD_MAX
			    ? editor_inbox_record_read(catalog_buffer_span(&text), &written)
			    : -E2BIG;
	if (r == 0)
		r = editor_directory_replace(fd, name_of(hash, name), catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	if (r == 0 && ret_request != NULL)
		*ret_request = written;
	else
		editor_inbox_close(&written);
	return r;
}

/* The caller holds the lock. */
static int write_change(int fd, struct editor_inbox_request *request, const char *hash,
			struct editor_inbox_request *ret_request)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_REALTIME, &now); /* cannot fail with this clock */
	request->stored_us = (int64_t)now.tv_sec * 1'000'000 + now.tv_nsec / 1000;
	return write_file(fd, request, hash, ret_request);
}

/* Call each for the name of every file, until it returns another result than 0. */
static int walk(int fd, int (*each)(void *arg, int fd, const char *name), void *arg)
{
	int r = 0, copy = openat(fd, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *listing = copy >= 0 ? fdopendir(copy) : NULL;

	if (listing == NULL) {
		r = -errno;
		close_folder(copy);
		return r;
	}
	while (r == 0) {
		const struct dirent *entry;

		errno = 0;
		entry = readdir(listing);
		if (entry == NULL) {
			r = -errno;
			break;
		}
		/* Some file systems report no types. */
		if (entry->d_type != DT_DIR && strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0)
			r = each(arg, fd, entry->d_name);
	}
	(void)closedir(listing); /* only read */
	return r;
}

/* --- reading ------------------------------------------------------------------------------ */

int editor_inbox_get(const char *dir, const char *id, struct editor_inbox_request *ret_request)
{
	int fd = editor_directory_open(dir, EDITOR_INBOX_DIR, false);
	int r = read_current(dir, fd, id, ret_request);

	close_folder(fd);
	return r;
}

int editor_inbox_check_file(int folder, const char *name)
{
	struct editor_inbox_request request = {0};
	int r = is_id_with(name, SUFFIX)    ? read_file(folder, name, (int64_t)time(NULL), &request)
		: is_id_with(name, COUNTED) ? read_file(folder, name, 0, &request)
					    : -ENOENT;

	editor_inbox_close(&request);
	return r == -ETIME ? -ENOENT : r;
}

int editor_inbox_find(const char *dir, const char *token, struct editor_inbox_request *ret_request)
{
	char hash[CATALOG_HASH_HEX_BYTES], id[EDITOR_INBOX_ID_BYTES] = "";
	int r;

	catalog_digest(token, strlen(token), hash);
	memcpy(id, strlen(token) == EDITOR_INBOX_TOKEN_BYTES - 1 ? token : hash, ID_LEN);
	r = editor_inbox_get(dir, id, ret_request);
	if (r != 0 ||
	    sodium_memcmp(hash, editor_inbox_record_hash(ret_request), sizeof hash) == 0 ||
	    strstr(ret_request->links, hash) != NULL)
		return r;
	editor_inbox_close(ret_request);
	return -ENOENT;
}

/* Give a request a code, if its address needs one. */
static void add_code(struct editor_inbox_request *request, char room[EDITOR_INBOX_CODE_BYTES])
{
	static const char base32[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

	if (request->kind >= EDITOR_INBOX_APPLICATION || request->is_confirmed ||
	    (request->code != NULL && request->code[0] != '\0'))
		return;
	for (size_t i = 0; i < EDITOR_INBOX_CODE_BYTES - 1; i++)
		room[i] = base32[randombytes_uniform(sizeof base32 - 1)];
	room[EDITOR_INBOX_CODE_BYTES - 1] = '\0';
	request->code = room;
}

struct secrets {
	char links[LINKS_BYTES]; /* starts with the new hash */
	char code[EDITOR_INBOX_CODE_BYTES];
};

static int add_secrets(void *arg, struct editor_inbox_request *request)
{
	struct secrets *secrets = arg;
	size_t len = strlen(secrets->links);

	snprintf(secrets->links + len, LINKS_BYTES - len, "%s", request->links);
	request->links = secrets->links;
	add_code(request, secrets->code);
	return 0;
}

int editor_inbox_add_token(const char *dir, const char *id,
			   char ret_token[EDITOR_INBOX_TOKEN_BYTES])
{
	uint8_t secret[(EDITOR_INBOX_TOKEN_BYTES - EDITOR_INBOX_ID_BYTES) / 2];
	struct secrets secrets;

	randombytes_buf(secret, sizeof secret);
	memcpy(ret_token, id, ID_LEN);
	sodium_bin2hex(ret_token + ID_LEN, EDITOR_INBOX_TOKEN_BYTES - ID_LEN, secret,
		       sizeof secret);
	catalog_digest(ret_token, strlen(ret_token), secrets.links);
	return editor_inbox_update(dir, id, add_secrets, &secrets, NULL);
}

static int use_code(void *code, struct editor_inbox_request *request)
{
	if (request->is_confirmed)
		return -EALREADY;
	if (strlen(request->code) != EDITOR_INBOX_CODE_BYTES - 1 ||
	    sodium_memcmp(code, request->code, EDITOR_INBOX_CODE_BYTES) != 0)
		return -EKEYREJECTED;
	request->is_confirmed = true;
	request->code = "";
	return 0;
}

int editor_inbox_confirm(const char *dir, const char *id, const char *typed)
{
	char code[4 * EDITOR_INBOX_CODE_BYTES] = "";
	int r;

	if (!catalog_fold_compact(typed, strlen(typed), code, sizeof code))
		code[0] = '\0';
	/* Base32 lacks the digits that look like these letters. */
	for (char *c = code; *c != '\0'; c++)
		*c = (char)(*c == '0'   ? 'O'
			    : *c == '1' ? 'I'
			    : *c == '8' ? 'B'
					: toupper((unsigned char)*c));
	r = editor_inbox_update(dir, id, use_code, code, NULL);
	return r == -EALREADY ? 0 : r;
}

struct visitor {
	editor_inbox_visit each;
	void *arg;
	int64_t now_s;
	bool has_counted;
};

static int visit_file(void *arg, int fd, const char *name)
{
	const struct visitor *visitor = arg;
	struct editor_inbox_request request;
	int r = is_id_with(name, SUFFIX) || (visitor->has_counted && is_id_with(name, COUNTED))
			? read_file(fd, name, visitor->now_s, &request)
			: -ENOENT;

	if (r != 0)
		return r == -ENOENT || r == -EBADMSG || r == -ETIME ? 0 : r;
	r = visitor->each(visitor->arg, &request);
	editor_inbox_close(&request);
	return r;
}

static int visit_all(const char *dir, bool locks, struct visitor visitor)
{
	int fd = locks ? lock_folder(dir, false)
		       : editor_directory_open(dir, EDITOR_INBOX_DIR, false);
	int r = fd >= 0 ? walk(fd, visit_file, &visitor) : fd == -ENOENT ? 0 : fd;

	close_folder(fd);
	return r;
}

int editor_inbox_each(const char *dir, editor_inbox_visit each, void *arg)
{
	return visit_all(dir, false,
			 (struct visitor){each, arg, node_age_now(dir, time(NULL)), false});
}

int editor_inbox_each_locked(const char *dir, editor_inbox_visit each, void *arg)
{
	return visit_all(dir, true,
			 (struct visitor){each, arg, node_age_now(dir, time(NULL)), false});
}

int editor_inbox_each_ever(const char *dir, editor_inbox_visit each, void *arg)
{
	return visit_all(dir, false, (struct visitor){each, arg, 0, true});
}

/* --- writing ------------------------------------------------------------------------------ */

static int count_file(void *arg, int fd, const char *name)
{
	size_t *count = arg;

	(void)fd;
	*count += is_id_with(name, SUFFIX);
	return 0;
}

/* The use of the limits for one kind.  Access requests and problem reports share theirs. */
struct usage {
	enum editor_inbox_kind kind;
	size_t file_count, waiting_count, waiting_max;
};

static int count_request(void *arg, const struct editor_inbox_request *request)
{
	struct usage *usage = arg;

	if (request->kind != usage->kind &&
	    (request->kind >= EDITOR_INBOX_APPLICATION || usage->kind >= EDITOR_INBOX_APPLICATION))
		usage->file_count--;
	else
		usage->waiting_count += editor_inbox_is_unanswered(request);
	return usage->waiting_count < usage->waiting_max ? 0 : -EMLINK;
}

size_t editor_inbox_waiting_max(const char *hosted)
{
	return hosted[0] != '\0' ? EDITOR_INBOX_HOSTED_MAX : EDITOR_INBOX_WAITING_MAX;
}

static int check_room(int fd, enum editor_inbox_kind kind, size_t waiting_max, int64_t now_s)
{
	struct usage usage = {.kind = kind, .waiting_max = waiting_max};
	int r = walk(fd, count_file, &usage.file_count);

	if (r == 0 && usage.file_count >= waiting_max)
		r = walk(fd, visit_file, &(struct visitor){count_request, &usage, now_s, false});
	return r == 0 && usage.file_count >= EDITOR_INBOX_REQUESTS_MAX ? -EMLINK : r;
}

/* Anyone can load a form, so that must not read thousands of files each time.  Every change of a
 * request changes the folder's time, unless the previous change was in the same second. */
static struct node_memo rooms = NODE_MEMO_OF(int, 64);

int editor_inbox_check_room(const char *dir, const char *hosted, enum editor_inbox_kind kind)
{
	int64_t now_s = (int64_t)time(NULL);
	int fd = editor_directory_open(dir, EDITOR_INBOX_DIR, false);
	struct stat folder = {0};
	int r = fd < 0 ? fd : fstat(fd, &folder) == 0 ? 0 : -errno;
	const uint64_t version[] = {folder.st_dev, folder.st_ino, (uint64_t)folder.st_ctime, kind};
	struct catalog_hash key;

	catalog_hash_of(version, sizeof version, &key);
	if (r == 0 && !node_memo_get(&rooms, &key, &r)) {
		r = check_room(fd, kind, editor_inbox_waiting_max(hosted),
			       node_age_now(dir, now_s));
		if ((r == 0 || r == -EMLINK) && folder.st_ctime < now_s - 1)
			node_memo_put(&rooms, &key, &r);
	}
	close_folder(fd);
	return r == -ENOENT ? 0 : r;
}

int editor_inbox_create(const char *dir, const char *token,
			const struct editor_inbox_request *fields,
			struct editor_inbox_request *ret_request)
{
	const char *typed[] = {fields->name,        fields->email,   fields->purpose,
			       fields->institution, fields->country, fields->period};
	struct editor_inbox_request request = *fields;
	char hash[CATALOG_HASH_HEX_BYTES], name[NAME_BYTES], code[EDITOR_INBOX_CODE_BYTES];
	size_t len = 0;
	int fd, r;

	for (size_t i = 0; i < COUNT(typed); i++)
		len += typed[i] != NULL ? strlen(typed[i]) : 0;
	if (len > EDITOR_INBOX_TEXT_MAX)
		return -E2BIG;
	fd = lock_folder(dir, true);
	if (fd < 0)
		return fd;
	catalog_digest(token, strlen(token), hash);
	request.created_s = (int64_t)time(NULL);
	request.message_count = 0;
	add_code(&request, code);
	r = faccessat(fd, name_of(hash, name), F_OK, 0) == 0
		    ? -EEXIST
		    : check_room(fd, request.kind, EDITOR_INBOX_WAITING_MAX,
				 node_age_now(dir, request.created_s));
	if (r == 0)
		r = write_change(fd, &request, hash, ret_request);
	close_folder(fd);
	return r;
}

int editor_inbox_append(const char *dir, const char *id, size_t revision,
			const struct editor_inbox_message *message,
			struct editor_inbox_request *ret_request)
{
	char *text = editor_inbox_text_clean(message->text != NULL ? message->text : "", true);
	struct editor_inbox_request request;
	int fd, r;

	if (text == NULL)
		return -ENOMEM;
	fd = lock_folder(dir, false);
	r = read_current(dir, fd, id, &request);
	if (r == 0)
		r = request.message_count == revision
			    ? editor_inbox_check_message(&request, message->state, text)
			    : -ESTALE;
	if (r == 0) {
		request.messages[request.message_count++] = (struct editor_inbox_message){
			message->state, (int64_t)time(NULL), message->user, text};
		r = write_change(fd, &request, editor_inbox_record_hash(&request), ret_request);
	}
	close_folder(fd);
	editor_inbox_close(&request);
	free(text);
	return r;
}

int editor_inbox_update(const char *dir, const char *id, editor_inbox_change change, void *arg,
			struct editor_inbox_request *ret_request)
{
	struct editor_inbox_request request;
	int fd = lock_folder(dir, false), r = read_current(dir, fd, id, &request);

	if (r == 0)
		r = change(arg, &request);
	if (r == 0)
		r = write_change(fd, &request, editor_inbox_record_hash(&request), ret_request);
	close_folder(fd);
	editor_inbox_close(&request);
	return r;
}

/* The number of the entry saves the terms of a request that follows an erasure within the margin.
 * It does not decide alone, because a restore can give that number to another entry. */
static bool precedes(const struct editor_inbox_request *request, const struct node_erasure *erasure)
{
	if (erasure->entry < request->cleaned_entry && erasure->time_s <= request->cleaned_s)
		return false;
	if (request->terms.entry == 0)
		return request->created_s - ERASURE_MARGIN_S <= erasure->time_s;
	return request->terms.entry <= (uint64_t)erasure->entry ||
	       request->created_s < erasure->time_s;
}

/* Reduce an access request to its listing and day.  Each step is atomic, so it counts once. */
static int write_count(int fd, const char *name, const struct editor_inbox_request *request)
{
	struct editor_inbox_request kept = {.kind = EDITOR_INBOX_ACCESS,
					    .created_s =
						    request->created_s - request->created_s % 86400,
					    .listing = request->listing,
					    .is_erased = request->is_erased};
	char hash[CATALOG_HASH_HEX_BYTES], whole[NAME_BYTES], counted[NAME_BYTES];
	int r = 0;

	(void)snprintf(hash, sizeof hash, "%.*s%048d", ID_LEN, name, 0); /* all fit */
	(void)snprintf(whole, sizeof whole, "%.*s" SUFFIX, ID_LEN, name);
	(void)snprintf(counted, sizeof counted, "%.*s" COUNTED, ID_LEN, name);
	if (strcmp(name, counted) == 0)
		r = node_file_move(fd, counted, whole, NODE_FILE_REPLACE);
	if (r == 0)
		r = write_file(fd, &kept, hash, NULL);
	return r != 0 ? r : node_file_move(fd, whole, counted, NODE_FILE_REPLACE);
}

static int erase_title(void *set, int fd, const char *name)
{
	const struct node_erasure *erasure;
	struct editor_inbox_request request;
	bool is_counted = is_id_with(name, COUNTED);
	int r = is_counted || is_id_with(name, SUFFIX) ? read_file(fd, name, 0, &request) : -ENOENT;

	if (r != 0)
		return r == -ENOENT || r == -EBADMSG ? 0 : r;
	erasure = node_erasures_find(set, request.listing);
	if (erasure != NULL && precedes(&request, erasure) && !request.is_erased) {
		request.title = request.listing;
		request.translation = request.own_title = request.terms.copy = "";
		request.is_erased = true;
		r = is_counted
			    ? write_count(fd, name, &request)
			    : write_change(fd, &request, editor_inbox_record_hash(&request), NULL);
	}
	editor_inbox_close(&request);
	return r;
}

int editor_inbox_erase(const char *dir, const struct node_erasures *set)
{
	struct node_erasures borrowed = *set;
	int r, fd = lock_folder(dir, false);

	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	r = walk(fd, erase_title, &borrowed);
	close_folder(fd);
	return r;
}

int editor_inbox_remove(const char *dir, const char *id)
{
	int r, fd = is_id_with(id, "") ? lock_folder(dir, false) : -ENOENT;
	char name[NAME_BYTES];

	if (fd < 0)
		return fd;
	r = unlinkat(fd, name_of(id, name), 0) == 0 && fsync(fd) == 0 ? 0 : -errno;
	close_folder(fd);
	return r;
}

struct expiry {
	struct node_log *log;
	int64_t now_s;
	int error; /* the last one; it does not stop the walk */
};

static bool keep_count(int fd, const char *name)
{
	struct editor_inbox_request request;
	bool is_kept = read_file(fd, name, 0, &request) == 0 &&
		       request.kind == EDITOR_INBOX_ACCESS && write_count(fd, name, &request) == 0;

	editor_inbox_close(&request);
	return is_kept;
}

/* Under the lock, a name that starts with a dot is the temporary file of a killed process. */
static int expire_file(void *arg, int fd, const char *name)
{
	struct expiry *expiry = arg;
	struct editor_inbox_request request = {0};
	struct stat file;
	int r = name[0] == '.'             ? -ETIME
		: is_id_with(name, SUFFIX) ? read_file(fd, name, expiry->now_s, &request)
		: is_id_with(name, COUNTED)
			? read_file(fd, name, expiry->now_s + EDITOR_INBOX_AGE_S - COUNTED_AGE_S,
				    &request)
			: 0;

	editor_inbox_close(&request);
	if (r == -EBADMSG && fstatat(fd, name, &file, AT_SYMLINK_NOFOLLOW) == 0)
		r = file.st_mtime <= expiry->now_s - EDITOR_INBOX_AGE_S ? -ETIME : 0;
	if (r == -ETIME) {
		bool is_request = is_id_with(name, SUFFIX);

		r = (is_request && keep_count(fd, name)) || unlinkat(fd, name, 0) == 0 ? 0 : -errno;
		if (r == 0 && is_request && expiry->log != NULL)
			node_log_line(expiry->log, NODE_LOG_INFO,
				      "deleted the expired request %.*s from the inbox", ID_LEN,
				      name);
	}
	if (r != 0)
		expiry->error = r;
	return 0;
}

int editor_inbox_expire(const char *dir, int64_t now_s, struct node_log *log)
{
	struct expiry expiry = {.log = log, .now_s = now_s};
	int r, fd = lock_folder(dir, false);

	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	r = walk(fd, expire_file, &expiry);
	close_folder(fd);
	return r != 0 ? r : expiry.error;
}
