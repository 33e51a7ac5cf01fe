/* tools/command/operate/doctor_network.h - the checks of `fedcat doctor` that open connections. */
#ifndef TOOLS_COMMAND_OPERATE_DOCTOR_NETWORK_H
#define TOOLS_COMMAND_OPERATE_DOCTOR_NETWORK_H

#include "tools/command/operate/doctor_report.h"

/* Check the web proxy, the peers, and the node's own address and URL.  fedcatd must be running. */
void tools_doctor_network_check(struct tools_doctor *doctor);

/* Check that the services which were set up are running and reachable. */
void tools_doctor_network_check_services(struct tools_doctor *doctor);

#endif
