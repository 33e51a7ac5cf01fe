/* tools/command/rows.h - options that rows of several commands have (tools/command/command.h). */
#ifndef TOOLS_COMMAND_ROWS_H
#define TOOLS_COMMAND_ROWS_H

/* clang-format off: rows are read as text */

#define TOOLS_ROWS_FORCE_NEW_LOG                                                                   \
	{                                                                                          \
		"force-new-log", NULL,                                                             \
			"Sign without waiting for their answers. If another node holds more of "   \
			"this log, that forks it, which cannot be taken back.",                    \
			NULL                                                                       \
	}

#define TOOLS_ROWS_SIGNING_OPTIONS                                                                 \
	{"timeout", "SECONDS",                                                                     \
	 "How long to wait at most until the other members have been asked where this log "        \
	 "stands. Default: 60.",                                                                   \
	 NULL},                                                                                    \
		TOOLS_ROWS_FORCE_NEW_LOG

/* Read by tools/harvest/web_options.c. */
#define TOOLS_ROWS_WEB_OPTIONS                                                                     \
	{"private-addresses", "WHEN",                                                              \
	 "Whether to connect to private addresses (10.0.0.1, 127.0.0.1, fe80::1 ...), too. "       \
	 "Given: to that of the first address alone, and nowhere from there. Default: no.",        \
	 "yes no given"},                                                                                \
		{"rate", "N", "Ask a server at most N times a minute. Default: 120.", NULL},       \
		{"tries", "N",                                                                     \
		 "Give a request up after N tries, between which the waits grow. Default: 5.",     \
		 NULL},                                                                            \
		{"max-mb", "N", "Fetch at most N MB in all. Default: 4096.", NULL},                \
	{                                                                                          \
		"max-seconds", "N", "Fetch for at most N seconds. Default: 21600, which is 6 h.",  \
			NULL                                                                       \
	}

#define TOOLS_ROWS_LANG_OPTION                                                                     \
	{                                                                                          \
		"lang", "LANG",                                                                    \
			"The language to prefer, as in fr, pt-BR, zh. Default: that of the "       \
			"environment (LC_ALL, LC_MESSAGES, LANG).",                                \
			NULL                                                                       \
	}

/* clang-format on */

#endif
