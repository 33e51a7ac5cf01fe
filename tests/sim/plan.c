#include "tests/sim/plan.h"

#include <stdlib.h>
#include <sys/param.h>

#include "gossip/random.h"
#include "tests/sim/liar.h"
#include "tests/sim/net.h"

#define FOLLOW_MS_MAX 6000

#define YEAR_S (365 * PLAN_DAY_S)

/* What a fault of a kind is like. */
struct kind {
	const char *words;
	unsigned weight; /* how often it is chosen */
	unsigned for_s_min, for_s_max;
	int64_t number_min, number_max;
};

static const struct kind kinds[PLAN_KINDS] = {
	[PLAN_PUBLISH] = {"publishes, changes:", 60, 0, 0, 1, 40},
	[PLAN_FORK] = {"and an accomplice fork its log", 3, 0, 0, 1, 10},
	[PLAN_FALSIFY] = {"signs a false view", 0, 0, 0, 0, 0}, /* see add_attacks() */
	[PLAN_CUT] = {"loses links, how:", 6, 0, 0, NET_CUT_ALL, NET_CUT_HALF},
	[PLAN_FLAP] = {"has links that flap, how:", 3, 5, 30, NET_CUT_ALL, NET_CUT_HALF},
	[PLAN_SLOW] = {"(everybody) has late packets, percent:", 4, 10, 60, 5, 60},
	[PLAN_DOUBLE] = {"(everybody) has connections that arrive twice, percent:", 3, 10, 60, 10,
			 100},
	[PLAN_DEAF] = {"(everybody) answers not all requests, percent lost:", 4, 10, 60, 10, 90},
	[PLAN_BLOCK] = {"is not heard by `other`, and more:", 6, 10, 120, 0, 8},
	[PLAN_PART] = {"and all after it are apart from the others", 3, 10, 120, 0, 0},
	[PLAN_MUTE] = {"accepts and never answers", 3, 20, 120, 0, 0},
	[PLAN_KILL] = {"is killed", 6, 0, 60, 0, 0},
	[PLAN_CRASH] = {"loses its power, after writes:", 12, 0, 30, 0, 60},
	[PLAN_FULL] = {"has a full disk", 3, 5, 60, 0, 0},
	[PLAN_KEEP] = {"keeps a backup", 5, 0, 0, 0, 0},
	[PLAN_RESTORE] = {"goes back to its backup", 4, 0, 10, 0, 0},
	[PLAN_WIPE] = {"loses its store", 3, 0, 10, 0, 0},
	[PLAN_PRUNE] = {"prunes", 8, 0, 0, 0, 0},
	[PLAN_CLOCK] = {"has a clock that is off, s:", 4, 20, 200, -3 * YEAR_S, 3 * YEAR_S},
	[PLAN_LIE] = {"lies, how:", 12, 20, 200, 0, LIAR_LIES - 1},
	[PLAN_FORGE] = {"forges a checkpoint, of", 4, 0, 0, 0, 0},
	[PLAN_RAVE] = {"says what it likes, percent:", 0, 20, 200, 1, 30}, /* see add_attacks() */
	[PLAN_GARBLE] = {"(everybody) has packets that are changed on their way, thousandths:", 0,
			 10, 60, 1, 100},
	[PLAN_STEAL] = {"has its key used by a thief, changes:", 0, 0, 0, 1, 5},
	[PLAN_LATE] = {"(a seat) is disconnected, and then votes", 0, 10, 90, 0, 0},
	[PLAN_LAST] = {"is cut off by a disconnected seat, absent for days:", 0, 90, 120, -60, 60},
	[PLAN_AGE] = {"(everybody) is older, days:", 0, 0, 0, 1, 400},
	[PLAN_CANCEL] = {"cancels its rotation", 0, 0, 0, 0, 0},
	[PLAN_MOVE] = {"(hosted) changes its host", 0, 0, 0, 0, 0},
	[PLAN_DEVICE] = {"(hosted) uses a new device", 0, 0, 0, 0, 0},
	[PLAN_CROWD] = {"publishes for a crowd, and then (enum plan_crowd):", 0, 10, 200,
			PLAN_CROWD_WELL, PLAN_CROWD_DIES},
	[PLAN_HASH] = {"sends hashes (enum plan_hash):", 0, 40, 150, PLAN_HASH_ONE, PLAN_HASH_LOG},
	[PLAN_LAG] = {"is slow, kB a second:", 0, 20, 200, 4, 32},
	[PLAN_TRANSFER] = {"publishes, and its host dies during the transfer, changes:", 0, 5, 400,
			   5, 40},
	[PLAN_ERASE] = {"erases, listings:", 0, 0, 0, 1, 5},
	[PLAN_ROB] = {"has its key used by a thief, erasures:", 0, 0, 0, 1, 5},
	[PLAN_INVENT] = {"invents holes (enum plan_invent):", 0, 60, 200, PLAN_INVENT_PUTS,
			 PLAN_INVENT_LATE},
	[PLAN_TWO] = {"(the council) signs two rival files", 6, 0, 40, 0, 0},
	[PLAN_ADMIT] = {"(nobody yet) is admitted", 3, 0, 0, 0, 0},
	[PLAN_DELIST] = {"is delisted or relisted, listing:", 4, 0, 0, 0, 3},
	[PLAN_SEAT] = {"gains or loses a seat", 3, 0, 0, 0, 0},
	[PLAN_ROTATE] = {"gets another key, checkpoints back:", 6, 0, 0, -3, 2},
	[PLAN_SUSPEND] = {"is suspended, and readmitted, checkpoints back:", 4, 30, 120, -2, 2},
	[PLAN_EXPEL] = {"is expelled, checkpoints back:", 1, 0, 0, -2, 2},
	[PLAN_READMIT] = {"is readmitted", 0, 0, 0, 0, 0},
};

