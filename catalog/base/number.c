#include "catalog/base/number.h"

uint8_t *catalog_number_put(uint8_t *at, uint64_t number, size_t len)
{
	for (size_t i = len; i > 0; i--) {
		at[i - 1] = (uint8_t)number;
		number >>= 8;
	}
	return at + len;
}

uint64_t catalog_number_get(const uint8_t *at, size_t len)
{
	uint64_t number = 0;

	for (size_t i = 0; i < len; i++)
		number = number << 8 | at[i];
	return number;
}
