/* tests/bench/faces.c - how quick a node answers those who know nothing of fedcat, and how much
 * memory it takes to give them all:
 *
 *   bench_faces [-n LISTINGS] [-c CLIENTS] [-t SECONDS] [-s SEED] [-o DIRECTORY]
 *
 * A fedcatd with LISTINGS (10000) is asked over loopback by CLIENTS (4) at a time, each with one
 * connection, for SECONDS (5) through each face.  "/s of CPU" is how many answers it gives in a
 * second of a processor's time: that hardly depends on what else the machine does, the other
 * figures do.  Then one client harvests everything through each face that harvesters use: what a
 * page costs near the beginning, after the first, which makes the order, and at the end.  Memory is
 * the node's own at most meanwhile, without the pages of its store.
 *
 * With -o, the listings are only written to DIRECTORY/listings.jsonl, for bench_asking.
 *
 * Everything is in a directory below $TMPDIR or /tmp, about 25 KB a listing, and goes away. */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <curl/curl.h>

#include "catalog/base/buffer.h"
#include "tests/bench/corpus.h"
#include "tests/bench/place.h"
#include "tests/bench/process.h"

#define LISTINGS_MAX 1000000
#define CLIENTS_MAX  64
#define SECONDS_MAX  600
#define ANSWERS_MAX  200000 /* of a client, in a face */
#define SEED         6
#define PAGES_MAX    100000 /* of a harvest */
#define PAGES_ALIKE  10     /* of whose times the mean is taken */
#define CKAN_ROWS    1000
#define QUIET_S_MAX  600
#define URL_BYTES    2000

/* What is asked for; %u is the number of a listing, another one each time. */
static const struct face {
	const char *name, *path, *body; /* body: NULL to get */
} faces[] = {
	{"page of a listing", "/listing/sender/listing-%u", NULL},
	{"DCAT of a listing", "/dataset/sender/listing-%u.ttl", NULL},
	{"CKAN package_show", "/api/3/action/package_show?id=sender_listing-%u", NULL},
	{"CKAN package_search", "/api/3/action/package_search?rows=20&start=%u", NULL},
	{"OAI-PMH ListRecords", "/oai?verb=ListRecords&metadataPrefix=oai_dc", NULL},
	{"MCP get_dataset", "/mcp",
	 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/call\",\"params\":{\"name\":"
	 "\"get_dataset\",\"arguments\":{\"member\":\"sender\",\"id\":\"listing-%u\"}}}"},
	{"MCP search_datasets", "/mcp",
	 "{\"jsonrpc\":\"2.0\",\"id\":%u,\"method\":\"tools/call\",\"params\":{\"name\":"
	 "\"search_datasets\",\"arguments\":{\"q\":\"water\"}}}"},
};
#define FACES (sizeof faces / sizeof faces[0])

/* Pages of everything.  An answer has what leads to the next one after the mark, from `open` to
 * `close`; where there is no mark, pages are counted; where there is no next, all is on one. */
static const struct harvest {
	const char *name, *path, *next; /* next: %s is what leads there, %u how many came */
	const char *mark;
	char open, close;
} harvests[] = {
	{"CKAN package_search", "/api/3/action/package_search?rows=1000",
	 "/api/3/action/package_search?rows=1000&start=%u", NULL, 0, 0},
	{"OAI-PMH oai_dc", "/oai?verb=ListRecords&metadataPrefix=oai_dc",
	 "/oai?verb=ListRecords&resumptionToken=%s", "<resumptionToken", '>', '<'},
	{"DCAT-AP catalog.nt", "/catalog.nt", "%s", "hydra/core#next>", '<', '>'},
	{"DCAT-US data.json", "/data.json", NULL, NULL, 0, 0},
};
#define HARVESTS (sizeof harvests / sizeof harvests[0])