bool plan_is_liar(const struct plan *plan, size_t node)
{
	return node >= 1 && node <= plan->liar_count;
}

bool plan_is_tenant(const struct plan *plan, size_t member)
{
	return member >= plan->founded && member < plan->founded + plan->tenant_count;
}

static uint64_t between(struct gossip_random *random, uint64_t from, uint64_t to)
{
	return from + gossip_random_below(random, to - from + 1);
}

static enum plan_kind choose(struct gossip_random *random)
{
	uint64_t sum = 0, at;
	unsigned kind = 0;

	for (unsigned i = 0; i < PLAN_KINDS; i++)
		sum += kinds[i].weight;
	for (at = gossip_random_below(random, sum); at >= kinds[kind].weight; kind++)
		at -= kinds[kind].weight;
	return (enum plan_kind)kind;
}

static bool is_malicious(enum plan_kind kind)
{
	return kind == PLAN_LIE || kind == PLAN_FORK || kind == PLAN_FALSIFY ||
	       kind == PLAN_FORGE || kind == PLAN_RAVE || kind == PLAN_HASH ||
	       kind == PLAN_INVENT;
}

static size_t choose_node(const struct plan *plan, enum plan_kind kind,
			  struct gossip_random *random)
{
	if (is_malicious(kind))
		return (size_t)between(random, 1, plan->liar_count > 0 ? plan->liar_count : 1);
	if (kind >= PLAN_SEAT || kind == PLAN_PART)
		return (size_t)between(random, plan->liar_count + 1,
				       plan->founded - 1 + (kind > PLAN_SEAT ? plan->tenant_count : 0));
	return (size_t)gossip_random_below(random, plan->node_count);
}

static void make_fault(const struct plan *plan, enum plan_kind kind, struct gossip_random *random,
		       struct plan_fault *ret_fault)
{
	const struct kind *k = &kinds[kind];

	*ret_fault = (struct plan_fault){
		.kind = kind,
		.at_ms = between(random, 10000, plan->end_ms),
		.node = choose_node(plan, kind, random),
		.other = (size_t)gossip_random_below(
			random, plan->founded + (kind == PLAN_FORGE ? plan->tenant_count : 0)),
		.for_ms = k->for_s_max == 0
				  ? 0
				  : between(random, 1 + 1000 * k->for_s_min, 1000 * k->for_s_max),
		.number = k->number_min +
			  (int64_t)gossip_random_below(
				  random, (uint64_t)(k->number_max - k->number_min) + 1),
	};
	if (kind == PLAN_FORK && plan->liar_count > 0)
		ret_fault->other = (size_t)between(random, 1, plan->liar_count);
}

