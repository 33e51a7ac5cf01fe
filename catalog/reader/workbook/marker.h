/* catalog/reader/workbook/marker.h - the hidden sheet that identifies a workbook of the editor.
 *
 * A row with two cells is a key below and its value.  A row with three cells is a choice of a
 * drop-down list: the property, the value and the label.  An upload reads the choices from there,
 * so it depends neither on the user's language nor on later changes to the translations.
 */
#ifndef CATALOG_READER_WORKBOOK_MARKER_H
#define CATALOG_READER_WORKBOOK_MARKER_H

#define CATALOG_READER_MARKER_SHEET    "fedcat"
#define CATALOG_READER_MARKER_ROWS_MAX 2000

#define CATALOG_READER_MARKER_FORMAT     "fedcat-workbook" /* the first row */
#define CATALOG_READER_MARKER_FORMAT_1   "1"               /* its value */
#define CATALOG_READER_MARKER_FEDERATION "federation"      /* the id, in hexadecimal */
#define CATALOG_READER_MARKER_MEMBER     "member"
#define CATALOG_READER_MARKER_SALT       "salt"   /* random, for the ids of new rows */
#define CATALOG_READER_MARKER_NEWEST     "newest" /* the highest version; a template has none */

#endif