struct bench {
	unsigned listings, clients, seconds;
	uint64_t seed;
	char base[TOOLS_BENCH_PLACE_BYTES]; /* where all of it is */
	char site[64];                      /* http://127.0.0.1:PORT */
	pid_t pid;
	uint64_t own_bytes; /* the node's, at most since it was set to 0 */
};

/* One that asks, and what it got. */
struct client {
	const struct bench *bench;
	const struct face *face;
	unsigned number, count;
	double until_s;
	float *ms;
	uint64_t bytes;
};

/* --- asking ------------------------------------------------------------------------------- */

static size_t count_bytes(char *data, size_t size, size_t count, void *arg)
{
	(void)data;
	*(uint64_t *)arg += size * count;
	return size * count;
}

static CURL *open_curl(curl_write_callback take, void *arg)
{
	CURL *curl = curl_easy_init();

	if (curl == NULL || curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take) != CURLE_OK ||
	    curl_easy_setopt(curl, CURLOPT_WRITEDATA, arg) != CURLE_OK ||
	    curl_easy_setopt(curl, CURLOPT_PROXY, "") != CURLE_OK ||
	    curl_easy_setopt(curl, CURLOPT_ACCEPT_ENCODING, "") != CURLE_OK ||
	    curl_easy_setopt(curl, CURLOPT_FAILONERROR, 1L) != CURLE_OK)
		tools_bench_process_die("libcurl cannot be set up");
	return curl;
}

static void ask(CURL *curl, const char *url)
{
	CURLcode code = curl_easy_setopt(curl, CURLOPT_URL, url);

	if (code == CURLE_OK)
		code = curl_easy_perform(curl);
	if (code != CURLE_OK)
		tools_bench_process_die("%s: %s", url, curl_easy_strerror(code));
}

/* Put a number where %u stands. */
static void fill(char ret_text[URL_BYTES], const char *site, const char *text, unsigned number)
{
	const char *at = strstr(text, "%u");
	size_t before = at != NULL ? (size_t)(at - text) : strlen(text);

	(void)snprintf(ret_text, URL_BYTES, "%s%.*s", site, (int)before, text); /* they fit */
	if (at != NULL)
		(void)snprintf(ret_text + strlen(ret_text), URL_BYTES - strlen(ret_text), "%u%s",
			       number, at + 2);
}

static void *run_client(void *arg)
{
	struct client *client = arg;
	const struct bench *bench = client->bench;
	const struct face *face = client->face;
	struct curl_slist *headers = curl_slist_append(NULL, "Content-Type: application/json");
	CURL *curl = open_curl(count_bytes, &client->bytes);
	unsigned listing = client->number * (bench->listings / bench->clients);
	char url[URL_BYTES], body[URL_BYTES];

	if (face->body != NULL) {
		headers = curl_slist_append(headers, "Accept: application/json, text/event-stream");
		if (headers == NULL ||
		    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers) != CURLE_OK)
			tools_bench_process_die("out of memory");
	}
	while (client->count < ANSWERS_MAX && tools_bench_process_now_s() < client->until_s) {
		double start_s = tools_bench_process_now_s();

		fill(url, bench->site, face->path, listing);
		if (face->body != NULL) {
			fill(body, "", face->body, listing);
			if (curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body) != CURLE_OK)
				tools_bench_process_die("out of memory");
		}
		ask(curl, url);
		client->ms[client->count++] =
			(float)((tools_bench_process_now_s() - start_s) * 1000);
		listing = (listing + 1) % bench->listings;
	}
	curl_easy_cleanup(curl);
	curl_slist_free_all(headers);
	return NULL;
}

static int compare(const void *a, const void *b)
{
	float x = *(const float *)a, y = *(const float *)b;

	return (x > y) - (x < y);
}

/* Seconds of processors that a process has used. */
static double cpu_s(pid_t pid)
{
	struct timespec used;
	clockid_t clock;

	if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0)
		tools_bench_process_die("the time that fedcatd used cannot be read");
	return (double)used.tv_sec + (double)used.tv_nsec / 1e9;
}

