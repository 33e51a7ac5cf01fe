/* Decides how much of a file to read, and turns it into a table with figures.
 *
 * Invariants: figures describe all rows of a file except its totals, or there are none.  A column that the steward left
 * out is never stored.  Signed positions are trusted only in a verified file; in any other, columns are found by their names. */
import { read_delimited } from "./delimited.mjs";
import { download, verify } from "./download.mjs";
import { Refusal } from "./job.mjs";
import { summarise } from "./summary.mjs";
import { CELLS_MAX, Table } from "./table.mjs";
import { find_sums, find_totals, leave_out } from "./totals.mjs";
import { read_workbook } from "./workbook.mjs";

/** @typedef {import("./download.mjs").Extent} Extent */
/** @typedef {import("./download.mjs").Trust} Trust */
/** @typedef {import("./job.mjs").Job} Job */

/**
 * @typedef {object} Field a column that the listing describes
 * @property {string} name
 * @property {import("./values.mjs").SignedType} type
 * @property {number} position in the scanned file; -1 if the scan did not find it
 *
 * @typedef {object} Layout
 * @property {boolean} is_own whether this node's inbox serves the file
 * @property {string} sheet of a workbook; empty for delimited text
 * @property {number} delimiter a code point
 * @property {string} encoding
 * @property {string} decimal
 * @property {number} header_row
 * @property {number} rows
 * @property {Field[]} fields
 * @property {boolean} omits whether the steward has left out a column
 *
 * @typedef {import("./download.mjs").Source & Layout} SignedFile
 *
 * @typedef {object} Contents
 * @property {Table} table with at least one row
 * @property {Field[]} fields one for each column of the table; a changed file may have new ones
 * @property {import("./summary.mjs").Summary[] | null} summaries null if the table has only the first rows
 * @property {import("./totals.mjs").Total[]} totals the rows that the summaries leave out
 * @property {boolean} is_too_large whether the file exceeds a limit, so that reading more is useless
 * @property {Trust} trust
 */

const FILE_BYTES_MAX = 50e6, UNASKED_BYTES_MAX = 1e6, UNASKED_WORKBOOK_CELLS_MAX = 1e5, HEAD_ROWS = 100;
const WHOLE_FILE = { bytes_max: FILE_BYTES_MAX, is_range: false }, SMALL_FILE = { bytes_max: UNASKED_BYTES_MAX, is_range: false };
const FIRST_ROWS = { bytes_max: 65536, is_range: true }, HEAD_OF_LARGE_FILE = { bytes_max: UNASKED_BYTES_MAX, is_range: true };

/**
 * @param {SignedFile} file
 * @param {boolean} saves_data whether the browser asks sites to save data
 * @returns {{unasked: Extent | null, asked: Extent | null}} the part to read once the file is on the screen, and that to
 *   read after a click
 */
export function plan_reading({ is_own, sheet, size, rows, fields }, saves_data) {
	const cells = rows * fields.filter((field) => field.position >= 0).length, is_free = is_own && !saves_data;
	if (size > FILE_BYTES_MAX || cells > CELLS_MAX) {
		const asked = sheet ? null : HEAD_OF_LARGE_FILE; // A workbook cannot be read in part.
		return { unasked: is_free ? asked : null, asked };
	}
	const is_small = size >= 0 && size <= UNASKED_BYTES_MAX && (!sheet || cells <= UNASKED_WORKBOOK_CELLS_MAX);
	return { unasked: !is_free ? null : is_small ? SMALL_FILE : sheet ? null : FIRST_ROWS, asked: WHOLE_FILE };
}

/**
 * @param {string[]} cells of the header
 * @returns {string[]} the names that a scan would give the columns (catalog/reader/profile/header.c)
 */
function name_columns(cells) {
	const names = new Set();
	for (const [position, cell = ""] of cells.entries()) {
		let name = cell.slice(0, 1000).replace(/[ \t\r\n]+/g, " ").replace(/^ | $/g, "") || `field${position + 1}`;
		while (names.has(name)) name += `_${position + 1}`;
		names.add(name);
	}
	return [...names];
}

/**
 * @param {SignedFile} file
 * @param {string[]} header
 * @param {Trust} trust
 * @returns {Map<number, Field>} the columns to show by their positions, in the file's order
 */