void plan_make_decision(const struct plan *plan, struct gossip_random *random,
			struct plan_fault *ret_fault)
{
	do
		make_fault(plan, choose(random), random, ret_fault);
	while (ret_fault->kind < PLAN_ADMIT);
}

static bool is_out_of_place(const struct plan *plan, enum plan_kind kind)
{
	return (is_malicious(kind) && plan->liar_count == 0) ||
	       (kind == PLAN_PRUNE && !plan->prunes) || (kind == PLAN_TWO && !plan->uses_files);
}

/* With the given probability, add a fault for the same node shortly after another. */
static void follow(struct plan *plan, const struct plan_fault *first, enum plan_kind kind,
		   unsigned percent, struct gossip_random *random)
{
	struct plan_fault *fault = &plan->faults[plan->count];

	if (gossip_random_below(random, 100) >= percent || plan->count == PLAN_FAULTS_MAX ||
	    is_out_of_place(plan, kind))
		return;
	make_fault(plan, kind, random, fault);
	fault->at_ms = first->at_ms + between(random, 1, FOLLOW_MS_MAX);
	if (kind == PLAN_RESTORE || kind == PLAN_WIPE)
		fault->at_ms += FOLLOW_MS_MAX / 2;
	if (kind != PLAN_PRUNE || between(random, 0, 1) == 0)
		fault->node = first->node;
	plan->count++;
}

/* Independent faults would rarely affect a member during the vote about it.  In a fifth of the
 * seeds, it may also lose its store then. */
static void disturb_votes(struct plan *plan, struct gossip_random *random)
{
	for (size_t i = 0, count = plan->count; i < count; i++) {
		const struct plan_fault *fault = &plan->faults[i];

		if (fault->kind < PLAN_ADMIT)
			continue;
		follow(plan, fault, PLAN_DELIST, 25, random);
		follow(plan, fault, PLAN_LATE, 25, random);
		if (fault->kind < PLAN_ROTATE)
			continue;
		follow(plan, fault, PLAN_PUBLISH, 80, random);
		follow(plan, fault, PLAN_PUBLISH, 40, random);
		follow(plan, fault, PLAN_PRUNE, 80, random);
		follow(plan, fault, PLAN_STEAL, fault->kind == PLAN_ROTATE ? 25 : 0, random);
		if (plan->seed % 5 != 0)
			continue;
		follow(plan, fault, PLAN_KEEP, 30, random);
		follow(plan, fault, PLAN_RESTORE, 50, random);
		follow(plan, fault, PLAN_WIPE, 50, random);
	}
}

static int by_time(const void *a, const void *b)
{
	const struct plan_fault *x = a, *y = b;

	return (x->at_ms > y->at_ms) - (x->at_ms < y->at_ms);
}

/* Somebody says what he likes, is between the nodes, or signs two histories or a false view.  These
 * have random numbers of their own, so that a seed's other faults are what they were before there
 * were any. */
static void add_attacks(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x72617665};
	size_t ravings = plan->liar_count > 0 ? (size_t)between(&random, 0, 3) : 0;
	size_t changes = (size_t)between(&random, 0, 1);
	size_t forks = plan->liar_count > 0 ? (size_t)between(&random, 0, 3) : 0;
	size_t falsities = forks > 0 ? forks - 1 : 0;
	const struct {
		enum plan_kind kind;
		size_t count;
	} attacks[] = {{PLAN_RAVE, ravings},
		       {PLAN_GARBLE, changes},
		       {PLAN_FORK, forks},
		       {PLAN_FALSIFY, falsities}};

	for (size_t k = 0; k < sizeof attacks / sizeof attacks[0]; k++)
		for (size_t i = 0; i < attacks[k].count && plan->count < PLAN_FAULTS_MAX; i++)
			make_fault(plan, attacks[k].kind, &random, &plan->faults[plan->count++]);
}

