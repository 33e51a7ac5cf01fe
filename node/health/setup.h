/* node/health/setup.h - advice about the machine, the settings, the spare key and backups. */
#ifndef NODE_HEALTH_SETUP_H
#define NODE_HEALTH_SETUP_H

#include "node/health/health.h"

/* Runs without fedcatd, too.  Reads only small files. */
void node_setup_check(struct node_health *health);

#endif
