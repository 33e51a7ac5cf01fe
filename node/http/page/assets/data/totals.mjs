/* Finds the rows of totals in a table by arithmetic.  No word has a meaning, so a district may be called "Total".
 *
 * Below 28271, 14042 and 16274, the row 58587 is a total.  6 below 1, 2 and 3 is not, because chance can explain it.  Each
 * sum therefore gets the odds against an accident.  Rows with the same label multiply their odds, so "Both" is proved if
 * it follows "Male" and "Female" often enough.  But the town Isiolo is no total just because the county Isiolo is one.
 *
 * A sweep walks down or up the table, and compares each row with the rows that it has kept.  Totals are not kept, so a
 * grand total is the sum of the same rows as its subtotals.
 *
 * Invariants: a total is the sum of the run of rows directly above or below it, within rounding, or the mean that follows
 * the total of the whole table.  At least one row remains. */
import { BATCH } from "./job.mjs";
import { read_number } from "./values.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./table.mjs").Table} Table */

/**
 * @typedef {object} Numbers a column in which most filled cells are numbers
 * @property {number} index in the table
 * @property {Uint32Array} ids as in the Column, but 0 for a covered cell
 * @property {number[]} counts
 * @property {Float64Array} places of each value: 1250.5 for "1,250.50", and NaN for text
 * @property {Float64Array} written its digits: 125050
 */

/**
 * @typedef {object} Sums what a sweep knows about each row
 * @property {Float64Array} odds that the row gives its label; 0 if it is no sum
 * @property {(row: number) => Uint32Array} parts of a row that is a sum
 */

const ODDS_MIN = 1e4; // that prove a total
const COLUMN_ODDS_MAX = 1e6; // The numbers of one column may follow a pattern, so they never prove everything.
const FAILURE_ODDS = 0.01; // of a label, for each of its rows that is no sum
const TELLING_ODDS = 100; // that a column adds up, and is no rate or code
const UNLISTED_SHARE_MAX = 0.01; // A census may count people in "Total" who are neither "Male" nor "Female".
const REPEATS_MAX = 1000; // A value of 7 proves nothing once it occurs 7,000 times.
const PRECISE_DIGITS_MIN = 100, FLOAT_ERROR = 1e-9, SWEEPS_MAX = 6;

/**
 * @param {Table} table
 * @param {string} decimal the mark
 * @param {Job} job
 * @returns {Promise<Numbers[]>}
 */
export async function find_numbers(table, decimal, job) {
	const columns = [];
	for (const [index, { values, counts, ids, covered }] of table.columns.entries()) {
		const places = new Float64Array(values.length).fill(NaN), written = new Float64Array(values.length);
		let majority = 0;
		for (let id = 1; id < values.length; id++) {
			const number = read_number(values[id], decimal, false);
			if (Number.isFinite(number)) {
				places[id] = number;
				written[id] = Number(values[id].replace(/e.*|\D/gi, ""));
			}
			majority += Number.isFinite(number) ? counts[id] : -1; // A mark such as "NA" may fill most rows.
			if (id % BATCH === 0 && job.is_due()) await job.pause();
		}
		if (majority > 0) columns.push({ index, ids: covered ? ids.map((id, row) => covered[row] ? 0 : id) : ids, counts, places, written });
		if (job.is_due()) await job.pause();
	}
	return columns;
}

/**
 * @param {Numbers} column
 * @param {number} row which has a number other than 0
 * @param {Uint32Array} parts
 * @returns {number} by how much the row differs from the sum of the parts; NaN if rounding cannot explain that
 */
function find_error({ places, written, ids }, row, parts) {
	const total = Math.abs(places[ids[row]]), last_digit = total / written[ids[row]];
	let error = -places[ids[row]];
	for (let i = 0; i < parts.length; i++) error += places[ids[parts[i]]] || 0;
	error = Math.abs(error);
	return error <= total * FLOAT_ERROR ? 0 : error <= last_digit * Math.sqrt(parts.length) ? error : NaN;
}