/* A third of the seeds each: many nodes have an address; only node 0 has one; a few have one, and
 * one-way firewalls stand between them.  Where only node 0 has an address, it restores a backup
 * that lacks its last batch, and can then only wait for the others to connect. */
static void choose_network(struct plan *plan)
{
	static const unsigned nat_percents[] = {60, 100, 80}, firewall_percents[] = {0, 0, 50};
	static const struct plan_fault restore[] = {
		{.kind = PLAN_KEEP, .at_ms = 4000},
		{.kind = PLAN_PUBLISH, .at_ms = 9000, .number = 5},
		{.kind = PLAN_RESTORE, .at_ms = 20000, .for_ms = 5000},
	};

	plan->nat_percent = nat_percents[plan->seed % 3];
	plan->firewall_percent = firewall_percents[plan->seed % 3];
	for (size_t i = 0; i < sizeof restore / sizeof restore[0]; i++)
		if (plan->nat_percent == 100 && plan->count < PLAN_FAULTS_MAX)
			plan->faults[plan->count++] = restore[i];
}

static void sort_faults(struct plan *plan)
{
	qsort(plan->faults, plan->count, sizeof plan->faults[0], by_time);
	for (size_t i = 0; i < plan->count; i++)
		plan->faults[i].number_in_plan = i;
}

void plan_make(struct plan *plan, uint64_t seed, enum plan_size size, size_t tenant_count)
{
	struct gossip_random random = {seed ^ 0x706c616e};
	size_t newcomers;

	*plan = (struct plan){.seed = seed, .tenant_count = tenant_count};
	newcomers = (size_t)between(&random, 0, 3);
	plan->founded =
		(size_t)(size == PLAN_SHORT ? between(&random, 8, 14) : between(&random, 10, 57));
	plan->node_count = plan->founded + tenant_count + newcomers;
	plan->liar_count = (size_t)between(&random, 0, 2);
	plan->end_ms = size == PLAN_SHORT ? between(&random, 60000, 240000)
					  : between(&random, 60000, 1200000);
	plan->count = (size_t)between(&random, size == PLAN_SHORT ? 30 : 40,
				      size == PLAN_SHORT ? 80 : PLAN_FAULTS_MAX);
	plan->seats = (size_t)between(&random, 3, 5);
	plan->uses_files = seed % 4 >= 2;
	plan->prunes = between(&random, 0, 2) == 0;
	plan->erases = plan->prunes || between(&random, 0, 1) == 0;
	for (size_t i = 0; i < plan->count; i++) {
		do
			make_fault(plan, choose(&random), &random, &plan->faults[i]);
		while (is_out_of_place(plan, plan->faults[i].kind));
	}
	disturb_votes(plan, &random);
	add_attacks(plan);
	choose_network(plan);
	sort_faults(plan);
}

#define STORY_STEPS_MAX 5
#define CALM_MS 150000

/* Faults that matter only in this order, and for one node.  Each step follows the previous one
 * after half to all of its delay, and a step without a delay ends the story. */
static const struct step {
	enum plan_kind kind;
	uint64_t delay_ms;
} stories[][STORY_STEPS_MAX] = {
	{{PLAN_LAST, 1}, {PLAN_SUSPEND, 2000}},
	{{PLAN_LAST, 1}, {PLAN_SUSPEND, 2000}, {PLAN_DELIST, 30000}, {PLAN_PUBLISH, 2000}},
	{{PLAN_DELIST, 1}, {PLAN_AGE, 12000}, {PLAN_PRUNE, 4000}, {PLAN_DELIST, 4000}},
	{{PLAN_KILL, 1}, {PLAN_AGE, 2000}, {PLAN_SEAT, 4000}},
	{{PLAN_ROTATE, 1}, {PLAN_CANCEL, 8000}, {PLAN_PUBLISH, 4000}, {PLAN_ROTATE, 40000}},
	{{PLAN_KEEP, 1}, {PLAN_ROTATE, 10000}, {PLAN_PUBLISH, 30000}, {PLAN_RESTORE, 30000}},
	{{PLAN_CLOCK, 1}, {PLAN_PUBLISH, 6000}, {PLAN_ROTATE, 6000}, {PLAN_PRUNE, 6000}},
};

