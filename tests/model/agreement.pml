/* The ballots for one amendment number; see docs/formats.md, "Ballots".
 *
 *   spin -DN=3 -DT=2 -a agreement.pml && cc -O2 -DSAFETY -o pan pan.c && ./pan
 *
 * N seats, threshold T, M motions. A set of keys is a bit mask. Up to round R, a seat acts on any
 * subset of the ballots that were ever written: this covers delays, splits, restarts and forked logs.
 * From every state, any T or more seats are then connected and read only the newest ballots; the
 * other seats stop, and their logs are either readable or not.
 *
 * Finality  Two amendments never both have T signatures. Honest seats all sign the same one.
 * Approval  No honest seat signs motion M, which under LIARS has too few votes.
 * Progress  The connected seats complete an amendment by round R + 3. Not checked under LIARS.
 * Kept      Under CUT_OFF, no seat signs amendment 1.
 * Lapsed    Under EXPIRY, no seat signs motion 1 if it expired for all seats before round 2 began.
 *
 * Rule 5 prefers the amendment with the largest number.
 *
 * CUT_OFF    Amendments 1 and 2 are one suspension, and only 2 keeps a change that T seats had before
 *            the last vote. Amendment 3 has no cut-off.
 * STALE      With CUT_OFF: round 1 may also have ballots for amendment 3, which has expired for all seats.
 * EXPIRY     Motion 1 expires for each seat at any time.
 * LIARS=f    The last f seats show any ballot and any signature to anyone. Add NO_FINALITY to check
 *            only approval, where 2T - N <= f.
 * NEW=, U=   Motion 1 replaces the council with the keys NEW and the threshold U. Any set of keys
 *            votes for it. The incoming keys (bits N and N + 1) never sign again. Progress assumes
 *            that the voters that keep their seats are connected.
 *
 * Each of these removes one rule, and must fail:
 * NO_BALLOTS  A seat signs the first approved motion that it sees.
 * NO_FIRM     A seat signs as soon as T ballots of its round agree.
 * NO_VOTES    Seats do not verify the votes in a ballot (with LIARS).
 * NO_NEW      The ballots start without the new council's threshold (with NEW).
 * NO_RECOVERY Seat 0 forgets its ballot once.
 * NO_RAISE    A seat joins round 1 with the cut-off of another ballot (with CUT_OFF).
 * NO_SECOND   A seat joins round 2 with the cut-off of a ballot that is not firm (with STALE).
 * NO_ORDER    Rule 5 ignores the cut-offs (with CUT_OFF).
 * NO_LEAVE    A seat leaves round 1 with an expired motion (with EXPIRY).
 * DRAFT       An abandoned file has used up the signature of seat 0.
 */
#ifndef N
#define N 3
#endif
#ifndef T
#define T 2
#endif
#ifndef M
#define M 3
#endif
#ifndef R
#define R 4
#endif
#ifndef LIARS
#define LIARS 0
#endif
#define H (N - LIARS)
#define SEATS ((1 << N) - 1)
#define HAS(s, i) ((s) >> (i) & 1)
#define COUNT(s) (HAS(s, 0) + HAS(s, 1) + HAS(s, 2) + HAS(s, 3) + HAS(s, 4) + HAS(s, 5) + HAS(s, 6))
#define AT(i, r) ballot[(i) * (R + 4) + (r)]
#define SIGNED(m) (COUNT(signers[m]) + LIARS >= T)
#define HAS_SIGNED(i) HAS(signers[0] | signers[1] | signers[2] | signers[3], i)

#if defined(NEW) && defined(NO_NEW)
#define APPROVED(m) (m != 1 || COUNT(voters & SEATS) >= T)
#elif defined(NEW)
#define APPROVED(m) (m != 1 || (COUNT(voters & SEATS) >= T && COUNT(voters & NEW) >= U))
#else
#define APPROVED(m) (LIARS == 0 || m != M)
#endif
#ifdef NO_VOTES
#define VALID(m) true
#else
#define VALID(m) APPROVED(m)
#endif
/* A ballot is 2 * motion + firm, or 0. A seat that has signed ignores other amendments. */
#define COUNTS(i, b) (b > 1 && VALID(b / 2) && (!HAS(signers[1] | signers[2] | signers[3], i) || HAS(signers[b / 2], i)))

