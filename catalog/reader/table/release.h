/* catalog/reader/table/release.h - recognises columns that state whether a row may be published:
 * "Publish (yes/no)", "Vertraulich", "Estado".
 */
#ifndef CATALOG_READER_TABLE_RELEASE_H
#define CATALOG_READER_TABLE_RELEASE_H

#include "catalog/format/build/hidden.h"

/* What a column asks. */
enum catalog_reader_release {
	CATALOG_READER_RELEASE_NONE,    /* nothing of this kind */
	CATALOG_READER_RELEASE_PUBLISH, /* shall it be published? */
	CATALOG_READER_RELEASE_PUBLIC,  /* is it public?  It may speak of the data alone. */
	CATALOG_READER_RELEASE_SECRET,  /* is it confidential?  Likewise. */
	CATALOG_READER_RELEASE_STATE,   /* how far is it? */
	CATALOG_READER_RELEASE_LEVEL,   /* for whom is it?  Of the data alone, perhaps. */
	CATALOG_READER_RELEASE_OPEN,    /* are the data open?  It hides nothing. */
	CATALOG_READER_RELEASE_EMBARGO, /* until when does it stay in the house? */
};

/* What the header of a column asks, in any of twelve languages. */
enum catalog_reader_release catalog_reader_release_column(const char *name);

/* The same for a header that nobody knows as a whole, by its words: "Veröffentlichung möglich",
 * "Contém dados sigilosos?".  Numbers do not answer there: they may count publications. */
enum catalog_reader_release catalog_reader_release_guess(const char *name);

/* Whether a header has words about release, even if the two functions above find no meaning in it:
 * "Confidential fields removed", "Approval needed to publish". */
bool catalog_reader_release_is_mentioned(const char *name);

/* Whether a cell holds a mark such as "x" or a tick: where a column has nothing else, an empty cell
 * says no. */
bool catalog_reader_release_is_mark(const char *cell);

/* Whether a cell of such a column answers; then *ret_hidden is what its row is. */
bool catalog_reader_release_answers(enum catalog_reader_release column, const char *cell,
				    enum catalog_reader_hidden *ret_hidden);

/* Whether a header asks for restrictions of access, and a cell only says that there are none. */
bool catalog_reader_release_is_unrestricted(const char *name, const char *cell);

#endif