/**
 * @param {Numbers} column
 * @param {number} row which has a number other than 0
 * @param {Uint32Array} parts
 * @returns {number} the odds against an accidental sum, or NaN if it is no sum.  They are low if the parts are round, if one
 *   is nearly the whole, or if the total is round or frequent, as 100 is among shares.
 */
function find_odds(column, row, parts) {
	const { places, written, counts, ids } = column, error = find_error(column, row, parts);
	if (Number.isNaN(error)) return NaN;
	const total = Math.abs(places[ids[row]]), slack = total * FLOAT_ERROR;
	let largest = 0, largest_id = 0, step = total, digits = written[ids[row]];
	for (let i = 0; i < parts.length; i++) {
		let rest = Math.abs(places[ids[parts[i]]] || 0);
		if (rest > largest) [largest, largest_id] = [rest, ids[parts[i]]];
		while (rest > slack) [step, rest] = [rest, step % rest]; // the greatest common divisor
	}
	while (digits % 10 === 0) digits /= 10;
	// Long numbers may have few possible values: 0.6700000762939453 is 0.67 in single precision, and 3.333333 recurs on a scale.
	if (digits * FLOAT_ERROR > 1 && total % 1 !== 0 && Math.fround(total) === total) digits = PRECISE_DIGITS_MIN;
	if (counts[ids[row]] > 2 && counts[largest_id] > 2) digits = Math.min(digits, ids.length);
	// In 1, 2, 4, 8 and so on, every number is nearly the sum of those before it.
	const steps = Math.abs(total - 2 * largest) <= slack ? 1 : Math.round((total - largest) / (step + 2 * error));
	return Math.max(0, Math.min(digits / counts[ids[row]], steps));
}

/**
 * Columns of rates and codes do not add up, so only the best columns count.
 * @param {Numbers[]} columns
 * @param {number} row
 * @param {Uint32Array} parts
 * @returns {number} the product of their odds, divided by the ways to choose them; 0 if the row is no sum
 */
function prove(columns, row, parts) {
	/** @type {number[]} */
	const all = [];
	let filled = 0, sums = 0, product = 1, best = 0;
	for (const column of columns) {
		if (!column.places[column.ids[row]]) continue;
		const odds = find_odds(column, row, parts);
		filled++;
		if (odds >= 0) sums++;
		// Proportional columns, such as a count and its share, have equal odds and count once.
		if (odds > 0 && !all.includes(odds)) all.push(odds);
	}
	all.sort((a, b) => b - a);
	for (let i = 0; i < all.length; i++) best = Math.max(best, product *= Math.min(all[i], COLUMN_ODDS_MAX) * (i + 1) / (filled - i));
	// If all parts but one are 0, the row is a sum, but proves nothing.
	return best || Number(filled > 0 && sums === filled);
}

/**
 * @param {Numbers[]} columns
 * @param {number} row
 * @param {number} part
 * @returns {boolean} whether the row has the same numbers, as the total of a single part does
 */
function is_repeat(columns, row, part) {
	return columns.every(({ places, ids }) => ids[row] === ids[part] || Number.isNaN(places[ids[row]])) &&
		columns.some(({ places, ids }) => places[ids[row]]);
}

/**
 * Only ever larger values go back over the same rows, so all calls together take little more than linear time.
 * @param {Numbers} column
 * @param {number} row
 * @param {Uint32Array} kept
 * @param {number} count of these
 * @returns {number} where in kept a run starts that may add up to the row, or -1
 */
function find_start({ places, written, counts, ids }, row, kept, count) {
	if (written[ids[row]] * REPEATS_MAX <= counts[ids[row]]) return -1;
	const total = Math.abs(places[ids[row]]);
	let rest = total, start = count, last = 0;
	while (start > 0 && rest > total * FLOAT_ERROR) {
		last = Math.abs(places[ids[kept[--start]]] || 0);
		rest -= last;
	}
	if (-rest > last / 2) {
		start++;
		rest += last;
	}
	return count - start > 1 && Math.abs(rest) <= total * FLOAT_ERROR + Math.sqrt(count - start) ? start : -1;
}

