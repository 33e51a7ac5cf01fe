#include "node/health/advice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"

#define LOGS(service) "'docker compose logs " service, "'kubectl logs @ -c " service
#define EXEC(service, command)                                                                     \
	"'docker compose exec " service " " command, "'kubectl exec @ -c " service " -- " command
/* Only the service "setup" reads .env and copies the files that it names. */
#define THEN_APPLY ", then run 'docker compose down' and 'docker compose up -d'"

/* The first match applies.  "@" stands for the pod. */
static const struct phrase {
	const char *package, *compose, *chart;
} phrases[] = {
	{"Run 'fedcat setup --contact EMAIL'", "Set CONTACT in .env",
	 "Set the chart's value contact"},
	{"Run 'fedcat setup --backup-to REPOSITORY'", "Set BACKUP_TO in .env",
	 "Set the chart's value backupTo"},
	{"run 'fedcat setup --mail-server URL'", "set MAIL_SERVER in .env",
	 "set the chart's value mail.server"},
	{"check mail-user and mail-password-file",
	 "check MAIL_USER in .env and the password in MAIL_PASSWORD_FILE" THEN_APPLY,
	 "check the chart's values mail.user and mail.passwordSecret"},
	{"check mail-server and mail-ca-file",
	 "check MAIL_SERVER and MAIL_CA_FILE in .env" THEN_APPLY,
	 "check the chart's values mail.server and mail.caSecret"},
	{"check mail-server and mail-from", "check MAIL_SERVER and MAIL_FROM in .env" THEN_APPLY,
	 "check the chart's values mail.server and mail.from"},
	{"set mail-ca-file for a private authority",
	 "for a private authority set MAIL_CA_FILE in .env" THEN_APPLY,
	 "set the chart's value mail.caSecret for a private authority"},
	{"run 'fedcat setup --member-sites MEMBER=HOST'", "set MEMBER_SITES in .env",
	 "set the chart's value memberSites"},
	{"Run 'fedcat key encrypt'",
	 "Set PASSPHRASE_FILE in .env, which encrypts the keys at the next start",
	 "Set the chart's value passphraseSecret, which encrypts the keys in the volume"},
	{"needs FEDCAT_PASSPHRASE_FILE", "needs PASSPHRASE_FILE in .env",
	 "needs the chart's value passphraseSecret"},
	{"set private-addresses = yes", "set FEDCAT_PRIVATE_ADDRESSES=yes in .env",
	 "add private-addresses: yes to the chart's settings"},
	{"run 'fedcat model install' and reload fedcatd",
	 "build the image again with --build-arg HF_ENDPOINT=URL",
	 "build the image again with --build-arg HF_ENDPOINT=URL"},
	{"'journalctl -u fedcatd", "'docker compose logs node", "'kubectl logs @"},
	{"'journalctl -u fedcat-offsite -u fedcat-offsite-copy",
	 "'docker compose logs offsite backup", "'kubectl logs @ -c offsite"},
	{"'journalctl -u fedcat-backup", LOGS("backup")},
	{"'journalctl -u fedcat-audit", LOGS("backup")},
	{"'journalctl -u fedcat-scan", LOGS("scanner")},
	{"'journalctl -u fedcat-links", LOGS("links")},
	{"'journalctl -u fedcat-harvest", LOGS("harvester")},
	{"'systemctl restart fedcat-editor", "'docker compose restart editor",
	 "'kubectl delete pod @"},
	{"'systemctl restart fedcat-harvest", "'docker compose restart harvester",
	 "'kubectl delete pod @"},
	{"'systemctl start fedcatd' or 'fedcatd --dir DIR'", "'docker compose up -d'",
	 "'kubectl delete pod @'"},
	{"'fedcatd --check", "'docker compose run --rm --no-deps node --check",
	 "'kubectl logs --previous @"},
	{"stop all services, and", "run 'docker compose down', and",
	 "set the chart's value maintenance, and"},
	{"'sudo fedcat-offsite restore",
	 "'docker compose run --rm --entrypoint fedcat-offsite setup restore",
	 "'kubectl exec @ -c prepare -- fedcat-offsite restore"},
	{"'sudo fedcat-offsite", EXEC("offsite", "fedcat-offsite")},
	{"'fedcat-offsite", EXEC("offsite", "fedcat-offsite")},
	{"'fedcat backup'", EXEC("backup", "fedcat backup /backup/manual'")},
	{"'fedcat key backup'", EXEC("backup", "fedcat key backup /backup/keys'")},
	{"'fedcat scan", EXEC("scanner", "fedcat scan")},
	{"'fedcat links", EXEC("links", "fedcat links")},
	{"'fedcat harvest ", EXEC("harvester", "fedcat harvest ")},
	{"'fedcat doctor --mail", EXEC("editor", "fedcat doctor --mail")},
	{"'fedcat editor", EXEC("editor", "fedcat editor")},
	{"'fedcat restore", "'docker compose run --rm --no-deps --entrypoint fedcat backup restore",
	 "'kubectl exec @ -c prepare -- fedcat restore"},
	{"'fedcat ", "'docker compose exec node fedcat ", "'kubectl exec @ -- fedcat "},
};

static const struct phrase *phrase_at(const char *text)
{
	for (size_t i = 0; i < COUNT(phrases); i++)
		if (strncmp(text, phrases[i].package, strlen(phrases[i].package)) == 0)
			return &phrases[i];
	return NULL;
}

const char *node_advice_adapt(const char *advice, char buffer[NODE_ERROR_BYTES])
{
	const char *pod = getenv("POD"), *platform = getenv("OFFSITE_PLATFORM");
	size_t len = 0;

	if (advice == NULL ||
	    (pod == NULL && (platform == NULL || strcmp(platform, "compose") != 0)))
		return advice;
	while (*advice != '\0' && len < NODE_ERROR_BYTES - 1) {
		const struct phrase *phrase = phrase_at(advice);
		const char *text, *mark;

		if (phrase == NULL) {
			buffer[len++] = *advice++;
			continue;
		}
		text = pod != NULL ? phrase->chart : phrase->compose;
		mark = pod != NULL ? strchr(text, '@') : NULL;
		(void)snprintf(buffer + len, NODE_ERROR_BYTES - len, "%.*s%s%s",
			       (int)strcspn(text, "@"), text, mark != NULL ? pod : "",
			       mark != NULL ? mark + 1 : ""); /* or it is cut */
		len += strlen(buffer + len);
		advice += strlen(phrase->package);
	}
	buffer[len] = '\0';
	return buffer;
}