#define IS_EXPIRED(i, m) (m == 1 && HAS(expired, i))
#define MAY_OPEN(i, m) (APPROVED(m) && !IS_EXPIRED(i, m) && !(m == 1 && HAS(holders, i)))
#ifdef NO_RAISE
#define COPIES_FIRST(i) true
#else
#define COPIES_FIRST(i) false
#endif
#ifdef NO_SECOND
#define RAISED(i, value) (value)
#else
#define RAISED(i, value) (round[i] == 2 && value == 2 && HAS(holders, i) -> 4 : value)
#endif
#ifdef STALE
#define OWN_CHOICE(i) (HAS(holders, i) -> 4 : 2)
#else
#define OWN_CHOICE(i) 4
#endif
#if defined(NO_LEAVE)
#define MAY_CARRY(i, m) true
#elif defined(STALE)
#define MAY_CARRY(i, m) (m != 3)
#else
#define MAY_CARRY(i, m) (round[i] > 1 || !IS_EXPIRED(i, m))
#endif
#ifdef NO_ORDER
#define PREFERRED(i, k) (k)
#else
#define PREFERRED(i, k) (4 - k)
#endif

byte ballot[N * (R + 4)], round[N], signers[4], voters;
byte holders, expired; /* the seats that have the change, and those for which motion 1 has expired */
bool is_restored, has_lapsed;
byte me, mask, lie, pick; /* choices within a step */
hidden byte j, k, b, named[4], firm[4], total, next, newest, view, changed;
hidden byte finality, approval, progressed, kept, lapsed;

inline write(i, r, value) { round[i] = r; AT(i, round[i]) = RAISED(i, value); changed = 1 }

inline sign(i, m) {
	if
	:: !HAS_SIGNED(i) -> signers[m] = signers[m] | 1 << i; changed = 1
	:: else
	fi;
	approval = APPROVED(m); assert(approval);
	kept = (m != 1 || !holders); assert(kept);
	lapsed = (m != 1 || !has_lapsed); assert(lapsed);
	finality = (LIARS -> SIGNED(1) + SIGNED(2) + SIGNED(3) : (signers[1] > 0) + (signers[2] > 0) + (signers[3] > 0));
#ifndef NO_FINALITY
	assert(finality <= 1)
#endif
}

/* Rules 3 to 5, on the ballots that the seats in `seen` wrote in the round of seat i. */
inline tally(i, seen, last) {
	total = 0; next = 0;
	for (k : 1 .. 3) { named[k] = 0; firm[k] = 0 }
	for (j : 0 .. N - 1) {
		b = (j < H -> AT(j, round[i]) : lie);
		if
		:: (j == i || HAS(seen, j)) && COUNTS(i, b) -> total++; named[b / 2]++; firm[b / 2] = firm[b / 2] + b % 2
		:: else
		fi
	}
	for (k : 1 .. 3) { next = (!next && named[k] >= T && MAY_CARRY(i, k) -> 2 * k + 1 : next) }
	for (k : 1 .. 3) { next = (!next && firm[k] && round[i] > 1 -> 2 * k : next) }
	for (k : 1 .. 3) { b = PREFERRED(i, k); next = (!next && named[b] && MAY_CARRY(i, b) -> 2 * b : next) }
	next = (next -> next : OWN_CHOICE(i)); /* only expired ballots: another motion is approved at some time */
	b = AT(i, round[i]); k = b / 2;
	if
#if defined(NO_BALLOTS)
	:: b -> sign(i, k)
#elif defined(NO_FIRM)
	:: named[k] >= T -> sign(i, k)
#else
	:: b % 2 && firm[k] >= T -> sign(i, k)
#endif
	:: else ->
		if
		:: total >= T && round[i] < last -> write(i, round[i] + 1, next)
		:: else
		fi
	fi
}

