/* catalog/reader/table/register.h - recognises data tables, such as lists of people, offices or
 * places, whose "name" column is not a dataset title.
 */
#ifndef CATALOG_READER_TABLE_REGISTER_H
#define CATALOG_READER_TABLE_REGISTER_H

#include "catalog/reader/table/columns.h"

/* How many columns hold what is said of datasets, and of hardly anything else. */
size_t catalog_reader_register_count(const struct catalog_reader_columns *columns);

/* How many more seem to, by some of the words in their headers. */
size_t catalog_reader_register_likely(const struct catalog_reader_columns *columns);

/* How many of the first are said of nothing else that has a name: no theme, no day. */
size_t catalog_reader_register_sure(const struct catalog_reader_columns *columns);

/* After the first reading: whether the rows are data themselves, "Name, Region, Beds, Patients": a
 * name, numbers, and nothing that is said of datasets. */
bool catalog_reader_register_is_data(const struct catalog_reader_columns *columns);

/* Whether these are the columns of such a list: a name and telephones, addresses or coordinates,
 * and nothing that is said of datasets alone.  What the caller has mapped is believed. */
bool catalog_reader_register_is(const struct catalog_reader_columns *columns);

#endif
