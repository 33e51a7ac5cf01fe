/* node/http/page/assets/made.h - the files of this directory as strings, embedded by the build
 * (embed.awk).
 */
#ifndef NODE_HTTP_PAGE_ASSETS_MADE_H
#define NODE_HTTP_PAGE_ASSETS_MADE_H

extern const char node_made_style[];  /* style.css */
extern const char node_made_script[]; /* script.js */
extern const char node_made_world[];  /* world.svg */

#endif