/**
 * @param {Numbers[]} columns
 * @param {number} row
 * @param {number} total the row with the sum of the parts
 * @param {Uint32Array} parts
 * @returns {boolean} whether the row has their mean wherever it has a number and the total is a sum
 */
function is_mean(columns, row, total, parts) {
	const summed = columns.filter((column) =>
		column.places[column.ids[row]] && column.places[column.ids[total]] && find_error(column, total, parts) >= 0);
	return summed.some(({ written, ids }) => written[ids[row]] > PRECISE_DIGITS_MIN) && summed.every(({ places, written, ids }) => {
		const count = parts.reduce((sum, part) => sum + Number(!Number.isNaN(places[ids[part]])), 0);
		return Math.abs(places[ids[total]] / count / places[ids[row]] - 1) <= 0.5 / written[ids[row]] + FLOAT_ERROR;
	});
}

/**
 * Mark the totals that follow their parts and need no other row's evidence.
 * @param {Numbers[]} columns
 * @param {Uint32Array} order the rows that are not yet marked, from the top or from the bottom
 * @param {Uint8Array} found
 * @param {Job} job
 * @returns {Promise<Sums>}
 */
async function sweep(columns, order, found, job) {
	const { length } = order, kept = new Uint32Array(length), odds = new Float64Array(found.length);
	const firsts = new Uint32Array(found.length), ends = new Uint32Array(found.length);
	const batch = Math.ceil(BATCH / columns.length ** 2);
	for (let at = 0, count = 0; at < length; at++) {
		if (at % batch === 0 && job.is_due()) await job.pause();
		// The last two rows may be the total and its mean.  The first may number the columns, and parts may be negative.
		const row = order[at], is_last = at >= length - 2, starts = is_last ? [0, 1].filter((start) => start < count) : [];
		if (found[row]) continue;
		ends[row] = count;
		firsts[row] = count - 1;
		if (count > 0 && is_repeat(columns, row, kept[count - 1])) odds[row] = 1;
		for (const column of columns) {
			const start = find_start(column, row, kept, count);
			if (start >= 0 && !starts.includes(start)) starts.push(start);
		}
		for (const start of starts) {
			const parts = kept.subarray(start, count), proof = prove(columns, row, parts), is_whole = is_last && start <= 1;
			if (proof / parts.length > odds[row]) [odds[row], firsts[row]] = [proof / parts.length, start];
			// A run from the table's edge is one of few.  Any other is one of many, and needs more proof.
			if (proof < ODDS_MIN * (start === 0 || is_whole ? 1 : length * parts.length)) continue;
			found[row] = 1;
			if (is_whole && at + 1 < length && is_mean(columns, order[at + 1], row, parts)) found[order[at + 1]] = 1;
			break;
		}
		if (!found[row]) kept[count++] = row;
	}
	return { odds, parts: (row) => kept.subarray(firsts[row], ends[row]) };
}

/**
 * @param {Numbers[]} columns
 * @param {Sums} sums
 * @param {number} row which is a sum
 * @returns {Numbers[]} those that clearly add up in this row
 */
function find_additive(columns, sums, row) {
	return columns.filter((column) => column.places[column.ids[row]] && find_odds(column, row, sums.parts(row)) >= TELLING_ODDS);
}

/**
 * @param {Numbers} column
 * @param {number} row
 * @param {Uint32Array} parts
 * @returns {boolean} whether neither rounding nor a small unlisted part can explain the row's difference from their sum
 */
function is_far(column, row, parts) {
	const { places, ids } = column, total = places[ids[row]], sum = parts.reduce((all, part) => all + (places[ids[part]] || 0), 0);
	return Math.abs(total - sum) > Math.abs(total) * UNLISTED_SHARE_MAX && (total === 0 || Number.isNaN(find_error(column, row, parts)));
}

