#include "tools/editor/account/password.h"

#include <errno.h>
#include <pthread.h>
#include <string.h>

#include <sodium.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/count.h"
#include "catalog/base/utf8.h"

#define DISTINCT_MIN 5
#define UNITS_MAX    (4 * EDITOR_PASSWORD_CHARACTERS_MAX)

struct normal {
	char text[4 * EDITOR_PASSWORD_CHARACTERS_MAX + 1];
	size_t len, characters;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t has_room = PTHREAD_COND_INITIALIZER;
static unsigned running, waiting;

static bool enter(void)
{
	bool may;

	pthread_mutex_lock(&mutex);
	may = waiting < EDITOR_PASSWORD_WAITING_MAX;
	if (may) {
		waiting++;
		while (running >= EDITOR_PASSWORD_RUNNING_MAX)
			pthread_cond_wait(&has_room, &mutex);
		waiting--;
		running++;
	}
	pthread_mutex_unlock(&mutex);
	return may;
}

static void leave(void)
{
	pthread_mutex_lock(&mutex);
	running--;
	pthread_cond_signal(&has_room);
	pthread_mutex_unlock(&mutex);
}

/* Returns false if password is too long or not UTF-8. */
static bool normalise(const char *password, struct normal *ret_normal)
{
	UChar typed[UNITS_MAX], composed[UNITS_MAX];
	UErrorCode status = U_ZERO_ERROR;
	const UNormalizer2 *form = unorm2_getNFKCInstance(&status);
	int32_t units = 0, len = 0;

	/* ICU's functions do nothing once status is an error. */
	u_strFromUTF8(typed, UNITS_MAX, &units, password, -1, &status);
	units = unorm2_normalize(form, typed, units, composed, UNITS_MAX, &status);
	u_strToUTF8(ret_normal->text, sizeof ret_normal->text, &len, composed, units, &status);
	ret_normal->len = (size_t)len;
	ret_normal->characters = U_SUCCESS(status) ? (size_t)u_countChar32(composed, units) : 0;
	sodium_memzero(typed, sizeof typed);
	sodium_memzero(composed, sizeof composed);
	return U_SUCCESS(status) && ret_normal->characters <= EDITOR_PASSWORD_CHARACTERS_MAX;
}

static bool is_guessable(const struct normal *normal, const char *name)
{
	static const char *const rows[] = {
		"012345678901234567890123456789", "abcdefghijklmnopqrstuvwxyz",
		"qwertyuiopasdfghjklzxcvbnm",     "azertyuiopqsdfghjklmwxcvbn",
		"1q2w3e4r5t6y7u8i9o0p",           "1qaz2wsx3edc4rfv",
		"passwordpassword1234567890"};
	uint32_t seen[DISTINCT_MIN];
	size_t distinct = 0;

	for (size_t i = 0; i < COUNT(rows); i++)
		if (strcasestr(rows[i], normal->text) != NULL)
			return true;
	if (strcasestr(normal->text, name) != NULL && normal->len < strlen(name) + DISTINCT_MIN)
		return true;
	for (size_t at = 0; at < normal->len && distinct < DISTINCT_MIN;) {
		size_t i = 0;

		at += (size_t)catalog_utf8_next(normal->text + at, normal->len - at,
						&seen[distinct]);
		while (seen[i] != seen[distinct])
			i++;
		distinct += i == distinct;
	}
	return distinct < DISTINCT_MIN;
}

enum editor_password_verdict editor_password_judge(const char *password, const char *name)
{
	enum editor_password_verdict verdict = EDITOR_PASSWORD_GOOD;
	struct normal normal;

	if (!normalise(password, &normal))
		verdict = EDITOR_PASSWORD_LONG;
	else if (normal.characters < EDITOR_PASSWORD_CHARACTERS_MIN)
		verdict = EDITOR_PASSWORD_SHORT;
	else if (is_guessable(&normal, name))
		verdict = EDITOR_PASSWORD_GUESSABLE;
	sodium_memzero(&normal, sizeof normal);
	return verdict;
}

/* Compare password with a hash, or hash it if that is NULL. */
static int run(const char *password, const char *hash, char ret_hash[EDITOR_STORE_PASSWORD_BYTES])
{
	struct normal normal;
	int r = !normalise(password, &normal) ? -E2BIG : enter() ? 0 : -EBUSY;

	if (r == 0) {
		if (hash != NULL)
			r = crypto_pwhash_argon2id_str_verify(hash, normal.text, normal.len);
		else
			r = crypto_pwhash_argon2id_str(ret_hash, normal.text, normal.len,
						       crypto_pwhash_argon2id_OPSLIMIT_INTERACTIVE,
						       crypto_pwhash_argon2id_MEMLIMIT_INTERACTIVE);
		leave();
		r = r == 0 ? 0 : hash != NULL ? -EKEYREJECTED : -ENOMEM;
	}
	sodium_memzero(&normal, sizeof normal);
	return r;
}

int editor_password_hash(const char *password, char ret_hash[EDITOR_STORE_PASSWORD_BYTES])
{
	return run(password, NULL, ret_hash);
}

int editor_password_verify(const char *password, const char *hash)
{
	char unused[EDITOR_STORE_PASSWORD_BYTES];
	bool has_hash = hash[0] != '\0';
	int r = run(password, has_hash ? hash : NULL, unused);

	return r == -EBUSY ? r : r == 0 && has_hash ? 0 : -EKEYREJECTED;
}
