#include "node/home/state.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/count.h"

#define EDITOR    NODE_STATE_EDITOR
#define HARVESTER NODE_STATE_HARVESTER
#define SCANNER   NODE_STATE_SCANNER
#define LINKS     NODE_STATE_LINKS
#define OFFSITE   NODE_STATE_OFFSITE
#define WRITABLE  NODE_STATE_WRITABLE
#define REQUIRED  NODE_STATE_REQUIRED
#define DIRECTORY NODE_STATE_DIRECTORY
#define TREE      NODE_STATE_TREE
#define PUBLIC    NODE_STATE_PUBLIC
#define OMITTED   NODE_STATE_OMITTED
#define MACHINE   NODE_STATE_MACHINE
#define HOSTED    NODE_STATE_HOSTED
#define SWEPT     NODE_STATE_SWEPT

#define ROW(pattern, class, format, flags, description)                                            \
	{pattern, NODE_STATE_##class, NODE_STATE_##format, flags, description}

const struct node_state node_state_table[] = {
	ROW("member.key", SECRET, IDENTITY, 0, "member key"),
	ROW("member.key.next", SECRET, IDENTITY, 0, "proposed member key"),
	ROW("member.key.cancelled-*", SECRET, PLAIN, OMITTED, "keys of cancelled rotations"),
	ROW("node.key", SECRET, IDENTITY, 0, "node key"),
	ROW("node.key.next", SECRET, PLAIN, OMITTED, "proposed node key"),
	ROW("custody.key", SECRET, IDENTITY, 0, "secret that decrypts the kept keys"),
	ROW("custody", SECRET, IDENTITY, TREE, "kept keys of hosted members"),
	ROW("*.key.old", SECRET, PLAIN, OMITTED, "retired keys, which you can remove"),
	ROW("council-spare.key", SECRET, PLAIN, OMITTED, "spare council key, to be kept offline"),
	ROW("application*", SECRET, PLAIN, OMITTED, "status link of `fedcat join --apply`"),
	ROW("proxy-credentials", SECRET, PLAIN, OMITTED | HARVESTER | SCANNER | LINKS,
	    "password for the proxy"),
	ROW("translator-key", SECRET, PLAIN, OMITTED | HARVESTER,
	    "key for the translation service"),
	ROW("embedder-key", SECRET, PLAIN, OMITTED, "key for the embedding service"),
	ROW("charter", SETTING, IDENTITY, EDITOR, "charter"),
	ROW("joining", SETTING, IDENTITY, 0, "pending request to join"),
	ROW("proxy-options", SETTING, PLAIN, 0, "reverse proxy and certificate of `fedcat setup`"),
	ROW("container", SETTING, PLAIN, TREE,
	    "variables of Compose, or values and secrets of the chart"),
	ROW("ca.pem", SETTING, PLAIN, PUBLIC | HARVESTER | SCANNER | LINKS,
	    "authorities from `fedcat join --ca`"),
	ROW("host", SETTING, PLAIN, PUBLIC, "a hosted member's host"),
	ROW("seen", SETTING, PLAIN, 0, "peer addresses, and the largest size of the member's log"),
	ROW("restored-keys", SETTING, PLAIN, 0,
	    "kept keys whose downloads a restore may have lost"),
	ROW("removed-keys", SETTING, PLAIN, 0, "kept keys of removed members"),
	ROW("announced-*", SETTING, PLAIN, 0, ""), /* or they would not follow a new URL */
	ROW("clock", SETTING, PLAIN, 0, "last known time"),
	ROW("site", SETTING, PLAIN, TREE | REQUIRED | EDITOR, "files of the web pages"),
	ROW("watch", SETTING, PLAIN, TREE | MACHINE, "watched services"),
	ROW("words", SETTING, PLAIN, OMITTED, "dictionaries"),
	ROW("config", DECISION, CONFIG, PUBLIC | REQUIRED | EDITOR | HARVESTER | SCANNER | LINKS,
	    "settings and `[harvest]` sections"),
	ROW("columns", DECISION, COLUMNS, PUBLIC | REQUIRED | WRITABLE | EDITOR | HARVESTER,
	    "mappings that releases up to 0.11.0 saved for all files"),
	ROW("tokens", DECISION, TOKENS, 0, "tokens of the write API"),

	ROW("editor", WORK, PLAIN, TREE | REQUIRED | WRITABLE | EDITOR,
	    "the editor's files and audit log"),
	ROW("editor/config", DECISION, CONFIG, 0, "the editor's settings"),
	ROW("editor/two-people", DECISION, MARKER, 0, ""),
	ROW("editor/accounts", DECISION, ACCOUNTS, TREE, "accounts"),
	ROW("editor/account-changes.json", DECISION, GRANTS, 0, ""),
	ROW("editor/tokens.json", DECISION, GRANTS, 0, "tokens of programs"),
	ROW("editor/token-use.json", DECISION, LATEST, 0, ""),
	ROW("editor/member-changes.json", DECISION, GRANTS, 0, ""),
	ROW("editor/scan-proposal*", DECISION, ENROLMENT, 0, ""),
	ROW("editor/inbox", WORK, INBOX, TREE, "access requests and applications"),
	ROW("editor/drafts", WORK, DRAFTS, TREE, "drafts"),
	ROW("editor/files", WORK, FILES, TREE, "attached files"),
	ROW("editor/files.json", DECISION, LATEST, 0, ""),
	ROW("editor/register.json", DECISION, REGISTER, 0, "register of members"),
	ROW("editor/terms.json", WORK, PLAIN, 0, "saved terms"),
	ROW("editor/set-aside", WORK, PLAIN, TREE, "files of candidates whose names were reused"),
	ROW("editor/invitation-text", WORK, PLAIN, 0, ""),
	ROW("editor/mailed-*", DECISION, LATEST, 0, ""),
	ROW("editor/clock", DECISION, LATEST, 0, ""),
	ROW("editor/custody-token", RUNTIME, PLAIN, 0, "lets the editor publish with kept keys"),
	ROW("editor/reset-epoch", RUNTIME, PLAIN, 0, ""),
	ROW("editor/mail", RUNTIME, PLAIN, TREE, "mail queue"),
	ROW("editor/hosted/*/key-download.json", DECISION, GRANTS, HOSTED, ""),
	ROW("editor/hosted/*/member-changes.json", DECISION, GRANTS, HOSTED, ""),
	ROW("editor/hosted/*/key-holders.json", DECISION, LATEST, HOSTED, ""),
	ROW("editor/hosted/*/exposed-key.*", DECISION, MARKER, HOSTED, ""),
	ROW("editor/hosted/*/invitation", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/join-request.txt", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/requested-keys.json", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/application", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/next-key", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/scan-proposal*", DECISION, ENROLMENT, HOSTED, ""),
	ROW("editor/hosted/*/config", DECISION, CONFIG, HOSTED, ""),
	ROW("editor/hosted/*/accounts", DECISION, ACCOUNTS, TREE | HOSTED,
	    "accounts of hosted members"),
	ROW("editor/hosted/*/account-changes.json", DECISION, GRANTS, HOSTED, ""),
	ROW("editor/hosted/*/tokens.json", DECISION, GRANTS, HOSTED, ""),
	ROW("editor/hosted/*/token-use.json", DECISION, LATEST, HOSTED, ""),
	ROW("editor/hosted/*/successor.json", DECISION, GRANTS, HOSTED, ""),
	ROW("editor/hosted/*/inbox", WORK, INBOX, TREE | HOSTED, ""),
	ROW("editor/hosted/*/drafts", WORK, DRAFTS, TREE | HOSTED, ""),
	ROW("editor/hosted/*/files", WORK, FILES, TREE | HOSTED, "their attached files"),
	ROW("editor/hosted/*/files.json", DECISION, LATEST, HOSTED, ""),
	ROW("editor/hosted/*/terms.json", WORK, PLAIN, HOSTED, ""),

	ROW("scan", RUNTIME, PLAIN, TREE | REQUIRED | WRITABLE | EDITOR | SCANNER,
	    "requests for scans"),
	ROW("scan/headers", DECISION, HEADERS, 0, "confirmed header rows"),
	ROW("scan/files", CACHE, PLAIN, 0, "results of scans"),
	ROW("scan/status", CACHE, PLAIN, 0, ""),
	ROW("scan/member.*/scan/headers", DECISION, HEADERS, HOSTED, ""),
	ROW("scan/member.*/scan/files", CACHE, PLAIN, HOSTED, ""),
	ROW("scan/member.*/scan/status", CACHE, PLAIN, HOSTED, ""),
	ROW("scan/run.?*.", CACHE, PLAIN, HOSTED, ""),
	ROW("harvest", RUNTIME, PLAIN, TREE | REQUIRED | WRITABLE | HARVESTER, "state of harvests"),
	ROW("harvest/*/[0-9]*", CACHE, PLAIN, 0, "fetched pages"),
	ROW("harvest/review/*/[0-9]*", CACHE, PLAIN, 0, ""),
	ROW("spool", RUNTIME, PLAIN, TREE | REQUIRED | WRITABLE | EDITOR | HARVESTER,
	    "requests to the harvester"),
	ROW("spool/result..*", CACHE, PLAIN, 0, ""),
	ROW("spool/run..", CACHE, PLAIN, 0, ""),
	ROW("spool/translated..", CACHE, PLAIN, 0, ""),
	ROW("spool/unchanged..", CACHE, PLAIN, 0, ""),
	ROW("spool/result.[!.]*", CACHE, PLAIN, HOSTED, ""),
	ROW("spool/run.[!.]*", CACHE, PLAIN, HOSTED, ""),
	ROW("link-check", RUNTIME, PLAIN, DIRECTORY | REQUIRED | WRITABLE | LINKS,
	    "files of the link check"),
	ROW("link-check/links", WORK, PLAIN, 0, "dates of broken links"),
	ROW("link-check/link-report", CACHE, PLAIN, 0, "last link report"),
	ROW("link-check/link-report-*", CACHE, PLAIN, HOSTED, "link reports of hosted members"),
	ROW("link-check/links.result", RUNTIME, PLAIN, 0, ""),
	/* The link check used these two until version 0.4.0. */
	ROW("links", WORK, PLAIN, PUBLIC | LINKS, ""),
	ROW("link-report", CACHE, PLAIN, 0, ""),

	ROW("offsite", RUNTIME, PLAIN, TREE | REQUIRED | WRITABLE | OFFSITE,
	    "result of the last off-site backup"),
	ROW("usage", WORK, PLAIN, TREE, "numbers of views and clicks"),
	ROW("vectors", RUNTIME, PLAIN, DIRECTORY, ""),
	ROW("vectors/*", CACHE, PLAIN, SWEPT, "vectors for semantic search, which a restore keeps"),

	/* After the editor: every draft that a backup shows as published is then in its log. */
	ROW("store", DECISION, STORE, TREE,
	    "logs, search index, hiding rules, officers, host list and sources"),
	ROW("decisions", DECISION, STORE_COPY, 0,
	    "copy of the store's decisions, for a lost store"),

	ROW("publish", RUNTIME, PLAIN, TREE | REQUIRED | EDITOR | HARVESTER | SCANNER | LINKS,
	    "restricted socket"),
	ROW("new", RUNTIME, PLAIN, 0, "marks a member that has never signed"),
	ROW("recovering", RUNTIME, PLAIN, 0, "marks a log that other members must confirm"),
	ROW("recovery-time", RUNTIME, PLAIN, 0, ""),
	ROW("second-copy", RUNTIME, PLAIN, 0, ""),
	ROW("restoring", RUNTIME, PLAIN, 0, "marks an unfinished restore"),
	ROW("replaced-*", SECRET, PLAIN, TREE | OMITTED, "the node that a restore replaced"),
	ROW("rollback", RUNTIME, PLAIN, 0, ""),
	ROW("rollback-*", WORK, PLAIN, TREE | OMITTED,
	    "later entries and commands from a rollback"),
	ROW("editor-view", RUNTIME, PLAIN, TREE | EDITOR, ""),
	ROW("proxy-sites", RUNTIME, PLAIN, TREE, ""),
	ROW("setup-unapplied", RUNTIME, PLAIN, 0, ""),
	ROW("lock", RUNTIME, PLAIN, 0, ""),
	ROW("control.sock", RUNTIME, PLAIN, 0, ""),
	ROW("crashes", RUNTIME, PLAIN, 0, ""),
	ROW("addresses", RUNTIME, PLAIN, 0, ""),
	ROW("joining-options", RUNTIME, PLAIN, 0, ""),
	ROW("security-queue", RUNTIME, PLAIN, 0, ""),
	ROW("backup.result", RUNTIME, PLAIN, 0, "result of the last backup"),
	ROW("backup-*.result", RUNTIME, PLAIN, 0, ""),
	ROW("embedder.result", RUNTIME, PLAIN, 0, ""),
	ROW("keys-saved", RUNTIME, PLAIN, 0, ""),
	ROW("damaged-files", RUNTIME, PLAIN, 0, ""),
	ROW("last-backup", RUNTIME, PLAIN, 0, ""),
	ROW(".fedcat~*", RUNTIME, PLAIN, 0, ""),
	{0},
};

static_assert(COUNT(node_state_table) <= NODE_STATE_ROWS_MAX, "raise the limit");

bool node_state_is_saved(const struct node_state *state)
{
	return state->class != NODE_STATE_CACHE && state->class != NODE_STATE_RUNTIME &&
	       (state->flags & OMITTED) == 0;
}

bool node_state_has_saved_parent(const struct node_state *state)
{
	for (const struct node_state *parent = node_state_table; parent != state; parent++) {
		size_t len = strlen(parent->pattern);

		if (node_state_is_saved(parent) &&
		    strncmp(parent->pattern, state->pattern, len) == 0 &&
		    state->pattern[len] == '/')
			return true;
	}
	return false;
}

bool node_state_is_files(const char *path)
{
	for (const struct node_state *state = node_state_table; state->pattern != NULL; state++)
		if (state->format == NODE_STATE_FILES &&
		    fnmatch(state->pattern, path, FNM_PATHNAME | FNM_LEADING_DIR) == 0)
			return true;
	return false;
}

/* Closes fd, which may be -1.  Returns whether a command had locked a directory.  Less privileged
 * processes write these directories, so links are not followed. */
static bool remove_matching(int fd, const char *pattern, int64_t until_s)
{
	const char *rest = pattern + strcspn(pattern, "/");
	char first[NAME_MAX + 1];
	DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
	const struct dirent *entry;
	struct stat file;
	bool is_busy = false;

	if (dir == NULL) {
		if (fd >= 0)
			(void)close(fd); /* only read */
		return false;
	}
	(void)snprintf(first, sizeof first, "%.*s", (int)(rest - pattern), pattern); /* it fits */
	while ((entry = readdir(dir)) != NULL) {
		const char *name = entry->d_name;

		if (fnmatch(first, name, FNM_PERIOD) != 0)
			continue;
		if (*rest != '\0')
			is_busy |= remove_matching(
				openat(fd, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC),
				rest + 1, until_s);
		else if (fstatat(fd, name, &file, AT_SYMLINK_NOFOLLOW) != 0 ||
			 file.st_mtime > until_s)
			continue;
		else if (flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
			is_busy = true;
		else
			(void)unlinkat(fd, name, 0); /* else at the next start */
	}
	(void)closedir(dir); /* only read */
	return is_busy;
}

bool node_state_remove(const char *dir, const char *pattern, int64_t until_s)
{
	return remove_matching(open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC), pattern, until_s);
}
