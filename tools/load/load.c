#include "tools/load/load.h"

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>

#define EXIT_NO_LIBRARY 127 /* the dynamic linker's status */

void *tools_load_find(struct tools_load_symbol *symbol)
{
	void *address = symbol->address, *library;

	if (address != NULL)
		return address;
	library = dlopen(symbol->soname, RTLD_NOW | RTLD_GLOBAL);
	if (library != NULL)
		address = dlsym(library, symbol->name);
	if (address == NULL) {
		(void)fprintf(stderr,
			      "fedcat: %s; install or update the package that provides %s\n",
			      dlerror(), symbol->soname);
		exit(EXIT_NO_LIBRARY);
	}
	symbol->address = address;
	return address;
}
