/* catalog/base/number.h - a whole number as bytes, the highest first, so that the keys of a table are in
 * the order of their numbers. */
#ifndef CATALOG_BASE_NUMBER_H
#define CATALOG_BASE_NUMBER_H

#include <stddef.h>
#include <stdint.h>

/* Write the lowest len (1 to 8) bytes of number at at.  Returns the place after them. */
uint8_t *catalog_number_put(uint8_t *at, uint64_t number, size_t len);

/* The number that len (up to 8) bytes at at are. */
uint64_t catalog_number_get(const uint8_t *at, size_t len);

#endif