static void run_face(const struct bench *bench, const struct face *face)
{
	static struct client clients[CLIENTS_MAX];
	static pthread_t threads[CLIENTS_MAX];
	double start_s = tools_bench_process_now_s(), start_cpu_s = cpu_s(bench->pid), wall_s,
	       spent_s;
	float *ms = calloc((size_t)bench->clients * ANSWERS_MAX, sizeof *ms);
	uint64_t bytes = 0;
	unsigned count = 0;

	if (ms == NULL)
		tools_bench_process_die("out of memory");
	for (unsigned i = 0; i < bench->clients; i++) {
		clients[i] = (struct client){.bench = bench,
					     .face = face,
					     .number = i,
					     .until_s = start_s + bench->seconds,
					     .ms = &ms[(size_t)i * ANSWERS_MAX]};
		if (pthread_create(&threads[i], NULL, run_client, &clients[i]) != 0)
			tools_bench_process_die("no thread for a client");
	}
	for (unsigned i = 0; i < bench->clients; i++) {
		(void)pthread_join(threads[i], NULL); /* it was started */
		memmove(&ms[count], clients[i].ms, clients[i].count * sizeof *ms);
		count += clients[i].count;
		bytes += clients[i].bytes;
	}
	wall_s = tools_bench_process_now_s() - start_s;
	spent_s = cpu_s(bench->pid) - start_cpu_s;
	qsort(ms, count, sizeof *ms, compare);
	printf("  %-22s %9.0f %9.0f %9.2f %9.2f %9.1f\n", face->name, count / wall_s,
	       spent_s > 0 ? count / spent_s : 0, (double)ms[count / 2],
	       (double)ms[(size_t)count * 99 / 100], (double)bytes / count / 1000);
	(void)fflush(stdout); /* it is asked for to see how far it is */
	free(ms);
}

/* --- harvesting --------------------------------------------------------------------------- */

struct page {
	struct bench *bench;
	struct catalog_buffer body;
};

static size_t keep(char *data, size_t size, size_t count, void *arg)
{
	struct page *page = arg;
	uint64_t now = tools_bench_process_memory(page->bench->pid, "RssAnon");

	if (now > page->bench->own_bytes)
		page->bench->own_bytes = now;
	return catalog_buffer_append(&page->body, data, size * count) == 0 ? size * count : 0;
}

/* The address of the page after this one.  Returns false if it was the last. */
static bool find_next(const struct harvest *harvest, const struct bench *bench, const char *body,
		      unsigned pages, char ret_url[URL_BYTES])
{
	const char *from, *to, *at;

	if (harvest->next == NULL)
		return false;
	if (harvest->mark == NULL) {
		fill(ret_url, bench->site, harvest->next, pages * CKAN_ROWS);
		return pages * CKAN_ROWS < bench->listings;
	}
	from = strstr(body, harvest->mark);
	from = from != NULL ? strchr(from + strlen(harvest->mark), harvest->open) : NULL;
	to = from != NULL ? strchr(++from, harvest->close) : NULL;
	if (to == NULL || to == from)
		return false;
	at = strstr(harvest->next, "%s");
	(void)snprintf(ret_url, URL_BYTES, "%s%.*s%.*s", at == harvest->next ? "" : bench->site,
		       (int)(at - harvest->next), harvest->next, (int)(to - from), from);
	return true;
}

/* The mean of those from first on, at most PAGES_ALIKE. */
static double mean(const float *ms, unsigned first, unsigned count)
{
	unsigned last = first + PAGES_ALIKE < count ? first + PAGES_ALIKE : count;
	double sum = 0;

	for (unsigned i = first; i < last; i++)
		sum += (double)ms[i];
	return last > first ? sum / (last - first) : 0;
}

