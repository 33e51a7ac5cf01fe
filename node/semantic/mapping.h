/* node/semantic/mapping.h - a growing array in an unnamed file, which takes no private memory. */
#ifndef NODE_SEMANTIC_MAPPING_H
#define NODE_SEMANTIC_MAPPING_H

#include <stddef.h>

/* A zeroed struct is empty. */
struct node_mapping {
	void *bytes;
	size_t len;
	int fd; /* valid unless len is 0 */
};

/* Make room for len bytes in the directory with the descriptor dir.  The array may move, and new
 * bytes are zero.  Disk space is allocated here, so that writing to the array cannot raise SIGBUS.
 * Returns 0, or -ENOSPC, -ENOMEM, ... and leaves the array as it was. */
int node_mapping_reserve(struct node_mapping *mapping, int dir, size_t len);

/* Delete the file and leave the struct empty. */
void node_mapping_close(struct node_mapping *mapping);

#endif
