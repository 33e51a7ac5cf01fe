#include "tools/editor/mail/alerts.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/clock.h"
#include "node/health/advice.h"
#include "node/home/mail.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/mail/sender.h"
#include "tools/editor/mail/smtp.h"

#define PREFIX         "alert-"
#define DOWN           "down"  /* the one problem that fedcatd cannot report */
#define CRASH          "crash" /* sent at once, because further crashes would restart the delay */
#define TEXT_BYTES     800     /* SMTP allows lines of 998 */
#define PROBLEMS_MAX   4096
#define RELAPSE_MS     ((uint64_t)24 * 3600 * 1000)
#define RELAPSES_MAX   4
#define BACKOFF_MS_MIN 2000
#define BACKOFF_MS_MAX 900000

enum level { OK, DEGRADED, UNHEALTHY };

struct problem {
	char id[96], text[TEXT_BYTES];
	enum level seen, due, told; /* at the last poll; to be reported; reported */
	uint64_t since_ms;          /* when seen began to differ from told in this direction */
	uint64_t calm_ms;           /* before this time, a new failure is a relapse */
	unsigned relapses;
};

#define FIRST(alerts) ((struct problem *)(void *)(alerts)->problems.bytes)
#define TOTAL(alerts) ((alerts)->problems.len / sizeof(struct problem))

/* A text can quote another server, so it is kept on one line. */
static void set_text(struct problem *problem, const char *text, const char *advice)
{
	snprintf(problem->text, sizeof problem->text, "%s. %s", text, advice);
	for (char *c = problem->text; *c != '\0'; c++)
		*c = (char)((unsigned char)*c < ' ' ? ' ' : *c);
}

static void add(struct editor_alerts *alerts, const char *id, enum level told)
{
	struct problem problem = {.seen = told, .due = told, .told = told};

	snprintf(problem.id, sizeof problem.id, "%.*s", (int)strcspn(id, "/\r\n"), id);
	for (size_t i = 0; i < TOTAL(alerts); i++)
		if (strcmp(FIRST(alerts)[i].id, problem.id) == 0)
			return;
	if (TOTAL(alerts) < PROBLEMS_MAX) /* after a failure, the next poll adds it */
		(void)catalog_buffer_append(&alerts->problems, &problem, sizeof problem);
}

static void load(struct editor_alerts *alerts)
{
	glob_t found = {0};
	struct stat file;

	(void)tools_tree_find(alerts->host->dir, "/" NODE_MAIL_DIR "/" PREFIX "*", &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (stat(found.gl_pathv[i], &file) == 0)
			add(alerts, strrchr(found.gl_pathv[i], '/') + sizeof PREFIX,
			    file.st_size >= UNHEALTHY ? UNHEALTHY : DEGRADED);
	globfree(&found);
	add(alerts, DOWN, OK);
}

/* If this fails, a restart of the editor repeats the message. */
static void save(int mail_fd, const struct problem *problem)
{
	char name[sizeof PREFIX + sizeof problem->id];
	int fd;

	snprintf(name, sizeof name, PREFIX "%s", problem->id);
	if (problem->told == OK) {
		(void)unlinkat(mail_fd, name, 0);
	} else if ((fd = editor_directory_open_file(mail_fd, name, O_WRONLY | O_CREAT)) >= 0) {
		if (ftruncate(fd, problem->told) == 0)
			(void)fsync(fd);
		close(fd);
	}
}

/* A change is due once it has lasted for the delay, and a failure stays due until it is sent.  Each
 * relapse quadruples the delay of the recovery, so that a flapping check falls silent. */
static void observe(struct problem *problem, enum level level, uint64_t delay_ms)
{
	uint64_t now_ms = node_clock_ms();

	if ((level > problem->told) != (problem->seen > problem->told) ||
	    (level < problem->told) != (problem->seen < problem->told))
		problem->since_ms = now_ms;
	problem->seen = level;
	if (level < problem->told)
		delay_ms <<= 2 * problem->relapses;
	if (now_ms - problem->since_ms < delay_ms)
		level = problem->told;
	problem->due = problem->due > problem->told ? MAX(problem->due, level) : level;
}

static void poll_node(struct editor_alerts *alerts, uint64_t delay_ms)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *list;
	struct node_client *client = NULL;
	struct node_error error;
	int r = editor_connect(alerts->host, &client, &error);

	if (r == 0)
		r = node_client_call(client, tools_call_request("problems"), &answer, &error);
	list = catalog_value_get(answer, "problems");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		add(alerts, catalog_value_get_text(catalog_value_at(list, i, NULL), "id"), OK);
	for (size_t i = 0; i < TOTAL(alerts); i++) {
		struct problem *problem = &FIRST(alerts)[i];
		const struct catalog_value *found = catalog_values_find(list, "id", problem->id);
		const char *state = catalog_value_get_text(found, "state");

		if (strcmp(problem->id, DOWN) == 0 && r != 0) {
			set_text(problem, "fedcatd does not respond",
				 "Start it, and check its log.");
			observe(problem, UNHEALTHY, delay_ms);
		} else if (found != NULL) {
			set_text(problem, catalog_value_get_text(found, "text"),
				 catalog_value_get_text(found, "advice"));
			observe(problem, strcmp(state, "unhealthy") == 0 ? UNHEALTHY : DEGRADED,
				strcmp(problem->id, CRASH) == 0 ? 0 : delay_ms);
		} else if (strcmp(problem->id, DOWN) == 0 ||
			   (catalog_value_get_bool(answer, "complete") &&
			    !catalog_values_contain_text(catalog_value_get(answer, "starting"),
							 problem->id))) {
			observe(problem, OK, delay_ms);
		} else {
			problem->since_ms = node_clock_ms(); /* its state is unknown */
		}
	}
	catalog_value_free(answer);
	node_client_close(client);
}

