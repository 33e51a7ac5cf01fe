/* catalog/base/count.h - the number of elements of an array. */
#ifndef CATALOG_BASE_COUNT_H
#define CATALOG_BASE_COUNT_H

#define COUNT(array) (sizeof(array) / sizeof *(array))

#endif
