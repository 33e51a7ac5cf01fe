#include "tools/editor/account/throttle.h"

#include <arpa/inet.h>
#include <string.h>

#include <sodium.h>

static const struct editor_throttle_limit limits[EDITOR_THROTTLE_LIMITS] = {
	{5, 120000}, /* an account from one address */
	{20, 60000}, /* an account */
	{30, 20000}, /* an address */
};
static const struct editor_throttle_limit audit_limit = {100, 60000};

void editor_throttle_init(struct editor_throttle *throttle)
{
	throttle->mutex = (pthread_mutex_t)PTHREAD_MUTEX_INITIALIZER;
	randombytes_buf(throttle->key, sizeof throttle->key);
}

void editor_throttle_close(struct editor_throttle *throttle)
{
	pthread_mutex_destroy(&throttle->mutex);
}

static uint64_t hash(const struct editor_throttle *throttle, const void *bytes, size_t len)
{
	uint64_t value;

	crypto_shorthash((uint8_t *)&value, bytes, len, throttle->key);
	return value;
}

static void find_buckets(struct editor_throttle *throttle, const char *account, const char *address,
			 uint64_t *ret_buckets[EDITOR_THROTTLE_LIMITS])
{
	uint64_t keys[EDITOR_THROTTLE_LIMITS];
	struct in6_addr ip;

	keys[1] = hash(throttle, account, strlen(account));
	if (inet_pton(AF_INET6, address, &ip) == 1 && !IN6_IS_ADDR_V4MAPPED(&ip))
		keys[2] = hash(throttle, &ip, 8);
	else
		keys[2] = hash(throttle, address, strlen(address));
	keys[0] = hash(throttle, &keys[1], 2 * sizeof keys[1]);
	for (size_t i = 0; i < EDITOR_THROTTLE_LIMITS; i++)
		ret_buckets[i] = &throttle->full_ms[i][keys[i] % EDITOR_THROTTLE_BUCKETS];
}

static uint64_t wait_ms(const struct editor_throttle_limit *limit, uint64_t full_ms,
			uint64_t now_ms)
{
	uint64_t allowed_ms = now_ms + (limit->burst - 1) * limit->interval_ms;

	return full_ms > allowed_ms ? full_ms - allowed_ms : 0;
}

static void charge(const struct editor_throttle_limit *limit, uint64_t *full_ms, uint64_t now_ms)
{
	*full_ms = (*full_ms > now_ms ? *full_ms : now_ms) + limit->interval_ms;
}

unsigned editor_throttle_take(struct editor_throttle *throttle, const char *account,
			      const char *address, uint64_t now_ms)
{
	return editor_throttle_take_with(throttle, limits, account, address, now_ms);
}

unsigned editor_throttle_take_with(struct editor_throttle *throttle,
				   const struct editor_throttle_limit rules[EDITOR_THROTTLE_LIMITS],
				   const char *action, const char *address, uint64_t now_ms)
{
	uint64_t *buckets[EDITOR_THROTTLE_LIMITS], longest_ms = 0;

	find_buckets(throttle, action, address, buckets);
	pthread_mutex_lock(&throttle->mutex);
	for (size_t i = 0; i < EDITOR_THROTTLE_LIMITS; i++)
		if (rules[i].burst > 0 && wait_ms(&rules[i], *buckets[i], now_ms) > longest_ms)
			longest_ms = wait_ms(&rules[i], *buckets[i], now_ms);
	for (size_t i = 0; longest_ms == 0 && i < EDITOR_THROTTLE_LIMITS; i++)
		if (rules[i].burst > 0)
			charge(&rules[i], buckets[i], now_ms);
	pthread_mutex_unlock(&throttle->mutex);
	return (unsigned)((longest_ms + 999) / 1000);
}

void editor_throttle_refund(struct editor_throttle *throttle, const char *account,
			    const char *address)
{
	uint64_t *buckets[EDITOR_THROTTLE_LIMITS];

	find_buckets(throttle, account, address, buckets);
	pthread_mutex_lock(&throttle->mutex);
	for (size_t i = 0; i < EDITOR_THROTTLE_LIMITS; i++)
		*buckets[i] -= limits[i].interval_ms;
	pthread_mutex_unlock(&throttle->mutex);
}

bool editor_throttle_may_audit(struct editor_throttle *throttle,
			       struct editor_throttle_audit *audit, uint64_t now_ms,
			       uint64_t *ret_unrecorded)
{
	bool may;

	pthread_mutex_lock(&throttle->mutex);
	may = wait_ms(&audit_limit, audit->full_ms, now_ms) == 0;
	if (may)
		charge(&audit_limit, &audit->full_ms, now_ms);
	*ret_unrecorded = audit->unrecorded;
	audit->unrecorded = may ? 0 : audit->unrecorded + 1;
	pthread_mutex_unlock(&throttle->mutex);
	return may;
}