static bool is_due(const struct problem *problem, bool is_better)
{
	return is_better ? problem->due < problem->told : problem->due > problem->told;
}

/* Send all failures or all recoveries that are due, in one message. */
static int send_due(struct editor_alerts *alerts, int mail_fd, bool is_better,
		    struct editor_smtp_failure *failure)
{
	const struct editor_mail_settings *settings = &alerts->host->settings.mail;
	const char *site = strstr(alerts->host->url, "//") + 2, *news = "Recovered";
	char subject[2 * NODE_CONFIG_URL_BYTES], ids[100] = "";
	struct catalog_buffer body = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < TOTAL(alerts); i++) {
		const struct problem *problem = &FIRST(alerts)[i];

		if (!is_due(problem, is_better))
			continue;
		snprintf(ids + strlen(ids), sizeof ids - strlen(ids), ", %.80s", problem->id);
		news = problem->due == OK ? news : is_better ? "Improved" : "Problem";
		r = catalog_buffer_print(&body, "%s: %s\r\n\r\n", problem->id,
					 problem->due == OK ? "resolved" : problem->text);
	}
	if (ids[0] == '\0')
		return 0;
	snprintf(subject, sizeof subject, "%s: %s (fedcat at %s)", news, ids + 2, site);
	if (r == 0)
		r = catalog_buffer_print(&body, "For the current state, run %s.\r\n%c",
					 NODE_ADVICE("'fedcat doctor'"), 0);
	if (r == 0)
		r = editor_smtp_send(settings,
				     &(struct editor_smtp_message){.to = settings->operator_email,
								   .subject = subject,
								   .body = (const char *)body.bytes,
								   .time_s = time(NULL)},
				     &alerts->is_stopped, failure);
	for (size_t i = 0; r == 0 && i < TOTAL(alerts); i++) {
		struct problem *problem = &FIRST(alerts)[i];

		if (!is_due(problem, is_better))
			continue;
		if (is_better)
			problem->calm_ms = node_clock_ms() + RELAPSE_MS;
		else
			problem->relapses = node_clock_ms() < problem->calm_ms
						    ? MIN(problem->relapses + 1, RELAPSES_MAX)
						    : 0;
		problem->told = problem->due;
		problem->since_ms = node_clock_ms();
		save(mail_fd, problem);
	}
	if (r == 0) {
		(void)unlinkat(mail_fd, NODE_MAIL_DELAYED, 0); /* it may be missing */
		node_log_line(alerts->host->log, NODE_LOG_INFO, "mail to the operator was sent: %s",
			      subject);
	}
	catalog_buffer_close(&body);
	return r;
}

static void *run(void *arg)
{
	struct editor_alerts *alerts = arg;
	uint64_t delay_ms = (uint64_t)alerts->host->settings.mail.operator_delay_s * 1000;
	int fd = editor_directory_open(alerts->host->dir, NODE_MAIL_DIR, true);
	struct editor_smtp_failure failure = {.error = {.text = "out of memory"}};
	struct node_error lost;

	if (TOTAL(alerts) == 0)
		load(alerts);
	poll_node(alerts, delay_ms);
	alerts->due_ms = node_clock_ms() + MIN(delay_ms / 6, 60000);
	if (node_clock_ms() < alerts->retry_ms) {
		/* The mail server has just failed. */
	} else if (send_due(alerts, fd, false, &failure) == 0 &&
		   send_due(alerts, fd, true, &failure) == 0) {
		alerts->backoff_ms = 0;
	} else if (!atomic_load(&alerts->is_stopped)) {
		alerts->backoff_ms = MIN(2 * alerts->backoff_ms + BACKOFF_MS_MIN, BACKOFF_MS_MAX);
		alerts->retry_ms = node_clock_ms() + alerts->backoff_ms;
		node_error_set(&lost, -EAGAIN, "mail to the operator was delayed: %s",
			       failure.error.text);
		node_log_line(alerts->host->log, NODE_LOG_WARNING, "%s", lost.text);
		editor_sender_note(fd, NODE_MAIL_DELAYED, &lost);
	}
	if (fd >= 0)
		close(fd);
	return NULL;
}

/* The thread of the queue is not used, because it can wait for a hung fedcatd. */
void editor_alerts_tick(struct editor_alerts *alerts)
{
	const struct editor_mail_settings *settings = &alerts->host->settings.mail;

	if (alerts->has_thread && pthread_tryjoin_np(alerts->thread, NULL) != 0)
		return;
	alerts->has_thread = settings->server[0] != '\0' && settings->operator_email[0] != '\0' &&
			     node_clock_ms() >= alerts->due_ms &&
			     pthread_create(&alerts->thread, NULL, run, alerts) == 0;
}

void editor_alerts_close(struct editor_alerts *alerts)
{
	atomic_store(&alerts->is_stopped, true);
	if (alerts->has_thread)
		(void)pthread_join(alerts->thread, NULL); /* cannot fail */
	catalog_buffer_close(&alerts->problems);
}
