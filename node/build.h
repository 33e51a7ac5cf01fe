/* node/build.h - the version and build id of this program. */
#ifndef NODE_BUILD_H
#define NODE_BUILD_H

/* "0.2.0 (20dc6f3a1b)": the version, and the commit that it was built of, where that is known. */
const char *node_build_version(void);

/* That commit alone; NULL: it is not known. */
const char *node_build_commit(void);

#endif