/* Likewise for a tenant and its host. */
static const struct step hosted_stories[][STORY_STEPS_MAX] = {
	{{PLAN_PUBLISH, 1}, {PLAN_MOVE, 1000}, {PLAN_PUBLISH, 8000}},
	{{PLAN_CRASH, 1}, {PLAN_PUBLISH, 200}, {PLAN_MOVE, 4000}},
	{{PLAN_KEEP, 1}, {PLAN_PUBLISH, 8000}, {PLAN_RESTORE, 30000}, {PLAN_DEVICE, 100}, {PLAN_PUBLISH, 100}},
	{{PLAN_MOVE, 1}, {PLAN_KEEP, 100}, {PLAN_RESTORE, 40000}, {PLAN_DEVICE, 100}, {PLAN_PUBLISH, 100}},
};

/* The story is about one of the members from `first` on. */
static void add_story(struct plan *plan, const struct step *steps, size_t first, uint64_t at_ms,
		      struct gossip_random *random)
{
	size_t node = (size_t)between(random, first, plan->founded + plan->tenant_count - 1);

	for (size_t i = 0; i < STORY_STEPS_MAX && steps[i].delay_ms > 0; i++) {
		struct plan_fault *fault = &plan->faults[plan->count];

		at_ms += between(random, steps[i].delay_ms / 2, steps[i].delay_ms);
		if (plan->count == PLAN_FAULTS_MAX || is_out_of_place(plan, steps[i].kind))
			continue;
		make_fault(plan, steps[i].kind, random, fault);
		fault->at_ms = at_ms;
		fault->node = node;
		if (fault->kind >= PLAN_ROTATE)
			fault->number = 0; /* a routine rotation, or later cut-offs */
		plan->count++;
	}
}

/* Few stories reach their end amid the other faults, so half of them play in a calm afterwards. */
void plan_add_years(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x79656172};
	uint64_t calm_ms = plan->end_ms;
	size_t first = plan->liar_count + 1;

	for (size_t i = 0; i < plan->count; i++) {
		struct plan_fault *fault = &plan->faults[i];

		if (fault->at_ms < calm_ms && fault->at_ms + fault->for_ms > calm_ms)
			fault->for_ms = calm_ms - fault->at_ms;
	}
	plan->end_ms += CALM_MS;
	for (size_t i = 0; i < sizeof stories / sizeof stories[0]; i++) {
		uint64_t choice = between(&random, 0, 2);

		if (choice == 1)
			add_story(plan, stories[i], first, between(&random, 10000, calm_ms), &random);
		else if (choice == 2)
			add_story(plan, stories[i], first, calm_ms + between(&random, 30000, 75000), &random);
	}
	sort_faults(plan);
}

static size_t choose_host(const struct plan *plan, struct gossip_random *random)
{
	size_t host = (size_t)gossip_random_below(random, plan->founded);

	return plan_is_liar(plan, host) ? 0 : host;
}

/* Any other fault of a tenant affects its host.  The manual gives a hosted member no seat. */
static bool needs_no_node(enum plan_kind kind)
{
	return kind == PLAN_PUBLISH || kind == PLAN_STEAL || kind == PLAN_LAST ||
	       kind == PLAN_ERASE || kind == PLAN_ROB ||
	       kind == PLAN_DEVICE || (kind >= PLAN_ADMIT && kind != PLAN_SEAT);
}

