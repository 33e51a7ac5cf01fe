/* node/home/sigbus.h - reports the SIGBUS that LMDB's memory map raises when the store is truncated
 * or the disk is unreadable.
 */
#ifndef NODE_HOME_SIGBUS_H
#define NODE_HOME_SIGBUS_H

#define NODE_SIGBUS_EXIT 8 /* as commands have it for what is damaged */

/* From now on say what is wrong and end with NODE_SIGBUS_EXIT instead of being killed in silence.
 */
void node_sigbus_install(void);

#endif
