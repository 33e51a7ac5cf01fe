#include "node/home/sigbus.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "catalog/store/integrity.h"

/* Only what a signal handler may call. */
static void tell(int number)
{
	static const char text[] =
		": the store is damaged: data.mdb is truncated, or the disk cannot be read; "
		"restore the newest backup with 'fedcat restore BACKUP --yes'; "
		"see docs/reference/troubleshooting.md#damaged-store\n";

	(void)number;
	/* NOLINTNEXTLINE(bugprone-signal-handler,cert-sig30-c,cert-msc54-cpp): see its header */
	(void)catalog_integrity_report(-EIO);
	if (write(STDERR_FILENO, program_invocation_short_name,
		  strlen(program_invocation_short_name)) >= 0)
		(void)!write(STDERR_FILENO, text, sizeof text - 1); /* nobody is left to tell */
	_exit(NODE_SIGBUS_EXIT);
}

void node_sigbus_install(void)
{
	(void)signal(SIGBUS, tell); /* it is known */
}
