/* node/temporary.h - explains a failure of the temporary directory. */
#ifndef NODE_TEMPORARY_H
#define NODE_TEMPORARY_H

#include "node/error.h"

/* Write a message that names the directory of catalog_reader_temporary_open().  Returns code if it
 * means a lack of space, and otherwise -EIO, so that no caller takes it for a fault of the input.
 */
int node_temporary_failed(struct node_error *ret_error, int code);

#endif
