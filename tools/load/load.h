/* tools/load/load.h - load a shared library at its first use.
 *
 * libcurl and libpq depend on about 30 other libraries, which take longer to load than a search
 * takes to run.  fedcat therefore links forwarding functions (curl.c, pq.c) in their place. Calling
 * a function that has no forwarder is a link error.
 *
 * Threads  any.
 */
#ifndef TOOLS_LOAD_LOAD_H
#define TOOLS_LOAD_LOAD_H

struct tools_load_symbol {
	const char *soname, *name;
	void *_Atomic address; /* NULL until the first use */
};

/* The address of the symbol; the library stays loaded.  If either is missing, the process prints
 * the reason and exits, as it would at its start had it been linked with the library. */
void *tools_load_find(struct tools_load_symbol *symbol);

/* Declare `real`, a pointer to the library's function. */
#define TOOLS_LOAD_REAL(library, function)                                                         \
	static struct tools_load_symbol symbol = {.soname = (library), .name = #function};         \
	__typeof__(&(function)) real = (__typeof__(&(function)))tools_load_find(&symbol)

/* Define a function that forwards to the library's; the compiler checks it against the prototype.
 * parameters and arguments are lists in parentheses. */
/* NOLINTBEGIN(bugprone-macro-parentheses) */
#define TOOLS_LOAD_FORWARD(library, type, function, parameters, arguments)                         \
	type function parameters                                                                   \
	{                                                                                          \
		TOOLS_LOAD_REAL(library, function);                                                \
		return real arguments;                                                             \
	}
#define TOOLS_LOAD_FORWARD_VOID(library, function, parameters, arguments)                          \
	void function parameters                                                                   \
	{                                                                                          \
		TOOLS_LOAD_REAL(library, function);                                                \
		real arguments;                                                                    \
	}
/* NOLINTEND(bugprone-macro-parentheses) */

#endif
