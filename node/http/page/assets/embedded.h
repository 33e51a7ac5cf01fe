/* node/http/page/assets/embedded.h - the files of this directory as strings, embedded by the build
 * (embed.awk).
 */
#ifndef NODE_HTTP_PAGE_ASSETS_EMBEDDED_H
#define NODE_HTTP_PAGE_ASSETS_EMBEDDED_H

#include <stddef.h>

extern const char node_embedded_style[];   /* all style sheets */
extern const char node_embedded_script[];  /* the scripts of every page */
extern const char node_embedded_preview[]; /* the same, and those of the preview */
extern const char node_embedded_world[];   /* world.svg */

/* tools/python as a gzipped tar archive (node/local.mk). */
extern const unsigned char node_embedded_client[];
extern const size_t node_embedded_client_len;

#endif
