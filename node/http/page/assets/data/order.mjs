/* Sorts the values and rows of a column.  Array.prototype.sort() cannot pause, and would block the page for seconds. */
import { BATCH } from "./job.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./table.mjs").Column} Column */

const LEADING_NUMBER = /^([-+]?)\p{Sc}?([1-9]\d{0,2}(?:,\d{3}){1,4}(?!\d)|\d{1,30})(?:[.,](\d{1,30}))?/u;

/**
 * A stable merge sort.
 * @param {Uint32Array} ids overwritten
 * @param {(a: number, b: number) => number} compare
 * @param {Job} job
 * @returns {Promise<Uint32Array>}
 */
export async function sort_ids(ids, compare, job) {
	const { length } = ids;
	/** @type {Uint32Array[]} */
	let [from, to] = [ids, new Uint32Array(length)];
	for (let run = 1; run < length; run *= 2, [from, to] = [to, from]) {
		for (let start = 0; start < length; start += 2 * run) {
			const middle = Math.min(start + run, length), end = Math.min(middle + run, length);
			for (let at = start, left = start, right = middle; at < end; at++) {
				const takes_left = right === end || (left < middle && compare(from[left], from[right]) <= 0);
				to[at] = from[takes_left ? left++ : right++];
				if (at % BATCH === 0 && job.is_due()) await job.pause();
			}
		}
	}
	return from;
}

/**
 * A collator compares digits as whole numbers, so it would put "11.8 m²" before "11.63 m²", and "-1" before "-3".
 * @param {string[]} values
 * @param {Job} job
 * @returns {Promise<Float64Array>} the number at the start of each text; Infinity if there is none
 */
async function leading_numbers(values, job) {
	const numbers = new Float64Array(values.length);
	for (let id = 0; id < values.length; id++) {
		const [, sign, whole, fraction = "0"] = LEADING_NUMBER.exec(values[id]) ?? [];
		numbers[id] = whole ? Number(`${sign}${whole.replaceAll(",", "")}.${fraction}`) : Infinity;
		if (id % BATCH === 0 && job.is_due()) await job.pause();
	}
	return numbers;
}

/**
 * Missing values come last in both directions, and rows with the same value keep their order.
 * @param {Column} column
 * @param {Float64Array | null} places of its values; null for text
 * @param {1 | -1} direction 1 is ascending
 * @param {string} locale for the order of text
 * @param {Job} job
 * @returns {Promise<Uint32Array>} the index of each row
 */
export async function sort_rows({ values, counts, ids }, places, direction, locale, job) {
	const collator = new Intl.Collator(locale, { numeric: true }), numbers = places ?? await leading_numbers(values, job);
	/** @type {(id: number) => number} */
	const is_missing = (id) => Number(places ? Number.isNaN(places[id]) : id === 0);
	/** @type {(a: number, b: number) => number} */
	const compare = (a, b) => is_missing(a) - is_missing(b) ||
		direction * (numbers[a] - numbers[b] || (places ? 0 : collator.compare(values[a], values[b])));
	const next = new Uint32Array(values.length), rows = new Uint32Array(ids.length);
	let start = 0;
	for (const id of await sort_ids(next.map((_, id) => id), compare, job)) {
		next[id] = start;
		start += counts[id];
	}
	for (let row = 0; row < ids.length; row++) {
		rows[next[ids[row]]++] = row;
		if (row % BATCH === 0 && job.is_due()) await job.pause();
	}
	return rows;
}
