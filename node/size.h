/* node/size.h - writes a number of bytes for people, in English. */
#ifndef NODE_SIZE_H
#define NODE_SIZE_H

#include <stdint.h>

#define NODE_SIZE_TEXT_BYTES 16

/* For example "512 bytes", "1.5 MB" or "79 GB". */
void node_size_text(uint64_t bytes, char ret_text[NODE_SIZE_TEXT_BYTES]);

#endif