/* The seats in `mask` apply the rules in turn until nothing changes. */
inline connect() {
	changed = 1;
	do
	:: changed ->
		changed = 0;
		for (me : 0 .. N - 1) {
			newest = me; view = 0;
			for (j : 0 .. N - 1) {
				b = AT(j, round[j]);
				if
				:: (pick || HAS(mask, j)) && COUNTS(me, b) ->
					newest = (round[j] > round[newest] &&
						  (round[j] > 1 || COPIES_FIRST(me) || MAY_OPEN(me, b / 2)) -> j : newest);
					view = view | (round[j] == round[me]) << j
				:: else
				fi
			}
			if
			:: HAS(mask, me) && newest != me -> write(me, round[newest], AT(newest, round[newest]))
			:: HAS(mask, me) && newest == me && !round[me] -> write(me, 1, 4)
			:: HAS(mask, me) && newest == me && round[me] -> tally(me, view, R + 3)
			:: else
			fi
		}
	:: else -> break
	od;
	progressed = (COUNT(signers[1] & mask) >= T);
#ifdef NEW
	progressed = progressed && COUNT((signers[1] & mask | voters & ~SEATS) & NEW) >= U;
	progressed = progressed || (APPROVED(1) && (voters & SEATS & NEW & ~mask));
#endif
	progressed = progressed || COUNT(signers[2] & mask) >= T || COUNT(signers[3] & mask) >= T;
	assert(progressed)
}

inline choose(x, low, high) { x = low; do :: x < high -> x++ :: break od }

active proctype council() {
#ifdef NEW
	atomic { choose(voters, 0, (SEATS | NEW)); voters = voters & (SEATS | NEW) }
#endif
#ifdef CUT_OFF
	holders = (1 << T) - 1; /* the seats are symmetric */
#endif
#ifdef DRAFT
	signers[0] = 1;
#endif
	do
	:: atomic {
		choose(me, 0, H - 1);
		if
		:: !round[me] -> choose(pick, 1, M); /* rule 2 */
			if
			:: MAY_OPEN(me, pick) -> write(me, 1, 2 * pick)
			:: else
			fi
		:: round[me] < R -> choose(pick, round[me] + 1, R); choose(mask, 0, N - 1); /* rule 1 */
			if
			:: mask < H -> lie = AT(mask, pick)
			:: else -> choose(lie, 2, 2 * M + 1)
			fi;
			if
			:: COUNTS(me, lie) && (pick > 1 || COPIES_FIRST(me)) -> write(me, pick, lie)
			:: else
			fi
		:: round[me] -> choose(mask, 0, SEATS); choose(lie, 2, (LIARS -> 2 * M + 1 : 2));
			if
			:: HAS(mask, me) && COUNT(mask) >= T -> d_step { tally(me, mask, R); skip }
			:: else
			fi
#ifdef EXPIRY
		:: !HAS(expired, me) -> d_step {
			expired = expired | 1 << me;
			has_lapsed = (expired == SEATS);
			for (j : 0 .. N - 1) { has_lapsed = has_lapsed && round[j] <= 1 }
			skip
		}
#endif
#ifdef NO_RECOVERY
		:: me == 0 && !is_restored && !HAS_SIGNED(0) -> is_restored = 1; round[0] = 0
#endif
		fi;
		skip;
		d_step { /* ballots below every seat's round cannot matter again */
#ifndef NO_RECOVERY
			next = R;
			for (j : 0 .. H - 1) { next = (round[j] < next -> round[j] : next) }
			for (j : 0 .. N * (R + 4) - 1) { ballot[j] = (j % (R + 4) < next -> 0 : ballot[j]) }
#endif
			me = 0; mask = 0; lie = 0; pick = 0
		}
	}
#if LIARS == 0
	:: atomic {
		choose(mask, 0, SEATS); choose(pick, 0, 1); skip;
		d_step {
			if
			:: COUNT(mask) >= T -> connect()
			:: else
			fi;
			for (j : 0 .. N * (R + 4) - 1) { ballot[j] = 0; round[j % N] = 0; signers[j % 4] = 0 }
			me = 0; mask = 0; pick = 0; expired = 0; has_lapsed = 0
		}
		break
	}
#endif
	od
}
