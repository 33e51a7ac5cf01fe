/* tools/reader/profile.h - answers the requests of node/reader/profile.h. */
#ifndef TOOLS_READER_PROFILE_H
#define TOOLS_READER_PROFILE_H

#include "tools/reader/request.h"

/* Respond with the profile of the CSV that follows the request, or of the request's workbook.  They
 * return as catalog_reader_stream_end(), catalog_reader_book_profile() and the channel. */
int tools_profile_stream(struct tools_request *request);
int tools_profile_workbook(struct tools_request *request);

/* Answer the request of node/reader/cut.h.  Returns 0, -EBADMSG, -ENOMEM, -EIO. */
int tools_profile_cut(struct tools_request *request);

#endif
