/* The branch rule without any help from the ballots; see docs/formats.md, "Rival amendments".
 *
 *   spin -a branches.pml && cc -O2 -DSAFETY -o pan pan.c && ./pan
 *
 * Amendment 1 founds the federation, and amendment a has the rival successors 2a and 2a + 1, up to
 * LAST. Each of K keys has a node and signs every successor of its node's newest amendment, as files
 * allow. Amendments 1, 2 and 3 each set any council with a majority threshold. The keys in the bit
 * mask BAD sign anything. The properties cover the councils in which 2t - n exceeds their number.
 *
 * Settled  No node discards an amendment once more than n - t honest seats of its council have it.
 * Single   Of two rivals that leave the same council, at most one gets a successor.
 *
 * Each of these must fail:
 * HASH     The smaller hash wins at any depth.
 * LONGEST  The rival's successor needs no signatures of the node's own council.
 * SPLIT    "Single" also for rivals that leave different councils.
 * TIE      Some branch always has the threshold of an unchanged council (with K=4 and LAST=7).
 */
#ifndef K
#define K 3
#endif
#ifndef BAD
#define BAD 0
#endif
#ifndef LAST
#define LAST 15
#endif
#define HAS(s, i) ((s) >> (i) & 1)
#define COUNT(s) (HAS(s, 0) + HAS(s, 1) + HAS(s, 2) + HAS(s, 3) + HAS(s, 4))
#define T(a) threshold[a]
#define SIGNERS(a) ((visitors[(a) / 2] | BAD) & (council[(a) / 2] | council[a]))
#define MEETS(a, c) (size[SIGNERS(a) & council[c]] >= T(c))
#define VALID(a) ((a) <= LAST && MEETS(a, (a) / 2) && MEETS(a, a))
#define SOUND(a) (2 * T(a) - size[council[a]] > size[council[a] & BAD])
#define FOLLOWS(b, a) (b == a || b / 2 == a || b / 4 == a)
#if defined(HASH)
#define REPLACES(a) (a % 2 && VALID(a - 1))
#elif defined(LONGEST)
#define REPLACES(a) (VALID(a ^ 1) && VALID(2 * (a ^ 1)))
#else
#define REPLACES(a) (VALID(a ^ 1) && VALID(2 * (a ^ 1)) && MEETS(2 * (a ^ 1), a))
#endif

byte council[16], threshold[16], visitors[16], newest[K], me, side;
bool is_settled[16];
hidden byte size[32], a, j, holders, settled, single, untied;

inline choose(x, low, high) { x = low; do :: x < high -> x++ :: break od }

inline move(to) {
	newest[me] = to;
	visitors[newest[me]] = visitors[newest[me]] | 1 << me;
	untied = (council[2] != council[1] || council[3] != council[1]);
	for (a : 2 .. LAST / 2) {
		holders = 0;
		for (j : 0 .. K - 1) { holders = holders + (HAS(council[a] & ~BAD, j) && FOLLOWS(newest[j], a)) }
		is_settled[a] = is_settled[a] || (SOUND(a) && holders > size[council[a]] - T(a));
		settled = !(is_settled[a] && REPLACES(a)); /* on any node, also one without a key */
		assert(settled);
		single = !(SOUND(a) && VALID(a) && VALID(a ^ 1) && VALID(2 * a) && VALID(2 * (a ^ 1)));
#ifndef SPLIT
		single = single || council[a] != council[a ^ 1];
#endif
		assert(single)
	}
#ifdef TIE
	untied = untied || !is_settled[2] || !is_settled[3];
	assert(untied);
#endif
	me = 0; side = 0
}

active proctype federation() {
	atomic {
		choose(council[1], 1, (1 << K) - 1); choose(council[2], 1, (1 << K) - 1); choose(council[3], 1, (1 << K) - 1);
		skip;
		d_step {
			for (j : 0 .. 31) { size[j] = COUNT(j) }
			for (a : 4 .. 15) { council[a] = council[a / 2] }
			for (a : 1 .. 15) { threshold[a] = size[council[a]] / 2 + 1 }
			for (j : 0 .. K - 1) { newest[j] = 1 }
			visitors[1] = (1 << K) - 1
		}
	}
	do
	:: atomic {
		choose(me, 0, K - 1); choose(side, 0, (newest[me] < 4 -> 1 : 0)); skip;
		if
		:: d_step { !HAS(BAD, me) && VALID(2 * newest[me] + side) -> move(2 * newest[me] + side) }
		:: d_step { newest[me] > 1 && newest[me] <= LAST / 2 && REPLACES(newest[me]) -> move(2 * (newest[me] ^ 1) + side) }
		:: me = 0; side = 0
		fi
	}
	od
}