void plan_add_hosting(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x686f7374};

	for (size_t i = 0; i < sizeof hosted_stories / sizeof hosted_stories[0]; i++)
		if (between(&random, 0, 3) > 0)
			add_story(plan, hosted_stories[i], plan->founded,
				  between(&random, 10000, plan->end_ms - 40000), &random);
	sort_faults(plan);
	for (size_t i = 0; i < plan->tenant_count; i++) {
		/* The first two share a host. */
		size_t host = plan->hosts[i] = i == 1 ? plan->hosts[0] : choose_host(plan, &random);

		for (struct plan_fault *fault = plan->faults; fault < plan->faults + plan->count; fault++) {
			if (fault->node != plan->founded + i || needs_no_node(fault->kind))
				continue;
			if (fault->kind == PLAN_MOVE)
				host = fault->other = choose_host(plan, &random);
			else
				fault->node = host;
		}
	}
}

size_t plan_crowd_members(const struct plan *plan)
{
	size_t count = 0;

	for (size_t i = 0; i < PLAN_CROWDS; i++)
		count += plan->crowds[i];
	return count;
}

/* Large crowds are expensive, so only every eighth seed has one.  Another member publishes soon
 * after each accident. */
void plan_add_crowds(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x63726f77};

	plan->crowds[0] = plan->seed % 8 == 4 ? PLAN_CROWD_MAX : (size_t)between(&random, 10, 50);
	plan->crowds[1] = (size_t)between(&random, 1, 15);
	plan->crowds[2] = 40;
	for (size_t crowd = 0; crowd < PLAN_CROWDS - 1; crowd++) {
		size_t host = choose_host(plan, &random);

		for (size_t n = (size_t)between(&random, 1, 3); n > 0; n--) {
			struct plan_fault *fault = &plan->faults[plan->count];

			if (plan->count + 2 > PLAN_FAULTS_MAX)
				break;
			make_fault(plan, PLAN_CROWD, &random, &fault[0]);
			fault[0].node = host;
			fault[0].other = crowd;
			make_fault(plan, PLAN_PUBLISH, &random, &fault[1]);
			fault[1].at_ms = fault[0].at_ms + between(&random, 1, FOLLOW_MS_MAX);
			plan->count += 2;
		}
	}
	sort_faults(plan);
}

/* Returns NULL if the plan has no place for it. */
static struct plan_fault *add_at(struct plan *plan, enum plan_kind kind, uint64_t at_ms,
				 struct gossip_random *random)
{
	struct plan_fault *fault = &plan->faults[plan->count];

	if (plan->count == PLAN_FAULTS_MAX || is_out_of_place(plan, kind))
		return NULL;
	make_fault(plan, kind, random, fault);
	fault->at_ms = at_ms;
	plan->count++;
	return fault;
}

/* The member has published before, so that there is something to lose.  The relays start to
 * send hashes just before the transfer, and some receivers restart soon after it. */
static void add_transfer(struct plan *plan, struct gossip_random *random)
{
	uint64_t at_ms = between(random, 30000, plan->end_ms - 20000);
	size_t member =
		(size_t)between(random, plan->liar_count + 1, plan->founded + plan->tenant_count - 1);
	struct plan_fault *fault;

	if ((fault = add_at(plan, PLAN_PUBLISH, at_ms - 15000, random)) != NULL)
		fault->node = member;
	for (size_t liar = 1; plan_is_liar(plan, liar); liar++)
		if ((fault = add_at(plan, PLAN_HASH, at_ms - 1000, random)) != NULL)
			fault->node = liar;
	if ((fault = add_at(plan, PLAN_TRANSFER, at_ms, random)) != NULL)
		fault->node = member;
	for (uint64_t n = between(random, 0, 3); n > 0; n--)
		if ((fault = add_at(plan, PLAN_KILL, at_ms + between(random, 1, 15000), random)) != NULL) {
			fault->node = (size_t)between(random, 0, plan->founded - 1);
			fault->for_ms = between(random, 1, 5000);
		}
}

void plan_add_transfers(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x7472616e};

	plan->has_transfers = true;
	for (uint64_t n = between(&random, 2, 4); n > 0; n--)
		add_transfer(plan, &random);
	for (uint64_t n = between(&random, 0, 2); n > 0; n--) {
		struct plan_fault *fault =
			add_at(plan, PLAN_LAG, between(&random, 10000, plan->end_ms), &random);

		if (fault != NULL)
			fault->node = (size_t)between(&random, 0, plan->founded - 1);
	}
	sort_faults(plan);
}

