/* Names the rows that the figures mention.
 *
 * In a table of years, zones, districts and pupils, the row "2024, Coast, Lamu, 9120" is called "2024 · Coast · Lamu". */
import { shortened } from "./text.mjs";

/** @typedef {import("./load.mjs").Contents} Contents */

const LABEL_CELLS_MAX = 3, LABEL_LENGTH_MAX = 48, NAMED_ROWS_MAX = 3, SEARCHED_ROWS_MAX = 100;

/**
 * @param {Contents} contents with figures
 * @param {number} row
 * @param {number} [except] a column
 * @returns {string} its first cell and its texts, up to one that no other row has; may be empty
 */
function label_row({ table, summaries }, row, except) {
	const cells = [];
	for (const [index, { values, counts, ids }] of table.columns.entries()) {
		const text = values[ids[row]], count = counts[ids[row]], is_text = !summaries?.[index].spread && /\p{L}/u.test(text);
		if (text === "" || index === except || count === table.length || (index > 0 && !is_text)) continue;
		if (cells.push(text) === LABEL_CELLS_MAX || (is_text && count === 1)) break;
	}
	return shortened(cells.join(" · "), LABEL_LENGTH_MAX);
}

/**
 * @param {Contents} contents with figures
 * @param {number} column
 * @returns {string[]} the labels of the rows with its minimum and maximum; empty for a value that several rows share
 */
export function label_ends(contents, column) {
	const { table, summaries, omitted } = contents, { ids } = table.columns[column];
	return (summaries?.[column].spread?.single_ids ?? []).map((id) => {
		if (id === 0) return "";
		let row = ids.indexOf(id);
		while (omitted?.rows[row]) row = ids.indexOf(id, row + 1);
		return label_row(contents, row, column);
	});
}

/**
 * @param {Contents} contents with figures
 * @returns {{labels: string[], is_complete: boolean}} the first different labels of the omitted rows, and whether each has
 *   one of them
 */
export function label_omitted(contents) {
	const rows = contents.omitted?.rows ?? new Uint8Array(), all = [];
	let row = rows.indexOf(1);
	for (; row >= 0 && all.length < SEARCHED_ROWS_MAX; row = rows.indexOf(1, row + 1))
		all.push(label_row(contents, row) || shortened(contents.table.row(row).find(Boolean) ?? "", LABEL_LENGTH_MAX));
	const labels = [...new Set(all)];
	return { labels: labels.slice(0, NAMED_ROWS_MAX), is_complete: row < 0 && labels.length <= NAMED_ROWS_MAX };
}
