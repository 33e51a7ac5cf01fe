/* Decides which rows the figures leave out: totals, and the notes below a table.
 *
 * "Source: census" is a note if it has no number, and follows a total or an empty line.  Directly below "Lamu, 12" it stays,
 * because it cannot be told from a district without a value.
 *
 * Invariant: the table is never changed, so the view Rows has every row. */
import { BATCH } from "./job.mjs";
import { find_doubtful, find_numbers, mark_totals } from "./totals.mjs";
import { MISSING_MARK } from "./values.mjs";

/** @typedef {import("./job.mjs").Job} Job */
/** @typedef {import("./table.mjs").Column} Column */
/** @typedef {import("./table.mjs").Table} Table */
/** @typedef {import("./totals.mjs").Numbers} Numbers */

/**
 * @typedef {object} Omitted
 * @property {Uint8Array} rows 1 for each row that is left out
 * @property {number} count of these
 * @property {number[]} doubtful the columns that get no median, because their last row may be a total
 */

const NOTES_MAX = 100, NOTE_CELLS = 2; // as in "Source:, Ministry of Health"

/**
 * @param {Table} table
 * @param {Numbers[]} columns
 * @param {number} start of the final rows without numbers
 * @returns {boolean} false if one is a record without values: it fills most cells, has a mark such as "NA" among numbers,
 *   or repeats a text from above, such as "Female"
 */
function are_notes(table, columns, start) {
	if (table.length - start > NOTES_MAX) return false;
	for (let row = start; row < table.length; row++) {
		const cells = table.row(row);
		if (cells.filter(Boolean).length > Math.max(NOTE_CELLS, cells.length / 2)) return false;
		if (columns.some(({ index }) => MISSING_MARK.test(cells[index]))) return false;
	}
	return table.columns.every(({ counts, ids }) => {
		const tail = ids.subarray(start);
		return tail.every((id) => id === 0 || counts[id] === tail.filter((other) => other === id).length);
	});
}

/**
 * @param {Table} table which is closed
 * @param {string} decimal the mark
 * @param {number[]} gaps the rows that follow an empty line, in order
 * @param {Job} job
 * @returns {Promise<Omitted>}
 */
export async function find_omitted(table, decimal, gaps, job) {
	const columns = await find_numbers(table, decimal, job), rows = new Uint8Array(table.length);
	let end = columns.length > 0 ? table.length : 0;
	while (end > 0 && columns.every(({ places, ids }) => Number.isNaN(places[ids[end - 1]])))
		if (--end % BATCH === 0 && job.is_due()) await job.pause();
	if (end === 0) return { rows, count: 0, doubtful: [] };
	const body = rows.subarray(0, end);
	await mark_totals(table, columns, body, job);
	// Some programs write an empty line after every row.
	const is_double_spaced = gaps.filter((row) => row > 0 && row < end).length === end - 1 && end > 1;
	const starts = [...body[end - 1] ? [end] : [], ...is_double_spaced ? [] : gaps.filter((row) => row >= end).slice(-NOTES_MAX)];
	rows.fill(1, starts.find((start) => are_notes(table, columns, start)) ?? table.length);
	return { rows, count: rows.reduce((sum, each) => sum + each, 0), doubtful: find_doubtful(columns, body) };
}

/**
 * @param {Column} column
 * @param {Omitted} omitted
 * @param {Job} job
 * @returns {Promise<import("./summary.mjs").Counted>} these rows are not counted, and a value that only they have is empty
 */
export async function leave_out(column, { rows, count }, job) {
	const { ids, covered } = column;
	if (count === 0 && !covered) return column;
	const values = column.values.slice(), counts = column.counts.slice(), repeats = new Uint32Array(values.length);
	// If a merged cell starts in an omitted row, its next row counts instead.
	for (let row = 0, is_counted = false; row < rows.length; row++) {
		const id = ids[row];
		if (!covered?.[row]) is_counted = false;
		if (rows[row]) {
			if (--counts[id] === 0) values[id] = "";
		} else {
			if (covered?.[row] && (is_counted || id === 0)) repeats[id]++;
			is_counted = true;
		}
		if (row % BATCH === 0 && job.is_due()) await job.pause();
	}
	return { values, counts, repeats };
}