/* In these stories, a cut-off is one checkpoint back, and a wipe hits any honest node. */
static const struct step hole_stories[][STORY_STEPS_MAX] = {
	{{PLAN_PUBLISH, 1}, {PLAN_ROB, 6000}, {PLAN_ROTATE, 6000}, {PLAN_WIPE, 50000}},
	{{PLAN_PUBLISH, 1}, {PLAN_PUBLISH, 4000}, {PLAN_SUSPEND, 6000}, {PLAN_ERASE, 1500}, {PLAN_WIPE, 50000}},
	{{PLAN_PUBLISH, 1}, {PLAN_ERASE, 4000}, {PLAN_EXPEL, 6000}, {PLAN_ERASE, 1500}, {PLAN_WIPE, 50000}},
	{{PLAN_PUBLISH, 1}, {PLAN_KEEP, 4000}, {PLAN_ERASE, 16000}, {PLAN_ROTATE, 6000}, {PLAN_RESTORE, 50000}},
	{{PLAN_PUBLISH, 1}, {PLAN_ROB, 4000}, {PLAN_SUSPEND, 6000}, {PLAN_PRUNE, 30000}, {PLAN_ROTATE, 20000}},
};

static void add_hole_story(struct plan *plan, const struct step *steps, struct gossip_random *random)
{
	size_t member =
		(size_t)between(random, plan->liar_count + 1, plan->founded + plan->tenant_count - 1);
	uint64_t at_ms = between(random, 10000, MAX(plan->end_ms, 90000) - 80000);
	struct plan_fault *fault;

	for (size_t liar = 1; plan_is_liar(plan, liar); liar++)
		if ((fault = add_at(plan, PLAN_INVENT, at_ms, random)) != NULL)
			fault->node = liar;
	for (size_t i = 0; i < STORY_STEPS_MAX && steps[i].delay_ms > 0; i++) {
		enum plan_kind kind = steps[i].kind;

		at_ms += between(random, steps[i].delay_ms / 2, steps[i].delay_ms);
		if ((fault = add_at(plan, kind, at_ms, random)) == NULL)
			continue;
		fault->node = member;
		if (kind == PLAN_WIPE)
			fault->node = choose_host(plan, random);
		else if (plan_is_tenant(plan, member) && !needs_no_node(kind))
			fault->node = plan->hosts[member - plan->founded];
		if (kind >= PLAN_ROTATE)
			fault->number = 1;
	}
}

void plan_add_holes(struct plan *plan)
{
	struct gossip_random random = {plan->seed ^ 0x686f6c65};

	plan->has_holes = true;
	for (size_t i = 0, count = plan->count; i < count; i++)
		if (plan->faults[i].kind >= PLAN_ROTATE)
			follow(plan, &plan->faults[i], PLAN_ERASE, 50, &random);
	for (uint64_t n = between(&random, 1, 3); n > 0; n--)
		add_hole_story(plan,
			       hole_stories[between(&random, 0,
						    sizeof hole_stories / sizeof *hole_stories - 1)],
			       &random);
	sort_faults(plan);
}

void plan_print(const struct plan *plan, size_t i, FILE *file)
{
	const struct plan_fault *fault = &plan->faults[i];
	const struct kind *kind = &kinds[fault->kind];

	fprintf(file, "  %3zu  %7.3f s  node %zu %s", fault->number_in_plan,
		(double)fault->at_ms / 1000, fault->node, kind->words);
	if (kind->number_max > kind->number_min)
		fprintf(file, " %lld", (long long)fault->number);
	if (fault->kind == PLAN_BLOCK || fault->kind == PLAN_FORK || fault->kind == PLAN_FORGE ||
	    fault->kind == PLAN_STEAL || fault->kind == PLAN_ROB ||
	    fault->kind == PLAN_MOVE || fault->kind == PLAN_CROWD)
		fprintf(file, ", other %zu", fault->other);
	if (fault->for_ms > 0)
		fprintf(file, "; for %.3f s", (double)fault->for_ms / 1000);
	fprintf(file, "\n");
}