static void run_harvest(struct bench *bench, const struct harvest *harvest)
{
	static float ms[PAGES_MAX];
	struct page page = {.bench = bench};
	CURL *curl = open_curl(keep, &page);
	double start_s = tools_bench_process_now_s(), start_cpu_s = cpu_s(bench->pid);
	char url[URL_BYTES];
	uint64_t bytes = 0;
	unsigned pages = 0;
	bool is_more;

	bench->own_bytes = 0;
	fill(url, bench->site, harvest->path, 0);
	do {
		double page_s = tools_bench_process_now_s();

		page.body.len = 0;
		ask(curl, url);
		ms[pages] = (float)((tools_bench_process_now_s() - page_s) * 1000);
		bytes += page.body.len;
		if (catalog_buffer_append(&page.body, "", 1) != 0)
			tools_bench_process_die("out of memory");
		is_more = find_next(harvest, bench, (const char *)page.body.bytes, ++pages, url);
	} while (is_more && pages < PAGES_MAX);
	printf("  %-22s %9.2f %9.2f %9u %9.1f %9.1f %9.1f %9.1f\n", harvest->name,
	       tools_bench_process_now_s() - start_s, cpu_s(bench->pid) - start_cpu_s, pages,
	       (double)bytes / 1e6, (double)bench->own_bytes / 1e6, mean(ms, 1, pages),
	       mean(ms, pages > PAGES_ALIKE ? pages - PAGES_ALIKE : 0, pages));
	(void)fflush(stdout);
	catalog_buffer_close(&page.body);
	curl_easy_cleanup(curl);
}

/* --- the node ----------------------------------------------------------------------------- */

static void write_listings(void *arg, void *ret_result)
{
	const struct bench *bench = arg;
	const char *srcdir = getenv("srcdir") != NULL ? getenv("srcdir") : BENCH_SRCDIR;
	struct tools_bench_corpus *corpus;
	char path[TOOLS_BENCH_PROCESS_PATH_MAX];
	FILE *file;

	tools_bench_process_path(path, "%s/listings.jsonl", bench->base);
	file = fopen(path, "we");
	if (file == NULL ||
	    tools_bench_corpus_new(srcdir, bench->seed, bench->listings, &corpus) != 0)
		tools_bench_process_die("%s, or the word lists below %s, cannot be opened", path,
					srcdir);
	for (unsigned i = 0; i < bench->listings; i++) {
		struct tools_bench_doc doc;

		tools_bench_corpus_doc(corpus, i, &doc);
		tools_bench_corpus_write(&doc, file);
		tools_bench_corpus_doc_close(&doc);
	}
	tools_bench_corpus_free(corpus);
	*(uint64_t *)ret_result = (uint64_t)ftello(file);
	if (ferror(file) || fclose(file) != 0)
		tools_bench_process_die("%s cannot be written", path);
}

/* Wait until the node has no work left of its own, such as its search index. */
static void await_quiet(const struct bench *bench)
{
	double before_s, now_s = cpu_s(bench->pid);
	unsigned waited_s = 0;

	do {
		(void)sleep(1); /* no signals are handled here */
		before_s = now_s;
		now_s = cpu_s(bench->pid);
	} while (now_s - before_s > 0.02 && ++waited_s < QUIET_S_MAX);
}