function match_fields({ fields, omits }, header, trust) {
	const scanned = fields.filter((field) => field.position >= 0);
	if (trust === "verified" && scanned.length > 0) return new Map(scanned.map((field) => [field.position, field]));
	const known = new Map((omits ? scanned : fields).map((field) => [field.name, field])), found = new Map();
	const names = name_columns(header);
	for (const [position, name] of names.entries()) {
		const field = known.get(name) ?? (omits || !header[position] ? null : { name, type: "any", position: -1 });
		if (field) found.set(position, field);
	}
	if (found.size === 0 || (scanned.length > 0 && !names.some((name) => known.has(name)))) throw new Error("another table");
	return found;
}

/**
 * @param {SignedFile} file
 * @param {import("./download.mjs").Download} received
 * @param {Trust} trust
 * @param {Job} job
 * @returns {Promise<{table: Table, fields: Field[], is_full: boolean}>} is_full: the table could not take all rows
 */
async function read_table(file, received, trust, job) {
	/** @type {Table | undefined} */
	let table;
	/** @type {Field[]} */
	let fields = [];
	let count = 0, is_full = false;
	/** @type {import("./table.mjs").RowHandler} */
	const on_row = (cells, line, repeated) => {
		if (line === file.header_row) {
			const found = match_fields(file, cells, trust);
			fields = [...found.values()];
			table = new Table([...found.keys()], received.is_whole ? file.rows : HEAD_ROWS);
		} else if (table) {
			count++;
			for (const column of repeated ?? []) cells[column] = ""; // It counts once.
			is_full ||= !table.add(cells);
		}
		return !is_full && (received.is_whole || count < HEAD_ROWS);
	};
	if (file.sheet) await read_workbook(received.bytes, file.sheet, on_row, job);
	else await read_delimited(received, file, on_row, job);
	if (!table || count === 0 || (file.sheet && trust === "verified" && count !== file.rows)) throw new Error("not the signed table");
	return { table, fields, is_full };
}

/**
 * @param {SignedFile} file
 * @param {Table} table
 * @param {Field[]} fields
 * @param {import("./totals.mjs").Total[]} totals the rows to leave out
 * @param {Job} job
 * @returns {Promise<import("./summary.mjs").Summary[]>}
 */
async function summarise_all(file, table, fields, totals, job) {
	const summaries = [];
	for (const [index, column] of table.columns.entries()) {
		// A sheet's stored numbers have a decimal point, but its texts may follow any convention.
		const decimal = file.sheet && column.values.some((text) => text.includes(".")) ? "." : file.decimal;
		summaries.push(await summarise(leave_out(column, totals), fields[index].type, decimal, job));
		if (job.is_due()) await job.pause(index / fields.length);
	}
	return summaries;
}

/**
 * Throws a Refusal, or another error if the file cannot be read.
 * @param {SignedFile} file
 * @param {Extent} extent from plan_reading()
 * @param {Job} job
 * @returns {Promise<Contents>}
 */
export async function load_file(file, extent, job) {
	job.begin(0.4);
	const received = await download(file, extent, job), trust = await verify(file, received);
	if (file.is_attached && trust === "changed") throw new Refusal("replaced");
	if (file.sheet && !received.is_whole) throw extent === WHOLE_FILE ? new Refusal("oversized") : new Error("a larger file");
	job.begin(0.85);
	const { table, fields, is_full } = await read_table(file, received, trust, job);
	if (is_full || !received.is_whole) {
		const head = table.head(HEAD_ROWS), is_too_large = is_full || extent === WHOLE_FILE || extent === HEAD_OF_LARGE_FILE;
		head.close();
		return { table: head, fields, summaries: null, totals: [], is_too_large, trust };
	}
	table.close();
	job.begin(1);
	let totals = find_totals(table), summaries = await summarise_all(file, table, fields, totals, job);
	if (totals.length === 0) {
		totals = find_sums(table, summaries);
		job.begin(1);
		if (totals.length > 0) summaries = await summarise_all(file, table, fields, totals, job);
	}
	return { table, fields, summaries, totals, is_too_large: false, trust };
}
