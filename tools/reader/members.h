/* tools/reader/members.h - reads the table of institutions for `fedcat federation create`. */
#ifndef TOOLS_READER_MEMBERS_H
#define TOOLS_READER_MEMBERS_H

#include "tools/reader/request.h"

/* Respond with an ITEM for each row below the header: its line, and why it cannot be read; or its
 * line, "", and its name, title, country, sector and address, each on one line.  Returns 0, -ENOENT
 * if no row is a header, -EIO, -ENOMEM, or as tools_channel_end(). */
int tools_members_read(struct tools_request *request);

#endif