static void start_node(struct bench *bench)
{
	char fedcat[TOOLS_BENCH_PROCESS_PATH_MAX], fedcatd[TOOLS_BENCH_PROCESS_PATH_MAX],
		federation[TOOLS_BENCH_PROCESS_PATH_MAX], lines[TOOLS_BENCH_PROCESS_PATH_MAX],
		addresses[TOOLS_BENCH_PROCESS_PATH_MAX], dir[TOOLS_BENCH_PROCESS_PATH_MAX],
		log[TOOLS_BENCH_PROCESS_PATH_MAX], programs[TOOLS_BENCH_PROCESS_PATH_MAX];
	char word[64];
	FILE *file;

	tools_bench_process_programs(programs);
	tools_bench_process_path(fedcat, "%s/fedcat", programs);
	tools_bench_process_path(fedcatd, "%s/fedcatd", programs);
	tools_bench_process_path(federation, "%s/federation", bench->base);
	tools_bench_process_path(log, "%s/log", bench->base);
	tools_bench_process_path(lines, "%s/listings.jsonl", bench->base);
	tools_bench_process_path(addresses, "%s/sender/addresses", federation);
	tools_bench_process_path(dir, "--dir=%s/sender", federation);
	tools_bench_process_run(log,
				(const char *const[]){fedcat, "federation", "create", "Bench",
						      "--out", federation, "--member",
						      "sender=Sender,country=KE", NULL},
				NULL);
	bench->pid = tools_bench_process_start(
		log, (const char *const[]){fedcatd, dir, "--listen=127.0.0.1:0",
					   "--http=127.0.0.1:0", NULL});
	tools_bench_process_await_file(bench->pid, addresses);
	tools_bench_process_run(log, (const char *const[]){fedcat, "publish", dir, lines, NULL},
				NULL);
	file = fopen(addresses, "re");
	while (file != NULL && fscanf(file, "%63s", word) == 1 && strcmp(word, "http") != 0)
		;
	if (file == NULL || fscanf(file, "%50s", word) != 1)
		tools_bench_process_die("%s: no address for HTTP", addresses);
	(void)fclose(file); /* it was read only */
	(void)snprintf(bench->site, sizeof bench->site, "http://%.50s", word); /* it fits */
	await_quiet(bench);
}

int main(int argc, char **argv)
{
	static struct bench bench = {.listings = 10000, .clients = 4, .seconds = 5, .seed = SEED};
	uint64_t bytes;
	int option;

	while ((option = getopt(argc, argv, "n:c:t:s:o:")) != -1) {
		switch (option) {
		case 'n': bench.listings = tools_bench_place_number(optarg, LISTINGS_MAX); break;
		case 'c': bench.clients = tools_bench_place_number(optarg, CLIENTS_MAX); break;
		case 't': bench.seconds = tools_bench_place_number(optarg, SECONDS_MAX); break;
		case 's': bench.seed = tools_bench_place_number(optarg, UINT32_MAX); break;
		case 'o': (void)snprintf(bench.base, sizeof bench.base, "%s", optarg); break;
		default:
			fprintf(stderr, "usage: bench_faces [-n LISTINGS] [-c CLIENTS] "
					"[-t SECONDS] [-s SEED] [-o DIRECTORY]\n");
			return 2;
		}
	}
	if (bench.base[0] != '\0') {
		write_listings(&bench, &bytes);
		return 0;
	}
	if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
		tools_bench_process_die("libcurl cannot be set up");
	tools_bench_place_make(bench.base);
	printf("seed %llu, files in %s\n", (unsigned long long)bench.seed, bench.base);
	tools_bench_process_apart(write_listings, &bench, &bytes, sizeof bytes);
	start_node(&bench);
	printf("\n%u listings, %.1f MB as JSON; %u clients\n  %-22s %9s %9s %9s %9s %9s\n",
	       bench.listings, (double)bytes / 1e6, bench.clients, "", "/s", "/s of CPU", "ms",
	       "ms p99", "KB each");
	for (size_t i = 0; i < FACES; i++)
		run_face(&bench, &faces[i]);
	printf("\nall of them, to one client\n  %-22s %9s %9s %9s %9s %9s %9s %9s\n", "", "s",
	       "CPU s", "pages", "MB", "MB of RAM", "ms first", "ms last");
	for (size_t i = 0; i < HARVESTS; i++)
		run_harvest(&bench, &harvests[i]);
	tools_bench_process_stop(bench.pid, NULL);
	tools_bench_process_remove(bench.base);
	curl_global_cleanup();
	return 0;
}