/**
 * Mark the sums whose label is proved by its rows together.  A label that a sum shares with its nearest part, such as their
 * region, does not tell them apart.  Two rules protect a namesake of a total: the label's best row does not count towards
 * the proof, and the others must nearly add up wherever that row clearly does.
 * @param {Table} table
 * @param {Numbers[]} columns
 * @param {Uint32Array} order as for sweep()
 * @param {Sums} sums from sweep()
 * @param {Uint8Array} found
 * @param {Job} job
 * @returns {Promise<boolean>} whether there were any
 */
async function pool_labels(table, columns, order, sums, found, job) {
	const { odds } = sums;
	let has_more = false;
	for (const { values, ids } of table.columns) {
		const proofs = new Float64Array(values.length), needed = Math.log(ODDS_MIN * values.length), failure = Math.log(FAILURE_ODDS);
		const bests = new Int32Array(values.length).fill(-1), unproved = [];
		for (let at = 0, nearest = -1; at < order.length; at++) {
			if (at % BATCH === 0 && job.is_due()) await job.pause();
			const row = order[at], id = ids[row], is_sum = odds[row] > 0 && id !== nearest;
			proofs[id] += is_sum ? Math.log(odds[row]) : failure;
			if (is_sum && (bests[id] < 0 || odds[row] > odds[bests[id]])) bests[id] = row;
			if (found[row]) continue;
			if (is_sum) unproved.push(row);
			nearest = id;
		}
		/** @type {Map<number, Numbers[]>} */
		const additive = new Map();
		for (const [at, row] of unproved.entries()) {
			if (at % BATCH === 0 && job.is_due()) await job.pause();
			const id = ids[row], best = bests[id], borrowed = row === best ? 0 : Math.log(odds[best]);
			if (proofs[id] - Math.max(0, borrowed) < needed || !/\p{L}/u.test(values[id])) continue;
			if (!additive.has(id)) additive.set(id, find_additive(columns, sums, best));
			if (additive.get(id)?.some((column) => is_far(column, row, sums.parts(row)))) continue;
			found[row] = 1;
			has_more = true;
		}
	}
	return has_more;
}

/**
 * @param {Uint8Array} found
 * @returns {Uint32Array} the other rows
 */
function list_unmarked(found) {
	const rows = new Uint32Array(found.length);
	let count = 0;
	for (let row = 0; row < found.length; row++) if (!found[row]) rows[count++] = row;
	return rows.subarray(0, count);
}

/**
 * @param {Table} table
 * @param {Numbers[]} columns not empty
 * @param {Uint8Array} found gets a 1 for each total; it ends with the last row that has a number
 * @param {Job} job
 */
export async function mark_totals(table, columns, found, job) {
	// A grand total appears only once its subtotals are marked, so a direction is swept again after any later finding.
	const is_pending = [true, true];
	for (let turn = 0; turn < SWEEPS_MAX; turn++) {
		const direction = turn % 2;
		if (!is_pending[direction]) continue;
		const order = direction === 0 ? list_unmarked(found) : list_unmarked(found).reverse();
		is_pending[direction] = await pool_labels(table, columns, order, await sweep(columns, order, found, job), found, job);
		is_pending[1 - direction] ||= list_unmarked(found).length < order.length;
	}
	if (!found.includes(0)) throw new Error("every row is a total");
}

/**
 * @param {Numbers[]} columns
 * @param {Uint8Array} found after mark_totals()
 * @returns {number[]} the columns in which the last row is the sum of the others, although it is not proved to be a total
 */
export function find_doubtful(columns, found) {
	const row = found.length - 1, parts = list_unmarked(found.subarray(0, row));
	return found[row] ? [] : columns.filter((column) => {
		const { places, written, ids } = column, error = places[ids[row]] ? find_error(column, row, parts) : NaN;
		// Rounding would explain too much among small numbers, such as 4 below 1 and 2.
		return (error === 0 || (error > 0 && written[ids[row]] > PRECISE_DIGITS_MIN)) && parts.filter((part) => places[ids[part]]).length > 1;
	}).map(({ index }) => index);
}
