#include "tools/editor/mail/moved.h"

#include <stdio.h>
#include <string.h>

#include "node/home/services.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/restored.h"

struct visit {
	const struct editor *host;
	const char *dir; /* of one member's editor */
};

/* A person who was only invited cannot sign in, and needs a new invitation instead. */
static int tell(const struct editor_account *account, void *arg)
{
	const struct visit *visit = arg;
	const struct editor *host = visit->host;
	const char *below = visit->dir + strlen(host->dir);
	char link[2 * NODE_CONFIG_URL_BYTES];
	const struct editor_message message = {
		.kind = "moved",
		.to = account->email[0] != '\0' ? account->email : account->invited_email,
		.language = account->language,
		.link = link,
		.base = host->url,
		.hosted = below[0] != '\0' ? strrchr(below, '/') + 1 : NULL,
		.is_bulk = true};
	struct node_error error;

	(void)snprintf(link, sizeof link, "%s%s/", host->url, below); /* it fits */
	if (message.to[0] != '\0' && account->invitation.hash[0] == '\0' &&
	    editor_outbox_add(host->dir, &message, &error) != 0)
		node_log_line(host->log, NODE_LOG_WARNING,
			      "mail about the editor's new URL was not queued for %s: %s",
			      account->name, error.text);
	return 0;
}

void editor_moved_announce(const struct editor *host)
{
	char previous[NODE_CONFIG_URL_BYTES + 1];
	glob_t dirs;

	if (host->settings.url[0] == '\0' || host->settings.mail.server[0] == '\0' ||
	    node_services_read(host->dir, EDITOR_ADDRESS_FILE, previous, sizeof previous) == 0 ||
	    previous[0] == '\0' || strcmp(previous, host->url) == 0)
		return;
	editor_restored_find_editors(host->dir, &dirs);
	for (size_t i = 0; i < dirs.gl_pathc; i++)
		(void)editor_store_each(dirs.gl_pathv[i], tell,
					&(struct visit){host, dirs.gl_pathv[i]},
					NULL); /* the readable ones suffice */
	globfree(&dirs);
}
